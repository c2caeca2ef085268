/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A source that stops answering never turns a problem into OK. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "diagnosis/changes/history.h"
#include "model/join/join.h"
#include "model/mounts/mounts.h"
#include "model/network/network.h"
#include "support/plane.h"
#include "support/test.h"

/* Each source has a fault that no other one shows. Sets of them are bits. */
enum witness {
	PACEMAKER = 1 << 0,
	COROSYNC = 1 << 1,
	HAPROXY_1 = 1 << 2,
	HAPROXY_2 = 1 << 3,
	HOST = 1 << 4,
	JOURNAL = 1 << 5,
	MOUNTS = 1 << 6,
	PROBE = 1 << 7,
};
#define WITNESSES 8

struct site {
	unsigned faults;
	unsigned silent;
	enum fetch_state state; /* of the silent sources */
	bool has_last_reading;
};

static void add_document(struct snapshot *snapshot, const char *name, const char *lines)
{
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	const char *text = arena_printf(arena, "holter-network\t1\n%send\n", lines);
	struct error err;
	assert_true(facts_read(text, strlen(text), arena, facts, &err));
	struct section *section = section_new(SECTION_NETWORK, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, name, NULL, section);
	section_unref(section);
}

static const char *answer(const struct site *site, enum witness of, const char *healthy,
			  const char *faulty, const char *silent)
{
	if (site->silent & of)
		return silent;
	return site->faults & of ? faulty : healthy;
}

#define REPORT(name, error, state) \
	"host\t" name "\trunning\trunning\t/haproxy.cfg\t" error "\n" \
	"vrrp\tshop\teth0\t51\t100\t1000\t7\t1\t0\t0\nvip\t192.0.2.100\nstate\t" state \
	"\tnone\t\t-1\t\n"
#define MASTER(error)  REPORT("n1", error, "MASTER") "address\t192.0.2.100\n"
#define PROBED(result) "probe\thttp://192.0.2.100/\tshop\t" result "\n"

static void add_follow_ups(struct snapshot *snapshot, const struct site *site)
{
	add_document(snapshot, "network:n1",
		     answer(site, HOST, MASTER(""), MASTER("unknown keyword"), "silent\n"));
	add_document(snapshot, "network:n2",
		     answer(site, JOURNAL, REPORT("n2", "", "BACKUP"), REPORT("n2", "", "FAULT"),
			    REPORT("n2", "", "unknown") "log-late\n"));
	add_document(snapshot, NETWORK_PROBES,
		     answer(site, PROBE, PROBED("1\t"), PROBED("0\tHTTP 500"),
			    PROBED("-1\tno response")));

	struct arena *arena = arena_new();
	struct mount mount = { .node = "n3",
			       .resource = "fs",
			       .directory = "/srv",
			       .facts = { .state = MOUNT_SILENT, .reason = "" } };
	if (!(site->silent & MOUNTS)) {
		mount.facts.state = MOUNT_MEASURED;
		mount.facts.read_only = site->faults & MOUNTS;
	}
	const struct mounts mounts = { arena_copy(arena, &mount, 1, sizeof(mount)), 1 };
	snapshot->mounts = section_new(SECTION_MOUNTS, arena);
	snapshot->mounts->data.mounts = arena_copy(arena, &mounts, 1, sizeof(mounts));
}

