#include "sim/host/fault_table.hpp"

#include "runtime/base/numeric.hpp"
#include "sim/host/address_table.hpp"
#include "sim/host/json_params.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace cafnode::sim {

namespace {

constexpr std::array<std::string_view, static_cast<std::size_t>(fault_type::count_of_types)> names{
    "close",
    "garble",
    "test_request_storm",
    "expire_tokens",
    "forget_orders",
    "funding",
    "liquidate",
    "book",
    "announce_close",
    "fire_timers",
    "mute",
    "freeze",
    "delay",
    "drop_acks",
    "duplicate_replies",
    "delay_events",
    "duplicate_events",
    "reorder_events",
    "lose_events",
    "refuse_auth",
    "refuse_upgrade",
    "ignore_upgrade",
    "rate_limit",
    "reject_next",
    "late_cod",
    "no_cod",
    "query_lag",
    "maintenance",
    "settlement",
    "gap",
    "ignore_test",
    "execute_late",
    "stop_heartbeats",
    "clock_offset",
    "hold_orders",
    "unknown_outcome",
    "fail_edits",
    "delay_queries",
    "ban",
    "http_error",
    "bad_pages",
    "hedge_mode",
    "late_instruments",
    "mute_channel",
    "lag_channel",
    "cross_book",
    "bad_mark",
};

constexpr std::size_t run_bytes_max = 200;

std::string all_names(std::span<const fault_type> known) {
  std::vector<std::string_view> shown;
  for (std::size_t at = 0; at < names.size(); ++at)
    if (known.empty() || std::ranges::count(known, static_cast<fault_type>(at)) > 0)
      shown.push_back(names.at(at));
  return fmt::format("{}", fmt::join(shown, ", "));
}

/// "all", an account's name, or the id of a connection; objects say it in full.
std::optional<fault_target> read_target(const boost::json::value* given) {
  fault_target target;
  if (given == nullptr || given->is_null())
    return target;
  if (given->is_int64() && given->get_int64() > 0) {
    target.connection = static_cast<std::uint64_t>(given->get_int64());
    return target;
  }
  if (given->is_string()) {
    const std::string text{given->get_string().c_str()};
    target.account = text == "all" ? "" : text;
    return target;
  }
  if (!given->is_object())
    return std::nullopt;
  const auto connection = integer_param(given->get_object(), "connection").value_or(0);
  target.account = text_param(given->get_object(), "account").value_or("");
  target.connection = static_cast<std::uint64_t>(std::max<std::int64_t>(connection, 0));
  return target;
}

bool read_number(const boost::json::object& given, std::string_view name, std::int64_t& into) {
  if (!given.contains(name))
    return true;
  const auto number = integer_param(given, name);
  if (!number || *number < 0 || *number > 1'000'000'000)
    return false;
  into = *number;
  return true;
}

bool is_known_key(std::string_view key) {
  constexpr std::array<std::string_view, 8> keys{"type",   "target", "params", "count",
                                                 "for_ms", "at_ms",  "run",    "lease_ms"};
  return std::find(keys.begin(), keys.end(), key) != keys.end();
}

/// What is wrong with the params of `refuse_upgrade`, `ban` or `http_error`; empty if nothing is.
std::string check_refusal(const boost::json::object& params) {
  if (params.contains("address") &&
      (!params.at("address").is_string() || !is_ip_address(params.at("address").get_string().c_str())))
    return "'address' must be an IP address as GET /addresses shows it, without a port";
  std::int64_t seconds = 0;
  return read_number(params, "retry_after_s", seconds) ? ""
                                                       : "'retry_after_s' must be a whole number from 0 to 1000000000";
}

/// The same for the faults of public channels.
std::string check_channel(const fault_spec& spec) {
  const auto is_among = [&spec](std::string_view param, std::initializer_list<std::string_view> words) {
    return !spec.params.contains(param) || std::ranges::count(words, spec.text(param, "")) != 0;
  };
  if (!is_among("channel", {"all", "book", "ticker", "mark", "trades"}))
    return "'channel' must be all, book, ticker, mark or trades";
  if (!is_among("until", {"subscribe"}))
    return "'until' can only be subscribe";
  return is_among("how", {"frozen", "future", "zero"}) ? "" : "'how' must be frozen, future or zero";
}

/// The same for `liquidate` and `book`.
std::string check_booking(const fault_spec& spec) {
  if (const auto percent = spec.number("percent", 100); percent < 1 || percent > 100)
    return "'percent' must be a whole number from 1 to 100";
  if (spec.type != fault_type::book)
    return {};
  const auto word = spec.text("word", "");
  const auto is_plain = [](unsigned char letter) {
    return std::isalnum(letter) != 0 || letter == '_' || letter == ' ';
  };
  if (word.empty() || word.size() > run_bytes_max || !std::ranges::all_of(word, is_plain))
    return "'word' must be the booking's type, of letters, digits, spaces and _";
  return base::numeric::parse(spec.text("amount", "")) ? "" : "'amount' must be a number in quotes";
}

std::string check_params(const fault_spec& spec) {
  if (spec.type == fault_type::liquidate || spec.type == fault_type::book)
    return check_booking(spec);
  if (spec.type >= fault_type::mute_channel && spec.type <= fault_type::bad_mark)
    return check_channel(spec);
  const std::int64_t status = spec.params.contains("status") ? spec.number("status", 0) : 503;
  if ((spec.type == fault_type::http_error || spec.type == fault_type::ban) && (status < 200 || status > 599))
    return "'status' must be a whole number from 200 to 599";
  const std::string execute = spec.text("execute", "true");
  if (spec.type == fault_type::unknown_outcome && execute != "true" && execute != "false")
    return "'execute' must be true or false";
  const bool is_by_address = spec.type == fault_type::ban || spec.type == fault_type::http_error;
  if (is_by_address && !spec.target.account.empty())
    return "this fault strikes before the login: name an 'address' in 'params', not an account";
  return is_by_address || spec.type == fault_type::refuse_upgrade ? check_refusal(spec.params) : "";
}

base::failure<std::string> wrong(std::string why) {
  return base::failure{std::move(why)};
}

} // namespace

std::string_view name_of(fault_type type) noexcept {
  return names[static_cast<std::size_t>(type)];
}

std::optional<fault_type> fault_named(std::string_view name) noexcept {
  const auto found = std::find(names.begin(), names.end(), name);
  if (found == names.end())
    return std::nullopt;
  return static_cast<fault_type>(found - names.begin());
}

bool is_immediate(fault_type type) noexcept {
  return type < fault_type::mute;
}

bool fault_target::hits(std::uint64_t candidate, std::string_view its_account) const noexcept {
  if (connection != 0)
    return connection == candidate;
  return account.empty() || account == its_account;
}

std::int64_t fault_spec::number(std::string_view name, std::int64_t otherwise) const {
  return integer_param(params, name).value_or(otherwise);
}

std::string fault_spec::text(std::string_view name, std::string_view otherwise) const {
  return text_param(params, name).value_or(std::string{otherwise});
}

base::result<fault_spec, std::string> read_fault(const boost::json::object& given, std::span<const fault_type> known) {
  fault_spec spec;
  for (const auto& [key, value] : given)
    if (!is_known_key({key.data(), key.size()}))
      return wrong(fmt::format("unknown field '{}'; fields are type, target, params, count, for_ms, at_ms, run, "
                               "lease_ms",
                               std::string_view{key.data(), std::min<std::size_t>(key.size(), 40)}));
  const auto type = fault_named(text_param(given, "type").value_or(""));
  if (!type)
    return wrong("'type' must be one of: " + all_names(known));
  if (!known.empty() && std::ranges::count(known, *type) == 0)
    return wrong(fmt::format("this venue has no fault '{}'; it has: {}", name_of(*type), all_names(known)));
  spec.type = *type;
  const auto target = read_target(given.if_contains("target"));
  if (!target)
    return wrong(
        "'target' must be \"all\", an account, a connection's number, or {\"connection\":N} or {\"account\":NAME}");
  spec.target = *target;
  if (const auto* params = given.if_contains("params"); params != nullptr) {
    if (!params->is_object())
      return wrong("'params' must be an object");
    spec.params = params->get_object();
  }
  if (auto why = check_params(spec); !why.empty())
    return wrong(std::move(why));
  if (!read_number(given, "count", spec.count) || !read_number(given, "for_ms", spec.for_ms) ||
      !read_number(given, "at_ms", spec.at_ms) || !read_number(given, "lease_ms", spec.lease_ms))
    return wrong("'count', 'for_ms', 'at_ms' and 'lease_ms' must be whole numbers from 0 to 1000000000");
  spec.run = text_param(given, "run").value_or("");
  if (spec.run.size() > run_bytes_max)
    return wrong(fmt::format("'run' has more than {} bytes", run_bytes_max));
  if (spec.lease_ms > 0 && spec.run.empty())
    return wrong("'lease_ms' needs a 'run', which renews the lease");
  return spec;
}

std::uint64_t fault_table::add(fault_spec spec, base::time_point now) {
  if (active_.size() >= active_max)
    return 0;
  ++counts_[static_cast<std::size_t>(spec.type)];
  const std::int64_t strikes = spec.count;
  active_.push_back({next_id_, std::move(spec), now, strikes, 0, now});
  return next_id_++;
}

std::size_t fault_table::renew(std::string_view run, base::time_point now) {
  std::size_t count = 0;
  for (auto& fault : active_)
    if (fault.spec.run == run) {
      fault.renewed = now;
      ++count;
    }
  return count;
}

bool fault_table::remove(std::uint64_t id) {
  const auto found = std::find_if(active_.begin(), active_.end(), [id](const auto& fault) { return fault.id == id; });
  if (found == active_.end())
    return false;
  --counts_[static_cast<std::size_t>(found->spec.type)];
  active_.erase(found);
  return true;
}

const fault_spec* fault_table::look(fault_type type, std::uint64_t connection, std::string_view account,
                                    std::string_view address) const {
  if (!any(type))
    return nullptr;
  for (const auto& fault : active_) {
    const bool spent = fault.spec.count > 0 && fault.left == 0;
    if (fault.spec.type == type && !spent && fault.spec.target.hits(connection, account) &&
        (address.empty() || fault.spec.text("address", address) == address))
      return &fault.spec;
  }
  return nullptr;
}

std::optional<fault_spec> fault_table::strike(fault_type type, std::uint64_t connection, std::string_view account,
                                              std::string_view address) {
  const fault_spec* found = look(type, connection, account, address);
  if (found == nullptr)
    return std::nullopt;
  for (const auto& fault : active_)
    if (&fault.spec == found)
      use(fault.id, false);
  return *found;
}

void fault_table::use(std::uint64_t id, bool is_last) {
  auto& fault = *std::ranges::find(active_, id, &active_fault::id);
  ++fault.struck;
  if (is_last)
    fault.spec.count = fault.left = 1;
  if (fault.left > 0)
    --fault.left;
}

std::vector<active_fault> fault_table::take_ended(base::time_point now) {
  std::vector<active_fault> ended;
  const auto is_over = [now](const active_fault& fault) {
    const bool late = fault.spec.for_ms > 0 && now - fault.since >= std::chrono::milliseconds{fault.spec.for_ms};
    const bool is_orphan =
        fault.spec.lease_ms > 0 && now - fault.renewed >= std::chrono::milliseconds{fault.spec.lease_ms};
    return late || is_orphan || (fault.spec.count > 0 && fault.left == 0);
  };
  for (std::size_t at = 0; at < active_.size();) {
    if (!is_over(active_[at])) {
      ++at;
      continue;
    }
    ended.push_back(active_[at]);
    remove(active_[at].id);
  }
  return ended;
}

boost::json::object describe_fault(const active_fault& fault) {
  boost::json::object target;
  if (fault.spec.target.connection != 0)
    target["connection"] = fault.spec.target.connection;
  if (!fault.spec.target.account.empty())
    target["account"] = fault.spec.target.account;
  boost::json::object out{{"id", fault.id}, {"type", name_of(fault.spec.type)}, {"struck", fault.struck}};
  out["target"] = target.empty() ? boost::json::value("all") : boost::json::value(target);
  out["params"] = fault.spec.params;
  if (fault.spec.count > 0)
    out["left"] = fault.left;
  if (fault.spec.for_ms > 0)
    out["for_ms"] = fault.spec.for_ms;
  if (!fault.spec.run.empty())
    out["run"] = fault.spec.run;
  if (fault.spec.lease_ms > 0)
    out["lease_ms"] = fault.spec.lease_ms;
  return out;
}

} // namespace cafnode::sim
