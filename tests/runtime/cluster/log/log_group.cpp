#include "tests/runtime/cluster/log/log_group.hpp"

#include "runtime/cluster/master/log_desk.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

namespace etcd = consensus::etcd;
using namespace std::chrono_literals;

namespace {

constexpr auto patience = 30s;

class outbox_line final : public cluster::line {
public:
  void start(calls /*wanted*/) override {}

  void write(std::string_view bytes) override { frames.emplace_back(bytes); }

  void cut() noexcept override {}

  std::deque<std::string> frames;
};

class faulty_client final : public etcd::client {
public:
  faulty_client(std::unique_ptr<client> inner, etcd_path& path) : path_{path}, inner_{std::move(inner)} {}

  void transact(etcd::transaction wanted, base::duration timeout, std::function<void(etcd::outcome)> done) override {
    const bool is_lost = path_.holds_requests ||
                         (wanted.on_success.size() > 1 && !wanted.conditions.empty() && path_.answers_to_lose-- > 0);
    if (path_.holds_requests)
      path_.held.push_back(std::exchange(wanted, {}));
    inner_->transact(std::move(wanted), timeout, [is_lost, done](etcd::outcome said) {
      done(is_lost ? base::failure{etcd::failure{etcd::failure::kind::unreachable, "lost"}} : std::move(said));
    });
  }

  void watch(etcd::watch_request wanted) override {
    wanted.on_events = [this, take = wanted.on_events](std::vector<etcd::key_value> events) {
      if (!path_.drops_events)
        take(std::move(events));
    };
    inner_->watch(std::move(wanted));
  }

  [[nodiscard]] std::string endpoint() const override { return inner_->endpoint(); }

private:
  etcd_path& path_;
  std::unique_ptr<client> inner_;
};

} // namespace

struct log_group::node final : cluster::detector {
  void begin(cluster::beat_partner /*partner*/) override {}

  void end(cluster::link_number /*link*/) override {}

  void fall_back_on(cluster::link_number /*link*/, carrier /*stream*/) override {}

  void carried(std::span<const unsigned char> /*beat*/) override {}

  void rate(cluster::link_number /*link*/, cluster::beat_rate /*wanted*/) override {}

  void say(const cluster::beat_role& role) override { said = role; }

  [[nodiscard]] cluster::beat_figures figures() const override { return {}; }

  cluster::beat_role said;
  bool is_frozen = false;
  bool is_cut_off = false;
  std::array<std::shared_ptr<outbox_line>, size> lines;
  std::shared_ptr<cluster::master_board> board;
  std::unique_ptr<cluster::cluster_log> log;
};

log_group::log_group(bool is_on_etcd, std::unique_ptr<etcd_service> service, bool starts)
    : is_on_etcd_{is_on_etcd}, service_{std::move(service)} {
  for (std::size_t place = 0; starts && place < size; ++place)
    start(place);
  if (starts)
    await_master();
}

log_group::~log_group() = default;

void log_group::start(std::size_t place,
                      const std::function<void(cluster::log_inputs&, cluster::etcd_inputs&)>& change) {
  kill(place);
  auto& made = *(nodes_.at(place) = std::make_unique<node>());
  cluster::cluster_view view;
  for (std::size_t each = 0; each < size; ++each) {
    view.rows.emplace_back().is_self = each == place;
    view.rows.back().about.node = name(each);
  }
  const auto members = std::make_shared<cluster::cluster_board>();
  members->show(std::move(view));
  cluster::log_inputs inputs;
  inputs.who = {"test", name(place), "region-" + name(place), {size}, {500ms, 1s}, base::rng{++starts_}.next()};
  inputs.nodes = members;
  inputs.board = made.board = std::make_shared<cluster::master_board>(*service_);
  inputs.on_change = [](auto&&...) {};
  inputs.on_failure = [](const std::string& why) { FAIL_CHECK(why); };
  cluster::etcd_inputs of_etcd{std::make_unique<faulty_client>(service_->connect(name(place)), path(place)),
                               service_->prefix};
  if (change)
    change(inputs, of_etcd);
  if (is_on_etcd_)
    made.log = std::make_unique<cluster::etcd_log>(std::move(inputs), std::move(of_etcd));
  else
    made.log = std::make_unique<cluster::log_desk>(std::move(inputs));
  made.log->open(1, made, [this] { service_->wake(); });
  for (std::size_t other = 0; other < size; ++other)
    if (other != place)
      made.log->linked(other + 1, name(other), {made.lines.at(other) = std::make_shared<outbox_line>(), {}},
                       {other + 1, false, false, 0, {}});
}

void log_group::kill(std::size_t place) {
  nodes_.at(place) = nullptr;
}

