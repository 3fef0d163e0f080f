#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/labels.hpp"
#include "chaos/judge/rules.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

/// What the clocks of two real processes may differ by: an exchange does what it is asked within less.
constexpr std::int64_t clocks_differ_us = 1000;

std::string_view name_of(user_act act) {
  return act == user_act::place ? "place" : act == user_act::edit ? "edit" : "cancel";
}

/// What an order that was asked for looks like in the log when it was done.
order_step step_of(user_act act) {
  return act == user_act::edit ? order_step::edited : order_step::cancelled;
}

/// How often that was done to the order between the question and its answer.
std::size_t times_done(const order_file& file, const told_answer& answer) {
  std::size_t times = 0;
  for (const auto* order : file.logged)
    times += static_cast<std::size_t>(std::ranges::count_if(order->steps, [&answer](const logged_step& step) {
      return step.what == step_of(answer.act) && step.at_us >= answer.asked_us - clocks_differ_us &&
             step.at_us <= answer.at_us && (step.what != order_step::cancelled || step.reason == "user_request");
    }));
  return times;
}

/// How many other requests of that kind may have done it: all that were not refused.
std::size_t others_who_may(const order_file& file, const told_answer& answer) {
  return static_cast<std::size_t>(std::ranges::count_if(file.answers, [&answer](const told_answer* other) {
    return other != &answer && other->act == answer.act && other->outcome != "refused" &&
           other->asked_us <= answer.at_us;
  }));
}

/// An edit without an answer is filed under the label that its user knew. This counts those of earlier attempts whose
/// price this order got while `answer` was open.
std::size_t unanswered_edits_done(const case_file& all, const logged_order& order, const told_answer& answer) {
  return static_cast<std::size_t>(std::ranges::count_if(all.told().answers, [&](const told_answer& other) {
    return answer.act == user_act::edit && other.act == user_act::edit && other.outcome.empty() &&
           other.label != answer.label && intent_of_label(other.label) == intent_of_label(answer.label) &&
           std::ranges::any_of(order.steps, [&](const logged_step& step) {
             return step.what == order_step::edited && step.price == other.price &&
                    step.at_us >= std::max(other.asked_us, answer.asked_us) && step.at_us <= answer.at_us;
           });
  }));
}

/// Whether it was taken off the book by an order of its own account that would have traded with it.
bool was_crossed(const case_file& all, const logged_order& order) {
  const auto& last = order.steps.back();
  return last.what == order_step::cancelled && last.by &&
         std::ranges::any_of(all.exchange().orders, [&](const auto& each) {
           const auto& other = each.second;
           return other.account == order.account && other.connection == *last.by &&
                  std::ranges::any_of(other.steps, [&last](const logged_step& step) {
                    return step.at_us == last.at_us &&
                           (step.what == order_step::placed || step.what == order_step::edited);
                  });
         });
}

/// Whether a halt of everything cancelled orders while this order lived. Its cancel is then the halt's.
bool was_halted(const case_file& all, const logged_order& order) {
  return std::ranges::any_of(all.told().events, [&order](const told_event& each) {
    return each.what.kind == "halted" && each.what.subject == "all" && field_of(each.what, "orders_cancelled") != "0" &&
           order.lived_at(each.at_us);
  });
}

/// What earlier orders of its intent have filled. An edit's amount includes that.
base::numeric filled_before(const case_file& all, const logged_order& order) {
  base::numeric sum;
  for (const auto& [id, each] : all.exchange().orders)
    if (each.placed_us < order.placed_us && intent_of_label(each.label) == intent_of_label(order.label))
      sum = sum + each.filled;
  return sum;
}

/// Whether the order had the edit's terms already: some exchanges refuse an edit that changes nothing.
bool had_terms(const case_file& all, const logged_order& order, const told_answer& answer) {
  const auto last = std::find_if(order.steps.rbegin(), order.steps.rend(), [&answer](const logged_step& step) {
    return step.at_us <= answer.at_us && (step.what == order_step::placed || step.what == order_step::edited);
  });
  return last != order.steps.rend() && last->price == answer.price &&
         last->amount + filled_before(all, order) == answer.amount;
}

/// Whether the order had the edit's amount at some time between the request and its answer. An edit to no more than has
/// filled leaves the amount that has filled.
bool had_amount(const case_file& all, const logged_order& order, const told_answer& answer) {
  const auto rest = answer.amount - filled_before(all, order);
  return std::ranges::any_of(order.steps, [&](const logged_step& step) {
    return (step.what == order_step::placed || step.what == order_step::edited) &&
           step.at_us >= answer.asked_us - clocks_differ_us && step.at_us <= answer.at_us &&
           (step.amount == rest || (step.amount > rest && step.amount == order.filled));
  });
}

