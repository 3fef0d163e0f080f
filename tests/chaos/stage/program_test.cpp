#include "chaos/stage/program.hpp"

#include <doctest/doctest.h>

#include <csignal>
#include <poll.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace cafnode::chaos;

SCENARIO("a program ends with whoever started it, also when it stands still") {
  int news[2];
  REQUIRE(::pipe(news) == 0);
  const auto runner = ::fork();
  if (runner == 0) {
    auto sleeper = program::run({"/bin/sleep", {"600"}, "/dev/null"});
    const pid_t id = sleeper ? sleeper.value().id() : 0;
    if (sleeper)
      sleeper.value().signal(SIGSTOP);
    static_cast<void>(::write(news[1], &id, sizeof id) > 0);
    ::pause();
  }
  pid_t sleeper = 0;
  REQUIRE(::read(news[0], &sleeper, sizeof sleeper) == sizeof sleeper);
  REQUIRE(sleeper > 0);
  const int watched = static_cast<int>(::syscall(SYS_pidfd_open, sleeper, 0));
  REQUIRE(watched >= 0);
  ::kill(runner, SIGKILL);
  ::waitpid(runner, nullptr, 0);
  pollfd end{watched, POLLIN, 0};
  CHECK(::poll(&end, 1, 10'000) == 1);
  ::kill(sleeper, SIGKILL);
  ::close(watched);
  ::close(news[0]);
  ::close(news[1]);
}
