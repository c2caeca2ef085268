/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The index gives the same availability record and events as the documents do, wherever a span
 * begins and however its periods were built. */

#include <ftw.h>
#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/program.h"
#include "base/text.h"
#include "cli/past_outages.h"
#include "config/cluster.h"
#include "engine/replay/indexer.h"
#include "engine/replay/uptime_scan.h"
#include "history/archives/saved_history.h"
#include "history/index/index_counters.h"
#include "history/index/index_events.h"
#include "history/index/index_transitions.h"
#include "history/recording/recorder.h"
#include "history/recording/segments.h"
#include "history/timeline/past_requests.h"
#include "history/timeline/reported.h"
#include "support/test.h"

#define BEGIN_MS  ((int64_t)1797724800000)
#define PERIODS   8
#define RESOURCES 4
#ifndef SEEDS
#define SEEDS 4
#endif

#define PERIOD_MS SEGMENTS_PERIOD_MS

static const struct cluster_settings cluster = { .name = "lab" };

struct resource {
	int node; /* 0: stopped */
	bool disabled;
	int64_t changed_ms;
	int64_t failed_ms; /* 0: no failure is listed */
};

struct lab {
	char dir[64];
	struct recorder *recorder;
	unsigned seed;
	int64_t now_ms;
	struct resource resources[RESOURCES];
	int resource_count;
	bool offline; /* node2 */
	int64_t fenced_ms;
	int64_t configured_ms;
	bool server_down;
	int requests;
	int errors;
};

static int roll(struct lab *lab, int sides)
{
	lab->seed = lab->seed * 1103515245U + 12345U;
	return (int)(lab->seed >> 16) % sides;
}

static struct record_time now(const struct lab *lab)
{
	return (struct record_time){ lab->now_ms, lab->now_ms - BEGIN_MS };
}

static void say(struct lab *lab, enum recording_form form, const char *name, struct bytes *text)
{
	recorder_document(lab->recorder, now(lab), form, name, text->data, text->len);
	bytes_done(text);
}

static void write_resources(const struct lab *lab, struct bytes *out)
{
	bytes_append_string(out, "<resources>");
	for (int i = 0; i < lab->resource_count; i++) {
		const struct resource *r = &lab->resources[i];
		bytes_printf(out,
			     "<resource id='r%d' resource_agent='ocf:heartbeat:IPaddr2' "
			     "managed='true' failed='false' target_role='%s' ",
			     i, r->disabled ? "Stopped" : "Started");
		if (r->node == 0)
			bytes_append_string(out, "role='Stopped' active='false'/>");
		else
			bytes_printf(
				out,
				"role='Started' active='true'><node name='node%d'/></resource>",
				r->node);
	}
	bytes_append_string(out, "</resources><node_history><node name='node1'>");
	for (int i = 0; i < 2; i++) {
		const struct resource *r = &lab->resources[i];
		bytes_printf(out,
			     "<resource_history id='r%d'><operation_history call='%d' task='%s' "
			     "rc='0' last-rc-change='%s'/></resource_history>",
			     i, (int)((r->changed_ms - BEGIN_MS) / 1000),
			     r->node == 1 ? "start" : "stop", CLOCK_RFC3339(r->changed_ms));
	}
	bytes_append_string(out, "</node></node_history><failures>");
	for (int i = 0; i < lab->resource_count; i++) {
		if (lab->resources[i].failed_ms != 0)
			bytes_printf(out,
				     "<failure op_key='r%d_monitor_1000' node='node1' exitcode='7' "
				     "exitreason='gone' call='1' task='monitor' interval='1000' "
				     "last-rc-change='%s'/>",
				     i, CLOCK_RFC3339(lab->resources[i].failed_ms));
	}
	bytes_append_string(out, "</failures>");
}

