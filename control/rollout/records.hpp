#pragma once

#include "runtime/base/record_codec.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::control::rollout {

/// What the cluster's configuration keeps in the log, under `config/`. Fields and values are only ever appended.
inline constexpr std::uint32_t record_format = 1;

inline constexpr std::size_t text_bytes_max = std::size_t{512} << 10U;
inline constexpr std::size_t piece_bytes = 32'768;

// So that the state fits one value of the log.
inline constexpr std::size_t history_max = 30;
inline constexpr std::size_t who_max = 96;
inline constexpr std::size_t why_max = 256;
inline constexpr std::size_t failure_max = 400;

/// A document in the log, as `config/text/HASH/0` and so on.
struct text_reference {
  std::string hash{}; // empty: no document; each node has its own configuration
  std::uint32_t pieces = 0;
};

enum class source : std::uint8_t { pushed = 0, rollback = 1, undo = 2 };
enum class progress : std::uint8_t {
  rolling = 0,
  committed = 1, // without a health gate
  stable = 2,
  undone = 3
};

struct version {
  std::uint64_t number = 0;
  std::uint64_t request = 0; // the trial's ID, by which a requester recognizes its own write
  std::int64_t time_ms = 0;
  std::string who{};
  std::string why{};
  text_reference text{};
  rollout::source source = source::pushed;
  rollout::progress progress = progress::rolling;
  std::string failure{};
  bool force = false;
  std::int64_t healthy_within_ms = 0;
  bool gates_pools = false; // they were healthy before, so they must be afterwards
};

/// A node that may apply the version that is rolling out.
struct released_node {
  std::string name{};
  std::uint64_t life_id = 0;
};

/// `config/state`. Every write is conditional on its revision.
struct cluster_state {
  std::vector<version> versions{};       // oldest first
  std::vector<released_node> released{}; // in order; all but the last have finished
};

/// The newest version that was rolled out to its end; null: there is none.
[[nodiscard]] inline const version* last_good(const cluster_state& state) noexcept {
  const auto found = std::find_if(state.versions.rbegin(), state.versions.rend(), [](const version& each) {
    return each.progress == progress::committed || each.progress == progress::stable;
  });
  return found == state.versions.rend() ? nullptr : &*found;
}

/// `config/trial/REQUESTER`: asks every node whether it could run a document.
struct trial {
  std::uint64_t id = 0;
  text_reference text{};
  std::string file{};
  std::string who{};
  bool by_owner = false;
  bool minds_orders = false; // orders that the change would cancel or desert are a reason for a NACK
};

enum class verdict : std::uint8_t { ack = 0, nack = 1, needs_owner = 2 };

/// `config/answer/REQUESTER/NODE`.
struct trial_answer {
  std::uint64_t id = 0;
  rollout::verdict verdict = verdict::nack;
  std::string reason{};
  std::string plan{}; // JSON, of an ACK
  bool changes = false;
  bool pools_healthy = false;
};

/// `config/node/NODE`.
struct node_report {
  std::uint64_t life_id = 0;
  std::uint64_t running = 0; // the version that it has applied
  std::uint64_t failed = 0;  // one that it could not apply
  std::string reason{};
  bool differs = false;            // it was changed locally since, or its file was edited
  std::uint32_t after_restart = 0; // keys that wait for a restart
};

template<class Archive>
void fields(Archive& all, text_reference& of) {
  all(of.hash, of.pieces);
}

template<class Archive>
void fields(Archive& all, version& of) {
  all(of.number, of.request, of.time_ms, of.who, of.why, of.text, of.source, of.progress, of.failure, of.force,
      of.healthy_within_ms, of.gates_pools);
}

template<class Archive>
void fields(Archive& all, released_node& of) {
  all(of.name, of.life_id);
}

template<class Archive>
void fields(Archive& all, cluster_state& of) {
  all(of.versions, of.released);
}

template<class Archive>
void fields(Archive& all, trial& of) {
  all(of.id, of.text, of.file, of.who, of.by_owner, of.minds_orders);
}

template<class Archive>
void fields(Archive& all, trial_answer& of) {
  all(of.id, of.verdict, of.reason, of.plan, of.changes, of.pools_healthy);
}

template<class Archive>
void fields(Archive& all, node_report& of) {
  all(of.life_id, of.running, of.failed, of.reason, of.differs, of.after_restart);
}

template<class Record>
[[nodiscard]] std::string encode(const Record& record) {
  std::string bytes;
  base::record_writer{bytes}(record_format, record);
  return bytes;
}

/// None: it is damaged, or of a later format.
template<class Record>
[[nodiscard]] std::optional<Record> decode(std::string_view bytes) {
  base::record_reader reader{bytes};
  std::uint32_t format = 0;
  Record record;
  reader(format);
  if (format != record_format)
    return std::nullopt;
  reader(record);
  return reader.at_end() ? std::optional{std::move(record)} : std::nullopt;
}

} // namespace cafnode::control::rollout
