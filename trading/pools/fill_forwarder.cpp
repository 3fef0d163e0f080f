#include "trading/pools/fill_forwarder.hpp"

#include "actors/orders/early_stream.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"
#include "trading/pools/order_parcels.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds look_up_every{1};

/// The nodes that hold a lease of this key, or of any key if it is empty.
std::set<std::string> other_holders(const risk::rule_book& rules, std::string_view key, std::string_view own_node) {
  std::set<std::string> nodes;
  for (const auto& [number, lease] : rules.leases())
    if (key.empty() || lease.key == key)
      for (const auto& each : lease.holders)
        if (each != own_node)
          nodes.insert(each);
  return nodes;
}

} // namespace

fill_forwarder::fill_forwarder(keeper_context& context, peer_directory& keepers) : at_{context}, keepers_{keepers} {
  at_.forward_fill = [this, post = at_.post, risk = at_.inputs.depot.risk,
                      node = at_.inputs.node](const orders::order_event& fill) {
    if (risk && !other_holders(*risk->rules(), fill.order.key, node).empty())
      post([this, fill] { send(fill); });
  };
}

bool fill_forwarder::is_heard(std::string_view node) const {
  const auto* sight = row_of(at_.picture.seen.nodes, node);
  return sight != nullptr && sight->link.is_heard;
}

void fill_forwarder::tick() {
  std::erase_if(next_look_up_, [this](const auto& each) { return each.second <= at_.now(); });
  for (const auto& node : other_holders(at_.tables().rules, {}, at_.inputs.node))
    if (keepers_.find(node) == nullptr && is_heard(node) &&
        next_look_up_.try_emplace(node, at_.now() + look_up_every).second)
      keepers_.look_up(node, [](bool) {});
}

/// Without a sender, so that nothing comes back.
void fill_forwarder::send(const orders::order_event& fill) {
  const auto encoded = parcel_of(fill);
  for (const auto& node : other_holders(at_.tables().rules, fill.order.key, at_.inputs.node))
    if (const auto* keeper = keepers_.find(node); keeper != nullptr && is_heard(node))
      process::tell_anonymous(*keeper, encoded);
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
