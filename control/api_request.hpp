#pragma once

#include "control/api_fault.hpp"
#include "control/params.hpp"

#include <map>

/// What the bodies in control/generated/requests.hpp are made of. A field has its name and its type from the table, and
/// only the methods that read this type. `params` does the reading; a field first insists on the JSON type that the
/// API's description gives it. It is read on demand, since one field may decide whether another is allowed.
namespace cafnode::control::api {

class request_body {
public:
  explicit request_body(std::string_view body);

  request_body(const request_body&) = delete; // its fields refer to it
  request_body& operator=(const request_body&) = delete;

  /// The first fault. A field that was sent and not read is a fault too: a misspelt one must not be ignored.
  [[nodiscard]] std::optional<api_fault> finish();

private:
  friend class field;

  std::string unreadable_; // why the body is no JSON object
  exact_json::value object_;
  params reader_;
  std::vector<std::string_view> known_names_;
  std::string hint_; // of the reader's fault
};

class field {
public:
  field(request_body& body, std::string_view name) : name_{name}, body_{body} {}

  [[nodiscard]] bool is_present() const { return body_.object_.find(name_) != nullptr; }

  /// As `is_present`, and the fault about an unknown field names this field among the known ones.
  [[nodiscard]] bool is_given();

  void forbid(std::string_view why);

protected:
  [[nodiscard]] params& reader() { return body_.reader_; }

  [[nodiscard]] const exact_json::value& content() const { return body_.object_[name_]; }

  /// False, with a fault, if the field is missing or has another type. `what` completes "is not".
  bool expect(json_kind type, std::string_view what, std::string hint = {});

  /// Without `otherwise`, the field must be there.
  template<class Value>
  [[nodiscard]] Value word(std::initializer_list<std::pair<std::string_view, Value>> words,
                           std::optional<Value> otherwise = std::nullopt) {
    if (!is_given() && otherwise)
      return *otherwise;
    const auto found = reader().word(name_, words);
    if (!found)
      reader().fail(name_, params::not_one_of(words));
    return found.value_or(words.begin()->second);
  }

  /// If the field is not that word, in any case, it is still to be read.
  [[nodiscard]] bool is_word(std::string_view spelling);

  std::string_view name_;

private:
  request_body& body_;
};

struct text_field : field {
  using field::field;

  [[nodiscard]] std::string text(text_kind kind);
  [[nodiscard]] std::string any_text();
};

struct optional_text_field : text_field {
  using text_field::text_field;

  [[nodiscard]] std::string text_or_empty(text_kind kind) { return is_given() ? text(kind) : std::string{}; }
};

struct list_field : field {
  using field::field;

  /// Empty if it is absent.
  [[nodiscard]] std::vector<std::string> texts(text_kind kind, std::size_t most);
};

struct map_field : field {
  using field::field;

  /// Its values are strings or whole numbers. Empty if it is absent.
  [[nodiscard]] std::map<std::string, std::string> words();
};

struct decimal_field : field {
  using field::field;

  /// Above zero.
  [[nodiscard]] base::numeric amount();
  /// Of any sign: a spread may cost nothing, or less.
  [[nodiscard]] base::numeric price();

private:
  bool expect_quotes();
};

struct integer_field : field {
  using field::field;

  [[nodiscard]] std::uint64_t count(std::uint64_t otherwise, std::uint64_t most);
};

struct boolean_field : field {
  using field::field;

  /// False if it is absent.
  [[nodiscard]] bool flag();
};

template<class Field>
struct or_off : Field {
  using Field::Field;

  [[nodiscard]] bool is_off() { return this->is_word("off"); }
};

/// What a word stands for. It has no default, so a handler that forgets a word of the table does not compile.
template<class Value>
struct meaning {
  template<std::convertible_to<Value> Source>
  meaning(Source source) : value{source} {}

  Value value;
};

} // namespace cafnode::control::api
