#include "apps/ctl/strategy_commands.hpp"

#include "apps/ctl/account_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "apps/ctl/strategy_views.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/standard_output.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <thread>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

/// A pasted reason must not stand in the way of a halt.
std::string on_one_line(std::string text) {
  for (char& each : text)
    each = each == '\n' || each == '\r' || each == '\t' ? ' ' : each;
  return text;
}

using boost::json::object;

object scope_fields(const rule_scope& scope) {
  if (scope.is_all)
    return {{"all", true}};
  return scope.key.empty() ? object{{"pool", scope.pool}} : object{{"key", scope.key}};
}

std::string scope_name(const rule_scope& scope) {
  return scope.is_all        ? "all trading"
         : scope.key.empty() ? "pool " + base::to_lower(scope.pool)
                             : "key " + base::to_lower(scope.key);
}

/// "2" of "2 %".
std::string without_sign(std::string_view number, char sign) {
  number.remove_suffix(number.size() > 1 && number.ends_with(sign) ? 1 : 0);
  return std::string{base::trim_blanks(number)};
}

/// The number and the unit of "100USD" or "0.5 BTC". A unit that begins with a digit needs the blank.
std::pair<std::string, std::string> number_and_unit(std::string_view text) {
  text = base::trim_blanks(text);
  const auto cut = std::min(text.find(' '), text.find_first_not_of("0123456789.,_'+-"));
  const auto unit = cut != 0 && cut != std::string_view::npos ? base::trim_blanks(text.substr(cut)) : "";
  const auto is_letter = [](char sign) { return std::isalpha(static_cast<unsigned char>(sign)) != 0; };
  // One letter without a blank is an exponent or a multiple, which the node judges as a part of the number.
  if (unit.empty() || std::ranges::count_if(unit, is_letter) < (text[cut] == ' ' ? 1 : 2))
    return {std::string{text}, {}};
  return {std::string{text.substr(0, cut)}, std::string{unit}};
}

void add_limit_fields(object& body, const limit_options& limits) {
  for (const auto& [name, text] :
       {std::pair{"amount", limits.amount}, std::pair{"value", limits.value}, std::pair{"position", limits.position}}) {
    const auto [number, unit] = number_and_unit(text);
    if (!number.empty())
      body[fmt::format("max_{}", name)] = number;
    if (!unit.empty())
      body[fmt::format("{}_unit", name)] = unit;
  }
  const auto collar = without_sign(limits.collar, '%');
  for (const auto& [name, text] : {std::pair{"collar_percent", collar}, std::pair{"max_loss", limits.loss},
                                   std::pair{"loss_currency", limits.loss_currency},
                                   std::pair{"flatten_on_loss_percent", without_sign(limits.flatten_on_loss, '%')},
                                   std::pair{"option_slippage_percent", without_sign(limits.option_slippage, '%')}})
    if (!text.empty())
      body[name] = text;
  if (!limits.instrument.empty())
    body["instrument"] = limits.instrument;
  if (base::equal_ignoring_case(limits.rate, "off"))
    body["max_rate"] = "off";
  else if (!limits.rate.empty())
    body["max_rate"] = std::strtoll(limits.rate.c_str(), nullptr, 10);
}

exit_code tell_change(const options& chosen, const answer& said, const std::string& text) {
  if (!said)
    return fail(chosen, said.fault());
  put(chosen.as_json ? json_line(said.value()) : text);
  if (chosen.as_json)
    return exit_code::ok;
  const received<api::limit_change> change{said.value()}; // any change of the rules, with warnings or without
  for (const auto each : change.warnings())
    base::write_error(fmt::format("cafctl: warning: {}\n", each));
  return exit_code::ok;
}

answer post_rule(const options& chosen, const std::string& target, const object& body) {
  return client{chosen.where, chosen.timeout}.change("POST", target, boost::json::serialize(body));
}

