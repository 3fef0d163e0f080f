#pragma once

#include "actors/venues/bybit/paged_list.hpp"

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace cafnode::bybit {

/// What the machine's owner asks by REST. Each request gets one answer, however many pages it takes; 0 is "no room".
class queries {
public:
  using request_id = venues::request_id;

  explicit queries(rest_client& rest) : rest_{rest}, link_{rest.link()} {}

  request_id open_orders();

  /// By its id, or by its label if it has none.
  request_id look_up(const venues::order_ref& order);
  request_id closed_orders(std::string_view instrument, std::size_t offset);
  request_id fills_of(const venues::order_ref& order);
  request_id fills_since(std::string_view instrument, std::int64_t since_ms);
  request_id positions();
  request_id balances();
  request_id instruments();
  request_id read(std::string_view path, std::string_view params);
  request_id cancel_all(std::string_view instrument);

  void tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  /// Fails all that have no answer yet.
  void abandon();

  [[nodiscard]] std::size_t pending() const noexcept { return open_.size(); }

  /// What the owner has paid for beside REST requests.
  [[nodiscard]] const venues::traffic& traffic() const noexcept { return traffic_; }

private:
  struct order_search {
    request_id id = 0;
    std::string instrument, order_id, label;
    std::int64_t exchange_ms = 0; // of the first answer
    std::vector<venues::order_report> duplicates{};
  };

  struct fill_span {
    request_id id = 0;
    std::string instrument;
    std::int64_t from_ms = 0;
    std::int64_t until_ms = 0; // 0: until now
    int cuts = 0;
  };

  /// Where the closed orders of an instrument go on after so many.
  struct bookmark {
    std::string instrument;
    std::size_t offset = 0;
    std::string cursor;
  };

  request_id begin(std::string_view what, bool is_urgent = false);
  void search(order_search wanted, bool in_history);
  void read_span(fill_span span);
  void answer(request_id id, std::optional<venues::request_failed> failure, const venues::event& otherwise);

  rest_client& rest_;
  connection& link_;
  request_id last_id_ = request_id{1} << 40U; // apart from those of the trade lane
  std::map<request_id, std::string_view> open_;
  std::vector<request_id> no_positions_; // answered at the next tick
  std::deque<bookmark> bookmarks_;
  venues::traffic traffic_;
};

} // namespace cafnode::bybit
