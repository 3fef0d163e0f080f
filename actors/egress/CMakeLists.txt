# Proxies: what decides, and the board that connections and operators use. No actors, so cafctl can link it.
cafnode_module(egress_core
  HEADERS refusal_table.hpp address_guard.hpp address_table.hpp ban.hpp outgoing_address.hpp
          address_budget.hpp ban_table.hpp board.hpp check_schedule.hpp egress_plan.hpp egress_state.hpp
          event_queue.hpp file_mark.hpp group_list.hpp hold_table.hpp list_command.hpp plan_maker.hpp
          proxy_dial.hpp replenisher.hpp rotation.hpp route.hpp route_health.hpp route_set.hpp route_table.hpp
          share_ledger.hpp views.hpp way.hpp way_request.hpp
  SOURCES ban_table.cpp board.cpp egress_state.cpp group_list.cpp list_command.cpp
          plan_maker.cpp proxy_dial.cpp replenisher.cpp rotation.cpp route_health.cpp route_set.cpp route_table.cpp
          way.cpp address_guard.cpp outgoing_address.cpp ban.cpp
  POINTS refusal_table.cpp address_budget.cpp address_table.cpp check_schedule.cpp hold_table.cpp share_ledger.cpp
  DEPS cafnode::base cafnode::conf cafnode::net cafnode::observe cafnode::venues
  PRIVATE_DEPS cafnode::api_structs cafnode::old_proxies fmt::fmt)

# Their processes.
cafnode_module(egress
  HEADERS egress_inputs.hpp egress_tree.hpp link_timers.hpp proxy_checker.hpp proxy_supplier.hpp share_agent.hpp
  SOURCES egress_tree.cpp proxy_checker.cpp proxy_supplier.cpp
  POINTS share_agent.cpp
  DEPS cafnode::egress_core cafnode::process cafnode::supervision
  PRIVATE_DEPS cafnode::api_structs)
