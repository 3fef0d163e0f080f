#include "bench/counts_bench.hpp"

#include "bench/contest.hpp"
#include "bench/order_exchange.hpp"
#include "bench/order_round.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <sstream>

namespace cafnode::bench {

namespace {

constexpr std::size_t counts_warm_up = 10; // until buffers and tables have their sizes

/// One of callgrind's profiles, as span_counter.cpp asks for them.
struct span_count {
  std::string name;
  double instructions = 0;
  double allocations = 0;
  double system_calls = 0;
  double clock_reads = 0;
  double thread_changes = 0;
};

std::vector<span_count> read_spans(const std::string& prefix) {
  constexpr std::string_view label = "desc: Trigger: Client Request: ";
  constexpr std::string_view totals = "totals: ";
  std::vector<span_count> spans;
  while (std::ifstream profile{fmt::format("{}.{}", prefix, spans.size() + 1)}) {
    auto& one = spans.emplace_back();
    for (std::string line; std::getline(profile, line);)
      if (line.starts_with(label))
        std::istringstream{line.substr(label.size())} >> one.name >> one.allocations >> one.clock_reads >>
            one.thread_changes;
      else if (line.starts_with(totals))
        std::istringstream{line.substr(totals.size())} >> one.instructions >> one.system_calls;
    one.system_calls -= one.clock_reads;
  }
  return spans;
}

/// For each order, all from its arrival to that of the next order.
std::vector<span_count> whole_orders(const std::vector<span_count>& spans) {
  std::vector<span_count> orders;
  for (const auto& each : spans) {
    if (each.name == "heartbeat")
      break;
    if (each.name == "place")
      orders.push_back({"whole_order"});
    if (orders.empty())
      continue;
    orders.back().instructions += each.instructions;
    orders.back().allocations += each.allocations;
    orders.back().system_calls += each.system_calls;
    orders.back().clock_reads += each.clock_reads;
  }
  return orders;
}

/// The lower quartiles of the last `rounds`. A timer adds its work to a span, on a slow host to half of them.
bench_case counted_case(std::vector<span_count> spans, const std::string& name, std::size_t rounds,
                        std::vector<aim> aims) {
  std::erase_if(spans, [&name](const span_count& each) { return each.name != name; });
  require(spans.size() >= rounds + counts_warm_up - 1 && spans.size() <= rounds + counts_warm_up,
          fmt::format("callgrind has counted {} of {} spans of {}", spans.size(), rounds + counts_warm_up, name));
  spans.erase(spans.begin(), spans.end() - static_cast<std::ptrdiff_t>(rounds));
  const auto quartile = [&spans](double span_count::*figure) {
    std::ranges::sort(spans, {}, figure);
    return spans[spans.size() / 4].*figure;
  };
  figures ours{{"instructions", quartile(&span_count::instructions)},
               {"allocations", quartile(&span_count::allocations)},
               {"system_calls", quartile(&span_count::system_calls)},
               {"clock_reads", quartile(&span_count::clock_reads)}};
  if (name != "whole_order")
    ours.emplace_back("thread_changes", quartile(&span_count::thread_changes));
  require(ours.front().second > 0, "callgrind has counted no instructions of " + name);
  return {name, std::move(ours), {}, {}, std::move(aims)};
}

void place_orders(gateway_fixture& fixture, std::size_t count) {
  auto strategy = fixture.connect(passer::ours, "orders");
  auto marks = fixture.connect(passer::ours, "ticker");
  auto marked_ms = gateway_fixture::now_ms();
  for (std::uint64_t number = 1; number <= count; ++number) {
    progress("orders", number, count);
    fixture.wait_for_rest(); // After the first order that takes seconds, in which a mark price would go stale.
    if (const auto now_ms = gateway_fixture::now_ms(); now_ms > marked_ms + 1'000) { // the key's collar needs it
      fixture.exchange(passer::ours, "ticker").write(gateway_fixture::ticker(marked_ms = now_ms));
      static_cast<void>(marks.read());
    }
    order_round round{fixture, passer::ours, strategy, number};
    fixture.wait_for_rest();
    round.send();
    fixture.wait_for_rest();
    round.answer();
  }
  fixture.wait_for_rest();
}

void ask_for_heartbeats(gateway_fixture& fixture, std::size_t count) {
  auto& exchange = fixture.exchange(passer::ours, "orders");
  for (std::size_t done = 0; done < count; ++done) {
    exchange.write(R"({"params":{"type":"test_request"},"method":"heartbeat","jsonrpc":"2.0"})"); // as recorded
    for (bool is_answered = false; !is_answered;) {
      const auto request = exchange.read();
      is_answered = asks_for("public/test", request);
      exchange.write(reply_to(request));
    }
    fixture.wait_for_rest();
  }
}

} // namespace

report run_counts(const counts_options& options) {
  const auto counter = gateway_fixture::program_folder() / "libcaf-bench-spans.so";
  require(std::filesystem::exists(counter),
          "counts runs from a build that was made with valgrind installed: there is no " + counter.string());
  const scratch_folder scratch{std::filesystem::temp_directory_path()};
  const auto prefix = (options.profiles.empty() ? scratch.path() : options.profiles) + "/callgrind";
  require(!std::filesystem::exists(prefix + ".1"), options.profiles + " has the profiles of an earlier run");
  {
    gateway_fixture fixture{{"/usr/bin/env", "LD_PRELOAD=" + counter.string(), "valgrind", "--tool=callgrind",
                             "--instr-atstart=no", "--collect-systime=yes", "--callgrind-out-file=" + prefix}};
    place_orders(fixture, counts_warm_up + options.rounds);
    ask_for_heartbeats(fixture, counts_warm_up + options.rounds);
  }
  const auto spans = read_spans(prefix);
  return {"counts",
          {counted_case(spans, "place", options.rounds, {{"", "instructions", 38'000}, {"", "allocations", 20}}),
           counted_case(spans, "answer", options.rounds, {{"", "instructions", 50'000}}),
           counted_case(whole_orders(spans), "whole_order", options.rounds, {}),
           counted_case(spans, "heartbeat", options.rounds, {{"", "instructions", 8'500}})}};
}

} // namespace cafnode::bench