/// Whether the doubt was told just before the end: an answer takes longer to its user than an event to the log.
bool was_under_way(const order_file& file, const told_answer& answer, std::int64_t end_us) {
  constexpr std::int64_t answer_takes_us = 100'000;
  return std::ranges::any_of(file.events, [&](const told_event* event) {
    return event->what.kind == "order_in_doubt" && event->at_us >= answer.asked_us && event->at_us <= end_us &&
           answer.at_us - event->at_us < answer_takes_us;
  });
}

/// A pool's answer waits for the log and travels between nodes, so it need only be true at some time after the request.
/// A lost order is in doubt for as long as it is to be placed again.
bool was_listed_as_over(const order_file& file, std::int64_t before_us) {
  return !file.logged.empty() && file.logged.front()->reason != "cancel_on_disconnect" &&
         std::ranges::any_of(file.seen,
                             [before_us](const sighting& one) { return !one.how->is_live && one.at_us < before_us; });
}

/// Whether the exchange itself showed a post-only order as open before it rejected it.
bool was_shown_open(const order_file& file, const logged_order& order) {
  return order.reason == "post_only_reject" && std::ranges::any_of(file.events, [](const told_event* event) {
           return field_of(event->what, "state") == "open" && field_of(event->what, "source") == "stream";
         });
}

bool was_done(const case_file& all, const order_file& file, const told_answer& answer) {
  if (file.logged.empty()) // a cancel is done, too, when the exchange has nothing of it
    return answer.act == user_act::cancel;
  const auto& order = *file.logged.front();
  if (answer.act == user_act::place)
    return order.placed_us <= answer.at_us && order.end != "rejected";
  if (answer.act == user_act::cancel)
    return !order.lived_at(answer.at_us);
  // A lost order is placed again with the terms of the edit that waits for it.
  const bool was_placed_so = order.placed_us >= answer.asked_us - clocks_differ_us && order.placed_us <= answer.at_us &&
                             (answer.price.is_zero() || order.steps.front().price == answer.price);
  // In a pool the amount of every edit is known. If the edit names none, it is the amount that the order had.
  const bool has_amount = !all.told().pool || had_amount(all, order, answer);
  return ((was_placed_so || times_done(file, answer) > 0) && has_amount) || had_terms(all, order, answer);
}

std::optional<excuse> excuse_of_success(const case_file& all, const order_file& file, const told_answer& answer) {
  if (answer.act != user_act::place)
    return std::nullopt;
  if (all.limits().cancels_expired() && all.exchange().expired.contains(answer.label))
    return excuse::dropped_after_acceptance;
  return excuse_if(!file.logged.empty() && file.logged.front()->placed_us <= answer.at_us &&
                       was_shown_open(file, *file.logged.front()),
                   excuse::post_only_ends_late);
}

} // namespace

void find_false_refusals(const case_file& all, findings& out) {
  for (const auto& answer : all.told().answers) {
    const auto* file = answer.outcome == "refused" && !answer.label.empty() ? all.find(answer.label) : nullptr;
    if (file == nullptr || file->logged.empty())
      continue;
    const bool happened =
        answer.act == user_act::place
            ? file->logged.front()->end != "rejected"
            : times_done(*file, answer) >
                  others_who_may(*file, answer) + unanswered_edits_done(all, *file->logged.front(), answer);
    const bool is_of_halt = answer.act == user_act::cancel && was_halted(all, *file->logged.front());
    if (happened && !is_of_halt && !was_crossed(all, *file->logged.front()))
      out.push_back({answer.label, answer.at_us,
                     fmt::format("the {} was refused ({}), and it happened", name_of(answer.act), answer.text)});
  }
}

/// Whoever hears of a doubt where there is none places a second order.
void find_needless_doubts(const case_file& all, findings& out) {
  for (const auto& answer : all.told().answers) {
    const auto* file = answer.outcome == "in_doubt" && answer.act != user_act::edit ? all.find(answer.label) : nullptr;
    if (file == nullptr || (all.told().pool && !was_listed_as_over(*file, answer.asked_us)))
      continue;
    const auto end = std::ranges::find_if(file->events, [](const told_event* event) {
      const auto state = field_of(event->what, "state");
      return state == "filled" || state == "cancelled";
    });
    // A node that has begun anew asks the exchange first.
    if (end != file->events.end() && (*end)->at_us < answer.at_us && !was_under_way(*file, answer, (*end)->at_us) &&
        !all.has_restarted((*end)->at_us, answer.at_us))
      out.push_back(
          {answer.label, answer.at_us,
           fmt::format("the {} was said to be in doubt, and the order's end had been told", name_of(answer.act))});
  }
}

void find_false_successes(const case_file& all, findings& out) {
  for (const auto& answer : all.told().answers) {
    const auto* file = answer.outcome == "done" ? all.find(answer.label) : nullptr;
    if (file != nullptr && !was_done(all, *file, answer))
      out.push_back({answer.label, answer.at_us,
                     fmt::format("the {} was said to be done, and it was not", name_of(answer.act)),
                     excuse_of_success(all, *file, answer)});
  }
}

} // namespace cafnode::chaos
