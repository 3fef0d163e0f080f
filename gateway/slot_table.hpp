#pragma once

#include <deque>
#include <vector>

namespace cafnode::gateway {

/// Records of open requests, which are used again with the memory that they hold. A record keeps its address. There are
/// as many as were ever open at once, which the sockets' limits bound.
template<class Record>
class slot_table {
public:
  /// It has the values of its last use.
  [[nodiscard]] Record& take() {
    if (free_.empty())
      return records_.emplace_back();
    auto& record = *free_.back();
    free_.pop_back();
    return record;
  }

  void give_back(Record& record) { free_.push_back(&record); }

private:
  std::deque<Record> records_;
  std::vector<Record*> free_;
};

} // namespace cafnode::gateway
