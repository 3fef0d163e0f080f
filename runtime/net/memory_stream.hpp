#pragma once

#include "runtime/base/wiped_text.hpp"
#include "runtime/net/asio_types.hpp"

#include <boost/asio/execution.hpp>
#include <boost/beast/core/buffers_range.hpp>
#include <boost/beast/core/role.hpp>

#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace cafnode::net {

/// The stream below Beast's WebSocket. Writes are gathered in a buffer, and a read waits until the owner has filled its
/// room. Handlers run only inside `run` and `took`, so a message costs no turn of the loop.
class memory_stream {
public:
  struct executor_type {
    memory_stream* stream;

    template<class Handler>
    void execute(Handler handler) const {
      stream->ready_.push_back(suspend([handler = std::move(handler)](std::size_t) mutable { std::move(handler)(); }));
    }

    [[nodiscard]] boost::asio::execution_context& query(boost::asio::execution::context_t) const noexcept {
      return stream->loop_;
    }

    static constexpr auto query(boost::asio::execution::blocking_t) noexcept {
      return boost::asio::execution::blocking_t::never;
    }

    bool operator==(const executor_type&) const noexcept = default;
  };

  explicit memory_stream(boost::asio::io_context& loop) : loop_{loop} {}

  // -- for the owner --------------------------------------------------------------------------------------------------

  /// Runs handlers until Beast waits for bytes, or for nothing.
  void run() {
    for (std::size_t next = 0; next < ready_.size(); ++next)
      std::exchange(ready_[next], nullptr)->resume(0);
    ready_.clear();
  }

  /// Empty unless a read waits.
  [[nodiscard]] std::span<char> room() const noexcept { return room_; }

  void took(std::size_t count) {
    room_ = {};
    std::exchange(read_, nullptr)->resume(count);
    run();
  }

  /// What Beast has written outside `gather`.
  [[nodiscard]] base::wiped_text take_written() { return std::exchange(written_, {}); }

  /// Appends to `out` what Beast writes during `write`.
  template<class Write>
  void gather(base::wiped_text& out, Write write) {
    out_ = &out;
    write();
    out_ = &written_;
  }

  /// A client writes masked copies from Beast's own buffer, where a login would stay behind. A mask hides no secret.
  void wipe_after_writing() noexcept { wipes_written_ = true; }

  // -- for Beast ------------------------------------------------------------------------------------------------------

  [[nodiscard]] executor_type get_executor() noexcept { return {this}; }

  template<class Buffers>
  std::size_t write_some(const Buffers& buffers, error_code& error) {
    error = {};
    const auto before = out_->size();
    for (const boost::asio::const_buffer buffer : boost::beast::buffers_range_ref(buffers)) {
      out_->append(static_cast<const char*>(buffer.data()), buffer.size());
      if (wipes_written_ && buffer.size() > 0)
        ::explicit_bzero(const_cast<void*>(buffer.data()), buffer.size());
    }
    return out_->size() - before;
  }

  template<class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler handler) {
    error_code none;
    get_executor().execute(
        [handler = std::move(handler), count = write_some(buffers, none)]() mutable { handler(error_code{}, count); });
  }

  /// Beast offers the free part of its read buffer, which still holds earlier messages. Those may be tokens.
  template<class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    for (const boost::asio::mutable_buffer buffer : boost::beast::buffers_range_ref(buffers)) {
      if (buffer.size() > 0 && buffer.size() <= read_buffer_bytes)
        ::explicit_bzero(buffer.data(), buffer.size());
      if (room_.empty())
        room_ = {static_cast<char*>(buffer.data()), buffer.size()};
    }
    read_ = suspend(
        [handler = std::forward<Handler>(handler)](std::size_t count) mutable { handler(error_code{}, count); });
  }

  // The socket is the owner's to close.
  template<class Handler>
  friend void async_teardown(boost::beast::role_type /*role*/, memory_stream& stream, Handler&& handler) {
    stream.get_executor().execute([handler = std::forward<Handler>(handler)]() mutable { handler(error_code{}); });
  }

  friend void beast_close_socket(memory_stream& /*stream*/) {}

  // Beast checks that these are declared, and never calls them.
  template<class Buffers>
  std::size_t write_some(const Buffers& buffers);
  template<class Buffers, class... Error>
  std::size_t read_some(const Buffers& buffers, Error&... error);

private:
  static constexpr std::size_t read_buffer_bytes = 1536; // Beast's; a larger room is part of the message

  /// Beast's handlers cannot be copied, which std::function asks for.
  struct suspended {
    virtual ~suspended() = default;
    virtual void resume(std::size_t count) = 0;
  };

  template<class Handler>
  static std::unique_ptr<suspended> suspend(Handler handler) {
    struct holder final : suspended {
      explicit holder(Handler&& moved) : held{std::move(moved)} {}

      void resume(std::size_t count) override { held(count); }

      Handler held;
    };

    return std::make_unique<holder>(std::move(handler));
  }

  boost::asio::io_context& loop_;
  std::vector<std::unique_ptr<suspended>> ready_; // a few for each frame of one read
  std::unique_ptr<suspended> read_;
  std::span<char> room_;
  base::wiped_text written_;
  base::wiped_text* out_ = &written_;
  bool wipes_written_ = false;
};

} // namespace cafnode::net
