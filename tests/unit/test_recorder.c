/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The recording of a cluster: only new documents are written, by one writer and within its size. */

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ftw.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/vec.h"
#include "history/archives/saved_history.h"
#include "history/recording/numbers.h"
#include "history/recording/operations.h"
#include "history/recording/recorder.h"
#include "history/recording/segment_files.h"
#include "history/recording/segments.h"
#include "history/recording/syncer.h"
#include "model/day.h"
#include "support/test.h"

#define DAY_MS ((int64_t)86400000)
/* 2026-12-20T08:00:00Z */
#define BEGIN_MS ((int64_t)1797753600000)

static int set_up(void **state)
{
	char *base = xstrdup("/tmp/holter-test-keeper-XXXXXX");
	*state = base;
	return mkdtemp(base) == NULL;
}

static int drop(const char *path, UNUSED const struct stat *st, UNUSED int kind,
		UNUSED struct FTW *at)
{
	return remove(path);
}

static int tear_down(void **state)
{
	int left = nftw(*state, drop, 8, FTW_DEPTH | FTW_PHYS);
	free(*state);
	return left;
}

static struct record_time after(int64_t ms)
{
	return (struct record_time){ BEGIN_MS + ms, ms };
}

static struct recorder *open_recorder(const char *dir, uint64_t max_bytes, int64_t at_ms)
{
	const struct recorder_options options = {
		.dir = dir,
		.about = "host node1\n",
		.max_bytes = max_bytes,
		.max_age_ms = 90 * DAY_MS,
	};
	struct error err = { "" };
	struct recorder *recorder = recorder_open(&options, after(at_ms), &err);
	assert_string_equal(err.text, "");
	return recorder;
}

static void say(struct recorder *recorder, int64_t at_ms, enum recording_form form,
		const char *text)
{
	recorder_document(recorder, after(at_ms), form, "it", text, strlen(text));
}

static void assert_document(const struct saved_history *saved, size_t index, int64_t at_ms,
			    const char *text)
{
	struct bytes out = { 0 };
	struct error err;
	assert_true(index < saved->document_count);
	assert_int_equal(saved->documents[index].at_ms, BEGIN_MS + at_ms);
	assert_true(saved_history_read(saved, index, &out, &err));
	assert_string_equal(out.data, text);
	bytes_done(&out);
}

static void read_counters(const void *dir, int64_t from_ms, int64_t to_ms,
			  const struct numbers_taker *taker)
{
	struct error err;
	struct saved_history *saved = saved_history_open(dir, &err);
	assert_non_null(saved);
	saved_history_read_numbers(saved, from_ms, to_ms, taker);
	saved_history_free(saved);
}

#define STATUS(time, node) \
	"<crm_mon><last_update time=\"" time "\"/><node name=\"" node \
	"\" online=\"true\"/></crm_mon>"

static void test_only_changed_documents_are_recorded(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 1000, RECORDING_STATUS, STATUS("08:00:01", "a"));
	say(recorder, 2000, RECORDING_STATUS, STATUS("08:00:02", "a"));
	say(recorder, 3000, RECORDING_STATUS, STATUS("08:00:03", "b"));
	say(recorder, 4000, RECORDING_COROSYNC,
	    "Date:  Mon 08:00\nQuorate: Yes\nlink 2 0 1 1 111 1 a\n");
	say(recorder, 5000, RECORDING_COROSYNC,
	    "Date:  Mon 08:01\nQuorate: Yes\nlink 2 0 1 1 997 1 a\n");
	say(recorder, 6000, RECORDING_COROSYNC,
	    "Date:  Mon 08:02\nQuorate: Yes\nlink 2 0 1 0 997 2 a\n");
	recorder_close(recorder, after(7000), "done");

	struct saved_history *saved = saved_history_open(*state, &err);
	assert_non_null(saved);
	assert_int_equal(saved->document_count, 4);
	assert_int_equal(saved->note_count, 0);
	assert_document(saved, 0, 1000, STATUS("08:00:01", "a"));
	assert_document(saved, 1, 3000, STATUS("08:00:03", "b"));
	assert_document(saved, 3, 6000, "Date:  Mon 08:02\nQuorate: Yes\nlink 2 0 1 0 997 2 a\n");
	saved_history_free(saved);
}

