/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <dirent.h>

#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/text.h"
#include "cli/demo/demo.h"
#include "cli/demo/demo_state.h"
#include "collectors/list.h"
#include "engine/engine.h"
#include "model/bundle.h"
#include "model/corosync.h"
#include "model/haproxy.h"
#include "support/io_run.h"
#include "support/stage.h"
#include "support/test.h"

#define FILE_MAX ((size_t)1 << 20)

static void on_say(void *user, enum severity severity, const char *subject, const char *text)
{
	struct stage *stage = user;
	assert_true(text_is_clean(subject) && text_is_clean(text));
	assert_null(strchr(text, '{'));
	bytes_printf(&stage->said, "%s|%s|%s\n", severity_name(severity), subject, text);
}

static void on_changed(void *user)
{
	struct stage *stage = user;
	stage->changes++;
}

static void on_started(void *user, const struct error *err)
{
	struct stage *stage = user;
	assert_false(stage->started);
	stage->started = true;
	if (err != NULL)
		stage->error = *err;
}

void stage_open(struct stage *stage, uint64_t seed)
{
	struct error err = { "" };
	const struct demo_options options = { .seed = seed,
					      .now_ms = STAGE_START_MS,
					      .say = on_say,
					      .changed = on_changed,
					      .user = stage };
	stage->now_ms = STAGE_START_MS;
	stage->started = false;
	stage->error.text[0] = '\0';
	bytes_reset(&stage->said);
	stage->demo = demo_new(stage->run->io, &options, &err);
	if (stage->demo == NULL)
		fail_msg("%s", err.text);
}

void stage_begin(struct stage *stage)
{
	demo_start(stage->demo, on_started, stage);
	assert_false(stage->started);
}

static bool is_step_over(void *demo)
{
	return !demo_is_acting(demo);
}

void stage_wait(struct stage *stage)
{
	run_until(stage->run, is_step_over, stage->demo);
}

void stage_start(struct stage *stage)
{
	stage_begin(stage);
	stage_wait(stage);
	assert_true(stage->started);
}

bool stage_is_possible(void)
{
	program_search_sbin();
	if (program_is_installed("crm_simulate") && program_is_installed("crm_mon"))
		return true;
	puts("SKIPPED: crm_simulate or crm_mon is not installed (package pacemaker-cli-utils)");
	return false;
}

int stage_set_up(void **state)
{
	struct stage *stage = xcalloc(1, sizeof(*stage));
	void *run = NULL;
	if (io_run_setup_read_only(&run) != 0)
		return -1;
	stage->run = run;
	setenv("XDG_RUNTIME_DIR", stage->run->dir, 1);
	stage_open(stage, 1);
	*state = stage;
	return 0;
}

size_t stage_entries(const char *path)
{
	size_t count = 0;
	DIR *dir = opendir(path);
	assert_non_null(dir);
	const struct dirent *entry;
	while ((entry = readdir(dir)) != NULL)
		count += entry->d_name[0] != '.';
	closedir(dir);
	return count;
}

int stage_tear_down(void **state)
{
	struct stage *stage = *state;
	void *run = stage->run;
	demo_free(stage->demo);
	run_until_idle(stage->run);
	int left = stage_entries(stage->run->dir) != 0;
	bytes_done(&stage->said);
	free(stage);
	return io_run_teardown(&run) != 0 || left;
}

void stage_pass(struct stage *stage, int seconds)
{
	for (int i = 0; i < seconds; i++) {
		demo_tick(stage->demo, stage->now_ms += 1000);
		stage_wait(stage);
	}
}

void stage_event(struct stage *stage)
{
	demo_event(stage->demo, stage->now_ms += 1000);
	stage_wait(stage);
	for (int i = 0; demo_is_busy(stage->demo); i++) {
		assert_true(i < 60);
		stage_pass(stage, 1);
	}
}

void stage_read_path(const struct source *source, struct bytes *out)
{
	struct error err = { "" };
	bytes_reset(out);
	if (!whole_file_read(source->target, FILE_MAX, out, &err))
		fail_msg("%s", err.text);
}

const struct pacemaker *stage_status(const struct stage *stage)
{
	assert_non_null(stage->demo->status);
	return stage->demo->status->data.pacemaker;
}

