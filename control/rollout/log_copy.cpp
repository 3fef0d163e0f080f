#include "control/rollout/log_copy.hpp"

#include "migrate/stored_config.hpp"

#include <fmt/format.h>

#include <set>

namespace cafnode::control::rollout {

namespace {

constexpr std::string_view trials_prefix = "config/trial/";
constexpr std::string_view answers_prefix = "config/answer/";
constexpr std::string_view texts_prefix = "config/text/";

/// "config/text/HASH/" of "config/text/HASH/3".
std::string folder_of(const std::string& key) {
  return key.substr(0, key.rfind('/') + 1);
}

} // namespace

std::string trial_key(std::string_view requester) {
  return fmt::format("{}{}", trials_prefix, requester);
}

std::string answer_key(std::string_view requester, std::string_view node) {
  return fmt::format("{}{}/{}", answers_prefix, requester, node);
}

std::string report_key(std::string_view node) {
  return fmt::format("config/node/{}", node);
}

std::string piece_key(std::string_view hash, std::size_t piece) {
  return fmt::format("{}{}/{}", texts_prefix, hash, piece);
}

/// A scan from the beginning takes several pages in a large log, and each but the first counts as after a gap.
bool log_copy::apply(consensus::changes page) {
  if (page.has_gap && !is_scanning_) {
    *this = {};
    return false;
  }
  is_scanning_ = is_scanning_ && (page.has_gap || resume_ == 0);
  resume_ = page.resume;
  for (auto& each : page.values) {
    if (each.key == state_key) {
      auto read = each.bytes ? decode<cluster_state>(*each.bytes) : cluster_state{};
      is_unreadable_ = !read;
      state_ = std::move(read).value_or(cluster_state{});
    }
    const auto key = each.key;
    if (each.bytes)
      values_.insert_or_assign(key, std::move(each));
    else
      values_.erase(key);
  }
  return true;
}

consensus::log_index log_copy::state_revision() const {
  const auto found = values_.find(state_key);
  return found == values_.end() ? 0 : found->second.revision;
}

std::optional<std::string_view> log_copy::bytes(std::string_view key) const {
  const auto found = values_.find(key);
  return found == values_.end() ? std::nullopt : std::optional<std::string_view>{found->second.bytes};
}

std::optional<std::string> log_copy::text(const text_reference& which) const {
  std::string whole;
  for (std::size_t piece = 0; piece < which.pieces; ++piece) {
    const auto part = bytes(piece_key(which.hash, piece));
    if (!part)
      return std::nullopt;
    whole += *part;
  }
  return migrate::converted_config(std::move(whole));
}

std::map<std::string, trial> log_copy::trials() const {
  std::map<std::string, trial> all;
  for (auto at = values_.lower_bound(trials_prefix); at != values_.end() && at->first.starts_with(trials_prefix); ++at)
    if (auto read = decode<trial>(at->second.bytes.value_or("")))
      all.emplace(at->first.substr(trials_prefix.size()), std::move(*read));
  return all;
}

std::optional<trial_answer> log_copy::answer(std::string_view requester, std::string_view node) const {
  return decode<trial_answer>(bytes(answer_key(requester, node)).value_or(""));
}

std::optional<node_report> log_copy::report(std::string_view node) const {
  return decode<node_report>(bytes(report_key(node)).value_or(""));
}

std::vector<consensus::command> log_copy::removals() const {
  if (is_unreadable_)
    return {};
  std::set<std::string> used;
  for (const auto& each : state_.versions)
    used.insert(folder_of(piece_key(each.text.hash, 0)));
  for (const auto& [requester, each] : trials())
    used.insert({folder_of(piece_key(each.text.hash, 0)), answer_key(requester, "")});
  std::vector<consensus::command> all;
  for (const auto& [key, each] : values_)
    if ((key.starts_with(texts_prefix) || key.starts_with(answers_prefix)) && !used.contains(folder_of(key)))
      all.push_back({0, key, std::nullopt, each.revision});
  return all;
}

} // namespace cafnode::control::rollout
