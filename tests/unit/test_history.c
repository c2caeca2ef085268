/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The history: what lasts, grows and repeats, and its file. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/problems.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/test.h"

#define NOW BUILDER_NOW_MS

/* One HAProxy as it is at one time. */
struct moment {
	int64_t pid;
	int64_t sessions;
	int64_t queue;
	int64_t downs;
	const char *status; /* of the server */
	int64_t uptime_s;
};

static const struct moment calm = { 100, 1000, 0, 0, "UP", 600 };

static struct cluster *haproxy_at(const struct moment *m, int64_t now_ms)
{
	struct builder *b = builder_new();
	struct hap_info *info = builder_haproxy(b, "lb1");
	info->pid = m->pid;
	info->uptime_s = m->uptime_s;
	struct hap_row *backend = builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	backend->numbers[HAP_QCUR] = m->queue;
	struct hap_row *server = builder_row(b, HAP_SERVER, "api", "web1", m->status);
	server->numbers[HAP_STOT] = m->sessions;
	server->numbers[HAP_SCUR] = 7;
	server->numbers[HAP_CHKDOWN] = m->downs;
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.confirmed_ms = now_ms;
	return recorded_cluster(snapshot);
}

/* Lets the history see a moment and judges it. The caller frees. */
static struct problems *pass(struct history *h, struct cluster *cluster, int64_t now_ms)
{
	history_observe(h, cluster, now_ms);
	struct problems *problems = problems_judge(cluster, h, now_ms, NULL);
	history_note(h, problems, now_ms);
	cluster_free(cluster);
	return problems;
}

static const struct problem *find(const struct problems *problems, const char *code,
				  const char *subject)
{
	for (size_t i = 0; i < problems->count; i++) {
		if (strcmp(problems->items[i].code, code) == 0 &&
		    strcmp(problems->items[i].subject, subject) == 0)
			return &problems->items[i];
	}
	return NULL;
}

static bool has(struct history *h, const struct moment *m, int64_t now_ms, const char *code,
		const char *subject)
{
	struct problems *problems = pass(h, haproxy_at(m, now_ms), now_ms);
	bool found = find(problems, code, subject) != NULL;
	problems_free(problems);
	return found;
}

/* The index of api/web1, as the join orders its rows. */
static const struct history_row *web1(const struct history *h)
{
	for (size_t i = 0; i < h->rows.count; i++) {
		const struct history_row *row = h->rows.items[i];
		if (strcmp(row->name, "web1") == 0)
			return row;
	}
	fail_msg("the history has no row web1");
	return NULL;
}

static void rates_are_growth_by_time_and_never_negative(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	history_free(NULL);
	problems_free(pass(h, haproxy_at(&m, NOW), NOW));
	assert_int_equal(web1(h)->session_rate, -1);
	m.sessions += 50;
	problems_free(pass(h, haproxy_at(&m, NOW + 5000), NOW + 5000));
	assert_int_equal(web1(h)->session_rate, 10000); /* 10 a second */
	assert_int_equal(series_at(web1(h)->rates, 1), 10);
	assert_int_equal(series_at(web1(h)->sessions, 1), 7);

	m.sessions = 3; /* a reload */
	problems_free(pass(h, haproxy_at(&m, NOW + 10000), NOW + 10000));
	assert_int_equal(web1(h)->session_rate, -1);
	m.sessions = 8;
	problems_free(pass(h, haproxy_at(&m, NOW + 15000), NOW + 15000));
	assert_int_equal(web1(h)->session_rate, 1000);

	m.sessions = -1; /* not told */
	problems_free(pass(h, haproxy_at(&m, NOW + 20000), NOW + 20000));
	assert_int_equal(web1(h)->session_rate, -1);
	history_free(h);
}

/* What is shown of a picture that is held stays as it was, also when its rows are gone. */
static void a_copy_of_the_rows_stands_still(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	problems_free(pass(h, haproxy_at(&m, NOW), NOW));
	m.sessions += 50;
	problems_free(pass(h, haproxy_at(&m, NOW + 5000), NOW + 5000));
	struct history *copy = history_copy_rows(h);
	assert_int_equal(copy->rows.count, h->rows.count);
	for (int i = 2; i < 5; i++) {
		m.sessions += 500;
		problems_free(pass(h, haproxy_at(&m, NOW + i * 5000), NOW + i * 5000));
	}
	assert_int_equal(web1(h)->sessions->count, 5);
	history_free(h);
	assert_int_equal(web1(copy)->session_rate, 10000);
	assert_int_equal(web1(copy)->sessions->count, 2);
	assert_int_equal(series_at(web1(copy)->rates, 1), 10);
	assert_string_equal(web1(copy)->name, "web1");
	history_free(copy);
}

