/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/demo.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/carry.h"
#include "actions/sandbox/sandbox.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "cli/demo/demo_cib.h"
#include "cli/demo/demo_state.h"
#include "model/network/network.h"

#define COROSYNC_NAME "corosync.txt"
#define CATCH_UP_S    86400 /* of sessions and counters, after a time without ticks */
#define REPORTS_EVERY 10 /* between changes, only the times in the logs move */
#define RING_SEQ      0x2c
#define BOOT_MS       15000

static const struct {
	const char *name;
	const char *addresses[MEMBERSHIP_LINKS]; /* internal API, storage management */
} controllers[DEMO_NODES] = {
	{ "controller-0", { "198.51.100.20", "198.51.100.148" } },
	{ "controller-1", { "198.51.100.21", "198.51.100.149" } },
	{ "controller-2", { "198.51.100.22", "198.51.100.150" } },
};

static bool write_files(struct demo *demo, struct error *err)
{
	const struct folder *folder = sandbox_folder(demo->sandbox);
	const struct membership membership = { .nodes = demo->nodes,
					       .node_count = DEMO_NODES,
					       .ring_seq = demo->ring_seq };
	struct bytes corosync = { 0 };
	membership_write(&membership, demo->now_ms, &corosync);
	bool ok = folder_write(folder, COROSYNC_NAME, corosync.data, corosync.len, err) &&
		  demo_hosts_write_statistics(demo, err);
	if (demo->reports_due-- == 0) {
		demo->reports_due = REPORTS_EVERY;
		ok = ok && demo_hosts_write_reports(demo, err);
	}
	bytes_done(&corosync);
	return ok;
}

static void say(const struct demo *demo, enum severity severity, const char *text)
{
	if (demo->options.say != NULL)
		demo->options.say(demo->options.user, severity, "demo", text);
}

static void announce(const struct demo *demo)
{
	if (demo->options.changed != NULL)
		demo->options.changed(demo->options.user);
}

/* The files again; that they cannot be written is said once, not every second. */
static void refresh_files(struct demo *demo)
{
	struct error err = { "" };
	bool ok = write_files(demo, &err);
	if (!ok && !demo->write_failed)
		say(demo, SEVERITY_CRITICAL, err.text);
	demo->write_failed = !ok;
}

/* The healthy cluster, whose past began some days ago. */
static bool set_up(struct demo *demo, struct error *err)
{
	for (size_t i = 0; i < DEMO_NODES; i++) {
		demo->nodes[i] = (struct membership_node){
			.name = controllers[i].name,
			.addresses = { controllers[i].addresses[0], controllers[i].addresses[1] },
			.member = true,
		};
		demo->standby[i] = false;
	}
	memset(demo->server_failed, 0, sizeof(demo->server_failed));
	demo->read_only = false;
	for (size_t s = 0; s < DEMO_SERVICES_MAX; s++) {
		for (size_t n = 0; n < DEMO_NODES; n++)
			demo->service_since_ms[s][n] = demo->acted_ms;
	}
	if (!sandbox_load(demo->sandbox, demo_cib, strlen(demo_cib), err))
		return false;
	demo_edit_begin(demo, sandbox_cib(demo->sandbox));
	demo_edit_adapt(demo, sandbox_cib(demo->sandbox));
	return days_before_write(sandbox_folder(demo->sandbox), sandbox_cib(demo->sandbox),
				 demo->random, demo->acted_ms, err) &&
	       sandbox_save(demo->sandbox, err);
}

static struct source demo_file_source(const struct demo *demo, enum section_kind section,
				      const char *name, const char *prefix, const char *node)
{
	const char *path = arena_printf(demo->arena, "%s/%s%s",
					folder_path(sandbox_folder(demo->sandbox)), prefix, node);
	return (struct source){
		.kind = SOURCE_FILE,
		.section = section,
		.name = arena_printf(demo->arena, "%s%s", name, node),
		.spec = arena_printf(demo->arena, "file:%s", path),
		.target = path,
		.fresh = true,
	};
}

