/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares two CIB configurations, and describes each difference in a sentence. */

#include "diagnosis/wording/configured.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/shared_state.h"

/* Differences that are described; the others are counted. */
#define DESCRIBED_MAX 3

void configured_done(struct configured *configured)
{
	vec_done(&configured->items);
	map_done(&configured->ids);
	map_done(&configured->pairs);
}

static bool configured_is_pair(const struct configured_item *item)
{
	return strcmp(item->element, "nvpair") == 0;
}

bool configured_is_meaningful(const char *attribute)
{
	return !text_has_prefix_of("#|master-|fail-count-|last-failure-|promotion-|lpa_|"
				   "probe_complete|terminate|shutdown|" SHARED_STATE_ATTRIBUTE,
				   attribute);
}

/* The name of holter's current job. */
#define JOB_NAME "holter-job-name"

/* Whether a name belongs to the notes of holter's jobs on their progress and their drill records.
 * Only the begin and end of a job are reported. */
static bool configured_is_own_note(const char *name)
{
	return text_has_prefix_of("holter-proof-|holter-job-", name) && strcmp(name, JOB_NAME) != 0;
}

/* Whether an agent or holter stores the item, as some do every minute. */
static bool configured_is_of_agent(const struct configured_item *item)
{
	return configured_is_pair(item) && item->name != NULL &&
	       (cib_is_heartbeat(item->name) || configured_is_own_note(item->name) ||
		(item->owned_by == OWNED_BY_NODE && !configured_is_meaningful(item->name)));
}

/* No XML has these bytes: one is before each attribute, the other between its name and its value. */
#define FACT  "\x1e"
#define VALUE "\x1f"

void configured_begin_attribute(struct bytes *out, const char *name)
{
	bytes_append(out, FACT, 1);
	bytes_append_string(out, name);
	bytes_append(out, VALUE, 1);
}

struct fact {
	const char *name;
	const char *value; /* NULL: there is none */
	int name_len;
	int len;
};

/* The next attribute. `at` is all of them at first, or NULL. */
static bool configured_next_fact(const char **at, struct fact *fact)
{
	if (*at == NULL || **at == '\0')
		return false;
	fact->name = *at + 1;
	fact->name_len = (int)strcspn(fact->name, VALUE FACT);
	fact->value = fact->name + fact->name_len;
	fact->value += strspn(fact->value, VALUE " ");
	fact->len = (int)strcspn(fact->value, FACT);
	*at = fact->value + fact->len;
	return true;
}

/* The attribute of this name in another element; without a value if it is not there. */
static struct fact configured_find_fact(const char *says, const struct fact *like)
{
	struct fact fact;
	while (configured_next_fact(&says, &fact)) {
		if (fact.name_len == like->name_len &&
		    memcmp(fact.name, like->name, (size_t)fact.name_len) == 0)
			return fact;
	}
	return (struct fact){ .value = NULL };
}

static struct fact configured_pair_fact(const struct configured_item *pair)
{
	const char *name = text_or(pair->name, "");
	const char *value = text_or(pair->value, "");
	return (struct fact){ name, value, (int)strlen(name), (int)strlen(value) };
}

static bool configured_is_secret(const struct fact *fact)
{
	return fact->value != NULL &&
	       (text_has_prefix(fact->value, CIB_MASK) ||
		secret_is_pair(fact->name, (size_t)fact->name_len, fact->value, (size_t)fact->len));
}

/* "score of constraint web-on-node1 set to "5", was "10"". A setting without a value now was deleted. */
static void configured_write_setting(struct bytes *out, const struct fact *now,
				     const struct fact *was, const char *of, bool hidden)
{
	const struct fact *named = now->value == NULL ? was : now;
	bytes_join(out, ", ", "%.*s%s%s", named->name_len, named->name, of == NULL ? "" : " of ",
		   text_or(of, ""));
	hidden = hidden || configured_is_secret(now) || configured_is_secret(was);
	if (now->value == NULL)
		bytes_append_string(out, " deleted");
	else if (hidden)
		bytes_append_string(out, " changed");
	else
		bytes_printf(out, " set to \"%.*s\"", now->len, now->value);
	if (was->value != NULL && !hidden)
		bytes_printf(out, " (was \"%.*s\")", was->len, was->value);
}

