#include "actors/egress/share_ledger.hpp"

#include "migrate/proxies/old_proxies.hpp"
#include "runtime/base/points.hpp"
#include "runtime/consensus/log/bytes.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::egress {

template<class Archive>
void fields(Archive& all, claim& of) {
  all(of.budget, of.held.sockets, of.held.permille, of.wanted);
}

template<class Archive>
void fields(Archive& all, entry_standing& of) {
  all(of.entry, of.ready_permille, of.room);
}

template<class Archive>
void fields(Archive& all, node_claims& of) {
  all(of.format, of.run, of.claims, of.standings, of.banned);
}

namespace {

constexpr std::uint32_t whole_permille = 1000;

struct claimant {
  bool is_self = false;
  std::uint32_t wanted = 0;
  std::uint32_t given = 0;
};

const claim* claim_in(const node_claims& all, budget_id budget) {
  const auto found = std::ranges::lower_bound(all.claims, budget, {}, &claim::budget);
  return found != all.claims.end() && found->budget == budget ? &*found : nullptr;
}

std::uint32_t left_of(std::uint32_t whole, std::uint64_t taken) {
  return taken >= whole ? 0 : static_cast<std::uint32_t>(whole - taken);
}

/// Max-min fair: first what each wants, then the rest, so that a failover finds room without asking. Ties go round by
/// the budget's id.
std::uint32_t fair_sockets(std::vector<claimant> all, std::uint32_t sockets, budget_id budget) {
  std::rotate(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(budget % all.size()), all.end());
  for (; sockets > 0; --sockets)
    ++std::ranges::min_element(all, {}, [](const claimant& each) {
        return std::pair{each.given >= each.wanted, each.given};
      })->given;
  return std::ranges::find(all, true, &claimant::is_self)->given;
}

} // namespace

std::string written(const node_claims& what) {
  return consensus::bytes_of(what);
}

std::optional<node_claims> read_claims(std::string_view bytes) {
  auto read = consensus::read_as<node_claims>(migrate::converted_claims(bytes));
  return read && std::ranges::is_sorted(read->claims, {}, &claim::budget) ? read : std::nullopt;
}

void share_ledger::saw(const std::string& node, std::optional<node_claims> claims, std::uint64_t revision) {
  if (node == node_ && std::exchange(own_revision_, revision) != revision) {
    const bool is_own = claims && claims->run == run_;
    is_settled_ = is_own && is_complete_;
    if (!is_own) // the others may have taken it
      granted_.clear();
  }
  if (claims)
    logged_.insert_or_assign(node, std::move(*claims));
  else
    logged_.erase(node);
}

void share_ledger::start_over() {
  logged_.clear();
  is_complete_ = false;
  is_settled_ = false;
}

claim share_ledger::divide_one(const budget_use& use, share& granted) const {
  std::vector<claimant> heard;
  std::uint64_t sockets = 0, permille = 0, fixed_sockets = 0, fixed_permille = 0;
  share own;
  for (const auto& [node, claims] : logged_) {
    const auto* theirs = claim_in(claims, use.budget);
    if (node == node_) {
      heard.push_back({true, use.wanted});
      own = theirs != nullptr ? theirs->held : share{};
    } else if (theirs != nullptr && !CAFNODE_MUTANT(egress_claims_ignored)) {
      sockets += theirs->held.sockets;
      permille += theirs->held.permille;
      if (heard_.contains(node)) {
        heard.push_back({false, theirs->wanted});
      } else {
        fixed_sockets += theirs->held.sockets;
        fixed_permille += theirs->held.permille;
      }
    }
  }
  if (!logged_.contains(node_)) {
    heard.push_back({true, use.wanted});
    if (is_complete_) // the log has lost it
      granted = {};
  }
  const share fair{fair_sockets(heard, left_of(use.sockets_max, fixed_sockets), use.budget),
                   left_of(whole_permille, fixed_permille) / static_cast<std::uint32_t>(heard.size())};
  const share free{left_of(use.sockets_max, sockets), left_of(whole_permille, permille)};
  if (is_settled_)
    granted = {std::max(granted.sockets, std::min(own.sockets, free.sockets)),
               std::max(granted.permille, std::min(own.permille, free.permille))};
  granted = {std::min(granted.sockets, fair.sockets), std::min(granted.permille, fair.permille)};
  return {use.budget,
          {std::max({use.sockets, granted.sockets, std::min(fair.sockets, free.sockets)}),
           std::max(granted.permille, std::min(fair.permille, free.permille))},
          use.wanted};
}

node_claims share_ledger::divide(const std::vector<budget_use>& uses, const node_names& heard) {
  heard_ = heard;
  node_claims made{1, run_};
  std::map<budget_id, share> granted;
  for (const auto& use : uses)
    if (made.claims.size() < claims_max)
      made.claims.push_back(divide_one(use, granted.emplace(use.budget, share_of(use.budget)).first->second));
  granted_ = std::move(granted);
  return made;
}

bool share_ledger::is_logged(const node_claims& claims) const {
  const auto own = logged_.find(node_);
  return is_settled_ && own != logged_.end() && own->second == claims;
}

share share_ledger::share_of(budget_id budget) const {
  const auto found = granted_.find(budget);
  return found == granted_.end() ? share{} : found->second;
}

std::pair<std::uint32_t, std::uint32_t> share_ledger::others_at(budget_id budget) const {
  std::pair<std::uint32_t, std::uint32_t> found;
  for (const auto& [node, claims] : logged_)
    if (const auto* theirs = node == node_ ? nullptr : claim_in(claims, budget)) {
      found.first += heard_.contains(node) ? theirs->wanted : theirs->held.sockets;
      ++found.second;
    }
  return found;
}

std::optional<node_standing> share_ledger::standing(std::string_view node, std::string_view entry) const {
  if (const auto claims = logged_.find(node); claims != logged_.end())
    for (const auto& each : claims->second.standings)
      if (each.entry == entry)
        return node_standing{each.ready_permille, each.room, std::ranges::count(claims->second.banned, entry) != 0};
  return std::nullopt;
}

} // namespace cafnode::egress
