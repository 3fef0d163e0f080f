#pragma once

#include "actors/venues/order.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::session {

/// What the account's stream has told a node's connections of a pool about the orders of other connections. If an
/// owner is lost or deaf, that is known before any list shows it. Times are the exchange's. Pure.
class witness_book {
public:
  /// It keeps two generations, each up to this size and age.
  static constexpr std::size_t generation_orders_max = 4'096;
  static constexpr std::int64_t generation_ms = 30'000;
  static constexpr std::size_t fills_max = 256; // of an order

  struct heard_order {
    std::optional<venues::order_report> report{}; // the latest, or the end
    std::vector<venues::fill_report> fills{};
  };

  void hear(const venues::order_report& report, std::int64_t now_ms);
  void hear(const venues::fill_report& fill, std::int64_t now_ms);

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

  heard_order& open(const std::string& label, std::int64_t now_ms);

  generation newer_;
  generation older_;
  std::int64_t newer_since_ms_ = 0;
  std::int64_t whole_since_ms_ = 0;                        // something from before may be forgotten
  std::map<std::string, std::int64_t> listening_since_ms_; // by connection
  std::uint64_t version_ = 0;
};

} // namespace cafnode::session
