/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which services an action takes down, at a site whose names say nothing. */

#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "actions/jobs/forecast.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "actions/task.h"
#include "actions/text.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "cli/fix_guard.h"
#include "diagnosis/path/build.h"
#include "model/inventory/former_primary.h"
#include "model/remedy.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"
#include "support/fake_engine.h"
#include "support/site.h"
#include "support/test.h"

#define VIP(id, address) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a'><nvpair id='p' name='ip' value='" address "'/>" \
	"</instance_attributes></primitive>"

/* The VIP "ip" is on n1, and not tied to HAProxy, which is the clone of "h". The backend is "shop"
 * on n1 and "store" on n2. Its servers are the resource "r". */
struct site {
	bool is_single; /* "r" runs only on n1 */
	bool is_at_vip; /* the only server is at the VIP "own" */
	bool redispatches;
	const char *mode; /* of its backends, which then have open sessions */
	bool hides_owner; /* of the servers' sockets */
	bool has_one_haproxy;
	bool is_read_on_n2; /* so n1 and all HAProxys are out of sight */
	bool has_plain_callee; /* "other" is a unit outside Pacemaker */
	bool wants_replica; /* "r" is promoted on n2, where its server is DOWN */
	const char *vrrp; /* lines of a report, if keepalived has the VIP in place of "ip" */
	const char *backup_vrrp; /* the same for n2, if they differ */
	const char *calls; /* the address at which the server on n1 connects to "other" */
	const char *runner; /* of an HAProxy outside Pacemaker, as lines of a report */
};

static struct arena *arena;
static struct cluster *cluster;
static struct preview *preview;
static struct plan *plan;

static const char *report(const struct site *site, bool is_first)
{
	const char *haproxy = arena_printf(arena,
					   "host n%d unknown running /h.cfg \nproxy %s   0 "
					   "-1\nbind 10.0.0.9 80\n%sdaemon haproxy "
					   "running\n%ssocket 10.0.0.9 80 any\n",
					   is_first ? 1 : 2, is_first ? "shop" : "store",
					   site->redispatches ? "redispatch\n" : "",
					   text_or(site->runner, "unit p.service none\n"));
	const char *server =
		site->hides_owner ? SITE_DAEMON("", "* 81") : SITE_UNIT("q.service", "* 81");
	if (site->calls != NULL)
		server = arena_printf(arena, "%s" SITE_UNIT("other.service", "%s 82"), server,
				      site->calls);
	if (site->calls != NULL && is_first)
		server = arena_printf(arena, "%scall * 81 %s 82 1\n", server, site->calls);
	const char *vrrp = is_first ? site->vrrp : text_or(site->backup_vrrp, site->vrrp);
	return arena_printf(arena, "%s%s%s%s",
			    is_first ? "address 10.0.0.9\naddress 10.0.0.8\n" : "",
			    text_or(vrrp, ""), is_first || !site->has_one_haproxy ? haproxy : "",
			    is_first || !site->is_single ? server : "");
}

/* Returns the instance on n2. */
static struct pcmk_resource *add_clone(struct builder *b, const char *id, const char *agent)
{
	struct pcmk_resource *clone =
		builder_resource(b, NULL, PCMK_CLONE, arena_printf(arena, "%s-clone", id), NULL);
	site_resource(b, clone, id, agent, "n1");
	return site_resource(b, clone, id, agent, "n2");
}

static void add_haproxy(struct builder *b, const struct site *site, const char *name,
			const char *backend)
{
	builder_haproxy(b, name);
	builder_row(b, HAP_FRONTEND, backend, "FRONTEND", "OPEN");
	const char *second =
		site->is_single || site->wants_replica ? "!10.0.0.2:81" : "10.0.0.2:81";
	struct hap_row *row = site->is_at_vip ? site_backend(b, backend, "10.0.0.8:81", NULL)
					      : site_backend(b, backend, "10.0.0.1:81", second);
	row->texts[HAP_MODE] = site->mode;
	/* Only the HAProxy with the VIP has clients. */
	if (site->mode != NULL && same_text(name, "lb1")) {
		row[-2].numbers[HAP_SCUR] = 5;
		row[-1].numbers[HAP_SCUR] = 2;
	}
}

