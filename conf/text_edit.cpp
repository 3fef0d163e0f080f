#include "conf/text_edit.hpp"

#include "conf/document_edit.hpp"

#include <algorithm>
#include <ranges>

// NOLINTBEGIN(misc-no-recursion): the parser bounds the depth
namespace cafnode::conf {

namespace {

constexpr std::string_view white_space = " \t\r\n";

/// The parser says where each value begins. This works out where it ends.
class text_places {
public:
  explicit text_places(const source& file) : file_{&file}, text_{file.text()} {}

  [[nodiscard]] std::size_t begin_of(position at) const { return text_.size() - file_->from(at).size(); }

  [[nodiscard]] bool is_flow(const document_node& node) const { return file_->from(node.at).find_first_of("[{") == 0; }

  [[nodiscard]] std::size_t end_of(const document_member& member) const {
    if (member.value.kind != node_kind::null)
      return end_of(member.value);
    const auto after_colon = text_.find(':', end_of_scalar(begin_of(member.at), member.key)) + 1;
    const auto word = std::min(text_.find_first_not_of(' ', after_colon), text_.size());
    const bool is_spelled = text_.substr(word).find_first_of("~nN") == 0;
    return is_spelled ? std::min(text_.find_first_of(" \t\r\n,}", word), text_.size()) : after_colon;
  }

  [[nodiscard]] std::size_t end_of(const document_node& node) const {
    if (node.kind != node_kind::map && node.kind != node_kind::list)
      return end_of_scalar(begin_of(node.at), node.text);
    auto end = begin_of(node.at) + 1;
    if (!node.members.empty())
      end = end_of(node.members.back());
    else if (!node.items.empty())
      end = end_of(node.items.back());
    if (!is_flow(node))
      return end;
    end = text_.find_first_of("]}#", end);
    while (end < text_.size() && text_[end] == '#')
      end = text_.find_first_of("]}#", end_of_line(end));
    return std::min(end, text_.size() - 1) + 1;
  }

  [[nodiscard]] std::size_t end_of_line(std::size_t at) const {
    return std::min(text_.find_first_of("\r\n", at), text_.size());
  }

  /// Where the line before ends, if only blanks stand before `at` on its own line; else npos.
  [[nodiscard]] std::size_t end_of_line_before(std::size_t at) const {
    const auto before = text_.substr(0, at).find_last_not_of(' ');
    if (before == std::string_view::npos || text_[before] != '\n')
      return std::string_view::npos;
    return before - (text_.substr(0, before).ends_with('\r') ? 1 : 0);
  }

private:
  [[nodiscard]] std::size_t end_of_scalar(std::size_t at, std::string_view value) const {
    const char first = at < text_.size() ? text_[at] : ' ';
    if (first == '"' || first == '\'') {
      for (++at; at < text_.size(); ++at)
        if (first == '"' ? text_[at] == '\\' : text_.substr(at, 2) == "''")
          ++at;
        else if (text_[at] == first)
          return at + 1;
      return text_.size();
    }
    // Folding changes only the white space of a plain scalar or a block scalar.
    at = first == '|' || first == '>' ? end_of_line(at) : at;
    for (const char letter : value)
      if (!white_space.contains(letter))
        at = std::min(text_.find_first_not_of(white_space, at), text_.size() - 1) + 1;
    return at;
  }

  const source* file_;
  std::string_view text_;
};

const document_member* namesake_in(const document_node& map, const document_member& member) {
  const auto found = std::ranges::find(map.members, member.key, &document_member::key);
  return found != map.members.end() ? &*found : nullptr;
}

document_node map_of(const document_member& member) {
  return {node_kind::map, {}, {}, false, {}, {member}};
}

class text_editor {
public:
  explicit text_editor(const source& file)
      : places_{file}, text_{file.text()}, line_end_{text_.contains("\r\n") ? "\r\n" : "\n"} {}

