cafnode_module(venues
  HEADERS
    deaf_meter.hpp disposition.hpp event.hpp fault_meter.hpp http.hpp instrument.hpp label_rules.hpp lane.hpp
    machine.hpp cancel_cause.hpp proof_rules.hpp rate_rule.hpp
    order.hpp pending_requests.hpp refusal_reason.hpp
    deribit/refusal_reasons.hpp registry.hpp request_ledger.hpp settings.hpp
    deribit/auth.hpp deribit/decode.hpp deribit/encode.hpp deribit/errors.hpp deribit/make_machine.hpp
    deribit/rules.hpp deribit/subscription_table.hpp deribit/account_id.hpp
    bybit/venue.hpp
    wire/exact_number.hpp wire/json_text.hpp
  SOURCES
    fault_meter.cpp names.cpp registry.cpp request_ledger.cpp
    deribit/auth.cpp deribit/decode_account.cpp deribit/decode_envelope.cpp deribit/decode_instruments.cpp
    deribit/decode_market.cpp deribit/decode_positions.cpp deribit/decode_balances.cpp
    deribit/decode_session.cpp deribit/encode.cpp deribit/errors.cpp deribit/machine.cpp
    deribit/machine_channels.cpp deribit/machine_handshake.cpp deribit/machine_news.cpp deribit/machine_requests.cpp
    deribit/rules.cpp deribit/subscription_table.cpp deribit/account_id.cpp
    bybit/machine.cpp bybit/venue.cpp
    wire/exact_number.cpp wire/json_index.cpp wire/json_reader.cpp wire/json_text.cpp
  DEPS cafnode::base
  PRIVATE_DEPS simdjson::simdjson OpenSSL::Crypto)
