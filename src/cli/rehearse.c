/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/list.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/carry.h"
#include "actions/sandbox/sandbox.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/log.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "collectors/document.h"
#include "collectors/list.h"
#include "config/settings.h"
#include "console/console.h"
#include "engine/simulation.h"

#define READ_TIMEOUT_MS ((int64_t)30000)
#define CIB_MAX         ((size_t)64 << 20)

struct rehearsal {
	const struct settings *settings;
	struct arena *arena;
	struct io *io;
	struct sandbox *sandbox;
	struct cluster_settings cluster;
	struct carry *carry;
	void (*news)(void *user);
	void *news_user;

	struct io_job *job; /* the CIB is being read */
	const struct source *live; /* of whom, or NULL: it is a file */
	size_t host; /* of its hosts, the one that is asked */
	struct request request;
	struct bytes text;
	struct document *file; /* what is read of it; NULL: a live CIB, or nothing is read */
	bool refused; /* what it holds is no CIB: `error` says why */
	struct error error; /* why there is none, and what to do */

	/* What is being carried out, and whom to tell. */
	void (*acted)(void *user, const struct error *err);
	void *acted_user;
	struct bytes script; /* what was done */
};

static bool on_data(void *user, const char *data, size_t len)
{
	struct rehearsal *r = user;
	if (r->file == NULL)
		bytes_append(&r->text, data, len);
	else if (!r->refused)
		r->refused = !document_feed(r->file, data, len, &r->error);
	return true;
}

static bool read_cib(struct rehearsal *r, struct error *err);

/* Asks the next host of a cluster; false where there is none. */
static bool read_next(struct rehearsal *r)
{
	struct error err;
	if (r->live == NULL || r->host + 1 >= r->live->host_count)
		return false;
	r->host++;
	bytes_reset(&r->text);
	return read_cib(r, &err);
}

/* The words of a tool alone say neither what was missing nor how to go on. */
static void say_what_to_do(struct rehearsal *r)
{
	const struct error why = r->error;
	bool remote = r->live != NULL && r->live->host_count > 0;
	if (r->live == NULL)
		error_set(&r->error, "%s contains no readable CIB (%s)", r->settings->args[0],
			  why.text);
	else
		error_set(&r->error,
			  "no CIB found %s%s: use \"holter rehearse FILE\" to open a CIB file "
			  "(cibadmin: %s)",
			  remote ? "on " : "here", remote ? r->live->hosts[r->host] : "", why.text);
}

/* Whether the file held a CIB, of which the text is `text` then. */
static bool end_file(struct rehearsal *r, const struct outcome *outcome)
{
	struct section *section = NULL;
	if (r->refused)
		document_drop(r->file);
	else
		section = document_end(r->file, outcome, 1, &r->error);
	r->file = NULL;
	section_unref(section);
	return section != NULL;
}

static void on_done(void *user, const struct outcome *outcome)
{
	struct rehearsal *r = user;
	r->job = NULL;
	bool ok = r->file != NULL ? end_file(r, outcome)
				  : collector_outcome_check(outcome, 0, &r->error);
	if (!ok && read_next(r))
		return;
	if (ok)
		ok = sandbox_load(r->sandbox, text_or(r->text.data, ""), r->text.len, &r->error);
	if (ok && r->live != NULL)
		ok = sandbox_set_time(r->sandbox, clock_wall_ms(), &r->error);
	if (ok) {
		r->error.text[0] = '\0'; /* another host may have failed before */
	} else {
		log_error("rehearse: %s", r->error.text);
		say_what_to_do(r);
	}
	bytes_done(&r->text);
	r->news(r->news_user);
}

/* A file is read as cib:PATH is, the scheduler's compressed inputs too. */
static bool read_cib(struct rehearsal *r, struct error *err)
{
	static const struct io_callbacks callbacks = { .data = on_data, .done = on_done };
	static const char *const live[] = { "cibadmin", "--query", NULL };
	static const struct source file = { .kind = SOURCE_CIB,
					    .section = SECTION_CIB,
					    .name = "cib" };
	bool remote = r->live != NULL && r->live->host_count > 0;
	r->request = (struct request){
		.kind = r->live != NULL ? REQUEST_COMMAND : REQUEST_FILE,
		.effect = EFFECT_READ,
		.argv = live,
		.host = remote ? r->live->hosts[r->host] : NULL,
		.target = r->live != NULL ? NULL : r->settings->args[0],
		.timeout_ms = READ_TIMEOUT_MS,
		.max_bytes = CIB_MAX,
	};
	if (r->live == NULL) {
		r->file = document_begin(&cib_collector, &file);
		document_keep(r->file, &r->text);
	}
	r->job = io_start(r->io, &r->request, &callbacks, r, err);
	return r->job != NULL;
}