static void a_reading_is_taken_in_once(void **state)
{
	struct history *h = history_new();
	for (int i = 0; i < 3; i++) /* joined again since another source has changed */
		problems_free(pass(h, haproxy_at(&calm, NOW), NOW + i * 1000));
	assert_int_equal(web1(h)->sessions->count, 1);
	history_free(h);
}

static void a_reload_is_told_for_a_while(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	assert_false(has(h, &m, NOW, "haproxy-reloaded", "lb1"));
	m.pid = 200;
	assert_true(has(h, &m, NOW + 5000, "haproxy-reloaded", "lb1"));
	assert_true(has(h, &m, NOW + 10000, "haproxy-reloaded", "lb1"));
	assert_false(has(h, &m, NOW + 700000, "haproxy-reloaded", "lb1"));
	m.sessions--; /* of the same process: its counters were cleared */
	assert_false(has(h, &m, NOW + 710000, "haproxy-reloaded", "lb1"));
	history_free(h);
}

/* Whether a reload is reported for the HAProxy on the node lb1. */
static bool has_reload(struct history *h, int64_t pid, bool is_online, int64_t read_ms,
		       int64_t now_ms)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1")->pid = pid;
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	builder_pacemaker(b);
	builder_node(b, "lb1", "1", PCMK_NODE_MEMBER)->online = tri_of(is_online);
	builder_node(b, "lb2", "2", PCMK_NODE_MEMBER);
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t i = 0; i < snapshot->source_count; i++)
		snapshot->sources[i].status.confirmed_ms =
			snapshot->sources[i].section_kind == SECTION_HAPROXY ? read_ms : now_ms;
	struct problems *problems = pass(h, recorded_cluster(snapshot), now_ms);
	const bool found = find(problems, "haproxy-reloaded", "lb1") != NULL;
	problems_free(problems);
	return found;
}

static void a_reboot_is_no_reload(void **state)
{
	for (int is_back = 0; is_back <= 1; is_back++) {
		struct history *h = history_new();
		assert_false(has_reload(h, 100, true, NOW, NOW));
		assert_false(has_reload(h, 100, false, NOW, NOW + 5000));
		assert_false(has_reload(h, 200, is_back, NOW + 90000, NOW + 90000));
		assert_false(has_reload(h, 200, true, NOW + 95000, NOW + 95000));
		assert_true(has_reload(h, 300, true, NOW + 100000, NOW + 100000));
		history_free(h);
	}
}

static void a_drain_that_a_reload_undid_is_told_until_it_is_back(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	m.status = "DRAIN";
	assert_false(has(h, &m, NOW, "drain-lost", "api/web1"));
	m.pid = 200;
	m.status = "UP";
	assert_true(has(h, &m, NOW + 5000, "drain-lost", "api/web1"));
	assert_true(has(h, &m, NOW + 60000, "drain-lost", "api/web1"));
	m.status = "DRAIN";
	assert_false(has(h, &m, NOW + 65000, "drain-lost", "api/web1"));
	m.status = "UP"; /* a person has ended it: no reload */
	assert_false(has(h, &m, NOW + 70000, "drain-lost", "api/web1"));
	history_free(h);
}

static void the_state_that_was_lost_is_advised_also_by_the_next_run(void **state)
{
	static const struct {
		const char *status;
		enum remedy_action action;
	} rows[] = { { "DRAIN", DO_SERVER_DRAIN }, { "MAINT", DO_SERVER_MAINT } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct history *h = history_new();
		struct moment m = calm;
		m.status = rows[i].status;
		assert_false(has(h, &m, NOW, "drain-lost", "api/web1"));
		m.pid = 200;
		m.status = "UP";
		assert_true(has(h, &m, NOW + 5000, "drain-lost", "api/web1"));

		char *data = NULL;
		size_t len = 0;
		struct history *back = NULL;
		struct error err;
		FILE *out = open_memstream(&data, &len);
		assert_true(file_history_save(h, "x", out));
		fclose(out);
		assert_true(file_history_load(data, len, "x", &back, &err));
		struct problems *problems = pass(back, haproxy_at(&m, NOW + 9000), NOW + 9000);
		assert_int_equal(find(problems, "drain-lost", "api/web1")->advice.then->action,
				 rows[i].action);
		problems_free(problems);
		history_free(back);
		history_free(h);
		free(data);
	}
}

