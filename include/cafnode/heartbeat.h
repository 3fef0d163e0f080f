/* The failure detector of caf-node, for programs in any language: libcafnode_heartbeat.so.
 *
 * The programs of a group share a secret, and each has a name and a UDP port. They hear within milliseconds when their
 * master is killed or stands still. What they hear is a suspicion: it is a reason to begin an election, and never a
 * right to act. A master that only stood still goes on where it was.
 *
 * All functions may be called from any thread. Those that give an int give -1 when they fail, but for the two
 * questions, which say no. The library's threads take no signals. After fork() a handle is the parent's alone. */
#ifndef CAFNODE_HEARTBEAT_H
#define CAFNODE_HEARTBEAT_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#pragma GCC visibility push(default)

typedef struct cafnode_heartbeat cafnode_heartbeat;

/* Takes the UDP port at `address`, "10.0.0.7:7800" or "[::1]:7800". `name` is one of its kind in the group. The secret
 * has 16 bytes or more, and should be random. NULL: it failed. */
cafnode_heartbeat* cafnode_heartbeat_open(const char* name, const char* address, const void* secret, size_t secret_bytes);

/* No callback runs once this has returned. Not from a callback, nor while another call is under way. NULL is allowed. */
void cafnode_heartbeat_close(cafnode_heartbeat* self);

/* Another program of the group, 14 at most. Each has to be given all the others. */
int cafnode_heartbeat_add_peer(cafnode_heartbeat* self, const char* name, const char* address);

/* Nothing shorter than this is a silence: 1 to 1000 ms. A host that cannot keep it takes longer. */
int cafnode_heartbeat_set_timeout(cafnode_heartbeat* self, uint32_t milliseconds);

/* How long the slowest peer that was heard may be silent now, in microseconds; without one, what this host can keep. */
int cafnode_heartbeat_timeout_us(cafnode_heartbeat* self);

/* What this program is from now on: the latest term that it knows, whether it leads that term (from 1 on), and whether
 * most of the group follows it. The others hear of it at once. */
int cafnode_heartbeat_update(cafnode_heartbeat* self, uint64_t term, int leads, int has_quorum);

/* The latest term that anybody has named. */
uint64_t cafnode_heartbeat_term(cafnode_heartbeat* self);

/* 1: the leader of that term is heard, or is this program, and has a quorum. Else 0. */
int cafnode_heartbeat_master_online(cafnode_heartbeat* self);

/* 1: more than half of the group hear no master, and of all that this program hears it has the first name. Else 0;
 * also for the first second after a peer was added, in which a master may not have been found yet. */
int cafnode_heartbeat_should_take_over(cafnode_heartbeat* self);

typedef void (*cafnode_heartbeat_callback)(void* user, int master_online, int should_take_over);

/* Called soon, and then whenever one of the two changes, on a thread of the library. Heartbeats do not wait for it, but
 * the next change does: be quick. NULL: no new call begins. */
int cafnode_heartbeat_on_change(cafnode_heartbeat* self, cafnode_heartbeat_callback callback, void* user);

/* Why the last call of this thread has failed, as a sentence. */
const char* cafnode_heartbeat_error(void);

#pragma GCC visibility pop

#ifdef __cplusplus
}
#endif

#endif
