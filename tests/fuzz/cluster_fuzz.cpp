#include "runtime/base/invariant.hpp"
#include "runtime/cluster/beats/beat_table.hpp"
#include "runtime/cluster/members/membership.hpp"

#include <cstring>

using namespace cafnode;
using namespace cafnode::cluster;

namespace {

/// As a datagram of a stranger, and as what a partner with the right key might say.
void as_heartbeat(std::span<const unsigned char> bytes) {
  const beat_seal seal{beat_key{1}};
  beat_table table{1, {}};
  table.begin(1, 2, seal);
  CAFNODE_INVARIANT(!table.hear(bytes, 1000), "a heartbeat without its sum was taken");
  std::array<std::uint64_t, 6> words{};
  for (; bytes.size() >= sizeof words; bytes = bytes.subspan(sizeof words)) {
    std::memcpy(words.data(), bytes.data(), sizeof words);
    table.hear(sealed({2, 1, words[0], words[1], words[2], words[3], words[4], {}, words[5]}, seal), 1000);
    table.turn(2000, beat_table::fast, true);
  }
}

/// Whatever a member is told, the others can read what it tells on.
void as_words(std::string_view text) {
  member self;
  self.node = "a";
  membership members{self, {}, 1};
  if (greeting hello; read(text, hello))
    static_cast<void>(members.greeted(hello.from, {}));
  if (greeting_answer answer; read(text, answer))
    members.answered("b:1", answer, {});
  gossip news;
  if (read(text, news))
    members.told(news, {});
  static_cast<void>(members.to_dial({}));
  members.review({});
  CAFNODE_INVARIANT(read(written(members.to_tell()), news), "a member tells what cannot be read");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const unsigned char* data, std::size_t size) {
  as_heartbeat({data, size});
  as_words({reinterpret_cast<const char*>(data), size});
  return 0;
}
