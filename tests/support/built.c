/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/built.h"
#include "diagnosis/rules/problems.h"
#include "model/join/join.h"
#include "support/next_steps.h"
#include "support/test.h"

struct built built_new(struct builder *b)
{
	struct built built = { .snapshot = builder_snapshot(b) };
	built.cluster = join_cluster_build(built.snapshot, NULL, 0);
	built.wc = (struct world_cluster){
		.name = "test",
		.snapshot = built.snapshot,
		.cluster = built.cluster,
	};
	return built;
}

void built_join_anew(struct built *built)
{
	cluster_free(built->cluster);
	built->cluster = join_cluster_build(built->snapshot, NULL, 0);
	built->wc.cluster = built->cluster;
}

void built_judge(struct built *built)
{
	built->problems = problems_judge(built->cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_next_steps(built->cluster, built->problems);
	built->wc.problems = built->problems;
}

void built_done(struct built *built)
{
	problems_free(built->problems);
	cluster_free(built->cluster);
	snapshot_unref(built->snapshot);
}

const char *built_cell(const struct built *built, const struct table *table, size_t row,
		       const char *name)
{
	static char scratch[SCRATCH_SIZE];
	static char buffer[FIELD_TEXT_SIZE];
	const struct column *column = table_column(table, name);
	assert_non_null(column);
	struct field field = column->get(&built->wc, row, BUILDER_NOW_MS, scratch);
	return field.type == FIELD_NONE ? "" : field_text(&field, buffer);
}

const char *built_plain(const struct built *built, const struct table *table, size_t row,
			const char *name)
{
	static char scratch[SCRATCH_SIZE];
	const struct column *column = table_column(table, name);
	assert_non_null(column);
	struct field field = column->get(&built->wc, row, BUILDER_NOW_MS, scratch);
	assert_int_equal(field.type, FIELD_TEXT);
	return field.plain != NULL ? field.plain : field.text;
}

struct built built_hana(bool failed)
{
	struct builder *b = builder_new();
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "dbs", NULL);
	clone->promotable = TRI_TRUE;
	for (int i = 0; i < 2; i++) {
		const char *name = i == 0 ? "nord1" : "sued1";
		struct pcmk_node *node = builder_node(b, name, name, PCMK_NODE_MEMBER);
		builder_attribute(b, node, "hana_qas_site", i == 0 ? "NORD" : "SUED");
		builder_attribute(b, node, "hana_qas_sync_state", i == 0 ? "PRIM" : "SFAIL");
		builder_attribute(b, node, "hana_qas_roles",
				  i == 0 ? "4:P:master1:master:worker:master"
					 : "4:S:master1:master:worker:master");
		struct pcmk_resource *r =
			builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:suse:SAPHana");
		if (i == 0 || !failed)
			builder_run(b, r, i == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED, name);
	}
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "sbd", "stonith:external/sbd"),
		    PCMK_ROLE_STARTED, "nord1");
	if (failed) {
		builder_history(b, "db", "sued1", 1000000, 3);
		builder_failure(b, "db", "start", "sued1", 5, 1);
	}
	builder_cib(b, "<resources><clone id='dbs'><primitive id='db' class='ocf' provider='suse' "
		       "type='SAPHana'><instance_attributes><nvpair name='SID' value='QAS'/>"
		       "</instance_attributes></primitive></clone></resources>");
	struct built built = built_new(b);
	built_judge(&built);
	return built;
}
