/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows a growing recording like `tail -f`, for streaming it to clients. */

#include "history/recording/tail.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/recording/record.h"
#include "history/recording/scanner.h"
#include "history/recording/segments.h"

/* The distance between two milestones. */
#define MILESTONE_BYTES ((size_t)64 << 10)
/* One call scans this much. */
#define LOOK_BYTES ((uint64_t)1 << 20)

/* A recorder is hung after this time without a heartbeat. */
#define HUNG_MS 10000

/* A run of bytes in a segment. */
struct span {
	uint64_t at;
	uint64_t len;
};

/* The records of one kind and source that make up the state: the last whole one, and all after it. */
struct chain {
	uint8_t kind;
	uint16_t source;
	struct vec spans; /* struct span */
};

/* The place of a record, from which later ones are searched. */
struct milestone {
	uint32_t number;
	uint64_t at;
};

struct segment {
	unsigned references;
	uint32_t number;
	int fd;
	struct scanner scanner; /* whole records end where it is */
	struct vec chains; /* struct chain */
	struct vec milestones; /* struct milestone */
	struct vec damaged; /* struct span */
	struct vec listed; /* struct segment_file: it, and those before it when it was opened */
	struct segment *next; /* a reference; NULL: the recorder writes here */
};

struct tail {
	char *dir;
	struct timespec changed; /* time of the directory's last change when it was listed */
	struct segment *last;
	struct segment *before; /* for readers that come back, or NULL */
	bool idle; /* at the last scan, no recorder was writing */
	struct segments_watch watch;
	bool ready; /* `last` was scanned to its end once */
};

struct tail_reader {
	struct tail *tail;
	uint32_t after_segment;
	uint32_t after_number;
	struct segment *segment; /* NULL: not begun */
	struct vec spans; /* struct span: the state, in the order of the file */
	size_t span;
	uint64_t at; /* in the current span, or in the segment after all spans */
	bool owes_now; /* a RECORD_NOW is to be sent */
	bool sent_idle; /* in the last one */
	char own[RECORD_HEAD_SIZE + 48]; /* that record, which is in no file */
	size_t own_len;
	size_t own_at;
};

static void tail_segment_unref(struct segment *segment)
{
	while (segment != NULL && --segment->references == 0) {
		struct segment *next = segment->next;
		VEC_FOREACH (struct chain, chain, &segment->chains)
			vec_done(&chain->spans);
		vec_done(&segment->chains);
		vec_done(&segment->milestones);
		vec_done(&segment->damaged);
		vec_done(&segment->listed);
		close(segment->fd);
		free(segment);
		segment = next;
	}
}

static struct segment *tail_segment_ref(struct segment *segment)
{
	segment->references++;
	return segment;
}

static size_t tail_read_at(const struct segment *segment, uint64_t at, void *out, size_t len)
{
	int fd = segment->fd;
	return segments_read_file(&fd, at, out, len);
}

static struct segment *tail_segment_open(const char *dir, const struct segment_file *file,
					 struct error *err)
{
	char path[PATH_MAX];
	snprintf(path, sizeof(path), "%s/%s", dir, file->name);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd == -1)
		return error_null(err, "cannot open %s: %s", path, strerror(errno));
	struct segment *segment = xcalloc(1, sizeof(*segment));
	segment->references = 1;
	segment->number = file->number;
	segment->fd = fd;
	const struct scanner_input input = { segments_read_file, &segment->fd };
	if (scanner_begin(&segment->scanner, &input, err)) {
		segment->scanner.grows = true;
		return segment;
	}
	error_prefix(err, "%s", path);
	tail_segment_unref(segment);
	return NULL;
}

static struct chain *tail_find_chain(struct segment *segment, const struct record *record)
{
	VEC_FOREACH (struct chain, chain, &segment->chains) {
		if (chain->kind == record->kind && chain->source == record->source)
			return chain;
	}
	struct chain *chain = vec_add(&segment->chains, sizeof(*chain));
	chain->kind = (uint8_t)record->kind;
	chain->source = record->source;
	return chain;
}

