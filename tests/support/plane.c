/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/plane.h"

#include <string.h>

#include "base/arena.h"
#include "base/map.h"
#include "diagnosis/wording/sentence.h"
#include "support/next_steps.h"
#include "support/test.h"

void assert_well_formed(const struct problems *problems)
{
	struct map keys = { 0 };
	struct arena *arena = arena_new();
	const struct problem *top = NULL; /* the last that nothing explains */
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		assert_non_null(p->subject);
		if (p->severity != SEVERITY_INFO && problem_with_steps(p)->steps.count == 0)
			fail_msg("%s:%s has no step", p->code, p->subject);
		assert_true(p->text != NULL && p->text[0] != '\0');
		assert_true(p->evidence != NULL && p->evidence[0] != '\0');
		/* The parts are put together when the problem is drawn, long after the judgement. */
		assert_string_equal(p->text, sentence_whole(&p->statement, arena));
		sentence_rest(p->effect == NULL ? &p->statement : p->effect, arena);
		const char *key = arena_printf(arena, "%s:%s", p->code, p->subject);
		if (!map_add(&keys, key, i))
			fail_msg("twice: %s", key);
		if (p->cause != PROBLEM_NO_CAUSE) {
			assert_true(p->cause < i);
			assert_true(problems->items[p->cause].severity >= p->severity);
			continue;
		}
		assert_true(top == NULL || top->severity >= p->severity);
		top = p;
	}
	map_done(&keys);
	arena_free(arena);
}

struct judged judged_build(struct builder *b)
{
	struct judged judged = { .cluster = builder_join(b, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_well_formed(judged.problems);
	assert_next_steps(judged.cluster, judged.problems);
	return judged;
}

void judged_done(struct judged *judged)
{
	problems_free(judged->problems);
	cluster_free(judged->cluster);
}

size_t judged_index(const struct judged *judged, const char *code, const char *subject)
{
	for (size_t i = 0; i < judged->problems->count; i++) {
		const struct problem *p = &judged->problems->items[i];
		if (strcmp(p->code, code) == 0 && strcmp(p->subject, subject) == 0)
			return i;
	}
	return PROBLEM_NO_CAUSE;
}

const struct problem *judged_find(const struct judged *judged, const char *code,
				  const char *subject)
{
	size_t i = judged_index(judged, code, subject);
	if (i == PROBLEM_NO_CAUSE) {
		for (size_t k = 0; k < judged->problems->count; k++)
			print_message("  %s:%s %s\n", judged->problems->items[k].code,
				      judged->problems->items[k].subject,
				      judged->problems->items[k].text);
		fail_msg("no problem %s:%s", code, subject);
	}
	return &judged->problems->items[i];
}

void assert_no_problem(const struct judged *judged, const char *code)
{
	for (size_t i = 0; i < judged->problems->count; i++) {
		if (strcmp(judged->problems->items[i].code, code) == 0)
			fail_msg("unexpected %s:%s %s", code, judged->problems->items[i].subject,
				 judged->problems->items[i].text);
	}
}

void assert_cause(const struct judged *judged, const struct problem *p, const char *code,
		  const char *subject)
{
	assert_true(p->cause != PROBLEM_NO_CAUSE);
	assert_string_equal(judged->problems->items[p->cause].code, code);
	assert_string_equal(judged->problems->items[p->cause].subject, subject);
}

void assert_no_cause(const struct problem *p)
{
	assert_true(p->cause == PROBLEM_NO_CAUSE);
}

size_t judged_count_top(const struct judged *judged, enum severity least)
{
	size_t count = 0;
	for (size_t i = 0; i < judged->problems->count; i++)
		count += judged->problems->items[i].cause == PROBLEM_NO_CAUSE &&
			 judged->problems->items[i].severity >= least;
	return count;
}

const char *const plane_names[3] = { "node1", "node2", "node3" };
static const char *const addresses[] = { "10.0.0.1", "10.0.0.2", "10.0.0.3" };
const char *const plane_ids[3] = { "1", "2", "3" };
static const char *const server_addresses[] = { "10.0.0.1:3306", "10.0.0.2:3306", "10.0.0.3:3306" };

struct plane plane_new(void)
{
	struct plane p = { .b = builder_new() };
	for (int i = 0; i < 3; i++) {
		p.nodes[i] = builder_node(p.b, plane_names[i], plane_ids[i], PCMK_NODE_MEMBER);
		p.members[i] = builder_corosync_node(p.b, i + 1, plane_names[i], addresses[i]);
		builder_link(p.b, p.members[i], 0, true);
		builder_link(p.b, p.members[i], 1, true);
	}
	p.group = builder_resource(p.b, NULL, PCMK_GROUP, "front", NULL);
	p.vip = builder_resource(p.b, p.group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	p.proxy = builder_resource(p.b, p.group, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy");
	p.fence = builder_resource(p.b, NULL, PCMK_PRIMITIVE, "ipmi", "stonith:fence_ipmilan");
	p.clone = builder_resource(p.b, NULL, PCMK_CLONE, "galera-clone", NULL);
	p.clone->promotable = TRI_TRUE;
	builder_run(p.b, p.vip, PCMK_ROLE_STARTED, "node1");
	builder_run(p.b, p.proxy, PCMK_ROLE_STARTED, "node1");
	builder_run(p.b, p.fence, PCMK_ROLE_STARTED, "node2");
	p.balancer = builder_haproxy(p.b, "ctl1");
	p.frontend = builder_row(p.b, HAP_FRONTEND, "galera", "FRONTEND", "OPEN");
	for (int i = 0; i < 3; i++) {
		p.galera[i] = builder_resource(p.b, p.clone, PCMK_PRIMITIVE, "galera",
					       "ocf:heartbeat:galera");
		builder_run(p.b, p.galera[i], i == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED,
			    plane_names[i]);
		builder_history(p.b, "galera", plane_names[i], -1, PCMK_INFINITY);
		p.servers[i] = builder_row(p.b, HAP_SERVER, "galera", plane_names[i], "UP");
		p.servers[i]->texts[HAP_ADDR] = server_addresses[i];
		p.servers[i]->numbers[HAP_LASTCHG] = 30;
	}
	p.backend = builder_row(p.b, HAP_BACKEND, "galera", "BACKEND", "UP");
	return p;
}

void plane_server(struct hap_row *row, enum hap_state state, const char *status)
{
	row->state = state;
	row->status = status;
}

void plane_stop(struct pcmk_resource *r)
{
	r->role = PCMK_ROLE_STOPPED;
	r->nodes_running_on = 0;
	r->node_count = 0;
	r->active = TRI_FALSE;
}

void plane_lose(struct plane *p, int i)
{
	p->nodes[i]->online = TRI_FALSE;
	p->members[i]->member = TRI_FALSE;
	builder_corosync(p->b)->total_votes--;
}
