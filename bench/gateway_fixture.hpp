#pragma once

#include "bench/bare_relay.hpp"
#include "bench/order_wire.hpp"
#include "bench/scratch_folder.hpp"
#include "bench/strategy_wire.hpp"
#include "chaos/stage/program.hpp"

#include <array>
#include <functional>
#include <map>
#include <memory>

namespace cafnode::bench {

/// Who passes the frames on. `control` is a second relay.
enum class passer : std::uint8_t { ours, relay, control };

inline constexpr std::array all_passers{passer::ours, passer::relay, passer::control};

/// A real caf-node from this program's folder and two bare relays, all on one processor; and their exchange, which
/// works in the calling thread on another. The channels are "ticker" and "book" of one instrument, and "orders".
class gateway_fixture {
public:
  static constexpr std::int64_t mark_price = 60'000;

  /// `launcher` is a command, with its arguments, that the node runs under.
  explicit gateway_fixture(std::vector<std::string> launcher = {});
  gateway_fixture(const gateway_fixture&) = delete;
  gateway_fixture& operator=(const gateway_fixture&) = delete;
  ~gateway_fixture();

  /// A client whose next message is the channel's next frame. Ours is logged in with a key that has every limit.
  [[nodiscard]] strategy_wire connect(passer at, const std::string& channel, int receive_bytes = 0);

  /// The exchange's end of the connection that carries a channel.
  [[nodiscard]] order_wire& exchange(passer at, const std::string& channel);

  /// For the timestamps of frames: the node does not pass on what is late.
  [[nodiscard]] static std::uint64_t now_ms();
  /// A ticker that is recognized by its timestamp.
  [[nodiscard]] static std::string ticker(std::uint64_t at_ms);
  /// The next change of a book: two levels change, one comes and one goes. Its ID is `last_change` afterwards.
  [[nodiscard]] std::string next_change(passer at);

  [[nodiscard]] std::uint64_t last_change(passer at) { return changes_[at]; }

  /// Answers what the node has asked of the exchange. Between measurements.
  void serve();
  /// Sends a request to the node, and serves until the response comes.
  [[nodiscard]] std::string call(strategy_wire& strategy, std::string_view method, std::string_view params);

  /// Until each thread of the node sleeps. It does not serve meanwhile.
  void wait_for_rest() const;

  [[nodiscard]] static std::filesystem::path program_folder();

  /// The node's resident memory that no file backs.
  [[nodiscard]] double node_bytes() const;

private:
  void start_node(std::vector<std::string> command);
  void make_key();
  void serve_until(std::string_view what, const std::function<bool()>& holds);
  void answer(order_wire& wire, std::string_view request);

  scratch_folder folder_;
  std::uint16_t exchange_port_ = 0;
  base::descriptor listener_;
  std::map<passer, std::unique_ptr<bare_relay>> relays_;
  std::vector<std::unique_ptr<order_wire>> wires_;
  std::map<std::pair<passer, std::string>, order_wire*> channels_;
  std::map<passer, std::uint64_t> changes_;
  chaos::program node_;
  std::uint16_t gateway_port_ = 0;
  std::string secret_;
};

} // namespace cafnode::bench
