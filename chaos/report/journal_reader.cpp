#include "chaos/report/journal.hpp"
#include "chaos/report/journal_fields.hpp"
#include "chaos/report/record_words.hpp"

#include <boost/json/parser.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

using boost::json::value;

/// Reads the fields of one object, until one is wrong.
class object_reader {
public:
  object_reader(const boost::json::object& from, std::string path, std::string& fault)
      : from_{from}, path_{std::move(path)}, fault_{fault} {}

  template<class T, class... More>
  void operator()(std::string_view name, T& into, More&... more) {
    if (!fault_.empty())
      return;
    const std::string where = path_ + std::string{name};
    if (const value* found = from_.if_contains(name))
      take(*found, into, where);
    else
      fault_ = where + " is missing";
    if constexpr (sizeof...(more) > 0)
      (*this)(more...);
  }

private:
  void want(std::string_view what, const std::string& where) { fault_ = fmt::format("{} has to be {}", where, what); }

  void take(const value& from, std::int64_t& into, const std::string& where) {
    constexpr std::int64_t most = 1'000'000'000'000'000; // 31 years in microseconds: differences cannot overflow
    const auto* number = from.if_int64();
    if (number == nullptr || *number > most || *number < -most)
      return want("a whole number, below 10^15", where);
    into = *number;
  }

  void take(const value& from, std::uint64_t& into, const std::string& where) {
    boost::json::error_code trouble;
    into = from.is_number() && !from.is_double() ? from.to_number<std::uint64_t>(trouble) : 0;
    if (trouble || !from.is_number() || from.is_double())
      want("a whole number that is not below zero", where);
  }

  void take(const value& from, std::chrono::milliseconds& into, const std::string& where) {
    std::int64_t count = 0;
    take(from, count, where);
    into = std::chrono::milliseconds{count};
  }

  void take(const value& from, std::optional<std::int64_t>& into, const std::string& where) {
    if (!from.is_null())
      take(from, into.emplace(), where);
  }

  void take(const value& from, std::string& into, const std::string& where) {
    const auto* text = from.if_string();
    if (text == nullptr)
      return want("a text", where);
    into.assign(text->data(), text->size());
  }

  template<class Enum>
  requires std::is_enum_v<Enum>

  void take(const value& from, Enum& into, const std::string& where) {
    const auto words = words_of(into);
    const auto* text = from.if_string();
    const auto found = text == nullptr ? words.end() : std::ranges::find(words, std::string_view{*text});
    if (found == words.end())
      return want(fmt::format("one of {}", fmt::join(words, ", ")), where);
    into = static_cast<Enum>(found - words.begin());
  }

  void take(const value& from, std::map<std::string, std::string>& into, const std::string& where) {
    const auto* object = from.if_object();
    if (object == nullptr)
      return want("an object", where);
    for (const auto& each : *object)
      take(each.value(), into[std::string{each.key()}], where + "." + std::string{each.key()});
  }

  template<class T>
  void take(const value& from, std::vector<T>& into, const std::string& where) {
    const auto* list = from.if_array();
    if (list == nullptr)
      return want("a list", where);
    into.reserve(list->size());
    for (std::size_t place = 0; place < list->size() && fault_.empty(); ++place)
      take((*list)[place], into.emplace_back(), fmt::format("{}[{}]", where, place));
  }

  template<class Record>
  requires std::is_class_v<Record>

  void take(const value& from, Record& into, const std::string& where) {
    const auto* object = from.if_object();
    if (object == nullptr)
      return want("an object", where);
    object_reader inner{*object, where + ".", fault_};
    fields_of(inner, into);
  }

  const boost::json::object& from_;
  std::string path_;
  std::string& fault_;
};

/// Where a place in the text is, for a person.
std::string place_of(std::string_view text, std::size_t offset) {
  const auto before = text.substr(0, offset);
  const auto line = std::count(before.begin(), before.end(), '\n') + 1;
  const auto start = before.rfind('\n') + 1; // npos + 1 is 0
  return fmt::format("line {}, column {}", line, before.size() - start + 1);
}

std::string version_fault(const boost::json::object& object) {
  const value* version = object.if_contains("caf_chaos_journal");
  if (version == nullptr)
    return "it is no journal of caf-chaos: it has no \"caf_chaos_journal\"";
  if (!version->is_int64() || version->get_int64() != static_cast<std::int64_t>(journal_version))
    return fmt::format("it is a journal of version {}; this caf-chaos reads {}", boost::json::serialize(*version),
                       journal_version);
  return {};
}

} // namespace

base::result<run_record, std::string> read_journal(std::string_view text) {
  if (text.size() > journal_bytes_max)
    return base::failure{fmt::format("it has more than {} MiB", journal_bytes_max >> 20U)};
  boost::json::parser parser;
  boost::json::error_code trouble;
  const std::size_t read = parser.write(text.data(), text.size(), trouble);
  if (trouble)
    return base::failure{fmt::format("{}: {}", place_of(text, read), trouble.message())};
  const value whole = parser.release();
  const auto* object = whole.if_object();
  if (object == nullptr)
    return base::failure{std::string{"it is no journal of caf-chaos: there is no object in it"}};
  if (auto fault = version_fault(*object); !fault.empty())
    return base::failure{std::move(fault)};
  run_record run;
  std::string fault;
  object_reader reader{*object, "", fault};
  fields_of(reader, run);
  if (object->contains("recoveries"))
    reader("recoveries", run.recoveries);
  if (!fault.empty())
    return base::failure{std::move(fault)};
  return run;
}

} // namespace cafnode::chaos
