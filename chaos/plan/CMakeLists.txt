cafnode_module(chaos_plan
  HEADERS catalogue.hpp chance.hpp fault_flow.hpp fault_order.hpp order_flow.hpp push_plan.hpp
          link_faults.hpp other_operation.hpp proxy_plan.hpp run_plan.hpp user_operation.hpp world_plan.hpp
          venues/common_draws.hpp venues/simulated_venue.hpp
  SOURCES catalogue.cpp fault_flow.cpp run_plan.cpp link_faults.cpp order_flow.cpp proxy_plan.cpp
          venues/binance.cpp venues/bybit.cpp venues/deribit.cpp venues/okx.cpp venues/simulated_venue.cpp
  DEPS cafnode::base cafnode::chaos_ways
  PRIVATE_DEPS cafnode::conf cafnode::net cafnode::venues fmt::fmt)
