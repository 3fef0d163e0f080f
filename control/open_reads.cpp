#include "control/open_reads.hpp"

#include "control/access.hpp"

#include <mutex>
#include <utility>

namespace cafnode::control {

namespace {

constexpr std::uint16_t close_policy_violation = 1008;

} // namespace

/// Stands between a route and its client, whichever way the route answers. So it lives as long as the read does.
/// Routes begin streams and WebSockets at once, on the control thread. They send and write from any thread.
class open_reads::watched_read final : public net::http_reply,
                                       public net::http_stream,
                                       public net::ws_session_handler,
                                       public std::enable_shared_from_this<watched_read> {
public:
  watched_read(std::shared_ptr<net::http_reply> reply, std::function<bool()> has_right)
      : has_right_{std::move(has_right)}, reply_{std::move(reply)} {}

  void review() {
    if (has_right_())
      return;
    send(to_response(unknown_token(scope::read)));
    finish();
    if (const auto session = session_.lock())
      session->close(close_policy_violation, "the login has ended");
  }

  void send(net::http_response response) override {
    if (const auto reply = take_reply())
      reply->send(std::move(response));
  }

  std::shared_ptr<net::http_stream> stream(int status, std::string content_type) override {
    if (const auto reply = take_reply()) {
      const std::lock_guard guard{mutex_};
      stream_ = reply->stream(status, std::move(content_type));
    }
    return shared_from_this();
  }

  void upgrade(net::ws_upgrade how) override {
    handler_ = std::exchange(how.handler, shared_from_this());
    if (const auto reply = take_reply())
      reply->upgrade(std::move(how));
  }

  bool write(std::string_view text) override {
    const std::lock_guard guard{mutex_};
    return stream_ && stream_->write(text);
  }

  void finish() override {
    const std::lock_guard guard{mutex_};
    if (const auto ended = std::exchange(stream_, nullptr))
      ended->finish();
  }

  void on_open(const std::shared_ptr<net::ws_session>& session) override {
    session_ = session;
    review(); // the right may have ended during the handshake
    handler_->on_open(session);
  }

  void on_message(std::string_view text) override { handler_->on_message(text); }

  void on_drained() override { handler_->on_drained(); }

  void on_closed() override { handler_->on_closed(); }

private:
  /// Null if the request has its answer.
  std::shared_ptr<net::http_reply> take_reply() {
    const std::lock_guard guard{mutex_};
    return std::exchange(reply_, nullptr);
  }

  std::function<bool()> has_right_;
  std::mutex mutex_; // of `reply_` and `stream_`
  std::shared_ptr<net::http_reply> reply_;
  std::shared_ptr<net::http_stream> stream_;
  std::shared_ptr<net::ws_session_handler> handler_;
  std::weak_ptr<net::ws_session> session_;
};

std::shared_ptr<net::http_reply> open_reads::watch(std::shared_ptr<net::http_reply> reply,
                                                   std::function<bool()> has_right) {
  std::erase_if(reads_, [](const auto& each) { return each.expired(); });
  auto read = std::make_shared<watched_read>(std::move(reply), std::move(has_right));
  reads_.push_back(read);
  return read;
}

void open_reads::review() {
  for (const auto& each : reads_)
    if (const auto read = each.lock())
      read->review();
}

} // namespace cafnode::control
