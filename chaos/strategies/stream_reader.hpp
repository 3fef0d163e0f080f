#pragma once

#include "chaos/strategies/strategy_history.hpp"

namespace cafnode::chaos {

/// Follows the order stream from one number on, at whichever node it is given.
class stream_reader {
public:
  /// Adds a reading to `history`, which outlives this.
  stream_reader(strategy_history& history, std::string name, std::string key, std::uint64_t stream,
                std::uint64_t after);

  void read(const std::shared_ptr<const orders::order_stream>& stream, const std::string& node, std::int64_t at_us);

  void set_current(bool is_current) { reading().is_current = is_current; }

  /// Whether it has read from this one last.
  [[nodiscard]] bool follows(const orders::order_stream* stream) const noexcept { return last_.get() == stream; }

private:
  [[nodiscard]] stream_reading& reading() { return history_.readings[place_]; }

  strategy_history& history_;
  std::size_t place_;
  std::uint64_t stream_id_;
  std::uint64_t number_;
  std::shared_ptr<const orders::order_stream> last_;
};

} // namespace cafnode::chaos
