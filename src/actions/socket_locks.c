/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Holds flock(1) locks on the DC and on HAProxy hosts while an action runs. */

#include "actions/socket_locks.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "actions/request.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/source.h"
#include "engine/engine.h"
#include "model/lock_wire.h"
#include "model/network/network.h"
#include "model/snapshot.h"
#include "model/visibility.h"

#define START_WAIT_MS ((int64_t)10000)

/* For a load balancer without a stats socket. */
#define HOST_DIRECTORY "/run/lock"

/* Follows model/lock_wire.h. One line, as csh needs it. */
static const char lock_script[] =
	"exec 9<\"$1\" || exit 1; "
	"d=$(uname -n)/$(cat /proc/sys/kernel/random/boot_id)/$(stat -Lc %d/%i \"$1\"); "
	"printf '%s\\n%s' ${#d} \"$d\"; flock -n -E 75 9 || exit; echo 0; exec timeout 900 cat";

/* Runs that script. If the login cannot open the directory, it uses sudo, or else the role of the
 * package's helper. Every login and every release must lock the same inode, so there is no other
 * place to fall back to. Arguments: the directory, that script, a socket in the directory or "",
 * and the package's directories. */
/* clang-format off */
static const char start_script[] =
	"l=$2; s=$3; [ -r \"$1\" ] || { " ASK_IS_SUDOER " && exec sudo -n sh -c \"$l\"; shift 3; "
		"for f; do [ -n \"$s\" ] && [ -x \"$f/" HAPROXY_HELPER "\" ] || continue; "
			"\"$f/" HAPROXY_HELPER "\" " LOCK_WIRE_OPTION " \"$s\" 2>/dev/null; "
			"e=$?; [ $e = 1 ] || exit $e; break; done; }; "
	"exec sh -c \"$l\"";
/* clang-format on */

struct socket_lock {
	struct socket_locks *all;
	const char *path;
	struct request request;
	struct io_job *job;
	const char *directory; /* its identity; NULL: not known yet */
	bool held;
};

struct socket_locks {
	struct io *io;
	struct io_gate *gate;
	struct arena *arena;
	struct vec items; /* of struct socket_lock *, in the arena */
	size_t next; /* the one that is being taken */
	struct error node_failure; /* why the node could not be locked, or "" */
	struct timer timer;
	lock_attempt_fn attempted;
	void *user;
};

const char *const *socket_locks_command(const char *directory, const struct source *source,
					struct arena *arena)
{
	/* sudo shows its arguments while the lock is held, and HAProxy's name is in the directory's. */
	struct bytes script = { 0 };
	bytes_append_string(&script, "set --");
	hidden_args_append_word(&script, directory);
	bytes_printf(&script, "; %s", lock_script);
	const bool has_socket = source != NULL && source_has_socket_file(source);
	const char *const argv[] = {
		"sh",
		"-c",
		start_script,
		"sh",
		directory,
		arena_take(arena, &script),
		has_socket ? source->target : "",
	};
	return program_join_arguments(argv, ARRAY_SIZE(argv), ask_helper_directories, arena);
}

const char *socket_locks_directory(const struct source *source, struct arena *arena)
{
	if (source != NULL && source->is_page)
		return HOST_DIRECTORY;
	if (source == NULL || !source_has_socket_file(source))
		return NULL;
	return dirname(arena_strdup(arena, source->target));
}

static struct socket_lock *socket_locks_push(struct socket_locks *locks, const char *directory,
					     const struct source *source)
{
	struct socket_lock *lock = arena_alloc(locks->arena, sizeof(*lock));
	*lock = (struct socket_lock){
		.all = locks,
		.path = directory,
		.request = { .kind = REQUEST_STREAM,
			     .argv = socket_locks_command(directory, source, locks->arena),
			     .max_bytes = 1024 },
	};
	lock->request.as_root = lock->request.argv;
	VEC_PUSH(&locks->items, struct socket_lock *, lock);
	return lock;
}

void socket_locks_add_node(struct socket_locks *locks, const char *node, struct io_gate *gate)
{
	struct socket_lock *lock = socket_locks_push(locks, SOCKET_LOCKS_DC_DIRECTORY, NULL);
	lock->request.node = arena_strdup(locks->arena, node);
	lock->request.gate = gate;
}

/* `source` is the HAProxy that has this directory, or NULL. */
static void socket_locks_add_directory(struct socket_locks *locks, const char *host,
				       const char *directory, const struct source *source)
{
	VEC_FOREACH (struct socket_lock *, known, &locks->items) {
		if (same_or_none((*known)->request.host, host) &&
		    strcmp((*known)->path, directory) == 0)
			return;
	}
	struct request *request = &socket_locks_push(locks, directory, source)->request;
	request->host = arena_strdup(locks->arena, host);
	request->precedes_action = source != NULL && action_needs_password(source);
	if (request->precedes_action)
		request->gate = locks->gate;
}

static void socket_locks_add(struct socket_locks *locks, const struct source *source)
{
	const char *directory = socket_locks_directory(source, locks->arena);
	if (directory != NULL)
		socket_locks_add_directory(locks, source->host, directory, source);
}

static bool socket_locks_is_reached(const struct snapshot_source *source)
{
	const struct fetch_status *status = &source->status;
	if (visibility_has_failed(source))
		return status->failure != FAILURE_SSH && status->failure != FAILURE_LATE;
	return visibility_is_current(source) || !visibility_expects_data(source);
}

