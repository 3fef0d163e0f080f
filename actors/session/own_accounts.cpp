#include "actors/session/own_accounts.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/rate_budget.hpp"
#include "actors/session/spent_note.hpp"

#include <algorithm>

namespace cafnode::session {

namespace {

constexpr const char* accounts_note = "accounts";
constexpr std::chrono::milliseconds question_pause_min{500};
constexpr std::chrono::seconds question_pause_max{30};

} // namespace

own_accounts::own_accounts(std::shared_ptr<orders::order_records> records, const base::clock_source& clock)
    : records_{std::move(records)}, clock_{&clock}, names_{records_ ? records_->note(accounts_note) : std::string{}} {}

std::string own_accounts::account_of_ledger(const std::string& ledger) const {
  return records_ ? records_->note("account of " + ledger) : std::string{};
}

void own_accounts::bind_ledger(const std::string& ledger, const std::string& account) {
  if (records_ && account_of_ledger(ledger) != account)
    records_->write_note("account of " + ledger, account);
}

own_accounts::open_question& own_accounts::question_of(const account_login& login) {
  return questions_.try_emplace(login.key, site_of(*login.exchange)).first->second;
}

void own_accounts::expect(const account_login& login) {
  if (!names_.name_of(login.key))
    question_of(login);
}

bool own_accounts::take_on_trust(const account_login& login) {
  auto& question = question_of(login);
  const auto is_other_key = [&](const auto& asked) {
    return asked.first != login.key && asked.second.site.is_same_as(question.site);
  };
  if (!names_.can_confuse(question.site, login.written) && std::ranges::none_of(questions_, is_other_key))
    question.trusted_name = login.written;
  return question.trusted_name == login.written;
}

void own_accounts::ask_in_turn(const account_login& login, base::time_point now, const std::function<bool()>& ask) {
  auto& question = question_of(login);
  if (now < question.due || !ask())
    return;
  question.pause = std::clamp<base::duration>(2 * question.pause, question_pause_min, question_pause_max);
  question.due = now + question.pause;
}

void own_accounts::learn(const account_login& login, const std::string& id) {
  if (id.empty()) {
    question_of(login).is_refused = true;
    return;
  }
  questions_.erase(login.key);
  const bool is_taken = std::ranges::any_of(questions_, [&login](const auto& asked) {
    return asked.second.trusted_name == login.written && !asked.second.is_refused;
  });
  names_.learn(login.key, site_of(*login.exchange), id, is_taken ? login.written + "-" + id : login.written);
  if (records_)
    records_->write_note(accounts_note, names_.text());
}

bool own_accounts::is_unreadable(const account_login& login) const {
  const auto question = questions_.find(login.key);
  return question != questions_.end() && question->second.is_refused;
}

void own_accounts::ask_again(const account_login& login) {
  if (const auto question = questions_.find(login.key); question != questions_.end())
    question->second.is_refused = false;
}

std::shared_ptr<rate_budget> own_accounts::budget_of(const std::string& account,
                                                     const conf::exchange_config& exchange) {
  if (auto known = budgets_[account].lock())
    return known;
  const auto now = clock_->now();
  auto made = std::make_shared<rate_budget>(rate_limits_of(exchange), now.steady);
  if (records_)
    made->go_on(
        read_spent(records_->note("spent " + account), now),
        [records = records_, clock = clock_, name = "spent " + account](const refills& left) {
          records->write_note(name, written(left, clock->now()));
        },
        now.steady);
  budgets_[account] = made;
  return made;
}

void own_accounts::use_limits_of(const conf::exchange_config& exchange) {
  std::erase_if(budgets_, [](const auto& named) { return named.second.expired(); });
  const auto limits = rate_limits_of(exchange);
  for (const auto& [account, budget] : budgets_)
    if (const auto kept = account.starts_with(exchange.name + "/") ? budget.lock() : nullptr)
      kept->use(limits, clock_->now().steady);
}

} // namespace cafnode::session
