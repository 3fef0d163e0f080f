#include "chaos/script/read_step.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/script/map_reader.hpp"
#include "chaos/script/read_check.hpp"
#include "chaos/script/read_script.hpp"
#include "conf/assignment.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

using conf::document_node;
using conf::fault_code;

namespace {

std::vector<std::string_view> fault_names() {
  std::vector<std::string_view> names;
  for (const auto& kind : fault_kinds())
    names.push_back(kind.type);
  return names;
}

const document_node* member_of(const document_node& map, std::string_view key) {
  const auto found = std::ranges::find(map.members, key, &conf::document_member::key);
  return found == map.members.end() ? nullptr : &found->value;
}

const fault_kind* kind_in(const document_node& map) {
  const auto* type = member_of(map, "type");
  return type == nullptr ? nullptr : find_fault_kind(conf::normalize_name(type->text));
}

/// The keys of a fault are its own and those of its kind; of a kind that there is not, whatever there is.
std::vector<std::string_view> fault_keys(const document_node& map, const fault_kind* kind) {
  std::vector<std::string_view> keys{"type", "target", "for"};
  if (kind != nullptr)
    for (const auto& param : kind->params)
      keys.push_back(param.name);
  else
    for (const auto& member : map.members)
      keys.push_back(member.key);
  return keys;
}

/// Counts and words in the one spelling that those who carry a fault out know.
std::string normalized_param(const fault_param& param, const std::string& text) {
  if (const auto count = conf::read_integer(text); count && param.type == param_type::count)
    return std::to_string(count.value());
  const auto word = conf::find_word(text, param.words);
  return word ? std::string{param.words[*word]} : text;
}

void read_params(const map_reader& in, const fault_kind& kind, fault_order& into) {
  for (const auto& param : kind.params) {
    const auto given = in.text(param.name);
    if (!given) {
      if (param.fallback.empty() && !in.has(param.name))
        in.blame("", fault_code::missing_key, fmt::format("{} needs '{}': {}", kind.type, param.name, param.what));
      continue;
    }
    if (const auto wrong = why_not(kind, param.name, normalized_param(param, *given)))
      in.blame(param.name, fault_code::bad_value, *wrong);
    else if (param.type == param_type::change && !conf::parse_assignments(*given))
      in.blame(param.name, fault_code::bad_value, conf::parse_assignments(*given).fault());
    else
      into.params.emplace(param.name, normalized_param(param, *given));
  }
}

/// The type, the target and the params; how long it lasts is read by who knows whether it is drawn.
script_fault read_fault_but_time(const map_reader& in) {
  script_fault out;
  out.where = in.map().at;
  if (!in.has("type") && in.map().kind == conf::node_kind::map)
    in.blame("", fault_code::missing_key, "a fault needs a type", "caf-chaos faults lists them");
  in.read_word("type", out.what.type, fault_names());
  in.read_target("target", out.what.target);
  if (const auto* kind = find_fault_kind(out.what.type))
    read_params(in, *kind, out.what);
  return out;
}

/// What is good by itself may not go together.
void refuse_clash(const map_reader& in, const fault_order& whole) {
  if (const auto clash = clash_in(whole))
    in.blame(clash->key, fault_code::contradiction, clash->text, std::string{clash->hint});
}

void read_rate(const map_reader& in, script_workload& into) {
  const auto given = in.text("rate");
  if (!given)
    return;
  const auto slash = given->find('/');
  const auto count = conf::read_unsigned(std::string_view{*given}.substr(0, slash));
  const auto unit = slash == std::string::npos ? std::string{} : conf::normalize_name(given->substr(slash + 1));
  constexpr std::uint64_t per_second_max = 1'000;
  if (!count || (unit != "s" && unit != "m"))
    in.blame("rate", fault_code::bad_value, "rate is a number of requests per second or minute", "write 5/s, or 30/m");
  else if (count.value() == 0 || count.value() > per_second_max)
    in.blame("rate", fault_code::out_of_range, fmt::format("rate is from 1 to {}", per_second_max));
  else
    into.per_minute = unit == "s" ? count.value() * 60 : count.value();
}

std::int64_t read_ticks(const map_reader& in) {
  const auto given = in.text("ticks_away");
  const auto count = conf::read_integer(given.value_or("1000"));
  if (count && std::abs(count.value()) <= 100'000)
    return count.value();
  in.blame("ticks_away", fault_code::out_of_range, "ticks_away is a whole number from -100000 to 100000",
           "below zero it trades at once");
  return 0;
}

/// What a request has beside its time and its connection.
std::vector<std::string_view> request_keys(std::string_view act) {
  if (act == "cancel")
    return {"order"};
  if (act == "edit")
    return {"order", "amount", "ticks_away", "keeps_price", "keeps_amount"};
  return {"side", "amount", "ticks_away", "post_only", "reduce_only", "immediate", "at_market"};
}

user_operation read_operation(const document_node& from, const std::string& path, conf::fault_sink& sink) {
  const auto* given = member_of(from, "do");
  auto keys = request_keys(given == nullptr ? "place" : conf::normalize_name(given->text));
  keys.insert(keys.end(), {"at", "connection", "do"});
  const map_reader in{from, path, sink, keys};
  user_operation out;
  out.at = in.moment("at").value_or(std::chrono::microseconds{0});
  std::string act = "place", side = "buy", amount = "10";
  std::uint64_t connection = 0, order = 0;
  in.read_word("do", act, {"place", "edit", "cancel"});
  in.read_word("side", side, {"buy", "sell"});
  in.read("connection", connection, 0, 63);
  in.read("order", order, 0, 1'000);
  in.read("amount", amount);
  in.read("post_only", out.post_only);
  in.read("reduce_only", out.reduce_only);
  in.read("immediate", out.immediate);
  in.read("at_market", out.at_market);
  in.read("keeps_price", out.keeps_price);
  in.read("keeps_amount", out.keeps_amount);
  out.act = act == "place" ? user_act::place : act == "edit" ? user_act::edit : user_act::cancel;
  out.connection = connection;
  out.aims_at = order;
  out.buys = side == "buy";
  out.ticks_away = read_ticks(in);
  const auto plain = base::normalize_number(amount);
  if (!plain)
    in.blame("amount", fault_code::bad_value, "amount " + plain.fault());
  else if (const auto read = base::numeric::parse(plain.value()); read && read.value() >= base::numeric{})
    out.amount = read.value(); // nothing, too: users are wrong now and then
  else
    in.blame("amount", fault_code::bad_value, "amount is a number from zero");
  return out;
}

} // namespace

script_fault read_fault(const document_node& from, const std::string& path, conf::fault_sink& sink) {
  const auto* kind = kind_in(from);
  auto keys = fault_keys(from, kind);
  if (kind != nullptr && kind->at == aim::actor)
    keys.emplace_back("pick");
  const map_reader in{from, path, sink, keys};
  auto out = read_fault_but_time(in);
  std::string pick = "all";
  in.read_word("pick", pick, {"all", "one"});
  out.picks_one = pick == "one";
  in.read("for", out.what.lasts);
  refuse_clash(in, out.what);
  return out;
}

script_step read_step(const document_node& from, const std::string& path, conf::fault_sink& sink) {
  const map_reader in{from, path, sink, {"id", "at", "wait", "fault", "parallel", "expect"}};
  script_step out;
  out.where = from.at;
  in.read_name("id", out.id);
  out.at = in.moment("at");
  in.read("wait", out.wait);
  if (const auto* one = in.find("fault"))
    out.faults.push_back(read_fault(*one, in.path_of("fault"), sink));
  in.each("parallel", faults_max, [&](const document_node& each, const std::string& where) {
    out.faults.push_back(read_fault(each, where, sink));
  });
  in.each("expect", checks_max, [&](const document_node& each, const std::string& where) {
    out.expects.push_back(read_expectation(each, where, sink));
  });
  if (in.has("fault") && in.has("parallel"))
    in.blame("parallel", fault_code::contradiction, "a step has 'fault' or 'parallel', not both",
             "put all of them below parallel");
  if (in.has("wait") && out.faults.size() + out.expects.size() > 0)
    in.blame("wait", fault_code::contradiction, "a step waits, or does something", "make two steps of it");
  if (from.kind == conf::node_kind::map && !in.has_unknown() && !in.has("wait") && !in.has("fault") &&
      !in.has("parallel") && !in.has("expect"))
    in.blame("", fault_code::missing_key, "this step does nothing", "it may have: wait, fault, parallel, expect");
  return out;
}

random_steps read_random(const document_node& from, const std::string& path, conf::fault_sink& sink) {
  const map_reader in{from, path, sink, {"for", "every", "at_once", "faults"}};
  random_steps out;
  std::uint64_t at_once = out.at_once;
  in.read("for", out.lasts);
  in.read("every", out.every);
  in.read("at_once", at_once, 1, faults_max);
  out.at_once = at_once;
  in.each("faults", checks_max, [&](const document_node& each, const std::string& where) {
    auto keys = fault_keys(each, kind_in(each));
    keys.push_back("weight");
    const map_reader one{each, where, sink, keys};
    random_fault drawn;
    drawn.what = read_fault_but_time(one);
    const auto* kind = find_fault_kind(drawn.what.what.type);
    if (kind != nullptr && kind->course == course_of::lasts && !one.has("for"))
      one.blame("", fault_code::missing_key, fmt::format("for how long does {} last?", kind->type),
                "add 'for: 1s to 5s'");
    one.read("for", drawn.lasts);
    if (one.has("for") || kind == nullptr || kind->course != course_of::lasts) {
      auto longest = drawn.what.what;
      longest.lasts = drawn.lasts.most;
      refuse_clash(one, longest);
    }
    one.read("weight", drawn.weight, 1, 1'000);
    out.faults.push_back(std::move(drawn));
  });
  if (from.kind == conf::node_kind::map && (!in.has("for") || out.faults.empty()))
    in.blame("", fault_code::missing_key, "random steps need 'for' and 'faults'", "add 'for: 2m' and a list of faults");
  else if (out.lasts <= out.every.least)
    in.blame("for", fault_code::contradiction, "it is over before the first fault comes",
             "write a longer 'for', or a shorter 'every'");
  return out;
}

sweep_steps read_sweep(const document_node& from, const std::string& path, conf::fault_sink& sink) {
  const map_reader in{from, path, sink, {"type", "target", "within"}};
  sweep_steps out{{{"kill_actor", {}}, from.at, true}};
  in.read_word("type", out.fault.what.type, {"kill_actor", "crash_actor", "freeze_actor"});
  in.read_target("target", out.fault.what.target);
  in.read("within", out.within);
  return out;
}

script_workload read_workload(const document_node& from, const std::string& path, conf::fault_sink& sink) {
  const map_reader in{from, path, sink, {"rate", "mix", "operations"}};
  script_workload out;
  read_rate(in, out);
  if (const auto* mix = in.find("mix")) {
    const map_reader parts{*mix, in.path_of("mix"), sink, {"place", "edit", "cancel"}};
    out.edits = out.cancels = 0;
    parts.read("place", out.places, 1, 1'000);
    parts.read("edit", out.edits, 0, 1'000);
    parts.read("cancel", out.cancels, 0, 1'000);
  }
  in.each("operations", operations_max, [&](const document_node& each, const std::string& where) {
    out.operations.push_back(read_operation(each, where, sink));
  });
  std::ranges::stable_sort(out.operations, {}, &user_operation::at);
  if (from.kind == conf::node_kind::map && !in.has_unknown() && !in.has("rate") && !in.has("operations"))
    in.blame("", fault_code::missing_key, "this workload sends no requests",
             "add 'rate: 2/s', or take the workload out");
  return out;
}

} // namespace cafnode::chaos
