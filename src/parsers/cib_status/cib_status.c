/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The entry point for computing from a CIB the status that crm_mon would show. */

#include "parsers/cib_status/cib_status.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/zone.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_document/old_schema.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/output.h"
#include "parsers/cib_status/steps.h"

/* The newest schema whose rules are known: that of Pacemaker 3.0. */
#define SCHEMA_MAJOR 4
#define SCHEMA_MINOR 1

struct cib_status {
	struct arena *arena;
	struct document_reader *reader;
};

struct cib_status *cib_status_new(void)
{
	struct cib_status *status = xcalloc(1, sizeof(*status));
	status->arena = arena_new();
	status->reader = document_reader_new(status->arena, NULL, NULL);
	return status;
}

void cib_status_free(struct cib_status *status)
{
	if (status == NULL)
		return;
	document_reader_free(status->reader);
	arena_free(status->arena);
	free(status);
}

bool cib_status_feed(struct cib_status *status, const char *data, size_t len, struct error *err)
{
	return document_reader_feed(status->reader, data, len, err);
}

bool cib_status_walk(struct cib_status *status, const struct _xmlNode *cib,
		     const struct histories *histories, struct error *err)
{
	return document_reader_walk(status->reader, cib, histories, err);
}

/* A later schema may have rules that are not known here. */
static bool cib_status_is_unknown_schema(const struct element *cib)
{
	static const char prefix[] = "pacemaker-";
	const char *schema = element_get(cib, SW_VALIDATE_WITH);
	if (!text_has_prefix(schema, prefix))
		return false;
	schema += strlen(prefix);
	int64_t major = value_int(schema, 0);
	const char *dot = strchr(schema, '.');
	int64_t minor = dot == NULL ? 0 : value_int(dot + 1, 0);
	return major > SCHEMA_MAJOR || (major == SCHEMA_MAJOR && minor > SCHEMA_MINOR);
}

/* The time of a document: a scheduler input has it; else the latest time in the document. */
static int64_t cib_status_document_time_s(const struct cib_document *document)
{
	int64_t written_ms;
	int64_t made = value_int(element_get(document->cib, SW_EXECUTION_DATE), 0);
	const char *written = element_get(document->cib, SW_CIB_LAST_WRITTEN);
	if (made > 0)
		return made;
	made = document->latest_s;
	if (clock_parse(written, &zone_utc, &written_ms) && written_ms / 1000 > made)
		made = written_ms / 1000;
	return made;
}

static void cib_status_cluster_done(struct st_cluster *cluster)
{
	for (size_t i = 0; i < cluster->node_numbers.count; i++) {
		struct st_node *node = cluster->node_numbers.items[i];
		map_done(&node->entries);
		map_done(&node->fails);
	}
	map_done(&cluster->nodes_by_name);
	map_done(&cluster->nodes_by_id);
	map_done(&cluster->by_id);
	map_done(&cluster->by_past_id);
	map_done(&cluster->failed);
	map_done(&cluster->tickets_by_id);
}

static size_t cib_status_count_doubtful(const struct pacemaker *model)
{
	size_t count = 0;
	for (size_t i = 0; i < model->node_count; i++)
		count += model->nodes[i].online == TRI_UNKNOWN;
	for (size_t i = 0; i < model->resource_count; i++)
		count += pcmk_is_leaf(&model->resources[i]) &&
			 model->resources[i].active == TRI_UNKNOWN;
	return count;
}

struct pacemaker *cib_status_end(struct cib_status *status, int64_t now_ms, struct arena *arena,
				 struct cib_status_verdict *verdict, struct error *err)
{
	const struct cib_document *document = document_reader_end(status->reader, err);
	if (document == NULL)
		return NULL;
	struct st_cluster cluster = {
		.arena = status->arena,
		.document = document,
		.now_s = now_ms == CLOCK_UNKNOWN ? cib_status_document_time_s(document)
						 : now_ms / 1000,
		.features = cib_features(element_get(document->cib, SW_CRM_FEATURE_SET)),
		.is_doubtful = !document->has_status || cib_status_is_unknown_schema(document->cib),
	};
	old_schema_upgrade(document->configuration, element_get(document->cib, SW_VALIDATE_WITH),
			   status->arena);
	/* Each step reads the results of earlier ones. */
	options_read(&cluster);
	nodes_read(&cluster);
	resources_read(&cluster);
	constraints_read_tickets(&cluster);
	node_state_read(&cluster);
	histories_read(&cluster);
	struct active_counts counts = output_active_count(&cluster);
	constraints_read(&cluster);

	struct pacemaker *model = output_make(&cluster, &counts, arena);
	*verdict = (struct cib_status_verdict){
		.now_ms = cluster.now_s * 1000,
		.version = { value_int(element_get(document->cib, SW_ADMIN_EPOCH), -1),
			     value_int(element_get(document->cib, SW_EPOCH), -1),
			     value_int(element_get(document->cib, SW_NUM_UPDATES), -1) },
		.doubtful = cib_status_count_doubtful(model),
		.repaired = document_reader_repaired(status->reader),
		.has_no_status = document->state_count == 0,
		.is_unknown_schema = cib_status_is_unknown_schema(document->cib),
		.has_doubtful_bans = cluster.has_doubtful_bans,
	};
	cib_status_cluster_done(&cluster);
	return model;
}
