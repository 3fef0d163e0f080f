#pragma once

#include "bench/bare_relay.hpp"
#include "bench/gateway_exchange.hpp"
#include "bench/gateway_nodes.hpp"
#include "bench/strategy_wire.hpp"

#include <array>
#include <functional>
#include <list>
#include <map>
#include <memory>

namespace cafnode::bench {

/// Who passes the frames on. `control` is a second relay.
enum class passer : std::uint8_t { ours, relay, control };

inline constexpr std::array all_passers{passer::ours, passer::relay, passer::control};

/// A real caf-node, or the first of a cluster, and two bare relays, all on one processor; and their exchange, which
/// works in the calling thread on another. The channels are "ticker" and "book" of one instrument, and "orders".
///
/// If the nodes' orders wait for commits, so do the relays' frames. Nothing is tied to a processor then, since three
/// voters work at once.
class gateway_fixture {
public:
  static constexpr std::int64_t mark_price = gateway_exchange::mark_price;

  /// `launcher` is a command, with its arguments, that the node runs under.
  explicit gateway_fixture(std::vector<std::string> launcher = {});
  /// `uses_tls` is for the strategies and the exchange. Between voters there is always TLS.
  gateway_fixture(const nodes_plan& plan, bool uses_tls);
  gateway_fixture(const gateway_fixture&) = delete;
  gateway_fixture& operator=(const gateway_fixture&) = delete;
  ~gateway_fixture();

  /// A client whose next message is the channel's next frame. Ours is logged in with a key that has every limit.
  [[nodiscard]] strategy_wire connect(passer at, const std::string& channel, int receive_bytes = 0);
  /// A client of one of our nodes that has subscribed to nothing.
  [[nodiscard]] strategy_wire log_in(std::size_t place, const std::string& key, const std::string& secret,
                                     int receive_bytes = 0);
  /// Gives the secret, once each node knows the key.
  [[nodiscard]] std::string make_key(const gateway_nodes& at, const std::string& name, bool is_read_only = false);

  /// Starts more nodes at the same exchange, and waits until they are ready.
  gateway_nodes& add_nodes(const nodes_plan& plan);

  [[nodiscard]] gateway_nodes& nodes() { return nodes_.front(); }

  [[nodiscard]] std::uint16_t relay_port(passer at) const { return relays_.at(at)->port(); }

  [[nodiscard]] const loopback_tls& tls() const noexcept { return tls_; }

  [[nodiscard]] gateway_exchange& exchange() noexcept { return exchange_; }

  /// The exchange's end of the connection that carries a channel.
  [[nodiscard]] order_wire& exchange(passer at, const std::string& channel);
  /// What that connection has dialed. A relay's clients dial the same.
  [[nodiscard]] std::string path(passer at, const std::string& channel) const;

  [[nodiscard]] static std::uint64_t now_ms() { return gateway_exchange::now_ms(); }

  [[nodiscard]] static std::string ticker(std::uint64_t at_ms) { return gateway_exchange::ticker(at_ms); }

  [[nodiscard]] std::string next_change(passer at) { return exchange_.next_change(path(at, "book")); }

  [[nodiscard]] std::uint64_t last_change(passer at) { return exchange_.last_change(path(at, "book")); }

  /// Answers what the node has asked of the exchange. Between measurements.
  void serve() { exchange_.serve(); }

  void serve_until(std::string_view what, const std::function<bool()>& holds,
                   std::chrono::microseconds between_looks = {});
  /// Sends a request to the node, and serves until the response comes.
  [[nodiscard]] std::string call(strategy_wire& strategy, std::string_view method, std::string_view params);

  /// Until each thread of the node sleeps. It does not serve meanwhile.
  void wait_for_rest() const;

  [[nodiscard]] static std::filesystem::path program_folder() { return gateway_nodes::program_folder(); }

private:
  void succeed(strategy_wire& strategy, std::string_view method, std::string_view params);

  scratch_folder folder_;
  loopback_tls tls_;
  gateway_exchange exchange_;
  std::map<passer, std::unique_ptr<bare_relay>> relays_;
  std::list<gateway_nodes> nodes_; // the first are ours
  std::string secret_;
};

} // namespace cafnode::bench
