# The log and the election on etcd. Pure: whoever runs it gives it a client.
cafnode_module(etcd_log
  HEADERS batch_builder.hpp claimant.hpp client.hpp context.hpp diagnosis.hpp import_driver.hpp import_plan.hpp
          log_import.hpp log_mirror.hpp log_writer.hpp member.hpp peer_table.hpp prefix_reader.hpp records.hpp
          request_relay.hpp
  SOURCES batch_builder.cpp claimant.cpp diagnosis.cpp import_driver.cpp import_plan.cpp log_import.cpp member.cpp
          peer_table.cpp prefix_reader.cpp records.cpp
  POINTS log_mirror.cpp log_writer.cpp
  DEPS cafnode::consensus
  PRIVATE_DEPS fmt::fmt)
