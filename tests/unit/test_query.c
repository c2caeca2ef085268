/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The query scheduler, in a whole engine on the fake clock. */

#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <time.h>

#include "base/arena.h"
#include "base/clock.h"
#include "diagnosis/changes/history.h"
#include "model/loss.h"
#include "model/network/facts.h"
#include "model/node_tools.h"
#include "model/problem.h"
#include "model/units/service_wire.h"
#include "model/units/services.h"
#include "support/fake_engine.h"
#include "support/state_directory.h"
#include "support/test.h"

#define NODE(name, id) \
	"<node name='" name "' id='" id \
	"' online='true' standby='false' unclean='false' type='member'/>"
#define NODES "<nodes>" NODE("n1", "1") NODE("n2", "2") NODE("n3", "3") "</nodes>"

/* A site that needs each kind of query: it has SBD, a file system, TLS, a server that is down, one
 * in maintenance, and one whose address belongs to no known node. */
static const char status[] =
	"<pacemaker-result api-version='2.25'><summary>"
	"<current_dc present='true' name='n1' with_quorum='true'/></summary>" NODES
	"<resources><resource id='fs' resource_agent='ocf:heartbeat:Filesystem' role='Started' "
	"active='true' managed='true' failed='false' nodes_running_on='1'><node name='n1' id='1'/>"
	"</resource></resources><status code='0' message='OK'/></pacemaker-result>";
static const char cib[] =
	"<cib epoch='1' admin_epoch='0' num_updates='0'><configuration><crm_config>"
	"<cluster_property_set id='o'><nvpair id='w' name='have-watchdog' value='true'/>"
	"</cluster_property_set></crm_config><nodes/><resources>"
	"<primitive id='fs' class='ocf' provider='heartbeat' type='Filesystem'>"
	"<instance_attributes id='p'><nvpair id='d' name='directory' value='/srv'/>"
	"</instance_attributes></primitive></resources><constraints/></configuration></cib>";
static const char statistics[] = "Name: HAProxy\n\n# pxname,svname,status,type,addr,ssl_sess,\n"
				 "web,FRONTEND,OPEN,0,,0,\n"
				 "web,n1,DOWN,2,192.0.2.1:80,,\n"
				 "web,n2,MAINT,2,192.0.2.2:80,,\n"
				 "web,far,UP,2,192.0.2.9:80,,\n"
				 "web,BACKEND,UP,1,,,\n\n";

#define TOOLS    "sbd-devices"
#define MOUNTS   "mountinfo"
#define SERVICES "192.0.2.1:80"
#define STATES   "show servers state"

static const struct {
	const char *pattern;
	const char *output;
	int64_t once_timeout_ms;
	const char *note;
} queries[] = {
	{ TOOLS, "@holter node n1\n", 5000, "storage and fencing of n1: timed out" },
	{ MOUNTS, "size 0 4096,1000,0,0,100,50,xfs\n30 1 8:1 / /srv rw - xfs /dev/sda1 rw\nend\n",
	  8000, "file systems of n1: timed out" },
	{ SERVICES, SERVICE_WIRE_MAGIC " 1\nend\n", 5000, "units and containers of n1: timed out" },
	{ STATES, "1\n# be_name srv_name srv_admin_state\nweb n2 1\n\n", 10000,
	  "server states: timed out" },
	{ "show table", "\n\n", 10000, "stick tables: timed out" },
	{ "show ssl cert", "# filename\n\n", 5000, "certificates: timed out" },
	{ "ahosts*n1", "192.0.2.1 STREAM n1\n", 3000, "addresses of n1: timed out" },
	{ "socket=/run/lb.sock", "holter-network\t1\nend\n", 9000,
	  "VIPs and daemons of lb: timed out" },
};

static void delay(struct fake_engine *fake, const char *pattern, int64_t delay_ms)
{
	for (size_t i = 0; i < ARRAY_SIZE(queries); i++) {
		if (pattern == NULL || strcmp(pattern, queries[i].pattern) == 0)
			fake_io_reply(
				fake->io, queries[i].pattern,
				(struct fake_reply){ queries[i].output, .delay_ms = delay_ms });
	}
}

