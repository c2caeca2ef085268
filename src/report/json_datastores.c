/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the status that each database and broker reports into the JSON snapshot. */

#include "model/datastores/datastore_words.h"
#include "model/inventory/datastore_list.h"
#include "report/json.h"
#include "report/json_elements.h"

/* A report has 0 for an unknown figure. */
static void json_datastores_emit_figure(struct emitter *e, const char *key, int64_t figure)
{
	emit_number(e, key, figure > 0 ? figure : -1);
}

static void json_datastores_emit_datastore(struct emitter *e, const struct cluster *cluster,
					   struct hosted_datastore datastore)
{
	const struct datastore_report *report = datastore.report;
	const struct datastore_lag lag = datastore_list_measure_lag(cluster, datastore);
	emit_open(e, NULL, '{', false);
	emit_text(e, "product", report->profile);
	emit_text(e, "node", datastore.host->name);
	emit_text(e, "address", report->address);
	emit_number(e, "port", report->port);
	emit_text(e, "access", datastore_words_access(report->access));
	emit_text(e, "role", datastore_words_role(report->role));
	emit_text(e, "upstream", report->upstream);
	emit_number(e, "lag_seconds", lag.seconds);
	emit_number(e, "lag_bytes", lag.bytes);
	for (size_t i = json_list(e, "conditions"); json_next(e, &i, report->condition_count);) {
		const struct datastore_condition *condition = &report->conditions[i];
		emit_text(e, "kind", datastore_words_condition(condition->kind));
		emit_text(e, "subject", condition->subject);
		json_datastores_emit_figure(e, "figure", condition->figure);
		json_datastores_emit_figure(e, "session", condition->session);
		emit_text(e, "user", condition->user);
	}
	emit_close(e);
}

void json_datastores_emit(struct emitter *e, const struct cluster *cluster)
{
	if (cluster->datastore_list == NULL)
		return;
	emit_open(e, "databases", '[', false);
	REPORTS_FOREACH (datastore, cluster)
		json_datastores_emit_datastore(e, cluster, datastore);
	emit_close(e);
}