static void demo_make_sources(struct demo *demo)
{
	struct demo_sources *sources = &demo->sources;
	const char *cib = arena_printf(demo->arena, "%s/" DEMO_CIB,
				       folder_path(sandbox_folder(demo->sandbox)));
	sources->pacemaker = (struct source){
		.kind = SOURCE_CIB,
		.section = SECTION_PACEMAKER,
		.name = "pacemaker",
		.spec = arena_printf(demo->arena, "cib:%s", cib),
		.target = cib,
		.inputs = folder_path(sandbox_folder(demo->sandbox)),
		.fenced = sandbox_fenced(demo->sandbox),
	};
	sources->corosync = demo_file_source(demo, SECTION_COROSYNC, "corosync", COROSYNC_NAME, "");
	for (size_t i = 0; i < DEMO_NODES; i++) {
		const char *node = controllers[i].name;
		sources->network[i] =
			demo_file_source(demo, SECTION_NETWORK, NETWORK_PREFIX, DEMO_NETWORK, node);
		sources->haproxy[i] =
			demo_file_source(demo, SECTION_HAPROXY, "haproxy:", DEMO_HAPROXY, node);
		sources->haproxy[i].instance = node;
		sources->haproxy[i].named = true;
		sources->haproxy[i].simulate = balancer_write_clients;
		sources->haproxy[i].simulation = demo->hosts[i].balancer;
		sources->haproxy[i].absent = demo->hosts[i].silence;
	}
}

static bool demo_create_files(struct demo *demo, struct error *err)
{
	if (!set_up(demo, err) || !demo_read(demo, err))
		return false;
	demo_hosts_update(demo);
	for (size_t i = 0; i < DEMO_NODES; i++)
		balancer_settle(demo->hosts[i].balancer);
	return write_files(demo, err);
}

struct demo *demo_new(struct io *io, const struct demo_options *options, struct error *err)
{
	struct sandbox *sandbox = sandbox_new(io, NULL, err);
	if (sandbox == NULL)
		return NULL;
	struct demo *demo = xcalloc(1, sizeof(*demo));
	const char *names[DEMO_NODES], *addresses[DEMO_NODES];
	for (size_t i = 0; i < DEMO_NODES; i++) {
		names[i] = controllers[i].name;
		addresses[i] = controllers[i].addresses[0];
	}
	assert(balancer_service_count() <= DEMO_SERVICES_MAX);
	demo->io = io;
	demo->options = *options;
	demo->sandbox = sandbox;
	demo->now_ms = options->now_ms;
	demo->ticked_ms = options->now_ms;
	demo->acted_ms = options->now_ms - 3 * CLOCK_DAY_MS - 5 * CLOCK_DAY_MS / 24;
	demo->ring_seq = RING_SEQ;
	demo->random.state = ~options->seed;
	demo->has_scheduler = true;
	demo->arena = arena_new();
	for (size_t i = 0; i < DEMO_NODES; i++)
		demo->hosts[i].balancer = balancer_new(options->seed, i, names, addresses);
	demo_make_sources(demo);
	story_init(&demo->story, options->seed);
	sandbox_set_adapt(sandbox, demo_edit_adapt, demo);
	if (!demo_create_files(demo, err)) {
		demo_free(demo);
		return NULL;
	}
	return demo;
}

void demo_free(struct demo *demo)
{
	if (demo == NULL)
		return;
	timer_stop(&demo->step_timer);
	carry_cancel(demo->carry);
	section_unref(demo->status);
	sandbox_free(demo->sandbox);
	for (size_t i = 0; i < DEMO_NODES; i++)
		balancer_free(demo->hosts[i].balancer);
	arena_free(demo->arena);
	free(demo);
}

const struct demo_sources *demo_sources(const struct demo *demo)
{
	return &demo->sources;
}

struct cluster_settings demo_settings(struct demo *demo)
{
	return (struct cluster_settings){
		.name = "overcloud",
		.pacemaker = demo->sources.pacemaker,
		.corosync = demo->sources.corosync,
		.haproxy = demo->sources.haproxy,
		.haproxy_count = DEMO_NODES,
		.network = demo->sources.network,
		.network_count = DEMO_NODES,
		.services = demo->sources.pacemaker.inputs,
	};
}

