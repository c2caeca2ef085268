/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Ranks how a failing daemon differs from its healthy peers, and from when it last worked. */

#include "model/traits/daemon_diff.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/traits/effect.h"

#define NEARLY_FULL_PERCENT 90
/* How long before a fault a modification is worth a mention, and how long one takes. */
#define RECENT_MS (15 * CLOCK_MINUTE_MS)
#define EDIT_MS   2000

static int64_t daemon_diff_number(const struct trait *trait)
{
	int64_t number = 0;
	num_i64(trait->value, 0, INT32_MAX, &number);
	return number;
}

static bool daemon_diff_is_gauge(enum trait_kind kind)
{
	return kind == TRAIT_SPACE || kind == TRAIT_INODES || kind == TRAIT_USAGE ||
	       kind == TRAIT_PROCESSES;
}

/* A gauge always drifts, so it counts only once it has lost half of what the good one has left. */
static bool daemon_diff_is_worse(const struct trait *now, const struct trait *good)
{
	const int64_t is = daemon_diff_number(now);
	const int64_t was = daemon_diff_number(good);
	if (now->kind == TRAIT_PROCESSES)
		return is * 2 <= was;
	return is >= NEARLY_FULL_PERCENT && (100 - is) * 2 < 100 - was;
}

/* Whether each name of one list is in the other: "a, c" and "a, b, c". */
static bool daemon_diff_is_part(const char *part, const char *whole)
{
	struct arena *arena = arena_new();
	const char *all = arena_printf(arena, " %s,", whole);
	bool is_part = true;
	for (struct slice rest = slice_of(arena_printf(arena, " %s", part)); rest.len > 0;) {
		const struct slice name = slice_take(&rest, ',');
		is_part &= strstr(all, arena_printf(arena, "%.*s,", (int)name.len, name.s)) != NULL;
	}
	arena_free(arena);
	return is_part;
}

/* A daemon such as Dovecot starts processes as other users for its clients, which come and go. */
static bool daemon_diff_is_alike(enum trait_kind kind, const char *a, const char *b)
{
	if (kind == TRAIT_USER)
		return daemon_diff_is_part(a, b) || daemon_diff_is_part(b, a);
	return same_text(a, b);
}

static bool daemon_diff_has_changed(const struct trait *now, const struct trait *before)
{
	if (daemon_diff_is_gauge(now->kind))
		return daemon_diff_is_worse(now, before);
	if (now->kind == TRAIT_CONTENT && (*now->value == '\0' || *before->value == '\0'))
		return now->modified_ms != before->modified_ms;
	return !daemon_diff_is_alike(now->kind, now->value, before->value);
}

static const char *daemon_diff_shape(const struct trait *trait)
{
	return text_or(trait->shape, trait->value);
}

/* The peers' value, if they all have one, agree on it, and differ from `now`. Else NULL. */
static const char *daemon_diff_with_peers(const struct daemon_diff *c, const struct trait *now)
{
	const struct trait *first = NULL;
	/* It takes two peers to show that a file has nothing of its own host in it. */
	if ((now->kind == TRAIT_CONTENT || now->kind == TRAIT_SETTING) && c->peer_count < 2)
		return NULL;
	if (now->kind == TRAIT_LISTENERS && c->has_own_port)
		return NULL;
	for (size_t i = 0; i < c->peer_count; i++) {
		const struct trait *peer = trait_find(c->peers[i], now->kind, now->name);
		if (peer == NULL || *peer->value == '\0' || *now->value == '\0')
			return NULL;
		if (first == NULL)
			first = peer;
		if (daemon_diff_is_gauge(now->kind)) {
			if (!daemon_diff_is_worse(now, peer))
				return NULL;
		} else if (daemon_diff_is_alike(now->kind, daemon_diff_shape(peer),
						daemon_diff_shape(now)) ||
			   !daemon_diff_is_alike(now->kind, daemon_diff_shape(peer),
						 daemon_diff_shape(first))) {
			return NULL;
		}
	}
	return first == NULL ? NULL : daemon_diff_shape(first);
}