/* `timeout_ms` is --timeout, or 0. */
static struct fake_engine *site(void **state, bool once, int64_t timeout_ms)
{
	struct fake_engine *fake = *state;
	fake->options.once = once;
	fake->options.exports = true;
	fake->options.query_timeout_ms = timeout_ms;
	fake->options.timeout_ms = timeout_ms == 0 ? -1 : timeout_ms;
	fake->discovery.service_helper = "holter-service-ask";
	fake_engine_add(fake, SECTION_PACEMAKER, "ssh:n1");
	fake_engine_add(fake, SECTION_HAPROXY, "lb=unix:/run/lb.sock");
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = status });
	fake_io_reply(fake->io, "cibadmin", (struct fake_reply){ .output = cib });
	fake_io_reply(fake->io, "show stat", (struct fake_reply){ .output = statistics });
	delay(fake, NULL, 0);
	return fake;
}

static bool has_note(const struct fake_engine *fake, const char *words)
{
	const struct snapshot *snapshot = fake_engine_snapshot(fake);
	for (size_t i = 0; i < snapshot->unanswered_count; i++) {
		if (strstr(snapshot->unanswered[i].note, words) != NULL)
			return snapshot->unanswered[i].source != NULL;
	}
	return false;
}

/* Runs a one-shot command with one slow query, and returns whether that was left unanswered. */
static bool run_once(size_t query, int64_t timeout_ms, int64_t delay_ms, int64_t expected_ms)
{
	void *state;
	fake_engine_setup(&state);
	struct fake_engine *fake = site(&state, true, timeout_ms);
	delay(fake, queries[query].pattern, delay_ms);
	fake_engine_start(fake);
	fake_io_advance(fake->io, expected_ms - 1);
	if (engine_is_settled(fake->engine))
		fail_msg("did not wait for %s", queries[query].pattern);
	fake_io_advance(fake->io, 1);
	if (!engine_is_settled(fake->engine))
		fail_msg("still waiting for %s", queries[query].pattern);
	const bool is_unanswered = has_note(fake, queries[query].note);
	assert_int_equal(fake_engine_snapshot(fake)->unanswered_count, is_unanswered);
	fake_engine_teardown(&state);
	return is_unanswered;
}

static void each_query_has_its_default_timeout_and_says_why(UNUSED void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(queries); i++)
		assert_true(run_once(i, 0, FAKE_IO_NEVER, queries[i].once_timeout_ms));
}

static void an_explicit_timeout_reaches_each_query(UNUSED void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(queries); i++) {
		assert_false(run_once(i, 50000, 49000, 49000));
		assert_true(run_once(i, 50000, FAKE_IO_NEVER, 50000));
		assert_true(run_once(i, 1000, FAKE_IO_NEVER, 1000));
	}
}

static void a_hung_query_leaves_half_of_the_timeout_to_the_next(void **state)
{
	struct fake_engine *fake = site(state, true, 30000);
	delay(fake, TOOLS, FAKE_IO_NEVER);
	fake_engine_start(fake);
	fake_io_advance(fake->io, 15000);
	assert_non_null(fake_engine_snapshot(fake)->services[0].section);
	assert_true(engine_has_tools(fake->engine, 0));
	assert_true(engine_is_joined(fake->engine));
	assert_false(engine_is_settled(fake->engine));
}

#define FAILED_STATUS \
	"<pacemaker-result api-version='2.25'><summary>" \
	"<current_dc present='true' name='n1' with_quorum='true'/></summary>" NODES \
	"<resources><resource id='db' resource_agent='ocf:site:db' role='Started' active='true' " \
	"managed='true' failed='true' nodes_running_on='1'><node name='n1' id='1'/></resource>" \
	"</resources><failures><failure op_key='db_monitor_10000' node='n1' exitstatus='error' " \
	"exitreason='not in primary mode' exitcode='1' call='7' status='complete' " \
	"last-rc-change='2026-03-02 09:59:50 +00:00' queued='0' exec='0' interval='10000' " \
	"task='monitor'/></failures><status code='0' message='OK'/></pacemaker-result>"
