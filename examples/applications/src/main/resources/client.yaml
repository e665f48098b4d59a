server.port: 8084

quorate.client:
  addresses: [127.0.0.1:7421, 127.0.0.1:7422]
  deadline: 5s
