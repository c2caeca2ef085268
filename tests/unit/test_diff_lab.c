/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The comparison of situations that were recorded in the lab. */

#include "base/attr.h"
#include "base/bytes.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/events.h"
#include "model/cluster.h"
#include "support/golden.h"
#include "support/recorded.h"
#include "support/test.h"

/* A situation of the lab. */
static struct cluster *lab(const char *situation)
{
	struct snapshot *snapshot = recorded_situation(situation);
	return recorded_cluster(snapshot);
}

/* Each event from one to the other in a line. */
static void tell(struct bytes *out, const struct cluster *before, const struct cluster *now)
{
	struct event_list list = { 0 };
	diff_documents(before, now, NULL, &list);
	for (size_t i = 0; i < list.count; i++)
		bytes_printf(out, "%s %s: %s\n", severity_name(list.items[i].severity),
			     list.items[i].subject, list.items[i].text);
	event_list_done(&list);
}

/* From the healthy cluster into each situation and back, through one ring. */
static void the_lab_there_and_back(void **state)
{
	static const char *const situations[] = {
		"node-unclean",
		"node-offline",
		"node-standby",
		"node-maintenance",
		"node-joining",
		"failed-monitor",
		"failed-blocked",
		"failed-start",
		"ban",
		"disabled",
		"http-down",
		"http-all-down",
		"link-down",
		"maintenance-mode",
		"no-quorum",
		"server-drain-maint",
		"fencing-failed",
		"fence-history",
		"ticket",
		"unmanaged",
		"orphan",
		"operation-pending",
	};
	struct bytes text = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(situations); i++) {
		struct cluster *healthy = lab("healthy");
		struct cluster *other = lab(situations[i]);
		bytes_printf(&text, "== %s\n", situations[i]);
		tell(&text, healthy, other);
		bytes_append_string(&text, "-- and back\n");
		tell(&text, other, healthy);
		cluster_free(healthy);
		cluster_free(other);
	}
	golden_check("events/lab.txt", text.data);
	bytes_done(&text);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_lab_there_and_back),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