/* What a collector makes of the file that a source is. */
static struct section *parsed(const struct collector *collector, const struct source *source)
{
	struct bytes text = { 0 };
	struct error err = { "" };
	stage_read_path(source, &text);
	struct section *section =
		collector_parse(collector, source, text.data, text.len, NULL, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	bytes_done(&text);
	return section;
}

struct section *stage_haproxy(const struct stage *stage)
{
	const struct source *source = demo_sources(stage->demo)->haproxy;
	while (source->absent[0] != '\0')
		source++;
	return parsed(&haproxy_collector, source);
}

void stage_assert_membership(const struct stage *stage, size_t members, size_t links)
{
	struct section *section = parsed(&corosync_collector, &demo_sources(stage->demo)->corosync);
	const struct corosync *corosync = section->data.corosync;
	size_t found = 0, connected = 0;
	for (size_t i = 0; i < corosync->node_count; i++) {
		const struct coro_node *node = &corosync->nodes[i];
		found += node->member == TRI_TRUE;
		for (size_t k = 0; k < node->link_count; k++)
			connected +=
				node->links[k].connected == TRI_TRUE && node->local != TRI_TRUE;
	}
	assert_int_equal(found, members);
	assert_int_equal(connected, links);
	assert_int_equal(corosync->total_votes, members);
	assert_int_equal(corosync->expected_votes, DEMO_NODES);
	assert_int_equal(corosync->quorate, TRI_TRUE);
	assert_string_equal(corosync->transport, "knet");
	section_unref(section);
}

bool stage_is_failing(const struct hap_row *row)
{
	return row->type == HAP_SERVER && row->state == HAP_STATE_DOWN &&
	       strstr(text_or(row->texts[HAP_LAST_CHK], ""), "role:master") == NULL;
}

size_t stage_servers_down(const struct stage *stage)
{
	size_t down = 0;
	struct section *section = stage_haproxy(stage);
	for (size_t i = 0; i < section->data.haproxy->row_count; i++) {
		const struct hap_row *row = &section->data.haproxy->rows[i];
		down += stage_is_failing(row);
		if (row->type == HAP_BACKEND)
			assert_int_equal(row->state, HAP_STATE_UP);
	}
	section_unref(section);
	return down;
}

bool stage_corosync_says(const struct stage *stage, const char *words)
{
	struct bytes text = { 0 };
	stage_read_path(&demo_sources(stage->demo)->corosync, &text);
	bool says = strstr(text.data, words) != NULL;
	bytes_done(&text);
	return says;
}

struct tally stage_count(const struct pacemaker *status)
{
	struct tally tally = { 0 };
	for (size_t i = 0; i < status->resource_count; i++) {
		const struct pcmk_resource *r = &status->resources[i];
		if (!pcmk_is_leaf(r) || !pcmk_is_running(r) || bundle_is_support(status, i))
			continue;
		tally.running++;
		tally.addresses += text_has_prefix(r->id, "ip-");
		if (r->role != PCMK_ROLE_PROMOTED)
			continue;
		tally.promoted_galera += strcmp(r->id, "galera") == 0;
		tally.promoted_redis += strcmp(r->id, "redis") == 0;
	}
	for (size_t i = 0; i < status->ban_count; i++)
		tally.left_over += text_has_prefix(status->bans[i].id, "cli-");
	return tally;
}

void stage_assert_well(const struct stage *stage)
{
	const struct pacemaker *status = stage_status(stage);
	const struct tally tally = stage_count(status);
	assert_int_equal(tally.running, STAGE_INSTANCES);
	assert_int_equal(tally.promoted_galera, DEMO_NODES);
	assert_int_equal(tally.promoted_redis, 1);
	assert_int_equal(tally.addresses, STAGE_ADDRESSES);
	assert_int_equal(tally.left_over, 0);
	assert_int_equal(status->failure_count, 0);
	assert_int_equal(status->node_count, STAGE_NODES);
	for (size_t i = 0; i < status->node_count; i++) {
		assert_int_equal(status->nodes[i].online, TRI_TRUE);
		assert_int_equal(status->nodes[i].unclean, TRI_FALSE);
		assert_int_equal(status->nodes[i].standby, TRI_FALSE);
	}
	assert_int_equal(stage_servers_down(stage), 0);
	for (size_t i = 0; i < DEMO_NODES; i++) {
		struct section *section =
			parsed(&haproxy_collector, &demo_sources(stage->demo)->haproxy[i]);
		size_t primaries = 0;
		for (size_t k = 0; k < section->data.haproxy->row_count; k++) {
			const struct hap_row *row = &section->data.haproxy->rows[k];
			primaries += row->type == HAP_SERVER && row->state == HAP_STATE_UP &&
				     strcmp(row->proxy, "redis") == 0;
		}
		assert_int_equal(primaries, 1);
		section_unref(section);
	}
	stage_assert_membership(stage, DEMO_NODES, 4);
}

void stage_restart(struct stage *stage, uint64_t seed)
{
	struct clock_fake *clock = &stage->run->clock;
	clock->wall_ahead_us = (STAGE_START_MS + 1000) * 1000 - clock->mono_us;
	demo_free(stage->demo);
	stage_open(stage, seed);
	stage_start(stage);
}

static bool is_quiet(void *user)
{
	const struct stage *stage = user;
	return io_pending(stage->run->io) == 0;
}

/* Children take no time on the fake clock. */
static void finish_work(struct stage *stage)
{
	for (io_run_advance(stage->run, 0); !is_quiet(stage); io_run_advance(stage->run, 0))
		run_until(stage->run, is_quiet, stage);
}

void stage_watch_second(struct stage *stage, struct engine *engine)
{
	demo_tick(stage->demo, stage->now_ms += 1000);
	finish_work(stage);
	if (stage->changes_watched != stage->changes)
		engine_refresh(engine);
	stage->changes_watched = stage->changes;
	finish_work(stage);
	io_run_advance(stage->run, 1000);
	engine_tick(engine);
	finish_work(stage);
}
