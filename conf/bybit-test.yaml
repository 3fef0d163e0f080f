# Bybit's testnet. Make a unified account in one-way mode and a system-generated API key that may trade at
# https://testnet.bybit.com, then:
#   export CAF_BYBIT_API_KEY=...  CAF_BYBIT_API_SECRET=...
#   cafctl exchange check conf/bybit-test.yaml
#   caf-node --region singapore --name bybit-test --config conf/bybit-test.yaml
apiVersion: caf-node/v1
kind: Node

exchanges:
  - name: bybit
    venue: bybit
    bybit:
      category: linear             # or inverse, or spot; each needs an entry of its own
    url: wss://stream-testnet.bybit.com    # REST goes to api-testnet.bybit.com
    auth:
      client_id: {from: env, name: CAF_BYBIT_API_KEY}
      client_secret: {from: env, name: CAF_BYBIT_API_SECRET}
    connections:
      - name: orders               # its orders go on resting when it is lost
      - name: books
        auth: {method: none}       # market data comes without a login
        channels: [tickers.BTCUSDT, orderbook.50.BTCUSDT, publicTrade.BTCUSDT]
