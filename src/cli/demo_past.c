/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter demo --past`: records the last days of the demo cluster. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/io/main_loop.h"
#include "base/vec.h"
#include "cli/demo/demo.h"
#include "cli/demo/demo_recorder.h"
#include "cli/demo/random.h"
#include "config/settings.h"
#include "history/recording/segments.h"

#define DAYS_MS (72 * CLOCK_HOUR_MS)
/* Interval between readings of HAProxy and corosync: CLOSE_MS until SETTLE_MS after a change, else QUIET_MS. */
#define QUIET_MS  (15 * CLOCK_MINUTE_MS)
#define CLOSE_MS  2000
#define SETTLE_MS 24000
/* A recorder writes HAProxy's counters at most this often. */
#define COUNTS_MS (5 * CLOCK_MINUTE_MS)
/* The seed moves each incident by up to this. */
#define SPREAD_MS (25 * CLOCK_MINUTE_MS)

/* The incidents, in minutes before now: from a planned maintenance to a node that is lost at a bad time. */
static const struct {
	enum story_kind kind;
	int begins_min;
	int lasts_min;
} incidents[] = {
	{ STORY_STANDBY, 53 * 60, 34 },  { STORY_SERVER, 31 * 60, 11 },
	{ STORY_NODE_LOST, 14 * 60, 4 }, { STORY_PROMOTED, 6 * 60, 8 },
	{ STORY_MONITOR, 2 * 60, 17 },
};

/* The load of each hour of the day. */
static const int loads[24] = { 430, 370,  330,  320,  340,  420, 600, 820, 980, 1090, 1120, 1090,
			       990, 1060, 1110, 1080, 1020, 950, 870, 800, 730, 650,  570,  490 };

struct days {
	struct main_loop loop;
	struct demo *demo;
	struct demo_recorder *recorder;
	int64_t begin_ms;
	int64_t end_ms;
	int64_t now_ms;
	int64_t changed_ms; /* time of the last change */
	int64_t times_ms[ARRAY_SIZE(incidents)][2]; /* begin and end of each incident */
	size_t next; /* number of begins and ends that are over */
	bool is_new; /* Pacemaker's state has changed */
	bool is_due; /* demo_past_simulate() is scheduled */
	struct error err; /* "": no error */
};

static struct record_time demo_past_now(const struct days *days)
{
	return (struct record_time){ .wall_ms = days->now_ms,
				     .mono_ms = days->now_ms - days->begin_ms };
}

static int demo_past_load(int64_t now_ms)
{
	return loads[atoi(CLOCK_LOCAL(now_ms, CLOCK_MINUTES)) % 24];
}

/* For the trends, counters are also recorded just before a change, since a lost node takes them with
 * it, and soon after one. */
static int64_t demo_past_find_pause_ms(const struct days *days, int64_t left_ms)
{
	const int64_t calm_ms = days->now_ms - days->changed_ms;
	if (demo_is_busy(days->demo) || calm_ms < SETTLE_MS || left_ms <= CLOSE_MS)
		return MIN(CLOSE_MS, left_ms);
	const int64_t pause_ms = calm_ms < COUNTS_MS ? COUNTS_MS : QUIET_MS;
	return left_ms - CLOSE_MS < pause_ms + COUNTS_MS ? left_ms - CLOSE_MS : pause_ms;
}

/* Advances to the next reading or incident. Records a mark each minute, as a recorder does. */
static void demo_past_pass_time(struct days *days)
{
	const int64_t next_ms = days->next < 2 * ARRAY_SIZE(incidents)
					? days->times_ms[days->next / 2][days->next % 2]
					: days->end_ms;
	const int64_t until_ms =
		days->now_ms + demo_past_find_pause_ms(days, next_ms - days->now_ms);
	while (days->now_ms < until_ms) {
		days->now_ms = MIN(until_ms, days->now_ms + CLOCK_MINUTE_MS);
		demo_recorder_tick(days->recorder, demo_past_now(days));
	}
	clock_stand(days->now_ms);
	demo_set_load(days->demo, demo_past_load(days->now_ms));
}

/* Begins or ends the incident that is due. */
static void demo_past_switch_incident(struct days *days)
{
	size_t index = days->next / 2;
	size_t end = days->next % 2;
	if (index == ARRAY_SIZE(incidents) || days->now_ms < days->times_ms[index][end])
		return;
	if (end == 1)
		demo_incident_end(days->demo);
	else if (!demo_incident(days->demo, incidents[index].kind))
		days->next++;
	days->next++;
}

/* libqb frees no job that the loop never runs: if one is scheduled, that one stops the loop. */
static void demo_past_stop(struct days *days)
{
	if (!days->is_due)
		main_loop_stop(&days->loop);
}

/* Runs the simulation until the scheduler works: demo_past_changed() then continues it. */
static void demo_past_simulate(void *user)
{
	struct days *days = user;
	days->is_due = false;
	while (!demo_is_acting(days->demo) && days->err.text[0] == '\0') {
		if (!demo_recorder_record(days->recorder, days->is_new, demo_past_now(days),
					  &days->err))
			break;
		days->is_new = false;
		if (days->now_ms >= days->end_ms)
			break;
		demo_past_pass_time(days);
		demo_past_switch_incident(days);
		demo_tick(days->demo, days->now_ms);
	}
	if (!demo_is_acting(days->demo) || days->err.text[0] != '\0')
		demo_past_stop(days);
}

static void demo_past_changed(void *user)
{
	struct days *days = user;
	days->is_new = true;
	days->changed_ms = days->now_ms;
	if (!days->is_due)
		qb_loop_job_add(days->loop.qb, QB_LOOP_LOW, days, demo_past_simulate);
	days->is_due = true;
}

static void demo_past_started(void *user, const struct error *err)
{
	struct days *days = user;
	if (err != NULL)
		days->err = *err;
	else if (demo_scheduler_error(days->demo) != NULL)
		fprintf(stderr, "holter: the history will have no Pacemaker incidents: %s\n",
			demo_scheduler_error(days->demo));
	demo_past_changed(days);
}

/* An error of the demo itself ends the recording. */
static void demo_past_on_message(void *user, enum severity severity, const char *subject,
				 const char *text)
{
	struct days *days = user;
	if (severity != SEVERITY_CRITICAL || strcmp(subject, "demo") != 0)
		return;
	error_set(&days->err, "%s", text);
	demo_past_stop(days);
}

/* A second recording in the same directory would mix with the first. */
static bool demo_past_check_dir(const char *dir, struct error *err)
{
	struct vec files = { 0 };
	bool ok = !segments_list(dir, &files, NULL) || files.count == 0 ||
		  error_set(err, "%s already contains a recording", dir);
	vec_done(&files);
	return ok;
}

static bool demo_past_record(struct days *days, const struct settings *settings)
{
	const struct demo_options options = {
		.seed = (uint64_t)settings_number(settings, OPT_SEED),
		.now_ms = days->begin_ms,
		.say = demo_past_on_message,
		.changed = demo_past_changed,
		.user = days,
	};
	const char *dir = settings_text(settings, OPT_DEMO_PAST);
	struct random random = { options.seed };
	for (size_t i = 0; i < ARRAY_SIZE(incidents); i++) {
		int64_t begins_ms = days->end_ms - incidents[i].begins_min * CLOCK_MINUTE_MS +
				    random_between(&random, -SPREAD_MS, SPREAD_MS);
		days->times_ms[i][0] = begins_ms;
		days->times_ms[i][1] = begins_ms + incidents[i].lasts_min * CLOCK_MINUTE_MS;
	}
	if (demo_past_check_dir(dir, &days->err))
		days->demo = demo_new(days->loop.io, &options, &days->err);
	if (days->demo == NULL)
		return false;
	days->recorder = demo_recorder_open(days->demo, dir, demo_past_now(days), &days->err);
	if (days->recorder == NULL)
		return false;
	demo_start(days->demo, demo_past_started, days);
	main_loop_run(&days->loop);
	return days->err.text[0] == '\0';
}

int demo_past_run(const struct settings *settings)
{
	const int64_t now_ms = clock_wall_ms();
	struct days days = {
		.begin_ms = now_ms - DAYS_MS,
		.now_ms = now_ms - DAYS_MS,
		.end_ms = now_ms,
	};
	main_loop_init(&days.loop, false);
	clock_stand(days.now_ms);
	int status = demo_past_record(&days, settings) ? EXIT_SUCCESS
						       : error_tell(&days.err, EXIT_FAILURE);
	demo_recorder_close(days.recorder, demo_past_now(&days));
	demo_free(days.demo);
	main_loop_done(&days.loop);
	return status;
}
