#pragma once

#include "runtime/cluster/agent_inputs.hpp"
#include "runtime/cluster/agent_messages.hpp"
#include "runtime/process/process_base.hpp"

#include <caf/response_promise.hpp>

#include <functional>
#include <map>

namespace cafnode::cluster {

/// The part of an agent that carries questions between the control APIs of nodes. A long answer is fetched piece by
/// piece, so that it holds up nothing on the link.
class question_relay {
public:
  static constexpr std::size_t questions_max = 64; // of other nodes, at once
  static constexpr std::size_t answer_bytes_max = std::size_t{2} << 20U;
  static constexpr std::chrono::milliseconds patience{3500}; // for each piece; less than its user has

  /// `agent` outlives it. `answer` may be empty.
  question_relay(process::process_base& agent, answer_function answer) : self_{agent}, answer_{std::move(answer)} {}

  /// Asks the agent of another node; `user` gets a node_answer.
  void ask(const caf::actor& other, const std::string& text, caf::response_promise user);

  // What another node's agent wants; `asker` gets a piece.
  void on_question(const std::string& text, caf::response_promise asker);
  void on_more(std::uint64_t number, caf::response_promise asker);

  void on_answered(const question_answered& answer);

  /// Drops the answers that nobody fetches.
  void sweep();

  /// Fails the open questions. Their promises hold the agent, which would otherwise never be freed.
  void close() { asked_.clear(); }

private:
  struct asked {
    caf::response_promise asker;
    base::time_point until;
    std::string rest{};
  };

  process::process_base& self_;
  answer_function answer_;
  std::map<std::uint64_t, asked> asked_;
  std::uint64_t last_ = 0;
};

} // namespace cafnode::cluster
