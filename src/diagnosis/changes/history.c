/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers a cluster's state across polls, and tracks HAProxy's rows. Problems are tracked in
 * history_problems.c, and nodes in nodes.c. */

#include "diagnosis/changes/history.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/slices.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/process.h"
#include "diagnosis/changes/runs.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "model/visibility.h"

/* An instance of HAProxy in the cluster that is observed. */
struct seen_instance {
	size_t first; /* the index of its first row in cluster.proxies */
	struct history_instance *kept;
	struct process_signs signs;
	bool is_new; /* this reading was not observed before */
	int64_t read_ms;
	int64_t interval_ms;
	bool reloaded;
	bool comparable; /* its counters continue those of the last reading */
	int64_t saved_uptime_ms; /* of a saved answer that is read alone; -1: there will be others */
	bool is_same_moment; /* this saved answer has the uptime of the last one */
	bool is_file;
	int64_t accepted; /* see requests_are_own() */
	int64_t begun; /* the sessions of its frontends, less a second's worth */
	/* The errors of its frontends less those of its backends: in this poll, and recently. */
	int64_t astray;
	int64_t recent_astray;
	int64_t unrelayed; /* as in struct request_meter_reading */
	int64_t paged; /* likewise */
};

/* A frontend or backend in the cluster that is observed. */
struct seen_proxy {
	size_t index; /* in cluster.proxies */
	const struct seen_instance *instance;
};

struct observation {
	struct history *history;
	const struct cluster *cluster;
	struct history_moment moment;
	struct slices slices;
	struct vec instances; /* of struct seen_instance, in the order of the rows */
	struct vec proxies; /* struct seen_proxy */
	size_t begun; /* number of instances whose rows are being read or were read */
};

struct history *history_new(void)
{
	struct history *history = xcalloc(1, sizeof(*history));
	history->observed_ms = -1;
	history->judged_ms = -1;
	return history;
}

/* The rows and processes of HAProxy. Most rows have the index that they had the last time, so that only the others are
 * looked up by name. */

/* Frees what a row owns besides its key. */
static void history_row_done(struct history_row *row)
{
	free(row->served);
	free(row->trail.detector);
	outliers_clear(row->peer, true);
	free(row->peer);
	free(row->sessions);
	free(row->rates);
}

/* NULL stays NULL. */
static void *history_copy_bytes(const void *data, size_t size)
{
	return data == NULL ? NULL : memcpy(xcalloc(1, size), data, size);
}

static void history_row_copy(struct history *to, const struct history_row *row)
{
	char *key = history_copy_bytes(row->key,
				       (size_t)(row->name - row->key) + strlen(row->name) + 1);
	struct history_row *copy = keyed_add(&to->rows, key, sizeof(*copy));
	*copy = *row;
	copy->key = key;
	copy->instance = key + (row->instance - row->key);
	copy->proxy = key + (row->proxy - row->key);
	copy->name = key + (row->name - row->key);
	copy->served = history_copy_bytes(row->served, sizeof(*row->served));
	copy->trail.detector =
		history_copy_bytes(row->trail.detector, sizeof(*row->trail.detector));
	if (row->meter.whole != NULL) {
		copy->meter.whole = request_meters_get(to, row->type, row->proxy);
		copy->meter.whole->series = row->meter.whole->series;
		copy->meter.whole->log = row->meter.whole->log;
	}
	copy->peer = NULL;
	copy->sessions = history_copy_bytes(row->sessions, sizeof(*row->sessions));
	copy->rates = history_copy_bytes(row->rates, sizeof(*row->rates));
}

struct history *history_copy_rows(const struct history *history)
{
	struct history *copy = history_new();
	copy->is_continuous = history->is_continuous;
	for (size_t i = 0; i < history->rows.count; i++)
		history_row_copy(copy, history->rows.items[i]);
	for (size_t i = 0; i < history->nodes.members.count; i++) {
		const struct history_node *node = history->nodes.members.items[i];
		nodes_history_add(&copy->nodes, node->name)->changed_ms = node->changed_ms;
	}
	runs_copy(&copy->runs, &history->runs);
	return copy;
}

struct history_row *history_row_add(struct history *history, const char *instance,
				    const struct hap_row *as)
{
	char *key = history_row_key(instance, as);
	struct history_row *row = keyed_find(&history->rows, key);
	if (row != NULL) {
		free(key);
		return row;
	}
	row = keyed_add(&history->rows, key, sizeof(*row));
	*row = (struct history_row){
		.key = key,
		.instance = key + strlen(key) + 1,
		.type = as->type,
		.state = HAP_STATE_UNKNOWN,
		.read_ms = -1,
		.sessions_total = -1,
		.bytes_in = -1,
		.bytes_out = -1,
		.check_downs = -1,
		.queue = -1,
		.session_rate = -1,
		.drain_lost_ms = -1,
		.drained_ms = -1,
		.readied_ms = -1,
		.state_s = -1,
		.silence = { .ms = -1 },
	};
	row->proxy = row->instance + strlen(row->instance) + 1;
	row->name = row->proxy + strlen(row->proxy) + 1;
	return row;
}

