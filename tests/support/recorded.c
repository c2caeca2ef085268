/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/recorded.h"

#include <stdio.h>
#include <time.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "model/join/join.h"
#include "model/pacemaker.h"
#include "support/fixture.h"
#include "support/test.h"

static struct section *parse(const struct recorded *file, const char *name, struct error *err)
{
	struct bytes bytes = fixture_read(file->path);
	struct bytes said = { 0 };
	struct outcome outcome = {
		.transport = TRANSPORT_OK,
		.exit_status = file->exit_status,
		.bytes = bytes.len,
	};
	if (file->stderr_path != NULL) {
		said = fixture_read(file->stderr_path);
		snprintf(outcome.stderr_text, sizeof(outcome.stderr_text), "%s", said.data);
	}
	struct source source = {
		.kind = SOURCE_LOCAL,
		.section = file->kind,
		.name = name,
		.spec = "local",
	};
	struct section *section = collector_parse(collector_for(file->kind), &source, bytes.data,
						  bytes.len, &outcome, err);
	bytes_done(&bytes);
	bytes_done(&said);
	return section;
}

/* The recorded tool has failed with the words that the error quotes. */
static enum fetch_failure recorded_classify(enum section_kind kind, const struct error *err)
{
	const struct source source = { .kind = SOURCE_LOCAL, .section = kind };
	struct outcome outcome = { .exit_status = 1 };
	snprintf(outcome.stderr_text, sizeof(outcome.stderr_text), "%s", err->text);
	return collector_classify(&source, &(struct request){ .kind = REQUEST_COMMAND }, &outcome);
}

struct snapshot *recorded_snapshot(const struct recorded *files, size_t count)
{
	static const char *const names[] = {
		[SECTION_PACEMAKER] = "pacemaker",
		[SECTION_COROSYNC] = "corosync",
		[SECTION_HAPROXY] = "haproxy:lb",
		[SECTION_SERVICES] = "services",
	};
	struct snapshot *snapshot = snapshot_new(count);
	snapshot->wall_ms = RECORDED_NOW_MS;
	for (size_t i = 0; i < count; i++) {
		struct error err = { .text = "" };
		struct snapshot_source *source = &snapshot->sources[i];
		source->name = names[files[i].kind];
		source->kind = "local";
		source->instance = files[i].kind == SECTION_HAPROXY ? "lb" : NULL;
		source->section_kind = files[i].kind;
		source->section = parse(&files[i], source->name, &err);
		bool good = source->section != NULL;
		source->status = (struct fetch_status){
			.state = good ? FETCH_OK : FETCH_FAILED,
			.failure = good ? FAILURE_OTHER : recorded_classify(files[i].kind, &err),
			.changed_ms = good ? RECORDED_NOW_MS : -1,
			.confirmed_ms = good ? RECORDED_NOW_MS : -1,
			.tried_mono_ms = RECORDED_NOW_MS,
			.took_ms = good ? 20 : -1,
			.interval_ms = 2000,
		};
		snprintf(source->status.reason, sizeof(source->status.reason), "%.*s",
			 (int)sizeof(source->status.reason) - 1, good ? "" : err.text);
	}
	return snapshot;
}

/* When a situation was read, by its status; the lab's clocks are in UTC. */
static int64_t situation_ms(const struct snapshot *snapshot)
{
	struct tm tm = { 0 };
	const struct section *status = snapshot->sources[0].section;
	const char *text = status == NULL ? NULL : status->data.pacemaker->summary.last_update.text;
	return text == NULL || strptime(text, "%a %b %d %H:%M:%S %Y", &tm) == NULL
		       ? RECORDED_NOW_MS
		       : (int64_t)timegm(&tm) * 1000;
}

struct snapshot *recorded_situation(const char *situation)
{
	static const struct {
		enum section_kind kind;
		const char *name;
	} files[] = {
		{ SECTION_PACEMAKER, "crm_mon.xml" },
		{ SECTION_COROSYNC, "corosync.txt" },
		{ SECTION_HAPROXY, "haproxy.txt" },
	};
	struct recorded recorded[ARRAY_SIZE(files)];
	char paths[ARRAY_SIZE(files)][128];
	char cib[128];
	size_t count = 0;
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		snprintf(paths[i], sizeof(paths[i]), "lab/%s/%s", situation, files[i].name);
		if (fixture_exists(paths[i]))
			recorded[count++] =
				(struct recorded){ .kind = files[i].kind, .path = paths[i] };
	}
	struct snapshot *snapshot = recorded_snapshot(recorded, count);
	snprintf(cib, sizeof(cib), "lab/%s/cib.xml", situation);
	if (fixture_exists(cib))
		recorded_cib(snapshot, cib);
	snapshot->wall_ms = situation_ms(snapshot);
	snapshot->cib_status.confirmed_ms = snapshot->wall_ms;
	for (size_t i = 0; i < count; i++) {
		struct fetch_status *status = &snapshot->sources[i].status;
		if (status->state == FETCH_OK)
			status->changed_ms = status->confirmed_ms = snapshot->wall_ms;
	}
	return snapshot;
}

void recorded_cib(struct snapshot *snapshot, const char *path)
{
	struct error err = { .text = "" };
	const struct recorded file = { .kind = SECTION_CIB, .path = path };
	snapshot->cib = parse(&file, "cib", &err);
	if (snapshot->cib == NULL)
		fail_msg("%s: %s", path, err.text);
	snapshot->cib_status.state = FETCH_OK;
}

void recorded_tools(struct snapshot *snapshot, const char *path)
{
	struct error err = { .text = "" };
	const struct recorded file = { .kind = SECTION_TOOLS, .path = path };
	snapshot_add_tools(snapshot, 1);
	snapshot->tools[0] = (struct snapshot_source){
		.name = "this node",
		.kind = "local",
		.section_kind = SECTION_TOOLS,
		.section = parse(&file, "tools", &err),
		.status = { .state = FETCH_OK },
	};
	if (snapshot->tools[0].section == NULL)
		fail_msg("%s: %s", path, err.text);
}

void recorded_server_states(struct snapshot *snapshot, size_t source, const char *path)
{
	struct error err = { .text = "" };
	const struct recorded file = { .kind = SECTION_SERVER_STATES, .path = path };
	snapshot->sources[source].server_states = parse(&file, "server-states", &err);
	if (snapshot->sources[source].server_states == NULL)
		fail_msg("%s: %s", path, err.text);
}

struct cluster *recorded_cluster(struct snapshot *snapshot)
{
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	return cluster;
}
