#include "actors/egress/proxy_supplier.hpp"

#include "actors/egress/egress_state.hpp"
#include "actors/egress/proxy_dial.hpp"
#include "conf/egress_check.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::egress {

namespace {

constexpr std::chrono::milliseconds supplier_tick{100};
constexpr std::chrono::seconds secrets_read_every{1};
constexpr std::uint32_t failures_to_replace = 3;

/// While no proxy of a group gets through, the exchange may be what fails: only a proxy's own fault counts then.
std::map<std::string, proxy_verdict> verdicts_of(const egress_state& state) {
  std::map<std::string, proxy_verdict> all;
  for (const auto& one : state.routes.routes_of({})) {
    const bool is_barred = one->state == proxy_state::banned || one->state == proxy_state::refused;
    const bool fails = one->state == proxy_state::draining || (one->health.failures_in_row() >= failures_to_replace &&
                                                               (one->health.is_own_fault() || one->set->has_ready()));
    auto& verdict = all.try_emplace(one->id(), proxy_verdict{true}).first->second;
    verdict.is_failing = verdict.is_failing && fails && !is_barred;
    verdict.is_busy = verdict.is_busy || is_barred || !one->connections.empty();
  }
  return all;
}

} // namespace

proxy_supplier::proxy_supplier(caf::actor_config& config, std::shared_ptr<const egress_inputs> inputs)
    : process_base{config, std::string{root_name} + "/supplier"}, inputs_{std::move(inputs)} {}

caf::behavior proxy_supplier::behave() {
  plan_ = inputs_->board->with([](const egress_state& board, base::moment) { return board.routes.plan(); });
  for (const auto& [name, list] : plan_.lists) {
    std::vector<conf::proxy_config> chosen;
    for (const auto& each : plan_.proxies)
      if (each->is_listed && each->config.group == name)
        chosen.push_back(each->config);
    lists_[name].choice().resume(std::move(chosen));
  }
  tick();
  return {[](caf::unit_t) {}};
}

void proxy_supplier::tick() {
  timer_ = after(supplier_tick, [this] { tick(); });
  const bool is_new = inputs_->board->with([this](const egress_state& board, base::moment) {
    node_ = board.wanted;
    return std::exchange(generation_, board.generation) != board.generation;
  });
  bool has_changed = read_section(is_new);
  has_changed = replenish() || has_changed;
  if (!has_changed && now().steady >= secrets_due_) {
    secrets_due_ = now().steady + secrets_read_every;
    has_changed = maker_.is_outdated(plan_);
  }
  if (has_changed && section_)
    publish();
}

bool proxy_supplier::read_section(bool is_new) {
  if (!file_.has_changed(node_->egress.file, now().steady) && !is_new)
    return false;
  auto read = conf::load_egress(node_->egress);
  file_trouble_ = conf::has_errors(read.faults) ? conf::sum_up(read.faults) : "";
  if (file_trouble_.empty() && section_ && !node_->egress.file.empty()) { // as a start would
    conf::loaded whole{*node_, {}, {}};
    conf::check_egress_files(whole, false);
    file_trouble_ = whole.usable() ? "" : conf::sum_up(whole.faults);
  }
  if (!file_trouble_.empty())
    return true;
  tell_left_out({}, entries_left_out(read.faults));
  section_ = std::move(read.config);
  auto before = std::exchange(lists_, {});
  for (const auto& group : section_->groups)
    if (!group.file.empty() || !group.command.empty())
      (lists_[group.name] = std::move(before[group.name])).use(group);
  return true;
}

bool proxy_supplier::replenish() {
  if (lists_.empty() || !section_)
    return false;
  auto verdicts = inputs_->board->with([](const egress_state& board, base::moment) { return verdicts_of(board); });
  bool has_changed = false;
  for (auto& [name, list] : lists_) {
    has_changed = list.refresh(now().steady) || has_changed;
    tell_left_out(name, list.left_out());
    const auto configured =
        std::ranges::count_if(section_->proxies, [&, &group = name](const conf::proxy_config& each) {
          return each.group == group && serves_region(each, node_->region) && !verdicts[each.id].is_failing;
        });
    const auto verdict_of = [&verdicts](const std::string& id) { return verdicts[id]; };
    has_changed =
        list.choice().choose(list.group().size, static_cast<std::size_t>(configured), verdict_of, now().steady) ||
        list.trouble() != plan_.lists[name].trouble || has_changed;
  }
  return has_changed;
}

void proxy_supplier::publish() {
  std::vector<conf::proxy_config> listed;
  for (auto& [name, list] : lists_)
    std::ranges::move(list.choice().chosen(), std::back_inserter(listed));
  auto before = std::exchange(plan_, maker_.make(*node_, *section_, listed));
  plan_.generation = generation_;
  plan_.file_trouble = file_trouble_;
  for (const auto& [name, list] : lists_)
    plan_.lists[name] = {list.group().size, list.trouble()};
  inputs_->board->with([&](egress_state& board, base::moment at) {
    if (!file_trouble_.empty() && file_trouble_ != before.file_trouble)
      board.events.add(happened::list_failed, "file", file_trouble_ + "; its last good content stays in force", {},
                       true);
    if (file_trouble_.empty() && !before.file_trouble.empty())
      board.events.add(happened::recovered, "file", "the file of proxies is in force again", {}, true);
    for (const auto& [name, list] : plan_.lists)
      if (list.trouble.empty() && !before.lists[name].trouble.empty())
        board.events.add(happened::recovered, name, "the list of the group " + name + " is usable again",
                         event_fields::egress_recovered{.group = name}, true);
      else if (!list.trouble.empty() && list.trouble != before.lists[name].trouble)
        board.events.add(happened::list_failed, name, "the group " + name + ": " + list.trouble,
                         event_fields::egress_list_failed{.group = name}, true);
    board.routes.use(plan_, at.steady);
  });
}

void proxy_supplier::tell_left_out(const std::string& list, const std::string& text) {
  if (left_out_[list] == text)
    return;
  left_out_[list] = text;
  if (!text.empty())
    inputs_->board->with([&](egress_state& board, base::moment) {
      board.events.add(happened::list_failed, list.empty() ? "file" : list, "the rest is in force, but it has " + text,
                       {});
    });
}

void proxy_supplier::on_end(const caf::error& /*reason*/) {
  lists_.clear();
}

} // namespace cafnode::egress