static void two_documents_of_one_millisecond_are_both_read(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 1000, RECORDING_COROSYNC, "Quorate: No\n");
	say(recorder, 1000, RECORDING_COROSYNC, "Quorate: Yes\n");
	recorder_close(recorder, after(2000), "done");

	struct saved_history *saved = saved_history_open(*state, &err);
	assert_non_null(saved);
	assert_document(saved, 1, 1000, "Quorate: Yes\n");
	saved_history_free(saved);
}

/* Each segment of a day can be read alone, and all segments together have each document once. */
static void test_days(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	for (int64_t minute = 0; minute < 3 * 1440; minute++) {
		if (minute % 720 == 5)
			say(recorder, minute * 60000, RECORDING_STATUS,
			    minute % 1440 < 720 ? "morning" : "evening");
		recorder_tick(recorder, after(minute * 60000));
	}
	recorder_close(recorder, after(3 * DAY_MS), "done");
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_int_equal(saved->document_count, 6);
	assert_int_equal(saved->note_count, 0);
	saved_history_free(saved);

	struct vec files = { 0 };
	char path[256];
	assert_true(segments_list(*state, &files, &err));
	assert_int_equal(files.count, 4);
	snprintf(path, sizeof(path), "%s/%s", (const char *)*state,
		 ((struct segment_file *)files.items)[1].name);
	vec_done(&files);
	saved = saved_history_open(path, &err);
	assert_int_equal(saved->document_count, 3);
	saved_history_free(saved);
}

/* A recording of many days needs only a few open files at a time. */
static void test_many_segments(void **state)
{
	struct error err;
	struct rlimit before;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	for (int64_t day = 0; day < 89; day++) {
		char text[32];
		snprintf(text, sizeof(text), "day %02d", (int)day);
		say(recorder, day * DAY_MS, RECORDING_STATUS, text);
	}
	recorder_close(recorder, after(88 * DAY_MS), "done");
	assert_int_equal(getrlimit(RLIMIT_NOFILE, &before), 0);
	const struct rlimit few = { 12, before.rlim_max };
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &few), 0);
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_non_null(saved);
	assert_int_equal(saved->document_count, 89);
	assert_document(saved, 88, 88 * DAY_MS, "day 88");
	assert_document(saved, 0, 0, "day 00");
	assert_document(saved, 44, 44 * DAY_MS, "day 44");
	saved_history_free(saved);
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &before), 0);
}

/* A writer does not wait for the disk, but gets the error of a failed flush once. */
static void test_a_failed_flush_is_reported_once(void **state)
{
	int ends[2];
	int failure = 0;
	assert_int_equal(pipe(ends), 0);
	struct syncer *syncer = syncer_new();
	assert_true(syncer_flush(syncer, ends[1]));
	while (failure == 0)
		failure = syncer_failure(syncer);
	assert_int_equal(failure, EINVAL);
	assert_int_equal(syncer_failure(syncer), 0);
	syncer_free(syncer);
	close(ends[0]);
	close(ends[1]);
}

/* Time in which no recorder ran is reported as a gap. */
static void test_gap(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 1000, RECORDING_STATUS, "one");
	recorder_close(recorder, after(2000), "done");
	recorder = open_recorder(*state, 1 << 20, 3600000);
	say(recorder, 3601000, RECORDING_STATUS, "two");
	recorder_close(recorder, after(3602000), "done");
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_int_equal(saved->note_count, 1);
	assert_string_equal(
		saved->notes[0],
		"nothing was recorded from Sun 20 Dec 08:00:02 UTC to Sun 20 Dec 09:00:00 UTC");
	saved_history_free(saved);
}

