# What the log has of pools; pure.
cafnode_module(pool_state
  HEADERS claim_ages.hpp claim_editor.hpp outbox.hpp pool_command.hpp pool_news.hpp pool_spec.hpp pool_state.hpp
    pool_tables.hpp queue_copies.hpp queue_gauge.hpp queue_reader.hpp queue_rescue.hpp takeover_edits.hpp
    hedge_amount.hpp hedge_book.hpp pool_fields.hpp hedge_tables.hpp forecast.hpp forecast_events.hpp
    queue_replay.hpp restored_queue.hpp reserve_book.hpp verify_pools.hpp verdicts.hpp closing_fills.hpp
    pool_causes.hpp
  SOURCES claim_ages.cpp claim_editor.cpp outbox.cpp pool_written.cpp queue_copies.cpp queue_gauge.cpp
    queue_reader.cpp queue_rescue.cpp takeover_edits.cpp hedge_amount.cpp forecast.cpp forecast_events.cpp
    queue_replay.cpp restored_queue.cpp verdicts.cpp verify_pools.cpp pool_causes.cpp
  POINTS hedge_book.cpp pool_state.cpp pool_state_orders.cpp pool_tables.cpp reserve_book.cpp closing_fills.cpp
  DEPS cafnode::orders cafnode::observe cafnode::risk fmt::fmt
  PRIVATE_DEPS cafnode::api_structs)
