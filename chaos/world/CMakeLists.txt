cafnode_module(chaos_disk COLD
  HEADERS virtual_disk.hpp virtual_folder.hpp
  SOURCES virtual_disk.cpp virtual_folder.cpp
  DEPS cafnode::base cafnode::store)

cafnode_module(chaos_world
  HEADERS computer.hpp disk_files.hpp disk_vfs.hpp exchange_party.hpp kept_config.hpp life_trail.hpp memory_link.hpp
          party.hpp skewed_clock.hpp timeline.hpp told_log.hpp virtual_journal.hpp virtual_node.hpp
          memory_http.hpp pen_pal.hpp pool_tap.hpp virtual_member.hpp virtual_log.hpp memory_socket.hpp
          virtual_gateway.hpp home_tap.hpp
  SOURCES computer.cpp disk_files.cpp disk_vfs.cpp kept_config.cpp life_trail.cpp memory_link.cpp skewed_clock.cpp
          timeline.cpp told_log.cpp virtual_journal.cpp virtual_node.cpp pen_pal.cpp virtual_member.cpp memory_http.cpp
          virtual_log.cpp memory_socket.cpp virtual_gateway.cpp home_tap.cpp
  DEPS cafnode::base cafnode::chaos_disk cafnode::chaos_judge cafnode::conf cafnode::config_store cafnode::control
       cafnode::faults cafnode::observe cafnode::session cafnode::store cafnode::virtual_time
       cafnode::agent cafnode::pool cafnode::chaos_network cafnode::sim_virtual cafnode::assembly cafnode::chaos_proxies
       cafnode::egress cafnode::chaos_etcd
  PRIVATE_DEPS SQLite3::SQLite3 fmt::fmt)
