/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of the demo, which demo.c owns, and what the files beside it do with that. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/sandbox/sandbox.h"
#include "base/io/timer.h"
#include "cli/demo/balancer.h"
#include "cli/demo/membership.h"
#include "cli/demo/options.h"
#include "cli/demo/sources.h"
#include "cli/demo/story.h"
#include "collectors/collector.h"

#define DEMO_UNIT "tripleo_%s.service" /* of a backend */

struct folder;

#define DEMO_SERVICES_MAX 32

struct arena;
struct carry;
struct demo;
struct pcmk_resource;
struct step;
struct section;
struct xml_edit;

/* What a step of an event does. */
enum demo_act {
	ACT_SETTLE = 0, /* the scheduler reacts */
	ACT_FAIL, /* the operation of the event fails */
	ACT_CLEAN_UP, /* the failure is taken out of the history */
	ACT_LOSE_NODE,
	ACT_RAISE_NODE,
	ACT_READY_NODE, /* its agents set their promotion scores, and Galera begins to join */
	ACT_STANDBY,
	ACT_UNSTANDBY,
	ACT_BAN,
	ACT_CLEAR,
	ACT_SERVER_FAIL,
	ACT_SERVER_REPAIR,
	ACT_READ_ONLY,
	ACT_WRITABLE,
	ACT_LINK_CUT,
	ACT_LINK_REPAIR,
};

struct demo_step {
	int after_s; /* the step before */
	enum demo_act act;
	enum severity severity;
	const char *subject; /* of the words; NULL where the step is done without any */
	const char *text; /* {node}, {resource}, {service} stand for those of the event */
};

struct demo_script {
	const struct demo_step *steps;
	size_t count;
};

/* What runs on a controller beside Pacemaker and corosync. */
struct demo_host {
	struct balancer *balancer;
	char silence[32]; /* why its HAProxy cannot be read; "": it is running */
};

/* The operation that Pacemaker is waiting for between two steps. */
struct demo_pending {
	const char *task; /* NULL: none */
	const char *resource;
	char node[STORY_NAME_SIZE]; /* whose history has it */
};

/* How far a person's step has come. */
enum demo_step_stage {
	DEMO_STEP_NONE = 0,
	DEMO_STEP_WAITING,
	DEMO_STEP_RUNNING,
	DEMO_STEP_OVER, /* the next tick reports its end */
};

enum demo_health {
	DEMO_HEALTHY = 0,
	DEMO_REPAIRING, /* it was set up anew after an error, and has not settled yet */
	DEMO_BROKEN, /* it could not be repaired, so nothing happens any more */
};

struct demo {
	struct io *io;
	struct demo_options options;
	struct sandbox *sandbox;
	bool has_scheduler;
	struct error scheduler_error; /* why not */
	struct demo_host hosts[DEMO_NODES];
	struct story story;
	struct random random; /* of durations, apart from the story */
	struct membership_node nodes[DEMO_NODES];
	int64_t lost_ms[DEMO_NODES]; /* when it last left the cluster */
	bool standby[DEMO_NODES];
	bool server_failed[DEMO_SERVICES_MAX][DEMO_NODES];
	bool read_only; /* galera, on all nodes: clustercheck returns 503 */
	int64_t service_since_ms[DEMO_SERVICES_MAX]
				[DEMO_NODES]; /* its container was started then */
	uint64_t ring_seq;
	struct arena *arena; /* of the sources */
	struct demo_sources sources;

	int64_t now_ms; /* as the caller said last */
	int64_t ticked_ms; /* up to here the balancer has run */
	int64_t acted_ms; /* the time that new operations of the CIB get */

	struct timer step_timer; /* ends a step that needs no tool */
	struct section *status; /* of the sandbox's CIB */

	/* The event under way. */
	struct demo_script script;
	size_t step; /* the next one, script.count: none */
	struct story_event event;
	struct demo_pending pending;
	int64_t due_ms; /* when the next step may begin */
	bool working; /* a step is under way */
	bool waiting; /* another event is due: what is under way ends without delays */