static struct snapshot *read_site(const struct site *site)
{
	struct builder *b = builder_members("n1", "n2", "n3", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "fs", "ocf:heartbeat:Filesystem"),
		    PCMK_ROLE_STARTED, "n3");
	struct pcmk_resource *app = builder_resource(b, NULL, PCMK_PRIMITIVE, "app", "systemd:app");
	if (!(site->faults & PACEMAKER))
		builder_run(b, app, PCMK_ROLE_STARTED, "n1");
	builder_corosync_node(b, 1, "n1", "192.0.2.1");
	builder_corosync_node(b, 2, "n2", "192.0.2.2");
	builder_corosync_node(b, 3, "n3", "192.0.2.3");
	builder_corosync(b)->quorate = tri_of(!(site->faults & COROSYNC));
	for (unsigned i = 0; i < 2; i++) {
		const char *status = site->faults & (HAPROXY_1 << i) ? "DOWN" : "UP";
		builder_haproxy(b, i == 0 ? "n1" : "n2");
		builder_row(b, HAP_SERVER, "shop", "a", status);
		builder_row(b, HAP_BACKEND, "shop", "BACKEND", status);
	}
	struct snapshot *snapshot = builder_snapshot(b);
	assert_int_equal(snapshot->source_count, 4);
	for (unsigned i = 0; i < snapshot->source_count; i++) {
		struct snapshot_source *source = &snapshot->sources[i];
		if (!(site->silent & (1U << i)))
			continue;
		source->kind = "ssh";
		source->status.state = site->state;
		source->status.failure = FAILURE_LATE;
		if (!site->has_last_reading) {
			/* The builder keeps a HAProxy's name in its section. */
			if (source->section_kind == SECTION_HAPROXY)
				source->name = (1U << i) == HAPROXY_1 ? "haproxy:n1" : "haproxy:n2";
			section_unref(source->section);
			source->section = NULL;
		}
	}
	add_follow_ups(snapshot, site);
	return snapshot;
}

static struct judged judge_site(const struct site *site, struct history *history, int second)
{
	const int64_t now_ms = BUILDER_NOW_MS + second * 1000;
	struct snapshot *snapshot = read_site(site);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	snapshot_unref(snapshot);
	if (history != NULL)
		history_observe(history, judged.cluster, now_ms);
	judged.problems = problems_judge(judged.cluster, history, now_ms, NULL);
	if (history != NULL)
		history_note(history, judged.problems, now_ms);
	return judged;
}

static bool is_ok(const struct site *site, struct history *history, int second)
{
	struct judged judged = judge_site(site, history, second);
	const bool ok = judged.problems->verdict == SEVERITY_OK;
	judged_done(&judged);
	return ok;
}

static unsigned pick(unsigned *random)
{
	return 1U << (rand_r(random) % WITNESSES);
}

static void silence_never_ends_a_problem(void **state)
{
	assert_true(is_ok(&(struct site){ .faults = 0 }, NULL, 0));
	for (unsigned seed = 0; seed < 300; seed++) {
		unsigned random = seed;
		struct history *history = history_new();
		struct site site = { .faults = pick(&random), .has_last_reading = true };
		site.faults |= seed % 2 ? pick(&random) : 0;
		for (int second = 0; second < 5; second++) {
			if (is_ok(&site, history, second))
				fail_msg("seed %u: faults %#x, silent %#x", seed, site.faults,
					 site.silent);
			site.silent =
				rand_r(&random) % 2 ? site.faults : site.silent ^ pick(&random);
			site.state = rand_r(&random) % 2 ? FETCH_FAILED : FETCH_STALE;
		}
		history_free(history);
		site.state = FETCH_FAILED;
		site.has_last_reading = false;
		if (is_ok(&site, NULL, 0))
			fail_msg("seed %u, cold: faults %#x, silent %#x", seed, site.faults,
				 site.silent);
	}
}

static void a_healthy_host_may_miss_a_few_heartbeats(void **state)
{
	struct history *history = history_new();
	assert_true(is_ok(&(struct site){ .silent = 0 }, history, 0));
	for (int second = 1; second < 20; second++)
		assert_int_equal(is_ok(&(struct site){ .silent = HOST }, history, second),
				 second <= 15);
	history_free(history);
}

static void the_last_reading_of_a_frozen_haproxy_yields_to_a_current_one(void **state)
{
	const struct site site = { HAPROXY_2, HAPROXY_2, FETCH_FAILED, true };
	struct judged judged = judge_site(&site, NULL, 0);
	assert_no_problem(&judged, "backend-down");
	assert_no_problem(&judged, "server-down");
	judged_done(&judged);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(silence_never_ends_a_problem),
		cmocka_unit_test(a_healthy_host_may_miss_a_few_heartbeats),
		cmocka_unit_test(the_last_reading_of_a_frozen_haproxy_yields_to_a_current_one),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
