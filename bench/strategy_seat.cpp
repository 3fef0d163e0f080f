#include "bench/strategy_seat.hpp"

#include "bench/contest.hpp"
#include "clients/cpp/client.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <fmt/format.h>

namespace cafnode::bench {

namespace {

constexpr auto traded_instrument = "BTC-PERPETUAL";
constexpr std::chrono::seconds seat_patience{30};

double microseconds_between(base::time_point from, base::time_point to) {
  return std::chrono::duration<double, std::micro>{to - from}.count();
}

template<class Value>
const Value& value_or_fail(const strategy::outcome<Value>& result) {
  if (!result)
    require(false, "a strategy's call fails: " + result.fault().message());
  return result.value();
}

/// An event loop that also serves the exchange.
class serving_loop {
public:
  explicit serving_loop(gateway_exchange& served) : exchange{served} { serve(); }

  ~serving_loop() { requests_.release(); }

  /// `run_until` throws what the task throws.
  void start(strategy::task<void> task) {
    ++tasks_;
    boost::asio::co_spawn(io, std::move(task), [this](const std::exception_ptr& thrown) {
      --tasks_;
      failure_ = failure_ ? failure_ : thrown;
    });
  }

  void run(strategy::task<void> task) {
    const auto before = tasks_;
    start(std::move(task));
    run_until("a strategy's call returns", [&] { return tasks_ == before; });
  }

  void run_until(std::string_view what, const std::function<bool()>& holds) {
    for (const auto until = base::clock::now() + seat_patience; !failure_ && !holds();)
      if (io.run_one_until(until) == 0)
        require(false, fmt::format("it never came true that {}", what));
    if (failure_)
      std::rethrow_exception(failure_);
  }

  void rest(std::chrono::microseconds lasts) {
    exchange.keep_marks_fresh();
    is_resting_ = true;
    timer_.expires_after(lasts);
    timer_.async_wait([this](const boost::system::error_code&) { is_resting_ = false; });
    run_until("a rest ends", [this] { return !is_resting_; });
  }

  /// Whatever they throw.
  void finish_tasks() {
    for (const auto until = base::clock::now() + seat_patience; tasks_ > 0 && io.run_one_until(until) > 0;) {
    }
  }

  gateway_exchange& exchange;
  boost::asio::io_context io{1};

private:
  void serve() {
    requests_.async_wait(boost::asio::posix::descriptor_base::wait_read, [this](const boost::system::error_code&) {
      exchange.serve();
      serve();
    });
  }

  boost::asio::posix::stream_descriptor requests_{io, exchange.descriptor()};
  boost::asio::steady_timer timer_{io};
  bool is_resting_ = false;
  std::size_t tasks_ = 0;
  std::exception_ptr failure_;
};

class client_seat final : public strategy_seat {
public:
  /// Its orders must reach the exchange over `owner_path`. Its tickers are sent there too.
  client_seat(serving_loop& loop, const strategy::client_options& options, std::string owner_path, bool is_relayed)
      : loop_{loop},
        client_{loop.io.get_executor(), options},
        key_{options.key},
        owner_path_{std::move(owner_path)},
        is_relayed_{is_relayed} {}

  void begin() {
    loop_.run(connect());
    loop_.start(follow_events());
    // A node subscribes to the mark price when the first order needs it.
    for (const auto until = base::clock::now() + seat_patience; !is_relayed_ && refusal_.reason != "limit_collar";) {
      require(base::clock::now() < until, "the key's collar refuses no order: " + refusal_.message());
      loop_.rest(std::chrono::milliseconds{20});
      loop_.run(place_outside_collar());
    }
  }

  void end() { loop_.start(client_.close()); }

  double place_us() override {
    loop_.run(place(strategy::time_in_force::immediate_or_cancel));
    return microseconds_between(placed_at_, arrival());
  }

  double tick_to_trade_us() override {
    if (!has_ticker_) {
      loop_.run(subscribe());
      loop_.run_until("a strategy gets a ticker", [this] { return has_ticker_; });
    }
    const auto amount = 100'000 + 10 * orders_; // which no other ticker has
    signal_ = strategy::number::whole(amount);
    const auto at_ms = gateway_exchange::now_ms();
    auto& feed = loop_.exchange.wire(owner_path_, is_relayed_ ? "orders" : "ticker");
    feed.queue(is_relayed_ ? gateway_exchange::gateway_ticker(at_ms, amount) : gateway_exchange::ticker(at_ms, amount));
    const auto began = base::clock::now();
    feed.flush();
    loop_.run_until("a strategy trades at a ticker", [this] { return !signal_; });
    return microseconds_between(began, arrival());
  }

  void place_resting() override {
    loop_.run(place(strategy::time_in_force::good_til_cancelled));
    arrival();
  }

  double fill_us() override {
    auto& owner = loop_.exchange.wire(owner_path_, "orders");
    const auto trade_id = loop_.exchange.fill_order(owner);
    fill_.reset();
    const auto began = base::clock::now();
    owner.flush();
    loop_.run_until("a strategy gets its fill", [this] { return fill_.has_value(); });
    require(fill_->trade_id == trade_id && fill_->id == order_id(), "a strategy got another fill than its order's");
    return microseconds_between(began, filled_at_);
  }

  std::vector<double> edit_for(std::chrono::milliseconds lasts) override {
    const auto before = loop_.exchange.edits();
    editing_ = client_.orders().size();
    for (const auto& [id, order] : client_.orders())
      loop_.start(keep_editing(id, *order.price, base::clock::now() + lasts));
    loop_.run_until("all edits are answered", [this] { return editing_ == 0; });
    require(loop_.exchange.edits() - before == edits_us_.size(), "the exchange has not made each answered edit once");
    return std::exchange(edits_us_, {});
  }