#define FAILURE "resource:db@1772445590"

static bool has_words(const struct fake_engine *fake, const char *words)
{
	const struct problems *problems = engine_world(fake->engine).problems;
	for (size_t i = 0; i < problems->count; i++) {
		if (strstr(problems->items[i].text, words) != NULL)
			return true;
	}
	return false;
}

static struct fake_engine *site_with_failure(void **state, bool once)
{
	static const char reason[] = SERVICE_WIRE_MAGIC " 1\nservice " FAILURE "\n"
							"said Access denied for user 'a'\nend\n";
	struct fake_engine *fake = site(state, once, 0);
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = FAILED_STATUS });
	fake_io_reply(fake->io, FAILURE, (struct fake_reply){ .output = reason, .delay_ms = 900 });
	delay(fake, SERVICES, FAKE_IO_NEVER);
	fake_engine_start(fake);
	return fake;
}

static void the_reason_of_a_failure_does_not_time_out_with_the_servers(void **state)
{
	struct fake_engine *fake = site_with_failure(state, true);
	fake_io_advance(fake->io, 5000);
	assert_true(engine_is_settled(fake->engine));
	assert_true(has_note(fake, "units and containers of n1: timed out"));
	assert_true(has_words(fake, "Access denied"));
}

static void the_reason_of_a_failure_comes_first_and_goes_with_it(void **state)
{
	struct fake_engine *fake = site_with_failure(state, false);
	fake_io_advance(fake->io, 3000);
	assert_int_equal(fake_io_running(fake->io, SERVICES), 1);
	assert_true(has_words(fake, "Access denied"));

	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = status });
	fake_io_advance(fake->io, CLOCK_HOUR_MS);
	const size_t count = fake_io_count(fake->io, FAILURE);
	assert_null(service_reported(engine_cluster(fake->engine), "n1", FAILURE));
	fake_io_advance(fake->io, CLOCK_HOUR_MS);
	assert_int_equal(fake_io_count(fake->io, FAILURE), count);
}

static void giving_up_keeps_a_partial_answer_and_starts_nothing(void **state)
{
	struct fake_engine *fake = site(state, true, 30000);
	fake_io_reply(fake->io, TOOLS, (struct fake_reply){ "@holter node n1\n", .hangs = true });
	delay(fake, MOUNTS, FAKE_IO_NEVER);
	fake_engine_start(fake);
	const size_t started = fake_io_count(fake->io, "");
	engine_give_up(fake->engine, "out of time");
	fake_io_advance(fake->io, 0);
	assert_true(engine_is_settled(fake->engine));
	assert_true(has_note(fake, "file systems of n1: out of time"));
	assert_true(fake_engine_snapshot(fake)->tools[0].section->data.tools->is_late);
	fake_io_advance(fake->io, CLOCK_HOUR_MS);
	assert_int_equal(fake_io_count(fake->io, ""), started);
}

static void an_unanswered_query_keeps_its_last_answer(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	fake_engine_start(fake);
	assert_true(fake_engine_has_problem(fake, "filesystem-full"));
	delay(fake, NULL, FAKE_IO_NEVER);
	fake_io_advance(fake->io, 4 * CLOCK_MINUTE_MS);
	assert_non_null(fake_engine_snapshot(fake)->sources[1].tables);
	fake_io_advance(fake->io, 7 * CLOCK_MINUTE_MS);
	const struct snapshot *snapshot = fake_engine_snapshot(fake);
	assert_true(fake_engine_has_problem(fake, "filesystem-full"));
	assert_true(fake_engine_has_problem(fake, "source-silent"));
	assert_non_null(snapshot->tools[0].section);
	assert_non_null(snapshot->services[0].section);
	assert_non_null(snapshot->sources[1].server_states);
	assert_null(snapshot->sources[1].tables);
	assert_int_equal(snapshot->address_count, 1);
	/* The last one is a stream, which is not queried again. */
	for (size_t i = 0; i < ARRAY_SIZE(queries) - 1; i++)
		assert_true(has_note(fake, queries[i].note));

	delay(fake, NULL, 0);
	fake_io_advance(fake->io, 11 * CLOCK_MINUTE_MS);
	assert_int_equal(fake_engine_snapshot(fake)->unanswered_count, 0);
}

