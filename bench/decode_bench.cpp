#include "bench/decode_bench.hpp"

#include "bench/contest.hpp"
#include "bench/decode_machine.hpp"

#include <boost/json.hpp>
#include <simdjson.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <sstream>
#include <utility>

namespace cafnode::bench {

namespace {

using clock = std::chrono::steady_clock;

static_assert(padded_frame::padding >= simdjson::SIMDJSON_PADDING);

bool load(const std::string& path, std::vector<padded_frame>& to) {
  std::ifstream file{path};
  std::stringstream text;
  text << file.rdbuf();
  auto frame = text.str();
  while (frame.ends_with('\n'))
    frame.pop_back();
  return to.emplace_back(std::move(frame)).size > 0;
}

using work = std::function<bool(padded_frame&)>;

/// Frames per second of one round; negative when a frame failed.
double run_round(std::vector<padded_frame>& frames, std::chrono::milliseconds span, const work& one) {
  std::size_t count = 0;
  const auto start = clock::now();
  auto now = start;
  while (now - start < span) {
    for (int batch = 0; batch < 50; ++batch)
      for (auto& frame : frames)
        if (!one(frame))
          return -1;
    count += 50 * frames.size();
    now = clock::now();
  }
  return static_cast<double>(count) / std::chrono::duration<double>(now - start).count();
}

double middle_of(std::vector<double> rates) {
  std::sort(rates.begin(), rates.end());
  return rates.empty() || rates.front() < 0 ? -1 : rates[rates.size() / 2];
}

class peers {
public:
  bool parse_simdjson(const padded_frame& frame) { return !dom_.parse(frame.bytes.data(), frame.size, false).error(); }

  bool parse_boost(const padded_frame& frame) {
    boost::json::monotonic_resource memory{buffer_.data(), buffer_.size()};
    boost::json::error_code error;
    const auto value = boost::json::parse(boost::json::string_view{frame.bytes.data(), frame.size}, error, &memory);
    return !error && value.is_object();
  }

private:
  simdjson::dom::parser dom_;
  std::array<unsigned char, 256 * 1024> buffer_{};
};

decode_case decode_frames(std::string name, std::string_view venue, std::vector<padded_frame>& frames,
                          const decode_options& options) {
  decode_machine ours{venue, frames};
  auto others = std::make_unique<peers>();
  auto stand_in = std::make_unique<peers>();
  const std::array<work, 4> works{
      work{[&ours](padded_frame& frame) { return ours.receive(frame); }},
      work{[&others](const padded_frame& frame) { return others->parse_simdjson(frame); }},
      work{[&others](const padded_frame& frame) { return others->parse_boost(frame); }},
      work{[&stand_in](const padded_frame& frame) { return stand_in->parse_simdjson(frame); }}};
  std::array<std::vector<double>, 4> rates;
  std::vector<std::function<void()>> seats;
  for (std::size_t who = 0; who < works.size(); ++who)
    seats.emplace_back([&, who] { rates[who].push_back(run_round(frames, options.round, works[who])); });
  progress(name);
  for (std::size_t round = 0; round < options.rounds; ++round)
    run_in_drawn_order(seats);
  decode_case result;
  result.name = std::move(name);
  for (const auto& frame : frames)
    result.bytes += static_cast<double>(frame.size) / static_cast<double>(frames.size());
  result.ours_per_s = middle_of(rates[0]);
  result.simdjson_per_s = middle_of(rates[1]);
  result.boost_json_per_s = middle_of(rates[2]);
  result.control_per_s = middle_of(rates[3]);
  return result;
}

/// Beside those of Deribit, or else the project's own; empty: there are none.
std::string frames_of(const std::string& venue, const decode_options& options) {
  std::error_code ignored;
  for (const auto& folder : {options.frames + "/../" + venue, decode_options{}.frames + "/../" + venue})
    if (std::filesystem::exists(folder + "/book_delta_1.json", ignored))
      return folder;
  return {};
}

} // namespace

decode_result run_decode(const decode_options& options) {
  struct wanted_case {
    std::string name;
    std::string venue;
    std::string folder;
    std::vector<std::string> files;
  };

  std::vector<wanted_case> wanted{
      {"ticker", "deribit", options.frames, {"ticker_perpetual"}},
      {"book", "deribit", options.frames, {"book_snapshot", "book_change_1", "book_change_2"}},
      {"order", "deribit", options.frames, {"user_order_open", "user_order_cancelled"}}};
  for (const std::string venue : {"bybit", "okx", "binance"}) {
    const auto folder = frames_of(venue, options);
    if (folder.empty()) {
      progress("the cases of " + venue + " are left out: there is no folder of its frames beside " + options.frames);
      continue;
    }
    wanted.push_back({venue + "_book", venue, folder, {"book_snapshot", "book_delta_1", "book_delta_2"}});
    if (venue == "binance") // its snapshots are no frames
      wanted.back().files.erase(wanted.back().files.begin());
    wanted.push_back({venue + "_order", venue, folder, {"order_open", "order_cancelled"}});
  }
  decode_result result;
  for (const auto& one : wanted) {
    std::vector<padded_frame> frames;
    for (const auto& file : one.files)
      if (!load(one.folder + "/" + file + ".json", frames)) {
        result.failure = "no frame in " + one.folder + "/" + file + ".json: name the folder of recorded frames";
        return result;
      }
    result.cases.push_back(decode_frames(one.name, one.venue, frames, options));
    const auto& last = result.cases.back();
    if (last.ours_per_s < 0 || last.simdjson_per_s < 0 || last.boost_json_per_s < 0) {
      result.failure = std::string{"the "} + one.name + " frames could not be decoded, each into one event";
      return result;
    }
  }
  return result;
}

} // namespace cafnode::bench
