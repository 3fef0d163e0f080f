list(APPEND control_headers telemetry/trading_metrics.hpp dashboard/profit_curve.hpp)
list(APPEND control_sources telemetry/trading_metrics.cpp dashboard/profit_curve.cpp)