static enum severity ban_level(struct history *h, const char *id, int64_t now_ms)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "web", "ocf:pacemaker:Dummy"),
		    PCMK_ROLE_STARTED, "n2");
	builder_ban(b, id, "web", "n1");
	struct problems *problems = pass(h, recorded_cluster(builder_snapshot(b)), now_ms);
	const enum severity level = find(problems, "leftover-constraint", id)->severity;
	problems_free(problems);
	return level;
}

static void a_move_has_time_to_remove_its_ban(void **state)
{
	struct history *h = history_new();
	h->is_continuous = true;
	assert_int_equal(ban_level(h, "cli-ban-old", NOW), SEVERITY_WARNING);
	assert_int_equal(ban_level(h, "cli-ban-old", NOW + 1000), SEVERITY_WARNING);
	for (int64_t s = 0; s < 20; s++)
		assert_int_equal(ban_level(h, "cli-ban-new", NOW + 2000 + s * 1000),
				 s < 10 ? SEVERITY_INFO : SEVERITY_WARNING);
	history_free(h);
}

/* The level of a ban of web from n1 after 15s, during which `busy` has been starting. */
static enum severity ban_level_while(const char *busy, const char *web_node)
{
	static const char *const ids[] = { "web", "mail" };
	struct history *h = history_new();
	enum severity level = SEVERITY_OK;
	h->is_continuous = true;
	for (int64_t s = 0; s <= 16; s++) {
		struct builder *b = builder_members("n1", "n2", NULL);
		for (size_t i = 0; i < ARRAY_SIZE(ids); i++)
			builder_run(b,
				    builder_resource(b, NULL, PCMK_PRIMITIVE, ids[i],
						     "ocf:pacemaker:Dummy"),
				    strcmp(ids[i], busy) == 0 ? PCMK_ROLE_STARTING
							      : PCMK_ROLE_STARTED,
				    web_node);
		if (s > 0)
			builder_ban(b, "cli-ban-web", "web", "n1");
		struct problems *problems =
			pass(h, recorded_cluster(builder_snapshot(b)), NOW + s * 1000);
		if (s > 0)
			level = find(problems, "leftover-constraint", "cli-ban-web")->severity;
		problems_free(problems);
	}
	history_free(h);
	return level;
}

static void only_its_own_move_excuses_a_ban(void **state)
{
	assert_int_equal(ban_level_while("web", "n2"), SEVERITY_INFO);
	assert_int_equal(ban_level_while("mail", "n1"), SEVERITY_INFO);
	assert_int_equal(ban_level_while("mail", "n2"), SEVERITY_WARNING);
}

static void a_reload_has_time_to_restore_a_drain(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	m.status = "DRAIN";
	assert_false(has(h, &m, NOW, "drain-lost", "api/web1"));
	m.status = "UP";
	m.uptime_s = 0;
	assert_true(has(h, &m, NOW + 1000, "drain-lost", "api/web1"));
	h->is_continuous = true;
	assert_false(has(h, &m, NOW + 2000, "drain-lost", "api/web1"));
	m.uptime_s = 10;
	assert_true(has(h, &m, NOW + 11000, "drain-lost", "api/web1"));
	history_free(h);
}

static void a_server_that_goes_down_again_and_again_flaps(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	assert_false(has(h, &m, NOW, "server-flapping", "api/web1"));
	m.downs = 2; /* between two readings */
	assert_false(has(h, &m, NOW + 5000, "server-flapping", "api/web1"));
	m.downs = -1; /* not counted here: seen by its state */
	m.status = "DOWN";
	assert_true(has(h, &m, NOW + 10000, "server-flapping", "api/web1"));
	assert_true(has(h, &m, NOW + 500000, "server-flapping", "api/web1"));
	/* Until it has been calm for ten minutes. */
	assert_true(has(h, &m, NOW + 606000, "server-flapping", "api/web1"));
	assert_false(has(h, &m, NOW + 611000, "server-flapping", "api/web1"));
	history_free(h);
}

/* The server that represents all backends with a flapping web1, and their number: "shop/web1 3". `downs` are the counts
 * in api, shop and mail. */
