/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/replay/uptime_scan.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/vec.h"
#include "collectors/next_haproxy.h"
#include "collectors/next_status.h"
#include "config/cluster.h"
#include "engine/replay/scan.h"
#include "engine/replay/scene.h"
#include "history/archives/past.h"
#include "history/outages/account_delta.h"
#include "history/timeline/periods.h"
#include "model/cib.h"
#include "model/join/join.h"
#include "model/roles.h"

struct uptime_scan {
	struct map roles; /* backends to the services of `joined`: see state_watcher.find_roles */
	const struct past *past;
	const struct cluster_settings *cluster;
	struct scene *scene;
	struct silences *silences;
	struct account *account;
	int64_t from_ms;
	int64_t to_ms;
	bool begun; /* the first moment was read */
	bool is_over; /* the time line has got to states after the end */
	struct vec moments; /* int64_t: the ones after the first */
	size_t next; /* index of `moments` */
	struct cluster *joined; /* the cluster at the last moment; NULL: there was none */
	bool stale; /* a status has changed since then, so the cluster must be joined again */
	char *configured; /* when the configuration had last changed that the scene uses; or NULL */
	uint64_t seq;
	struct account_delta *delta; /* of the current period, or NULL */
	size_t hashed_cib; /* the document of `cib_hash`, or SCENE_NONE */
	uint64_t cib_hash;
};

/* Whether two snapshots have the same data of the same sources. */
static bool uptime_scan_is_same(const struct snapshot *a, const struct snapshot *b)
{
	bool same = a->source_count == b->source_count && a->cib == b->cib &&
		    a->mounts == b->mounts && a->network_count == b->network_count;
	for (size_t i = 0; same && i < a->network_count; i++)
		same = a->network[i].section == b->network[i].section;
	for (size_t i = 0; same && i < a->source_count; i++) {
		const struct snapshot_source *x = &a->sources[i];
		const struct snapshot_source *y = &b->sources[i];
		same = x->section == y->section && x->status.state == y->status.state &&
		       strcmp(x->status.reason, y->status.reason) == 0;
	}
	return same;
}

/* Joins the cluster again if something is new that the join reads, and returns whether it did. */
static bool uptime_scan_join(struct uptime_scan *scan)
{
	struct snapshot *snapshot = scene_snapshot(scan->scene, ++scan->seq);
	const bool is_new = scan->joined == NULL || scan->stale ||
			    !uptime_scan_is_same(snapshot, scan->joined->snapshot);
	if (is_new) {
		snapshot->cluster_name = scan->cluster->name;
		snapshot->rules = scan->cluster->applications;
		snapshot->rule_count = scan->cluster->application_count;
		snapshot->purposes = scan->cluster->purposes;
		snapshot->purpose_count = scan->cluster->purpose_count;
		cluster_free(scan->joined);
		scan->joined = join_cluster_build(snapshot, scan->cluster->aliases,
						  scan->cluster->alias_count);
		scan->stale = false;
		map_done(&scan->roles);
		for (size_t i = 0; i < scan->joined->service_count; i++) {
			if (roles_expect_down(&scan->joined->services[i]))
				map_add(&scan->roles, scan->joined->services[i].backend, i);
		}
	}
	snapshot_unref(snapshot);
	return is_new;
}

/* Only the CIB says which VIPs lead to which services. It is recorded with each status, so it is read only if its configuration has changed. */
static void uptime_scan_read_configuration(struct uptime_scan *scan)
{
	struct scene *scene = scan->scene;
	const struct section *status = scene->sources[0].section;
	bool has_haproxy = false;
	for (size_t i = 0; i < scene->source_count; i++)
		has_haproxy = has_haproxy || scene->sources[i].source.section == SECTION_HAPROXY;
	if (status == NULL || !(has_haproxy || scan->past->watched))
		return;
	const char *changed = status->data.pacemaker->summary.last_change.text;
	if (scene->cib != NULL && same_or_none(changed, scan->configured))
		return;
	free(scan->configured);
	scan->configured = changed == NULL ? NULL : xstrdup(changed);
	scene_use_configuration(scene);
	scene_read(scene);
}

/* A state from the very moment at which a gap begins still counts. */
static void uptime_scan_read_moment(struct uptime_scan *scan, int64_t at_ms)
{
	past_silences_move(scan->silences, at_ms);
	const struct past_silence *gap = past_silences_find(scan->silences, NULL);
	if (gap == NULL || gap->from_ms == at_ms) {
		scene_go_to(scan->scene, at_ms);
		scene_read(scan->scene);
		uptime_scan_read_configuration(scan);
		if (uptime_scan_join(scan))
			account_update(scan->account, scan->joined, at_ms);
		else
			account_repeat(scan->account, scan->joined, at_ms);
	}
	if (gap != NULL && at_ms < scan->to_ms)
		account_blind(scan->account, at_ms);
}

