#pragma once

#include "conf/document.hpp"

/// Changes to the tree of a YAML file. A path such as "restart.period" means both spellings: nested, and with dots.
namespace cafnode::conf {

/// Null: the map does not have it.
[[nodiscard]] const document_node* value_at(const document_node& map, std::string_view path);

void put_value_at(document_node& map, std::string_view path, const document_node& value);

/// Also removes the sections that this leaves empty. Returns whether anything was there.
bool erase_value_at(document_node& map, std::string_view path);

/// The member with this key. If it is missing or empty, it becomes an empty `kind`.
document_node& ensure_member(document_node& map, std::string_view key, node_kind kind);

/// Makes the change from `before` to `after` undone in `node`, wherever no other change has followed it.
void revert_change(document_node& node, const document_node& before, const document_node& after);

/// Whether both say the same, however they are written.
[[nodiscard]] bool is_same_value(const document_node& left, const document_node& right);

/// None: the text has an error.
[[nodiscard]] std::optional<document_node> tree_of(const source& from);

/// With brackets, so that it can stand anywhere in a text.
[[nodiscard]] std::string write_in_line(const document_node& value);

/// The tree has no comments, so the text has none.
[[nodiscard]] std::string write_document(const document_node& root);

} // namespace cafnode::conf
