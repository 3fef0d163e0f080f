# Prometheus alert rules for caf-node. Scrape each cluster as one job, with a name that begins with caf-node.
groups:
  - name: caf-node-cluster
    rules:
      - alert: CafNodeUnreachable
        expr: up{job=~"caf-node.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped."
          runbook: guides/operations.md#a-node-is-down
      - alert: CafNodeNoMaster
        expr: caf_node_master_known == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no master, and places no orders."
          runbook: guides/operations.md#no-master
      - alert: CafNodeSeveralMasters
        expr: sum by (job) (caf_node_role{role="MASTER"}) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has several masters: it has split into separate clusters."
          runbook: guides/operations.md#no-master
      - alert: CafNodePeerDown
        expr: caf_node_cluster_nodes{state="down"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} sees a node down."
          runbook: guides/operations.md#a-node-is-down
      - alert: CafNodeConfigSkew
        expr: max by (job) (caf_node_cluster_config_version) != min by (job) (caf_node_cluster_config_version)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The nodes of {{ $labels.job }} run different versions of the configuration."
          runbook: guides/operations.md#pools
      - alert: CafNodeConfigOutOfSync
        expr: caf_node_cluster_config_in_sync == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not run the cluster's configuration."
          runbook: guides/operations.md#pools
      - alert: CafNodeConfigRejected
        expr: increase(caf_node_config_rejects_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejected or rolled back a configuration."
          runbook: guides/operations.md#pools

  - name: caf-node-trading
    rules:
      - alert: CafNodeJournalFailing
        expr: caf_node_journal_ready == 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write its journal, and accepts no order."
          runbook: guides/operations.md#orders
      - alert: CafNodeOrdersInDoubt
        expr: caf_node_orders{state="in_doubt"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has orders in doubt: reconciliation is stuck."
          runbook: guides/operations.md#orders
      - alert: CafNodeConnectionDown
        expr: sum by (job, instance, exchange) (caf_node_connections{phase!="live"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A connection of {{ $labels.instance }} to {{ $labels.exchange }} is not recovering."
          runbook: guides/operations.md#connections
      - alert: CafNodePoolDegraded
        expr: max by (job, pool) (caf_node_pool_connections{state="failed"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The pool {{ $labels.pool }} has failed connections."
          runbook: guides/operations.md#pools
      - alert: CafNodeHedgeStuck
        expr: max by (job, pool, instrument) (caf_node_pool_hedge_stuck) > 0
        labels: {severity: critical}
        annotations:
          summary: "Fills of {{ $labels.instrument }} in {{ $labels.pool }} are not hedged."
          runbook: concepts/hedging.md
      - alert: CafNodeCancelOverdue
        expr: max by (job, pool) (caf_node_pool_cancels_overdue) > 0
        labels: {severity: critical}
        annotations:
          summary: "Unwanted orders of {{ $labels.pool }} may still trade."
          runbook: guides/operations.md#orders
      - alert: CafNodePositionUncertain
        expr: max by (job) (caf_node_positions_restricted) > 0
        labels: {severity: critical}
        annotations:
          summary: "A position in {{ $labels.job }} is uncertain, and reduce-only until it is set."
          runbook: guides/operations.md#connections
      - alert: CafNodeTradingHalted
        expr: max by (job) (caf_node_halts) > 0
        labels: {severity: warning}
        annotations:
          summary: "Trading is halted in {{ $labels.job }}."
          runbook: guides/operations.md#orders
      - alert: CafNodeStrategiesGone
        expr: >
          max by (job) (caf_node_strategy_leases) == 0
          and max by (job) (max_over_time(caf_node_strategy_leases[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "No strategy is left in {{ $labels.job }}."
          runbook: guides/operations.md#orders
      - alert: CafNodeUnreadableFrames
        expr: sum by (job, instance) (rate(caf_node_frame_faults_total[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The exchange sends {{ $labels.instance }} what this version cannot read."
          runbook: guides/operations.md#the-process

  - name: caf-node-risk
    rules:
      - alert: CafNodeLossLimitNear
        expr: max by (job, scope) (caf_node_limit_used_ratio{limit="loss"}) > 0.8
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.scope }} has used over 80 % of its loss limit."
          runbook: guides/operations.md#orders
      - alert: CafNodeLossLimitReached
        expr: max by (job, scope) (caf_node_limit_used_ratio{limit="loss"}) >= 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.scope }} has reached its loss limit."
          runbook: guides/operations.md#orders
      - alert: CafNodeMarginLow
        expr: max by (job, account) (caf_node_margin_used_ratio{margin="maintenance"}) > 0.5
        labels: {severity: critical}
        annotations:
          summary: "The maintenance margin of {{ $labels.account }} is over half of its equity."
          runbook: guides/losses.md#flatten
      - alert: CafNodeLiquidationNear
        expr: min by (job, account, instrument) (caf_node_liquidation_distance_ratio) < 0.05
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instrument }} of {{ $labels.account }} is within 5 % of liquidation."
          runbook: guides/losses.md#flatten
      - alert: CafNodeStopMissing
        # Only for a position that stops have covered within a day: many strategies use none.
        expr: >
          max by (job, scope, instrument) (caf_node_position_unprotected_ratio) > 0
          and min by (job, scope, instrument) (min_over_time(caf_node_position_unprotected_ratio[1d])) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Stops no longer cover {{ $labels.instrument }} of {{ $labels.scope }}."
          runbook: guides/operations.md#orders
      - alert: CafNodeRateBudgetSpent
        expr: avg_over_time(caf_node_rate_budget_used_ratio[5m]) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has nearly spent its rate budget at {{ $labels.exchange }}."
          runbook: guides/operations.md#connections
      - alert: CafNodeOrdersRefused
        expr: >
          sum by (job, reason) (rate(caf_node_order_refusals_total{
          reason!~"filled|cancelled|fired|superseded|would_cross|halted"}[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Orders in {{ $labels.job }} keep being refused: {{ $labels.reason }}."
          runbook: guides/operations.md#orders

  - name: caf-node-egress
    rules:
      - alert: CafNodeNoProxy
        expr: caf_node_egress_serving == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The proxy group {{ $labels.group }} of {{ $labels.instance }} cannot serve."
          runbook: guides/egress.md
      - alert: CafNodeProxyBanned
        expr: sum by (job, instance, exchange) (caf_node_egress_proxies{state=~"banned|refused"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.exchange }} bans or refuses an address of {{ $labels.instance }}."
          runbook: guides/egress.md
      - alert: CafNodeProxyKeyRefused
        expr: sum by (job, instance, exchange) (caf_node_egress_logins_refused) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.exchange }} refuses a key through a proxy of {{ $labels.instance }}."
          runbook: guides/egress.md
      - alert: CafNodeOnBackupProxies
        expr: sum by (job, instance, group) (caf_node_egress_connections{role="backup"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses backup proxies of the group {{ $labels.group }}."
          runbook: guides/egress.md
      - alert: CafNodeProxyBudgetLow
        expr: max by (job, instance, proxy) (caf_node_proxy_budget_used_ratio) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has nearly spent its budget at the proxy {{ $labels.proxy }}."
          runbook: guides/egress.md
      - alert: CafNodeProxyListFailing
        expr: max by (job, instance) (caf_node_egress_list_failing or caf_node_egress_file_failing) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read a list of proxies."
          runbook: guides/egress.md

  - name: caf-node-host
    rules:
      - alert: CafNodeRestartStorm
        expr: sum by (job, instance) (increase(caf_node_supervisor_restarts_total[5m])) > 100
        labels: {severity: warning}
        annotations:
          summary: "Actors of {{ $labels.instance }} keep restarting."
          runbook: guides/operations.md#the-process
      - alert: CafNodeActorStuck
        expr: caf_node_zombies + caf_node_circuits_open > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "An actor of {{ $labels.instance }} is stuck or keeps failing."
          runbook: guides/operations.md#the-process
      - alert: CafNodeHostStalls
        expr: >
          sum by (job, instance) (increase(caf_node_heartbeats_missed_total[10m])) > 0
          or sum by (job, instance) (increase(caf_node_master_lease_lapses_total[10m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} misses heartbeats or loses its lease: the host stalls."
          runbook: guides/operations.md#no-master
      - alert: CafNodeDiskFilling
        expr: max by (job, member) (caf_node_member_disk_usage_ratio) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The state disk of {{ $labels.member }} is nearly full."
          runbook: guides/history.md#a-disk-that-fills
      - alert: CafNodeDiskShort
        expr: caf_node_disk_filling == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The state disk of {{ $labels.instance }} is short of room."
          runbook: guides/history.md#a-disk-that-fills
      - alert: CafNodeClockWrong
        expr: abs(caf_node_clock_ahead_seconds) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is over a minute off the exchange's."
          runbook: guides/operations.md#a-wrong-clock
      - alert: CafNodeOutOfFiles
        expr: process_open_fds / process_max_fds > 0.8 and on (job, instance) caf_node_build_info
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} nears its limit of open files."
          runbook: guides/operations.md#the-process
      - alert: CafNodeLogIncomplete
        expr: sum by (job, instance) (increase(caf_node_log_lines_dropped_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} drops lines of its log."
          runbook: guides/monitoring.md#logs
      - alert: CafNodeHistoryFailing
        expr: caf_node_history_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write its history. Its log says why."
          runbook: guides/history.md#a-disk-that-fills
      - alert: CafNodeChaosActive
        expr: caf_node_chaos_active_faults > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Injected faults have been active on {{ $labels.instance }} for 15 minutes."
          runbook: guides/chaos.md#ending-a-run
