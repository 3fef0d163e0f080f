apiVersion: caf-node/v1
kind: Chaos
name: bad-network
description: All that a network does to the links of a cluster. Nobody who can be heard is called down, and all heals.

stage: {nodes: 3, distances: metro}

invariants:
  - {connection: all, is: live}

steps:
  - id: weather
    parallel:
      - {type: net_delay, target: all, ms: 20, jitter_ms: 10, for: 3s}
      - {type: net_loss, target: node-2, percent: 10, for: 3s}
      - {type: net_duplicate, target: node-3, for: 3s}
      - {type: net_reorder, target: node-3, for: 3s}
      - {type: net_narrow, target: node-1>node-3, kbit: 512, for: 3s}
    expect:
      - {node: node-2, seen_by: node-1, is: unreachable, never_within: 3s}
  - id: no-udp                     # heartbeats take the second stream
    fault: {type: net_no_udp, target: node-2>node-1, for: 4s}
    expect:
      - {node: node-2, seen_by: node-1, is: unreachable, never_within: 4s}
  - id: reset
    fault: {type: net_reset, target: node-1+node-2}
    expect:
      - {node: node-2, seen_by: node-1, is: unreachable, within: 1s}
      - {node: all, is: up, within: 10s}
  - id: half-open                  # heartbeats come, and nothing else
    fault: {type: net_half_open, target: node-3>node-1}
    expect:
      - {node: node-3, seen_by: node-1, is: unreachable, within: 8s}
      - {node: all, is: up, within: 20s}
  - wait: 2s
  - id: one-way
    fault: {type: net_cut, target: node-2>node-3, for: 11s}
    expect:
      - {node: node-2, seen_by: node-3, is: unreachable, within: 4s}
      - {node: node-2, seen_by: node-3, is: down, never_within: 11s}
      - {node: all, is: up, within: 30s}