static bool history_is_row(const struct history_row *row, const char *instance,
			   const struct hap_row *as)
{
	return row != NULL && row->type == as->type &&
	       strcmp(row->name, text_or(as->name, "")) == 0 &&
	       strcmp(row->proxy, text_or(as->proxy, "")) == 0 &&
	       strcmp(row->instance, instance) == 0;
}

struct history_instance *history_instance_add(struct history *history, const char *name)
{
	struct history_instance *instance = keyed_find(&history->instances, name);
	if (instance != NULL)
		return instance;
	char *key = xstrdup(name);
	instance = keyed_add(&history->instances, key, sizeof(*instance));
	*instance = (struct history_instance){
		.name = key,
		.process = -1,
		.pid = -1,
		.uptime_s = -1,
		.confirmed_ms = -1,
		.reloaded_ms = -1,
		.rival = -1,
		.full = { -1, -1 },
		.unresolved = { -1, -1 },
		.memory = { -1, -1 },
		.busy = { -1, -1 },
		.apart = { -1, -1 },
	};
	return instance;
}

void history_duplicate_haproxy(struct history *history, const char *instance, int64_t pid, int port)
{
	struct history_instance *kept = history_instance_add(history, text_or(instance, ""));
	kept->rival = pid;
	kept->rival_port = port;
}

/* Growth per 1000 seconds; -1: not known. */
static int64_t history_rate(int64_t before, int64_t now, int64_t elapsed_ms)
{
	if (before < 0 || now < before || elapsed_ms <= 0 || now - before > INT64_MAX / 1000000)
		return -1;
	return (now - before) * 1000000 / elapsed_ms;
}

/* How often failed checks took a server down since the last poll. HAProxy's chkdown also counts
 * maintenance and the removal of a DNS record, in which no check fails. */
static int64_t history_count_downs(const struct history_row *row, const struct hap_row *now)
{
	const int64_t downs = now->numbers[HAP_CHKDOWN];
	const int64_t failed = now->numbers[HAP_CHKFAIL];
	int64_t fell = 0;
	/* A deploy stops a server that it has drained. */
	if (row->state == HAP_STATE_DRAIN)
		return 0;
	/* After each reload, a standby counts as UP until it fails its first check. */
	if (downs == 1 && failed == 1 && now->numbers[HAP_CHECK_FALL] > 1)
		return 0;
	if (row->check_downs >= 0 && downs >= row->check_downs)
		fell = downs - row->check_downs;
	if (failed >= row->failed_checks)
		fell = MIN(fell, failed - row->failed_checks);
	if (fell == 0 && row->state == HAP_STATE_UP && now->state == HAP_STATE_DOWN)
		return 1;
	return MIN(fell, FLAPPING_KEPT);
}

static bool history_is_idle(enum hap_state state)
{
	return state == HAP_STATE_DRAIN || state == HAP_STATE_MAINT;
}

/* Whether a command put a server back since the last poll. A state that the reload has reset is as
 * old as the process or, after a slow start, as its backend's. One from an outdated
 * server-state-file is older than that poll. */
static bool history_was_set_ready(const struct history_row *row, const struct hap_row *now,
				  const struct hap_row *backend, const struct seen_instance *seen)
{
	const int64_t state_s = now->numbers[HAP_LASTCHG];
	if (!seen->reloaded)
		return true;
	if (backend != NULL && state_s == backend->numbers[HAP_LASTCHG])
		return false;
	const int64_t uptime_s = seen->signs.is.uptime_s;
	const bool has_failed = now->numbers[HAP_CHKDOWN] > 0 && now->numbers[HAP_CHKFAIL] != 0;
	return state_s >= 0 && uptime_s >= 0 && !has_failed && llabs(state_s - uptime_s) > 1 &&
	       state_s <= (seen->read_ms - row->read_ms) / 1000 + 1;
}

/* Whether Pacemaker has started a process in place of the one that had this row. */
static bool history_is_replaced(const struct observation *o, const struct history_row *former,
				const struct seen_instance *seen)
{
	const struct snapshot *snapshot = o->cluster->snapshot;
	const struct snapshot_source *source =
		FIND_BY(snapshot->sources, snapshot->source_count, instance, former->instance);
	const int64_t uptime_s = seen->signs.is.uptime_s;
	if (uptime_s < 0 || (seen->read_ms - former->read_ms) / 1000 + 1 < uptime_s)
		return false;
	return o->cluster->balancer_count == 1 || source == NULL || !visibility_is_current(source);
}

