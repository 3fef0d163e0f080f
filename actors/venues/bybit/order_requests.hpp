#pragma once

#include "actors/venues/bybit/encode.hpp"
#include "actors/venues/bybit/rest_client.hpp"
#include "actors/venues/deaf_meter.hpp"
#include "actors/venues/request_ledger.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::bybit {

/// The requests of the trade lane, from their frame to their one outcome. None is ever signed or sent twice.
class order_requests {
public:
  using request_id = venues::request_id;

  explicit order_requests(rest_client& rest);

  /// 0: there is no room, or `valid_until_ms` is over.
  request_id place(const venues::order_request& order);
  request_id amend(const venues::edit_request& change);
  request_id cancel(const venues::order_ref& order);

  void on_answer(const frame_head& head);
  void take_deadlines();

  /// True if a request ran into its deadline.
  bool tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  /// Fails all that have no answer yet.
  void abandon();

  [[nodiscard]] std::size_t pending() const noexcept { return ledger_.size(); }

  [[nodiscard]] const venues::traffic& traffic() const noexcept { return ledger_.traffic(); }

private:
  [[nodiscard]] std::optional<trade_request> begin(venues::endpoint kind, std::string_view instrument,
                                                   std::int64_t valid_until_ms);
  std::string take_instrument(request_id id);
  void on_error(const frame_head& head);
  void fail_unanswered(const venues::ledger_entry& request, const std::string& why);

  rest_client& rest_;
  connection& link_;
  venues::request_ledger ledger_;
  std::map<request_id, std::string> instruments_;   // of those that wait
  std::vector<venues::request_failed> unsupported_; // never sent; told at the next tick
  venues::deaf_meter deaf_;
  bool has_told_ending_ = false;
};

} // namespace cafnode::bybit