static void an_hour_has_the_documented_load_despite_clock_steps(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	fake_engine_start(fake);
	fake_io_advance(fake->io, 1000);
	const size_t services = fake_io_count(fake->io, SERVICES);
	for (int i = 0; i < 2; i++) {
		fake_io_step_clock(fake->io, i == 0 ? -CLOCK_DAY_MS : 2 * CLOCK_DAY_MS);
		engine_clock_set(fake->engine);
		fake_io_advance(fake->io, CLOCK_HOUR_MS / 2);
	}
	assert_int_equal(fake_io_count(fake->io, TOOLS), 1 + 60);
	assert_int_equal(fake_io_count(fake->io, MOUNTS), 1 + 1800);
	assert_int_equal(fake_io_count(fake->io, SERVICES), services + 120);
	assert_int_equal(fake_io_count(fake->io, STATES), 1 + 120);
	assert_int_equal(fake_io_count(fake->io, "show table"), 1 + 240);
	assert_int_equal(fake_io_count(fake->io, "show ssl cert"), 1 + 6);
	assert_int_equal(fake_io_count(fake->io, "ahosts"), 3 * (1 + 6));
}

static void assert_next_run(struct fake_engine *fake, const char *pattern, int64_t after_ms)
{
	const size_t before = fake_io_count(fake->io, pattern);
	fake_io_advance(fake->io, after_ms - 1);
	assert_int_equal(fake_io_count(fake->io, pattern), before);
	fake_io_advance(fake->io, 1);
	assert_int_equal(fake_io_count(fake->io, pattern), before + 1);
}

static void failures_and_blocked_mounts_back_off_until_an_answer(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	fake_io_reply(fake->io, MOUNTS, (struct fake_reply){ .failure = "connection reset" });
	fake_engine_start(fake);
	fake_io_reply(fake->io, MOUNTS, (struct fake_reply){ .output = "exit 0 124\nend\n" });
	assert_next_run(fake, MOUNTS, 30000);
	assert_next_run(fake, MOUNTS, 60000);
	assert_next_run(fake, MOUNTS, 120000);
	delay(fake, MOUNTS, 0);
	assert_next_run(fake, MOUNTS, 120000);
	assert_next_run(fake, MOUNTS, 2000);
}

static void simulations_take_turns_and_share_their_backoff(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	fake_io_reply(fake->io, "--node-fail",
		      (struct fake_reply){ .delay_ms = 100, .exit_status = 1 });
	fake_engine_start(fake);
	assert_int_equal(fake_io_running(fake->io, "--node-fail"), 2);
	fake_io_advance(fake->io, 2099);
	assert_int_equal(fake_io_count(fake->io, "--node-fail"), 2);
	fake_io_advance(fake->io, 1);
	assert_int_equal(fake_io_running(fake->io, "--node-fail=n3"), 1);
	fake_io_advance(fake->io, 100);
	assert_int_equal(fake_engine_snapshot(fake)->losses.state, LOSSES_FAILED);
}

static const char survives[] =
	"<pacemaker-result api-version='2.25'><cluster_status>" NODES "</cluster_status><actions/>"
	"<status code='0' message='OK'/></pacemaker-result>";

static void a_round_that_had_to_wait_does_not_postpone_the_next(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	fake_io_reply(fake->io, "--node-fail", (struct fake_reply){ .exit_status = 1 });
	fake_engine_start(fake);
	fake_io_advance(fake->io, 20000);
	fake_io_reply(fake->io, "--node-fail", (struct fake_reply){ survives, .delay_ms = 100 });
	fake_io_advance(fake->io, 2 * CLOCK_MINUTE_MS);
	assert_int_equal(fake_engine_snapshot(fake)->losses.state, LOSSES_KNOWN);
	const size_t runs = fake_io_count(fake->io, "--node-fail");
	fake_io_advance(fake->io, 5 * CLOCK_MINUTE_MS);
	assert_int_equal(fake_io_count(fake->io, "--node-fail"), runs + 3);
}

