#pragma once

#include "clients/cpp/decode.hpp"
#include "clients/cpp/wakeup.hpp"
#include "clients/cpp/web_socket.hpp"

#include <array>

namespace cafnode::strategy {

/// One WebSocket to one node: requests with their responses, notifications, and pings that find a silent node.
class connection final : private socket_listener, public std::enable_shared_from_this<connection> {
public:
  static constexpr std::size_t request_bytes_max = 64 << 10; // a node closes the socket on a longer one
  static constexpr std::chrono::seconds open_wait{2};
  static constexpr std::chrono::milliseconds ping_pause{500};
  static constexpr std::chrono::seconds pong_wait{1}; // a frozen node is left well within the usual lease of 5 s

  /// They may throw `unreadable`.
  using notification_handler = std::function<void(std::string_view method, const json::value& params)>;
  using result_handler = std::function<void(const json::value&)>;

  /// A request, from its sending until it is destroyed. One that has not left by then is never sent.
  class request {
  public:
    /// `first` gets the result before any notification that follows it is handled.
    request(connection& on, std::string_view method, const json::object& params, result_handler first = {});
    request(const request&) = delete;
    request& operator=(const request&) = delete;
    ~request();

    /// The error is `no_answer` if the socket closes first, or if the time is over. Await it once.
    [[nodiscard]] task<outcome<json::value>> response(time_limit& limit);

  private:
    friend connection;

    connection& on_;
    std::uint64_t number_;
    std::string unsent_;
    result_handler first_;
    std::optional<outcome<json::value>> response_;
    wakeup answered_;
  };

  connection(boost::asio::any_io_executor executor, node_address where, tls_context tls, notification_handler notify);

  /// False: see `close_reason`.
  [[nodiscard]] task<bool> open();
  void close(std::string why);
  /// True if it is closed by then.
  [[nodiscard]] task<bool> wait_closed(steady::duration wait);

  [[nodiscard]] bool is_open() const noexcept { return has_opened_ && close_reason_.empty(); }

  [[nodiscard]] const std::string& close_reason() const noexcept { return close_reason_; }

  /// Messages and pongs, so far.
  [[nodiscard]] std::uint64_t signs_of_life() const noexcept { return messages_ + pongs_; }

  /// Of the last ping.
  [[nodiscard]] steady::duration round_trip() const noexcept { return round_trip_; }

  /// None until there are enough pings that a busy moment cannot have delayed them all.
  [[nodiscard]] std::optional<steady::duration> least_round_trip() const noexcept {
    constexpr std::uint64_t pings_min = 3;
    return pongs_ >= pings_min ? std::optional{least_round_trip_} : std::nullopt;
  }

  void ping_soon();

  /// It was closed since the node has sent something that this client does not understand.
  [[nodiscard]] bool was_unreadable() const noexcept { return was_unreadable_; }

private:
  void on_open() override;
  void on_message(std::string_view text) override;
  void on_sent() override;
  void on_pong() override;

  void on_closed(std::string why) override { close(std::move(why)); }

  void take(const json::value& message);
  void send_next();
  [[nodiscard]] static task<void> keep_pinging(std::shared_ptr<connection> self);

  boost::asio::any_io_executor executor_;
  notification_handler notify_;
  wakeup changed_;
  std::map<std::uint64_t, request*> requests_; // by number, which is the order of sending
  std::uint64_t last_number_ = 0;
  std::uint64_t last_sent_ = 0;
  std::uint64_t messages_ = 0; // received
  std::uint64_t pongs_ = 0;
  steady::duration round_trip_ = pong_wait;
  steady::duration least_round_trip_ = pong_wait;
  bool is_ping_due_ = false;
  bool has_opened_ = false;
  bool is_sending_ = false;
  bool awaits_pong_ = false;
  bool was_unreadable_ = false;
  std::string close_reason_;
  std::array<unsigned char, 16'384> parse_memory_{}; // enough for the usual message
  web_socket socket_;
};

} // namespace cafnode::strategy
