/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the diagnosis on every recorded state, as the input for availability reports. */

#include "engine/replay/uptime_scan.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/next_haproxy.h"
#include "collectors/next_status.h"
#include "config/cluster.h"
#include "diagnosis/recorded/diagnosis.h"
#include "engine/replay/replay_state.h"
#include "engine/replay/scan.h"
#include "history/archives/saved_history.h"
#include "history/index/index.h"
#include "history/index/index_transitions.h"
#include "history/outages/sample_stopped.h"
#include "history/outages/sample_take.h"
#include "history/recording/record.h"
#include "model/join/join.h"
#include "model/roles.h"

/* The diagnosis that holds at the last moment. */
struct held_diagnosis {
	size_t document; /* or REPLAY_STATE_NONE */
	struct arena *arena;
	bool is_readable;
	struct diagnosis parsed;
};

struct uptime_scan {
	struct map roles; /* backends to the services of `joined`: see state_watcher.find_roles */
	const struct saved_history *saved;
	const struct cluster_settings *cluster;
	struct replay_state *replay_state;
	struct silences *silences;
	struct availability *availability; /* gets the samples; or NULL */
	struct transitions_writer *writer; /* gets them otherwise */
	int64_t from_ms;
	int64_t to_ms;
	bool begun; /* the first moment was read */
	bool is_over; /* the time line has got to states after the end */
	struct vec moments; /* int64_t: the ones after the first */
	size_t next; /* index of `moments` */
	struct cluster *joined; /* the cluster at the last moment; NULL: there was none */
	bool stale; /* a status has changed since then, so the cluster must be joined again */
	char *configured; /* when the configuration had last changed that the replay state uses; or NULL */
	struct held_diagnosis diagnosis;
	enum cluster_stop stop; /* at the last moment */
	uint64_t seq;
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
	struct snapshot *snapshot = replay_state_snapshot(scan->replay_state, ++scan->seq);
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
	struct replay_state *state = scan->replay_state;
	const struct section *status = state->sources[0].section;
	bool has_haproxy = false;
	for (size_t i = 0; i < state->source_count; i++)
		has_haproxy = has_haproxy || state->sources[i].source.section == SECTION_HAPROXY;
	if (status == NULL || !(has_haproxy || scan->saved->watched))
		return;
	const char *changed = status->data.pacemaker->summary.last_change.text;
	if (state->cib != NULL && same_or_none(changed, scan->configured))
		return;
	free(scan->configured);
	scan->configured = xstrdup(changed);
	replay_state_use_configuration(state);
	replay_state_read(state);
}

static void uptime_scan_drop_diagnosis(struct held_diagnosis *held)
{
	if (held->is_readable)
		diagnosis_done(&held->parsed);
	arena_free(held->arena);
}

/* Returns whether it is a new one. */
static bool uptime_scan_read_diagnosis(struct uptime_scan *scan)
{
	struct held_diagnosis *held = &scan->diagnosis;
	if (held->document == scan->replay_state->diagnosis)
		return false;
	struct bytes text = { 0 };
	struct error ignored;
	uptime_scan_drop_diagnosis(held);
	held->document = scan->replay_state->diagnosis;
	held->arena = arena_new();
	held->is_readable = held->document != REPLAY_STATE_NONE &&
			    saved_history_read(scan->saved, held->document, &text, &ignored) &&
			    diagnosis_read(&text, held->arena, &held->parsed);
	bytes_done(&text);
	return true;
}

/* The diagnosis's problem that Pacemaker is not running, or NULL. */
static const struct problem *uptime_scan_find_stopped(const struct held_diagnosis *held)
{
	if (!held->is_readable)
		return NULL;
	VEC_FOREACH (const struct diagnosed_problem, found, &held->parsed.problems) {
		if (found->problem.id == PROBLEM_PACEMAKER_NOT_RUNNING_HERE)
			return &found->problem;
	}
	return NULL;
}

/* Releases up to b2b93b34 recorded the hosts' responses only as text. A silence has the first
 * ones, and a later diagnosis the current ones. */
