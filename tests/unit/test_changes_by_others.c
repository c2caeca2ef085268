/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Who else has changed the cluster since a view was opened. */

#include <string.h>

#include "console/changes_by_others.h"
#include "model/cib.h"
#include "model/cluster.h"
#include "support/test.h"

#define TEXT "The cluster was changed since you opened this view"

static struct cib cib_of(int64_t epoch, const char *user)
{
	return (struct cib){
		.epoch = epoch,
		.update_user = user,
		.update_client = "cibadmin",
		.update_origin = "ctl\x1b",
		.last_written = { .text = "Mon Nov 16 09:12:44 2026" },
	};
}

static const char *look(struct change_by_others *others, const struct cib *cib, bool own)
{
	static char text[1024];
	const struct cluster cluster = { .cib = cib };
	change_by_others_check(others, &cluster, own);
	return change_by_others_text(others, text, sizeof(text));
}

static void a_change_by_others_is_told_with_its_author(void **state)
{
	struct change_by_others others = { 0 };
	struct cib cib = cib_of(7, "ann");
	assert_string_equal(look(&others, &cib, false), "");
	/* The status is no configuration. */
	cib.num_updates = 12;
	assert_string_equal(look(&others, &cib, false), "");
	cib = cib_of(8, "bob");
	const char *told = TEXT ": bob (cibadmin on ctl\xef\xbf\xbd), Mon Nov 16 09:12:44 2026";
	assert_string_equal(look(&others, &cib, false), told);
	assert_string_equal(look(&others, &cib, false), told);
}

static void of_several_changes_only_the_last_has_an_author(void **state)
{
	struct change_by_others others = { 0 };
	struct cib cib = cib_of(7, "ann");
	look(&others, &cib, false);
	cib = cib_of(10, "bob");
	assert_non_null(strstr(look(&others, &cib, false), "this view, most recently: bob ("));

	/* Also where they are seen one by one, or the epoch began anew. */
	const struct cluster cluster = { .cib = &cib };
	change_by_others_open(&others, &cluster);
	cib = cib_of(11, "ann");
	assert_non_null(strstr(look(&others, &cib, false), "this view: ann ("));
	cib = cib_of(12, "eve");
	assert_non_null(strstr(look(&others, &cib, false), "this view, most recently: eve ("));
	change_by_others_open(&others, &cluster);
	cib = cib_of(13, "ann");
	cib.admin_epoch = 1;
	assert_non_null(strstr(look(&others, &cib, false), "this view, most recently: ann ("));
}

static void what_pacemaker_writes_down_is_nobodys_change(void **state)
{
	struct change_by_others others = { 0 };
	struct cib cib = cib_of(7, "ann");
	look(&others, &cib, false);
	cib = cib_of(8, "hacluster");
	cib.update_client = "crmd";
	assert_string_equal(look(&others, &cib, false), "");
	/* Some versions do not name the program. */
	cib.epoch = 9;
	cib.update_client = NULL;
	assert_string_equal(look(&others, &cib, false), "");
	/* Behind it may be another's. */
	cib.epoch = 11;
	assert_non_null(
		strstr(look(&others, &cib, false), "this view, most recently: hacluster ("));
}

static void what_is_done_here_is_nobody_elses(void **state)
{
	struct change_by_others others = { 0 };
	struct cib cib = cib_of(7, "ann");
	look(&others, &cib, false);
	cib = cib_of(8, "me");
	assert_string_equal(look(&others, &cib, true), "");
	cib = cib_of(9, "bob");
	assert_non_null(strstr(look(&others, &cib, false), "this view: bob ("));
	/* What was told before stays true. */
	cib = cib_of(10, "me");
	assert_non_null(strstr(look(&others, &cib, true), "this view: bob ("));
}

static void what_was_before_the_view_was_opened_is_seen_in_it(void **state)
{
	struct change_by_others others = { 0 };
	struct cib cib = cib_of(7, "ann");
	const struct cluster cluster = { .cib = &cib };
	look(&others, &cib, false);
	cib = cib_of(8, "bob");
	look(&others, &cib, false);
	change_by_others_open(&others, &cluster);
	assert_string_equal(look(&others, &cib, false), "");

	/* A picture that is held still shows an older one. */
	const struct cib held = cib;
	const struct cluster shown = { .cib = &held };
	cib = cib_of(9, "eve");
	look(&others, &cib, false);
	change_by_others_open(&others, &shown);
	assert_non_null(strstr(look(&others, &cib, false), "this view: eve ("));

	/* Before the first reading nothing is shown that could be another now. */
	change_by_others_open(&others, NULL);
	change_by_others_check(&others, NULL, false);
	assert_string_equal(look(&others, &cib, false), "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_change_by_others_is_told_with_its_author),
		cmocka_unit_test(of_several_changes_only_the_last_has_an_author),
		cmocka_unit_test(what_pacemaker_writes_down_is_nobodys_change),
		cmocka_unit_test(what_is_done_here_is_nobody_elses),
		cmocka_unit_test(what_was_before_the_view_was_opened_is_seen_in_it),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
