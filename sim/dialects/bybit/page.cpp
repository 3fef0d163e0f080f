#include "sim/dialects/bybit/page.hpp"

#include "sim/line/http_call.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

page::page(params& given, sizes allowed, bool cursor_on_last) : cursor_on_last_{cursor_on_last} {
  const std::int64_t limit = given.integer("limit").value_or(allowed.usual);
  if (limit < 1)
    given.refuse("limit invalid");
  room_ = std::min({limit, allowed.most, allowed.forced > 0 ? allowed.forced : allowed.most});
  const std::string cursor = decode_percent(given.text("cursor"));
  if (cursor.empty())
    return;
  constexpr std::string_view head = "page_args=";
  const bool is_ours = cursor.starts_with(head) && cursor.find('&') != std::string::npos;
  const auto key = is_ours ? read_integer(std::string_view{cursor}.substr(head.size(), cursor.find('&') - head.size()))
                           : std::nullopt;
  if (key && *key >= 0)
    below_ = static_cast<std::uint64_t>(*key);
  else
    given.refuse("cursor invalid");
}

bool page::wants(std::uint64_t key) {
  if (key >= below_)
    return false;
  has_more_ = room_ <= 0;
  return !has_more_;
}

void page::add(std::uint64_t key, std::string_view row) {
  rows_.append(rows_.empty() ? "" : ",").append(row);
  below_ = key;
  --room_;
}

std::string page::finish(std::string_view category_name) const {
  const bool goes_on = has_more_ || never_ends_ || (cursor_on_last_ && !rows_.empty());
  return fmt::format(R"({{"nextPageCursor":"{}","category":"{}","list":[{}]}})",
                     goes_on ? fmt::format("page_args%3D{}%26{}", below_, nonce_) : "", category_name, rows_);
}

} // namespace cafnode::sim::bybit
