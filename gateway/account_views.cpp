#include "gateway/account_views.hpp"

#include "actors/risk/account_board.hpp"
#include "control/accounts/account_json.hpp"

namespace cafnode::gateway {

std::shared_ptr<const account_views::written> account_views::of(const risk::strategy_key& key,
                                                                const std::string& currency, base::time_point after,
                                                                base::time_point now) {
  if (const auto found = latest_.find(key.name); found != latest_.end()) {
    const auto& known = found->second;
    if (known->currency == currency && known->at > after)
      return known;
    if (now < known->at + pause_min)
      return nullptr;
  }
  std::erase_if(latest_, [now](const auto& each) { return each.second->at + pushed_every < now; });
  const auto view = board_.accounts().view({key.may_trade ? key.name : std::string{}, key.pools, currency});
  control::json_writer out;
  control::write_accounts(out.open_object(), view);
  return latest_[key.name] =
             std::make_shared<written>(written{currency, now, std::move(out.close_object()).take(), view.is_loading});
}

} // namespace cafnode::gateway
