cafnode_module(sim_engine
  HEADERS book.hpp engine.hpp funding_clock.hpp instrument.hpp ledger.hpp listener.hpp listing.hpp market_control.hpp
    market_flow.hpp matching.hpp number.hpp options.hpp order.hpp order_entry.hpp order_store.hpp refusal.hpp tape.hpp
    venue_rules.hpp
  SOURCES book.cpp engine.cpp instrument.cpp ledger.cpp listing.cpp market_flow.cpp matching.cpp number.cpp order.cpp
    order_checks.cpp order_edit.cpp order_entry.cpp order_store.cpp refusal.cpp
  DEPS cafnode::base)
