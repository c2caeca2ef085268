/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How to undo a change of a parameter after which a resource fails. */

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/vec.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/problems.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "model/remedy.h"
#include "support/builder.h"
#include "support/test.h"

#define NOW    BUILDER_NOW_MS
#define MINUTE ((int64_t)60000)

/* A cluster with an address on this network card; NULL: not set. The address fails to start if there is no such card. */
static struct cluster *address_on(const char *nic, int64_t failed_ms)
{
	char cib[400];
	struct builder *b = builder_members("node1", "node2", NULL);
	struct pcmk_resource *vip =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	snprintf(cib, sizeof(cib),
		 "<resources><primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		 "<instance_attributes id='a'><nvpair id='i' name='ip' value='192.0.2.7'/>"
		 "%s%s%s</instance_attributes></primitive></resources>",
		 nic == NULL ? "" : "<nvpair id='n' name='nic' value='", nic == NULL ? "" : nic,
		 nic == NULL ? "" : "'/>");
	builder_cib(b, cib);
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	if (failed_ms < 0) {
		builder_run(b, vip, PCMK_ROLE_STARTED, "node1");
		return builder_join(b, NULL, 0);
	}
	vip->role = PCMK_ROLE_STOPPED;
	struct pcmk_failure *failure = builder_failure(b, "vip", "start", "node1", 9, 1);
	failure->exit_reason = "No nic found or specified";
	failure->last_change.ms = failed_ms;
	return builder_join(b, NULL, 0);
}

/* `command` NULL: no change is blamed. */
static void expect_step(struct history *h, const char *nic, int64_t failed_ms, const char *command)
{
	struct cluster *cluster = address_on(nic, failed_ms);
	struct problems *problems = problems_judge(cluster, h, NOW + 20 * MINUTE, NULL);
	const struct problem *found = NULL;
	for (size_t i = 0; found == NULL && i < problems->count; i++) {
		if (strcmp(problems->items[i].code, "resource-stopped") == 0)
			found = &problems->items[i];
	}
	assert(found != NULL);
	assert_true((found->change == NULL) == (command == NULL));
	if (command != NULL)
		assert_string_equal(found->steps.items[0].command, command);
	problems_free(problems);
	cluster_free(cluster);
}

/* Notes a change of the network card. `failed_ms`: when the address had failed with the value before; -1: it ran. */
static void change_of(struct history *h, const char *before, int64_t failed_ms, const char *after,
		      int64_t now_ms)
{
	struct cluster *was = address_on(before, failed_ms);
	struct cluster *is = address_on(after, -1);
	old_values_compare(&h->old_values, was, is, now_ms);
	cluster_free(was);
	cluster_free(is);
}

static void change(struct history *h, const char *before, const char *after, int64_t now_ms)
{
	change_of(h, before, -1, after, now_ms);
}

static void the_step_is_the_change_back(void **state)
{
	struct history *h = history_new();
	expect_step(h, "eth7", NOW, NULL);
	change(h, "eth0", "eth7", NOW);
	expect_step(h, "eth7", NOW + 1000, "holter do set-parameter vip nic eth0");
	/* A second try with another value: the undo still restores the value that worked. */
	change(h, "eth7", "eth8", NOW + MINUTE);
	expect_step(h, "eth8", NOW + 2 * MINUTE, "holter do set-parameter vip nic eth0");
	/* The change does not explain an earlier failure. */
	expect_step(h, "eth8", NOW - 60 * MINUTE, NULL);
	change(h, "eth8", "eth0", NOW + 3 * MINUTE);
	expect_step(h, "eth0", NOW + 4 * MINUTE, NULL);
	history_free(h);
}

static void an_added_parameter_is_deleted_and_a_deleted_one_set(void **state)
{
	struct history *h = history_new();
	change(h, NULL, "eth7", NOW);
	expect_step(h, "eth7", NOW + 1000, "holter do delete-parameter vip nic");
	history_free(h);
	h = history_new();
	change(h, "eth0", NULL, NOW);
	expect_step(h, NULL, NOW + 1000, "holter do set-parameter vip nic eth0");
	history_free(h);
}

static void a_value_that_never_worked_is_not_offered(void **state)
{
	struct history *h = history_new();
	change_of(h, "eth7", NOW - 1000, "eth8", NOW);
	expect_step(h, "eth8", NOW + 1000, NULL);
	history_free(h);
	/* Another value was set between the one that worked and the present one. */
	h = history_new();
	change(h, "eth0", "eth7", NOW);
	change_of(h, "eth7", NOW + 1000, "eth8", NOW + 60 * MINUTE);
	expect_step(h, "eth8", NOW + 61 * MINUTE, "holter do set-parameter vip nic eth0");
	history_free(h);
}

/* The reason of the failure names the network card, but the address was changed. */
static void another_parameter_was_changed_shortly_before(void **state)
{
	struct history *h = history_new();
	old_values_note(&h->old_values,
			&(struct old_value){ OLD_VALUE_PARAMETER, "vip", .name = "ip",
					     .was = "192.0.2.6", .is = "192.0.2.7", .at_ms = NOW });
	expect_step(h, "eth0", NOW + MINUTE, "holter do set-parameter vip ip 192.0.2.6");
	expect_step(h, "eth0", NOW + 60 * MINUTE, NULL);
	history_free(h);
}

static void recall(struct history *h, const char *was, const char *is, int64_t at_ms)
{
	const struct event_list past = { 0 };
	struct old_value change = { OLD_VALUE_PARAMETER, "vip",    .name = "nic",
				    .was = was,          .is = is, .at_ms = at_ms };
	const struct vec settings = { .items = &change, .count = 1 };
	recalled_old_values(&h->old_values, &past, &settings);
}

static void expect_recalled(const char *was, const char *is, const char *command)
{
	struct history *h = history_new();
	recall(h, was, is, NOW);
	expect_step(h, is, NOW + 1000, command);
	history_free(h);
}

static void earlier_events_include_changes_of_parameters(void **state)
{
	expect_recalled("eth0", "eth7", "holter do set-parameter vip nic eth0");
	expect_recalled(NULL, "eth7", "holter do delete-parameter vip nic");
	expect_recalled("eth0", NULL, "holter do set-parameter vip nic eth0");
	/* An earlier change from the logs does not replace a later one that was seen live. */
	struct history *h = history_new();
	change(h, "eth0", "eth7", NOW + MINUTE);
	recall(h, "eth7", "eth0", NOW);
	expect_step(h, "eth7", NOW + 2 * MINUTE, "holter do set-parameter vip nic eth0");
	history_free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_step_is_the_change_back),
		cmocka_unit_test(an_added_parameter_is_deleted_and_a_deleted_one_set),
		cmocka_unit_test(a_value_that_never_worked_is_not_offered),
		cmocka_unit_test(another_parameter_was_changed_shortly_before),
		cmocka_unit_test(earlier_events_include_changes_of_parameters),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
