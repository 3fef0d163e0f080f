#pragma once

#include "gateway/market/topic.hpp"

#include <functional>
#include <map>
#include <memory>

namespace cafnode::gateway {

/// The topics that one source has to supply. A topic that nobody reads lingers, since subscriptions cost credits. Pure.
class topic_table {
public:
  static constexpr std::size_t topics_max = 4'000;
  static constexpr std::chrono::seconds linger{30};
  /// After this long without a source a book is emptied.
  static constexpr std::chrono::seconds stale_book_max{2};

  explicit topic_table(std::string exchange) : exchange_{std::move(exchange)} {}

  /// Null: there are too many. What is `essential` is never refused.
  [[nodiscard]] std::shared_ptr<topic> want(const topic_name& name, base::time_point now, bool is_essential = false);
  /// Null: it is not wanted.
  [[nodiscard]] topic* find(const topic_name& name) const;
  void for_each(const std::function<void(topic&)>& visit) const;

  /// Drops what has lingered, and empties books that are stale.
  void tend(base::moment now);
  void set_stale(std::string_view why, base::time_point now) const;

  /// Rises whenever a topic comes or goes.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

  [[nodiscard]] std::size_t size() const noexcept { return rows_.size(); }

  [[nodiscard]] const std::string& exchange() const noexcept { return exchange_; }

private:
  struct row {
    std::shared_ptr<topic> kept;
    base::time_point wanted_at;
  };

  std::string exchange_;
  std::map<topic_name, row> rows_;
  std::uint64_t version_ = 0;
};

} // namespace cafnode::gateway
