#include "runtime/consensus/etcd/prefix_reader.hpp"

#include <algorithm>

namespace cafnode::consensus::etcd {

namespace {

constexpr std::int64_t page_keys = 128;

key_value found_in(const reply& answer, const std::string& key) {
  const auto* found = answer.find(key);
  return found != nullptr ? *found : key_value{key};
}

} // namespace

std::vector<std::string> prefix_content::differences_to(std::span<const shared_value> wanted) const {
  const auto differing = differing_keys(values, wanted);
  std::vector<std::string> all;
  std::ranges::set_union(differing, unreadable, std::back_inserter(all));
  return all;
}

void prefix_reader::read(wants_values wanted, on_read done) {
  using enum operation::kind;
  const auto& keys = shared_.keys;
  done_ = std::move(done);
  content_ = {};
  calls_.transact(
      {{}, {keys.barrier(), {get, keys.master}, {get, keys.head}, {get, keys.values, keys.values_end, {}, 0, 1}}},
      std::max(shared_.who.limits.lease, pulse_every), [this, &keys, wanted = std::move(wanted)](outcome answer) {
        if (!answer)
          return finish(answer.fault());
        const auto& read = answer.value();
        content_ = {read.revision, found_in(read, keys.master), found_in(read, keys.head)};
        content_.top = read_head(content_.head_key.value);
        content_.has_values = !read.values.empty() && read.values.back().key.starts_with(keys.values);
        content_.is_complete = wanted(content_);
        content_.is_complete&& content_.has_values ? read_page(keys.values) : finish({});
      });
}

void prefix_reader::read_page(std::string from) {
  const auto& keys = shared_.keys;
  calls_.transact({{}, {{operation::kind::get, std::move(from), keys.values_end, {}, content_.revision, page_keys}}},
                  bulk_timeout, [this, &keys](outcome answer) {
                    if (!answer)
                      return finish(answer.fault());
                    const auto& page = answer.value().values;
                    for (const auto& each : page)
                      if (auto one = read_value(keys, each))
                        content_.values.push_back(std::move(one));
                      else
                        content_.unreadable.push_back(each.key.substr(keys.values.size()));
                    std::ssize(page) < page_keys ? finish({}) : read_page(page.back().key + '\0');
                  });
}

void prefix_reader::finish(std::optional<failure> failed) {
  const auto done = std::exchange(done_, nullptr);
  auto content = std::exchange(content_, {});
  failed ? done(base::failure{std::move(*failed)}) : done(std::move(content));
}

} // namespace cafnode::consensus::etcd
