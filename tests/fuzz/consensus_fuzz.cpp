#include "runtime/base/invariant.hpp"
#include "runtime/consensus/group/participant.hpp"

using namespace cafnode;
using namespace cafnode::consensus;

namespace {

struct listener final : participant::carrier {
  void send(const std::string&, packet what) override { static_cast<void>(written(what)); }

  std::uint64_t keep(const record& what) override {
    disk.recall(written(what));
    CAFNODE_INVARIANT(!disk.is_unreadable, "a member writes down what it cannot read");
    return ++writes;
  }

  void hold(base::lease) override {}

  void tell(const std::string&) override {}

  kept_state disk;
  std::uint64_t writes = 0;
};

} // namespace

// Packets of a peer, each behind its length. One that lies may end the node with a sentence, and do nothing worse.
extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) try {
  const log_name name{1, 1};
  listener out;
  out.disk.take(ownership{ownership::latest_format, "fuzz", "a", 1});
  out.disk.take(founding{name, 1, {{{1, "a", "x", suffrage::voter}, {2, "b", "y"}}}});
  time_point now{};
  participant member{{"fuzz", "a", "x"}, out.disk, out, now};
  member.look_around({{"b"}, {}, {}, {}});
  for (std::string_view left{data, size}; !left.empty(); now += std::chrono::milliseconds{20}) {
    const auto bytes = left.substr(1, static_cast<unsigned char>(left.front()));
    left.remove_prefix(1 + bytes.size());
    if (auto read = read_packet(bytes))
      member.receive("b", {name, std::move(read->body)}, now);
    member.synced(out.writes, now);
    member.turn(now);
    static_cast<void>(member.status());
  }
  return 0;

} catch (const std::logic_error&) {

  return 0;
}
