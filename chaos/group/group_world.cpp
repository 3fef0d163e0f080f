#include "chaos/group/group_world.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

using namespace consensus;

namespace {

constexpr std::chrono::milliseconds detection{8};
constexpr std::int64_t million = 1'000'000;

} // namespace

struct group_world::node final : participant::carrier {
  node(group_world& in, std::size_t at) : world{in}, place{at}, name{name_of(at)}, disk{in.options_.has_files} {}

  /// Each run has a clock of its own.
  [[nodiscard]] time_point clock() const {
    return origin + (world.now_ - began) * (million + machine.drift_ppm) / million;
  }

  [[nodiscard]] time_point when(time_point own) const {
    return own < origin ? began : began + (own - origin) * million / (million + machine.drift_ppm) + duration{1};
  }

  void send(const std::string& to, packet what) override {
    world.carry(*this, static_cast<std::size_t>(to.front() - 'a'), std::move(what));
  }

  std::uint64_t keep(const record& what) override {
    world.judge_.keeps(place, what);
    if (const auto* piece = std::get_if<snapshot_piece>(&what); piece != nullptr && piece->at.index > 1)
      world.snapshots_ += piece->offset + piece->values.size() == piece->total ? 1 : 0;
    return disk.append(what);
  }

  void hold(base::lease granted) override {
    world.judge_.holds(place, {granted.epoch, when(granted.until)}, world.now_);
  }

  void committed(position at, const entry& what, effect had) override { world.judge_.commits(place, at, what, had); }

  void tell(const std::string& text) override { world.tell(place, text); }

  group_world& world;
  std::size_t place;
  std::string name;
  group_machine machine;
  group_disk disk;
  std::optional<participant> process;
  std::uint64_t run = 0;
  bool has_past = false;
  bool is_syncing = false;
  time_point began{}, origin{}, wakes_at{}, paused_until{}, mute_until{};
  stance says;
  std::string told;
};

group_world::group_world(const group_options& options)
    : options_{options}, chance_{options.seed}, ways_(options.nodes * options.nodes) {
  for (std::size_t each = 0; each < size(); ++each)
    judge_.add(nodes_.emplace_back(std::make_unique<node>(*this, each))->disk.durable());
}

group_world::~group_world() = default;

group_machine& group_world::machine(std::size_t who) {
  return nodes_[who]->machine;
}

group_disk& group_world::disk(std::size_t who) {
  return nodes_[who]->disk;
}

const participant* group_world::member(std::size_t who) const {
  return nodes_[who]->process ? &*nodes_[who]->process : nullptr;
}

void group_world::tell(std::size_t who, std::string_view text) {
  if (options_.tells)
    tell(fmt::format("{} {}", name_of(who), text));
}

void group_world::tell(std::string_view text) {
  if (options_.tells)
    story_ += fmt::format("{:9.4f}  {}\n", std::chrono::duration<double>{now_.time_since_epoch()}.count(), text);
}

// -- time -------------------------------------------------------------------------------------------------------------

duration group_world::up_to(duration most) {
  return duration{most == duration{} ? 0 : chance_.between(0, most.count())};
}

group_world::event& group_world::plan(time_point at, std::size_t to, std::size_t from) {
  if (free_slots_.empty()) {
    free_slots_.push_back(slots_.size());
    slots_.push_back(std::make_unique<event>());
  }
  auto& next = *slots_[free_slots_.back()];
  agenda_.emplace(at, ++events_, free_slots_.back());
  free_slots_.pop_back();
  next.to = to;
  next.from = from;
  next.run = nodes_[to]->run;
  return next;
}

void group_world::after(duration span, std::function<void()> what) {
  plan(now_ + span, 0).what = std::move(what);
}

void group_world::run_for(duration span) {
  const auto end = now_ + span;
  while (!agenda_.empty() && std::get<0>(agenda_.top()) <= end) {
    const auto [at, order, slot] = agenda_.top();
    agenda_.pop();
    now_ = at;
    auto& next = *slots_[slot];
    if (const auto* anything = std::get_if<std::function<void()>>(&next.what)) {
      (*anything)();
    } else if (const auto until = nodes_[next.to]->paused_until; now_ < until) {
      agenda_.emplace(until, order, slot);
      continue;
    } else {
      happen(next);
    }
    free_slots_.push_back(slot);
  }
  now_ = end;
}

/// Messages of Raft reach a later run, too: more than any link lets happen.
void group_world::happen(event& next) {
  auto& one = *nodes_[next.to];
  auto* arrived = std::get_if<packet>(&next.what);
  if (!one.process || (next.run != one.run && (arrived == nullptr || !std::holds_alternative<message>(arrived->body))))
    return;
  if (arrived != nullptr)
    one.process->receive(nodes_[next.from]->name, std::move(*arrived), one.clock());
  else if (const auto* seen = std::get_if<sight>(&next.what))
    one.process->see(nodes_[next.from]->name, *seen, one.clock());
  else if (const auto* write = std::get_if<std::uint64_t>(&next.what))
    one.process->synced(*write, one.clock());
  else if (now_ < one.wakes_at)
    return;
  turn(one);
}

