#pragma once

#include "actors/risk/position_book.hpp"

// How trades that are no fills change the positions of an account. Such a trade goes to `outside`. If the account then
// holds less than its pools count, the rest comes out of their rows, or those rows are doubted. Pure.
namespace cafnode::risk {

/// Whether the book would take it in. Nodes ask before they report.
[[nodiscard]] bool is_news(const position_book& book, const std::string& account, const foreign_trade& trade);
[[nodiscard]] bool is_news(const position_book& book, const std::string& account, const position_reading& reading);

/// Books the trades and readings of others, and gives the rows whose doubt they have changed.
std::vector<row_change> book_outside(position_book& book, const command::outside_changed& what);

/// Books a move that `changes_rows`, and gives the rows that it has changed.
std::vector<row_change> book_move(position_book& book, const command::position_moved& what);

} // namespace cafnode::risk