static void end(void)
{
	preview_free(preview);
	plan_free(plan);
	cluster_free(cluster);
}

static void begin(struct site site)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	end();
	builder_cib(b, arena_printf(arena, "<resources>%s%s</resources>",
				    site.vrrp == NULL ? VIP("ip", "10.0.0.9") : "",
				    VIP("own", "10.0.0.8")));
	if (site.vrrp == NULL)
		site_resource(b, NULL, "ip", "ocf:heartbeat:IPaddr2", "n1");
	site_resource(b, NULL, "own", "ocf:heartbeat:IPaddr2", "n1");
	if (!site.has_plain_callee)
		add_clone(b, "other", "systemd:other");
	if (site.runner == NULL)
		add_clone(b, "h", "systemd:p");
	if (site.is_single)
		site_resource(b, NULL, "r", "systemd:q", "n1");
	else if (site.wants_replica)
		add_clone(b, "r", "systemd:q")->role = PCMK_ROLE_PROMOTED;
	else
		add_clone(b, "r", "systemd:q");
	if (!site.is_read_on_n2)
		add_haproxy(b, &site, "lb1", "shop");
	if (!site.has_one_haproxy)
		add_haproxy(b, &site, "lb2", "store");
	cluster = site_join(b, site.is_read_on_n2 ? NULL : report(&site, true),
			    report(&site, false), NULL);
	preview = xcalloc(1, sizeof(*preview));
	preview->arena = preview->durations.arena = arena_new();
	preview->ok = true;
	plan = xcalloc(1, sizeof(*plan));
	plan->arena = arena_new();
}

/* The resource ends up on only this node, or with NULL, on none. */
static void place(const char *id, const char *node)
{
	const struct condition placed = { .name = id,
					  .nodes = { .names = arena_copy(arena, &node, 1,
									 sizeof(node)),
						     .count = node != NULL } };
	preview_add_expected(preview, &placed);
}

/* Returns the command line of its first step. */
static const char *plan_command(const char *name, const char *target)
{
	struct error err;
	const struct command_input input = { .cluster = cluster,
					     .command = command_find(name, &err),
					     .values = { target } };
	plan_free(plan);
	plan = command_plan(&input, &err);
	if (plan == NULL)
		fail_msg("%s", err.text);
	return arena_strdup(arena,
			    step_command_text(plan_step(plan, 0), err.text, sizeof(err.text)));
}

static const char *verdict(void)
{
	enum severity severity;
	preview_judge(preview, plan, cluster, NULL);
	return summary_text(plan, preview, &severity);
}

#define UNIT  "unit x@1.service none\n"
#define BRIEF "Outage: shop is down for an unknown time"
#define DOWN  "OUTAGE: shop will be down"
#define CALM  "No outage: nothing starts, stops or moves"

#define VRRP(tracked) "vrrp v eth0 1 100 1000 -1 " tracked " 0 0\nvip 10.0.0.9\n"

