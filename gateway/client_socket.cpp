#include "gateway/client_socket.hpp"

#include "actors/orders/early_stream.hpp"
#include "gateway/rpc/json.hpp"

#include <fmt/format.h>

#include <vector>

namespace cafnode::gateway {

namespace {

constexpr std::size_t backlog_max = std::size_t{16} << 10U; // beyond it, changes wait in their feeds
constexpr std::size_t events_at_once = 64;

bool asks_to_reduce(std::span<const param> given) {
  params in{given};
  return in.flag("reduce_only").value_or(in.flag("protective").value_or(false) || in.take("pair_with") != nullptr);
}

} // namespace

class client_outlet final : public control::outlet {
public:
  client_outlet(std::weak_ptr<net::ws_session> session, backlog_table& backlogs)
      : session_{std::move(session)}, backlogs_{backlogs} {}

  [[nodiscard]] bool is_open() const override {
    const auto session = session_.lock();
    return session && session->is_open();
  }

  [[nodiscard]] bool has_room() const override {
    const auto session = session_.lock();
    const bool has_room = session && session->queued_bytes() < backlog_max;
    was_full_ = was_full_ || !has_room;
    return has_room;
  }

  /// Whether the hub has found no room since this was last asked.
  [[nodiscard]] bool take_was_full() noexcept { return std::exchange(was_full_, false); }

  void send(std::string message) override {
    if (const auto session = session_.lock())
      backlogs_.send(session, std::move(message));
  }

private:
  std::weak_ptr<net::ws_session> session_;
  backlog_table& backlogs_;
  mutable bool was_full_ = false;
};

namespace {

class function_feed final : public control::feed {
public:
  explicit function_feed(std::function<std::optional<std::string>()> next) : next_{std::move(next)} {}

  [[nodiscard]] std::optional<std::string> next() override { return next_(); }

private:
  std::function<std::optional<std::string>()> next_;
};

class topic_feed final : public control::feed {
public:
  topic_feed(std::shared_ptr<topic_reader> reader, std::function<std::optional<std::string>()> next)
      : reader_{std::move(reader)}, next_{std::move(next)} {}

  ~topic_feed() override {
    reader_->on_news([] {});
  }

  [[nodiscard]] std::optional<std::string> next() override { return next_(); }

  [[nodiscard]] bool is_asleep() const override { return !reader_->has_news(); }

  void ring_with(std::function<void()> ring) override { reader_->on_news(std::move(ring)); }

private:
  std::shared_ptr<topic_reader> reader_;
  std::function<std::optional<std::string>()> next_;
};

/// Sleeps once it has had nothing, until the orders change.
class order_feed final : public control::feed {
public:
  order_feed(gateway_context& context, std::function<std::optional<std::string>()> next)
      : context_{context}, next_{std::move(next)} {}

  [[nodiscard]] std::optional<std::string> next() override {
    auto message = next_();
    is_asleep_ = !message;
    return message;
  }

  [[nodiscard]] bool is_asleep() const override { return is_asleep_; }

  void ring_with(std::function<void()> ring) override {
    ring_ = std::make_shared<std::function<void()>>(std::move(ring));
    context_.order_followers.push_back(ring_);
  }

private:
  gateway_context& context_;
  std::function<std::optional<std::string>()> next_;
  std::shared_ptr<std::function<void()>> ring_;
  bool is_asleep_ = false;
};

/// One socket's place in the stream of orders.
class order_cursor {
public:
  order_cursor(orders::stream_scope scope, std::uint64_t stream, std::uint64_t after)
      : scope_{std::move(scope)}, stream_{stream}, after_{after} {}

