#include "actors/orders/instrument_book.hpp"
#include "control/api_call.hpp"
#include "control/generated/instruments.hpp"
#include "control/generated/queries.hpp"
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

api::instrument describe_instrument(std::string_view exchange, const venues::instrument_rules& each) {
  const auto step = [](const auto& one) { return api::tick_step{.above = one.above, .tick = one.tick}; };
  return {.exchange = exchange,
          .name = each.name,
          .kind = each.kind,
          .state = word_of(each.state),
          .currency = each.currency,
          .base_currency = each.base_currency,
          .quote_currency = each.quote_currency,
          .settlement_currency = each.settlement_currency,
          .tick = each.tick,
          .tick_steps = api::list_of(each.steps, step),
          .amount_min = each.amount_min,
          .amount_step = each.amount_step,
          .contract = each.contract,
          .expires_ms = api::unless_zero(each.expires_ms),
          .value_min = api::unless_zero(each.value_min),
          .unit_size = api::unless_zero(each.unit_size),
          .inverse = each.is_inverse,
          .unusable = api::unless_empty(each.unusable)};
}

api::instrument_source describe_source(const listed_exchange& of, base::time_point now) {
  return {.name = of.name,
          .read_ms_ago =
              of.table ? std::optional{(now - of.table->read_at()) / std::chrono::milliseconds{1}} : std::nullopt,
          .complete = of.table && of.table->complete()};
}

struct instrument_filter {
  std::string exchange, name, after;
  std::uint64_t limit = page_rows_default;
};

reading<instrument_filter> read_filter(const net::http_request& request) {
  auto exchange = read_text(request, api::get_instruments::exchange, text_kind::connection);
  auto name = read_text(request, api::get_instruments::name, text_kind::path);
  auto after = read_text(request, api::get_instruments::after, text_kind::path);
  for (const auto* each : {&exchange, &name, &after})
    if (!*each)
      return base::failure{each->fault()};
  const auto limit = read_count(request, api::get_instruments::limit, page_rows_default, 1, page_rows_max);
  if (!limit)
    return base::failure{limit.fault()};
  return instrument_filter{std::move(exchange).value(), std::move(name).value(), std::move(after).value(),
                           limit.value()};
}

/// Writes the rows of one page; gives the last one if there are more.
std::optional<std::string> write_page(api::list<api::instrument>& out, const std::vector<listed_exchange>& all,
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
      out.add(describe_instrument(exchange, each));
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
  api::list<api::instrument> rows;
  const auto next = write_page(rows, all, filter.value());
  call.answer(
      api::to_json(api::instrument_page{.instruments = std::move(rows),
                                        .exchanges = api::list_of(all, describe_source, call.views.clock->now().steady),
                                        .next = next}));
}

void get_instrument(api_call& call) {
  const auto exchange = read_text(call.request, api::get_instrument::exchange, text_kind::connection);
  if (!exchange)
    return call.fail(exchange.fault());
  std::vector<std::string> near, unread;
  std::optional<api::instrument> first;
  api::list<api::instrument> elsewhere;
  for (const auto& [name, table] : tables_of(call.views, exchange.value())) {
    if (!table || !table->complete())
      unread.push_back(name);
    if (!table)
      continue;
    const auto* exact = table->find(call.name);
    if (const auto* found = exact != nullptr ? exact : table->find(normalized(text_kind::instrument, call.name))) {
      if (first)
        elsewhere.add(describe_instrument(name, *found));
      else
        first = describe_instrument(name, *found);
      continue;
    }
    for (const auto each : table->near(call.name.substr(0, orders::instrument_table::name_bytes_max)))
      near.emplace_back(each);
  }
  if (first)
    return call.answer(api::to_json(api::instrument_detail{.base = *first, .elsewhere = elsewhere}));
  call.fail(
      {404, "not_found",
       unread.empty() ? fmt::format("no exchange lists an instrument '{}'", shown(call.name))
                      : fmt::format("the instrument '{}' is not known yet: this node has not read the whole list of {}",
                                    shown(call.name), fmt::join(unread, ", ")),
       near.empty() ? "cafctl instrument ls shows the names" : fmt::format("near it: {}", fmt::join(near, ", "))});
}

} // namespace cafnode::control
