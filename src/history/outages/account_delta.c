/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/outages/account_delta.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "diagnosis/path/graph.h"
#include "history/cache/stash.h"
#include "history/outages/account.h"

/* Longer than any time limit of account_update(), such as the one for finding the cause of an outage. */
#define RECENT_MS (15 * CLOCK_MINUTE_MS)

static_assert(sizeof(void *) != 8 ||
		      (sizeof(struct account) == 560 && sizeof(struct account_thing) == 208 &&
		       sizeof(struct account_need) == 24),
	      "hash, write and apply a new member in this file if account_update() uses it");

/* A thing at the start of the period. */
struct baseline {
	struct account_thing thing; /* owns `needs`; its other pointers are not valid */
	uint64_t hash; /* of its state, without times */
	int64_t outage_ms; /* when its last outage began, or 0 */
};

struct account_delta {
	struct account *account;
	struct vec baselines; /* struct baseline, in the order of the things */
	uint64_t hash; /* of the account's own state */
	int64_t begun_ms;
	size_t first_blind; /* the first span that the period can change */
};

static bool account_delta_is_down(const struct account_thing *thing)
{
	return thing->state >= ACCOUNT_PLANNED && thing->outages.count > 0;
}

static uint64_t account_delta_hash_thing(const struct account_thing *thing)
{
	const bool flags[] = { thing->in_unknown, thing->has_stray_vip, thing->is_direct,
			       thing->state == ACCOUNT_UNKNOWN && thing->seen_to_ms == 0 };
	uint64_t hash = hash_text(hash_mix(0, thing->state), thing->key);
	hash = hash_text(hash_text(hash, thing->place), thing->resource);
	hash = hash_mix(hash, hash_bytes((const char *)flags, sizeof(flags)));
	if (!account_delta_is_down(thing))
		return hash;
	struct account_outage outage;
	memcpy(&outage, vec_last(&thing->outages, sizeof(outage)), sizeof(outage));
	hash = hash_text(hash, outage.cause);
	memset(outage.cause, 0, sizeof(outage.cause));
	outage.from_ms = outage.to_ms = 0;
	return hash_mix(hash, hash_bytes((const char *)&outage, sizeof(outage)));
}

static uint64_t account_delta_hash_account(const struct account *account, int64_t recent_ms)
{
	const struct account_trigger *trigger = &account->trigger;
	uint64_t hash = hash_text(hash_text(0, account->cluster), account->changed);
	hash = hash_mix(hash_mix(hash, (uint64_t)account->failed_ms), (uint64_t)account->hung_ms);
	hash = hash_mix(hash_mix(hash, account->is_blind), account->begun_ms == 0);
	if (trigger->at_ms < recent_ms)
		return hash;
	hash = hash_mix(hash_mix(hash, (uint64_t)trigger->at_ms), trigger->planned);
	return hash_text(hash, trigger->words);
}

struct account_delta *account_delta_begin(struct account *account, int64_t from_ms)
{
	struct account_delta *delta = xcalloc(1, sizeof(*delta));
	delta->account = account;
	delta->hash = account_delta_hash_account(account, from_ms - RECENT_MS);
	delta->begun_ms = account->begun_ms;
	delta->first_blind = account->blind.count - account->is_blind;
	account->lookback = (struct account_lookback){ .earliest_ms = from_ms - RECENT_MS };
	VEC_FOREACH (struct account_thing, thing, &account->things) {
		const struct account_outage *outages = thing->outages.items;
		const size_t count = thing->outages.count;
		VEC_ADD(&delta->baselines, struct baseline, *thing, account_delta_hash_thing(thing),
			count == 0 ? 0 : outages[count - 1].from_ms);
		/* The period collects its own, so that their order does not depend on earlier ones. */
		thing->needs = (struct vec){ 0 };
	}
	return delta;
}

static void account_delta_merge_need(struct vec *needs, const struct account_need *need)
{
	VEC_FOREACH (struct account_need, known, needs) {
		if (known->resource == need->resource) {
			known->seen_ms = need->seen_ms;
			return;
		}
	}
	VEC_PUSH(needs, struct account_need, *need);
}

void account_delta_end(struct account_delta *delta)
{
	size_t index = 0;
	VEC_FOREACH (struct baseline, baseline, &delta->baselines) {
		struct account_thing *thing = account_thing_at(delta->account, index++);
		VEC_FOREACH (const struct account_need, need, &thing->needs)
			account_delta_merge_need(&baseline->thing.needs, need);
		vec_done(&thing->needs);
		thing->needs = baseline->thing.needs;
	}
	vec_done(&delta->baselines);
	free(delta);
}

