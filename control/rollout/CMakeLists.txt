# The configuration that all nodes of a cluster share, and its rollout.
cafnode_module(rollout
  HEADERS context.hpp event_kinds.hpp follower.hpp json.hpp log_copy.hpp member_checks.hpp push_request.hpp queries.hpp
    records.hpp rules.hpp service.hpp status_table.hpp plan_checks.hpp
  SOURCES context.cpp json.cpp log_copy.cpp member_checks.cpp queries.cpp service.cpp status_table.cpp plan_checks.cpp
  POINTS follower.cpp push_request.cpp rules.cpp
  DEPS cafnode::control cafnode::agent
  PRIVATE_DEPS cafnode::api_structs fmt::fmt)
