# The log and its master in a node: the same in a real one and in a simulated one, but for clock and folder.
cafnode_module(master
  HEADERS lease_clock.hpp log_desk.hpp log_folder.hpp log_keeper.hpp log_watch.hpp master_board.hpp
          cluster_log.hpp etcd_log.hpp log_host.hpp log_member.hpp queued_etcd_client.hpp
  SOURCES lease_clock.cpp log_desk.cpp log_folder.cpp log_keeper.cpp etcd_log.cpp log_host.cpp queued_etcd_client.cpp
  DEPS cafnode::consensus cafnode::etcd_log cafnode::links cafnode::observe cafnode::process
  PRIVATE_DEPS fmt::fmt)
