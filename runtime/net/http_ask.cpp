#include "runtime/net/http_ask.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/net/dialer.hpp"
#include "runtime/net/endpoint_text.hpp"
#include "runtime/net/http_interim.hpp"
#include "runtime/net/idle_connections.hpp"
#include "runtime/net/retry_after.hpp"
#include "runtime/net/tls_source.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace cafnode::net {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using steady = std::chrono::steady_clock;

namespace {

using http_response_message = http::response<http::string_body>;

std::string_view field_of(const http_response_message& answer, http::field name) {
  const auto value = answer[name];
  return {value.data(), value.size()};
}

http_reply_read reply_of(http_response_message& answer) {
  http_reply_read read{static_cast<int>(answer.result_int()), std::move(answer.body()), {}};
  if (const auto wait = field_of(answer, http::field::retry_after); !wait.empty())
    read.retry_after = read_retry_after(wait, field_of(answer, http::field::date), std::chrono::system_clock::now());
  for (auto at = answer.begin(); at != answer.end() && read.headers.size() < reply_headers_max; ++at)
    read.headers.emplace_back(base::to_lower(std::string{at->name_string()}), std::string{at->value()});
  return read;
}

/// The state behind an http_ask. Its asynchronous steps keep it alive, so that a request can be dropped at any stage.
class asking : public std::enable_shared_from_this<asking> {
public:
  using on_done = std::function<void(http_outcome)>;

  /// Without `idle` the connection is the request's own.
  asking(asio::io_context& io, std::shared_ptr<idle_connections> idle, http_ask_options options,
         const http_question& question, on_done done)
      : io_{io},
        idle_{std::move(idle)},
        options_{std::move(options)},
        where_{target_text(options_.where)},
        forged_{is_forged(question) || !is_one_word(options_.where.host)},
        text_{request_text(question,
                           host_field(options_.where.host, options_.where.port,
                                      options_.where.tls != nullptr || options_.where.tls_from != nullptr),
                           idle_ != nullptr)},
        method_{question.method},
        done_{std::move(done)},
        timer_{io.get_executor()},
        buffer_{answer_head_bytes_max + options_.answer_bytes_max} {}

  void start() {
    if (forged_)
      return fail_later({http_fault::broken, "not asked: the request holds a space or a control character"});
    if (options_.where.tls_from) {
      const auto fresh = options_.where.tls_from->current();
      if (!fresh)
        return fail_later({http_fault::broken, fresh.fault()});
      options_.where.tls = fresh.value();
    }
    timer_.expires_after(options_.where.deadline);
    timer_.async_wait([self = shared_from_this()](const error_code& error) {
      if (!error)
        self->on_timer();
    });
    socket_ = idle_ ? idle_->take(options_.where) : nullptr;
    if (socket_)
      write();
    else
      dial();
  }

  /// The owner has gone.
  void abandon() {
    done_ = nullptr;
    acquit();
    drop();
  }

private:
  void dial() {
    reservation_ = options_.reserve_socket ? options_.reserve_socket() : nullptr;
    if (options_.reserve_socket && !reservation_)
      return fail_later({http_fault::unreachable, "the outgoing address has no room for another socket", sent_});
    dialer_ = dialer::start(io_, options_.where, [self = shared_from_this()](dialer::outcome dialed) {
      self->on_dialed(std::move(dialed));
    });
  }

  void on_dialed(dialer::outcome dialed) {
    dialer_ = nullptr;
    if (!dialed) {
      const bool late = dialed.fault().cause == close_cause::timed_out;
      return fail(late ? http_fault::timed_out : http_fault::unreachable, dialed.fault().detail);
    }
    auto made = std::move(dialed).value();
    trial_ = std::move(made.trial);
    socket_ = std::make_shared<http_socket>(http_socket{std::move(made.stream), options_.where,
                                                        target_text(options_.where, trial_->at()),
                                                        std::move(reservation_), steady_timer{io_.get_executor()}});
    write();
  }

  void write() {
    where_ = socket_->peer;
    if (options_.may_write && !options_.may_write()) {
      acquit();
      return fail_later(
          {http_fault::broken,
           sent_ ? "not asked again: nothing may be written any more" : "not asked: nothing may be written any more",
           sent_});
    }
    sent_ = true;
    asio::async_write(socket_->stream, asio::buffer(text_),
                      [self = shared_from_this()](const error_code& error, std::size_t) { self->on_written(error); });
  }

  void on_written(const error_code& error) {
    if (!done_)
      return;
    if (!error)
      read_answer();
    else if (!repeat())
      fail(http_fault::broken, fmt::format("asking {} failed: {}", where_, error.message()));
  }

  /// No byte of an answer came. A server may have closed a kept connection just as the request left.
  bool repeat() {
    if (socket_->uses == 0 || method_ != "GET")
      return false;
    std::exchange(socket_, nullptr)->close();
    dial();
    return true;
  }