static void configured_write_pair(struct bytes *out, const struct configured_item *item, bool gone,
				  const struct configured_item *before)
{
	const struct fact none = { .value = NULL };
	struct fact now = configured_pair_fact(item);
	if (strcmp(now.name, JOB_NAME) == 0) {
		bytes_printf(out, "job %s %s", now.value, gone ? "ended" : "started");
	} else if (strcmp(now.name, "last-lrm-refresh") == 0) {
		/* Its value is the time, in seconds since 1970. */
		bytes_append_string(out, "resources cleaned up or refreshed");
	} else {
		struct fact was = before == NULL ? none : configured_pair_fact(before);
		now.value = gone ? NULL : now.value;
		was.name = now.name;
		was.name_len = now.name_len;
		configured_write_setting(out, &now, &was, item->owner,
					 item->is_private ||
						 (before != NULL && before->is_private));
	}
}

/* The attributes that are new or have changed, and those that are gone. */
static void configured_write_differences(struct bytes *out, const char *of, const char *now,
					 const char *before)
{
	const struct fact none = { .value = NULL };
	struct fact fact;
	for (const char *at = now; configured_next_fact(&at, &fact);) {
		struct fact was = configured_find_fact(before, &fact);
		if (was.value == NULL || was.len != fact.len ||
		    memcmp(was.value, fact.value, (size_t)fact.len) != 0)
			configured_write_setting(out, &fact, &was, of, false);
	}
	for (const char *at = before; configured_next_fact(&at, &fact);) {
		if (configured_find_fact(now, &fact).value == NULL)
			configured_write_setting(out, &none, &fact, of, false);
	}
}

/* "constraint off added (resource web, node node1)" */
static void configured_write_element(struct bytes *out, const char *name, const char *what,
				     const char *says)
{
	struct fact fact;
	const char *link = " (";
	bytes_printf(out, "%s %s", name, what);
	for (const char *at = says; configured_next_fact(&at, &fact); link = ", ")
		bytes_printf(out, "%s%.*s %.*s", link, fact.name_len, fact.name,
			     configured_is_secret(&fact) ? (int)strlen(CIB_MASK) : fact.len,
			     configured_is_secret(&fact) ? CIB_MASK : fact.value);
	if (link[0] == ',')
		bytes_append_string(out, ")");
}

void configured_text(const struct configured_item *item, enum configured_edit what,
		     const struct configured_item *before, char *out, size_t size)
{
	static const char *const edits[] = {
		[CONFIGURED_ADDED] = "added",
		[CONFIGURED_CHANGED] = "changed",
		[CONFIGURED_DELETED] = "deleted",
		[CONFIGURED_REORDERED] = "reordered",
	};
	struct bytes words = { 0 };
	char name[CONFIGURED_TEXT_SIZE];
	if (strcmp(item->element, "op") == 0 && item->name != NULL && item->owner != NULL)
		snprintf(name, sizeof(name), "%s of %s", item->name, item->owner);
	else
		snprintf(name, sizeof(name), "%s %s",
			 strncmp(item->element, "rsc_", 4) == 0 ? "constraint" : item->element,
			 strcmp(item->element, "node") == 0 && item->name != NULL ? item->name
										  : item->id);
	if (configured_is_pair(item))
		configured_write_pair(&words, item, what == CONFIGURED_DELETED, before);
	else if (before != NULL && before != item)
		configured_write_differences(&words, name, item->says, before->says);
	if (what == CONFIGURED_REORDERED)
		bytes_append_string(&words, " (same items, different order)");
	if (words.len == 0)
		configured_write_element(&words, name, edits[what],
					 before == NULL ? item->says : NULL);
	snprintf(out, size, "%s", words.data);
	bytes_done(&words);
}

enum severity configured_severity(const struct configured_item *item, enum configured_edit what)
{
	static const struct {
		const char *name;
		bool wanted;
	} rows[] = {
		{ "stonith-enabled", true },     { "fencing-enabled", true },
		{ "maintenance-mode", false },   { "maintenance", false },
		{ "stop-all-resources", false }, { "standby", false },
	};
	if (what == CONFIGURED_DELETED)
		return SEVERITY_INFO;
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (same_text(item->name, rows[i].name) &&
		    value_true(item->value) != rows[i].wanted)
			return SEVERITY_WARNING;
	}
	return item->bans ? SEVERITY_WARNING : SEVERITY_INFO;
}

size_t configured_item_name(const struct configured_item *item, char *out, size_t size)
{
	bool has_owner = configured_is_pair(item) && item->owner != NULL;
	int needed = snprintf(out, size, "%s%s%s",
			      text_or(configured_is_pair(item) ? item->name : item->id, ""),
			      has_owner ? "@" : "", has_owner ? item->owner : "");
	return needed < 0 ? size : (size_t)needed;
}

