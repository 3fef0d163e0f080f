#include "runtime/base/volumes.hpp"
#include "tests/support/scratch_tree.hpp"

#include <doctest/doctest.h>

#include <unistd.h>

using namespace cafnode;

namespace {

struct stat with_mode(const std::string& path, mode_t mode) {
  struct stat about {};

  REQUIRE(::chmod(path.c_str(), mode) == 0);
  REQUIRE(::stat(path.c_str(), &about) == 0);
  return about;
}

} // namespace

TEST_CASE("a folder is a volume by fsGroup's marks, and not because others can write to it") {
  const test::scratch_tree folder;
  const auto& path = folder.root();
  for (const mode_t mode : {02770U, 02775U})
    CHECK(base::is_volume(path, with_mode(path, mode)));
  for (const mode_t mode : {0770U, 0777U, 02777U, 02750U})
    CHECK_FALSE(base::is_volume(path, with_mode(path, mode)));
  auto foreign = with_mode(path, 02770);
  SUBCASE("nor with a group that this process is not in") {
    foreign.st_gid = 54'321;
  }
  SUBCASE("nor with another owner") {
    foreign.st_uid = 54'321;
  }
  CHECK_FALSE(base::is_volume(path, foreign));
}

TEST_CASE("a file's group has its rights by design only in a volume of that group") {
  const test::scratch_tree folder;
  folder.put("/key", "");
  const auto key = folder.root() + "/key";
  CHECK(base::mode_without_volume_group(key, with_mode(key, 0660)) == 0660);
  with_mode(folder.root(), 02770);
  CHECK(base::mode_without_volume_group(key, with_mode(key, 0660)) == 0600);
  CHECK(base::mode_without_volume_group(key, with_mode(key, 0664)) == 0604);
}

TEST_CASE("a private folder shields what is below it, and not itself") {
  const test::scratch_tree folder;
  folder.put("/a/b", "");
  CHECK(base::is_below_private_folder(folder.root() + "/a"));
  CHECK_FALSE(base::is_below_private_folder(folder.root()));
  with_mode(folder.root(), 0710);
  CHECK_FALSE(base::is_below_private_folder(folder.root() + "/a"));
}
