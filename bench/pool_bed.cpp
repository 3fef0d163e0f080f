#include "bench/pool_bed.hpp"

#include "chaos/plan/venues/simulated_venue.hpp"

#include <fmt/format.h>

namespace cafnode::bench {

pool_bed::pool_bed(const chaos::script_stage& wanted, const std::string& folder,
                   std::function<void(conf::node_config&)> adjust)
    : folder_{folder},
      nodes_{wanted.nodes},
      instrument_{chaos::simulated(wanted.venue).markets.front().instrument},
      stage_{wanted, folder_.path(), std::move(adjust)} {
  rest({});
}

boost::json::value pool_bed::ask(const std::string& node, const std::string& method, const std::string& target,
                                 const std::string& body) const {
  auto answer = chaos::json_caller{stage_.address_of(launched_nodes::index_of(node)), std::chrono::seconds{10}}.call(
      method, target, body);
  if (!answer)
    throw std::runtime_error{target + ": " + answer.fault().text};
  return std::move(answer).value();
}

std::string pool_bed::place(const std::string& node, const std::string& connection) {

  return chaos::text_in(
      ask(node, "POST", "/api/v1/orders",
          fmt::format(R"({{"connection":"{}","instrument":"{}","side":"buy","amount":"10","price":"40000"}})",
                      connection, instrument_))
          .at("order"),
      "label");
}

void pool_bed::wait_for(const std::string& what, const std::function<bool()>& holds) {
  for (const auto end = stage_.now_us() + 60 * chaos::log_second; !holds(); stage_.wait_until(end))
    if (stage_.now_us() >= end)
      throw std::runtime_error{"never came true: " + what};
}

void pool_bed::rest(std::chrono::milliseconds more) {
  wait_for("the pool is healthy", [this] {
    const auto shown = chaos::json_caller{stage_.address_of(0)}.call("GET", "/api/v1/pools/quotes");
    return shown && chaos::text_in(shown.value(), "state") == "healthy" &&
           nodes_ == static_cast<std::size_t>(
                         std::ranges::count_if(chaos::list_in(shown.value(), "nodes"), [](const auto& each) {
                           return chaos::text_in(each, "why_not").empty();
                         }));
  });
  wait_for("time passes", [this, end = stage_.now_us() + more.count() * 1000] { return stage_.now_us() >= end; });
}

} // namespace cafnode::bench