static void configured_add_name(struct configured_change *change,
				const struct configured_item *item)
{
	char name[CONFIGURED_TEXT_SIZE];
	const size_t len = strlen(change->names);
	const size_t room = sizeof(change->names) - len;
	if (configured_item_name(item, name, sizeof(name)) >= sizeof(name))
		return;
	if ((size_t)snprintf(change->names + len, room, "%s%s", len > 0 ? " " : "", name) >= room)
		change->names[len] = '\0';
}

/* `names`: the kind, owner, part and name, as in history/timeline/events_wire.h. A fact without a value is not set. */
static void configured_put_setting(struct configured_change *change, const char *const names[4],
				   const struct fact *is, const struct fact *was)
{
	const size_t len = strlen(change->settings);
	const size_t room = sizeof(change->settings) - len;
	if (configured_is_secret(is) || configured_is_secret(was))
		return;
	int needed = snprintf(change->settings + len, room,
			      "%s" CONFIGURED_CELL "%s" CONFIGURED_CELL "%s" CONFIGURED_CELL
			      "%s" CONFIGURED_CELL "%s%.*s" CONFIGURED_CELL "%s%.*s" CONFIGURED_END,
			      names[0], text_or(names[1], ""), text_or(names[2], ""), names[3],
			      is->value == NULL ? "" : ":", is->len, text_or(is->value, ""),
			      was->value == NULL ? "" : ":", was->len, text_or(was->value, ""));
	if (needed < 0 || (size_t)needed >= room)
		change->settings[len] = '\0';
}

bool configured_has_setting(const char *settings, const char *kind)
{
	char start[64];
	snprintf(start, sizeof(start), CONFIGURED_END "%s" CONFIGURED_CELL, kind);
	return text_contains(settings, start);
}

static const char *configured_pair_kind(const struct configured_item *item)
{
	if (item->is_parameter)
		return "parameter";
	if (item->is_meta)
		return "meta-attribute";
	if (item->owned_by == OWNED_BY_CLUSTER)
		return "property";
	return item->owned_by == OWNED_BY_NODE ? "node-attribute" : NULL;
}

static struct fact configured_named_fact(const struct configured_item *item, const char *name)
{
	const struct fact like = { .name = name, .name_len = (int)strlen(name) };
	return configured_find_fact(item == NULL ? NULL : item->says, &like);
}

static void configured_add_timeout(struct configured_change *change,
				   const struct configured_item *item,
				   const struct configured_item *now,
				   const struct configured_item *before)
{
	const struct fact interval = configured_named_fact(item, "interval");
	const struct fact is = configured_named_fact(now, "timeout");
	const struct fact was = configured_named_fact(before, "timeout");
	char selector[CONFIGURED_TEXT_SIZE];
	snprintf(selector, sizeof(selector), "%s:%.*s", item->name, interval.len,
		 text_or(interval.value, ""));
	const bool recurs = value_ms(strrchr(selector, ':') + 1, 0) > 0;
	const char *const names[] = { "operation", item->owner, recurs ? selector : item->name,
				      "timeout" };
	if (is.len != was.len || (is.len > 0 && memcmp(is.value, was.value, (size_t)is.len) != 0))
		configured_put_setting(change, names, &is, &was);
}

/* Notes the values of a setting, if both are known: an operator may want to restore the old one. */
static void configured_add_setting(struct configured_change *change,
				   const struct configured_item *item, enum configured_edit what,
				   const struct configured_item *before)
{
	const struct fact none = { .value = NULL };
	const struct configured_item *now = what == CONFIGURED_DELETED ? NULL : item;
	if ((before == NULL && what != CONFIGURED_ADDED) || item->is_private)
		return;
	if (configured_is_pair(item) && item->name != NULL && configured_pair_kind(item) != NULL) {
		const char *const names[] = { configured_pair_kind(item), item->owner, NULL,
					      item->name };
		const struct fact is = now == NULL ? none : configured_pair_fact(now);
		const struct fact was = before == NULL ? none : configured_pair_fact(before);
		configured_put_setting(change, names, &is, &was);
	} else if (strcmp(item->element, "op") == 0 && item->name != NULL) {
		configured_add_timeout(change, item, now, before);
	} else if (text_has_prefix(item->element, "rsc_") && what == CONFIGURED_ADDED &&
		   item->id != NULL) {
		/* Its XML is not known here. */
		const char *const names[] = { "constraint", item->resource, NULL, item->id };
		configured_put_setting(change, names, &(struct fact){ .name = "", .value = "" },
				       &none);
	}
}

