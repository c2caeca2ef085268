/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A Pacemaker 2.1 cluster with a clone of HAProxy, and a clone and a VIP for each service. A VIP is
 * sticky, and colocated with HAProxy. */

#pragma once

#include "base/bytes.h"
#include "stories/story.h"

#define CRM_VIP            "ip-192.0.2.%d"
#define CRM_MONITOR_S      5
#define CRM_STOP_TIMEOUT_S 20
#define CRM_FENCINGS_MAX   16

/* A condemned node is online, but is to be fenced for a failed stop. */
enum crm_membership { CRM_ONLINE, CRM_UNCLEAN, CRM_CONDEMNED, CRM_OFFLINE };
enum crm_role { CRM_STARTED, CRM_FAILED, CRM_STOPPED, CRM_STARTING, CRM_STOPPING, CRM_UNSTOPPED };
enum crm_fault { CRM_HEALTHY, CRM_CRASHED, CRM_BROKEN };

struct crm_node {
	bool has_fault; /* the caller sets it before each tick */
	int lost_s; /* 0: it is running */
	int fenced_s; /* 0: never */
	int condemned_s; /* 0: no stop has failed there since its start */
	enum crm_membership membership;
	bool is_in_standby;
};

struct crm_fencing {
	int node, at_s;
	int condemned_s; /* when a stop failed there; 0: the node was lost */
};

/* A resource on one node. */
struct crm_instance {
	enum crm_fault fault; /* the caller sets it before each tick */
	enum crm_fault earlier_fault;
	enum crm_role role;
	bool works; /* which Pacemaker only learns from the next monitor */
	bool is_banned; /* by a failed start */
	bool is_stuck; /* a stop would time out; the caller sets it before each tick */
	bool is_preferred; /* by the constraint of a move */
	int changed_s;
	int failed_s; /* 0: it has no failure */
};

struct crm {
	const struct story *story;
	int now_s;
	struct crm_node nodes[STORY_NODES];
	struct crm_instance haproxy[STORY_BALANCERS];
	struct crm_instance vips[STORY_SERVICES_MAX][STORY_BALANCERS];
	struct crm_instance apps[STORY_SERVICES_MAX][STORY_NODES];
	bool is_disabled[STORY_SERVICES_MAX]; /* the clone's target role is Stopped */
	int epoch; /* the number of changes of the configuration */
	int edited_s; /* when the last one was */
	struct crm_fencing fencings[CRM_FENCINGS_MAX];
	int fencing_count;
};

void crm_start(struct crm *crm, const struct story *story);

/* Runs one second, and clears the faults that the caller has set. */
void crm_tick(struct crm *crm, int now_s);

/* Whether Pacemaker has nothing left to do. */
bool crm_is_idle(const struct crm *crm);

/* The node on which a service's clients reach HAProxy, or -1. */
int crm_find_entry(const struct crm *crm, int service);

/* Whether the status shows that there is none. */
bool crm_shows_no_entry(const struct crm *crm, int service);

/* Appends the output of crm_mon --inactive --output-as=xml --exclude=operations. */
void crm_print(const struct crm *crm, struct bytes *out);

/* Appends the configuration, from which holter learns what each service needs. */
void crm_print_cib(const struct crm *crm, struct bytes *out);
