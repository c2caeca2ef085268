/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/problems/about.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/events.h"
#include "model/problem.h"
#include "report/tables/list.h"
#include "report/tables/paths.h"
#include "report/tables/service_status.h"
#include "report/tables/table.h"

bool constraint_ends(const struct cluster *cluster, const char *id, const char **resource,
		     const char **node)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	const struct cib *cib = cluster->cib;
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->ban_count; i++) {
		const struct pcmk_ban *ban = &pacemaker->bans[i];
		if (!same_text(ban->id, id))
			continue;
		*resource = ban->resource;
		*node = ban->node;
		return true;
	}
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->kind != CIB_LOCATION || !same_text(c->id, id))
			continue;
		*resource = c->resource;
		*node = c->node;
		return true;
	}
	return false;
}

/* Finds the row of a resource: of its instance on a node, or of any if `node` is NULL. */
static bool about_find_resource(const struct cluster *cluster, const char *id, const char *node,
				struct subject *out)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct cluster_resource *r = &cluster->resources[i];
		if (!same_text(r->pcmk->id, id))
			continue;
		/* A resource without instances has one row, wherever it has failed. */
		if (node == NULL || pcmk_is_on(r->pcmk, node) ||
		    pcmk_unit(cluster->pacemaker, i) == i)
			return subject_set(out, SUBJECT_RESOURCE, r->key);
	}
	return false;
}

/* What a row is about. */
struct mention {
	struct entity thing;
	const char *instance; /* the HAProxy that an event is of; "" and NULL: not known */
	enum problem_code code;
};

/* Whether the rule is about servers in one state. That of the row fits then, or `fits` is false. */
static bool tells_state(enum problem_code code, enum hap_state state, bool *fits)
{
	static const struct {
		enum problem_code code;
		enum hap_state state;
	} told[] = {
		{ PROBLEM_SERVER_DOWN, HAP_STATE_DOWN },
		{ PROBLEM_SERVER_DOWN_BUT_STARTED, HAP_STATE_DOWN },
		{ PROBLEM_SERVER_MAINT, HAP_STATE_MAINT },
		{ PROBLEM_SERVER_DRAIN, HAP_STATE_DRAIN },
		{ PROBLEM_SERVER_DRAIN, HAP_STATE_NOLB },
		{ PROBLEM_SERVER_UP_ON_STANDBY_NODE, HAP_STATE_UP },
		{ PROBLEM_FRONTEND_FULL, HAP_STATE_FULL },
	};
	bool tells = false;
	*fits = false;
	for (size_t i = 0; i < ARRAY_SIZE(told); i++) {
		if (code != told[i].code)
			continue;
		tells = true;
		*fits = *fits || state == told[i].state;
	}
	return tells;
}

/* "nova_api/ctl2" */
static bool is_server(const struct hap_row *row, const char *words)
{
	return row->type == HAP_SERVER && hap_is_called(row, words);
}

/* A server of the backend "nova_api" that is out of use: what is done about a backend is done with these. */
static bool is_missing_in(const struct hap_row *row, const char *words)
{
	return row->type == HAP_SERVER && strcmp(row->proxy, words) == 0 &&
	       (row->state == HAP_STATE_DOWN || row->state == HAP_STATE_MAINT ||
		row->state == HAP_STATE_DRAIN || row->state == HAP_STATE_NOLB);
}

static bool is_frontend(const struct hap_row *row, const char *words)
{
	return row->type == HAP_FRONTEND && strcmp(row->proxy, words) == 0;
}

/* Adds what is not there yet: two problems may be of one thing. */
static void add_once(struct vec *out, const struct subject *thing)
{
	const struct subject *items = out->items;
	for (size_t i = 0; i < out->count; i++) {
		if (subject_is_same(&items[i], thing))
			return;
	}
	VEC_PUSH(out, struct subject, *thing);
}

/* The rows in each instance that is meant; in none, where there are several and nothing says which. */
static bool add_rows(const struct world_cluster *wc, const struct mention *mention,
		     bool (*is_meant)(const struct hap_row *row, const char *words), bool all,
		     struct vec *out)
{
	bool clear = !text_is_empty(mention->instance);
	size_t found = 0;
	struct vec servers = { 0 };
	for (size_t row = 0; row < proxies_table.count(wc); row++) {
		const struct cluster_proxy *proxy =
			&wc->cluster->proxies[proxies_row_index(wc, row)];
		bool fits;
		if (!is_meant(proxy->row, mention->thing.name) ||
		    (clear && strcmp(proxy->instance, mention->instance) != 0))
			continue;
		if (!tells_state(mention->code, proxy->row->state, &fits))
			found += all ? 0 : 1;
		else if (!fits)
			continue;
		table_subject(&proxies_table, wc, row, vec_push(&servers, sizeof(struct subject)));
	}
	size_t count = found > 1 && !clear ? 0 : servers.count;
	for (size_t i = 0; i < count; i++)
		add_once(out, (struct subject *)servers.items + i);
	vec_done(&servers);
	return count > 0;
}

