/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Estimates how long a start, stop or fencing will take from how long earlier ones took. */

#include "actions/interruption/durations.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "model/names.h"

static int64_t durations_number(const struct xml_element *element, const char *attribute,
				int64_t otherwise)
{
	int64_t value;
	return num_i64(xml_edit_get(element, attribute), 0, INT32_MAX, &value) ? value : otherwise;
}

/* "ocf:heartbeat:IPaddr2"; NULL: the CIB does not have it. */
static const char *durations_agent(const struct xml_element *resource, char *out, size_t size)
{
	const char *class = xml_edit_get(resource, "class");
	const char *provider = xml_edit_get(resource, "provider");
	const char *type = xml_edit_get(resource, "type");
	if (class == NULL || type == NULL)
		return NULL;
	snprintf(out, size, "%s:%s%s%s", class, text_or(provider, ""), provider == NULL ? "" : ":",
		 type);
	return out;
}

/* Learns only from successful operations. */
static void durations_learn_one(struct durations *durations, const struct xml_operation *at)
{
	char text[256];
	const struct xml_element *op = at->operation;
	const char *operation = xml_edit_get(op, "operation");
	int64_t took_ms = durations_number(op, "exec-time", -1);
	if (operation == NULL || took_ms < 0 || durations_number(op, "op-status", -1) != 0)
		return;
	enum work work = transition_work_of(operation, strlen(operation),
					    durations_number(op, "interval", 0) > 0);
	const char *resource = xml_edit_get(at->resource, "id");
	if (work == WORK_OTHER || resource == NULL)
		return;
	durations_add(durations, &(struct done_operation){
					 .resource = resource,
					 .agent = durations_agent(at->resource, text, sizeof(text)),
					 .node = at->node,
					 .work = work,
					 .at_ms = durations_number(op, "last-rc-change", 0) * 1000,
					 .took_ms = took_ms + durations_number(op, "queue-time", 0),
				 });
}

void durations_learn_all(struct durations *durations, const struct xml_element *cib)
{
	struct xml_operation at = { 0 };
	while (xml_operation_next(cib, &at))
		durations_learn_one(durations, &at);
}

/* The estimate is the median of this many operations, on any node. For 133 operations on a busy cluster it was off by a
 * factor of 1.3, and for nine in ten by at most 2.5. */
#define NEWEST 3

/* Pacemaker's own time, which no history has: the result goes to the DC, which then sends the next action. */
#define PASSING_MS 30

/* Pacemaker's default timeouts. */
#define LIMIT_MS   20000
#define FENCING_MS 60000

/* The durations of one work of a resource or agent. */
struct seen {
	int64_t at_ms[NEWEST]; /* the newest first */
	int64_t took_ms[NEWEST];
	size_t count; /* of these */
	size_t total;
	int64_t least_ms; /* of all */
	int64_t most_ms;
};

static void durations_record(struct seen *seen, int64_t at_ms, int64_t took_ms)
{
	size_t i = 0;
	seen->total++;
	if (seen->count == 0 || took_ms < seen->least_ms)
		seen->least_ms = took_ms;
	seen->most_ms = MAX(seen->most_ms, took_ms);
	while (i < seen->count && seen->at_ms[i] > at_ms)
		i++;
	if (i == NEWEST)
		return;
	seen->count += seen->count < NEWEST;
	for (size_t k = seen->count - 1; k > i; k--) {
		seen->at_ms[k] = seen->at_ms[k - 1];
		seen->took_ms[k] = seen->took_ms[k - 1];
	}
	seen->at_ms[i] = at_ms;
	seen->took_ms[i] = took_ms;
}

static void durations_add_to(struct durations *durations, const char *of, size_t len,
			     const struct done_operation *done)
{
	char key[512];
	snprintf(key, sizeof(key), "%.*s %s", (int)len, of, transition_work_name(done->work));
	size_t index = map_get(&durations->indexes, key);
	if (index == MAP_NONE) {
		index = durations->kinds.count;
		vec_add(&durations->kinds, sizeof(struct seen));
		map_add(&durations->indexes, arena_strdup(durations->arena, key), index);
	}
	struct seen *kinds = durations->kinds.items;
	durations_record(&kinds[index], done->at_ms, done->took_ms + PASSING_MS);
}