/* A hash of the account at the start of the period, in which all times before `earliest_ms` are alike. The order of things does not count. */
static int64_t account_delta_fingerprint(const struct account_delta *delta, int64_t earliest_ms)
{
	const int64_t old_ms = earliest_ms - 1;
	uint64_t sum = hash_mix(delta->hash, (uint64_t)MAX(delta->begun_ms, old_ms));
	VEC_FOREACH (const struct baseline, baseline, &delta->baselines) {
		uint64_t hash =
			hash_mix(baseline->hash, (uint64_t)MAX(baseline->outage_ms, old_ms));
		hash = hash_mix(hash, (uint64_t)MAX(baseline->thing.since_ms, old_ms));
		sum += hash_mix(hash, (uint64_t)MAX(baseline->thing.seen_to_ms, old_ms));
	}
	return (int64_t)sum;
}

static void account_delta_write_tail(const struct vec *items, size_t first, size_t size,
				     struct bytes *out)
{
	stash_write_number(out, (int64_t)(items->count - first));
	for (size_t i = first; i < items->count; i++)
		bytes_append(out, (const char *)items->items + i * size, size);
}

/* `continues`: the first one is the list's last, which keeps its start and cause. */
static void account_delta_apply_spans(struct vec *spans, bool continues, struct stash_reader *in)
{
	const int64_t count = stash_read_number(in);
	for (int64_t i = 0; i < count; i++) {
		struct account_unknown span;
		stash_read_raw(in, &span, sizeof(span));
		if (i == 0 && continues)
			((struct account_unknown *)vec_last(spans, sizeof(span)))->to_ms =
				span.to_ms;
		else
			VEC_PUSH(spans, struct account_unknown, span);
	}
}

static void account_delta_apply_outages(struct account_thing *thing, struct stash_reader *in)
{
	int64_t count = stash_read_number(in);
	if (account_delta_is_down(thing)) {
		struct account_outage *current = vec_last(&thing->outages, sizeof(*current));
		const int64_t from_ms = current->from_ms;
		stash_read_raw(in, current, sizeof(*current));
		current->from_ms = from_ms;
		count--;
	}
	for (; count > 0; count--) {
		struct account_outage *outage = vec_push(&thing->outages, sizeof(*outage));
		stash_read_raw(in, outage, sizeof(*outage));
	}
}

static void account_delta_apply_text(char **text, struct stash_reader *in)
{
	const char *read = stash_read_text(in);
	free(*text);
	*text = read == NULL ? NULL : xstrdup(read);
}

static void account_delta_write_totals(const struct account_thing *before,
				       const struct account_thing *thing, struct bytes *out)
{
	stash_write_number(out, (int64_t)(thing->failovers - before->failovers));
	stash_write_number(out, (int64_t)(thing->moves - before->moves));
	stash_write_number(out, thing->known_ms - before->known_ms);
	stash_write_number(out, thing->up_ms - before->up_ms);
	stash_write_number(out, thing->seen_from_ms);
	stash_write_number(out, thing->seen_to_ms == before->seen_to_ms ? 0 : thing->seen_to_ms);
	stash_write_number(out, before->since_ms);
	stash_write_number(out, thing->since_ms);
}

/* The thing still has its state from before the period. */
static void account_delta_apply_totals(struct account_thing *thing, struct stash_reader *in)
{
	thing->failovers += (size_t)stash_read_number(in);
	thing->moves += (size_t)stash_read_number(in);
	thing->known_ms += stash_read_number(in);
	thing->up_ms += stash_read_number(in);
	const int64_t seen_from_ms = stash_read_number(in);
	const int64_t seen_to_ms = stash_read_number(in);
	const int64_t old_since_ms = stash_read_number(in);
	const int64_t since_ms = stash_read_number(in);
	const bool was_known = thing->state != ACCOUNT_UNKNOWN;
	if (seen_to_ms != 0 && thing->seen_to_ms == 0)
		thing->seen_from_ms = was_known ? thing->since_ms : seen_from_ms;
	if (seen_to_ms != 0)
		thing->seen_to_ms = seen_to_ms;
	if (since_ms == old_since_ms)
		return;
	/* A state is added up when it ends, and in this account it may have begun at another time. */
	if (was_known)
		thing->known_ms += old_since_ms - thing->since_ms;
	if (thing->state == ACCOUNT_UP)
		thing->up_ms += old_since_ms - thing->since_ms;
	thing->since_ms = since_ms;
}

