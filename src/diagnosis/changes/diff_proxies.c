/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects HAProxy's changes, separately for each instance, since each has its own view of the
 * servers. */

#include <string.h>

#include "base/attr.h"
#include "base/hash.h"
#include "base/text.h"
#include "diagnosis/changes/diff_common.h"
#include "diagnosis/changes/process.h"
#include "diagnosis/wording/role_change.h"
#include "model/visibility.h"

/* A source that has failed is polled again within this time. */
#define RETRY_S 30

/* One instance, before and now. */
struct diff_instance {
	const char *name;
	const struct haproxy *before; /* NULL: it is not compared */
	const struct haproxy *now;
	size_t first; /* the index of its first row among those of all instances */
	const struct hap_row **pairs; /* per row now: its row before, or NULL */
	bool *found; /* per row before: it still exists */
	struct process_signs signs;
	struct role_tally tally; /* of the current backend */
	bool was_unreadable; /* at the last poll, so `before` is older */
	bool reloaded;
	bool another; /* of several processes another one has answered (nbproc): its counters are its own */
	bool several; /* there are other instances, so a text names this one */
};

/* Returns the instance of a row. Call it for the rows in order. */
static struct diff_instance *diff_proxies_instance(struct diff *d, size_t row)
{
	const struct diff_instance *last = &d->instances[d->instance];
	if (row == 0)
		d->instance = 0;
	else if (row == last->first + last->now->row_count)
		d->instance++;
	return &d->instances[d->instance];
}

void diff_pair_rows(struct diff *d)
{
	for (size_t i; slices_next(&d->slices, d->now->proxy_count, &i);) {
		struct diff_instance *in = diff_proxies_instance(d, i);
		if (in->before == NULL)
			continue;
		if (i == in->first) {
			hap_finder_done(&d->rows);
			d->rows = (struct hap_finder){ .rows = in->before->rows,
						       .count = in->before->row_count };
		}
		const struct hap_row *row = &in->now->rows[i - in->first];
		const struct hap_row *old = hap_find(&d->rows, row);
		in->pairs[i - in->first] = old;
		if (old == NULL)
			continue;
		in->found[old - in->before->rows] = true;
		const int64_t *was = old->numbers;
		const int64_t *is = row->numbers;
		if (was[HAP_PID] >= 0 && is[HAP_PID] >= 0 && was[HAP_PID] != is[HAP_PID])
			in->another = true;
		process_signs_add(&in->signs, row, was[HAP_STOT], was[HAP_LASTCHG]);
	}
}

static struct process_id diff_proxies_process(const struct haproxy *haproxy)
{
	const struct hap_info *info = haproxy->info;
	return info == NULL ? (struct process_id){ -1, -1 }
			    : (struct process_id){ info->pid, info->uptime_s };
}

/* A reload keeps the socket open. One that comes back with a new process was down. */
static const char *diff_proxies_renewal_text(const struct diff_instance *in)
{
	const int64_t uptime_s = in->signs.is.uptime_s;
	if (!in->was_unreadable)
		return "reloaded";
	return uptime_s >= 0 && uptime_s <= RETRY_S ? "restarted" : "reloaded or restarted";
}

static void diff_proxies_check_reload(struct diff *d, struct diff_instance *in)
{
	in->signs.was = diff_proxies_process(in->before);
	in->signs.is = diff_proxies_process(in->now);
	in->reloaded = !in->another && process_is_another(&in->signs);
	if (!in->reloaded)
		return;
	const struct statement statement = { .name = "HAProxy",
					     .state = diff_proxies_renewal_text(in),
					     .location = in->name };
	event_set_location(
		event_add_statement(d->out, EVENT_PROXY, SEVERITY_INFO, in->name, &statement),
		in->name);
}

