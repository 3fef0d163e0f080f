#include "gateway/market/read_queue.hpp"

namespace cafnode::gateway {

namespace {

read_result refusal_of_read(const exchange_connection* connection, const std::string& trouble) {
  const bool is_live = connection != nullptr && connection->is_live();
  if (is_live && connection->is_metered())
    return {venues::refusal_reason::over_budget,
            "the request budget of the proxy " + connection->way()->proxy_id() + " is spent for now"};
  if (is_live || (connection == nullptr && trouble.empty()))
    return {venues::refusal_reason::over_budget, "the account's credits are kept for its orders now"};
  return {venues::refusal_reason::not_live,
          "this node does not reach the exchange" + (trouble.empty() ? "" : ": " + trouble)};
}

} // namespace

read_answers read_queue::send(exchange_connection* connection, const std::string& trouble, base::time_point now) {
  read_answers refused;
  for (; !waiting_.empty(); waiting_.pop_front()) {
    auto& [wanted, done, asked] = waiting_.front();
    if (connection != nullptr && connection->send_read(wanted, done))
      continue;
    if (now - asked < wait_max)
      break;
    refused.emplace_back(std::move(done), refusal_of_read(connection, trouble));
  }
  return refused;
}

} // namespace cafnode::gateway
