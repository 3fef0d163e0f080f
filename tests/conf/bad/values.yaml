apiVersion: caf-node/v1
kind: Node
exchanges:
  - name: deribit
    venue: deribit
    url: {host: 127.0.0.1, port: 9443, tls: false}
    auth: {method: none}
    cancel_on_disconnect: yes
    rate: {matching: {per_second: 010, burst: 1e3}, use_percent: 0}
    limits: {frame_max: 4MB, send_queue_max: 1B}
    orders: {in_flight_max: -1, valid_for: 5, answer_deadline: 1.5ms}
    connections:
      - name: alpha
