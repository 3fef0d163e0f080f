#include "gateway/rpc/json.hpp"

#include <boost/json/basic_parser_impl.hpp>

#include <algorithm>
#include <limits>

namespace cafnode::gateway {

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

  json root;

  static bool on_document_begin(error& /*fault*/) { return true; }

  static bool on_document_end(error& /*fault*/) { return true; }

  static bool on_comment_part(piece /*text*/, error& /*fault*/) { return true; }

  static bool on_comment(piece /*text*/, error& /*fault*/) { return true; }

  bool on_object_begin(error& /*fault*/) { return open(json::kind::object); }

  bool on_array_begin(error& /*fault*/) { return open(json::kind::array); }

  bool on_object_end(std::size_t /*size*/, error& /*fault*/) { return close(); }

  bool on_array_end(std::size_t /*size*/, error& /*fault*/) { return close(); }

  bool on_key_part(piece text, std::size_t /*size*/, error& /*fault*/) { return append(name_, text); }

  bool on_key(piece text, std::size_t /*size*/, error& /*fault*/) { return append(name_, text); }

  bool on_string_part(piece text, std::size_t /*size*/, error& /*fault*/) { return append(text_, text); }

  bool on_number_part(piece text, error& /*fault*/) { return append(text_, text); }

  bool on_string(piece text, std::size_t /*size*/, error& /*fault*/) { return add(json::kind::string, text); }

  bool on_int64(std::int64_t /*value*/, piece text, error& /*fault*/) { return add(json::kind::number, text); }

  bool on_uint64(std::uint64_t /*value*/, piece text, error& /*fault*/) { return add(json::kind::number, text); }

  bool on_double(double /*value*/, piece text, error& /*fault*/) { return add(json::kind::number, text); }

  bool on_bool(bool truth, error& /*fault*/) { return add(json::kind::boolean, truth ? "true" : "false"); }

  bool on_null(error& /*fault*/) { return add(json::kind::null, {}); }

private:
  static bool append(std::string& to, piece text) {
    to.append(text.data(), text.size());
    return true;
  }

  json& latest() { return open_.empty() ? root : open_.back()->items.back(); }

  bool add(json::kind type, piece text) {
    append(text_, text);
    if (!open_.empty())
      open_.back()->items.emplace_back();
    latest() = {type, std::exchange(text_, {}), std::exchange(name_, {})};
    return true;
  }

  bool open(json::kind type) {
    constexpr std::size_t usual_members = 8;
    add(type, {});
    open_.push_back(&latest());
    if (type == json::kind::object && open_.size() <= 2)
      open_.back()->items.reserve(usual_members);
    return true;
  }

  bool close() {
    open_.pop_back();
    return true;
  }

  std::vector<json*> open_; // each is the last item of the one before, so none moves
  std::string name_;
  std::string text_;
};

} // namespace

const json& json::operator[](std::string_view member) const noexcept {
  static const json none;
  const auto found = std::ranges::find(items, member, &json::name);
  return type == kind::object && found != items.end() ? *found : none;
}

void json::write(json_writer& out) const {
  if (type == kind::string) {
    out.value(text);
  } else if (type == kind::array) {
    out.open_array();
    for (const auto& each : items)
      each.write(out);
    out.close_array();
  } else if (type == kind::object) {
    out.open_object();
    for (const auto& each : items)
      each.write(out.key(each.name));
    out.close_object();
  } else {
    out.raw(type == kind::null ? "null" : std::string_view{text});
  }
}

std::string json::written() const {
  json_writer out;
  write(out);
  return std::move(out).take();
}

base::result<json, std::string> parse_json(std::string_view text, std::size_t depth_max) {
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

} // namespace cafnode::gateway
