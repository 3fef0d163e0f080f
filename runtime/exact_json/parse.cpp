#include "runtime/exact_json/value.hpp"

#include <boost/json/basic_parser_impl.hpp>

#include <algorithm>
#include <charconv>
#include <limits>
#include <utility>

namespace cafnode::exact_json {

namespace {

/// The handler of Boost.JSON's parser, which is the only way to see a number's own digits.
class json_builder {
public:
  using error = boost::system::error_code;
  using piece = boost::json::string_view;

  static constexpr std::size_t max_object_size = std::numeric_limits<std::size_t>::max();
  static constexpr std::size_t max_array_size = max_object_size;
  static constexpr std::size_t max_key_size = max_object_size;
  static constexpr std::size_t max_string_size = max_object_size;

  value root;

  static bool on_document_begin(error& /*fault*/) { return true; }

  static bool on_document_end(error& /*fault*/) { return true; }

  static bool on_comment_part(piece /*text*/, error& /*fault*/) { return true; }

  static bool on_comment(piece /*text*/, error& /*fault*/) { return true; }

  bool on_object_begin(error& /*fault*/) { return open(value::kind::object); }

  bool on_array_begin(error& /*fault*/) { return open(value::kind::array); }

  bool on_object_end(std::size_t /*size*/, error& /*fault*/) { return close(); }

  bool on_array_end(std::size_t /*size*/, error& /*fault*/) { return close(); }

  bool on_key_part(piece text, std::size_t /*size*/, error& /*fault*/) { return append(name_, text); }

  bool on_key(piece text, std::size_t /*size*/, error& /*fault*/) { return append(name_, text); }

  bool on_string_part(piece text, std::size_t /*size*/, error& /*fault*/) { return append(text_, text); }

  bool on_number_part(piece text, error& /*fault*/) { return append(text_, text); }

  bool on_string(piece text, std::size_t /*size*/, error& /*fault*/) { return add(value::kind::string, text); }

  bool on_int64(std::int64_t /*value*/, piece text, error& /*fault*/) { return add(value::kind::number, text); }

  bool on_uint64(std::uint64_t /*value*/, piece text, error& /*fault*/) { return add(value::kind::number, text); }

  bool on_double(double /*value*/, piece text, error& /*fault*/) { return add(value::kind::number, text); }

  bool on_bool(bool truth, error& /*fault*/) { return add(value::kind::boolean, truth ? "true" : "false"); }

  bool on_null(error& /*fault*/) { return add(value::kind::null, {}); }

private:
  static bool append(std::string& to, piece text) {
    to.append(text.data(), text.size());
    return true;
  }

  value& latest() { return open_.empty() ? root : open_.back()->items.back(); }

  bool add(value::kind type, piece text) {
    append(text_, text);
    if (!open_.empty())
      open_.back()->items.emplace_back();
    latest() = {type, std::exchange(text_, {}), std::exchange(name_, {})};
    return true;
  }

  bool open(value::kind type) {
    constexpr std::size_t usual_members = 8;
    add(type, {});
    open_.push_back(&latest());
    if (type == value::kind::object && open_.size() <= 2)
      open_.back()->items.reserve(usual_members);
    return true;
  }

  bool close() {
    open_.pop_back();
    return true;
  }

  std::vector<value*> open_; // each is the last item of the one before, so none moves
  std::string name_;
  std::string text_;
};

bool is_escape_within(std::string_view text, std::size_t at, unsigned low, unsigned high) {
  const auto escape = text.substr(std::min(at, text.size()), 6);
  unsigned code = 0;
  if (escape.size() == 6 && escape.starts_with("\\u"))
    std::from_chars(escape.data() + 2, escape.data() + escape.size(), code, 16);
  return code >= low && code <= high;
}

/// Half a surrogate pair is legal JSON, as in a label that was cut, and Boost refuses it. It becomes U+FFFD.
std::string with_whole_characters(std::string text) {
  for (auto at = text.find('\\'); at != std::string::npos; at = text.find('\\', at + 2))
    if (is_escape_within(text, at, 0xd800, 0xdbff) && is_escape_within(text, at + 6, 0xdc00, 0xdfff))
      at += 6;
    else if (is_escape_within(text, at, 0xd800, 0xdfff))
      text.replace(at + 2, 4, "fffd");
  return text;
}

} // namespace

base::result<value, std::string> parse_json(std::string_view text, std::size_t depth_max) {
  boost::json::parse_options options;
  options.max_depth = depth_max;
  boost::json::basic_parser<json_builder> parser{options};
  boost::system::error_code fault;
  const auto used = parser.write_some(false, text.data(), text.size(), fault);
  if (fault == boost::json::error::too_deep)
    return base::failure{"it is nested deeper than " + std::to_string(depth_max) + " levels"};
  if (fault || used != text.size())
    return base::failure{"it is not JSON: " + (fault ? fault.message() : "something follows its end")};
  return std::move(parser.handler().root);
}

value parse_or_null(std::string_view text) {
  auto parsed = parse_json(text);
  if (!parsed)
    parsed = parse_json(with_whole_characters(std::string{text}));
  return parsed ? std::move(parsed).value() : value{};
}

} // namespace cafnode::exact_json