/* A drain belongs to its server. Gives a new process's row the state that other HAProxys had while
 * it was away, and returns whether it takes over from one. */
static bool history_inherit_drain(struct history_row *row, const struct observation *o,
				  const struct hap_row *now, const struct seen_instance *seen)
{
	int64_t latest_ms = row->read_ms;
	if (o->cluster->balancer_count == 0 || now->type != HAP_SERVER ||
	    (row->read_ms >= 0 && !seen->reloaded))
		return false;
	for (size_t i = 0; i < o->history->instances.count; i++) {
		const struct history_instance *other = o->history->instances.items[i];
		char *key = history_row_key(other->name, now);
		const struct history_row *counterpart = keyed_find(&o->history->rows, key);
		free(key);
		if (counterpart == NULL || counterpart->read_ms <= latest_ms)
			continue;
		const bool was_readied = counterpart->readied_ms > row->read_ms &&
					 !history_is_idle(counterpart->state);
		if (!was_readied && !history_is_replaced(o, counterpart, seen))
			continue;
		latest_ms = counterpart->read_ms;
		if (history_is_idle(counterpart->state))
			row->state = counterpart->state;
		else if (history_is_idle(row->state))
			row->state = HAP_STATE_UNKNOWN;
	}
	return latest_ms > row->read_ms;
}

/* A server that a command puts back in one HAProxy is no longer meant to be out in the others. A
 * new process may also have inherited its drain from data that was already out of date. */
static void history_withdraw_lost_drains(const struct observation *o, const struct hap_row *server)
{
	for (size_t i = 0; i < o->history->instances.count; i++) {
		const struct history_instance *other = o->history->instances.items[i];
		char *key = history_row_key(other->name, server);
		struct history_row *counterpart = keyed_find(&o->history->rows, key);
		free(key);
		if (counterpart != NULL)
			counterpart->drain_lost_ms = -1;
	}
}

/* Call it before the row takes the new state. */
static void history_follow_drain(struct history_row *row, const struct observation *o,
				 const struct cluster_proxy *server,
				 const struct seen_instance *seen)
{
	if (history_is_idle(server->row->state)) {
		row->drain_lost_ms = -1;
		if (!history_is_idle(row->state) && row->state != HAP_STATE_UNKNOWN)
			row->drained_ms = o->moment.now_ms;
		return;
	}
	const bool takes_over = history_inherit_drain(row, o, server->row, seen);
	if (!history_is_idle(row->state))
		return;
	const struct cluster *c = o->cluster;
	const struct hap_row *backend = NULL;
	if (server->service != 0)
		backend = c->proxies[c->services[server->service - 1].backend_row].row;
	if (!takes_over && history_was_set_ready(row, server->row, backend, seen)) {
		row->readied_ms = o->moment.now_ms;
		history_withdraw_lost_drains(o, server->row);
		return;
	}
	row->drain_lost_ms = o->moment.now_ms;
	row->was_maint = row->state == HAP_STATE_MAINT;
}

struct served_readings *history_row_served(struct history_row *row)
{
	if (row->served == NULL) {
		row->served = xcalloc(1, sizeof(*row->served));
		*row->served = requests_readings_none();
	}
	return row->served;
}

static void history_row_read(struct history_row *row, const struct hap_row *now,
			     const struct seen_instance *seen, int64_t now_ms)
{
	bool comparable = row->read_ms >= 0 && seen->comparable;
	int64_t elapsed = comparable ? seen->read_ms - row->read_ms : -1;
	row->session_rate = history_rate(row->sessions_total, now->numbers[HAP_STOT], elapsed);

	int64_t queue = now->numbers[HAP_QCUR];
	if (queue <= 0 || queue < row->queue || row->queue < 0)
		row->queue_rising = 0;
	else if (queue > row->queue)
		row->queue_rising++;

	if (!seen->comparable)
		row->check_downs = -1;
	const int64_t downs = history_count_downs(row, now);
	for (int64_t i = 0; i < downs; i++)
		flapping_add(&row->downs, now_ms);
	if (now->type == HAP_SERVER) {
		intermittent_add(&row->intermittent, now, downs, elapsed);
		lag_add(&row->lag, now, elapsed);
	}
	if (row->sessions == NULL) {
		row->sessions = xcalloc(1, sizeof(*row->sessions));
		row->rates = xcalloc(1, sizeof(*row->rates));
	}
	series_push(row->sessions, now->numbers[HAP_SCUR]);
	series_push(row->rates,
		    row->session_rate < 0 ? now->numbers[HAP_RATE] : row->session_rate / 1000);

	row->state = hap_has_no_address(now) ? HAP_STATE_UNKNOWN : now->state;
	row->read_ms = seen->read_ms;
	row->sessions_total = now->numbers[HAP_STOT];
	row->bytes_in = now->numbers[HAP_BIN];
	row->bytes_out = now->numbers[HAP_BOUT];
	row->check_downs = now->numbers[HAP_CHKDOWN];
	row->failed_checks = MAX(now->numbers[HAP_CHKFAIL], 0);
	row->queue = queue;
	row->state_s = now->numbers[HAP_LASTCHG];
}

