#pragma once

#include "control/body_fields.hpp"

/// What the bodies in control/generated/requests.hpp are made of. A field has its name and its type from the table, and
/// only those methods of `body_fields` that read this type. It is read on demand, since one field may decide whether
/// another is allowed.
namespace cafnode::control::api {

class request_body {
public:
  explicit request_body(std::string_view body) : fields_{body} {}

  request_body(const request_body&) = delete; // its fields refer to it
  request_body& operator=(const request_body&) = delete;

  /// The first fault. A field that was sent and not read is a fault too.
  [[nodiscard]] std::optional<api_fault> finish() { return fields_.finish(); }

private:
  friend class field;
  body_fields fields_;
};

class field {
public:
  field(request_body& body, std::string_view name) : reader_{body.fields_}, name_{name} {}

  [[nodiscard]] bool is_present() const { return reader_.has(name_); }

  /// As `is_present`, and the fault about an unknown field names this field among the known ones.
  [[nodiscard]] bool is_given() { return reader_.may_have(name_); }

  void forbid(std::string_view why) { reader_.forbid(name_, why); }

protected:
  body_fields& reader_;
  std::string_view name_;
};

struct text_field : field {
  using field::field;

  [[nodiscard]] std::string text(text_kind kind) { return reader_.text(name_, kind); }

  [[nodiscard]] std::string any_text() { return reader_.any_text(name_); }
};

struct optional_text_field : text_field {
  using text_field::text_field;

  [[nodiscard]] std::string text_or_empty(text_kind kind) { return is_given() ? text(kind) : std::string{}; }
};

struct list_field : field {
  using field::field;

  [[nodiscard]] std::vector<std::string> texts(text_kind kind, std::size_t most) {
    return reader_.texts(name_, kind, most);
  }
};

struct map_field : field {
  using field::field;

  [[nodiscard]] std::map<std::string, std::string> words() { return reader_.words(name_); }
};

struct decimal_field : field {
  using field::field;

  [[nodiscard]] base::numeric amount() { return reader_.amount(name_); }

  [[nodiscard]] base::numeric price() { return reader_.price(name_); }
};

struct integer_field : field {
  using field::field;

  [[nodiscard]] std::uint64_t count(std::uint64_t otherwise, std::uint64_t most) {
    return reader_.count(name_, otherwise, most);
  }
};

struct boolean_field : field {
  using field::field;

  [[nodiscard]] bool flag() { return reader_.flag(name_); }
};

template<class Field>
struct or_off : Field {
  using Field::Field;

  [[nodiscard]] bool is_off() { return this->reader_.is_word(this->name_, "off"); }
};

/// What a word stands for. It has no default, so a handler that forgets a word of the table does not compile.
template<class Value>
struct meaning {
  template<std::convertible_to<Value> Source>
  meaning(Source source) : value{source} {}

  Value value;
};

} // namespace cafnode::control::api
