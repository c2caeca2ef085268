/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where a resource can run, as its page says it: what speaks against a node is not passed over. */

#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "collectors/collector.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/pieces.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "ui/surface.h"
#include "views/list.h"
#include "views/view.h"

/* Each node has 1000 of memory, each resource takes 700. */
static const char cib[] =
	"<crm_config><cluster_property_set id='o'><nvpair id='p' name='placement-strategy' "
	"value='utilization'/></cluster_property_set></crm_config><nodes>"
	"<node id='1' uname='node1'><utilization id='u1'><nvpair id='n1' name='memory' "
	"value='1000'/></utilization></node>"
	"<node id='2' uname='node2'><utilization id='u2'><nvpair id='n2' name='memory' "
	"value='1000'/></utilization></node>"
	"<node id='3' uname='node3'><utilization id='u3'><nvpair id='n3' name='memory' "
	"value='1000'/></utilization></node></nodes><resources>"
	"<primitive id='other' class='ocf' type='Dummy'><utilization id='u4'><nvpair id='n4' "
	"name='memory' value='700'/></utilization></primitive>"
	"<primitive id='big' class='ocf' type='Dummy'><utilization id='u5'><nvpair id='n5' "
	"name='memory' value='700'/></utilization></primitive></resources>";

static const char scores[] = "<pacemaker-result api-version='2.25'><allocations>"
			     "<node_weight function='f' node='node1' score='0' id='big'/>"
			     "<node_weight function='f' node='node2' score='-INFINITY' id='big'/>"
			     "<node_weight function='f' node='node3' score='0' id='big'/>"
			     "</allocations><status code='0' message='OK'/></pacemaker-result>";

/* What a tool has answered just now. */
static struct section *parse(enum section_kind kind, const char *subject, const char *text)
{
	struct error err;
	const struct outcome good = { .transport = TRANSPORT_OK };
	const struct source source = { .kind = SOURCE_LOCAL, .subject = subject };
	struct section *section =
		pieces_parse(collector_for(kind), &source, text, strlen(text), 4096, &good, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	return section;
}

/* The page of a resource as it is drawn. */
static void page_of(const struct world_cluster *wc, const char *resource, struct bytes *out)
{
	struct surface surface;
	struct subject subject;
	const struct world world = { .clusters = wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	void *state = calloc(1, details_view.state_size);
	assert_non_null(state);
	assert_true(subject_set(&subject, SUBJECT_RESOURCE, resource));
	details_view.open(state, &subject);
	surface_init(&surface, 120, 60, false);
	details_view.draw(&world, state, &surface, surface_rect(&surface));
	surface_dump(&surface, out);
	surface_done(&surface);
	details_view.done(state);
	free(state);
}

static void expect(const struct bytes *page, const char *line)
{
	if (strstr(page->data, line) == NULL)
		fail_msg("\"%s\" is not in\n%s", line, page->data);
}

static void what_speaks_against_a_node_is_told(void **state)
{
	struct bytes page = { 0 };
	struct builder *b = builder_members("node1", "node2", "node3", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "other", "ocf:pacemaker:Dummy"),
		    PCMK_ROLE_STARTED, "node1");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "big", "ocf:pacemaker:Dummy");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "ipmi", "stonith:fence_ipmilan");
	builder_cib(b, cib);
	struct built built = built_new(b);
	struct section *section = parse(SECTION_SCORES, "", scores);
	const struct asked asked = { .kind = SECTION_SCORES,
				     .subject = "",
				     .section = section,
				     .status = { .state = FETCH_OK,
						 .confirmed_ms = BUILDER_NOW_MS } };
	built.wc.asked = &asked;
	built.wc.asked_count = 1;
	page_of(&built.wc, "big", &page);
	expect(&page, "node1           ▲ has insufficient memory (700 needed, 300 free)");
	expect(&page, "node2           ▲ ruled out by the scheduler (score -INFINITY)");
	expect(&page, "node3           ● eligible");
	section_unref(section);
	bytes_done(&page);
	built_done(&built);
}

/* By its own name, by a tag, and by a pattern, which Pacemaker has found to fit. */
static void constraints_are_told_however_they_name_a_resource(void **state)
{
	struct bytes page = { 0 };
	struct builder *b = builder_members("node1", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "big1", "ocf:pacemaker:Dummy");
	builder_cib(b, "<resources><primitive id='big1' class='ocf' type='Dummy'/></resources>"
		       "<tags><tag id='large'><obj_ref id='big1'/></tag></tags><constraints>"
		       "<rsc_location id='by-tag' rsc='large' node='node1' score='1'/>"
		       "<rsc_location id='by-pattern' rsc-pattern='^big' node='node1' score='2'/>"
		       "<rsc_location id='other' rsc-pattern='^small' node='node1' score='3'/>"
		       "</constraints>");
	struct built built = built_new(b);
	struct section *section =
		parse(SECTION_CONSTRAINTS, "big1",
		      "<pacemaker-result api-version='2.25'><constraints>"
		      "<rsc_location node='node1' rsc='big1' id='by-pattern' score='2'/>"
		      "</constraints><status code='0' message='OK'/></pacemaker-result>");
	const struct asked asked = {
		.kind = SECTION_CONSTRAINTS,
		.subject = "big1",
		.section = section,
		.status = { .state = FETCH_OK, .confirmed_ms = BUILDER_NOW_MS },
	};
	built.wc.asked = &asked;
	built.wc.asked_count = 1;
	page_of(&built.wc, "big1", &page);
	expect(&page, "large on node1, score 1  (by-tag)");
	expect(&page, "^big on node1, score 2  (by-pattern)");
	assert_null(strstr(page.data, "(other)"));
	section_unref(section);
	bytes_done(&page);
	built_done(&built);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_speaks_against_a_node_is_told),
		cmocka_unit_test(constraints_are_told_however_they_name_a_resource),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
