/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Takes and releases the locks that keep two actions from changing a cluster at the same time. */

#include "actions/lock.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"
#include "actions/lease.h"
#include "actions/socket_locks.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/io/process_tag.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/same.h"
#include "collectors/source.h"
#include "engine/engine.h"
#include "engine/stored/state.h"
#include "model/cluster.h"
#include "model/snapshot.h"
#include "model/visibility.h"

#define RETRY_MS ((int64_t)250)

/* In the order in which they are taken. */
enum lock_part {
	PART_FILE = 0,
	PART_LEASE,
	PART_SOCKETS,
};

struct action_lock {
	struct action_lock_options options;
	struct arena *arena;
	const char *command;
	int64_t give_up_ms; /* monotonic */
	const char *reported; /* the last progress line, or NULL */
	struct timer timer;

	enum lock_part part; /* the one that is being taken */
	const char *path; /* NULL: the user has no state directory */
	int file; /* or -1 */
	pid_t suspended; /* the process that has the file instead, or 0 */
	struct lease *lease; /* or NULL */
	struct socket_locks *sockets; /* NULL once they are released */

	bool releasing;
	bool is_released;
	void (*released)(void *user);
};

bool action_lock_is_needed(const struct plan *plan)
{
	VEC_FOREACH (const struct step, step, &plan->steps) {
		bool harmless = step->kind == STEP_WAIT || step->shows_output ||
				step->silent != NULL || step->simulate == SIMULATE_CONFIRM;
		if (!harmless)
			return true;
	}
	return false;
}

bool action_lock_has_cluster(const struct engine *engine)
{
	const struct source *source = engine_source(engine, SECTION_PACEMAKER, NULL);
	if (source == NULL || !source_has_daemons(source))
		return false;
	const struct snapshot *snapshot = engine_world(engine).snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_PACEMAKER)
			return !visibility_has_failed(&snapshot->sources[i]);
	}
	return false;
}

bool action_lock_uses_lease(const struct pacemaker *pacemaker)
{
	const char *version = pacemaker->summary.dc_version;
	return version != NULL && strverscmp(version, "2.1.6") < 0;
}

/* Returns the DC if it must be locked instead of taking the lease, else NULL. */
static const char *lock_find_dc(const struct engine *engine)
{
	const struct cluster *cluster = engine_cluster(engine);
	const struct pacemaker *pacemaker = cluster == NULL ? NULL : cluster->pacemaker;
	if (pacemaker == NULL || action_lock_uses_lease(pacemaker))
		return NULL;
	return pacemaker->summary.dc;
}

/* Moves on to the part that follows the file, or a lease that is unavailable. */
static void lock_advance(struct action_lock *lock)
{
	const struct engine *engine = lock->options.engine;
	bool of_cluster = lock->part == PART_FILE && action_lock_has_cluster(engine);
	const char *dc = of_cluster ? lock_find_dc(engine) : NULL;
	if (dc != NULL)
		socket_locks_add_node(lock->sockets, dc, engine_gate(engine));
	lock->part = of_cluster && dc == NULL ? PART_LEASE : PART_SOCKETS;
}

/* Returns a word for the lock file that this process holds. Without such a file the word is unique to the process. */
static const char *lock_origin(const struct action_lock *lock)
{
	char host[HOST_NAME_MAX + 1] = "";
	struct stat file;
	gethostname(host, sizeof(host) - 1);
	uint64_t hash = hash_text(0, host);
	if (lock->file == -1 || fstat(lock->file, &file) != 0)
		hash = hash_mix(hash_mix(hash, (uint64_t)getpid()), (uint64_t)clock_wall_ms());
	else
		hash = hash_mix(hash_mix(hash_mix(hash, file.st_dev), file.st_ino),
				(uint64_t)file.st_mtim.tv_nsec);
	return arena_printf(lock->arena, "%" PRIx64, hash);
}

static void lock_report(struct action_lock *lock, const char *text)
{
	if (same_text(lock->reported, text))
		return;
	lock->reported = text;
	lock->options.progress(lock->options.user, text);
}

static void lock_try(void *user);

static void lock_wait(struct action_lock *lock, bool alive, const char *holder)
{
	const char *other = holder == NULL
				    ? "another action"
				    : arena_printf(lock->arena, "another action (%s)", holder);
	if (alive && clock_mono_ms() >= lock->give_up_ms) {
		lock->options.done(lock->options.user,
				   arena_printf(lock->arena,
						"%s is in progress; try again when it has finished",
						other));
		return;
	}
	lock_report(lock, arena_printf(lock->arena, "waiting for %s to finish", other));
	timer_start(lock->options.io, &lock->timer, RETRY_MS, lock_try, lock);
}

