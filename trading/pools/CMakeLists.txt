# The path of an order in a pool: from the node that is asked to the gate at the connection's owner, and back.
cafnode_module(pool_orders
  HEADERS bulk_canceller.hpp cancel_monitor.hpp cancel_relay.hpp cover_holder.hpp edit_guard.hpp edit_retry.hpp
    hedge_context.hpp hedge_placer.hpp order_desk.hpp order_parcels.hpp order_router.hpp
    part_answers.hpp pool_keeper.hpp pool_tree.hpp rule_writer.hpp wait_list.hpp
    fill_forwarder.hpp peer_directory.hpp exit_relay.hpp exit_rules.hpp witness_relay.hpp news_relays.hpp
    stored_cancels.hpp
  SOURCES bulk_canceller.cpp cancel_monitor.cpp cover_holder.cpp hedge_context.cpp hedge_placer.cpp
    order_parcels.cpp part_answers.cpp pool_keeper.cpp pool_tree.cpp
    peer_directory.cpp stored_cancels.cpp
  POINTS cancel_relay.cpp edit_guard.cpp order_desk.cpp order_router.cpp order_router_choice.cpp rule_writer.cpp
    fill_forwarder.cpp exit_relay.cpp exit_rules.cpp witness_relay.cpp
  DEPS cafnode::pool
  PRIVATE_DEPS cafnode::api_structs)
