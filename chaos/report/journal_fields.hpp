#pragma once

#include "chaos/report/run_record.hpp"

#include <concepts>
#include <type_traits>

/// Each field of a record with its name in the journal, said once for writing and for reading: `on(name, field)(name,
/// field)`.
namespace cafnode::chaos {

template<class T, class Record>
concept like = std::same_as<std::remove_const_t<T>, Record>;

void fields_of(auto& on, like<fault_order> auto& it) {
  on("type", it.type, "target", it.target, "params", it.params, "lasts_ms", it.lasts);
}

void fields_of(auto& on, like<recorded_phase> auto& it) {
  on("phase", it.phase, "from_us", it.from_us, "to_us", it.to_us);
}

void fields_of(auto& on, like<recorded_step> auto& it) {
  on("id", it.id, "does", it.does, "from_us", it.from_us, "to_us", it.to_us);
}

void fields_of(auto& on, like<recorded_fault> auto& it) {
  on("step", it.step, "what", it.what, "hits", it.hits, "from_us", it.from_us, "to_us", it.to_us, "trouble",
     it.trouble);
}

void fields_of(auto& on, like<recorded_check> auto& it) {
  on("phase", it.phase, "step", it.step, "id", it.id, "wants", it.wants, "result", it.result, "found", it.found,
     "from_us", it.from_us, "at_us", it.at_us, "most_us", it.most_us, "story", it.story);
}

void fields_of(auto& on, like<recorded_event> auto& it) {
  on("at_us", it.at_us, "node", it.node, "kind", it.kind, "subject", it.subject, "text", it.text);
}

void fields_of(auto& on, like<recorded_sample> auto& it) {
  on("at_us", it.at_us, "in_doubt", it.in_doubt, "live", it.live, "connections", it.connections, "faults", it.faults);
}

void fields_of(auto& on, like<order_tally> auto& it) {
  on("exposed", it.exposed, "refused", it.refused, "in_doubt", it.in_doubt, "placed_again", it.placed_again,
     "cancelled", it.cancelled);
}

void fields_of(auto& on, like<recorded_recovery> auto& it) {
  on("kind", it.kind, "actor", it.actor, "result", it.result, "note", it.note, "from_us", it.from_us, "restarted_us",
     it.restarted_us, "recovered_us", it.recovered_us, "orders", it.orders);
}

/// Without `recoveries`, which only some journals have.
void fields_of(auto& on, like<run_record> auto& it) {
  on("name", it.name, "description", it.description, "world", it.world, "version", it.version, "seed", it.seed, "began",
     it.began, "replay", it.replay, "verdict", it.verdict, "why", it.why, "took_us", it.took_us, "nodes", it.nodes,
     "workload", it.workload, "phases", it.phases, "steps", it.steps, "faults", it.faults, "checks", it.checks,
     "samples", it.samples, "events", it.events, "events_left_out", it.events_left_out, "script", it.script);
}

} // namespace cafnode::chaos
