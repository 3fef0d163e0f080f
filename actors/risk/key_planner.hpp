#pragma once

#include "actors/risk/rule_book.hpp"
#include "runtime/base/time.hpp"

#include <functional>
#include <optional>

namespace cafnode::orders {
class ledger;
} // namespace cafnode::orders

namespace cafnode::risk {

/// How good a node is as the place of a key's program.
struct host_standing {
  bool is_leaving = false;                      // it is drained, or not heard
  bool is_home = false;                         // of the key's first pool, if that is direct
  std::optional<std::uint32_t> round_trip_us{}; // to the exchange of that pool
};

/// What the deciding node knows beside the rules. The defaults are those of a single node.
struct key_surroundings {
  /// Whether no request of an earlier holder of this key can still be carried out.
  std::function<bool(const std::string& key)> is_quiet;
  /// The nodes that may still take a cancel from a holder that has ended.
  std::vector<std::string> unaware_nodes{};
  /// Zero: it is heard.
  std::function<base::duration(const std::string& node)> unheard_for = [](const std::string&) {
    return base::duration{};
  };
  std::function<host_standing(const std::string& key, const std::string& node)> standing_of =
      [](const std::string&, const std::string&) { return host_standing{}; };
};

/// Decides which copy holds each exclusive key. It keeps only since when things are as they are, so a new master waits
/// a little longer at worst. Each command names what it rests on, and the rules refuse one that comes late. Pure.
class key_planner {
public:
  /// A holder whose nodes are silent for so long loses the key to a waiting copy. One that lives has found another node
  /// by then.
  static constexpr std::chrono::milliseconds lost_after{1'600};
  /// By then every node that has not read of a holder's end has lost its node lease, and its requests are too old.
  static constexpr std::chrono::seconds quiet_wait_max{6};
  /// A copy has waited so long before a holder is recalled for it, so that a crash loop does not pass the key around.
  static constexpr std::chrono::seconds recall_after{10};

  [[nodiscard]] std::vector<command::any> decide(const rule_book& rules, const key_surroundings& around,
                                                 base::time_point now);

private:
  struct key_times {
    std::uint64_t last_holder = 0;
    std::optional<base::time_point> unheld_since{};
    std::string better_session{};
    base::time_point better_since{};
  };

  struct key_round;

  [[nodiscard]] static std::optional<command::any> fill_vacancy(const key_round& round, key_times& times);
  [[nodiscard]] static std::optional<command::any> review_holder(const key_round& round, key_times& times);

  rule_book::by_name<key_times> times_; // by key
};

/// Whether the exchange may yet carry out an order, an edit or a cancel of the key. `exchange_ms` is the least that its
/// clock shows.
[[nodiscard]] bool has_request_under_way(const orders::ledger& ledger, std::string_view key, std::int64_t exchange_ms);

} // namespace cafnode::risk
