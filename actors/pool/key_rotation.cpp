#include "actors/pool/key_rotation.hpp"

#include "actors/pool/plan/coordinator.hpp"
#include "actors/pool/pool_progress.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

constexpr std::chrono::minutes part_within{10};
constexpr std::size_t failure_bytes_max = 400;

std::string line_of(const std::string& node, const command::rotated& result) {
  if (!result.failure.empty())
    return fmt::format("{}: {}", node, result.failure);
  return fmt::format("{}: key accepted, {} connection{} renewed", node, result.renewed, result.renewed == 1 ? "" : "s");
}

} // namespace

key_rotation::~key_rotation() {
  for (auto& [ticket, one] : requests_)
    one.done(answer_of(request_end::unknown, "the pools of this node have stopped: rotate again"));
}

std::optional<order_outcome> key_rotation::why_not(const rotate_request& wanted) const {
  const auto* pool = row_of(at_.tables().pools, wanted.pool);
  if (!at_.has_lease())
    return answer_of(request_end::unavailable, "this node does not reach a master");
  if (pool == nullptr || pool->spec.count == 0)
    return answer_of(request_end::not_found, "there is no pool " + wanted.pool);
  if (auto why = why_no_live_change(at_.picture); !why.empty())
    return answer_of(request_end::unavailable, std::move(why));
  if (requests_.size() >= requests_max)
    return answer_of(request_end::unavailable, "too many rotations wait at this node");
  std::size_t bound = 0;
  for (const auto& [name, row] : at_.tables().connections)
    bound += row.pool == wanted.pool ? orders_bound_to(at_.picture.state, name) : 0;
  if (bound == 0 || wanted.by_force)
    return std::nullopt;
  return answer_of(request_end::answered, fmt::format("a new login would cancel the orders of {} that are to end with "
                                                      "their session (after_loss: cancel), {} now: --force does it",
                                                      wanted.pool, bound));
}

void key_rotation::ask(const rotate_request& wanted, on_answer done) {
  if (auto answer = why_not(wanted))
    return done(std::move(*answer));
  // The place that the command gets in the outbox, which outlives a controller.
  const auto ticket = at_.run + at_.out.committed() + at_.out.backlog() + 1;
  requests_.emplace(ticket, request{wanted, std::move(done)});
  controller_.keeper.write(command::rotate{wanted.pool, ticket});
}

void key_rotation::on_applied(const batch& entry) {
  for (const auto& each : entry.commands) {
    if (const auto* what = std::get_if<command::rotate>(&each))
      begin_part(*what);
    const auto* result = std::get_if<command::rotated>(&each);
    if (auto* one = result != nullptr ? row_of(requests_, result->ticket) : nullptr)
      one->results[entry.node] = *result;
  }
}

void key_rotation::begin_part(const command::rotate& what) {
  const auto* offer = find_offer(at_.offers, what.pool);
  if (offer == nullptr)
    return;
  if (!parts_.try_emplace(what.pool, part{{what.ticket}, at_.now() + part_within}).second) {
    controller_.keeper.write(command::rotated{what.ticket, 0, "another rotation of this pool is under way"});
    return;
  }
  const auto fresh = with_current_id(*offer);
  keys_.ask({{fresh}}, [this, fresh, post = controller_.post](order_outcome verdict) {
    post([this, fresh, verdict = std::move(verdict)] { on_checked(fresh, verdict); });
  });
}

void key_rotation::on_checked(const pool_offer& offer, const order_outcome& verdict) {
  const auto finish = [this, pool = offer.spec.name](std::uint32_t renewed, std::string failure) {
    auto& one = parts_.at(pool);
    one.is_checked = true;
    one.result.renewed = renewed;
    one.result.failure = std::move(failure);
  };
  if (!verdict.is_done())
    return finish(0, verdict.text + " (its sessions go on as they are)");
  controller_.keeper.use_key(offer, [finish, post = controller_.post](std::optional<std::uint32_t> renewed) {
    post([finish, renewed] { finish(renewed.value_or(0), renewed ? "" : "its configuration has changed meanwhile"); });
  });
}

/// None: it is under way.
std::optional<order_outcome> key_rotation::outcome_of(const request& one) const {
  std::vector<std::string> lines;
  bool has_failed = false;
  std::string awaited;
  for (const auto& [name, node] : at_.tables().nodes) {
    const auto* offer = node.offer(one.wanted.pool);
    if (const auto* result = row_of(one.results, name); result != nullptr && offer != nullptr) {
      lines.push_back(line_of(name, *result));
      has_failed |= !result->failure.empty();
    } else if (offer != nullptr && node.has_lapsed) {
      lines.push_back(name + ": is down, and reads its key when it starts");
    } else if (offer != nullptr) {
      awaited = name + " has not finished";
    }
  }
  for (const auto& [name, result] : one.results)
    if (const auto* node = row_of(at_.tables().nodes, name); awaited.empty() && !has_failed && node != nullptr)
      if (const auto* offer = node->offer(one.wanted.pool))
        awaited = why_unsettled(at_.picture.state, *offer);
  if (!awaited.empty() && at_.now() < one.wanted.until)
    return std::nullopt;
  if (!awaited.empty())
    lines.push_back(awaited + "; the rotation goes on");
  auto text = fmt::format("{}", fmt::join(lines, "; "));
  if (!awaited.empty())
    return answer_of(request_end::unknown, std::move(text));
  return has_failed ? answer_of(request_end::answered, std::move(text)) : as_done(std::move(text));
}

bool key_rotation::has_ended(part& one) const {
  auto& failure = one.result.failure;
  if (one.is_checked && failure.empty())
    failure = at_.now() < one.until ? sessions_.renewal_failure() : sessions_.unwell();
  failure.resize(std::min(failure.size(), failure_bytes_max));
  return one.is_checked && (!failure.empty() || sessions_.unwell().empty());
}

void key_rotation::settle() {
  for (auto next = parts_.begin(); next != parts_.end();)
    if (const auto one = next++; has_ended(one->second))
      controller_.keeper.write(parts_.extract(one).mapped().result);
  std::erase_if(requests_, [this](const auto& each) {
    auto answer = outcome_of(each.second);
    if (answer)
      each.second.done(std::move(*answer));
    return answer.has_value();
  });
}

} // namespace cafnode::pool
