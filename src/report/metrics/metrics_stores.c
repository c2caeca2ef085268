/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each database and broker says about itself. */

#include "base/attr.h"
#include "model/inventory/datastore_list.h"
#include "model/stores/store_words.h"
#include "report/metrics/metric_family.h"

/* `label` is a further one, or NULL. */
static void metrics_stores_put(struct metrics *m, struct hosted_store store, int64_t value,
			       const char *label, const char *word)
{
	metrics_put_known(
		m, value,
		METRIC_LABELS({ "product", store.report->profile }, { "node", store.host->name },
			      { "address", store.report->address },
			      { "port", metrics_number(m, store.report->port) }, { label, word }));
}

static void metrics_stores_put_checked(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (store, wc->cluster)
		metrics_stores_put(m, store, store.report->access == STORE_CHECKED, "access",
				   store_words_access(store.report->access));
}

static void metrics_stores_put_roles(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (store, wc->cluster) {
		if (store.report->role != STORE_ROLE_UNKNOWN)
			metrics_stores_put(m, store, 1, "role",
					   store_words_role(store.report->role));
	}
}

static void metrics_stores_put_conditions(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (store, wc->cluster) {
		for (size_t i = 0; i < store.report->condition_count; i++)
			metrics_stores_put(m, store, 1, "condition",
					   store_words_condition(store.report->conditions[i].kind));
	}
}

static void metrics_stores_put_seconds(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (store, wc->cluster)
		metrics_stores_put(m, store, datastore_list_measure_lag(wc->cluster, store).seconds,
				   NULL, NULL);
}

static void metrics_stores_put_bytes(struct metrics *m, const struct world_cluster *wc)
{
	REPORTS_FOREACH (store, wc->cluster)
		metrics_stores_put(m, store, datastore_list_measure_lag(wc->cluster, store).bytes,
				   NULL, NULL);
}

void metrics_stores(struct metrics *m)
{
	static const struct metric_family families[] = {
		{ "holter_database_checked", "Whether a database or broker was fully checked",
		  metrics_stores_put_checked },
		{ "holter_database_role", "The role that a server reports; always 1",
		  metrics_stores_put_roles },
		{ "holter_database_condition", "A condition that a server reports; always 1",
		  metrics_stores_put_conditions },
		{ "holter_database_lag_seconds", "Replication lag in time",
		  metrics_stores_put_seconds },
		{ "holter_database_lag_bytes", "Replication lag in data",
		  metrics_stores_put_bytes },
	};
	metrics_families(m, families, ARRAY_SIZE(families));
}
