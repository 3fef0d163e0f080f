#include "actors/pool/session_host.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/session/messages.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/tell.hpp"
#include "supervisors/management.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds supervisor_patience{60};

/// Fills are told by the log, on every node.
class session_ear final : public session::notice_sink {
public:
  session_ear(std::shared_ptr<session::notice_sink> next, std::function<void()> changed)
      : next_{std::move(next)}, changed_{std::move(changed)} {}

  void publish(session::notice happened) override {
    const auto* phases = std::get_if<session::fact::phase_changed>(&happened.what);
    if (phases != nullptr && (phases->from == session::phase::live || phases->to == session::phase::live))
      changed_();
    if (!std::holds_alternative<session::fact::fill_seen>(happened.what))
      next_->publish(std::move(happened));
  }

private:
  std::shared_ptr<session::notice_sink> next_;
  std::function<void()> changed_;
};

void close_records(session::board& board) {
  for (const auto& each : board.all())
    if (each->view().path.starts_with(sessions_path))
      board.close(each->name());
}

auto restart_rules_of(const conf::exchange_config& exchange) {
  const auto& backoff = exchange.connect.backoff;
  return std::tuple{exchange.restart.intensity, exchange.restart.period, backoff.first, backoff.cap,
                    backoff.jitter_percent};
}

} // namespace

session_host::session_host(keeper_context& context, std::function<void()> changed)
    : at_{context}, supervisor_{cluster::find_here(context.self.system(), sessions_path)} {
  auto inputs = at_.inputs.depot;
  close_records(*inputs.board);
  inputs.notices =
      std::make_shared<session_ear>(inputs.notices, [post = at_.post, changed = std::move(changed)] { post(changed); });
  inputs.seed = at_.run;
  depot_ = std::make_shared<session::depot>(std::move(inputs));
}

session_host::~session_host() {
  if (!at_.self.is_fenced()) // else they may be those of its successor by now
    close_records(*at_.inputs.depot.board);
}

std::shared_ptr<session::connection_record> session_host::start(const std::string& name,
                                                                session::wanted_connection wanted) {
  const auto exchange = wanted.exchange;
  if (wanted_.find(exchange->name) == nullptr)
    wanted_.exchanges.push_back({exchange->name, std::string{sessions_path}, exchange, {}});
  wanted.name = name;
  wanted.path = std::string{sessions_path} + "/" + name;
  std::ranges::find(wanted_.exchanges, exchange->name, &session::wanted_exchange::name)
      ->connections.push_back(std::move(wanted));
  depot_->want(wanted_, 1);
  show_instruments();
  process::ask(
      at_.self, supervisor_, supervisor_patience,
      supervision::start_child{depot_->exchange_plan(exchange->name)->children.back()},
      [this](const supervision::management_report& done) {
        if (done.code != supervision::answer_code::started)
          at_.self.stop(
              process::make_reason(process::reason_code::start_failed, "a session did not start: " + done.text));
      },
      [this](const caf::error& why) { at_.self.stop(why); });
  return at_.inputs.depot.board->find(name);
}

void session_host::stop(const std::string& name, std::function<void()> stopped) {
  process::ask(
      at_.self, supervisor_, supervisor_patience, supervision::terminate_child{name},
      [this, name, stopped = std::move(stopped)](const supervision::management_report&) {
        forget(name);
        stopped();
        at_.needs_review = true;
        at_.post({});
      },
      [this](const caf::error& why) { at_.self.stop(why); });
}

void session_host::forget(const std::string& name) {
  process::ask(
      at_.self, supervisor_, supervisor_patience, supervision::delete_child{name},
      [](const supervision::management_report&) {}, [this](const caf::error& why) { at_.self.stop(why); });
  for (auto& each : wanted_.exchanges)
    std::erase_if(each.connections, [&name](const auto& wanted) { return wanted.name == name; });
  std::erase_if(wanted_.exchanges, [](const auto& each) { return each.connections.empty(); });
  depot_->want(wanted_, 1);
  depot_->forget_unwanted();
  show_instruments();
}

void session_host::change(const std::string& name, const session::wanted_connection& wanted) {
  for (auto& exchange : wanted_.exchanges)
    for (auto& each : exchange.connections)
      if (each.name == name) {
        changed_[name] |= restart_rules_of(*each.exchange) != restart_rules_of(*wanted.exchange);
        each.exchange = wanted.exchange;
        each.entry = wanted.entry;
      }
}

void session_host::tell_changes() {
  if (changed_.empty())
    return;
  depot_->want(wanted_, 1);
  for (const auto& [name, restarts_differ] : std::exchange(changed_, {})) {
    const auto record = at_.inputs.depot.board->find(name);
    if (const auto client = record ? record->client() : caf::actor{})
      process::tell(at_.self, client, session::settings_changed{});
    if (restarts_differ)
      change_restarts(name);
  }
}

/// A supervisor that does not run, or ends meanwhile, has the new rules at its next start.
void session_host::change_restarts(const std::string& name) {
  auto plan = depot_->connection_plan(name);
  if (const auto supervisor = plan ? cluster::find_here(at_.self.system(), plan->path) : caf::actor{})
    process::ask(
        at_.self, supervisor, supervisor_patience,
        supervision::change_specs{std::move(plan->flags), std::move(plan->children), false},
        [](const supervision::management_report&) {}, [](const caf::error&) {});
}

void session_host::show_instruments() {
  const auto books = depot_->instruments();
  at_.picture.instruments = {books.begin(), books.end()};
}

std::shared_ptr<const orders::instrument_table> session_host::instruments(const std::string& exchange) const {
  const auto* book = row_of(at_.picture.instruments, exchange);
  return book != nullptr ? (*book)->table() : nullptr;
}

} // namespace cafnode::pool
