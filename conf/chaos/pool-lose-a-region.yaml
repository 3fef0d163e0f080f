apiVersion: caf-node/v1
kind: Chaos
name: pool-lose-a-region
description: Two of five nodes on three continents are lost at once.

stage: {nodes: 5, distances: continents, pool: {durability: global}}
workload: {rate: 2/s}

steps:
  - wait: 5s
  - id: region
    fault: {type: kill_node, target: tokyo, for: 5s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 2s