static void tail_add_record(struct segment *segment, const struct record *record, struct span span)
{
	const struct milestone *last =
		segment->milestones.count == 0
			? NULL
			: vec_last(&segment->milestones, sizeof(struct milestone));
	struct chain *chain = tail_find_chain(segment, record);
	/* All records of a set clock are needed, so that earlier documents keep their age. */
	if (record->codec != CODEC_ZSTD_AFTER && record->kind != RECORD_CLOCK)
		chain->spans.count = 0;
	VEC_PUSH(&chain->spans, struct span, span);
	if (last == NULL || span.at - last->at >= MILESTONE_BYTES)
		VEC_ADD(&segment->milestones, struct milestone, record->number, span.at);
}

/* Scans new data. True if there is more. */
static bool tail_segment_scan(struct segment *segment)
{
	struct scanner *scanner = &segment->scanner;
	const uint64_t until = scanner->at + LOOK_BYTES;
	enum scanner_found found;
	struct record record;
	do {
		const uint64_t at = scanner->at;
		found = scanner_next(scanner, &record);
		const struct span span = { at, scanner->at - at };
		if (found == SCANNER_RECORD)
			tail_add_record(segment, &record, span);
		else if (found == SCANNER_DAMAGE)
			VEC_PUSH(&segment->damaged, struct span, span);
	} while (found != SCANNER_END && scanner->at < until);
	scanner_trim(scanner);
	return found != SCANNER_END;
}

/* Numbers cannot tell: a recorder that starts after segments were removed uses theirs again. */
static bool tail_is_new(const struct tail *tail, const struct segment_file *file)
{
	if (tail->last == NULL)
		return true;
	VEC_FOREACH (const struct segment_file, known, &tail->last->listed) {
		if (strcmp(known->name, file->name) == 0)
			return false;
	}
	/* Segment 0 is added later, but has the time before the first one. */
	return file->number > 0;
}

/* Opens the newest segment if it is newer than the last one; else returns NULL. */
static struct segment *tail_find_newer(struct tail *tail, struct error *err)
{
	struct vec files = { 0 };
	struct segment *found = NULL;
	bool ok = segments_list(tail->dir, &files, err);
	const struct segment_file *file = files.items;
	size_t end = ok ? files.count : 0;
	while (end > 0 && file[end - 1].size < RECORDING_HEAD_LEN)
		end--;
	if (end > 0 && tail_is_new(tail, &file[end - 1]))
		found = tail_segment_open(tail->dir, &file[end - 1], err);
	files.count = end;
	if (found != NULL)
		found->listed = files;
	else
		vec_done(&files);
	return found;
}

struct tail *tail_open(const char *dir, struct error *err)
{
	struct tail *tail = xcalloc(1, sizeof(*tail));
	struct error why = { "" };
	tail->dir = xstrdup(dir);
	tail->last = tail_find_newer(tail, &why);
	if (tail->last != NULL)
		return tail;
	error_set(err, "%s", text_if_empty(why.text, "there is no recording"));
	tail_free(tail);
	return NULL;
}

void tail_free(struct tail *tail)
{
	if (tail == NULL)
		return;
	tail_segment_unref(tail->before);
	tail_segment_unref(tail->last);
	free(tail->dir);
	free(tail);
}

/* Whether the directory has changed. True also for some seconds after that, since a new file is
 * empty at first. */
static bool tail_has_changed(struct tail *tail)
{
	struct stat st;
	if (stat(tail->dir, &st) == -1 || (st.st_mtim.tv_sec == tail->changed.tv_sec &&
					   st.st_mtim.tv_nsec == tail->changed.tv_nsec))
		return false;
	int64_t age_s = clock_wall_ms() / 1000 - st.st_mtim.tv_sec;
	if (age_s > 2 || age_s < -2)
		tail->changed = st.st_mtim;
	return true;
}

