cafnode_module(chaos_plan
  HEADERS catalogue.hpp chance.hpp config_text.hpp fault_flow.hpp fault_order.hpp life_plan.hpp order_flow.hpp
          link_faults.hpp other_operation.hpp proxy_plan.hpp user_operation.hpp world_plan.hpp
  SOURCES catalogue.cpp config_text.cpp fault_flow.cpp life_plan.cpp link_faults.cpp order_flow.cpp proxy_plan.cpp
  DEPS cafnode::base cafnode::chaos_ways
  PRIVATE_DEPS cafnode::conf fmt::fmt)
