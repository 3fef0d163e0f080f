#pragma once

#include "chaos/script/script.hpp"
#include "conf/document.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::chaos {

/// Reads the values of one map of a script. What is wrong goes to the sink, with its place and what was perhaps meant;
/// what is not there, or wrong, is what it was before.
class map_reader {
public:
  /// All given by reference outlives it. Keys other than `known` are faults.
  map_reader(const conf::document_node& map, std::string path, conf::fault_sink& sink,
             std::vector<std::string_view> known);

  [[nodiscard]] const conf::document_node* find(std::string_view key) const;

  [[nodiscard]] bool has(std::string_view key) const { return find(key) != nullptr; }

  /// Some key is not known, or has no value: what is missing may be what it was meant to be.
  [[nodiscard]] bool has_unknown() const noexcept { return has_unknown_; }

  [[nodiscard]] std::string path_of(std::string_view key) const;

  [[nodiscard]] const conf::document_node& map() const noexcept { return map_; }

  [[nodiscard]] conf::fault_sink& sink() const noexcept { return sink_; }

  /// Notes what is wrong with the value of `key`; with the map itself where it has none.
  void blame(std::string_view key, conf::fault_code code, std::string message, std::string hint = {}) const;

  /// The text of a scalar; none: it is not there, or is none.
  [[nodiscard]] std::optional<std::string> text(std::string_view key) const;

  /// [a-z0-9-], 32 letters at most.
  void read_name(std::string_view key, std::string& into) const;
  void read(std::string_view key, std::string& into) const;
  /// Left out, it means all. So an empty one, as from a template's unset variable, is a fault.
  void read_target(std::string_view key, std::string& into) const;
  void read(std::string_view key, std::uint64_t& into, std::uint64_t least, std::uint64_t most) const;
  void read(std::string_view key, bool& into) const;

  /// "250ms", "5s", "2m", "1h", from a millisecond to a day.
  void read(std::string_view key, std::chrono::milliseconds& into) const;

  /// "5s", or "2s to 8s".
  void read(std::string_view key, span_range& into) const;

  /// The same as a time since something, so also 0s; and "2103456us".
  [[nodiscard]] std::optional<std::chrono::microseconds> moment(std::string_view key) const;

  /// One of `words`; what was perhaps meant is said otherwise.
  void read_word(std::string_view key, std::string& into, const std::vector<std::string_view>& words) const;

  /// Calls `each` for every entry of a list of maps, with the entry's path; none, and more than `most`, are a fault.
  void each(std::string_view key, std::size_t most,
            const std::function<void(const conf::document_node&, std::string)>& each) const;

private:
  const conf::document_node& map_;
  std::string path_;
  conf::fault_sink& sink_;
  bool has_unknown_ = false;
};

/// "there is no 'x', did you mean 'y'?" needs the y: a sentence, or nothing.
[[nodiscard]] std::string perhaps_meant(std::string_view word, const std::vector<std::string_view>& known);

} // namespace cafnode::chaos
