apiVersion: caf-node/v1
kind: Chaos
name: okx
description: Orders on OKX survive unknown answers, late edit failures, a restart, a fired timer and a lost node.
venue: okx

stage: {connections: 2}
workload: {rate: 3/s}

steps:
  - wait: 1s
  - fault: {type: exchange_unknown_outcome, for: 1s}
  - fault: {type: exchange_fail_edits, for: 1s}
  - fault: {type: exchange_fire_timers}
  - wait: 1s
  - id: notice                   # 64008: the node dials anew long before the socket is closed
    fault: {type: exchange_announce_close, ms: 60000}
    expect:
      - {event: reconciled, of: c0, within: 10s}
      - {connection: all, is: live, within: 20s}
  - id: adoption                 # the new process carries the timers on
    fault: {type: kill_node, for: 1s}
    expect:
      - {connection: all, is: live, within: 30s}
