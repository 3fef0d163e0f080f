# Deribit's test exchange. Make an account and an API key at https://test.deribit.com (scopes account:read_write and
# trade:read_write), then:
#   export CAF_DERIBIT_CLIENT_ID=...  CAF_DERIBIT_CLIENT_SECRET=...
#   caf-node --region tokyo --name deribit-test --config conf/deribit-test.yaml
apiVersion: caf-node/v1
kind: Node

exchanges:
  - name: deribit
    venue: deribit
    url:
      host: test.deribit.com
      port: 443
      tls: true
    auth:
      method: client_signature     # the secret never leaves this machine
      client_id: {from: env, name: CAF_DERIBIT_CLIENT_ID}
      client_secret: {from: env, name: CAF_DERIBIT_CLIENT_SECRET}
    connections:
      - name: alpha
        channels: [ticker.BTC-PERPETUAL.100ms, book.BTC-PERPETUAL.100ms, trades.BTC-PERPETUAL.100ms]
      - name: bravo
        channels: [ticker.ETH-PERPETUAL.100ms, book.ETH-PERPETUAL.100ms, trades.ETH-PERPETUAL.100ms]
