#include "chaos/world/memory_http.hpp"

#include "chaos/proxies/proxy_network.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/net/http_pool.hpp"
#include "runtime/net/proxy_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

sim::http_call call_of(const net::http_question& question) {
  sim::http_call call;
  call.method = question.method;
  call.aim_at(question.target);
  call.headers = {{"host", "localhost"}};
  for (const auto& [name, value] : question.headers)
    call.headers.emplace_back(base::to_lower(name), value);
  call.body = question.body;
  return call;
}

} // namespace

struct memory_http::request {
  net::http_ask_options options;
  net::http_question question;
  std::function<void(net::http_outcome)> done; // empty: it was called, or the request was dropped
  std::weak_ptr<line> on{};
  bool is_sent = false;
  bool is_over = false;

  [[nodiscard]] std::string proxy() const { return options.where.proxy ? options.where.proxy->name : ""; }
};

/// One kept connection. Its client may be on the stack, so it is only marked when it ends, and destroyed later.
class memory_http::line final : private sim::client_events {
public:
  line(memory_http& owner, sim::memory_link ways, std::string proxy, std::shared_ptr<void> place, dial_record* record)
      : owner_{owner},
        client_{std::move(ways), {}, *this},
        proxy_{std::move(proxy)},
        place_{std::move(place)},
        record_{record} {}

  [[nodiscard]] bool is_closed() const noexcept { return is_closed_; }

  [[nodiscard]] bool is_idle() const noexcept { return !is_closed_ && !current_; }

  [[nodiscard]] bool takes(const request& wanted) const { return is_idle() && proxy_ == wanted.proxy(); }

  [[nodiscard]] const sim::memory_link& ways() const noexcept { return client_.ways(); }

  void carry(std::shared_ptr<request> wanted) {
    current_ = std::move(wanted);
    current_->is_sent = true;
    client_.call(call_of(current_->question));
  }

  void cut() { client_.cut(); }

  void close() {
    current_.reset();
    client_.cut();
  }

private:
  void on_answer(int status, std::string_view body) override {
    const auto wanted = std::exchange(current_, {});
    if (!wanted)
      return;
    owner_.later(net::http_pool_limits{}.idle_max, [self = wanted->on, answers = ++answers_](memory_http&) {
      if (const auto kept = self.lock(); kept && kept->is_idle() && kept->answers_ == answers)
        kept->close();
    });
    wanted->on.reset();
    if (body.size() > wanted->options.answer_bytes_max)
      return owner_.fail(wanted, net::http_fault::broken, "the answer is too long");
    owner_.finish(wanted, net::http_reply_read{status, std::string{body}, std::chrono::seconds{client_.retry_after_s()},
                                               client_.headers()});
  }

  void on_open() override {}

  void on_text(std::string_view) override {}

  void on_binary() override {}

  void on_end(int, std::string_view) override {
    is_closed_ = true;
    if (record_ != nullptr)
      owner_.weather_.proxies->note_closed(*record_);
    owner_.later({}, [](memory_http& owner) {
      std::erase_if(owner.lines_, [](const auto& each) { return each->is_closed(); });
    });
    const auto wanted = std::exchange(current_, {});
    if (wanted && answers_ > 0 && wanted->question.method == "GET")
      owner_.later({}, [wanted](memory_http& owner) { owner.start(wanted, false); });
    else if (wanted)
      owner_.fail(wanted, net::http_fault::broken, "the connection has ended");
  }

  memory_http& owner_;
  sim::memory_client client_;
  std::string proxy_;
  std::shared_ptr<void> place_; // in the budget of its address
  dial_record* record_;         // null: the world has no proxies
  std::shared_ptr<request> current_;
  std::size_t answers_ = 0;
  bool is_closed_ = false;
};

class memory_http::handle final : public net::http_ask {
public:
  explicit handle(std::shared_ptr<request> wanted) : wanted_{std::move(wanted)} {}

  handle(const handle&) = delete;
  handle& operator=(const handle&) = delete;

  ~handle() override {
    wanted_->is_over = true;
    wanted_->done = nullptr;
    wanted_->options = {};
    if (const auto busy = wanted_->on.lock())
      busy->close();
  }

private:
  std::shared_ptr<request> wanted_;
};

memory_http::memory_http(sim::virtual_exchange& exchange, sim::agenda& time, const link_weather& weather,
                         dial_origin origin)
    : exchange_{exchange}, time_{time}, weather_{weather}, origin_{std::move(origin)} {}

