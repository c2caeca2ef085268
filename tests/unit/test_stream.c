/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A recording that is sent while it is written: at any time its follower has the current documents of all sources, however
 * the bytes are split, and wherever a connection ends. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <utime.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/whole_file.h"
#include "base/vec.h"
#include "history/recording/record.h"
#include "history/recording/segment_files.h"
#include "history/recording/segments.h"
#include "history/recording/stream.h"
#include "history/recording/tail.h"
#include "history/recording/writer.h"
#include "support/test.h"

#define SOURCES 3

static const char *const names[SOURCES] = { "status pacemaker", "corosync corosync",
					    "haproxy haproxy:web 1" };

/* A random number that is the same on every machine. */
static unsigned next_random(unsigned *seed)
{
	*seed = *seed * 1103515245U + 12345U;
	return *seed >> 16 & 0x7FFF;
}

/* A recorder with its files in a directory of the test. */
struct recorder {
	char dir[64];
	struct writer *writer;
	FILE *file;
	unsigned segment;
	unsigned restarts;
	unsigned seed;
	int64_t now_ms;
	struct bytes texts[SOURCES];
	const char *lost[SOURCES];
};

static struct record_time time_of(const struct recorder *recorder)
{
	return (struct record_time){ recorder->now_ms, recorder->now_ms };
}

static void append(const struct recorder *recorder, struct bytes *bytes)
{
	assert_int_equal(fwrite(bytes->data, 1, bytes->len, recorder->file), bytes->len);
	assert_int_equal(fflush(recorder->file), 0);
	bytes_done(bytes);
}

static void name_segment(const struct recorder *recorder, unsigned segment, char out[static 160])
{
	snprintf(out, 160, "%s/%08u-20261220T0835%02uZ.rec", recorder->dir, segment,
		 17 + recorder->restarts);
}

static void begin_segment(struct recorder *recorder)
{
	char path[160];
	struct bytes out = { 0 };
	if (recorder->file != NULL)
		assert_int_equal(fclose(recorder->file), 0);
	name_segment(recorder, ++recorder->segment, path);
	recorder->file = fopen(path, "wbx");
	assert_non_null(recorder->file);
	writer_begin(recorder->writer, time_of(recorder), "program 1\nhost node1\nlock 1\n", &out);
	append(recorder, &out);
}

static void recorder_begin(struct recorder *recorder, unsigned seed)
{
	*recorder = (struct recorder){ .dir = "/tmp/holter-stream-XXXXXX",
				       .writer = writer_new(),
				       .seed = seed,
				       .now_ms = clock_wall_ms() };
	assert_non_null(mkdtemp(recorder->dir));
	begin_segment(recorder);
}

static void recorder_end(struct recorder *recorder)
{
	char path[160];
	fclose(recorder->file);
	for (unsigned i = 1; i <= recorder->segment; i++) {
		name_segment(recorder, i, path);
		unlink(path);
	}
	assert_int_equal(rmdir(recorder->dir), 0);
	for (size_t i = 0; i < SOURCES; i++)
		bytes_done(&recorder->texts[i]);
	writer_free(recorder->writer);
}

/* Documents like those of the sources, with many lines and few changes. */
static void change_text(struct bytes *text, unsigned *seed)
{
	for (int i = 0; text->len == 0 || i == 0; i++) {
		for (int k = 0; text->len == 0 && k < 40; k++)
			bytes_printf(text, "app%02d Started %05u\n", k, next_random(seed));
	}
	for (unsigned i = 1 + next_random(seed) % 4; i > 0; i--)
		text->data[next_random(seed) % text->len] = (char)('a' + next_random(seed) % 26);
}

static void say(struct recorder *recorder, size_t at)
{
	struct bytes out = { 0 };
	const char *blank = strchr(names[at], ' ');
	char form[16];
	snprintf(form, sizeof(form), "%.*s", (int)(blank - names[at]), names[at]);
	uint16_t source = writer_source(recorder->writer, time_of(recorder), form, blank + 1, &out);
	if (next_random(&recorder->seed) % 6 == 0 && recorder->texts[at].len > 0) {
		writer_note(recorder->writer, time_of(recorder), RECORD_LOST, source, "timed out",
			    9, &out);
		recorder->lost[at] = "timed out";
	} else {
		change_text(&recorder->texts[at], &recorder->seed);
		writer_document(recorder->writer, time_of(recorder), source,
				recorder->texts[at].data, recorder->texts[at].len, &out);
		recorder->lost[at] = NULL;
	}
	append(recorder, &out);
}