static void account_delta_write_thing(const struct account_thing *before,
				      const struct account_thing *thing, struct bytes *out)
{
	account_delta_write_totals(before, thing, out);
	account_delta_write_tail(&thing->outages,
				 before->outages.count - account_delta_is_down(before),
				 sizeof(struct account_outage), out);
	account_delta_write_tail(&thing->unknown, before->unknown.count - before->in_unknown,
				 sizeof(struct account_unknown), out);
	stash_write_text(out, thing->place);
	stash_write_text(out, thing->resource);
	stash_write_number(out, thing->state);
	stash_write_number(out, thing->in_unknown);
	stash_write_number(out, thing->has_stray_vip);
	stash_write_number(out, thing->is_direct);
	stash_write_number(out, (int64_t)thing->needs.count);
	VEC_FOREACH (const struct account_need, need, &thing->needs) {
		stash_write_number(out, (int64_t)need->resource);
		stash_write_number(out, need->seen_ms);
		stash_write_number(out, need->is_systemd);
	}
}

/* `indexes`: for each thing of the delta, its index in this account. */
static void account_delta_apply_thing(struct account_thing *thing, const size_t *indexes,
				      struct stash_reader *in)
{
	account_delta_apply_totals(thing, in);
	account_delta_apply_outages(thing, in);
	account_delta_apply_spans(&thing->unknown, thing->in_unknown, in);
	account_delta_apply_text(&thing->place, in);
	account_delta_apply_text(&thing->resource, in);
	thing->state = (enum account_state)stash_read_number(in);
	thing->in_unknown = stash_read_number(in) != 0;
	thing->has_stray_vip = stash_read_number(in) != 0;
	thing->is_direct = stash_read_number(in) != 0;
	for (int64_t count = stash_read_number(in); count > 0; count--) {
		struct account_need *need = vec_add(&thing->needs, sizeof(*need));
		need->resource = indexes[stash_read_number(in)];
		need->seen_ms = stash_read_number(in);
		need->is_systemd = stash_read_number(in) != 0;
	}
}

static void account_delta_write_things(const struct account_delta *delta, struct bytes *out)
{
	static const struct account_thing absent = { .state = ACCOUNT_UNKNOWN };
	const struct account *account = delta->account;
	const struct baseline *baselines = delta->baselines.items;
	stash_write_number(out, (int64_t)account->things.count);
	VEC_FOREACH (const struct account_thing, thing, &account->things) {
		stash_write_number(out, thing->kind);
		stash_write_text(out, thing->name);
	}
	for (size_t i = 0; i < account->things.count; i++)
		account_delta_write_thing(i < delta->baselines.count ? &baselines[i].thing
								     : &absent,
					  account_thing_at(account, i), out);
}

static void account_delta_apply_things(struct account *account, struct stash_reader *in)
{
	const size_t count = (size_t)stash_read_number(in);
	size_t *indexes = xcalloc(count + 1, sizeof(*indexes));
	for (size_t i = 0; i < count; i++) {
		const enum account_kind kind = (enum account_kind)stash_read_number(in);
		const struct account_thing *thing =
			account_find_or_add(account, kind, stash_read_text(in));
		indexes[i] = (size_t)(thing - account_thing_at(account, 0));
	}
	for (size_t i = 0; i < count; i++)
		account_delta_apply_thing(account_thing_at(account, indexes[i]), indexes, in);
	free(indexes);
}

void account_delta_write(const struct account_delta *delta, struct bytes *out)
{
	const struct account *account = delta->account;
	bytes_append(out, &account->lookback, sizeof(account->lookback));
	stash_write_number(out, account_delta_fingerprint(delta, account->lookback.earliest_ms));
	account_delta_write_things(delta, out);
	account_delta_write_tail(&account->blind, delta->first_blind,
				 sizeof(struct account_unknown), out);
	bytes_append(out, &account->trigger, sizeof(account->trigger));
	stash_write_text(out, account->cluster);
	stash_write_text(out, account->changed);
	stash_write_number(out, account->is_blind);
	stash_write_number(out, account->failed_ms);
	stash_write_number(out, account->hung_ms);
	stash_write_number(out, account->begun_ms - delta->begun_ms);
}

bool account_delta_apply(const struct account_delta *delta, struct stash_reader *in)
{
	struct account *account = delta->account;
	struct account_lookback lookback;
	stash_read_raw(in, &lookback, sizeof(lookback));
	if (stash_read_number(in) != account_delta_fingerprint(delta, lookback.earliest_ms))
		return false;
	if (account->begun_ms != 0 && lookback.outside_ms >= account->begun_ms - CLOCK_SECOND_MS)
		return false;
	account_delta_apply_things(account, in);
	account_delta_apply_spans(&account->blind, account->is_blind, in);
	stash_read_raw(in, &account->trigger, sizeof(account->trigger));
	account_delta_apply_text(&account->cluster, in);
	account_delta_apply_text(&account->changed, in);
	account->is_blind = stash_read_number(in) != 0;
	account->failed_ms = stash_read_number(in);
	account->hung_ms = stash_read_number(in);
	account->begun_ms += stash_read_number(in);
	path_free(account->path);
	account->path = NULL;
	return true;
}
