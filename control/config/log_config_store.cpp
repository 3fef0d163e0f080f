#include "control/config/log_config_store.hpp"

#include "control/config/version_rules.hpp"
#include "runtime/consensus/log/bytes.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control {

namespace {

using consensus::act;
using consensus::fate;

constexpr std::size_t piece_bytes = consensus::value_table::value_bytes_max;

/// A version in the index. Its pieces are named by the revision at which it was announced, which nothing else has: the
/// first is what is said of it, the others are its text.
struct shelved {
  consensus::log_index place = 0;
  std::uint64_t pieces = 0;
  std::uint64_t number = 0;
  version_state state = version_state::proposed;
};

/// The one value whose change is a step: all else is written before, or removed afterwards.
struct version_index {
  std::vector<shelved> kept;
  std::vector<shelved> litter; // begun and not finished, or too old; place 0: that of this revision
  std::uint64_t last_number = 0;
  consensus::log_index revision = 0;
};

struct version_words {
  version_entry entry;
};

template<class Archive>
void fields(Archive& all, shelved& of) {
  all(of.place, of.pieces, of.number, of.state);
}

template<class Archive>
void fields(Archive& all, version_index& of) {
  all(of.kept, of.litter, of.last_number);
}

template<class Archive>
void fields(Archive& all, version_words& of) {
  all(of.entry.time_ms, of.entry.who, of.entry.why, of.entry.source, of.entry.hash, of.entry.undone_why);
}

/// Within it a fault is thrown: each of a dozen questions may have one.
template<class Step>
auto attempt(Step step) -> store_result<decltype(step())> {
  try {
    return step();
  } catch (store_fault& wrong) {
    return base::failure{std::move(wrong)};
  }
}

class log_config_store final : public config_store {
public:
  explicit log_config_store(std::function<consensus::wish_answer(consensus::wish)> ask) : ask_{std::move(ask)} {}

  store_result<std::uint64_t> propose(const config_proposal& proposal) override {
    return attempt([&] {
      auto index = read_index();
      const auto before = states_of(index);
      if (auto wrong = check_proposal(proposal, before))
        throw std::move(*wrong);
      shelved next{0, 1 + (proposal.text.size() + piece_bytes - 1) / piece_bytes, index.last_number + 1};
      index.litter.push_back(next);
      next.place = write_index(index); // whoever else was at it is refused from here on
      index.litter.pop_back();
      for (const auto& each : std::exchange(index.litter, {}))
        for (std::uint64_t piece = 0; piece < each.pieces; ++piece)
          write(key_of(each, piece), std::nullopt);
      write_words(next, {0, proposal.time_ms, proposal.who, proposal.why, proposal.source, {}, proposal.hash, {}});
      for (std::uint64_t piece = 1; piece < next.pieces; ++piece)
        write(key_of(next, piece), proposal.text.substr((piece - 1) * piece_bytes, piece_bytes));
      for (const auto number : surplus(before)) {
        index.litter.push_back(*find(index, number));
        index.kept.erase(find(index, number));
      }
      index.kept.push_back(next);
      index.last_number = next.number;
      write_index(index);
      return next.number;
    });
  }

  store_result<stored> commit(std::uint64_t number) override { return move_to(number, version_state::committed, {}); }

  store_result<stored> mark_stable(std::uint64_t number) override { return move_to(number, version_state::stable, {}); }

  store_result<stored> mark_undone(std::uint64_t number, std::string_view why) override {
    return move_to(number, version_state::undone, kept_reason(why));
  }

  store_result<std::vector<version_entry>> history() const override {
    return attempt([&] {
      std::vector<version_entry> all;
      for (const auto& each : read_index().kept)
        all.push_back(entry_of(each));
      return all;
    });
  }

  store_result<config_version> get(std::uint64_t number) const override {
    return attempt([&] {
      auto index = read_index();
      const auto one = *find(index, number);
      config_version whole{entry_of(one), {}};
      for (std::uint64_t piece = 1; piece < one.pieces; ++piece)
        whole.text += piece_of(one, piece);
      return whole;
    });
  }

  store_result<std::optional<version_entry>> running() const override { return chosen_by(running_of); }

  store_result<std::optional<version_entry>> pending() const override { return chosen_by(pending_of); }