/* One second of recording, in which usually nothing happens. */
static void go_on(struct recorder *recorder)
{
	struct bytes out = { 0 };
	recorder->now_ms += 1000;
	unsigned what = next_random(&recorder->seed) % 20;
	if (what == 0) {
		begin_segment(recorder);
	} else if (what < 15) {
		say(recorder, next_random(&recorder->seed) % SOURCES);
	} else if (what < 18) {
		writer_note(recorder->writer, time_of(recorder), RECORD_MARK, 0, NULL, 0, &out);
		append(recorder, &out);
	} else {
		/* A record of a kind that this version does not have. */
		writer_note(recorder->writer, time_of(recorder), (enum record_kind)99, 0,
			    "what is new", 11, &out);
		append(recorder, &out);
	}
}

static void check_state(struct stream *stream, const struct recorder *recorder)
{
	for (size_t at = 0; at < SOURCES; at++) {
		struct bytes text = { 0 };
		const char *name = strchr(names[at], ' ') + 1;
		size_t i = 0;
		while (i < stream_source_count(stream) &&
		       strcmp(stream_source(stream, i).name, name) != 0)
			i++;
		if (recorder->texts[at].len == 0) {
			assert_int_equal(i, stream_source_count(stream));
			continue;
		}
		const struct stream_source source = stream_source(stream, i);
		assert_false(source.gone);
		assert_int_equal(source.lost != NULL, recorder->lost[at] != NULL);
		if (source.lost != NULL)
			assert_string_equal(source.lost, recorder->lost[at]);
		stream_text(stream, i, &text);
		assert_int_equal(text.len, recorder->texts[at].len);
		assert_memory_equal(text.data, recorder->texts[at].data, text.len);
		bytes_done(&text);
	}
	assert_string_equal(stream_host(stream), "node1");
}

/* Reads everything that is there, in pieces of random sizes. */
static void read_all(struct tail *tail, struct tail_reader *reader, struct stream *stream,
		     unsigned *seed)
{
	char piece[5000];
	struct error err;
	size_t len;
	while (tail_scan(tail) == TAIL_MORE)
		;
	while ((len = tail_reader_read(reader, piece, 1 + next_random(seed) % sizeof(piece))) > 0) {
		if (!stream_feed(stream, piece, len, &err))
			fail_msg("%s", err.text);
	}
}

static struct tail_reader *connect_again(struct tail *tail, struct stream *stream)
{
	char place[STREAM_POSITION_SIZE];
	unsigned segment = 0;
	unsigned number = 0;
	stream_disconnected(stream);
	if (stream_position(stream, place))
		assert_int_equal(sscanf(place, "%u-%u", &segment, &number), 2);
	return tail_reader_new(tail, segment, number);
}

static void test_follows_a_recorder(UNUSED void **state)
{
	for (unsigned seed = 1; seed <= 12; seed++) {
		struct recorder recorder;
		struct error err;
		unsigned own = seed + 100;
		recorder_begin(&recorder, seed);
		for (unsigned i = next_random(&own) % 200; i > 0; i--)
			go_on(&recorder);
		struct tail *tail = tail_open(recorder.dir, &err);
		struct stream *stream = stream_new();
		struct tail_reader *reader = tail_reader_new(tail, 0, 0);
		for (int turn = 0; turn < 60; turn++) {
			for (unsigned i = next_random(&own) % 8; i > 0; i--)
				go_on(&recorder);
			read_all(tail, reader, stream, &own);
			assert_true(stream_caught_up(stream) > 0);
			check_state(stream, &recorder);
			if (next_random(&own) % 4 == 0)
				stream_trim(stream);
			if (next_random(&own) % 4 == 0) {
				tail_reader_free(reader);
				reader = connect_again(tail, stream);
			}
		}
		tail_reader_free(reader);
		stream_free(stream);
		tail_free(tail);
		recorder_end(&recorder);
	}
}

static void assert_follower_is_current(struct tail *tail, struct recorder *recorder)
{
	struct stream *stream = stream_new();
	struct tail_reader *reader = tail_reader_new(tail, 0, 0);
	read_all(tail, reader, stream, &recorder->seed);
	check_state(stream, recorder);
	tail_reader_free(reader);
	stream_free(stream);
}

