/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds samples (sample.h) to an account, and finds the causes that only earlier ones show. */

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "history/outages/account.h"
#include "history/outages/account_services.h"
#include "history/outages/sample_table.h"
#include "history/outages/sample_take.h"

/* The cluster acts for one reason until it pauses for longer than this. */
#define PAUSE_MS 60000
/* The default of Pacemaker's shutdown-escalation. */
#define SHUTDOWN_MS (20 * CLOCK_MINUTE_MS)

struct look {
	struct account *account;
	const struct sample_summary *summary;
	int64_t at_ms;
	char cause[ACCOUNT_CAUSE_SIZE];
};

/* Sets the reason for the cluster's actions from now on. */
static void PRINTF_LIKE(3, 4)
	account_set_trigger(struct look *look, bool planned, const char *fmt, ...)
{
	struct account_trigger *trigger = &look->account->trigger;
	va_list args;
	trigger->at_ms = look->at_ms;
	trigger->planned = planned;
	va_start(args, fmt);
	vsnprintf(trigger->words, sizeof(trigger->words), fmt, args);
	va_end(args);
}

/* Returns the reason for the cluster's actions, or NULL, and notes that they continue. */
static const struct account_trigger *account_continue_trigger(struct look *look)
{
	struct account_trigger *trigger = &look->account->trigger;
	if (trigger->words[0] == '\0' || look->at_ms - trigger->at_ms > PAUSE_MS)
		return NULL;
	trigger->at_ms = look->at_ms;
	return trigger;
}

static void account_read_change(struct look *look)
{
	const struct sample_summary *summary = look->summary;
	struct account *account = look->account;
	/* A restart rewrites the CIB, with a new time and the author of the last change. */
	if (summary->stop != CLUSTER_STOP_NONE || summary->is_starting)
		account->changed = NULL;
	if (summary->changed == NULL || same_text(account->changed, summary->changed))
		return;
	if (account->changed != NULL && summary->change != NULL)
		account_set_trigger(look, true, "%s", summary->change);
	account->changed = summary->changed;
}

/* Notes an operation that has failed since the last look, even if the resource works again. */
static void account_read_failure(struct look *look)
{
	const struct sample_summary *summary = look->summary;
	struct account *account = look->account;
	if (!summary->has_status)
		return;
	if (account->failed_ms != 0 && summary->failure != NULL &&
	    summary->failed_ms > account->failed_ms)
		account_set_trigger(look, false, "%s", summary->failure);
	account->failed_ms = MAX(account->failed_ms, MAX(summary->failed_ms, 1));
}

/* Whether a node that looks stopped was lost before, or fenced since it was up. */
static bool account_is_lost(const struct account_entity *known, const struct sample_entity *node)
{
	if ((node->traits & SAMPLE_OFFLINE) == 0 || known->state == ACCOUNT_UNKNOWN)
		return false;
	return known->state == ACCOUNT_DOWN || node->since_ms >= MAX(known->since_ms - 1000, 0);
}

static void account_read_node(struct look *look, const struct sample_entity *node)
{
	const struct account_entity *known =
		account_find_or_add(look->account, ACCOUNT_NODE, node->name);
	const enum account_state before = known->state;
	enum account_state state = node->state;
	const char *cause = text_or(node->cause, "");
	if (account_is_lost(known, node)) {
		snprintf(look->cause, sizeof(look->cause), "%.100s was lost", node->name);
		state = ACCOUNT_DOWN;
		cause = look->cause;
	}
	account_set(look->account, ACCOUNT_NODE, node->name, state, cause, NULL);
	if (state == before || before == ACCOUNT_UNKNOWN)
		return;
	if (state == ACCOUNT_DOWN || state == ACCOUNT_PLANNED) {
		account_set_trigger(look, state == ACCOUNT_PLANNED, "%s", cause);
	} else if (state == ACCOUNT_UP) {
		const struct account_outage *last = vec_last(&known->outages, sizeof(*last));
		account_set_trigger(look, last->planned, "%s came back", node->name);
	}
}

/* Older failures are of an earlier outage: Pacemaker repairs some within a second, and continues to show them. */
static int64_t account_failing_since(const struct account_entity *known)
{
	if (known == NULL)
		return INT64_MAX;
	int64_t since_ms = known->since_ms - 1000;
	if (known->state != ACCOUNT_UP || known->outages.count == 0)
		return since_ms;
	const struct account_outage *last = vec_last(&known->outages, sizeof(*last));
	return last->from_ms >= since_ms ? last->from_ms + 1 : since_ms;
}

