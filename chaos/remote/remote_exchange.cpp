#include "chaos/remote/remote_exchange.hpp"

#include "chaos/stage/audit_file.hpp"

#include <boost/json/value.hpp>
#include <fmt/format.h>

#include <utility>

namespace cafnode::chaos {

remote_exchange::remote_exchange(const api_address& address, const std::string& run, std::string audit_file)
    : api_{address},
      audit_file_{std::move(audit_file)},
      lines_{address, {run, node_hand::lease}},
      control_{[this](const sim::http_call& call) { return lines_.ask(call); }, {run, node_hand::lease}} {}

remote_exchange::~remote_exchange() {
  copier_.reset();
  if (std::exchange(renewal_, nullptr))
    lines_.let_go();
}

base::result<std::int64_t, stage_failure> remote_exchange::connect() {
  const auto& where = api_.address().where;
  const auto status = api_.call("GET", "/status");
  if (!status && (status.fault().status == 401 || status.fault().status == 403))
    return base::failure{stage_failure{
        stage_failure::kind::not_allowed,
        fmt::format("the exchange-sim at {}: {}; --exchange-token-file takes the file of its --control-token-file",
                    where, status.fault().text)}};
  const auto clock = status && number_in(status.value(), "t_us") > 0 ? lines_.read_clock() : std::nullopt;
  if (!clock)
    return base::failure{stage_failure{stage_failure::kind::unreachable,
                                       fmt::format("no exchange-sim answers at {}: --exchange takes its control API{}",
                                                   where, status ? "" : "; " + status.fault().text)}};
  renewal_ = std::make_unique<life_sign>(
      [this] {
        lines_.renew();
        active_faults_ = control_.active();
      },
      std::chrono::milliseconds{500});
  if (audit_file_.empty()) {
    static_cast<void>(fetch_audit());
    copier_ = std::make_unique<life_sign>([this] { static_cast<void>(fetch_audit()); });
  }
  return clock->steady_us - clock->exchange_us;
}

bool remote_exchange::fetch_audit() {
  const std::lock_guard guard{audit_mutex_};
  while (!has_gap_) {
    const auto page = api_.call("GET", fmt::format("/audit?after={}", audit_next_.value_or(0)));
    if (!page)
      return false;
    const auto text = text_in(page.value(), "text");
    has_gap_ = (audit_next_ && number_in(page.value(), "first") != *audit_next_) || audit_.size() > audit_bytes_max;
    audit_ += text;
    audit_next_ = number_in(page.value(), "next");
    if (*audit_next_ >= number_in(page.value(), "end"))
      break;
  }
  return !has_gap_;
}

std::string remote_exchange::audit_so_far() {
  if (!audit_file_.empty())
    return latest_audit(audit_file_);
  static_cast<void>(fetch_audit());
  const std::lock_guard guard{audit_mutex_};
  return audit_;
}

std::string remote_exchange::audit() {
  if (!audit_file_.empty())
    return latest_audit(audit_file_);
  copier_.reset();
  return fetch_audit() ? audit_ : std::string{};
}

} // namespace cafnode::chaos
