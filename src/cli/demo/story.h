/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What happens in the demo, one event after the other: random by a seed, and believable. Incidents begin,
 * and a few events later they end; never are two nodes away at once, for that would cost the quorum. Pure:
 * the same seed and worlds give the same story. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "cli/demo/random.h"

#define STORY_OPEN_MAX 2 /* incidents at once */
#define STORY_NONE     ((size_t)-1)

enum story_kind {
	STORY_MONITOR = 0, /* a monitor fails and the resource is recovered; ends with a clean-up */
	STORY_PROMOTED, /* the same for a promoted galera: what HAProxy sends its sessions to */
	STORY_NODE_LOST, /* a node vanishes and is fenced; ends with its return */
	STORY_SERVER, /* a server behind HAProxy answers 503; ends with its recovery */
	STORY_STANDBY, /* a node is put in standby; ends with its return */
	STORY_BAN, /* a resource is banned from its node and the ban left over; ends with its removal */
	STORY_LINK, /* a corosync link to a node is cut; ends with its repair */
	STORY_DATABASE, /* galera becomes read-only on all nodes, and the APIs fail; ends when it is writable */
	STORY_KIND_COUNT
};

/* An instance of a resource that runs and is well, with what may fail in it. */
struct story_instance {
	const char *resource; /* id */
	const char *operation; /* its recurring monitor: "galera_monitor_10000" */
	const char *guest; /* its guest node in a bundle, or NULL */
	size_t node;
	bool promoted_galera;
	bool single; /* a resource of its own, neither in a bundle nor a fencing device */
};

struct story_world {
	const bool *available; /* node_count: a member and not in standby */
	size_t node_count;
	const struct story_instance *instances;
	size_t instance_count;
	const bool *http_services; /* service_count: can answer 503 */
	size_t service_count;
	bool lacks_scheduler; /* so nothing happens that Pacemaker would react to */
};

#define STORY_NAME_SIZE 80

struct story_event {
	enum story_kind kind;
	bool ends; /* false: an incident begins */
	size_t node;
	size_t service; /* SERVER; otherwise STORY_NONE */
	char resource[STORY_NAME_SIZE]; /* MONITOR, PROMOTED, BAN; otherwise "" */
	char operation[STORY_NAME_SIZE]; /* MONITOR, PROMOTED */
	char guest[STORY_NAME_SIZE]; /* the guest node of `resource`, or "" */
};

struct story {
	struct random random;
	struct {
		struct story_event event;
		int64_t left; /* events until it ends */
		bool is_repaired; /* by the user: its end is the next event */
	} open[STORY_OPEN_MAX];
	size_t open_count;
	size_t begun; /* incidents so far */
	enum story_kind last; /* kind that began last: the next one is another */
};

void story_init(struct story *story, uint64_t seed);

/* An incident of this kind begins now, whatever else the story has. It ends when the caller says so. False where it can happen to nobody. */
bool story_begin(struct story *story, const struct story_world *world, enum story_kind kind,
		 struct story_event *event);

/* The next event. False where nothing can happen in this world: no instance runs, say. */
bool story_next(struct story *story, const struct story_world *world, struct story_event *event);

/* Makes the end of an open incident the next event. `node` STORY_NONE: on any. False if there is no such incident. */
bool story_repair(struct story *story, enum story_kind kind, size_t node);

/* A node that is fenced forgets what failed on it, so there is nothing left to clean up. */
void story_forget_failures(struct story *story, size_t node);