const char *demo_scheduler_error(const struct demo *demo)
{
	return demo->has_scheduler ? NULL : demo->scheduler_error.text;
}

const struct pacemaker *demo_status(const struct demo *demo)
{
	return demo->status->data.pacemaker;
}

void demo_set_load(struct demo *demo, int load)
{
	for (size_t i = 0; i < DEMO_NODES; i++)
		balancer_set_usual(demo->hosts[i].balancer, load);
}

bool demo_is_acting(const struct demo *demo)
{
	return demo->working;
}

bool demo_is_busy(const struct demo *demo)
{
	return demo->working || demo->waiting || demo->step < demo->script.count;
}

static void run_script(struct demo *demo, struct demo_script script)
{
	demo->script = script;
	demo->step = 0;
	demo->due_ms = demo->now_ms + (int64_t)script.steps[0].after_s * 1000;
}

static void advance(struct demo *demo);

void demo_repair(struct demo *demo, enum story_kind kind, const char *node)
{
	size_t index = STORY_NONE;
	for (size_t i = 0; i < DEMO_NODES; i++) {
		if (same_text(demo->nodes[i].name, node))
			index = i;
	}
	if (story_repair(&demo->story, kind, index))
		demo->waiting = demo->health != DEMO_BROKEN;
}

/* A person's step is done, and what came of it is known. */
static void end_order(struct demo *demo, const char *why)
{
	demo->working = false;
	demo->order_stage = DEMO_STEP_OVER;
	/* The agents set their promotion scores again as the story has it. */
	const struct step_change *change = &demo->order->change;
	if (why[0] == '\0' && step_change_is(change, CHANGE_NODE_ATTRIBUTE, NULL, "standby") &&
	    !same_text(change->value, "on"))
		demo_repair(demo, STORY_STANDBY, change->entity);
	snprintf(demo->order_error.text, sizeof(demo->order_error.text), "%s", why);
	demo_hosts_update(demo);
	refresh_files(demo);
	announce(demo);
}

/* Something went wrong that cannot be: a full disk, a tool that crashed, somebody who removed the folder.
 * The cluster is set up anew, once in a row. */
static void mend(struct demo *demo, const struct error *why)
{
	struct error err = *why;
	char text[sizeof(err.text) + 40];
	demo->working = false;
	demo->waiting = false;
	demo->script = (struct demo_script){ 0 };
	demo->step = 0;
	log_warning("demo: %s", why->text);
	if (demo->fences)
		end_order(demo, why->text);
	demo->fences = false;
	if (demo->done != NULL) {
		demo_done_fn done = demo->done;
		demo->done = NULL;
		demo->health = DEMO_BROKEN;
		done(demo->done_user, why);
		return;
	}
	const bool again = demo->health != DEMO_HEALTHY;
	demo->health = DEMO_REPAIRING;
	demo->story.open_count = 0;
	if (!again && set_up(demo, &err)) {
		snprintf(text, sizeof(text), "the cluster was reset: %s", why->text);
		say(demo, SEVERITY_WARNING, text);
		run_script(demo, demo_script_start());
		advance(demo);
		return;
	}
	demo->health = DEMO_BROKEN;
	snprintf(text, sizeof(text), "the demo has stopped: %s", err.text);
	say(demo, SEVERITY_CRITICAL, text);
}

/* A step is over, and what came of it is known. */
static void complete(struct demo *demo)
{
	const struct demo_step *step = &demo->script.steps[demo->step];
	demo->working = false;
	demo->step++;
	if (demo->step < demo->script.count)
		demo->due_ms = demo->now_ms + (int64_t)step[1].after_s * 1000;
	demo_hosts_update(demo);
	refresh_files(demo);
	demo_say_step(demo, step);
	announce(demo);
	if (demo->step < demo->script.count)
		return;
	if (demo->fences) {
		/* The node that a person has fenced is off, and boots. */
		demo->fences = false;
		end_order(demo, "");
		demo->event.ends = true;
		run_script(demo, demo_script_of(&demo->event));
		demo->due_ms += BOOT_MS;
		return;
	}
	demo->health = DEMO_HEALTHY;
	if (demo->done != NULL) {
		demo_done_fn done = demo->done;
		demo->done = NULL;
		done(demo->done_user, NULL);
	}
}

