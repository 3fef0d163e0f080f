cafnode_module(sim_common
  HEADERS api_status.hpp cancel_timers.hpp candles.hpp holdings.hpp market_view.hpp order_pipeline.hpp order_records.hpp
    request_params.hpp requests.hpp rolling_limits.hpp subscriber_set.hpp versions.hpp
  SOURCES cancel_timers.cpp candles.cpp holdings.cpp market_view.cpp request_params.cpp requests.cpp rolling_limits.cpp
  DEPS cafnode::base cafnode::sim_engine cafnode::sim_host cafnode::sim_line Boost::json)
