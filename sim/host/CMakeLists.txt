cafnode_module(sim_host
  HEADERS address_limits.hpp address_table.hpp alarm.hpp audit_log.hpp audit_sink.hpp client.hpp control_api.hpp
    delivery.hpp dialect.hpp exact_json.hpp exchange_front.hpp fault_injector.hpp fault_table.hpp host_services.hpp
    host_settings.hpp json_params.hpp key_table.hpp order_audit.hpp query_text.hpp signature.hpp subscription_table.hpp
    market_delivery.hpp task_queue.hpp
  SOURCES address_limits.cpp address_table.cpp audit_log.cpp control_api.cpp delivery.cpp exact_json.cpp
    exchange_front.cpp fault_injector.cpp fault_table.cpp host_services.cpp host_settings.cpp json_params.cpp
    key_table.cpp market_delivery.cpp
    order_audit.cpp query_text.cpp signature.cpp subscription_table.cpp task_queue.cpp
  DEPS cafnode::base cafnode::sim_engine cafnode::sim_line Boost::json fmt::fmt OpenSSL::Crypto)
