/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Exports the status that each database and broker reports as metrics. */

#include "base/attr.h"
#include "model/datastores/datastore_words.h"
#include "model/inventory/datastore_list.h"
#include "report/metrics/metric_family.h"

/* `label` is a further one, or NULL. */
static void metrics_datastores_put(struct metrics *m, struct hosted_datastore datastore,
				   int64_t value, const char *label, const char *word)
{
	metrics_put_known(m, value,
			  METRIC_LABELS({ "product", datastore.report->profile },
					{ "node", datastore.host->name },
					{ "address", datastore.report->address },
					{ "port", metrics_number(m, datastore.report->port) },
					{ label, word }));
}

static void metrics_datastores_put_checked(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (datastore, wc->cluster)
		metrics_datastores_put(m, datastore, datastore.report->access == DATASTORE_CHECKED,
				       "access", datastore_words_access(datastore.report->access));
}

static void metrics_datastores_put_roles(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (datastore, wc->cluster) {
		if (datastore.report->role != DATASTORE_ROLE_UNKNOWN)
			metrics_datastores_put(m, datastore, 1, "role",
					       datastore_words_role(datastore.report->role));
	}
}

static void metrics_datastores_put_conditions(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (datastore, wc->cluster) {
		for (size_t i = 0; i < datastore.report->condition_count; i++)
			metrics_datastores_put(
				m, datastore, 1, "condition",
				datastore_words_condition(datastore.report->conditions[i].kind));
	}
}

static void metrics_datastores_put_seconds(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (datastore, wc->cluster)
		metrics_datastores_put(m, datastore,
				       datastore_list_measure_lag(wc->cluster, datastore).seconds,
				       NULL, NULL);
}

static void metrics_datastores_put_bytes(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (datastore, wc->cluster)
		metrics_datastores_put(m, datastore,
				       datastore_list_measure_lag(wc->cluster, datastore).bytes,
				       NULL, NULL);
}

void metrics_datastores(struct metrics *m)
{
	static const struct metric_family families[] = {
		{ "holter_database_checked", "Whether a database or broker was fully checked",
		  metrics_datastores_put_checked },
		{ "holter_database_role", "The role that a server reports; always 1",
		  metrics_datastores_put_roles },
		{ "holter_database_condition", "A condition that a server reports; always 1",
		  metrics_datastores_put_conditions },
		{ "holter_database_lag_seconds", "Replication lag in time",
		  metrics_datastores_put_seconds },
		{ "holter_database_lag_bytes", "Replication lag in data",
		  metrics_datastores_put_bytes },
	};
	metrics_families(m, families, ARRAY_SIZE(families));
}
