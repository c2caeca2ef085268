/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Measures the flight recorder: the size of 90 days on the disk, the time to open any moment of them, the cost of a
 * report of a day and of a month, and the cost of recording besides the reading. One day is recorded with each change,
 * reading and mark, and copied for the others.
 *
 * HOLTER_BENCH_UNINDEXED names the holter of dea33d5d, the last release without an index. Without it,
 * the first report is compared with this build's on a recording that has no index yet.
 *
 * usage: bench_recording [DIRECTORY [moves]]    only writes a large recording there, for a profiler */

#include <dirent.h>
#include <ftw.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "bench/bench.h"
#include "bench/big.h"
#include "bench/documents.h"
#include "collectors/collector.h"
#include "config/cluster.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/pace.h"
#include "diagnosis/rules/problems.h"
#include "engine/replay/indexer.h"
#include "history/archives/saved_history.h"
#include "history/recording/cib.h"
#include "history/recording/record.h"
#include "history/recording/recorder.h"
#include "history/recording/segments.h"
#include "model/join/join.h"

#define DAYS     1
#define ALL_DAYS 90
#define DAY_S    86400
#define OPENED   50
#define READINGS 200
#define REPORTS  5
#define BEGIN_MS ((int64_t)1797724800000)

struct cluster_kind {
	const char *name;
	struct big_size size;
	int servers;
	int changes; /* a day */
	double most_mb;
	void (*change_status)(struct bytes *status, const struct big_size *size, unsigned *seed);
};

static int drop(const char *path, UNUSED const struct stat *st, UNUSED int kind,
		UNUSED struct FTW *at)
{
	return remove(path);
}

static unsigned next_random(unsigned *seed)
{
	*seed = *seed * 1103515245U + 12345U;
	return *seed >> 16 & 0x7FFF;
}

static struct record_time at(int64_t second)
{
	return (struct record_time){ BEGIN_MS + second * 1000, second * 1000 };
}

/* Somewhere a number is another, as after an operation. */
static void change(struct bytes *text, unsigned *seed)
{
	size_t from = ((size_t)next_random(seed) << 15 | next_random(seed)) % text->len;
	size_t digit = strcspn(text->data + from, "123456789");
	if (from + digit < text->len)
		text->data[from + digit] = (char)('1' + next_random(seed) % 9);
}

static char *find(const char *text, const char *part)
{
	char *found = strstr(text, part);
	if (found == NULL)
		die("bench_recording: the status has no %s", part);
	return found;
}

/* A resource moves to a random node, and its history with it. Unlike a changed number, that changes the structure of the status. */
static void move(struct bytes *status, const struct big_size *size, unsigned *seed)
{
	static const char history_end[] = "</resource_history>\n";
	const unsigned resource = next_random(seed) % (unsigned)size->resources;
	char node[16];
	char tag[64];
	struct bytes rest = { 0 };
	struct bytes moved = { 0 };
	const int len =
		snprintf(node, sizeof(node), "node%03u", next_random(seed) % (unsigned)size->nodes);
	snprintf(tag, sizeof(tag), "<resource id=\"rsc%05u\"", resource);
	memcpy(find(find(status->data, tag), "\"node") + 1, node, (size_t)len);

	snprintf(tag, sizeof(tag), "      <resource_history id=\"rsc%05u\"", resource);
	const char *history = find(status->data, tag);
	const char *after = find(history, history_end) + strlen(history_end);
	bytes_append(&rest, status->data, (size_t)(history - status->data));
	bytes_append_string(&rest, after);

	snprintf(tag, sizeof(tag), "<node name=\"%s.example.org\">\n", node);
	const char *target = find(rest.data, tag) + strlen(tag);
	bytes_append(&moved, rest.data, (size_t)(target - rest.data));
	bytes_append(&moved, history, (size_t)(after - history));
	bytes_append_string(&moved, target);
	bytes_done(&rest);
	bytes_done(status);
	*status = moved;
}

static void change_number(struct bytes *status, UNUSED const struct big_size *size, unsigned *seed)
{
	change(status, seed);
}

static const struct cluster_kind kinds[] = {
	{ "3 nodes, quiet", { "3x12", 3, 12, 1 }, 12, 10, 15, change_number },
	{ "16x500, 1,000 moves a day, 1,000 servers",
	  { "16x500", 16, 500, 40 },
	  1000,
	  1000,
	  250,
	  move },
	{ "16x500, 1,000 changes a day, 1,000 servers",
	  { "16x500", 16, 500, 40 },
	  1000,
	  1000,
	  250,
	  change_number },
};