static void assert_only_gap(const char *dir, int64_t from_ms, int64_t to_ms)
{
	struct error err;
	struct saved_history *saved = saved_history_open(dir, &err);
	assert_int_equal(saved->silence_count, 2); /* the second one is the end */
	assert_null(saved->silences[0].source);
	assert_int_equal(saved->silences[0].from_ms, BEGIN_MS + from_ms);
	assert_int_equal(saved->silences[0].to_ms, BEGIN_MS + to_ms);
	assert_null(saved->silences[1].source);
	saved_history_free(saved);
}

/* The gap lasts from the last sign of life until the new process has a document. */
static void test_a_quick_restart_is_a_gap(void **state)
{
	struct recorder_options options = { *state, "begun 1\n", 1 << 20, DAY_MS };
	struct recorder *recorder = recorder_open(&options, after(0), NULL);
	say(recorder, 1000, RECORDING_STATUS, "one");
	recorder_close(recorder, after(2000), NULL);
	options.about = "begun 2\n";
	recorder = recorder_open(&options, after(3000), NULL);
	say(recorder, 4000, RECORDING_STATUS, "one");
	recorder_close(recorder, after(5000), "done");
	assert_only_gap(*state, 1000, 4000);
}

static void test_a_pause_is_a_gap(void **state)
{
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 1000, RECORDING_STATUS, "one");
	recorder_paused(recorder, after(30000), 7000);
	recorder_close(recorder, after(31000), "done");
	assert_only_gap(*state, 23000, 30000);
}

static void allow_writing(bool allowed)
{
	struct rlimit limit;
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &limit);
	limit.rlim_cur = allowed ? limit.rlim_max : 0;
	setrlimit(RLIMIT_FSIZE, &limit);
}

/* What happened in the gap is not lost: a new document, and a source that is back. No poll is needed for that. */
static void test_recording_resumes_with_current_data(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 1000, RECORDING_STATUS, "one");
	recorder_document(recorder, after(1000), RECORDING_COROSYNC, "ring", "whole", 5);
	recorder_lost(recorder, after(19000), RECORDING_COROSYNC, "ring", "timeout");
	allow_writing(false);
	say(recorder, 20000, RECORDING_STATUS, "two");
	const bool was_idle = segments_is_idle(*state);
	recorder_back(recorder, after(21000), RECORDING_COROSYNC, "ring");
	say(recorder, 22000, RECORDING_STATUS, "three");
	allow_writing(true);
	recorder_tick(recorder, after(23000));
	assert_true(was_idle);
	assert_false(segments_is_idle(*state));
	recorder_close(recorder, after(60000), "done");
	assert_only_gap(*state, 20000, 23000);
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_document(saved, saved->document_count - 1, 22000, "three");
	saved_history_free(saved);
}

static void test_a_clock_that_is_set_back_in_a_gap(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 1000, RECORDING_STATUS, "one");
	allow_writing(false);
	say(recorder, 2000, RECORDING_STATUS, "two");
	recorder_clock_set(recorder, (struct record_time){ BEGIN_MS - 597000, 3000 }, -600000);
	recorder_document(recorder, (struct record_time){ BEGIN_MS - 596000, 4000 },
			  RECORDING_STATUS, "it", "three", 5);
	allow_writing(true);
	recorder_close(recorder, (struct record_time){ BEGIN_MS - 595000, 5000 }, "done");
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_document(saved, 0, -599000, "one");
	assert_document(saved, 1, -596000, "three");
	assert_int_equal(saved->silences[0].from_ms, BEGIN_MS - 598000);
	assert_int_equal(saved->silences[0].to_ms, BEGIN_MS - 595000);
	saved_history_free(saved);
}