static void a_placement_decides_who_is_served(void **state)
{
	static const struct {
		struct site site;
		const char *resource;
		const char *node;
		const char *verdict;
	} rows[] = {
		{ { 0 }, "ip", "n2", BRIEF },
		{ { .mode = "http" }, "ip", "n2", BRIEF },
		{ { .mode = "tcp" }, "ip", "n2", BRIEF "; 7 open sessions of shop will be cut" },
		{ { .mode = "tcp", .redispatches = true },
		  "r",
		  "n2",
		  "No outage: HAProxy keeps 1 of 2 servers for shop and 5 open sessions of shop "
		  "will be cut" },
		{ { .mode = "http", .redispatches = true },
		  "r",
		  "n2",
		  "No outage: HAProxy keeps 1 of 2 servers for shop" },
		{ { .mode = "tcp" }, "other", "n2", CALM },
		{ { 0 }, "ip", NULL, DOWN "; 1 VIP stops" },
		{ { .has_one_haproxy = true, .runner = UNIT }, "ip", "n2", DOWN },
		{ { 0 }, "h", "n2", DOWN },
		{ { 0 }, "h", "n1", CALM },
		{ { .vrrp = VRRP("0") }, "h", "n2", DOWN },
		{ { .vrrp = VRRP("1") }, "h", "n2", BRIEF },
		{ { 0 }, "other", "n2", CALM },
		{ { 0 }, "r", NULL, DOWN "; 1 resource stops" },
		{ { 0 },
		  "r",
		  "n2",
		  "Possible outage: requests to shop can fail until HAProxy's health checks catch "
		  "up" },
		{ { .redispatches = true },
		  "r",
		  "n2",
		  "No outage: HAProxy keeps 1 of 2 servers for shop" },
		{ { .is_single = true }, "r", "n2", BRIEF },
		{ { .is_at_vip = true }, "own", "n2", BRIEF },
		{ { .is_at_vip = true, .is_single = true }, "own", "n2", DOWN },
		{ { .is_at_vip = true }, "r", "n1", CALM },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		begin(rows[i].site);
		place(rows[i].resource, rows[i].node);
		assert_string_equal(arena_printf(arena, "%zu %s", i, verdict()),
				    arena_printf(arena, "%zu %s", i, rows[i].verdict));
	}
}

static void a_vip_is_listed_only_if_no_backend_stands_for_it(void **state)
{
	static const struct transition_action actions[] = {
		{ WORK_STOP, "ip", "ocf:heartbeat:IPaddr2", "n1", .timeout_ms = 20000 },
		{ WORK_STOP, "own", "ocf:heartbeat:IPaddr2", "n1", .timeout_ms = 20000 },
	};
	static const struct transition stop = { actions, 2, 0, -1 };
	begin((struct site){ 0 });
	VEC_PUSH(&preview->transitions, const struct transition *, &stop);
	verdict();
	assert_int_equal(preview->traffic.direct_count, 1);
	assert_string_equal(preview->traffic.direct[0].service, "own");
}

static void a_declared_need_shares_the_outage_of_a_resource(void **state)
{
	static const struct transition_action action = { WORK_STOP, "own", "ocf:heartbeat:IPaddr2",
							 "n1", .timeout_ms = 20000 };
	static const struct transition stop = { &action, 1, 0, -1 };
	begin((struct site){ 0 });
	struct path *path = path_build(cluster);
	path_need(path, path_service(path, "shop"), LINK_ALL, path_service(path, "own"));
	VEC_PUSH(&preview->transitions, const struct transition *, &stop);
	preview_judge(preview, plan, cluster, path);
	path_free(path);
	assert_string_equal(job_forecast_stop(preview, arena), "service shop goes down");
}

static void a_pool_of_replicas_ends_with_the_last_promotion(void **state)
{
	static const char *nodes[] = { "n1" };
	const struct place_set n1 = { .names = nodes, .count = 1 };
	begin((struct site){ .wants_replica = true });
	preview_add_expected(preview,
			     &(struct condition){ .name = "r", .nodes = n1, .promoted = n1 });
	assert_string_equal(verdict(), DOWN);
}

static void a_missing_link_is_stated(void **state)
{
	begin((struct site){ .hides_owner = true });
	place("other", "n2");
	assert_true(text_has_prefix(verdict(), "Impact unknown: "));
	assert_string_equal(preview->traffic.doubt, "holter could not see what runs server shop/s1 "
						    "(its process has no known unit or container)");
	assert_int_equal(action_risk(plan, preview), RISK_STOPS);
	/* At worst, s1 stops, and s2 takes over once its check has failed. */
	assert_false(preview_is_within(preview, 1000, NULL));
	assert_true(preview_is_within(preview, 60000, NULL));

	begin((struct site){ .hides_owner = true, .is_single = true });
	place("other", "n2");
	assert_true(text_has_prefix(verdict(), "Impact unknown: "));
	assert_false(preview_is_within(preview, INT64_MAX, NULL));
}