/* Writes other digits over those in the next value of this attribute. */
static void renew(char *from, const char *attribute, unsigned *seed)
{
	char *at = strstr(from, attribute);
	for (at = at == NULL ? from : at + strlen(attribute); *at != '"' && *at != '\0'; at++)
		*at = (char)('0' + next_random(seed) % 10);
}

/* Renews the digests, which differ between any two operations. */
static void make_digests(struct bytes *cib, unsigned *seed)
{
	for (char *at = cib->data; (at = strstr(at, " op-digest=\"")) != NULL; at++)
		renew(at, " op-digest=\"", seed);
}

/* A resource is started again, somewhere. */
static void restart(struct bytes *cib, unsigned *seed)
{
	size_t from = ((size_t)next_random(seed) << 15 | next_random(seed)) % cib->len;
	char *at = strstr(cib->data + from, " operation=\"start\"");
	for (int i = 0; at != NULL && i < 2; i++) {
		renew(at, " call-id=\"", seed);
		renew(at, " last-rc-change=\"", seed);
		at = strstr(at, "<lrm_rsc_op ");
	}
}

/* Adds run times to the operations of a CIB. A recording leaves them out. */
static void add_times(struct bytes *cib)
{
	static const char ended[] = " op-status=\"0\"";
	struct bytes out = { 0 };
	const char *at = cib->data;
	for (const char *found; (found = strstr(at, ended)) != NULL; at = found + strlen(ended)) {
		bytes_append(&out, at, (size_t)(found - at) + strlen(ended));
		bytes_printf(&out, " exec-time=\"%zu\" queue-time=\"0\"", out.len % 977);
	}
	bytes_append_string(&out, at);
	bytes_done(cib);
	*cib = out;
}

/* HAProxy has answered requests for some seconds more: of each row there are more sessions, requests and bytes, and its age has grown. */
static void count_on(struct bytes *table, int seconds, unsigned *seed)
{
	enum { SESSIONS = 7, BYTES_IN, BYTES_OUT, AGE = 23, REQUESTS = 48 };
	struct bytes out = { 0 };
	const char *line = strchr(table->data, '\n') + 1;
	bytes_append(&out, table->data, (size_t)(line - table->data));
	for (int column = 0; *line != '\0'; column++) {
		size_t len = strcspn(line, ",\n");
		long long count = strtoll(line, NULL, 10);
		unsigned sessions = (unsigned)seconds / 2 + next_random(seed) % 100;
		if (column == SESSIONS || column == REQUESTS)
			bytes_printf(&out, "%lld", count + sessions);
		else if (column == BYTES_IN || column == BYTES_OUT)
			bytes_printf(&out, "%lld", count + (long long)sessions * next_random(seed));
		else if (column == AGE)
			bytes_printf(&out, "%lld", count + seconds);
		else
			bytes_append(&out, line, len);
		column = line[len] == '\n' ? -1 : column;
		bytes_append(&out, line + len, line[len] != '\0');
		line += len + (line[len] != '\0');
	}
	bytes_done(table);
	*table = out;
}

static struct recorder *begin(const char *dir)
{
	struct error err;
	const struct recorder_options options = {
		.dir = dir, .about = "", .max_bytes = (uint64_t)1 << 40, .max_age_ms = INT64_MAX / 2
	};
	struct recorder *recorder = recorder_open(&options, at(0), &err);
	if (recorder == NULL)
		die("bench_recording: %s", err.text);
	return recorder;
}

static void say(struct recorder *recorder, int64_t second, enum recording_form form,
		const struct bytes *text)
{
	recorder_document(recorder, at(second), form, "it", text->data, text->len);
}

static void record_days(const char *dir, const struct cluster_kind *kind, struct bytes *status,
			struct bytes *cib, struct bytes *table)
{
	unsigned seed = 7;
	struct recorder *recorder = begin(dir);
	for (int64_t minute = 0; minute < (int64_t)DAYS * 1440; minute++) {
		int due =
			(int)((minute + 1) * kind->changes / 1440 - minute * kind->changes / 1440);
		for (int i = 0; i < due; i++) {
			kind->change_status(status, &kind->size, &seed);
			say(recorder, minute * 60 + i, RECORDING_STATUS, status);
			restart(cib, &seed);
			say(recorder, minute * 60 + i, RECORDING_CIB, cib);
		}
		if (due > 0 && next_random(&seed) % 4 == 0)
			change(table, &seed);
		count_on(table, 60, &seed);
		say(recorder, minute * 60 + 50, RECORDING_HAPROXY, table);
		recorder_tick(recorder, at(minute * 60 + 59));
	}
	recorder_close(recorder, at((int64_t)DAYS * DAY_S - 1), "done");
}