/* The subject of a change, as long as all differences have the same; else NULL. */
static void configured_narrow(const char **of, const char *name, size_t count)
{
	*of = count == 0 || same_text(*of, name) ? name : NULL;
}

/* A job stores its name again with each of its notes. */
static bool configured_is_same_job(const struct configured_item *item, enum configured_edit what)
{
	return configured_is_pair(item) && same_text(item->name, JOB_NAME) &&
	       what == CONFIGURED_CHANGED;
}

void configured_add(struct configured_change *change, const struct configured_item *item,
		    enum configured_edit what, const struct configured_item *before)
{
	char text[CONFIGURED_TEXT_SIZE];
	const char *resource = item->owned_by == OWNED_BY_RESOURCE ? item->owner : item->resource;
	if (configured_is_of_agent(item) || configured_is_same_job(item, what))
		return;
	configured_narrow(&change->node, item->owned_by == OWNED_BY_NODE ? item->owner : NULL,
			  change->count);
	configured_narrow(&change->resource, resource, change->count);
	change->by_drbd = (change->count == 0 || change->by_drbd) && what == CONFIGURED_ADDED &&
			  cib_is_drbd_fence(item->id);
	configured_add_name(change, item);
	configured_add_setting(change, item, what, before);
	if (same_text(item->name, "maintenance-mode") || same_text(item->name, "maintenance"))
		change->watch = what != CONFIGURED_DELETED && value_true(item->value)
					? WATCH_ENDS
					: WATCH_BEGINS;
	enum severity severity = configured_severity(item, what);
	change->severity = MAX(change->severity, severity);
	if (change->count++ >= DESCRIBED_MAX)
		return;
	configured_text(item, what, before, text, sizeof(text));
	size_t len = strlen(change->text);
	snprintf(change->text + len, sizeof(change->text) - len, "%s%s", len > 0 ? ", " : "", text);
}

/* The matching elements of two configurations: indices, or MAP_NONE. */
struct matches {
	size_t *before; /* for each newer element, the older one */
	size_t *after; /* for each older element, the newer one */
};

static size_t *configured_no_indexes(size_t count)
{
	size_t *indexes = xcalloc(count, sizeof(*indexes));
	for (size_t i = 0; i < count; i++)
		indexes[i] = MAP_NONE;
	return indexes;
}

static void configured_match(const struct matches *m, size_t older, size_t newer)
{
	m->before[newer] = older;
	m->after[older] = newer;
}

static void configured_match_ids(const struct configured *older, const struct configured *newer,
				 const struct matches *m)
{
	const struct configured_item *was = older->items.items;
	const struct configured_item *now = newer->items.items;
	for (size_t i = 0; i < newer->items.count; i++) {
		size_t index = map_get(now[i].key == NULL ? &older->ids : &older->pairs, now[i].id);
		if (index != MAP_NONE && m->after[index] == MAP_NONE &&
		    same_or_none(was[index].key, now[i].key))
			configured_match(m, index, i);
	}
}

/* Other tools give a pair another id: the remaining pairs are matched by their keys, in order. */
static void configured_match_keys(const struct configured *older, const struct configured *newer,
				  const struct matches *m)
{
	const struct configured_item *was = older->items.items;
	const struct configured_item *now = newer->items.items;
	struct map left = { 0 };
	size_t *next = configured_no_indexes(older->items.count); /* with the same key */
	for (size_t i = older->items.count; i-- > 0;) {
		if (m->after[i] != MAP_NONE || was[i].key == NULL)
			continue;
		next[i] = map_get(&left, was[i].key);
		map_set(&left, was[i].key, i);
	}
	for (size_t i = 0; i < newer->items.count; i++) {
		size_t index = m->before[i] == MAP_NONE ? map_get(&left, now[i].key) : MAP_NONE;
		if (index == MAP_NONE)
			continue;
		map_set(&left, now[i].key, next[index]);
		configured_match(m, index, i);
	}
	free(next);
	map_done(&left);
}

static struct matches configured_matches_new(const struct configured *older,
					     const struct configured *newer)
{
	struct matches m = { configured_no_indexes(newer->items.count),
			     configured_no_indexes(older->items.count) };
	configured_match_ids(older, newer, &m);
	configured_match_keys(older, newer, &m);
	return m;
}

static void configured_matches_free(struct matches *m)
{
	free(m->before);
	free(m->after);
}

