list(APPEND ctl_headers history_commands.hpp history_views.hpp)
list(APPEND ctl_sources history_commands.cpp history_views.cpp)
list(APPEND cafctl_sources history_line.cpp)
