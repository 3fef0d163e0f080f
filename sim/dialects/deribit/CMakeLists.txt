cafnode_module(sim_deribit COLD
  HEADERS account_registry.hpp channel.hpp credit_ledger.hpp encode.hpp exchange.hpp faults.hpp feed_publisher.hpp
    front_core.hpp inspection.hpp instruments.hpp local_exchange.hpp make_exchange.hpp market_feeds.hpp
    matching_queue.hpp methods.hpp option_model.hpp params.hpp request_handler.hpp rpc_text.hpp session.hpp
    session_clock.hpp session_handler.hpp settings.hpp user_feeds.hpp venue.hpp
  SOURCES account_registry.cpp channel.cpp credit_ledger.cpp encode_account.cpp encode_market.cpp faults.cpp
    feed_publisher.cpp instruments.cpp local_exchange.cpp market_feeds.cpp methods.cpp methods_account.cpp
    methods_cancel.cpp methods_history.cpp methods_instruments.cpp methods_orders.cpp methods_queries.cpp
    methods_trades.cpp option_model.cpp params.cpp request_handler.cpp rpc_text.cpp session_clock.cpp
    session_handler.cpp settings.cpp user_feeds.cpp venue.cpp
  DEPS cafnode::base cafnode::sim_engine cafnode::sim_host cafnode::sim_line Boost::json fmt::fmt)