/* The failure of a resource since a time, or NULL. */
static const char *account_find_failure(const struct sample_entity *resource, int64_t since_ms)
{
	for (size_t i = 0; i < resource->fact_count; i++) {
		const struct sample_fact *fact = &resource->facts[i];
		if (fact->kind == SAMPLE_FAILURE &&
		    (fact->at_ms == CLOCK_UNKNOWN || fact->at_ms >= since_ms))
			return fact->text;
	}
	return NULL;
}

/* Returns `node` if the resource is banned from it; for NULL, any such node. Else NULL. */
static const char *account_find_ban(const struct sample_entity *resource, const char *node)
{
	for (size_t i = 0; i < resource->fact_count; i++) {
		const struct sample_fact *fact = &resource->facts[i];
		if (fact->kind == SAMPLE_BAN && (node == NULL || same_text(fact->text, node)))
			return fact->text;
	}
	return NULL;
}

/* Finds why a resource does not run that has not failed, and whose node is there. */
static enum account_state account_why_moved(struct look *look, const struct sample_entity *resource,
					    const struct account_entity *known)
{
	const char *ban = account_find_ban(resource, known == NULL ? NULL : known->place);
	const struct account_outage *last = known == NULL || known->state < ACCOUNT_PLANNED
						    ? NULL
						    : vec_last(&known->outages, sizeof(*last));
	const size_t size = sizeof(look->cause);
	/* An outage keeps its first cause. */
	if (last != NULL && !last->unexplained) {
		look->account->guesses = last->guessed;
		memcpy(look->cause, last->cause, size);
		return known->state;
	}
	if (ban != NULL) {
		snprintf(look->cause, size, "it was banned from %s", ban);
		return ACCOUNT_PLANNED;
	}
	if (look->summary->stops_all) {
		snprintf(look->cause, size, "stop-all-resources was set");
		return ACCOUNT_PLANNED;
	}
	const struct account_trigger *trigger = account_continue_trigger(look);
	if (trigger != NULL) {
		look->account->guesses = true;
		snprintf(look->cause, size, "the cluster stopped or moved it after %.150s",
			 trigger->words);
		return trigger->planned ? ACCOUNT_PLANNED : ACCOUNT_DOWN;
	}
	const char *what =
		known == NULL ? "it had not been started yet" : "the cluster stopped or moved it";
	const char *why = known == NULL ? "" : " without an operator request";
	snprintf(look->cause, size, "%s%s", what,
		 look->summary->lacks_quorum ? ": there was no quorum" : why);
	return ACCOUNT_MOVED;
}

/* Finds why a resource that should run does not, from its last known place. */
static enum account_state account_why_not(struct look *look, const struct sample_entity *resource,
					  const char **cause)
{
	const struct account_entity *known =
		account_find(look->account, ACCOUNT_RESOURCE, resource->name);
	const char *place = text_or(resource->place, known == NULL ? NULL : known->place);
	const struct account_entity *node =
		place == NULL ? NULL : account_find(look->account, ACCOUNT_NODE, place);
	*cause = text_or(account_find_failure(resource, account_failing_since(known)),
			 resource->cause);
	if (node != NULL &&
	    (node->state == ACCOUNT_DOWN || (node->state == ACCOUNT_PLANNED && *cause == NULL))) {
		const struct account_outage *away = vec_last(&node->outages, sizeof(*away));
		*cause = away->cause;
		return node->state;
	}
	if (*cause != NULL)
		return ACCOUNT_DOWN;
	*cause = look->cause;
	return account_why_moved(look, resource, known);
}

static void account_read_resource(struct look *look, const struct sample_entity *resource)
{
	enum account_state state = resource->state;
	const char *cause = resource->cause;
	if (state > ACCOUNT_PLANNED)
		state = account_why_not(look, resource, &cause);
	account_set(look->account, ACCOUNT_RESOURCE, resource->name, state, cause, resource->place);
	look->account->guesses = false;
	struct account_entity *entity =
		account_find_or_add(look->account, ACCOUNT_RESOURCE, resource->name);
	if ((resource->traits & SAMPLE_CONTAINER) != 0)
		entity->bundle = resource->resource;
	if (state != ACCOUNT_UNKNOWN || cause == NULL)
		return;
	struct account_unknown *span = vec_last(&entity->unknown, sizeof(*span));
	span->is_across = true;
}

/* Whether an entity that is gone was removed from the configuration, and is not merely
 * unreported. */
