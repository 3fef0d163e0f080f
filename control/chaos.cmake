list(APPEND control_headers chaos/run_registry.hpp chaos/run_service.hpp)
list(APPEND control_sources chaos/run_registry.cpp chaos/run_routes.cpp chaos/run_service.cpp)