/* Adds the rows that can be acted on for a thing. False: there are none. */
static bool add_things(const struct world_cluster *wc, const struct mention *mention,
		       struct vec *out)
{
	const struct entity *thing = &mention->thing;
	struct subject row = { .kind = SUBJECT_CLUSTER };
	bool found = false;
	if (thing->kind != ENTITY_CLUSTER && thing->name == NULL)
		return false;
	switch (thing->kind) {
	case ENTITY_CLUSTER: found = true; break;
	case ENTITY_NODE:
		found = cluster_node_find(wc->cluster, thing->name) != NULL &&
			subject_set(&row, SUBJECT_NODE, thing->name);
		break;
	case ENTITY_RESOURCE:
	case ENTITY_APPLICATION:
		found = about_find_resource(wc->cluster, thing->name, thing->node, &row);
		break;
	case ENTITY_TICKET: found = subject_set(&row, SUBJECT_TICKET, thing->name); break;
	case ENTITY_SERVER: return add_rows(wc, mention, is_server, false, out);
	case ENTITY_FRONTEND: return add_rows(wc, mention, is_frontend, false, out);
	case ENTITY_BACKEND:
		return add_rows(wc, mention, is_missing_in, true, out) ||
		       add_rows(wc, mention, is_frontend, false, out);
	case ENTITY_LINK:
	case ENTITY_SOURCE:
	case ENTITY_HAPROXY:
	case ENTITY_CERTIFICATE:
	case ENTITY_VIP:
	case ENTITY_UNIT:
	case ENTITY_LISTENER: break;
	}
	if (found)
		add_once(out, &row);
	return found;
}

static bool about_add_named(const struct world_cluster *wc, enum entity_kind kind, const char *name,
			    struct vec *out)
{
	return add_things(wc, &(struct mention){ .thing = { .kind = kind, .name = name } }, out);
}

static bool about_add_event_resource(const struct world_cluster *wc, const struct event *event,
				     struct vec *out)
{
	char id[EVENT_SUBJECT_SIZE];
	const struct mention mention = { .thing = { .kind = ENTITY_RESOURCE,
						    .name = event_owner(event, id),
						    .node = event_member(event) } };
	return add_things(wc, &mention, out);
}

static bool about_add_event_proxy(const struct world_cluster *wc, const struct event *event,
				  const char *instance, struct vec *out)
{
	const bool has_server = event_member(event) != NULL;
	const struct mention mention = {
		.thing = { .kind = has_server ? ENTITY_SERVER : ENTITY_BACKEND,
			   .name = event->subject },
		.instance = instance,
	};
	return add_things(wc, &mention, out);
}

static bool about_add_event(const struct world_cluster *wc, const struct event *event,
			    struct vec *out)
{
	char node[EVENT_SUBJECT_SIZE];
	if (event->subject[0] == '\0')
		return about_add_named(wc, ENTITY_CLUSTER, NULL, out);
	switch (event->kind) {
	case EVENT_SOURCE: return false;
	case EVENT_NODE:
	case EVENT_FENCING:
	case EVENT_LINK: return about_add_named(wc, ENTITY_NODE, event_owner(event, node), out);
	case EVENT_RESOURCE:
	case EVENT_STARTED:
	case EVENT_STOPPED:
	case EVENT_FORGOTTEN: return about_add_event_resource(wc, event, out);
	case EVENT_PROXY:
	case EVENT_FLAPPING: return about_add_event_proxy(wc, event, event->location, out);
	default:
		/* A change of the configuration may be about anything. */
		return about_add_named(wc, ENTITY_NODE, event->subject, out) ||
		       about_add_event_resource(wc, event, out) ||
		       about_add_event_proxy(wc, event, NULL, out);
	}
}

static bool about_add_row(const struct world_cluster *wc, enum subject_kind kind, size_t row,
			  struct vec *out)
{
	const struct pacemaker *pacemaker = wc->cluster->pacemaker;
	switch (kind) {
	case SUBJECT_PROBLEM: {
		const struct problem *problem = &wc->problems->items[row];
		return add_things(
			wc, &(struct mention){ .thing = problem->about, .code = problem->id }, out);
	}
	case SUBJECT_EVENT: return about_add_event(wc, event_rows_at(wc->events, row).event, out);
	case SUBJECT_FAILURE:
		return about_add_named(wc, ENTITY_RESOURCE, pacemaker->failures[row].resource, out);
	case SUBJECT_BAN:
		return about_add_named(wc, ENTITY_RESOURCE, pacemaker->bans[row].resource, out);
	default: return about_add_named(wc, ENTITY_NODE, pacemaker->fencing[row].target, out);
	}
}

/* A service stands for its root cause; a healthy one for its backend, or else its resource. */
static struct subject about_find_for_path(const struct world_cluster *wc,
					  const struct subject *subject)
{
	const uint32_t service = paths_find_service(wc, subject);
	if (service == PATH_NONE)
		return *subject;
	const struct path *path = wc->problems->path;
	const struct hop *hop = path_hop(path, service);
	const struct cluster_service *backend = service_status_backend(path, service);
	struct subject found = { .kind = SUBJECT_NONE };
	if (hop->state >= HOP_DEGRADED && hop->root != service)
		found = paths_hop_subject(wc, hop->root);
	else if (backend != NULL)
		table_subject(&services_table, wc, (size_t)(backend - wc->cluster->services),
			      &found);
	else
		about_find_resource(wc->cluster, hop->name, NULL, &found);
	return found.kind == SUBJECT_NONE ? *subject : found;
}

void subjects_about(const struct world_cluster *wc, const struct subject *subject, struct vec *out)
{
	static const struct table *const tables_of[SUBJECT_KIND_COUNT] = {
		[SUBJECT_PROBLEM] = &problems_table, [SUBJECT_EVENT] = &events_table,
		[SUBJECT_FAILURE] = &failures_table, [SUBJECT_FENCING] = &fencing_table,
		[SUBJECT_BAN] = &bans_table,
	};
	if (subject->kind == SUBJECT_PATH || subject->kind == SUBJECT_HOP) {
		const struct subject thing = about_find_for_path(wc, subject);
		add_once(out, &thing);
		return;
	}
	const struct table *table = tables_of[subject->kind];
	if (table != NULL && wc->cluster != NULL) {
		size_t row = table_find_subject(table, wc, subject);
		if (row < table->count(wc) && about_add_row(wc, subject->kind, row, out))
			return;
	}
	VEC_PUSH(out, struct subject, *subject);
}
