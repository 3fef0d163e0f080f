list(APPEND ctl_headers topology_commands.hpp)
list(APPEND ctl_sources topology_commands.cpp)
list(APPEND cafctl_sources topology_line.cpp)
