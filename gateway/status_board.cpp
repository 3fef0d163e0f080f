#include "gateway/status_board.hpp"

#include "actors/session/board.hpp"
#include "actors/session/rate_budget.hpp"
#include "control/cluster/relay.hpp"
#include "control/generated/strategies.hpp"
#include "control/pools/pool_summary.hpp"

#include <algorithm>
#include <charconv>
#include <set>

namespace cafnode::gateway {

namespace {

std::int64_t count_in(const json& number) {
  std::int64_t count = 0;
  std::from_chars(number.text.data(), number.text.data() + number.text.size(), count);
  return count;
}

} // namespace

const connection_status& status_board::connections_of(const std::string& pool) {
  if (const auto now = inputs_.loop.now(); now >= connections_until_) {
    connections_.clear();
    connections_until_ = now + connections_every;
  }
  const auto [found, is_new] = connections_.try_emplace(pool);
  if (is_new)
    found->second = read_connections(pool);
  return found->second;
}

connection_status status_board::read_connections(const std::string& pool) const {
  if (const auto& pools = inputs_.boards.pools)
    return pools->read([&pool, now = inputs_.loop.now()](const pool::pool_picture& picture) {
      const auto* row = pool::row_of(picture.tables().pools, pool);
      if (row == nullptr)
        return connection_status{};
      const auto health = control::health_of(picture, *row, now);
      return connection_status{health.state, health.can_trade, health.healthy, health.total,
                               std::string{picture.tables().home_node_of(pool)}};
    });
  const auto record = inputs_.boards.board->find(pool);
  if (!record)
    return {"removed"};
  const auto view = record->view();
  if (view.phase != session::phase::live)
    return {record->counters.lives.load() == 0 ? "starting" : "down", false, 0, 1};
  return view.obstacle.empty() ? connection_status{"healthy", true, 1, 1} : connection_status{"degraded", false, 0, 1};
}

budget_status status_board::budget_of(const trading_pool& pool, const std::string& key) {
  std::set<std::string> owners;
  if (const auto& pools = inputs_.boards.pools)
    pools->read([&](const pool::pool_picture& picture) {
      for (const auto& [name, row] : picture.tables().connections)
        if (row.pool == pool.name && row.is_healthy())
          owners.insert(row.node);
    });
  else if (connections_of(pool.name).can_trade)
    owners.insert(inputs_.node);
  budget_status left{.rate_left = rate_left(pool.name, key)};
  bool is_first = true;
  for (const auto& node : owners) {
    const auto known = node == inputs_.node ? std::optional{own_quota(pool)} : peer_quota(node, pool.name);
    left.is_complete = left.is_complete && known;
    if (!known)
      continue;
    left.orders_left += known->orders;
    left.edits_left = std::exchange(is_first, false) ? known->edits : std::min(left.edits_left, known->edits);
  }
  return left;
}

status_board::quota status_board::own_quota(const trading_pool& pool) const {
  const auto budget = inputs_.names.budget_of(pool);
  const auto now = inputs_.loop.now();
  return budget ? quota{budget->requests_left(venues::endpoint_place, now),
                        budget->requests_left(venues::endpoint_edit, now)}
                : quota{};
}

std::optional<status_board::quota> status_board::peer_quota(const std::string& node, const std::string& pool) {
  const auto now = inputs_.loop.now();
  auto& known = peers_[node];
  if (inputs_.ask_node && now >= known.ask_from) {
    known.ask_from = now + quota_good_for; // or soon after its answer
    net::http_request question;
    question.path = peer_route;
    inputs_.ask_node(node, control::question_text(question), quota_good_for,
                     [this, node, post = inputs_.loop.post](base::result<std::string, control::action_failure> answer) {
                       if (answer)
                         post([this, node, text = std::move(answer).value()] { take_quotas(node, text); });
                     });
  }
  const auto found = known.quotas.find(pool);
  return found != known.quotas.end() && now < known.good_until ? std::optional{found->second} : std::nullopt;
}

/// A node without a gateway tells none.
void status_board::take_quotas(const std::string& node, const std::string& answer) {
  const auto response = control::read_answer(answer);
  const auto body = response && response->status == 200 ? parse_json(response->body) : json{};
  if (!body)
    return;
  const auto now = inputs_.loop.now();
  auto& known = peers_[node] = {{}, now + quota_good_for, now + budget_every / 2};
  for (const auto& each : body.value()["quotas"].items)
    known.quotas[each["pool"].text] = {count_in(each["orders_left"]), count_in(each["edits_left"])};
}

void status_board::describe_quotas(json_writer& out) {
  out.open_array();
  for (const auto& each : inputs_.names.pools_of({})) {
    const auto left = own_quota(each);
    out.raw(
        to_json(control::api::gateway_quota{.pool = each.name, .orders_left = left.orders, .edits_left = left.edits}));
  }
  out.close_array();
}

std::optional<std::int64_t> status_board::rate_left(const std::string& pool, const std::string& key) const {
  const auto rules = inputs_.risk.rules();
  std::optional<std::int64_t> least;
  for (const auto& scope : {risk::key_scope(key), risk::pool_scope(pool)}) {
    const auto* limits = pool::row_of(rules->limits(), scope);
    if (limits == nullptr || limits->rate == 0)
      continue;
    const auto left_of = [&](const risk::rate_meters& meters) {
      return meters.left(scope, limits->rate, inputs_.loop.unix_ms());
    };
    const auto& pools = inputs_.boards.pools;
    const auto left =
        pools ? pools->read([&](const pool::pool_picture& picture) { return left_of(picture.tables().rates); })
              : left_of(inputs_.risk.own().rates);
    least = std::min(least.value_or(left), left);
  }
  return least;
}

} // namespace cafnode::gateway
