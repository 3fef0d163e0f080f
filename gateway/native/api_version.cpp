#include "gateway/native/api_version.hpp"

#include <algorithm>
#include <array>

namespace cafnode::gateway {

bool may_be_client_of_version_1(std::span<const param> login) {
  constexpr std::array<std::string_view, 3> first{"key", "session", "cancel_on_disconnect"};
  constexpr std::array<std::string_view, 3> last{"timestamp_ms", "nonce", "signature"};
  if (login.size() < first.size() + last.size())
    return false;
  const auto between = login.subspan(first.size(), login.size() - first.size() - last.size());
  return std::ranges::equal(login.first(first.size()), first, {}, &param::name) &&
         std::ranges::equal(login.last(last.size()), last, {}, &param::name) &&
         std::ranges::all_of(between, [](const param& given) { return given.name == "lease_ms"; });
}

std::vector<orders::key_position> net_positions(std::span<const orders::key_position> positions) {
  std::map<std::pair<std::string, std::string>, base::numeric> sums;
  for (const auto& row : positions)
    if (!row.key.empty())
      sums[{row.key, row.instrument}] += row.size;
  std::vector<orders::key_position> nets;
  for (const auto& [names, size] : sums)
    if (!size.is_zero())
      nets.push_back({names.first, names.second, size});
  return nets;
}

base::numeric sum_after_fill(const orders::order_event& fill, std::map<std::string, base::numeric> by_pool,
                             std::span<const orders::shared_event> latest_fills,
                             const std::function<std::string(const std::string&)>& pool_of_connection) {
  for (auto newer = latest_fills.rbegin(); newer != latest_fills.rend(); ++newer) {
    const auto& order = (*newer)->order;
    const auto& trade = *(*newer)->fill;
    if (order.order_id == fill.order.order_id && trade.what.trade_id == fill.fill->what.trade_id)
      break;
    if (order.key == fill.order.key && order.terms.instrument == fill.order.terms.instrument)
      by_pool[pool_of_connection(order.connection)] = trade.position - trade.what.position_change(order.terms.side);
  }
  by_pool[pool_of_connection(fill.order.connection)] = fill.fill->position;
  base::numeric net;
  for (const auto& [pool, size] : by_pool)
    net += size;
  return net;
}

} // namespace cafnode::gateway
