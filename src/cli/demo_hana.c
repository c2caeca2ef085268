/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter demo hana`: the console on a simulated SAP HANA on two sites. */

#include "cli/list.h"

#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "cli/demo/hana.h"
#include "config/settings.h"
#include "console/console.h"
#include "engine/simulation.h"

#define TICK_MS 1000

struct hana_simulation {
	struct io *io;
	struct hana_demo *demo;
	struct arena *arena;
	struct cluster_settings cluster;
	struct timer timer;
};

static void demo_hana_tick_due(void *data)
{
	struct hana_simulation *simulation = data;
	timer_start(simulation->io, &simulation->timer, TICK_MS, demo_hana_tick_due, simulation);
	hana_demo_tick(simulation->demo, clock_wall_ms());
}

static void demo_hana_log(UNUSED void *user, enum severity severity, const char *subject,
			  const char *text)
{
	log_notice("demo: %s: %s: %s", severity_name(severity), subject, text);
}

static struct source demo_hana_off(enum section_kind section, const char *name)
{
	return (struct source){
		.kind = SOURCE_OFF,
		.section = section,
		.name = name,
		.spec = "off",
		.off_reason = "this demo has only Pacemaker",
	};
}

static bool demo_hana_make_cluster(struct hana_simulation *simulation, struct error *err)
{
	struct source *haproxy = arena_array(simulation->arena, 1, sizeof(*haproxy));
	*haproxy = demo_hana_off(SECTION_HAPROXY, "haproxy");
	simulation->cluster = (struct cluster_settings){
		.name = "hana",
		.corosync = demo_hana_off(SECTION_COROSYNC, "corosync"),
		.haproxy = haproxy,
		.haproxy_count = 1,
	};
	const char *spec =
		arena_printf(simulation->arena, "cib:%s", hana_demo_cib(simulation->demo));
	if (!source_parse(spec, SECTION_PACEMAKER, simulation->arena,
			  &simulation->cluster.pacemaker, err))
		return false;
	simulation->cluster.pacemaker.fenced = hana_demo_fenced(simulation->demo);
	return true;
}

static bool demo_hana_start(void *user, struct io *io, void (*news)(void *news_user),
			    void *news_user, struct error *err)
{
	struct hana_simulation *simulation = user;
	simulation->io = io;
	const struct demo_options options = {
		.now_ms = clock_wall_ms(),
		.say = demo_hana_log,
		.changed = news,
		.user = news_user,
	};
	simulation->demo = hana_demo_new(io, &options, err);
	if (simulation->demo == NULL || !demo_hana_make_cluster(simulation, err))
		return false;
	/* The loop makes the first tick, so that no callback runs in here. */
	timer_start(simulation->io, &simulation->timer, 0, demo_hana_tick_due, simulation);
	return true;
}

static const struct cluster_settings *demo_hana_cluster(void *user)
{
	const struct hana_simulation *simulation = user;
	return &simulation->cluster;
}

static void demo_hana_stop(void *user)
{
	struct hana_simulation *simulation = user;
	timer_stop(&simulation->timer);
	hana_demo_free(simulation->demo);
	simulation->demo = NULL;
}

static bool demo_hana_act(void *user, const struct step *step,
			  void (*done)(void *done_user, const struct error *err), void *done_user,
			  struct error *err)
{
	struct hana_simulation *simulation = user;
	return hana_demo_run_step(simulation->demo, step, done, done_user, err);
}

int demo_hana_run(const struct settings *settings)
{
	struct hana_simulation hana = { .arena = arena_new() };
	const struct simulation simulation = {
		.start = demo_hana_start,
		.cluster = demo_hana_cluster,
		.stop = demo_hana_stop,
		.act = demo_hana_act,
		.mark = "DEMO hana",
		.user = &hana,
	};
	int status = isatty(STDOUT_FILENO) ? console_show(settings, &simulation)
					   : snapshot_batch_show(settings, &simulation);
	arena_free(hana.arena);
	return status;
}