enum tail_news tail_scan(struct tail *tail)
{
	struct segment *last = tail->last;
	const uint64_t before = last->scanner.at;
	struct error err;
	const bool was_idle = tail->idle;
	tail->idle = segments_silence_ms(&tail->watch, tail->dir) > HUNG_MS ||
		     segments_is_idle(tail->dir);
	/* Look for a newer segment first: if there is one, the last one is complete. */
	struct segment *newer = tail_has_changed(tail) ? tail_find_newer(tail, &err) : NULL;
	if (tail_segment_scan(last)) {
		if (newer != NULL)
			tail->changed = (struct timespec){ 0 }; /* to find it again */
		tail_segment_unref(newer);
		return TAIL_MORE;
	}
	bool news = !tail->ready || last->scanner.at != before || newer != NULL ||
		    tail->idle != was_idle;
	tail->ready = newer == NULL;
	if (newer != NULL) {
		last->next = tail_segment_ref(newer);
		tail_segment_unref(tail->before);
		tail->before = last;
		tail->last = newer;
		return TAIL_MORE;
	}
	return news ? TAIL_NEWS : TAIL_SAME;
}

struct tail_reader *tail_reader_new(struct tail *tail, uint32_t segment, uint32_t number)
{
	struct tail_reader *reader = xcalloc(1, sizeof(*reader));
	/* Without readers there were no scans, and the last one would pass for the current state. */
	if (!segments_is_watched(&tail->watch))
		tail->ready = false;
	reader->tail = tail;
	reader->after_segment = segment;
	reader->after_number = number;
	return reader;
}

void tail_reader_free(struct tail_reader *reader)
{
	if (reader == NULL)
		return;
	tail_segment_unref(reader->segment);
	vec_done(&reader->spans);
	free(reader);
}

void tail_reader_heartbeat(struct tail_reader *reader)
{
	reader->owes_now = true;
}

/* Returns where the record after this one begins; 0: this one is not there. */
static uint64_t tail_find_after(const struct segment *segment, uint32_t number)
{
	const struct milestone *stones = segment->milestones.items;
	size_t i = segment->milestones.count;
	unsigned char head[RECORD_HEAD_SIZE];
	struct record record;
	while (i > 0 && stones[i - 1].number > number)
		i--;
	uint64_t at = i == 0 ? segment->scanner.at : stones[i - 1].at;
	while (at < segment->scanner.at &&
	       tail_read_at(segment, at, head, sizeof(head)) == sizeof(head) &&
	       record_decode(head, &record) && record.number <= number) {
		at += RECORD_HEAD_SIZE + record.stored;
		if (record.number == number)
			return at;
	}
	return 0;
}

static int tail_compare(const void *a, const void *b)
{
	const struct span *x = a;
	const struct span *y = b;
	return (x->at > y->at) - (x->at < y->at);
}

static void tail_begin(struct tail_reader *reader)
{
	struct segment *const known[] = { reader->tail->last, reader->tail->before };
	reader->owes_now = true;
	for (size_t i = 0; i < 2 && reader->after_number != 0; i++) {
		uint64_t at = known[i] != NULL && known[i]->number == reader->after_segment
				      ? tail_find_after(known[i], reader->after_number)
				      : 0;
		if (at == 0)
			continue;
		reader->segment = tail_segment_ref(known[i]);
		reader->at = at;
		return;
	}
	/* Otherwise the reader begins with the state, in the order of the file. */
	reader->segment = tail_segment_ref(reader->tail->last);
	VEC_ADD(&reader->spans, struct span, 0, RECORDING_HEAD_LEN);
	VEC_FOREACH (const struct chain, chain, &reader->segment->chains) {
		VEC_FOREACH (const struct span, span, &chain->spans)
			VEC_PUSH(&reader->spans, struct span, *span);
	}
	vec_sort(&reader->spans, sizeof(struct span), tail_compare);
}

