// Does a task of RealClient with an npm package. Arguments: the package, the task and the port.
const [library, task, port] = process.argv.slice(2);
const url = `redis://127.0.0.1:${port}`;

async function ioredis() {
  const client = new (require("ioredis"))(url);
  if (task === "incr") return [await client.incr("n")];
  const values = (replies) => replies.map(([error, value]) => error ?? value);
  return [
    await client.set("k", "v"),
    await client.get("k"),
    (await client.get("x")) === null ? 0 : 1,
    await client.decrby("n", 2),
    values(await client.pipeline().incr("n").incr("n").exec()),
    values(await client.multi().incr("n").get("k").exec()),
    (await client.scanStream().toArray()).flat(),
  ];
}

async function redis() {
  // Without a listener, a lost connection would end the process.
  const client = await require("redis").createClient({ url }).on("error", () => {}).connect();
  if (task === "incr") return [await client.incr("n")];
  return [
    await client.set("k", "v"),
    await client.get("k"),
    (await client.get("x")) === null ? 0 : 1,
    await client.decrBy("n", 2),
    await Promise.all([client.incr("n"), client.incr("n")]),
    await client.multi().incr("n").get("k").exec(),
    (await client.scan("0")).keys,
  ];
}

({ ioredis, redis })[library]()
  .then((results) => results.flat().join(" "), (error) => error.message)
  .then((text) => process.stdout.write(text, () => process.exit()));
