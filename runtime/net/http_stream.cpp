#include "runtime/net/http_stream.hpp"

#include "runtime/net/dialer.hpp"
#include "runtime/net/endpoint_text.hpp"
#include "runtime/net/http_interim.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/read.hpp>
#include <fmt/format.h>

#include <array>

namespace cafnode::net {

namespace {

namespace beast_http = boost::beast::http;

/// Its asynchronous steps keep it alive, so that it can be dropped at any stage.
class line_reader : public std::enable_shared_from_this<line_reader> {
public:
  line_reader(const http_ask_options& options, const http_question& question, http_stream_calls calls)
      : where_{target_text(options.where)},
        request_{
            request_text(question, host_field(options.where.host, options.where.port, options.where.tls != nullptr))},
        line_bytes_max_{options.answer_bytes_max},
        calls_{std::move(calls)} {
    parser_.header_limit(answer_head_bytes_max);
    parser_.body_limit(boost::none);
    buffer_.reserve(block_.size()); // Beast reads as much as its buffer has room for
  }

  void start(boost::asio::io_context& io, const dial_options& where) {
    dialer_ = dialer::start(
        io, where, [self = shared_from_this()](dialer::outcome dialed) { self->on_dialed(std::move(dialed)); });
  }

  void fail(http_fault fault, std::string detail) { finish(base::failure{http_failure{fault, std::move(detail)}}); }

  void drop() {
    calls_.on_end = nullptr;
    if (dialer_)
      std::exchange(dialer_, nullptr)->cancel();
    if (stream_)
      stream_->close();
  }

private:
  void on_dialed(dialer::outcome dialed) {
    dialer_ = nullptr;
    if (!dialed)
      return fail(http_fault::unreachable, dialed.fault().detail);
    dialed.value().trial->proven();
    stream_ = std::make_unique<link_stream>(std::move(dialed.value().stream));
    boost::asio::async_write(
        *stream_, boost::asio::buffer(request_), [self = shared_from_this()](const error_code& error, std::size_t) {
          error ? self->fail(http_fault::broken, fmt::format("asking {} failed: {}", self->where_, error.message()))
                : self->read();
        });
  }

  void read() {
    auto& body = parser_.get().body();
    body.data = block_.data();
    body.size = block_.size();
    beast_http::async_read_some(
        *stream_, buffer_, parser_,
        [self = shared_from_this()](const error_code& error, std::size_t) { self->on_read(error); });
  }

  void on_read(const error_code& error) {
    if (!calls_.on_end)
      return;
    if (error && error != beast_http::error::need_buffer)
      return fail(http_fault::broken, fmt::format("reading the answer of {} failed: {}", where_, error.message()));
    const auto searched = text_.size();
    text_.append(block_.data(), block_.size() - parser_.get().body().size);
    const auto status = static_cast<int>(parser_.get().result_int());
    if ((status < 300 && !hand_over_lines(searched)) || parser_.is_done())
      return finish(http_reply_read{status, std::move(text_)});
    if (text_.size() > line_bytes_max_)
      return fail(http_fault::broken, fmt::format("a line of {} is longer than {} bytes", where_, line_bytes_max_));
    read();
  }

  bool hand_over_lines(std::size_t searched) {
    std::size_t from = 0;
    for (auto to = text_.find('\n', searched); to != std::string::npos; to = text_.find('\n', from)) {
      if (!calls_.on_line(std::string_view{text_}.substr(from, to - from)) || !calls_.on_end)
        return false;
      from = to + 1;
    }
    text_.erase(0, from);
    return true;
  }

  void finish(http_outcome outcome) {
    const auto done = std::exchange(calls_.on_end, nullptr);
    drop();
    if (done)
      done(std::move(outcome));
  }

  std::string where_;
  std::string request_;
  std::size_t line_bytes_max_;
  http_stream_calls calls_;
  std::shared_ptr<dialer> dialer_;
  std::unique_ptr<link_stream> stream_;
  boost::beast::flat_buffer buffer_{4 * answer_head_bytes_max};
  beast_http::response_parser<beast_http::buffer_body> parser_;
  std::array<char, 16'384> block_{};
  std::string text_; // that is no whole line yet
};

class held_stream final : public http_ask {
public:
  explicit held_stream(std::shared_ptr<line_reader> reader) : reader_{std::move(reader)} {}

  held_stream(const held_stream&) = delete;
  held_stream& operator=(const held_stream&) = delete;

  ~held_stream() override { reader_->drop(); }

private:
  std::shared_ptr<line_reader> reader_;
};

} // namespace

std::unique_ptr<http_ask> stream_http(boost::asio::io_context& io, const http_ask_options& options,
                                      const http_question& question, http_stream_calls calls) {
  auto reader = std::make_shared<line_reader>(options, question, std::move(calls));
  if (is_forged(question) || !is_one_word(options.where.host))
    boost::asio::post(io.get_executor(), [reader] {
      reader->fail(http_fault::broken, "not asked: the request holds a space or a control character");
    });
  else
    reader->start(io, options.where);
  return std::make_unique<held_stream>(std::move(reader));
}

} // namespace cafnode::net
