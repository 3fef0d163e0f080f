#include "control/request_reader.hpp"

#include "control/generated/requests.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace cafnode::control {

namespace {

using base::failure;

std::optional<std::uint64_t> parse_count(std::string_view written) {
  const auto plain = base::normalize_number(written);
  const std::string_view text = plain ? std::string_view{plain.value()} : written;
  std::uint64_t number = 0;
  const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (fault != std::errc{} || end != text.data() + text.size())
    return std::nullopt;
  return number;
}

/// Why a new order cannot have this ID; empty: it can. Orders are found by their labels too, which have five dots.
std::string_view why_no_id(std::string_view id) noexcept {
  if (orders::is_keyed_id(id))
    return "has an '@', which marks the orders of strategies: leave it out";
  if (std::count(id.begin(), id.end(), '.') == 5)
    return "has five dots, as the labels of orders have: use fewer or more";
  return !id.empty() && id.find_first_not_of("._-:") == std::string_view::npos ? "needs a letter or a digit" : "";
}

void read_conditions(api::place_order_request& fields, session::place_order& order) {
  using venues::price_source;
  using venues::stop_kind;
  order.partner = fields.pair_with.text_or_empty(text_kind::order_id);
  order.is_protective = fields.protective.flag();
  if (fields.trigger_price.is_given()) {
    order.trigger = {
        fields.trigger_price.amount(),
        fields.trigger.word<stop_kind>({.stop_loss = stop_kind::stop_loss, .take_profit = stop_kind::take_profit},
                                       stop_kind::stop_loss),
        fields.trigger_by.word<price_source>({.mark = price_source::mark, .last = price_source::last},
                                             price_source::mark)};
    return;
  }
  constexpr std::string_view needs_trigger = "is for a stop: give trigger_price too";
  if (fields.trigger.is_given())
    fields.trigger.forbid(needs_trigger);
  if (fields.trigger_by.is_given())
    fields.trigger_by.forbid(needs_trigger);
  if (order.is_protective)
    fields.protective.forbid(needs_trigger);
}

/// The order parts that `place` has beyond its numbers.
void read_manner(api::place_order_request& fields, session::place_order& order) {
  using venues::order_kind;
  using venues::side;
  using venues::time_in_force;
  order.side = fields.side.word<side>({.buy = side::buy, .sell = side::sell});
  order.kind = fields.type.word<order_kind>({.limit = order_kind::limit, .market = order_kind::market},
                                            order.trigger && !fields.price.is_present() ? order_kind::market
                                                                                        : order_kind::limit);
  order.tif = fields.tif.word<time_in_force>({.good_til_cancelled = time_in_force::good_til_cancelled,
                                              .good_til_day = time_in_force::good_til_day,
                                              .fill_or_kill = time_in_force::fill_or_kill,
                                              .immediate_or_cancel = time_in_force::immediate_or_cancel},
                                             time_in_force::good_til_cancelled);
  if (order.kind == order_kind::market) // it trades at once, and is sent without a time in force
    order.tif = time_in_force::good_til_cancelled;
  order.post_only = fields.post_only.flag();
  if (order.kind == order_kind::market && order.post_only)
    fields.post_only.forbid("cannot be on a market order, which trades at once: leave it out");
  order.reduce_only = fields.reduce_only.flag() || order.is_protective || !order.partner.empty();
  using after_loss = std::optional<orders::after_loss>;
  order.after_loss = fields.after_loss.word<after_loss>({.restore = orders::after_loss::restore,
                                                         .leave = orders::after_loss::leave,
                                                         .cancel = orders::after_loss::cancel},
                                                        after_loss{});
}

void read_key_of(api::place_order_request& fields, session::place_order& order) {
  order.origin.key = fields.key.text(text_kind::connection);
  order.origin.is_by_operator = true;
  if (!order.reduce_only)
    fields.key.forbid("is only for an order that closes the key's position: make it reduce-only or protective");
}

template<class Value>
reading<Value> finished(api::request_body& fields, Value value) {
  if (auto fault = fields.finish())
    return failure{std::move(*fault)};
  return value;
}

} // namespace

