apiVersion: caf-node/v1
kind: Chaos
name: bybit
description: Orders on Bybit meet unknown answers, a slow engine, a lost link and a lost node. None is lost or doubled.
venue: bybit

stage: {connections: 2}
workload: {rate: 3/s}

steps:
  - wait: 1s
  - fault: {type: exchange_unknown_outcome, for: 1s}
  - fault: {type: exchange_hold_orders, ms: 1500, for: 1s}
  - fault: {type: exchange_funding}
  - id: cut
    fault: {type: cut_link, target: c0}
    expect:
      - {event: link_closed, of: c0, within: 2s}
      - {connection: c0, is: live, within: 20s}
  - id: adoption                 # the orders go on resting
    fault: {type: kill_node, for: 1s}
    expect:
      - {connection: all, is: live, within: 30s}
