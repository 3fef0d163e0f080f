#include "tests/runtime/consensus/libraft_group.h"

#include <raft/fixture.h>
#include <stdlib.h>
#include <string.h>

enum { writes_max = 128 };

static struct raft_fixture group;
static struct raft_fsm machines[RAFT_FIXTURE_MAX_SERVERS];
static char letters[RAFT_FIXTURE_MAX_SERVERS][writes_max];
static struct raft_apply requests[writes_max];
static unsigned writes;

static int apply(struct raft_fsm* machine, const struct raft_buffer* entry, void** result) {
  char* so_far = machine->data;
  so_far[strlen(so_far)] = *(const char*)entry->base;
  *result = NULL;
  return 0;
}

static void must(int error) {
  if (error != 0)
    abort();
}

void libraft_begin(unsigned servers) {
  struct raft_configuration all;
  memset(letters, 0, sizeof letters);
  memset(&group, 0, sizeof group);
  writes = 0;
  must(LIBRAFT_INIT(&group));
  for (unsigned each = 0; each < servers; ++each) {
    machines[each] = (struct raft_fsm){.version = 1, .data = letters[each], .apply = apply};
    must(raft_fixture_grow(&group, &machines[each]));
    raft_set_pre_vote(raft_fixture_get(&group, each), true);
  }
  must(raft_fixture_configuration(&group, servers, &all));
  must(raft_fixture_bootstrap(&group, &all));
  raft_configuration_close(&all);
  must(raft_fixture_start(&group));
}

void libraft_end(void) {
  raft_fixture_close(&group);
}

void libraft_connect(unsigned servers) {
  for (unsigned from = 0; from < raft_fixture_n(&group); ++from)
    for (unsigned to = 0; to < raft_fixture_n(&group); ++to)
      if (from != to)
        (servers >> from & servers >> to & 1U ? raft_fixture_desaturate : raft_fixture_saturate)(&group, from, to);
}

void libraft_run(unsigned ms) {
  raft_fixture_step_until_elapsed(&group, ms);
}

int libraft_await_leader(void) {
  for (const raft_time end = raft_fixture_time(&group) + 20000; raft_fixture_time(&group) < end;
       raft_fixture_step(&group))
    for (unsigned each = 0; each < raft_fixture_n(&group); ++each)
      if (raft_state(raft_fixture_get(&group, each)) == RAFT_LEADER)
        return (int)each;
  return -1;
}

bool libraft_write(unsigned server, char letter) {
  struct raft* leader = raft_fixture_get(&group, server);
  if (raft_state(leader) != RAFT_LEADER)
    return false;
  struct raft_buffer entry = {raft_calloc(1, 8), 8};
  *(char*)entry.base = letter;
  must(raft_apply(leader, &requests[writes++], &entry, 1, NULL));
  return true;
}

const char* libraft_applied(unsigned server) {
  return letters[server];
}
