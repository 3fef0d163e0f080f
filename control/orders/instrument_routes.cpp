#include "actors/orders/instrument_book.hpp"
#include "control/api_call.hpp"
#include "control/json_writer.hpp"
#include "control/request_reader.hpp"
#include "control/request_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::control {

namespace {

using shared_table = std::shared_ptr<const orders::instrument_table>;

struct listed_exchange {
  std::string name;
  shared_table table; // null: not read yet
};

/// What each exchange has listed, by its name.
std::vector<listed_exchange> tables_of(const node_views& views, const std::string& exchange) {
  std::vector<listed_exchange> all;
  if (views.instruments)
    for (const auto& [name, book] : views.instruments())
      if (exchange.empty() || name == exchange)
        all.push_back({name, book ? book->table() : nullptr});
  return all;
}

char upper(char c) noexcept {
  return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
}

/// Whether `name` has the parts of `pattern`, which stand between asterisks, in their order.
bool has_parts(std::string_view name, std::string_view pattern) {
  while (!pattern.empty()) {
    const auto part = pattern.substr(0, pattern.find('*'));
    const auto found = std::search(name.begin(), name.end(), part.begin(), part.end(),
                                   [](char a, char b) { return upper(a) == upper(b); });
    if (found == name.end() && !part.empty())
      return false;
    name.remove_prefix(static_cast<std::size_t>(found - name.begin()) + part.size());
    pattern.remove_prefix(std::min(part.size() + 1, pattern.size()));
  }
  return true;
}

std::string_view word_of(venues::instrument_state state) noexcept {
  return state == venues::instrument_state::open     ? "open"
         : state == venues::instrument_state::paused ? "paused"
                                                     : "over";
}

/// Leaves the object open.
void write_instrument(json_writer& out, std::string_view exchange, const venues::instrument_rules& each) {
  out.open_object().field("exchange", exchange).field("name", each.name).field("kind", each.kind);
  out.field("state", word_of(each.state)).field("currency", each.currency).field("tick", each.tick.to_string());
  out.field("base_currency", each.base_currency).field("quote_currency", each.quote_currency);
  out.field("settlement_currency", each.settlement_currency);
  out.key("tick_steps").open_array();
  for (const auto& step : each.steps)
    out.open_object().field("above", step.above.to_string()).field("tick", step.tick.to_string()).close_object();
  out.close_array().field("amount_min", each.amount_min.to_string());
  out.field("amount_step", each.amount_step.to_string()).field("contract", each.contract.to_string());
  out.field("expires_ms", each.expires_ms == 0 ? std::nullopt : std::optional{each.expires_ms});
  out.field("value_min", each.value_min.is_zero() ? std::nullopt : std::optional{each.value_min.to_string()});
  out.field("unit_size", each.unit_size.is_zero() ? std::nullopt : std::optional{each.unit_size.to_string()});
  out.field("inverse", each.is_inverse);
  out.field("unusable", each.unusable.empty() ? std::nullopt : std::optional{each.unusable});
}

struct instrument_filter {
  std::string exchange, name, after;
  std::uint64_t limit = page_rows_default;
};

reading<instrument_filter> read_filter(const net::http_request& request) {
  auto exchange = read_text(request, "exchange", text_kind::connection);
  auto name = read_text(request, "name", text_kind::path);
  auto after = read_text(request, "after", text_kind::path);
  for (const auto* each : {&exchange, &name, &after})
    if (!*each)
      return base::failure{each->fault()};
  const auto limit = read_count(request, "limit", page_rows_default, 1, page_rows_max);
  if (!limit)
    return base::failure{limit.fault()};
  return instrument_filter{std::move(exchange).value(), std::move(name).value(), std::move(after).value(),
                           limit.value()};
}

/// Writes the rows of one page; gives the last one if there are more.
std::optional<std::string> write_page(json_writer& out, const std::vector<listed_exchange>& all,
                                      const instrument_filter& filter) {
  std::uint64_t written = 0;
  std::string last;
  const auto slash = std::min(filter.after.find('/'), filter.after.size());
  const std::pair behind{filter.after.substr(0, slash), filter.after.substr(std::min(slash + 1, filter.after.size()))};
  for (const auto& [exchange, table] : all) {
    if (!table || exchange < behind.first)
      continue;
    for (const auto& each : table->all()) {
      if ((exchange == behind.first && each.name <= behind.second) || !has_parts(each.name, filter.name))
        continue;
      if (written++ == filter.limit)
        return last;
      write_instrument(out, exchange, each);
      out.close_object();
      last = exchange + "/" + each.name;
    }
  }
  return std::nullopt;
}

} // namespace

/// Read from what the connections share: none of them is asked.
void get_instruments(api_call& call) {
  const auto filter = read_filter(call.request);
  if (!filter)
    return call.fail(filter.fault());
  const auto all = tables_of(call.views, filter.value().exchange);
  if (all.empty() && !filter.value().exchange.empty())
    return call.fail({404, "not_found", fmt::format("there is no exchange '{}'", filter.value().exchange),
                      "cafctl conn ls shows the exchanges"});
  json_writer out;
  out.open_object().key("instruments").open_array();
  const auto next = write_page(out, all, filter.value());
  out.close_array().key("exchanges").open_array();
  const auto now = call.views.clock->now().steady;
  for (const auto& [name, table] : all) {
    out.open_object().field("name", name);
    const auto ago = table ? std::optional{now - table->read_at()} : std::nullopt;
    out.field("read_ms_ago",
              ago ? std::optional{std::chrono::duration_cast<std::chrono::milliseconds>(*ago).count()} : std::nullopt);
    out.field("complete", table && table->complete()).close_object();
  }
  out.close_array().field("next", next).close_object();
  call.answer(std::move(out).take());
}

void get_instrument(api_call& call) {
  const auto exchange = read_text(call.request, "exchange", text_kind::connection);
  if (!exchange)
    return call.fail(exchange.fault());
  std::vector<std::string> near, unread;
  json_writer out;
  bool is_listed = false;
  for (const auto& [name, table] : tables_of(call.views, exchange.value())) {
    if (!table || !table->complete())
      unread.push_back(name);
    if (!table)
      continue;
    const auto* exact = table->find(call.name);
    if (const auto* found = exact != nullptr ? exact : table->find(normalized(text_kind::instrument, call.name))) {
      write_instrument(out, name, *found);
      if (std::exchange(is_listed, true))
        out.close_object();
      else
        out.key("elsewhere").open_array();
      continue;
    }
    for (const auto each : table->near(call.name.substr(0, orders::instrument_table::name_bytes_max)))
      near.emplace_back(each);
  }
  if (is_listed) {
    out.close_array().close_object();
    return call.answer(std::move(out).take());
  }
  call.fail(
      {404, "not_found",
       unread.empty() ? fmt::format("no exchange lists an instrument '{}'", shown(call.name))
                      : fmt::format("the instrument '{}' is not known yet: this node has not read the whole list of {}",
                                    shown(call.name), fmt::join(unread, ", ")),
       near.empty() ? "cafctl instrument ls shows the names" : fmt::format("near it: {}", fmt::join(near, ", "))});
}

} // namespace cafnode::control