static struct statement diff_proxies_describe_state(struct diff *d, const struct diff_instance *in,
						    const struct hap_row *row,
						    enum hap_state before, enum severity *severity)
{
	enum timeline_kind change = change_row_kind(row);
	struct statement statement = { .verb = VERB_IS, .state = diff_name(row->status) };
	bool undone = in->reloaded && (before == HAP_STATE_DRAIN || before == HAP_STATE_MAINT);
	*severity = SEVERITY_INFO;
	if (change != TIMELINE_KIND_COUNT) {
		statement = change_statement(change, NULL);
		*severity = change_kind_severity(change);
	}
	switch (row->state) {
	case HAP_STATE_NO_CHECK: statement.state = "in use with no health check"; FALLTHROUGH;
	case HAP_STATE_UP:
		if (undone) {
			*severity = SEVERITY_WARNING;
			statement.why = "the reload cleared its drain or maintenance state";
		}
		break;
	case HAP_STATE_DOWN:
		statement.why = row->type == HAP_SERVER ? change_check_text(row, d->arena) : NULL;
		break;
	case HAP_STATE_MAINT: statement.state = "in maintenance"; break;
	case HAP_STATE_DRAIN: statement.why = "no new connections"; break;
	case HAP_STATE_NOLB:
		statement.state = "not accepting new connections";
		statement.reason = "NOLB";
		break;
	case HAP_STATE_OPEN:
		statement.state = "open";
		*severity = SEVERITY_OK;
		break;
	case HAP_STATE_FULL:
		statement.state = "full";
		*severity = SEVERITY_CRITICAL;
		break;
	default: break;
	}
	return statement;
}

static const char *diff_proxies_row_subject(struct diff *d, const struct hap_row *row)
{
	if (row->type == HAP_SERVER || row->type == HAP_LISTENER)
		return arena_printf(d->arena, "%s/%s", diff_name(row->proxy), diff_name(row->name));
	return diff_name(row->proxy);
}

/* Seeds of event.digest, above every enumerator that is mixed in. */
enum { DIGEST_ADDED = 0x100, DIGEST_REMOVED = 0x200, DIGEST_STATE = 0x300, DIGEST_ROLE = 0x400 };

/* What tells one change of a row from another: its new state, and the check that failed. */
static uint64_t diff_proxies_digest_state(struct diff *d, const struct hap_row *row)
{
	const bool has_failed = row->type == HAP_SERVER && row->state == HAP_STATE_DOWN;
	return hash_text(hash_mix(DIGEST_STATE, row->state),
			 has_failed ? change_check_text(row, d->arena) : NULL);
}

static struct event *diff_proxies_add(struct diff *d, const struct diff_instance *in,
				      const struct hap_row *row, enum severity severity,
				      uint64_t digest, struct statement statement)
{
	statement.kind = hap_type_name(row->type);
	statement.name = diff_proxies_row_subject(d, row);
	struct event *event =
		event_add_statement(d->out, EVENT_PROXY, severity, statement.name, &statement);
	event->digest = hash_mix(hash_mix(digest, row->type), severity);
	event_set_owner(event, strlen(diff_name(row->proxy)));
	event_set_instance(event, in->name, in->several);
	return event;
}

static void diff_proxies_add_role(struct diff *d, const struct diff_instance *in,
				  struct role_change change)
{
	if (change.row == NULL || !diff_room(d))
		return;
	struct statement statement = change_statement(change.kind, NULL);
	statement.why = change.text;
	uint64_t digest = hash_mix(DIGEST_ROLE, change.kind);
	if (change.kind == TIMELINE_SERVER_DOWN)
		digest = diff_proxies_digest_state(d, change.row);
	for (size_t i = 0; i < ARRAY_SIZE(change.primaries) && change.primaries[i] != NULL; i++)
		digest = hash_text(digest, change.primaries[i]->name);
	struct event *event = diff_proxies_add(d, in, change.row, change_kind_severity(change.kind),
					       digest, statement);
	event->change = true;
	event->is_switchover = change.kind == TIMELINE_SWITCHOVER;
}

/* False if the row compares like that of any pool. */
static bool diff_proxies_compare_role(struct diff *d, struct diff_instance *in, size_t i)
{
	const struct hap_row *row = &in->now->rows[i];
	/* A backend's row follows those of its servers. */
	const bool is_backend = i > 0 && row->type == HAP_BACKEND;
	const uint32_t service = d->now->proxies[in->first + i - is_backend].service;
	struct role_change change = { 0 };
	if (service == 0)
		return false;
	const struct cluster_service *s = &d->now->services[service - 1];
	const int64_t elapsed_ms = d->now->snapshot->wall_ms - d->before->snapshot->wall_ms;
	role_change_tally(&in->tally, s, in->pairs[i], row, elapsed_ms / 1000);
	if (is_backend)
		change = role_change_conclude(&in->tally, in->now, d->arena);
	if (change.row == NULL && !role_change_find(s, in->pairs[i], row, d->arena, &change))
		return false;
	diff_proxies_add_role(d, in, change);
	return true;
}