static void test_one_writer(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	const struct recorder_options options = { .dir = *state, .about = "", .max_bytes = 1 };
	assert_null(recorder_open(&options, after(1), &err));
	assert_non_null(strstr(err.text, "another holter is already recording to"));
	recorder_close(recorder, after(2), "done");
	struct stat st;
	assert_int_equal(stat(*state, &st), 0);
	assert_int_equal(st.st_mode & 0777, 0700);
}

/* Text that cannot be compressed, without the punctuation by which a secret is recognized. */
static void fill_noise(char *text, size_t len, unsigned seed)
{
	static const char alphabet[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
		"!#$%()*+,;>?[]^`{|}~";
	for (size_t i = 0; i + 1 < len; i++) {
		seed = seed * 1103515245U + 12345U;
		text[i] = alphabet[(seed >> 16) % (sizeof(alphabet) - 1)];
	}
	text[len - 1] = '\0';
}

static uint64_t size_of(const char *dir, size_t *count)
{
	struct vec files = { 0 };
	uint64_t sum = 0;
	assert_true(segments_list(dir, &files, NULL));
	for (size_t i = 0; i < files.count; i++)
		sum += ((struct segment_file *)files.items)[i].size;
	*count = files.count;
	vec_done(&files);
	return sum;
}

static void test_size_is_kept(void **state)
{
	char text[4000];
	size_t count;
	struct error err;
	struct recorder *recorder = open_recorder(*state, 200000, 0);
	for (unsigned i = 0; i < 200; i++) {
		fill_noise(text, sizeof(text), i);
		say(recorder, i * 1000, RECORDING_STATUS, text);
	}
	recorder_close(recorder, after(200000), "done");
	assert_true(size_of(*state, &count) <= 200000);
	assert_true(count > 2);
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_true(saved->document_count > 20);
	assert_document(saved, saved->document_count - 1, 199000, text);
	saved_history_free(saved);
}

/* The host boots each day, runs for 12 hours, and its clock is a year off on some days. */
static void test_only_uptime_expires_segments(void **state)
{
	const struct recorder_options options = { *state, "", 1 << 20, 2 * DAY_MS };
	static const int years[] = { 0, 0, 1, 0, -1, 0, 1, 1, 0 };
	for (size_t day = 0; day < ARRAY_SIZE(years); day++) {
		size_t count;
		const int64_t ms = BEGIN_MS + ((int64_t)day + years[day] * 365) * DAY_MS;
		struct recorder *recorder =
			recorder_open(&options, (struct record_time){ ms, 9000 }, NULL);
		recorder_close(recorder, (struct record_time){ ms + DAY_MS / 2, 9000 + DAY_MS / 2 },
			       "done");
		size_of(*state, &count);
		assert_int_equal(count, day < 5 ? day + 1 : 5);
	}
}

static void test_a_running_recorder_expires_segments(void **state)
{
	size_t count;
	const struct recorder_options options = { *state, "", 1 << 20, 2 * DAY_MS };
	struct recorder *recorder = recorder_open(&options, after(0), NULL);
	for (int64_t ms = 0; ms < 5 * DAY_MS; ms += 60000)
		recorder_tick(recorder, after(ms));
	recorder_close(recorder, after(5 * DAY_MS), "done");
	size_of(*state, &count);
	assert_int_equal(count, 3);
}

/* A segment that was named a day behind must not hide the one before it from a follower. */
static void test_a_download_begins_before_a_clock_step(void **state)
{
	char name[9] = "";
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	recorder_clock_set(recorder, (struct record_time){ BEGIN_MS + 9000 - DAY_MS, 9000 },
			   -DAY_MS);
	recorder_close(recorder, after(20000), "done");
	struct segment_files *files = segment_files_open(*state, BEGIN_MS + 1000, NULL);
	segment_files_read(files, name, sizeof(name) - 1);
	assert_string_equal(name, "00000001");
	segment_files_free(files);
}

static void test_removed_files_are_replaced(void **state)
{
	static const char *const names[] = { "00000001-20261220T080000Z.rec", "", "lock" };
	const struct recorder_options second = { *state, "", 1 << 20, DAY_MS };
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 1000, RECORDING_STATUS, "one");
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		char path[256];
		struct error err;
		snprintf(path, sizeof(path), "%s/%s", (const char *)*state, names[i]);
		assert_int_equal(nftw(path, drop, 8, FTW_DEPTH | FTW_PHYS), 0);
		recorder_tick(recorder, after(2000 + (int64_t)i * 1000));
		assert_null(recorder_error(recorder));
		assert_null(recorder_open(&second, after(0), &err));
		struct saved_history *saved = saved_history_open(*state, &err);
		assert_non_null(saved);
		assert_int_equal(saved->document_count, 1);
		assert_document(saved, 0, 1000, "one");
		saved_history_free(saved);
	}
	recorder_close(recorder, after(9000), "done");
	assert_only_gap(*state, 0, 3000);
}

