#include "runtime/observe/stored_events.hpp"

#include "runtime/base/envelope.hpp"

#include <bit>
#include <vector>

namespace cafnode::observe {

namespace {

/// An envelope takes no floating point.
struct double_bits {
  std::uint64_t bits = 0;
};

template<class Archive>
void fields(Archive& all, double_bits& of) {
  all(of.bits);
}

using stored_value = std::variant<bool, std::int64_t, std::uint64_t, double_bits, std::string>;

struct stored_event {
  std::string name;
  std::uint64_t count = 0;
  base::wall_time::duration at{};
  std::string kind;
  std::string subject;
  std::string cause;
  std::string correlation;
  std::vector<std::pair<std::string, stored_value>> values{};
};

template<class Archive>
void fields(Archive& all, stored_event& of) {
  all(of.name, of.count, of.at, of.kind, of.subject, of.cause, of.correlation, of.values);
}

struct to_stored_value {
  stored_value operator()(double number) const { return double_bits{std::bit_cast<std::uint64_t>(number)}; }

  stored_value operator()(const auto& value) const { return value; }
};

struct to_field_value {
  field_value operator()(const double_bits& number) const { return std::bit_cast<double>(number.bits); }

  field_value operator()(const auto& value) const { return value; }
};

} // namespace

std::string stored_form(const named_events& events) {
  std::vector<stored_event> rows;
  for (const auto& [name, counted] : events) {
    const auto& last = counted.last;
    auto& row = rows.emplace_back(stored_event{.name = name,
                                               .count = counted.count,
                                               .at = last.at.wall.time_since_epoch(),
                                               .kind = last.kind,
                                               .subject = last.subject,
                                               .cause = last.cause,
                                               .correlation = last.correlation});
    for (const auto& [key, value] : last.fields)
      row.values.emplace_back(key, std::visit(to_stored_value{}, value));
  }
  std::string bytes;
  base::envelope_writer{bytes}.put(rows);
  return bytes;
}

named_events read_stored_events(std::string_view bytes) {
  std::vector<stored_event> rows;
  base::envelope_reader from{bytes};
  from.take(rows);
  named_events events;
  if (!from.at_end())
    return events;
  for (const auto& row : rows) {
    auto& counted = events[row.name];
    counted = {row.count, {0, {{}, base::wall_time{row.at}}, row.kind, row.subject, row.cause, row.correlation, {}}};
    for (const auto& [key, value] : row.values)
      counted.last.fields.push_back({key, std::visit(to_field_value{}, value)});
  }
  return events;
}

} // namespace cafnode::observe