static void changes_that_go_on_do_not_put_off_the_simulations(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	const char *rest = strstr(status, "</summary>");
	fake->options.interval_ms = 200;
	fake_io_reply(fake->io, "--node-fail", (struct fake_reply){ survives, .delay_ms = 100 });
	fake_engine_start(fake);
	for (int second = 0; second < 60; second++) {
		const uint64_t key = loss_key(engine_cluster(fake->engine));
		const char *changed = arena_printf(
			fake->arena, "%.*s<last_change time='Mon Mar  2 10:00:%02d 2026'/>%s",
			(int)(rest - status), status, second, rest);
		fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = changed });
		fake_io_advance(fake->io, 1000);
		assert_int_not_equal(loss_key(engine_cluster(fake->engine)), key);
	}
	assert_in_range(fake_io_count(fake->io, "--node-fail"), 7, 60);
	fake_io_advance(fake->io, 5000);
	assert_int_equal(fake_engine_snapshot(fake)->losses.state, LOSSES_KNOWN);
	assert_int_equal(fake_engine_snapshot(fake)->losses.key,
			 loss_key(engine_cluster(fake->engine)));
}

static void an_action_waits_for_answers_that_began_after_it(void **state)
{
	struct fake_engine *fake = site(state, false, 60000);
	fake_engine_start(fake);
	delay(fake, TOOLS, 4000);
	fake_io_advance(fake->io, 61000);
	assert_int_equal(fake_io_running(fake->io, TOOLS), 1);
	const int64_t since_ms = clock_mono_ms();
	fake_io_reply(fake->io, STATES, (struct fake_reply){ .failure = "connection reset" });
	engine_refresh(fake->engine);
	fake_io_advance(fake->io, 6999);
	assert_false(engine_has_tools(fake->engine, since_ms));
	engine_refresh(fake->engine);
	fake_io_advance(fake->io, 1);
	assert_true(engine_has_tools(fake->engine, since_ms));
	assert_null(fake_engine_snapshot(fake)->sources[1].server_states);
}

static void an_unmanage_in_the_same_second_outdates_the_simulations(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	const char *flag = strstr(status, "managed='true'");
	const char *changed = arena_printf(fake->arena, "%.*smanaged='false'%s",
					   (int)(flag - status), status, strchr(flag, ' '));
	fake_engine_start(fake);
	const uint64_t key = loss_key(engine_cluster(fake->engine));
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = changed });
	engine_refresh(fake->engine);
	fake_io_advance(fake->io, 0);
	assert_int_not_equal(loss_key(engine_cluster(fake->engine)), key);
}

static void certificates_are_read_again_after_a_reload(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	const char *reloaded =
		arena_printf(fake->arena, "Name: HAProxy\nPid: 2%s", strchr(statistics, '\n'));
	fake_engine_start(fake);
	fake_io_advance(fake->io, 10000);
	assert_int_equal(fake_io_count(fake->io, "show ssl cert"), 1);
	fake_io_reply(fake->io, "show stat", (struct fake_reply){ .output = reloaded });
	fake_io_advance(fake->io, 10000);
	assert_int_equal(fake_io_count(fake->io, "show ssl cert"), 2);
}

/* Has HAProxy describe old.pem, which expired long ago, and shop.pem. */
static void set_certificates(struct fake_engine *fake, int64_t shop_until_ms)
{
	const time_t until = shop_until_ms / 1000;
	char date[32];
	strftime(date, sizeof(date), "%b %e %T %Y GMT", gmtime(&until));
	const char *described =
		arena_printf(fake->arena,
			     "Filename: /old.pem\nnotAfter: Jan  1 00:00:00 2001 GMT\n\n"
			     "Filename: /shop.pem\nnotAfter: %s\n\n",
			     date);
	fake_io_reply(fake->io, "show ssl cert",
		      (struct fake_reply){ .output = "# filename\n/old.pem\n/shop.pem\n\n" });
	fake_io_reply(fake->io, "show ssl cert /old", (struct fake_reply){ .output = described });
}