object key_fields(const key_options& wanted) {
  object body{{"name", wanted.name}, {"read_only", wanted.is_read_only}, {"label_is_id", wanted.label_is_id}};
  body["pools"] = boost::json::array(wanted.pools.begin(), wanted.pools.end());
  if (const auto lease = parse_span_or_off(wanted.lease))
    body["lease_ms"] = lease->count();
  if (const auto within = parse_span_or_off(wanted.restore_within))
    body["restore_within_ms"] = within->count();
  if (!wanted.max_leverage.empty())
    body["max_leverage"] = without_sign(wanted.max_leverage, 'x');
  if (wanted.may_set_leverage)
    body["may_set_leverage"] = true;
  if (!wanted.flatten_on_lease_end.empty())
    body["flatten_on_lease_end_percent"] = without_sign(wanted.flatten_on_lease_end, '%');
  if (wanted.is_exclusive)
    body["exclusive"] = true;
  if (const auto within = parse_span_or_off(wanted.successor_within))
    body["successor_within_ms"] = within->count();
  add_limit_fields(body, wanted.limits);
  return body;
}

std::string market_query(const market_options& wanted) {
  return "instrument=" + percent_encoded(wanted.instrument) +
         (wanted.exchange.empty() ? "" : "&exchange=" + percent_encoded(wanted.exchange));
}

exit_code show_route(const options& chosen, const std::string& target,
                     const std::function<std::string(const value&, const look&)>& text) {
  return show_document(
      chosen, [&target](const client& node) { return node.get(target); }, text);
}

/// Setting a position changes none of its stops.
std::string stops_beyond(const options& chosen, const std::string& key, const std::string& pool) {
  const auto accounts = client{chosen.where, chosen.timeout}.get(
      fmt::format("/api/v1/accounts?pool={}&key={}", percent_encoded(pool), percent_encoded(key)));
  return accounts ? warning_lines(accounts.value(), chosen.how) : "";
}

} // namespace

std::optional<std::chrono::milliseconds> parse_span_or_off(const std::string& text) {
  return base::equal_ignoring_case(text, "off") || is_zero_span(text) ? std::chrono::milliseconds{0} : parse_span(text);
}

exit_code create_key(const options& chosen, const key_options& wanted) {
  const auto& path = wanted.secret_file;
  const int file = path.empty() ? -1 : ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (!path.empty() && file < 0)
    return fail(chosen,
                {exit_code::failed, "bad_file", fmt::format("{} cannot be made: {}", path, std::strerror(errno)),
                 "no key was made; name a file that is not there yet"});
  response<api::new_key> made = post_rule(chosen, "/api/v1/keys", key_fields(wanted));
  const auto secret = made ? text_of(made.body().secret()) + "\n" : std::string{};
  const bool is_saved =
      made && file >= 0 && ::write(file, secret.data(), secret.size()) == std::ssize(secret) && ::fsync(file) == 0;
  if (file >= 0)
    ::close(file);
  if (file >= 0 && !is_saved)
    ::unlink(path.c_str());
  if (made && file >= 0 && !is_saved)
    return fail(chosen,
                {exit_code::failed, "bad_file", "the key was made, but its secret could not be written to " + path,
                 "revoke the key, and create it again"});
  if (is_saved) {
    made.value().take("secret");
    made.value().set("secret_file", value::of_string(path));
  }
  return tell_change(chosen, made, made ? new_key_text(made.value()) : std::string{});
}

exit_code list_keys(const options& chosen) {
  return show_route(chosen, "/api/v1/strategies", keys_text);
}

exit_code show_key(const options& chosen, const std::string& name) {
  const auto get_key = [name = base::to_lower(name)](const client& node) -> answer {
    auto said = node.get("/api/v1/strategies?key=" + percent_encoded(name));
    if (!said)
      return said;
    for (const auto key : received<api::strategies>{said.value()}.keys())
      if (text_of(key.name()) == name)
        return key.json();
    return base::failure{
        ctl_fault{exit_code::not_found, "not_found", "no key has the name " + name, "`cafctl key ls` shows them"}};
  };
  return show_document(chosen, get_key, key_text);
}