static void test_follows_a_recorder_that_starts_over(UNUSED void **state)
{
	struct recorder recorder;
	char path[160];
	recorder_begin(&recorder, 1);
	begin_segment(&recorder);
	say(&recorder, 0);
	struct tail *tail = tail_open(recorder.dir, NULL);
	/* Meanwhile, an older segment is the newest. */
	for (; recorder.segment > 0; recorder.segment--) {
		name_segment(&recorder, recorder.segment, path);
		assert_int_equal(unlink(path), 0);
		assert_follower_is_current(tail, &recorder);
	}
	recorder.restarts++;
	begin_segment(&recorder);
	say(&recorder, 1);
	assert_follower_is_current(tail, &recorder);
	tail_free(tail);
	recorder_end(&recorder);
}

/* Without followers, the old segment grew by more than one scan reads, and was replaced long ago. */
static void test_finds_the_next_segment_after_a_backlog(UNUSED void **state)
{
	struct recorder recorder;
	struct bytes out = { 0 };
	recorder_begin(&recorder, 1);
	struct tail *tail = tail_open(recorder.dir, NULL);
	while (out.len < (size_t)3 << 19)
		writer_note(recorder.writer, time_of(&recorder), RECORD_MARK, 0, NULL, 0, &out);
	append(&recorder, &out);
	begin_segment(&recorder);
	say(&recorder, 0);
	assert_int_equal(utime(recorder.dir, &(struct utimbuf){ 1, 1 }), 0);
	assert_follower_is_current(tail, &recorder);
	tail_free(tail);
	recorder_end(&recorder);
}

/* A connection can end anywhere, even within a record. */
static void test_continues_where_a_connection_ended(UNUSED void **state)
{
	struct recorder recorder;
	struct error err;
	char piece[64];
	unsigned seed = 7;
	size_t again = 0;
	recorder_begin(&recorder, 7);
	while (recorder.segment == 1)
		go_on(&recorder);
	say(&recorder, 0);
	struct tail *tail = tail_open(recorder.dir, &err);
	struct stream *stream = stream_new();
	struct tail_reader *reader = tail_reader_new(tail, 0, 0);
	read_all(tail, reader, stream, &seed);
	for (int turn = 0; turn < 200; turn++) {
		char before[STREAM_POSITION_SIZE];
		say(&recorder, (size_t)turn % SOURCES);
		while (tail_scan(tail) == TAIL_MORE)
			;
		size_t len =
			tail_reader_read(reader, piece, 1 + next_random(&seed) % sizeof(piece));
		assert_true(stream_feed(stream, piece, len, &err));
		bool known = stream_position(stream, before);
		tail_reader_free(reader);
		reader = connect_again(tail, stream);
		len = tail_reader_read(reader, piece, 2);
		/* A continued stream begins with a record, not with the first line of a segment. */
		again += known && piece[1] == 'R';
		assert_true(stream_feed(stream, piece, len, &err));
		read_all(tail, reader, stream, &seed);
		check_state(stream, &recorder);
	}
	assert_int_equal(again, 200);
	tail_reader_free(reader);
	stream_free(stream);
	tail_free(tail);
	recorder_end(&recorder);
}

/* Reads everything that a new follower of a recorder gets. */
static void read_state(const struct recorder *recorder, struct bytes *out)
{
	struct error err;
	char piece[4096];
	size_t len;
	struct tail *tail = tail_open(recorder->dir, &err);
	struct tail_reader *reader = tail_reader_new(tail, 0, 0);
	while (tail_scan(tail) == TAIL_MORE)
		;
	while ((len = tail_reader_read(reader, piece, sizeof(piece))) > 0)
		bytes_append(out, piece, len);
	tail_reader_free(reader);
	tail_free(tail);
}

/* The current documents are small, however much was recorded. */
static void test_begins_with_the_state(UNUSED void **state)
{
	struct recorder recorder;
	struct bytes bytes = { 0 };
	recorder_begin(&recorder, 3);
	for (int i = 0; i < 2000; i++) {
		recorder.now_ms += 1000;
		say(&recorder, (size_t)i % SOURCES);
	}
	read_state(&recorder, &bytes);
	assert_true((long)bytes.len * 5 < ftell(recorder.file));
	bytes_done(&bytes);
	recorder_end(&recorder);
}

