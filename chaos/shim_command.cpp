#include "chaos/shim_command.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/link_faults.hpp"
#include "chaos/shim/link_shim.hpp"
#include "runtime/cluster/members/address.hpp"

#include <fmt/format.h>

#include <cstdio>
#include <sstream>
#include <unistd.h>

namespace cafnode::chaos {

namespace {

/// "net_delay a>b ms=30 for=5s"
base::result<fault_order, std::string> read_link_order(const std::string& line) {
  std::istringstream words{line};
  fault_order order;
  words >> order.type >> order.target;
  const auto* kind = find_fault_kind(order.type);
  if (kind == nullptr || kind->at != aim::link || order.target.empty())
    return base::failure{
        std::string{"write `heal`, or FAULT LINKS [NAME=VALUE ...] [for=TIME]; `caf-chaos faults` has those of links"}};
  for (std::string word; words >> word;) {
    const auto name = word.substr(0, word.find('='));
    const auto text = word.substr(std::min(name.size() + 1, word.size()));
    if (name == "for") {
      order.lasts = parse_span(text).value_or(std::chrono::milliseconds{0});
      if (order.lasts.count() <= 0 || kind->course == course_of::once)
        return base::failure{std::string{"'for' is a time like 500ms, and for faults that last"}};
    } else if (auto wrong = why_not(*kind, name, order.params[name] = text)) {
      return base::failure{std::move(*wrong)};
    }
  }
  return order;
}

class shim_console {
public:
  shim_console(link_shim& shim, std::vector<std::string> names) : shim_{shim}, names_{std::move(names)} {}

  std::string answer(const std::string& line) {
    if (line.substr(0, line.find_last_not_of(" \r") + 1) == "heal") {
      while (healed_ < latest_)
        shim_.heal(++healed_);
      return "healed";
    }
    const auto order = read_link_order(line);
    if (!order)
      return "refused: " + order.fault();
    const auto fault = way_fault_of(order.value(), names_);
    if (fault.ways.empty())
      return fmt::format("refused: links are A>B, A+B, A or all, of {}", fmt::join(names_, ", "));
    latest_ = std::max(latest_, shim_.begin(fault, order.value().lasts));
    return fmt::format("struck {}", fmt::join(names_of(fault.ways, names_), " "));
  }

private:
  link_shim& shim_;
  std::vector<std::string> names_;
  std::uint64_t latest_ = 0, healed_ = 0;
};

[[noreturn]] void serve(shim_console console) {
  std::string line;
  for (int letter = 0; std::fflush(stdout), (letter = std::getchar()) != EOF;)
    if (letter != '\n')
      line.append(line.size() < 1000 ? 1 : 0, static_cast<char>(letter));
    else if (!line.empty())
      fmt::print("{}\n", console.answer(std::exchange(line, {})));
  for (;;)
    ::pause();
}

int refuse_shim(const std::string& why) {
  fmt::print(stderr, "caf-chaos: {}\n", why);
  return 2;
}

} // namespace

int run_shim(const shim_options& options) {
  const auto apart = distances_of(options.distances);
  std::vector<std::string> names;
  std::vector<shim_node> nodes;
  std::vector<std::size_t> regions;
  for (const auto& each : options.nodes) {
    const auto name = each.substr(0, each.find('='));
    const auto where = cluster::split_address(each.substr(std::min(name.size() + 1, each.size())));
    const auto region = std::ranges::find_if(region_names, [&name](auto known) { return name.starts_with(known); });
    if (name.empty() || !where || std::ranges::count(names, name) != 0)
      return refuse_shim(each + " is not NAME=ADDRESS:PORT with a unique name");
    if (apart == distances::continents && region == region_names.end())
      return refuse_shim(
          fmt::format("where is {}? Its name has to begin with one of {}", name, fmt::join(region_names, ", ")));
    names.push_back(name);
    nodes.push_back({where->host, where->port, options.front});
    regions.push_back(static_cast<std::size_t>(region - region_names.begin()));
  }
  const auto shim = link_shim::open(nodes, {regions, apart, options.seed});
  if (!shim)
    return refuse_shim(shim.fault());
  for (std::size_t i = 0; i < nodes.size(); ++i)
    fmt::print("{0}: --cluster-address {1} --cluster-port {2} --cluster-advertise {1}:{3} --seed {4}:{3}\n", names[i],
               nodes[i].address, nodes[i].port, options.front, nodes[i == 0 ? 1 : 0].address);
  serve({*shim.value(), names});
}

} // namespace cafnode::chaos
