/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A small control plane, healthy, for tests of the rules: three nodes with two links, a virtual address and
 * HAProxy in a group, a fence device, galera as a promotable clone with its backend. A test spoils it,
 * judges it and looks for what is told. */

#pragma once

#include "diagnosis/rules/problems.h"
#include "support/builder.h"

struct plane {
	struct builder *b;
	struct pcmk_node *nodes[3];
	struct coro_node *members[3];
	struct pcmk_resource *group;
	struct pcmk_resource *vip;
	struct pcmk_resource *proxy;
	struct pcmk_resource *fence;
	struct pcmk_resource *clone;
	struct pcmk_resource *galera[3]; /* the first is promoted */
	struct hap_info *balancer; /* does not name its node */
	struct hap_row *servers[3];
	struct hap_row *backend;
	struct hap_row *frontend;
};

extern const char *const plane_names[3]; /* "node1" … */
extern const char *const plane_ids[3]; /* "1" … */

struct plane plane_new(void);

/* A server's state, and the words for it. */
void plane_server(struct hap_row *row, enum hap_state state, const char *status);

/* The resource runs nowhere. */
void plane_stop(struct pcmk_resource *r);

/* Node `i` is offline, no member, and its vote is gone. */
void plane_lose(struct plane *p, int i);

/* A judged cluster, with what belongs to it. */
struct judged {
	struct cluster *cluster;
	struct problems *problems;
};

/* Joins and judges what was built, and looks whether the list is well formed. */
struct judged judged_build(struct builder *b);
void judged_done(struct judged *judged);

/* The problem of a code and subject: its index, or PROBLEM_NO_CAUSE; itself, and the test fails where there
 * is none. */
size_t judged_index(const struct judged *judged, const char *code, const char *subject);
const struct problem *judged_find(const struct judged *judged, const char *code,
				  const char *subject);

/* Problems that nothing explains, of this severity or a graver one. */
size_t judged_count_top(const struct judged *judged, enum severity least);

/* What holds for every list: keys are unique, a cause comes before what it explains and is as grave, what
 * nothing explains comes by gravity. judged_build() asks for it. */
void assert_well_formed(const struct problems *problems);

void assert_no_problem(const struct judged *judged, const char *code);
void assert_cause(const struct judged *judged, const struct problem *p, const char *code,
		  const char *subject);
void assert_no_cause(const struct problem *p);