static const char *flapping(struct history *h, const int64_t downs[3], int64_t now_ms)
{
	static const char *const backends[] = { "api", "shop", "mail" };
	static char words[64];
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	for (size_t i = 0; i < ARRAY_SIZE(backends); i++) {
		builder_row(b, HAP_BACKEND, backends[i], "BACKEND", "UP");
		builder_row(b, HAP_SERVER, backends[i], "web1", "UP")->numbers[HAP_CHKDOWN] =
			downs[i];
		builder_row(b, HAP_SERVER, backends[i], "web2", "UP");
	}
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.confirmed_ms = now_ms;
	struct problems *problems = pass(h, join_cluster_build(snapshot, NULL, 0), now_ms);
	snapshot_unref(snapshot);
	size_t count = 0;
	words[0] = '\0';
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (strcmp(p->code, "server-flapping") != 0)
			continue;
		count++;
		if (p->cause == PROBLEM_NO_CAUSE)
			snprintf(words + strlen(words), 32, "%s ", p->subject);
	}
	problems_free(problems);
	snprintf(words + strlen(words), 16, "%zu", count);
	return words;
}

static void a_machine_that_flaps_in_several_backends_is_one_problem(void **state)
{
	struct history *h = history_new();
	assert_string_equal(flapping(h, (int64_t[]){ 0, 0, 0 }, NOW), "0");
	assert_string_equal(flapping(h, (int64_t[]){ 2, 3, 1 }, NOW + 5000), "shop/web1 1");
	/* The first reported server represents the later ones, as long as they flap. */
	assert_string_equal(flapping(h, (int64_t[]){ 4, 4, 5 }, NOW + 10000), "shop/web1 3");
	assert_string_equal(flapping(h, (int64_t[]){ 4, 4, 5 }, NOW + 606000), "shop/web1 3");
	assert_string_equal(flapping(h, (int64_t[]){ 4, 4, 5 }, NOW + 611000), "0");
	history_free(h);
}

/* The check of a server that is up again says that all is well, which is no reason. */
static void a_server_that_flaps_is_said_to_be_up_where_it_is(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	problems_free(pass(h, haproxy_at(&m, NOW), NOW));
	m.downs = 3;
	struct problems *problems = pass(h, haproxy_at(&m, NOW + 5000), NOW + 5000);
	assert_string_equal(find(problems, "server-flapping", "api/web1")->text,
			    "server api/web1 went down 3 times in the last 10m; now up");
	assert_int_equal(find(problems, "server-flapping", "api/web1")->severity, SEVERITY_WARNING);
	problems_free(problems);
	problems = pass(h, haproxy_at(&m, NOW + 124000), NOW + 124000);
	assert_int_equal(find(problems, "server-flapping", "api/web1")->severity, SEVERITY_WARNING);
	problems_free(problems);
	problems = pass(h, haproxy_at(&m, NOW + 125000), NOW + 125000);
	assert_int_equal(find(problems, "server-flapping", "api/web1")->severity, SEVERITY_INFO);
	problems_free(problems);
	m.downs = 4;
	problems = pass(h, haproxy_at(&m, NOW + 130000), NOW + 130000);
	assert_int_equal(find(problems, "server-flapping", "api/web1")->severity, SEVERITY_WARNING);
	problems_free(problems);
	history_free(h);
}

static void a_queue_grows_where_each_reading_has_more(void **state)
{
	struct history *h = history_new();
	struct moment m = calm;
	for (int i = 0; i < 5; i++) {
		m.queue = i * 2;
		assert_int_equal(has(h, &m, NOW + i * 5000, "queue-growing", "api"), i == 4);
	}
	m.queue = 3;
	assert_false(has(h, &m, NOW + 25000, "queue-growing", "api"));
	history_free(h);
}

/* Two nodes, one of which joins. */
static struct cluster *joining(void)
{
	struct builder *b = builder_members("ctl1", NULL);
	struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
	node->online = TRI_FALSE;
	node->pending = TRI_TRUE;
	struct pcmk_resource *vip =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	builder_run(b, vip, PCMK_ROLE_STARTING, "ctl1");
	return builder_join(b, NULL, 0);
}

static void what_is_under_way_for_long_is_told(void **state)
{
	struct history *h = history_new();
	struct problems *problems = pass(h, joining(), NOW);
	assert_null(find(problems, "node-pending-long", "ctl2"));
	assert_null(find(problems, "operation-pending-long", "vip"));
	assert_int_equal(problems->held_count, 2);
	problems_free(problems);
	problems = pass(h, joining(), NOW + 200000);
	assert_string_equal(find(problems, "node-pending-long", "ctl2")->text,
			    "ctl2 has been joining the cluster for 3m 20s");
	assert_int_equal(find(problems, "node-pending-long", "ctl2")->since_ms, NOW);
	assert_non_null(find(problems, "operation-pending-long", "vip"));
	assert_int_equal(problems->held_count, 0);
	problems_free(problems);
	history_free(h);
}