static bool configured_is_equal(const struct configured_item *a, const struct configured_item *b)
{
	return a->hash.is_masked || b->hash.is_masked ? a->hash.open == b->hash.open
						      : a->hash.all == b->hash.all;
}

/* Whether to report that an element came or went. If the one around it did so, only that one is reported. */
static bool configured_is_news(const struct configured_item *items, size_t at,
			       const size_t *matches)
{
	int32_t parent = items[at].parent;
	return matches[at] == MAP_NONE && !items[at].shell && !configured_is_of_agent(&items[at]) &&
	       (parent < 0 || matches[parent] != MAP_NONE);
}

/* For each pair the one that takes effect: the first of those with one name in an element, unless their sets have scores. */
static size_t *configured_find_effective(const struct configured *configured)
{
	static const char name[] = "score";
	const struct fact score = { .name = name, .name_len = sizeof(name) - 1 };
	const struct configured_item *items = configured->items.items;
	size_t *counting = configured_no_indexes(configured->items.count);
	struct map last = { 0 };
	bool scored = false;
	for (size_t i = 0; i < configured->items.count; i++) {
		if (items[i].shell)
			scored = configured_find_fact(items[i].says, &score).value != NULL;
		if (items[i].key == NULL || scored)
			continue;
		size_t before = map_get(&last, items[i].key);
		bool again = before != MAP_NONE && items[before].parent == items[i].parent;
		counting[i] = again ? counting[before] : i;
		map_set(&last, items[i].key, i);
	}
	map_done(&last);
	return counting;
}

/* Reports pairs with one name that have changed places, so that another one takes effect. */
static void configured_each_reordered(const struct configured *older,
				      const struct configured *newer, const struct matches *m,
				      configured_taker take, void *user)
{
	const struct configured_item *was = older->items.items;
	const struct configured_item *now = newer->items.items;
	size_t *counted = configured_find_effective(older);
	size_t *counting = configured_find_effective(newer);
	for (size_t i = 0; i < newer->items.count; i++) {
		size_t before = counting[i] == i ? m->before[i] : MAP_NONE;
		size_t first = before == MAP_NONE ? MAP_NONE : counted[before];
		if (first != MAP_NONE && first != before && m->after[first] != MAP_NONE &&
		    !configured_is_equal(&was[first], &now[i]))
			take(user, &now[i], CONFIGURED_REORDERED, &was[first]);
	}
	free(counted);
	free(counting);
}

void configured_each(const struct configured *older, const struct configured *newer,
		     configured_taker take, void *user)
{
	const struct configured_item *was = older->items.items;
	const struct configured_item *now = newer->items.items;
	struct matches m = configured_matches_new(older, newer);
	for (size_t i = 0; i < newer->items.count; i++) {
		const struct configured_item *before =
			m.before[i] == MAP_NONE ? NULL : &was[m.before[i]];
		if (configured_is_news(now, i, m.before))
			take(user, &now[i], CONFIGURED_ADDED, NULL);
		else if (before != NULL && !configured_is_equal(before, &now[i]) &&
			 !configured_is_of_agent(&now[i]))
			take(user, &now[i], CONFIGURED_CHANGED, before);
	}
	for (size_t i = 0; i < older->items.count; i++) {
		if (configured_is_news(was, i, m.after))
			take(user, &was[i], CONFIGURED_DELETED, &was[i]);
	}
	configured_each_reordered(older, newer, &m, take, user);
	configured_matches_free(&m);
}

bool configured_is_same(const struct configured *older, const struct configured *newer)
{
	const struct configured_item *was = older->items.items;
	const struct configured_item *now = newer->items.items;
	if (older->items.count != newer->items.count)
		return false;
	struct matches m = configured_matches_new(older, newer);
	size_t same = 0;
	while (same < newer->items.count && m.before[same] != MAP_NONE &&
	       configured_is_equal(&was[m.before[same]], &now[same]))
		same++;
	configured_matches_free(&m);
	return same == newer->items.count;
}

static void configured_add_difference(void *user, const struct configured_item *item,
				      enum configured_edit what,
				      const struct configured_item *before)
{
	configured_add(user, item, what, before);
}

void configured_compare(const struct configured *older, const struct configured *newer,
			struct configured_change *change)
{
	*change = (struct configured_change){ .text = "" };
	configured_each(older, newer, configured_add_difference, change);
	size_t len = strlen(change->text);
	if (change->count > DESCRIBED_MAX)
		snprintf(change->text + len, sizeof(change->text) - len, " and %zu more",
			 change->count - DESCRIBED_MAX);
}