/* When the last modification before the fault was made; 0: none is recent. */
static int64_t daemon_diff_find_last_edit(const struct daemon_diff *c)
{
	int64_t last_ms = 0;
	const int64_t onset_ms = c->report == NULL ? 0 : c->report->onset_ms;
	for (size_t i = 0; c->now != NULL && i < c->now->count; i++) {
		const struct trait *trait = &c->now->items[i];
		const int64_t at_ms = trait->modified_ms;
		if (trait->kind != TRAIT_STARTED && !effect_is_log(trait->name) &&
		    at_ms > onset_ms - RECENT_MS && at_ms <= onset_ms + EDIT_MS)
			last_ms = MAX(last_ms, at_ms);
	}
	return last_ms;
}

/* A directory's digest is followed by that of the entry which was modified last. */
static const char *daemon_diff_name(const struct traits *traits, size_t index)
{
	const struct trait *trait = &traits->items[index];
	const struct trait *next = trait + 1;
	if (index + 1 < traits->count && trait->kind == TRAIT_CONTENT &&
	    next->kind == TRAIT_CONTENT && text_has_prefix(next->name, trait->name) &&
	    next->name[strlen(trait->name)] == '/')
		return next->name;
	return trait->name;
}

/* A running daemon may not notice that its files have changed, until it loads them again. */
static bool daemon_diff_is_read_at_start(enum trait_kind kind)
{
	return kind == TRAIT_FILE || kind == TRAIT_CONTENT || kind == TRAIT_DROP_INS ||
	       kind == TRAIT_SETTING;
}

/* `now`: the trait of `d`, or the directory entry that it is named after. */
static bool daemon_diff_may_be_cause(const struct daemon_diff *c, const struct difference *d,
				     const struct trait *now, bool was_known)
{
	if (c->report == NULL || !daemon_diff_is_read_at_start(d->kind) ||
	    same_text(d->value, TRAIT_HUNG) || effect_is_complained_of(&c->report->quotes, d->name))
		return true;
	const bool runs = trait_find(c->now, TRAIT_STARTED, "") != NULL;
	/* A daemon that cannot open its log may have no way to say so. */
	if (effect_is_log(d->name))
		return (!runs && d->on_peers != NULL) ||
		       (d->before != NULL && effect_may_lock_out(c->report, now, c->lag_ms));
	/* Unless it has worked in spite of being unlike its peers. */
	if (d->before == NULL)
		return !was_known;
	if (d->kind == TRAIT_CONTENT && effect_is_certificate(d->name) && c->responds)
		return false;
	return !runs || effect_precedes_fault(c->report, now, c->lag_ms);
}

void daemon_diff_find(const struct daemon_diff *c, struct vec *out)
{
	const int64_t edit_ms = daemon_diff_find_last_edit(c);
	for (size_t i = 0; c->now != NULL && i < c->now->count; i++) {
		const struct trait *now = &c->now->items[i];
		if (now->kind == TRAIT_OTHER || now->kind == TRAIT_STARTED)
			continue;
		const struct trait *before = trait_find(c->baseline, now->kind, now->name);
		struct difference d = { .host = c->host,
					.daemon = c->daemon,
					.kind = now->kind,
					.name = now->name,
					.value = now->value,
					.on_peers = daemon_diff_with_peers(c, now),
					.modified_ms = now->modified_ms };
		if (before != NULL && daemon_diff_has_changed(now, before))
			d.before = *before->value == '\0' ? "unknown" : before->value;
		if (d.on_peers != NULL)
			d.peer_count = c->peer_count;
		const bool is_recent = c->baseline == NULL && edit_ms != 0 &&
				       llabs(now->modified_ms - edit_ms) <= EDIT_MS;
		if (d.before != NULL || is_recent)
			d.name = daemon_diff_name(c->now, i);
		if (d.before == NULL && d.on_peers == NULL && !is_recent)
			continue;
		if (!daemon_diff_may_be_cause(c, &d, trait_find(c->now, d.kind, d.name),
					      before != NULL)) {
			if (d.before == NULL || d.modified_ms == 0 || effect_is_log(d.name))
				continue;
			d.before = d.on_peers = NULL;
			d.peer_count = 0;
		}
		VEC_PUSH(out, struct difference, d);
	}
}