static const struct snapshot_source *history_source(const struct snapshot *snapshot,
						    const char *instance)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY &&
		    same_text(source->instance, instance) && source->section != NULL)
			return source;
	}
	return NULL;
}

static void history_make_room(struct history *history, size_t count)
{
	if (count > history->proxy_count) {
		history->by_proxy =
			xreallocarray(history->by_proxy, count, sizeof(*history->by_proxy));
		for (size_t i = history->proxy_count; i < count; i++)
			history->by_proxy[i] = NULL;
	}
	history->proxy_count = count;
}

/* The steps of an observation for rows, in order. */
static void history_rows_find(struct observation *o)
{
	struct history *history = o->history;
	const struct cluster_proxy *proxies = o->cluster->proxies;
	if (o->slices.at == 0) {
		snapshot_unref(history->indexed);
		history->indexed = NULL;
		history_make_room(history, o->cluster->proxy_count);
	}
	for (size_t i; slices_next(&o->slices, o->cluster->proxy_count, &i);) {
		const char *name = text_or(proxies[i].instance, "");
		if (i == 0 || proxies[i].instance != proxies[i - 1].instance)
			VEC_ADD(&o->instances, struct seen_instance, .first = i,
				.kept = history_instance_add(history, name));
		struct seen_instance *seen = vec_last(&o->instances, sizeof(*seen));
		struct history_row *row = history->by_proxy[i];
		if (!history_is_row(row, name, proxies[i].row))
			row = history_row_add(history, name, proxies[i].row);
		history->by_proxy[i] = row;
		row->turn = history->turn;
		process_signs_add(&seen->signs, proxies[i].row, row->sessions_total, row->state_s);
	}
	if (o->slices.at == 0)
		history->indexed = snapshot_ref(o->cluster->snapshot);
}

static void history_update_tally(struct history_tally *tally, const struct hap_info *info,
				 enum hap_process_number number, const struct seen_instance *seen)
{
	/* A process that does not report the counter has counted nothing yet. */
	int64_t count = info == NULL ? -1 : MAX(info->numbers[number], 0);
	if (seen->comparable && tally->count >= 0 && count > tally->count)
		tally->grown_ms = seen->read_ms;
	tally->count = count;
}

/* HAProxy connects to a missing peer again and again, and the attempts count only while they last. */
#define PERIOD_APART_MS ((int64_t)300000)

static void history_update_period(struct history_period *period, bool found,
				  const struct seen_instance *seen)
{
	if (!seen->comparable || seen->read_ms - period->to_ms > PERIOD_APART_MS)
		*period = (struct history_period){ -1, -1 };
	if (!found)
		return;
	period->from_ms = period->from_ms < 0 ? seen->read_ms : period->from_ms;
	period->to_ms = seen->read_ms;
}

#define BUSY_IDLE_PERCENT 10

static void history_update_strain(struct history_instance *kept, const struct hap_info *info,
				  const struct seen_instance *seen)
{
	history_update_tally(&kept->memory, info, HAP_PROCESS_POOLFAILED, seen);
	if (info == NULL)
		return;
	bool busy = info->idle_percent >= 0 && info->idle_percent < BUSY_IDLE_PERCENT;
	if (!busy)
		kept->busy = (struct history_period){ -1, -1 };
	history_update_period(&kept->busy, busy, seen);
	history_update_period(&kept->apart,
			      info->numbers[HAP_PROCESS_ACTIVEPEERS] >
				      info->numbers[HAP_PROCESS_CONNECTEDPEERS],
			      seen);
}

/* Whether an HAProxy went down with its node after its last reading. That is no news of its own. */
static bool history_left_with_node(const struct observation *o, const struct history_instance *kept)
{
	const struct cluster *c = o->cluster;
	const struct cluster_instance *instance =
		FIND_BY(c->instances, c->instance_count, name, kept->name);
	return instance != NULL && instance->node != CLUSTER_NONE &&
	       nodes_was_away_after(&o->history->nodes, c->nodes[instance->node].name,
				    kept->confirmed_ms);
}

