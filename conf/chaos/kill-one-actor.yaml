apiVersion: caf-node/v1
kind: Chaos
name: kill-one-actor
description: An order gate is killed while users trade. Its connection is live again soon, and no order is lost.

workload: {rate: 2/s}   # orders placed, edited and cancelled, drawn from the seed

steps:
  - wait: 3s
  - fault: {type: kill_actor, target: order_gate, pick: one}   # the gate with the most orders, on any cluster
    expect:
      - {event: restart_completed, of: order_gate, within: 2s}
      - {connection: all, is: live, within: 5s}
      - {event: intensity_exceeded, never_within: 3s}
