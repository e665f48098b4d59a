"""Does a task of RealClient with redis-py. Arguments: the task and the port."""
import sys

import redis

client = redis.Redis("127.0.0.1", int(sys.argv[2]))


def tour():
    results = [client.set("k", "v") and "OK", client.get("k"), 0 if client.get("x") is None else 1, client.decrby("n", 2)]
    results += client.pipeline(transaction=False).incr("n").incr("n").execute()
    results += client.pipeline().incr("n").get("k").execute()
    return results + list(client.scan_iter())


try:
    results = tour() if sys.argv[1] == "tour" else [client.incr("n")]
    print(*(result.decode() if isinstance(result, bytes) else result for result in results))
except redis.RedisError as error:
    print(error)