/* Finds out by all rows of an instance whether its reading is new, and whether HAProxy was reloaded; then stores its present
 * state. */
static void history_begin_instance(struct observation *o, struct seen_instance *seen)
{
	struct history_instance *kept = seen->kept;
	const struct snapshot_source *source = history_source(o->cluster->snapshot, kept->name);
	const struct hap_info *info = source == NULL ? NULL : source->section->data.haproxy->info;
	int64_t pid = info == NULL ? -1 : info->pid;
	int64_t uptime = info == NULL ? -1 : info->uptime_s;
	int64_t confirmed = source == NULL ? o->moment.now_ms : source->status.confirmed_ms;
	seen->is_new = confirmed < 0 || confirmed != kept->confirmed_ms;
	if (!seen->is_new)
		return;
	seen->read_ms = confirmed < 0 ? o->moment.now_ms : confirmed;
	int64_t process = o->cluster->proxies[seen->first].row->numbers[HAP_PID];
	bool another = process >= 0 && kept->process >= 0 && process != kept->process;
	seen->signs.was = (struct process_id){ kept->pid, kept->uptime_s };
	seen->signs.is = (struct process_id){ pid, uptime };
	seen->reloaded = !another && process_is_another(&seen->signs);
	seen->comparable = !another && !seen->reloaded;
	seen->interval_ms = source == NULL ? 0 : source->status.interval_ms;
	seen->is_file = source != NULL && strcmp(source->kind, "file") == 0;
	if (info != NULL)
		seen->accepted = requests_clamp(MAX(info->numbers[HAP_PROCESS_CUMREQ],
						    info->numbers[HAP_PROCESS_CUMCONNS]));
	seen->saved_uptime_ms =
		o->history->single && seen->is_file && uptime > 0 ? clock_span_ms(uptime) : -1;
	seen->is_same_moment = seen->saved_uptime_ms >= 0 && kept->uptime_s == uptime;
	history_update_tally(&kept->full, info, HAP_PROCESS_MAXCONN_REACHED, seen);
	history_update_tally(&kept->unresolved, info, HAP_PROCESS_FAILEDRESOLUTIONS, seen);
	history_update_strain(kept, info, seen);
	if (seen->reloaded)
		kept->reloaded_ms = history_left_with_node(o, kept) ? -1 : o->moment.now_ms;
	kept->process = process;
	kept->pid = pid;
	kept->uptime_s = uptime;
	kept->confirmed_ms = confirmed;
}

/* Notes the rate of a row whose HAProxy was reloaded, if it had sessions until then. */
static void history_note_rate(struct history_row *row, const struct served_readings *served)
{
	const int64_t span_ms = requests_span_ms(served);
	const int64_t sessions = requests_more(served, SERVED_BEGUN);
	row->rate_before_reload =
		row->was_busy && span_ms > 0 ? history_rate(0, sessions, span_ms) : 0;
}

/* `rows` is the place of the history of this proxy, behind that of its servers. */
static void history_read_served(struct history_row *const *rows, const struct cluster_proxy *proxy,
				size_t in_front, struct seen_instance *seen)
{
	struct served_readings *served = history_row_served(*rows);
	const struct served_counts counts = requests_count(proxy, in_front, seen->read_ms);
	const struct served_counts before = served->last;
	bool again =
		seen->is_same_moment && counts.of[SERVED_BEGUN] == served->last.of[SERVED_BEGUN];
	if (seen->reloaded)
		history_note_rate(*rows, served);
	/* The traffic has returned, even if the counters are cleared later. */
	if (proxy->row->numbers[HAP_STOT] > 0)
		(*rows)->rate_before_reload = 0;
	(*rows)->was_busy = proxy->row->numbers[HAP_RATE] > 0 || (*rows)->session_rate > 0;
	if (seen->saved_uptime_ms >= 0)
		served->first = served->next;
	requests_note_delay(served, &counts, proxy->row->numbers[HAP_QCUR] > 0,
			    seen->comparable && !again);
	requests_add(served, &counts, seen->comparable && !again);
	if (requests_span_ms(served) < 0)
		requests_note_start(served, clock_span_ms(seen->signs.is.uptime_s));
	if (seen->saved_uptime_ms >= 0 && requests_span_ms(served) < 0)
		requests_count_from_start(served, seen->saved_uptime_ms);
	/* A process that began after the last reading has either carried on its counters, or counted
	 * only new requests. One that has loaded older counters cannot be compared. */
	const int64_t gap_ms = seen->read_ms - before.ms;
	if (seen->reloaded && !seen->is_file && before.ms >= 0 && gap_ms > 0 &&
	    gap_ms <= SERVED_OLD_MS && seen->signs.is.uptime_s <= gap_ms / 1000 + 2) {
		if (requests_are_continued(&before, &counts)) {
			served->previous = before;
			served->previous.of[SERVED_OPEN] = 0; /* the former process keeps those */
		} else if (requests_are_own(&counts, seen->accepted, gap_ms)) {
			served->previous.ms = before.ms;
		}
	}

	const int sign = proxy->row->type == HAP_FRONTEND ? 1 : -1;
	const struct served_counts *first =
		requests_span_ms(served) < 0 ? &served->previous : &served->first;
	if (sign > 0)
		seen->begun = requests_clamp(seen->begun + counts.of[SERVED_BEGUN] -
					     MAX(counts.of[SERVED_RATE_PEAK], 0));
	seen->astray += sign * requests_count_errors(&served->previous, &served->last);
	seen->unrelayed +=
		sign * requests_increase(&served->previous, &served->last, SERVED_ERRORS);
	/* One that has also returned a success is a health endpoint. */
	if (sign < 0 && requests_count_servers(proxy, in_front) == 0 && counts.of[SERVED_GOOD] == 0)
		seen->paged += requests_count_returned(&served->previous, &served->last);
	seen->recent_astray += sign * requests_count_errors(first, &served->last);
}

