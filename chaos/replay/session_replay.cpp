#include "chaos/replay/session_replay.hpp"

#include "actors/venues/listing_state.hpp"
#include "chaos/replay/word_reader.hpp"
#include "runtime/net/ws_link.hpp"

#include <algorithm>

namespace cafnode::chaos {

namespace {

std::string route_of(std::string_view method, std::string_view target) {
  return std::string{method}.append(target.substr(0, target.find('?')));
}

class session_player final : private venues::outbox {
public:
  explicit session_player(const recorded_session& session) : session_{session} {}

  replay_result run() try {
    for (const auto& each : session_.lines)
      if (each.kind == "denied" && !each.args.empty())
        denied_.insert(each.args.front());
    for (const auto& each : session_.lines) {
      line_ = &each;
      now_ = base::moment{base::time_point{std::chrono::hours{1}},
                          base::wall_time{std::chrono::milliseconds{session_.unix_ms}}} +
             each.after;
      machine_ ? play(each.kind, word_reader{each.args}) : make_machine(word_reader{each.args});
      if (!result_.end.empty() || each.kind == "abandon")
        break;
    }
    return std::move(result_);

  } catch (const std::invalid_argument& wrong) {

    throw std::invalid_argument{"line " + std::to_string(line_->number) + ": " + wrong.what()};
  }

private:
  void make_machine(word_reader read) {
    venues::machine_config config;
    read(config);
    config.client_id = "hidden";
    config.client_secret = config.passphrase = base::secret{std::string{"hidden"}};
    config.listing = std::make_shared<venues::listing_state>();
    config.listing->begin(config.client_id);
    config.listing->settings() = settings_of_others();
    machine_ = session_.venue->make(std::move(config));
  }

  /// A session may have gone on with another connection's answer, and have asked for the account's settings later or
  /// never.
  [[nodiscard]] venues::shared_settings settings_of_others() const {
    const auto own = std::ranges::find_if(session_.lines, [this](const auto& each) {
      return each.kind == "http_request" && each.args.size() > 2 && each.args[2] == session_.venue->account.method;
    });
    return {.latest = {{now_.steady - base::duration{1}, "net_mode"}},
            .next_turn =
                own != session_.lines.end() ? now_.steady - line_->after + own->after : base::time_point::max()};
  }

  void play(const std::string& kind, word_reader read) {
    venues::lane lane = 0;
    if (kind == "lane_missing") {
      read(lane);
      return machine_->lane_missing(lane);
    }
    if (kind == "open" ? std::exchange(is_open_, true) : !is_open_ && kind != "closed" && kind != "abandon")
      throw std::invalid_argument{"a session is opened once, and before all else"};
    if (kind == "received") {
      std::string frame;
      read(lane, frame);
      const auto size = frame.size();
      frame.append(net::frame_padding, ' ');
      ++result_.frames;
      machine_->receive(lane, {frame.data(), size}, now_, *this);
    } else if (kind == "expect_stops_in") {
      std::string instrument;
      read(instrument);
      machine_->expect_stops_in(instrument);
    } else if (kind == "http_request") {
      match_request(read);
    } else if (kind == "http_answer") {
      answer(read);
    } else if (is_open_) {
      std::apply([&](const auto&... rows) { ((kind == rows.first ? call(rows.second, read) : void()), ...); },
                 session::recording::recorded_calls);
    }
  }

  /// The last two parameters of each are the time and the outbox.
  template<class Result, class... Parameters>
  void call(Result (venues::machine::*method)(Parameters...), word_reader read) {
    [&]<std::size_t... Place>(std::index_sequence<Place...>) {
      [[maybe_unused]] std::tuple<std::remove_cvref_t<std::tuple_element_t<Place, std::tuple<Parameters...>>>...>
          values;
      read(std::get<Place>(values)...);
      ((*machine_).*method)(std::get<Place>(values)..., now_, *this);
    }
    (std::make_index_sequence<sizeof...(Parameters) - 2>{});
  }

  /// By its route, so that a machine which asks more or less than the recorded one still gets its answers.
  void match_request(word_reader read) {
    venues::request_id recorded = 0;
    std::string_view method;
    std::string_view target;
    read(recorded, method, target);
    const auto route = route_of(method, target);
    if (const auto own = unmatched_.lower_bound(route); own != unmatched_.end() && own->first == route)
      matched_[recorded] = unmatched_.extract(own).mapped();
  }

  void answer(word_reader read) {
    venues::http_answer said;
    std::vector<std::string> headers;
    read(said.request, said.status, said.body, said.retry_after, said.sent, headers);
    for (std::size_t at = 0; at + 1 < headers.size(); at += 2)
      said.headers.emplace_back(headers[at], headers[at + 1]);
    const auto own = matched_.extract(said.request);
    ++(own ? result_.answers : result_.unasked);
    said.request = own ? own.mapped() : 0;
    if (own)
      machine_->answered(said, now_, *this);
  }

  bool decide() { return !denied_.contains(std::to_string(++decisions_)); }

  void send(venues::lane, std::string_view) override {}

  bool send_held(venues::request_id, venues::lane, std::string_view) override { return decide(); }

  bool may_spend(const venues::credits&) override { return decide(); }

  bool may_write() override { return decide(); }

  bool trades(std::string_view) override { return decide(); }

  bool stays_to_cancel(std::string_view) override { return decide(); }

  void close(venues::give_up, std::string_view text, std::chrono::milliseconds) override { result_.end = text; }

  bool ask(const venues::http_request& request) override {
    const bool is_made = decide();
    if (is_made)
      unmatched_.emplace(route_of(request.method, request.target), request.request);
    return is_made;
  }

  void emit(const venues::event& happened) override {
    if (const auto* fault = std::get_if<venues::protocol_fault>(&happened))
      result_.findings.push_back({line_->number, std::string{to_string(fault->kind)}, fault->detail});
    else if (const auto* failed = std::get_if<venues::request_failed>(&happened);
             failed != nullptr && failed->is_unlisted)
      result_.findings.push_back({line_->number, "unknown_error", failed->text});
    else if (const auto* reached = std::get_if<venues::stage_reached>(&happened))
      result_.was_ready = result_.was_ready || reached->stage == venues::stage::resumed;
    result_.order_reports += std::holds_alternative<venues::order_updated>(happened) ? 1U : 0U;
    result_.fills += std::holds_alternative<venues::filled>(happened) ? 1U : 0U;
  }

  const recorded_session& session_;
  const recorded_line* line_ = nullptr;
  base::moment now_{};
  std::unique_ptr<venues::machine> machine_;
  bool is_open_ = false;
  std::set<std::string> denied_; // the numbers of decisions
  std::uint64_t decisions_ = 0;
  std::multimap<std::string, venues::request_id> unmatched_; // this machine's HTTP requests, by route
  std::map<venues::request_id, venues::request_id> matched_; // likewise, by the recorded number
  replay_result result_;
};

} // namespace

replay_result replay_session(const recorded_session& session) {
  return session_player{session}.run();
}

} // namespace cafnode::chaos
