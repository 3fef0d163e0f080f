#pragma once

#include <cstdint>
#include <string>
#include <vector>

/// A cluster's membership in virtual time: many nodes, each with the real cluster::membership, and between them links
/// that are late, break, and carry one way only.
namespace cafnode::chaos {

struct members_options {
  std::uint64_t seed = 1;
  std::string mutant{}; // of runtime/cluster/members/membership.cpp; empty: none
  bool tells = false;   // the whole story goes into `story`
};

/// What a life showed.
struct members_verdict {
  std::vector<std::string> violations; // each a sentence with its time; the first few
  std::string story;
  std::uint64_t fingerprint = 0; // of all that happened: the same seed gives the same
  std::uint32_t restarts = 0, cuts = 0, one_way_cuts = 0, freezes = 0, leaves = 0, impostors = 0, forgotten = 0;
  std::uint32_t raised = 0, names_taken = 0, links = 0;
  bool mutant_reached = false;
};

/// One life: some nodes come, go, freeze, are cut off and are forgotten; then it is quiet, and all that live have to
/// agree.
[[nodiscard]] members_verdict live_as_members(const members_options& options);

} // namespace cafnode::chaos
