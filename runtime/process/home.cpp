#include "runtime/process/home.hpp"

#include <caf/actor_system.hpp>
#include <caf/ref_counted.hpp>
#include <caf/resumable.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <utility>

namespace cafnode::process {

namespace {

class posted_job final : public caf::ref_counted, public caf::resumable {
public:
  explicit posted_job(std::function<void()> job) : job_{std::move(job)} {}

  resume_result resume(caf::execution_unit* /*unit*/, std::size_t /*throughput_max*/) override {
    job_();
    return done;
  }

  void intrusive_ptr_add_ref_impl() override { ref(); }

  void intrusive_ptr_release_impl() override { deref(); }

private:
  std::function<void()> job_;
};

} // namespace

void post_job(caf::actor_system& system, home* where, std::function<void()> job) {
  caf::resumable* posted = new posted_job{std::move(job)}; // whoever runs it lets go of its one reference
  if (where != nullptr)
    where->exec_later(posted);
  else
    system.scheduler().enqueue(posted);
}

} // namespace cafnode::process
