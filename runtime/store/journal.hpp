#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::store {

/// Keeps records in the order in which they came, through crashes. Any thread.
class journal {
public:
  virtual ~journal() = default;

  /// Takes one record, of 1 MiB at most, and gives its number: 1 for the first there ever was, then one more each.
  /// Waits for no disk.
  virtual std::uint64_t append(std::string_view record) = 0;

  /// The record of this number and all before it survive a loss of power.
  [[nodiscard]] virtual std::uint64_t synced() const noexcept = 0;

  /// Calls `reached` once, when `number` is synced: from inside this call if it is already, else where the journal
  /// writes, which waits for it: it only passes word on. Never called when the journal ends before.
  virtual void when_synced(std::uint64_t number, std::function<void()> reached) = 0;

  /// Why nothing may be begun that has to be kept, in a sentence for the operator; empty: it may. What is appended all
  /// the same is kept as soon as there is room.
  [[nodiscard]] virtual std::string trouble() const = 0;
};

/// What records add up to; the snapshot is made of it. One is used at the start, and another one for each snapshot, on
/// a thread that is nobody else's.
class digest {
public:
  virtual ~digest() = default;

  /// One item of the snapshot, as `write` gave it. All of them come before the first record.
  virtual void recall(std::string_view item) = 0;

  /// A record after the snapshot; in order, without a gap.
  virtual void apply(std::uint64_t number, std::string_view record) = 0;

  /// Gives everything that has to be known, item by item, each of 1 MiB at most.
  virtual void write(const std::function<void(std::string_view)>& item) const = 0;

  /// Whether what it has read is of a later release. The journal is then not opened, and its files stay as they are.
  [[nodiscard]] virtual bool is_of_later_release() const { return false; }

  /// Whether it has converted something that it read. A snapshot is then made at once, so that this happens only once.
  [[nodiscard]] virtual bool has_converted() const { return false; }
};

using digest_maker = std::function<std::unique_ptr<digest>()>;

} // namespace cafnode::store
