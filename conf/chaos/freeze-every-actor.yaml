apiVersion: caf-node/v1
kind: Chaos
name: freeze-every-actor
description: Each kind of actor and supervisor in the live trees is frozen once while users trade, and is replaced.

stage: {nodes: 3, distances: metro, pool: {}}   # only without --addr
workload: {rate: 1/s}

invariants:
  - {id: no-supervisor-gives-up, event: intensity_exceeded, at_most: 0}

each_actor: {type: freeze_actor, within: 30s}
