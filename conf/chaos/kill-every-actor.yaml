apiVersion: caf-node/v1
kind: Chaos
name: kill-every-actor
description: Each kind of actor, supervisor and program is killed once while users trade, and comes back.

stage: {nodes: 3, distances: metro, pool: {}, program: true}   # only without --addr
workload: {rate: 3/s}

invariants:
  - {id: no-supervisor-gives-up, event: intensity_exceeded, at_most: 0}

each_actor: {type: kill_actor, within: 30s}
