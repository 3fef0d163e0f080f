apiVersion: caf-node/v1
kind: Chaos
name: lose-the-master
description: Three voters in one city. The master is killed, stands still and is cut off; another one acts.

stage: {nodes: 3, distances: metro, placement: metro}

steps:
  - wait: 2s
  - id: killed
    fault: {type: kill_node, target: node-1, for: 1s}
    expect:
      - {event: takeover, within: 900ms}
      - {event: takeover, of: node-1, within: 20s}
  - wait: 2s
  - id: frozen
    fault: {type: freeze_node, target: node-1, for: 1s}
    expect:
      - {event: takeover, within: 900ms}
      - {event: takeover, of: node-1, within: 20s}
  - wait: 2s
  - id: cut-off
    fault: {type: net_cut, target: node-1, for: 1s}
    expect:
      - {node: node-1, is: STANDBY, within: 500ms}
      - {event: takeover, within: 900ms}
      - {event: takeover, of: node-1, within: 20s}
