# Strategies and their operator in a simulated pool, and the checker of limits, halts, leases and the order stream.
cafnode_module(chaos_strategy_checker
  HEADERS run_evidence.hpp strategy_checker.hpp strategy_history.hpp strategy_plan.hpp
  SOURCES copy_checker.cpp status_checker.cpp cut_off_checker.cpp answer_checker.cpp early_checker.cpp
          lease_checker.cpp limit_checker.cpp position_checker.cpp run_evidence.cpp strategy_plan.cpp stream_checker.cpp
  DEPS cafnode::chaos_judge cafnode::chaos_plan cafnode::orders fmt::fmt)

cafnode_module(chaos_strategies
  HEADERS client_events.hpp copy_reader.hpp gateway_client.hpp session_tap.hpp
          rule_operator.hpp strategy_load.hpp strategy_session.hpp strategy_trader.hpp stream_reader.hpp
          two_pool_trial.hpp stop_checker.hpp stop_load.hpp account_trial.hpp account_driver.hpp
          protection_trial.hpp restore_trial.hpp takeover_trial.hpp amount_trial.hpp succession_trial.hpp
  SOURCES client_events.cpp copy_reader.cpp gateway_client.cpp session_tap.cpp
          rule_operator.cpp strategy_load.cpp strategy_session.cpp strategy_trader.cpp stream_reader.cpp
          two_pool_trial.cpp stop_checker.cpp stop_load.cpp account_trial.cpp account_driver.cpp
          protection_trial.cpp restore_trial.cpp takeover_trial.cpp
          amount_trial.cpp succession_trial.cpp
  DEPS cafnode::chaos_fixture cafnode::chaos_strategy_checker cafnode::client_orders Boost::json fmt::fmt)
