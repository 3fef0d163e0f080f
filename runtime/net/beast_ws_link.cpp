#include "runtime/base/invariant.hpp"
#include "runtime/net/endpoint_text.hpp"
#include "runtime/net/http_question.hpp"
#include "runtime/net/link_core.hpp"
#include "runtime/net/link_fault.hpp"
#include "runtime/net/tls_source.hpp"

#include <boost/asio/post.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::net {

namespace asio = boost::asio;
using steady = std::chrono::steady_clock;

namespace {

constexpr std::chrono::seconds close_limit{2};
constexpr std::chrono::seconds broken_limit{1}; // for what the peer had sent before the connection broke
constexpr char only_padding[frame_padding] = {};
constexpr std::string_view no_frame{only_padding, 0};

/// The query of a path may hold a secret, such as a listen key, and a server may quote it, whole or cut short.
void hide_query(std::string& text, std::string_view path) {
  constexpr std::size_t secret_min = 8;
  for (auto at = path.find('=', path.find('?')); at != std::string_view::npos; at = path.find('=', at + 1)) {
    const auto value = path.substr(at + 1, path.find('&', at) - at - 1);
    if (value.size() < secret_min)
      continue;
    const auto head = value.substr(0, secret_min);
    for (auto found = text.find(head); found != std::string::npos; found = text.find(head, found + 1)) {
      const auto quoted = std::string_view{text}.substr(found);
      text.replace(found, static_cast<std::size_t>(std::ranges::mismatch(value, quoted).in1 - value.begin()), "...");
    }
  }
}

} // namespace

link_core::link_core(asio::io_context& io, dial_options options, link_limits limits, ws_link_handler& handler)
    : io_{io}, options_{std::move(options)}, limits_{limits}, handler_{&handler}, frame_{no_frame} {}

void link_core::open() {
  CAFNODE_INVARIANT(phase_ == phase::idle, "a link was opened twice");
  phase_ = phase::dialing;
  // A path may come from an exchange's answer.
  if (!is_one_word(options_.path) || !is_one_word(options_.host))
    return finish(
        {close_cause::protocol_error, 0, {}, "not dialed: its path or host holds a space or a control character"});
  if (options_.tls_from) {
    const auto fresh = options_.tls_from->current();
    if (!fresh)
      return finish({close_cause::tls_failed, 0, {}, fresh.fault(), 0, {}, true});
    options_.tls = fresh.value();
  }
  dialer_ = dialer::start(io_, options_,
                          [self = shared_from_this()](dialer::outcome dialed) { self->on_dialed(std::move(dialed)); });
}

void link_core::proven() {
  if (trial_)
    trial_->proven();
}

void link_core::acquit() {
  if (trial_)
    trial_->acquit();
}

void link_core::on_dialed(dialer::outcome dialed) {
  dialer_ = nullptr;
  if (!dialed)
    return finish(dialed.fault());
  phase_ = phase::upgrading;
  auto made = std::move(dialed).value();
  trial_ = std::move(made.trial);
  place_ = std::move(made.place);
  allowed_ = made.allowed;
  ws_.emplace(basic_link_stream<stream_socket>{std::move(made.stream.socket()), made.stream.take_tls()},
              ws_role::client, limits_);
  arm(made.deadline);
  answer_ = std::make_unique<upgrade_head>();
  upgrade_asked_at_ = steady::now();
  ws_->request_upgrade(shared_from_this(), host_field(options_.host, options_.port, options_.tls != nullptr),
                       options_.path, *answer_);
}

void link_core::on_answer() {
  if (declined())
    return;
  place_ = {};
  upgrade_date_ms_ = answer_->date_ms();
  answer_ = nullptr;
  timer_ = nullptr;
  upgrade_time_ = std::chrono::ceil<std::chrono::microseconds>(steady::now() - upgrade_asked_at_);
  phase_ = phase::open;
  if (handler_ != nullptr)
    handler_->on_link_open();
}