exit_code revoke_key(const options& chosen, const std::string& name) {
  const response<api::revoke_result> said =
      client{chosen.where, chosen.timeout}.change("DELETE", "/api/v1/keys/" + percent_encoded(name));
  return tell_change(chosen, said, text_of(said.body().text()) + "\n");
}

exit_code clear_saved_value(const options& chosen, const std::string& name) {
  return tell_change(chosen, post_rule(chosen, "/api/v1/keys/" + percent_encoded(name) + "/clear-saved", {}),
                     fmt::format("key {} has no saved value now\n", base::to_lower(name)));
}

exit_code change_limits(const options& chosen, const rule_scope& scope, const limit_options& limits, bool clears) {
  auto body = scope_fields(scope);
  body["clear"] = clears;
  add_limit_fields(body, limits);
  const auto said = post_rule(chosen, "/api/v1/limits", body);
  const auto code = tell_change(
      chosen, said, fmt::format("the limits of {} are {}\n\n", scope_name(scope), clears ? "cleared" : "set"));
  if (said && !chosen.as_json) // so that a slip of the unit is seen
    static_cast<void>(show_route(
        chosen,
        fmt::format("/api/v1/strategies?key={}&pool={}", percent_encoded(scope.key), percent_encoded(scope.pool)),
        limits_text));
  return code;
}

exit_code list_limits(const options& chosen) {
  return show_route(chosen, "/api/v1/strategies", limits_text);
}

exit_code halt_trading(const options& chosen, const halt_options& wanted) {
  auto body = scope_fields(wanted.scope);
  body["reduce_only"] = wanted.is_reduce_only;
  body["keep_orders"] = wanted.keeps_orders;
  if (!wanted.reason.empty())
    body["reason"] = on_one_line(wanted.reason);
  const response<api::halt_result> said = post_rule(chosen, "/api/v1/halt", body);
  if (!said && (said.fault().code == exit_code::timed_out || said.fault().code == exit_code::conflict)) {
    auto fault = said.fault();
    fault.hint = "`cafctl order cancel --all` needs no master";
    return fail(chosen, fault);
  }
  return tell_change(chosen, said, text_of(said.body().text()) + "\n");
}

exit_code resume_trading(const options& chosen, const rule_scope& scope) {
  const response<api::resume_result> said = post_rule(chosen, "/api/v1/resume", scope_fields(scope));
  if (!said)
    return fail(chosen, said.fault());
  const auto others = halt_lines(said.body().halts(), said.body().restrictions(), chosen.how);
  return tell_change(chosen, said,
                     fmt::format("{}\n{}{}", said.body().text(), others.empty() ? "" : "still in force:\n", others));
}

exit_code set_position(const options& chosen, const position_options& wanted) {
  const auto by = wanted.by.empty() ? user_name() : wanted.by;
  object body{{"instrument", wanted.instrument},
              {"size", wanted.size},
              {"reason", on_one_line(wanted.reason)},
              {"by", by.empty() ? fmt::format("user {}", ::getuid()) : by}};
  for (const auto& [name, text] : {std::pair{"key", wanted.key}, std::pair{"pool", wanted.pool},
                                   std::pair{"was", wanted.was}, std::pair{"price", wanted.price}})
    if (!text.empty())
      body[name] = text;
  const response<api::position_change> said = post_rule(chosen, "/api/v1/positions", body);
  if (!said)
    return fail(chosen, said.fault());
  const auto done = said.body();
  const auto others = halt_lines(done.halts(), done.restrictions(), chosen.how);
  const auto stops = chosen.as_json ? "" : stops_beyond(chosen, wanted.key, text_of(done.pool()));
  return tell_change(chosen, said,
                     fmt::format("{} has {} {} in {}, and had {}\n{}{}{}", scope_name({wanted.key, wanted.pool}),
                                 done.size(), done.instrument(), done.pool(), done.was(), stops,
                                 others.empty() ? "" : "still in force:\n", others));
}

