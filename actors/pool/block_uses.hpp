#pragma once

#include "actors/risk/rule_book.hpp"
#include "actors/session/label_block.hpp"
#include "actors/venues/wide_lists.hpp"
#include "runtime/base/time.hpp"

#include <map>

namespace cafnode::pool {

/// The keys and instruments that a connection has in use, and what a block has to say to cover them. While they are
/// few it names each. Beyond that it covers families of instruments, and reserves a part of each limit in all of them.
/// Pure.
class block_uses {
public:
  static constexpr std::size_t instruments_max = 64; // names and families; each costs a successor some questions
  static constexpr std::size_t reserves_max = 128;   // for single instruments
  static constexpr std::size_t keys_max = 512;
  static constexpr std::size_t key_bytes_max = 8'000; // of all names: a report has to fit into an entry of the log
  static constexpr std::size_t pairs_max = 256;       // of a key and an instrument, that may get reserves of their own

  /// Beyond these it uses rules.
  struct bounds {
    std::size_t names = instruments_max;
    std::size_t reserves = reserves_max;
  };

  explicit block_uses(venues::wide_lists lists) : lists_{lists} {}

  void use_bounds(bounds now) noexcept { bounds_ = now; }

  /// True: the last block does not cover it, and the next can.
  [[nodiscard]] bool add(const std::string& key, const std::string& instrument, const risk::rule_book& rules,
                         base::time_point now);

  /// Drops revoked keys, and what was not used for long. What lacked room since the last call pushes out idle uses.
  void forget_idle(const risk::rule_book& rules, base::time_point now);

  [[nodiscard]] bool empty() const noexcept { return instruments_.empty() && families_.empty(); }

  /// With its keys, codes, instruments and families.
  [[nodiscard]] session::label_block block() const;

  /// The limits that these uses need reserves of, the most needed first. They have no amounts.
  [[nodiscard]] risk::reserves limits(const risk::rule_book& rules, std::string_view pool) const;

private:
  struct key_use {
    base::time_point last{};
    std::uint32_t code = 0;
  };

  struct family_use {
    base::time_point last{};
    std::string instrument; // the latest, for a successor's marker
  };

  using key_instrument = std::pair<std::string, std::string>;

  [[nodiscard]] bool add_key(const std::string& key, const risk::rule_book& rules, base::time_point now);
  [[nodiscard]] bool add_instrument(const std::string& instrument, base::time_point now);
  [[nodiscard]] bool add_pair(key_instrument pair, const risk::rule_book& rules, base::time_point now);
  [[nodiscard]] std::optional<std::uint32_t> free_code(const std::string& key, const risk::rule_book& rules) const;
  [[nodiscard]] bool merge_largest_family(const std::string& instrument);

  venues::wide_lists lists_;
  bounds bounds_;
  std::map<std::string, key_use> keys_;
  std::map<std::string, base::time_point> instruments_;
  std::map<std::string, family_use, std::less<>> families_;
  std::map<key_instrument, base::time_point> pairs_;
  std::optional<base::time_point> unpaired_at_; // the latest use that `pairs_` lacks
  bool lacked_room_ = false;
};

} // namespace cafnode::pool
