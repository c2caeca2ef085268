/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Jobs as data: their conditions, with one thing wrong at a time; the order of nodes; the state in the CIB and in its copy
 * on the host; the lines of the configuration; the answers of a node. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/jobs/conditions.h"
#include "actions/jobs/job.h"
#include "actions/jobs/order_next.h"
#include "actions/jobs/remote_program.h"
#include "actions/jobs/state.h"
#include "actions/jobs/user_jobs.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "model/world.h"
#include "support/plane.h"
#include "support/test.h"
#include "ui/page.h"
#include "ui/surface.h"
#include "views/list.h"
#include "views/view.h"

/* Judges conditions once for a cluster. `value` is "NAME=VALUE", or NULL. */
static struct job_verdict judge(struct plane *p, const char *conditions, const char *value,
				const char *boot)
{
	struct cluster *cluster = builder_join(p->b, NULL, 0);
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	struct arena *arena = arena_new();
	struct job_values values = { .arena = arena };
	const struct job_view view = { .cluster = cluster,
				       .path = problems->path,
				       .values = &values,
				       .since_ms = BUILDER_NOW_MS - 60000,
				       .boot = boot };
	if (value != NULL) {
		char *name = arena_strdup(arena, value);
		char *text = strchr(name, '=');
		*text++ = '\0';
		job_value_set(&values, name, text);
	}
	const struct job_verdict verdict = job_conditions_judge(&view, conditions);
	job_values_done(&values);
	arena_free(arena);
	problems_free(problems);
	cluster_free(cluster);
	return verdict;
}

static void expect(struct plane *p, const char *conditions, int8_t holds, const char *why)
{
	const struct job_verdict verdict = judge(p, conditions, NULL, NULL);
	if (verdict.holds != holds || strstr(verdict.why, why) == NULL)
		fail_msg("%s: %d, \"%s\"", conditions, verdict.holds, verdict.why);
}

static void a_node_may_leave_a_healthy_cluster(void **state)
{
	struct plane p = plane_new();
	expect(&p, JOB_MAY_LEAVE("node2"), TRI_TRUE, "");
}

static void spoil_responses(struct plane *p)
{
	for (size_t i = 0; i < 3; i += 2)
		p->servers[i]->numbers[HAP_STOT] = p->servers[i]->numbers[HAP_HRSP_5XX] = 50;
}

static void spoil_other(struct plane *p)
{
	p->nodes[2]->standby = TRI_TRUE;
}

static void spoil_joining(struct plane *p)
{
	p->nodes[2]->pending = TRI_TRUE;
}

static void spoil_quorum(struct plane *p)
{
	plane_lose(p, 2);
}

static void spoil_operation(struct plane *p)
{
	builder_failure(p->b, "vip", "monitor", "node1", 7, 1);
}

static void spoil_rest(struct plane *p)
{
	p->vip->role = PCMK_ROLE_STARTING;
}

static void spoil_maintenance(struct plane *p)
{
	builder_pacemaker(p->b)->maintenance_mode = TRI_TRUE;
}

static void spoil_weights(struct plane *p)
{
	p->servers[0]->numbers[HAP_WEIGHT] = 0;
	p->servers[2]->numbers[HAP_WEIGHT] = 0;
}

static void spoil_servers(struct plane *p)
{
	plane_server(p->servers[0], HAP_STATE_DOWN, "DOWN");
	plane_server(p->servers[2], HAP_STATE_MAINT, "MAINT");
}

