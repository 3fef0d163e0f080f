#include "chaos/stage/pool_crowd.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <thread>

namespace cafnode::chaos {

namespace {

base::result<boost::json::value, call_failure> request(const json_caller& node, const pool_order& order, user_act act,
                                                       std::string_view instrument) {
  const std::string target = "/api/v1/orders?timeout_ms=3000";
  if (act == user_act::cancel)
    return node.call("DELETE", fmt::format("{}&connection={}&id={}", target, order.target, order.id));
  if (act == user_act::edit)
    return node.call(
        "PATCH", target,
        boost::json::serialize(boost::json::object{{"id", order.id}, {"price", order.edited_price.to_string()}}));
  return node.call("POST", target,
                   boost::json::serialize(boost::json::object{{"connection", order.target},
                                                              {"id", order.id},
                                                              {"instrument", instrument},
                                                              {"side", order.buys ? "buy" : "sell"},
                                                              {"amount", order.amount.to_string()},
                                                              {"price", order.price.to_string()},
                                                              {"post_only", order.is_post_only}}));
}

last_word heard_in(const base::result<boost::json::value, call_failure>& answer) {
  if (answer)
    return text_in(answer.value(), "outcome") == "done" ? last_word::done : last_word::promised;
  const auto& [status, text, may_be_done] = answer.fault();
  return status == 422                                    ? last_word::refused
         : status == 404                                  ? last_word::no_such
         : status == 409 || (status == 0 && !may_be_done) ? last_word::unavailable
                                                          : last_word::unknown;
}

} // namespace

pool_crowd::pool_crowd(std::vector<api_address> nodes, conf::pool_config rules, std::uint64_t seed,
                       std::function<std::int64_t()> clock_us, pool_naming names)
    : nodes_{std::move(nodes)},
      names_{std::move(names)},
      rules_{std::move(rules)},
      clock_us_{std::move(clock_us)},
      users_{seed, false, names_.market} {}

std::size_t pool_crowd::waiting() {
  asking_.remove_if([](auto& each) {
    return each.wait_for(std::chrono::seconds{0}) == std::future_status::ready && (each.get(), true);
  });
  return asking_.size();
}

void pool_crowd::ask(const user_operation& wanted) {
  if (waiting() >= users_max)
    return;
  const std::lock_guard guard{mutex_};
  for (const auto& each : users_.calls_for(wanted))
    asking_.push_back(std::async(std::launch::async, [this, each] { call(each); }));
}

void pool_crowd::call(pool_call what) {
  std::unique_lock guard{mutex_};
  auto order = users_.orders()[what.order];
  guard.unlock();
  order.id.insert(0, names_.id_prefix);
  order.target.replace(0, pool_name.size(), names_.pool);
  const auto via = what.via % nodes_.size();
  const auto answer =
      request(json_caller{nodes_[via], std::chrono::milliseconds{3'500}}, order, what.act, names_.market.instrument);
  guard.lock();
  const auto next = users_.hear(what, heard_in(answer),
                                fmt::format("{}{}", nodes_.size() > 1 ? fmt::format("via node-{}: ", via + 1) : "",
                                            answer ? text_in(answer.value(), "text") : answer.fault().text),
                                clock_us_());
  guard.unlock();
  if (!next) {
    unanswered_ += !answer && answer.fault().status == 0 ? 1 : 0;
    return;
  }
  std::this_thread::sleep_for(std::chrono::milliseconds{50});
  call(*next);
}

pool_testimony pool_crowd::told_by_users() {
  asking_.clear();
  return {rules_, users_.orders(), {}, clock_us_() - log_second};
}

} // namespace cafnode::chaos
