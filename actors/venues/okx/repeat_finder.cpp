#include "actors/venues/okx/repeat_finder.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <functional>

namespace cafnode::okx {

namespace {

/// Of all that an update says, but for its time.
std::uint64_t print_of(const order_row& row) noexcept {
  std::uint64_t print = 0;
  const auto add = [&print](std::uint64_t value) {
    print = (print ^ value) * 0x9e37'79b9'7f4a'7c15ULL;
    print ^= print >> 29U;
  };
  const auto& order = row.order;
  for (const std::string_view text : {std::string_view{order.order_id}, std::string_view{order.instrument},
                                      row.trade.id, row.edit_id, row.edit_result})
    add(text.empty() ? 1 : std::hash<std::string_view>{}(text));
  for (const auto number : {order.price, order.amount, order.filled})
    add(static_cast<std::uint64_t>(number.raw()));
  add(static_cast<std::uint64_t>(order.state));
  return print | 1U;
}

} // namespace

bool repeat_finder::is_repeat(order_row& row) {
  if (row.order.lacks != 0 || CAFNODE_MUTANT(okx_repeat_is_news))
    return false;
  if (buckets_.empty())
    buckets_.resize(std::size_t{1} << bucket_bits);
  const auto print = print_of(row);
  auto& bucket = buckets_[print >> (64U - bucket_bits)];
  for (const auto& one : bucket)
    if (one.print == print) {
      row.order.updated_ms = std::min(row.order.updated_ms, one.updated_ms);
      return true;
    }
  std::copy_backward(bucket.begin(), bucket.end() - 1, bucket.end());
  bucket.front() = {print, row.order.updated_ms};
  return false;
}

} // namespace cafnode::okx
