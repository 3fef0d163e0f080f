add_subdirectory(state)
add_subdirectory(forecast)
add_subdirectory(plan)
add_subdirectory(topology)

# The processes that carry it out.
cafnode_module(pool PRECOMPILED caf
  HEADERS berth.hpp cover_holder.hpp keeper_context.hpp key_watch.hpp move_desk.hpp order_desk.hpp order_parcels.hpp
    order_router.hpp part_answers.hpp pool_board.hpp pool_inputs.hpp pool_keeper.hpp pool_log.hpp pool_master.hpp
    pool_messages.hpp pool_offer.hpp self_report.hpp tenancy.hpp tenure_journal.hpp trip_meter.hpp
    cancel_monitor.hpp cancel_quota.hpp cancel_relay.hpp
    bulk_canceller.hpp edit_guard.hpp edit_retry.hpp rule_writer.hpp key_checker.hpp key_rotation.hpp key_verdict.hpp
    offer_board.hpp offer_follower.hpp offer_messages.hpp pool_progress.hpp probe_set.hpp renewal_queue.hpp
    hedge_announcer.hpp hedge_context.hpp hedge_placer.hpp session_host.hpp health_monitor.hpp spare_set.hpp
    block_holder.hpp order_quota.hpp ../old_formats/requests.hpp
  SOURCES cancel_monitor.cpp cover_holder.cpp key_watch.cpp move_desk.cpp order_parcels.cpp
    part_answers.cpp pool_keeper.cpp pool_offer.cpp pool_tree.cpp self_report.cpp tenure_journal.cpp
    bulk_canceller.cpp pool_board.cpp key_checker.cpp key_rotation.cpp
    key_verdict.cpp offer_board.cpp offer_follower.cpp pool_progress.cpp probe_set.cpp renewal_queue.cpp
    hedge_announcer.cpp hedge_context.cpp hedge_placer.cpp session_host.cpp health_monitor.cpp spare_set.cpp
    order_quota.cpp ../old_formats/requests.cpp
  POINTS cancel_quota.cpp cancel_relay.cpp order_router.cpp rule_writer.cpp
    berth.cpp edit_guard.cpp order_desk.cpp order_router_choice.cpp pool_master.cpp tenancy.cpp
    pool_log.cpp keeper_context.cpp block_holder.cpp
  DEPS cafnode::pool_plan cafnode::agent cafnode::session)
