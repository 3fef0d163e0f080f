#include "clients/cpp/request_tries.hpp"

#include <algorithm>
#include <array>

namespace cafnode::strategy {

bool is_inconclusive(const error& why) {
  constexpr std::array<std::string_view, 9> reasons{"not_master",      "not_live",    "lease_ended",
                                                    "expired",         "over_budget", "too_many_requests",
                                                    "config_changing", "not_durable", "order_in_doubt"};
  return why.kind == error_kind::unknown ||
         (why.kind == error_kind::refused && std::ranges::count(reasons, why.reason) != 0);
}

bool request_tries::take(error why) {
  constexpr std::string_view placed_before = "this order was placed before"; // a node's answer to a repetition
  const bool is_unknown = why.kind == error_kind::unknown;
  if (is_unknown && may_be_done_ && !id_.empty() && why.text.find(placed_before) != std::string::npos)
    why.text = "the order " + id_ +
               " has no outcome yet, and may be live: wait for its event, or repeat the request with that id";
  may_be_done_ |= is_unknown;
  is_answered_ = !is_inconclusive(why) || (!may_be_done_ && why.reason != "not_master");
  last_ = std::move(why);
  return !is_answered_ && (is_unknown || last_->reason != "lease_ended");
}

void request_tries::supersede() {
  last_ = {error_kind::refused, "superseded", "a later request for this order has taken its place"};
}

error request_tries::result(const std::optional<error>& of_client) const {
  if (is_answered_)
    return *last_;
  if (!may_be_done_)
    return of_client ? *of_client : last_.value_or(error{error_kind::refused, "not_live", "no node can be reached"});
  auto text = last_->text;
  if (last_->kind == error_kind::refused) {
    for (const std::string_view unsent : {"nothing was sent", "this request has sent nothing"})
      if (const auto at = text.find(unsent); at != std::string::npos)
        text.replace(at, unsent.size(), "it was not sent again");
    text.insert(0, "a try has had no outcome, and may be carried out; then: ");
  }
  return {error_kind::unknown, last_->reason, text, "maybe"};
}

} // namespace cafnode::strategy
