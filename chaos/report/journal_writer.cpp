#include "chaos/report/journal.hpp"
#include "chaos/report/journal_fields.hpp"
#include "chaos/report/record_words.hpp"
#include "runtime/base/json_text.hpp"

#include <fmt/format.h>

#include <concepts>

namespace cafnode::chaos {

namespace {

/// Writes the fields of one object.
class object_writer {
public:
  object_writer(std::string& out, std::string_view between) : out_{out}, between_{between} {}

  template<class T, class... More>
  void operator()(std::string_view name, const T& value, const More&... more) {
    if (!is_first_)
      out_ += between_;
    is_first_ = false;
    base::append_json_string(out_, name);
    out_ += ": ";
    put(value);
    if constexpr (sizeof...(more) > 0)
      (*this)(more...);
  }

private:
  void put(std::integral auto value) { out_ += fmt::format("{}", value); }

  void put(const std::string& value) { base::append_json_string(out_, value); }

  void put(std::chrono::milliseconds value) { put(value.count()); }

  template<class Enum>
  requires std::is_enum_v<Enum>

  void put(Enum value) { base::append_json_string(out_, word_of(value)); }

  void put(const std::optional<std::int64_t>& value) { out_ += value ? fmt::format("{}", *value) : "null"; }

  void put(const std::map<std::string, std::string>& values) {
    out_ += "{";
    object_writer inner{out_, ", "};
    for (const auto& [name, value] : values)
      inner(name, value);
    out_ += "}";
  }

  void put(const std::vector<std::string>& values) {
    out_ += "[";
    for (const auto& each : values) {
      out_ += &each == &values.front() ? "" : ", ";
      put(each);
    }
    out_ += "]";
  }

  template<class Record>
  void put(const std::vector<Record>& values) {
    out_ += "[";
    for (const auto& each : values) {
      out_ += &each == &values.front() ? "\n  " : ",\n  ";
      put(each);
    }
    out_ += "]";
  }

  template<class Record>
  requires std::is_class_v<Record>

  void put(const Record& record) {
    out_ += "{";
    object_writer inner{out_, ", "};
    fields_of(inner, record);
    out_ += "}";
  }

  std::string& out_;
  std::string_view between_;
  bool is_first_ = true;
};

} // namespace

std::string to_journal(const run_record& run) {
  std::string out = "{\n";
  object_writer on{out, ",\n"};
  on("caf_chaos_journal", journal_version);
  fields_of(on, run);
  if (!run.recoveries.empty())
    on("recoveries", run.recoveries);
  return out + "\n}\n";
}

} // namespace cafnode::chaos
