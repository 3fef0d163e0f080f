# A whole configuration: every key with its default, for four connections to the exchange simulator on this machine.
# It says the same as no file at all. What each key means and what it may be: docs/reference/configuration.md.
apiVersion: caf-node/v1
kind: Node

node:
  # name: tokyo-1          # in logs, events and metrics; the host's name unless set
  region: local            # `--region tokyo` wins over it
  # location: [35.68, 139.69]   # on the map; or a city or cloud region. By the region's name unless set
  io_threads: 0            # threads that own exchange connections; 0: one per core
  seed: 0                  # of the jitter, to repeat a run; 0: from the system

control:                   # health, metrics and the control API; over TCP, all but health needs a token
  address: 127.0.0.1
  port: 7601               # 0: any free port
  # socket: /run/caf-node/control/node.sock   # by default in a place that cafctl knows; off: none
  # tls: {certificate: /etc/caf-node/tls/node.pem, key: /etc/caf-node/tls/node.key}   # beyond loopback
  # tokens: {read: /etc/caf-node/read.token, operate: ..., trade: ...}                # files of mode 0600
  health: {address: 127.0.0.1, port: 0}   # a port for probes alone; 0: none

gateway:                   # strategies and market data: docs/guides/strategies.md
  enabled: true
  address: 127.0.0.1
  port: 0                  # 0: 7610 if it is free, else any
  # tls: {certificate: /etc/caf-node/tls/node.pem, key: /etc/caf-node/tls/node.key}   # beyond loopback
  # advertise: tokyo-1.example.com:7610   # where strategies and other nodes reach it
  sockets_max: 128
  raw_market_data: false

cluster:                   # other nodes, once this one has a certificate: docs/concepts/cluster.md
  # identity: /etc/caf-node/identity/node.pem   # as `cafctl tls cert create` makes it
  # seeds: [10.0.0.8:7700, 10.0.0.9:7700]       # some of the others; they name the rest
  address: 127.0.0.1       # where they reach this one, TCP and UDP
  port: 7700
  voters: 3                # who is master: docs/concepts/cluster.md
  placement: spread        # a voter a region; or metro, and
  # metro: tokyo
  preferred: false
  lease: 50ms
  orders_need_lease: true
  order_way: 500ms
  heartbeat: {interval: 0s, timeout: 0s}   # of the failure detector; 0 is automatic

log:
  level: info              # trace, debug, info, warn, error
  format: auto             # text on a terminal, JSON lines otherwise
  # file: /var/log/caf-node/node.log

drain_timeout: 10s         # a stop takes no longer

exchanges:
  - name: deribit
    venue: deribit         # or bybit, okx, binance: see VENUE-test.yaml
    # location: london     # on the map; the venue's site unless set
    url:
      host: 127.0.0.1
      port: 9443
      path: /ws/api/v2
      tls: false           # only a simulator does without
      # ca_file: /etc/caf-node/tls/exchange-ca.pem
    auth:
      method: client_credentials   # or client_signature, which never sends the secret, or none
      # Secrets are never in this file, only where they are: {from: env, name: ...} or {from: file, path: ...}
      client_id: {from: env, name: CAF_DERIBIT_CLIENT_ID}
      client_secret: {from: env, name: CAF_DERIBIT_CLIENT_SECRET}
    heartbeat:
      interval: 10s
      answer_deadline: 2s
      silence_limit: 25s   # nothing received for so long: dead, whatever is usual
    connect:
      deadline: 10s        # name look-up, TCP, TLS and upgrade together
      backoff:
        first: 100ms
        cap: 30s
        jitter_percent: 50
    cancel_on_disconnect: true
    # cancel_after: 30s    # at OKX and Binance, where that is a timer
    rate:                  # the account's budgets; these are Deribit's lowest tier
      matching:
        per_second: 5
        burst: 20
      other:
        credits: 50000
        per_second: 10000
      use_percent: 80
      address:                    # of one IP address; see conf/egress.yaml
        connections: 32
        per_second: 20
        burst: 100
    orders:
      in_flight_max: 8
      valid_for: 5s
      answer_deadline: 3s
      durability: local
      restore_within: 45m
      exclusive_account: false   # true: nothing else trades on the account
      shared_account: false      # true: another program trades on the account
      # query_lag: 2s            # how far its queries may be behind its book
      markers: true              # false: never send an order to prove another absent
    restart:               # our own crashes; an exchange that cannot be reached never counts
      intensity: 5
      period: 60s
    limits:
      frame_max: 4MiB
      send_queue_max: 1MiB
      instruments_max: 64MiB
    # deribit: {scope: "trade:read_write account:read_write"}   # of a login; all that the key may
    # The session adds its own order and trade channels by itself.
    connections:
      - name: alpha
        account: main
        channels: [ticker.BTC-PERPETUAL.100ms, book.BTC-PERPETUAL.100ms, trades.BTC-PERPETUAL.100ms]
      - name: bravo
        account: main
        channels: [ticker.ETH-PERPETUAL.100ms, book.ETH-PERPETUAL.100ms, trades.ETH-PERPETUAL.100ms]
      - name: charlie
        account: main
        channels: [ticker.BTC-PERPETUAL.100ms, book.BTC-PERPETUAL.100ms, trades.BTC-PERPETUAL.100ms]
      - name: delta
        account: main
        channels: [ticker.ETH-PERPETUAL.100ms, book.ETH-PERPETUAL.100ms, trades.ETH-PERPETUAL.100ms]
