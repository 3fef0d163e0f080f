// Runs the fuzzer CAFNODE_FUZZ_TARGET over its seeds with drawn damage, so that builds without libFuzzer test it too.

#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <random>
#include <sstream>

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

TEST_CASE("damaged frames and bodies leave each request with one outcome") {
  constexpr std::array pieces{"",     "\"", ",",    "{",  "}",  "[",     "]",
                              "null", "-",  "\"\"", "\\", "\n", "1e400", "9223372036854775807"};
  std::size_t seeds = 0;
  for (const auto& file :
       std::filesystem::directory_iterator{cafnode::test::source_tree() + "/tests/fuzz/seeds/" CAFNODE_FUZZ_TARGET}) {
    std::stringstream seed;
    seed << std::ifstream{file.path()}.rdbuf();
    std::mt19937 chance{1};
    for (int round = 0; round < 1000; ++round) {
      auto text = seed.str();
      for (int damage = 0; damage < round % 4; ++damage) {
        const auto at = chance() % text.size();
        const auto length = chance() % 6;
        text.replace(at, length, pieces[chance() % pieces.size()]);
      }
      // The target ends the program where an invariant breaks.
      LLVMFuzzerTestOneInput(reinterpret_cast<const std::uint8_t*>(text.data()), text.size());
    }
    ++seeds;
  }
  CHECK(seeds >= 8);
}
