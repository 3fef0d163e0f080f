#include "sim/dialects/binance/limits.hpp"

#include "sim/dialects/common/requests.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

namespace {

constexpr std::chrono::hours longest_ban{72};

std::int64_t whole_seconds(base::duration span) {
  return std::chrono::ceil<std::chrono::seconds>(span).count();
}

/// What is left of the fault `ban`; zero when its end is not known.
base::duration rest_of_ban_fault(const host_services& host, const client& from) {
  for (const active_fault& each : host.faults.active()) {
    const fault_spec& spec = each.spec;
    if (spec.type != fault_type::ban || spec.text("address", from.address) != from.address)
      continue;
    if (spec.params.contains("retry_after_s") || spec.for_ms == 0)
      return std::chrono::seconds{spec.number("retry_after_s", 0)};
    return each.since + std::chrono::milliseconds{spec.for_ms} - host.now().steady;
  }
  return {};
}

} // namespace

api_reply request_limits::spend_weight(const client& from, const request_tag& tag, std::int64_t weight) {
  const base::time_point now = host_.now().steady;
  const fault_spec* fault = host_.faults.look(fault_type::ban, tag.connection, "", from.address);
  const bool is_banned =
      host_.limits.banned_until(from.address, now) || (fault != nullptr && !fault->params.contains("status"));
  if (is_banned && options_.ban_hits_sockets)
    return ban_reply(from);
  const address_limit limit{counter_of(tag), options_.credits ? options_.weight_per_minute : 0,
                            rest_of(std::chrono::minutes{1})};
  const address_limits::usage used = host_.limits.count(from.address, limit, weight, now);
  const auto warned = warnings_.find({from.address, counter_of(tag)});
  api_reply reply;
  if (warned != warnings_.end() && now < warned->second.until)
    reply = refuse_warned(from, tag, warned->second);
  else if (used.is_over)
    reply = warn(from, tag, used.resets - now);
  reply.used.weight = used.weight;
  reply.used.counted_ms = base::to_unix_ms(host_.now().wall);
  return reply;
}

api_reply request_limits::count_order(const request_tag& tag) {
  const base::time_point now = host_.now().steady;
  const auto count = [this, &tag, now](std::string_view name, std::int64_t most, std::chrono::seconds window) {
    return host_.limits.count(tag.account, {name, options_.credits ? most : 0, rest_of(window)}, 1, now);
  };
  const auto recent = count("orders in 10 s", options_.orders_per_10s, std::chrono::seconds{10});
  const auto minute = count("orders in a minute", options_.orders_per_minute, std::chrono::minutes{1});
  api_reply reply{.used = {0, recent.weight, minute.weight}};
  if (!recent.is_over && !minute.is_over)
    return reply;
  note_too_many(host_, tag);
  reply.outcome = {-1015, fmt::format("Too many new orders; current limit is {} orders per {}.",
                                      minute.is_over ? options_.orders_per_minute : options_.orders_per_10s,
                                      minute.is_over ? "MINUTE" : "TEN_SECONDS")};
  return reply;
}

api_reply request_limits::warn(const client& from, const request_tag& tag, base::duration span) {
  const base::time_point now = host_.now().steady;
  warnings_[{from.address, counter_of(tag)}] = {now, now + span, 0};
  return too_many(from, tag, span);
}

api_reply request_limits::refuse_warned(const client& from, const request_tag& tag, warning& given) {
  const base::time_point now = host_.now().steady;
  if (now - given.since < std::chrono::milliseconds{options_.warning_grace_ms})
    return too_many(from, tag, given.until - now);
  note(host_, "request_while_warned", from, {{"address", from.address}});
  if (++given.ignored <= options_.warnings_max)
    return too_many(from, tag, given.until - now);
  given.ignored = 0;
  const std::int64_t earlier = host_.limits.count(from.address, {"bans", 0, longest_ban}, 1, now).weight - 1;
  const std::chrono::milliseconds span{options_.ban_ms << std::min<std::int64_t>(earlier, 20)};
  ban_address(host_, from.address, std::min<std::chrono::milliseconds>(span, longest_ban));
  return ban_reply(from);
}

api_reply request_limits::too_many(const client& from, const request_tag& tag, base::duration span) {
  host_.audit.record(
      "too_many_requests",
      {{"connection", tag.connection}, {"account", tag.account}, {"method", tag.method}, {"address", from.address}});
  return {.outcome = {-1003, fmt::format("Too many requests; current limit of IP({}) is {} requests per minute.",
                                         from.address, options_.weight_per_minute)},
          .retry_after_s = whole_seconds(span)};
}

api_reply request_limits::ban_reply(const client& from) const {
  const base::time_point now = host_.now().steady;
  const auto until = host_.limits.banned_until(from.address, now);
  const base::duration left = until ? *until - now : rest_of_ban_fault(host_, from);
  const std::int64_t until_ms = now_ms(host_) + std::chrono::ceil<std::chrono::milliseconds>(left).count();
  return {.outcome = {-1003, fmt::format("Way too many requests; IP({}) banned until {}.", from.address, until_ms)},
          .retry_after_s = whole_seconds(left),
          .http_status = 418};
}

void request_limits::prune() {
  std::erase_if(warnings_, [now = host_.now().steady](const auto& each) { return each.second.until <= now; });
}

std::string_view request_limits::counter_of(const request_tag& tag) const {
  return tag.over_http || options_.socket_weight_is_shared ? "weight" : "socket weight";
}

base::duration request_limits::rest_of(std::chrono::seconds window) const {
  return window - host_.now().wall.time_since_epoch() % window;
}

} // namespace cafnode::sim::binance
