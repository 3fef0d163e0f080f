#include "actors/venues/deribit/errors.hpp"

#include <algorithm>
#include <array>

namespace cafnode::deribit {

namespace {

using venues::disposition;

// A closed book (10012, 13019) may be locked and open later: for orders it is a pause, unless the instrument is over.
constexpr std::array table = std::to_array<error_rule>({
    {-32700, "parse_error", disposition::our_bug, disposition::our_bug},
    {-32602, "invalid_params", disposition::our_bug, disposition::our_bug},
    {-32601, "method_not_found", disposition::our_bug, disposition::our_bug},
    {-32600, "request_entity_too_large", disposition::our_bug, disposition::our_bug},
    {-32000, "missing_params", disposition::our_bug, disposition::our_bug},
    {10000, "authorization_required", disposition::reauthenticate, disposition::reauthenticate},
    {10001, "error", disposition::retry, disposition::unknown},
    {10002, "qty_too_low", disposition::reject, disposition::reject},
    {10003, "order_overlap", disposition::reject, disposition::reject},
    {10004, "order_not_found", disposition::gone, disposition::gone},
    {10005, "price_too_low", disposition::reprice, disposition::reprice},
    {10006, "price_too_low4idx", disposition::reprice, disposition::reprice},
    {10007, "price_too_high", disposition::reprice, disposition::reprice},
    {10009, "not_enough_funds", disposition::reject, disposition::reject},
    {10010, "already_closed", disposition::gone, disposition::gone},
    {10011, "price_not_allowed", disposition::reject, disposition::reject},
    {10012, "book_closed", disposition::reject, disposition::pause},
    {10013, "open_order_limit", disposition::reject, disposition::reject},
    {10014, "open_order_limit", disposition::reject, disposition::reject},
    {10015, "open_order_limit", disposition::reject, disposition::reject},
    {10016, "open_order_limit", disposition::reject, disposition::reject},
    {10017, "open_order_limit", disposition::reject, disposition::reject},
    {10018, "open_order_limit", disposition::reject, disposition::reject},
    {10019, "locked_by_admin", disposition::pause, disposition::pause},
    {10020, "invalid_or_unsupported_instrument", disposition::reject, disposition::reject},
    {10021, "invalid_amount", disposition::reject, disposition::reject},
    {10022, "invalid_quantity", disposition::reject, disposition::reject},
    {10023, "invalid_price", disposition::reprice, disposition::reprice},
    {10024, "invalid_max_show", disposition::reject, disposition::reject},
    {10025, "invalid_order_id", disposition::our_bug, disposition::our_bug},
    {10026, "price_precision_exceeded", disposition::reprice, disposition::reprice},
    {10027, "non_integer_contract_amount", disposition::reject, disposition::reject},
    {10028, "too_many_requests", disposition::back_off, disposition::back_off},
    {10029, "not_owner_of_order", disposition::fatal, disposition::fatal},
    {10030, "must_be_websocket_request", disposition::our_bug, disposition::our_bug},
    {10031, "invalid_args_for_instrument", disposition::reject, disposition::reject},
    {10032, "whole_cost_too_low", disposition::reject, disposition::reject},
    {10033, "not_implemented", disposition::reject, disposition::reject},
    {10034, "trigger_price_too_high", disposition::reprice, disposition::reprice},
    {10035, "trigger_price_too_low", disposition::reprice, disposition::reprice},
    {10036, "invalid_max_show_amount", disposition::reject, disposition::reject},
    {10037, "position_limit", disposition::reject, disposition::reject},
    {10038, "position_limit", disposition::reject, disposition::reject},
    {10039, "not_enough_funds_in_currency", disposition::reject, disposition::reject},
    {10040, "retry", disposition::retry, disposition::retry},
    {10041, "settlement_in_progress", disposition::retry, disposition::retry},
    {10043, "price_wrong_tick", disposition::reprice, disposition::reprice},
    {10044, "trigger_price_wrong_tick", disposition::reprice, disposition::reprice},
    {10045, "can_not_cancel_liquidation_order", disposition::reject, disposition::reject},
    {10046, "can_not_edit_liquidation_order", disposition::reject, disposition::reject},
    {10047, "matching_engine_queue_full", disposition::retry, disposition::retry},
    {10048, "not_on_this_server", disposition::reject, disposition::reject},
    {10049, "cancel_on_disconnect_failed", disposition::retry, disposition::retry},
    {10050, "lock_time_exceeded", disposition::retry, disposition::unknown},
    {10066, "too_many_concurrent_requests", disposition::retry, disposition::retry},
    {10072, "disabled_while_position_lock", disposition::reject, disposition::reject},
    {11008, "already_filled", disposition::gone, disposition::gone},
    {11013, "open_order_limit", disposition::reject, disposition::reject},
    {11021, "post_only_price_modification_not_possible", disposition::reprice, disposition::reprice},
    {11022, "open_order_limit", disposition::reject, disposition::reject},
    {11029, "invalid_arguments", disposition::our_bug, disposition::our_bug},
    {11030, "other_reject", disposition::reject, disposition::reject},
    {11031, "other_error", disposition::retry, disposition::unknown},
    {11035, "open_order_limit", disposition::reject, disposition::reject},
    {11036, "invalid_trigger_price", disposition::reprice, disposition::reprice},
    {11037, "outdated_instrument_for_IV_order", disposition::reject, disposition::reject},
    {11038, "no_adv_for_futures", disposition::reject, disposition::reject},
    {11039, "no_adv_postonly", disposition::reject, disposition::reject},
    {11041, "not_adv_order", disposition::reject, disposition::reject},
    {11042, "permission_denied", disposition::fatal, disposition::fatal},
    {11043, "bad_argument", disposition::our_bug, disposition::our_bug},
    {11044, "not_open_order", disposition::gone, disposition::gone},
    {11045, "invalid_event", disposition::reject, disposition::reject},
    {11046, "outdated_instrument", disposition::reject, disposition::reject},
    {11047, "unsupported_arg_combination", disposition::our_bug, disposition::our_bug},
    {11048, "wrong_max_show_for_option", disposition::reject, disposition::reject},
    {11049, "bad_arguments", disposition::our_bug, disposition::our_bug},
    {11050, "bad_request", disposition::our_bug, disposition::our_bug},
    {11051, "system_maintenance", disposition::pause, disposition::pause},
    {11052, "subscribe_error_unsubscribed", disposition::retry, disposition::retry},
    {11053, "transfer_not_found", disposition::reject, disposition::reject},
    {11054, "post_only_reject", disposition::reprice, disposition::reprice},
    {11055, "post_only_not_allowed", disposition::reprice, disposition::reprice},
    {11056, "unauthenticated_public_requests_temporarily_disabled", disposition::reauthenticate,
     disposition::reauthenticate},
    {11059, "iceberg_not_allowed", disposition::reject, disposition::reject},
    {11060, "not_supported_for_coinbase_routed_spot", disposition::reject, disposition::reject},
    {11090, "invalid_addr", disposition::reject, disposition::reject},
    {11091, "invalid_transfer_address", disposition::reject, disposition::reject},
    {11092, "address_already_exist", disposition::reject, disposition::reject},
    {11093, "max_addr_count_exceeded", disposition::reject, disposition::reject},
    {11094, "internal_server_error", disposition::retry, disposition::unknown},
    {11095, "disabled_deposit_address_creation", disposition::reject, disposition::reject},
    {11096, "address_belongs_to_user", disposition::reject, disposition::reject},
    {11097, "no_deposit_address", disposition::reject, disposition::reject},
    {11098, "account_locked", disposition::pause, disposition::pause},
    {12001, "too_many_subaccounts", disposition::reject, disposition::reject},
    {12002, "wrong_subaccount_name", disposition::reject, disposition::reject},
    {12003, "login_over_limit", disposition::pause, disposition::pause},
    {12004, "registration_over_limit", disposition::reject, disposition::reject},
    {12005, "country_is_banned", disposition::fatal, disposition::fatal},
    {12100, "transfer_not_allowed", disposition::reject, disposition::reject},
    {12998, "security_key_authorization_over_limit", disposition::reject, disposition::reject},
    {13004, "invalid_credentials", disposition::fatal, disposition::fatal},
    {13005, "pwd_match_error", disposition::reject, disposition::reject},
    {13006, "security_error", disposition::reject, disposition::reject},
    {13007, "user_not_found", disposition::reject, disposition::reject},
    {13008, "request_failed", disposition::retry, disposition::unknown},
    {13009, "unauthorized", disposition::reauthenticate, disposition::reauthenticate},
    {13010, "value_required", disposition::our_bug, disposition::our_bug},
    {13011, "value_too_short", disposition::our_bug, disposition::our_bug},
    {13012, "unavailable_in_subaccount", disposition::fatal, disposition::fatal},
    {13013, "invalid_phone_number", disposition::reject, disposition::reject},
    {13014, "cannot_send_sms", disposition::reject, disposition::reject},
    {13015, "invalid_sms_code", disposition::reject, disposition::reject},
    {13016, "invalid_input", disposition::our_bug, disposition::our_bug},
    {13018, "invalid_content_type", disposition::reject, disposition::reject},
    {13019, "orderbook_closed", disposition::reject, disposition::pause},
    {13020, "not_found", disposition::reject, disposition::reject},
    {13021, "forbidden", disposition::fatal, disposition::fatal},
    {13025, "method_switched_off_by_admin", disposition::pause, disposition::pause},
    {13028, "temporarily_unavailable", disposition::retry, disposition::unknown},
    {13030, "mmp_trigger", disposition::pause, disposition::pause},
    {13031, "verification_required", disposition::fatal, disposition::fatal},
    {13032, "non_unique_order_label", disposition::our_bug, disposition::our_bug},
    {13034, "no_more_security_keys_allowed", disposition::reject, disposition::reject},
    {13035, "active_combo_limit_reached", disposition::pause, disposition::pause},
    {13036, "unavailable_for_combo_books", disposition::pause, disposition::pause},
    {13037, "incomplete_KYC_data", disposition::reject, disposition::reject},
    {13040, "mmp_required", disposition::reject, disposition::reject},
    {13042, "cod_not_enabled", disposition::reject, disposition::reject},
    {13043, "quotes_frozen", disposition::pause, disposition::pause},
    {13403, "scope_exceeded", disposition::fatal, disposition::fatal},
    {13503, "unavailable", disposition::pause, disposition::pause},
    {13666, "request_cancelled_by_user", disposition::retry, disposition::retry},
    {13777, "replaced", disposition::gone, disposition::gone},
    {13778, "raw_subscriptions_not_available_for_unauthorized", disposition::reauthenticate,
     disposition::reauthenticate},
    {13780, "move_positions_over_limit", disposition::reject, disposition::reject},
    {13781, "coupon_already_used", disposition::reject, disposition::reject},
    {13791, "KYC_transfer_already_initiated", disposition::reject, disposition::reject},
    {13792, "incomplete_KYC_data", disposition::reject, disposition::reject},
    {13793, "KYC_data_inaccessible", disposition::reject, disposition::reject},
    {13888, "timed_out", disposition::retry, disposition::retry},
    {13901, "no_more_oto_orders", disposition::reject, disposition::reject},
    {13902, "mass_quotes_disabled", disposition::reject, disposition::reject},
    {13903, "too_many_quotes", disposition::reject, disposition::reject},
    {13904, "security_key_setup_required", disposition::reject, disposition::reject},
    {13905, "too_many_quotes_per_block_rfq", disposition::reject, disposition::reject},
    {13906, "too_many_quotes_per_block_rfq_side", disposition::reject, disposition::reject},
    {13907, "too_many_open_block_rfqs", disposition::reject, disposition::reject},
    {13910, "quote_crossed", disposition::reject, disposition::reject},
    {13911, "max_broker_client_count", disposition::reject, disposition::reject},
    {13912, "broker_cannot_be_client", disposition::reject, disposition::reject},
    {13913, "broker_already_linked", disposition::reject, disposition::reject},
    {13914, "user_is_a_broker_client", disposition::reject, disposition::reject},
    {13915, "user_is_not_a_broker", disposition::reject, disposition::reject},
    {13916, "app_registered_to_broker", disposition::reject, disposition::reject},
    {13917, "account_quote_limit_crossed", disposition::reject, disposition::reject},
    {13918, "inverse_future_cross_trading", disposition::reject, disposition::reject},
    {13919, "client_of_main_account", disposition::reject, disposition::reject},
    {13922, "linked_order_type_not_supported_for_csr_spot", disposition::reject, disposition::reject},
});

static_assert(std::is_sorted(table.begin(), table.end(),
                             [](const error_rule& left, const error_rule& right) { return left.code < right.code; }),
              "a code is looked up by halving");

constexpr int code_invalid_params = -32602;

bool speaks_of_a_step(std::string_view reason) noexcept {
  return reason == "must conform to tick size" || reason == "must be a multiple of contract size";
}

/// What an instrument is not, or not any more.
constexpr std::array instrument_codes{10002, 10012, 10020, 10026, 10027, 10043, 13019};

} // namespace

std::span<const error_rule> error_table() noexcept {
  return table;
}

const error_rule* find_error(int code) noexcept {
  const auto found = std::lower_bound(table.begin(), table.end(), code,
                                      [](const error_rule& rule, int wanted) { return rule.code < wanted; });
  return found != table.end() && found->code == code ? &*found : nullptr;
}

bool breaks_a_rule(int code, std::string_view reason) noexcept {
  return (code == code_invalid_params && speaks_of_a_step(reason)) ||
         std::ranges::find(instrument_codes, code) != instrument_codes.end();
}

venues::disposition disposition_of(int code, std::string_view reason, bool changes_orders) noexcept {
  if (code == code_invalid_params && speaks_of_a_step(reason))
    return disposition::reprice;
  const auto* rule = find_error(code);
  if (rule == nullptr)
    return changes_orders ? disposition::unknown : disposition::retry;
  return changes_orders ? rule->meaning_for_orders : rule->meaning;
}

} // namespace cafnode::deribit