void group_world::turn(node& one) {
  const auto wakes_at = std::max(one.when(one.process->turn(one.clock())), now_ + duration{1'000});
  if (wakes_at < one.wakes_at || one.wakes_at <= now_)
    plan(one.wakes_at = wakes_at, one.place).what = timer{};
  const auto& core = one.process->core();
  if (options_.tells) {
    constexpr std::array roles{"follows", "asks around", "stands", "leads"};
    std::string voters;
    for (const auto& each : core.log().members().seats)
      voters += each.votes() ? each.node : "";
    const auto text =
        fmt::format("{} in term {} among {}{}{}", roles[static_cast<std::size_t>(core.plays())], core.term(), voters,
                    core.leader() == 0 ? ", without a leader" : "", master() == one.place ? ", and acts" : "");
    if (std::exchange(one.told, text) != text)
      tell(one.place, fmt::format("{}; log {}/{}, commit {}", text, core.log().last().term, core.log().last().index,
                                  core.log().commit()));
  }
  judge_.looks_at(one.place);
  sync_soon(one);
  if (const auto says = core.says(); std::exchange(one.says, says) != says)
    detect(one);
}

// -- processes and disks ----------------------------------------------------------------------------------------------

void group_world::start(std::size_t who) {
  auto& one = *nodes_[who];
  if (one.process)
    return;
  tell(who, "starts");
  ++one.run;
  one.began = now_;
  one.origin = time_point{std::chrono::seconds{chance_.between(1, 7'200)}};
  one.wakes_at = {};
  participant_options options{"group",        one.name,    std::to_string(who % 3), options_.wanted, options_.limits,
                              chance_.next(), one.has_past};
  options.limits.lease *= one.machine.is_later_version ? 3 : 1;
  one.process.emplace(std::move(options), one.disk.durable(), one, one.clock());
  judge_.runs(who, &one.process->core());
  surroundings around;
  around.fit.is_preferred = one.machine.is_preferred;
  for (const auto& other : nodes_) {
    ways_[other->place * size() + who].told = {};
    if (other->place != who)
      one.process->greet(around.known.emplace_back(other->name));
  }
  one.process->look_around(std::move(around));
  turn(one);
  rewire();
}

void group_world::crash(std::size_t who) {
  auto& one = *nodes_[who];
  if (!one.process)
    return;
  tell(who, "crashes");
  one.process.reset();
  ++one.run;
  one.is_syncing = false;
  one.paused_until = one.mute_until = {};
  one.disk.lose_power(chance_);
  judge_.runs(who, nullptr);
  detect(one);
}

void group_world::pause(std::size_t who, duration span, bool is_whole) {
  auto& one = *nodes_[who];
  if (!one.process)
    return;
  tell(who, is_whole ? "stands still" : "stands still but for its heartbeats");
  one.paused_until = std::max(one.paused_until, now_ + span);
  one.mute_until = is_whole ? one.paused_until : one.mute_until;
  detect(one);
  after(one.paused_until - now_, [this, &one] { detect(one); });
}

void group_world::spoil_disk(std::size_t who, bool is_flipped) {
  crash(who);
  if (is_flipped && disk(who).flip_bit(chance_))
    return;
  tell(who, "loses its log");
  judge_.loses_disk(who);
  disk(who).wipe();
  nodes_[who]->has_past = is_flipped;
}

/// One write at a time: what comes meanwhile is the next.
void group_world::sync_soon(node& one) {
  if (one.disk.is_synced() || std::exchange(one.is_syncing, true))
    return;
  const auto takes =
      std::max(one.machine.disk_hangs_until - now_, duration{}) + one.machine.sync / 2 + up_to(one.machine.sync);
  after(takes, [this, &one, run = one.run, number = one.disk.appended()] {
    if (one.run != run)
      return;
    one.is_syncing = false;
    if (!one.disk.sync(number, chance_))
      return crash(one.place);
    plan(now_ + up_to(one.machine.sync / 4), one.place).what = number;
    sync_soon(one);
  });
}

void group_world::ask(std::size_t who, wish wanted, on_answer answered) {
  auto& one = *nodes_[who];
  if (!one.process || now_ < one.paused_until)
    return;
  auto both = [judged = judge_.awaits(wanted), answered = std::move(answered)](const wish_answer& answer) {
    judged(answer);
    if (answered)
      answered(answer);
  };
  one.process->ask(std::move(wanted), std::move(both), one.clock());
  turn(one);
}

// -- between them -----------------------------------------------------------------------------------------------------

void group_world::carry(node& from, std::size_t to, packet what) {
  const auto* inner = std::get_if<message>(&what.body);
  if (inner != nullptr)
    judge_.sends(from.place, *inner);
  const auto& over = way(from.place, to);
  const auto befalls = [this](int percent) { return percent != 0 && chance_.chance(percent, 100); };
  if (over.is_cut || befalls(over.lost_percent))
    return;
  const auto arrival = [&, is_raft = inner != nullptr] {
    return now_ + over.delay +
           up_to(is_raft && befalls(over.stray_percent) ? 4 * options_.limits.patience : over.jitter);
  };
  if (from.machine.is_later_version)
    what = read_packet(written(what) + "a later field").value();
  if (inner != nullptr && befalls(over.doubled_percent))
    plan(arrival(), to, from.place).what = what;
  plan(arrival(), to, from.place).what = std::move(what);
}

void group_world::rewire() {
  for (const auto& each : nodes_)
    detect(*each);
}

void group_world::detect(const node& whom) {
  for (std::size_t to = 0; to < size(); ++to) {
    auto& [how, told, told_at] = ways_[whom.place * size() + to];
    const bool is_heard = whom.process && now_ >= whom.mute_until && !how.is_unheard;
    const auto seen = is_heard ? sight{true, how.delay + way(to, whom.place).delay, whom.says} : sight{};
    if (to == whom.place || std::exchange(told, seen) == seen)
      continue;
    told_at = std::max(told_at, now_ + how.delay + (is_heard ? duration{} : detection));
    plan(told_at, to, whom.place).what = seen;
  }
}

} // namespace cafnode::chaos
