/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows the log of the unit or container behind a server. */

#include "views/parts.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/vec.h"
#include "model/cluster.h"
#include "model/snapshot.h"
#include "model/units/services.h"
#include "model/units/triage.h"
#include "model/world.h"
#include "report/problems/about.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "ui/page.h"

bool logs_service_find(const struct world_cluster *wc, const struct subject *subject,
		       struct logs_service *out)
{
	struct vec entities = { 0 };
	const struct cluster *cluster = wc->cluster;
	*out = (struct logs_service){ .service = NULL };
	subjects_about(wc, subject, &entities);
	const struct subject *items = entities.items;
	for (size_t i = 0; i < entities.count && out->service == NULL; i++) {
		size_t row = items[i].kind == SUBJECT_PROXY
				     ? table_find_subject(&proxies_table, wc, &items[i])
				     : SIZE_MAX;
		if (row >= proxies_table.count(wc))
			continue;
		const struct cluster_proxy *proxy = &cluster->proxies[proxies_row_index(wc, row)];
		const struct node_service *service = service_behind(cluster, proxy);
		if (service == NULL || service->pacemaker ||
		    service->shared_unit != SHARED_UNIT_NONE)
			continue;
		out->service = service;
		out->node = services_source(cluster->snapshot, cluster->nodes[proxy->node].name);
	}
	vec_done(&entities);
	return out->service != NULL;
}

size_t logs_service_need(const struct logs_service *service, const char **question,
			 struct arena **arena, struct need *needs)
{
	/* A demo has the lines already. */
	if (service->service->lines.count > 0)
		return 0;
	struct arena *fresh = arena_new();
	const char *wanted = service_query_log(service->service, fresh);
	if (*arena != NULL && strcmp(*question, wanted) == 0) {
		arena_free(fresh);
	} else {
		arena_free(*arena);
		*arena = fresh;
		*question = wanted;
	}
	needs[0] = (struct need){
		.kind = SECTION_SERVICES,
		.subject = *question,
		.host = service->node->host,
	};
	return 1;
}

/* The answer about this service, or NULL. */
static const struct asked *logs_service_answer(const struct logs_service *service,
					       const struct world_cluster *wc)
{
	size_t len = strlen(service->service->address);
	for (size_t i = 0; i < wc->asked_count; i++) {
		const struct asked *asked = &wc->asked[i];
		if (asked->kind == SECTION_SERVICES &&
		    same_or_none(asked->host, service->node->host) &&
		    strncmp(asked->subject, service->service->address, len) == 0 &&
		    asked->subject[len] == ' ')
			return asked;
	}
	return NULL;
}

static const char *logs_service_missing(const struct asked *asked)
{
	if (asked != NULL && asked->section != NULL)
		return "The log is empty, or this user cannot read it (see contrib/sudoers).";
	return asked == NULL || asked->status.reason[0] == '\0' ? "Querying the node…"
								: asked->status.reason;
}

void logs_service_draw(const struct logs_service *service, const struct subject *subject,
		       const struct world_cluster *wc, struct page *page, struct surface *surface,
		       struct rect rect)
{
	struct arena *arena = arena_new();
	const struct asked *asked = logs_service_answer(service, wc);
	const struct node_service *s = service->service;
	const struct node_services *answer =
		asked == NULL || asked->section == NULL ? NULL : asked->section->data.services;
	const struct service_words *lines =
		answer != NULL && answer->count > 0 ? &answer->items[0].lines : &s->lines;
	const char *reason = triage_unit(s, NULL, clock_wall_ms(), arena).text;
	/* Show the newest line, unless the person has scrolled. */
	bool at_end = page->count == 0 || page->top + (size_t)page->height >= page->count;
	page_begin(page, rect.width);
	page_addf(page, ROLE_STRONG, 0, "Log of %s on %s, which %s", service_name(s, arena),
		  service->node->name, service_state_text(s));
	if (reason != NULL)
		page_addf(page, ROLE_WARNING, 0, "%s", reason);
	page_gap(page);
	if (logs_observed_add(wc, subject, page) && page->top == 0)
		at_end = false;
	for (size_t i = 0; i < lines->count; i++)
		page_quote(page, ROLE_TEXT, 0, "",
			   s->log_reason != NULL && strstr(lines->items[i], s->log_reason) != NULL
				   ? ROLE_STRONG
				   : ROLE_TEXT,
			   0, lines->items[i]);
	if (lines->count == 0)
		page_add(page, ROLE_DIM, 0, logs_service_missing(asked));
	if (at_end && page->count > (size_t)rect.height)
		page->top = page->count - (size_t)rect.height;
	page_draw(page, surface, rect);
	arena_free(arena);
}
