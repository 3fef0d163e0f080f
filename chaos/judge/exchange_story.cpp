#include "chaos/judge/exchange_story.hpp"

#include "chaos/judge/labels.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <array>
#include <ctime>
#include <iomanip>
#include <sstream>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

struct order_kind_of_line {
  std::string_view kind;
  order_step step;
};

constexpr std::array order_kinds{order_kind_of_line{"order_placed", order_step::placed},
                                 order_kind_of_line{"order_edited", order_step::edited},
                                 order_kind_of_line{"order_triggered", order_step::triggered},
                                 order_kind_of_line{"order_filled", order_step::filled},
                                 order_kind_of_line{"order_cancelled", order_step::cancelled}};

// Lines that are only counted.
constexpr auto other_kinds = std::to_array<std::string_view>({"instruments_held",
                                                              "started",
                                                              "address_peak",
                                                              "stopped",
                                                              "upgrade_refused",
                                                              "authenticated",
                                                              "logged_out",
                                                              "heartbeat_set",
                                                              "settings_changed",
                                                              "cancel_on_disconnect",
                                                              "cancelled_on_disconnect",
                                                              "subscribed",
                                                              "unsubscribed",
                                                              "reply_dropped",
                                                              "too_slow",
                                                              "fault_refused",
                                                              "leg_traded",
                                                              "heartbeat_answered",
                                                              "tokens_expired",
                                                              "outcome_hidden",
                                                              "edit_failed_late",
                                                              "upgrade_announced",
                                                              "http_error_sent",
                                                              "request_while_warned",
                                                              "funding_paid",
                                                              "orders_forgotten"});

std::string text_of(const json::object& line, std::string_view name) {
  const auto* value = line.if_contains(name);
  return value != nullptr && value->is_string() ? std::string{value->get_string()} : std::string{};
}

/// The log writes them as text.
base::numeric amount_of(const json::object& line, std::string_view name) {
  const auto read = base::numeric::parse(text_of(line, name));
  return read ? read.value() : base::numeric{};
}

std::optional<std::uint64_t> number_in(const json::object& line, std::string_view name) {
  const auto* value = line.if_contains(name);
  return value != nullptr && value->is_number() ? std::optional{value->to_number<std::uint64_t>()} : std::nullopt;
}

/// Those of JSON-RPC itself are below zero.
int code_of(const json::object& line) {
  const auto* value = line.if_contains("code");
  return value != nullptr && value->is_number() ? value->to_number<int>() : 0;
}

std::int64_t time_of(const json::object& line) {
  return static_cast<std::int64_t>(number_in(line, "t_us").value_or(0));
}

/// From "2024-10-04T00:00:02.358640Z"; 0: the line has no such time.
std::int64_t unix_ms_of(const json::object& line) {
  std::tm parts{};
  std::istringstream text{text_of(line, "at")};
  text >> std::get_time(&parts, "%Y-%m-%dT%H:%M:%S");
  double fraction = 0;
  text >> fraction;
  return text ? std::int64_t{::timegm(&parts)} * 1000 + static_cast<std::int64_t>(fraction * 1000) : 0;
}

// -- orders -----------------------------------------------------------------------------------------------------------

logged_order& order_of(exchange_story& story, const json::object& line) {
  const auto id = text_of(line, line.contains("stop_id") ? "stop_id" : "order_id");
  const auto instrument = text_of(line, "instrument");
  const auto first = story.orders.find(id);
  const auto key = first == story.orders.end() || first->second.instrument == instrument ? id : instrument + "/" + id;
  auto [found, is_new] = story.orders.try_emplace(key);
  auto& order = found->second;
  if (!is_new)
    return order;
  order.order_id = id;
  order.is_stop = line.contains("waiting");
  order.account = text_of(line, "account");
  order.label = text_of(line, "label");
  order.instrument = instrument;
  order.buys = text_of(line, "side") == "buy";
  order.connection = number_in(line, "connection").value_or(0);
  order.placed_us = time_of(line);
  if (!order.label.empty())
    story.ids_by_label[order.label].push_back(key);
  return order;
}

