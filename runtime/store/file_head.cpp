#include "runtime/store/file_head.hpp"

#include "runtime/store/crc32c.hpp"
#include "runtime/store/numbers.hpp"

#include <array>
#include <string>

namespace cafnode::store {

namespace {

constexpr std::string_view magic{"cafstore"};
constexpr std::uint32_t version = 1;
constexpr std::size_t sum_at = file_head_bytes - sizeof(std::uint32_t);

} // namespace

outcome<done> write_file_head(file& into, const file_head& head) {
  std::array<char, file_head_bytes> bytes{};
  magic.copy(bytes.data(), magic.size());
  put_number(&bytes[8], version);
  put_number(&bytes[12], static_cast<std::uint32_t>(head.kind));
  put_number(&bytes[16], head.number);
  put_number(&bytes[24], head.salt);
  put_number(&bytes[32], head.room);
  put_number(&bytes[40], head.synced);
  put_number(&bytes[sum_at], crc32c({bytes.data(), sum_at}));
  return into.write(0, {bytes.data(), bytes.size()});
}

result<file_head> read_file_head(const file& from, file_kind kind, std::uint64_t number, std::string_view path) {
  std::array<char, file_head_bytes> bytes{};
  const auto had = from.read(0, bytes);
  if (!had)
    return base::failure{system_fault(had.fault(), std::string{path} + " cannot be read")};
  // The version and the sum keep their places in every version to come.
  const bool is_ours = had.value() == bytes.size() && std::string_view{bytes.data(), magic.size()} == magic &&
                       get_number<std::uint32_t>(&bytes[sum_at]) == crc32c({bytes.data(), sum_at});
  if (!is_ours)
    return base::failure{damage(path, "its first 64 bytes are not those of a store's file")};
  if (get_number<std::uint32_t>(&bytes[8]) > version)
    return base::failure{fault{std::string{path} + " was written by a later version of this program",
                               "start that version, or give this one a folder of its own", true}};
  if (get_number<std::uint32_t>(&bytes[12]) != static_cast<std::uint32_t>(kind) ||
      get_number<std::uint64_t>(&bytes[16]) != number)
    return base::failure{damage(path, "it has the name of another file")};
  const file_head head{kind, number, get_number<std::uint64_t>(&bytes[24]), get_number<std::uint64_t>(&bytes[32]),
                       get_number<std::uint64_t>(&bytes[40])};
  const auto size = from.size();
  if (!size)
    return base::failure{system_fault(size.fault(), std::string{path} + " cannot be read")};
  if (size.value() < head.room)
    return base::failure{damage(path, "it was made with " + std::to_string(head.room) + " bytes and has " +
                                          std::to_string(size.value()) + " now")};
  return head;
}

fault damage(std::string_view path, std::string_view what) {
  return {std::string{path} + " is damaged: " + std::string{what},
          "move the folder away to begin without what it kept; an older copy can place filled orders again, so read "
          "'Recovery' in docs/guides/backup.md before you restore one",
          true, true};
}

fault lost_record(std::string_view path, std::uint64_t number, std::uint64_t at) {
  return damage(path, "record " + std::to_string(number) + ", at byte " + std::to_string(at) +
                          ", was on the disk once and cannot be read any more");
}

} // namespace cafnode::store