static struct stopped_hosts uptime_scan_parse_stopped(const struct uptime_scan *scan,
						      const struct saved_silence *silence,
						      const struct problem *problem)
{
	const struct held_diagnosis *held = &scan->diagnosis;
	struct stopped_hosts hosts = { .count = silence->stopped_hosts,
				       .may_be_more = silence->may_be_more_stopped };
	hosts.at_once = hosts.count > 0;
	if (!held->is_readable || scan->saved->documents[held->document].at_ms < silence->from_ms)
		return hosts;
	if (problem == NULL)
		return (struct stopped_hosts){ 0 };
	const struct record_stopped old = record_parse_old_stopped(text_or(problem->evidence, ""));
	hosts.count = old.count;
	hosts.may_be_more = old.may_be_more;
	/* The problem itself stands for the last host. */
	hosts.count += hosts.count == 0 || hosts.may_be_more;
	return hosts;
}

static enum cluster_stop uptime_scan_judge_stop(const struct uptime_scan *scan, int64_t at_ms)
{
	const struct saved_silence *silence = scan->replay_state->sources[0].silence;
	if (silence == NULL || silence->reason == NULL)
		return CLUSTER_STOP_NONE;
	const struct problem *problem = uptime_scan_find_stopped(&scan->diagnosis);
	struct stopped_hosts hosts;
	if (problem != NULL && problem->stopped_hosts > 0)
		hosts = (struct stopped_hosts){ .count = problem->stopped_hosts,
						.at_once = problem->stopped_at_once };
	else
		hosts = uptime_scan_parse_stopped(scan, silence, problem);
	hosts.is_status_expired = at_ms >= index_find_expiry_ms(scan->saved, silence);
	return sample_stopped_judge(scan->joined, hosts);
}

static void uptime_scan_take_sample(struct uptime_scan *scan, int64_t at_ms)
{
	const bool is_new = uptime_scan_join(scan);
	if (scan->availability != NULL) {
		availability_update(scan->availability, scan->joined, at_ms);
		return;
	}
	const bool is_rediagnosed = uptime_scan_read_diagnosis(scan);
	const struct diagnosis *diagnosis =
		scan->diagnosis.is_readable ? &scan->diagnosis.parsed : NULL;
	const enum cluster_stop stop = uptime_scan_judge_stop(scan, at_ms);
	struct sample sample = is_new || is_rediagnosed || stop != scan->stop
				       ? sample_take(scan->joined, diagnosis, stop, true)
				       : sample_take_nodes(scan->joined, stop);
	scan->stop = stop;
	index_transitions_write(scan->writer, &sample, at_ms);
	sample_done(&sample);
}

/* A state from the very moment at which a gap begins still counts. */
static void uptime_scan_read_moment(struct uptime_scan *scan, int64_t at_ms)
{
	saved_history_silences_move(scan->silences, at_ms);
	const struct saved_silence *gap = saved_history_silences_find(scan->silences, NULL);
	if (gap == NULL || gap->from_ms == at_ms) {
		replay_state_go_to(scan->replay_state, at_ms);
		replay_state_read(scan->replay_state);
		uptime_scan_read_configuration(scan);
		uptime_scan_take_sample(scan, at_ms);
	}
	if (gap == NULL || at_ms >= scan->to_ms)
		return;
	if (scan->availability != NULL)
		availability_blind(scan->availability, at_ms);
	else
		index_transitions_write(scan->writer, NULL, at_ms);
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
		replay_state_drop_sections(scan->replay_state);
	}
}

/* Whether two rows are the same in everything that the availability record reads. */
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
	struct section *given = replay_state_get_section(scan->replay_state, document);
	bool is_plain = joined != NULL && joined->application_count == 0;
	if (given != NULL && section->kind == SECTION_HAPROXY && is_plain &&
	    uptime_scan_is_same_haproxy(given->data.haproxy, section->data.haproxy))
		section = given;
	replay_state_set_section(scan->replay_state, document, section);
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
	if (replay_state_get_section(scan->replay_state, document) != section) {
		uptime_scan_add_state(scan, document, section, NULL);
		return;
	}
	replay_state_set_section(scan->replay_state, document, section);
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

void uptime_scan_note_silences(const struct saved_history *saved, int64_t from_ms, int64_t to_ms,
			       struct availability *availability)
{
	for (size_t i = 0; i < saved->silence_count; i++) {
		const struct saved_silence *silence = &saved->silences[i];
		if (silence->source == NULL || silence->is_harmless || silence->from_ms >= to_ms ||
		    silence->to_ms <= from_ms)
			continue;
		struct availability_unknown *silent =
			vec_add(&availability->silent, sizeof(*silent));
		silent->from_ms = MAX(silence->from_ms, from_ms);
		silent->to_ms = MIN(silence->to_ms, to_ms);
		availability_format_silence(silent->cause, silence->source, silence->reason);
	}
}