static void a_service_is_named_if_it_loses_what_it_calls(void **state)
{
	static const struct {
		const char *address;
		const char *resource;
		const char *node;
		bool is_named;
		bool is_unknown;
	} rows[] = {
		{ "10.0.0.2", "other", NULL, true, true },
		{ "10.0.0.2", "other", "n1", false, false },
		{ "127.0.0.1", "other", "n2", true, true },
		{ "127.0.0.1", "other", "n1", false, false },
		{ "10.0.0.8", "other", "n2", true, true },
		{ "10.0.0.8", "own", NULL, true, true },
		{ "10.0.0.8", "own", "n2", true, false },
		{ "192.0.2.1", "other", NULL, false, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		begin((struct site){ .calls = rows[i].address });
		place(rows[i].resource, rows[i].node);
		const char *text = verdict();
		if ((strstr(text, "; shop ") != NULL) != rows[i].is_named ||
		    (preview->traffic.doubt != NULL) != rows[i].is_unknown)
			fail_msg("row %zu: %s (%s)", i, text, text_or(preview->traffic.doubt, ""));
	}
}

static void a_drained_server_needs_nothing(void **state)
{
	begin((struct site){ .calls = "127.0.0.1" });
	plan_command("evacuate", "n1");
	place("other", "n2");
	assert_string_equal(verdict(), "No outage: HAProxy keeps 1 of 2 servers for shop");
}

static void fix_refuses_an_unknown_impact(void **state)
{
	struct fake_engine *fake = *state;
	struct error err;
	fake_engine_start(fake);
	for (int hides_owner = 0; hides_owner <= 1; hides_owner++) {
		begin((struct site){ .hides_owner = hides_owner });
		place("other", "n2");
		verdict();
		const struct task task = { .options.engine = fake->engine,
					   .plan = plan,
					   .preview = preview };
		assert_int_equal(fix_guard_is_harmless(&task, &(struct remedy_step){ 0 }, &err),
				 !hides_owner);
	}
	assert_true(text_has_prefix(err.text, "its impact is unknown: "));
}

static void fix_gives_a_drained_server_no_clients(void **state)
{
	struct fake_engine *fake = *state;
	struct error err;
	fake_engine_start(fake);
	begin((struct site){ 0 });
	verdict();
	struct task task = { .options.engine = fake->engine,
			     .plan = plan,
			     .preview = preview,
			     .successors.loses_drains = true };
	assert_false(fix_guard_is_harmless(&task, &(struct remedy_step){ 0 }, &err));
	assert_non_null(strstr(err.text, "may get clients again"));
	task.successors.loses_drains = false;
	VEC_ADD(&plan->steps, struct step, .kind = STEP_SOCKET, .carries_over = true,
		.change = { .kind = CHANGE_SERVER_STATE, .entity = "shop", .name = "s1" });
	assert_false(fix_guard_is_harmless(&task, &(struct remedy_step){ 0 }, &err));
	assert_non_null(strstr(err.text, "shop/s1 is out of rotation"));
}

static void fix_interrupts_no_service_for_one_server(void **state)
{
	struct fake_engine *fake = *state;
	struct error err;
	fake_engine_start(fake);
	begin((struct site){ .is_single = true });
	place("r", "n2");
	verdict();
	const struct task task = { .options.engine = fake->engine,
				   .plan = plan,
				   .preview = preview };
	assert_false(fix_guard_is_harmless(&task, &(struct remedy_step){ .goal = GOAL_SERVER_UP },
					   &err));
	assert_string_equal(err.text, "shop goes down");
}

static void assert_restart(int64_t start_ms, const char *expected)
{
	static const uint32_t first = 0;
	static const struct transition_action actions[] = {
		{ WORK_STOP, "r", "systemd:q", "n1", .timeout_ms = 900000 },
		{ WORK_START, "r", "systemd:q", "n1", 900000, .after = &first, .after_count = 1 },
	};
	static const struct transition restart = { actions, 2, 0, -1 };
	begin((struct site){ .is_single = true });
	for (size_t i = 0; i < ARRAY_SIZE(actions); i++)
		durations_add(&preview->durations,
			      &(struct done_operation){ .resource = "r",
							.agent = "systemd:q",
							.node = "n1",
							.work = actions[i].work,
							.took_ms = i == 0 ? 10 : start_ms });
	VEC_PUSH(&preview->transitions, const struct transition *, &restart);
	assert_string_equal(verdict(), expected);
	assert_int_equal(action_risk(plan, preview), RISK_STOPS);
}

static void minutes_are_not_short(void **state)
{
	assert_restart(180000, "Outage: shop is down for about 3m");
	assert_restart(8000, "Short outage: shop is down for about 8s");
	const char *rest = "";
	assert_string_equal(summary_downtime(plan, preview, &rest),
			    "about 8s of downtime for shop");
	assert_null(rest);
	preview->is_last = true;
	summary_downtime(plan, preview, &rest);
	assert_string_equal(rest, "one more node failure would then lose quorum");
}

static void an_evacuation_drains_and_a_passive_server_takes_over(void **state)
{
	for (int is_single = 0; is_single <= 1; is_single++) {
		begin((struct site){ .is_single = is_single });
		plan_command("evacuate", "n1");
		place("r", "n2");
		assert_string_equal(verdict(),
				    is_single ? BRIEF
					      : "No outage: HAProxy keeps 1 of 2 servers for shop");
	}
}

static void a_job_notices_a_service_that_stays_down(void **state)
{
	begin((struct site){ 0 });
	place("h", "n2");
	verdict();
	assert_string_equal(job_forecast_stop(preview, arena), "service shop goes down");
}

#define MEMBER(priority, state) \
	"vrrp v eth0 1 " priority " 1000 -1 1 0 0\nvip 10.0.0.9\nstate " state " none  -1 \n"

static void a_backup_that_takes_its_vip_back_interrupts_the_clients(void **state)
{
	static const struct {
		const char *backup;
		bool preempts;
	} cases[] = {
		{ MEMBER("101", "FAULT"), true },
		{ MEMBER("99", "FAULT"), false },
		{ MEMBER("100", "BACKUP"), false },
	};
	for (size_t i = 0; i < 2 * ARRAY_SIZE(cases); i++) {
		begin((struct site){ .runner = UNIT,
				     .vrrp = MEMBER("100", "MASTER"),
				     .backup_vrrp = cases[i / 2].backup });
		plan_command(i % 2 == 0 ? "haproxy-restart" : "keepalived-restart", "n2");
		assert_string_equal(verdict(), cases[i / 2].preempts
						       ? BRIEF
						       : "No outage: the service restarts on n2");
	}
}

static void only_the_haproxy_with_the_vip_has_clients(void **state)
{
	begin((struct site){ .runner = UNIT });
	plan_command("haproxy-restart", "n1");
	assert_string_equal(verdict(), BRIEF);
	begin((struct site){ .runner = UNIT });
	plan_command("haproxy-restart", "n2");
	assert_string_equal(verdict(), "No outage: the service restarts on n2");
	begin((struct site){ .is_single = true });
	plan_command("server-maint", "lb2 store/s1");
	assert_true(text_has_prefix(verdict(), "No outage"));
	assert_string_equal(*(const char **)preview->warnings.items,
			    "shop will be down if its VIP moves to n2");
}

static void commands_use_the_observed_unit_or_container(void **state)
{
	begin((struct site){ .runner = "container c podman\n" });
	assert_string_equal(plan_command("haproxy-restart", "n1"), "podman restart -- c");
	assert_string_equal(plan_command("haproxy-reload", "n1"), "podman kill --signal=USR2 -- c");
	assert_int_equal(action_risk(plan, NULL), RISK_STOPS);
	begin((struct site){ .runner = UNIT "container c podman\n" });
	assert_string_equal(plan_command("haproxy-restart", "n1"),
			    "systemctl restart -- x@1.service");
	assert_string_equal(plan_command("haproxy-reload", "n1"),
			    "systemctl reload -- x@1.service");
	begin((struct site){ 0 });
	assert_string_equal(plan_command("haproxy-reload", "n1"), "systemctl reload -- p.service");
}

static void a_unit_that_cannot_reload_is_not_asked_to(void **state)
{
	struct error err;
	begin((struct site){ .vrrp = "haproxy-unit x@1 \nno-reload\n",
			     .runner = UNIT "container c podman\n" });
	assert_string_equal(plan_command("haproxy-reload", "n1"), "podman kill --signal=USR2 -- c");
	begin((struct site){ .vrrp = "haproxy-unit x@1 \nno-reload\n", .runner = UNIT });
	const struct command_input input = { .cluster = cluster,
					     .command = command_find("haproxy-reload", &err),
					     .values = { "n1" } };
	assert_false(command_applies(&input, &err));
	assert_string_equal(err.text, "x@1.service on n1 has no ExecReload; use haproxy-restart");
}

static void a_drain_reaches_a_backend_with_another_name(void **state)
{
	begin((struct site){ 0 });
	plan_command("server-drain", "shop/s1");
	assert_int_equal(plan->steps.count, 2);
	assert_string_equal(plan_step(plan, 1)->line, "set server store/s1 state drain");
}

static void a_changed_meta_attribute_stays(void **state)
{
	struct error err;
	begin((struct site){ 0 });
	const struct command_input input = { .cluster = cluster,
					     .command = command_find("set-meta", &err),
					     .values = { "ip", "priority", "1" } };
	plan_free(plan);
	plan = command_plan(&input, &err);
	assert_string_equal(plan_note(plan, plan->notes.count - 1),
			    "priority of ip stays changed until you undo this");
}

/* Only n1 reports. The one server is on no node. */
static void begin_outside(const char *agent, enum pcmk_role role, const char *node)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	begin((struct site){ 0 });
	cluster_free(cluster);
	site_resource(b, NULL, "r", agent, node)->role = role;
	builder_haproxy(b, "far");
	site_backend(b, "shop", "192.0.2.1:81", NULL);
	cluster = site_join(b, "", NULL, NULL);
}

