apiVersion: caf-node/v1
kind: Cluster
nodes: 1
node: {region: Tokyo_1, io_threads: 010}
control: {port: 99999}
log: {level: inof}
drain_timeout: 10
exchanges:
  - name: deribit
    name: other
    venue: deribitt
    url: {host: www.deribit.com, port: https, tls: yes}
    auth:
      client_id: abc
      client_secret: hunter2
    heartbet: {interval: 10s}
    heartbeat: {interval: 10500ms, answer_deadline: 20s}
    connect: &x
      deadline: 10s
    connections:
      - name: alpha
        channel: [x]
        channels: {a: b}
      - name: alpha
        auth: *x