static void history_rows_read(struct observation *o)
{
	struct seen_instance *all = o->instances.items;
	for (size_t i; slices_next(&o->slices, o->cluster->proxy_count, &i);) {
		if (o->begun < o->instances.count && all[o->begun].first == i)
			history_begin_instance(o, &all[o->begun++]);
		struct seen_instance *seen = &all[o->begun - 1];
		const struct cluster_proxy *proxy = &o->cluster->proxies[i];
		if (seen->is_new) {
			history_follow_drain(o->history->by_proxy[i], o, proxy, seen);
			history_row_read(o->history->by_proxy[i], proxy->row, seen,
					 o->moment.now_ms);
		}
		if (proxy->service != 0 ||
		    (proxy->row->type != HAP_FRONTEND && proxy->row->type != HAP_BACKEND))
			continue;
		VEC_ADD(&o->proxies, struct seen_proxy, i, seen);
		if (seen->is_new)
			history_read_served(&o->history->by_proxy[i], proxy, i - seen->first, seen);
	}
}

static void history_add_meters(struct observation *o)
{
	const struct seen_proxy *proxies = o->proxies.items;
	for (size_t i; slices_next(&o->slices, o->proxies.count, &i);) {
		const struct seen_instance *seen = proxies[i].instance;
		/* HAProxy keeps counting while it prints its rows, which evens out over some polls. */
		const struct request_meter_reading reading = {
			.is_comparable = seen->comparable,
			.is_reloaded = seen->reloaded,
			.is_file = seen->is_file,
			.interval_ms = seen->interval_ms,
			.uptime_ms = clock_span_ms(seen->signs.is.uptime_s),
			.accepted = seen->accepted,
			.has_loaded = seen->accepted > 0 && seen->begun > seen->accepted,
			.astray = MAX(MIN(seen->astray, seen->recent_astray), 0),
			.unrelayed = MAX(seen->unrelayed, 0),
			.paged = seen->paged,
		};
		request_meters_add(o->history, o->cluster, proxies[i].index,
				   seen->is_new ? &reading : NULL);
	}
}

static bool history_awaits_haproxy(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_HAPROXY &&
		    visibility_of(&snapshot->sources[i]) == VISIBILITY_AWAITED)
			return true;
	}
	return false;
}

/* A one-shot command judges the increases of all HAProxys together. Returns whether it is done. */
static bool history_judge_proxies(struct observation *o, bool has_servers)
{
	const struct seen_proxy *proxies = o->proxies.items;
	if (!o->history->is_continuous && history_awaits_haproxy(o->cluster->snapshot))
		return false;
	for (size_t i; slices_next(&o->slices, o->proxies.count, &i);) {
		const size_t index = proxies[i].index;
		if ((requests_count_servers(&o->cluster->proxies[index], index) > 0) == has_servers)
			request_meters_judge(o->history, o->cluster, index);
	}
	return o->slices.at == 0;
}

/* These come first, because the services are charged with their outages. */
static void history_judge_sinks(struct observation *o)
{
	history_judge_proxies(o, false);
}

static void history_judge_meters(struct observation *o)
{
	if (!history_judge_proxies(o, true) || o->proxies.count == 0)
		return;
	request_meters_judge_strays(o->history, o->cluster);
	request_meters_sweep(o->history);
}

