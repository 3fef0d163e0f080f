list(APPEND control_headers egress/egress_json.hpp egress/egress_metrics.hpp egress/egress_summary.hpp)
list(APPEND control_sources egress/egress_json.cpp egress/egress_metrics.cpp egress/egress_routes.cpp
     egress/egress_summary.cpp)
