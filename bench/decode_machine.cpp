#include "bench/decode_machine.hpp"

#include "actors/venues/registry.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::bench {

namespace {

/// The first text of a frame that has this key.
std::string text_in(std::string_view frame, const std::string& key) {
  const auto at = frame.find('"' + key + "\":\"");
  const auto rest = at == std::string_view::npos ? std::string_view{} : frame.substr(at + key.size() + 4);
  return std::string{rest.substr(0, rest.find('"'))};
}

} // namespace

decode_machine::decode_machine(std::string_view venue, std::vector<padded_frame>& frames) {
  if (venue == "bybit")
    open_bybit(frames.front().text());
  else if (venue == "okx")
    open_okx(frames.front().text());
  else if (venue == "binance")
    open_binance(frames);
  else
    open_deribit(frames);
}

bool decode_machine::receive(padded_frame& frame) {
  const auto before = events_;
  machine_->receive(lane_, frame.text(), {}, *this);
  for (auto at : frame.chain_ids) // each turn of the frames spans ten ids
    for (at -= 2; ++frame.bytes[at] > '9'; --at)
      frame.bytes[at] = '0';
  return faults_ == 0 && events_ == before + 1;
}

void decode_machine::emit(const venues::event& happened) {
  if (std::holds_alternative<venues::ticker>(happened) || std::holds_alternative<venues::book_changed>(happened) ||
      std::holds_alternative<venues::order_updated>(happened))
    ++events_;
  if (std::holds_alternative<venues::protocol_fault>(happened))
    ++faults_;
}

bool decode_machine::ask(const venues::http_request& request) {
  asked_.push_back(request.request);
  return true;
}

/// With a login, unless there are channels.
void decode_machine::open(std::string_view venue, std::vector<std::string> channels) {
  venues::machine_config config;
  config.cancel_on_disconnect = false;
  config.auth = channels.empty() ? config.auth : venues::auth_method::none;
  config.channels = std::move(channels);
  machine_ = venues::find_venue(venue)->make(std::move(config));
  machine_->open({}, *this);
}

void decode_machine::feed(venues::lane lane, std::string frame) {
  machine_->receive(lane, padded_frame{std::move(frame)}.text(), {}, *this);
}

void decode_machine::answer_http(const std::string& body) {
  while (!asked_.empty())
    for (const auto request : std::exchange(asked_, {}))
      machine_->answered({request, 200, body}, {}, *this);
}

void decode_machine::open_deribit(const std::vector<padded_frame>& frames) {
  venues::machine_config config;
  config.client_id = "id";
  config.client_secret = base::secret{"secret"};
  for (const auto& frame : frames)
    if (auto channel = text_in(frame.text(), "channel"); std::ranges::count(config.channels, channel) == 0)
      config.channels.push_back(std::move(channel));
  machine_ = venues::find_venue("deribit")->make(std::move(config));
  machine_->open({}, *this);
  const auto answer = [this](int id, const std::string& result) {
    feed(lane_, R"({"jsonrpc":"2.0","id":)" + std::to_string(id) + R"(,"result":)" + result + "}");
  };
  answer(1, R"("ok")");
  answer(2, R"({"access_token":"a","refresh_token":"r","expires_in":900})");
  answer(3, R"("ok")");
  const auto from = last_sent_.find('[');
  answer(4, last_sent_.substr(from, last_sent_.find(']') - from + 1));
}

void decode_machine::open_bybit(std::string_view first) {
  const std::string body = R"({"retCode":0,"result":{"list":[]},"time":1})";
  const auto topic = text_in(first, "topic");
  open("bybit", topic.starts_with("orderbook.") ? std::vector{topic} : std::vector<std::string>{});
  answer_http(body);
  for (const venues::lane lane : {venues::lane{0}, venues::lane{1}})
    feed(lane, R"({"op":"auth","success":true})");
  feed(0, R"({"op":"subscribe","success":true,"req_id":"1"})");
  answer_http(body);
}

void decode_machine::open_okx(std::string_view first) {
  open("okx", text_in(first, "channel") == "books" ? std::vector{"books." + text_in(first, "instId")}
                                                   : std::vector<std::string>{});
}

/// A book's snapshot comes by REST, so its changes go on and on.
void decode_machine::open_binance(std::vector<padded_frame>& frames) {
  const auto first = frames.front().text();
  const auto stream = text_in(first, "stream");
  open("binance", stream.empty() ? std::vector<std::string>{} : std::vector{stream});
  if (stream.empty()) {
    answer_http(R"({"serverTime":1,"listenKey":"key","dualSidePosition":false})");
    lane_ = 1;
    return machine_->lane_opened(lane_, {}, *this);
  }
  const auto from = first.find(R"("pu":)") + 5;
  feed(0, R"({"result":null,"id":1})");
  answer_http(R"({"bids":[],"asks":[],"lastUpdateId":)" +
              std::string{first.substr(from, first.find(',', from) - from)} + "}");
  for (auto& frame : frames)
    for (const auto* key : {R"("u":)", R"("pu":)"})
      frame.chain_ids.push_back(frame.bytes.find(',', frame.bytes.find(key)));
}

} // namespace cafnode::bench
