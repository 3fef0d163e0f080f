list(APPEND control_headers history/history_routes.hpp)
list(APPEND control_sources history/history_routes.cpp)
