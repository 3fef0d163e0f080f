# What the log and the state folder hold of the cluster's configuration; without actors, since cafctl restores it.
cafnode_module(rollout_records COLD
  HEADERS document_file.hpp log_copy.hpp records.hpp
  SOURCES document_file.cpp log_copy.cpp
  DEPS cafnode::base cafnode::conf cafnode::consensus
  PRIVATE_DEPS cafnode::stored_config fmt::fmt)

# The configuration that all nodes of a cluster share, and its rollout.
cafnode_module(rollout
  HEADERS context.hpp event_kinds.hpp follower.hpp json.hpp member_checks.hpp push_request.hpp queries.hpp
    rules.hpp service.hpp status_table.hpp plan_checks.hpp
  SOURCES context.cpp json.cpp member_checks.cpp queries.cpp service.cpp status_table.cpp plan_checks.cpp
  POINTS follower.cpp push_request.cpp rules.cpp
  DEPS cafnode::control cafnode::agent cafnode::rollout_records
  PRIVATE_DEPS cafnode::api_structs fmt::fmt)
