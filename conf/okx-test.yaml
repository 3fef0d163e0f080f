# OKX's demo trading. Switch to it at https://www.okx.com, choose net position mode, and make a demo API key that may
# trade. Then:
#   export CAF_OKX_API_KEY=...  CAF_OKX_API_SECRET=...  CAF_OKX_PASSPHRASE=...
#   cafctl exchange check conf/okx-test.yaml
#   caf-node --region hong-kong --name okx-test --config conf/okx-test.yaml
apiVersion: caf-node/v1
kind: Node

exchanges:
  - name: okx
    venue: okx
    okx:
      market: swap                 # or futures, or spot; each needs an entry of its own
    url: wss://wspap.okx.com       # real money: ws.okx.com. EEA accounts: wseeapap, wseea; US: wsuspap, wsus
    auth:
      client_id: {from: env, name: CAF_OKX_API_KEY}
      client_secret: {from: env, name: CAF_OKX_API_SECRET}
      passphrase: {from: env, name: CAF_OKX_PASSPHRASE}
    cancel_after: 30s              # a connection's orders end so long after the last node that looked after them
    connections:
      - name: orders               # amounts are contracts
      - name: books
        auth: {method: none}       # market data comes without a login
        channels: [tickers.BTC-USDT-SWAP, books.BTC-USDT-SWAP, trades.BTC-USDT-SWAP]
