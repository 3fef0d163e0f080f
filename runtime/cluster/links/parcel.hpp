#pragma once

#include "runtime/process/messages.hpp"

#include <cstdint>
#include <string>

namespace cafnode::cluster {

/// Whose kinds of parcels are meant. Append, never renumber: nodes of other versions read it.
enum class parcel_schema : std::uint16_t {
  unknown = 0, // the answer to a parcel that its receiver does not know; kind and version are those of that one
  agent = 1,
  pool = 2,
  orders = 3,
  user = 1000 // this and all above: whoever builds on the library
};

/// The one type that crosses nodes: CAF drops types that it does not know without a word, and leaves who asked waiting.
/// Its bytes are written by base::record_writer, which has no floating point. Fields may be appended to them within a
/// version; a new version is what those before it cannot read.
struct parcel {
  parcel_schema schema = parcel_schema::unknown;
  std::uint16_t kind = 0;
  std::uint16_t version = 1;
  std::string bytes{};
};
CAFNODE_FIELDS(parcel, value.schema, value.kind, value.version, value.bytes)

/// A larger message would hold up all that is behind it: no link takes it, and who asks with one is `refused`.
constexpr std::size_t message_bytes_max = 65'536;

/// So many bytes of a parcel always fit into that.
constexpr std::size_t parcel_bytes_max = 64'000;

[[nodiscard]] inline parcel not_known(const parcel& what) {
  return {parcel_schema::unknown, what.kind, what.version};
}

} // namespace cafnode::cluster

CAFNODE_BEGIN_MESSAGES(cluster)
CAFNODE_ADD_MESSAGE(cluster, cafnode::cluster::parcel)
CAFNODE_END_MESSAGES(cluster)
