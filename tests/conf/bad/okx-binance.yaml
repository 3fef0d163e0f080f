apiVersion: caf-node/v1
kind: Node
exchanges:
  - name: swaps
    venue: okx
    url: wss://wspap.okx.com:8443/ws/v5/private
    url.trade: wspap.okx.com
    okx: {market: swap, trade_mode: cash, demo: false}
    auth: {client_id: me, client_secret: {from: env, name: SECRET}}
    cancel_after: 5s
    connections:
      - {name: books, auth: {method: none}, channels: [books.btc-usdt-swap]}
      - {name: orders}
  - name: spot
    venue: okx
    url: wss://ws.okx.com
    okx: {market: spot, trade_mode: isolated}
    auth: {client_id: me, client_secret: {from: env, name: SECRET}, passphrase: hunter2canary}
    cancel_on_disconnect: false
    cancel_after: 20s
    connections: [{name: quotes, count: 2, pool: {cover: on_loss}}]
  - name: demo
    venue: binance
    url: wss://demo-fstream.binance.com
    url.trade: ws-fapi.binance.com
    auth: {client_id: me, client_secret: {from: env, name: SECRET}, passphrase: {from: env, name: WORDS}}
    cancel_on_disconnect: true
    orders: {valid_for: 90s}
    binance: {renew_after: 24h}
    connections:
      - {name: streams, auth: {method: none}, channels: [BTCUSDT@depth]}
  - name: real
    venue: binance
    url: wss://ws-fapi.binance.com
    okx: {market: swap}
  - name: bybit
    venue: bybit
    url: wss://stream.bybit.com
    cancel_after: 30s
