apiVersion: caf-node/v1
kind: Chaos
name: pool-moves
description: A connection is moved, a node drained and one restarted. No order loses its place.

stage: {nodes: 3, distances: metro, pool: {durability: quorum}}
workload: {rate: 2/s}

steps:
  - wait: 5s
  - id: drained
    fault: {type: drain_node, target: node-1, for: 2s}
    expect:
      - {event: connection_moved, within: 10s}
      - {event: order_again, never_within: 3s}
  - wait: 2s
  - id: restarted
    fault: {type: stop_node, target: node-2, for: 2s}
    expect:
      - {event: connection_moved, within: 10s}
      - {event: order_again, never_within: 3s}
  - wait: 2s
  - id: moved
    fault: {type: move_connection, target: quotes-1}
    expect:
      - {event: connection_moved, within: 10s}
      - {event: order_again, never_within: 3s}
  - wait: 2s
