#include "runtime/store/backup_file.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>

#include <fstream>
#include <map>
#include <sstream>

using namespace cafnode;
using namespace cafnode::store;

namespace {

std::string sample() {
  backup_writer writer{{"tokyo-1", "tokyo", "0.2.0", 7, true, backup_log{"prod", 1, 2, 3, 4, 5, true, {{"a", "b"}}}}};
  writer.add(backup_frame::log_value, "first");
  writer.add(backup_frame::log_value, "other");
  auto bytes = writer.take();
  writer.add(backup_frame::orders_item, "");
  writer.finish();
  return bytes + writer.take();
}

/// Empty: it was read.
std::string refusal_of(const std::string& bytes) {
  std::istringstream from{bytes};
  const auto read = read_backup(from, "FILE", [](backup_frame, std::string_view) {});
  return read ? "" : read.fault().message;
}

} // namespace

SCENARIO("a backup gives back its header and its items, in order") {
  std::istringstream from{sample()};
  std::vector<std::string> items;
  const auto read =
      read_backup(from, "FILE", [&items](backup_frame, std::string_view item) { items.emplace_back(item); });
  REQUIRE(read);
  CHECK(items == std::vector<std::string>{"first", "other", ""});
  CHECK(read.value().node == "tokyo-1");
  CHECK(read.value().log.value().revision == 5);
}

SCENARIO("a backup that is cut short anywhere is refused as such") {
  const auto whole = sample();
  for (std::size_t size = 0; size < whole.size(); ++size)
    CHECK(refusal_of(whole.substr(0, size)) == "FILE is cut short after " + std::to_string(size) + " bytes");
}

SCENARIO("a backup with any bit changed, or with more behind its end, is refused") {
  const auto whole = sample();
  for (std::size_t bit = 0; bit < 8 * whole.size(); ++bit) {
    auto changed = whole;
    changed[bit / 8] = static_cast<char>(changed[bit / 8] ^ (1 << (bit % 8)));
    CHECK_MESSAGE(!refusal_of(changed).empty(), bit);
  }
  CHECK(refusal_of(whole + "x").starts_with("FILE is damaged"));
}

SCENARIO("a backup whose frames are swapped is refused") {
  auto bytes = sample();
  const auto first = bytes.find("first") - 5;
  const auto frame = bytes.find("other") - 5 - first;
  bytes.replace(first, 2 * frame, bytes.substr(first + frame, frame) + bytes.substr(first, frame));
  CHECK(refusal_of(bytes).starts_with("FILE is damaged"));
}

SCENARIO("a backup of a newer format is refused by its version") {
  auto bytes = sample();
  bytes[16] = 3;
  CHECK(refusal_of(bytes) == "FILE has backup format 3, and this version reads up to 2");
}

SCENARIO("a backup of format 1 is read") {
  std::ifstream from{test::source_tree() + "/tests/runtime/store/backup-1", std::ios::binary};
  std::map<backup_frame, std::size_t> counts;
  const auto read = read_backup(from, "FILE", [&counts](backup_frame kind, std::string_view) { ++counts[kind]; });
  REQUIRE(read);
  CHECK(read.value().node == "tokyo-1");
  CHECK(read.value().log.value().members.size() == 3);
  CHECK(counts[backup_frame::log_value] > 0);
  CHECK(counts[backup_frame::orders_item] > 0);
}
