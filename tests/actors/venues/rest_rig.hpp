#pragma once

#include "actors/venues/machine.hpp"

#include <doctest/doctest.h>

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::test::rest_rig {

using namespace std::chrono_literals;
using namespace venues;

/// The exchange's clock when a rig begins, and the machine's too unless a test says otherwise.
inline constexpr std::int64_t start_ms = 1'800'000'000'000;

inline numeric number(std::string_view text) {
  return numeric::parse(text).value();
}

inline bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

/// A JSON object of `fields` with `changes`. A value is a text, unless it begins with `=`.
using fields = std::map<std::string, std::string>;

inline std::string object(const fields& all, fields changes = {}) {
  changes.insert(all.begin(), all.end());
  std::string text;
  for (const auto& [key, value] : changes)
    text +=
        (text.empty() ? "{\"" : ",\"") + key + "\":" + (value.starts_with('=') ? value.substr(1) : '"' + value + '"');
  return text + '}';
}

/// A machine, and what it has done. The test plays the exchange.
class machine_rig : public outbox {
public:
  explicit machine_rig(std::unique_ptr<machine> made, base::duration clock_ahead = {}) : venue{std::move(made)} {
    now.wall = base::wall_time{std::chrono::milliseconds{start_ms}} +
               std::chrono::duration_cast<std::chrono::microseconds>(clock_ahead);
    venue->open(now, *this);
  }

  void send(lane to, std::string_view frame) override { sent[to].emplace_back(frame); }

  bool ask(const http_request& request) override {
    if (takes_requests)
      asked.push_back(request);
    return takes_requests;
  }

  bool may_write() override { return is_writer; }

  bool trades(std::string_view instrument) override { return instrument != untraded; }

  bool stays_to_cancel(std::string_view) override { return has_orders; }

  void emit(const event& happened) override {
    events.push_back(happened);
    if (const auto* book = std::get_if<book_changed>(&happened))
      bids.assign(book->bids.begin(), book->bids.end());
    if (const auto* answer = std::get_if<read_answered>(&happened))
      shown = answer->result;
    if (const auto* raw = std::get_if<raw_notification>(&happened))
      shown = raw->data;
  }

  void close(give_up why, std::string_view text, std::chrono::milliseconds wait) override {
    CHECK(!ended);
    ended = why;
    end_text = text;
    retry_after = wait;
  }

  void feed(lane from, const std::string& frame) {
    const auto padded = frame + std::string(64, '\0');
    venue->receive(from, {padded.data(), frame.size()}, now, *this);
  }

  [[nodiscard]] std::int64_t exchange_ms() const {
    return start_ms + now.steady.time_since_epoch() / 1ms + exchange_step_ms;
  }

  /// Answers the oldest REST request, and gives its target.
  std::string reply(http_answer answer) {
    REQUIRE(!asked.empty());
    const auto request = asked.front();
    asked.pop_front();
    answer.request = request.request;
    venue->answered(answer, now, *this);
    return request.target;
  }

  /// Lets time pass, with a tick whenever one is due.
  void pass(base::duration span) {
    const auto end = now + span;
    for (auto due = venue->next_due(); due && *due <= end.steady; due = venue->next_due()) {
      now = now + std::max<base::duration>(*due - now.steady, 1ms);
      venue->tick(now, *this);
    }
    now = now + std::max<base::duration>(end.steady - now.steady, {});
  }

  template<class T>
  [[nodiscard]] std::vector<T> all() const {
    std::vector<T> found;
    for (const auto& one : events)
      if (const auto* hit = std::get_if<T>(&one))
        found.push_back(*hit);
    return found;
  }

  /// The only event of its kind. All events are forgotten.
  template<class T>
  T take() {
    const auto found = all<T>();
    REQUIRE(found.size() == 1);
    events.clear();
    return found.front();
  }

  [[nodiscard]] bool is_resumed() const {
    const auto stages = all<stage_reached>();
    return !stages.empty() && stages.back().stage == stage::resumed;
  }

  std::unique_ptr<machine> venue;
  base::moment now{};
  std::int64_t exchange_step_ms = 0;
  bool takes_requests = true;
  bool is_writer = true;
  bool has_orders = false;
  std::string untraded = "DOGEUSDT";
  std::map<lane, std::vector<std::string>> sent;
  std::deque<http_request> asked;
  std::vector<event> events; // the views in them are dead
  std::vector<book_level> bids;
  std::string shown;
  std::optional<give_up> ended;
  std::string end_text;
  std::chrono::milliseconds retry_after{};
};

} // namespace cafnode::test::rest_rig
