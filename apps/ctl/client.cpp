#include "apps/ctl/client.hpp"

#include "control/generated/received.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

namespace cafnode::ctl {

namespace {

constexpr std::size_t pages_max = 1'000; // a node that always names a next page must not hold us for ever
constexpr const char* https_hint = ". If that port has TLS, nothing has happened: write https:// before the address";
constexpr std::chrono::milliseconds probe_patience{1'000}; // TCP, TLS and a request, half around the world

template<class Number>
std::optional<Number> parse_number(std::string_view text) {
  Number number{};
  const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), number);
  return fault == std::errc{} && end == text.data() + text.size() ? std::optional{number} : std::nullopt;
}

/// On the command line a bare number counts seconds.
std::optional<std::chrono::milliseconds> read_span(std::string_view text) {
  const bool is_bare = text.find_first_not_of("0123456789_.") == std::string_view::npos;
  const auto span = base::parse_duration(std::string{text} + (is_bare ? "s" : ""));
  return span ? std::optional{span.value()} : std::nullopt;
}

/// Cuts the host off `text`; what is left begins with ':' or is empty.
std::string_view take_host(std::string_view& text) {
  const bool is_bracketed = text.starts_with('[');
  const auto end = is_bracketed ? text.find(']') : text.find(':');
  const std::string_view host = text.substr(is_bracketed ? 1 : 0, is_bracketed ? end - 1 : end);
  text.remove_prefix(end == std::string_view::npos ? text.size() : end + (is_bracketed ? 1 : 0));
  return host;
}

/// Appends each list of the page, not only its rows, to the list of that name in `whole`.
void add_lists(value& whole, value& page) {
  for (auto& list : page.items) {
    if (!list.is_array())
      continue;
    if (const auto known = std::ranges::find(whole.items, list.name, &value::name); known != whole.items.end())
      std::ranges::move(list.items, std::back_inserter(known->items));
    else
      whole.items.push_back(std::move(list));
  }
}

bool is_success(int status) {
  return status >= 200 && status < 300;
}

net::http_call request_of(const node_address& node, net::http_question what, const std::string& relay,
                          std::chrono::milliseconds timeout) {
  net::http_call asked;
  asked.host = node.host;
  asked.port = node.port;
  asked.socket = node.socket;
  asked.tls = node.tls;
  asked.trusted_only = what.method != "GET" || !node.token.empty();
  asked.method = what.method;
  asked.target = what.target;
  asked.timeout = timeout;
  if (what.method != "GET")
    asked.headers.emplace_back("X-Caf-Node", "1");
  if (!node.token.empty() && node.socket.empty())
    asked.headers.emplace_back("Authorization", fmt::format("Bearer {}", node.token.reveal()));
  if (!relay.empty())
    asked.headers.emplace_back("X-Caf-Relay", relay);
  if (!what.body.empty())
    asked.headers.emplace_back("Content-Type", "application/json");
  asked.body = std::move(what.body);
  return asked;
}

/// What one node made of a request.
struct node_reply {
  answer said;
  bool is_final = true; // false: another node may do better

  /// Of several replies the worthiest is shown. That something may have happened counts more than a later refusal.
  [[nodiscard]] int worth() const {
    if (said)
      return is_final ? 5 : 4;
    if (said.fault().code == exit_code::timed_out)
      return said.fault().word == "answer_lost" ? 2 : 3;
    return said.fault().code == exit_code::unreachable ? 0 : 1;
  }

