#include "actors/pool/key_checker.hpp"

#include "actors/pool/key_verdict.hpp"
#include "actors/pool/state/verdicts.hpp"
#include "actors/session/account_request.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/rate_budget.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds ask_pause_min{1};
constexpr std::chrono::minutes ask_pause_max{10};
constexpr std::chrono::seconds proof_within{5};

/// Another market of one account has other orders: no pool may change over to it as if by a new key.
std::string in_market(std::string account, std::string_view market) {
  return account.empty() || market.empty() ? std::move(account) : fmt::format("{} ({})", account, market);
}

} // namespace

key_checker::~key_checker() {
  for (auto& one : checks_) {
    if (one.process)
      process::ask_to_stop(one.process);
    if (one.done)
      one.done(answer_of(request_end::answered, "the pools of this node have stopped"));
  }
}

void key_checker::ask(login_request wanted, on_answer done) {
  if (checks_.size() >= checks_max)
    return done(answer_of(request_end::answered, "too many keys are being checked on this node"));
  auto& one = checks_.emplace_back(check{std::move(wanted.offers), std::move(done)});
  if (!one.left.empty())
    log_in(one);
}

/// A login is rare and cheap: it does not wait for a quota that this node may not have.
void key_checker::log_in(check& one) {
  const auto& offer = one.left.back();
  if (const auto* budget = row_of(at_.picture.budgets, offer.spec.account)) {
    const venues::credits cost{0, offer.spec.setup.other + offer.spec.query_credits, 0};
    (*budget)->force(cost, at_.now());
    (*budget)->answered(cost, at_.now());
  }
  one.process = session::start_login_check(
      at_.self.system(), at_.inputs.depot.seats(offer.spec.name + "-login", session::seat_use::no_orders), offer.each,
      offer.client_id,
      [this, &one, post = controller_.post,
       market = conf::market_of(*offer.each.exchange)](session::login_outcome outcome) {
        outcome.account = in_market(std::move(outcome.account), market);
        post([this, &one, outcome = std::move(outcome)] { judge(one, outcome); });
      },
      at_.inputs.depot.egress);
}

void key_checker::judge(check& one, const session::login_outcome& outcome) {
  const auto pool = one.left.back().spec;
  one.left.pop_back();
  auto refusal = why_key_is_refused(at_.picture.state, pool, outcome.account);
  if (outcome.is_refused || (!outcome.failure.empty() && !refusal.empty()))
    refusal = fmt::format("the login of {} has failed: {}", pool.name, outcome.failure);
  else if (!outcome.failure.empty())
    one.unreached = fmt::format("the login of {} could not be tried: {}", pool.name, outcome.failure);
  if (!refusal.empty())
    return std::exchange(one.done, nullptr)(answer_of(request_end::answered, std::move(refusal)));
  const auto* known = row_of(at_.tables().accounts, pool.identity);
  if (!outcome.account.empty() && (known == nullptr || *known != outcome.account) && at_.picture.has_caught_up)
    one.proof = controller_.keeper.write(command::key_proof{pool.identity, outcome.account});
  one.proven_by = at_.now() + proof_within;
  if (!one.left.empty())
    log_in(one);
}

bool key_checker::is_over(check& one) {
  if (!one.done)
    return true;
  const bool is_logged = at_.out.committed() >= one.proof;
  if (!one.left.empty() || (!is_logged && at_.now() < one.proven_by))
    return false;
  const auto done = std::exchange(one.done, nullptr);
  if (!is_logged)
    done(answer_of(request_end::answered, "the log has not taken the proof of the key: see `cafctl master show`"));
  else if (!one.unreached.empty())
    done(answer_of(request_end::unavailable, one.unreached));
  else
    done(as_done());
  return true;
}

void key_checker::settle() {
  std::erase_if(checks_, [this](check& one) { return is_over(one); });
}

/// The account of a key has to be known before that key is revoked, or its file replaced.
void key_checker::tick() {
  for (const auto& [name, session] : sessions_.all())
    judge_account(at_.picture.state, at_.offers, session.offer(), unreadable_.contains(session.offer().spec.identity),
                  *session.tenure());
  if (at_.now() < ask_due_ || !at_.has_lease())
    return;
  std::set<std::uint64_t> asked;
  for (const auto& [name, one] : sessions_.all()) {
    const auto identity = one.offer().spec.identity;
    const auto& query = session::venue_of(one.exchange()).account;
    if (at_.tables().accounts.contains(identity) || !at_.tables().connections.at(name).said.is_proven ||
        query.method.empty() || !at_.picture.has_caught_up || !asked.insert(identity).second)
      continue;
    const auto note = [this, identity, market = conf::market_of(one.exchange())](const std::string& account) {
      if (account.empty())
        unreadable_.insert(identity);
      else if (!at_.tables().accounts.contains(identity) && at_.picture.has_caught_up)
        controller_.keeper.write(command::key_proof{identity, in_market(account, market)});
    };
    process::tell_anonymous(one.record->client(),
                            session::account_request{query, [note, post = controller_.post](std::string account) {
                                                       post([note, account = std::move(account)] { note(account); });
                                                     }});
  }
  // A pool with a position takes a key from a changed file only once that is known to be of its account.
  for (const auto& offer : at_.offers)
    if (const auto* logged = row_of(at_.tables().pools, offer.spec.name);
        logged != nullptr && at_.picture.state.live_orders(offer.spec.name) == 0 &&
        !may_take_key(at_.picture.state, logged->spec, offer.spec.identity) && asked.insert(offer.spec.identity).second)
      ask({{offer}}, [](const auto&) {});
  ask_pause_ =
      asked.empty() ? base::duration{} : std::clamp<base::duration>(2 * ask_pause_, ask_pause_min, ask_pause_max);
  ask_due_ = at_.now() + ask_pause_;
}

} // namespace cafnode::pool