void take_order(exchange_story& story, const json::object& line, order_step what) {
  auto& order = order_of(story, line);
  const auto at = time_of(line);
  order.changed_us = at;
  if (line.contains("stop_id") && what == order_step::placed) {
    order.order_id = text_of(line, "order_id");
    what = order_step::triggered;
  }
  order.amount = amount_of(line, "amount");
  order.filled = amount_of(line, "filled");
  order.price = amount_of(line, "price");
  auto& step = order.steps.emplace_back();
  step.at_us = at;
  step.what = what;
  step.by = number_in(line, "by");
  step.filled = order.filled;
  step.amount = what == order_step::filled ? amount_of(line, "fill_amount") : order.amount;
  step.price = what == order_step::filled ? amount_of(line, "fill_price") : order.price;
  step.post_only = line.contains("post_only");
  step.reduce_only = line.contains("reduce_only");
  step.trade_id = text_of(line, "trade_id");
  step.reason = text_of(line, "reason");
  const auto state = what == order_step::cancelled ? std::string{"cancelled"} : text_of(line, "state");
  if (state != "filled" && state != "rejected" && state != "cancelled")
    return;
  order.over_us = at;
  order.end = step.reason == "post_only_reject" ? "rejected" : state; // taken, and never on the book
  order.reason = step.reason;
}

// -- connections and faults -------------------------------------------------------------------------------------------

bool take_session(exchange_story& story, const json::object& line, std::string_view kind) {
  const bool opened = kind == "opened";
  if (!opened && kind != "closed" && kind != "heartbeat_asked" && kind != "heartbeat_missed" &&
      kind != "heartbeat_received")
    return false;
  const auto number = number_in(line, "connection").value_or(0);
  auto& session = story.sessions[number];
  session.connection = number;
  if (session.account.empty())
    session.account = text_of(line, "account");
  const auto at = time_of(line);
  if (opened)
    session.opened_us = at;
  else if (kind == "closed")
    session.closed_us = at;
  else if (kind == "heartbeat_missed")
    session.missed_us = at;
  else if (kind == "heartbeat_received")
    session.pinged_us = at;
  else
    session.asked_us.push_back(at);
  return true;
}

std::string target_of(const json::object& line) {
  const auto* target = line.if_contains("target");
  return target != nullptr && target->is_object() ? text_of(target->get_object(), "account") : std::string{};
}

using open_faults = std::map<std::uint64_t, std::size_t>; // where in the troubles, by number

bool take_fault(exchange_story& story, const json::object& line, std::string_view kind, open_faults& open) {
  const auto id = number_in(line, "id").value_or(0);
  if (kind == "fault_began") {
    const bool strikes_once = id == 0; // and its end is never logged
    open[id] = story.troubles.size();
    if (const auto* params = line.if_contains("params");
        params != nullptr && params->is_object() && text_of(line, "type") == "query_lag")
      story.lags.push_back({time_of(line),
                            static_cast<std::int64_t>(number_in(params->get_object(), "ms").value_or(0)) * 1000, false,
                            true});
    story.troubles.push_back(
        {time_of(line), strikes_once ? time_of(line) : -1, "exchange_" + text_of(line, "type"), target_of(line)});
    return true;
  }
  if (kind != "fault_ended")
    return false;
  if (const auto begun = open.find(id); begun != open.end())
    story.troubles[begun->second].to_us = time_of(line);
  return true;
}

void take_request(exchange_story& story, const json::object& line) {
  if (const auto op = text_of(line, "op"); op == "place" || op == "edit")
    story.requests.push_back(
        {time_of(line), number_in(line, "connection").value_or(0), number_in(line, "message").value_or(0),
         text_of(line, "label"), static_cast<std::int64_t>(number_in(line, "deadline_ms").value_or(0)), op == "edit",
         unix_ms_of(line), text_of(line, "account"), text_of(line, "instrument"), text_of(line, "tag"),
         static_cast<std::int64_t>(number_in(line, "exchange_ms").value_or(0))});
}

/// A lag outlasts the fault that began it.
void take_lag(exchange_story& story, const json::object& line, bool is_of_order) {
  const auto lasts_us = static_cast<std::int64_t>(number_in(line, "ms").value_or(0)) * 1000;
  story.lags.push_back({time_of(line), lasts_us, is_of_order});
  story.troubles.push_back({time_of(line), time_of(line) + lasts_us, "exchange_lag", text_of(line, "account")});
}

void take_refusal(exchange_story& story, const json::object& line) {
  ++story.refusals[code_of(line)];
  story.rejected.emplace_back(text_of(line, "label"), time_of(line));
  if (text_of(line, "reason") == "nothing_to_reduce")
    story.rejected_exits.push_back(story.rejected.back().first);
  if (const auto reason = text_of(line, "reason"); reason == "timed_out" || reason == "nothing_to_reduce")
    story.expired.emplace(text_of(line, "label"), amount_of(line, "price"));
  if (is_node_label(text_of(line, "label")))
    ++story.refusals_by_reason[text_of(line, "reason")];
}

