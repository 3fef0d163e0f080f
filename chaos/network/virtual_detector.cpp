#include "chaos/network/virtual_detector.hpp"

namespace cafnode::chaos {

namespace {

std::uint64_t steady_us_of(base::time_point at) {
  return static_cast<std::uint64_t>(at.time_since_epoch() / std::chrono::microseconds{1});
}

} // namespace

virtual_detector::virtual_detector(virtual_network& network, std::size_t place, std::uint64_t life_id,
                                   const cluster::beat_timing& timing, on_news news)
    : network_{network}, place_{place}, io_{*network.at(place).io}, table_{life_id, timing}, news_{std::move(news)} {
  turn();
}

void virtual_detector::begin(cluster::beat_partner partner) {
  if (const auto taken = table_.begin(partner.link, partner.life_id, cluster::beat_seal{partner.key}))
    seats_[*taken] = {network_.place_of(partner.address)};
}

void virtual_detector::end(cluster::link_number link) {
  fall_back_on(link, {});
  table_.end(link);
}

void virtual_detector::fall_back_on(cluster::link_number link, carrier stream) {
  if (const auto taken = table_.seat_of(link))
    seats_[*taken].stream = std::move(stream);
}

void virtual_detector::carried(std::span<const unsigned char> beat) {
  table_.hear(beat, steady_us_of(io_.now().steady), cluster::beat_way::stream);
}

cluster::beat_figures virtual_detector::figures() const {
  return {.alarms = table_.alarms(steady_us_of(io_.now().steady))};
}

void virtual_detector::turn() {
  const auto now = io_.now().steady;
  for (auto& came = network_.at(place_).datagrams; !came.empty() && came.front().first <= now; came.pop_front())
    table_.hear(came.front().second, steady_us_of(came.front().first));
  const auto second = steady_us_of(now) / 1'000'000;
  table_.turn(steady_us_of(now), table_.pace(), std::exchange(second_, second) != second);
  for (const auto& each : table_.to_send()) {
    const auto& to = seats_.at(each.seat);
    if (each.way == cluster::beat_way::datagram)
      network_.send({place_, to.place}, each.datagram);
    else if (to.stream)
      to.stream(each.datagram);
  }
  for (const auto& each : table_.to_tell())
    news_(each);
  io_.at(now + table_.pace(), [self = std::weak_ptr{self_}] {
    if (const auto alive = self.lock())
      (*alive)->turn();
  });
}

} // namespace cafnode::chaos