static bool account_is_removed(const struct look *look, const struct sample_entity *gone)
{
	if (gone->kind != ACCOUNT_SERVICE)
		return look->summary->lists_resources;
	const struct account_entity *known = account_find(look->account, gone->kind, gone->name);
	if (known != NULL && known->is_direct)
		return look->summary->unheard == NULL;
	return !look->summary->lacks_backends;
}

static void account_forget(const struct look *look, const struct sample_entity *gone,
			   bool is_removed)
{
	struct account *account = look->account;
	if (account_find(account, gone->kind, gone->name) == NULL)
		return;
	struct account_entity *entity = account_find_or_add(account, gone->kind, gone->name);
	const char *cause = NULL;
	if (gone->kind == ACCOUNT_SERVICE)
		account_services_end(account, entity);
	const bool needs_status = gone->kind != ACCOUNT_SERVICE || entity->is_direct;
	if (needs_status && (entity->state != ACCOUNT_UNKNOWN || entity->in_unknown))
		cause = look->summary->unheard;
	account_set(account, gone->kind, gone->name, ACCOUNT_UNKNOWN, cause, NULL);
	if (!is_removed)
		return;
	/* A new resource of the same name has not moved from there. */
	free(entity->place);
	entity->place = NULL;
	if (entity->outages.count > 0) {
		struct account_outage *last = vec_last(&entity->outages, sizeof(*last));
		last->open = false;
	}
}

/* Returns whether it may still be configured. */
static bool account_read_gone(const struct look *look, const struct sample_entity *gone)
{
	struct removals *removals = &look->account->removals;
	if (removals_find(removals, gone->kind, gone->name, look->at_ms) != NULL)
		return false;
	const bool is_removed = account_is_removed(look, gone);
	account_forget(look, gone, is_removed);
	if (is_removed)
		removals_begin(removals, gone->kind, gone->name, look->at_ms);
	return !is_removed;
}

/* Whether the responding HAProxys have dropped a backend that a failed one still lists. If they
 * never had it, it is down with that one. */
static bool account_is_leftover(const struct account *account, const struct sample_entity *service)
{
	if ((service->traits & SAMPLE_OUTDATED) == 0)
		return false;
	const struct account_entity *known = account_find(account, service->kind, service->name);
	return known != NULL && service->tables < known->tables;
}

static void account_read_service(struct account *account, const struct sample_entity *service)
{
	account_services_read(account, service);
	if ((service->traits & SAMPLE_OUTDATED) == 0 &&
	    account_find(account, service->kind, service->name) != NULL)
		account_find_or_add(account, service->kind, service->name)->tables =
			service->tables;
}

/* Returns whether to read it at the next look, too: the cause of an outage depends on the time, and
 * on other entities. */
static bool account_read_entity(void *user, const struct sample_entity *entity)
{
	struct look *look = user;
	if ((entity->traits & SAMPLE_GONE) != 0 || account_is_leftover(look->account, entity))
		return account_read_gone(look, entity);
	removals_end(&look->account->removals, entity->kind, entity->name, look->at_ms);
	if ((entity->traits & SAMPLE_UNUSED) != 0)
		account_services_forget_unused(look->account, entity->name);
	if ((entity->traits & (SAMPLE_PART | SAMPLE_UNUSED)) != 0) {
		account_forget(look, entity, false);
		return false;
	}
	switch (entity->kind) {
	case ACCOUNT_NODE: account_read_node(look, entity); break;
	case ACCOUNT_RESOURCE: account_read_resource(look, entity); break;
	case ACCOUNT_SERVICE: account_read_service(look->account, entity); break;
	default:
		account_set(look->account, entity->kind, entity->name, entity->state, entity->cause,
			    entity->place);
		if (entity->resource != NULL)
			account_set_resource(look->account, entity->name, entity->resource);
	}
	return entity->state != ACCOUNT_UP || (entity->traits & SAMPLE_IN_TRANSITION) != 0;
}

/* A node without quorum that the others have lost knows nothing of them. */
static bool account_is_cut_off(const struct account *account, const struct sample_summary *summary)
{
	if (!summary->lacks_quorum)
		return false;
	const struct account_entity *dc = account_find(account, ACCOUNT_NODE, summary->dc);
	return dc != NULL && dc->state == ACCOUNT_DOWN;
}