/* Followers go by this. */
static void test_a_lost_directory_is_idle(void **state)
{
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	assert_int_equal(nftw(*state, drop, 8, FTW_DEPTH | FTW_PHYS), 0);
	assert_int_equal(symlink("/dev/null", *state), 0);
	recorder_tick(recorder, after(2000));
	assert_true(segments_is_idle(*state));
	recorder_close(recorder, after(3000), NULL);
	assert_false(segments_is_failing(*state));
}

/* The file cannot grow any more: the record that was begun is cut off, and recording continues in another file. */
static void test_no_room(void **state)
{
	char text[3000];
	struct error err;
	struct rlimit before;
	getrlimit(RLIMIT_FSIZE, &before);
	const struct rlimit small = { .rlim_cur = 20000, .rlim_max = before.rlim_max };
	signal(SIGXFSZ, SIG_IGN);
	struct recorder *recorder = open_recorder(*state, 10 << 20, 0);
	setrlimit(RLIMIT_FSIZE, &small);
	for (unsigned i = 0; i < 30; i++) {
		fill_noise(text, sizeof(text), i);
		say(recorder, i * 1000, RECORDING_STATUS, text);
	}
	recorder_close(recorder, after(30000), "done");
	setrlimit(RLIMIT_FSIZE, &before);

	struct saved_history *saved = saved_history_open(*state, &err);
	assert_int_equal(saved->document_count, 30);
	assert_int_equal(saved->note_count, 0);
	assert_document(saved, 29, 29000, text);
	saved_history_free(saved);
}

/* If nothing can be written for a while, old records stay, and no empty files pile up. */
static void test_nothing_is_written(void **state)
{
	char first[300];
	char text[300];
	struct error err;
	size_t count;
	struct rlimit before;
	getrlimit(RLIMIT_FSIZE, &before);
	const struct rlimit none = { .rlim_cur = 0, .rlim_max = before.rlim_max };
	signal(SIGXFSZ, SIG_IGN);
	struct recorder *recorder = open_recorder(*state, 10 << 20, 0);
	fill_noise(first, sizeof(first), 1);
	say(recorder, 1000, RECORDING_STATUS, first);
	setrlimit(RLIMIT_FSIZE, &none);
	for (unsigned i = 2; i < 30; i++) {
		fill_noise(text, sizeof(text), i);
		say(recorder, i * 1000, RECORDING_STATUS, text);
	}
	setrlimit(RLIMIT_FSIZE, &before);
	size_of(*state, &count);
	assert_in_range(count, 1, 3);
	fill_noise(text, sizeof(text), 30);
	say(recorder, 30000, RECORDING_STATUS, text);
	recorder_close(recorder, after(31000), "done");
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_document(saved, 0, 1000, first);
	assert_document(saved, saved->document_count - 1, 30000, text);
	saved_history_free(saved);
}

