apiVersion: caf-node/v1
kind: Chaos
name: pool-lose-the-master
description: The coordinator of a pool is killed together with its connections. The next one has all that it needs.

stage: {nodes: 3, distances: metro, pool: {cover: on_loss}}
workload: {rate: 2/s}

steps:
  - wait: 5s
  - id: master
    fault: {type: kill_node, target: master, for: 2s}
    expect:
      - {event: takeover, within: 1900ms}
      - {event: replaced, within: 15s}
      - {event: node_up, within: 15s}
  - wait: 2s
