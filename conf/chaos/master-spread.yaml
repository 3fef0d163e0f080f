apiVersion: caf-node/v1
kind: Chaos
name: master-spread
description: A voter on each of three continents. All that can befall a master.

stage: {nodes: 3, distances: continents, placement: spread}

steps:
  - id: blinks
    fault: {type: freeze_node, target: node-1, for: 5ms}
    expect:
      - {event: takeover, never_within: 2s}
  - id: clock-ahead
    fault: {type: step_clock, target: node-1, by: 1h, for: 2s}
    expect:
      - {event: takeover, never_within: 2s}
  - wait: 2s
  - id: killed
    fault: {type: kill_node, target: node-1, for: 3s}
    expect:
      - {event: takeover, within: 2s}
      - {event: takeover, of: node-1, within: 30s}
  - wait: 2s
  - id: frozen
    fault: {type: freeze_node, target: node-1, for: 3s}
    expect:
      - {event: takeover, within: 2s}
      - {event: takeover, of: node-1, within: 30s}
  - wait: 2s
  - id: frozen-for-long
    fault: {type: freeze_node, target: node-1, for: 30s}
    expect:
      - {event: takeover, within: 2s}
      - {event: takeover, of: node-1, within: 60s}
  - wait: 2s
  - id: cut-off
    fault: {type: net_cut, target: node-1, for: 3s}
    expect:
      - {event: takeover, within: 2s}
      - {event: takeover, of: node-1, within: 30s}
  - wait: 2s
  - id: mute
    fault: {type: net_cut, target: node-1>all, for: 3s}
    expect:
      - {event: takeover, within: 2s}
      - {event: takeover, of: node-1, within: 30s}
  - wait: 2s
  - id: deaf
    fault: {type: net_cut, target: all>node-1, for: 4s}
    expect:
      - {event: takeover, within: 4s}
      - {event: takeover, of: node-1, within: 30s}
  - wait: 2s
  - id: disk-full
    fault: {type: disk_full, target: node-1, for: 3s}
    expect:
      - {event: takeover, within: 4s}
      - {event: takeover, of: node-1, within: 30s}
  - wait: 2s
  - id: stopped
    fault: {type: stop_node, target: node-1, for: 3s}
    expect:
      - {event: takeover, within: 2s}
      - {event: takeover, of: node-1, within: 30s}
