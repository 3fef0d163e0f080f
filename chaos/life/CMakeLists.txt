cafnode_module(chaos_life PRECOMPILED caf
  HEADERS conduct_check.hpp exchange_desk.hpp life.hpp node_text.hpp observer.hpp other_people.hpp point_table.hpp
          prices.hpp users.hpp verdict.hpp world.hpp world_faults.hpp pool_desk.hpp proxy_operator.hpp
  SOURCES exchange_desk.cpp life.cpp node_text.cpp observer.cpp other_people.cpp point_table.cpp users.cpp verdict.cpp
          conduct_check.cpp world.cpp world_faults.cpp pool_desk.cpp proxy_operator.cpp
  DEPS cafnode::base cafnode::chaos_judge cafnode::conf cafnode::chaos_plan
       cafnode::chaos_world cafnode::sim_virtual
       cafnode::chaos_pool cafnode::chaos_proxies cafnode::egress
  PRIVATE_DEPS Boost::json fmt::fmt)
