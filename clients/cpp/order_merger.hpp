#pragma once

#include "clients/cpp/recent_map.hpp"
#include "clients/cpp/records.hpp"

namespace cafnode::strategy {

/// Which owner of a connection has told of an order, and after which of its records.
struct order_version {
  std::uint64_t epoch = 0;
  std::uint64_t record = 0;

  friend bool operator<(order_version one, order_version other) noexcept {
    return one.epoch != other.epoch ? one.epoch < other.epoch : one.record < other.record;
  }
};

/// Whether two states of an order differ in something that a strategy acts on.
[[nodiscard]] bool differs(const order& one, const order& other) noexcept;

/// Makes one history of each order from early events, responses and the numbered stream, which repeats them later. An
/// end is final, each fill counts once, and older terms never replace newer ones. Pure.
class order_merger {
public:
  /// Orders that are over, and as many fills: far more than the log is ever behind.
  static constexpr std::size_t remembered = 20'000;

  /// Gives the order as it is to be shown now.
  [[nodiscard]] order take(order news, std::optional<order_version> version, bool is_early);
  [[nodiscard]] bool is_new_fill(const std::string& order_id, const std::string& trade_id);

  /// Null: it is not known. Good until the next change.
  [[nodiscard]] const order* shown(const std::string& order_id) const;
  /// Whether the order is open, and the numbered stream has not confirmed its terms.
  [[nodiscard]] bool is_ahead(const std::string& order_id) const;
  /// Gives the order if that has changed it.
  [[nodiscard]] std::optional<order> doubt_if_unlogged(const std::string& order_id);

  /// A snapshot takes their place.
  void forget_open() { open_.clear(); }

private:
  struct known_order {
    order state{};
    std::optional<order_version> version{};
    bool is_ahead = false;
    bool is_logged = false;        // a snapshot or the numbered stream has told of it
    std::uint64_t terms_epoch = 0; // of the owner that has told its terms; 0: the one of `version`
  };

  [[nodiscard]] const known_order* find(const std::string& order_id) const;
  [[nodiscard]] static bool is_older(const known_order& news, const known_order& before) noexcept;
  [[nodiscard]] static known_order merged(const known_order& before, known_order news);

  by_name<known_order> open_; // by order_id
  recent_map<std::string, known_order> ended_{remembered};
  recent_map<std::pair<std::string, std::string>, bool> fills_{remembered};
};

} // namespace cafnode::strategy