  /// Null: there is none now. None: there is a gap.
  std::optional<orders::shared_event> next(const gateway_context& context) {
    if (const auto stream = fetched_.empty() ? context.stream() : nullptr) {
      const auto more = stream->id(scope_) == stream_ ? stream->after(scope_, after_, events_at_once) : std::nullopt;
      if (!more)
        return std::nullopt;
      fetched_.assign(more->rbegin(), more->rend());
      after_ += more->size();
    }
    if (fetched_.empty())
      return nullptr;
    auto event = std::move(fetched_.back());
    fetched_.pop_back();
    return event;
  }

private:
  orders::stream_scope scope_;
  std::uint64_t stream_;
  std::uint64_t after_;
  std::vector<orders::shared_event> fetched_; // the next one last
};

} // namespace

client_socket::client_socket(std::shared_ptr<gateway_context> context)
    : context_{std::move(context)},
      opened_{context_->loop.now()},
      requests_{anonymous_rate, opened_},
      faults_{fault_rate, opened_} {}

void client_socket::on_open(const std::shared_ptr<net::ws_session>& session) {
  session_ = session;
  outlet_ = std::make_shared<client_outlet>(session, context_->backlogs);
  client_ = context_->hub->add(outlet_);
  context_->sockets.push_back(weak_from_this());
  if (!context_->why_closed.empty()) // the gateway has ended during the handshake
    close(close_code::restart, context_->why_closed);
}

void client_socket::on_drained() {
  if (outlet_->take_was_full())
    context_->hub->wake();
}

void client_socket::on_closed() {
  context_->hub->remove(client_);
}

void client_socket::tick() {
  const auto rules = key_ ? context_->rules() : nullptr;
  const auto* current = rules ? rules->find_key(key_->name) : nullptr;
  if (key_ && (current == nullptr || current->secret.reveal() != key_->secret.reveal()))
    close(close_code::revoked, fmt::format("the key {} is revoked", key_->name));
}

void client_socket::send(std::string text) {
  if (const auto session = session_.lock())
    context_->backlogs.send(session, std::move(text));
}

bool client_socket::has_room() const {
  return outlet_->has_room();
}

void client_socket::close(close_code code, std::string reason) {
  if (is_open())
    was_sent_away_ = code == close_code::restart || code == close_code::elsewhere;
  if (const auto session = session_.lock())
    session->close(static_cast<std::uint16_t>(code), std::move(reason));
}

void client_socket::drop() {
  if (const auto session = session_.lock())
    session->drop();
}

bool client_socket::is_open() const {
  const auto session = session_.lock();
  return session && session->is_open();
}

bool client_socket::spend(std::int64_t cost) {
  if (requests_.take(cost, context_->loop.now()))
    return true;
  close(close_code::policy, "too many requests");
  return false;
}

void client_socket::count_fault() {
  if (!faults_.take(1, context_->loop.now()))
    close(close_code::policy, "too many malformed requests or failed logins");
}

std::shared_ptr<void> client_socket::open_request(std::span<const param> given) {
  const auto open = static_cast<std::size_t>(open_requests_.use_count());
  const bool is_reduce_only = open > open_requests_max && asks_to_reduce(given);
  return open > session::queue_cap(open_requests_max, is_reduce_only) ? nullptr : open_requests_;
}

void client_socket::log_in(const risk::strategy_key& key) {
  if (!key_)
    requests_ = {logged_in_rate, context_->loop.now()};
  key_ = key;
}

void client_socket::trust() {
  is_trusted_ = true;
  requests_ = {logged_in_rate, context_->loop.now()};
}

bool client_socket::make_place_for(const std::string& name) {
  if (is_trusted_ || subscriptions_.size() < subscriptions_max || subscriptions_.contains(name))
    return true;
  std::vector<std::string> dead;
  for (const auto& [each, weak] : readers_)
    if (const auto reader = weak.lock(); reader && reader->of().is_unknown() && !reader->has_news())
      dead.push_back(each);
  for (const auto& each : dead)
    unsubscribe(each);
  return !dead.empty();
}

bool client_socket::subscribe(const std::string& name, std::function<std::optional<std::string>()> next,
                              std::shared_ptr<topic_reader> reader) {
  if (!reader)
    return add_feed(name, std::make_unique<function_feed>(std::move(next)));
  if (!add_feed(name, std::make_unique<topic_feed>(reader, std::move(next))))
    return false;
  readers_[name] = reader;
  return true;
}

bool client_socket::add_feed(const std::string& name, std::unique_ptr<control::feed> from) {
  if (!make_place_for(name) || !context_->hub->subscribe(client_, name, std::move(from)))
    return false;
  subscriptions_.insert(name);
  return true;
}

bool client_socket::follow_orders(const std::string& name, std::uint64_t stream, std::uint64_t after,
                                  std::function<std::string(const orders::order_event&)> render, side_notices notices,
                                  bool with_early) {
  order_cursor cursor{scope_of(*key_), stream, after};
  std::optional<orders::early_stream::cursor> early;
  if (with_early)
    early.emplace(context_->risk->early(), key_->name);
  auto next = [self = weak_from_this(), context = context_.get(), cursor, early, numbered = orders::shared_event{},
               render = std::move(render)]() mutable -> std::optional<std::string> {
    for (;;) {
      // The numbered event is fetched first, so that its early counterpart cannot come after it.
      const auto fetched = numbered ? std::optional{numbered} : cursor.next(*context);
      if (const auto socket = fetched ? nullptr : self.lock())
        socket->close(close_code::elsewhere, "events of your orders are no longer kept: connect again for a snapshot");
      if (!fetched)
        return std::nullopt;
      numbered = *fetched;
      auto event = early ? early->next() : nullptr;
      if (!event)
        event = std::exchange(numbered, nullptr);
      if (!event)
        return std::nullopt;
      if (auto text = render(*event); !text.empty())
        return text;
    }
  };
  auto next_of_both = [next = std::move(next), notices = std::move(notices)]() mutable -> std::optional<std::string> {
    if (auto event = next(); event || !notices.peek)
      return event;
    auto notice = notices.peek();
    if (notice.empty())
      return std::nullopt;
    if (auto event = next()) // the notice may include it, or not
      return event;
    notices.pop();
    return notice;
  };
  return add_feed(name, std::make_unique<order_feed>(*context_, std::move(next_of_both)));
}

bool client_socket::unsubscribe(const std::string& name) {
  context_->hub->unsubscribe(client_, name);
  readers_.erase(name);
  return subscriptions_.erase(name) != 0;
}

} // namespace cafnode::gateway