/* Drops rows that no longer exist, once they are as many as the others. */
static void history_rows_sweep(struct observation *o)
{
	struct history *history = o->history;
	if (history->rows.count <= 2 * history->proxy_count + 64)
		return;
	for (size_t i = 0; i < history->rows.count; i++) {
		struct history_row *row = history->rows.items[i];
		if (row->turn == history->turn)
			continue;
		history_row_done(row);
		keyed_drop(&history->rows, i);
	}
	keyed_compact(&history->rows);
}

const struct history_row *history_proxy(const struct history *history,
					const struct cluster *cluster, size_t index)
{
	if (history == NULL)
		return NULL;
	if (index < history->proxy_count && history->indexed == cluster->snapshot &&
	    history->indexed != NULL)
		return history->by_proxy[index];
	const struct cluster_proxy *proxy = &cluster->proxies[index];
	const char *instance = text_or(proxy->instance, "");
	if (index < history->proxy_count &&
	    history_is_row(history->by_proxy[index], instance, proxy->row))
		return history->by_proxy[index];
	return history_row_find(history, instance, proxy->row);
}

struct served_proxy history_served_proxy(const struct history *history,
					 const struct cluster *cluster, size_t index)
{
	const struct history_row *row = history_proxy(history, cluster, index);
	struct served_proxy served = {
		.proxy = &cluster->proxies[index],
		.servers = requests_count_servers(&cluster->proxies[index], index),
	};
	if (row == NULL || row->served == NULL)
		return served;
	served.readings = row->served;
	served.is_current = history->is_continuous;
	if (row->meter.whole != NULL) {
		served.series = &row->meter.whole->series;
		served.level = served.series->failures.verdict.level;
		served.delay = served.series->delay;
		served.usual = served.series->failures.verdict.usual_share;
	}
	return served;
}

struct outlier_group history_peers(const struct history *history, const struct cluster *cluster,
				   const struct cluster_service *service,
				   struct outlier_server *readings[static PEERS_MAX])
{
	struct outlier_group group = { &cluster->proxies[service->first_server], readings, 0, 0 };
	if (!outliers_are_comparable(&cluster->proxies[service->backend_row],
				     service->servers_total))
		return group;
	for (size_t i = 0; i < service->servers_total; i++) {
		const struct history_row *row =
			history_proxy(history, cluster, service->first_server + i);
		if (row == NULL || row->peer == NULL)
			return group;
		readings[i] = row->peer;
	}
	group.count = service->servers_total;
	return group;
}

const struct history_instance *history_instance(const struct history *history, const char *name)
{
	return keyed_find(&history->instances, name);
}

void history_reason_done(struct history_reason *reason)
{
	free(reason->resource);
	free(reason->node);
	free(reason->text);
}

void history_free(struct history *history)
{
	if (history == NULL)
		return;
	for (size_t i = 0; i < history->rows.count; i++)
		history_row_done(history->rows.items[i]);
	keyed_done(&history->rows);
	keyed_done(&history->meters);
	free(history->by_proxy);
	snapshot_unref(history->indexed);
	keyed_done(&history->instances);
	nodes_done(&history->nodes);
	runs_done(&history->runs);
	old_values_done(&history->old_values);
	history_problems_done(history);
	VEC_FOREACH (struct history_reason, reason, &history->reasons)
		history_reason_done(reason);
	vec_done(&history->reasons);
	VEC_FOREACH (struct history_loss, loss, &history->losses)
		free(loss->proxy);
	vec_done(&history->losses);
	bytes_done(&history->diagnosis);
	VEC_FOREACH (char *, line, &history->kept)
		free(*line);
	vec_done(&history->kept);
	free(history);
}

static void history_observe_nodes(struct observation *o)
{
	nodes_observe(&o->history->nodes, o->cluster, &o->moment);
}

static void history_observe_operations(struct observation *o)
{
	nodes_observe_operations(&o->history->nodes, o->cluster, &o->slices, &o->moment);
}

static void history_observe_runs(struct observation *o)
{
	if (o->cluster->service_count == 0)
		runs_observe(&o->history->runs, o->cluster, &o->slices, o->history->turn,
			     o->moment.now_ms);
}

/* In this order: each step uses the results of those before. */
static void (*const steps[])(struct observation *o) = {
	history_observe_nodes, history_observe_operations, history_rows_find,
	history_rows_read,     history_add_meters,         history_judge_sinks,
	history_judge_meters,  history_rows_sweep,         history_observe_runs,
};

static void history_run_step(void *work, size_t step)
{
	steps[step](work);
}

static void history_shift(int64_t *time_ms, int64_t by_ms)
{
	if (*time_ms >= 0 && *time_ms < CLOCK_END_MS)
		*time_ms = MAX(*time_ms + by_ms, 0);
}

