apiVersion: caf-node/v1
kind: Node
exchanges:
  - name: linear
    venue: bybit
    url: wss://stream-testnet.bybit.com/v5/private
    url.rest: http://api-testnet.bybit.com
    url.trade: stream-testnet.bybit.com/v5/trade
    auth: {method: client_credentials, client_id: me, client_secret: {from: env, name: SECRET}}
    heartbeat: {interval: 30s}
    rate: {matching: {burst: 20}}
    orders: {query_lag: 10m}
    deribit: {scope: all}
    bybit: {settle_coins: []}
    connections:
      - name: alpha
        channels: [tickers.BTCUSDT]
      - name: books
        auth: {method: none}
        channels: [book.BTCUSDT.100ms]
  - name: spot
    venue: bybit
    url: wss://stream-testnet.bybit.com
    auth: {client_id: other, client_secret: {from: env, name: SECRET}}
    bybit: {category: spot, settle_coins: [USDT]}
    connections:
      - {name: quotes, count: 2, pool: {cover: on_loss}}
  - name: options
    venue: bybit
    url: wss://stream-testnet.bybit.com
    auth: {method: none}
    bybit: {category: option}
    connections: [{name: prices}]
  - name: deribit
    venue: deribit
    url: wss://test.deribit.com/ws/api/v2
    url.rest: test.deribit.com
    auth: {method: none}
    bybit: {category: linear}
    connections: [{name: bravo}]