/* corosync has lost a node that Pacemaker still calls online. */
static struct cluster *differing(bool differ)
{
	struct builder *b = builder_members("ctl1", "ctl2", NULL);
	builder_corosync_node(b, 1, "ctl1", "10.0.0.1");
	builder_corosync_node(b, 2, "ctl2", "10.0.0.2")->member = tri_of(!differ);
	return builder_join(b, NULL, 0);
}

static void a_difference_is_told_once_it_has_lasted(void **state)
{
	static const struct {
		int64_t at_ms;
		bool differ;
		bool told;
	} steps[] = {
		{ 0, true, false },      { 5000, true, false },  { 10000, true, true },
		{ 11000, false, false }, { 12000, true, false },
	};
	struct history *h = history_new();
	for (size_t i = 0; i < ARRAY_SIZE(steps); i++) {
		struct problems *problems =
			pass(h, differing(steps[i].differ), NOW + steps[i].at_ms);
		assert_int_equal(find(problems, "membership-differs", "ctl2") != NULL,
				 steps[i].told);
		problems_free(problems);
	}
	history_free(h);

	/* A single reading has nothing to wait for. */
	struct cluster *cluster = differing(true);
	struct problems *problems = problems_judge(cluster, NULL, NOW, NULL);
	assert_non_null(find(problems, "membership-differs", "ctl2"));
	assert_true(problems->skipped_count >= 6);
	assert_string_equal(problems->skipped[0], "node-pending-long");
	problems_free(problems);
	cluster_free(cluster);
}

static struct cluster *with_standby(bool standby)
{
	struct builder *b = builder_members("ctl1", NULL);
	builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER)->standby = tri_of(standby);
	return builder_join(b, NULL, 0);
}

static void acknowledged_problems_say_by_whom_and_until_when(void **state)
{
	struct history *h = history_new();
	history_acknowledge(h, "node-standby", "ctl2", NOW + 60000, "ann", NOW);
	struct problems *problems = pass(h, with_standby(true), NOW);
	assert_string_equal(find(problems, "node-standby", "ctl2")->acked_by, "ann");
	assert_int_equal(find(problems, "node-standby", "ctl2")->acked_until_ms, NOW + 60000);
	problems_free(problems);
	problems = pass(h, with_standby(true), NOW + 60000);
	assert_null(find(problems, "node-standby", "ctl2")->acked_by);
	problems_free(problems);

	assert_null(history_ack(h, "node-standby", "ctl1", NOW));
	history_acknowledge(h, "node-standby", NULL, NOW + 90000, "bob", NOW);
	assert_string_equal(history_ack(h, "node-standby", "ctl1", NOW)->by, "bob");
	assert_string_equal(history_ack(h, "node-standby", "ctl2", NOW)->by, "bob"); /* longer */
	history_acknowledge(h, "node-standby", NULL, NOW, "bob", NOW); /* taken back */
	assert_null(history_ack(h, "node-standby", "ctl1", NOW));
	assert_int_equal(h->acks.count, 1);
	history_free(h);
}

/* The output of file_history_save() for two clusters; the caller frees. */
static char *saved(const struct history *a, const struct history *b, size_t *len)
{
	char *data = NULL;
	FILE *out = open_memstream(&data, len);
	assert_true(file_history_save(a, "one\t%\n", out));
	assert_true(file_history_save(b, "two", out));
	fclose(out);
	return data;
}

static struct history *lived(void)
{
	struct history *h = history_new();
	struct moment m = calm;
	problems_free(pass(h, haproxy_at(&m, NOW), NOW));
	m = (struct moment){ 101, 5, 3, 2, "DOWN", 600 };
	problems_free(pass(h, haproxy_at(&m, NOW + 5000), NOW + 5000));
	m.downs = 4;
	problems_free(pass(h, haproxy_at(&m, NOW + 9000), NOW + 9000));
	history_acknowledge(h, "server-down", "api/we\tb%1\x1b", NOW + 60000, "a\nb", NOW);
	history_acknowledge(h, "server-maint", NULL, NOW + 60000, "bob", NOW);
	return h;
}