  store_result<stored> remember_file(std::string_view hash) override {
    return attempt([&] {
      if (auto wrong = check_hash(hash))
        throw std::move(*wrong);
      write("config/file", std::string{hash});
      return stored{};
    });
  }

  store_result<std::optional<std::string>> file_hash() const override {
    return attempt([&] { return ask(act::read, {0, "config/file"}).bytes; });
  }

private:
  static std::string key_of(const shelved& one, std::uint64_t piece) {
    return fmt::format("config/{}/{}", one.place, piece);
  }

  static std::vector<shelved>::iterator find(version_index& index, std::uint64_t number) {
    const auto found = std::ranges::find(index.kept, number, &shelved::number);
    return found != index.kept.end() ? found : throw no_such_version(number);
  }

  /// All that the rules look at.
  static std::vector<version_entry> states_of(const version_index& index) {
    std::vector<version_entry> all;
    for (const auto& each : index.kept)
      all.push_back({each.number, 0, {}, {}, {}, each.state, {}, {}});
    return all;
  }

  template<class Value>
  static Value decoded(const std::string& bytes) {
    auto read = consensus::read_as<Value>(bytes);
    return read ? std::move(*read)
                : throw store_fault{store_errc::newer, "a later version has written the cluster's configuration", {}};
  }

  consensus::wish_answer ask(act does, consensus::command what) const {
    const auto refusal = what.if_revision ? store_errc::wrong_state : store_errc::full;
    auto answer = ask_({does, {}, std::move(what)});
    if (answer.was != fate::done)
      throw store_fault{answer.was == fate::refused ? refusal : store_errc::system, "the cluster's log: " + answer.text,
                        "look at the history, and try again"};
    return answer;
  }

  void write(std::string key, std::optional<std::string> bytes) {
    ask(act::write, {0, std::move(key), std::move(bytes)});
  }

  void write_words(const shelved& one, version_entry entry) {
    write(key_of(one, 0), consensus::bytes_of(version_words{std::move(entry)}));
  }

  version_index read_index() const {
    const auto answer = ask(act::read, {0, std::string{config_index_key}});
    auto index = answer.bytes ? decoded<version_index>(*answer.bytes) : version_index{};
    index.revision = answer.revision;
    if (!index.litter.empty() && index.litter.back().place == 0)
      index.litter.back().place = index.revision;
    return index;
  }

  consensus::log_index write_index(version_index& index) {
    return index.revision =
               ask(act::write, {0, std::string{config_index_key}, consensus::bytes_of(index), index.revision}).revision;
  }

  std::string piece_of(const shelved& one, std::uint64_t piece) const {
    auto bytes = ask(act::read, {0, key_of(one, piece)}).bytes;
    return bytes ? std::move(*bytes) : throw no_such_version(one.number);
  }

  version_entry entry_of(const shelved& one) const {
    auto entry = decoded<version_words>(piece_of(one, 0)).entry;
    entry.number = one.number;
    entry.state = one.state;
    if (one.state != version_state::undone)
      entry.undone_why.clear();
    return entry;
  }

  store_result<std::optional<version_entry>> chosen_by(decltype(&running_of) rule) const {
    return attempt([&] {
      auto index = read_index();
      const auto one = rule(states_of(index));
      return one ? std::optional{entry_of(*find(index, one->number))} : std::nullopt;
    });
  }

  store_result<stored> move_to(std::uint64_t number, version_state to, const std::string& undone_why) {
    return attempt([&] {
      auto index = read_index();
      const auto step = check_step(states_of(index), number, to);
      if (!step)
        throw step.fault();
      if (!step.value())
        return stored{};
      auto& one = *find(index, number);
      if (to == version_state::undone) {
        auto entry = entry_of(one);
        entry.undone_why = undone_why;
        write_words(one, std::move(entry));
      }
      one.state = to;
      write_index(index);
      return stored{};
    });
  }

  std::function<consensus::wish_answer(consensus::wish)> ask_;
};

} // namespace

std::unique_ptr<config_store> make_log_config_store(std::function<consensus::wish_answer(consensus::wish)> ask) {
  return std::make_unique<log_config_store>(std::move(ask));
}

} // namespace cafnode::control
