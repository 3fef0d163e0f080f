#pragma once

#include "actors/pool/state/pool_command.hpp"
#include "runtime/consensus/log/value_table.hpp"

#include <map>

namespace cafnode::pool {

/// Checkpoints that were written beside the queue, as ordinary values of the log, because the queue was full. Every
/// node follows them: a node that starts may need one, and so may the next master. Pure; bounded by the log.
class queue_copies {
public:
  static constexpr std::string_view prefix = "queue-copy/pools/";

  /// What the keys of this checkpoint's pieces begin with. Masters that write the same bytes continue the same copy.
  [[nodiscard]] static std::string name_of(std::uint64_t base, std::string_view checkpoint);

  /// A piece was written or removed. Gives the whole checkpoint if this piece completes one.
  std::optional<command::checkpoint> take(const consensus::value& piece);

  /// The entry after which the newest whole copy was made; 0: there is none.
  [[nodiscard]] std::uint64_t base() const noexcept;
  [[nodiscard]] bool has(const std::string& name, std::uint64_t offset) const;
  /// The keys of at most `limit` pieces of copies that were made before the entry `base`.
  [[nodiscard]] std::vector<std::string> keys_before(std::uint64_t base, std::size_t limit) const;

private:
  struct copy {
    std::uint64_t base = 0;
    std::uint64_t total = 0;
    std::map<std::uint64_t, std::string> pieces; // by offset

    [[nodiscard]] bool is_whole() const noexcept;
  };

  std::map<std::string, copy, std::less<>> copies_; // by name
};

} // namespace cafnode::pool