exit_code flatten_positions(const options& chosen, const flatten_options& wanted) {
  constexpr std::chrono::seconds for_trading{10}; // more than the node tries in vain
  auto body = scope_fields(wanted.scope);
  if (wanted.closes_account)
    body["account"] = true;
  body["slippage_percent"] = without_sign(wanted.slippage, '%');
  if (!wanted.option_slippage.empty())
    body["option_slippage_percent"] = without_sign(wanted.option_slippage, '%');
  if (!wanted.reason.empty())
    body["reason"] = on_one_line(wanted.reason);
  const response<api::flatten_result> said = client{chosen.where, chosen.timeout + for_trading}.change(
      "POST", "/api/v1/flatten", boost::json::serialize(body));
  if (!said)
    return fail(chosen, said.fault());
  const auto result = said.body();
  put(chosen.as_json ? json_line(said.value()) : flatten_text(result, chosen.how));
  if (!chosen.as_json && result.flat().get())
    put(fmt::format("`cafctl resume --{}` lifts the halt\n", wanted.scope.is_all ? "all" : scope_name(wanted.scope)));
  if (!chosen.as_json)
    for (const auto each : result.warnings())
      base::write_error(fmt::format("cafctl: warning: {}\n", each));
  return result.flat().get() ? exit_code::ok : result.running().get() ? exit_code::timed_out : exit_code::failed;
}

exit_code show_accounts(const options& chosen, const account_options& wanted) {
  std::string query;
  for (const auto& [name, text] :
       {std::pair{"key", wanted.key}, std::pair{"pool", wanted.pool}, std::pair{"currency", wanted.currency}})
    if (!text.empty())
      query += fmt::format("{}{}={}", query.empty() ? '?' : '&', name, percent_encoded(text));
  // The node asks the exchanges only once somebody looks.
  const auto get_loaded = [&](const client& node) -> answer {
    constexpr std::chrono::milliseconds pause{100};
    for (auto left = chosen.timeout;; left -= pause) {
      response<api::accounts> said = node.get("/api/v1/accounts" + query);
      if (!said.body().loading().get() || left < pause)
        return said;
      std::this_thread::sleep_for(pause);
    }
  };
  return show_document(chosen, get_loaded, [&](received<api::account_overview> accounts, const look& how) {
    return accounts_text(accounts, how, wanted.key.empty() && wanted.pool.empty());
  });
}

exit_code set_leverage(const options& chosen, const account_options& wanted) {
  const response<api::leverage> said = post_rule(
      chosen, "/api/v1/leverage",
      {{"pool", wanted.pool}, {"instrument", wanted.instrument}, {"leverage", without_sign(wanted.leverage, 'x')}});
  if (!said)
    return fail(chosen, said.fault());
  const auto done = said.body();
  put(chosen.as_json ? json_line(said.value())
                     : fmt::format("the leverage of {} is {}, for the whole account of {}\n", done.instrument(),
                                   done.leverage(), done.pool()));
  return exit_code::ok;
}

exit_code show_ticker(const options& chosen, const market_options& wanted) {
  return show_route(chosen, "/api/v1/market/ticker?" + market_query(wanted), ticker_text);
}

exit_code show_book(const options& chosen, const market_options& wanted) {
  return show_route(chosen, fmt::format("/api/v1/market/book?depth={}&{}", wanted.depth, market_query(wanted)),
                    book_text);
}

exit_code show_gateway(const options& chosen) {
  return show_route(chosen, "/api/v1/gateway", gateway_text);
}

} // namespace cafnode::ctl
