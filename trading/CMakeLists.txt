add_subdirectory(pools)

# What the gateway and the control API call: the order service, cancel-all, the strategies' rules, profit and flatten.
cafnode_module(trading
  HEADERS answer_once.hpp cancel_all.hpp cancel_all_job.hpp cancel_all_tally.hpp held_orders.hpp order_dispatcher.hpp
    order_service.hpp own_rules.hpp request_counts.hpp strategy_service.hpp lone_timer.hpp
    account_service.hpp profit_notes.hpp position_guard.hpp dispatch_queue.hpp lease_monitor.hpp state_audit.hpp
    target_runner.hpp alert_monitor.hpp holdings_reader.hpp own_cancel_relay.hpp flatten_request.hpp
    strategy_pools.hpp rule_notes.hpp
  SOURCES cancel_all_job.cpp cancel_all_tally.cpp held_orders.cpp order_dispatcher.cpp order_service.cpp own_rules.cpp
    request_counts.cpp strategy_service.cpp account_service.cpp profit_notes.cpp position_guard.cpp dispatch_queue.cpp
    state_audit.cpp target_runner.cpp alert_monitor.cpp holdings_reader.cpp own_cancel_relay.cpp flatten_request.cpp
    strategy_pools.cpp rule_notes.cpp
  DEPS cafnode::agent cafnode::observe cafnode::pool cafnode::session
  PRIVATE_DEPS cafnode::api_structs cafnode::migrate fmt::fmt)
