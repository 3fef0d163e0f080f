#include "actors/session/session_context.hpp"

#include "actors/orders/account_positions.hpp"

namespace cafnode::session {

session_context::session_context(session_config settings, session_outside world, std::int64_t birth_ms)
    : config{std::move(settings)},
      outside{std::move(world)},
      orders{open_orders(config, outside.records, birth_ms)},
      positions{outside.tenure ? outside.tenure->positions.get() : join_account(config, *orders)},
      made_ms{birth_ms},
      spending{outside.budget},
      pulse{{config.heartbeat.interval, config.heartbeat.silence_limit}},
      answers{config.heartbeat} {
  outside.record->set_orders(orders);
  outside.record->set_account(config.account, outside.budget);
}

void session_context::move_to_account(const std::string& account, std::shared_ptr<rate_budget> budget,
                                      base::time_point now) {
  positions->leave(*orders);
  config.account = account;
  positions = join_account(config, *orders);
  trades_seen = 0;
  awaits_positions = config.care.proof.needs_marker;
  outside.budget = std::move(budget);
  spending.use(outside.budget, now);
  outside.record->set_account(account, outside.budget);
}

venues::live_settings session_context::take_settings() {
  auto now = outside.settings();
  now.config.account = config.account; // its login has the last word
  config = std::move(now.config);
  const auto before = outside.record->counters.settings.exchange(now.version, std::memory_order_relaxed);
  if (std::exchange(has_taken_settings, true) && before != now.version) {
    refusals.accepted(); // what the exchange refused may be what was changed
    inherits_refusal = false;
  }
  pulse.use({config.heartbeat.interval, config.heartbeat.silence_limit});
  answers.use(config.heartbeat);
  return std::move(now.machine);
}

notice session_context::make_notice(fact::any what, base::moment at, std::string cause) const {
  return {std::move(what), config.exchange, config.path, at, std::move(cause)};
}

void session_context::notify(fact::any what, base::moment at, std::string cause) const {
  outside.notices->publish(make_notice(std::move(what), at, std::move(cause)));
}

std::shared_ptr<orders::kept_ledger> session_context::open_orders(const session_config& config,
                                                                  std::shared_ptr<orders::order_records> records,
                                                                  std::int64_t birth_ms) {
  if (!records)
    records = std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  return records->open(
      config.ledger.empty() ? config.path : config.ledger,
      {config.name, config.system, config.labels.bytes_max, std::string{config.labels.signs}, birth_ms});
}

orders::account_positions* session_context::join_account(const session_config& config, orders::kept_ledger& ledger) {
  if (config.account.empty())
    return nullptr;
  auto& account = ledger.records().account(config.account);
  account.join(ledger);
  return &account;
}

} // namespace cafnode::session
