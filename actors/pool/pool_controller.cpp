#include "actors/pool/pool_controller.hpp"

#include "actors/pool/key_rotation.hpp"
#include "actors/pool/key_watch.hpp"
#include "actors/pool/move_desk.hpp"
#include "actors/pool/offer_follower.hpp"
#include "actors/pool/pool_master.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/process/services.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::pool {

struct controller_call {
  std::weak_ptr<void> parts; // that it is for
  std::function<void()> what;
};

} // namespace cafnode::pool

CAFNODE_LOCAL_MESSAGE(cafnode::pool::controller_call)

namespace cafnode::pool {

namespace {

/// A file with a client ID may have changed.
void follow_key_files(const keeper_view& keeper, key_watch& files) {
  const auto& at = keeper.at;
  if (keeper.sessions.is_leaving() || !keeper.offers.can_change())
    return;
  if (const auto* offer = find_offer(at.offers, files.pool_with_new_id(at.picture.state, at.now())))
    keeper.use_key(with_current_id(*offer), {});
}

} // namespace

struct pool_controller::parts {
  parts(const keeper_view& keeper, const caf::actor_addr& address)
      : at{keeper, [address, parts = std::weak_ptr{life}](std::function<void()> what) {
             if (const auto still = caf::actor_cast<caf::actor>(address))
               process::tell_anonymous(still, controller_call{parts, std::move(what)});
           }} {}

  std::shared_ptr<void> life = std::make_shared<bool>();
  controller_context at;
  pool_master master{at};
  move_desk moves{at};
  key_watch key_files{at.keeper.at.inputs.node, at.keeper.at.offers};
  key_checker logins{at};
  key_rotation rotations{at, logins};
};

pool_controller::pool_controller(caf::actor_config& config) : process_base{config, std::string{controller_name}} {}

pool_controller::~pool_controller() = default;

caf::behavior pool_controller::behave() {
  if (const auto named = process::services_of(system()).names().claim(controller_name, caf::actor{this}); !named)
    throw std::runtime_error{named.fault().text};
  if (const auto keeper = cluster::find_here(system(), keeper_name)) // it answers with pools_changed
    process::tell(*this, keeper, offers_changed{});
  const auto asked = [this](auto part, const auto& wanted) {
    auto promise = make_response_promise();
    if (!has_keeper()) {
      promise.deliver(answer_of(request_end::unavailable, "the pools of this node do not run now"));
      return promise;
    }
    ((*parts_).*part).ask(wanted, [promise](order_outcome answer) mutable { promise.deliver(std::move(answer)); });
    settle();
    return promise;
  };
  return {
      [this](const pools_changed& news) { follow(news); },
      [this](const controller_call& call) {
        if (!has_keeper() || call.parts.expired())
          return;
        call.what();
        settle();
      },
      [asked](const login_request& wanted) { return asked(&parts::logins, wanted); },
      [asked](const rotate_request& wanted) { return asked(&parts::rotations, wanted); },
      [asked](const move_request& wanted) { return asked(&parts::moves, wanted); },
  };
}

bool pool_controller::has_keeper() {
  if (keeper_.expired())
    parts_.reset();
  return parts_ != nullptr;
}

void pool_controller::follow(const pools_changed& news) {
  const auto keeper = news.keeper.lock();
  if (!keeper)
    return;
  if (keeper != keeper_.lock()) {
    keeper_ = keeper;
    parts_ = std::make_unique<parts>(*keeper, address());
    parts_->master.saw({});
  }
  for (const auto& each : news.entries) {
    parts_->master.saw(each);
    parts_->rotations.on_applied(each);
  }
  if (news.may_decide)
    parts_->master.act(news.is_second);
  parts_->logins.tick();
  follow_key_files(*keeper, parts_->key_files);
  settle();
}

void pool_controller::settle() {
  parts_->logins.settle();
  parts_->rotations.settle();
  parts_->moves.settle();
}

void pool_controller::on_end(const caf::error& /*reason*/) {
  parts_.reset();
}

} // namespace cafnode::pool
