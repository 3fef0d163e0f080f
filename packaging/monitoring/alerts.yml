# Prometheus alert rules for caf-node. Scrape each cluster as one job, with a name that begins with caf-node.
groups:
  - name: caf-node-cluster
    rules:
      - alert: CafNodeUnreachable
        expr: up{job=~"caf-node.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot be scraped."}
      - alert: CafNodeNoMaster
        expr: caf_node_master_known == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} knows no master, and places no orders."}
      - alert: CafNodeSeveralMasters
        expr: sum by (job) (caf_node_role{role="MASTER"}) > 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }} has several masters: it has split into separate clusters."}
      - alert: CafNodePeerDown
        expr: caf_node_cluster_nodes{state="down"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} sees a node down."}
      - alert: CafNodeConfigSkew
        expr: max by (job) (caf_node_cluster_config_version) != min by (job) (caf_node_cluster_config_version)
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The nodes of {{ $labels.job }} run different versions of the configuration."}
      - alert: CafNodeConfigOutOfSync
        expr: caf_node_cluster_config_in_sync == 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not run the cluster's configuration."}
      - alert: CafNodeConfigRejected
        expr: increase(caf_node_config_rejects_total[10m]) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} rejected or rolled back a configuration."}

  - name: caf-node-trading
    rules:
      - alert: CafNodeJournalFailing
        expr: caf_node_journal_ready == 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot write its journal, and accepts no order."}
      - alert: CafNodeOrdersInDoubt
        expr: caf_node_orders{state="in_doubt"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has orders in doubt: reconciliation is stuck."}
      - alert: CafNodeConnectionDown
        expr: sum by (job, instance, exchange) (caf_node_connections{phase!="live"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "A connection of {{ $labels.instance }} to {{ $labels.exchange }} is not recovering."}
      - alert: CafNodePoolDegraded
        expr: max by (job, pool) (caf_node_pool_connections{state="failed"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The pool {{ $labels.pool }} has failed connections."}
      - alert: CafNodeHedgeStuck
        expr: max by (job, pool, instrument) (caf_node_pool_hedge_stuck) > 0
        labels: {severity: critical}
        annotations: {summary: "Fills of {{ $labels.instrument }} in {{ $labels.pool }} are not hedged."}
      - alert: CafNodeCancelOverdue
        expr: max by (job, pool) (caf_node_pool_cancels_overdue) > 0
        labels: {severity: critical}
        annotations: {summary: "Unwanted orders of {{ $labels.pool }} may still trade."}
      - alert: CafNodePositionUncertain
        expr: max by (job) (caf_node_positions_restricted) > 0
        labels: {severity: critical}
        annotations: {summary: "A position in {{ $labels.job }} is uncertain, and reduce-only until it is set."}
      - alert: CafNodeTradingHalted
        expr: max by (job) (caf_node_halts) > 0
        labels: {severity: warning}
        annotations: {summary: "Trading is halted in {{ $labels.job }}."}
      - alert: CafNodeUnreadableFrames
        expr: sum by (job, instance) (rate(caf_node_frame_faults_total[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The exchange sends {{ $labels.instance }} what this version cannot read."}

  - name: caf-node-risk
    rules:
      - alert: CafNodeLossLimitNear
        expr: max by (job, scope) (caf_node_limit_used_ratio{limit="loss"}) > 0.8
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.scope }} has used over 80 % of its loss limit."}
      - alert: CafNodeLossLimitReached
        expr: max by (job, scope) (caf_node_limit_used_ratio{limit="loss"}) >= 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.scope }} has reached its loss limit."}
      - alert: CafNodeMarginLow
        expr: max by (job, account) (caf_node_margin_used_ratio{margin="maintenance"}) > 0.5
        labels: {severity: critical}
        annotations: {summary: "The maintenance margin of {{ $labels.account }} is over half of its equity."}
      - alert: CafNodeLiquidationNear
        expr: min by (job, account, instrument) (caf_node_liquidation_distance_ratio) < 0.05
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instrument }} of {{ $labels.account }} is within 5 % of liquidation."}
      - alert: CafNodeStopMissing
        # Only for a position that stops have covered within a day: many strategies use none.
        expr: >
          max by (job, scope, instrument) (caf_node_position_unprotected_ratio) > 0
          and min by (job, scope, instrument) (min_over_time(caf_node_position_unprotected_ratio[1d])) == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "Stops no longer cover {{ $labels.instrument }} of {{ $labels.scope }}."}
      - alert: CafNodeRateBudgetSpent
        expr: avg_over_time(caf_node_rate_budget_used_ratio[5m]) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has nearly spent its rate budget at {{ $labels.exchange }}."}
      - alert: CafNodeOrdersRefused
        expr: >
          sum by (job, reason) (rate(caf_node_order_refusals_total{
          reason!~"filled|cancelled|fired|superseded|would_cross|halted"}[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Orders in {{ $labels.job }} keep being refused: {{ $labels.reason }}."}

  - name: caf-node-egress
    rules:
      - alert: CafNodeNoProxy
        expr: caf_node_egress_serving == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The proxy group {{ $labels.group }} of {{ $labels.instance }} cannot serve."}
      - alert: CafNodeProxyBanned
        expr: sum by (job, instance, exchange) (caf_node_egress_proxies{state=~"banned|refused"}) > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.exchange }} bans or refuses an address of {{ $labels.instance }}."}
      - alert: CafNodeProxyKeyRefused
        expr: sum by (job, instance, exchange) (caf_node_egress_logins_refused) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.exchange }} refuses a key through a proxy of {{ $labels.instance }}."}
      - alert: CafNodeOnBackupProxies
        expr: sum by (job, instance, group) (caf_node_egress_connections{role="backup"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} uses backup proxies of the group {{ $labels.group }}."}
      - alert: CafNodeProxyBudgetLow
        expr: max by (job, instance, proxy) (caf_node_proxy_budget_used_ratio) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has nearly spent its budget at the proxy {{ $labels.proxy }}."}
      - alert: CafNodeProxyListFailing
        expr: max by (job, instance) (caf_node_egress_list_failing or caf_node_egress_file_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot read a list of proxies."}

  - name: caf-node-host
    rules:
      - alert: CafNodeRestartStorm
        expr: sum by (job, instance) (increase(caf_node_supervisor_restarts_total[5m])) > 100
        labels: {severity: warning}
        annotations: {summary: "Actors of {{ $labels.instance }} keep restarting."}
      - alert: CafNodeActorStuck
        expr: caf_node_zombies + caf_node_circuits_open > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "An actor of {{ $labels.instance }} is stuck or keeps failing."}
      - alert: CafNodeHostStalls
        expr: >
          sum by (job, instance) (increase(caf_node_heartbeats_missed_total[10m])) > 0
          or sum by (job, instance) (increase(caf_node_master_lease_lapses_total[10m])) > 3
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} misses heartbeats or loses its lease: the host stalls."}
      - alert: CafNodeDiskFilling
        expr: max by (job, member) (caf_node_member_disk_usage_ratio) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The state disk of {{ $labels.member }} is nearly full."}
      - alert: CafNodeDiskShort
        expr: caf_node_disk_filling == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The state disk of {{ $labels.instance }} is short of room."}
      - alert: CafNodeClockWrong
        expr: abs(caf_node_clock_ahead_seconds) > 60
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The clock of {{ $labels.instance }} is over a minute off the exchange's."}
      - alert: CafNodeOutOfFiles
        expr: process_open_fds / process_max_fds > 0.8 and on (job, instance) caf_node_build_info
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} nears its limit of open files."}
      - alert: CafNodeLogIncomplete
        expr: sum by (job, instance) (increase(caf_node_log_lines_dropped_total[10m])) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} drops lines of its log."}
      - alert: CafNodeHistoryFailing
        expr: caf_node_history_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot write its history. Its log says why."}
      - alert: CafNodeChaosActive
        expr: caf_node_chaos_active_faults > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Injected faults have been active on {{ $labels.instance }} for 15 minutes."}
