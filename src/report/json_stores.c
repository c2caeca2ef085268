/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each database and broker says about itself. */

#include "model/inventory/datastore_list.h"
#include "model/stores/store_words.h"
#include "report/json.h"
#include "report/json_elements.h"

/* A report has 0 for an unknown figure. */
static void json_stores_emit_figure(struct emitter *e, const char *key, int64_t figure)
{
	emit_number(e, key, figure > 0 ? figure : -1);
}

static void json_stores_emit_store(struct emitter *e, const struct cluster *cluster,
				   struct hosted_store store)
{
	const struct store_report *report = store.report;
	const struct store_lag lag = datastore_list_measure_lag(cluster, store);
	emit_open(e, NULL, '{', false);
	emit_text(e, "product", report->profile);
	emit_text(e, "node", store.host->name);
	emit_text(e, "address", report->address);
	emit_number(e, "port", report->port);
	emit_text(e, "access", store_words_access(report->access));
	emit_text(e, "role", store_words_role(report->role));
	emit_text(e, "upstream", report->upstream);
	emit_number(e, "lag_seconds", lag.seconds);
	emit_number(e, "lag_bytes", lag.bytes);
	for (size_t i = json_list(e, "conditions"); json_next(e, &i, report->condition_count);) {
		const struct store_condition *condition = &report->conditions[i];
		emit_text(e, "kind", store_words_condition(condition->kind));
		emit_text(e, "subject", condition->subject);
		json_stores_emit_figure(e, "figure", condition->figure);
		json_stores_emit_figure(e, "session", condition->session);
		emit_text(e, "user", condition->user);
	}
	emit_close(e);
}

void json_stores_emit(struct emitter *e, const struct cluster *cluster)
{
	if (cluster->datastore_list == NULL)
		return;
	emit_open(e, "databases", '[', false);
	REPORTS_FOREACH (store, cluster)
		json_stores_emit_store(e, cluster, store);
	emit_close(e);
}