static void say_pacemaker(struct lab *lab)
{
	struct bytes text = { 0 };
	bytes_printf(&text,
		     "<pacemaker-result api-version='2.25'><summary><current_dc present='true' "
		     "name='node1' with_quorum='true'/><last_change time='%s' user='root' "
		     "client='cibadmin' origin='node1'/></summary><nodes><node name='node1' id='1' "
		     "online='true' "
		     "type='member'/><node name='node2' id='2' online='%s' type='member'/></nodes>",
		     CLOCK_RFC3339(lab->configured_ms), lab->offline ? "false" : "true");
	write_resources(lab, &text);
	if (lab->fenced_ms != 0)
		bytes_printf(&text,
			     "<fence_history><fence_event action='reboot' target='node2' "
			     "delegate='node1' status='success' completed='%s'/></fence_history>",
			     CLOCK_RFC3339(lab->fenced_ms));
	bytes_append_string(&text, "<status code='0'/></pacemaker-result>");
	say(lab, RECORDING_STATUS, "pacemaker", &text);
	bytes_printf(&text, "<cib epoch='%d'><configuration><resources>",
		     (int)((lab->configured_ms - BEGIN_MS) / 1000));
	for (int i = 0; i < lab->resource_count; i++)
		bytes_printf(&text,
			     "<primitive id='r%d' class='ocf' provider='heartbeat' "
			     "type='IPaddr2'><instance_attributes id='a%d'><nvpair id='ip%d' "
			     "name='ip' value='192.0.2.%d'/></instance_attributes></primitive>",
			     i, i, i, i + 1);
	bytes_append_string(&text, "</resources></configuration><status/></cib>");
	say(lab, RECORDING_CIB, "cib", &text);
}

static void say_haproxy(struct lab *lab)
{
	struct bytes text = { 0 };
	const char *status = lab->server_down ? "DOWN" : "UP";
	lab->requests += 100;
	lab->errors += lab->server_down ? 90 : 0;
	bytes_printf(&text,
		     "# "
		     "pxname,svname,status,weight,type,stot,req_tot,econ\nweb,a,%s,1,2,0,0,0\nweb,"
		     "BACKEND,%s,1,1,%d,%d,%d\n",
		     status, status, lab->requests, lab->requests, lab->errors);
	say(lab, RECORDING_HAPROXY, "haproxy:lb", &text);
}

static void start_recorder(struct lab *lab)
{
	const struct recorder_options options = { .dir = lab->dir,
						  .about = CLOCK_RFC3339(lab->now_ms),
						  .max_bytes = 1 << 30,
						  .max_age_ms = INT64_MAX / 2 };
	struct error err;
	lab->recorder = recorder_open(&options, now(lab), &err);
	assert_non_null(lab->recorder);
	say_pacemaker(lab);
	say_haproxy(lab);
}

static void change_pacemaker(struct lab *lab)
{
	struct resource *r = &lab->resources[roll(lab, RESOURCES)];
	switch (roll(lab, 10)) {
	case 0: lab->offline = !lab->offline; break;
	case 1: lab->fenced_ms = lab->now_ms; break;
	case 2:
	case 3: r->failed_ms = r->failed_ms == 0 ? lab->now_ms : 0; break;
	case 4:
		r->disabled = !r->disabled;
		lab->resource_count = RESOURCES - roll(lab, 2);
		lab->configured_ms = lab->now_ms;
		break;
	default: r->node = roll(lab, 3); r->changed_ms = lab->now_ms;
	}
	say_pacemaker(lab);
}

static void change(struct lab *lab)
{
	const int kind = roll(lab, 40);
	if (kind == 0) {
		recorder_close(lab->recorder, now(lab), "done");
		lab->now_ms += (1 + roll(lab, 200)) * CLOCK_MINUTE_MS;
		start_recorder(lab);
	} else if (kind == 1) {
		recorder_lost(lab->recorder, now(lab), RECORDING_STATUS, "pacemaker", "timed out");
	} else if (kind < 4) {
		recorder_lost(lab->recorder, now(lab), RECORDING_HAPROXY, "haproxy:lb",
			      "timed out");
	} else if (kind < 12) {
		lab->server_down = roll(lab, 3) == 0;
		say_haproxy(lab);
	} else {
		change_pacemaker(lab);
	}
}

/* The first hour is calm, and changes are most likely where periods meet. */
static void record(struct lab *lab, int64_t until_ms)
{
	start_recorder(lab);
	while (lab->now_ms < until_ms) {
		lab->now_ms += CLOCK_MINUTE_MS;
		recorder_tick(lab->recorder, now(lab));
		const bool at_edge =
			(lab->now_ms + CLOCK_MINUTE_MS) % PERIOD_MS <= 2 * CLOCK_MINUTE_MS;
		if (lab->now_ms > BEGIN_MS + CLOCK_HOUR_MS && roll(lab, at_edge ? 2 : 70) == 0)
			change(lab);
	}
	recorder_close(lab->recorder, now(lab), "done");
}

