apiVersion: caf-node/v1
kind: Chaos
name: crash-loop-above
description: All connections' supervisors are killed until the exchange's has no budget left, and pauses them.

steps:
  # More than ten restarts within 60 s are too many, and each of these is four.
  - {id: first, fault: {type: kill_actor, target: deribit/c*}, expect: [{connection: all, within: 10s}]}
  - {id: second, fault: {type: kill_actor, target: deribit/c*}, expect: [{connection: all, within: 10s}]}
  - id: one-too-many
    fault: {type: kill_actor, target: deribit/c*}
    expect:
      - {event: circuit_opened, within: 2s}
      - {event: intensity_exceeded, never_within: 5s}
      - {connection: all, is: live, within: 30s}