void take_ban(exchange_story& story, const json::object& line) {
  const auto at_us = time_of(line);
  if (std::ranges::none_of(story.troubles, [at_us](const trouble& each) {
        return each.type == "exchange_ban" && each.from_us == at_us;
      }))
    story.earned_bans.push_back({at_us, text_of(line, "address")});
}

void take_listen_key(exchange_story& story, const json::object& line) {
  const auto operation = text_of(line, "op");
  ++story.counts["listen_key_" + operation];
  if (operation == "deleted")
    story.keys_deleted_us.push_back(time_of(line));
}

void take_overrun(exchange_story& story, const json::object& line) {
  story.too_many_us.push_back(time_of(line));
  story.too_many_methods.push_back(text_of(line, "method"));
  if (line.contains("address"))
    story.too_many_addresses.emplace(time_of(line), text_of(line, "address"));
}

void take_timer(exchange_story& story, const json::object& line) {
  story.timers.push_back({time_of(line), static_cast<std::int64_t>(number_in(line, "ms").value_or(0)) * 1000,
                          text_of(line, "account"), text_of(line, "tag"), text_of(line, "instrument")});
}

void take_marker(exchange_story& story, const json::object& line, std::string_view kind) {
  if (std::ranges::find(order_kinds, kind, &order_kind_of_line::kind) == order_kinds.end())
    return;
  const auto [found, is_new] = story.markers.try_emplace(text_of(line, "label"));
  auto& marker = found->second;
  marker.label = found->first;
  marker.placed_us = is_new ? time_of(line) : marker.placed_us;
  marker.filled = amount_of(line, "filled");
  // An immediate order ends in the step that places it, though a real clock moves between the two lines.
  if (kind == "order_cancelled" || text_of(line, "state") == "cancelled")
    marker.over_us = line.contains("immediate") ? marker.placed_us : time_of(line);
}

void take_line(exchange_story& story, const json::object& line, std::string_view text, open_faults& open) {
  const auto kind = text_of(line, "kind");
  if (is_marker_label(text_of(line, "label")))
    return take_marker(story, line, kind);
  ++story.counts[kind];
  if (kind.starts_with("stop_")) // each has a line for its order too
    return;
  if (const auto order = std::ranges::find(order_kinds, kind, &order_kind_of_line::kind); order != order_kinds.end())
    return take_order(story, line, order->step);
  if (take_session(story, line, kind) || take_fault(story, line, kind, open))
    return;
  if (kind == "order_rejected")
    take_refusal(story, line);
  else if (kind == "liquidated")
    story.liquidations.push_back(
        {time_of(line), text_of(line, "account"), text_of(line, "instrument"), -amount_of(line, "position")});
  else if (kind == "banned")
    take_ban(story, line);
  else if (kind == "listen_key")
    take_listen_key(story, line);
  else if (kind == "cancel_timer_set")
    take_timer(story, line);
  else if (kind == "request_expired")
    ++story.refusals_by_reason["timed_out"];
  else if (kind == "order_requested")
    take_request(story, line);
  else if (kind == "order_held" || kind == "query_delayed")
    take_lag(story, line, kind == "order_held");
  else if (kind == "request_while_banned")
    story.knocks.push_back({time_of(line), text_of(line, "address")});
  else if (kind == "too_many_requests")
    take_overrun(story, line);
  else if (std::ranges::find(other_kinds, kind) == other_kinds.end())
    story.unread.emplace_back(text);
}

} // namespace

const logged_order* exchange_story::find(std::string_view label) const {
  const auto ids = ids_by_label.find(label);
  return ids == ids_by_label.end() ? nullptr : &orders.find(ids->second.front())->second;
}

std::size_t exchange_story::count(std::string_view kind) const {
  const auto found = counts.find(kind);
  return found == counts.end() ? 0 : found->second;
}

std::size_t exchange_story::refused(std::string_view reason) const {
  const auto found = refusals_by_reason.find(reason);
  return found == refusals_by_reason.end() ? 0 : found->second;
}

exchange_story read_audit(std::string_view log) {
  exchange_story story;
  open_faults open;
  while (!log.empty()) {
    const auto length = log.find('\n');
    const auto text = log.substr(0, length);
    log.remove_prefix(length == std::string_view::npos ? log.size() : length + 1);
    boost::system::error_code broken; // a process that was killed leaves half a line
    const auto line = json::parse({text.data(), text.size()}, broken);
    if (!broken && line.is_object())
      take_line(story, line.get_object(), text, open);
    else
      story.unread.emplace_back(text);
  }
  return story;
}

} // namespace cafnode::chaos
