apiVersion: caf-node/v1
kind: Chaos
name: binance
description: Orders on Binance survive unknown answers, a 429, an expired listen key and a lost node.
venue: binance

stage: {connections: 2}
workload: {rate: 3/s}

steps:
  - wait: 1s
  - fault: {type: exchange_unknown_outcome, for: 1s}
  - fault: {type: exchange_rate_limit, for: 1s}
  - wait: 2s
  - id: listen-key
    fault: {type: exchange_expire_tokens}
    expect:
      - {event: link_closed, of: c0, within: 5s}
      - {connection: all, is: live, within: 20s}
  - id: adoption                 # the orders go on resting
    fault: {type: kill_node, for: 1s}
    expect:
      - {connection: all, is: live, within: 30s}
