apiVersion: caf-node/v1
kind: Chaos
name: pool-bad-proxies
description: Three nodes share proxies that die, lag, deliver late and stall. Each order of the pool is there once.

stage: {nodes: 3, connections: 4, distances: metro, proxies: 5, pool: {durability: quorum}}
workload: {rate: 2/s}

# Each fault names a connection: the busiest proxy may carry only the nodes' market data.
steps:
  - wait: 3s
  - id: killed
    fault: {type: kill_proxy, target: quotes-1, for: 4s}
    expect:
      - {event: link_closed, of: quotes-1, within: 1s}
      - {event: reconciled, within: 4s}
  - wait: 2s
  - id: lagging
    fault: {type: lag_proxy, target: quotes-2, ms: 150, for: 5s}
  - id: late
    fault: {type: late_proxy, target: quotes-3, cut_after: 1s, for: 4s}
    expect:
      - {event: link_closed, within: 2s}
      - {connection: all, is: live, within: 20s}
  - wait: 2s
  - id: stalled
    fault: {type: stall_proxy, target: quotes-4, for: 15s}
    expect:
      - {event: egress_rotated, within: 15s}
      - {connection: all, is: live, within: 30s}
  - wait: 2s
