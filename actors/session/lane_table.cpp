#include "actors/session/lane_table.hpp"

#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace cafnode::session {

namespace {

/// Whether a failed dial speaks of the outgoing address or its proxy, and so of all lanes.
bool concerns_address(const net::close_info& info) {
  constexpr std::array<std::uint16_t, 4> statuses{403, 418, 429, 451};
  return info.cause == net::close_cause::proxy_failed || info.cause == net::close_cause::proxy_refused ||
         info.retry_after.count() != 0 || std::ranges::count(statuses, info.http_status) != 0;
}

} // namespace

void lane_table::socket::on_link_open() {
  has_opened = true;
  listener.on_lane(lane, news::opened);
}

void lane_table::socket::on_link_ping() {
  if (!std::exchange(has_ping, true))
    listener.on_lane(lane, news::ping);
}

void lane_table::socket::on_link_closed(const net::close_info& info) {
  constexpr std::uint16_t not_found = 404;
  is_missing = is_dialed_later
                   ? !has_opened && !concerns_address(info)
                   : is_optional && info.cause == net::close_cause::upgrade_refused && info.http_status == not_found;
  end = info;
  listener.on_lane(lane, news::closed);
}

void lane_table::reset(std::size_t count) {
  sockets_.clear();
  sockets_.resize(count);
}

void lane_table::dial(venues::lane lane, const venues::lane_spec& where, const link_maker& make) {
  CAFNODE_INVARIANT(lane < sockets_.size() && link(lane) == nullptr,
                    "a lane was opened twice, or one that there is not");
  auto& made = sockets_[lane] = std::make_unique<socket>(owner_, lane, where);
  made->link = make(where, *made);
  made->link->open();
}

void lane_table::each(const std::function<void(net::ws_link&)>& visit) const {
  for (std::size_t lane = 0; lane < sockets_.size(); ++lane)
    if (auto* one = link(static_cast<venues::lane>(lane)))
      visit(*one);
}

net::close_info lane_table::end_of(venues::lane lane) const {
  auto info = sockets_[lane]->end.value_or(net::close_info{});
  if (sockets_.size() > 1)
    (info.reason.empty() ? info.detail : info.reason).insert(0, "lane " + sockets_[lane]->name + ": ");
  return info;
}

bool lane_table::is_intact() const {
  return !empty() &&
         std::ranges::none_of(sockets_, [](const auto& one) { return one && one->end && !one->is_missing; });
}

void lane_table::proven() const {
  each(&net::ws_link::proven);
}

void lane_table::acquit() const {
  each(&net::ws_link::acquit);
}

void lane_table::discard_unsent() const {
  each(&net::ws_link::discard_unsent);
}

std::uint64_t lane_table::bytes_received() const {
  std::uint64_t bytes = 0;
  each([&bytes](net::ws_link& one) { bytes += one.bytes_received(); });
  return bytes;
}

std::string lane_table::peer() const {
  std::string first;
  each([&first](net::ws_link& one) { first = first.empty() ? one.peer() : first; });
  return first;
}

} // namespace cafnode::session
