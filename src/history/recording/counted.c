/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/recording/counted.h"

#include "base/bytes.h"
#include "history/cache/stash.h"
#include "model/day.h"

void counted_write(const struct counted_record *record, struct bytes *out)
{
	const struct traffic *first = record->items.items;
	stash_write_number(out, record->at_ms);
	stash_write_text(out, record->haproxy);
	stash_write_number(out, record->items.count == 0 ? 0 : first->from_ms);
	stash_write_number(out, (int64_t)record->items.count);
	VEC_FOREACH (const struct traffic, item, &record->items) {
		stash_write_text(out, item->proxy);
		stash_write_text(out, item->name);
		for (size_t i = 0; i < TRAFFIC_COUNT; i++)
			stash_write_number(out, item->counts[i]);
	}
	stash_write_number(out, (int64_t)record->bursts.count);
	VEC_FOREACH (const struct failed_requests, burst, &record->bursts) {
		bytes_append(out, burst, sizeof(*burst));
		stash_write_text(out, burst->proxy);
	}
}

void counted_read(struct stash_reader *in, struct counted_record *record)
{
	record->at_ms = stash_read_number(in);
	record->haproxy = stash_read_text(in);
	record->items.count = record->bursts.count = 0;
	const int64_t from_ms = stash_read_number(in);
	for (int64_t count = stash_read_number(in); count > 0; count--) {
		struct traffic *item = vec_push(&record->items, sizeof(*item));
		item->from_ms = from_ms;
		item->to_ms = record->at_ms;
		item->proxy = stash_read_text(in);
		item->name = stash_read_text(in);
		for (size_t i = 0; i < TRAFFIC_COUNT; i++)
			item->counts[i] = stash_read_number(in);
	}
	for (int64_t count = stash_read_number(in); count > 0; count--) {
		struct failed_requests *burst = vec_push(&record->bursts, sizeof(*burst));
		stash_read_raw(in, burst, sizeof(*burst));
		burst->proxy = stash_read_text(in);
	}
}

void counted_done(struct counted_record *record)
{
	vec_done(&record->items);
	vec_done(&record->bursts);
}
