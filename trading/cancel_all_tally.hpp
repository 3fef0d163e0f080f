#pragma once

#include "actors/pool/pool_board.hpp"
#include "trading/held_orders.hpp"

#include <map>
#include <set>

namespace cafnode::trading {

/// Adds up what the nodes and the log say of a cancel of many orders, and decides whom to ask again. Pure.
///
/// A connection is *covered* when the cancel is durable for every order that it had: its holder says so, or the log,
/// read after the request began, shows no matching order that is still wanted.
class cancel_all_tally {
public:
  explicit cancel_all_tally(cancel_all_request wanted) : wanted_{std::move(wanted)} {}

  /// `has_marked`: this answers a request to cancel, and not one that only waits.
  void heard(const std::string& node, held_orders held, bool has_marked);
  /// `why` ends a sentence that begins with the node's name.
  void missed(const std::string& node, const std::string& why);

  /// The log has taken an entry that this node sent after the request began.
  void committed() noexcept { is_current_ = true; }

  void read_log(const pool::pool_picture& picture, base::time_point now);

  /// Whether this node has orders of its own for which the cancel is not durable yet.
  [[nodiscard]] bool needs_marking(const std::string& node) const;
  /// Whether this node has nothing left, by its own word and by the log's, so that it need not be asked again.
  [[nodiscard]] bool has_finished(const std::string& node) const;
  /// The connections of pools that the log has to cancel the orders of.
  [[nodiscard]] std::vector<std::string> uncovered() const;

  /// Whether waiting cannot change the report any more.
  [[nodiscard]] bool is_final() const;
  /// Whether the request names a connection that nobody has.
  [[nodiscard]] bool names_nothing() const;
  [[nodiscard]] cancel_all_report report() const;

private:
  struct node_row {
    held_orders held{};
    std::map<std::string, std::uint64_t> matched{}; // by connection
    std::set<std::string> durable{};                // connections of pools
    bool is_marked = false;                         // durably, for its own connections
    std::string trouble{};                          // empty: it answers
  };

  struct pooled_row {
    held_connection in_log{};
    std::string pool{};
    std::string owner{};
    bool is_covered = false;
    bool is_swept = true;
    bool has_wanted = false;
    std::size_t protective = 0;
  };

  [[nodiscard]] bool needs_other_nodes() const;
  [[nodiscard]] std::string why_not_durable() const;
  [[nodiscard]] std::set<std::string> pools_without_session() const;
  [[nodiscard]] held_connection merged(const std::string& name, const pooled_row& row) const;

  cancel_all_request wanted_;
  std::map<std::string, node_row> nodes_;
  std::map<std::string, pooled_row> pooled_; // by connection
  bool is_held_in_pool_ = false;             // as a holder says; this node's log may not have the connection yet
  bool is_current_ = false;
  bool has_master_ = true;
  bool is_behind_ = false; // this node has pools, and has not read the log yet
};

} // namespace cafnode::trading
