#pragma once

#include "actors/venues/registry.hpp"
#include "gateway/market/topic.hpp"

#include <array>
#include <functional>
#include <map>
#include <memory>

namespace cafnode::gateway {

/// What the exchange's list of instruments says of a name.
enum class listing_verdict : std::uint8_t { listed, unlisted, not_known };

/// The topics that one source has to supply, and each reader's share of them. A topic that nobody reads lingers, since
/// subscriptions cost credits. Pure.
class topic_table {
public:
  static constexpr std::size_t topics_max = 24'000;
  static constexpr std::chrono::seconds linger{30};
  static constexpr std::chrono::milliseconds tend_gap{250}; // between two walks through all topics
  /// After this long without a source a book is emptied.
  static constexpr std::chrono::seconds stale_book_max{2};
  /// A reader may hold so many times what it leaves free.
  static constexpr std::size_t share_per_free = 9;
  /// Of one reader's names that no list vouches for, the exchange is asked for so many at a time. A name that it
  /// refuses keeps its place.
  static constexpr std::size_t trials_max = 16;

  explicit topic_table(std::string exchange) : exchange_{std::move(exchange)} {}

  /// The exchange is of this venue and market now.
  void follow(const venues::market_rules& rules, const venues::venue_settings& settings);

  /// For the node itself. Null: there are too many. What is `essential` is refused only for the exchange's own limit.
  [[nodiscard]] std::shared_ptr<topic> want(const topic_name& name, base::time_point now, bool is_essential = false);
  /// For a reader, who is charged while the topic is read. It is subscribed after `admit`. Null: it has its share.
  [[nodiscard]] std::shared_ptr<topic> want_for(std::string_view reader, const topic_name& name, base::time_point now);
  /// Null: it is not wanted.
  [[nodiscard]] topic* find(const topic_name& name) const;
  void for_each(const std::function<void(topic&)>& visit) const;
  /// Those that the exchange is to be asked for.
  void for_each_admitted(const std::function<void(topic&)>& visit) const;

  /// Lets through what readers have asked for, as far as each can pay for the requests. Adds the ticker of each book
  /// where there is room, since it shows whether the book is muted. `is_live`: the exchange is connected.
  void admit(const std::function<listing_verdict(const std::string&)>& verdict_on, bool is_live, base::time_point now);
  /// Drops what has lingered, and empties books that are stale.
  void tend(base::moment now);
  void set_stale(std::string_view why, base::time_point now) const;

  /// Rises whenever a topic comes or goes.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

  [[nodiscard]] std::size_t size() const noexcept { return rows_.size(); }

  [[nodiscard]] const std::string& exchange() const noexcept { return exchange_; }

  [[nodiscard]] const venues::market_rules& rules() const noexcept { return rules_; }

private:
  /// How much of a connection topics take: their number, and then their load on each of two sockets.
  using load = std::array<std::size_t, 3>;

  struct row {
    std::shared_ptr<topic> kept;
    base::time_point wanted_at;
    load takes{};
    std::string reader{}; // who is charged; empty: the node
    bool is_admitted = true;
    bool is_proven = true; // the exchange is known to have it
    base::time_point on_trial_since{};
  };

  /// What a reader has spent of the exchange's requests to subscribe.
  struct request_debt {
    base::time_point paid_off_at{};
    base::time_point batch_ends{}; // what it asks for until then shares a request
  };

  [[nodiscard]] load load_of(const topic_name& name) const;
  [[nodiscard]] bool fits(const load& taken, const load& more) const;
  [[nodiscard]] bool is_within_share(std::string_view reader, const load& more, base::time_point now) const;
  [[nodiscard]] bool make_room(const load& more, base::time_point now);
  row& add(const topic_name& name, base::time_point now);
  void vet(row& one, listing_verdict verdict, bool is_live, base::time_point now);
  [[nodiscard]] bool is_in_debt(const std::string& reader, base::time_point now) const;
  [[nodiscard]] bool pays_request(const std::string& reader, base::time_point now);
  void want_witness(const std::string& instrument, base::time_point now);

  std::string exchange_;
  venues::market_rules rules_;
  venues::venue_settings settings_;
  std::map<topic_name, row> rows_;
  load taken_{};                              // by all rows
  std::map<std::string, request_debt> debts_; // of readers that have any
  std::uint64_t version_ = 0;
  base::time_point admit_from_{};
};

} // namespace cafnode::gateway
