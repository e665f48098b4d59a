# Three nodes of the key-value store on one machine. Create the secret and the password once, in a file that git ignores:
#   (umask 077; printf 'KV_SECRET=%s\nKV_PASSWORD=%s\n' "$(./quorate secret)" "$(./quorate secret)" > examples/container/.env)
#   docker compose -f examples/container/compose.yaml up --build --wait
#   . examples/container/.env; REDISCLI_AUTH=$KV_PASSWORD redis-cli -p 6380 set greeting hello
name: kv

x-node: &node
  image: quorate-kv
  pull_policy: never
  command: [kv, --config, /etc/quorate/node.conf]
  configs: [{ source: node, target: /etc/quorate/node.conf }]
  secrets: [{ source: cluster, target: /etc/quorate-tls/secret }]
  environment:
    # Lets "quorate admin" in the container find the secret.
    QUORATE_TLS: /etc/quorate-tls
    KV_PASSWORD: ${KV_PASSWORD:?create the file .env, as the top of compose.yaml shows}
  restart: unless-stopped
  mem_limit: 1g
  # Time to hand over leadership and to close the log.
  stop_grace_period: 30s
  healthcheck:
    test: [CMD, is-ready, "127.0.0.1", "9400"]
    interval: 10s
    start_period: 1m

# The nodes have the same names as in Kubernetes, so that one configuration serves both.
configs:
  node: { file: ../kubernetes/node.conf }

# A secret from a file would keep its owner, so the container's user could not read it.
secrets:
  cluster: { environment: KV_SECRET }

services:
  kv-0:
    <<: *node
    build: { context: ../.., dockerfile: examples/container/Dockerfile }
    hostname: kv-0
    networks: { default: { aliases: [kv-0.kv] } }
    ports: ["127.0.0.1:6380:6379"]
    volumes: ["kv-0:/data"]
  kv-1:
    <<: *node
    hostname: kv-1
    networks: { default: { aliases: [kv-1.kv] } }
    ports: ["127.0.0.1:6381:6379"]
    volumes: ["kv-1:/data"]
  kv-2:
    <<: *node
    hostname: kv-2
    networks: { default: { aliases: [kv-2.kv] } }
    ports: ["127.0.0.1:6382:6379"]
    volumes: ["kv-2:/data"]

volumes:
  kv-0:
  kv-1:
  kv-2:
