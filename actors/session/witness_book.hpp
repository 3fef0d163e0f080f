#pragma once

#include "actors/venues/order.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::session {

/// What the account's stream has told a node's sessions: all fills, and the orders of other connections. If an
/// owner is lost or deaf, or the log is out of reach, that is known before any list shows it. Times are the exchange's.
/// Pure.
class witness_book {
public:
  /// It keeps two generations, each up to this size and age.
  static constexpr std::size_t generation_orders_max = 4'096;
  static constexpr std::int64_t generation_ms = 30'000;
  static constexpr std::size_t fills_max = 256; // of an order

  struct heard_order {
    std::optional<venues::order_report> report{}; // the latest, or the end
    std::vector<venues::fill_report> fills{};
    std::int64_t first_ms = 0; // when it was first heard of; 0: this node has planned it
  };

  void hear(const venues::order_report& report, std::int64_t now_ms, bool is_planned_here = false);
  void hear(const venues::fill_report& fill, std::int64_t now_ms, bool is_planned_here = false);

  /// While the node is without the log, this is all that it knows of the account, so nothing grows old.
  void set_alone(bool is_alone) noexcept { is_alone_ = is_alone; }

  [[nodiscard]] bool is_alone() const noexcept { return is_alone_; }

  /// Whether it may have an order with a closing label.
  [[nodiscard]] bool has_closing_orders() const noexcept { return closing_generations_ != 0; }

  /// The connection hears the account's stream from now on, or no longer.
  void set_listening(const std::string& connection, bool is_listening, std::int64_t now_ms);

  /// Whether a connection has listened without a gap since then, and nothing of that is forgotten.
  [[nodiscard]] bool has_heard_all_since(std::int64_t since_ms) const;

  /// Null: nothing was heard of it.
  [[nodiscard]] const heard_order* find(std::string_view label) const;
  void for_each(const std::function<void(const std::string& label, const heard_order&)>& look) const;

  [[nodiscard]] std::size_t order_count() const noexcept { return newer_.size() + older_.size(); }

  /// Rises with all that is heard.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

private:
  using generation = std::map<std::string, heard_order, std::less<>>; // by label

  heard_order& open(const std::string& label, std::int64_t now_ms, bool is_planned_here);

  generation newer_;
  generation older_;
  std::int64_t newer_since_ms_ = 0;
  std::int64_t whole_since_ms_ = 0;                        // something from before may be forgotten
  std::map<std::string, std::int64_t> listening_since_ms_; // by connection
  std::uint64_t version_ = 0;
  int closing_generations_ = 0; // until the latest such order is forgotten
  bool is_alone_ = false;
};

} // namespace cafnode::session
