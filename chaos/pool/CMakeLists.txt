# The users and the judge of a pool: the same for simulated lives and real processes.
cafnode_module(chaos_pool
  HEADERS pool_judge.hpp pool_users.hpp
  SOURCES pool_judge.cpp pool_users.cpp
  DEPS cafnode::chaos_judge cafnode::conf fmt::fmt)
