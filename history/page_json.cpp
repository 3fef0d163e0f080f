#include "history/page_json.hpp"

#include "runtime/base/json_text.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::history {

namespace {

void append_json(std::string& out, std::int64_t number) {
  out += std::to_string(number);
}

void append_json(std::string& out, bool truth) {
  out += truth ? "true" : "false";
}

void append_json(std::string& out, const std::string& text) {
  base::append_json_string(out, text);
}

void append_json(std::string& out, const std::optional<std::string>& text) {
  if (text)
    append_json(out, *text);
  else
    out += "null";
}

void append_json(std::string& out, const gap& missing) {
  const auto* reason = missing.reason == gap_reason::expired   ? "expired"
                       : missing.reason == gap_reason::pending ? "pending"
                                                               : "missed";
  out += fmt::format(R"({{"from_ms":{},"to_ms":{},"source":{},"reason":"{}"}})", missing.from_ms, missing.to_ms,
                     base::json_string(missing.source), reason);
}

template<class Row>
void append_json(std::string& out, const Row& row) {
  char separator = '{';
  Row::columns(row, [&](std::string_view name, const auto& value) {
    out.append({std::exchange(separator, ','), '"'}).append(name).append("\":");
    append_json(out, value);
  });
  out += '}';
}

template<class Row>
void append_json_list(std::string& out, std::string_view name, const std::vector<Row>& rows) {
  out.append("\"").append(name).append("\":[");
  for (const auto& row : rows)
    append_json(out.append(&row == rows.data() ? "" : ","), row);
  out += "],";
}

} // namespace

std::string page_json(row_kind kind, const batch& page) {
  std::string out = "{";
  if (kind == row_kind::fills)
    append_json_list(out, to_string(kind), page.fills);
  else if (kind == row_kind::orders)
    append_json_list(out, to_string(kind), page.orders);
  else if (kind == row_kind::changes)
    append_json_list(out, to_string(kind), page.changes);
  else
    append_json_list(out, to_string(kind), page.days);
  append_json_list(out, "gaps", page.gaps);
  out += fmt::format(R"("begins_ms":{},)", page.begins_ms);
  return out + "\"next\":" + (page.next.empty() ? "null" : base::json_string(page.next)) + "}";
}

} // namespace cafnode::history
