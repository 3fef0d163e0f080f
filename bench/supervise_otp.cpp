#include "bench/supervise_otp.hpp"

#include "bench/contestant.hpp"

#include <filesystem>
#include <stdexcept>

namespace cafnode::bench {

namespace {

constexpr std::chrono::seconds compile_limit{60};
constexpr std::chrono::seconds otp_case_limit{180};

} // namespace

otp_peer::otp_peer(const std::string& source)
    : folder_{std::filesystem::temp_directory_path()}, module_{std::filesystem::path{source}.stem()} {
  if (!std::filesystem::exists(source)) {
    absent_ = "no " + source + ": run from the root of the tree, or name it with --otp-source";
    return;
  }
  try {
    static_cast<void>(measure_program({"erlc", "-o", folder_.path(), source}, compile_limit));
  } catch (const std::runtime_error& problem) {
    absent_ = std::string{"erlc is not here or cannot compile "} + source + " (" + problem.what() + ")";
  }
}

figures otp_peer::run(const std::vector<std::string>& words) const {
  // One scheduler, as ours has one thread; room for two million processes.
  std::vector<std::string> command{"erl",     "-noshell", "-noinput",     "+S",   "1:1",   "+P",
                                   "4000000", "-pa",      folder_.path(), "-run", module_, "main"};
  command.insert(command.end(), words.begin(), words.end());
  return measure_program(command, otp_case_limit);
}

} // namespace cafnode::bench