/* A changed bit is noticed and reported with its place, and no wrong document is ever shown. */
static void test_damage_is_named(UNUSED void **state)
{
	struct recorder recorder;
	struct bytes bytes = { 0 };
	unsigned seed = 5;
	recorder_begin(&recorder, 5);
	for (int i = 0; i < 40; i++)
		say(&recorder, (size_t)i % SOURCES);
	read_state(&recorder, &bytes);
	for (int i = 0; i < 400; i++) {
		struct error err = { "" };
		struct stream *stream = stream_new();
		size_t at = next_random(&seed) % bytes.len;
		char bit = (char)(1 << next_random(&seed) % 8);
		bytes.data[at] ^= bit;
		if (stream_feed(stream, bytes.data, bytes.len, &err))
			check_state(stream, &recorder);
		else
			assert_true(at < sizeof(RECORDING_HEAD) - 1 ||
				    strstr(err.text, "at byte ") != NULL);
		bytes.data[at] ^= bit;
		/* The same stream can be read again from the beginning. */
		stream_reset_position(stream);
		assert_true(stream_feed(stream, bytes.data, bytes.len, &err));
		check_state(stream, &recorder);
		stream_free(stream);
	}
	bytes_done(&bytes);
	recorder_end(&recorder);
}

/* Feeds a record with this head and payload after a good beginning; it must be refused with `why`. */
static void feed_record(struct record record, const char *payload, const char *why)
{
	struct bytes bytes = { 0 };
	struct error err = { "" };
	struct stream *stream = stream_new();
	struct writer *writer = writer_new();
	unsigned char head[RECORD_HEAD_SIZE];
	writer_begin(writer, (struct record_time){ 1, 1 }, "host a\n", &bytes);
	writer_source(writer, (struct record_time){ 2, 2 }, "status", "pacemaker", &bytes);
	record.number = 3;
	record.stored = (uint32_t)strlen(payload);
	record.payload_sum = record_sum(payload, strlen(payload));
	record_encode(&record, head);
	bytes_append(&bytes, head, sizeof(head));
	bytes_append_string(&bytes, payload);
	assert_false(stream_feed(stream, bytes.data, bytes.len, &err));
	if (strstr(err.text, why) == NULL)
		fail_msg("%s, and not %s", err.text, why);
	writer_free(writer);
	stream_free(stream);
	bytes_done(&bytes);
}

static void test_hostile_records_are_refused(UNUSED void **state)
{
	const struct record document = { .kind = RECORD_DOCUMENT, .source = 1, .raw = 3 };
	struct record record = document;
	record.raw = (uint32_t)STREAM_TEXT_MAX + 1;
	feed_record(record, "abc", "too long");
	record = document;
	record.kind = RECORD_BEGIN;
	record.raw = (uint32_t)STREAM_NOTE_MAX + 1;
	feed_record(record, "abc", "too long");
	record = document;
	record.raw = 4;
	feed_record(record, "abc", "invalid length");
	record = document;
	record.source = 9;
	feed_record(record, "abc", "unknown source");
	record = document;
	record.codec = CODEC_ZSTD_AFTER;
	record.base = 2;
	feed_record(record, "abc", "depends on record 2");
	record.codec = (enum record_codec)7;
	feed_record(record, "abc", "compression is not supported");
	record = document;
	record.wall_ms = -5;
	feed_record(record, "abc", "invalid timestamp");
	record = document;
	record.kind = RECORD_SOURCE;
	feed_record(record, "abc", "missing source name");
}