static void a_file_gives_back_what_was_saved(void **state)
{
	struct history *h = lived();
	struct history *other = history_new();
	size_t len;
	char *data = saved(h, other, &len);
	struct history *back = NULL;
	struct error err;
	assert_true(file_history_load(data, len, "one\t%\n", &back, &err));
	assert_int_equal(back->judged_ms, NOW + 9000);
	assert_int_equal(back->rows.count, h->rows.count);
	assert_int_equal(history_since_ms(back, "server-down", "api/web1"),
			 history_since_ms(h, "server-down", "api/web1"));
	assert_string_equal(history_ack(back, "server-down", "api/we\tb%1\x1b", NOW)->by, "a\nb");
	assert_string_equal(history_ack(back, "server-maint", "x", NOW)->by, "bob");
	assert_int_equal(history_instance(back, "lb1")->reloaded_ms, NOW + 5000);

	/* Saved again it is the same. */
	size_t again_len;
	char *again = saved(back, other, &again_len);
	assert_int_equal(again_len, len);
	assert_memory_equal(again, data, len);
	free(again);

	/* It goes on where it was: the third fall makes it a flapping server. */
	struct moment m = { 101, 6, 0, 5, "DOWN", 600 };
	assert_true(has(back, &m, NOW + 12000, "server-flapping", "api/web1"));
	history_free(back);

	assert_true(file_history_load(data, len, "two", &back, &err));
	assert_int_equal(back->rows.count, 0);
	history_free(back);
	assert_true(file_history_load(data, len, "three", &back, &err));
	assert_int_equal(back->judged_ms, -1);
	history_free(back);
	assert_true(file_history_load("", 0, "three", &back, &err));
	history_free(back);
	free(data);
	history_free(other);
	history_free(h);
}

/* One from before it was noted which of several processes had answered. */
static void an_older_file_is_read(void **state)
{
	static const char text[] = "holter-history\t1\tx\ninstance\tlb1\t311\t37\t-1\t5\nend\t1\n";
	struct history *back = NULL;
	struct error err;
	assert_true(file_history_load(text, strlen(text), "x", &back, &err));
	assert_int_equal(history_instance(back, "lb1")->reloaded_ms, 5);
	assert_int_equal(history_instance(back, "lb1")->process, -1);
	history_free(back);
}

static void the_samples_of_an_earlier_release_continue_its_alarm(void **state)
{
	for (int before = 0; before <= 15; before += 15) {
		char text[300];
		snprintf(text, sizeof(text),
			 "holter-history\t1\tx\n"
			 "row\tlb\tapp\tBACKEND\tbackend\tup\t400000\t4055\t-1\t-1\t0\t-1\t0\t-1\n"
			 "answers\tlb\tapp\tBACKEND\tbackend\t30000\t305\t%d\t330000\t3311\t147\n"
			 "end\t2\n",
			 before);
		struct history *back = NULL;
		struct error err;
		assert_true(file_history_load(text, strlen(text), "x", &back, &err));
		assert_int_equal(
			request_meters_get(back, HAP_BACKEND, "app")->series.failures.verdict.level,
			before == 0 ? SEVERITY_WARNING : SEVERITY_OK);
		history_free(back);
	}
}

static void runs_are_read_with_their_series(void **state)
{
	struct history *h = history_new();
	struct request_meter *course = request_meters_get(h, HAP_FRONTEND, "www");
	course->seen_ms = 5000;
	struct detector_record record = { .usual = { 9, 9, 9000 },
					  .recent.failed = 9,
					  .runs[RUN_FLOOD] = { 7, 8, 6000 } };
	request_series_restore(&course->series, REQUEST_REFUSALS, &record);
	size_t len;
	char *data = saved(h, h, &len);
	struct history *back = NULL;
	struct error err;
	assert_true(file_history_load(data, len, "one\t%\n", &back, &err));
	course = request_meters_get(back, HAP_FRONTEND, "www");
	record = request_series_save(&course->series, REQUEST_REFUSALS);
	assert_int_equal(record.usual.failed, 9);
	assert_int_equal(record.recent.failed, 9);
	assert_int_equal(record.runs[RUN_FLOOD].failed, 7);
	history_free(back);
	history_free(h);
	free(data);
}

