# The data of earlier releases, and how it becomes today's.
cafnode_module(migrate
  HEADERS flat_orders.hpp flat_pool.hpp flat_reader.hpp flat_risk.hpp old_journal.hpp old_queue.hpp old_verdicts.hpp
  SOURCES flat_orders.cpp flat_pool.cpp flat_risk.cpp old_journal.cpp old_queue.cpp old_verdicts.cpp
  DEPS cafnode::pool_state
  PRIVATE_DEPS fmt::fmt)

# Apart, since the store of configurations lies far below the pools.
cafnode_module(stored_config COLD
  HEADERS stored_config.hpp
  SOURCES stored_config.cpp
  PRIVATE_DEPS cafnode::conf)

# Apart for the same reason.
cafnode_module(old_proxies COLD
  HEADERS proxies/old_proxies.hpp
  SOURCES proxies/old_proxies.cpp)

cafnode_module(old_history COLD
  HEADERS history/old_history.hpp
  SOURCES history/old_history.cpp
  DEPS cafnode::history_store
  PRIVATE_DEPS fmt::fmt)
