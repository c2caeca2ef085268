/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A Pacemaker 2.1 cluster with a clone of HAProxy, and a clone and a VIP for each service. A VIP is
 * sticky, and colocated with HAProxy. */

#pragma once

#include "base/bytes.h"
#include "stories/story.h"

enum crm_membership { CRM_ONLINE, CRM_UNCLEAN, CRM_OFFLINE };
enum crm_role { CRM_STARTED, CRM_FAILED, CRM_STOPPED, CRM_STARTING };
enum crm_fault { CRM_HEALTHY, CRM_CRASHED, CRM_BROKEN };

struct crm_node {
	bool has_fault; /* the caller sets it before each tick */
	int lost_s; /* 0: it is running */
	int fenced_s; /* 0: never */
	enum crm_membership membership;
};

/* A resource on one node. */
struct crm_instance {
	enum crm_fault fault; /* the caller sets it before each tick */
	enum crm_fault earlier_fault;
	enum crm_role role;
	bool works; /* which Pacemaker only learns from the next monitor */
	bool is_banned; /* by a failed start */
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
};

void crm_start(struct crm *crm, const struct story *story);

/* Runs one second, and clears the faults that the caller has set. */
void crm_tick(struct crm *crm, int now_s);

/* The node on which a service's clients reach HAProxy, or -1. */
int crm_find_entry(const struct crm *crm, int service);

/* Whether the status shows that there is none. */
bool crm_shows_no_entry(const struct crm *crm, int service);

/* Appends the output of crm_mon --inactive --output-as=xml --exclude=operations. */
void crm_print(const struct crm *crm, struct bytes *out);

/* Appends the configuration, from which holter learns what each service needs. */
void crm_print_cib(const struct crm *crm, struct bytes *out);
