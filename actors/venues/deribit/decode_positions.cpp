#include "actors/venues/account_figures.hpp"
#include "actors/venues/deribit/decode_state.hpp"
#include "actors/venues/deribit/rules.hpp"

namespace cafnode::deribit {

namespace {

using json::reader;
using venues::fault_kind;

constexpr json::key_set<10> position_keys{"position",
                                          3,
                                          {"instrument_name", "size", "direction", "average_price", "size_currency",
                                           "kind", "mark_price", "estimated_liquidation_price", "leverage",
                                           "total_profit_loss"}};

/// What is needed to tell a position's size in the unit of its orders. Which of the two sizes that is depends on keys
/// that may come later, and the other one may have more digits than a decimal holds: so only their places are kept.
struct position_fields {
  std::string_view direction;
  bool is_future = false;
  bool lacks_size = false;
  reader::mark size = nullptr;
  reader::mark size_currency = nullptr;
};

bool read_position_field(reader& in, std::size_t key, std::string_view name, position_fields& fields,
                         venues::position_report& to) {
  switch (key) {
  case 0:
    return in.text(name, to.instrument);
  case 1:
    fields.size = in.here();
    return true;
  case 2:
    return in.text(name, fields.direction);
  case 3:
    return in.rounded_or_null(name, to.average_price);
  case 4:
    fields.size_currency = in.is_null() ? nullptr : in.here();
    return true;
  case 5:
    fields.is_future = in.token() == R"("future")";
    return true;
  default: // `floating_profit_loss` would count only from the last daily settlement
    return read_position_figure(in, key - 6, to);
  }
}

/// `size` of a future is in the quote currency. Orders of a linear one count the base currency, which is
/// `size_currency`. Options have only `size`, in the base currency.
bool read_size(reader& in, const position_fields& fields, venues::position_report& to) {
  const bool counts_base = is_linear(to.instrument) && (fields.is_future || to.instrument.ends_with("-PERPETUAL"));
  const auto place = counts_base ? fields.size_currency : fields.size;
  const std::string_view name = counts_base ? "size_currency" : "size";
  if (place == nullptr || fields.lacks_size)
    return fields.direction == "zero" || in.fail(fault_kind::wrong_shape, "is not there", name, "position");
  const auto end = in.here();
  in.go_to(place);
  const bool is_read = in.exact(name, to.size);
  in.go_to(end);
  return is_read;
}

/// The size of a short position is negative; where it is not, the direction says so.
bool read_position(reader& in, venues::position_report& to) {
  position_fields fields;
  const bool is_object = in.walk_bearing(
      position_keys,
      [&](std::size_t key, std::string_view name) { return read_position_field(in, key, name, fields, to); },
      [&](std::size_t key) { fields.lacks_size = fields.lacks_size || key == 1 || key == 4; });
  if (!is_object || !read_size(in, fields, to))
    return false;
  const auto way = fields.direction;
  const bool told = way == "buy" || way == "sell" || way == "zero" || to.size <= base::numeric{};
  if (to.instrument.empty() || !told)
    return in.fail(fault_kind::unknown_word, "is of no instrument, size or direction that is known", "position", way);
  if (way == "sell" && to.size > base::numeric{})
    to.size = -to.size;
  return true;
}

} // namespace

bool read_position_array(reader& in, std::vector<venues::position_report>& to) {
  return in.records("positions", to, [&](auto& position) { return read_position(in, position); });
}

} // namespace cafnode::deribit