static const struct problem *find_expired(const struct fake_engine *fake, const char *file)
{
	const struct problems *problems = engine_world(fake->engine).problems;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (p->id == PROBLEM_CERTIFICATE_ENDED && strcmp(p->subject, file) == 0)
			return p;
	}
	return NULL;
}

static void each_certificate_counts_from_its_expiry_until_it_is_replaced(void **state)
{
	struct fake_engine *fake = site(state, false, 0);
	const int64_t until_ms = clock_wall_ms() / 1000 * 1000 + 34000;
	set_certificates(fake, until_ms);
	fake_engine_start(fake);
	fake_io_advance(fake->io, 32000);
	assert_null(find_expired(fake, "/shop.pem"));
	fake_io_advance(fake->io, 3000);
	const struct problem *p = find_expired(fake, "/shop.pem");
	assert_non_null(p);
	assert_int_equal(p->severity, SEVERITY_CRITICAL);
	assert_int_equal(p->since_ms, until_ms);
	assert_non_null(strstr(p->text, "/shop.pem has expired: clients refuse"));

	set_certificates(fake, until_ms + CLOCK_DAY_MS);
	fake_io_advance(fake->io, 10000);
	assert_null(find_expired(fake, "/shop.pem"));
	assert_non_null(find_expired(fake, "/old.pem"));
}

static void set_view(struct fake_engine *fake, const char *host, int dc)
{
	fake_io_reply(fake->io, arena_printf(fake->arena, "%s*--no-children", host),
		      (struct fake_reply){
			      .output = arena_printf(fake->arena, "<cib dc-uuid='%d'/>", dc) });
}

/* Takes a single reading of two nodes that disagree for some looks, and returns all its looks. */
static unsigned look_at_split(struct fake_engine *fake, unsigned split_looks)
{
	static const char *hosts[] = { "n1", "n2" };
	static const char half[] =
		"<pacemaker-result api-version='2.25'><summary>"
		"<current_dc present='true' name='n1' with_quorum='true'/></summary><nodes>"
		"<node name='n1' id='1' online='true' unclean='false' type='member'/>"
		"<node name='n2' id='2' online='false' unclean='false' type='member'/></nodes>"
		"<status code='0' message='OK'/></pacemaker-result>";
	struct history *history = history_new();
	unsigned looks = 1;
	history->single = true;
	fake->options.once = fake->options.diagnoses = true;
	fake->settings.hosts = hosts;
	fake->settings.host_count = ARRAY_SIZE(hosts);
	fake_engine_add(fake, SECTION_PACEMAKER, "ssh:n1");
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = half });
	set_view(fake, "n1", 1);
	set_view(fake, "n2", 2);
	fake->history = history;
	fake_engine_start(fake);
	for (; looks < 20 && engine_is_in_doubt(fake->engine, looks == 1); looks++) {
		assert_false(fake_engine_has_problem(fake, "views-differ"));
		set_view(fake, "n2", looks < split_looks ? 2 : 1);
		engine_look_again(fake->engine);
		fake_io_advance(fake->io, 1000);
	}
	return looks;
}

static void a_single_reading_confirms_that_nodes_disagree(void **state)
{
	assert_int_equal(look_at_split(*state, 20), 6);
	assert_true(fake_engine_has_problem(*state, "views-differ"));
}

static void a_single_reading_waits_out_an_election(void **state)
{
	assert_int_equal(look_at_split(*state, 2), 3);
	assert_false(fake_engine_has_problem(*state, "views-differ"));
}

#define HELPER    "holter-service-ask*network"
#define STATUS_MS 30

