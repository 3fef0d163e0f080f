#include "apps/ctl/fault.hpp"

#include "apps/ctl/views.hpp"
#include "conf/fault.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace cafnode::ctl {

namespace {

exit_code code_of_status(int status) {
  switch (status) {
  case 401:
  case 403:
    return exit_code::not_allowed;
  case 404:
    return exit_code::not_found;
  case 409:
  case 412:
    return exit_code::conflict;
  case 408:
  case 504:
    return exit_code::timed_out;
  default:
    return exit_code::failed;
  }
}

std::string or_empty(received<api::text> text) {
  return is_given(text) ? text_of(text) : "";
}

/// The faults of a configuration as the node found them; nothing of it can steer a terminal.
std::vector<conf::fault> config_faults(std::string_view details) {
  std::vector<conf::fault> out;
  const value parsed = exact_json::parse_or_null(details);
  const auto number = [](received<api::integer> field) {
    constexpr std::int64_t most = 1'000'000'000;
    return static_cast<std::uint32_t>(std::clamp<std::int64_t>(field.get(), 0, most));
  };
  for (const auto each : received<api::list<api::config_fault>>{parsed}) {
    conf::fault found;
    found.severity = each.severity() == "warning" ? conf::severity::warning : conf::severity::error;
    found.file = or_empty(each.file());
    found.line = number(each.line());
    found.column = number(each.column());
    found.message = or_empty(each.message());
    found.hint = or_empty(each.hint());
    found.excerpt = or_empty(each.excerpt());
    found.caret = number(each.caret());
    found.width = number(each.width());
    out.push_back(std::move(found));
  }
  return out;
}

} // namespace

ctl_fault fault_of_answer(int status, std::string_view body) {
  ctl_fault fault{code_of_status(status), "failed", fmt::format("the node answered with status {}", status),
                  "is it caf-node that answers there? --addr or CAF_ADDR says where"};
  const value answer = exact_json::parse_or_null(body);
  const auto error = received<api::error_response>{answer}.error();
  if (!error.code().json().is_string() || !is_given(error.message()))
    return fault;
  fault.word = text_of(error.code());
  fault.message = text_of(error.message());
  fault.hint = or_empty(error.hint());
  if (fault.word == "bad_config")
    fault.code = exit_code::bad_config;
  if (const auto details = error.details(); details.json().is_object() || details.json().is_array())
    fault.details = base::harmless_json(details.json().written());
  return fault;
}

ctl_fault fault_of_failure(const net::http_failure& failed, const std::string& address) {
  switch (failed.fault) {
  case net::http_fault::unreachable:
    return {exit_code::unreachable, "unreachable", failed.detail,
            failed.detail.find("Permission denied") != std::string::npos
                ? "only the user that runs the node, and root, can use its socket"
                : fmt::format("is caf-node running? --addr or CAF_ADDR says where (now {})", address)};
  case net::http_fault::timed_out:
    return {exit_code::timed_out, "timed_out", failed.detail, "--timeout gives it longer"};
  case net::http_fault::untrusted:
    return {exit_code::unreachable, "untrusted", failed.detail,
            "ask over the node's unix socket (--addr with its name or path), or with https:// before the address"};
  case net::http_fault::broken:
    break;
  }
  return {exit_code::unreachable, "broken_answer", failed.detail,
          fmt::format("is it caf-node that listens on {}?", address)};
}

std::string fault_text(const ctl_fault& fault, bool as_json) {
  const auto faults = as_json || fault.details.empty() ? std::vector<conf::fault>{} : config_faults(fault.details);
  if (!faults.empty()) // the message is the first of them
    return fmt::format("{}cafctl: {}\n", conf::format_faults(faults), printable(fault.hint));
  if (!as_json)
    return fmt::format("cafctl: {}\n{}", printable(fault.message),
                       fault.hint.empty() ? "" : fmt::format("        {}\n", printable(fault.hint)));
  std::string out = fmt::format(R"({{"error":{{"code":{},"message":{})", base::json_string(fault.word),
                                base::json_string(fault.message));
  if (!fault.hint.empty())
    out += ",\"hint\":" + base::json_string(fault.hint);
  if (!fault.details.empty())
    out += ",\"details\":" + fault.details;
  return out + "}}\n";
}

} // namespace cafnode::ctl