static void account_note_stop(struct account *account, bool is_stopped, int64_t at_ms)
{
	if (account->is_stopped) {
		struct account_unknown *span = vec_last(&account->stopped, sizeof(*span));
		span->to_ms = at_ms;
	} else if (is_stopped) {
		VEC_ADD(&account->stopped, struct account_unknown, .from_ms = at_ms,
			.to_ms = at_ms);
	}
	account->is_stopped = is_stopped;
}

/* When the last node went down, as far as the statuses show that. */
static int64_t account_find_shutdown_ms(const struct account *account)
{
	int64_t last_ms = account->begun_ms;
	VEC_FOREACH (const struct account_entity, entity, &account->entities) {
		if (entity->kind != ACCOUNT_NODE || entity->state < ACCOUNT_PLANNED)
			continue;
		const struct account_outage *outage = vec_last(&entity->outages, sizeof(*outage));
		last_ms = MAX(last_ms, outage->from_ms);
	}
	return last_ms;
}

static void account_read_stop(const struct look *look)
{
	struct account *account = look->account;
	const enum cluster_stop stop = look->summary->stop;
	struct account_stop *last =
		account->stops.count == 0 ? NULL : vec_last(&account->stops, sizeof(*last));
	account_note_stop(account, stop != CLUSTER_STOP_NONE, look->at_ms);
	if (last != NULL && !last->is_over) {
		last->to_ms = look->at_ms;
		last->is_over = look->summary->has_status;
	} else if (stop != CLUSTER_STOP_NONE) {
		/* Nodes in standby have been down since long before their shutdown. */
		int64_t shutdown_ms = account_find_shutdown_ms(account);
		if (look->at_ms - shutdown_ms > SHUTDOWN_MS ||
		    (last != NULL && shutdown_ms < last->to_ms))
			shutdown_ms = look->at_ms;
		VEC_ADD(&account->stops, struct account_stop, .shutdown_ms = shutdown_ms,
			.to_ms = look->at_ms, .is_planned = stop != CLUSTER_STOP_UNSEEN);
	}
}

void account_load(struct account *account, const struct sample *sample)
{
	if (account->samples == NULL)
		account->samples = sample_table_new();
	sample_table_update(account->samples, sample);
}

void account_look(struct account *account, int64_t at_ms)
{
	struct sample_table *samples = account->samples;
	const struct sample_summary *summary = sample_table_summary(samples);
	struct look look = { .account = account, .summary = summary, .at_ms = at_ms };
	if (account_is_cut_off(account, summary))
		return;
	/* A stopped cluster runs nothing until it has elected a DC. */
	if (account->is_stopped && summary->is_starting)
		return;
	if (account->is_blind) {
		account_end(account, at_ms);
		sample_table_touch(samples);
	}
	account_set_time(account, at_ms, -1);
	if (account->begun_ms == 0)
		account->begun_ms = at_ms;
	/* The name stays while its source is not responding. */
	if (account->cluster == NULL || summary->is_named)
		account->cluster = summary->cluster;
	/* Causes come before their effects. */
	account_read_change(&look);
	sample_table_drain(samples, ACCOUNT_NODE, account_read_entity, &look);
	account_read_stop(&look);
	account_read_failure(&look);
	sample_table_drain(samples, ACCOUNT_RESOURCE, account_read_entity, &look);
	sample_table_drain(samples, ACCOUNT_APPLICATION, account_read_entity, &look);
	sample_table_drain(samples, ACCOUNT_SERVICE, account_read_entity, &look);
	account->lists_resources = account->lists_resources || summary->lists_resources;
	account->hung_ms = summary->hung_ms;
	account->sampled_ms = at_ms;
}

void account_update(struct account *account, const struct cluster *cluster, int64_t at_ms)
{
	struct sample sample = sample_take(cluster, NULL, CLUSTER_STOP_NONE, account->recorded);
	account_load(account, &sample);
	account_look(account, at_ms);
	sample_done(&sample);
}

void account_end(struct account *account, int64_t at_ms)
{
	account_set_time(account, at_ms, 0);
	account_note_stop(account, false, at_ms);
	VEC_FOREACH (struct account_entity, entity, &account->entities) {
		account_services_end(account, entity);
		account_end_entity(account, entity);
	}
	if (account->is_blind) {
		struct account_unknown *span = vec_last(&account->blind, sizeof(*span));
		span->to_ms = at_ms;
	}
	account->is_blind = false;
}

void account_blind(struct account *account, int64_t at_ms)
{
	if (account->is_blind)
		return;
	account_end(account, at_ms);
	account->is_blind = true;
	VEC_ADD(&account->blind, struct account_unknown, .from_ms = at_ms, .to_ms = at_ms);
}