/* Reads the first moment, and those before `until_ms`. */
static void uptime_scan_read_until(struct uptime_scan *scan, int64_t until_ms)
{
	const int64_t *moments = scan->moments.items;
	if (!scan->begun)
		uptime_scan_read_moment(scan, scan->from_ms);
	scan->begun = true;
	for (; scan->next < scan->moments.count && moments[scan->next] < until_ms; scan->next++)
		uptime_scan_read_moment(scan, moments[scan->next]);
}

/* The next state can change the sections of the last one: so read all moments before it first. */
static void uptime_scan_go(void *user, int64_t at_ms)
{
	struct uptime_scan *scan = user;
	int64_t until_ms = MIN(at_ms, scan->to_ms);
	if (until_ms > scan->from_ms)
		uptime_scan_read_until(scan, until_ms);
	if (at_ms > scan->to_ms && !scan->is_over) {
		scan->is_over = true;
		scene_drop_sections(scan->scene);
	}
}

/* Whether two rows are the same in everything that the account reads. */
static bool uptime_scan_is_same_row(const struct hap_row *x, const struct hap_row *y)
{
	return x->type == y->type && x->state == y->state &&
	       hap_gets_clients(x) == hap_gets_clients(y) && same_or_none(x->proxy, y->proxy) &&
	       same_or_none(x->name, y->name) && same_or_none(x->status, y->status) &&
	       same_or_none(x->texts[HAP_LAST_CHK], y->texts[HAP_LAST_CHK]) &&
	       same_or_none(x->texts[HAP_CHECK_STATUS], y->texts[HAP_CHECK_STATUS]);
}

static bool uptime_scan_is_same_haproxy(const struct haproxy *a, const struct haproxy *b)
{
	bool same = a->row_count == b->row_count;
	for (size_t i = 0; same && i < a->row_count; i++)
		same = uptime_scan_is_same_row(&a->rows[i], &b->rows[i]);
	return same;
}

/* A new status changes the cluster in place. The join derives values from the resources, so it must run again when one has changed. */
static void uptime_scan_add_state(void *user, size_t document, struct section *section,
				  const struct status_news *news)
{
	struct uptime_scan *scan = user;
	const struct cluster *joined = scan->joined;
	if (scan->is_over)
		return;
	struct section *given = scene_get_section(scan->scene, document);
	bool is_plain = joined != NULL && joined->application_count == 0;
	if (given != NULL && section->kind == SECTION_HAPROXY && is_plain &&
	    uptime_scan_is_same_haproxy(given->data.haproxy, section->data.haproxy))
		section = given;
	scene_set_section(scan->scene, document, section);
	if (news == NULL || joined == NULL)
		return;
	/* A VIP's operation history determines whether an address left on a node is a stray VIP. */
	const bool may_stray = news->histories.count > 0 && joined->snapshot->network_count > 0;
	if (news->resources || may_stray || !is_plain || joined->unclean != CLUSTER_NONE)
		scan->stale = true;
}

static void uptime_scan_add_rows(void *user, size_t document, struct section *section,
				 const struct vec *replaced)
{
	struct uptime_scan *scan = user;
	if (scan->is_over)
		return;
	if (scene_get_section(scan->scene, document) != section) {
		uptime_scan_add_state(scan, document, section, NULL);
		return;
	}
	scene_set_section(scan->scene, document, section);
	if (scan->joined != NULL && scan->joined->application_count > 0)
		scan->stale = true;
	VEC_FOREACH (const struct replaced_row, row, replaced)
		scan->stale = scan->stale || !uptime_scan_is_same_row(&row->before, row->now);
}

static const struct cluster_service *uptime_scan_find_roles(void *user, const char *backend)
{
	const struct uptime_scan *scan = user;
	const size_t at = map_get(&scan->roles, backend);
	return at == MAP_NONE ? NULL : &scan->joined->services[at];
}

static void uptime_scan_note_silences(const struct past *past, int64_t from_ms, int64_t to_ms,
				      struct account *account)
{
	for (size_t i = 0; i < past->silence_count; i++) {
		const struct past_silence *silence = &past->silences[i];
		if (silence->source == NULL || silence->from_ms >= to_ms ||
		    silence->to_ms <= from_ms)
			continue;
		struct account_unknown *silent = vec_add(&account->silent, sizeof(*silent));
		silent->from_ms = MAX(silence->from_ms, from_ms);
		silent->to_ms = MIN(silence->to_ms, to_ms);
		account_format_silence(silent->cause, silence->source, silence->reason);
	}
}

/* Sets the end of the span, as far as it is known by now. */
static void uptime_scan_set_end(struct uptime_scan *scan, int64_t to_ms)
{
	scan->to_ms = to_ms;
	if (!scan->begun && scan->from_ms < scan->past->from_ms)
		scan->from_ms = MIN(scan->past->from_ms, to_ms);
	vec_done(&scan->moments);
	scan->moments = scan_moments_find(scan->past, scan->from_ms + 1, to_ms + 1);
}