static void history_shift_row(struct history_row *row, int64_t by_ms)
{
	history_shift(&row->read_ms, by_ms);
	history_shift(&row->drain_lost_ms, by_ms);
	history_shift(&row->drained_ms, by_ms);
	history_shift(&row->readied_ms, by_ms);
	for (size_t i = 0; i < row->downs.count; i++)
		history_shift(&row->downs.at_ms[i], by_ms);
	row->meter.due_ms = 0;
	history_shift(&row->silence.ms, by_ms);
	if (row->served == NULL)
		return;
	history_shift(&row->served->first.ms, by_ms);
	history_shift(&row->served->next.ms, by_ms);
	history_shift(&row->served->last.ms, by_ms);
	history_shift(&row->served->success.ms, by_ms);
	history_shift(&row->served->previous.ms, by_ms);
	if (row->served->changed.ms > 0)
		history_shift(&row->served->changed.ms, by_ms);
}

static void history_shift_meter(struct request_meter *meter, int64_t by_ms)
{
	struct lulls *lulls = &meter->signs.lulls;
	int64_t *const times[] = { &meter->seen_ms,         &meter->series.alarm_ms,
				   &meter->signs.served_ms, &meter->signs.failed_ms,
				   &meter->signs.read_ms,   &meter->signs.reloaded_ms,
				   &meter->round_ms,        &lulls->used_ms,
				   &lulls->from_ms,         &lulls->to_ms,
				   &lulls->resumed_ms };
	for (size_t i = 0; i < ARRAY_SIZE(times); i++) {
		if (*times[i] > 0)
			history_shift(times[i], by_ms);
	}
	trend_log_shift(&meter->log, by_ms);
}

/* The end of an acknowledgement does not move: a person has chosen it by the wall clock. */
void history_clock_set(struct history *history, int64_t by_ms)
{
	live_incidents_clock_set(history->incidents, by_ms);
	history_shift(&history->observed_ms, by_ms);
	history_shift(&history->judged_ms, by_ms);
	nodes_set_clock(&history->nodes, by_ms);
	runs_shift(&history->runs, by_ms);
	for (size_t i = 0; i < history->rows.count; i++)
		history_shift_row(history->rows.items[i], by_ms);
	for (size_t i = 0; i < history->meters.count; i++)
		history_shift_meter(history->meters.items[i], by_ms);
	for (size_t i = 0; i < history->instances.count; i++) {
		struct history_instance *instance = history->instances.items[i];
		history_shift(&instance->confirmed_ms, by_ms);
		history_shift(&instance->reloaded_ms, by_ms);
		history_shift(&instance->full.grown_ms, by_ms);
		history_shift(&instance->unresolved.grown_ms, by_ms);
		history_shift(&instance->memory.grown_ms, by_ms);
		history_shift(&instance->busy.from_ms, by_ms);
		history_shift(&instance->busy.to_ms, by_ms);
		history_shift(&instance->apart.from_ms, by_ms);
		history_shift(&instance->apart.to_ms, by_ms);
	}
	for (size_t i = 0; i < history->since.count; i++) {
		struct history_since *since = history->since.items[i];
		history_shift(&since->seen_ms, by_ms);
	}
	for (size_t i = 0; i < history->flaps.count; i++) {
		struct history_flap *flap = history->flaps.items[i];
		for (size_t k = 0; k < flap->changes.count; k++)
			history_shift(&flap->changes.at_ms[k], by_ms);
	}
}

struct observation *history_observe_begin(struct history *history, const struct cluster *cluster,
					  int64_t now_ms)
{
	struct observation *o = xcalloc(1, sizeof(*o));
	/* The times in a file may be from before the clock was set back. */
	if (history->observed_ms > now_ms)
		history_clock_set(history, now_ms - history->observed_ms);
	o->history = history;
	o->cluster = cluster;
	o->moment = (struct history_moment){ ++history->turn, history->observed_ms, now_ms };
	if (history->first_ms == 0)
		history->first_ms = now_ms;
	history->observed_ms = now_ms;
	return o;
}

bool history_observe_step(struct observation *o, int64_t budget_us)
{
	return slices_run(&o->slices, ARRAY_SIZE(steps), history_run_step, o, budget_us);
}

void history_observe_end(struct observation *o)
{
	vec_done(&o->instances);
	vec_done(&o->proxies);
	free(o);
}

void history_observe(struct history *history, const struct cluster *cluster, int64_t now_ms)
{
	struct observation *o = history_observe_begin(history, cluster, now_ms);
	while (history_observe_step(o, INT64_C(1000000)))
		;
	history_observe_end(o);
}