  [[nodiscard]] std::string shortfall() const { return said ? "the log has not confirmed it" : said.fault().message; }
};

node_reply ask_one_node(const node_address& node, const net::http_call& asked) {
  const auto answered = net::http_fetch(asked);
  if (!answered && answered.fault().sent && asked.method != "GET")
    return {base::failure{ctl_fault{exit_code::timed_out, "answer_lost", answered.fault().detail,
                                    std::string{"it may still have happened: look before asking again"} +
                                        (node.tls || !node.socket.empty() ? "" : https_hint)}},
            false};
  if (!answered)
    return {base::failure{fault_of_failure(answered.fault(), node.text())}, false};
  if (const auto status = answered.value().status; !is_success(status))
    return {base::failure{fault_of_answer(status, answered.value().body)}, status != 503 && status != 504};
  auto parsed = exact_json::parse_json(answered.value().body);
  if (!parsed)
    return {base::failure{ctl_fault{exit_code::failed, "broken_answer", "the answer cannot be read: " + parsed.fault(),
                                    fmt::format("is it caf-node that listens on {}?", node.text())}},
            false};
  const bool is_final = asked.method == "GET" || !received<api::rule_change>{parsed.value()}.durable().is_false();
  return {std::move(parsed).value(), is_final};
}

/// A halt, a cancel, and the wait for cancels: they mean the same at every node, and a second one does no harm.
bool lowers_risk(std::string_view method, std::string_view target) {
  const auto path = target.substr(0, target.find('?'));
  return (method == "POST" && path == "/api/v1/halt") || (method == "DELETE" && path == "/api/v1/orders") ||
         (method == "GET" && path == "/api/v1/cancels");
}

/// None: it answers. A host that accepts connections may still be frozen, so only an answer counts.
std::optional<ctl_fault> probe_node(const node_address& node, std::chrono::milliseconds timeout) {
  const auto answered = net::http_fetch(request_of(node, {"GET", "/livez", {}, {}}, {}, timeout));
  if (!answered)
    return fault_of_failure(answered.fault(), node.text());
  if (is_success(answered.value().status))
    return std::nullopt;
  return ctl_fault{exit_code::unreachable,
                   "broken_answer",
                   fmt::format("{} answers /livez with status {}", node.text(), answered.value().status),
                   {}};
}

} // namespace

std::string node_address::text() const {
  if (!socket.empty())
    return socket;
  return host.find(':') == std::string::npos ? fmt::format("{}:{}", host, port) : fmt::format("[{}]:{}", host, port);
}

std::optional<node_address> parse_address(std::string_view text) {
  constexpr std::string_view scheme = "http://", encrypted = "https://", local = "unix:";
  node_address where;
  if (text.starts_with(local))
    text.remove_prefix(local.size());
  if (text.starts_with('/') || text.starts_with("./") || (text.ends_with(".sock") && text.find('/') < text.find(':'))) {
    where.socket = text;
    return where;
  }
  where.encrypted = text.starts_with(encrypted);
  if (where.encrypted || text.starts_with(scheme))
    text.remove_prefix(where.encrypted ? encrypted.size() : scheme.size());
  if (text.ends_with('/'))
    text.remove_suffix(1);
  if (text.starts_with('[') && text.find(']') == std::string_view::npos)
    return std::nullopt;
  where.host = take_host(text);
  const bool is_plain = std::all_of(where.host.begin(), where.host.end(), [](char c) { return c > ' ' && c < 0x7F; });
  if (where.host.empty() || !is_plain || where.host.find('/') != std::string::npos)
    return std::nullopt;
  if (text.empty())
    return where;
  const auto port = parse_number<std::uint16_t>(text.substr(1));
  if (!text.starts_with(':') || !port || *port == 0)
    return std::nullopt;
  where.port = *port;
  return where;
}

std::optional<std::chrono::milliseconds> parse_span(std::string_view text) {
  const auto span = read_span(text);
  return span && span->count() > 0 && *span <= std::chrono::hours{24} ? span : std::nullopt;
}

bool is_zero_span(std::string_view text) {
  return read_span(text) == std::chrono::milliseconds{0};
}

