#include "sim/dialects/bybit/private_streams.hpp"

#include "sim/dialects/bybit/encode_account.hpp"
#include "sim/dialects/bybit/session.hpp"
#include "sim/host/delivery.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

category group_of(const order_row& row) {
  return row.on->group;
}

category group_of(const position_row& row) {
  return row.on->group;
}

category group_of(const execution_row& row) {
  return row.order.on->group;
}

/// The sockets of one account.
struct audience {
  host_services& host;
  const std::string& account;
  std::vector<client*> sockets{};

  /// `data` is asked for only if somebody subscribed.
  template<class Data>
  void send(const std::string& name, const Data& data) const {
    frame_text frame;
    for (client* each : sockets) {
      if (!session_of(*each).hears(name))
        continue;
      if (!frame)
        frame = make_frame(fmt::format(R"({{"topic":"{}","id":"{}","creationTime":{},"data":[{}]}})", name,
                                       uuid_of(host.chance.next()), now_ms(host), data()));
      deliver_event(host, *each, account, frame);
    }
  }

  template<class Row>
  void send_rows(const std::string& name, const std::vector<Row>& rows,
                 std::string (*encode)(const Row&, medium)) const {
    for (const category group : {category::linear, category::inverse, category::spot}) {
      const auto is_in = [group](const Row& each) { return group_of(each) == group; };
      if (std::none_of(rows.begin(), rows.end(), is_in))
        continue;
      const auto data = [&rows, is_in, encode] {
        std::string text;
        for (const Row& each : rows)
          if (is_in(each))
            text.append(text.empty() ? "" : ",").append(encode(each, medium::stream));
        return text;
      };
      send(name, data);
      send(fmt::format("{}.{}", name, name_of(group)), data);
    }
  }
};

} // namespace

bool is_private_topic(std::string_view name) {
  const std::size_t dot = name.find('.');
  const std::string_view kind = name.substr(0, dot);
  const std::string_view part = dot == std::string_view::npos ? "" : name.substr(dot + 1);
  if (kind == "dcp")
    return part == "future" || part == "spot" || part == "option";
  if (kind != "order" && kind != "execution" && kind != "position")
    return name == "wallet";
  return name == kind || part == "option" || (category_named(part) && name != "position.spot");
}

void publish_private(host_services& host, backend& exchange) {
  for (const auto& entry : exchange.take_events()) {
    const account_events& events = entry.second;
    audience to{host, entry.first};
    for (auto& [id, each] : host.clients)
      if (each.account() == to.account && session_of(each).kind == socket_kind::account)
        to.sockets.push_back(&each);
    const bool orders_first = host.chance.chance(1, 2); // Bybit promises no order between topics
    if (orders_first)
      to.send_rows("order", events.orders, encode_order);
    to.send_rows("execution", events.executions, encode_execution);
    if (!orders_first)
      to.send_rows("order", events.orders, encode_order);
    to.send_rows("position", events.positions, encode_position);
    to.send("wallet", [&exchange, &to] { return encode_wallet(exchange.coins_of(to.account)); });
  }
}

} // namespace cafnode::sim::bybit