  /// False: the value has to be written anew with its key, and nothing was changed.
  bool change(const document_node& before, const document_node& after) {
    if (is_same_value(before, after))
      return true;
    const auto stays = [&after](const document_member& member) { return namesake_in(after, member) != nullptr; };
    if (std::ranges::any_of(before.members, stays))
      change_map(before, after);
    else if (!before.items.empty() && before.items.size() <= after.items.size())
      change_list(before, after);
    else if (before.kind == node_kind::scalar || (before.kind != node_kind::null && places_.is_flow(before)))
      replace(places_.begin_of(before.at), places_.end_of(before), write_in_line(after));
    else
      return false;
    return true;
  }

  [[nodiscard]] std::string text() {
    std::ranges::stable_sort(edits_, {}, &edit::begin);
    std::string out;
    std::size_t copied = 0;
    for (const auto& [begin, end, text] : edits_) {
      out.append(text_.substr(copied, std::max(begin, copied) - copied)).append(text);
      copied = std::max(copied, end);
    }
    return out.append(text_.substr(copied));
  }

private:
  struct edit {
    std::size_t begin = 0;
    std::size_t end = 0;
    std::string text;
  };

  void replace(std::size_t begin, std::size_t end, std::string text) {
    edits_.push_back({begin, end, std::move(text)});
  }

  [[nodiscard]] std::string new_line(position column) const {
    return std::string{line_end_} + std::string(column.column - 1, ' ');
  }

  /// In the style of `map`.
  [[nodiscard]] std::string written(const document_member& member, const document_node& map) const {
    if (places_.is_flow(map)) {
      const auto braced = write_in_line(map_of(member));
      return braced.substr(1, braced.size() - 2);
    }
    auto lines = write_document(map_of(member));
    lines.pop_back();
    return lines | std::views::split('\n') | std::views::join_with(new_line(map.members.front().at)) |
           std::ranges::to<std::string>();
  }

  void append(const document_node& collection, std::size_t last_end, position column, const std::string& text) {
    if (places_.is_flow(collection))
      replace(last_end, last_end, ", " + text);
    else
      replace(places_.end_of_line(last_end), places_.end_of_line(last_end), new_line(column) + text);
  }

  void change_map(const document_node& before, const document_node& after) {
    const auto& members = before.members;
    bool has_kept_later = false;
    for (auto place = members.size(); place-- > 0;) {
      const auto& member = members[place];
      const auto* wanted = namesake_in(after, member);
      const auto begin = places_.begin_of(member.at);
      const auto line_before = places_.end_of_line_before(begin);
      if (wanted != nullptr && !change(member.value, wanted->value))
        replace(begin, places_.end_of(member), written(*wanted, before));
      else if (wanted == nullptr && !places_.is_flow(before) && line_before != std::string_view::npos)
        replace(line_before, places_.end_of_line(places_.end_of(member)), {});
      else if (wanted == nullptr && has_kept_later)
        replace(begin, places_.begin_of(members[place + 1].at), {});
      else if (wanted == nullptr)
        replace(places_.end_of(members[place - 1]), places_.end_of(member), {});
      has_kept_later = has_kept_later || wanted != nullptr;
    }
    for (const auto& member : after.members)
      if (namesake_in(before, member) == nullptr)
        append(before, places_.end_of(members.back()), members.front().at, written(member, before));
  }

  void change_list(const document_node& before, const document_node& after) {
    for (const auto& [item, wanted] : std::views::zip(before.items, after.items))
      if (!change(item, wanted))
        replace(places_.begin_of(item.at), places_.end_of(item), write_in_line(wanted));
    for (const auto& item : after.items | std::views::drop(before.items.size()))
      append(before, places_.end_of(before.items.back()), before.at,
             (places_.is_flow(before) ? "" : "- ") + write_in_line(item));
  }

  text_places places_;
  std::string_view text_;
  std::string_view line_end_;
  std::vector<edit> edits_;
};

} // namespace

std::string edited_text(const source& file, const document_node& before, const document_node& after) {
  text_editor editor{file};
  editor.change(before, after);
  // YAML has more forms than the editor knows, and the values matter more than the comments.
  const source edited{{}, editor.text()};
  const auto read_back = tree_of(edited);
  return read_back && is_same_value(*read_back, after) ? edited.text() : write_document(after);
}

} // namespace cafnode::conf

// NOLINTEND(misc-no-recursion)
