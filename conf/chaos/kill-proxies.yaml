apiVersion: caf-node/v1
kind: Chaos
name: kill-proxies
description: Proxies die under order flow, then all at once. Connections move or wait, and never go direct.

stage: {proxies: 4}
workload: {rate: 3/s}

steps:
  - wait: 2s
  - id: of-one-connection
    fault: {type: kill_proxy, target: c1, for: 3s}
    expect:
      - {event: link_closed, of: c1, within: 1s}
      - {connection: all, is: live, within: 2500ms}    # while the proxy is still down
  - id: the-busiest
    fault: {type: kill_proxy, target: active, for: 3s}
    expect:
      - {event: link_closed, within: 1s}
      - {connection: all, is: live, within: 2500ms}
  - id: all
    fault: {type: kill_proxy, for: 2s}
    expect:
      - {count: connections_live, at_most: 0, within: 1s}
      - {connection: all, is: live, within: 60s}       # a proxy serves again after its cool-down and two checks
  - wait: 1s