/* Reads what came of a step, and goes on. */
static void status_read(void *user)
{
	struct demo *demo = user;
	struct error err;
	if (!demo_read(demo, &err)) {
		mend(demo, &err);
		return;
	}
	complete(demo);
	advance(demo);
}

static void demo_go_without_scheduler(struct demo *demo, const struct error *why)
{
	demo->has_scheduler = false;
	demo->scheduler_error = *why;
	timer_start(demo->io, &demo->step_timer, 0, status_read, demo);
}

/* The sandbox has carried out a step. */
static void step_ended(void *user, const struct sandbox_result *result)
{
	struct demo *demo = user;
	struct error err = result->error;
	const struct demo_step *step = &demo->script.steps[demo->step];
	if (result->ok && step->act == ACT_SETTLE && !result->settled) {
		result = NULL;
		error_set(&err, "the scheduler did not finish");
	}
	if (result != NULL && result->ok)
		status_read(demo);
	else if (demo->done != NULL)
		demo_go_without_scheduler(demo, &err);
	else
		mend(demo, &err);
}

/* Begins the next step. False where it goes on in the background. */
static bool run_step(struct demo *demo)
{
	struct error err = { "" };
	const struct demo_step *step = &demo->script.steps[demo->step];
	demo->working = true;
	/* The past of a new cluster is some days old; what happens now happens now. */
	if (demo->done == NULL && demo->health == DEMO_HEALTHY)
		demo->acted_ms = demo->now_ms;
	if (demo_act(demo, step, step_ended, &err))
		return false;
	if (err.text[0] == '\0') {
		timer_start(demo->io, &demo->step_timer, 0, status_read, demo);
		return false;
	}
	mend(demo, &err);
	return true;
}

static bool begin_event(struct demo *demo)
{
	struct arena *arena = arena_new();
	struct story_world world = demo_world(demo, arena);
	bool any = story_next(&demo->story, &world, &demo->event);
	arena_free(arena);
	demo->waiting = false;
	if (any)
		run_script(demo, demo_script_of(&demo->event));
	return any;
}

bool demo_incident(struct demo *demo, enum story_kind kind)
{
	struct arena *arena = arena_new();
	struct story_world world = demo_world(demo, arena);
	bool any = story_begin(&demo->story, &world, kind, &demo->event);
	arena_free(arena);
	if (any)
		run_script(demo, demo_script_of(&demo->event));
	return any;
}

void demo_incident_end(struct demo *demo)
{
	demo->event.ends = true;
	run_script(demo, demo_script_of(&demo->event));
}

static void carried(void *user, const struct error *err)
{
	struct demo *demo = user;
	struct error why = { "" };
	demo->carry = NULL;
	if (err != NULL)
		end_order(demo, err->text);
	else
		end_order(demo, demo_read(demo, &why) ? "" : why.text);
}

bool demo_can(const struct step *step, struct error *err)
{
	return step->simulate != SIMULATE_FENCE ||
	       error_set(err, "the demo cannot power the node back on; omit --off");
}

/* As the story loses one; but this one is back soon, whatever else happens. */
static bool fence(struct demo *demo, struct error *err)
{
	const struct step *order = demo->order;
	size_t node = 0;
	while (node < DEMO_NODES && strcmp(demo->nodes[node].name, order->simulate_node) != 0)
		node++;
	if (!demo_can(order, err))
		return false;
	if (node == DEMO_NODES || !demo->nodes[node].member)
		return error_set(err, "%s is already off", order->simulate_node);
	demo->event = (struct story_event){ .kind = STORY_NODE_LOST,
					    .node = node,
					    .service = STORY_NONE };
	story_forget_failures(&demo->story, node);
	run_script(demo, demo_script_of(&demo->event));
	demo->fences = true;
	return true;
}

