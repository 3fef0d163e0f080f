#pragma once

#include "actors/session/label_block.hpp"
#include "actors/session/request_way.hpp"

#include <deque>
#include <map>
#include <tuple>

namespace cafnode::session {

/// What the log has granted to a connection, less what a report on its way takes back.
class ahead_grants {
public:
  virtual ~ahead_grants() = default;

  /// As the log has it; null: the connection is another node's by now.
  [[nodiscard]] virtual const label_block* granted() const = 0;
  [[nodiscard]] virtual bool names(std::string_view key) const = 0;
  [[nodiscard]] virtual bool covers(std::string_view key, std::string_view instrument) const = 0;
  /// How much of that limit the requests that the log lacks may take together. Only for what `covers` allows.
  [[nodiscard]] virtual base::numeric reserved(const risk::reserve& limit) const = 0;
};

/// What a gate may send ahead of the log now. The gate counts against the grants what the log does not have yet.
///
/// A gate decides and writes the request's record in one step of the trading thread. So all that went ahead under
/// earlier grants is in the journal, and reaches the log before a report that takes those back.
class ahead_permit {
public:
  /// Records that the log may lack: far fewer than the order numbers that a successor leaves out.
  static constexpr std::uint64_t unlogged_max = 4'000;

  /// Null: nothing is granted any more.
  void use(const ahead_grants* grants) noexcept { grants_ = grants; }

  /// The log has the records up to `logged`. At the home of a direct pool, each order and edit counts against the
  /// reserves, ahead or not.
  void follow(std::uint64_t logged, bool is_home);

  [[nodiscard]] bool is_home() const noexcept { return is_home_; }

  /// Whether a successor would look at this key's orders in this instrument as they are at that time.
  [[nodiscard]] bool covers(std::string_view key, std::string_view instrument, std::int64_t exchange_ms) const;

  /// For a request that follows `record`.
  [[nodiscard]] request_way way_of(std::string_view key, std::string_view instrument, const risk::reserves& needs,
                                   std::uint64_t record) const;

  /// Of a request that goes ahead, by the exchange's clock.
  [[nodiscard]] std::int64_t deadline_ms() const;

  /// For the label of an order that goes ahead; none: the key has its usual code.
  [[nodiscard]] std::optional<std::uint32_t> spare_code_of(std::string_view key) const;

  /// The request with this record takes so much. What goes through the log may take more than is there.
  void count(std::uint64_t record, risk::reserves draws);

private:
  using limit_name = std::tuple<risk::reserve_kind, std::string, std::string>;

  [[nodiscard]] const label_block* granted() const { return grants_ != nullptr ? grants_->granted() : nullptr; }

  const ahead_grants* grants_ = nullptr;
  std::uint64_t logged_ = 0;
  bool is_home_ = false;
  std::deque<std::pair<std::uint64_t, risk::reserves>> unlogged_; // by record; bounded by the node's backlog
  std::map<limit_name, base::numeric, std::less<>> drawn_;        // their sums
};

} // namespace cafnode::session