static void each_reason_against_leaving_is_named(void **state)
{
	static const struct {
		void (*spoil)(struct plane *p);
		const char *condition;
		const char *why;
	} cases[] = {
		{ spoil_other, "others-well node2", "node3 is in standby" },
		{ spoil_joining, "others-well node2", "node3 is still joining" },
		{ spoil_quorum, "quorum-without node2",
		  "the cluster would lose quorum without node2" },
		{ spoil_operation, "no-failures", "holter do cleanup vip" },
		{ spoil_rest, "idle", "is still in progress" },
		{ spoil_maintenance, "idle", "maintenance mode" },
		{ spoil_responses, "servers-elsewhere node2", "has no active server except on" },
		{ spoil_weights, "servers-elsewhere node2", "has no active server except on" },
		{ spoil_servers, "servers-elsewhere node2", "has no active server except on" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		expect(&p, cases[i].condition, TRI_TRUE, "");
		p = plane_new();
		cases[i].spoil(&p);
		expect(&p, cases[i].condition, TRI_FALSE, cases[i].why);
		p = plane_new();
		cases[i].spoil(&p);
		if (judge(&p, JOB_MAY_LEAVE("node2"), NULL, NULL).holds == TRI_TRUE)
			fail_msg("node2 may leave, though not %s", cases[i].condition);
	}
}

/* The monitor of vip with an interval of a minute is pending, and these operations are configured. */
static void expect_idle_with(const char *operations, int8_t holds)
{
	char cib[512];
	struct plane p = plane_new();
	p.vip->pending = "Monitoring";
	struct pcmk_history *history = builder_history(p.b, "vip", "node1", -1, PCMK_INFINITY);
	builder_operation(p.b, history, "monitor", -1, 193)->interval_ms = 60000;
	snprintf(cib, sizeof(cib),
		 "<resources><primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		 "<operations>%s</operations></primitive></resources>",
		 operations);
	builder_cib(p.b, cib);
	expect(&p, "idle", holds, "");
}

static void a_monitor_that_was_removed_while_it_ran_is_not_waited_for(void **state)
{
	expect_idle_with("<op id='m' name='monitor' interval='60s'/>", TRI_FALSE);
	expect_idle_with("", TRI_TRUE);
	expect_idle_with("<op id='m' name='monitor' interval='60s' enabled='false'/>", TRI_TRUE);
	expect_idle_with("<op id='m' name='monitor' interval='10s'/>", TRI_TRUE);
}

static void a_service_that_no_other_node_can_take_is_not_waited_for(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	expect(&p, "served node2", TRI_FALSE, "vip is not running yet");
	p = plane_new();
	p.vip->role = PCMK_ROLE_STARTING;
	expect(&p, "served node2", TRI_FALSE, "vip is not running yet");
	p = plane_new();
	plane_stop(p.vip);
	p.nodes[0]->standby = TRI_TRUE;
	p.nodes[2]->standby = TRI_TRUE;
	expect(&p, "served node2", TRI_TRUE, "");
}

static void the_next_server_waits_until_the_others_are_up(void **state)
{
	struct plane p = plane_new();
	plane_server(p.servers[2], HAP_STATE_DOWN, "DOWN");
	expect(&p, "others-serve galera/node1", TRI_FALSE, "galera/node3 is down (HAProxy ctl1)");
	p = plane_new();
	plane_server(p.servers[0], HAP_STATE_DOWN, "DOWN");
	plane_server(p.servers[2], HAP_STATE_MAINT, "MAINT");
	expect(&p, "others-serve galera/node1", TRI_TRUE, "");
}

/* node1 is the primary of "kv", and node3 a replica. `check`: how the check of node2 fails. */
static void expect_with_replicas(const char *check, const char *condition, int8_t holds,
				 const char *why)
{
	struct plane p = plane_new();
	builder_row(p.b, HAP_SERVER, "kv", "node1", "UP");
	builder_row(p.b, HAP_SERVER, "kv", "node2", "DOWN")->texts[HAP_CHECK_STATUS] = check;
	struct hap_row *replica = builder_row(p.b, HAP_SERVER, "kv", "node3", "DOWN");
	replica->texts[HAP_CHECK_STATUS] = "L7RSP";
	replica->texts[HAP_LAST_CHK] = "TCPCHK did not match content 'role:master' at step 2";
	builder_row(p.b, HAP_BACKEND, "kv", "BACKEND", "UP");
	expect(&p, condition, holds, why);
}

static void a_standby_is_not_waited_for_and_does_not_replace_its_primary(void **state)
{
	expect_with_replicas("L7RSP", "servers-up node2", TRI_TRUE, "");
	expect_with_replicas("L4CON", "servers-up node2", TRI_FALSE,
			     "server kv/node2 is not up (HAProxy ctl1)");
	expect_with_replicas("L7RSP", "others-serve kv/node2", TRI_TRUE, "");
	expect_with_replicas("L7RSP", "others-serve kv/node1", TRI_FALSE,
			     "kv/node2 is down (HAProxy ctl1)");
}

static void a_reboot_is_proved_by_a_new_boot_id(void **state)
{
	static const struct {
		const char *value;
		const char *boot;
		int8_t holds;
	} cases[] = {
		{ "boot=a", "b", TRI_TRUE },   { "boot=a", "a", TRI_FALSE },
		{ "boot=a", NULL, TRI_FALSE }, { "gone=yes", NULL, TRI_TRUE },
		{ NULL, NULL, TRI_FALSE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		assert_int_equal(judge(&p, "rebooted node2", cases[i].value, cases[i].boot).holds,
				 cases[i].holds);
	}
	struct plane p = plane_new();
	plane_lose(&p, 1);
	assert_int_equal(judge(&p, "rebooted node2", "boot=a", "b").holds, TRI_FALSE);
	/* A fenced node did not shut down cleanly, and waiting does not change that. */
	p = plane_new();
	builder_fencing(p.b, "node2", "success")->completed.ms = BUILDER_NOW_MS - 1000;
	const struct job_verdict fenced = judge(&p, "rebooted node2", "boot=a", "b");
	assert_true(fenced.holds == TRI_FALSE && fenced.hopeless);
	p = plane_new();
	builder_fencing(p.b, "node2", "success")->completed.ms = BUILDER_NOW_MS - 100000;
	assert_int_equal(judge(&p, "rebooted node2", "boot=a", "b").holds, TRI_TRUE);
	/* A node is unfenced each time it joins. */
	p = plane_new();
	struct pcmk_fencing *unfenced = builder_fencing(p.b, "node2", "success");
	unfenced->action = "on";
	unfenced->completed.ms = BUILDER_NOW_MS - 1000;
	assert_int_equal(judge(&p, "rebooted node2", "boot=a", "b").holds, TRI_TRUE);
}

static void nodes_that_lead_come_later_and_the_dc_last(void **state)
{
	struct error err;
	struct plane p = plane_new();
	for (int i = 0; i < 3; i++)
		p.nodes[i]->dc = tri_of(i == 1);
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	struct arena *arena = arena_new();
	/* galera is promoted on node1. */
	assert_string_equal(job_order_nodes(cluster, NULL, 0, arena, &err), "node3 node1 node2");
	const char *const words[] = { "node2", "NODE1", "node2" };
	assert_string_equal(job_order_nodes(cluster, words, 3, arena, &err), "node1 node2");
	const char *const wrong[] = { "node9" };
	assert_null(job_order_nodes(cluster, wrong, 1, arena, &err));
	arena_free(arena);
	cluster_free(cluster);
}

/* A random text, with characters that XML has to escape. */
static const char *any_text(struct arena *arena)
{
	static const char *const pieces[] = { "a", "<", "&amp;", "\"", "'", ">", "%",   "\t", " ",
					      "é", "{", "}",     "\\", ";", "=", "]]>", "\n" };
	const char *text = "x";
	for (int i = rand() % 20; i > 0; i--)
		text = arena_printf(arena, "%s%s", text,
				    pieces[(size_t)rand() % ARRAY_SIZE(pieces)]);
	return text;
}

/* The state of a job of an earlier release, whose drill had one stage less. */
static void a_job_of_an_earlier_release_can_continue(void **state)
{
	static const int stages[][2] = { { 3, 3 }, { 4, 5 }, { 12, 13 } };
	for (size_t i = 0; i < ARRAY_SIZE(stages); i++) {
		struct error err;
		struct arena *arena = arena_new();
		struct job_state read = { .arena = arena };
		const struct cib_pair items[] = {
			{ .name = "holter-job-name", .value = "drill" },
			{ .name = "holter-job-owner", .value = "1.2.3" },
			{ .name = "holter-job-digest", .value = "b70d7125015b19bd" },
			{ .name = "holter-job-stage",
			  .value = arena_printf(arena, "%d", stages[i][0]) },
		};
		const struct cib_pairs pairs = { .items = items, .count = ARRAY_SIZE(items) };
		assert_true(job_state_read(&read, &pairs, &err));
		assert_int_equal(read.stage, stages[i][1]);
		assert_non_null(job_of_state(&read, NULL, 0, &err));
		/* The same for the copy on this host. */
		char copy[256];
		struct job_state taken = { .arena = arena };
		snprintf(copy, sizeof(copy),
			 "name\tdrill\nowner\t1.2.3\ndigest\tb70d7125015b19bd\nstage\t%d\n",
			 stages[i][0]);
		assert_true(job_state_read_text(&taken, copy, strlen(copy), &err));
		assert_int_equal(taken.stage, stages[i][1]);
		assert_non_null(job_of_state(&taken, NULL, 0, &err));
		arena_free(arena);
	}
}

static void assert_same_state(const struct job_state *a, const struct job_state *b)
{
	const struct job_value *values = a->values.items.items;
	assert_string_equal(a->name, b->name);
	assert_string_equal(a->owner, b->owner);
	assert_int_equal(a->stage, b->stage);
	assert_int_equal(a->round_ms, b->round_ms);
	assert_int_equal(a->stopped == NULL, b->stopped == NULL);
	assert_int_equal(a->values.items.count, b->values.items.count);
	for (size_t i = 0; i < a->values.items.count; i++)
		assert_string_equal(values[i].value, job_value(&b->values, values[i].name));
}

/* The state is the same after it was written to the CIB and to its copy on the host, with any values. */
static void the_state_of_a_job_is_read_unchanged(void **state)
{
	srand(1);
	for (int i = 0; i < 50; i++) {
		struct error err;
		struct bytes xml = { 0 };
		struct bytes copy = { 0 };
		struct job_state written;
		struct job_state read;
		struct job_state taken;
		struct plane p = plane_new();
		job_state_init(&written);
		job_state_init(&read);
		job_state_init(&taken);
		written.name = "patch";
		written.owner = "1.2.3";
		written.digest = "0";
		written.stopped = i % 2 == 0 ? NULL : any_text(written.arena);
		written.round_ms = rand();
		written.stage = (size_t)rand() % 10;
		job_value_set(&written.values, "run", any_text(written.arena));
		job_value_set(&written.values, "why", any_text(written.arena));
		bytes_append_string(&xml, "<crm_config><cluster_property_set id='o'><nvpair id='w' "
					  "name='cluster-name' value='x'/></cluster_property_set>");
		job_state_write(&written, &xml);
		bytes_append_string(&xml, "</crm_config>");
		builder_cib(p.b, xml.data);
		struct cluster *cluster = builder_join(p.b, NULL, 0);
		assert_true(job_state_read(&read, &cluster->cib->job, &err));
		assert_same_state(&written, &read);
		/* The job's state is not read as an option of the cluster. */
		assert_int_equal(cluster->cib->properties.count, 1);
		job_state_write_text(&written, &copy);
		assert_true(job_state_read_text(&taken, copy.data, copy.len, &err));
		assert_same_state(&written, &taken);
		cluster_free(cluster);
		bytes_done(&xml);
		bytes_done(&copy);
		job_state_done(&written);
		job_state_done(&read);
		job_state_done(&taken);
	}
}

static void assert_page(struct cluster *cluster, const char *const *texts, size_t count)
{
	struct surface surface;
	const struct world_cluster wc = { .cluster = cluster };
	const struct world world = { .clusters = &wc, .count = 1 };
	void *view = calloc(1, jobs_view.state_size);
	surface_init(&surface, 100, 60, false);
	jobs_view.draw(&world, view, &surface, surface_rect(&surface));
	const struct page *page = jobs_view.page(view);
	for (size_t i = 0; i < count; i++) {
		if (memmem(page->text.data, page->text.len, texts[i], strlen(texts[i])) == NULL)
			fail_msg("the page has no '%s'", texts[i]);
	}
	jobs_view.done(view);
	surface_done(&surface);
	free(view);
}

/* The page without a job, and with one that has stopped at its second node. */
static void the_page_of_jobs_shows_the_next_step(void **state)
{
	static const char *const before[] = { "No job is running", "holter job patch [NODE]" };
	static const char *const stopped[] = { "Job patch has stopped: node2 is late",
					       "done: node1", "evacuate node2",
					       "holter job resume" };
	struct error err;
	struct bytes xml = { 0 };
	struct job_state job;
	char digest[32];
	struct plane p = plane_new();
	job_state_init(&job);
	snprintf(digest, sizeof(digest), "%016llx",
		 (unsigned long long)job_digest(job_find("patch", NULL, 0, &err)));
	job.name = "patch";
	job.owner = "1.2.3";
	job.digest = digest;
	job.stopped = "node2 is late";
	job.stage = 2;
	job_value_set(&job.values, JOB_NODE, "node2");
	job_value_set(&job.values, JOB_DONE, "node1");
	bytes_append_string(&xml, "<crm_config>");
	job_state_write(&job, &xml);
	bytes_append_string(&xml, "</crm_config>");
	builder_cib(p.b, xml.data);
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	assert_page(cluster, stopped, ARRAY_SIZE(stopped));
	cluster_free(cluster);
	p = plane_new();
	builder_cib(p.b, "<crm_config/>");
	cluster = builder_join(p.b, NULL, 0);
	assert_page(cluster, before, ARRAY_SIZE(before));
	cluster_free(cluster);
	bytes_done(&xml);
	job_state_done(&job);
}

static void a_damaged_state_is_refused(void **state)
{
	static const char *const texts[] = {
		"format\t2\nname\tpatch\nowner\t1\ndigest\t0\n",
		"name\tpatch\n",
		"name\tpatch\nowner\t1\ndigest\t0\nstage\t-1\n",
		"name\tpatch\nowner\t1\ndigest\t0\nstage\t99999\n",
		"name\tpatch\nowner\t1\ndigest\t0\nsince\tyesterday\n",
		"name\n",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct error err = { "" };
		struct job_state read;
		job_state_init(&read);
		if (job_state_read_text(&read, texts[i], strlen(texts[i]), &err) ||
		    err.text[0] == '\0')
			fail_msg("taken: %s", texts[i]);
		job_state_done(&read);
	}
}

static void a_secret_stays_out_of_the_cluster(void **state)
{
	struct error err;
	assert_true(job_state_may_hold("run", "apt-get -y upgrade && systemctl reboot", &err));
	assert_false(job_state_may_hold("run", "update --password=hunter2", &err));
	assert_non_null(strstr(err.text, "script on the nodes"));
}

/* Every built-in job is valid. */
static void the_jobs_are_right(void **state)
{
	for (size_t i = 0; i < job_count(); i++) {
		struct error err;
		size_t stage;
		if (!job_check(job_at(i), &stage, &err))
			fail_msg("%s: stage %zu: %s", job_at(i)->name, stage + 1, err.text);
	}
}

static void a_stage_is_left_out_by_its_values(void **state)
{
	static const struct {
		const char *given;
		bool out;
	} cases[] = { { NULL, false },       { "run", false },        { "!run", true },
		      { "run other", true }, { "run !other", false }, { "other", true } };
	struct arena *arena = arena_new();
	struct job_values values = { .arena = arena };
	job_value_set(&values, "run", "x");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct job_stage stage = { .given = cases[i].given };
		assert_int_equal(job_skips_stage(&stage, &values), cases[i].out);
	}
	job_values_done(&values);
	arena_free(arena);
}

static void lines_of_the_configuration_are_read(void **state)
{
	struct error err;
	struct job_stage s;
	struct arena *arena = arena_new();
	assert_true(job_stage_read("wait idle; rebooted {node}; limit 30min; steady 20s", arena, &s,
				   &err));
	assert_string_equal(s.words, "idle; rebooted {node}");
	assert_int_equal(s.limit_ms, 1800000);
	assert_int_equal(s.steady_ms, 20000);
	assert_true(job_stage_read("do evacuate {node}", arena, &s, &err));
	assert_string_equal(s.until, "away {node}");
	assert_true(job_stage_read("run on {node}: sh -c 'a; b: c'", arena, &s, &err));
	assert_string_equal(s.on, "{node}");
	assert_string_equal(s.words, "sh -c 'a; b: c'");
	static const char *const wrong[] = {
		"", "wait", "fly to {node}", "run reboot", "wait idle; limit soon", "do x; idle"
	};
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++) {
		if (job_stage_read(wrong[i], arena, &s, &err))
			fail_msg("read: %s", wrong[i]);
	}
	arena_free(arena);
}

