#include "gateway/peer_gateways.hpp"

#include "control/cluster/relay.hpp"
#include "gateway/status_board.hpp"

#include <algorithm>

namespace cafnode::gateway {

void peer_gateways::tick() {
  const auto now = loop_.now();
  if (!heard_ || !ask_ || now < look_from_)
    return;
  look_from_ = now + look_every;
  const auto nodes = heard_();
  std::erase_if(peers_, [&nodes](const auto& known) { return !std::ranges::contains(nodes, known.first); });
  for (const auto& node : nodes) {
    auto& ask_from = peers_[node].ask_from;
    if (now < ask_from)
      continue;
    ask_from = now + retry_after;
    net::http_request question;
    question.path = status_board::peer_route;
    ask_(node, control::question_text(question), retry_after,
         [this, node, post = loop_.post](base::result<std::string, control::action_failure> answer) {
           if (answer)
             post([this, node, text = std::move(answer).value()] { take(node, text); });
         });
  }
}

void peer_gateways::take(const std::string& node, const std::string& answer) {
  const auto response = control::read_answer(answer);
  constexpr int turned_off = 501;
  if (!response || (response->status != 200 && response->status != turned_off)) // its gateway may be starting
    return;
  auto& known = peers_[node];
  known.ask_from = loop_.now() + url_good_for;
  if (const auto body = parse_json(response->body); body && known.url != body.value()["url"].text) {
    known.url = body.value()["url"].text;
    ++version_;
  }
}

void peer_gateways::describe(json_writer& out) const {
  out.key("gateways").open_array();
  for (const auto& [node, known] : peers_)
    if (!known.url.empty())
      out.open_object().field("node", node).field("url", known.url + "/v1").close_object();
  out.close_array();
}

} // namespace cafnode::gateway
