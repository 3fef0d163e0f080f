#include "chaos/plan/catalogue.hpp"

#include "conf/scalar.hpp"
#include "conf/secret_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>

namespace cafnode::chaos {

namespace {

using enum aim;
using enum course_of;
using enum param_type;

constexpr std::int64_t day = 86'400'000;     // in milliseconds
constexpr std::int64_t long_delay = 600'000; // of one message: longer than anybody waits for it
constexpr std::int64_t most_times = 1'000'000;
constexpr std::int64_t first_error = 10'000; // of those that Deribit has
constexpr std::int64_t last_error = 19'999;

constexpr std::array<std::string_view, 3> close_words{"fin", "rst", "code"};
constexpr std::array<std::string_view, 10> garble_words{
    "half_frame",           "huge",          "invalid_utf8", "not_json", "wrong_shape", "deep", "reply_to_nobody",
    "foreign_subscription", "reserved_bits", "binary"};

constexpr fault_param delay_of_ms(std::string_view usual) {
  return {"ms", count, usual, "milliseconds", 1, long_delay};
}

constexpr std::array delay_param{fault_param{"delay", span, "50ms", "before each message", 1, long_delay}};
constexpr std::array messages_param{fault_param{"messages", count, "10000", "how many it gets at once", 1, most_times}};
constexpr std::array starts_param{fault_param{"starts", count, "1", "how many of the next ones fail", 1, most_times}};
constexpr std::array write_param{fault_param{"delay", span, "200ms", "before each write is done", 1, 10'000}};
constexpr std::array fill_param{
    fault_param{"full_after", span, "60s", "from then on nothing can be written", 1'000, day}};
constexpr std::array clock_param{fault_param{"by", span, "", "forward, or back with a minus", -day, day}};
constexpr std::array change_param{fault_param{"change", change, "", "KEY=VALUE, a path of the configuration"}};
constexpr std::array amount_param{fault_param{"amount", count, "10", "of the order that is open", 1, 1'000'000'000}};

constexpr std::array ms_100{delay_of_ms("100")};
constexpr std::array ms_200{delay_of_ms("200")};
constexpr std::array ms_500{delay_of_ms("500")};
constexpr std::array ms_1000{delay_of_ms("1000")};
constexpr std::array ms_5000{delay_of_ms("5000")};
constexpr std::array close_params{
    fault_param{"how", word, "rst", "fin, rst or code", 0, 0, close_words},
    fault_param{"code", count, "1001", "of the close frame, where how is code", 1000, 4999}};
constexpr std::array garble_params{
    fault_param{"shape", word, "not_json", "as docs/reference/simulator.md lists them", 0, 0, garble_words}};
constexpr std::array late_list_params{
    ms_5000[0], fault_param{"count", count, "0", "how many lists; 0: as long as it lasts", 0, most_times}};
constexpr std::array storm_params{fault_param{"count", count, "20", "questions", 1, 10'000},
                                  fault_param{"every_ms", count, "10", "between two of them", 0, 60'000}};
constexpr std::array auth_params{
    fault_param{"code", count, "13004", "of the refusal", first_error, last_error},
    fault_param{"count", count, "0", "how many logins; 0: as long as it lasts", 0, most_times}};
constexpr std::array status_param{fault_param{"status", count, "503", "of HTTP", 400, 599}};
constexpr std::array<std::string_view, 4> path_words{"/", "/v5/order/realtime", "/api/v5/trade/orders-pending",
                                                     "/fapi/v1/openOrders"};
constexpr std::array http_error_params{
    status_param[0], fault_param{"path", word, "/", "all, or a venue's list of open orders", 0, 0, path_words}};
constexpr std::array<std::string_view, 2> method_words{"all", "algoOrder.place"};
constexpr std::array reject_params{
    fault_param{"code", count, "10040", "of the refusal", -9'999, 999'999},
    fault_param{"method", word, "all", "all, or algoOrder.place for new stops at Binance", 0, 0, method_words},
    fault_param{"count", count, "0", "how many; 0: as long as it lasts", 0, most_times}};

constexpr std::array way_params{fault_param{"ms", count, "100", "milliseconds", 0, 10'000},
                                fault_param{"jitter_ms", count, "0", "up to so many more", 0, 10'000}};
constexpr std::array percent_param{fault_param{"percent", count, "20", "of the packets", 1, 100}};
constexpr std::array kbit_param{fault_param{"kbit", count, "256", "per second", 8, 10'000'000}};

constexpr std::array late_param{
    fault_param{"cut_after", span, "500ms", "until the node's side is reset", 1, long_delay}};

constexpr std::array<std::string_view, 2> flag_words{"true", "false"};
constexpr std::array execute_param{
    fault_param{"execute", word, "true", "whether they are carried out", 0, 0, flag_words}};
constexpr std::array offset_param{fault_param{"ms", count, "3000", "ahead, or behind with a minus", -day, day}};
constexpr std::array retry_param{
    fault_param{"retry_after_s", count, "1", "where an address is told to wait", 1, 3'600}};

constexpr std::array ban_param{fault_param{"status", count, "0", "of HTTP, such as 451; 0: the venue's own", 0, 599}};
constexpr std::array<std::string_view, 3> liquidation_words{"full", "adl", "settlement"};
constexpr std::array liquidation_param{
    fault_param{"how", word, "full", "full, adl for auto-deleveraging, or settlement", 0, 0, liquidation_words}};

constexpr std::array all_kinds{
    // -- actors -------------------------------------------------------------------------------------------------------
    fault_kind{"crash_actor", actor, once, true, true, {}, "a handler of the actor throws"},
    fault_kind{"fail_starts", actor, lasts, true, true, starts_param, "the actor's next starts fail"},
    fault_kind{"flood_actor", actor, once, true, true, messages_param, "the actor's mailbox is flooded"},
    fault_kind{"freeze_actor", actor, lasts, true, true, {}, "the actor is stuck: alive, and it handles nothing"},
    fault_kind{"kill_actor", actor, once, true, true, {}, "the actor is killed at once"},
    fault_kind{"slow_actor", actor, lasts, true, true, delay_param, "the actor takes long for each message"},
    // -- nodes --------------------------------------------------------------------------------------------------------
    fault_kind{"copy_state", node, once, true, false, {}, "its order journal is copied, as by a snapshot of the disk"},
    fault_kind{"disk_fails", node, lasts, true, false, {}, "every write ends with an error of the disk, EIO"},
    fault_kind{"disk_fills", node, lasts, true, true, fill_param, "the disk of its state fills up evenly"},
    fault_kind{"disk_full", node, lasts, true, true, {}, "nothing more can be written"},
    fault_kind{"disk_slow", node, lasts, false, true, write_param, "the disk takes long"},
    fault_kind{"drain_node", node, lasts, true, true, {}, "an operator drains it"},
    fault_kind{"freeze_node", node, lasts, true, true, {}, "the process stands still, as by SIGSTOP"},
    fault_kind{"kill_agent", node, once, true, true, {}, "its agent in the cluster ends, and with it all its links"},
    fault_kind{"kill_node", node, back, true, true, {}, "the process is killed, as by SIGKILL, and started again"},
    fault_kind{"lose_names", node, lasts, true, true, {}, "no name can be looked up"},
    fault_kind{"push_config", node, once, true, true, change_param, "a change of the configuration is pushed"},
    fault_kind{
        "put_back_state", node, back, true, false, {}, "it is killed, and starts from the last copy after 8 s or more"},
    fault_kind{"step_clock", node, lasts, true, true, clock_param, "the node's wall clock jumps"},
    fault_kind{"stop_node", node, back, true, true, {}, "the process is asked to end, and started again"},
    // -- between nodes ------------------------------------------------------------------------------------------------
    fault_kind{"net_cut", aim::link, lasts, true, true, {}, "nothing passes; TCP gives up after 5 s"},
    fault_kind{"net_delay", aim::link, lasts, true, true, way_params, "everything takes longer"},
    fault_kind{"net_duplicate", aim::link, lasts, true, true, percent_param, "datagrams come twice"},
    fault_kind{"net_half_open", aim::link, once, true, true, {}, "open connections swallow all, and seem open"},
    fault_kind{"net_loss", aim::link, lasts, true, true, percent_param, "packets are lost; TCP sends them again"},
    fault_kind{"net_narrow", aim::link, lasts, true, true, kbit_param, "there is little bandwidth"},
    fault_kind{"net_no_udp", aim::link, lasts, true, true, {}, "TCP passes, and no datagram"},
    fault_kind{"net_reorder", aim::link, lasts, true, true, percent_param, "datagrams are passed by later ones"},
    fault_kind{"net_reset", aim::link, once, true, true, {}, "open connections end with RST"},
    // -- connections --------------------------------------------------------------------------------------------------
    fault_kind{"cut_link", connection, once, true, true, {}, "the connection breaks"},
    fault_kind{"hold_link", connection, lasts, true, true, {}, "the connection stays open, but carries nothing"},
    fault_kind{"refuse_dials", node, lasts, true, false, {}, "nobody listens at the exchange's address"},
    fault_kind{"swallow_dials", node, lasts, true, false, {}, "attempts to connect get no answer"},
    fault_kind{"move_connection", connection, once, true, true, {}, "an operator moves a pool's connection"},
    fault_kind{"others_cancel", connection, once, true, true, {}, "the exchange cancels one open order"},
    fault_kind{"others_fill", connection, once, true, true, amount_param, "somebody trades against an open order"},
    // -- the exchange: as docs/reference/simulator.md has them --------------------------------------------------------
    fault_kind{"exchange_announce_close", exchange, once, true, true, ms_5000, "it says that it will close sockets"},
    fault_kind{"exchange_bad_pages", exchange, lasts, true, true, {}, "pages of lists repeat"},
    fault_kind{"exchange_ban", exchange, lasts, true, true, ban_param, "dials and HTTP requests are forbidden"},
    fault_kind{"exchange_clock_offset", exchange, lasts, true, true, offset_param, "its clock is wrong"},
    fault_kind{"exchange_close", exchange, once, true, true, close_params, "it ends connections"},
    fault_kind{"exchange_delay", exchange, lasts, true, true, ms_100, "it sends everything later"},
    fault_kind{"exchange_delay_events", exchange, lasts, true, true, ms_500, "account events come later"},
    fault_kind{"exchange_delay_queries", exchange, lasts, true, true, ms_1000, "each query is answered late"},
    fault_kind{"exchange_drop_acks", exchange, lasts, true, true, {}, "requests are carried out, never answered"},
    fault_kind{"exchange_duplicate_events", exchange, lasts, true, true, {}, "account events come twice"},
    fault_kind{"exchange_duplicate_replies", exchange, lasts, true, true, {}, "answers come twice"},
    fault_kind{"exchange_execute_late", exchange, lasts, true, true, ms_1000, "requests are carried out later"},
    fault_kind{"exchange_expire_tokens", exchange, once, true, true, {}, "logins or listen keys are over"},
    fault_kind{"exchange_fail_edits", exchange, lasts, true, true, {}, "edits are acknowledged, and fail"},
    fault_kind{"exchange_fire_timers", exchange, once, true, true, {}, "cancel timers run out at once"},
    fault_kind{"exchange_forget_orders", exchange, once, true, true, {}, "it forgets recently closed orders"},
    fault_kind{"exchange_freeze", exchange, lasts, true, true, {}, "it reads nothing"},
    fault_kind{"exchange_funding", exchange, once, true, true, {}, "positions pay funding"},
    fault_kind{"exchange_gap", exchange, lasts, true, true, {}, "book changes are left out"},
    fault_kind{"exchange_garble", exchange, once, true, true, garble_params, "it sends a bad frame"},
    fault_kind{"exchange_hold_orders", exchange, lasts, true, true, ms_1000, "orders wait before the engine"},
    fault_kind{"exchange_http_error", exchange, lasts, true, true, http_error_params, "HTTP requests fail"},
    fault_kind{"exchange_ignore_test", exchange, lasts, true, true, {}, "public/test is not answered"},
    fault_kind{"exchange_ignore_upgrade",
               exchange,
               lasts,
               true,
               true,
               {},
               "it accepts connections, and never answers the upgrade"},
    fault_kind{"exchange_late_cod", exchange, lasts, true, true, ms_5000, "cancel-on-disconnect comes late"},
    fault_kind{"exchange_late_instruments", exchange, lasts, true, true, late_list_params,
               "the instrument list comes late"},
    fault_kind{"exchange_liquidate", exchange, once, true, true, liquidation_param, "it closes all positions"},
    fault_kind{"exchange_lose_events", exchange, lasts, true, true, {}, "account events never come"},
    fault_kind{"exchange_maintenance", exchange, lasts, true, true, {}, "it is closed for maintenance"},
    fault_kind{"exchange_mute", exchange, lasts, true, true, {}, "it sends nothing, and closes nothing"},
    fault_kind{"exchange_no_cod", exchange, lasts, true, true, {}, "cancel-on-disconnect never comes"},
    fault_kind{"exchange_query_lag", exchange, lasts, true, true, ms_1000, "queries show the past"},
    fault_kind{"exchange_rate_limit", exchange, lasts, true, true, retry_param, "requests are refused for their rate"},
    fault_kind{"exchange_refuse_auth", exchange, lasts, true, true, auth_params, "logins fail"},
    fault_kind{"exchange_refuse_upgrade", exchange, lasts, true, true, status_param, "dials get an HTTP error"},
    fault_kind{"exchange_reject_next", exchange, lasts, true, true, reject_params, "order requests fail"},
    fault_kind{"exchange_reorder_events", exchange, lasts, true, true, ms_200, "account events come mixed"},
    fault_kind{"exchange_settlement", exchange, lasts, true, true, {}, "order requests fail with 10041"},
    fault_kind{"exchange_stop_heartbeats", exchange, lasts, true, true, {}, "no more test_request"},
    fault_kind{"exchange_test_request_storm", exchange, once, true, true, storm_params, "many heartbeats at once"},
    fault_kind{"exchange_unknown_outcome", exchange, lasts, true, true, execute_param, "orders are answered: unknown"},
    // -- the proxies of a script's stage ------------------------------------------------------------------------------
    fault_kind{"kill_proxy", aim::proxy, lasts, false, true, {}, "its connections are reset, and its port is closed"},
    fault_kind{"lag_proxy", aim::proxy, lasts, false, true, ms_200, "what it carries takes longer, each way"},
    fault_kind{"late_proxy", aim::proxy, lasts, false, true, late_param, "it drops the node, and delivers at the end"},
    fault_kind{"stall_proxy", aim::proxy, lasts, false, true, {}, "it accepts, and answers and carries nothing"},
};

std::string span_text(std::int64_t ms) {
  return (ms < 0 ? "-" : "") + conf::write_duration(std::chrono::milliseconds{std::abs(ms)});
}

std::optional<std::string> why_no_count(const fault_kind& kind, const fault_param& known, std::string_view text) {
  const auto value = conf::read_integer(text);
  if (value && value.value() >= known.least && value.value() <= known.most)
    return std::nullopt;
  return fmt::format("'{}' of {} is a whole number from {} to {}", known.name, kind.type, known.least, known.most);
}

std::optional<std::string> why_no_span(const fault_kind& kind, const fault_param& known, std::string_view text) {
  const auto value = parse_span(text);
  if (value && value->count() >= known.least && value->count() <= known.most && value->count() != 0)
    return std::nullopt;
  return fmt::format("'{}' of {} is a time from {} to {}{}", known.name, kind.type, span_text(known.least),
                     span_text(known.most), known.least < 0 ? ", and not 0" : "");
}

std::optional<std::string> why_no_word(const fault_kind& kind, const fault_param& known, std::string_view text) {
  if (std::ranges::find(known.words, text) != known.words.end())
    return std::nullopt;
  return fmt::format("'{}' of {} is one of {}", known.name, kind.type, fmt::join(known.words, ", "));
}

} // namespace

std::span<const fault_kind> fault_kinds() noexcept {
  return all_kinds;
}

bool is_of_all_accounts(std::string_view type) noexcept {
  return type == "exchange_ban" || type == "exchange_clock_offset" || type == "exchange_http_error";
}

const fault_kind* find_fault_kind(std::string_view type) noexcept {
  const auto found = std::ranges::find(all_kinds, type, &fault_kind::type);
  return found == all_kinds.end() ? nullptr : &*found;
}

std::optional<std::string> why_not(const fault_kind& kind, std::string_view name, std::string_view text) {
  const auto known = std::ranges::find(kind.params, name, &fault_param::name);
  if (known == kind.params.end())
    return fmt::format("{} has no '{}'", kind.type, name);
  switch (known->type) {
  case count:
    return why_no_count(kind, *known, text);
  case span:
    return why_no_span(kind, *known, text);
  case word:
    return why_no_word(kind, *known, text);
  case change:
    if (const auto sign = text.find('='); sign == 0 || sign == std::string_view::npos)
      return fmt::format("'{}' of {} is KEY=VALUE", name, kind.type);
  }
  return std::nullopt;
}

std::string value_of(const fault_order& order, std::string_view name) {
  if (const auto given = order.params.find(std::string{name}); given != order.params.end())
    return given->second;
  if (const auto* kind = find_fault_kind(order.type))
    if (const auto known = std::ranges::find(kind->params, name, &fault_param::name); known != kind->params.end())
      return std::string{known->fallback};
  return {};
}

std::string to_text(const fault_order& order) {
  auto text = order.type;
  if (!order.target.empty())
    text += " " + order.target;
  for (const auto& [name, value] : order.params) {
    const auto key = value.substr(0, value.find('='));
    text += fmt::format(" {}={}", name, conf::is_secret_key(conf::normalize_name(key)) ? key + "=<hidden>" : value);
  }
  if (order.lasts.count() != 0)
    text += fmt::format(" for {} ms", order.lasts.count());
  return text;
}

std::optional<std::chrono::milliseconds> parse_span(std::string_view text) {
  const bool is_back = text.starts_with('-');
  const auto read = conf::read_duration(text.substr(is_back ? 1 : 0));
  if (!read || read.value().count() > day)
    return std::nullopt;
  return is_back ? -read.value() : read.value();
}

std::optional<order_clash> clash_in(const fault_order& order) {
  constexpr std::chrono::minutes freeze_max{10}; // a node takes no longer one
  const auto* kind = find_fault_kind(order.type);
  if (kind == nullptr)
    return std::nullopt;
  if (kind->course == once && order.lasts.count() != 0)
    return order_clash{"for", fmt::format("{} strikes once and lasts no time", order.type), "take 'for' out"};
  if (order.lasts.count() < 0)
    return order_clash{"for", fmt::format("{} cannot last a time below zero", order.type), {}};
  if (order.type == "freeze_node" && order.lasts.count() == 0)
    return order_clash{"for", "freeze_node needs a time: nobody could end it from outside", "add 'for: 2s'"};
  if (order.type == "freeze_node" && order.lasts > freeze_max)
    return order_clash{"for", "freeze_node lasts 10m at most", {}};
  if (kind->at == aim::link && kind->course == lasts && order.type != "net_no_udp" && order.lasts.count() == 0)
    return order_clash{"for", order.type + " needs a time: after it nodes have to agree again", "add 'for: 10s'"};
  if (order.type == "exchange_close" && order.params.contains("code") && value_of(order, "how") != "code")
    return order_clash{"code", "a code needs a close frame", "add 'how: code'"};
  return std::nullopt;
}

std::optional<std::string> why_not(const fault_order& order) {
  const auto* kind = find_fault_kind(order.type);
  if (kind == nullptr)
    return fmt::format("there is no fault '{}'", order.type);
  if (auto clash = clash_in(order))
    return std::move(clash->text);
  for (const auto& [name, text] : order.params)
    if (auto wrong = why_not(*kind, name, text))
      return wrong;
  for (const auto& param : kind->params)
    if (param.fallback.empty() && !order.params.contains(std::string{param.name}))
      return fmt::format("{} needs '{}': {}", order.type, param.name, param.what);
  return std::nullopt;
}

} // namespace cafnode::chaos