struct uptime_scan *uptime_scan_begin(const struct past *past,
				      const struct cluster_settings *cluster, int64_t from_ms,
				      int64_t to_ms, struct account *account)
{
	struct uptime_scan *scan = xcalloc(1, sizeof(*scan));
	scan->past = past;
	scan->cluster = cluster;
	scan->scene = scene_new(past, cluster->zone);
	scan->scene->states_only = true;
	scan->silences = past_silences_new(past);
	scan->account = account;
	scan->hashed_cib = SCENE_NONE;
	account->recorded = past->watched;
	scan->from_ms = from_ms;
	uptime_scan_set_end(scan, to_ms);
	return scan;
}

static uint64_t uptime_scan_hash_contents(const struct cib *cib)
{
	uint64_t hash = hash_mix(cib->digest, (uint64_t)cib->epoch);
	for (size_t i = 0; i < cib->resource_count; i++) {
		for (size_t k = 0; k < cib->node_count; k++)
			hash = hash_text(hash, cib_refusal_reason(cib, cib->resources[i].id,
								  cib->nodes[k].name));
	}
	return hash;
}

/* Hashes the CIB in use by its contents, because its document depends on the start of the scan. */
static uint64_t uptime_scan_hash_cib(struct uptime_scan *scan)
{
	const struct scene *scene = scan->scene;
	if (scene->sources[0].cib != scan->hashed_cib) {
		scan->hashed_cib = scene->sources[0].cib;
		scan->cib_hash =
			scene->cib == NULL ? 0 : uptime_scan_hash_contents(scene->cib->data.cib);
	}
	return scan->cib_hash;
}

static uint64_t uptime_scan_begin_period(void *user, const struct period *period)
{
	struct uptime_scan *scan = user;
	uint64_t hash = hash_text(uptime_scan_hash_cib(scan), scan->configured);
	/* The scene has the sources of the whole past. */
	for (size_t i = 0; i < scan->scene->source_count; i++) {
		const struct scene_source *from = &scan->scene->sources[i];
		hash = hash_text(hash_text(hash, from->source.name), from->recorded_name);
	}
	scan->delta = account_delta_begin(scan->account, period->from_ms);
	return hash;
}

static void uptime_scan_write_period(void *user, const struct period *period, struct bytes *out)
{
	struct uptime_scan *scan = user;
	const size_t cib = scan->scene->sources[0].cib;
	account_delta_write(scan->delta, out);
	stash_write_text(out, scan->configured);
	stash_write_number(out, cib != scan->hashed_cib);
	if (cib == scan->hashed_cib)
		return;
	stash_write_number(out, (int64_t)cib - (int64_t)period->first_document);
	stash_write_number(out, (int64_t)uptime_scan_hash_cib(scan));
}

static bool uptime_scan_apply_period(void *user, const struct period *period,
				     struct stash_reader *in)
{
	struct uptime_scan *scan = user;
	const int64_t *moments = scan->moments.items;
	if (!account_delta_apply(scan->delta, in))
		return false;
	const char *configured = stash_read_text(in);
	free(scan->configured);
	scan->configured = configured == NULL ? NULL : xstrdup(configured);
	if (stash_read_number(in) != 0) {
		scan->hashed_cib =
			(size_t)((int64_t)period->first_document + stash_read_number(in));
		scan->cib_hash = (uint64_t)stash_read_number(in);
		scan->scene->sources[0].cib = scan->hashed_cib;
	}
	while (scan->next < scan->moments.count && moments[scan->next] < period->to_ms)
		scan->next++;
	scene_drop_sections(scan->scene);
	scan->stale = true;
	return true;
}

static void uptime_scan_end_period(void *user)
{
	struct uptime_scan *scan = user;
	account_delta_end(scan->delta);
	scan->delta = NULL;
}

struct state_watcher uptime_scan_watcher(struct uptime_scan *scan)
{
	static const struct period_hooks hooks = { .begin = uptime_scan_begin_period,
						   .apply = uptime_scan_apply_period,
						   .write = uptime_scan_write_period,
						   .end = uptime_scan_end_period };
	return (struct state_watcher){ .zone = scan->cluster->zone,
				       .go = uptime_scan_go,
				       .take = uptime_scan_add_state,
				       .take_rows = uptime_scan_add_rows,
				       .find_roles = uptime_scan_find_roles,
				       .periods = &hooks,
				       .user = scan };
}

int64_t uptime_scan_end(struct uptime_scan *scan, int64_t to_ms)
{
	uptime_scan_set_end(scan, to_ms);
	uptime_scan_read_until(scan, INT64_MAX);
	account_end(scan->account, to_ms);
	uptime_scan_note_silences(scan->past, scan->from_ms, to_ms, scan->account);
	int64_t from_ms = scan->from_ms;
	vec_done(&scan->moments);
	free(scan->configured);
	cluster_free(scan->joined);
	map_done(&scan->roles);
	past_silences_free(scan->silences);
	scene_free(scan->scene);
	free(scan);
	return from_ms;
}
