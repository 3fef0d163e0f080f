#include "runtime/cluster/question_relay.hpp"

#include "runtime/cluster/agent_parcels.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::cluster {

namespace {

constexpr const char* answer_too_long = "the answer is too long for a link: ask for less, or ask that node itself";

parcel no_piece(const std::string& why) {
  return parcel_of(agent_word::piece, std::uint64_t{0}, std::string{}, why);
}

void fetch_pieces(process::process_base& self, const caf::actor& other, parcel wanted, std::string so_far,
                  caf::response_promise user) {
  process::ask(
      self, other, question_relay::patience, std::move(wanted),
      [&self, other, so_far = std::move(so_far), user](const parcel& answer) mutable {
        std::uint64_t more = 0;
        std::string text, why;
        if (!open(answer, agent_word::piece, more, text, why))
          why = other_version;
        if (so_far.append(text).size() > question_relay::answer_bytes_max)
          why = answer_too_long;
        if (why.empty() && more != 0)
          return fetch_pieces(self, other, parcel_of(agent_word::more, more), std::move(so_far), std::move(user));
        user.deliver(node_answer{std::move(so_far), std::move(why)});
      },
      [user](const caf::error&) mutable {
        user.deliver(node_answer{{}, "it did not answer in time"});
      });
}

} // namespace

void question_relay::ask(const caf::actor& other, const std::string& text, caf::response_promise user) {
  fetch_pieces(self_, other, parcel_of(agent_word::question, text), {}, std::move(user));
}

void question_relay::on_question(const std::string& text, caf::response_promise asker) {
  if (!answer_ || asked_.size() >= questions_max)
    return asker.deliver(no_piece(answer_ ? "too many nodes ask it at once: try again" : "it has no control API"));
  asked_.emplace(++last_, asked{std::move(asker), self_.now().steady + patience});
  answer_(text, [number = last_, agent = self_.address()](std::string whole) {
    process::tell_anonymous(caf::actor_cast<caf::actor>(agent), question_answered{number, std::move(whole)});
  });
}

void question_relay::on_answered(const question_answered& answer) {
  const auto found = asked_.find(answer.token);
  if (found == asked_.end())
    return;
  if (answer.text.size() > answer_bytes_max)
    return asked_.extract(found).mapped().asker.deliver(no_piece(answer_too_long));
  found->second.rest = answer.text;
  on_more(answer.token, std::move(found->second.asker));
}

void question_relay::on_more(std::uint64_t number, caf::response_promise asker) {
  const auto found = asked_.find(number);
  if (found == asked_.end())
    return asker.deliver(no_piece("the rest of its answer was fetched too late: try again"));
  auto& rest = found->second.rest;
  const bool is_last = rest.size() <= parcel_bytes_max;
  asker.deliver(parcel_of(agent_word::piece, is_last ? 0 : number, rest.substr(0, parcel_bytes_max), std::string{}));
  rest.erase(0, parcel_bytes_max);
  found->second.until = self_.now().steady + patience;
  if (is_last)
    asked_.erase(found);
}

void question_relay::sweep() {
  std::erase_if(asked_, [now = self_.now().steady](const auto& each) { return each.second.until < now; });
}

} // namespace cafnode::cluster
