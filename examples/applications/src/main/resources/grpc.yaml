spring.main.web-application-type: none
# This example has no TLS, so it must not be reachable from other machines.
spring.grpc.server.address: 127.0.0.1
spring.grpc.server.port: 17701
counter.token: secret

quorate:
  cluster: counter
  node: n1
  protocol: omnipaxos
  transport: grpc
  members:
    n1: 127.0.0.1:17701
    n2: 127.0.0.1:17702
    n3: 127.0.0.1:17703
  storage-file.directory: grpc-data/${quorate.node}
  clients.allow.anonymous: [Add, Sum]
