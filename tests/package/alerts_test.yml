# For `promtool test rules`: each alert is quiet at first, and then fires. A sample a minute.
rule_files: [../../packaging/monitoring/alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - series: up{job="caf-node",instance="a"}
        values: 1 0x5
      - series: up{job="caf-node",instance="b"}
        values: 1x6
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeUnreachable}
      - eval_time: 2m
        alertname: CafNodeUnreachable
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: critical}
            exp_annotations:
              summary: "a cannot be scraped."
              runbook: guides/operations.md#a-node-is-down
  - interval: 1m
    input_series:
      - series: caf_node_master_known{job="caf-node",instance="a"}
        values: 1 0x5
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeNoMaster}
      - eval_time: 2m
        alertname: CafNodeNoMaster
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: critical}
            exp_annotations:
              summary: "a knows no master, and places no orders."
              runbook: guides/operations.md#no-master
  - interval: 1m
    input_series:
      - series: caf_node_role{job="caf-node",instance="a",role="MASTER"}
        values: 1x6
      - series: caf_node_role{job="caf-node",instance="b",role="MASTER"}
        values: 0 1 0 1 1
    alert_rule_test:
      - {eval_time: 2m, alertname: CafNodeSeveralMasters}
      - eval_time: 4m
        alertname: CafNodeSeveralMasters
        exp_alerts:
          - exp_labels: {job: caf-node, severity: critical}
            exp_annotations:
              summary: "caf-node has several masters: it has split into separate clusters."
              runbook: guides/operations.md#no-master
  - interval: 1m
    input_series:
      - series: caf_node_cluster_nodes{job="caf-node",instance="a",state="down"}
        values: 0 1x5
      - series: caf_node_cluster_nodes{job="caf-node",instance="a",state="up"}
        values: 2x6
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodePeerDown}
      - eval_time: 2m
        alertname: CafNodePeerDown
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, state: down, severity: warning}
            exp_annotations:
              summary: "a sees a node down."
              runbook: guides/operations.md#a-node-is-down
  - interval: 1m
    input_series:
      - series: caf_node_cluster_config_version{job="caf-node",instance="a"}
        values: 1 2x15
      - series: caf_node_cluster_config_version{job="caf-node",instance="b"}
        values: 1x16
    alert_rule_test:
      - {eval_time: 10m, alertname: CafNodeConfigSkew}
      - eval_time: 11m
        alertname: CafNodeConfigSkew
        exp_alerts:
          - exp_labels: {job: caf-node, severity: warning}
            exp_annotations:
              summary: "The nodes of caf-node run different versions of the configuration."
              runbook: guides/operations.md#pools
  - interval: 1m
    input_series:
      - series: caf_node_cluster_config_in_sync{job="caf-node",instance="a"}
        values: 1 0x15
    alert_rule_test:
      - {eval_time: 10m, alertname: CafNodeConfigOutOfSync}
      - eval_time: 11m
        alertname: CafNodeConfigOutOfSync
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a does not run the cluster's configuration."
              runbook: guides/operations.md#pools
  - interval: 1m
    input_series:
      - series: caf_node_config_rejects_total{job="caf-node",instance="a"}
        values: 3 3 4
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeConfigRejected}
      - eval_time: 2m
        alertname: CafNodeConfigRejected
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a rejected or rolled back a configuration."
              runbook: guides/operations.md#pools
  - interval: 1m
    input_series:
      - series: caf_node_journal_ready{job="caf-node",instance="a"}
        values: 1 1 0
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeJournalFailing}
      - eval_time: 2m
        alertname: CafNodeJournalFailing
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: critical}
            exp_annotations:
              summary: "a cannot write its journal, and accepts no order."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_orders{job="caf-node",instance="a",state="in_doubt"}
        values: 0 1 0 1 1
      - series: caf_node_orders{job="caf-node",instance="a",state="open"}
        values: 9x5
    alert_rule_test:
      - {eval_time: 2m, alertname: CafNodeOrdersInDoubt}
      - eval_time: 4m
        alertname: CafNodeOrdersInDoubt
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, state: in_doubt, severity: critical}
            exp_annotations:
              summary: "a has orders in doubt: reconciliation is stuck."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_connections{job="caf-node",instance="a",exchange="x",phase="live"}
        values: 3x5
      - series: caf_node_connections{job="caf-node",instance="a",exchange="x",phase="idle"}
        values: 0 1 0
      - series: caf_node_connections{job="caf-node",instance="a",exchange="x",phase="dialing"}
        values: 0 0 1
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeConnectionDown}
      - eval_time: 2m
        alertname: CafNodeConnectionDown
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, exchange: x, severity: critical}
            exp_annotations:
              summary: "A connection of a to x is not recovering."
              runbook: guides/operations.md#connections
  - interval: 1m
    input_series:
      - series: caf_node_pool_connections{job="caf-node",instance="a",pool="p",state="failed"}
        values: 0 1 1
      - series: caf_node_pool_connections{job="caf-node",instance="b",pool="p",state="failed"}
        values: 0 1 1
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodePoolDegraded}
      - eval_time: 2m
        alertname: CafNodePoolDegraded
        exp_alerts:
          - exp_labels: {job: caf-node, pool: p, severity: critical}
            exp_annotations:
              summary: "The pool p has failed connections."
              runbook: guides/operations.md#pools
  - interval: 1m
    input_series:
      - series: caf_node_pool_hedge_stuck{job="caf-node",instance="a",pool="quotes",instrument="BTCUSDT"}
        values: 0 0 1
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeHedgeStuck}
      - eval_time: 2m
        alertname: CafNodeHedgeStuck
        exp_alerts:
          - exp_labels: {job: caf-node, pool: quotes, instrument: BTCUSDT, severity: critical}
            exp_annotations:
              summary: "Fills of BTCUSDT in quotes are not hedged."
              runbook: concepts/hedging.md
  - interval: 1m
    input_series:
      - series: caf_node_pool_cancels_overdue{job="caf-node",instance="a",pool="quotes"}
        values: 0 0 2
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeCancelOverdue}
      - eval_time: 2m
        alertname: CafNodeCancelOverdue
        exp_alerts:
          - exp_labels: {job: caf-node, pool: quotes, severity: critical}
            exp_annotations:
              summary: "Unwanted orders of quotes may still trade."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_halts{job="caf-node",instance="a"}
        values: 0 0 1
      - series: caf_node_halts{job="caf-node",instance="b"}
        values: 0 0 1
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeTradingHalted}
      - eval_time: 2m
        alertname: CafNodeTradingHalted
        exp_alerts:
          - exp_labels: {job: caf-node, severity: warning}
            exp_annotations:
              summary: "Trading is halted in caf-node."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_positions_restricted{job="caf-node",instance="a"}
        values: 0 0 1
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodePositionUncertain}
      - eval_time: 2m
        alertname: CafNodePositionUncertain
        exp_alerts:
          - exp_labels: {job: caf-node, severity: critical}
            exp_annotations:
              summary: "A position in caf-node is uncertain, and reduce-only until it is set."
              runbook: guides/operations.md#connections
  - interval: 1m
    input_series:
      - series: caf_node_frame_faults_total{job="caf-node",instance="a"}
        values: 0+5x20
    alert_rule_test:
      - {eval_time: 10m, alertname: CafNodeUnreadableFrames}
      - eval_time: 17m
        alertname: CafNodeUnreadableFrames
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "The exchange sends a what this version cannot read."
              runbook: guides/operations.md#the-process
  - interval: 1m
    input_series:
      - series: caf_node_supervisor_restarts_total{job="caf-node",instance="a"}
        values: 0+3x5 215
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeRestartStorm}
      - eval_time: 6m
        alertname: CafNodeRestartStorm
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "Actors of a keep restarting."
              runbook: guides/operations.md#the-process
  - interval: 1m
    input_series:
      - series: caf_node_zombies{job="caf-node",instance="a"}
        values: 0 1x9
      - series: caf_node_circuits_open{job="caf-node",instance="a"}
        values: 0x10
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeActorStuck}
      - eval_time: 6m
        alertname: CafNodeActorStuck
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "An actor of a is stuck or keeps failing."
              runbook: guides/operations.md#the-process
  - interval: 1m
    input_series:
      - series: caf_node_heartbeats_missed_total{job="caf-node",instance="a"}
        values: 0x6
      - series: caf_node_master_lease_lapses_total{job="caf-node",instance="a"}
        values: 0 0 1 1 1 9
    alert_rule_test:
      - {eval_time: 4m, alertname: CafNodeHostStalls}
      - eval_time: 5m
        alertname: CafNodeHostStalls
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a misses heartbeats or loses its lease: the host stalls."
              runbook: guides/operations.md#no-master
  - interval: 1m
    input_series:
      - series: caf_node_member_disk_usage_ratio{job="caf-node",instance="a",member="m"}
        values: 0.5 0.95x9
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeDiskFilling}
      - eval_time: 6m
        alertname: CafNodeDiskFilling
        exp_alerts:
          - exp_labels: {job: caf-node, member: m, severity: warning}
            exp_annotations:
              summary: "The state disk of m is nearly full."
              runbook: guides/history.md#a-disk-that-fills
  - interval: 1m
    input_series:
      - series: caf_node_disk_filling{job="caf-node",instance="a"}
        values: 0 1x5
      - series: caf_node_clock_ahead_seconds{job="caf-node",instance="a"}
        values: 2 -90 -90 -90
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeDiskShort}
      - eval_time: 2m
        alertname: CafNodeDiskShort
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "The state disk of a is short of room."
              runbook: guides/history.md#a-disk-that-fills
      - {eval_time: 1m, alertname: CafNodeClockWrong}
      - eval_time: 2m
        alertname: CafNodeClockWrong
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "The clock of a is over a minute off the exchange's."
              runbook: guides/operations.md#a-wrong-clock
  - interval: 1m
    input_series:
      - series: process_open_fds{job="caf-node",instance="a"}
        values: 10 90x9
      - series: process_max_fds{job="caf-node",instance="a"}
        values: 100x10
      - series: caf_node_build_info{job="caf-node",instance="a"}
        values: 1x10
      - series: process_open_fds{job="caf-node",instance="other"}
        values: 90x10
      - series: process_max_fds{job="caf-node",instance="other"}
        values: 100x10
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeOutOfFiles}
      - eval_time: 6m
        alertname: CafNodeOutOfFiles
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a nears its limit of open files."
              runbook: guides/operations.md#the-process
  - interval: 1m
    input_series:
      - series: caf_node_log_lines_dropped_total{job="caf-node",instance="a"}
        values: 7 7 9
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeLogIncomplete}
      - eval_time: 2m
        alertname: CafNodeLogIncomplete
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a drops lines of its log."
              runbook: guides/monitoring.md#logs
  - interval: 1m
    input_series:
      - series: caf_node_history_failing{job="caf-node",instance="a"}
        values: 0 1x10
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeHistoryFailing}
      - eval_time: 6m
        alertname: CafNodeHistoryFailing
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a cannot write its history. Its log says why."
              runbook: guides/history.md#a-disk-that-fills
  - interval: 1m
    input_series:
      - series: caf_node_chaos_active_faults{job="caf-node",instance="a"}
        values: 0 1x20
    alert_rule_test:
      - {eval_time: 15m, alertname: CafNodeChaosActive}
      - eval_time: 16m
        alertname: CafNodeChaosActive
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "Injected faults have been active on a for 15 minutes."
              runbook: guides/chaos.md#ending-a-run
  - interval: 1m
    input_series:
      - series: caf_node_egress_serving{job="caf-node",instance="a",exchange="deribit",group="default"}
        values: 1 0x10
    alert_rule_test:
      - {eval_time: 1m, alertname: CafNodeNoProxy}
      - eval_time: 2m
        alertname: CafNodeNoProxy
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, exchange: deribit, group: default, severity: critical}
            exp_annotations:
              summary: "The proxy group default of a cannot serve."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_egress_proxies{job="caf-node",instance="a",exchange="deribit",group="default",state="banned"}
        values: 0 1x10
    alert_rule_test:
      - {eval_time: 0m, alertname: CafNodeProxyBanned}
      - eval_time: 1m
        alertname: CafNodeProxyBanned
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, exchange: deribit, severity: critical}
            exp_annotations:
              summary: "deribit bans or refuses an address of a."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_egress_proxies{job="caf-node",instance="a",exchange="deribit",group="default",state="refused"}
        values: 0 1x10
    alert_rule_test:
      - {eval_time: 0m, alertname: CafNodeProxyBanned}
      - eval_time: 1m
        alertname: CafNodeProxyBanned
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, exchange: deribit, severity: critical}
            exp_annotations:
              summary: "deribit bans or refuses an address of a."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_egress_logins_refused{job="caf-node",instance="a",exchange="deribit",group="default"}
        values: 0 1x10
    alert_rule_test:
      - {eval_time: 0m, alertname: CafNodeProxyKeyRefused}
      - eval_time: 1m
        alertname: CafNodeProxyKeyRefused
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, exchange: deribit, severity: warning}
            exp_annotations:
              summary: "deribit refuses a key through a proxy of a."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_egress_connections{job="caf-node",instance="a",group="default",role="backup"}
        values: 0 2x10
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeOnBackupProxies}
      - eval_time: 6m
        alertname: CafNodeOnBackupProxies
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, group: default, severity: warning}
            exp_annotations:
              summary: "a uses backup proxies of the group default."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_proxy_budget_used_ratio{job="caf-node",instance="a",proxy="p1"}
        values: 0.9 0.95x10
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeProxyBudgetLow}
      - eval_time: 6m
        alertname: CafNodeProxyBudgetLow
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, proxy: p1, severity: warning}
            exp_annotations:
              summary: "a has nearly spent its budget at the proxy p1."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_egress_list_failing{job="caf-node",instance="a",group="default"}
        values: 0 1x10
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeProxyListFailing}
      - eval_time: 6m
        alertname: CafNodeProxyListFailing
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a cannot read a list of proxies."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_egress_file_failing{job="caf-node",instance="a"}
        values: 0 1x10
    alert_rule_test:
      - {eval_time: 5m, alertname: CafNodeProxyListFailing}
      - eval_time: 6m
        alertname: CafNodeProxyListFailing
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, severity: warning}
            exp_annotations:
              summary: "a cannot read a list of proxies."
              runbook: guides/egress.md
  - interval: 1m
    input_series:
      - series: caf_node_limit_used_ratio{job="caf-node",scope="key:k",limit="loss"}
        values: 0.8 0.9
    alert_rule_test:
      - {eval_time: 0m, alertname: CafNodeLossLimitNear}
      - eval_time: 1m
        alertname: CafNodeLossLimitNear
        exp_alerts:
          - exp_labels: {job: caf-node, scope: "key:k", severity: warning}
            exp_annotations:
              summary: "key:k has used over 80 % of its loss limit."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_limit_used_ratio{job="caf-node",scope="key:k",limit="loss"}
        values: 0.9 1
    alert_rule_test:
      - {eval_time: 0m, alertname: CafNodeLossLimitReached}
      - eval_time: 1m
        alertname: CafNodeLossLimitReached
        exp_alerts:
          - exp_labels: {job: caf-node, scope: "key:k", severity: critical}
            exp_annotations:
              summary: "key:k has reached its loss limit."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_margin_used_ratio{job="caf-node",account="x/main",margin="maintenance"}
        values: 0.5 0.6
    alert_rule_test:
      - {eval_time: 0m, alertname: CafNodeMarginLow}
      - eval_time: 1m
        alertname: CafNodeMarginLow
        exp_alerts:
          - exp_labels: {job: caf-node, account: x/main, severity: critical}
            exp_annotations:
              summary: "The maintenance margin of x/main is over half of its equity."
              runbook: guides/losses.md#flatten
  - interval: 1m
    input_series:
      - series: caf_node_liquidation_distance_ratio{job="caf-node",account="x/main",instrument="BTCUSDT"}
        values: 0.05 0.04
    alert_rule_test:
      - {eval_time: 0m, alertname: CafNodeLiquidationNear}
      - eval_time: 1m
        alertname: CafNodeLiquidationNear
        exp_alerts:
          - exp_labels: {job: caf-node, account: x/main, instrument: BTCUSDT, severity: critical}
            exp_annotations:
              summary: "BTCUSDT of x/main is within 5 % of liquidation."
              runbook: guides/losses.md#flatten
  - interval: 1m
    input_series:
      - series: caf_node_position_unprotected_ratio{job="caf-node",scope="key:k",instrument="BTCUSDT"}
        values: 0 1x5
      - series: caf_node_position_unprotected_ratio{job="caf-node",scope="key:maker",instrument="BTCUSDT"}
        values: 1x6
    alert_rule_test:
      - {eval_time: 2m, alertname: CafNodeStopMissing}
      - eval_time: 3m
        alertname: CafNodeStopMissing
        exp_alerts:
          - exp_labels: {job: caf-node, scope: "key:k", instrument: BTCUSDT, severity: warning}
            exp_annotations:
              summary: "Stops no longer cover BTCUSDT of key:k."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_rate_budget_used_ratio{job="caf-node",instance="a",exchange="x"}
        values: 0 1x15
    alert_rule_test:
      - {eval_time: 6m, alertname: CafNodeRateBudgetSpent}
      - eval_time: 12m
        alertname: CafNodeRateBudgetSpent
        exp_alerts:
          - exp_labels: {job: caf-node, instance: a, exchange: x, severity: warning}
            exp_annotations:
              summary: "a has nearly spent its rate budget at x."
              runbook: guides/operations.md#connections
  - interval: 1m
    input_series:
      - series: caf_node_order_refusals_total{job="caf-node",reason="no_funds"}
        values: 0+60x10
      - series: caf_node_order_refusals_total{job="caf-node",reason="would_cross"}
        values: 0+60x10
    alert_rule_test:
      - {eval_time: 4m, alertname: CafNodeOrdersRefused}
      - eval_time: 8m
        alertname: CafNodeOrdersRefused
        exp_alerts:
          - exp_labels: {job: caf-node, reason: no_funds, severity: warning}
            exp_annotations:
              summary: "Orders in caf-node keep being refused: no_funds."
              runbook: guides/operations.md#orders
  - interval: 1m
    input_series:
      - series: caf_node_strategy_leases{job="caf-node",instance="a"}
        values: 0 0 0 1 0x5
    alert_rule_test:
      - {eval_time: 2m, alertname: CafNodeStrategiesGone}
      - eval_time: 5m
        alertname: CafNodeStrategiesGone
        exp_alerts:
          - exp_labels: {job: caf-node, severity: warning}
            exp_annotations:
              summary: "No strategy is left in caf-node."
              runbook: guides/operations.md#orders
