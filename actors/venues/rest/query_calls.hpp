#pragma once

#include "actors/venues/rest/client.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::venues::rest {

/// What a machine's owner asks by REST. Each request gets one answer, however many pages it takes; 0 is "no room".
class query_calls {
public:
  /// `credits`: what one REST request costs of `credits::other`.
  query_calls(client& rest, std::int64_t credits) : client_{rest}, credits_{credits} {}

  void tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  /// Fails all that have no answer yet.
  void abandon();

  [[nodiscard]] std::size_t pending() const noexcept { return open_.size(); }

  /// What the connection has spent: on REST, and these on its sockets.
  [[nodiscard]] venues::traffic traffic_with(const venues::traffic& orders) const noexcept;

protected:
  /// `what` is a literal.
  request_id begin(std::string_view what, bool is_urgent = false);

  /// Ends a request with its failure, or else with the event.
  void answer(request_id id, std::optional<request_failed> failure, const event& otherwise);

  /// `positions` for a market that has none.
  request_id no_positions();

  /// `machine::read`, where its result is known.
  request_id known_read(std::string result);

  /// `machine::read` of a path that begins with `prefix`.
  request_id read_path(std::string_view prefix, call what, std::string_view params);

  /// Answered by `read_answered`. `unchanged_code` refuses a setting that is so already, and counts as success.
  request_id change_setting(call what, std::optional<int> unchanged_code = {});

  /// A mass cancel counts as one request for orders.
  request_id begin_cancel_all();
  void end_cancel_all(request_id id, std::int64_t count, std::optional<request_failed> failure);

private:
  request_id answer_unasked(std::string_view what, std::string result);

  client& client_;
  std::int64_t credits_;
  request_id last_id_ = request_id{1} << 40U; // apart from those of sockets
  std::map<request_id, std::string_view> open_;
  std::vector<std::pair<request_id, std::string>>
      unasked_;             // answered at the next tick: a read's result, or no positions
  venues::traffic traffic_; // what the owner has paid for beside REST requests
};

} // namespace cafnode::venues::rest