/* A change is better evidence than a difference from the peers, and that is better than a time. */
static int daemon_diff_weakness(const struct difference *d)
{
	if (d->before != NULL)
		return 0;
	return d->on_peers != NULL ? 1 : 2;
}

/* By name, a directory comes before its files. */
static int daemon_diff_by_rank(const void *first, const void *second)
{
	const struct difference *a = first;
	const struct difference *b = second;
	int order = daemon_diff_weakness(a) - daemon_diff_weakness(b);
	if (order == 0)
		order = (int)a->kind - (int)b->kind;
	if (order == 0)
		order = num_cmp(&b->modified_ms, &a->modified_ms);
	if (order == 0)
		order = strcmp(a->name, b->name);
	return order != 0 ? order : strcmp(a->host, b->host);
}

/* The same on another host, or the same for a file as for its directory. */
static bool daemon_diff_is_repeated(const struct difference *d, const struct difference *shown,
				    size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (shown[i].kind != d->kind || !text_has_prefix(d->name, shown[i].name))
			continue;
		const char next = d->name[strlen(shown[i].name)];
		if (next == '\0' || (next == '/' && same_text(d->value, shown[i].value)))
			return true;
	}
	return false;
}

void daemon_diff_select(struct vec *differences)
{
	struct difference *all = differences->items;
	size_t count = 0;
	vec_sort(differences, sizeof(*all), daemon_diff_by_rank);
	for (size_t i = 0; i < differences->count && count < DAEMON_DIFF_SHOWN_MAX; i++) {
		if (daemon_diff_weakness(&all[i]) == daemon_diff_weakness(&all[0]) &&
		    !daemon_diff_is_repeated(&all[i], all, count))
			all[count++] = all[i];
	}
	differences->count = count;
}

/* Adds the kinds that could not be examined when the baseline was taken. Returns whether it did. */
static bool daemon_diff_fill_gaps(struct vec *baseline, const struct traits *now)
{
	bool has_kind[TRAIT_KIND_COUNT] = { false };
	const size_t count = baseline->count;
	VEC_FOREACH (const struct trait, trait, baseline)
		has_kind[trait->kind] = true;
	for (size_t i = 0; i < now->count; i++) {
		if (!has_kind[now->items[i].kind] && !same_text(now->items[i].value, TRAIT_HUNG))
			VEC_PUSH(baseline, struct trait, now->items[i]);
	}
	return baseline->count > count;
}

bool daemon_diff_renew_baseline(const struct traits *last, const struct traits *now,
				struct arena *arena, struct traits *out)
{
	const struct trait *started = trait_find(now, TRAIT_STARTED, "");
	const struct trait *last_started = trait_find(last, TRAIT_STARTED, "");
	*out = *now;
	if (started == NULL || last_started == NULL ||
	    daemon_diff_has_changed(started, last_started))
		return true;
	struct vec next = { 0 };
	bool differs = false;
	for (size_t i = 0; i < last->count; i++) {
		const struct trait *old = &last->items[i];
		const struct trait *trait = trait_find(now, old->kind, old->name);
		if (trait == NULL ||
		    (daemon_diff_is_read_at_start(trait->kind) && !effect_is_loaded(now, trait)))
			trait = old;
		else if (daemon_diff_has_changed(trait, old) || daemon_diff_has_changed(old, trait))
			differs = true;
		if (!same_text(trait->value, TRAIT_HUNG))
			VEC_PUSH(&next, struct trait, *trait);
	}
	differs = daemon_diff_fill_gaps(&next, now) || differs;
	out->count = next.count;
	out->items = vec_give(&next, sizeof(struct trait), arena);
	return differs;
}
