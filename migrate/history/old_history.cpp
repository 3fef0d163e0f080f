#include "migrate/history/old_history.hpp"

#include "history/tables.hpp"
#include "runtime/base/record_codec.hpp"

#include <algorithm>

namespace cafnode::migrate {

namespace {

struct format_1_gap {
  history::gap span;
  std::int64_t first_number = 0;
  std::int64_t last_number = 0;
};

template<class Archive>
void fields(Archive& all, format_1_gap& of) {
  all(of.span, of.first_number, of.last_number);
}

/// Format 1 stored gaps, and took all else for whole as far as its cursors reached. Its gaps have yet to be taken out.
std::vector<history::whole_span> spans_of_format_1(const std::vector<history::cursor>& cursors,
                                                   const std::vector<history::gap>& gaps) {
  using history::row_kind;
  std::vector<history::whole_span> spans;
  const auto reach = [&spans](row_kind kind, const std::string& source, std::int64_t at_ms) {
    const auto to_ms = std::min(at_ms, history::no_end - 1) + 1;
    if (kind != row_kind::days) // fills and orders were collected together
      add_span(spans, {kind == row_kind::fills ? row_kind::orders : row_kind::fills, source, 0, to_ms});
    add_span(spans, {kind, source, 0, to_ms});
  };
  for (const auto& written : cursors)
    reach(written.kind, written.source, written.at_ms);
  for (const auto& missing : gaps)
    reach(missing.kind, missing.source, missing.to_ms);
  return spans;
}

} // namespace

history::store_result<history::stored> convert_history(control::sqlite_file& file) {
  const auto gaps = history::whole_table<history::gap>(file, "gaps");
  const auto cursors = history::whole_table<history::cursor>(file);
  if (!gaps || !cursors)
    return base::failure{gaps ? cursors.fault() : gaps.fault()};
  history::coverage covered{spans_of_format_1(cursors.value(), gaps.value())};
  for (const auto& missing : gaps.value())
    take_out(covered, missing);
  const auto summed =
      history::update_sums(file, "select source, pool, key, instrument, amount, side != 'buy', 0 from fills");
  if (!summed)
    return base::failure{summed.fault()};
  const auto done = replace_coverage(file, covered);
  return done ? file.run("drop table gaps") : done;
}

std::optional<history::batch> decode_any_history(std::string_view bytes) {
  base::record_reader from{bytes};
  std::int64_t format = 0;
  from(format);
  if (format != 1)
    return history::decode(bytes);
  history::batch rows;
  std::vector<format_1_gap> gaps;
  from(rows.fills, rows.orders, rows.days, rows.points, gaps, rows.cursors, rows.next);
  for (auto& stored : gaps)
    rows.gaps.push_back(std::move(stored.span));
  rows.spans = spans_of_format_1(rows.cursors, rows.gaps);
  return from.at_end() ? std::optional{std::move(rows)} : std::nullopt;
}

} // namespace cafnode::migrate
