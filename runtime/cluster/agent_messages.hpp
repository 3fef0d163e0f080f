#pragma once

#include "runtime/cluster/beats/detector.hpp"
#include "runtime/cluster/links/link_desk.hpp"
#include "runtime/process/messages.hpp"

#include <cstdint>
#include <memory>
#include <string>

/// What the agent of a node hears from its own node. Nothing of it crosses nodes.
namespace cafnode::cluster {

// -- from the desk of links and the thread of heartbeats -------------------------------------------------------------

struct dial_ended {
  std::shared_ptr<dial_outcome> how;
};

struct seed_looked_up {
  lookup_outcome how;
};

struct visitor_came {
  std::uint64_t visit = 0;
  greeting hello;
};

struct visitor_welcomed {
  std::shared_ptr<new_line> made;
};

struct beats_heard {
  beat_news news;
};

// -- from operators: answered with a node_answer ----------------------------------------------------------------------

/// A question for the control API of another node.
struct node_question {
  std::string node;
  std::string text;
};

struct node_answer {
  std::string text;
  std::string fault; // a sentence; empty: it was done
};

/// The own control API has an answer for another node.
struct question_answered {
  std::uint64_t token = 0;
  std::string text;
};

} // namespace cafnode::cluster

CAFNODE_LOCAL_MESSAGE(cafnode::cluster::dial_ended)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::seed_looked_up)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::visitor_came)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::visitor_welcomed)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::beats_heard)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::member_wish)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::node_question)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::node_answer)
CAFNODE_LOCAL_MESSAGE(cafnode::cluster::question_answered)
