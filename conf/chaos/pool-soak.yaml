apiVersion: caf-node/v1
kind: Chaos
name: pool-soak
description: A pool in three regions under random faults. Each order and each fill is accounted for on every node.
timeout: 20m

stage: {nodes: 3, distances: metro, pool: {durability: quorum}}
workload: {rate: 90/m}
steady_state: {within: 3m}

random:
  for: 3m                      # scripts/soak.sh --cluster 60
  every: 3s to 12s
  at_once: 2
  faults:
    - {type: kill_node, for: 1s to 6s, weight: 4}
    - {type: freeze_node, for: 50ms to 6s, weight: 3}
    - {type: net_cut, for: 100ms to 6s, weight: 3}
    - {type: stop_node, for: 2s to 4s}
    - {type: move_connection}
    - {type: cut_link, weight: 2}
    - {type: kill_actor, weight: 2}
    - {type: exchange_drop_acks, for: 100ms to 3s}
    - {type: exchange_late_cod, for: 1s to 10s}
    - {type: exchange_execute_late, for: 100ms to 3s}
    - {type: exchange_maintenance, for: 500ms to 3s}
    - {type: others_fill, weight: 3}
