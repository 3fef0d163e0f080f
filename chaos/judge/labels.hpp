#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// Whether a label has the whole shape of those that a node makes,
/// `<connection>.<birth>.<intent>.<epoch>.<attempt>.<check>`, all but the first in base 32. Written down a second time,
/// apart from the node's own maker of labels. Where an exchange takes only short labels, the parts have fixed widths
/// and no dots, and a code stands for the connection.
[[nodiscard]] bool is_node_label(std::string_view label) noexcept;

/// Whether it is the label of a marker: an order that a node sends only to see how far the exchange's lists reach.
[[nodiscard]] inline bool is_marker_label(std::string_view label) noexcept {
  return label.starts_with("cafmark");
}

/// Whether it is the label of an order with which a node without a master closes a position.
[[nodiscard]] inline bool is_closing_label(std::string_view label) noexcept {
  return label.starts_with("cafflat") && label.size() == 32;
}

/// The code that stands for a connection in packed labels.
[[nodiscard]] std::string label_code_of(std::string_view connection);

/// The same in direct labels.
[[nodiscard]] std::string direct_code_of(std::string_view connection);

/// Whether it has the shape of the orders that the home of a direct pool sends ahead of the log.
[[nodiscard]] bool is_direct_label(std::string_view label) noexcept;
/// Whether it is the first attempt of such an order: later ones wait for the log.
[[nodiscard]] bool was_sent_ahead(std::string_view label) noexcept;

/// Whether the connection of this name makes such labels.
[[nodiscard]] bool is_label_of(std::string_view label, std::string_view connection);

/// The connection that placed an order with such a label; its code, if the label is packed.
[[nodiscard]] std::string_view connection_of_label(std::string_view label) noexcept;

/// What all orders of one intent have in common: the label up to its number.
[[nodiscard]] std::string_view intent_of_label(std::string_view label) noexcept;

} // namespace cafnode::chaos
