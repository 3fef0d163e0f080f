#pragma once

#include "control/request_text.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/exact_json/value.hpp"

#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace cafnode::control {

using json_kind = exact_json::value::kind;

struct param_fault {
  std::string param;
  std::string reason;          // the rest of a sentence that begins with its name
  bool is_unsupported = false; // unknown, or refused
};

/// One parameter, as views of its request.
struct param {
  [[nodiscard]] bool is(json_kind wanted) const noexcept { return type == wanted; }

  [[nodiscard]] bool is_text_or_number() const noexcept { return is(json_kind::string) || is(json_kind::number); }

  json_kind type = json_kind::null;
  std::string_view name{};
  std::string_view text{};                    // as in `exact_json::value`
  std::span<const exact_json::value> items{}; // of a list or an object
};

[[nodiscard]] std::vector<param> params_in(const exact_json::value& object);

/// Takes the parameters of a request apart, and keeps the first fault. Numbers and truths may be strings, as they are
/// in a query. A null counts as absent. Each reader gives none for what is absent or faulty.
class params {
public:
  /// `object` outlives it.
  explicit params(const exact_json::value& object);
  /// `members` outlive it.
  explicit params(std::span<const param> members);
  params(const params&) = delete;
  params& operator=(const params&) = delete;

  [[nodiscard]] std::optional<std::string> text(std::string_view name, text_kind kind);
  /// Any string, or a number's digits, of at most so many bytes.
  [[nodiscard]] std::optional<std::string> any_text(std::string_view name, std::size_t bytes_max);
  [[nodiscard]] std::optional<base::numeric> number(std::string_view name);
  /// A number above zero.
  [[nodiscard]] std::optional<base::numeric> amount(std::string_view name);
  [[nodiscard]] std::optional<std::int64_t> whole(std::string_view name, std::int64_t low, std::int64_t high);
  [[nodiscard]] std::optional<bool> flag(std::string_view name);
  /// A list of strings.
  [[nodiscard]] std::vector<std::string> texts(std::string_view name);

  template<class Value>
  [[nodiscard]] std::optional<Value> word(std::string_view name,
                                          std::initializer_list<std::pair<std::string_view, Value>> words) {
    const auto* given = take(name);
    if (given == nullptr)
      return std::nullopt;
    for (const auto& [spelling, value] : words)
      if (given->text.size() == spelling.size() && base::equal_ignoring_case(given->text, spelling))
        return value;
    fail(name, not_one_of(words));
    return std::nullopt;
  }

  template<class Value>
  [[nodiscard]] static std::string not_one_of(std::initializer_list<std::pair<std::string_view, Value>> words) {
    std::string known;
    for (const auto& each : words)
      known.append(known.empty() ? "" : ", ").append(each.first);
    return "is not one of " + known;
  }

  /// A fault for each of these that is absent.
  void require(std::initializer_list<std::string_view> names);
  /// Marks it as read; null: it is absent.
  const param* take(std::string_view name);
  void fail(std::string_view name, std::string reason);
  /// It is well-formed, and asks for what cannot be done here.
  void refuse(std::string_view name, std::string reason);

  [[nodiscard]] std::span<const param> members() const noexcept { return members_; }

  /// False: all are read, so rare ones need not be looked for.
  [[nodiscard]] bool may_have_unread() const noexcept {
    return members_.size() >= 64 || taken_ + 1 != std::uint64_t{1} << members_.size();
  }

  /// The first fault so far.
  [[nodiscard]] const std::optional<param_fault>& fault() const noexcept { return fault_; }

  /// The same, but a parameter that nobody has read comes first: it may be the misspelling of one that is missing.
  [[nodiscard]] std::optional<param_fault> finish() const;

private:
  void check_names();

  std::vector<param> of_object_;
  std::span<const param> members_;
  std::uint64_t name_bits_ = 0; // tells at once of most absent names
  std::uint64_t taken_ = 0;     // a bit for each member
  std::optional<param_fault> fault_;
};

} // namespace cafnode::control
