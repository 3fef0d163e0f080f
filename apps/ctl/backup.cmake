list(APPEND ctl_headers backup_commands.hpp backup_download.hpp backup_history.hpp backup_state.hpp backup_views.hpp
  backup_config.hpp)
list(APPEND ctl_sources backup_commands.cpp backup_download.cpp backup_history.cpp backup_state.cpp backup_views.cpp
  backup_config.cpp)
list(APPEND ctl_deps cafnode::consensus cafnode::history_store cafnode::orders cafnode::pool_state cafnode::risk
  cafnode::store cafnode::config_store cafnode::rollout_records cafnode::migrate cafnode::old_history)
list(APPEND cafctl_sources backup_line.cpp)
