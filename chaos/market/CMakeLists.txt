# The gateway's market data against an exchange whose channels fail, in virtual time.
cafnode_module(chaos_market
  HEADERS market_checker.hpp market_mutants.hpp market_simulation.hpp
  SOURCES market_checker.cpp market_simulation.cpp
  DEPS cafnode::chaos_driver cafnode::chaos_fixture cafnode::gateway
  PRIVATE_DEPS Boost::json fmt::fmt)
