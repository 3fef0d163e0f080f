#pragma once

#include "actors/venues/rest/connection.hpp"

namespace cafnode::venues::rest {

/// The calls of a machine that go by REST alone, handed to a venue's `Queries`, and the time that answers tell.
template<class Connection, class Client, class Queries>
class query_machine : public machine {
public:
  explicit query_machine(machine_config config) : link_{std::move(config)} {}

  request_id cancel_all(std::string_view instrument, base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.cancel_all(instrument) : 0;
  }

  request_id list_open_orders(base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.open_orders() : 0;
  }

  request_id look_up_order(const order_ref& order, base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.look_up(order) : 0;
  }

  request_id query_label(std::string_view label, std::string_view instrument, base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.look_up({instrument, {}, label}) : 0;
  }

  request_id list_order_fills(const order_ref& order, bool, base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.fills_of(order) : 0;
  }

  request_id list_fills_since(std::string_view instrument, std::int64_t since_ms, base::moment now,
                              outbox& out) override {
    return may_query(now, out) ? queries_.fills_since(instrument, since_ms) : 0;
  }

  request_id list_closed_orders(std::string_view instrument, bool, base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.closed_orders(instrument, 0) : 0;
  }

  request_id list_more_closed_orders(std::string_view instrument, std::size_t offset, base::moment now,
                                     outbox& out) override {
    return may_query(now, out) ? queries_.closed_orders(instrument, offset) : 0;
  }

  request_id list_positions(base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.positions() : 0;
  }

  request_id list_balances(base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.balances() : 0;
  }

  request_id list_instruments(std::string_view, base::moment now, outbox& out) override {
    return may_read(now, out) ? queries_.instruments() : 0;
  }

  request_id read(std::string_view method, std::string_view params, base::moment now, outbox& out) override {
    return may_read(now, out) ? queries_.read(method, params) : 0;
  }

  request_id set_leverage(std::string_view instrument, numeric leverage, base::moment now, outbox& out) override {
    return may_query(now, out) ? queries_.set_leverage(instrument, leverage) : 0;
  }

  [[nodiscard]] std::int64_t take_exchange_ms() noexcept override { return link_.take_heard_ms(); }

  [[nodiscard]] std::optional<base::time_point> exchange_ms_asked_at() const noexcept override {
    return link_.heard_asked_at();
  }

  void correct_clock(std::int64_t shown_ms, base::time_point asked, base::time_point read_at) noexcept override {
    link_.correct_clock(shown_ms, asked, read_at);
  }

protected:
  [[nodiscard]] virtual bool takes_requests() const noexcept = 0;

  bool may_read(base::moment now, outbox& out) {
    link_.enter(now, out);
    return takes_requests() && !link_.is_over();
  }

  bool may_query(base::moment now, outbox& out) { return may_read(now, out) && link_.has_login(); }

  Connection link_;
  Client rest_{link_};
  Queries queries_{rest_};
};

} // namespace cafnode::venues::rest
