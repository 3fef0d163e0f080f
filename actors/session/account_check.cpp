#include "actors/session/account_check.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/order_owner.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

namespace cafnode::session {

namespace {

constexpr std::chrono::milliseconds held_look_every{20}; // another connection of the key may have the answer
constexpr std::chrono::seconds live_look_every{1};

} // namespace

void account_check::look() {
  const auto& own = context_.outside.own_account;
  if (!own.accounts || CAFNODE_MUTANT(account_as_written))
    return;
  if (login_.key.empty())
    login_ = {own.exchange, own.written, key_at(site_of(*own.exchange), client_id_of(*context_.orders))};
  const auto account = own.accounts->names().name_of(login_.key);
  const auto before = context_.config.account;
  if (account && !join(*account)) {
    holds_orders_ = true;
    timer_ = client_.after({}, [this, before, found = *account] {
      calls_.refuse(fmt::format("its key is of the account {}, and it has orders or positions in {}: put a key of {} "
                                "back, or give the new key a connection of its own",
                                found, before, before));
    });
    return;
  }
  const bool is_open = !account && !own.accounts->is_unreadable(login_);
  const bool held = std::exchange(holds_orders_, is_open && !own.accounts->take_on_trust(login_));
  if (is_open) {
    timer_ = client_.after(holds_orders_ ? base::duration{held_look_every} : live_look_every, [this] { look(); });
    if (holds_orders_ || context_.was_live)
      own.accounts->ask_in_turn(login_, client_.now().steady, [this] { return ask(); });
  } else if (held) {
    timer_ = client_.after({}, calls_.go_on);
  }
}

bool account_check::ask() {
  const auto& accounts = context_.outside.own_account.accounts;
  return calls_.ask({venue_of(*login_.exchange).account, [this, accounts](const std::string& id) {
                       accounts->learn(login_, id);
                       if (id.empty() && holds_orders_)
                         context_.notify(
                             fact::upkeep_failed{{}}, client_.now(),
                             fmt::format("its key may not read the account's ID, so it is taken to be of {}",
                                         context_.config.account));
                       timer_ = client_.after({}, [this] { look(); }); // not from inside the machine
                     }});
}

bool account_check::join(const std::string& account) {
  auto& accounts = *context_.outside.own_account.accounts;
  auto& ledger = *context_.orders;
  const bool is_bound = !accounts.account_of_ledger(ledger.name()).empty();
  const bool moves = account != context_.config.account;
  if (moves && is_bound &&
      (!ledger.book().live().empty() || ledger.records().positions().has_position(ledger.connection())))
    return false;
  if (moves)
    context_.move_to_account(account, accounts.budget_of(account, *login_.exchange), client_.now().steady);
  accounts.bind_ledger(ledger.name(), account); // last, so that a crash before it repeats the move
  return true;
}

} // namespace cafnode::session