/// Whether the server's answer was no, as far as it has come; the link is finished then.
bool link_core::declined() {
  const auto* answer = answer_.get();
  const bool refused = answer != nullptr && answer->where() == upgrade_head::state::refused;
  if (!refused && (answer == nullptr || answer->where() != upgrade_head::state::broken))
    return false;
  const auto who = fmt::format("{}, path {},", where(), options_.path.substr(0, options_.path.find('?')));
  close_info info;
  info.cause = refused ? close_cause::upgrade_refused : close_cause::protocol_error;
  info.code = refused ? answer->status() : std::uint16_t{0};
  info.detail = refused ? fmt::format("{} refused the WebSocket upgrade: {}", who, answer->words())
                        : fmt::format("{} broke the protocol, during the WebSocket upgrade: {}", who, answer->words());
  info.http_status = answer->status();
  if (options_.proxy) // it is meant for the address that we came from, not for the one that we dialed
    info.retry_after = answer->retry_after();
  else if (answer->retry_after() >
           answer->retry_after().zero()) // it asks for itself, not for its name's other addresses
    info.retry_after = std::chrono::ceil<std::chrono::milliseconds>(trial_->rests(answer->retry_after()));
  finish(std::move(info));
  return true;
}

void link_core::read_next() {
  if (phase_ != phase::open && phase_ != phase::broken)
    return;
  CAFNODE_INVARIANT(!reading_, "a link was asked for a message while it waits for one");
  reading_ = true;
  frame_ = no_frame;
  ws_->read_next();
}

void link_core::read_backlog() {
  if (phase_ == phase::open && reading_)
    ws_->read_backlog();
}

/// Text or binary: what is in it is for the reader to judge.
void link_core::on_message(std::string_view message, bool /*is_text*/) {
  reading_ = false;
  frame_ = message;
  if (handler_ != nullptr)
    handler_->on_link_frame();
}

void link_core::on_ping() {
  if (reading_ && handler_ != nullptr)
    handler_->on_link_ping();
}

void link_core::on_ended(const ws_ending& how) {
  if (phase_ == phase::upgrading) {
    answer_->ended(std::chrono::system_clock::now());
    if (!declined())
      finish(judge(how, "during the WebSocket upgrade"));
  } else if (phase_ == phase::closing) {
    std::string detail = "closed by us";
    if (how.error || how.is_violation)
      detail += "; the peer did not close in turn: " + (how.error ? how.error.message() : how.words);
    finish({close_cause::by_us, 0, {}, std::move(detail)});
  } else {
    const bool silent = phase_ == phase::broken && how.error && !is_tls_fault(how.error, ws_->tls());
    finish(silent ? judge_break() : judge(how, "while a message was awaited"));
  }
}

bool link_core::send(std::string_view text, std::uint64_t mark) {
  if (phase_ != phase::open)
    return false;
  if (ws_->send(text, mark))
    return true;
  finish(judge_full(text.size()));
  return false;
}

close_info link_core::judge_full(std::size_t more) const {
  return {close_cause::queue_full,
          0,
          {},
          fmt::format("{} does not read: {} bytes wait, {} more do not fit into {}", where(), queued_bytes(), more,
                      limits_.queue_bytes_max)};
}

bool link_core::may_write(std::uint64_t mark) {
  return handler_ != nullptr && handler_->may_write(mark);
}

/// The link then ends with what the peer said before, if that was why.
void link_core::on_write_failed() {
  if (phase_ != phase::open)
    return;
  phase_ = phase::broken;
  arm(steady::now() + broken_limit);
}

close_info link_core::judge_break() const {
  return judge_link_error(ws_->write_error(), where(), "while a message was sent", ws_->tls());
}

void link_core::close(std::uint16_t code, std::string_view reason) {
  if (phase_ == phase::idle || phase_ == phase::closing || phase_ == phase::closed)
    return;
  if (phase_ == phase::broken)
    return finish(judge_break());
  if (phase_ != phase::open)
    return finish({close_cause::by_us, 0, {}, "closed by us before the link was open"});
  phase_ = phase::closing;
  arm(steady::now() + close_limit);
  ws_->close(code, reason);
}

void link_core::arm(time_point at) {
  timer_ = std::make_unique<steady_timer>(io_.get_executor(), at);
  timer_->async_wait([self = shared_from_this()](const error_code& error) {
    if (!error && self->timer_ && self->timer_->expiry() <= steady::now())
      self->on_timer();
  });
}

