# The configuration of caf-node.service. As installed, it connects to no exchange.
# Every key: man caf-node.yaml. For the hosts of a cluster, `cafctl cluster init` writes this file.
apiVersion: caf-node/v1
kind: Node

node:
  region: local

# history:
#   keep_days: 365          # without it, no fill or order is ever deleted

exchanges: []
# exchanges:
#   - name: deribit
#     venue: deribit
#     url: wss://test.deribit.com/ws/api/v2
#     auth:                  # files of root:caf-node, mode 0640
#       client_id: {from: file, path: /etc/caf-node/deribit.id}
#       client_secret: {from: file, path: /etc/caf-node/deribit.secret}
#     connections:
#       - {name: main, channels: [ticker.BTC-PERPETUAL.100ms]}