void durations_add(struct durations *durations, const struct done_operation *done)
{
	char id[768];
	snprintf(id, sizeof(id), "%s %s %s %lld", done->resource, transition_work_name(done->work),
		 text_or(done->node, ""), (long long)done->at_ms);
	if (done->took_ms < 0 || map_get(&durations->ids, id) != MAP_NONE)
		return;
	map_add(&durations->ids, arena_strdup(durations->arena, id), 0);
	durations_add_to(durations, done->resource, name_base_len(done->resource), done);
	if (done->agent != NULL)
		durations_add_to(durations, done->agent, strlen(done->agent), done);
}

void durations_done(struct durations *durations)
{
	vec_done(&durations->kinds);
	map_done(&durations->indexes);
	map_done(&durations->ids);
}

static const struct seen *durations_find(const struct durations *durations, const char *of,
					 enum work work)
{
	char key[512];
	if (of == NULL)
		return NULL;
	snprintf(key, sizeof(key), "%s %s", of, transition_work_name(work));
	const struct seen *kinds = durations->kinds.items;
	size_t index = map_get(&durations->indexes, key);
	return index == MAP_NONE ? NULL : &kinds[index];
}

static int64_t durations_median(const struct seen *seen)
{
	const int64_t *t = seen->took_ms;
	if (seen->count < NEWEST)
		return (t[0] + t[seen->count - 1]) / 2;
	int64_t low = MIN(t[0], t[1]);
	int64_t high = MAX(t[0], t[1]);
	return MAX(low, MIN(t[2], high));
}

/* The durations of the resource's monitor or probe, or NULL. */
static const struct seen *durations_find_monitor(const struct durations *durations,
						 const struct transition_action *action)
{
	const struct seen *look = durations_find(durations, action->resource, WORK_MONITOR);
	return look != NULL ? look : durations_find(durations, action->resource, WORK_PROBE);
}

/* Whether the work changes nothing. Notifications are in no history, and take about as long as a monitor. */
static bool durations_is_like_monitor(enum work work)
{
	return work == WORK_MONITOR || work == WORK_PROBE || work == WORK_NOTIFY;
}

/* The durations of the same work of the resource (fencing: of the node), else of its agent, or NULL. */
static const struct seen *durations_find_alike(const struct durations *durations,
					       const struct transition_action *action)
{
	bool fences = action->work == WORK_FENCE;
	const struct seen *seen =
		durations_find(durations, fences ? action->node : action->resource, action->work);
	return seen != NULL ? seen
			    : durations_find(durations, fences ? DURATIONS_FENCER : action->agent,
					     action->work);
}

bool durations_estimate(const struct durations *durations, const struct transition_action *action,
			int64_t fencing_ms, struct span *out)
{
	if (action->joins || action->work == WORK_OTHER) {
		int64_t ms = action->joins ? 0 : PASSING_MS;
		*out = (struct span){ ms, ms, ms };
		return true;
	}
	const struct seen *seen = durations_find_alike(durations, action);
	if (seen == NULL && durations_is_like_monitor(action->work))
		seen = durations_find_monitor(durations, action);
	if (seen == NULL) {
		/* An operation that is not in the history takes at least as long as a probe. */
		const struct seen *look = durations_find_monitor(durations, action);
		int64_t limit_ms = action->work == WORK_FENCE
					   ? (fencing_ms >= 0 ? fencing_ms : FENCING_MS)
					   : LIMIT_MS;
		out->least_ms = look == NULL ? PASSING_MS : look->least_ms;
		out->most_ms = action->timeout_ms > 0 ? action->timeout_ms : limit_ms;
		out->likely_ms = look == NULL ? out->least_ms : durations_median(look);
		out->most_ms = MAX(out->most_ms, out->likely_ms);
		return durations_is_like_monitor(action->work);
	}
	out->likely_ms = durations_median(seen);
	out->least_ms = MIN(seen->least_ms, out->likely_ms / 2);
	out->most_ms = MAX(seen->most_ms, out->likely_ms * 2);
	return true;
}

size_t durations_fencing(const struct durations *durations, const char *node, struct span *out)
{
	const struct transition_action fencing = { .work = WORK_FENCE, .node = node };
	const struct seen *seen = durations_find_alike(durations, &fencing);
	if (seen != NULL)
		durations_estimate(durations, &fencing, -1, out);
	return seen == NULL ? 0 : seen->total;
}
