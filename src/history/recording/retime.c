/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Corrects a recording's timestamps for wall clock steps as it is read. */

#include "history/recording/retime.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/vec.h"
#include "history/recording/eras.h"
#include "history/recording/reader.h"

/* The two clocks are not read at the same instant. */
#define JITTER_MS 50
/* A manual correction undoes a step to within this limit, and this fraction of its size. */
#define UNDO_MAX_MS  CLOCK_MINUTE_MS
#define UNDO_DIVISOR 50
/* A settled clock is no error if it lasted this many times as long as the one around it. */
#define OUTLASTS 100

/* Consecutive records between which the clock was not set. */
struct stretch {
	const struct reader_record *first;
	struct record_time from;
	struct record_time to;
	bool is_stepped; /* as in struct era */
	bool continues; /* it belongs to the era of the one before */
	size_t era;
	int64_t shift_ms; /* to the clock of its era */
};

/* A source's last document. */
struct original {
	const struct stretch *stretch; /* NULL: there is none */
	struct record_time written;
	int64_t corrected_ms;
};

struct retimer {
	struct vec readers; /* struct reader * */
	struct vec stretches; /* struct stretch */
	struct vec eras; /* struct era */
	struct original originals[RECORD_SOURCES_MAX + 1]; /* by source number */
	size_t reached; /* how many stretches have begun, up to the record being corrected */
	int64_t largest_ms;
};

static int64_t retime_offset_ms(struct record_time time)
{
	return time.wall_ms - time.mono_ms;
}

/* How far the clock was set between two readings of one boot. */
static int64_t retime_distance_ms(struct record_time a, struct record_time b)
{
	return llabs(retime_offset_ms(a) - retime_offset_ms(b));
}

static int64_t retime_length_ms(const struct stretch *stretch)
{
	return stretch->to.mono_ms - stretch->from.mono_ms;
}

/* A segment that was imported from scheduler inputs has no monotonic times, and is left alone. */
static const struct reader_record *retime_records(const struct reader *reader, size_t *count)
{
	const struct reader_record *records = reader_records(reader, count);
	if (*count > 0 && record_time_of(&records[*count - 1].record).mono_ms == 0)
		*count = 0;
	return records;
}

/* Adds a record to the last stretch or a new one, and returns that stretch. */
static struct stretch *retime_extend(struct vec *stretches, const struct reader_record *one,
				     bool begins_segment)
{
	const struct record_time time = record_time_of(&one->record);
	if (stretches->count > 0) {
		struct stretch *last = vec_last(stretches, sizeof(*last));
		const int64_t passed_ms = time.mono_ms - last->to.mono_ms;
		/* Copies and backdated records are no new readings of the clocks. */
		if (!begins_segment && passed_ms < (one->record.kind == RECORD_CLOCK ? 0 : 1))
			return last;
		if (passed_ms >= 0 && retime_distance_ms(time, last->from) <= JITTER_MS) {
			last->to = time;
			return last;
		}
	}
	VEC_ADD(stretches, struct stretch, .first = one, .from = time, .to = time);
	return vec_last(stretches, sizeof(struct stretch));
}

static int64_t retime_read_ms(struct reader *reader, size_t index)
{
	struct bytes text = { 0 };
	int64_t ms = 0;
	if (reader_text(reader, index, &text, NULL))
		num_i64(text.data, -CLOCK_END_MS, CLOCK_END_MS, &ms);
	bytes_done(&text);
	return ms;
}

struct retimer *retime_new(void)
{
	return xcalloc(1, sizeof(struct retimer));
}

void retime_add(struct retimer *r, struct reader *reader)
{
	size_t count;
	VEC_PUSH(&r->readers, struct reader *, reader);
	const struct reader_record *records = retime_records(reader, &count);
	for (size_t i = 0; i < count; i++) {
		struct stretch *stretch = retime_extend(&r->stretches, &records[i], i == 0);
		if (records[i].record.kind != RECORD_CLOCK)
			continue;
		const int64_t step_ms = retime_read_ms(reader, i);
		const bool was_suspended = step_ms > 0 && i + 1 < count &&
					   records[i + 1].record.kind == RECORD_GAP &&
					   retime_read_ms(reader, i + 1) >= step_ms;
		stretch->is_stepped = !was_suspended;
	}
}

