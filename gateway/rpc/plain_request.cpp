#include "gateway/rpc/plain_request.hpp"

#include "gateway/rpc/request.hpp"
#include "runtime/base/plain_text.hpp"

#include <utility>

namespace cafnode::gateway {

namespace {

/// Each function takes one thing, and the blanks before it. False: something else stands there.
class plain_scanner {
public:
  explicit plain_scanner(std::string_view text) noexcept : at_{text.data()}, end_{at_ + text.size()} {}

  bool take_end() noexcept {
    skip_blanks();
    return at_ == end_;
  }

  /// `take_value` gets each member's name.
  template<class TakeValue>
  bool take_object(TakeValue take_value) noexcept {
    if (!take_sign('{'))
      return false;
    if (take_sign('}'))
      return true;
    for (std::string_view name; take_string(name) && take_sign(':') && take_value(name);)
      if (!take_sign(','))
        return take_sign('}');
    return false;
  }

  bool take_string(std::string_view& text) noexcept {
    if (!take_sign('"'))
      return false;
    text = base::plain_start_of({at_, end_});
    at_ += text.size();
    return skip('"');
  }

  bool take_scalar(param& into) noexcept {
    skip_blanks();
    switch (at_ == end_ ? '\0' : *at_) {
    case '"':
      into.type = json::kind::string;
      return take_string(into.text);
    case 't':
    case 'f':
      into.type = json::kind::boolean;
      into.text = *at_ == 't' ? "true" : "false";
      return skip(into.text);
    case 'n':
      return skip("null");
    default:
      into.type = json::kind::number;
      return take_number(into.text);
    }
  }

private:
  void skip_blanks() noexcept {
    while (at_ != end_ && (*at_ == ' ' || *at_ == '\n'))
      ++at_;
  }

  bool skip(char sign) noexcept {
    const bool is_there = at_ != end_ && *at_ == sign;
    at_ += is_there ? 1 : 0;
    return is_there;
  }

  bool skip(std::string_view word) noexcept {
    const bool is_there = std::string_view{at_, end_}.starts_with(word);
    at_ += is_there ? word.size() : 0;
    return is_there;
  }

  bool skip_digits() noexcept {
    const auto* const first = at_;
    while (at_ != end_ && *at_ >= '0' && *at_ <= '9')
      ++at_;
    return at_ != first;
  }

  bool take_sign(char sign) noexcept {
    if (skip(sign))
      return true;
    skip_blanks();
    return skip(sign);
  }

  bool take_number(std::string_view& text) noexcept {
    constexpr std::size_t digits_max = 40;
    const auto* const first = at_;
    skip('-');
    const bool is_number = (skip('0') || skip_digits()) && (!skip('.') || skip_digits());
    text = {first, at_};
    return is_number && text.size() <= digits_max;
  }

  const char* at_;
  const char* end_;
};

bool take_request_id(plain_scanner& in, std::string_view& id) noexcept {
  param value;
  if (!in.take_scalar(value) || !value.is_text_or_number() || value.text.size() > request_id_bytes_max)
    return false;
  id = value.is(json::kind::number) ? value.text : std::string_view{value.text.data() - 1, value.text.size() + 2};
  return true;
}

} // namespace

std::optional<request_view> plain_request_reader::read(std::string_view text) noexcept {
  plain_scanner in{text};
  request_view request;
  std::size_t count = 0;
  bool has_params = false;
  bool has_others = false;
  const auto take_param = [&](std::string_view name) {
    return count < params_.size() && in.take_scalar(params_[count++] = {.name = name});
  };
  const auto take_member = [&](std::string_view name) {
    if (name == "id")
      return request.id.empty() && take_request_id(in, request.id);
    if (name == "method")
      return request.method.empty() && in.take_string(request.method) && !request.method.empty();
    if (name == "params")
      return !std::exchange(has_params, true) && in.take_object(take_param);
    has_others = has_others || (!has_params && name != "jsonrpc");
    param ignored;
    return in.take_scalar(ignored);
  };
  if (!in.take_object(take_member) || !in.take_end() || request.method.empty() || (has_others && !has_params))
    return std::nullopt;
  request.params = {params_.data(), count};
  return request;
}

} // namespace cafnode::gateway
