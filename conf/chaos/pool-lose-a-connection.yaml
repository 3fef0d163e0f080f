apiVersion: caf-node/v1
kind: Chaos
name: pool-lose-a-connection
description: A connection of a pool breaks, and one falls silent. Its own node mends that.

stage: {nodes: 3, distances: metro, pool: {strategy: distribute}}
workload: {rate: 2/s}

steps:
  - wait: 5s
  - id: connection
    fault: {type: cut_link, target: quotes-1}
    expect:
      - {event: reconciled, of: quotes-1, within: 10s}
  - wait: 2s
  - id: silent
    fault: {type: hold_link, target: quotes-2, for: 4s}
    expect:
      - {connection: quotes-3, is: live, throughout: 3s}
  - wait: 2s