/* Begins a person's step between two of the story's. */
static void begin_order(struct demo *demo)
{
	struct error err = { "" };
	demo->order_stage = DEMO_STEP_RUNNING;
	if (demo->order->kind == STEP_SOCKET) {
		demo_hosts_send(demo, demo->order, &err);
		end_order(demo, err.text);
		return;
	}
	if (demo->order->from_here) {
		bool known = demo_service_order(demo, demo->order);
		end_order(demo, known ? "" : "the demo has no such service");
		return;
	}
	if (!demo->has_scheduler) {
		end_order(demo, demo->scheduler_error.text);
		return;
	}
	if (plan_step_fences(demo->order)) {
		if (!fence(demo, &err))
			end_order(demo, err.text);
		return;
	}
	demo->working = true;
	demo->acted_ms = demo->now_ms;
	demo->pending.task = NULL;
	demo->carry = carry_start(demo->sandbox, demo->order, carried, demo, &err);
	if (demo->carry == NULL)
		end_order(demo, err.text);
}

bool demo_carry(struct demo *demo, const struct step *step, demo_done_fn done, void *user,
		struct error *err)
{
	if (demo->health == DEMO_BROKEN || demo->order != NULL)
		return error_set(err, "the demo cannot do that right now");
	demo->order = step;
	demo->order_stage = DEMO_STEP_WAITING;
	demo->ordered = done;
	demo->ordered_user = user;
	return true;
}

/* Tells the end of a person's step, outside of whatever brought it about. */
static void tell_order(struct demo *demo)
{
	demo_done_fn done = demo->ordered;
	const struct error err = demo->order_error;
	if (demo->order_stage != DEMO_STEP_OVER)
		return;
	demo->order = NULL;
	demo->order_stage = DEMO_STEP_NONE;
	done(demo->ordered_user, err.text[0] == '\0' ? NULL : &err);
}

/* Between two steps of the story; a fencing has steps of its own, and waits for the last of those. */
static bool is_order_due(const struct demo *demo)
{
	return demo->order_stage == DEMO_STEP_WAITING &&
	       (!plan_step_fences(demo->order) || demo->step >= demo->script.count);
}

static void advance(struct demo *demo)
{
	while (!demo->working && demo->health != DEMO_BROKEN) {
		if (is_order_due(demo)) {
			begin_order(demo);
			continue;
		}
		if (demo->step >= demo->script.count) {
			if (!demo->waiting || !begin_event(demo))
				return;
		}
		if (demo->now_ms < demo->due_ms && !demo->waiting)
			return;
		if (!run_step(demo))
			return;
	}
}

void demo_start(struct demo *demo, demo_done_fn done, void *user)
{
	struct error err;
	assert(!demo_is_busy(demo));
	run_script(demo, demo_script_start());
	demo->done = done;
	demo->done_user = user;
	demo->working = true;
	if (!demo_act(demo, &demo->script.steps[0], step_ended, &err))
		demo_go_without_scheduler(demo, &err);
}

void demo_tick(struct demo *demo, int64_t now_ms)
{
	if (now_ms > demo->now_ms)
		demo->now_ms = now_ms;
	int64_t seconds = (demo->now_ms - demo->ticked_ms) / 1000;
	demo->ticked_ms += seconds * 1000;
	for (size_t i = 0; i < DEMO_NODES; i++)
		balancer_run(demo->hosts[i].balancer, seconds > CATCH_UP_S ? CATCH_UP_S : seconds);
	if (seconds > 0)
		refresh_files(demo);
	advance(demo);
	tell_order(demo);
}

void demo_event(struct demo *demo, int64_t now_ms)
{
	if (now_ms > demo->now_ms)
		demo->now_ms = now_ms;
	demo->waiting = demo->health != DEMO_BROKEN;
	advance(demo);
}
