#include "actors/venues/bybit/venue.hpp"

namespace cafnode::bybit {

namespace {
using namespace venues;

class refusing_machine final : public machine {
public:
  void open(base::moment, outbox& out) override {
    out.close(give_up::refused, "Bybit's protocol is not spoken yet", {});
  }

  void receive(lane, std::string_view, base::moment, outbox&) override {}

  [[nodiscard]] std::optional<base::time_point> next_due() const override { return {}; }

  void tick(base::moment, outbox&) override {}

  void answer_heartbeat(base::moment, outbox&) override {}

  request_id place(const order_request&, base::moment, outbox&) override { return 0; }

  request_id edit(const edit_request&, base::moment, outbox&) override { return 0; }

  request_id list_open_orders(base::moment, outbox&) override { return 0; }

  request_id query_label(std::string_view, std::string_view, base::moment, outbox&) override { return 0; }

  request_id list_fills_since(std::string_view, std::int64_t, base::moment, outbox&) override { return 0; }

  request_id list_closed_orders(std::string_view, bool, base::moment, outbox&) override { return 0; }

  request_id list_positions(base::moment, outbox&) override { return 0; }

  void log_out(base::moment, outbox&) override {}

  void abandon(base::moment, outbox&) override {}

  [[nodiscard]] std::size_t pending() const noexcept override { return 0; }
};
} // namespace

std::unique_ptr<venues::machine> make_machine(venues::machine_config) {
  return std::make_unique<refusing_machine>();
}

} // namespace cafnode::bybit
