#pragma once

#include "actors/orders/closed_order_scans.hpp"
#include "actors/orders/errand.hpp"
#include "actors/orders/exchange_clock.hpp"
#include "actors/orders/ledger.hpp"
#include "actors/orders/refused_questions.hpp"
#include "actors/venues/wide_lists.hpp"
#include "runtime/base/backoff.hpp"
#include "runtime/base/time.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::orders {

struct care_limits {
  proof_rules proof;
  std::size_t under_way_max = 8; // questions without an answer
  /// Between two questions about an order that bring nothing new.
  base::backoff_config pauses{std::chrono::milliseconds{250}, std::chrono::milliseconds{4000}, 20};
  /// Fills come by another channel than the reports that count them.
  std::chrono::milliseconds trades_grace{500};
  /// Orders of one instrument in doubt at once, from which on its closed orders are asked for as a whole.
  std::size_t many = 4;
  /// After midnight UTC: the exchange cancels good-til-day orders.
  std::chrono::minutes day_ends_at{0};
  /// At least, from one list of the open orders to the next that an order in doubt asks for.
  std::chrono::milliseconds list_gap{0};
  venues::wide_lists wide_lists{};
};

/// What kind of budget an errand needs, and whom it waits behind.
enum class lane : std::uint8_t { questions, cancels, orders, markers };

/// An errand that somebody is on.
struct errand {
  std::uint64_t intent = 0; // 0: it is about all
  step what;
};

/// Sees to it that every intent of a ledger comes to rest: says what to ask the exchange, to cancel and to place again,
/// and when. Pure; it lasts as long as one connection, and what it forgets with that is found out again.
///
/// Before all else the open orders are asked for, until they are answered: nobody knows anything before.
class caretaker {
public:
  /// `exchange` outlives it.
  caretaker(care_limits limits, const exchange_clock& exchange, std::uint64_t seed);

  /// A connection is there: everything that lives was put in doubt.
  void begin(const ledger& book, base::moment now);

  /// These intents have changed.
  void review(const ledger& book, const std::vector<std::uint64_t>& changed, base::moment now);

  /// The next errand of this lane; it is under way from then on. None: nothing is due.
  std::optional<errand> next(lane from, const ledger& book, base::moment now);

  /// When to call `next` again, if nothing else happens before.
  [[nodiscard]] std::optional<base::time_point> due(lane from) const;

  /// The cancel of an order that its user asks for: it is under way from now on, and not due by itself.
  [[nodiscard]] errand begin_cancel(std::uint64_t intent, const attempt& which);

  /// It could not be begun: it is due again at `at`.
  void put_back(const errand& which, base::time_point at);

  /// It was done, or answered, by whatever: a refusal for good is an answer, too.
  void answered(const errand& which, const answer_worth& worth, const ledger& book, base::moment now);

  /// The list of open orders has an order that a lost home may have edited. No look-up can tell more before that
  /// edit's deadline. Call it before `answered`.
  void found_open(std::uint64_t intent, std::int64_t exchange_ms);

  /// Ends an errand of the lane of markers.
  void marked(const errand& which, marking how, const ledger& book, base::moment now);

  /// Nothing came of it that says anything.
  void failed(const errand& which, const ledger& book, base::moment now);

  /// The exchange refuses the question for good: see refused_questions. The open orders are asked for all the same,
  /// since nothing goes without them. True: somebody has to be told.
  [[nodiscard]] bool refused(const errand& which, const ledger& book, base::moment now);

  /// Questions that were refused for good are asked again.
  void forget_refusals(const ledger& book, base::moment now);

  /// What was proven since the last call.
  std::vector<command::any> take_conclusions();

  /// Whether the connection may go live: the open orders are known, and each order that was in doubt when it began was
  /// asked about. An order that has to be cancelled or placed again waits for one round of such questions at most.
  [[nodiscard]] bool is_through() const noexcept;

  /// Whether this intent was in doubt when the connection began, and was not asked about yet.
  [[nodiscard]] bool is_unheard(std::uint64_t intent) const { return unheard_.contains(intent); }

  /// Asks for the open orders once more, in a while.
  void list_again(base::time_point at);

private:
  /// How far it has come with one intent.
  struct course {
    evidence known;
    base::backoff pauses;
    std::optional<lane> waits_in;
    base::time_point due{};
    bool is_under_way = false;
    step last{}; // that brought nothing new; the same again has to wait
    base::time_point rests_until{};
  };

  using agenda = std::set<std::pair<base::time_point, std::uint64_t>>;

  void plan(const intent& one, base::moment now, base::duration after = {});
  void plan_all(const ledger& book, base::moment now);
  void plan_doubts(const std::string& instrument, const ledger& book, base::moment now);
  course& course_of(std::uint64_t number);
  void withdraw(std::uint64_t number, course& of);
  void unplan(std::uint64_t number);
  void set_due(std::uint64_t number, course& of, lane in, base::time_point at);
  void go_on(const errand& after, const ledger& book, base::moment now);
  void on_closed_orders(const errand& which, const answer_worth& worth, const ledger& book, base::moment now);
  [[nodiscard]] bool waits_for_scan(const ledger& book, const step& what, const course& of, base::time_point now);
  void consider_wide_scan(const ledger& book, question page, base::time_point now);
  [[nodiscard]] std::optional<errand> take(lane from, std::uint64_t number, const ledger& book, base::moment now);
  [[nodiscard]] std::optional<base::duration> refusal_wait(const step& what, base::time_point now) const;
  [[nodiscard]] base::duration until(std::int64_t exchange_ms, base::moment now) const;

  care_limits limits_;
  const exchange_clock* exchange_; // never null
  base::rng chance_;
  std::map<std::uint64_t, course> courses_; // of those that need something; bounded by the ledger
  std::array<agenda, 4> agendas_;
  std::set<std::uint64_t> unheard_; // of those in doubt at the begin: not asked about yet
  std::vector<command::any> conclusions_;
  closed_order_scans scans_;
  refused_questions refusals_;
  std::optional<base::time_point> list_due_;
  base::backoff list_pauses_;
  base::time_point list_free_at_{}; // see care_limits::list_gap
  bool is_listed_ = false;          // since the connection began
  bool is_listing_ = false;         // the question is under way
  std::int64_t listed_ms_ = 0;      // when the exchange last listed all open orders, by its clock
  std::size_t under_way_ = 0;       // questions
};

} // namespace cafnode::orders
