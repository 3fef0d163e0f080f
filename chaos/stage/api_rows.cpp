#include "chaos/stage/api_rows.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

observe::field field_of(const json::key_value_pair& from) {
  const std::string_view key = from.key();
  const auto& value = from.value();
  if (value.is_string())
    return observe::kv(key, std::string_view{value.get_string()});
  if (value.is_bool())
    return observe::kv(key, value.get_bool());
  return observe::kv(key, value.is_int64() ? value.get_int64() : 0);
}

base::numeric decimal_in(const json::value& row, std::string_view key) {
  const auto read = base::numeric::parse(text_in(row, key));
  return read ? read.value() : base::numeric{};
}

} // namespace

paged_rows all_pages(const json_caller& api, const std::string& path, std::string_view list, std::size_t page_rows) {
  constexpr std::size_t rows_max = 640'000;
  paged_rows all;
  std::string after;
  for (std::size_t asked = 0; asked < rows_max && !all.is_whole; asked += page_rows) {
    const auto answer =
        api.call("GET", fmt::format("{}{}limit={}{}{}", path, path.find('?') == std::string::npos ? "?" : "&",
                                    page_rows, after.empty() ? "" : "&after=", after));
    if (!answer)
      break;
    for (const auto& row : list_in(answer.value(), list))
      all.rows.push_back(row);
    after = text_in(answer.value(), "next");
    all.is_whole = after.empty();
  }
  return all;
}

told_event event_of(const json::value& from, const std::string& node, std::int64_t offset_us) {
  told_event told;
  told.at_us = number_in(from, "steady_ns") / 1000 - offset_us;
  told.node = node;
  told.what.seq = static_cast<std::uint64_t>(number_in(from, "seq"));
  told.what.kind = text_in(from, "kind");
  told.what.subject = text_in(from, "subject");
  told.what.cause = text_in(from, "cause");
  told.what.correlation = text_in(from, "corr");
  if (const auto* fields = from.get_object().if_contains("fields"); fields != nullptr && fields->is_object())
    for (const auto& one : fields->get_object())
      told.what.fields.push_back(field_of(one));
  return told;
}

void add_attempts(const json::value& order, const std::string& node, std::vector<shown_order>& into) {
  for (const auto& each : list_in(order, "attempts")) {
    shown_order shown;
    shown.node = node;
    shown.connection = text_in(order, "connection");
    shown.label = text_in(each, "label");
    shown.order_id = text_in(each, "order_id");
    shown.in_doubt = each.get_object().at("in_doubt").as_bool();
    shown.is_live = !each.get_object().at("over").as_bool();
    shown.filled = decimal_in(each, "filled");
    shown.state = text_in(each, "state");
    shown.amount = decimal_in(each, "amount");
    shown.price = decimal_in(each, "price");
    shown.key = text_in(order, "key");
    into.push_back(std::move(shown));
  }
}

std::vector<shown_order> listed_orders(const json_caller& api, const std::string& node) {
  std::vector<shown_order> all;
  for (const auto& row : all_pages(api, "/api/v1/orders?attempts=1", "orders").rows)
    add_attempts(row, node, all);
  return all;
}

void add_metrics(std::string_view text, std::map<std::string, double, std::less<>>& sums) {
  for (std::size_t begin = 0; begin < text.size();) {
    const auto end = std::min(text.find('\n', begin), text.size());
    const std::string_view line{text.data() + begin, end - begin};
    begin = end + 1;
    const auto name = line.substr(0, line.find_first_of("{ "));
    const auto space = line.rfind(' ');
    double value = 0;
    if (!line.starts_with('#') && space != std::string_view::npos &&
        std::from_chars(line.data() + space + 1, line.data() + line.size(), value).ec == std::errc{})
      sums[std::string{name}] += value;
  }
}

} // namespace cafnode::chaos
