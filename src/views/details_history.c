/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What happened to a resource: its operations and failures; and how it is configured. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/short_names.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/tri.h"
#include "report/tables/list.h"
#include "report/tables/words.h"
#include "views/details_page.h"

#define OPERATIONS_SHOWN 20

/* Whether a history row is of a leaf here: by its name, with or without the instance's number. */
static bool is_of(const struct cluster *cluster, size_t index, const char *resource)
{
	for (size_t i = index; resource != NULL && i < resource_end(cluster, index); i++) {
		const char *id = cluster->resources[i].pcmk->id;
		if (id == NULL || !pcmk_is_leaf(cluster->resources[i].pcmk))
			continue;
		size_t len = strcspn(resource, ":");
		if (strcmp(id, resource) == 0 ||
		    (strlen(id) == len && memcmp(id, resource, len) == 0))
			return true;
	}
	return false;
}

/* When a fail count is forgotten: "in 4 min". Nothing where that is not known. */
static void append_countdown(struct bytes *text, const struct details *d,
			     const struct cluster_resource *r, const struct pcmk_history *h)
{
	char left[32];
	int64_t timeout_ms = cib_failure_timeout_ms(r->cib);
	if (timeout_ms < 0)
		return;
	if (h->last_failure.ms == CLOCK_UNKNOWN) {
		bytes_printf(text, "; expires %s after the last failure",
			     details_age(timeout_ms, left, sizeof(left)));
		return;
	}
	int64_t left_ms = h->last_failure.ms + timeout_ms - d->now_ms;
	if (left_ms <= 0)
		bytes_append_string(text, "; expires at the next cluster recheck");
	else
		bytes_printf(text, "; expires in %s", details_age(left_ms, left, sizeof(left)));
}

/* A heading of what may be older than the rest of the status. */
static void begin_section(struct details *d, const char *title)
{
	const struct pacemaker *status = d->cluster->pacemaker;
	char lag[32];
	details_section_of(d, title, SECTION_PACEMAKER);
	if (status != NULL && status->history_of != NULL)
		details_say(d, ROLE_DIM, "This section is %s older than the rest.",
			    details_age(status->history_lag_ms, lag, sizeof(lag)));
}

static void add_fail_counts(struct details *d, size_t index)
{
	size_t shown = 0;
	begin_section(d, "Fail counts");
	for (size_t i = index; i < resource_end(d->cluster, index); i++) {
		const struct cluster_resource *r = &d->cluster->resources[i];
		for (size_t f = 0; f < r->fail_count_count; f++) {
			const struct pcmk_history *h = r->fail_counts[f];
			struct bytes text = { 0 };
			char number[32];
			char when[96];
			bytes_printf(&text, "%s: %s", h->resource,
				     details_score(h->fail_count, number, sizeof(number)));
			if (r->migration_threshold > 0)
				bytes_printf(&text, "/%s",
					     details_score(r->migration_threshold, number,
							   sizeof(number)));
			if (h->last_failure.text != NULL)
				bytes_printf(&text, ", last failure %s",
					     details_when(d, &h->last_failure, when, sizeof(when)));
			append_countdown(&text, d, r, h);
			details_row(d, h->node, ROLE_WARNING, text.data);
			details_link(d, SUBJECT_NODE, h->node);
			bytes_done(&text);
			shown++;
		}
	}
	if (shown == 0)
		details_say(d, ROLE_DIM, "None.");
}

static void add_failures(struct details *d, size_t index)
{
	const struct pacemaker *p = d->cluster->pacemaker;
	bool titled = false;
	for (size_t i = 0; p != NULL && i < p->failure_count; i++) {
		const struct pcmk_failure *f = &p->failures[i];
		struct bytes text = { 0 };
		char when[96];
		if (!is_of(d->cluster, index, f->resource))
			continue;
		if (!titled)
			details_section_of(d, "Failed actions", SECTION_PACEMAKER);
		titled = true;
		bytes_printf(&text, "%s: %s", text_or(f->task, f->key),
			     text_or(f->rc_text, "failed"));
		if (f->status != NULL)
			bytes_printf(&text, " (%s)", f->status);
		if (f->exit_reason != NULL)
			bytes_printf(&text, ": %s", f->exit_reason);
		if (f->last_change.text != NULL)
			bytes_printf(&text, ", %s",
				     details_when(d, &f->last_change, when, sizeof(when)));
		details_row(d, text_or(f->node, "?"), ROLE_WARNING, text.data);
		details_link_row(d, &failures_table, i);
		bytes_done(&text);
	}
}

/* An operation with whom and where it was. */
struct done {
	const struct pcmk_history *history;
	const struct pcmk_operation *operation;
};

/* Newest first; those of no known time last; of one time as they are told. */
static int by_time(const void *a, const void *b)
{
	const struct done *x = a;
	const struct done *y = b;
	if (x->operation->last_change.ms != y->operation->last_change.ms)
		return x->operation->last_change.ms < y->operation->last_change.ms ? 1 : -1;
	if (x->operation->call != y->operation->call)
		return x->operation->call < y->operation->call ? 1 : -1;
	return (x->operation > y->operation) - (x->operation < y->operation);
}

