#include "runtime/consensus/log/restore_leap.hpp"
#include "runtime/consensus/log/restored_log.hpp"

#include <doctest/doctest.h>

using namespace cafnode::consensus;
using namespace std::chrono_literals;

namespace {

const saved_log saved{"prod", {5, 7, 0, 0}, {3, 40}, {std::make_shared<const value>(value{"user/a", "b", 12})}};

kept_state restored(member_id id, std::chrono::seconds age) {
  return restored_log(saved, {id, "tokyo-1", "tokyo", suffrage::voter}, age);
}

} // namespace

SCENARIO("a restored log has the saved values and one voter, also after it was written down") {
  kept_state read;
  restored(9, 0s).write([&read](std::string_view item) { read.recall(item); });
  CHECK(read.owner.log.id == saved.name.id);
  CHECK(read.log.members().voters() == 1);
  CHECK(read.log.members().is_voter(read.owner.id));
  CHECK(read.log.values().find("user/a")->revision == 12);
  CHECK(read.log.commit() >= saved.at.index + restore_leap);
}

SCENARIO("a restored log is newer than one that was recovered after the backup, even if the clock is behind") {
  auto recovered = restored(9, -1h);
  CHECK(recovered.owner.log > log_name{5, 7, 1, UINT64_MAX});
  CHECK(recovered.pledged.term > saved.at.term + 1'000);
  CHECK(recovered.log.commit() > saved.at.index + 2 * revision_leap);
}

SCENARIO("the later of two restores of one backup is the newer log") {
  const auto first = restored(9, 60s);
  const auto second = restored(1, 70s);
  CHECK(second.owner.log.recoveries > first.owner.log.recoveries);
  CHECK(second.pledged.term > first.pledged.term + 10);
  CHECK(second.log.commit() > first.log.commit() + 1'000'000);
}