/* Writes the segment of a later day: a copy with times moved by `days`. */
static void write_later(const char *path, const struct bytes *segment, int days)
{
	struct bytes later = { 0 };
	FILE *file = fopen(path, "w");
	bytes_append(&later, segment->data, segment->len);
	unsigned char *data = (unsigned char *)later.data;
	struct record record;
	for (size_t at = strlen(RECORDING_HEAD);
	     at + RECORD_HEAD_SIZE <= later.len && record_decode(data + at, &record);
	     at += RECORD_HEAD_SIZE + record.stored) {
		record.wall_ms += (int64_t)days * DAY_S * 1000;
		record_encode(&record, data + at);
	}
	if (file == NULL || fwrite(later.data, 1, later.len, file) != later.len ||
	    fclose(file) != 0)
		die("bench_recording: cannot write %s", path);
	bytes_done(&later);
}

static void read_segment(const char *path, struct bytes *out)
{
	char piece[65536];
	size_t len;
	FILE *file = fopen(path, "r");
	if (file == NULL)
		die("bench_recording: cannot read %s", path);
	while ((len = fread(piece, 1, sizeof(piece), file)) > 0)
		bytes_append(out, piece, len);
	fclose(file);
}

/* The same days again and again, as files of their own. Returns the megabytes of all. */
static double repeat_days(const char *dir)
{
	struct vec files = { 0 };
	uint64_t sum = 0;
	if (!segments_list(dir, &files, NULL))
		die("bench_recording: cannot read %s", dir);
	const struct segment_file *file = files.items;
	for (size_t i = 0; i < files.count; i++) {
		char path[256];
		struct bytes segment = { 0 };
		snprintf(path, sizeof(path), "%s/%s", dir, file[i].name);
		read_segment(path, &segment);
		for (int turn = 0; turn < ALL_DAYS / DAYS; turn++) {
			sum += segment.len;
			snprintf(path, sizeof(path), "%s/%08u%s", dir,
				 file[i].number + (unsigned)(turn * (int)files.count),
				 file[i].name + 8);
			if (turn > 0)
				write_later(path, &segment, turn * DAYS);
		}
		bytes_done(&segment);
	}
	vec_done(&files);
	return (double)sum / 1e6;
}

static double open_moments(const char *dir)
{
	double took[OPENED];
	unsigned seed = 3;
	for (size_t i = 0; i < OPENED; i++) {
		struct bytes text = { 0 };
		struct error err;
		int64_t began = clock_mono_us();
		struct saved_history *saved = saved_history_open(dir, &err);
		if (saved == NULL ||
		    !saved_history_read(saved, next_random(&seed) % saved->document_count, &text,
					&err))
			die("bench_recording: %s", err.text);
		took[i] = (double)(clock_mono_us() - began) / 1e3;
		bytes_done(&text);
		saved_history_free(saved);
	}
	return bench_share(took, OPENED, 95);
}

/* Milliseconds of CPU time for indexing the last days of a recording. */
static double index_ms(const char *dir, int days)
{
	static const struct cluster_settings cluster = { .name = "it" };
	struct error err;
	double began = bench_cpu_ms();
	struct saved_history *saved = saved_history_open(dir, &err);
	if (saved == NULL)
		die("bench_recording: %s", err.text);
	saved->dir = NULL;
	struct recording_index index =
		indexer_open(saved, &cluster, saved->until_ms + 1000 - days * CLOCK_DAY_MS,
			     saved->until_ms, NULL);
	index_done(&index);
	saved_history_free(saved);
	return bench_cpu_ms() - began;
}