#define ANSWER(uptime, stot, status, changed, check) \
	"Name: HAProxy\nUptime_sec: " uptime "\n\n# pxname,svname,stot,status,weight,lastchg," \
	"check_status,check_code,last_chk,\nweb,n1," stot "," status ",1," changed "," check \
	",\n\n"

/* Changed counters of HAProxy and a check that is under way are no new document. */
static void test_haproxy(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	say(recorder, 10000, RECORDING_HAPROXY, ANSWER("1", "5", "UP", "100", "L7OK,200,\"a, b\""));
	say(recorder, 12000, RECORDING_HAPROXY, ANSWER("3", "9", "UP", "103", "L7OK,200,\"a, b\""));
	say(recorder, 14000, RECORDING_HAPROXY, ANSWER("5", "9", "UP", "104", "* L7OK,0,"));
	say(recorder, 16000, RECORDING_HAPROXY, ANSWER("7", "12", "DOWN", "1", "L4CON,,refused"));
	say(recorder, 90000, RECORDING_HAPROXY, ANSWER("81", "12", "DOWN", "75", "L4CON,,refused"));
	recorder_close(recorder, after(91000), "done");
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_int_equal(saved->document_count, 2);
	struct bytes out = { 0 };
	assert_true(saved_history_read(saved, 0, &out, &err));
	assert_non_null(strstr(out.data, "Name: HAProxy\n\n# pxname,svname,lastchg,check_status,"));
	assert_non_null(strstr(out.data, "\nweb,n1,100,L7OK,200,\"a, b\",UP,1,"));
	bytes_reset(&out);
	assert_true(saved_history_read(saved, 1, &out, &err));
	assert_non_null(strstr(out.data, "\nweb,n1,1,L4CON,,refused,DOWN,1,"));
	bytes_done(&out);
	saved_history_free(saved);
}

/* Sums of the numbers of some days. */
struct sums {
	int64_t sessions;
	int64_t errors;
	int64_t known_ms; /* time in which the sessions were counted */
	size_t operations;
};

static void add_traffic(void *user, const char *haproxy, const struct traffic *items, size_t count)
{
	struct sums *sums = user;
	assert_string_equal(haproxy, "it");
	for (size_t i = 0; i < count; i++) {
		const struct traffic *traffic = &items[i];
		assert_string_equal(traffic->proxy, "web");
		assert_string_equal(traffic->name, "n1");
		sums->sessions += traffic->counts[TRAFFIC_SESSIONS] > 0
					  ? traffic->counts[TRAFFIC_SESSIONS]
					  : 0;
		sums->errors += traffic->counts[TRAFFIC_CONNECTION_ERRORS] > 0
					? traffic->counts[TRAFFIC_CONNECTION_ERRORS]
					: 0;
		if (traffic->counts[TRAFFIC_SESSIONS] >= 0)
			sums->known_ms += traffic->to_ms - traffic->from_ms;
	}
}

static void add_operation(void *user, const struct recorded_operation *operation)
{
	((struct sums *)user)->operations++;
	assert_memory_equal(operation->resource.s, "ip", 2);
	assert_int_equal(operation->took_ms, 350);
}

/* The size of a recording of three minutes, in each of which so many connections fail. */
static uint64_t record_errors(const char *base, const char *about, int errors)
{
	struct error err;
	struct vec files = { 0 };
	struct arena *arena = arena_new();
	const struct recorder_options options = {
		.dir = arena_printf(arena, "%s/%zu-%d", base, strlen(about), errors),
		.about = about,
		.max_bytes = 1 << 20,
		.max_age_ms = DAY_MS,
	};
	struct recorder *recorder = recorder_open(&options, after(0), &err);
	assert_non_null(recorder);
	for (int64_t minute = 0; minute <= 3; minute++)
		say(recorder, minute * 60000, RECORDING_HAPROXY,
		    arena_printf(arena, "# pxname,svname,stot,econ,status\nweb,n1,9,%d,UP\n\n",
				 (int)minute * errors));
	recorder_close(recorder, after(180000), "done");
	assert_true(segments_list(options.dir, &files, &err));
	assert_int_equal(files.count, 1);
	const uint64_t size = ((const struct segment_file *)files.items)->size;
	vec_done(&files);
	arena_free(arena);
	return size;
}