  [[nodiscard]] std::string last_order() const override { return fmt::format("{}@{}", order_id(), key_); }

private:
  [[nodiscard]] std::string order_id() const { return fmt::format("o{}", orders_); }

  [[nodiscard]] std::int64_t order_price() const { return gateway_exchange::mark_price - orders_ % 1'000; }

  /// When the exchange read the latest order.
  base::time_point arrival() {
    const auto arrived = loop_.exchange.take_arrivals();
    require(arrived.size() == 1 && arrived.front().price == std::to_string(order_price()),
            "the exchange has not got just the order that was placed");
    require(arrived.front().path == owner_path_, "an order was sent by another node than its owner");
    return arrived.front().at;
  }

  strategy::task<void> connect() {
    const auto connected = co_await client_.connect();
    value_or_fail(connected);
  }

  strategy::task<void> subscribe() {
    const auto subscribed = co_await client_.subscribe({strategy::market_channel::ticker, traded_instrument});
    value_or_fail(subscribed);
    has_ticker_ = has_ticker_ || is_relayed_; // a relay has no last ticker to begin with
  }

  strategy::task<void> place_outside_collar() {
    const auto placed =
        co_await client_.place({traded_instrument, strategy::order_side::buy, strategy::number::whole(10),
                                strategy::number::whole(gateway_exchange::mark_price / 2)});
    require(!placed, "the key's limits are not checked");
    refusal_ = placed.fault();
  }

  strategy::task<void> place(strategy::time_in_force tif) {
    const auto side = ++orders_ % 2 == 0 ? strategy::order_side::buy : strategy::order_side::sell; // fills cancel out
    strategy::new_order wanted{traded_instrument, side, strategy::number::whole(10),
                               strategy::number::whole(order_price())};
    wanted.id = order_id();
    wanted.is_new = true;
    wanted.tif = tif;
    placed_at_ = base::clock::now();
    const auto placed = co_await client_.place(std::move(wanted));
    const auto& order = value_or_fail(placed);
    const bool rests = tif == strategy::time_in_force::good_til_cancelled;
    require(order.id == order_id() &&
                order.status == (rests ? strategy::order_status::open : strategy::order_status::cancelled),
            "a strategy's answer is not the exchange's");
  }

  strategy::task<void> keep_editing(std::string id, strategy::number price, base::time_point until) {
    const auto low = strategy::number::whole(gateway_exchange::mark_price - 1'000);
    const auto high = strategy::number::whole(gateway_exchange::mark_price - 999);
    for (auto began = base::clock::now(); began < until; began = base::clock::now()) {
      price = price == low ? high : low;
      const auto edited = co_await client_.edit(id, price);
      require(value_or_fail(edited).price == price, "an edit is answered with another price");
      edits_us_.push_back(microseconds_between(began, base::clock::now()));
      loop_.exchange.keep_marks_fresh();
    }
    --editing_;
  }

  strategy::task<void> follow_events() {
    for (;;) {
      const auto next = co_await client_.next_event();
      if (const auto* fill = std::get_if<strategy::fill>(&value_or_fail(next))) {
        filled_at_ = base::clock::now();
        fill_ = *fill;
      } else if (const auto* ticker = std::get_if<strategy::ticker>(&next.value())) {
        has_ticker_ = true;
        if (signal_ && ticker->bid_amount == signal_) {
          co_await place(strategy::time_in_force::immediate_or_cancel);
          signal_.reset();
        }
      }
    }
  }

  serving_loop& loop_;
  strategy::client client_;
  std::string key_;
  std::string owner_path_;
  bool is_relayed_;
  bool has_ticker_ = false;
  std::int64_t orders_ = 0;
  strategy::error refusal_;
  std::optional<strategy::number> signal_; // the bid's amount at which the strategy trades
  std::optional<strategy::fill> fill_;
  base::time_point placed_at_;
  base::time_point filled_at_;
  std::size_t editing_ = 0;
  std::vector<double> edits_us_;
};

} // namespace

struct strategy_loop::machinery {
  explicit machinery(gateway_fixture& of) : fixture{of}, loop{of.exchange()} {}

  strategy_seat& add(strategy::client_options options, const std::string& owner_path, bool is_relayed) {
    options.lease = std::chrono::minutes{10};
    options.ca_file = fixture.tls().files.authority;
    seats.emplace_back(loop, options, owner_path, is_relayed).begin();
    return seats.back();
  }

  gateway_fixture& fixture;
  serving_loop loop;
  std::list<client_seat> seats;
};

strategy_loop::strategy_loop(gateway_fixture& fixture) : machinery_{std::make_unique<machinery>(fixture)} {}

/// A client must outlive its tasks, and closing it ends them.
strategy_loop::~strategy_loop() {
  for (auto& each : machinery_->seats)
    each.end();
  machinery_->loop.finish_tasks();
}

strategy_seat& strategy_loop::seat_at(const gateway_nodes& nodes, std::size_t place, bool is_early) {
  auto& fixture = machinery_->fixture;
  const auto key = fmt::format("seat-{}", machinery_->seats.size());
  return machinery_->add({.nodes = {fixture.tls().url(nodes.port(place), "/v1")},
                          .key = key,
                          .secret = fixture.make_key(nodes, key),
                          .early = is_early},
                         nodes.path(0), false);
}

strategy_seat& strategy_loop::seat_at(passer relay) {
  const auto& fixture = machinery_->fixture;
  const auto path = fixture.path(relay, "orders");
  return machinery_->add(
      {.nodes = {fixture.tls().url(fixture.relay_port(relay), path)}, .key = "none", .secret = "none"}, path, true);
}

void strategy_loop::rest(std::chrono::microseconds lasts) {
  machinery_->loop.rest(lasts);
}

} // namespace cafnode::bench