/* The cluster whose live CIB is rehearsed on: the first that is there to be asked. NULL where there is none. */
static const struct cluster_settings *live_cluster(const struct settings *settings)
{
	for (size_t i = 0; i < settings->cluster_count; i++) {
		enum source_kind kind = settings->clusters[i].pacemaker.kind;
		if (kind == SOURCE_AUTO || kind == SOURCE_LOCAL || kind == SOURCE_SSH)
			return &settings->clusters[i];
	}
	return NULL;
}

/* That of the cluster; of a file it is not known whose it is, but where there is one zone it is that. */
static const struct zone *zone_of(const struct settings *settings)
{
	const struct cluster_settings *live =
		settings->arg_count > 0 ? NULL : live_cluster(settings);
	return live == NULL ? settings_zone(settings) : live->zone;
}

static bool start(void *user, struct io *io, void (*news)(void *news_user), void *news_user,
		  struct error *err)
{
	struct rehearsal *r = user;
	struct source *haproxy = arena_array(r->arena, 1, sizeof(*haproxy));
	*haproxy = (struct source){
		.kind = SOURCE_OFF,
		.section = SECTION_HAPROXY,
		.name = "haproxy",
		.spec = "off",
		.off_reason = "a rehearsal works on a copy of Pacemaker's CIB",
	};
	r->io = io;
	r->news = news;
	r->news_user = news_user;
	if (r->settings->arg_count == 0) {
		const struct cluster_settings *live = live_cluster(r->settings);
		if (live == NULL)
			return error_set(err, "no live cluster to copy: use holter rehearse FILE "
					      "with a saved CIB");
		r->live = &live->pacemaker;
	}
	if (r->settings->arg_count > 0 && access(r->settings->args[0], R_OK) == -1)
		return error_set(err, "cannot read %s", r->settings->args[0]);
	r->sandbox = sandbox_new(io, NULL, err);
	if (r->sandbox == NULL)
		return false;
	r->cluster = (struct cluster_settings){
		.name = "rehearsal",
		.corosync = { .kind = SOURCE_OFF,
			      .section = SECTION_COROSYNC,
			      .name = "corosync",
			      .spec = "off",
			      .off_reason = "a copy of the CIB has no corosync" },
		.haproxy = haproxy,
		.haproxy_count = 1,
		.zone = zone_of(r->settings),
	};
	if (!source_parse(arena_printf(r->arena, "cib:%s", sandbox_cib_path(r->sandbox)),
			  SECTION_PACEMAKER, r->arena, &r->cluster.pacemaker, err))
		return false;
	r->cluster.pacemaker.absent = r->error.text;
	r->cluster.pacemaker.fenced = sandbox_fenced(r->sandbox);
	return read_cib(r, err);
}

static const struct cluster_settings *cluster(void *user)
{
	const struct rehearsal *r = user;
	return &r->cluster;
}

static void stop(void *user)
{
	struct rehearsal *r = user;
	io_cancel(r->job);
	document_drop(r->file);
	r->file = NULL;
	carry_cancel(r->carry);
	sandbox_free(r->sandbox);
	r->job = NULL;
	r->carry = NULL;
	r->sandbox = NULL;
}

static void carried(void *user, const struct error *err)
{
	struct rehearsal *r = user;
	r->carry = NULL;
	r->news(r->news_user);
	r->acted(r->acted_user, err);
}

static bool act(void *user, const struct step *step,
		void (*done)(void *done_user, const struct error *err), void *done_user,
		struct error *err)
{
	struct rehearsal *r = user;
	if (r->carry != NULL || sandbox_cib(r->sandbox) == NULL)
		return error_set(err, "the sandbox is not ready");
	r->acted = done;
	r->acted_user = done_user;
	r->carry = carry_start(r->sandbox, step, carried, r, err);
	return r->carry != NULL;
}

int rehearse_run(const struct settings *settings)
{
	struct rehearsal r = { .settings = settings, .arena = arena_new() };
	const struct simulation simulation = {
		.start = start,
		.cluster = cluster,
		.stop = stop,
		.act = act,
		.script = &r.script,
		.mark = "REHEARSAL on a copy",
		.user = &r,
	};
	clock_show_zone(zone_of(settings));
	int status = isatty(STDOUT_FILENO) ? console_show(settings, &simulation)
					   : snapshot_batch_show(settings, &simulation);
	if (r.script.len > 0)
		printf("# The rehearsed actions, as commands for the real cluster:\n%s",
		       r.script.data);
	bytes_done(&r.text);
	bytes_done(&r.script);
	arena_free(r.arena);
	return status;
}