/* Whether a result is one of a resource that is well: "ok", "not running" or, of a check, "promoted". */
static bool is_usual(int rc)
{
	return rc == 0 || rc == 7 || rc == 8;
}

static void add_operation(struct details *d, const struct done *done)
{
	const struct pcmk_operation *o = done->operation;
	struct bytes text = { 0 };
	char when[96];
	char took[32];
	bytes_printf(&text, "%s %s", done->history->resource, text_or(o->task, "?"));
	if (o->interval_ms > 0)
		bytes_printf(&text, " interval=%s",
			     clock_duration(o->interval_ms, took, sizeof(took)));
	bytes_printf(&text, ": %s", text_or(o->rc_text, "?"));
	if (o->exec_ms >= 0)
		bytes_printf(&text, ", took %s", clock_duration(o->exec_ms, took, sizeof(took)));
	if (o->last_change.text != NULL)
		bytes_printf(&text, ", %s", details_when(d, &o->last_change, when, sizeof(when)));
	const char *node = done->history->node;
	details_row(d, text_or(node, "?"), is_usual(o->rc) ? ROLE_TEXT : ROLE_WARNING, text.data);
	bytes_done(&text);
}

static void collect_operations(const struct cluster *cluster, size_t resource, struct vec *all)
{
	for (size_t i = cluster_history_first(cluster, resource); i != CLUSTER_NONE;
	     i = cluster_history_next(cluster, i)) {
		const struct pcmk_history *h = &cluster->pacemaker->history[i];
		for (size_t o = 0; o < h->operation_count; o++) {
			struct done *done = vec_push(all, sizeof(*done));
			*done = (struct done){ h, &h->operations[o] };
		}
	}
}

static void add_operations(struct details *d, size_t index)
{
	struct vec all = { 0 };
	begin_section(d, "Operation history");
	for (size_t i = index; i < resource_end(d->cluster, index); i++) {
		const struct cluster_resource *r = &d->cluster->resources[i];
		/* Instances of one id share their histories; the first that is here tells them. */
		if (pcmk_is_leaf(r->pcmk) && (r->head == i || r->head < index))
			collect_operations(d->cluster, i, &all);
	}
	struct done *items = all.items;
	if (all.count > 1)
		qsort(items, all.count, sizeof(*items), by_time);
	for (size_t i = 0; i < all.count && i < OPERATIONS_SHOWN; i++)
		add_operation(d, &items[i]);
	if (all.count > OPERATIONS_SHOWN)
		details_say(d, ROLE_DIM, "… and %zu older operations.",
			    all.count - OPERATIONS_SHOWN);
	if (all.count == 0)
		details_say(d, ROLE_DIM, "None reported.");
	vec_done(&all);
}

void details_history(struct details *d, size_t index)
{
	add_fail_counts(d, index);
	add_failures(d, index);
	add_operations(d, index);
}

static void add_pairs(struct details *d, const char *title, const struct cib_pairs *pairs)
{
	struct short_names *names = short_names_suspend();
	for (size_t i = 0; i < pairs->count; i++) {
		const struct cib_pair *pair = &pairs->items[i];
		if (i == 0)
			details_say(d, ROLE_STRONG, "%s", title);
		details_rowf(d, "", ROLE_TEXT, "%s = %s%s%s%s%s", pair->name, pair->value,
			     pair->from != NULL ? "  (from " : "", text_or(pair->from, ""),
			     pair->from != NULL ? ")" : "",
			     pair->conditional ? "  (rule-based)" : "");
	}
	short_names_resume(names);
}

static void add_configured_operation(struct details *d, const struct cib_operation *o)
{
	details_rowf(d, "", ROLE_TEXT, "%s%s%s%s%s%s%s", text_or(o->name, "?"),
		     arena_prefixed(d->arena, " role=", o->role),
		     o->interval_ms > 0 ? " interval=" : "", o->interval_ms > 0 ? o->interval : "",
		     arena_prefixed(d->arena, " timeout=", o->timeout),
		     arena_prefixed(d->arena, " on-fail=", o->on_fail),
		     o->enabled == TRI_FALSE ? " enabled=false" : "");
}

void details_configuration(struct details *d, size_t index)
{
	const struct cib_resource *r = d->cluster->resources[index].cib;
	if (!details_section_cib(d, "Configuration"))
		return;
	if (r == NULL) {
		details_say(d, ROLE_DIM, "This resource is not in the CIB.");
		return;
	}
	details_row(d, "id", ROLE_TEXT, r->id);
	details_row(d, "kind", ROLE_TEXT, cib_kind_name(r->kind));
	details_row(d, "template", ROLE_TEXT, r->template_id);
	add_pairs(d, "Parameters", &r->parameters);
	add_pairs(d, "Meta attributes", &r->meta);
	add_pairs(d, "Utilization", &r->utilization);
	if (r->operation_count > 0)
		details_say(d, ROLE_STRONG, "Operations");
	for (size_t i = 0; i < r->operation_count; i++)
		add_configured_operation(d, &r->operations[i]);
}
