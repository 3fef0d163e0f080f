#include "bench/venue_cluster.hpp"

#include "bench/wire_socket.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/script/stage_plan.hpp"
#include "runtime/base/descriptor.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

namespace cafnode::bench {

namespace {

constexpr std::array ways_in_one_city_ms{4, 4, 0}; // far enough apart that the home is known

std::map<conf::venue, simulator> start_exchanges() {
  std::map<conf::venue, simulator> all;
  for (const auto& market : measured_markets) {
    std::vector<std::string> settings{"accounts=1"};
    if (market.venue == conf::venue::okx) // the nodes dial from one address here, which a cluster's never do
      settings.emplace_back("address_dials_max=0");
    all.try_emplace(market.venue, false, settings, conf::word_of(market.venue));
  }
  return all;
}

} // namespace

std::string whole_audit_of(const simulator& exchange) {
  std::string text;
  for (std::int64_t next = 0, end = 1; next < end;) {
    const auto page = boost::json::parse(exchange.get(fmt::format("/audit?after={}", next)));
    text += chaos::text_in(page, "text");
    next = chaos::number_in(page, "next");
    end = chaos::number_in(page, "end");
  }
  return text;
}

figures worst_medians(const venue_samples& samples) {
  figures worst;
  for (const auto& [name, by_venue] : samples) {
    auto& figure = worst.emplace_back(name, 0).second;
    for (const auto& [venue, times] : by_venue)
      figure = std::max(figure, median_of(times));
  }
  return worst;
}

venue_cluster::venue_cluster(chaos::distances apart, const std::string& folder)
    : apart_{apart},
      exchanges_{start_exchanges()},
      bed_{stage_at(conf::venue::deribit, true), folder, [this](conf::node_config& node) { adjust(node); }} {
  for (const auto& market : measured_markets)
    for (const bool is_direct : {true, false}) {
      const auto pool = pool_of(market.venue, is_direct);
      bed_.wait_for(pool + " is healthy, and at its home", [&] {
        const auto shown = bed_.ask(home_node, "GET", "/api/v1/pools/" + pool);
        return chaos::text_in(shown, "state") == "healthy" &&
               (!is_direct || chaos::text_in(shown, "home") == home_node);
      });
    }
  bed_.wait_for("the home is the master", [this] {
    return chaos::text_in(bed_.ask(home_node, "GET", "/api/v1/pools/quotes"), "coordinator") == home_node;
  });
}

venue_cluster::~venue_cluster() {
  for (std::size_t place = 0; place <= home_place; ++place) // a frozen node would not stop
    bed_.stage().launcher().node_program(place).kill();
}

std::string venue_cluster::pool_of(conf::venue venue, bool is_direct) {
  if (venue == conf::venue::deribit && is_direct)
    return std::string{chaos::pool_name};
  return fmt::format("{}-{}", conf::word_of(venue), is_direct ? "direct" : "quorum");
}

std::string venue_cluster::account_of(bool is_direct) {
  return chaos::account_name(is_direct ? 0 : 1);
}

std::vector<std::string> venue_cluster::gateways_from(std::size_t place) {
  std::vector gateways{fmt::format("127.0.0.1:{}", gateway_ports_.at(place))};
  for (std::size_t other = gateway_ports_.size(); other-- > 0;) // the nearest to the exchanges first
    if (other != place)
      gateways.push_back(
          fmt::format("127.0.0.1:{}", ways_.port_for(fmt::format("strategies-{}", place), gateway_ports_.at(other),
                                                     way_between(apart_, place, other))));
  return gateways;
}

std::map<conf::venue, std::int64_t> venue_cluster::exchange_times_us() {
  std::map<conf::venue, std::int64_t> times_us;
  for (const auto& [venue, exchange] : exchanges_)
    times_us[venue] = chaos::number_in(boost::json::parse(exchange.get("/status")), "t_us") - bed_.stage().now_us();
  const auto now_us = bed_.stage().now_us();
  for (auto& [venue, time_us] : times_us)
    time_us += now_us;
  return times_us;
}

chaos::script_stage venue_cluster::stage_at(conf::venue venue, bool is_direct) const {
  chaos::script_stage stage;
  stage.nodes = stage.connections = 3;
  stage.apart = apart_;
  stage.venue = venue;
  stage.pool.emplace().durability = is_direct ? conf::pool_durability::direct : conf::pool_durability::quorum;
  return stage;
}

void venue_cluster::adjust(conf::node_config& node) {
  const auto place = place_of_region(node.region);
  const auto& ways_ms = apart_ == chaos::distances::metro ? ways_in_one_city_ms : chaos::ways_to_london_ms;
  node.exchanges.clear();
  for (const auto& [venue, exchange] : exchanges_) {
    auto world = chaos::plan_of(stage_at(venue, true), 1);
    world.nodes.front().connections.push_back({"", 1}); // for the second account's key
    auto& entry = node.exchanges.emplace_back(chaos::node_config_of(world, world.nodes.front()).exchanges.front());
    entry.url.port = ways_.port_for(node.name, exchange.port(), std::chrono::milliseconds{ways_ms.at(place)});
    auto& direct = entry.connections.back();
    auto quorum = direct;
    direct.name = pool_of(venue, true);
    quorum.name = pool_of(venue, false);
    quorum.account = entry.connections.front().account;
    quorum.auth = entry.connections.front().auth;
    quorum.pool = *stage_at(venue, false).pool;
    entry.connections.front() = std::move(quorum);
  }
  node.cluster.preferred = place == home_place;
  if (gateway_ports_.at(place) == 0)
    static_cast<void>(base::descriptor{listen_on_loopback(gateway_ports_.at(place))});
  node.gateway.port = gateway_ports_.at(place);
}

} // namespace cafnode::bench