static void begin(struct lab *lab, unsigned seed)
{
	*lab = (struct lab){ .dir = "/tmp/holter-test-indexer-XXXXXX",
			     .seed = seed,
			     .now_ms = BEGIN_MS,
			     .configured_ms = BEGIN_MS,
			     .resource_count = RESOURCES };
	for (int i = 0; i < RESOURCES; i++)
		lab->resources[i] = (struct resource){ .node = i % 3, .changed_ms = BEGIN_MS };
	assert_non_null(mkdtemp(lab->dir));
	record(lab, BEGIN_MS + PERIODS * PERIOD_MS);
}

static int drop(const char *path, UNUSED const struct stat *st, UNUSED int kind,
		UNUSED struct FTW *at)
{
	return remove(path);
}

static void end(struct lab *lab)
{
	assert_int_equal(nftw(lab->dir, drop, 8, FTW_DEPTH | FTW_PHYS), 0);
}

static void describe_span(int64_t from_ms, int64_t to_ms, const char *text, struct bytes *out)
{
	bytes_printf(out, "%" PRId64 " %" PRId64 " %s\n", from_ms, to_ms, text);
}

static void describe(const struct past_outages *outages, struct bytes *out)
{
	VEC_FOREACH (const struct availability_entity, entity, &outages->availability.entities) {
		bytes_printf(out, "%zu %zu ", entity->moves, entity->failovers);
		describe_span(entity->up_ms, entity->known_ms, entity->key, out);
		describe_span(entity->seen_from_ms, entity->seen_to_ms,
			      text_or(entity->location, ""), out);
		VEC_FOREACH (const struct availability_outage, outage, &entity->outages) {
			bytes_printf(out, "%d%d%d ", outage->planned, outage->open,
				     outage->guessed);
			describe_span(outage->from_ms, outage->to_ms, outage->cause, out);
		}
		VEC_FOREACH (const struct availability_unknown, span, &entity->unknown)
			describe_span(span->from_ms, span->to_ms, span->cause, out);
		VEC_FOREACH (const struct availability_need, need, &entity->needs)
			describe_span(
				0, 0,
				availability_entity_at(&outages->availability, need->resource)->key,
				out);
	}
	VEC_FOREACH (const struct availability_unknown, span, &outages->availability.blind)
		describe_span(span->from_ms, span->to_ms, "not recorded", out);
	for (size_t i = 0; i < outages->timeline->count; i++) {
		const struct timeline_event *event = &outages->timeline->events[i];
		bytes_printf(out, "%" PRIu32 " %" PRIu32 " %u ", event->source, event->source_count,
			     event->flags);
		describe_span(event->at_ms, event->within_ms, event->text, out);
	}
}

static size_t built;

static void count_built(UNUSED size_t done, size_t all)
{
	built = all;
}

static void read_documents(const struct saved_history *saved, const struct timeline_span *span,
			   struct past_outages *out)
{
	struct uptime_scan *scan = uptime_scan_begin(saved, &cluster, span->since_ms,
						     span->until_ms, &out->availability);
	const struct state_watcher watcher = uptime_scan_watcher(scan);
	out->timeline = timeline_make(saved, span, NULL, &watcher);
	uptime_scan_end(scan, span->until_ms);
}

static void read_index(const struct saved_history *saved, const struct timeline_span *span,
		       struct past_outages *out)
{
	/* timeline_make() reads no counters. */
	const struct recording_index empty = { .saved = saved };
	const struct past_requests requests = { .counters = index_counters_source(&empty) };
	const struct timeline_index events = { index_events_read, &out->index, &requests };
	out->index = indexer_open(saved, &cluster, span->since_ms, span->until_ms, count_built);
	out->timeline = timeline_make_indexed(saved, span, NULL, &events);
	index_transitions_read(&out->index, span->since_ms, span->until_ms, &out->availability);
	availability_end(&out->availability, span->until_ms);
}

static struct saved_history *open_history(const struct lab *lab)
{
	struct error err;
	struct saved_history *saved = saved_history_open(lab->dir, &err);
	assert_non_null(saved);
	return saved;
}

/* Returns how many periods had to be built. */
static size_t assert_same(struct lab *lab, int since_minute)
{
	const struct timeline_span span = { BEGIN_MS + since_minute * CLOCK_MINUTE_MS,
					    lab->now_ms };
	struct bytes texts[2] = { { 0 } };
	struct saved_history *saved = open_history(lab);
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct past_outages outages = { 0 };
		(i == 0 ? read_documents : read_index)(saved, &span, &outages);
		describe(&outages, &texts[i]);
		past_outages_done(&outages);
	}
	saved_history_free(saved);
	assert_string_equal(texts[0].data, texts[1].data);
	bytes_done(&texts[0]);
	bytes_done(&texts[1]);
	return built;
}

