#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::risk {

/// The rules are copied at each change, so their long texts are shared. Never null.
using shared_text = std::shared_ptr<const std::string>;

/// What a strategy has left for its successor.
struct saved_value {
  static constexpr std::size_t bytes_max = 16'384;

  shared_text text = std::make_shared<const std::string>();
  std::uint64_t lease = 0;    // under which it was saved
  std::uint64_t sequence = 0; // rises with each save of one holder, so that a late one replaces no newer; 0: none
  std::int64_t at_ms = 0;
};

struct program_exit {
  static constexpr std::size_t output_bytes_max = 4'096;

  std::string how{}; // as "exit code 3"; empty: no copy has exited
  std::int64_t at_ms = 0;
  shared_text output = std::make_shared<const std::string>(); // its last lines
};

/// What the runner at one node does for a key.
struct program_host {
  bool is_offered = false; // the runner is connected to its node
  std::string copy{};      // empty: none runs
  std::string version{};
  bool has_held = false; // that copy has been the key's holder
  program_exit last_exit{};
  std::uint32_t failed_turns = 0; // how often in a row a copy of this version has failed as the holder
};

/// Two processes may give one session name, so the session of an exclusive key ends in the name of its copy.
inline constexpr char copy_sign = '~';

[[nodiscard]] constexpr std::string_view copy_in(std::string_view session) noexcept {
  return session.substr(session.rfind(copy_sign) + 1);
}

/// Who holds an exclusive key, and where its program is offered. Every other lease of the key waits in line.
///
/// Each request names its holder, and is refused unless that is `holder`. Orders rest on `lease` instead, so a clean
/// exit can hand them to the next holder.
struct key_line {
  static constexpr std::size_t hosts_max = 32;

  std::uint64_t lease = 0;                                  // 0: none
  std::uint64_t holder = 0;                                 // rises with each; 0: nobody holds the key
  std::uint64_t last_holder = 0;                            // 0: nobody ever has
  std::string why_recalled{};                               // empty: the holder may stay
  bool is_deserted = false;                                 // the key is flattened unless a successor comes in time
  std::map<std::string, program_host, std::less<>> hosts{}; // by node
  std::vector<std::int64_t> failures_ms{};                  // of the program, on all hosts, within its period
  std::string why_given_up{};                               // the program has halted the key; empty after a resume

  /// Whether the holder has left, and its orders rest for the next.
  [[nodiscard]] bool is_passing() const noexcept { return lease != 0 && holder == 0; }

  /// The node whose runner has started the copy of this session; empty: none has.
  [[nodiscard]] std::string_view host_of(std::string_view session) const noexcept {
    for (const auto& [node, host] : hosts)
      if (!host.copy.empty() && host.copy == copy_in(session))
        return node;
    return {};
  }
};

} // namespace cafnode::risk
