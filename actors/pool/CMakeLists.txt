add_subdirectory(state)
add_subdirectory(forecast)
add_subdirectory(plan)
add_subdirectory(topology)

# A node's copy of the log, its sessions, and the controller. The path of orders is in trading/pools.
cafnode_module(pool
  HEADERS berth.hpp block_holder.hpp cancel_quota.hpp controller_context.hpp health_monitor.hpp keeper_context.hpp
    key_checker.hpp key_rotation.hpp key_verdict.hpp key_watch.hpp move_desk.hpp offer_board.hpp offer_follower.hpp
    offer_messages.hpp order_quota.hpp pool_board.hpp pool_controller.hpp pool_inputs.hpp pool_log.hpp pool_master.hpp
    pool_messages.hpp pool_offer.hpp pool_progress.hpp probe_set.hpp renewal_queue.hpp self_report.hpp session_host.hpp
    spare_set.hpp tenancy.hpp tenure_journal.hpp trip_meter.hpp answer_watch.hpp checkpoint_builder.hpp
    block_uses.hpp lone_count.hpp
  SOURCES health_monitor.cpp key_checker.cpp key_rotation.cpp key_verdict.cpp key_watch.cpp move_desk.cpp
    offer_board.cpp offer_follower.cpp order_quota.cpp pool_board.cpp pool_controller.cpp pool_offer.cpp
    pool_progress.cpp probe_set.cpp renewal_queue.cpp self_report.cpp session_host.cpp spare_set.cpp tenure_journal.cpp
    checkpoint_builder.cpp block_uses.cpp
  POINTS berth.cpp block_holder.cpp cancel_quota.cpp pool_log.cpp pool_master.cpp tenancy.cpp lone_count.cpp
  DEPS cafnode::pool_plan cafnode::agent cafnode::session cafnode::migrate)
