#pragma once

#include "actors/pool/controller_context.hpp"
#include "actors/pool/offer_messages.hpp"
#include "actors/pool/tenancy.hpp"
#include "actors/session/login_check.hpp"

#include <list>
#include <set>

namespace cafnode::pool {

/// Has the exchange say which account each key belongs to, and writes that to the log: for keys in use by a live
/// session, for a new one by a login of its own.
class key_checker {
public:
  static constexpr std::size_t checks_max = 32;

  explicit key_checker(const controller_context& context)
      : controller_{context}, at_{context.keeper.at}, sessions_{context.keeper.sessions} {}

  /// Whoever waits is answered.
  ~key_checker();

  /// `done` is called once, perhaps at once; see login_request. A key that passes is known to the log by then.
  void ask(login_request wanted, on_answer done);
  void settle();
  void tick();

private:
  struct check {
    std::vector<pool_offer> left; // the last one is under way
    on_answer done;
    caf::actor process{};
    std::uint64_t proof = 0; // its place in the outbox
    base::time_point proven_by{};
    std::string unreached{};
  };

  void log_in(check& one);
  void judge(check& one, const session::login_outcome& outcome);
  [[nodiscard]] bool is_over(check& one);

  const controller_context& controller_;
  const keeper_context& at_;
  const tenancy& sessions_;
  std::list<check> checks_;
  std::set<std::uint64_t> unreadable_; // the identities of keys that may not read their account's ID
  base::time_point ask_due_{};
  base::duration ask_pause_{};
};

} // namespace cafnode::pool