static void test_other_answers_are_refused(UNUSED void **state)
{
	static const struct {
		const char *text;
		const char *why;
	} cases[] = {
		{ "<html><body>Please log in</body></html>", "not a holter recording" },
		{ "holter-recording 2\nand what is new in it", "newer holter" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { "" };
		struct stream *stream = stream_new();
		assert_false(stream_feed(stream, cases[i].text, strlen(cases[i].text), &err));
		assert_non_null(strstr(err.text, cases[i].why));
		stream_free(stream);
	}
}

static void count_files(const char *dir, size_t *count)
{
	struct vec files = { 0 };
	assert_true(segments_list(dir, &files, NULL));
	*count = files.count;
	vec_done(&files);
}

/* The past is sent file by file, and arrives unchanged. */
static void test_the_past_arrives_whole(UNUSED void **state)
{
	struct recorder recorder;
	struct error err;
	char target[] = "/tmp/holter-taken-XXXXXX";
	char piece[700];
	char path[160];
	size_t len;
	size_t count;
	unsigned seed = 9;
	recorder_begin(&recorder, 9);
	while (recorder.segment < 6)
		go_on(&recorder);
	assert_non_null(mkdtemp(target));
	struct segment_files *files = segment_files_open(recorder.dir, 0, &err);
	struct segment_receiver *taker = segment_receiver_new(target);
	while ((len = segment_files_read(files, piece, 1 + next_random(&seed) % sizeof(piece))) > 0)
		assert_true(segment_receiver_feed(taker, piece, len, &err));
	segment_files_free(files);
	assert_true(segment_receiver_end(taker));
	count_files(target, &count);
	assert_int_equal(count, 6);
	for (unsigned i = 1; i <= 6; i++) {
		struct bytes sent = { 0 };
		struct bytes taken = { 0 };
		name_segment(&recorder, i, path);
		assert_true(whole_file_read(path, 1 << 24, &sent, &err));
		snprintf(path, sizeof(path), "%s/%08u-20261220T083517Z.rec", target, i);
		assert_true(whole_file_read(path, 1 << 24, &taken, &err));
		assert_int_equal(sent.len, taken.len);
		assert_memory_equal(sent.data, taken.data, sent.len);
		bytes_done(&sent);
		bytes_done(&taken);
		unlink(path);
	}
	assert_int_equal(rmdir(target), 0);
	recorder_end(&recorder);
}

/* A hostile name cannot lead out of the directory, and a hostile length cannot fill the disk. */
static void test_hostile_files_are_refused(UNUSED void **state)
{
	static const char *const lines[] = {
		"../00000001.rec 3\nabc",
		"/tmp/1.rec 3\nabc",
		". 3\nabc",
		"..rec 3\nabc",
		"a 3\nabc",
		"\n",
		" 3\nabc",
		"1.rec\nabc",
		"1.rec -3\nabc",
		"1.rec 99999999999\nabc",
		"<html>\n<body>",
	};
	char target[] = "/tmp/holter-taken-XXXXXX";
	assert_non_null(mkdtemp(target));
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		struct error err = { "" };
		struct segment_receiver *taker = segment_receiver_new(target);
		assert_false(segment_receiver_feed(taker, lines[i], strlen(lines[i]), &err));
		assert_string_not_equal(err.text, "");
		segment_receiver_end(taker);
	}
	/* Nothing was written into the directory. */
	assert_int_equal(rmdir(target), 0);
}

static bool is_idle_for_a_new_follower(const struct recorder *recorder)
{
	struct bytes bytes = { 0 };
	struct stream *stream = stream_new();
	read_state(recorder, &bytes);
	assert_true(stream_feed(stream, bytes.data, bytes.len, NULL));
	assert_true(stream_has_heartbeat(stream));
	const bool is_idle = stream_is_idle(stream);
	stream_free(stream);
	bytes_done(&bytes);
	return is_idle;
}

static void test_a_recorder_is_hung_only_if_its_heartbeat_is_old(UNUSED void **state)
{
	struct recorder recorder;
	char lock[160];
	recorder_begin(&recorder, 1);
	clock_stand(recorder.now_ms);
	struct segments *segments = segments_open(recorder.dir, 1 << 20, CLOCK_DAY_MS, NULL);
	segments_set_writing(segments, true);
	/* An earlier release has no heartbeat. */
	assert_false(is_idle_for_a_new_follower(&recorder));
	segments_beat(segments, recorder.now_ms - 8000);
	assert_false(is_idle_for_a_new_follower(&recorder));
	segments_beat(segments, recorder.now_ms - 11000);
	assert_true(is_idle_for_a_new_follower(&recorder));

	clock_stand(CLOCK_UNKNOWN);
	segments_close(segments);
	snprintf(lock, sizeof(lock), "%s/lock", recorder.dir);
	unlink(lock);
	recorder_end(&recorder);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_follows_a_recorder),
		cmocka_unit_test(test_follows_a_recorder_that_starts_over),
		cmocka_unit_test(test_finds_the_next_segment_after_a_backlog),
		cmocka_unit_test(test_continues_where_a_connection_ended),
		cmocka_unit_test(test_begins_with_the_state),
		cmocka_unit_test(test_damage_is_named),
		cmocka_unit_test(test_hostile_records_are_refused),
		cmocka_unit_test(test_other_answers_are_refused),
		cmocka_unit_test(test_the_past_arrives_whole),
		cmocka_unit_test(test_hostile_files_are_refused),
		cmocka_unit_test(test_a_recorder_is_hung_only_if_its_heartbeat_is_old),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
