apiVersion: caf-node/v1
kind: Chaos
name: lose-the-strategy
description: A strategy is killed, then its host is killed and frozen. Each time another copy gets the key and quotes.

stage: {nodes: 3, distances: metro, pool: {durability: direct}, program: true}

invariants:
  - {id: the-key-is-not-halted, event: program_failed, at_most: 0}

steps:
  - wait: 3s
  - id: killed
    fault: {type: kill_actor, target: programs/maker/process}
    expect:
      - {event: program_ended, within: 5s}
      - {event: key_passed, within: 10s}
  - wait: 2s   # by now the last holder's quotes are cancelled
  - expect: [{count: orders_open, at_least: 2, within: 5s}]
  - wait: 15s  # the key returns to the home's copy
  - id: host-killed
    fault: {type: kill_node, target: home, for: 8s}
    expect: [{event: key_passed, within: 5s}]
  - wait: 1s
  - expect: [{count: orders_open, at_least: 2, within: 5s}]
  - wait: 20s
  - id: host-frozen
    fault: {type: freeze_node, target: home, for: 8s}
    expect: [{event: key_passed, within: 5s}]
  - wait: 1s
  - expect: [{count: orders_open, at_least: 2, within: 5s}]
  - wait: 8s
