/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The problems of a geo cluster, from the output of booth with two sites and an arbitrator. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "diagnosis/rules/problems.h"
#include "support/builder.h"
#include "support/fixture.h"
#include "support/recorded.h"
#include "support/test.h"

static void add_booth(struct snapshot *snapshot, const char *name, const char *time)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_TOOLS };
	char words[100];
	struct error err;
	snprintf(words, sizeof(words), "tools/booth-%s.txt", name);
	struct bytes text = fixture_read(words);
	struct section *section = collector_parse(collector_for(SECTION_TOOLS), &source, text.data,
						  text.len, NULL, &err);
	assert_non_null(section);
	snprintf(words, sizeof(words), "2026-12-26T%sZ", time);
	assert_true(clock_parse(words, NULL, &section->taken_wall_ms));
	snapshot_add_tools(snapshot, 1);
	snapshot->tools[0] = (struct snapshot_source){ .name = "this node",
						       .kind = "local",
						       .section_kind = SECTION_TOOLS,
						       .section = section,
						       .status = { .state = FETCH_OK } };
	bytes_done(&text);
}

/* `expected`: the gravest problem and its next step; "": none needs attention. */
static void assert_site(const char *name, const char *time, bool granted, const char *expected)
{
	struct builder *b = builder_members("node1", "node2", NULL);
	struct pcmk_resource *shop =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "shop", "ocf:pacemaker:Dummy");
	char text[300] = "";
	if (granted)
		builder_run(b, shop, PCMK_ROLE_STARTED, "node1");
	builder_ticket(b, "shop", granted ? "granted" : "revoked");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "ipmi", "stonith:fence_ipmilan"),
		    PCMK_ROLE_STARTED, "node2");
	builder_cib(
		b, "<resources><primitive id='shop' class='ocf' provider='pacemaker' type='Dummy'/>"
		   "<primitive id='ipmi' class='stonith' type='fence_ipmilan'/></resources>"
		   "<constraints><rsc_ticket id='t' ticket='shop' rsc='shop'/></constraints>");
	struct snapshot *snapshot = builder_snapshot(b);
	add_booth(snapshot, name, time);
	struct cluster *cluster = recorded_cluster(snapshot);
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	if (problems->verdict >= SEVERITY_WARNING)
		snprintf(text, sizeof(text), "%s %s: %s", problems->items[0].code,
			 problems->items[0].subject,
			 text_or(problem_command(&problems->items[0]), ""));
	assert_string_equal(text, expected);
	problems_free(problems);
	cluster_free(cluster);
}

static void both_sites_of_a_healthy_cluster_are_ok(UNUSED void **state)
{
	assert_site("active", "19:44:28", true, "");
	assert_site("passive", "19:44:28", false, "");
}

static void a_ticket_without_a_holder_is_granted_with_booth(UNUSED void **state)
{
	assert_site("none", "19:44:25", false, "ticket-not-granted shop: booth grant shop");
}

static void a_manual_ticket_may_be_held_at_a_site_that_is_cut_off(UNUSED void **state)
{
	assert_site("none-manual", "19:44:25", false, "ticket-not-granted shop: booth peers");
}

static void only_the_holder_can_miss_a_peer(UNUSED void **state)
{
	assert_site("arbitrator-lost", "19:45:01", true,
		    "booth-peer-lost 10.78.0.254: ssh 10.78.0.254 booth status");
	assert_site("arbitrator-lost-passive", "19:45:02", false, "");
	assert_site("took-over", "19:45:33", true,
		    "booth-peer-lost 10.78.0.10: ssh 10.78.0.10 booth status");
}

/* The holder is this site, so its CIB has lost the ticket. */
static void a_ticket_that_was_revoked_behind_booth_is_a_problem(UNUSED void **state)
{
	assert_site("active", "19:44:28", false, "ticket-not-granted shop: crm_mon -1 --tickets");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(both_sites_of_a_healthy_cluster_are_ok),
		cmocka_unit_test(a_ticket_without_a_holder_is_granted_with_booth),
		cmocka_unit_test(a_manual_ticket_may_be_held_at_a_site_that_is_cut_off),
		cmocka_unit_test(only_the_holder_can_miss_a_peer),
		cmocka_unit_test(a_ticket_that_was_revoked_behind_booth_is_a_problem),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
