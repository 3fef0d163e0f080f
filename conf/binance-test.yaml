# Binance's demo of USD-M futures. Choose one-way mode and make an API key at https://demo.binance.com, then:
#   export CAF_BINANCE_API_KEY=...  CAF_BINANCE_API_SECRET=...
#   cafctl exchange check conf/binance-test.yaml
#   caf-node --region tokyo --name binance-test --config conf/binance-test.yaml
apiVersion: caf-node/v1
kind: Node

exchanges:
  - name: binance
    venue: binance
    url: wss://demo-fstream.binance.com    # real money: fstream.binance.com. The other hosts follow from it
    auth:
      client_id: {from: env, name: CAF_BINANCE_API_KEY}
      client_secret: {from: env, name: CAF_BINANCE_API_SECRET}    # or a file with an Ed25519 private key
    # Binance's countdown cancels all orders of a symbol, so it is only for an account that nothing else trades on:
    # cancel_on_disconnect: true
    # orders: {exclusive_account: true}
    connections:
      - name: orders               # its orders go on resting when it is lost
      - name: books
        auth: {method: none}       # market data comes without a login
        channels: [btcusdt@ticker, btcusdt@depth@100ms, btcusdt@aggTrade]
