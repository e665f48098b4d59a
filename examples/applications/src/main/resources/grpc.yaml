# Create the certificates first: ./quorate certs certs n1 n2 n3 --client worker --cluster counter
spring.main.web-application-type: none
spring.grpc.server.address: 127.0.0.1
spring.grpc.server.port: 17701
# The server presents the node's certificate, and requires one from every caller. RenewingTls provides the bundle.
spring.grpc.server.ssl.bundle: renewing
spring.grpc.server.ssl.client-auth: require
counter.token: secret

quorate:
  cluster: counter
  node: n1
  protocol: omnipaxos
  transport: grpc
  transport-grpc.tls.directory: certs/${quorate.node}
  members:
    n1: 127.0.0.1:17701
    n2: 127.0.0.1:17702
    n3: 127.0.0.1:17703
  storage-file.directory: grpc-data/${quorate.node}
  clients.allow.worker: [Add, Sum]
