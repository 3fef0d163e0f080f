cafnode_module(venues
  HEADERS
    deaf_meter.hpp disposition.hpp event.hpp fault_meter.hpp http.hpp instrument.hpp label_rules.hpp lane.hpp
    machine.hpp cancel_cause.hpp combination_name.hpp market_price.hpp proof_rules.hpp wide_lists.hpp rate_rule.hpp
    forced_trade.hpp market_data.hpp order.hpp pending_requests.hpp refusal_reason.hpp
    deribit/refusal_reasons.hpp registry.hpp request_ledger.hpp settings.hpp
    deribit/auth.hpp deribit/decode.hpp deribit/encode.hpp deribit/errors.hpp deribit/make_machine.hpp
    deribit/rules.hpp deribit/subscription_table.hpp deribit/account_id.hpp deribit/position_move.hpp booking_words.hpp
    bybit/venue.hpp okx/venue.hpp rest/clock_offset.hpp rest/pager.hpp rest/ping_watch.hpp rest/query_string.hpp
    rest/request_queue.hpp rest/signature.hpp
    binance/venue.hpp wire/exact_number.hpp wire/json_text.hpp wire/json_tree.hpp data_query.hpp
  SOURCES
    fault_meter.cpp listing_state.cpp market_price.cpp names.cpp registry.cpp request_ledger.cpp shared_timers.cpp
    deribit/auth.cpp deribit/decode_account.cpp deribit/decode_envelope.cpp deribit/decode_instruments.cpp
    deribit/decode_market.cpp deribit/decode_positions.cpp deribit/decode_balances.cpp
    deribit/decode_session.cpp deribit/encode.cpp deribit/errors.cpp deribit/machine.cpp
    deribit/machine_channels.cpp deribit/machine_handshake.cpp deribit/machine_news.cpp deribit/machine_requests.cpp
    deribit/rules.cpp deribit/subscription_table.cpp deribit/account_id.cpp deribit/position_move.cpp
    bybit/account_news.cpp bybit/decode_frame.cpp bybit/decode_market.cpp bybit/decode_rest.cpp
    bybit/encode.cpp bybit/handshake.cpp bybit/machine.cpp bybit/market_news.cpp bybit/mass_cancel.cpp
    bybit/rest_client.cpp bybit/subscriptions.cpp bybit/venue.cpp rest/pager.cpp rest/ping_watch.cpp
    rest/request_queue.cpp
    rest/setup_steps.cpp rest/signature.cpp rest/client.cpp rest/connection.cpp rest/fields.cpp rest/json_params.cpp
    rest/cancel_batches.cpp rest/history.cpp rest/order_calls.cpp rest/query_calls.cpp
    wire/exact_number.cpp wire/json_index.cpp wire/json_reader.cpp wire/json_text.cpp
    bybit/queries.cpp error_table.cpp binance/error_codes.cpp bybit/error_codes.cpp okx/error_codes.cpp
    okx/account_news.cpp okx/decode_frame.cpp okx/decode_market.cpp okx/decode_rest.cpp okx/encode.cpp okx/handshake.cpp
    okx/instrument_codes.cpp okx/machine.cpp okx/market_news.cpp okx/mass_cancel.cpp okx/paged_list.cpp okx/queries.cpp
    okx/rest_client.cpp okx/venue.cpp
    binance/account_news.cpp binance/active_symbols.cpp binance/book_sync.cpp binance/decode_account.cpp
    binance/decode_answer.cpp binance/decode_market.cpp binance/encode.cpp binance/handshake.cpp binance/machine.cpp
    binance/market_feeds.cpp binance/probes.cpp binance/rest_client.cpp binance/signer.cpp
    binance/trade_history.cpp binance/venue.cpp
    binance/decode_stop.cpp okx/stop_queries.cpp okx/stop_requests.cpp rest/known_stops.cpp wire/json_tree.cpp
    data_query.cpp binance/data_dialect.cpp bybit/data_dialect.cpp deribit/data_dialect.cpp okx/data_dialect.cpp
  POINTS
    binance/countdown.cpp binance/errors.cpp binance/listen_key.cpp binance/order_requests.cpp binance/queries.cpp
    bybit/decode_account.cpp bybit/errors.cpp bybit/order_requests.cpp bybit/paged_list.cpp
    okx/cancel_timer.cpp okx/decode_account.cpp okx/errors.cpp okx/order_requests.cpp okx/repeat_finder.cpp
    rest/subscriptions.cpp
  # In one batch with these, a flattened decoder would take in their slow paths too, and compile for minutes.
  APART wire/json_reader.cpp wire/exact_number.cpp wire/json_index.cpp wire/json_tree.cpp rest/fields.cpp
  DEPS cafnode::base cafnode::exact_json
  PRIVATE_DEPS simdjson::simdjson OpenSSL::Crypto)
