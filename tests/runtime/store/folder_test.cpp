#include "runtime/store/disk_file.hpp"
#include "runtime/store/disk_folder.hpp"
#include "runtime/store/open_journal.hpp"
#include "tests/runtime/store/store_rig.hpp"

#include <doctest/doctest.h>

#include <array>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sys/stat.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <vector>

using namespace cafnode;
using namespace cafnode::store;

namespace {

/// A folder that is gone after the test.
class own_folder {
public:
  own_folder() {
    std::string name = (std::filesystem::temp_directory_path() / "cafnode-store-XXXXXX").string();
    REQUIRE(::mkdtemp(name.data()) != nullptr);
    path = name;
  }

  ~own_folder() { std::filesystem::remove_all(path); }

  std::string path;
};

journal_options small() {
  journal_options options;
  options.log.segment_bytes = std::uint64_t{64} << 10U;
  options.snapshot_bytes = std::uint64_t{256} << 10U;
  return options;
}

result<std::unique_ptr<journal>> open(const std::string& path, memory& into) {
  return open_journal(
      path, small(), into, [] { return std::make_unique<memory>(); }, [](std::string_view) {});
}

bool has(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

/// A journal of 500 records in a folder below another one, with a snapshot and several files.
struct housed_journal {
  housed_journal() {
    REQUIRE(std::filesystem::create_directory(state));
    memory none;
    auto opened = log_journal::open(open_folder(path).value(), small(), none, [] { return std::make_unique<memory>(); },
                                    {[] {}, [this](std::string_view text) { told.emplace_back(text); }});
    REQUIRE(opened);
    kept = std::move(opened).value();
    for (int i = 0; i < 10; ++i) {
      append(50);
      kept->tidy_up();
    }
    REQUIRE(told.empty());
  }

  void append(int count) const {
    for (int i = 0; i < count; ++i)
      kept->append(std::string(1000, 'x'));
    REQUIRE(kept->write_out());
  }

  /// Its files have gone: it says so, once, and goes on in new ones, which have all.
  void heals() {
    append(1); // nobody has noticed yet
    kept->tidy_up();
    REQUIRE(told.size() == 2);
    CHECK(has(told[0], "the journal in " + path + " was removed, renamed, replaced or cut short"));
    CHECK(kept->trouble().empty());
    append(1);
    kept->tidy_up();
    CHECK(told.size() == 2);
    has_all(502);
  }

  void has_all(std::size_t count) {
    kept.reset();
    memory all;
    const auto again = open(path, all);
    REQUIRE_MESSAGE(again, again.fault().message);
    CHECK(all.records().size() == count);
  }

  own_folder above;
  std::string state = above.path + "/state", path = state + "/orders", elsewhere = above.path + "/elsewhere";
  std::vector<std::string> told;
  std::unique_ptr<log_journal> kept;
};

} // namespace

SCENARIO("a folder has one process at a time, and a second one is told which") {
  const own_folder above;
  const auto path = above.path + "/orders";
  auto first = open_folder(path);
  REQUIRE(first);
  CHECK((std::filesystem::status(path).permissions() & std::filesystem::perms::all) ==
        std::filesystem::perms::owner_all);
  const auto second = open_folder(path);
  REQUIRE_FALSE(second);
  CHECK(second.fault().message == path + " is in use by process " + std::to_string(::getpid()));
  CHECK(second.fault().hint.starts_with("each node needs a folder of its own"));
  first = base::failure{fault{}};
  CHECK(open_folder(path));
}

SCENARIO("a folder that was opened to a volume's group is closed again") {
  const own_folder own;
  REQUIRE(::chmod(own.path.c_str(), 02770) == 0);
  CHECK(open_folder(own.path));
  CHECK(std::filesystem::status(own.path).permissions() == std::filesystem::perms{0700});
}

SCENARIO("a file is replaced as a whole, whatever an earlier try left") {
  const own_folder own;
  const auto path = own.path + "/nodes";
  std::ofstream{path} << "old";
  std::ofstream{path + ".new"} << "left by a crash, and longer";
  REQUIRE(replace_file(path, "new"));
  std::string text;
  std::getline(std::ifstream{path}, text);
  CHECK(text == "new");
  CHECK(std::filesystem::status(path).permissions() == std::filesystem::perms{0600});
  CHECK_FALSE(std::filesystem::exists(path + ".new"));
  CHECK(replace_file(own.path + "/no/nodes", "new").fault() == ENOENT);
}

SCENARIO("file systems that copy on write are known by their type") {
  CHECK(copy_on_write_name(0x9123683e) == "btrfs");
  CHECK(copy_on_write_name(0x2fc12fc1) == "ZFS");
  CHECK(copy_on_write_name(0xef53).empty()); // ext4
}

SCENARIO("a folder that others may look into, or that cannot be made, is refused") {
  const own_folder above;
  REQUIRE(::chmod(above.path.c_str(), 0755) == 0);
  const auto open_to_all = open_folder(above.path);
  REQUIRE_FALSE(open_to_all);
  CHECK(has(open_to_all.fault().message, "lets others in"));
  const auto nowhere = open_folder(above.path + "/not/there");
  REQUIRE_FALSE(nowhere);
  CHECK(has(nowhere.fault().message, "No such file or directory"));
}

SCENARIO("records of several threads are all kept, in the order of their numbers") {
  const own_folder above;
  constexpr int each = 500;
  std::atomic<int> synced{0};
  {
    memory none;
    auto opened = open(above.path, none);
    REQUIRE_MESSAGE(opened, opened.fault().message);
    auto& kept = *opened.value();
    const auto append = [&] {
      for (int i = 0; i < each; ++i)
        kept.when_synced(kept.append(std::string(100, 'x')), [&] { ++synced; });
    };
    std::thread other{append};
    append();
    other.join();
  }
  CHECK(synced == 2 * each);
  memory all;
  REQUIRE(open(above.path, all));
  CHECK(all.records().size() == 2 * each);
}

SCENARIO("a journal whose files go while it is in use notices, and is written anew in their place") {
  housed_journal rig;
  WHEN("the folder is removed") {
    std::filesystem::remove_all(rig.path);
    rig.heals();
  }
  WHEN("the one above it is") {
    std::filesystem::remove_all(rig.state);
    rig.heals();
  }
  WHEN("it gets another name") {
    std::filesystem::rename(rig.path, rig.elsewhere);
    rig.heals();
  }
  WHEN("one of its files is removed") {
    for (const auto& each : std::filesystem::directory_iterator{rig.path})
      if (each.path().filename().string().starts_with("snapshot-"))
        std::filesystem::remove(each.path());
    rig.heals();
  }
  WHEN("only its lock is, and another process could take the folder") {
    std::filesystem::remove(rig.path + "/lock");
    rig.heals();
  }
}

SCENARIO("a journal whose file is cut short while it is in use takes nothing more that has to be kept") {
  housed_journal rig;
  for (const auto& each : std::filesystem::directory_iterator{rig.path})
    if (each.path().filename().string().starts_with("log-") && each.path().extension() != ".new")
      std::filesystem::resize_file(each.path(), 100);
  rig.kept->tidy_up();
  CHECK(has(rig.kept->trouble(), "cannot be written anew"));
  rig.kept->tidy_up();
  CHECK(has(rig.kept->trouble(), "cannot be written anew"));
}

SCENARIO("files that somebody puts in the place of a journal are left alone, and it waits for them to go") {
  housed_journal rig;
  std::filesystem::rename(rig.path, rig.elsewhere);
  std::filesystem::copy(rig.elsewhere, rig.path);
  REQUIRE(::chmod(rig.path.c_str(), 0700) == 0);
  rig.kept->tidy_up();
  CHECK(has(rig.kept->trouble(), "there are other files in its place; move them away"));
  rig.kept->tidy_up();
  CHECK(rig.told.size() == 2); // not once a second
  std::filesystem::remove_all(rig.path);
  rig.kept->tidy_up();
  CHECK(rig.kept->trouble().empty());
  rig.has_all(500);
}

SCENARIO("a process that is killed loses nothing that it was told was synced") {
  const own_folder above;
  std::array<int, 2> told{};
  REQUIRE(::pipe(told.data()) == 0);
  const auto child = ::fork();
  if (child == 0) {
    memory none;
    auto opened = open(above.path, none);
    auto& kept = *opened.value();
    for (;;) {
      const auto number = kept.append("record");
      kept.when_synced(number, [&, number] { static_cast<void>(::write(told[1], &number, sizeof number) > 0); });
      std::this_thread::yield();
    }
  }
  ::close(told[1]);
  std::uint64_t last = 0;
  while (last < 100)
    REQUIRE(::read(told[0], &last, sizeof last) == sizeof last);
  REQUIRE(::kill(child, SIGKILL) == 0);
  REQUIRE(::waitpid(child, nullptr, 0) == child);
  for (std::uint64_t more = 0; ::read(told[0], &more, sizeof more) == sizeof more;)
    last = more;
  ::close(told[0]);
  memory all;
  REQUIRE(open(above.path, all));
  CHECK(all.records().size() >= last);
}
