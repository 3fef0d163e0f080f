list(APPEND ctl_headers egress_commands.hpp egress_outcomes.hpp egress_views.hpp)
list(APPEND ctl_sources egress_commands.cpp egress_outcomes.cpp egress_views.cpp)
list(APPEND cafctl_sources egress_line.cpp)
