apiVersion: caf-node/v1
kind: Chaos
name: pool-disk-fills
description: The master's disk fills slowly. Its role and its connections leave first, and no order loses its place.

stage: {nodes: 3, distances: metro, pool: {durability: quorum, predict: act}}
workload: {rate: 1/s}

steps:
  - wait: 3s
  - id: filling
    fault: {type: disk_fills, target: node-1, full_after: 130s, for: 135s}
    expect:
      - {event: forecast_raised, within: 127s}
      - {event: connection_moved, within: 128s}
      - {event: takeover, within: 128s}
      - {event: connection_lost, never_within: 134s}
      - {event: order_again, never_within: 134s}
