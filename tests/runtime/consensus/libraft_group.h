/* A group of libraft's servers in its own test fixture; its headers are C only. One at a time. */
#pragma once

#include <stdbool.h>

void libraft_begin(unsigned servers);
void libraft_end(void);

/* Messages pass between those whose bits are set. */
void libraft_connect(unsigned servers);
void libraft_run(unsigned ms);

/* The first that leads from now on; -1: none does in time. */
int libraft_await_leader(void);

/* False: it does not lead. */
bool libraft_write(unsigned server, char letter);

/* The letters, in their order. */
const char* libraft_applied(unsigned server);
