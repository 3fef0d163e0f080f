#pragma once

#include "actors/venues/registry.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::test {

/// Gives each line of an input to a machine as a frame of every lane, and as the body of every REST answer that is
/// awaited. Whatever it says, each request has exactly one outcome, and nothing is sent after the end.
class machine_driver final : public venues::outbox {
public:
  machine_driver(const venues::venue& row, venues::machine_config config)
      : row_{row}, machine_{row.make(std::move(config))} {
    machine_->open(now_, *this);
  }

  void take(std::string_view line) {
    const auto padded = std::string{line} + std::string(64, '\0');
    for (const auto lane : std::exchange(dialed_, {}))
      machine_->lane_opened(lane, now_, *this);
    const auto awaited = std::exchange(asked_, {});
    for (const venues::lane lane : {venues::lane{0}, venues::lane{1}})
      machine_->receive(lane, {padded.data(), line.size()}, now_, *this);
    for (const auto request : awaited)
      machine_->answered({request, 200, std::string{line}}, now_, *this);
    now_ = now_ + std::chrono::milliseconds{300};
    machine_->tick(now_, *this);
  }

  /// For a set-up: answers the REST requests that are awaited, and gives no frame.
  void answer_all(const std::string& body) {
    for (const auto request : std::exchange(asked_, {}))
      machine_->answered({request, 200, body}, now_, *this);
  }

  /// Takes all lines, and ends the connection.
  void run(std::string_view input) {
    while (!input.empty()) {
      const auto end = std::min(input.find('\n'), input.size());
      take(input.substr(0, end));
      input.remove_prefix(std::min(end + 1, input.size()));
    }
    machine_->abandon(now_, *this);
    CAFNODE_INVARIANT(open_.empty() && machine_->pending() == 0, "a request has no outcome");
  }

  void ask_instruments() { expect(machine_->list_instruments({}, now_, *this)); }

  /// One request of each kind, about an order with the label `a`. The machine must be resumed.
  void ask_everything(const std::string& instrument, std::string_view order_id) {
    expect(machine_->place({.instrument = instrument, .amount = {}, .price = {}, .label = "a"}, now_, *this));
    expect(machine_->cancel_order({instrument, order_id, "a"}, now_, *this));
    expect(machine_->cancel_all({}, now_, *this));
    expect(machine_->list_open_orders(now_, *this));
    expect(machine_->query_label("a", instrument, now_, *this));
    expect(machine_->list_fills_since(instrument, 1'799'999'000'000, now_, *this));
    expect(machine_->list_more_closed_orders(instrument, 1, now_, *this));
    expect(machine_->list_positions(now_, *this));
    expect(machine_->list_balances(now_, *this));
    if (!row_.account.method.empty())
      expect(machine_->read(row_.account.method, row_.account.params, now_, *this));
    const venues::order_ref stop{instrument, {}, "s", false, true};
    expect(machine_->place(
        {.instrument = instrument, .amount = {}, .price = {}, .label = "s", .trigger = venues::trigger{}}, now_,
        *this));
    expect(machine_->cancel_order(stop, now_, *this));
    expect(machine_->look_up_order(stop, now_, *this));
    machine_->expect_stops_in(instrument);
    expect(machine_->list_open_orders(now_, *this));
  }

private:
  void expect(venues::request_id request) {
    CAFNODE_INVARIANT(request != 0 && open_.insert(request).second, "a request was not taken");
  }

  void send(venues::lane, std::string_view) override { CAFNODE_INVARIANT(!closed_, "a frame after the end"); }

  void open_lane(venues::lane lane, const venues::lane_spec&) override { dialed_.push_back(lane); }

  bool ask(const venues::http_request& request) override {
    CAFNODE_INVARIANT(!closed_, "a request after the end");
    CAFNODE_INVARIANT(
        std::all_of(request.target.begin(), request.target.end(), [](char c) { return c > ' ' && c < 127; }),
        "a target that breaks its request");
    asked_.push_back(request.request);
    return true;
  }

  void emit(const venues::event& happened) override {
    std::visit(
        [this](const auto& one) {
          if constexpr (requires { one.request; })
            CAFNODE_INVARIANT(open_.erase(one.request) == 1, "a second outcome");
          if constexpr (requires { one.result; })
            shown_ = row_.account.id_in(one.result);
          if constexpr (requires { one.instrument; })
            shown_ = one.instrument;
          if constexpr (requires { one.data; })
            shown_ = one.data;
        },
        happened);
  }

  void close(venues::give_up, std::string_view, std::chrono::milliseconds) override {
    CAFNODE_INVARIANT(!std::exchange(closed_, true), "a machine closed twice");
  }

  const venues::venue& row_;
  std::unique_ptr<venues::machine> machine_;
  base::moment now_{};
  std::vector<venues::request_id> asked_;
  std::vector<venues::lane> dialed_;
  std::set<venues::request_id> open_;
  std::string shown_; // views are read, for the sanitizer
  bool closed_ = false;
};

} // namespace cafnode::test
