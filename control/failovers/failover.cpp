#include "control/failovers/failover.hpp"

#include "runtime/base/record_codec.hpp"

namespace cafnode::control {

namespace {

constexpr std::uint32_t failovers_format = 1;
constexpr std::size_t failovers_max = 20;
constexpr std::size_t failover_bytes_max = 30'000;

} // namespace

template<class Archive>
void fields(Archive& all, failover_step& of) {
  all(of.name, of.end_us);
}

template<class Archive>
void fields(Archive& all, failover_lane& of) {
  all(of.connection, of.node, of.orders, of.steps, of.is_done);
}

template<class Archive>
void fields(Archive& all, failover& of) {
  all(of.number, of.node, of.life_id, of.is_node_lost, of.why, of.at_ms, of.recorder, of.is_over, of.lanes,
      of.lanes_left_out);
}

std::string encode_failovers(std::vector<failover> failovers) {
  for (;; failovers.erase(failovers.begin())) {
    std::string bytes;
    base::record_writer{bytes}(failovers_format, failovers);
    if (failovers.size() <= failovers_max && bytes.size() <= failover_bytes_max)
      return bytes;
  }
}

std::vector<failover> decode_failovers(std::string_view bytes) {
  base::record_reader reader{bytes};
  std::uint32_t format = 0;
  std::vector<failover> failovers;
  reader(format, failovers);
  return format == failovers_format && reader.at_end() ? failovers : std::vector<failover>{};
}

} // namespace cafnode::control
