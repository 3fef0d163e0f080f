# Trends of a node's health, and when its connections leave because of them; pure.
cafnode_module(pool_forecast
  HEADERS evacuation_policy.hpp forecaster.hpp rising_line.hpp trend.hpp
  SOURCES evacuation_policy.cpp forecaster.cpp rising_line.cpp trend.cpp
  DEPS cafnode::pool_state)
