// demo-shim: the distances of scripts/run.sh. `caf-chaos shim` does more, but takes minutes to compile.
//
//   demo-shim LONDON_PORT[,SINGAPORE_PORT[,HONG_KONG_PORT[,TOKYO_PORT]]] LINK_PORT FRONT_PORT REGION...
//
// Node N (from 1) is in the Nth region, listens at 127.0.0.(N+1):LINK_PORT and advertises FRONT_PORT there. For each
// exchange, one line of output gives each node's port that leads there. It runs until it is killed.
#include "chaos/shim/distant_exchange.hpp"
#include "chaos/shim/link_shim.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <deque>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

namespace cafnode::chaos {

namespace {

/// One way, in the order of region_names: half of the round trips that clouds publish.
using delays_ms = std::array<int, region_names.size()>;

struct exchange_site {
  std::string_view name; // in the output
  delays_ms delays;
};

constexpr std::array exchange_sites{exchange_site{"exchange", ways_to_london_ms},
                                    exchange_site{"singapore", {35, 1, 78}}, exchange_site{"hong-kong", {24, 18, 94}},
                                    exchange_site{"tokyo", {1, 35, 112}}};

std::uint16_t port_argument(const std::string& digits) {
  const auto port = std::stoul(digits);
  if (port == 0 || port > 65'535)
    throw std::invalid_argument{digits + " is no port"};
  return static_cast<std::uint16_t>(port);
}

void run_demo_shim(const std::vector<std::string>& words) {
  if (words.size() < 4)
    throw std::invalid_argument{"usage: demo-shim EXCHANGE_PORT[,...] LINK_PORT FRONT_PORT REGION..."};
  boost::asio::io_context io{1};
  std::deque<distant_exchange> exchanges;
  std::vector<shim_node> nodes;
  std::vector<std::size_t> regions;
  for (auto name = words.begin() + 3; name != words.end(); ++name) {
    const auto region = static_cast<std::size_t>(std::ranges::find(region_names, *name) - region_names.begin());
    if (region == region_names.size())
      throw std::invalid_argument{fmt::format("{} is none of {}", *name, fmt::join(region_names, ", "))};
    regions.push_back(region);
    nodes.push_back({fmt::format("127.0.0.{}", nodes.size() + 2), port_argument(words[1]), port_argument(words[2])});
  }
  const auto links = link_shim::open(nodes, {regions, distances::continents, 1});
  if (!links)
    throw std::runtime_error{links.fault()};
  const auto lead_to = [&](std::string_view what, const std::string& port, const delays_ms& delays) {
    std::vector<std::uint16_t> ports;
    for (const auto region : regions)
      ports.push_back(
          exchanges.emplace_back(io, port_argument(port), std::chrono::milliseconds{delays[region]}).port());
    fmt::print("{} ports {}\n", what, fmt::join(ports, " "));
  };
  std::istringstream exchange_ports{words[0]};
  for (const auto& site : exchange_sites)
    if (std::string port; std::getline(exchange_ports, port, ','))
      lead_to(site.name, port, site.delays);
  std::fflush(stdout);
  io.run();
}

} // namespace

} // namespace cafnode::chaos

int main(int count, char** words) {
  try {
    cafnode::chaos::run_demo_shim({words + 1, words + count});
    return 0;
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "demo-shim: %s\n", problem.what());
    return 1;
  }
}
