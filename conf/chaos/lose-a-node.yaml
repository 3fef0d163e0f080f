apiVersion: caf-node/v1
kind: Chaos
name: lose-a-node
description: Three regions at their real distances. A node stands still, is cut off, is killed and leaves; each is said.

stage: {nodes: 3, distances: continents}

invariants:
  - {connection: all, is: live}   # of node-1, whatever becomes of the others

steps:
  - id: frozen
    fault: {type: freeze_node, target: node-2, for: 2s}
    expect:
      - {node: node-2, is: suspect, within: 1500ms}
      - {node: all, is: up, within: 5s}
  - id: cut
    fault: {type: net_cut, target: node-1+node-3, for: 4s}
    expect:
      - {node: node-3, seen_by: node-1, is: unreachable, within: 4s}
      - {node: node-3, seen_by: node-2, is: unreachable, never_within: 4s}
      - {node: all, is: up, within: 20s}
  - id: killed
    fault: {type: kill_node, target: node-3, for: 7s}
    expect:
      - {node: node-3, is: unreachable, within: 1s}
      - {node: node-3, is: down, within: 7s}
      - {node: all, is: up, within: 20s}
  - id: leaves
    fault: {type: stop_node, target: node-2, for: 1s}
    expect:
      - {node: node-2, is: left, within: 1s}
      - {node: all, is: up, within: 20s}
