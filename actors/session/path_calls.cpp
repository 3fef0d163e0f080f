#include "actors/session/path_calls.hpp"

#include <utility>

namespace cafnode::session {

namespace {

constexpr std::chrono::milliseconds refusal_told_after{100}; // a machine that asks again at once must not spin

struct refused_call final : net::http_ask {
  process::timer timer;
};

} // namespace

call_maker calls_from(process::process_base& owner, std::function<call_maker()> source) {
  return [&owner,
          source = std::move(source)](const venues::http_request& request, std::function<bool()> may_write,
                                      std::function<void(net::http_outcome)> done) -> std::unique_ptr<net::http_ask> {
    if (const auto make = source())
      return make(request, std::move(may_write), std::move(done));
    auto refused = std::make_unique<refused_call>();
    refused->timer = owner.after(refusal_told_after, [done = std::move(done)] {
      done(base::failure{
          net::http_failure{net::http_fault::unreachable, "not asked: the outgoing address has no request to spare"}});
    });
    return refused;
  };
}

} // namespace cafnode::session
