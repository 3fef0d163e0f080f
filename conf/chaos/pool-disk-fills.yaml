apiVersion: caf-node/v1
kind: Chaos
name: pool-disk-fills
description: The master's disk fills slowly. Its role and its connections leave first, and no order loses its place.

stage: {nodes: 3, distances: metro, pool: {durability: quorum, predict: act}}
workload: {rate: 1/s}

steps:
  - wait: 3s
  - id: filling
    fault: {type: disk_fills, target: node-1, full_after: 60s, for: 75s}
    expect:
      - {event: forecast_raised, within: 58s}
      - {event: connection_moved, within: 59s}
      - {event: takeover, within: 59s}
      - {event: node_down, within: 74s}
      - {event: connection_lost, never_within: 74s}
      - {event: order_again, never_within: 74s}
