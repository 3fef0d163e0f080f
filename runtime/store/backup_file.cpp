#include "runtime/store/backup_file.hpp"

#include "runtime/base/invariant.hpp"
#include "runtime/base/record_codec.hpp"
#include "runtime/store/crc32c.hpp"
#include "runtime/store/numbers.hpp"

#include <istream>
#include <utility>

namespace cafnode::store {

template<class Archive>
void fields(Archive& all, backup_member& of) {
  all(of.node, of.region);
}

template<class Archive>
void fields(Archive& all, backup_log& of) {
  all(of.cluster, of.founded_ms, of.id, of.recoveries, of.epoch, of.revision, of.is_current, of.members);
}

template<class Archive>
void fields(Archive& all, backup_header& of) {
  all(of.node, of.region, of.version, of.taken_ms, of.has_orders, of.log);
}

namespace {

constexpr std::string_view magic = "caf-node backup\n";
constexpr std::size_t item_bytes_max = std::size_t{1} << 20U;
constexpr std::size_t number_bytes = sizeof(std::uint32_t);
constexpr std::size_t head_bytes = 1 + number_bytes; // of a frame: its kind and its length

std::string bytes_of(std::uint32_t number) {
  std::string bytes(number_bytes, '\0');
  put_number(bytes.data(), number);
  return bytes;
}

template<class Value>
std::string written(const Value& what) {
  std::string bytes;
  base::record_writer{bytes}(what);
  return bytes;
}

/// Chained, so that frames cannot be left out or swapped.
std::uint32_t next_sum(std::uint32_t before, std::string_view head, std::string_view item) {
  return crc32c(bytes_of(before).append(head).append(bytes_of(crc32c(item))));
}

class backup_reader {
public:
  backup_reader(std::istream& from, std::string name) : from_{from}, name_{std::move(name)} {}

  [[nodiscard]] std::optional<fault> read_format(backup_header& into) {
    std::string start;
    const bool is_whole = read(start, magic.size() + number_bytes);
    if (!magic.starts_with(std::string_view{start}.substr(0, magic.size())))
      return fault{name_ + " is not a backup of caf-node", "`cafctl backup save` makes one", true};
    if (!is_whole)
      return cut_short();
    const auto format = get_number<std::uint32_t>(start.data() + magic.size());
    if (format > backup_format)
      return fault{name_ + " has backup format " + std::to_string(format) + ", and this version reads up to " +
                       std::to_string(backup_format),
                   "use the cafctl of the release that saved it, or a newer one", true};
    into.has_history = format == backup_format;
    return format == 0 ? std::optional{damaged()} : std::nullopt;
  }

  [[nodiscard]] result<backup_frame> next(std::string& item) {
    frame_at_ = offset_;
    std::string head;
    std::string sum;
    if (!read(head, head_bytes))
      return base::failure{cut_short()};
    const auto length = get_number<std::uint32_t>(head.data() + 1);
    if (length > item_bytes_max)
      return base::failure{damaged()};
    if (!read(item, length) || !read(sum, number_bytes))
      return base::failure{cut_short()};
    sum_ = next_sum(sum_, head, item);
    if (sum != bytes_of(sum_))
      return base::failure{damaged()};
    return static_cast<backup_frame>(head.front());
  }

  [[nodiscard]] bool is_at_end() { return from_.peek() == std::istream::traits_type::eof(); }

  [[nodiscard]] fault damaged() const {
    return {name_ + " is damaged at byte " + std::to_string(frame_at_) + " or soon after", "use another copy", true,
            true};
  }

private:
  bool read(std::string& into, std::size_t count) {
    into.resize(count);
    from_.read(into.data(), static_cast<std::streamsize>(count));
    into.resize(static_cast<std::size_t>(from_.gcount()));
    offset_ += into.size();
    return into.size() == count;
  }

  [[nodiscard]] fault cut_short() const {
    return {name_ + (from_.bad() ? " cannot be read" : " is cut short") + " after " + std::to_string(offset_) +
                " bytes",
            "copy it again, or use another backup", true, true};
  }

  std::istream& from_;
  std::string name_;
  std::uint64_t offset_ = 0;
  std::uint64_t frame_at_ = 0;
  std::uint32_t sum_ = 0;
};

} // namespace

backup_writer::backup_writer(const backup_header& header) : bytes_{std::string{magic} + bytes_of(header.format())} {
  add(backup_frame::header, written(header));
}

void backup_writer::add(backup_frame kind, std::string_view item) {
  CAFNODE_INVARIANT(item.size() <= item_bytes_max, "an item too long for a backup");
  const auto head = static_cast<char>(kind) + bytes_of(static_cast<std::uint32_t>(item.size()));
  sum_ = next_sum(sum_, head, item);
  bytes_.append(head).append(item).append(bytes_of(sum_));
  ++frames_;
}

void backup_writer::finish() {
  add(backup_frame::end, written(frames_));
}

std::string backup_writer::take() {
  return std::exchange(bytes_, {});
}

result<backup_header> read_backup(std::istream& from, const std::string& name, const backup_taker& take) {
  backup_reader reader{from, name};
  backup_header header;
  if (auto wrong = reader.read_format(header))
    return base::failure{std::move(*wrong)};
  const auto last_kind = header.has_history ? backup_frame::history_rows : backup_frame::end;
  std::string item;
  for (std::uint64_t frames = 0;; ++frames) {
    const auto kind = reader.next(item);
    if (!kind)
      return base::failure{kind.fault()};
    if ((kind.value() == backup_frame::header) != (frames == 0) || kind.value() > last_kind)
      break;
    if (kind.value() == backup_frame::end) {
      if (item == written(frames) && reader.is_at_end())
        return header;
      break;
    }
    if (frames != 0) {
      take(kind.value(), item);
      continue;
    }
    base::record_reader fields{item};
    fields(header);
    if (!fields.is_good())
      break;
  }
  return base::failure{reader.damaged()};
}

} // namespace cafnode::store