/* A value stays one word of a command, with any characters. */
static void a_value_stays_one_word(void **state)
{
	struct error err;
	struct arena *arena = arena_new();
	struct job_values values = { .arena = arena };
	const struct job_stage stage = { .kind = JOB_RUN, .words = "sh -c {run} '{run}!'" };
	job_value_set(&values, "run", "a 'b' {run}; c");
	const char *const *words = job_argv(&stage, &values, arena, &err);
	assert_non_null(words);
	assert_string_equal(words[2], "a 'b' {run}; c");
	assert_string_equal(words[3], "a 'b' {run}; c!");
	assert_null(words[4]);
	assert_null(job_values_fill("{other}", &values, arena, &err));
	job_values_done(&values);
	arena_free(arena);
}

static void a_node_answers_how_its_program_is(void **state)
{
	static const struct {
		const char *text;
		const char *boot;
		enum job_program program;
		int status;
		const char *said;
	} cases[] = {
		{ "boot abc\nnone\n", "abc", JOB_PROGRAM_NONE, 0, "" },
		{ "boot abc\nruns\nhello\nyou\n", "abc", JOB_PROGRAM_RUNS, 0, "hello; you" },
		{ "boot abc\nended 3\nno space\n", "abc", JOB_PROGRAM_ENDED, 3, "no space" },
		{ "boot abc\nlost\n", "abc", JOB_PROGRAM_LOST, 0, "" },
		{ "boot abc\nended x\n", "abc", JOB_PROGRAM_LOST, 0, "" },
		{ "", "", JOB_PROGRAM_LOST, 0, "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct job_program_answer answer;
		job_program_read(cases[i].text, strlen(cases[i].text), &answer);
		assert_string_equal(answer.boot, cases[i].boot);
		assert_int_equal(answer.program, cases[i].program);
		assert_int_equal(answer.status, cases[i].status);
		assert_string_equal(answer.output, cases[i].said);
	}
}

static void a_server_is_back_only_when_it_serves(void **state)
{
	static const char *const conditions[] = { "servers-up node1", "serves galera/node1" };
	for (size_t i = 0; i < ARRAY_SIZE(conditions); i++) {
		struct plane p = plane_new();
		expect(&p, conditions[i], TRI_TRUE, "");
		p = plane_new();
		spoil_responses(&p);
		expect(&p, conditions[i], TRI_FALSE, "galera/node1 is failing its requests");
		p = plane_new();
		plane_server(p.servers[0], HAP_STATE_UP, "UP 1/3");
		expect(&p, conditions[i], TRI_FALSE, "galera/node1 is not up");
		p = plane_new();
		plane_server(p.servers[0], HAP_STATE_MAINT, "MAINT");
		expect(&p, conditions[i], i == 0 ? TRI_TRUE : TRI_FALSE, "");
	}
}

static void a_pending_start_meets_no_condition(void **state)
{
	static const char *const conditions[] = { "runs web-clone", "led web-clone",
						  "on web-clone@node1", "instances-run node1" };
	for (size_t i = 0; i < 2 * ARRAY_SIZE(conditions); i++) {
		const bool is_pending = i % 2 == 1;
		struct plane p = { .b = builder_new() };
		builder_pacemaker(p.b);
		builder_node(p.b, "node1", "1", PCMK_NODE_MEMBER);
		struct pcmk_resource *clone =
			builder_resource(p.b, NULL, PCMK_CLONE, "web-clone", NULL);
		builder_run(
			p.b,
			builder_resource(p.b, clone, PCMK_PRIMITIVE, "web", "ocf:heartbeat:Dummy"),
			is_pending ? PCMK_ROLE_STARTING : PCMK_ROLE_STARTED, "node1");
		expect(&p, conditions[i / 2], is_pending ? TRI_FALSE : TRI_TRUE,
		       is_pending ? "web is still Starting on node1" : "");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_may_leave_a_healthy_cluster),
		cmocka_unit_test(each_reason_against_leaving_is_named),
		cmocka_unit_test(a_monitor_that_was_removed_while_it_ran_is_not_waited_for),
		cmocka_unit_test(a_service_that_no_other_node_can_take_is_not_waited_for),
		cmocka_unit_test(the_next_server_waits_until_the_others_are_up),
		cmocka_unit_test(a_standby_is_not_waited_for_and_does_not_replace_its_primary),
		cmocka_unit_test(a_reboot_is_proved_by_a_new_boot_id),
		cmocka_unit_test(nodes_that_lead_come_later_and_the_dc_last),
		cmocka_unit_test(the_state_of_a_job_is_read_unchanged),
		cmocka_unit_test(a_damaged_state_is_refused),
		cmocka_unit_test(the_page_of_jobs_shows_the_next_step),
		cmocka_unit_test(a_secret_stays_out_of_the_cluster),
		cmocka_unit_test(the_jobs_are_right),
		cmocka_unit_test(a_stage_is_left_out_by_its_values),
		cmocka_unit_test(lines_of_the_configuration_are_read),
		cmocka_unit_test(a_value_stays_one_word),
		cmocka_unit_test(a_job_of_an_earlier_release_can_continue),
		cmocka_unit_test(a_node_answers_how_its_program_is),
		cmocka_unit_test(a_server_is_back_only_when_it_serves),
		cmocka_unit_test(a_pending_start_meets_no_condition),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
