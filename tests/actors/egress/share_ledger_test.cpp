#include "runtime/base/rng.hpp"
#include "tests/actors/egress/egress_rig.hpp"

#include <array>

namespace cafnode::egress {

namespace {

constexpr budget_id shared_address = 7;
constexpr std::uint32_t socket_limit = 6;

/// Nodes that read the log at their own pace, and whose writes arrive late, twice or never.
class sharing_nodes {
public:
  struct node {
    std::string name;
    share_ledger ledger;
    std::uint32_t sockets = 0;
    std::uint32_t wanted = 0;
    std::size_t read = 0;
    std::size_t revision = 0; // of its own key, as it has read it
  };

  explicit sharing_nodes(std::size_t count) {
    for (std::size_t each = 0; each < count; ++each) {
      const auto name = fmt::format("n{}", each);
      nodes.push_back({name, share_ledger{name, 1}});
      nodes.back().ledger.set_complete(true);
      heard.insert(name);
    }
  }

  void read(node& one) {
    if (one.read == log_.size())
      return;
    const auto& entry = log_[one.read++];
    one.ledger.saw(entry.node, read_claims(entry.bytes), one.read);
    one.revision = entry.node == one.name ? one.read : one.revision;
  }

  void act(node& one) {
    const auto claims = one.ledger.divide({{shared_address, socket_limit, one.sockets, one.wanted}}, heard);
    if (one.ledger.is_logged(claims))
      return;
    one.ledger.propose();
    under_way.push_back({one.name, written(claims), one.revision});
  }

  static void use_sockets(node& one) {
    one.sockets = std::min(one.wanted, one.ledger.share_of(shared_address).sockets);
  }

  void commit(std::size_t which) {
    const auto& write = under_way.at(which);
    if (auto& revision = revisions_[write.node]; revision == write.if_revision) {
      log_.push_back(write);
      revision = log_.size();
    }
  }

  void settle() {
    for (int round = 0; round < 12; ++round)
      for (auto& one : nodes) {
        if (!heard.contains(one.name))
          continue;
        while (one.read < log_.size())
          read(one);
        under_way.clear();
        act(one);
        use_sockets(one);
        if (!under_way.empty())
          commit(0);
      }
  }

  [[nodiscard]] share in_use() const {
    share sum;
    for (const auto& one : nodes) {
      sum.sockets += std::max(one.sockets, one.ledger.share_of(shared_address).sockets);
      sum.permille += one.ledger.share_of(shared_address).permille;
    }
    return sum;
  }

  struct write {
    std::string node;
    std::string bytes;
    std::size_t if_revision = 0;
  };

  std::vector<node> nodes;
  std::vector<write> under_way;
  share_ledger::node_names heard;

private:
  std::vector<write> log_;
  std::map<std::string, std::size_t> revisions_;
};

} // namespace

TEST_CASE("nodes never have more than the whole, however writes and reads are delayed") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    base::rng chance{seed};
    sharing_nodes all{2 + seed % 3};
    bool is_within = true;
    for (int step = 0; step < 400; ++step) {
      auto& one = all.nodes[chance.next() % all.nodes.size()];
      const auto what = chance.next() % 12;
      if (what < 5)
        all.read(one);
      else if (what < 7)
        all.act(one);
      else if (what == 7)
        one.wanted = static_cast<std::uint32_t>(chance.next() % 7);
      else if (what == 8)
        sharing_nodes::use_sockets(one);
      else if (const auto count = all.under_way.size(); count != 0)
        all.commit(count - 1 - chance.next() % std::min<std::size_t>(count, 4));
      is_within = is_within && all.in_use().sockets <= socket_limit && all.in_use().permille <= 1000;
    }
    CHECK(is_within);
    all.settle();
    CHECK(all.in_use().sockets == socket_limit);
    CHECK(all.in_use().permille >= 999);
  }
}

TEST_CASE("a node that needs more gets what the others do not use, but never that of a node which is not heard") {
  sharing_nodes all{3};
  const auto sockets = [&all](std::size_t which) { return all.nodes[which].ledger.share_of(shared_address).sockets; };
  all.settle();
  CHECK(std::array{sockets(0), sockets(1), sockets(2)} == std::array{2U, 2U, 2U});
  all.heard.erase("n2");
  all.nodes[0].wanted = 6;
  all.nodes[1].wanted = 1;
  all.settle();
  CHECK(std::array{sockets(0), sockets(1), sockets(2)} == std::array{3U, 1U, 2U});
  all.heard.insert("n2");
  all.settle();
  CHECK(std::array{sockets(0), sockets(1), sockets(2)} == std::array{5U, 1U, 0U});
}

TEST_CASE("the claims of an earlier process give nothing, since the node's copy of the log may be old") {
  share_ledger ledger{"n0", 2};
  ledger.set_complete(true);
  ledger.saw("n0", node_claims{1, 1, {{shared_address, {6, 1000}, 0}}}, 1);
  static_cast<void>(ledger.divide({{shared_address, socket_limit, 0, 0}}, {"n0"}));
  CHECK(ledger.share_of(shared_address) == share{});
}

TEST_CASE("a node's claims fit into one value of the log") {
  share_ledger ledger{"n0", ~std::uint64_t{0}};
  std::vector<budget_use> uses;
  for (budget_id each = 0; each < 3'000; ++each)
    uses.push_back({(budget_id{1} << 47U) + each, 200, 0, 200});
  const auto claims = ledger.divide(uses, {"n0"});
  CHECK(claims.claims.size() == share_ledger::claims_max);
  CHECK(written(claims).size() < 32'768);
}

} // namespace cafnode::egress