reading<std::uint64_t> read_count(const net::http_request& request, api::parameter<api::integer> which,
                                  std::uint64_t otherwise, std::uint64_t low, std::uint64_t high) {
  const std::string_view text = request.query_value(which.name);
  if (text.empty())
    return otherwise;
  const auto number = parse_count(text);
  if (!number || *number < low || *number > high)
    return failure{bad_request(fmt::format("{} is not a whole number from {} to {}", which.name, low, high))};
  return *number;
}

reading<std::chrono::milliseconds> read_deadline(const net::http_request& request) {
  const auto count = read_count(request, "timeout_ms", 5'000, 1, 60'000);
  if (!count)
    return failure{count.fault()};
  return std::chrono::milliseconds{static_cast<std::int64_t>(count.value())};
}

reading<std::string> read_text(const net::http_request& request, api::parameter<api::text> which, text_kind kind) {
  const std::string_view text = request.query_value(which.name);
  if (const auto wrong = why_not(kind, text))
    return failure{bad_request(fmt::format("{} {}", which.name, *wrong))};
  return normalized(kind, text);
}

bool has_flag(const net::http_request& request, api::parameter<api::boolean> which) {
  return std::any_of(request.query.begin(), request.query.end(), [name = which.name](const auto& given) {
    return given.first == name &&
           (given.second.empty() || given.second == "1" || base::equal_ignoring_case(given.second, "true"));
  });
}

reading<kill_request> read_kill(std::string_view body) {
  api::tree_kill_request fields{body};
  kill_request wanted;
  wanted.path = fields.path.text(text_kind::path);
  wanted.how = fields.how.word<kill_how>({.kill = kill_how::brutal, .stop = kill_how::asked}, kill_how::brutal);
  return finished(fields, std::move(wanted));
}

reading<restart_request> read_restart(std::string_view body) {
  using how = std::optional<supervision::replacement>;
  api::tree_restart_request fields{body};
  restart_request asked;
  asked.path = fields.path.text(text_kind::path);
  asked.how = fields.how.word<how>({.default_ = std::nullopt,
                                    .stop_first = supervision::replacement::stop_first,
                                    .make_before_break = supervision::replacement::make_before_break},
                                   how{});
  return finished(fields, std::move(asked));
}

reading<addressed<session::place_order>> read_place(std::string_view body) {
  api::place_order_request fields{body};
  addressed<session::place_order> asked;
  asked.connection = fields.connection.text(text_kind::connection);
  asked.order.id = fields.id.text_or_empty(text_kind::order_id);
  if (const auto wrong = why_no_id(asked.order.id); !wrong.empty())
    fields.id.forbid(wrong);
  asked.order.instrument = fields.instrument.text(text_kind::instrument);
  read_conditions(fields, asked.order);
  read_manner(fields, asked.order);
  if (fields.key.is_given())
    read_key_of(fields, asked.order);
  asked.order.amount = fields.amount.amount();
  if (asked.order.kind == venues::order_kind::limit)
    asked.order.price = fields.price.price();
  else
    fields.price.forbid("cannot be on a market order, which takes any price: leave it out");
  return finished(fields, std::move(asked));
}

reading<edit_wish> read_edit(std::string_view body) {
  api::edit_order_request fields{body};
  edit_wish asked;
  asked.connection = fields.connection.text_or_empty(text_kind::connection);
  asked.name = (fields.label.is_present() ? fields.label : fields.id).text(text_kind::order_id);
  if (fields.amount.is_given())
    asked.amount = fields.amount.amount();
  if (fields.price.is_given())
    asked.price = fields.price.price();
  if (fields.trigger_price.is_given())
    asked.trigger_price = fields.trigger_price.amount();
  auto read = finished(fields, std::move(asked));
  if (read && !read.value().amount && !read.value().price && !read.value().trigger_price)
    return failure{
        bad_request("nothing of the order would change", "give a new amount, a new price, or a new trigger_price")};
  return read;
}

} // namespace cafnode::control