/* The earlier stretch to whose clock the one at `index` returns, or else `index`. Equal offsets
 * also show that both are of the same boot. `agreed_ms`: how long that clock has held since.
 * `within_ms` limits how inexact the return may be. */
static size_t retime_find_return(const struct stretch *all, size_t index, int64_t agreed_ms,
				 int64_t within_ms)
{
	const struct record_time time = all[index].from;
	int64_t differed_ms = 0;
	int64_t tolerance_ms = JITTER_MS;
	for (size_t i = index; i-- > 0 && index - i <= ERAS_LOOKBACK;) {
		if (all[i].to.mono_ms > all[i + 1].from.mono_ms)
			break;
		const int64_t distance_ms = retime_distance_ms(all[i].from, time);
		if (distance_ms > tolerance_ms) {
			differed_ms += retime_length_ms(&all[i]);
			tolerance_ms = MAX(MIN(distance_ms / UNDO_DIVISOR, within_ms), JITTER_MS);
			continue;
		}
		agreed_ms += retime_length_ms(&all[i]);
		if (differed_ms < ERAS_SETTLED_MS || differed_ms / OUTLASTS < agreed_ms)
			return i;
	}
	return index;
}

/* Joins each step that was undone to the stretch before it. The present counts as a last stretch,
 * because the recorder may have stopped before the correction. */
static void retime_cancel_steps(struct vec *stretches, struct record_time now)
{
	VEC_ADD(stretches, struct stretch, .from = now, .to = now);
	struct stretch *all = stretches->items;
	int64_t agreed_ms = 0;
	for (size_t i = stretches->count - 1; i > 0;) {
		agreed_ms += retime_length_ms(&all[i]);
		size_t origin = retime_find_return(all, i, agreed_ms, JITTER_MS);
		if (origin == i)
			origin = retime_find_return(all, i, agreed_ms, UNDO_MAX_MS);
		if (origin == i) {
			agreed_ms = 0;
			i--;
			continue;
		}
		all[i].continues = retime_distance_ms(all[origin].from, all[i].from) <= JITTER_MS;
		while (--i > origin)
			all[i].continues = true;
	}
	stretches->count--;
}

static void retime_make_eras(struct retimer *r)
{
	VEC_FOREACH (struct stretch, stretch, &r->stretches) {
		if (!stretch->continues)
			VEC_ADD(&r->eras, struct era, .from = stretch->from,
				.is_stepped = stretch->is_stepped);
		struct era *era = vec_last(&r->eras, sizeof(*era));
		stretch->era = r->eras.count - 1;
		if (retime_distance_ms(era->from, stretch->from) <= JITTER_MS)
			era->held_ms += retime_length_ms(stretch);
		else
			stretch->shift_ms =
				retime_offset_ms(era->from) - retime_offset_ms(stretch->from);
		era->to = stretch->to;
		era->to.wall_ms += stretch->shift_ms;
	}
}

static const struct stretch *retime_current(const struct retimer *r)
{
	return (const struct stretch *)r->stretches.items + r->reached - 1;
}

static const struct era *retime_era(const struct retimer *r, const struct stretch *stretch)
{
	return (const struct era *)r->eras.items + stretch->era;
}

static int64_t retime_correct(const struct retimer *r, const struct stretch *stretch,
			      int64_t wall_ms)
{
	const int64_t ms = eras_correct(retime_era(r, stretch), wall_ms + stretch->shift_ms);
	return MAX(MIN(ms, CLOCK_END_MS - 1), 0);
}

/* The latest stretch so far whose clock agrees with this reading, or NULL. */
static const struct stretch *retime_find_stretch(const struct retimer *r, struct record_time time)
{
	for (size_t back = 0; back < MIN(r->reached, ERAS_LOOKBACK); back++) {
		const struct stretch *stretch = retime_current(r) - back;
		if (retime_distance_ms(stretch->from, time) <= JITTER_MS)
			return stretch;
	}
	return NULL;
}