static void lock_on_lost(void *user)
{
	const struct action_lock *lock = user;
	lock->options.lost(lock->options.user);
}

static void lock_on_attempt(void *user, enum lock_attempt attempt, const char *detail)
{
	struct action_lock *lock = user;
	if (attempt == LOCK_BUSY || attempt == LOCK_UNDECIDED) {
		lock_wait(lock, attempt == LOCK_BUSY, detail);
		return;
	}
	if (attempt == LOCK_UNAVAILABLE && lock->suspended != 0) {
		lock->options.done(
			lock->options.user,
			arena_printf(
				lock->arena,
				"another action (your process %d) is suspended; resume or kill it",
				(int)lock->suspended));
		return;
	}
	if (detail != NULL)
		lock_report(lock,
			    arena_printf(lock->arena,
					 "cannot lock out actions from other hosts: %s", detail));
	if (attempt == LOCK_TAKEN && lock->part != PART_FILE) {
		lock->options.done(lock->options.user, NULL);
		return;
	}
	lock_advance(lock);
	timer_start(lock->options.io, &lock->timer, 0, lock_try, lock);
}

static void lock_try_lease(struct action_lock *lock)
{
	if (lock->lease == NULL) {
		const struct lease_options options = {
			.io = lock->options.io,
			.engine = lock->options.engine,
			.origin = lock_origin(lock),
			.command = lock->command,
			.attempted = lock_on_attempt,
			.lost = lock_on_lost,
			.user = lock,
		};
		lock->lease = lease_new(&options);
	}
	lease_try(lock->lease);
}

static void lock_try_file(struct action_lock *lock)
{
	const struct engine *engine = lock->options.engine;
	if (lock->path == NULL || state_hold(lock->path, &lock->file)) {
		lock_on_attempt(lock, LOCK_TAKEN, NULL);
		return;
	}
	const pid_t pid = state_find_holder(lock->path);
	if (!process_tag_is_suspended(pid)) {
		lock_wait(lock, true,
			  pid == 0 ? NULL : arena_printf(lock->arena, "your process %d", (int)pid));
		return;
	}
	/* It keeps the file, but loses its lease to this login as to any other. */
	const bool has_lease = action_lock_has_cluster(engine) && lock_find_dc(engine) == NULL;
	lock->suspended = pid;
	lock_on_attempt(lock, has_lease ? LOCK_TAKEN : LOCK_UNAVAILABLE, NULL);
}

static void lock_try(void *user)
{
	struct action_lock *lock = user;
	if (lock->part == PART_LEASE)
		lock_try_lease(lock);
	else if (lock->part == PART_SOCKETS)
		socket_locks_try(lock->sockets);
	else
		lock_try_file(lock);
}

struct action_lock *action_lock_new(const struct action_lock_options *options)
{
	struct error err;
	struct action_lock *lock = xcalloc(1, sizeof(*lock));
	lock->options = *options;
	lock->arena = arena_new();
	lock->command = options->plan->command->name;
	lock->give_up_ms = clock_mono_ms() + options->wait_ms;
	lock->path = state_path("action-", options->stored_name, lock->arena, &err);
	lock->file = -1;
	lock->sockets = socket_locks_new(options->io, options->engine, options->plan,
					 lock_on_attempt, lock);
	timer_start(options->io, &lock->timer, 0, lock_try, lock);
	return lock;
}

int8_t action_lock_is_held(const struct action_lock *lock)
{
	/* The other parts need no renewal. */
	return lock->part == PART_LEASE ? lease_is_held(lock->lease) : TRI_TRUE;
}

/* The file goes last: while it is held, no process of this user takes the lease for abandoned. */
static void lock_finish_release(void *user)
{
	struct action_lock *lock = user;
	state_unlock(lock->file);
	lock->file = -1;
	lock->is_released = true;
	if (lock->released != NULL)
		lock->released(lock->options.user);
}

void action_lock_release(struct action_lock *lock, void (*released)(void *user))
{
	lock->released = released;
	if (lock->releasing && !lock->is_released)
		return;
	lock->releasing = true;
	timer_stop(&lock->timer);
	socket_locks_free(lock->sockets);
	lock->sockets = NULL;
	if (lock->lease != NULL && !lock->is_released)
		lease_release(lock->lease, lock_finish_release);
	else
		timer_start(lock->options.io, &lock->timer, 0, lock_finish_release, lock);
}

void action_lock_free(struct action_lock *lock)
{
	if (lock == NULL)
		return;
	timer_stop(&lock->timer);
	socket_locks_free(lock->sockets);
	lease_free(lock->lease);
	state_unlock(lock->file);
	arena_free(lock->arena);
	free(lock);
}