void link_core::on_timer() {
  if (phase_ == phase::closing)
    return finish({close_cause::by_us, 0, {}, "closed by us; the peer did not answer within two seconds"});
  if (phase_ == phase::broken)
    return finish(judge_break());
  if (phase_ != phase::upgrading)
    return;
  std::string so_far;
  if (auto* answer = answer_.get(); answer != nullptr && answer->where() == upgrade_head::state::reading) {
    answer->ended(std::chrono::system_clock::now());
    if (answer->where() == upgrade_head::state::broken) // only slow, as far as is known
      so_far = ": " + answer->words();
  }
  if (!so_far.empty() || !declined())
    finish({close_cause::timed_out,
            0,
            {},
            fmt::format("no link to {} within {} ms; it ended in the WebSocket upgrade{}", where(), allowed_.count(),
                        so_far)});
}

void link_core::drop() {
  phase_ = phase::closed;
  if (dialer_)
    std::exchange(dialer_, nullptr)->cancel();
  timer_ = nullptr;
  place_ = {};
  trial_ = nullptr; // unproven, it counts against the address
  if (ws_)
    discards_unsent_ ? ws_->drop(true) : ws_->drop_in_order();
}

void link_core::finish(close_info info) {
  if (phase_ == phase::closed)
    return;
  drop();
  hide_query(info.detail, options_.path);
  hide_query(info.reason, options_.path);
  asio::post(io_.get_executor(), [self = shared_from_this(), info = std::move(info)] {
    if (auto* handler = std::exchange(self->handler_, nullptr))
      handler->on_link_closed(info);
  });
}

void link_core::abandon() {
  handler_ = nullptr;
  drop();
}

std::string link_core::where() const {
  return trial_ ? target_text(options_, trial_->at()) : target_text(options_);
}

close_info link_core::judge(const ws_ending& how, const std::string& doing) const {
  if (how.error)
    return judge_link_error(how.error, where(), doing, ws_->tls());
  if (!how.is_violation)
    return {close_cause::by_peer, how.code, how.words,
            fmt::format("{} closed the connection: {} {}", where(), how.code, how.words)};
  if (how.code == ws_too_big)
    return {close_cause::frame_too_big, 0, {}, fmt::format("{} sent {}, {}", where(), how.words, doing)};
  return {close_cause::protocol_error, 0, {}, fmt::format("{} broke the protocol, {}: {}", where(), doing, how.words)};
}

namespace {

/// What the owner holds: its end drops the connection, whatever is under way.
class dialed_link final : public ws_link {
public:
  explicit dialed_link(std::shared_ptr<link_core> core) : core_{std::move(core)} {}

  dialed_link(const dialed_link&) = delete;
  dialed_link& operator=(const dialed_link&) = delete;

  ~dialed_link() override { core_->abandon(); }

  void open() override { core_->open(); }

  void proven() override { core_->proven(); }

  void acquit() override { core_->acquit(); }

  void discard_unsent() override { core_->discard_unsent(); }

  void read_next() override { core_->read_next(); }

  void read_backlog() override { core_->read_backlog(); }

  [[nodiscard]] std::string_view frame() const noexcept override { return core_->frame(); }

  bool send(std::string_view text) override { return core_->send(text, 0); }

  bool send_marked(std::string_view text, std::uint64_t mark) override { return core_->send(text, mark); }

  void close(std::uint16_t code, std::string_view reason) override { core_->close(code, reason); }

  [[nodiscard]] std::string peer() const override { return core_->where(); }

  [[nodiscard]] std::size_t queued_bytes() const noexcept override { return core_->queued_bytes(); }

  [[nodiscard]] std::chrono::microseconds upgrade_time() const noexcept override { return core_->upgrade_time(); }

  [[nodiscard]] std::int64_t upgrade_date_ms() const noexcept override { return core_->upgrade_date_ms(); }

  [[nodiscard]] std::uint64_t bytes_received() const noexcept override { return core_->bytes_received(); }

private:
  std::shared_ptr<link_core> core_;
};

} // namespace

std::unique_ptr<ws_link> make_ws_link(asio::io_context& io, dial_options options, link_limits limits,
                                      ws_link_handler& handler) {
  CAFNODE_INVARIANT(limits.frame_bytes_max > 0, "a link without a limit on its messages");
  return std::make_unique<dialed_link>(std::make_shared<link_core>(io, std::move(options), limits, handler));
}

} // namespace cafnode::net
