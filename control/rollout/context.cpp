#include "control/rollout/context.hpp"

#include "runtime/observe/generated/event_fields.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/reason.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::control::rollout {

namespace {

constexpr std::chrono::milliseconds retry_after{100};
constexpr std::chrono::seconds watch_patience{30};
constexpr auto until_answered = base::time_point::max();

} // namespace

std::vector<member> service_context::members() const {
  const auto status = given_.master->latest();
  const auto view = given_.nodes->latest();
  std::vector<member> all;
  for (const auto& row : view->rows) {
    const auto& about = row.about;
    const auto* seat = status.find(about.node);
    const bool is_heard = cluster::is_heard(row.state);
    all.push_back({about.node, about.region, about.life.id,
                   seat == nullptr ? consensus::node_role::standby : seat->role, is_heard,
                   row.state == cluster::member_state::left || (!is_heard && now().steady - row.since >= loss_after),
                   log_.report(about.node)});
  }
  return all;
}

std::function<void(std::function<void()>)> service_context::poster() {
  return [to = caf::actor_cast<caf::actor>(&self_)](std::function<void()> work) {
    process::tell_anonymous(to, posted_work{std::move(work)});
  };
}

void service_context::follow_log() {
  if (auto& held = held_until_[""]; held <= now().steady) {
    held = until_answered;
    given_.watch_log({log_.resume(), std::string{key_prefix}, watch_patience,
                      [this, post = poster()](std::optional<consensus::changes> page) {
                        post([this, page = std::move(page)]() mutable {
                          held_until_[""] = now().steady + (page ? base::duration{} : retry_after);
                          if (page && !log_.apply(std::move(*page))) {
                            revision_at_start_.reset();
                            written_at_.clear();
                          }
                          on_change_();
                        });
                      }});
  }
  if (auto& held = held_until_[std::string{state_key}]; !revision_at_start_ && held <= now().steady) {
    held = until_answered;
    read_revision([this](std::optional<consensus::log_index> revision) {
      held_until_[std::string{state_key}] = now().steady + retry_after;
      revision_at_start_ = revision;
    });
  }
}

bool service_context::is_current() const {
  return revision_at_start_ && log_.state_revision() >= *revision_at_start_;
}

void service_context::ask_log(consensus::wish wanted, std::function<void(const consensus::wish_answer&)> done) {
  given_.ask_log(std::move(wanted), [this, post = poster(), done = std::move(done)](consensus::wish_answer answer) {
    post([this, done, answer = std::move(answer)] {
      done(answer);
      on_change_();
    });
  });
}

void service_context::read_revision(std::function<void(std::optional<consensus::log_index>)> done) {
  ask_log({consensus::act::read, {}, {0, std::string{state_key}}},
          [done = std::move(done)](const consensus::wish_answer& answer) {
            done(answer.was == consensus::fate::done ? std::optional{answer.revision} : std::nullopt);
          });
}

void service_context::write(consensus::command what, std::function<void(const consensus::wish_answer&)> done) {
  ask_log({consensus::act::write, {}, std::move(what)}, std::move(done));
}

void service_context::ensure(const std::string& key, const std::string& bytes) {
  auto& held = held_until_[key];
  if (held > now().steady || log_.bytes(key) == bytes || log_.resume() < written_at_[key])
    return;
  held = until_answered;
  write({0, key, bytes}, [this, key](const consensus::wish_answer& answer) {
    written_at_[key] = answer.revision;
    held_until_[key] = now().steady + (answer.was == consensus::fate::done ? base::duration{} : retry_after);
  });
}

void service_context::ask_local(config_wish wanted, std::function<void(const config_answer&)> done) {
  const auto finish = [this, done = std::move(done)](const config_answer& answer) {
    done(answer);
    on_change_();
  };
  const auto patience = 2 * (wanted.limits.healthy_within + stage_margin);
  process::ask(self_, given_.local_config(), patience, std::move(wanted), finish, [finish](const caf::error& reason) {
    finish(not_done(config_outcome::busy, "the node's configuration does not answer: " + process::text_of(reason)));
  });
}

void service_context::publish(std::string_view kind, std::string cause, std::uint64_t number) const {
  given_.publish({0,
                  now(),
                  std::string{kind},
                  "cluster/config",
                  std::move(cause),
                  {},
                  event_fields::cluster_config_begun{.version = number}});
}

} // namespace cafnode::control::rollout
