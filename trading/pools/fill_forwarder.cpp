#include "trading/pools/fill_forwarder.hpp"

#include "actors/orders/early_stream.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"
#include "trading/pools/order_parcels.hpp"

#include <mutex>

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds look_up_every{1};

} // namespace

/// Any thread, so that a gate sends its fill without a turn of the keeper.
class fill_forwarder::receivers {
public:
  using table = by_name<by_name<caf::actor>>; // by key and node

  void use(table latest) {
    const std::lock_guard guard{mutex_};
    keepers_.swap(latest);
  }

  /// Without a sender, so that nothing comes back.
  void send(const orders::order_event& fill) {
    const std::lock_guard guard{mutex_};
    if (const auto* of_key = row_of(keepers_, fill.order.key))
      for (const auto& [node, keeper] : *of_key)
        process::tell_anonymous(keeper, parcel_of(fill));
  }

private:
  std::mutex mutex_;
  table keepers_;
};

fill_forwarder::fill_forwarder(keeper_context& context, peer_directory& keepers)
    : at_{context}, keepers_{keepers}, receivers_{std::make_shared<receivers>()} {
  at_.forward_fill = [to = receivers_](const orders::order_event& fill) { to->send(fill); };
}

/// A session may outlive its keeper, and must not hold on to other nodes' actors.
fill_forwarder::~fill_forwarder() {
  receivers_->use({});
}

void fill_forwarder::tick() {
  std::erase_if(next_look_up_, [this](const auto& each) { return each.second <= at_.now(); });
  receivers::table latest;
  for (const auto& [number, lease] : at_.tables().rules.leases())
    for (const auto& node : lease.holders) {
      const auto* sight = row_of(at_.picture.seen.nodes, node);
      if (node == at_.inputs.node || sight == nullptr || !sight->link.is_heard)
        continue;
      if (const auto* keeper = keepers_.find(node))
        latest[lease.key].try_emplace(node, *keeper);
      else if (next_look_up_.try_emplace(node, at_.now() + look_up_every).second)
        keepers_.look_up(node, [](bool) {});
    }
  receivers_->use(std::move(latest));
}

/// The log may have been quicker. A client whose snapshot includes the fill would then count it twice.
void fill_forwarder::receive(orders::order_event fill) {
  const auto* row = row_of(at_.tables().connections, fill.order.connection);
  const auto& risk = at_.inputs.depot.risk;
  if (row == nullptr || !risk || !risk->early()->has_readers() || !at_.picture.has_caught_up)
    return;
  const auto& version = fill.order.version;
  if ((version.epoch == row->epoch && version.record > row->records) || CAFNODE_MUTANT(logged_fill_told_early))
    risk->early()->publish(std::move(fill));
}

} // namespace cafnode::pool