static void a_server_outside_the_cluster_is_not_affected(void **state)
{
	begin_outside("systemd:q", PCMK_ROLE_STARTED, "n1");
	place("r", "n2");
	verdict();
	assert_int_equal(preview->traffic.unknown.count, 0);
	/* n2 may have that address. */
	begin_outside("systemd:q", PCMK_ROLE_STARTED, "n2");
	place("r", "n1");
	verdict();
	assert_int_equal(preview->traffic.unknown.count, 1);
}

static void a_returning_redis_is_a_second_primary(void **state)
{
	static const char *nodes[] = { "n1", "n2" };
	begin_outside("ocf:heartbeat:redis", PCMK_ROLE_PROMOTED, "n1");
	preview_add_expected(preview,
			     &(struct condition){ .name = "r",
						  .nodes = { .names = nodes, .count = 2 },
						  .promoted = { .names = nodes, .count = 1 },
						  .starting = { .names = nodes + 1, .count = 1 } });
	verdict();
	assert_int_equal(preview->warnings.count, 1);
	assert_true(text_has_prefix(*(const char **)preview->warnings.items,
				    "r starts on n2 as a second primary"));
	assert_string_equal(former_primary_on_node(cluster, "n2"), "r");
}

static void a_node_has_the_name_that_the_grid_shows(void **state)
{
	struct cluster *c = builder_join(
		builder_members("ams-lb01.example.org", "ams-lb02", "fra-lb02", "ams-3", NULL),
		NULL, 0);
	assert_string_equal(lookup_node_name(c, "lb01"), "ams-lb01.example.org");
	assert_string_equal(lookup_node_name(c, "lb02"), "lb02");
	assert_string_equal(lookup_node_name(c, "3"), "3");
	cluster_free(c);
}