/* Milliseconds of CPU time that the program needs for a report. */
static double program_ms(const char *holter, const char *dir, const char *since)
{
	struct rusage usage;
	int status;
	const pid_t child = fork();
	if (child == 0) {
		setenv("XDG_CACHE_HOME", dir, 1);
		if (freopen("/dev/null", "w", stdout) != NULL)
			execl(holter, holter, "report", dir, since, (char *)NULL);
		_exit(EXIT_FAILURE);
	}
	if (child == -1 || wait4(child, &status, 0, &usage) != child || status != 0)
		die("bench_recording: %s report has failed", holter);
	return (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1e3 +
	       (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e3;
}

/* Removes the index of the last period, as just before the recorder writes it. Returns the megabytes
 * that 90 days of the index take. */
static double drop_last_period(const char *dir)
{
	char pattern[PATH_MAX];
	glob_t found;
	struct stat st;
	double sum = 0;
	snprintf(pattern, sizeof(pattern), "%s/index-*", dir);
	if (glob(pattern, 0, NULL, &found) != 0)
		die("bench_recording: %s has no index", dir);
	for (size_t i = 0; i < found.gl_pathc && stat(found.gl_pathv[i], &st) == 0; i++)
		sum += (double)st.st_size;
	const double days = (double)found.gl_pathc * SEGMENTS_PERIOD_MS / CLOCK_DAY_MS;
	unlink(found.gl_pathv[found.gl_pathc - 1]);
	globfree(&found);
	return sum / 1e6 * ALL_DAYS / days;
}

/* Records the diagnoses of a day on which every tenth change is a failure, which the next one ends.
 * Returns the megabytes of 90 such days. */
static double record_diagnoses(const struct cluster_kind *kind)
{
	char dir[] = "/tmp/holter-bench-diagnoses-XXXXXX";
	if (mkdtemp(dir) == NULL)
		die("bench_recording: cannot create a directory");
	struct recorder *recorder = begin(dir);
	struct snapshot *snapshot = big_snapshot_of(&kind->size);
	const struct pacemaker *status = snapshot->sources[0].section->data.pacemaker;
	struct pcmk_resource *resources = (struct pcmk_resource *)(uintptr_t)status->resources;
	struct history *history = history_new();
	struct pace pace = { 0 };
	const double began = bench_cpu_ms();
	for (int64_t i = 0; i < kind->changes; i++) {
		const int64_t second = i * DAY_S / kind->changes;
		const int64_t now_ms = at(second).wall_ms;
		resources[(size_t)i / 10 % status->resource_count].failed =
			i % 10 == 0 ? TRI_TRUE : TRI_FALSE;
		struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
		history_observe(history, cluster, now_ms);
		struct problems *problems = problems_judge(cluster, history, now_ms, NULL);
		history_note(history, problems, now_ms);
		if (pace_update(&pace, problems, true, now_ms))
			say(recorder, second, RECORDING_DIAGNOSIS, &pace.document);
		problems_free(problems);
		cluster_free(cluster);
	}
	bench_cost("diagnosing a change and recording the result, CPU",
		   (bench_cpu_ms() - began) / kind->changes);
	recorder_close(recorder, at(DAY_S - 1), "done");
	const double megabytes = repeat_days(dir);
	nftw(dir, drop, 8, FTW_DEPTH | FTW_PHYS);
	pace_done(&pace);
	history_free(history);
	snapshot_unref(snapshot);
	return megabytes;
}

/* The month begins in the middle of a period, as it does on average. The limits in milliseconds do
 * not scale with the host. */
static void measure_month(const char *dir, const struct cluster_kind *kind, double recording_mb)
{
	static const char month[] = "--since=43380m";
	const char *release = getenv("HOLTER_BENCH_UNINDEXED");
	char holter[PATH_MAX];
	char share[32];
	snprintf(holter, sizeof(holter), "%s/holter", text_or(getenv("HOLTER_BUILDDIR"), "."));
	const double unindexed = program_ms(holter, dir, month);
	bench_cost("indexing a month of it, as the recorder does in parts, CPU", unindexed);
	const double percent =
		(drop_last_period(dir) + record_diagnoses(kind)) * 100 / recording_mb;
	snprintf(share, sizeof(share), "%.1f %%", percent);
	bench_row("the index and the diagnoses, of the recording's size", "limit 10 %", share, "",
		  percent <= 10);

	double firsts[REPORTS];
	double agains[REPORTS];
	for (size_t i = 0; i < REPORTS; i++) {
		if (i > 0)
			drop_last_period(dir);
		firsts[i] = program_ms(holter, dir, month);
		agains[i] = program_ms(holter, dir, month);
	}
	const double first = bench_median(firsts, REPORTS);
	const double again = bench_median(agains, REPORTS);
	bench_ratio("`holter report` of a month, with 6 hours to index, CPU", "limit", 3000, first,
		    first / 3000, 1);
	bench_ratio("the same report again", "limit", 500, again, again / 500, 1);
	if (kind->changes < 1000)
		return;
	const double before = release == NULL ? unindexed : program_ms(release, dir, month);
	const double third = program_ms(holter, dir, "--since=10d");
	bench_ratio("that first report", release == NULL ? "without an index" : "dea33d5d", before,
		    first, first / before, 0.05);
	bench_ratio("a report of 30 days", "of 10 days", third, again, again / third, 3);
}

static void measure_reports(const char *dir, const struct cluster_kind *kind,
			    const struct bytes *status)
{
	const struct source source = { .kind = SOURCE_FILE, .section = SECTION_PACEMAKER };
	struct error err;
	double began = bench_cpu_ms();
	for (int i = 0; i < kind->changes; i++)
		section_unref(collector_parse(collector_for(source.section), &source, status->data,
					      status->len, NULL, &err));
	double parsed = bench_cpu_ms() - began;
	double took = index_ms(dir, 1);
	bench_ratio("events and availability of a day of this recording", "each status parsed once",
		    parsed, took, took / parsed, 0.4);
}

/* Milliseconds of CPU time for a reading without changes. */
static double keep_ms(struct recorder *recorder, enum recording_form form, const struct bytes *text)
{
	say(recorder, 1, form, text);
	double began = bench_cpu_ms();
	for (int i = 0; i < READINGS; i++)
		say(recorder, 2, form, text);
	return (bench_cpu_ms() - began) / READINGS;
}

static void measure(const struct cluster_kind *kind, const char *keep_at)
{
	char dir[] = "/tmp/holter-bench-recording-XXXXXX";
	char what[160];
	char ours[64];
	char limit[64];
	struct bytes status = { 0 };
	struct bytes cib = { 0 };
	struct bytes thin = { 0 }; /* the CIB as it is recorded: changing it is faster */
	struct error err;
	struct bytes table = { 0 };
	unsigned seed = 11;
	if (mkdtemp(dir) == NULL)
		die("bench_recording: no folder");
	document_status(&status, &kind->size);
	document_cib(&cib, &kind->size, true);
	make_digests(&cib, &seed);
	if (!cib_shorten(cib.data, cib.len, NULL, &thin, &err))
		die("bench_recording: %s", err.text);
	add_times(&thin);
	document_statistics(&table, kind->servers);
	record_days(dir, kind, &status, &thin, &table);
	double size = repeat_days(dir);
	if (keep_at != NULL)
		exit(rename(dir, keep_at) == 0 ? EXIT_SUCCESS : EXIT_FAILURE);
	snprintf(what, sizeof(what), "recording of 90 days, %s", kind->name);
	snprintf(ours, sizeof(ours), "%.1f MB", size);
	snprintf(limit, sizeof(limit), "limit %.0f MB", kind->most_mb);
	bench_row(what, limit, ours, "", size <= kind->most_mb);
	snprintf(what, sizeof(what), "any moment of this recording, from its folder, 95 of 100");
	bench_limit(what, open_moments(dir), 200);
	if (kind->changes >= 1000)
		measure_reports(dir, kind, &status);
	measure_month(dir, kind, size);

	struct recorder *recorder = begin(dir);
	/* Pacemaker is read each 2 s, HAProxy each 1.8 s, the CIB with each change. */
	double share = keep_ms(recorder, RECORDING_STATUS, &status) / 20 +
		       keep_ms(recorder, RECORDING_HAPROXY, &table) / 18 +
		       keep_ms(recorder, RECORDING_CIB, &cib) * kind->changes / (DAY_S * 10.0);
	recorder_close(recorder, at(3), "done");
	snprintf(ours, sizeof(ours), "%.3f %% of a core", share);
	bench_row("recording it, without the reading", "limit 0.2 %", ours, "", share <= 0.2);
	bytes_done(&status);
	bytes_done(&cib);
	bytes_done(&thin);
	bytes_done(&table);
	nftw(dir, drop, 8, FTW_DEPTH | FTW_PHYS);
}

int main(int argc, char **argv)
{
	mem_keep();
	if (argc >= 2)
		measure(&kinds[argc == 2 ? 2 : 1], argv[1]);
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++)
		measure(&kinds[i], NULL);
	return EXIT_SUCCESS;
}
