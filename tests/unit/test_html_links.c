/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* On the web page a word is a link only where it names the entity. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "diagnosis/rules/problems.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/report_text.h"
#include "support/test.h"

static void a_state_is_no_link_to_a_node_of_that_name(UNUSED void **state)
{
	struct builder *b = builder_members("standby", NULL);
	builder_node(b, "alpha", "2", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	struct built built = built_new(b);
	struct problems *problems = problems_judge(built.cluster, NULL, BUILDER_NOW_MS, NULL);
	built.wc.problems = problems;
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	char *page = report_text(&world, "html");
	assert_non_null(strstr(page, "<a href=\"#node-alpha\">alpha</a> is in standby"));
	assert_null(strstr(page, "in <a href=\"#node-standby\">"));
	assert_null(strstr(page, "\"STATE\"><a href=\"#node-standby\">"));
	free(page);
	problems_free(problems);
	built_done(&built);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_state_is_no_link_to_a_node_of_that_name),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