void log_group::freeze(std::size_t place, bool is_frozen) {
  nodes_.at(place)->is_frozen = is_frozen;
}

void log_group::cut_off(std::size_t place, bool is_cut_off) {
  nodes_.at(place)->is_cut_off = is_cut_off;
}

bool log_group::is_active(std::size_t place) const {
  return nodes_.at(place) && !nodes_.at(place)->is_frozen && !nodes_.at(place)->is_cut_off;
}

cluster::cluster_log& log_group::log(std::size_t place) {
  return *nodes_.at(place)->log;
}

consensus::log_status log_group::status(std::size_t place) const {
  return nodes_.at(place)->board->latest();
}

bool log_group::has_lease(std::size_t place) const {
  return nodes_.at(place) && nodes_.at(place)->board->lease.left().epoch != 0;
}

void log_group::step() {
  service_->step();
  std::size_t leases = 0;
  for (std::size_t to = 0; to < size; ++to) {
    for (std::size_t from = 0; from < size && nodes_.at(to); ++from) {
      const auto& sender = nodes_.at(from);
      const bool is_heard = from != to && is_active(from) && is_active(to);
      log(to).heard({from + 1, true, !is_heard, 100, sender ? sender->said : cluster::beat_role{}});
      for (const auto& frame :
           from != to && sender ? std::exchange(sender->lines.at(to)->frames, {}) : std::deque<std::string>{})
        if (is_heard)
          log(to).carried(from + 1,
                          std::span{reinterpret_cast<const unsigned char*>(frame.data()), frame.size()}.subspan(3));
    }
    if (nodes_.at(to) && !nodes_.at(to)->is_frozen)
      static_cast<void>(log(to).work());
  }
  for (std::size_t place = 0; place < size; ++place)
    leases += has_lease(place) ? 1 : 0;
  if (leases > 1)
    FAIL("two nodes hold a lease");
}

void log_group::pass(base::duration span) {
  for (const auto end = service_->now().steady + span; service_->now().steady < end;)
    step();
}

void log_group::await(const char* what, const std::function<bool()>& holds) {
  for (const auto end = service_->now().steady + patience; !holds(); step()) {
    if (service_->now().steady < end)
      continue;
    std::string why = what;
    for (std::size_t place = 0; place < size; ++place)
      why += nodes_.at(place) ? "\n" + name(place) + ": " + status(place).master + status(place).why_not : "";
    FAIL("waited in vain until ", why);
  }
}

std::size_t log_group::await_master() {
  std::size_t master = 0;
  await("all know a master", [&] {
    for (master = 0; master < size && !(is_active(master) && has_lease(master));)
      ++master;
    for (std::size_t place = 0; place < size && master < size; ++place) {
      const auto known = status(master);
      const auto* seat = known.find(name(place));
      if (is_active(place) &&
          (status(place).master != name(master) || seat == nullptr || (place != master && !seat->rank)))
        return false;
    }
    return master < size;
  });
  return master;
}

std::shared_ptr<std::optional<consensus::wish_answer>> log_group::begin(std::size_t place, consensus::wish wanted) {
  auto answer = std::make_shared<std::optional<consensus::wish_answer>>();
  log(place).ask(std::move(wanted), [answer](consensus::wish_answer said) {
    CHECK_MESSAGE(!answer->has_value(), "answered twice");
    *answer = std::move(said);
  });
  return answer;
}

consensus::wish_answer log_group::ask(std::size_t place, consensus::wish wanted) {
  const auto answer = begin(place, std::move(wanted));
  await("it is answered", [&answer] { return answer->has_value(); });
  return answer->value_or(consensus::wish_answer{});
}

consensus::log_index log_group::write(std::size_t place, consensus::command what) {
  consensus::wish_answer answer;
  await("it is written", [&] {
    return (answer = ask(place, {consensus::act::write, {}, what})).was != consensus::fate::unavailable;
  });
  REQUIRE_MESSAGE(answer.was == consensus::fate::done, answer.text);
  return answer.revision;
}

cluster::log_copy log_group::copy(std::size_t place) {
  std::optional<cluster::log_copy> copied;
  REQUIRE(log(place).copy([&copied](cluster::log_copy made) { copied = std::move(made); }));
  await("it is copied", [&copied] { return copied.has_value(); });
  return copied.value_or(cluster::log_copy{});
}

std::vector<consensus::value> log_group::values(std::size_t place, consensus::log_index revision) {
  await("the node has applied it", [&] { return status(place).commit >= revision; });
  std::vector<consensus::value> all;
  for (const auto& each : copy(place).committed.values)
    all.push_back(*each);
  return all;
}

} // namespace cafnode::test
