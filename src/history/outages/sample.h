/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The diagnosis of one moment: the state of each service, application, node and resource, with its
 * cause. A sample depends on nothing earlier, so the index can store its changes. Whatever takes
 * history is left to the availability record (availability_look.c). Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "history/outages/kinds.h"

struct arena;

enum sample_flag {
	SAMPLE_GONE = 1 << 0, /* it is no longer there */
	SAMPLE_OFFLINE = 1 << 1, /* a node that looks stopped, as it also does once it is fenced */
	/* Services. The first five are those of struct availability_outage. */
	SAMPLE_AT_MOST = 1 << 2,
	SAMPLE_OF_RESOURCE = 1 << 3,
	SAMPLE_UNLOGGED = 1 << 4,
	SAMPLE_OF_VIP = 1 << 5,
	SAMPLE_OF_START = 1 << 6,
	SAMPLE_IN_TRANSITION = 1 << 7, /* an operation prolongs its outage, if it is in one */
	SAMPLE_HAS_VIP = 1 << 8, /* its state is unknown, but a VIP is up */
	SAMPLE_STRAY_VIP = 1 << 9, /* see path_is_stray() */
	SAMPLE_DIRECT = 1 << 10, /* it has no HAProxy */
	SAMPLE_UNUSED = 1 << 11, /* a backend that is no service */
	SAMPLE_HALTED = 1 << 12, /* the host reports its HAProxy as stopped or suspended */
	SAMPLE_ONLY_LATE = 1 << 13, /* … as running, so the only evidence is a poll's timeout */
	SAMPLE_NO_QUORUM = 1 << 14, /* it is down, and Pacemaker is stopping everything */
	SAMPLE_ONLY_DIAGNOSED = 1 << 15, /* no other document shows its recorded state */
	/* Signs, which alone are no outage. A service that is down has those that its cause confirms. */
	SAMPLE_HOLDER_SILENT = 1 << 16, /* no reporting host has a VIP, and one has fallen silent */
	SAMPLE_VIP_MOVED = 1 << 17, /* a VIP is on another host than the status says */
	SAMPLE_PRIMARY_FAILING = 1 << 18, /* a server gets writes without passing its check */
	/* Parts of a replica. */
	SAMPLE_PART = 1 << 19, /* it has no state, and is listed only to show its removal */
	SAMPLE_CONTAINER = 1 << 20, /* an instance of the bundle in `resource` */
	SAMPLE_OUTDATED = 1 << 21, /* a backend is only in the last tables of failed HAProxys */
	SAMPLE_UNREACHED =
		1 << 22, /* its clients do not get as far as the counters of its backend */
	SAMPLE_TCP = 1 << 23, /* HAProxy sees its sessions, and not the requests in them */
};

#define SAMPLE_SIGN(index) ((unsigned)SAMPLE_HOLDER_SILENT << (index))

enum sample_fact_kind {
	/* Of a service; the text is a resource that it cannot work without. */
	SAMPLE_NEEDS,
	SAMPLE_NEEDS_UNIT, /* of systemd */
	SAMPLE_ONLY_VIP, /* in front of HAProxy */
	/* Of a resource that is down. */
	SAMPLE_FAILURE, /* the text is a cause; the last listed failure comes first */
	SAMPLE_BAN, /* the text is a node */
};

struct sample_fact {
	enum sample_fact_kind kind;
	const char *text;
	int64_t at_ms; /* of a failure, or CLOCK_UNKNOWN */
};

struct sample_entity {
	enum availability_kind kind;
	const char *name;
	enum availability_state
		state; /* AVAILABILITY_MOVED: a resource is down for no visible reason */
	unsigned flags; /* enum sample_flag */
	const char *cause; /* or NULL */
	/* Of a service that the recorder had as down; else NULL. */
	const char *problem; /* the code and subject of its root cause */
	const char *root_cause; /* the sentence of that */
	/* Its only node, or the one with which it was lost. Of a service: the host that has its VIP
	 * of keepalived. Or NULL. */
	const char *location;
	/* Runs an application. Of a service: is down, and has the rest of the cause. Or NULL. */
	const char *resource;
	const char
		*backend; /* that a service without HAProxy serves, as its group or VIP; or NULL */
	int64_t since_ms; /* when a node was fenced, or a service's HAProxy last responded */
	int64_t lasted_ms; /* how long a service's probe has been failing; else 0 */
	uint32_t haproxy; /* as in struct availability_outage */
	uint32_t tables; /* how many HAProxys list a backend, responding or not */
	const struct sample_fact *facts;
	size_t fact_count;
};

/* Whether Pacemaker is stopped on all nodes. */
enum cluster_stop {
	CLUSTER_STOP_NONE = 0, /* it may be running, if only on other nodes */
	CLUSTER_STOP_DAEMONS, /* it may have left resources running */
	CLUSTER_STOP_UNSEEN, /* nothing is running, and nothing shows a shutdown */
	CLUSTER_STOP_CLEAN, /* a shutdown has stopped all managed resources */
};

/* Any text may be NULL. */
struct sample_summary {
	const char *cluster;
	bool is_named; /* the name is from a source, and no default */
	bool has_status; /* Pacemaker's, so the sample has all nodes and resources */
	const char *unheard; /* why it has not, if it should */
	enum cluster_stop stop;
	bool is_starting; /* the queried node is, and has not seen the others yet */
	bool lists_resources; /* a node or resource that it lacks is certainly not configured */
	bool lacks_backends; /* an HAProxy has no readable table */
	bool lacks_quorum;
	const char *dc;
	bool stops_all; /* stop-all-resources */
	const char *changed; /* when the configuration last was, as Pacemaker writes it */
	const char *change; /* the same as a cause, if an operator made it */
	int64_t failed_ms; /* the newest failed operation; 0: none */
	const char *failure; /* the same as a cause */
	int64_t hung_ms; /* the latest time since which an HAProxy has been silent; 0: none is */
};

/* It borrows texts from its cluster. */
struct sample {
	struct sample_summary summary;
	struct vec entities; /* struct sample_entity */
	bool is_whole; /* else the entities that it lacks are as in the sample before */
	struct arena *arena;
};
