cafnode_module(sim_deribit
  HEADERS account_registry.hpp address_table.hpp alarm.hpp audit_log.hpp client.hpp control_api.hpp credit_ledger.hpp
    exchange_front.hpp fault_injector.hpp fault_table.hpp feed_publisher.hpp front_core.hpp matching_queue.hpp
    query_text.hpp request_handler.hpp rpc_text.hpp session_clock.hpp session_handler.hpp settings.hpp signature.hpp
    subscription_table.hpp task_queue.hpp
  SOURCES account_registry.cpp audit_log.cpp control_api.cpp credit_ledger.cpp exchange_front.cpp fault_injector.cpp
    fault_table.cpp feed_publisher.cpp front_core.cpp query_text.cpp request_handler.cpp rpc_text.cpp session_clock.cpp
    session_handler.cpp settings.cpp signature.cpp subscription_table.cpp task_queue.cpp address_table.cpp
  DEPS cafnode::base cafnode::sim_line cafnode::sim_market Boost::json fmt::fmt OpenSSL::Crypto)