	/* A person's step: from demo_carry() until its end has been told. */
	const struct step *order; /* NULL: none */
	struct carry *carry; /* it is under way on the CIB */
	demo_done_fn ordered;
	void *ordered_user;
	enum demo_step_stage order_stage;
	bool fences; /* it fences a node: the event under way is its, up to the end of the script */
	struct error order_error; /* "" where it is done */

	demo_done_fn done; /* of demo_start(), until the cluster is up */
	void *done_user;
	enum demo_health health;
	unsigned reports_due; /* in this many writes of the other files */
	bool write_failed; /* which was said */
};

/* demo_read.c: updates demo->status, and the copy of the CIB that the collectors read. The
 * sandbox's own changes with each run of the scheduler, ahead of the controllers' reports. */
#define DEMO_CIB "published.xml"
bool demo_read(struct demo *demo, struct error *err);

/* What the story may choose from; the arrays are in `arena`. */
struct story_world demo_world(const struct demo *demo, struct arena *arena);

/* demo_edit.c: changes the CIB as agents, daemons and operators would. `node` is the index of a controller. */
void demo_edit_begin(const struct demo *demo, struct xml_edit *cib);
void demo_edit_adapt(void *user, struct xml_edit *cib);
void demo_edit_ready(const struct demo *demo, struct xml_edit *cib, size_t node, bool ready);
void demo_edit_standby(const struct demo *demo, struct xml_edit *cib, size_t node, bool standby);
void demo_edit_ban(const struct demo *demo, struct xml_edit *cib, size_t node, const char *resource,
		   bool ban);
void demo_edit_clean_up(struct xml_edit *cib, const char *node, const char *resource);

/* Records demo->pending in the text of a CIB. The sandbox's own CIB must not have it, because
 * crm_simulate never completes a pending operation. */
bool demo_edit_add_pending(const struct demo *demo, struct bytes *text, struct error *err);

/* demo_hosts.c: makes each HAProxy agree with the members, the resources and the story. */
void demo_hosts_update(struct demo *demo);

/* The workload of the replica with this name on a controller, or NULL. */
const struct pcmk_resource *demo_hosts_find(const struct demo *demo, size_t node, const char *name);

/* Writes what each controller reports: HAProxy's statistics, its network document and its services.
 * A file is named by one of these prefixes and the node. */
#define DEMO_HAPROXY  "haproxy-"
#define DEMO_NETWORK  "network-"
#define DEMO_SERVICES "services-"
bool demo_hosts_write_statistics(const struct demo *demo, struct error *err);
bool demo_hosts_write_reports(const struct demo *demo, struct error *err);

/* Sends the line of a step to its HAProxy. */
bool demo_hosts_send(struct demo *demo, const struct step *step, struct error *err);

/* demo_read.c: appends what holter-service-ask would report on a controller. */
void demo_services_write(const struct demo *demo, size_t node, struct bytes *out);

/* The controller of a leaf of the status, also inside a bundle; DEMO_NODES if it is not running. */
size_t demo_read_host(const struct demo *demo, size_t resource);

/* Restarts the service of which a person's step is, and so ends its failure. False where it is none of the demo's. */
bool demo_service_order(struct demo *demo, const struct step *step);

/* The exit status of the agent of this resource where it fails in the demo. */
int demo_failure_rc(const char *resource);

/* demo_script.c: the steps of an event, and those that start the cluster. */
struct demo_script demo_script_of(const struct story_event *event);
struct demo_script demo_script_start(void);

/* Carries out what a step does to the CIB, the members and the servers, but for the scheduler's part. True
 * where the sandbox works on it now and calls `ended` with the demo, false where it is done (`err` empty) or failed. */
bool demo_act(struct demo *demo, const struct demo_step *step, sandbox_done_fn ended,
	      struct error *err);

/* Tells the caller what the step did. */
void demo_say_step(const struct demo *demo, const struct demo_step *step);

/* Writes the demo cluster's history: a scheduler input, as Pacemaker saves them, from which previews learn how long
 * operations take. */

/* Writes one start, stop, promotion and demotion of each resource of `cib`. */
bool days_before_write(const struct folder *dir, const struct xml_edit *cib, struct random random,
		       int64_t at_ms, struct error *err);

/* How long an operation of this name takes in the demo, in milliseconds. */
int64_t days_before_duration(struct random *random, const char *operation);
