#pragma once

#include "actors/venues/binance/connection.hpp"
#include "actors/venues/rest/client.hpp"

namespace cafnode::binance {

using rest_outcome = venues::rest::outcome;

inline constexpr const char* stop_path = "/fapi/v1/algoOrder";
inline constexpr const char* income_path = "/fapi/v1/income";
inline constexpr const char* listen_key_path = "/fapi/v1/listenKey";

/// Binance's REST API. A warning (429) holds every request for as long as Binance asks; a ban (418) or a refusal of
/// the region (451) ends the connection.
class rest_client final : public venues::rest::client {
public:
  explicit rest_client(connection& link) : client{link}, link_{link} {}

  [[nodiscard]] connection& link() const noexcept { return link_; }

  [[nodiscard]] venues::rest::call time_call() const override;

  /// How long a request that changes something may take from its signature to the exchange.
  [[nodiscard]] std::chrono::milliseconds write_window() const noexcept;

  /// Binance charges the weight of a request that it fails too. So in an outage one light query goes before all
  /// heavier ones, which fail with it. Otherwise the retries would spend what the address needs once the outage is
  /// over.
  void ask(venues::rest::call what, handler done);

  /// Ends the connection because a step of the set-up has failed.
  void fail_setup(const venues::request_failed& failure);

private:
  [[nodiscard]] venues::http_request sign(const venues::rest::call& what) override;
  [[nodiscard]] rest_outcome outcome_of(const entry& request, const venues::http_answer& answer) override;
  [[nodiscard]] rest_outcome failed(const entry& request, const venues::http_answer& answer, error_report error);
  [[nodiscard]] rest_outcome unread(const std::string& path, reader& in);
  [[nodiscard]] rest_outcome unanswered(const entry& request, const venues::http_answer& answer);

  connection& link_;
  base::time_point next_notice_{};                                   // of queries that cannot leave
  std::chrono::milliseconds told_wait_{0};                           // of the last warning
  bool is_down_ = false;                                             // the latest answer was a server's error
  std::vector<std::pair<venues::rest::call, handler>> behind_light_; // each caller waits before it asks again
};

/// A signed GET of a symbol's things; of all symbols, if that is empty.
[[nodiscard]] venues::rest::call symbol_call(std::string path, std::string_view symbol, std::int64_t weight,
                                             std::string_view more = {});

/// The rows of an answer that is a list.
template<class Row>
struct row_list {
  std::optional<venues::request_failed> failure;
  std::vector<Row> rows;
  std::size_t unreadable = 0;
};

template<class Row>
[[nodiscard]] row_list<Row> rows_of(rest_client& rest, std::string_view path, const rest_outcome& answer) {
  row_list<Row> list{answer.failure, {}};
  if (answer.failure)
    return list;
  auto& in = *answer.result;
  if (in.peek() != '[')
    in.expect('[', "answer");
  if (in.peek() != '[' || !in.records("answer", list.rows, [&in](Row& row) { return read_row(in, row); }))
    return {rest.unreadable(path, in), {}};
  list.unreadable = in.passed_over();
  rest.link().tell_notes(in);
  return list;
}

} // namespace cafnode::binance
