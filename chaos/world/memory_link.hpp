#pragma once

#include "chaos/proxies/proxy_history.hpp"
#include "runtime/net/ws_link.hpp"
#include "sim/virtual/agenda.hpp"
#include "sim/virtual/virtual_exchange.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace cafnode::chaos {

class proxy_network;

/// What the exchange sees of nodes that use no proxy.
inline constexpr std::string_view direct_address = "127.0.0.1";

/// A text message that a node writes, numbered as the exchange's audit log will number it.
struct sent_message {
  std::uint64_t connection = 0;
  std::uint64_t number = 0;
  std::string_view text;
};

/// What befell dials and links from outside, for the links of one node.
struct link_weather {
  bool nameless = false;                             // no name can be looked up
  bool refuses = false;                              // nobody listens at the exchange's address
  bool hangs = false;                                // what a dial sends is swallowed
  bool sealed = false;                               // the process is gone: nothing is dialed any more
  std::function<void(const sent_message&)> tap{};    // sees all that is sent; may be empty
  proxy_network* proxies = nullptr;                  // null: the world has none
  std::function<void(const std::string&)> on_http{}; // hears of each finished request, for a story; may be empty
  std::map<std::uint16_t, sim::virtual_exchange*> exchanges{}; // beside the world's own, by port; dialed directly

  [[nodiscard]] sim::virtual_exchange& exchange_at(std::uint16_t port, sim::virtual_exchange& own) const {
    return exchanges.contains(port) ? *exchanges.at(port) : own;
  }
};

/// A node's link to the virtual exchange: what Beast's link does, in memory. Calls to its handler come out of the
/// agenda or of the exchange, never from inside a call to the link.
class memory_link final : public net::ws_link, private sim::client_events {
public:
  /// All that is given by reference outlives the link.
  memory_link(sim::virtual_exchange& exchange, sim::agenda& time, const link_weather& weather,
              net::dial_options options, net::link_limits limits, net::ws_link_handler& handler,
              dial_origin origin = {});
  ~memory_link() override;

  // -- what a network does --------------------------------------------------------------------------------------------

  /// The connection breaks; both sides hear of it.
  void cut();

  /// Nothing comes through any more, and nobody hears of it, until what this gives is called: also when the link is
  /// gone by then, for the exchange hears of that no sooner.
  [[nodiscard]] std::function<void()> hold();

  /// The process that has this link is gone: the exchange hears that it ended, its owner hears and does nothing more.
  void sever();

  [[nodiscard]] bool is_open() const noexcept { return phase_ == phase::open; }

  /// Finds this link for as long as it is there.
  [[nodiscard]] std::weak_ptr<memory_link*> handle() const noexcept { return self_; }

  // -- ws_link --------------------------------------------------------------------------------------------------------

  void open() override;
  void read_next() override;

  [[nodiscard]] std::string_view frame() const noexcept override { return {frame_.data(), frame_bytes_}; }

  bool send(std::string_view text) override;
  void close(std::uint16_t code, std::string_view reason) override;
  [[nodiscard]] std::string peer() const override;
  [[nodiscard]] std::size_t queued_bytes() const noexcept override;

  [[nodiscard]] std::uint64_t bytes_received() const noexcept override { return received_; }

  [[nodiscard]] std::chrono::microseconds upgrade_time() const noexcept override { return upgrade_time_; }

private:
  enum class phase : std::uint8_t { idle, dialing, open, closing, closed };

  void on_answer(int status, std::string_view body) override;
  void on_open() override;
  void on_text(std::string_view text) override;
  void on_binary() override;
  void on_end(int code, std::string_view reason) override;

  void later(base::duration wait, void (memory_link::*what)());
  void dial();
  void dial_proxy();
  [[nodiscard]] net::close_info proxy_failure(std::string_view what);
  void note_closed();
  void deliver();
  void give_up_dial();
  void give_up_close();
  void end(net::close_info why);
  void tell_end();

  sim::virtual_exchange& exchange_;
  sim::agenda& time_;
  const link_weather& weather_;
  net::dial_options options_;
  net::link_limits limits_;
  net::ws_link_handler& handler_;
  std::shared_ptr<memory_link*> self_; // empty for what is still in the agenda when this is gone
  std::unique_ptr<sim::memory_client> client_;
  phase phase_ = phase::idle;
  bool wants_ = false;
  bool is_over_ = false;            // the exchange's side has ended; what had come before is read first
  std::deque<std::string> waiting_; // bounded by what the exchange lets be under way
  std::string frame_;
  std::size_t frame_bytes_ = 0;
  std::uint64_t received_ = 0;
  std::uint64_t sent_ = 0;    // messages
  std::uint64_t session_ = 0; // of a direct dial
  net::close_info end_;
  dial_origin origin_;
  dial_record* record_ = nullptr; // null: the world has no proxies, or it is not opened yet
  base::time_point dialed_at_{};
  std::chrono::microseconds upgrade_time_{};
};

} // namespace cafnode::chaos
