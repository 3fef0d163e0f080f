#include "sim/dialects/common/requests.hpp"

#include "sim/dialects/common/versions.hpp"
#include "sim/host/order_audit.hpp"

namespace cafnode::sim {

void note_expired(host_services& host, const request_tag& tag, std::string_view label) {
  host.audit.record(
      "request_expired",
      {{"connection", socket_of(tag)}, {"account", tag.account}, {"method", tag.method}, {"label", label}});
}

void note_too_many(host_services& host, const request_tag& tag) {
  host.audit.record("too_many_requests",
                    {{"connection", tag.connection}, {"account", tag.account}, {"method", tag.method}});
}

void note_rejected(host_services& host, const order_request& asked, const api_status& why) {
  const auto words = [&why](const refusal&) { return refusal_words{why.code, why.message}; };
  order_audit{host.audit, words}.on_refusal(asked, {});
}

base::time_point seen_at(host_services& host, std::chrono::milliseconds forced, std::int64_t lag_max_ms) {
  const std::chrono::milliseconds drawn{lag_max_ms == 0 ? 0 : host.chance.between(0, lag_max_ms)};
  return host.now().steady - std::min<base::duration>(std::max(forced, drawn), query_lag_max);
}

std::optional<std::string> account_hit(host_services& host, const fault_spec& fault) {
  const client* one = host.find(fault.target.connection);
  std::string account{one != nullptr ? one->account() : std::string_view{fault.target.account}};
  if (fault.target.connection != 0 && account.empty())
    return std::nullopt;
  return account;
}

std::vector<fault_type> usual_faults(std::initializer_list<fault_type> more) {
  using enum fault_type;
  std::vector<fault_type> all{close,
                              garble,
                              mute,
                              freeze,
                              delay,
                              drop_acks,
                              duplicate_replies,
                              delay_events,
                              duplicate_events,
                              reorder_events,
                              lose_events,
                              refuse_auth,
                              refuse_upgrade,
                              ignore_upgrade,
                              rate_limit,
                              reject_next,
                              late_cod,
                              no_cod,
                              query_lag,
                              maintenance,
                              settlement,
                              gap,
                              mute_channel,
                              lag_channel,
                              cross_book,
                              bad_mark,
                              ignore_test,
                              execute_late,
                              clock_offset,
                              ban,
                              http_error,
                              hold_orders,
                              unknown_outcome,
                              fail_edits,
                              delay_queries,
                              hedge_mode,
                              bad_pages,
                              late_instruments,
                              forget_orders,
                              funding,
                              liquidate,
                              fault_type::book};
  all.insert(all.end(), more);
  return all;
}

} // namespace cafnode::sim
