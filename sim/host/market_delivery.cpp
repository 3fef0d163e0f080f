#include "sim/host/market_delivery.hpp"

#include "sim/host/delivery.hpp"

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <utility>

namespace cafnode::sim {

namespace {

bool has_part(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

bool is_on_channel(const active_fault& fault, fault_type type, const client& to, std::string_view channel) {
  const auto& spec = fault.spec;
  if (spec.type != type || (spec.count > 0 && fault.left == 0) || !spec.target.hits(to.line->id(), to.account()))
    return false;
  const auto kind = kind_of_market_channel(channel);
  const auto wanted = spec.text("channel", "all");
  return !kind.empty() && (wanted == "all" || wanted == kind);
}

/// Uses one strike of the first fault of `type` on the channel.
const active_fault* strike_channel(host_services& host, fault_type type, const client& to, std::string_view channel) {
  if (!host.faults.any(type))
    return nullptr;
  for (const auto& fault : host.faults.active())
    if (is_on_channel(fault, type, to, channel)) {
      host.faults.use(fault.id, false);
      return &fault;
    }
  return nullptr;
}

/// Behind the first of these keys that the frame has; npos: it has none.
std::size_t behind_key(std::string_view frame, std::initializer_list<std::string_view> keys) {
  for (const auto key : keys)
    if (const auto at = frame.find(key); at != std::string_view::npos)
      return at + key.size();
  return std::string_view::npos;
}

void replace_number(std::string& frame, std::size_t at, const std::string& number) {
  if (at != std::string::npos)
    frame.replace(at, frame.find_first_of("\",}", at) - at, number);
}

std::size_t place_of_mark(std::string_view channel, std::string_view frame) {
  return has_part(channel, "@markPrice") ? behind_key(frame, {R"("p":")"})
                                         : behind_key(frame, {R"("mark_price":)", R"("markPrice":")", R"("markPx":")"});
}

std::string with_bad_mark(host_services& host, const active_fault& fault, std::string_view channel, std::string frame) {
  const auto how = fault.spec.text("how", "frozen");
  const auto now = host.now();
  const auto time_at = behind_key(frame, {R"("timestamp":)", R"("ts":")", R"("ts":)", R"("E":)"});
  const auto shift_ms = how == "future" ? std::clamp<std::int64_t>(fault.spec.number("ms", 30'000), 0, 1'000'000'000)
                                        : (fault.since - now.steady) / std::chrono::milliseconds{1};
  if (how == "zero")
    replace_number(frame, place_of_mark(channel, frame), "0");
  else
    replace_number(frame, time_at, std::to_string(base::to_unix_ms(now.wall) + shift_ms));
  return frame;
}

/// Empty: the frame is no change of a book.
std::string_view crossing_level(std::string_view frame) {
  if (has_part(frame, R"("type":"change")"))
    return R"(["new",10000000,10])";
  if (has_part(frame, R"("action":"update")"))
    return R"(["10000000","1","0","1"])";
  return has_part(frame, R"("type":"delta")") || has_part(frame, "depthUpdate") ? R"(["10000000","1"])" : "";
}

frame_text spoiled(host_services& host, const client& to, std::string_view channel, frame_text frame) {
  const auto& faults = host.faults;
  if (faults.any(fault_type::cross_book) && kind_of_market_channel(channel) == "book") {
    const auto level = crossing_level(*frame);
    const auto at = behind_key(*frame, {R"("bids":[)", R"("b":[)"});
    if (!level.empty() && at != std::string::npos &&
        strike_channel(host, fault_type::cross_book, to, channel) != nullptr)
      return make_frame(std::string{*frame}.insert(at, std::string{level} + ((*frame)[at] == ']' ? "" : ",")));
  }
  // On Bybit each delta of a ticker confirms the mark price, even if it leaves that out.
  const bool tells_mark = faults.any(fault_type::bad_mark) && kind_of_market_channel(channel) != "trades" &&
                          (place_of_mark(channel, *frame) != std::string::npos || channel.starts_with("tickers."));
  if (const auto* fault = tells_mark ? strike_channel(host, fault_type::bad_mark, to, channel) : nullptr)
    return make_frame(with_bad_mark(host, *fault, channel, *frame));
  return frame;
}

} // namespace

std::string_view kind_of_market_channel(std::string_view channel) {
  if (has_part(channel, "icker"))
    return "ticker";
  if (channel.starts_with("book") || channel.starts_with("orderbook.") || has_part(channel, "@depth"))
    return "book";
  if (channel.starts_with("mark-price") || has_part(channel, "@markPrice"))
    return "mark";
  return has_part(channel, "trade") || has_part(channel, "Trade") ? "trades" : "";
}

void note_market_subscription(host_services& host, const client& by, std::string_view channel) {
  for (const auto& fault : host.faults.active())
    if (is_on_channel(fault, fault_type::mute_channel, by, channel) && fault.spec.text("until", "") == "subscribe")
      host.faults.use(fault.id, true);
}

void deliver_market_data(host_services& host, client& to, std::string_view channel, frame_text frame, bool flush_now) {
  if (!to.ws || strike_channel(host, fault_type::mute_channel, to, channel) != nullptr)
    return;
  frame = spoiled(host, to, channel, std::move(frame));
  const auto* lag = strike_channel(host, fault_type::lag_channel, to, channel);
  auto& backlogs = to.ws->channel_backlogs;
  if (lag == nullptr && !backlogs.contains(channel))
    return deliver(host, to, std::move(frame), flush_now);
  const auto lag_ms = lag == nullptr ? 0 : std::clamp<std::int64_t>(lag->spec.number("ms", 5'000), 0, 1'000'000'000);
  auto& backlog = backlogs[std::string{channel}];
  backlog.due = std::max(backlog.due, host.clock.now().steady + std::chrono::milliseconds{lag_ms});
  ++backlog.frames;
  host.at(backlog.due, [&host, id = to.line->id(), name = std::string{channel}, frame = std::move(frame)] {
    client* later = host.find(id);
    if (later == nullptr || !later->ws)
      return;
    if (--later->ws->channel_backlogs[name].frames == 0)
      later->ws->channel_backlogs.erase(name);
    deliver(host, *later, frame);
  });
}

} // namespace cafnode::sim
