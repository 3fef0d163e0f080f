# What is decided about pools; pure.
cafnode_module(pool_plan
  HEADERS cancel_bound.hpp cancel_times.hpp venue_terms.hpp key_coordinator.hpp
          coordinator.hpp distribution.hpp fitness.hpp hysteresis.hpp lookout.hpp loss_bounds.hpp node_selector.hpp
    peak_ewma.hpp proof_progress.hpp return_wait.hpp shares.hpp hedge_plan.hpp spare_plan.hpp
  SOURCES distribution.cpp fitness.cpp lookout.cpp loss_bounds.cpp node_selector.cpp shares.cpp
    cancel_bound.cpp cancel_times.cpp key_coordinator.cpp
  POINTS coordinator.cpp hedge_plan.cpp spare_plan.cpp
  DEPS cafnode::pool_forecast cafnode::pool_state)