std::string percent_encoded(std::string_view text) {
  std::string out;
  for (const char letter : text) {
    const bool is_plain = (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
                          (letter >= '0' && letter <= '9') ||
                          std::string_view{"-._~"}.find(letter) != std::string_view::npos;
    out += is_plain ? std::string{letter} : fmt::format("%{:02X}", static_cast<unsigned char>(letter));
  }
  return out;
}

void node_list::pass_over(const std::string& address, const std::string& why) {
  if (tell && told.insert(address).second)
    tell(fmt::format("{}: {}", address, why));
}

base::result<std::size_t, ctl_fault> node_list::first_answering(const std::vector<std::size_t>& places,
                                                                std::chrono::milliseconds timeout) {
  std::vector<std::string> causes(places.size());
  auto left = timeout;
  for (auto patience = probe_patience; left.count() > 0; left -= patience, patience *= 2) {
    const auto wait = std::min(patience, left);
    probes.clear();
    for (const auto place : places) {
      probes.push_back(std::async(std::launch::async, probe_node, nodes[place], wait));
      // Usually the first answers at once, and no other node is disturbed.
      if (probes.size() == 1 && probes.front().wait_for(wait / 4) == std::future_status::ready && !probes.front().get())
        return place;
    }
    bool may_be_slow = false;
    for (std::size_t at = 0; at < places.size(); ++at) {
      const auto& failed = probes[at].get();
      if (!failed) {
        for (std::size_t before = 0; before < at; ++before)
          pass_over(nodes[places[before]].text(), causes[before]);
        return places[at];
      }
      causes[at] = failed->message;
      may_be_slow = may_be_slow || failed->code == exit_code::timed_out;
    }
    if (!may_be_slow)
      break;
  }
  return base::failure{ctl_fault{exit_code::unreachable, "unreachable",
                                 fmt::format("no node answers: {}", fmt::join(causes, "; ")),
                                 "nothing was sent. Is caf-node running? --addr or CAF_ADDR says where. A port with "
                                 "TLS needs https:// and --ca-file"}};
}

const node_address& client::current() const {
  return where_.list ? where_.list->nodes[where_.list->current] : where_;
}

answer client::call(const std::string& method, const std::string& target, std::string body) const {
  const auto ask = [&](const node_address& node) {
    return ask_one_node(node, request_of(node, {method, target, {}, body}, where_.relay, timeout_));
  };
  auto best = ask(current());
  auto* list = where_.list.get();
  if (list == nullptr || best.is_final || !(lowers_risk(method, target) || (method == "GET" && list->repeats_reads)))
    return std::move(best.said);
  std::vector<std::size_t> others;
  for (std::size_t place = 0; place < list->nodes.size(); ++place)
    if (place != list->current)
      others.push_back(place);
  auto last = std::pair{list->current, best.shortfall()};
  while (!others.empty()) {
    const auto next = list->first_answering(others, std::min(timeout_, 3 * probe_patience));
    if (!next)
      break;
    list->pass_over(list->nodes[last.first].text(), last.second);
    others.erase(others.begin(), std::ranges::find(others, next.value()) + 1);
    auto reply = ask(list->nodes[next.value()]);
    last = {next.value(), reply.shortfall()};
    if (reply.worth() > best.worth()) {
      best = std::move(reply);
      list->current = next.value();
    }
    if (best.said && best.is_final)
      break;
  }
  return std::move(best.said);
}

answer client::change(const std::string& method, const std::string& target, std::string body) const {
  constexpr std::int64_t longest = 60'000; // what the node accepts
  const std::int64_t inner = std::clamp<std::int64_t>(timeout_.count() * 9 / 10, 1, longest);
  const char separator = target.find('?') == std::string::npos ? '?' : '&';
  return call(method, fmt::format("{}{}timeout_ms={}", target, separator, inner), std::move(body));
}

answer client::get_pages(const std::string& target, char separator, std::string_view list) const {
  value merged{value::kind::object};
  std::string after;
  for (std::size_t page = 0; page < pages_max; ++page) {
    const std::string here =
        after.empty() ? target : fmt::format("{}{}after={}", target, separator, percent_encoded(after));
    answer answered = get(here);
    if (!answered || !answered.value().is_object())
      return answered;
    add_lists(merged, answered.value());
    const value& next = answered.value()["next"];
    if (!next.is_string())
      break;
    after = next.string();
  }
  auto rows = merged.take(list);
  merged.set(list, {value::kind::array, {}, {}, std::move(rows.items)});
  return merged;
}

ctl_fault client::follow(const std::string& target, const std::function<void(std::string_view)>& on_line) const {
  const auto asked = request_of(current(), {"GET", target, {}, {}}, where_.relay, timeout_);
  const auto answered = net::http_follow(asked, [&on_line](std::string_view line) {
    on_line(line);
    return true;
  });
  if (!answered)
    return fault_of_failure(answered.fault(), current().text());
  if (!is_success(answered.value().status))
    return fault_of_answer(answered.value().status, answered.value().body);
  return {exit_code::unreachable, "ended", "the node ended the stream",
          "it is stopping, or has stopped; or the token was replaced"};
}

} // namespace cafnode::ctl