static void an_outage_and_the_port_checks_in_a_file_of_1_1_0_go_on(void **state)
{
	static const char text[] =
		"holter-history\t1\tx\n"
		"series\twww\tfrontend\tqueue-timeout\tqueue-timeout\t5000\t0\t-1\t0\n"
		"track\t4\tok\t0\t0\t0\t600\t60000\t0\t900\t90000\t0\t0\t0\t1\t100\t10000\n"
		"track\t5\tcritical\t1\t0\t0\t600\t60000\t0\t900\t90000\t0\t0\t0\t20\t21\t2000\t40"
		"\t40\t4000\n"
		"knocks\twww\t5000\t0\t0\t0\t0\t0\t30\t30\n"
		"end\t4\n";
	struct history *back = NULL;
	struct error err;
	assert_true(file_history_load(text, strlen(text), "x", &back, &err));
	const struct request_series *series =
		&request_meters_get(back, HAP_FRONTEND, "www")->series;
	assert_int_equal(request_series_verdict(series, 4)->level, SEVERITY_OK);
	assert_int_equal(request_series_verdict(series, 4)->usual.all, 1000);
	assert_int_equal(request_series_verdict(series, 5)->level, SEVERITY_CRITICAL);
	assert_int_equal(request_series_verdict(series, 5)->current.failed, 60);
	assert_int_equal(request_series_save(series, 5).recent.failed, 30);
	history_free(back);
}

static void a_damaged_line_is_reported_and_the_rest_is_used(void **state)
{
	struct history *h = lived();
	size_t len;
	char *data = saved(h, h, &len);
	struct history *back = NULL;
	struct error err;
	const char *second = strstr(data, "\ttwo\n");
	size_t begun = (size_t)(second - data) + strlen("\ttwo");
	size_t first = (size_t)(strchr(data, '\n') - data);
	for (size_t cut = first; cut < len - 1; cut++) {
		/* Damage of another cluster is none of this one's. */
		bool good = file_history_load(data, cut, "two", &back, &err);
		if (good != (cut < begun))
			fail_msg("%zu of %zu bytes", cut, len);
		if (!good)
			assert_non_null(strstr(err.text, "line "));
		history_free(back);
	}
	/* One bad line costs itself. */
	char *since = strstr(second, "\nsince\t");
	since[1] = '#';
	assert_false(file_history_load(data, len, "two", &back, &err));
	assert_int_equal(back->since.count, h->since.count - 1);
	assert_int_equal(back->rows.count, h->rows.count);
	assert_int_equal(back->acks.count, h->acks.count);
	history_free(back);
	since[1] = 's';

	/* Any byte may be another: it is read or refused, and nothing else happens. */
	for (size_t i = 0; i < len; i++) {
		static const char bad[] = { '\0', '\n', '\t', '%', '9', '\xff' };
		char old = data[i];
		for (size_t k = 0; k < sizeof(bad); k++) {
			data[i] = bad[k];
			file_history_load(data, len, "two", &back, &err);
			history_free(back);
		}
		data[i] = old;
	}
	static const char *const texts[] = {
		"seen\t1\t2\n",
		"holter-history\t1\tx\nend\t1\n",
		"holter-history\t1\tx\nsince\tnocolon\t1\t1\nend\t1\n",
		"holter-history\t1\tx\ndowns\t1\nend\t1\n",
		"holter-history\t1\tx\nrow\ta\tb\tc\t9\t0\t0\t0\t0\t0\t0\t0\t0\t0\nend\t1\n",
		"holter-history\t1\tx\nholter-history\t1\tx\nend\t0\n",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		assert_false(file_history_load(texts[i], strlen(texts[i]), "x", &back, &err));
		history_free(back);
	}
	free(data);
	history_free(h);
}

/* Lines that this version does not understand are written again, for the version that does. */
static void lines_of_a_later_version_are_kept(void **state)
{
	static const char text[] = "holter-history\t2\tx\tmore\nseen\t7\t8\nmood\tgood\t%41\nack-"
				   "all\tserver-down\t\t99\tann\nend\t3\n";
	struct history *back = NULL;
	struct error err = { "" };
	if (!file_history_load(text, strlen(text), "x", &back, &err))
		fail_msg("%s", err.text);
	assert_int_equal(back->judged_ms, 8);
	assert_int_equal(back->acks.count, 1);
	size_t len;
	char *data = saved(back, back, &len);
	assert_non_null(strstr(data, "\nmood\tgood\t%41\n"));
	history_free(back);
	assert_true(file_history_load(data, len, "two", &back, &err));
	assert_int_equal(back->kept.count, 1);
	history_free(back);
	free(data);
}

