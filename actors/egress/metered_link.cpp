#include "actors/egress/metered_link.hpp"

#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "runtime/base/secret.hpp"

#include <fmt/format.h>

#include <deque>
#include <optional>
#include <utility>

namespace cafnode::egress {

namespace {

class metered_link final : public net::ws_link, private net::ws_link_handler {
public:
  metered_link(metered_link_inputs inputs, net::ws_link_handler& handler)
      : in_{std::move(inputs)}, handler_{handler}, link_{in_.tools.make_link(in_.options, in_.limits, *this)} {}

  metered_link(const metered_link&) = delete;
  metered_link& operator=(const metered_link&) = delete;

  ~metered_link() override {
    link_.reset();
    return_socket(nullptr);
  }

  void open() override { dial(); }

  void proven() override { link_->proven(); }

  void acquit() override { link_->acquit(); }

  void read_next() override {
    if (is_open_ && !is_over_)
      link_->read_next();
  }

  void read_backlog() override {
    if (is_open_ && !is_over_)
      link_->read_backlog();
  }

  [[nodiscard]] std::string_view frame() const noexcept override { return link_->frame(); }

  bool send(std::string_view text) override { return send_marked(text, 0); }

  bool send_marked(std::string_view text, std::uint64_t mark) override {
    if (!is_charged_ && held_.empty())
      return link_->send_marked(text, mark);
    if (!is_open_ || is_over_ || is_closing_)
      return false;
    if (held_bytes_ + text.size() > in_.limits.queue_bytes_max) {
      end({net::close_cause::queue_full, 0, {}, fmt::format("too much waits for the budget of {}", proxy_name())});
      return false;
    }
    held_.push_back({base::secret{std::string{text}}, mark});
    held_bytes_ += text.size();
    if (held_.size() == 1)
      send_held();
    return true;
  }

  void close(std::uint16_t code, std::string_view reason) override {
    is_closing_ = true;
    drop_held();
    if (socket_)
      link_->close(code, reason);
    else
      end({net::close_cause::by_us, 0, {}, "closed by us before the link was open"});
  }

  [[nodiscard]] std::string peer() const override { return link_->peer(); }

  [[nodiscard]] std::size_t queued_bytes() const noexcept override { return held_bytes_ + link_->queued_bytes(); }

  [[nodiscard]] std::chrono::microseconds upgrade_time() const noexcept override { return link_->upgrade_time(); }

  [[nodiscard]] std::uint64_t bytes_received() const noexcept override { return link_->bytes_received(); }

private:
  struct held_message {
    base::secret text; // it may be a login
    std::uint64_t mark = 0;
  };

  [[nodiscard]] std::string proxy_name() const { return "the proxy " + in_.through->proxy_id(); }

  void later(base::duration wait, std::function<void()> what) {
    in_.tools.after(wait, [alive = std::weak_ptr{alive_}, what = std::move(what)] {
      if (!alive.expired())
        what();
    });
  }

  void dial() {
    if (is_over_)
      return;
    const auto grant = in_.owner->with(
        [this](egress_state& state, base::moment now) { return state.holds.open_socket(in_.hold, now.steady); });
    if (grant.wait == base::duration::zero()) {
      socket_ = grant.is_side;
      return link_->open();
    }
    waited_ += grant.wait;
    if (grant.is_hopeless || waited_ > std::max<base::duration>(in_.options.deadline, budget_wait_min))
      return end({net::close_cause::timed_out,
                  0,
                  {},
                  fmt::format("not dialed through {}: {}", proxy_name(), grant.hindrance),
                  0,
                  {},
                  true});
    later(grant.wait, [this] { dial(); });
  }

  void send_held() {
    while (!held_.empty()) {
      const auto wait = in_.owner->with(
          [this](egress_state& state, base::moment now) { return state.holds.take_request(in_.hold, now.steady); });
      if (wait > base::duration::zero())
        return later(wait, [this] { send_held(); });
      const auto next = std::move(held_.front());
      held_.pop_front();
      held_bytes_ -= next.text.reveal().size();
      if (next.mark == 0 || handler_.may_write(next.mark))
        link_->send_marked(next.text.reveal(), next.mark);
    }
  }

  void drop_held() {
    held_.clear();
    held_bytes_ = 0;
  }

  void return_socket(const net::close_info* how) {
    if (const auto is_side = std::exchange(socket_, std::nullopt))
      in_.owner->with([&](egress_state& state, base::moment now) {
        state.holds.close_socket(in_.hold, *is_side, is_open_, how, now);
        state.save_bans(now);
      });
  }

  /// Ends it from this side. The socket, if there is one, goes with this link.
  void end(net::close_info why) {
    drop_held();
    if (!std::exchange(is_over_, true))
      later({}, [this, why = std::move(why)] { handler_.on_link_closed(why); });
  }

  void on_link_open() override {
    is_open_ = true;
    in_.owner->with([this](egress_state& state, base::moment now) {
      state.holds.passed(in_.hold, link_->upgrade_time(), now.steady);
    });
    handler_.on_link_open();
  }

  void on_link_frame() override {
    is_charged_ = in_.counts_messages && !in_.logs_in;
    if (!is_over_)
      handler_.on_link_frame();
  }

  void on_link_ping() override {
    if (!is_over_)
      handler_.on_link_ping();
  }

  bool may_write(std::uint64_t mark) override { return handler_.may_write(mark); }

  void on_link_closed(const net::close_info& info) override {
    return_socket(&info);
    drop_held();
    if (!std::exchange(is_over_, true))
      handler_.on_link_closed(info);
  }

  static constexpr std::chrono::seconds budget_wait_min{5};

  metered_link_inputs in_;
  net::ws_link_handler& handler_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
  std::optional<bool> socket_; // whether it is a side socket; none: it counts in no budget
  base::duration waited_{};
  std::deque<held_message> held_;
  std::size_t held_bytes_ = 0;
  bool is_open_ = false;
  bool is_charged_ = in_.counts_messages;
  bool is_closing_ = false;
  bool is_over_ = false;
  std::unique_ptr<net::ws_link> link_;
};

} // namespace

std::unique_ptr<net::ws_link> make_metered_link(metered_link_inputs inputs, net::ws_link_handler& handler) {
  return std::make_unique<metered_link>(std::move(inputs), handler);
}

} // namespace cafnode::egress
