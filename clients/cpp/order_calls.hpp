#pragma once

#include "clients/cpp/lease_renewer.hpp"
#include "clients/cpp/requests.hpp"

namespace cafnode::strategy {

/// Places, edits and cancels. Each returns when the inbox shows its result, and no repetition undoes a later request.
class order_calls {
public:
  static constexpr std::size_t new_ids_kept = 100'000;

  order_calls(session& at, lease_renewer& renewer);

  [[nodiscard]] task<outcome<order>> place(new_order wanted);
  [[nodiscard]] task<outcome<exit_pair>> place_exits(new_exits wanted);
  [[nodiscard]] task<outcome<order>> edit(std::string id, std::optional<number> price, std::optional<number> amount,
                                          std::optional<number> trigger_price);
  [[nodiscard]] task<outcome<std::optional<order>>> cancel(std::string id);
  [[nodiscard]] task<outcome<std::uint64_t>> cancel_all(std::string instrument, std::optional<order_side> side,
                                                        protective_stops stops);

private:
  [[nodiscard]] repeated_call call_of(std::string method, json::object params) const;
  [[nodiscard]] task<outcome<order>> change(repeated_call& what, const std::string& id, bool is_first);
  [[nodiscard]] outcome<std::optional<order>> order_in(const outcome<json::value>& result, const std::string& id);
  [[nodiscard]] task<void> show(const json::value& result, const order& response, const std::string& id);
  [[nodiscard]] json::object params_about(const std::string& id) const;
  /// `method` is empty for any.
  void supersede(std::string_view method, const json::object& filter,
                 protective_stops stops = protective_stops::cancel);
  [[nodiscard]] bool is_protective(const json::value& id) const;

  session& session_;
  lease_renewer& renewer_;
  std::int64_t began_ms_;
  std::list<repeated_call*> changes_;                   // placements and edits that may still be repeated
  recent_map<std::string, bool> new_ids_{new_ids_kept}; // that were sent as `first`
};

} // namespace cafnode::strategy
