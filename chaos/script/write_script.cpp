#include "chaos/script/write_script.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "conf/scalar.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>

namespace cafnode::chaos {

namespace {

/// A stage deals its accounts out in turns: c0 has the first, c1 the second and so on. Connections get the first place
/// that has their account; what is free between them stays idle.
class seating {
public:
  explicit seating(const run_plan& plan) : exchange_path_{fmt::format("tokyo/{}/", conf::word_of(plan.world.venue))} {
    const auto all = connections_of(plan.world);
    std::map<std::size_t, std::size_t> accounts; // as they are numbered here
    for (const auto& one : all)
      accounts.try_emplace(one.account, accounts.size());
    accounts_ = std::max<std::size_t>(accounts.size(), 1);
    std::map<std::size_t, std::size_t> taken; // of each account
    for (const auto& one : all) {
      places_.push_back(taken[one.account]++ * accounts_ + accounts.at(one.account));
      names_[one.name] = connection_name(places_.back());
    }
  }

  [[nodiscard]] std::size_t accounts() const noexcept { return accounts_; }

  [[nodiscard]] std::size_t connections() const {
    return std::max(places_.empty() ? 1 : *std::ranges::max_element(places_) + 1, accounts_);
  }

  [[nodiscard]] std::size_t place_of(std::size_t connection) const { return places_.at(connection); }

  /// A target of the life as it is called here: "tokyo/deribit/c3/order_gate" is "c5/order_gate".
  [[nodiscard]] std::string name_of(std::string_view target) const {
    if (target.starts_with("*/")) // of a cluster, in whichever region
      return name_of("tokyo" + std::string{target.substr(1)});
    if (target.starts_with(exchange_path_))
      target.remove_prefix(exchange_path_.size());
    const auto end = std::min(target.find('/'), target.size());
    const auto found = names_.find(target.substr(0, end));
    return found == names_.end() ? std::string{target} : found->second + std::string{target.substr(end)};
  }

private:
  std::string exchange_path_;
  std::size_t accounts_ = 1;
  std::vector<std::size_t> places_; // by connection of the life
  std::map<std::string, std::string, std::less<>> names_;
};

std::string text_of(const user_operation& asked, const seating& seats) {
  auto text = fmt::format("    - {{at: {}us, connection: {}", asked.at.count(), seats.place_of(asked.connection));
  const auto add = [&text](std::string_view flag, bool holds) {
    if (holds)
      text += fmt::format(", {}: true", flag);
  };
  const auto terms = fmt::format(", amount: {}, ticks_away: {}", asked.amount.to_string(), asked.ticks_away);
  if (asked.act == user_act::cancel)
    return text + fmt::format(", do: cancel, order: {}}}\n", asked.aims_at);
  if (asked.act == user_act::edit) {
    text += fmt::format(", do: edit, order: {}{}", asked.aims_at, terms);
    add("keeps_price", asked.keeps_price);
    add("keeps_amount", asked.keeps_amount);
    return text + "}\n";
  }
  text += fmt::format(", side: {}{}", asked.buys ? "buy" : "sell", terms);
  add("post_only", asked.post_only);
  add("reduce_only", asked.reduce_only);
  add("immediate", asked.immediate);
  add("at_market", asked.at_market);
  return text + "}\n";
}

std::string text_of(const planned_fault& fault, const seating& seats) {
  const auto& what = fault.what;
  auto text = fmt::format("  - {{at: {}us, fault: {{type: {}", fault.at.count(), what.type);
  if (!what.target.empty() && what.type != "push_config") // the first node has all connections
    text += fmt::format(", target: {}", seats.name_of(what.target));
  for (const auto& [name, value] : what.params)
    text += fmt::format(", {}: {}", name, value);
  if (what.lasts.count() > 0)
    text += fmt::format(", for: {}", conf::write_duration(what.lasts));
  return text + "}}\n";
}

std::string exchange_text(const world_plan& world) {
  std::string text;
  const auto settings = boost::json::parse(world.exchange_settings);
  for (const auto& [name, value] : settings.as_object())
    if (name != "accounts") // a stage has enough of them
      text += fmt::format("{}{}: {}", text.empty() ? "" : ", ", std::string_view{name}, boost::json::serialize(value));
  return text.empty() ? text : fmt::format(", exchange: {{{}}}", text);
}

std::string cluster_text(const world_plan& world) {
  if (!world.cluster)
    return {};
  return fmt::format(", nodes: {}, distances: {}", world.nodes.size(),
                     distance_words[static_cast<std::size_t>(world.cluster->apart)]);
}

std::vector<std::string> left_out(const run_plan& plan) {
  std::vector<std::string> all;
  const auto& world = plan.world;
  if (world.nodes.size() > 1)
    all.push_back(fmt::format("that each of the {} nodes had connections: here the first has all", world.nodes.size()));
  if (world.market != 0 || world.has_switch || world.query_lag.count() != 0)
    all.emplace_back("the market, the dead-man switch and the query lag that the nodes were configured with");
  if (!plan.others.empty())
    all.push_back(fmt::format("what others did on the same accounts, {} times", plan.others.size()));
  if (plan.lasting)
    all.push_back("what stayed broken at the end: " + to_text(*plan.lasting));
  if (world.self_trades != world_plan{}.self_trades)
    all.push_back("how the exchange took trades of an account with itself");
  if (world.orders_per_second != world_plan{}.orders_per_second)
    all.push_back(fmt::format("that accounts might ask for {} orders a second", world.orders_per_second));
  all.push_back(fmt::format("that messages travelled for {} to {} us, and the market of that run",
                            world.travel_least.count(), world.travel_most.count()));
  return all;
}

} // namespace

std::string script_text(const run_plan& plan, std::uint64_t seed, const std::vector<std::string>& remarks) {
  const seating seats{plan};
  std::string text;
  for (const auto& one : remarks)
    text += fmt::format("# {}\n", one);
  text += "# A script cannot say:\n";
  for (const auto& one : left_out(plan))
    text += fmt::format("# - {}\n", one);
  text += fmt::format("apiVersion: caf-node/v1\nkind: Chaos\nname: life-{}\nseed: {}\n", plan.seed, seed);
  if (plan.world.venue != conf::venue::deribit)
    text += fmt::format("venue: {}\n", conf::word_of(plan.world.venue));
  text += fmt::format("stage: {{connections: {}, accounts: {}{}{}}}\n", seats.connections(), seats.accounts(),
                      cluster_text(plan.world), exchange_text(plan.world));
  if (!plan.operations.empty())
    text += "workload:\n  operations:\n";
  for (const auto& one : plan.operations)
    text += text_of(one, seats);
  text += plan.faults.empty() ? "steps:\n  - wait: 1s\n" : "steps:\n";
  for (const auto& one : plan.faults)
    text += text_of(one, seats);
  return text;
}

} // namespace cafnode::chaos
