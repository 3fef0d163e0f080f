apiVersion: caf-node/v1
kind: Chaos
name: pool-lose-an-actor
description: An order gate is killed, then the keeper of the pools, whose orders stay and are adopted.

stage: {nodes: 3, distances: metro, pool: {cover: each_fill}}
workload: {rate: 2/s}

steps:
  - wait: 5s
  - id: actor
    fault: {type: kill_actor, target: quotes-2/order_gate}
    expect:
      - {event: reconciled, of: quotes-2, within: 10s}
  - wait: 2s
  - id: keeper
    fault: {type: kill_actor, target: keeper}
    expect:
      - {event: replaced, within: 15s}
  - wait: 2s
