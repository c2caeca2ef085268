/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "model/placeholder.h"
#include "support/built.h"
#include "support/test.h"

static struct built world(void)
{
	struct builder *b = builder_members("n1", "-f", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", NULL), PCMK_ROLE_STARTED,
		    "n1");
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "api", "n1", "UP");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	return built_new(b);
}

/* Checks the result of filling in a word for an entity; NULL: it fails with `refusal` in the
 * error. */
static void check(enum subject_kind kind, const char *key, const char *word, const char *wanted,
		  const char *refusal)
{
	struct built built = world();
	struct arena *arena = arena_new();
	struct subject subject;
	struct error err = { "" };
	assert_true(subject_set(&subject, kind, key));
	const struct placeholder_values values = placeholder_values(built.cluster, &subject, arena);
	const char *filled = placeholder_fill(word, &values, arena, &err);
	if (wanted != NULL) {
		assert_non_null(filled);
		assert_string_equal(filled, wanted);
	} else {
		assert_null(filled);
		assert_non_null(strstr(err.text, refusal));
	}
	arena_free(arena);
	built_done(&built);
}

static void an_entity_has_its_values(UNUSED void **state)
{
	check(SUBJECT_NODE, "n1", "root@{node}", "root@n1", NULL);
	check(SUBJECT_NODE, "a b; c", "{node}", "a b; c", NULL);
	check(SUBJECT_RESOURCE, "vip", "--on={node}:{resource}", "--on=n1:vip", NULL);
	check(SUBJECT_PROXY, "server lb api/n1", "{instance} {proxy}/{server} {node}",
	      "lb api/n1 n1", NULL);
	check(SUBJECT_SERVICE, "lb api", "{instance}/{proxy}", "lb/api", NULL);
	check(SUBJECT_NODE, "n1", "plain", "plain", NULL);
}

static void missing_and_unsafe_values_are_refused(UNUSED void **state)
{
	check(SUBJECT_NODE, "n1", "{resource}", NULL, "has no resource");
	check(SUBJECT_RESOURCE, "gone", "{resource}", NULL, "has no resource");
	check(SUBJECT_NODE, "-f", "{node}", NULL, "begins with a dash");
	check(SUBJECT_NODE, "-f", "--node={node}", "--node=-f", NULL);
}

static void words_are_checked(UNUSED void **state)
{
	struct error err;
	assert_true(placeholder_check("a{node}b{cluster}", &err));
	assert_false(placeholder_check("{nodes}", &err));
	assert_non_null(strstr(err.text, "unknown placeholder {nodes}"));
	assert_false(placeholder_check("{node", &err));
	assert_false(placeholder_check("{}", &err));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_entity_has_its_values),
		cmocka_unit_test(missing_and_unsafe_values_are_refused),
		cmocka_unit_test(words_are_checked),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