static void diff_proxies_compare_row(struct diff *d, const struct diff_instance *in, size_t i)
{
	const struct hap_row *row = &in->now->rows[i];
	const struct hap_row *old = in->pairs[i];
	const enum row_edit edit = compare_row(old, row).edit;
	enum severity severity;
	if (edit == ROW_ADDED && row->type != HAP_LISTENER && diff_room(d)) {
		diff_proxies_add(d, in, row, SEVERITY_INFO, DIGEST_ADDED,
				 (struct statement){ .verb = VERB_IS, .state = "new" });
	} else if (edit == ROW_NEW_STATE && diff_room(d)) {
		const struct statement statement =
			diff_proxies_describe_state(d, in, row, old->state, &severity);
		const bool is_planned =
			haproxy_is_maint_or_drain(old) || haproxy_is_maint_or_drain(row);
		diff_proxies_add(d, in, row, severity, diff_proxies_digest_state(d, row), statement)
			->change = !is_planned;
	}
}

/* Reports rows that are gone, and the number of changes that were left out. */
static void diff_proxies_add_rest(struct diff *d, const struct diff_instance *in)
{
	for (size_t i = 0; i < in->before->row_count; i++) {
		const struct hap_row *row = &in->before->rows[i];
		if (!in->found[i] && row->type != HAP_LISTENER && diff_room(d))
			diff_proxies_add(d, in, row, SEVERITY_INFO, DIGEST_REMOVED,
					 (struct statement){ .verb = VERB_IS_NO_LONGER,
							     .state = "configured" });
	}
	if (d->more > 0)
		event_set_location(event_list_add(d->out, EVENT_PROXY, SEVERITY_WARNING, in->name,
						  "and %zu more changes in %s", d->more, in->name),
				   in->name);
}

void diff_rows(struct diff *d)
{
	for (size_t i; slices_next(&d->slices, d->now->proxy_count, &i);) {
		struct diff_instance *in = diff_proxies_instance(d, i);
		if (in->before == NULL)
			continue;
		if (i == in->first) {
			d->room = DIFF_TOLD_MAX;
			d->more = 0;
			diff_proxies_check_reload(d, in);
		}
		if (!diff_proxies_compare_role(d, in, i - in->first))
			diff_proxies_compare_row(d, in, i - in->first);
		if (i + 1 == in->first + in->now->row_count)
			diff_proxies_add_rest(d, in);
	}
}

/* The former data of a source's instance. NULL: there is none, or it is the very same section. */
static const struct haproxy *diff_proxies_find_before(const struct snapshot_source *old,
						      const struct snapshot_source *now)
{
	if (old == NULL || old->section == NULL || old->section == now->section ||
	    old->section->kind != SECTION_HAPROXY || old->section->data.haproxy->row_count == 0)
		return NULL;
	return old->section->data.haproxy;
}

void diff_instances(struct diff *d)
{
	const struct haproxy *now;
	size_t cap = 0;
	size_t rows = 0;
	for (size_t i = 0; (now = snapshot_haproxy(d->now->snapshot, &i)) != NULL; i++) {
		const struct snapshot_source *source = &d->now->snapshot->sources[i];
		const struct snapshot_source *old =
			snapshot_source_find(d->before->snapshot, source->name, i);
		const struct haproxy *before = diff_proxies_find_before(old, source);
		if (now->row_count == 0)
			continue;
		d->instances = arena_grow(d->arena, d->instances, d->instance_count, &cap,
					  sizeof(*d->instances));
		d->instances[d->instance_count++] = (struct diff_instance){
			.name = text_or(source->instance, source->name),
			.before = before,
			.was_unreadable = old != NULL && visibility_has_failed(old),
			.now = now,
			.first = rows,
			.pairs = arena_array(d->arena, now->row_count, sizeof(struct hap_row *)),
			.found = arena_array(d->arena, before == NULL ? 0 : before->row_count,
					     sizeof(bool)),
			.several = now->row_count < d->now->proxy_count,
		};
		rows += now->row_count;
	}
}
