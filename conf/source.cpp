#include "conf/document.hpp"
#include "conf/excerpt.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"

#include <algorithm>
#include <tuple>

namespace cafnode::conf {

namespace {

constexpr std::string_view code_fence = "```";
constexpr std::string_view no_break_space = "\xc2\xa0";

/// Shows only the fence and a known language: anything else behind it may be a secret.
void point_at_code_fence(fault& about, std::string_view line) {
  const auto language = line.substr(code_fence.size());
  about.excerpt = language == "yaml" || language == "yml" || language == "json" ? line : code_fence;
  about.caret = 1;
  about.width = static_cast<std::uint32_t>(about.excerpt.size());
  about.hint = "this is a Markdown code fence: delete it, and the other one of the pair";
}

/// The line is masked as it will be with plain spaces. As it stands, its keys are not recognized, and all is stars.
void point_at_no_break_space(fault& about, const source& from, std::uint32_t number) {
  std::string mended{from.line(number)};
  const auto first = mended.find(no_break_space);
  for (auto at = first; at != std::string::npos; at = mended.find(no_break_space, at))
    mended.replace(at, no_break_space.size(), " ");
  fault shown;
  shown.code = fault_code::syntax;
  shown.line = 1;
  shown.column = static_cast<std::uint32_t>(first + 1);
  add_excerpt(shown, source{from.name(), mended, from.is_open() ? source_kind::open : source_kind::guarded});
  about.line = number;
  about.column = shown.column;
  about.excerpt = shown.excerpt;
  about.caret = shown.caret;
  about.width = shown.width;
  about.hint = "this is a no-break space (U+00A0): replace each one with a plain space";
}

/// A copy from a web page or a chat leaves things that are easy to overlook. If one of them explains the fault, the
/// fault points at it.
void point_at_pasted_debris(fault& about, const source& from) {
  const auto has_no_break_space = [&from](std::uint32_t number) {
    const auto line = from.line(number);
    return line.substr(0, line.find('#')).find(no_break_space) != std::string_view::npos;
  };
  if (from.line(about.line).starts_with(code_fence))
    point_at_code_fence(about, from.line(about.line));
  else if (has_no_break_space(about.line))
    point_at_no_break_space(about, from, about.line);
  else if (about.code == fault_code::syntax && has_no_break_space(about.line - 1)) // YAML often fails a line later
    point_at_no_break_space(about, from, about.line - 1);
}

} // namespace

source::source(std::string name, std::string text, source_kind kind)
    : name_{std::move(name)}, text_{std::move(text)}, kind_{kind} {
  text_.erase(0, text_.size() - base::skip_byte_order_mark(text_).size());
  if (text_.find('\n') == std::string::npos) // lines may end in CR alone
    std::ranges::replace(text_, '\r', '\n');
  starts_.push_back(0);
  for (std::size_t i = 0; i < text_.size(); ++i)
    if (text_[i] == '\n')
      starts_.push_back(i + 1);
}

std::string_view source::line(std::uint32_t number) const noexcept {
  if (number == 0 || number > starts_.size())
    return {};
  const auto from = starts_[number - 1];
  const auto to = number < starts_.size() ? starts_[number] - 1 : text_.size();
  auto found = std::string_view{text_}.substr(from, to - from);
  if (!found.empty() && found.back() == '\r')
    found.remove_suffix(1);
  return found;
}

std::string_view source::from(position at) const noexcept {
  if (at.line == 0 || at.column == 0 || at.line > starts_.size())
    return {};
  return std::string_view{text_}.substr(std::min(text_.size(), starts_[at.line - 1] + at.column - 1));
}

void fault_sink::add(fault_code code, position at, std::string path, std::string message, std::string hint,
                     severity level) {
  if (full())
    return;
  if (faults_.size() == faults_max) {
    code = fault_code::too_many_faults;
    level = severity::error;
    message = "there are more faults than are shown";
    hint = "fix these first";
    path.clear();
  }
  constexpr std::size_t path_bytes_max = 256;
  path = printable(path, path_bytes_max);
  fault found{code, level, from_->name(), at.line, at.column, std::move(path), std::move(message), std::move(hint), {}};
  found.width = at.width;
  add_excerpt(found, *from_);
  if (code == fault_code::syntax || code == fault_code::unknown_key)
    point_at_pasted_debris(found, *from_);
  faults_.push_back(std::move(found));
}

bool fault_sink::has(std::string_view path) const noexcept {
  const auto inside = [&](const std::string& broken) {
    return path.starts_with(broken) && (path.size() == broken.size() || path[broken.size()] == '.');
  };
  return std::any_of(faults_.begin(), faults_.end(), [&](const fault& f) { return f.path == path; }) ||
         std::any_of(broken_.begin(), broken_.end(), inside);
}

std::vector<fault> fault_sink::take() {
  std::stable_sort(faults_.begin(), faults_.end(), [](const fault& left, const fault& right) {
    const auto last = [](const fault& f) { return f.code == fault_code::too_many_faults; };
    return std::tuple{last(left), left.line, left.column} < std::tuple{last(right), right.line, right.column};
  });
  return std::move(faults_);
}

} // namespace cafnode::conf
