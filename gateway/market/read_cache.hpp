#pragma once

#include "gateway/market/exchange_read.hpp"
#include "runtime/base/time.hpp"
#include "runtime/base/token_bucket.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::gateway {

/// Stands between callers and an exchange's reads: equal ones are joined, lasting answers are kept, and each caller has
/// a cap on what is passed on. Pure.
class read_cache {
public:
  static constexpr std::size_t bytes_max = std::size_t{32} << 20U;
  static constexpr std::size_t waiters_max = 1'024; // for one read
  static constexpr base::token_bucket_config caller_cap{40, 10};

  struct question {
    std::string name;          // equal for equal reads
    std::string caller;        // a key; empty: anybody who has not logged in
    base::duration keep_for{}; // how long the answer is good
    std::int64_t cost = 1;     // of the caller's cap
  };

  /// True: the caller has to pass the read on, and give its result to `answer`. Else `done` is or will be called.
  [[nodiscard]] bool ask(const question& asked, on_read done, base::time_point now);
  void answer(const question& asked, const read_result& result, base::time_point now);
  void forget_old(base::time_point now);

  [[nodiscard]] bool is_waiting() const noexcept { return !waiting_.empty(); }

private:
  struct kept_answer {
    read_result result;
    base::time_point until;
  };

  std::map<std::string, std::vector<on_read>> waiting_;
  std::map<std::string, kept_answer> kept_;
  std::size_t kept_bytes_ = 0;
  std::map<std::string, base::token_bucket> caps_; // by caller
};

} // namespace cafnode::gateway