static void redispatch_needs_the_option_and_a_retry(void **state)
{
	static const char conf[] = "defaults\n option redispatch\nbackend a\nbackend b\n retries "
				   "0\nbackend c\n no option redispatch\ndefaults\nbackend d\n";
	size_t count;
	const struct network_proxy *proxies =
		listening_read(haproxy_model_of_text(conf, sizeof(conf) - 1, arena), arena, &count);
	assert_int_equal(count, 4);
	for (size_t i = 0; i < count; i++)
		assert_int_equal(proxies[i].redispatches, i == 0);
}

static void a_plain_unit_is_lost_with_its_host(void **state)
{
	const struct site site = { .has_plain_callee = true, .calls = "10.0.0.2", .runner = UNIT };
	begin(site);
	plan_command("standby", "n2");
	verdict();
	assert_null(preview->traffic.doubt);
	begin(site);
	plan_command("fence", "n2");
	verdict();
	assert_string_equal(text_or(preview->traffic.doubt, ""),
			    "server shop/s1 may lose its connection to n2 (10.0.0.2 port 82)");
}

static void a_passive_node_does_not_rule_out_an_outage(void **state)
{
	const struct site site = { .has_one_haproxy = true, .is_read_on_n2 = true };
	begin(site);
	place("r", "n1");
	assert_true(text_has_prefix(verdict(), "Impact unknown: "));
	assert_string_equal(preview->traffic.unknown.items[0], "r-clone");
	/* This clone has no socket. */
	begin(site);
	place("other", "n1");
	assert_true(text_has_prefix(verdict(), "No outage: "));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_placement_decides_who_is_served),
		cmocka_unit_test(a_vip_is_listed_only_if_no_backend_stands_for_it),
		cmocka_unit_test(a_declared_need_shares_the_outage_of_a_resource),
		cmocka_unit_test(a_pool_of_replicas_ends_with_the_last_promotion),
		cmocka_unit_test(a_missing_link_is_stated),
		cmocka_unit_test(a_passive_node_does_not_rule_out_an_outage),
		cmocka_unit_test(a_service_is_named_if_it_loses_what_it_calls),
		cmocka_unit_test(a_drained_server_needs_nothing),
		FAKE_ENGINE_TEST(fix_refuses_an_unknown_impact),
		FAKE_ENGINE_TEST(fix_gives_a_drained_server_no_clients),
		FAKE_ENGINE_TEST(fix_interrupts_no_service_for_one_server),
		cmocka_unit_test(minutes_are_not_short),
		cmocka_unit_test(an_evacuation_drains_and_a_passive_server_takes_over),
		cmocka_unit_test(a_job_notices_a_service_that_stays_down),
		cmocka_unit_test(a_backup_that_takes_its_vip_back_interrupts_the_clients),
		cmocka_unit_test(only_the_haproxy_with_the_vip_has_clients),
		cmocka_unit_test(commands_use_the_observed_unit_or_container),
		cmocka_unit_test(a_unit_that_cannot_reload_is_not_asked_to),
		cmocka_unit_test(a_drain_reaches_a_backend_with_another_name),
		cmocka_unit_test(a_changed_meta_attribute_stays),
		cmocka_unit_test(a_server_outside_the_cluster_is_not_affected),
		cmocka_unit_test(a_returning_redis_is_a_second_primary),
		cmocka_unit_test(a_node_has_the_name_that_the_grid_shows),
		cmocka_unit_test(redispatch_needs_the_option_and_a_retry),
		cmocka_unit_test(a_plain_unit_is_lost_with_its_host),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	end();
	arena_free(arena);
	return failed;
}