/* Runs a one-shot command on a node without HAProxy, and returns the time that it took. */
static int64_t check_node(bool has_vip, int64_t helper_ms)
{
	void *state;
	struct utsname here;
	assert_int_equal(uname(&here), 0);
	fake_engine_setup(&state);
	setenv("XDG_STATE_HOME", state_directory(), 1);
	struct fake_engine *fake = state;
	fake->settings.name = "lab";
	fake->options.once = true;
	fake->discovery.service_helper = "holter-service-ask";
	fake_engine_add(fake, SECTION_PACEMAKER, "local");
	const char *configuration = arena_printf(
		fake->arena,
		"<cib epoch='1' admin_epoch='0' num_updates='0'><configuration><resources>"
		"<primitive id='r' class='ocf' provider='heartbeat' type='%s'>"
		"<instance_attributes id='p'><nvpair id='i' name='%s' value='192.0.2.1'/>"
		"</instance_attributes></primitive></resources></configuration></cib>",
		has_vip ? "IPaddr2" : "Dummy", has_vip ? "ip" : "fake");
	const char *report = arena_printf(
		fake->arena, "holter-network\t1\nhost\t%s\tunknown\tunknown\t\t\nend\n",
		here.nodename);
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ GOOD, .delay_ms = STATUS_MS });
	fake_io_reply(fake->io, "cibadmin",
		      (struct fake_reply){ configuration, .delay_ms = STATUS_MS });
	fake_io_reply(fake->io, HELPER, (struct fake_reply){ report, .delay_ms = helper_ms });
	fake_engine_start(fake);
	int64_t took_ms = 0;
	for (; took_ms < 1000 && !engine_is_settled(fake->engine); took_ms++)
		fake_io_advance(fake->io, 1);

	const struct snapshot *snapshot = engine_cluster(fake->engine)->snapshot;
	size_t reports = 0;
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct section *section = snapshot->network[i].section;
		assert_non_null(section);
		reports += section->data.network->host != NULL;
	}
	assert_int_equal(reports, has_vip);
	assert_in_range(fake_io_count(fake->io, HELPER), has_vip, 1);
	assert_int_equal(fake_io_running(fake->io, HELPER), has_vip);
	fake_engine_teardown(&state);
	return took_ms;
}

static void a_known_node_is_queried_along_with_its_cib(UNUSED void **state)
{
	assert_int_equal(check_node(true, 20), STATUS_MS + 20);
	assert_int_equal(check_node(true, 20), STATUS_MS);
	assert_int_equal(check_node(true, 40), 40);
	/* Without a VIP, the report is neither used nor awaited. */
	assert_int_equal(check_node(false, 20), STATUS_MS);
	assert_int_equal(check_node(false, 40), STATUS_MS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_query_has_its_default_timeout_and_says_why),
		cmocka_unit_test(an_explicit_timeout_reaches_each_query),
		cmocka_unit_test_setup_teardown(a_known_node_is_queried_along_with_its_cib,
						state_directory_make, state_directory_remove),
		FAKE_ENGINE_TEST(a_hung_query_leaves_half_of_the_timeout_to_the_next),
		FAKE_ENGINE_TEST(the_reason_of_a_failure_does_not_time_out_with_the_servers),
		FAKE_ENGINE_TEST(the_reason_of_a_failure_comes_first_and_goes_with_it),
		FAKE_ENGINE_TEST(giving_up_keeps_a_partial_answer_and_starts_nothing),
		FAKE_ENGINE_TEST(an_unanswered_query_keeps_its_last_answer),
		FAKE_ENGINE_TEST(an_hour_has_the_documented_load_despite_clock_steps),
		FAKE_ENGINE_TEST(failures_and_blocked_mounts_back_off_until_an_answer),
		FAKE_ENGINE_TEST(an_action_waits_for_answers_that_began_after_it),
		FAKE_ENGINE_TEST(an_unmanage_in_the_same_second_outdates_the_simulations),
		FAKE_ENGINE_TEST(certificates_are_read_again_after_a_reload),
		FAKE_ENGINE_TEST(each_certificate_counts_from_its_expiry_until_it_is_replaced),
		FAKE_ENGINE_TEST(a_single_reading_confirms_that_nodes_disagree),
		FAKE_ENGINE_TEST(a_single_reading_waits_out_an_election),
		FAKE_ENGINE_TEST(simulations_take_turns_and_share_their_backoff),
		FAKE_ENGINE_TEST(a_round_that_had_to_wait_does_not_postpone_the_next),
		FAKE_ENGINE_TEST(changes_that_go_on_do_not_put_off_the_simulations),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
