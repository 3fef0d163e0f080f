#include "actors/session/account_check.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/ledger_pools.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/order_owner.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

namespace cafnode::session {

namespace {

constexpr std::chrono::milliseconds held_look_every{20}; // another connection of the key may have the answer
constexpr std::chrono::seconds live_look_every{1};

bool is_checked(const session_context& context) {
  return context.outside.own_account.accounts && !CAFNODE_MUTANT(account_as_written);
}

} // namespace

void account_check::note_login() {
  const auto& own = context_.outside.own_account;
  if (!login_.key.empty())
    return;
  login_ = {own.exchange, own.written, key_at(site_of(*own.exchange), client_id_of(*context_.orders))};
  stake_ = account_at_stake();
}

/// A change of the configuration can give the connection's name a new ledger, and keys would follow that name.
std::string account_check::account_at_stake() const {
  const auto& accounts = *context_.outside.own_account.accounts;
  const auto& own = *context_.orders;
  const auto& records = context_.orders->records();
  const std::string connection{own.connection()};
  const auto& pools = records.positions().by_pool();
  const auto apart = pools.lower_bound(connection + "#");
  const bool has_others =
      records.ledgers_of(connection).size() > 1 || (apart != pools.end() && apart->first.starts_with(connection + "#"));
  if (auto bound = accounts.account_of_ledger(own.name());
      !bound.empty() && records.positions().has_position(connection))
    return bound;
  for (const auto* ledger : records.ledgers_of(connection)) // an order without an outcome may be a position
    if (auto bound = accounts.account_of_ledger(ledger->name()); !bound.empty() && !ledger->book().live().empty())
      return bound;
  for (const auto& ledger : has_others ? records.ledger_names() : std::vector<std::string>{})
    if (orders::connection_of_ledger(ledger) == connection &&
        records.positions().has_position(orders::pool_of_ledger(records, ledger)))
      if (auto bound = accounts.account_of_ledger(ledger); !bound.empty())
        return bound;
  return {};
}

bool account_check::holds_exits() {
  const auto& accounts = context_.outside.own_account.accounts;
  if (!is_checked(context_))
    return false;
  note_login();
  return !stake_.empty() && accounts->names().name_of(login_.key) != stake_;
}

void account_check::refuse(const std::string& found) {
  holds_orders_ = true;
  timer_ = client_.after({}, [this, found] {
    context_.outside.own_account.accounts->ask_again(login_);
    calls_.refuse(fmt::format("its key {}, and it has orders or positions in {}: use a key that shows that account, or "
                              "give this key a connection of another name",
                              found, stake_));
  });
}

void account_check::look() {
  const auto& own = context_.outside.own_account;
  if (!is_checked(context_))
    return;
  const bool is_doubted = holds_exits();
  const auto account = own.accounts->names().name_of(login_.key);
  if (is_doubted && (account || own.accounts->is_unreadable(login_)))
    return refuse(account ? "is of the account " + *account : "may not read its account's ID");
  if (account)
    join(*account);
  const bool is_open = !account && !own.accounts->is_unreadable(login_);
  const bool held = std::exchange(holds_orders_, is_open && (is_doubted || !own.accounts->take_on_trust(login_)));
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
                       if (id.empty() && holds_orders_ && stake_.empty())
                         context_.notify(
                             fact::upkeep_failed{{}}, client_.now(),
                             fmt::format("its key may not read the account's ID, so it is taken to be of {}",
                                         context_.config.account));
                       timer_ = client_.after({}, [this] { look(); }); // not from inside the machine
                     }});
}

void account_check::join(const std::string& account) {
  auto& accounts = *context_.outside.own_account.accounts;
  if (account != context_.config.account) {
    context_.notify(fact::upkeep_failed{{}}, client_.now(),
                    fmt::format("its key is not of {}, but of the account that is shown as {}; an account keeps the "
                                "first name that it gets",
                                context_.config.account, account));
    context_.move_to_account(account, accounts.budget_of(account, *login_.exchange), client_.now().steady);
  }
  accounts.bind_ledger(context_.orders->name(), account); // last, so that a crash before it repeats the move
}

} // namespace cafnode::session