/* Removes every `step`th file that matches, and returns their number. */
static size_t remove_files(const struct lab *lab, const char *pattern, size_t step)
{
	char path[128];
	glob_t found = { 0 };
	size_t count = 0;
	snprintf(path, sizeof(path), "%s/%s", lab->dir, pattern);
	(void)glob(path, 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i += step)
		count += remove(found.gl_pathv[i]) == 0;
	globfree(&found);
	return count;
}

static void test_a_span_that_moves(UNUSED void **state)
{
	for (unsigned seed = 1; seed <= SEEDS; seed++) {
		struct lab lab;
		begin(&lab, seed);
		assert_true(assert_same(&lab, 10) >= PERIODS);
		for (int i = 0; i < 4; i++)
			assert_int_equal(assert_same(&lab, roll(&lab, 1500)), 0);
		const size_t removed = remove_files(&lab, "index-*", 2);
		assert_int_equal(assert_same(&lab, 10), removed);
		end(&lab);
	}
}

static void test_a_recording_that_grows(UNUSED void **state)
{
	struct lab lab;
	begin(&lab, 1);
	assert_same(&lab, 10);
	lab.now_ms += CLOCK_MINUTE_MS;
	record(&lab, lab.now_ms + PERIOD_MS);
	assert_int_equal(assert_same(&lab, 20), 2);
	end(&lab);
}

static void test_the_index_expires_with_its_segments(UNUSED void **state)
{
	struct lab lab;
	begin(&lab, 1);
	const size_t all = assert_same(&lab, 10);
	assert_true(remove_files(&lab, "*-20261220T*.rec", 1) > 0);
	assert_int_equal(assert_same(&lab, 36 * 60), 0);
	record(&lab, lab.now_ms + CLOCK_MINUTE_MS);
	assert_int_equal(remove_files(&lab, "index-*", 1), all - 4);
	end(&lab);
}

static void assert_in_bounds(const struct recording_index *index, int64_t to_ms)
{
	const struct numbers_source counters = index_counters_source(index);
	struct availability availability = { 0 };
	struct reported reported;
	struct vec notes = { 0 };
	reported_begin(&reported);
	index_events_read(index, BEGIN_MS, &reported, &notes);
	VEC_FOREACH (const struct reported_event, event, &reported.events) {
		assert_true(event->source < index->saved->document_count);
		assert_true(event->kind < TIMELINE_KIND_COUNT);
	}
	index_transitions_read(index, BEGIN_MS, to_ms, &availability);
	availability_end(&availability, to_ms);
	VEC_FOREACH (const struct availability_entity, entity, &availability.entities)
		assert_in_range(entity->up_ms, 0, entity->known_ms);
	struct vec sessions = numbers_read_sessions(&counters, BEGIN_MS, to_ms, reported.arena);
	vec_done(&sessions);
	vec_done(&notes);
	availability_done(&availability);
	reported_end(&reported);
}

/* As if the checksum had missed it. */
static void test_random_damage_stays_in_bounds(UNUSED void **state)
{
	struct lab lab;
	begin(&lab, 2);
	struct saved_history *saved = open_history(&lab);
	struct recording_index index = indexer_open(saved, &cluster, BEGIN_MS, lab.now_ms, NULL);
	struct index_period *periods = index.periods.items;
	for (int i = 0; i < 100 * SEEDS; i++) {
		struct index_period *period = &periods[roll(&lab, (int)index.periods.count)];
		const struct bytes *part = &period->parts[roll(&lab, INDEX_PART_COUNT)];
		if (part->len == 0)
			continue;
		char *byte = &part->data[roll(&lab, (int)part->len)];
		const char intact = *byte;
		*byte = (char)roll(&lab, i % 2 == 0 ? 256 : 8);
		assert_in_bounds(&index, lab.now_ms);
		*byte = intact;
	}
	index_done(&index);
	saved_history_free(saved);
	end(&lab);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_span_that_moves),
		cmocka_unit_test(test_a_recording_that_grows),
		cmocka_unit_test(test_the_index_expires_with_its_segments),
		cmocka_unit_test(test_random_damage_stays_in_bounds),
	};
	program_begin();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
