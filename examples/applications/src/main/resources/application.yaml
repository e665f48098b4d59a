server.port: 8081
management.endpoints.web.exposure.include: health, prometheus

quorate:
  cluster: counter
  node: n1
  protocol: omnipaxos
  members:
    n1: 127.0.0.1:7421
    n2: 127.0.0.1:7422
    n3: 127.0.0.1:7423
  storage-file.directory: data/${quorate.node}
