#pragma once

#include "runtime/base/record_codec.hpp"
#include "runtime/cluster/links/parcel.hpp"

namespace cafnode::cluster {

/// What agents say to each other, and the values in it. Append, never renumber.
enum class agent_word : std::uint16_t {
  gossip = 1,   // told: as greeting.hpp writes it; the exchanges' time in Unix ms, or 0
  question = 2, // for the control API: text. Answered with a piece
  more = 3,     // of an answer: its number. Likewise
  piece = 4,    // the number under which there is more, or 0; text; why there is no answer
  whereis = 5,  // id of the life that is meant, name. Answered with an outcome and a handle
  wish = 6,     // member_act. Answered with an outcome
  outcome = 7   // why not; empty: it is done
};

constexpr std::uint16_t agent_version = 1;

template<class... Values>
[[nodiscard]] parcel parcel_of(agent_word word, const Values&... values) {
  parcel made{parcel_schema::agent, static_cast<std::uint16_t>(word), agent_version};
  base::record_writer{made.bytes}(values...);
  return made;
}

/// False: it is something else, or of a version that this one cannot read.
template<class... Values>
[[nodiscard]] bool open(const parcel& what, agent_word word, Values&... values) {
  if (what.schema != parcel_schema::agent || agent_word{what.kind} != word || what.version > agent_version)
    return false;
  base::record_reader from{what.bytes};
  from(values...);
  return from.is_good();
}

inline constexpr const char* other_version = "it runs a version that does not know this";

} // namespace cafnode::cluster