static void test_errors_are_recorded_only_without_a_series(void **state)
{
	assert_int_equal(record_errors(*state, "series 1\n", 2),
			 record_errors(*state, "series 1\n", 0));
	assert_true(record_errors(*state, "host a\n", 2) > record_errors(*state, "host a\n", 0));
}

/* Each day's segment has its numbers and the document that names their rows. A reader of documents does not see the
 * numbers. */
static void test_numbers(void **state)
{
	struct error err;
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	for (int64_t minute = 0; minute <= 2880; minute++) {
		char text[512];
		snprintf(text, sizeof(text),
			 "# pxname,svname,stot,econ,status,lastchg\nweb,n1,%lld,%lld,UP,%lld\n\n",
			 (long long)minute * 10, (long long)(minute / 1000),
			 (long long)minute * 60);
		say(recorder, minute * 60000, RECORDING_HAPROXY, text);
		snprintf(text, sizeof(text),
			 "<cib><status><node_state uname=\"a\"><lrm><lrm_resources><lrm_resource "
			 "id=\"ip\" class=\"ocf\" type=\"I\"><lrm_rsc_op id=\"o\" "
			 "operation=\"start\" "
			 "rc-code=\"0\" op-status=\"0\" exec-time=\"350\" last-rc-change=\"%lld\"/>"
			 "</lrm_resource></lrm_resources></lrm></node_state></status></cib>",
			 (long long)(minute / 720));
		say(recorder, minute * 60000, RECORDING_CIB, text);
		recorder_tick(recorder, after(minute * 60000));
	}
	recorder_close(recorder, after(2881 * 60000), "done");
	struct sums all = { 0 };
	struct sums some = { 0 };
	struct numbers_taker taker = { .traffic = add_traffic,
				       .operation = add_operation,
				       .user = &all };
	read_counters(*state, 0, INT64_MAX, &taker);
	assert_int_equal(all.sessions, 28800);
	assert_int_equal(all.errors, 2);
	assert_int_equal(all.known_ms, 2 * DAY_MS);
	assert_int_equal(all.operations, 5);
	taker.user = &some;
	read_counters(*state, BEGIN_MS + DAY_MS + 60000, BEGIN_MS + DAY_MS + 3600000, &taker);
	assert_int_equal(some.sessions, 600);
	assert_int_equal(some.operations, 0);

	struct saved_history *saved = saved_history_open(*state, &err);
	/* One document of HAProxy and five CIBs; each further segment repeats one. */
	assert_int_equal(saved->document_count, 8);
	assert_int_equal(saved->note_count, 0);
	saved_history_free(saved);
}

/* Two HAProxys serve one backend, the second only for the first half. Before and after that, the number of sessions is
 * unknown. */
static void test_sessions_for_a_graph(void **state)
{
	struct arena *arena = arena_new();
	struct recorder *recorder = open_recorder(*state, 1 << 20, 0);
	for (int64_t minute = 0; minute <= 960; minute++) {
		char text[256];
		snprintf(text, sizeof(text),
			 "# pxname,svname,stot\nweb,FRONTEND,5\nweb,BACKEND,%lld\n",
			 (long long)minute * 10);
		const struct record_time now = after(minute * 60000);
		recorder_document(recorder, now, RECORDING_HAPROXY, "one", text, strlen(text));
		if (minute <= 480)
			recorder_document(recorder, now, RECORDING_HAPROXY, "two", text,
					  strlen(text));
	}
	recorder_close(recorder, after(961 * 60000), "done");
	/* The 32 hours are divided into pieces of 20 minutes. */
	const struct numbers_source counters = { read_counters, *state };
	struct vec found =
		numbers_read_sessions(&counters, BEGIN_MS - DAY_MS / 3, BEGIN_MS + DAY_MS, arena);
	assert_int_equal(found.count, 1);
	const struct day_sessions *web = found.items;
	assert_string_equal(web->service, "web");
	assert_int_equal(web->counts[23], -1);
	assert_int_equal(web->counts[24], 400);
	assert_int_equal(web->counts[47], 400);
	assert_int_equal(web->counts[48], 200);
	assert_int_equal(web->counts[71], 200);
	assert_int_equal(web->counts[72], -1);
	vec_done(&found);
	arena_free(arena);
}