/* Reads the state. After its end, the reader continues in the segment. */
static size_t tail_read_state(struct tail_reader *reader, char *out, size_t len)
{
	const struct span *span = (struct span *)reader->spans.items + reader->span;
	uint64_t left = span->len - reader->at;
	size_t n = tail_read_at(reader->segment, span->at + reader->at, out, MIN(left, len));
	reader->at += n;
	if (reader->at < span->len)
		return n;
	reader->at = 0;
	if (++reader->span == reader->spans.count) {
		reader->at = span->at + span->len;
		vec_done(&reader->spans);
		reader->span = 0;
	}
	return n;
}

/* Returns how far the reader can read at once: to the next damage, or the end of the complete records. Skips damage at its place. */
static uint64_t tail_find_end(struct tail_reader *reader)
{
	const struct segment *segment = reader->segment;
	const struct span *damaged = segment->damaged.items;
	uint64_t end = segment->scanner.at;
	for (size_t i = segment->damaged.count; i-- > 0;) {
		if (damaged[i].at + damaged[i].len <= reader->at)
			break;
		if (damaged[i].at <= reader->at)
			reader->at = damaged[i].at + damaged[i].len;
		else
			end = damaged[i].at;
	}
	return end;
}

static size_t tail_read_records(struct tail_reader *reader, char *out, size_t len)
{
	uint64_t left = tail_find_end(reader) - reader->at;
	size_t n = tail_read_at(reader->segment, reader->at, out, MIN(left, len));
	reader->at += n;
	return n;
}

/* Moves the reader to the next segment. False if there is none yet. */
static bool tail_next_segment(struct tail_reader *reader)
{
	struct segment *next = reader->segment->next;
	if (next == NULL || (next == reader->tail->last && !reader->tail->ready))
		return false;
	tail_segment_ref(next);
	tail_segment_unref(reader->segment);
	reader->segment = next;
	reader->at = 0;
	reader->owes_now = true;
	return true;
}

/* Makes a RECORD_NOW: all was sent, and this is the segment. */
static void tail_make_now(struct tail_reader *reader)
{
	char text[sizeof(reader->own) - RECORD_HEAD_SIZE];
	reader->sent_idle = reader->tail->idle;
	int len = snprintf(text, sizeof(text), "segment %" PRIu32 "%s " RECORD_NOW_HEARTBEAT,
			   reader->segment->number, reader->sent_idle ? RECORD_NOW_IDLE : "");
	const struct record record = {
		.kind = RECORD_NOW,
		.codec = CODEC_PLAIN,
		.stored = (uint32_t)len,
		.raw = (uint32_t)len,
		.payload_sum = record_sum(text, (size_t)len),
		.wall_ms = clock_wall_ms(),
		.mono_ms = clock_mono_ms(),
	};
	record_encode(&record, (unsigned char *)reader->own);
	memcpy(reader->own + RECORD_HEAD_SIZE, text, (size_t)len);
	reader->own_len = RECORD_HEAD_SIZE + (size_t)len;
	reader->own_at = 0;
	reader->owes_now = false;
}

static size_t tail_read_own(struct tail_reader *reader, char *out, size_t len)
{
	size_t left = reader->own_len - reader->own_at;
	size_t n = MIN(left, len);
	memcpy(out, reader->own + reader->own_at, n);
	reader->own_at += n;
	return n;
}

size_t tail_reader_read(struct tail_reader *reader, char *out, size_t len)
{
	if (reader->segment == NULL && !reader->tail->ready)
		return 0;
	if (reader->segment == NULL)
		tail_begin(reader);
	if (reader->own_at < reader->own_len)
		return tail_read_own(reader, out, len);
	if (reader->spans.count > 0)
		return tail_read_state(reader, out, len);
	size_t n = tail_read_records(reader, out, len);
	if (n == 0 && tail_next_segment(reader))
		n = tail_read_records(reader, out, len);
	reader->owes_now = reader->owes_now || reader->sent_idle != reader->tail->idle;
	if (n > 0 || !reader->owes_now || reader->segment->next != NULL)
		return n;
	tail_make_now(reader);
	return tail_read_own(reader, out, len);
}
