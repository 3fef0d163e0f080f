list(APPEND control_headers backup/backup_routes.hpp)
list(APPEND control_sources backup/backup_routes.cpp)
