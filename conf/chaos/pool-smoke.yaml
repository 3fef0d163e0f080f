apiVersion: caf-node/v1
kind: Chaos
name: pool-smoke
description: Under orders a pool loses a connection, an actor, its master and a region. Each order is there once.

stage: {nodes: 5, connections: 5, distances: metro, pool: {durability: quorum}}
workload: {rate: 2/s}

steps:
  - wait: 5s
  - id: connection
    fault: {type: cut_link, target: quotes-1}
    expect:
      - {event: reconciled, of: quotes-1, within: 10s}
  - wait: 2s
  - id: actor
    fault: {type: kill_actor, target: quotes-2/order_gate}
    expect:
      - {event: reconciled, of: quotes-2, within: 10s}
  - wait: 2s
  - id: master
    fault: {type: kill_node, target: master, for: 2s}
    expect:
      - {event: takeover, within: 1900ms}
      - {event: replaced, within: 15s}
      - {event: node_up, within: 15s}
  - wait: 2s
  - id: region
    fault: {type: kill_node, target: tokyo, for: 5s}
    expect:
      - {event: replaced, within: 15s}
      - {event: pool_recovered, within: 30s}
  - wait: 2s
