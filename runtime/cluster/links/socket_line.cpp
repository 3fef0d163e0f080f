#include "runtime/cluster/links/socket_line.hpp"

#include "runtime/base/deferred_work.hpp"
#include "runtime/base/descriptor.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>

#include <array>
#include <atomic>
#include <mutex>
#include <sys/socket.h>

namespace cafnode::cluster {

namespace {

/// The socket, and what waits to be written to it. Any thread.
class shared_socket {
public:
  shared_socket(int socket, line_session session) : socket_{socket}, session_{std::move(session)} {
    session_.read_ahead();
  }

  [[nodiscard]] int number() const noexcept { return socket_.get(); }

  void cut() noexcept {
    if (!is_cut_.exchange(true))
      ::shutdown(socket_.get(), SHUT_RDWR);
  }

  line_session::progress read(std::span<char> into, bool& has_more) {
    const std::lock_guard guard{mutex_};
    const auto got = is_cut_ ? std::nullopt : session_.read(into);
    has_more = got > 0U && session_.has_more();
    return got;
  }

  /// Keeps a few bytes for the next write. False: they are too many.
  bool gather(std::string_view bytes, bool& is_first) {
    constexpr std::size_t gathered_max = 16'384; // one record of TLS
    const std::lock_guard guard{mutex_};
    if (gathered_.size() + bytes.size() > gathered_max)
      return false;
    is_first = gathered_.empty();
    gathered_.append(bytes);
    return true;
  }

  /// Behind what was gathered. True: something begins to wait for room.
  bool write(std::string_view bytes) {
    const std::lock_guard guard{mutex_};
    const bool waits = push_or_queue(gathered_);
    gathered_.clear();
    return push_or_queue(bytes) || waits;
  }

  /// True: something still waits.
  bool write_waiting() {
    const std::lock_guard guard{mutex_};
    done_ += push(std::string_view{waiting_}.substr(done_));
    if (2 * done_ >= waiting_.size())
      waiting_.erase(0, std::exchange(done_, 0));
    return !waiting_.empty() && !is_cut_;
  }

private:
  bool push_or_queue(std::string_view bytes) {
    const bool was_free = waiting_.empty();
    if (was_free)
      bytes.remove_prefix(push(bytes));
    if (waiting_.size() - done_ + bytes.size() > line::waiting_max)
      cut();
    if (is_cut_)
      return false;
    waiting_.append(bytes);
    return was_free && !bytes.empty();
  }

  std::size_t push(std::string_view bytes) {
    std::size_t done = 0;
    while (done < bytes.size() && !is_cut_) {
      const auto taken = session_.write(bytes.substr(done));
      if (!taken) // the reader finds the end, behind what the other node has said last
        return bytes.size();
      if (*taken == 0)
        break;
      done += *taken;
    }
    return done;
  }

  base::descriptor socket_;
  std::atomic<bool> is_cut_{false};
  std::mutex mutex_; // of what follows
  line_session session_;
  std::string gathered_; // in one cycle of a thread
  std::string waiting_;
  std::size_t done_ = 0; // of that
};

/// Waits for the socket on the thread of a loop. What it waits for keeps it alive: it goes with the loop at the latest.
class socket_watch : public std::enable_shared_from_this<socket_watch> {
public:
  socket_watch(boost::asio::io_context& loop, std::shared_ptr<shared_socket> socket, line::calls calls)
      : socket_{std::move(socket)}, calls_{std::move(calls)}, ready_{loop} {}

  ~socket_watch() { ready_.release(); }

  void begin() {
    boost::system::error_code error;
    ready_.assign(socket_->number(), error);
    read(error);
  }

  void wait_for_room() {
    ready_.async_wait(descriptor::wait_write, [self = shared_from_this()](const boost::system::error_code& error) {
      if (!error && self->socket_->write_waiting())
        self->wait_for_room();
    });
  }

private:
  using descriptor = boost::asio::posix::stream_descriptor;

  static constexpr int reads_a_turn = 4; // then other lines and processes have theirs

  void read(const boost::system::error_code& error) {
    bool has_more = true;
    for (int reads = 0; has_more && reads < reads_a_turn; ++reads) {
      const auto got = error ? std::nullopt : socket_->read(bytes_, has_more);
      if (!got)
        return end();
      if (*got > 0)
        calls_.on_bytes({bytes_.data(), *got});
    }
    if (has_more)
      return boost::asio::post(ready_.get_executor(), [self = shared_from_this()] { self->read({}); });
    ready_.async_wait(descriptor::wait_read, [self = shared_from_this()](const auto& why) { self->read(why); });
  }

  void end() {
    socket_->cut();
    std::exchange(calls_, {}).on_end();
  }

  std::shared_ptr<shared_socket> socket_;
  line::calls calls_;
  descriptor ready_;
  std::array<char, 16'384> bytes_{};
};

class socket_line final : public line {
public:
  socket_line(boost::asio::io_context& loop, std::shared_ptr<shared_socket> socket)
      : loop_{loop}, socket_{std::move(socket)} {}

  ~socket_line() override { socket_line::cut(); }

  void start(calls wanted) override {
    auto made = std::make_shared<socket_watch>(loop_, socket_, std::move(wanted));
    watch_ = made;
    boost::asio::post(loop_, [made = std::move(made)] { made->begin(); });
  }

  void write(std::string_view bytes) override {
    if (bool is_first = false; !base::deferred_work::is_collecting() || !socket_->gather(bytes, is_first))
      write_now(loop_, *socket_, watch_, bytes);
    else if (is_first)
      base::deferred_work::defer(
          [&loop = loop_, socket = socket_, watch = watch_] { write_now(loop, *socket, watch, {}); });
  }

  void cut() noexcept override {
    socket_->write({}); // its last words
    socket_->cut();
  }

private:
  static void write_now(boost::asio::io_context& loop, shared_socket& socket,
                        const std::weak_ptr<socket_watch>& watcher, std::string_view bytes) {
    if (auto watch = socket.write(bytes) ? watcher.lock() : nullptr)
      boost::asio::post(loop, [watch = std::move(watch)] { watch->wait_for_room(); });
  }

  boost::asio::io_context& loop_;
  std::shared_ptr<shared_socket> socket_;
  std::weak_ptr<socket_watch> watch_;
};

} // namespace

std::shared_ptr<line> make_socket_line(boost::asio::io_context& loop, int socket, line_session session) {
  return std::make_shared<socket_line>(loop, std::make_shared<shared_socket>(socket, std::move(session)));
}

} // namespace cafnode::cluster
