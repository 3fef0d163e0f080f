# Which modules are compiled together, and how. Each unit pays for the templates of all headers that it reads, so a few
# large units cost far less than many small ones. A module that is not named here is a library by itself.
#
# A library may use only those above it. COLD and PRECOMPILED mean what they do for a module (module.cmake).

# Without actors, so that cafctl can link them.
cafnode_library(replication MODULES consensus etcd_log members beats)
cafnode_library(core MODULES observe egress_core machine_runner stream orders risk pool_state migrate)

cafnode_library(hosting PRECOMPILED caf MODULES host tcp_links faults links master)
cafnode_library(actors PRECOMPILED node
  MODULES agent cluster egress session pool_forecast pool_plan pool_topology pool pool_orders trading)
cafnode_library(application COLD PRECOMPILED node MODULES rollout assembly node daemon)
cafnode_library(commands COLD PRECOMPILED net MODULES ctl setup exchange_check testnet_init)

# Every order of a benchmark or a simulation passes the matching engine.
cafnode_library(exchange MODULES sim_line sim_engine sim_host)
cafnode_library(dialects COLD MODULES sim_common sim_binance sim_bybit sim_okx sim_dialects sim_virtual)
cafnode_library(exchange_server PRECOMPILED net MODULES sim_wire sim_server)

cafnode_library(chaos_rules COLD
  MODULES chaos_excuses chaos_job_pool chaos_driver chaos_plan chaos_judge chaos_pool chaos_proxies chaos_report
    chaos_strategy_checker chaos_stage chaos_network chaos_etcd chaos_members chaos_group chaos_program)
cafnode_library(chaos_runs COLD PRECOMPILED node
  MODULES chaos_world chaos_fixture chaos_hedges chaos_checker chaos_strategies chaos_run chaos_search chaos_market
    chaos_script chaos_simulation chaos_processes chaos_remote)
