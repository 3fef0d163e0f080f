#pragma once

#include "actors/egress/address_budget.hpp"
#include "actors/egress/views.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::egress {

/// What a node may have in use of one budget, and how many sockets it would like.
struct claim {
  budget_id budget = 0;
  share held{};
  std::uint32_t wanted = 0;

  friend bool operator==(const claim&, const claim&) = default;
};

struct entry_standing {
  std::string entry;
  std::uint32_t ready_permille = 0;
  std::uint32_t room = 0;

  friend bool operator==(const entry_standing&, const entry_standing&) = default;
};

/// What one node has in the log. Later formats append.
struct node_claims {
  std::uint32_t format = 2;
  std::uint64_t run = 0;       // of the process that wrote it
  std::vector<claim> claims{}; // by budget
  std::vector<entry_standing> standings{};
  std::vector<std::string> banned{}; // entries whose connections wait for a ban there

  friend bool operator==(const node_claims&, const node_claims&) = default;
};

[[nodiscard]] std::string written(const node_claims& what);
[[nodiscard]] std::optional<node_claims> read_claims(std::string_view bytes);

/// How this node uses one budget now.
struct budget_use {
  budget_id budget = 0;
  std::uint32_t sockets_max = 0; // of all nodes
  std::uint32_t sockets = 0;
  std::uint32_t wanted = 0;
};

/// Divides the budgets of shared addresses among nodes, through the log and without a clock. A node uses more only
/// after its higher claim is committed, and only what the claims before it leave; it claims less only after it has
/// stopped using the rest. So whoever raised last has seen all the others, and the sum is never too high. The claim of
/// a node that is not heard stays: its sockets may be open. Pure.
class share_ledger {
public:
  static constexpr std::size_t claims_max = 2'000;

  using node_names = std::set<std::string, std::less<>>;

  share_ledger(std::string node, std::uint64_t run) : node_{std::move(node)}, run_{run} {}

  /// The log has these claims of a node now, in the order of the log; none: they were removed.
  void saw(const std::string& node, std::optional<node_claims> claims, std::uint64_t revision);

  /// The log is read anew: claims may be missing, and no share grows until it is complete.
  void start_over();

  void set_complete(bool is_complete) noexcept { is_complete_ = is_complete; }

  /// Adjusts the shares, and gives the claims that go with them. `uses` is sorted by budget.
  [[nodiscard]] node_claims divide(const std::vector<budget_use>& uses, const node_names& heard);

  /// Whether the log has exactly these.
  [[nodiscard]] bool is_logged(const node_claims& claims) const;

  /// Claims are being written, on condition that the last ones still stand. No share grows until the log shows new
  /// ones.
  void propose() noexcept { is_settled_ = false; }

  [[nodiscard]] share share_of(budget_id budget) const;

  /// Sockets that other nodes have or need there, and how many nodes these are.
  [[nodiscard]] std::pair<std::uint32_t, std::uint32_t> others_at(budget_id budget) const;

  [[nodiscard]] std::optional<node_standing> standing(std::string_view node, std::string_view entry) const;

private:
  [[nodiscard]] claim divide_one(const budget_use& use, share& granted) const;

  std::string node_;
  std::uint64_t run_;
  std::map<std::string, node_claims, std::less<>> logged_;
  std::map<budget_id, share> granted_;
  node_names heard_;
  std::uint64_t own_revision_ = 0;
  bool is_settled_ = false;
  bool is_complete_ = false;
};

} // namespace cafnode::egress
