#include "actors/session/gate/edit_echoes.hpp"

#include <algorithm>

namespace cafnode::session::gate {

edit_echoes::verdict edit_echoes::judge(const orders::attempt& known, const venues::order_report& news,
                                        bool is_answer) {
  const auto& before = known.report;
  const bool is_tie = known.standing == orders::standing::open && news.order_id == before.order_id && news.lacks == 0 &&
                      !orders::is_over(news.state) && news.updated_ms == before.updated_ms &&
                      (news.amount != before.amount || news.price != before.price);
  if (!is_tie)
    return verdict::no_tie;
  const replaced_terms told{news.order_id, news.updated_ms, news.amount, news.price};
  if (!is_answer && std::find(replaced_.rbegin(), replaced_.rend(), told) != replaced_.rend())
    return verdict::older;
  if (!known.edit || (!is_answer && (known.edit->amount != news.amount || known.edit->price != news.price)))
    return verdict::no_tie;
  if (replaced_.size() == replaced_max)
    replaced_.pop_front();
  replaced_.push_back({before.order_id, before.updated_ms, before.amount, before.price});
  return verdict::newer;
}

void edit_echoes::note_edit(const orders::attempt* known) {
  if (known == nullptr || !known->edit)
    return;
  doubted_.erase(known->report.label);
  if (known->standing == orders::standing::in_doubt)
    remember(*known);
}

void edit_echoes::remember(const orders::attempt& edited) {
  if (doubted_.size() == replaced_max)
    doubted_.erase(doubted_.begin());
  doubted_.insert_or_assign(edited.report.label, doubted_edit{edited.edit->price, edited.clear_from_ms});
}

bool edit_echoes::shows_last_edit(const venues::order_report& news) const {
  const auto found = doubted_.find(news.label);
  return found != doubted_.end() && found->second.price == news.price;
}

bool edit_echoes::is_during_last_edit(const venues::order_report& news) const {
  const auto found = doubted_.find(news.label);
  return found != doubted_.end() && found->second.price != news.price && news.updated_ms <= found->second.until_ms;
}

} // namespace cafnode::session::gate