  void read_answer() {
    constexpr std::size_t read_bytes = 16384; // Beast reads as much as its buffer has room for
    buffer_.reserve(std::min(read_bytes, buffer_.max_size()));
    parser_.emplace();
    parser_->header_limit(answer_head_bytes_max);
    parser_->body_limit(options_.answer_bytes_max);
    parser_->skip(method_ == "HEAD");
    http::async_read(socket_->stream, buffer_, *parser_,
                     [self = shared_from_this()](const error_code& failed, std::size_t) { self->on_read(failed); });
  }

  void on_read(const error_code& error) {
    if (!done_)
      return;
    if (error == http::error::body_limit || error == http::error::buffer_overflow) {
      acquit();
      return fail(http_fault::broken,
                  fmt::format("the answer of {} is longer than {} bytes", where_, options_.answer_bytes_max));
    }
    if (error && !parser_->got_some() && interim_answers_ == 0 && repeat())
      return;
    if (error)
      return fail(http_fault::broken, fmt::format("reading the answer of {} failed: {}", where_, error.message()));
    if (is_interim_status(parser_->get().result_int())) {
      if (++interim_answers_ <= interim_answers_max)
        return read_answer();
      return fail(http_fault::broken, fmt::format("{} sent more than {} interim answers", where_, interim_answers_max));
    }
    if (trial_)
      trial_->proven();
    acquit(); // its end is as it should be
    if (idle_ && parser_->keep_alive() && !parser_->upgrade() && buffer_.size() == 0)
      idle_->keep(std::exchange(socket_, nullptr), field_of(parser_->get(), http::field::keep_alive));
    finish(reply_of(parser_->get()));
  }

  void acquit() {
    if (trial_)
      trial_->acquit();
  }

  void on_timer() {
    if (!done_)
      return;
    if (idle_) // what has silenced one connection has most likely silenced the others
      idle_->close_all();
    if (dialer_ && options_.where.proxy)
      return fail(http_fault::timed_out, dialer_->overdue().detail);
    const auto* doing = dialer_ ? "was not reached" : "did not answer";
    fail(http_fault::timed_out, fmt::format("{} {} within {} ms", where_, doing, options_.where.deadline.count()));
  }

  void fail_later(http_failure failure) {
    asio::post(io_.get_executor(), [self = shared_from_this(), failure = std::move(failure)]() mutable {
      if (self->done_)
        self->finish(base::failure{std::move(failure)});
    });
  }

  void fail(http_fault fault, std::string detail) {
    finish(base::failure{http_failure{fault, std::move(detail), sent_}});
  }

  void finish(http_outcome outcome) {
    const auto done = std::exchange(done_, nullptr);
    drop();
    done(std::move(outcome));
  }

  void drop() {
    timer_.cancel();
    if (dialer_)
      std::exchange(dialer_, nullptr)->cancel();
    trial_ = nullptr;
    reservation_ = nullptr;
    if (socket_)
      socket_->close();
  }

  asio::io_context& io_;
  std::shared_ptr<idle_connections> idle_;
  http_ask_options options_;
  std::string where_;
  bool forged_;
  std::string text_;
  std::string method_;
  on_done done_; // none once it was called, or the owner has gone
  steady_timer timer_;
  std::shared_ptr<dialer> dialer_;
  std::unique_ptr<address_trial> trial_;
  std::shared_ptr<void> reservation_; // during the dial
  std::shared_ptr<http_socket> socket_;
  bool sent_ = false;
  boost::beast::flat_buffer buffer_;
  std::optional<http::response_parser<http::string_body>> parser_;
  int interim_answers_ = 0;
};

/// What the owner holds.
class held_ask final : public http_ask {
public:
  explicit held_ask(std::shared_ptr<asking> state) : state_{std::move(state)} {}

  held_ask(const held_ask&) = delete;
  held_ask& operator=(const held_ask&) = delete;

  ~held_ask() override { state_->abandon(); }

private:
  std::shared_ptr<asking> state_;
};

std::unique_ptr<http_ask> start_asking(asio::io_context& io, std::shared_ptr<idle_connections> idle,
                                       http_ask_options options, const http_question& question,
                                       std::function<void(http_outcome)> done) {
  CAFNODE_INVARIANT(done != nullptr && options.where.deadline.count() > 0, "a request that nobody waits for");
  auto state = std::make_shared<asking>(io, std::move(idle), std::move(options), question, std::move(done));
  state->start();
  return std::make_unique<held_ask>(std::move(state));
}

} // namespace

std::unique_ptr<http_ask> ask_http(asio::io_context& io, http_ask_options options, http_question question,
                                   std::function<void(http_outcome)> done) {
  return start_asking(io, nullptr, std::move(options), question, std::move(done));
}

http_pool::http_pool(asio::io_context& io, http_pool_limits limits)
    : io_{&io}, idle_{std::make_shared<idle_connections>(limits)} {}

std::unique_ptr<http_ask> http_pool::ask(http_ask_options options, http_question question,
                                         std::function<void(http_outcome)> done) {
  return start_asking(*io_, idle_, std::move(options), question, std::move(done));
}

void http_pool::close_idle() {
  idle_->close_all();
}

} // namespace cafnode::net
