apiVersion: caf-node/v1
kind: Chaos
name: pool-lose-the-home
description: The home of a direct pool is killed, cut off and frozen. With --addr, let a strategy quote meanwhile.

stage: {nodes: 3, distances: metro, pool: {durability: direct}}
workload: {rate: 1/s}

steps:
  - wait: 5s
  - id: killed
    fault: {type: kill_node, target: home, for: 4s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 10s
  - id: cut-off
    fault: {type: net_cut, target: home, for: 5s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 10s
  - id: frozen
    fault: {type: freeze_node, target: home, for: 4s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 5s