/* A restart on one load balancer is safe only while nobody restarts its partner. A dead host must
 * not delay it, so a host needs a sign of life: its HAProxy's poll, or its report, which can come
 * after the plan. */
static void socket_locks_add_balancers(struct socket_locks *locks, const struct engine *engine)
{
	const struct snapshot *snapshot = engine_world(engine).snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *polled = &snapshot->sources[i];
		if (polled->instance != NULL && socket_locks_is_reached(polled))
			socket_locks_add(locks,
					 engine_source(engine, SECTION_HAPROXY, polled->instance));
	}
	const struct cluster *cluster = engine_cluster(engine);
	for (size_t i = 0; cluster != NULL && i < network_of(cluster)->host_count; i++) {
		const struct network_host *host = &network_of(cluster)->hosts[i];
		const struct source *source = NULL;
		if (host->haproxy != NULL)
			source = engine_source(engine, SECTION_HAPROXY, host->haproxy->instance);
		if (source != NULL)
			socket_locks_add(locks, source);
		else if (host->facts->instance_count > 0)
			socket_locks_add_directory(locks, host->login, HOST_DIRECTORY, NULL);
	}
}

struct socket_locks *socket_locks_new(struct io *io, const struct engine *engine,
				      const struct plan *plan, lock_attempt_fn attempted,
				      void *user)
{
	struct socket_locks *locks = xcalloc(1, sizeof(*locks));
	*locks = (struct socket_locks){
		.io = io,
		.gate = engine_gate(engine),
		.arena = arena_new(),
		.attempted = attempted,
		.user = user,
	};
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step->kind == STEP_SOCKET)
			socket_locks_add(locks, action_source(step, engine));
		else if (step->kind == STEP_TOOL && step->from_here)
			socket_locks_add_balancers(locks, engine);
	}
	return locks;
}

static void socket_lock_release(struct socket_lock *lock)
{
	io_cancel(lock->job);
	lock->job = NULL;
	lock->held = false;
}

static void socket_locks_release(struct socket_locks *locks)
{
	timer_stop(&locks->timer);
	VEC_FOREACH (struct socket_lock *, lock, &locks->items)
		socket_lock_release(*lock);
}

void socket_locks_free(struct socket_locks *locks)
{
	if (locks == NULL)
		return;
	socket_locks_release(locks);
	vec_done(&locks->items);
	arena_free(locks->arena);
	free(locks);
}

static void socket_locks_take_next(void *user);

static void socket_locks_advance(struct socket_locks *locks)
{
	locks->next++;
	timer_start(locks->io, &locks->timer, 0, socket_locks_take_next, locks);
}

/* Two names can lead to one host, and two paths to one directory. */
static bool socket_locks_hold(const struct socket_locks *locks, const char *directory)
{
	VEC_FOREACH (struct socket_lock *, lock, &locks->items) {
		if ((*lock)->held && same_text((*lock)->directory, directory))
			return true;
	}
	return false;
}

static bool socket_lock_on_frame(void *user, const char *data, size_t len)
{
	struct socket_lock *lock = user;
	if (len > 0) {
		lock->directory = arena_strndup(lock->all->arena, data, len);
	} else if (!lock->held) {
		lock->held = true;
		socket_locks_advance(lock->all);
	}
	return true;
}

static void socket_lock_on_exit(void *user, const struct outcome *outcome)
{
	struct socket_lock *lock = user;
	struct socket_locks *locks = lock->all;
	lock->job = NULL;
	if (lock->held)
		return;
	if (outcome->exit_status != LOCK_WIRE_BUSY && lock->request.node != NULL)
		collector_outcome_check(outcome, 0, &locks->node_failure);
	if (outcome->exit_status != LOCK_WIRE_BUSY || socket_locks_hold(locks, lock->directory)) {
		socket_locks_advance(locks);
		return;
	}
	socket_locks_release(locks);
	locks->attempted(locks->user, LOCK_BUSY, NULL);
}

static struct socket_lock *socket_locks_current(const struct socket_locks *locks)
{
	struct socket_lock *const *items = locks->items.items;
	return items[locks->next];
}

static void socket_locks_skip_current(void *user)
{
	struct socket_locks *locks = user;
	struct socket_lock *lock = socket_locks_current(locks);
	if (lock->request.node != NULL)
		error_set(&locks->node_failure, "%s is not responding", lock->request.node);
	socket_lock_release(lock);
	socket_locks_advance(locks);
}

static void socket_locks_take_next(void *user)
{
	static const struct io_callbacks callbacks = { .frame = socket_lock_on_frame,
						       .done = socket_lock_on_exit };
	struct socket_locks *locks = user;
	struct error err;
	if (locks->next == locks->items.count) {
		const char *failure = locks->node_failure.text;
		locks->attempted(locks->user, LOCK_TAKEN, text_if_empty(failure, NULL));
		return;
	}
	struct socket_lock *lock = socket_locks_current(locks);
	lock->job = io_start(locks->io, &lock->request, &callbacks, lock, &err);
	timer_start(locks->io, &locks->timer, lock->job == NULL ? 0 : START_WAIT_MS,
		    socket_locks_skip_current, locks);
}

void socket_locks_try(struct socket_locks *locks)
{
	locks->next = 0;
	locks->node_failure.text[0] = '\0';
	timer_start(locks->io, &locks->timer, 0, socket_locks_take_next, locks);
}
