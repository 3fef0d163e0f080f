apiVersion: caf-node/v1
kind: Chaos
name: pool-lose-a-node
description: A node is killed, one stands still and one is cut off, while orders leave ahead of their records.

stage: {nodes: 3, distances: metro, pool: {durability: direct}}
workload: {rate: 2/s}

steps:
  - wait: 5s
  - id: killed
    fault: {type: kill_node, target: node-1, for: 4s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 5s
  - id: frozen
    fault: {type: freeze_node, target: node-2, for: 4s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 5s
  - id: cut-off
    fault: {type: net_cut, target: node-3, for: 4s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 5s
