#include "chaos/etcd/virtual_etcd.hpp"

#include <algorithm>

namespace cafnode::chaos {

namespace etcd = consensus::etcd;
using namespace std::chrono_literals;

struct virtual_etcd::connection {
  std::string node;
  sim::agenda* io = nullptr; // null: its process has ended
  std::shared_ptr<etcd::watch_request> watch{};
  base::time_point last_event{}; // events do not overtake each other
  std::deque<std::function<void()>> arrived{};
};

class virtual_etcd::node_client final : public etcd::client {
public:
  node_client(virtual_etcd& service, std::shared_ptr<connection> own) : service_{service}, own_{std::move(own)} {}

  node_client(const node_client&) = delete;
  node_client& operator=(const node_client&) = delete;

  ~node_client() override {
    own_->io = nullptr;
    own_->watch = nullptr;
    own_->arrived.clear();
  }

  void transact(etcd::transaction wanted, base::duration timeout, std::function<void(etcd::outcome)> done) override {
    service_.transact(own_, std::move(wanted), timeout, std::move(done));
  }

  void watch(etcd::watch_request wanted) override {
    own_->watch = std::make_shared<etcd::watch_request>(std::move(wanted));
    service_.feed(own_);
  }

  [[nodiscard]] std::string endpoint() const override { return "virtual"; }

private:
  virtual_etcd& service_;
  std::shared_ptr<connection> own_;
};

std::unique_ptr<etcd::client> virtual_etcd::client_for(std::string node, sim::agenda& io) {
  std::erase_if(connections_, [](const auto& each) { return each->io == nullptr; });
  return std::make_unique<node_client>(
      *this, connections_.emplace_back(std::make_shared<connection>(connection{std::move(node), &io})));
}

void virtual_etcd::strike(etcd_fault what, const std::string& node, base::duration lasts) {
  if (what == etcd_fault::compaction)
    return store_.compact();
  faults_.push_back({what, node, world_.now().steady + lasts});
  for (const auto& each : connections_)
    if (what == etcd_fault::no_leader && (node.empty() || node == each->node) && chance_.chance(1, 2))
      end_watch(each, {etcd::failure::kind::unreachable, "etcdserver: no leader"});
}

void virtual_etcd::restore(etcd_store snapshot) {
  store_ = std::move(snapshot);
  for (const auto& each : connections_)
    end_watch(each, {etcd::failure::kind::unreachable, "the connection has ended"});
}

bool virtual_etcd::suffers(etcd_fault what, const std::string& node) {
  const bool is_active = std::ranges::any_of(faults_, [&](const active_fault& each) {
    return each.what == what && (each.node.empty() || each.node == node) && world_.now().steady < each.until;
  });
  if (is_active)
    count(what);
  return is_active;
}

etcd::outcome virtual_etcd::apply(const etcd::transaction& wanted) {
  const auto before = store_.revision();
  auto answer = store_.apply(wanted);
  if (store_.revision() != before)
    for (const auto& each : connections_)
      feed(each);
  return answer;
}

void virtual_etcd::deliver(const std::shared_ptr<connection>& to, base::time_point at, std::function<void()> call) {
  world_.at(at, [to, call = std::move(call)]() mutable {
    if (to->io == nullptr)
      return;
    to->arrived.push_back(std::move(call));
    to->io->at(to->io->now().steady, [to] {
      for (const auto& each : std::exchange(to->arrived, {}))
        each();
    });
  });
}

void virtual_etcd::transact(const std::shared_ptr<connection>& from, etcd::transaction wanted, base::duration timeout,
                            std::function<void(etcd::outcome)> done) {
  const auto now = world_.now().steady;
  const auto time_out = [this, from, done, at = now + timeout] {
    deliver(from, at, [done] {
      done(base::failure{etcd::failure{etcd::failure::kind::unreachable, "no answer in time"}});
    });
  };
  if (suffers(etcd_fault::no_leader, from->node))
    return time_out();
  const bool is_late = suffers(etcd_fault::late_commits, from->node) && chance_.chance(1, 2);
  const bool is_lost = is_late || (suffers(etcd_fault::lost_answers, from->node) && chance_.chance(1, 2));
  if (is_lost)
    time_out();
  world_.at(now + travel() + (is_late ? 1ms * chance_.between(0, 3'000) : 0ms),
            [this, from, wanted = std::move(wanted), is_lost, done] {
              store_.is_full = suffers(etcd_fault::full_quota, from->node);
              auto answer = apply(wanted);
              if (!is_lost)
                deliver(from, world_.now().steady + travel(), [done, answer = std::move(answer)] { done(answer); });
            });
}

void virtual_etcd::feed(const std::shared_ptr<connection>& to) {
  const auto watch = to->watch;
  if (!watch)
    return;
  if (suffers(etcd_fault::silent_watch, to->node) || suffers(etcd_fault::no_leader, to->node)) {
    to->watch = nullptr;
    return;
  }
  if (watch->from < store_.compacted()) {
    count(etcd_fault::compaction);
    return end_watch(to, {etcd::failure::kind::compacted, "the revision was compacted"});
  }
  auto events = store_.events(watch->key, watch->end, watch->from);
  watch->from = std::max(watch->from, store_.revision() + 1);
  if (events.empty() || (suffers(etcd_fault::lost_events, to->node) && chance_.chance(1, 4)))
    return;
  const auto lag = suffers(etcd_fault::late_events, to->node) ? 1ms * chance_.between(0, 1'000) : 0ms;
  to->last_event = std::max(to->last_event + 1us, world_.now().steady + travel() + lag);
  deliver(to, to->last_event, [watch, events = std::move(events)] { watch->on_events(events); });
}

void virtual_etcd::end_watch(const std::shared_ptr<connection>& of, etcd::failure why) {
  if (const auto watch = std::exchange(of->watch, nullptr))
    deliver(of, std::max(of->last_event + 1us, world_.now().steady + travel()),
            [watch, why = std::move(why)] { watch->on_end(why); });
}

} // namespace cafnode::chaos
