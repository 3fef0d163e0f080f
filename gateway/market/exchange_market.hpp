#pragma once

#include "gateway/market/supervised_relay.hpp"
#include "gateway/market/supervised_source.hpp"

#include <memory>
#include <optional>

namespace cafnode::gateway {

/// Looks for a node that can relay an exchange, and calls `found` once. The turn says which to try.
using relay_finder = std::function<void(const std::string& exchange, std::size_t turn,
                                        std::function<void(std::optional<relay_peer>)> found)>;

/// The public data of one exchange: from the exchange itself, or from another node while this one does not reach it.
class exchange_market : public std::enable_shared_from_this<exchange_market> {
public:
  exchange_market(const event_loop& loop, const source_spec& spec, relay_finder find_relay,
                  std::function<void(const topic*)> on_news);

  [[nodiscard]] topic_table& topics() noexcept { return topics_; }

  /// `done` is called once, perhaps at once.
  void ask(exchange_read wanted, on_read done);

  /// See exchange_source::follow.
  void follow(const std::shared_ptr<const conf::exchange_config>& exchange, const conf::connection_config* entry);

  /// `verdict_on` is as for topic_table::admit.
  void tick(const std::function<listing_verdict(const std::string&)>& verdict_on);

  [[nodiscard]] bool is_idle() const noexcept { return direct_.is_idle() && reader_.is_idle() && !relay_.is_in_use(); }

  /// Whether this node has tried in vain to reach the exchange.
  [[nodiscard]] bool is_cut_off() const;

  /// Empty: nobody relays it.
  [[nodiscard]] std::string relayed_by() const { return relay_.is_live() ? relay_.source()->node() : std::string{}; }

  void describe(json_writer& out) const;

private:
  void take_direct_news(const topic* changed);
  void tend_relay();

  const event_loop& loop_;
  relay_finder find_relay_;
  std::function<void(const topic*)> on_news_;
  std::shared_ptr<const conf::exchange_config> followed_;
  topic_table topics_;
  topic_table no_topics_;
  supervised_source direct_;
  supervised_source reader_; // a large answer would hold up market data
  supervised_relay relay_;
  std::string relay_trouble_;
  std::size_t relay_turn_ = 0;
  bool is_searching_ = false;
  base::time_point tend_from_{};
  base::time_point search_from_{};
};

} // namespace cafnode::gateway