/* The numbers of 0.1.0 keep their meaning. */
static void states_are_words_and_were_numbers(void **state)
{
	static const char text[] = "holter-history\t1\tx\nnode\tn1\t3\t5\n"
				   "row\tlb\tweb\tone\t2\t4\t1\t2\t3\t4\t5\t6\t7\t8\nend\t2\n";
	struct history *back = NULL;
	struct error err = { "" };
	if (!file_history_load(text, strlen(text), "x", &back, &err))
		fail_msg("%s", err.text);
	const struct history_row *row = back->rows.items[0];
	assert_int_equal(row->type, HAP_SERVER);
	assert_int_equal(row->state, HAP_STATE_DRAIN);
	assert_int_equal(nodes_left(&back->nodes, "n1"), HISTORY_LOST);
	size_t len;
	char *data = saved(back, back, &len);
	assert_non_null(strstr(data, "node\tn1\tlost\t5\n"));
	assert_non_null(strstr(data, "row\tlb\tweb\tone\tserver\tdrain\t1\t2\t3\t4\t5\t6\t7\t8\n"));
	free(data);
	history_free(back);
}

static void parts_of_other_clusters_stay_as_they_are(void **state)
{
	static const char text[] =
		"rest\nholter-history\t1\tone\nend\t0\nholter-history\t1\tt%77o\nseen\t1\t2\n"
		"end\t1\nholter-history\t9\tthree\nodd line\n";
	const char *const ours[] = { "two", "four" };
	char *data = NULL;
	size_t len;
	FILE *out = open_memstream(&data, &len);
	assert_true(file_history_copy_others(text, strlen(text), ours, 2, out));
	fclose(out);
	assert_string_equal(data,
			    "holter-history\t1\tone\nend\t0\nholter-history\t9\tthree\nodd line\n");
	assert_true(file_history_has(text, strlen(text), "two"));
	assert_false(file_history_has(text, strlen(text), "four"));
	free(data);
}

static void a_problem_is_found_by_a_subject_of_any_length(void **state)
{
	struct history *history = history_new();
	char subject[300] = "";
	for (size_t i = 0; i + 1 < sizeof(subject); i++) {
		subject[i] = 'x';
		history_add_since(history, "server-down", subject, (int64_t)i, true);
		assert_int_equal(history_seen_ms(history, "server-down", subject), i);
	}
	history_free(history);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rates_are_growth_by_time_and_never_negative),
		cmocka_unit_test(a_copy_of_the_rows_stands_still),
		cmocka_unit_test(a_reading_is_taken_in_once),
		cmocka_unit_test(a_reload_is_told_for_a_while),
		cmocka_unit_test(a_reboot_is_no_reload),
		cmocka_unit_test(a_drain_that_a_reload_undid_is_told_until_it_is_back),
		cmocka_unit_test(the_state_that_was_lost_is_advised_also_by_the_next_run),
		cmocka_unit_test(a_move_has_time_to_remove_its_ban),
		cmocka_unit_test(only_its_own_move_excuses_a_ban),
		cmocka_unit_test(a_reload_has_time_to_restore_a_drain),
		cmocka_unit_test(a_server_that_goes_down_again_and_again_flaps),
		cmocka_unit_test(a_machine_that_flaps_in_several_backends_is_one_problem),
		cmocka_unit_test(a_server_that_flaps_is_said_to_be_up_where_it_is),
		cmocka_unit_test(a_queue_grows_where_each_reading_has_more),
		cmocka_unit_test(what_is_under_way_for_long_is_told),
		cmocka_unit_test(a_difference_is_told_once_it_has_lasted),
		cmocka_unit_test(acknowledged_problems_say_by_whom_and_until_when),
		cmocka_unit_test(a_file_gives_back_what_was_saved),
		cmocka_unit_test(an_older_file_is_read),
		cmocka_unit_test(the_samples_of_an_earlier_release_continue_its_alarm),
		cmocka_unit_test(runs_are_read_with_their_series),
		cmocka_unit_test(an_outage_and_the_port_checks_in_a_file_of_1_1_0_go_on),
		cmocka_unit_test(a_damaged_line_is_reported_and_the_rest_is_used),
		cmocka_unit_test(lines_of_a_later_version_are_kept),
		cmocka_unit_test(states_are_words_and_were_numbers),
		cmocka_unit_test(parts_of_other_clusters_stay_as_they_are),
		cmocka_unit_test(a_problem_is_found_by_a_subject_of_any_length),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