static void uptime_scan_add_expiries(struct uptime_scan *scan)
{
	const size_t count = scan->moments.count;
	for (size_t i = 0; i < scan->saved->silence_count; i++) {
		const int64_t at_ms = index_find_expiry_ms(scan->saved, &scan->saved->silences[i]);
		if (at_ms > scan->from_ms && at_ms <= scan->to_ms)
			VEC_PUSH(&scan->moments, int64_t, at_ms);
	}
	if (scan->moments.count > count)
		vec_sort(&scan->moments, sizeof(int64_t), num_cmp);
}

/* Sets the end of the span, as far as it is known by now. */
static void uptime_scan_set_end(struct uptime_scan *scan, int64_t to_ms)
{
	scan->to_ms = to_ms;
	if (!scan->begun && scan->from_ms < scan->saved->from_ms)
		scan->from_ms = MIN(scan->saved->from_ms, to_ms);
	vec_done(&scan->moments);
	scan->moments = scan_moments_find(scan->saved, scan->from_ms + 1, to_ms + 1);
	uptime_scan_add_expiries(scan);
}

static struct uptime_scan *uptime_scan_new(const struct saved_history *saved,
					   const struct cluster_settings *cluster, int64_t from_ms,
					   int64_t to_ms)
{
	struct uptime_scan *scan = xcalloc(1, sizeof(*scan));
	scan->saved = saved;
	scan->cluster = cluster;
	scan->replay_state = replay_state_new(saved, cluster->zone);
	scan->replay_state->states_only = true;
	scan->silences = saved_history_silences_new(saved);
	scan->diagnosis.document = REPLAY_STATE_NONE;
	scan->from_ms = from_ms;
	uptime_scan_set_end(scan, to_ms);
	return scan;
}

struct uptime_scan *uptime_scan_begin(const struct saved_history *saved,
				      const struct cluster_settings *cluster, int64_t from_ms,
				      int64_t to_ms, struct availability *availability)
{
	struct uptime_scan *scan = uptime_scan_new(saved, cluster, from_ms, to_ms);
	scan->availability = availability;
	availability->recorded = saved->watched;
	return scan;
}

struct uptime_scan *uptime_scan_begin_index(const struct saved_history *saved,
					    const struct cluster_settings *cluster, int64_t from_ms,
					    struct transitions_writer *writer)
{
	struct uptime_scan *scan = uptime_scan_new(saved, cluster, from_ms, CLOCK_END_MS);
	scan->writer = writer;
	return scan;
}

void uptime_scan_begin_period(struct uptime_scan *scan, int64_t from_ms)
{
	const int64_t *moments = scan->moments.items;
	scan->from_ms = MAX(from_ms, scan->saved->from_ms);
	scan->begun = false;
	scan->stale = true;
	while (scan->next < scan->moments.count && moments[scan->next] <= scan->from_ms)
		scan->next++;
}

const struct cluster *uptime_scan_cluster(const struct uptime_scan *scan)
{
	return scan->joined;
}

struct state_watcher uptime_scan_watcher(struct uptime_scan *scan)
{
	return (struct state_watcher){ .zone = scan->cluster->zone,
				       .go = uptime_scan_go,
				       .take = uptime_scan_add_state,
				       .take_rows = uptime_scan_add_rows,
				       .find_roles = uptime_scan_find_roles,
				       .user = scan };
}

int64_t uptime_scan_end(struct uptime_scan *scan, int64_t to_ms)
{
	uptime_scan_set_end(scan, to_ms);
	uptime_scan_read_until(scan, INT64_MAX);
	availability_end(scan->availability, to_ms);
	uptime_scan_note_silences(scan->saved, scan->from_ms, to_ms, scan->availability);
	const int64_t from_ms = scan->from_ms;
	uptime_scan_free(scan);
	return from_ms;
}

void uptime_scan_free(struct uptime_scan *scan)
{
	if (scan == NULL)
		return;
	vec_done(&scan->moments);
	free(scan->configured);
	uptime_scan_drop_diagnosis(&scan->diagnosis);
	cluster_free(scan->joined);
	map_done(&scan->roles);
	saved_history_silences_free(scan->silences);
	replay_state_free(scan->replay_state);
	free(scan);
}