std::unique_ptr<net::http_ask> memory_http::ask(net::http_ask_options options, net::http_question question,
                                                std::function<void(net::http_outcome)> done) {
  auto wanted = std::make_shared<request>(request{std::move(options), std::move(question), std::move(done)});
  later({}, [wanted](memory_http& self) { self.start(wanted, true); });
  later(wanted->options.where.deadline, [weak = std::weak_ptr{wanted}](memory_http& self) {
    if (const auto late = weak.lock())
      self.fail(late, net::http_fault::timed_out, "the exchange did not answer in time");
  });
  return std::make_unique<handle>(std::move(wanted));
}

void memory_http::close_idle() {
  for (const auto& each : lines_)
    if (each->is_idle())
      each->close();
}

void memory_http::cut() {
  for (const auto& each : lines_)
    each->cut();
}

std::function<void()> memory_http::hold() {
  std::vector<sim::memory_link> held;
  held.reserve(lines_.size());
  for (const auto& each : lines_)
    held.push_back(each->ways());
  const auto set = [held](bool is_still) {
    for (const auto& each : held) {
      each.up->hold(is_still);
      each.down->hold(is_still);
    }
  };
  set(true);
  return [set] { set(false); };
}

void memory_http::sever() {
  is_severed_ = true;
  for (const auto& each : std::exchange(lines_, {}))
    each->close();
}

void memory_http::later(base::duration wait, std::function<void(memory_http&)> what) {
  time_.at(time_.now().steady + wait, [weak = weak_from_this(), what = std::move(what)] {
    if (const auto self = weak.lock(); self && !self->is_severed_)
      what(*self);
  });
}

void memory_http::start(const std::shared_ptr<request>& wanted, bool may_reuse) {
  if (wanted->is_over)
    return;
  const auto kept = std::ranges::find_if(lines_, [&wanted](const auto& each) { return each->takes(*wanted); });
  const auto chosen = may_reuse && kept != lines_.end() ? *kept : dial(wanted);
  if (!chosen)
    return;
  wanted->on = chosen;
  if (wanted->options.may_write && !wanted->options.may_write())
    return fail(wanted, net::http_fault::broken, "it may no longer be sent");
  chosen->carry(wanted);
}

/// Null: the request has failed, or will at its deadline.
std::shared_ptr<memory_http::line> memory_http::dial(const std::shared_ptr<request>& wanted) {
  const auto refuse = [&](const char* why) {
    fail(wanted, net::http_fault::unreachable, why);
    return nullptr;
  };
  const auto proxy = wanted->proxy();
  auto place = wanted->options.reserve_socket ? wanted->options.reserve_socket() : nullptr;
  if (wanted->options.reserve_socket && !place)
    return refuse("its address has no socket left");
  if (weather_.refuses || (weather_.nameless && proxy.empty()))
    return refuse("the exchange cannot be reached");
  if (weather_.hangs)
    return nullptr;
  auto* record = weather_.proxies != nullptr ? &weather_.proxies->begin_dial({origin_.node, {}}, proxy) : nullptr;
  if (record != nullptr)
    record->requests_us.clear(); // HTTP has a window of its own at the exchange
  auto& exchange = weather_.exchange_at(wanted->options.where.port, exchange_);
  auto ways = record == nullptr || proxy.empty() ? exchange.accept(std::string{direct_address}).link
                                                 : weather_.proxies->connect(*record);
  if (ways)
    return lines_.emplace_back(std::make_shared<line>(*this, std::move(*ways), proxy, std::move(place), record));
  weather_.proxies->note_closed(*record);
  return refuse("the proxy refused the connection");
}

void memory_http::finish(const std::shared_ptr<request>& wanted, net::http_outcome outcome) {
  if (std::exchange(wanted->is_over, true))
    return;
  if (weather_.on_http)
    weather_.on_http(fmt::format("{}  http {} {}: {}", origin_.node, origin_.connection, wanted->question.target,
                                 outcome
                                     ? fmt::format("{}, {} bytes", outcome.value().status, outcome.value().body.size())
                                     : outcome.fault().detail));
  later({}, [wanted, outcome = std::move(outcome)](memory_http&) {
    if (const auto done = std::exchange(wanted->done, nullptr))
      done(outcome);
  });
}

void memory_http::fail(const std::shared_ptr<request>& wanted, net::http_fault fault, std::string detail) {
  if (const auto busy = std::exchange(wanted->on, {}).lock())
    busy->close();
  finish(wanted, base::failure{net::http_failure{fault, std::move(detail), wanted->is_sent}});
}

} // namespace cafnode::chaos