/* A CIB has the time of its status, which may be from before a step. */
static int64_t retime_correct_record(struct retimer *r, const struct record *record)
{
	const struct record_time time = record_time_of(record);
	const struct stretch *stretch = retime_find_stretch(r, time);
	if (stretch == NULL)
		stretch = retime_current(r);
	const int64_t ms = retime_correct(r, stretch, time.wall_ms);
	if (record->kind == RECORD_DOCUMENT)
		r->originals[record->source] = (struct original){ stretch, time, ms };
	return ms;
}

/* Whether a copy has its original's time, by the clock of then or a later one. */
static bool retime_is_copy_of(const struct retimer *r, const struct record *copy,
			      const struct original *original)
{
	if (original->stretch == NULL)
		return false;
	const struct record_time time = { copy->wall_ms, original->written.mono_ms };
	const struct stretch *stretch = retime_find_stretch(r, time);
	return copy->wall_ms == original->written.wall_ms ||
	       (stretch != NULL && stretch > original->stretch);
}

/* A segment begins with copies of the last documents, whose wall clock times may be by any earlier
 * setting. A copy gets its original's time, or else the latest one that is possible. */
static int64_t retime_correct_copy(struct retimer *r, const struct record *copy, int64_t begun_ms)
{
	struct original *original = &r->originals[copy->source];
	if (retime_is_copy_of(r, copy, original))
		return original->corrected_ms;
	const int64_t moved_ms = retime_correct(r, retime_current(r), copy->wall_ms);
	int64_t ms = MAX(moved_ms, copy->wall_ms);
	/* A first document within the millisecond of the start looks like a copy. */
	if (ms > begun_ms + JITTER_MS)
		ms = MIN(moved_ms, copy->wall_ms);
	ms = MIN(ms, begun_ms);
	const int64_t mono_ms = record_time_of(copy).mono_ms - (begun_ms - ms);
	*original = (struct original){ retime_current(r), { copy->wall_ms, mono_ms }, ms };
	return ms;
}

/* Enters the next stretch if it begins with this record. Returns the gap that its step leaves. */
static int64_t retime_advance(struct retimer *r, const struct reader_record *one)
{
	const struct stretch *next = (const struct stretch *)r->stretches.items + r->reached;
	if (r->reached == r->stretches.count || next->first != one)
		return 0;
	r->reached++;
	const struct era *era = retime_era(r, next);
	r->largest_ms = MAX(r->largest_ms, llabs(next->shift_ms + era->shift_ms));
	return next->continues ? 0 : era->skipped_ms;
}

static void retime_apply(struct retimer *r, struct reader *reader)
{
	size_t count;
	const struct reader_record *records = retime_records(reader, &count);
	for (size_t i = 0; i < count; i++) {
		const struct record *begin = &records[0].record;
		const struct record *record = &records[i].record;
		const int64_t skipped_ms = retime_advance(r, &records[i]);
		const bool is_copy = record->kind == RECORD_DOCUMENT && i > 0 &&
				     records[i - 1].record.kind == RECORD_SOURCE &&
				     record->mono_ms == begin->mono_ms;
		const int64_t ms = is_copy ? retime_correct_copy(r, record, begin->wall_ms)
					   : retime_correct_record(r, record);
		reader_set_time(reader, i, ms, MIN(skipped_ms, ms));
	}
}

int64_t retime_finish(struct retimer *r, struct record_time now)
{
	retime_cancel_steps(&r->stretches, now);
	retime_make_eras(r);
	eras_place(r->eras.items, r->eras.count, now.wall_ms);
	VEC_FOREACH (struct reader *, reader, &r->readers)
		retime_apply(r, *reader);
	const int64_t largest_ms = r->largest_ms;
	vec_done(&r->readers);
	vec_done(&r->stretches);
	vec_done(&r->eras);
	free(r);
	return largest_ms;
}
