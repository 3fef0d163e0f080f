#include "runtime/consensus/group/packet.hpp"

#include "runtime/consensus/log/bytes.hpp"

namespace cafnode::consensus {

template<class Archive>
void fields(Archive& all, ballot& of) {
  all(of.term, of.is_pre, of.round);
}

template<class Archive>
void fields(Archive& all, vote_ask& of) {
  all(of.asked, of.last, of.why);
}

template<class Archive>
void fields(Archive& all, vote_granted& of) {
  all(of.asked, of.lease_left_ns);
}

template<class Archive>
void fields(Archive& all, vote_refused& of) {
  all(of.asked, of.why);
}

template<class Archive>
void fields(Archive& all, timeout_now& of) {
  all(of.last, of.why);
}

template<class Archive>
void fields(Archive&, timeout_refused&) {}

template<class Archive>
void fields(Archive& all, stamp& of) {
  all(of.sequence, of.sent_ns, of.lease_ns);
}

template<class Archive>
void fields(Archive& all, append& of) {
  all(of.sent, of.previous, of.commit, of.match, of.entries);
}

template<class Archive>
void fields(Archive& all, append_ok& of) {
  all(of.sent, of.verified, of.matched);
}

template<class Archive>
void fields(Archive& all, append_refused& of) {
  all(of.sent, of.hint);
}

template<class Archive>
void fields(Archive&, stale&) {}

template<class Archive>
void fields(Archive& all, install& of) {
  all(of.sent, of.piece);
}

template<class Archive>
void fields(Archive& all, install_answer& of) {
  all(of.sent, of.at, of.stage, of.has);
}

template<class Archive>
void fields(Archive& all, message& of) {
  all(of.from, of.to, of.term, of.body);
}

template<class Archive>
void fields(Archive& all, hello& of) {
  all(of.id, of.region, of.policy, of.view, of.has_leader, of.last, of.fit.is_draining, of.fit.is_preferred,
      of.fit.is_cut_off, of.fit.quorum_trip_us, of.fit.lateness_us, of.fit.cpu_permille, of.fit.failed, of.lagging);
}

template<class Archive>
void fields(Archive& all, wish_passed& of) {
  all(of.token, of.wanted.does, of.wanted.node, of.wanted.what);
}

template<class Archive>
void fields(Archive& all, answer_passed& of) {
  all(of.token, of.answer.was, of.answer.text, of.answer.epoch, of.answer.revision, of.answer.bytes);
}

template<class Archive>
void fields(Archive& all, packet& of) {
  all(of.log, of.body);
}

namespace {

constexpr std::int64_t lease_ns_max = 60'000'000'000;
constexpr std::uint64_t number_max = std::uint64_t{1} << 62U;

bool is_lease(std::int64_t ns) {
  return ns >= 0 && ns <= lease_ns_max;
}

/// What is calculated with cannot overflow, and no entry gets into a log that could not be applied.
template<class Body>
bool is_sound(const Body& body) {
  if constexpr (requires { body.sent; })
    if (!is_lease(body.sent.lease_ns) || body.sent.sent_ns < 0)
      return false;
  if constexpr (std::is_same_v<Body, vote_granted>)
    return is_lease(body.lease_left_ns / 4);
  else if constexpr (std::is_same_v<Body, append>)
    return std::ranges::all_of(body.entries, is_understood);
  else if constexpr (std::is_same_v<Body, install>)
    return body.piece.total <= 2 * value_table::keys_max && body.piece.at.index < number_max &&
           body.piece.offset + body.piece.values.size() <= body.piece.total;
  else
    return true;
}

} // namespace

std::string written(const packet& what) {
  return bytes_of(what);
}

std::optional<packet> read_packet(std::string_view bytes) {
  auto read = read_as<packet>(bytes);
  const auto* inner = read ? std::get_if<message>(&read->body) : nullptr;
  if (inner != nullptr &&
      (inner->term >= number_max || !std::visit([](const auto& body) { return is_sound(body); }, inner->body)))
    read.reset();
  if (auto* said = read ? std::get_if<hello>(&read->body) : nullptr; said && said->lagging.size() > voters_max)
    said->lagging.clear();
  return read;
}

} // namespace cafnode::consensus
