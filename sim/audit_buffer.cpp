#include "sim/audit_buffer.hpp"

#include <algorithm>

namespace cafnode::sim {

void audit_buffer::append(std::string_view line) {
  if (next_ != nullptr)
    next_->append(line);
  if (pages_.empty() || pages_.back().size() + line.size() > page_bytes)
    pages_.emplace_back().reserve(page_bytes);
  pages_.back().append(line);
  if (pages_.size() > pages_max_) {
    first_ += pages_.front().size();
    pages_.pop_front();
  }
}

audit_buffer::page audit_buffer::read(std::uint64_t after) const {
  auto offset = first_;
  for (const std::string_view each : pages_) {
    if (after < offset + each.size())
      return {std::max(after, offset), each.substr(std::max(after, offset) - offset)};
    offset += each.size();
  }
  return {offset, {}};
}

} // namespace cafnode::sim
