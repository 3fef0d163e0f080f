#pragma once

#include "actors/venues/deaf_meter.hpp"
#include "actors/venues/request_ledger.hpp"
#include "actors/venues/rest/connection.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::venues::rest {

/// The requests for orders, from their sending to their one outcome. None is ever signed or sent twice.
class order_calls {
public:
  /// The exchange's word for placing, editing or cancelling.
  using op_namer = std::string_view (*)(endpoint kind);

  /// A request whose answer has come.
  struct taken {
    endpoint kind = endpoint_place;
    std::string instrument;
    base::time_point sent_at{};
  };

  /// `lane_name` is a literal.
  order_calls(connection& link, std::string_view lane_name, op_namer op_of);

  /// The id for a request that is sent now. 0: there is no room, or `valid_until_ms` is over.
  [[nodiscard]] request_id begin(endpoint kind, std::string_view instrument, std::int64_t valid_until_ms);

  /// A request that was begun is not sent after all; that is told at the next tick.
  void refuse(request_failed refusal) { refusals_.push_back(std::move(refusal)); }

  /// Whether the request has no outcome yet.
  [[nodiscard]] bool waits(request_id id) const noexcept { return ledger_.find(id).has_value(); }

  /// An answer has come. Nothing: no request waits for it, and `was_late` tells why.
  [[nodiscard]] std::optional<taken> take(request_id id);

  /// Whether the request ran into its deadline. Its owner was told "unknown", and finds the order by its label.
  [[nodiscard]] bool was_late(request_id id) { return ledger_.take_late(id).has_value(); }

  /// Ends a request whose REST call has failed as a whole.
  void fail(request_id id, request_failed failure);

  void take_deadlines();

  /// True if a request ran into its deadline.
  bool tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  /// Fails all that have no answer yet.
  void abandon();

  [[nodiscard]] std::size_t pending() const noexcept { return ledger_.size(); }

  [[nodiscard]] const venues::traffic& traffic() const noexcept { return ledger_.traffic(); }

private:
  std::string take_instrument(request_id id);
  void tell_refusals();
  void fail_unanswered(const ledger_entry& request, const std::string& why);

  connection& link_;
  std::string_view lane_name_;
  op_namer op_of_;
  request_ledger ledger_;
  std::map<request_id, std::string> instruments_; // of those that wait
  std::vector<request_failed> refusals_;
  deaf_meter deaf_;
};

} // namespace cafnode::venues::rest