/* The longest life of a recorder, by the clock of the test. */
#define LIFE_MS 10000000
#define LIVES   100

/* Writes one document after the other until it is killed, and sends the number of each one that was written. */
static void record_until_killed(const char *dir, int64_t life, int told)
{
	char text[64];
	struct recorder *recorder = open_recorder(dir, 1 << 28, life * LIFE_MS);
	for (int32_t i = 1; i < LIFE_MS; i++) {
		snprintf(text, sizeof(text), "life %d, document %d", (int)life, (int)i);
		say(recorder, life * LIFE_MS + i, RECORDING_STATUS, text);
		if (write(told, &i, sizeof(i)) != sizeof(i))
			break;
	}
	_exit(0);
}

/* Kills a recorder at any point after this number of documents. Returns the number of the last one that it has sent. */
static int32_t live_and_die(const char *dir, int64_t life, int32_t documents)
{
	int told[2];
	int32_t last = 0;
	int32_t next;
	assert_int_equal(pipe(told), 0);
	pid_t child = fork();
	assert_int_not_equal(child, -1);
	if (child == 0) {
		close(told[0]);
		record_until_killed(dir, life, told[1]);
	}
	close(told[1]);
	while (read(told[0], &next, sizeof(next)) == sizeof(next)) {
		last = next;
		if (last == documents)
			kill(child, SIGKILL);
	}
	close(told[0]);
	assert_int_equal(waitpid(child, NULL, 0), child);
	assert_true(last >= documents);
	return last;
}

static void test_killed_a_hundred_times(void **state)
{
	struct error err;
	int32_t last[LIVES];
	unsigned seed = 7;
	for (int64_t life = 0; life < LIVES; life++) {
		seed = seed * 1103515245U + 12345U;
		last[life] = live_and_die(*state, life, (int32_t)(1 + (seed >> 16) % 60));
	}
	struct saved_history *saved = saved_history_open(*state, &err);
	assert_non_null(saved);
	size_t at = 0;
	for (int64_t life = 0; life < LIVES; life++) {
		int64_t until_ms = BEGIN_MS + life * LIFE_MS + last[life];
		while (at < saved->document_count && saved->documents[at].at_ms < until_ms)
			at++;
		char text[64];
		snprintf(text, sizeof(text), "life %d, document %d", (int)life, (int)last[life]);
		assert_document(saved, at, life * LIFE_MS + last[life], text);
	}
	saved_history_free(saved);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_only_changed_documents_are_recorded, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(two_documents_of_one_millisecond_are_both_read,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_days, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_many_segments, set_up, tear_down),
		cmocka_unit_test(test_a_failed_flush_is_reported_once),
		cmocka_unit_test_setup_teardown(test_gap, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_quick_restart_is_a_gap, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_pause_is_a_gap, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_recording_resumes_with_current_data, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_a_clock_that_is_set_back_in_a_gap, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_one_writer, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_size_is_kept, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_only_uptime_expires_segments, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_a_running_recorder_expires_segments, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_a_lost_directory_is_idle, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_removed_files_are_replaced, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_download_begins_before_a_clock_step, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_no_room, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_nothing_is_written, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_errors_are_recorded_only_without_a_series,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_numbers, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_sessions_for_a_graph, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_haproxy, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_killed_a_hundred_times, set_up, tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
