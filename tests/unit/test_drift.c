/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a new HAProxy process loses, from the text of haproxy.cfg to the preview's verdict. */

#include <string.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "actions/task.h"
#include "actions/text.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/text.h"
#include "cli/demo/random.h"
#include "cli/fix_guard.h"
#include "diagnosis/path/build.h"
#include "model/network/facts.h"
#include "model/remedy.h"
#include "parsers/declared.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"
#include "support/site.h"
#include "support/test.h"

#define S1    " server s1 10.0.0.1:81\n"
#define S2    " server s2 10.0.0.2:81\n"
#define STATE " load-server-state-from-file global\n"
#define EDIT  "edit haproxy /etc/haproxy/haproxy.cfg 1 0   \n"
#define SAVED(server, admin, port) \
	"3 shop 1 " server " 10.0.0.1 2 " admin " 1 1 4 6 3 4 6 0 0 0 - " port " - 0 0 - - 0\n"

/* Pacemaker runs HAProxy on n1. Its backend "shop" has s1 and s2, at port 81 of n1 and n2. */
struct site {
	const char *lines; /* of that backend in n1's file; NULL: n1 reports no file */
	const char *other_lines; /* the same for n2 */
	const char *saved; /* n1's server-state-file */
	const char *report; /* more lines of n1's */
};

static struct arena *arena;
static struct cluster *cluster;
static struct preview *preview;
static struct plan *plan;

static struct declared_proxy *declare(const char *text, size_t *count)
{
	const struct declared_proxy *proxies =
		declared_read(haproxy_model_of_text(text, strlen(text), arena), arena, count);
	return arena_copy(arena, proxies, *count, sizeof(*proxies));
}

/* The lines of a report between its first and its last one. */
static const char *report_of(const char *text, const char *saved)
{
	struct network_facts facts = { 0 };
	struct bytes out = { 0 };
	struct declared_proxy *proxies = declare(text, &facts.declared_count);
	declared_read_state(arena_strdup(arena, text_or(saved, "")), "/var/state", proxies,
			    facts.declared_count, arena);
	facts.declared = proxies;
	facts.proxies = listening_read(haproxy_model_of_text(text, strlen(text), arena), arena,
				       &facts.proxy_count);
	facts_write(&facts, &out);
	char *lines = arena_take(arena, &out);
	lines[strlen(lines) - strlen("end\n")] = '\0';
	return strchr(lines, '\n') + 1;
}

static const char *host_report(const char *lines, const char *saved, const char *more)
{
	const char *text = arena_printf(
		arena,
		"global\n server-state-base /var\n server-state-file state\nbackend shop\n%s",
		text_or(lines, ""));
	return arena_printf(arena, "%s%s" SITE_UNIT("q.service", "* 81"),
			    lines == NULL ? "" : report_of(text, saved), text_or(more, ""));
}

static void end(void)
{
	preview_free(preview);
	plan_free(plan);
	cluster_free(cluster);
	preview = NULL;
	plan = NULL;
}

static void begin(struct site site)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	end();
	site_resource(b, NULL, "lb", "systemd:haproxy", "n1");
	builder_haproxy(b, "lb1");
	site_backend(b, "shop", "10.0.0.1:81", "10.0.0.2:81");
	cluster = site_join(b, host_report(site.lines, site.saved, site.report),
			    host_report(site.other_lines, NULL, NULL), NULL);
	preview = xcalloc(1, sizeof(*preview));
	preview->arena = preview->durations.arena = arena_new();
	preview->ok = true;
	plan = xcalloc(1, sizeof(*plan));
	plan->arena = arena_new();
}

static const char *joined(const struct vec *texts)
{
	const char *all = "";
	VEC_FOREACH (const char *const, text, texts)
		all = arena_printf(arena, "%s%s\n", all, *text);
	return all;
}

/* The verdict's first words, and the warnings. */
static const char *judge(void)
{
	enum severity severity;
	preview_judge(preview, plan, cluster, NULL);
	const char *verdict = summary_text(plan, preview, &severity);
	return arena_printf(arena, "%.*s\n%s", (int)strcspn(verdict, ":"), verdict,
			    joined(&preview->warnings));
}

static const char *reload(struct site site)
{
	begin(site);
	plan->renews = "lb1";
	return judge();
}

static const char *restart_on(const char *node, struct site site)
{
	begin(site);
	VEC_ADD(&preview->changes, struct preview_change,
		.action = { .action = "restart", .resource = "lb", .from = "n1", .to = node });
	const struct place_set nodes = { .names = arena_copy(arena, &node, 1, sizeof(node)),
					 .count = 1 };
	preview_add_expected(preview, &(struct condition){ .name = "lb", .nodes = nodes });
	return judge();
}

#define CALM     "No outage\n"
#define ON_N1    "HAProxy on n1 "
#define LOSES    ON_N1 "loses the servers that are not in haproxy.cfg: "
#define ADDS     ON_N1 "adds the servers that are only in haproxy.cfg: "
#define RESETS   ON_N1 "resets server addresses to those in haproxy.cfg"
#define DISABLES ON_N1 "disables the servers that are disabled in haproxy.cfg"
#define UNLESS   ", unless its server-state-file is saved first: "

static void an_unchanged_haproxy_loses_nothing(UNUSED void **state)
{
	static const char *const files[] = {
		S1 S2,
		" server-template s 2 shop.example:81 resolvers dns\n",
		" server-template s 1-2 _http._tcp.example resolvers dns\n",
		" server s1 \"${FIRST}:81\"\n server s2 ipv4@10.0.0.2:+1\n",
		" server s1 10.0.0.1\n server s2 10.0.0.2:81 agent-check maxconn 5\n",
		S1 ".if defined(BOTH)\n" S2 ".endif\n",
		S1 " server s1 10.0.0.2:81\n",
		"backend \"${NAME}\"\n",
		NULL,
	};
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		assert_string_equal(reload((struct site){ .lines = files[i] }), CALM);
		assert_int_equal(action_risk(plan, preview), RISK_LOW);
	}
}

#define TABLE       " stick-table type ip size 1"
#define STICK       "\n stick on dst\n"
#define PEERS(name) " peers lbs" STICK "peers lbs\n peer " name " 10.0.0.1:1024\n"

/* This HAProxy does not list its tables, so each may have entries. */
static void only_a_peer_keeps_a_stick_table(UNUSED void **state)
{
	static const struct {
		const char *lines;
		const char *reloaded;
		const char *moved;
	} rows[] = {
		{ S1 S2 TABLE STICK, "shop", "shop" },
		{ S1 S2 TABLE PEERS("n1"), NULL, "shop" },
		{ S1 S2 TABLE PEERS("misnamed"), "shop", "shop" },
		{ S1 S2 " stick on src table seen\nbackend seen\n" TABLE "\n", "seen", "seen" },
		{ S1 S2 TABLE "\n", NULL, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows) * 2; i++) {
		const struct site site = { .lines = rows[i / 2].lines };
		const char *lost = i % 2 == 0 ? rows[i / 2].reloaded : rows[i / 2].moved;
		if (i % 2 == 0)
			reload(site);
		else
			restart_on("n2", site);
		const struct preview_doubt *doubts = preview->doubts.items;
		assert_int_equal(preview->doubts.count, lost != NULL);
		if (lost == NULL)
			continue;
		assert_string_equal(doubts->subject, lost);
		assert_non_null(strstr(preview->traffic.doubt, doubts->reason));
	}
}

static void each_difference_is_named_and_counted(UNUSED void **state)
{
	static const struct {
		struct site site;
		const char *shown;
	} rows[] = {
		{ { .lines = S1 }, CALM LOSES "shop/s2\n" },
		{ { .lines = "" }, "OUTAGE\n" LOSES "shop/s1 and shop/s2\n" },
		{ { .lines = STATE, .saved = SAVED("s1", "0", "81") },
		  "OUTAGE\n" LOSES "shop/s1 and shop/s2\n" },
		{ { .lines = " server-template s 3 shop.example:81\n" }, CALM ADDS "shop/s3\n" },
		{ { .lines = " server s3 192.0.2.1:81\n" },
		  "Impact unknown\n" LOSES "shop/s1 and shop/s2\n" ADDS "shop/s3\n" },
		{ { .lines = " server s3 192.0.2.1:81 disabled\n" },
		  "OUTAGE\n" LOSES "shop/s1 and shop/s2\n" ADDS "shop/s3\n" },
		{ { .lines = " server s1 10.0.0.2:81\n" },
		  CALM LOSES "shop/s2\n" RESETS ": shop/s1 (from 10.0.0.1:81 to 10.0.0.2:81)\n" },
		{ { .lines = " server s1 10.0.0.1:82\n" },
		  "OUTAGE\n" LOSES "shop/s2\n" RESETS
		  ": shop/s1 (from 10.0.0.1:81 to 10.0.0.1:82)\n" },
		{ { .lines = " server s1 [2001:db8::1]:81\n" },
		  "Impact unknown\n" LOSES "shop/s2\n" RESETS
		  ": shop/s1 (from 10.0.0.1:81 to [2001:db8::1]:81)\n" },
		{ { .lines = " default-server disabled\n" S1 S2 },
		  "OUTAGE\n" DISABLES ": shop/s1 and shop/s2\n" },
		{ { .lines =
			    " default-server maxconn 9\n" S1 " server s2 10.0.0.2:81 maxconn 0\n" },
		  CALM ON_N1 "resets maxconn: shop/s1 (from unlimited to 9)\n" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_string_equal(reload(rows[i].site), rows[i].shown);
}

static void a_state_file_keeps_only_what_it_has(UNUSED void **state)
{
	struct site site = { .lines = STATE
			     " server s1 10.0.0.1:1 disabled\n server s2 10.0.0.2:81 disabled\n" };
	assert_string_equal(reload(site),
			    "Impact unknown\n" RESETS UNLESS
			    "shop/s1 (from 10.0.0.1:81 to 10.0.0.1:1)\n" DISABLES UNLESS
			    "shop/s1 and shop/s2\n");
	site.saved = SAVED("s1", "4", "81") SAVED("s2", "5", "81");
	assert_string_equal(reload(site), CALM DISABLES UNLESS "shop/s2\n");
	site.lines = STATE " server s1 10.0.0.2:1\n" S2;
	assert_string_equal(reload(site),
			    CALM RESETS ": shop/s1 (from 10.0.0.1:81 to 10.0.0.2:81)\n");
}

static void an_edit_may_explain_a_difference(UNUSED void **state)
{
	struct site site = { .lines = S1 " server s3 10.0.0.2:81\n" };
	struct error err;
	reload(site);
	assert_int_equal(action_risk(plan, preview), RISK_STOPS);
	site.report = EDIT;
	assert_string_equal(reload(site), CALM LOSES "shop/s2\n");
	assert_non_null(strstr(joined(&preview->notes), ADDS "shop/s3\n"));
	assert_int_equal(action_risk(plan, preview), RISK_LOW);
	assert_false(fix_guard_is_harmless(&(struct task){ .plan = plan, .preview = preview },
					   &(struct remedy_step){ 0 }, &err));
	assert_non_null(strstr(err.text, "differs from its haproxy.cfg"));
}

static void what_was_not_compared_is_stated(UNUSED void **state)
{
	reload((struct site){ .lines = NULL });
	assert_true(text_has_prefix(joined(&preview->notes), ON_N1 "could not be compared"));
	reload((struct site){ .lines = S1 ".if defined(BOTH)\n" S2 ".endif\n" });
	assert_non_null(strstr(joined(&preview->notes), "maps, ACLs, certificates"));
	assert_non_null(strstr(joined(&preview->notes), "compared with haproxy.cfg: shop\n"));
}

static void pacemaker_loses_what_the_next_host_lacks(UNUSED void **state)
{
	assert_string_equal(restart_on("n1", (struct site){ .lines = "", .other_lines = S1 S2 }),
			    "OUTAGE\n" LOSES "shop/s1 and shop/s2\n");
	assert_non_null(strstr(restart_on("n2", (struct site){ .lines = S1, .other_lines = S1 }),
			       LOSES "shop/s2\n"));
	assert_non_null(strstr(restart_on("n2", (struct site){ .lines = S1, .other_lines = NULL }),
			       LOSES "shop/s2\n"));
	assert_null(strstr(restart_on("n2", (struct site){ .lines = S1, .other_lines = S1 S2 }),
			   ON_N1));
	assert_null(strstr(restart_on("n2", (struct site){ .lines = S1 S2, .other_lines = S1 }),
			   ON_N1));
	begin((struct site){ .lines = "" });
	assert_string_equal(judge(), CALM);
}

/* The root cause for the service "shop", whose backend is unpublished; NULL: it is no service. */
static const struct hop *unpublished_root(const char *rules)
{
	static struct hop root;
	struct builder *b = builder_members("n1", "n2", NULL);
	end();
	builder_haproxy(b, "lb1");
	site_backend(b, "other", "10.0.0.1:82", NULL);
	builder_row(b, HAP_SERVER, "shop", "s1", "UP");
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP (UNPUB)")->numbers[HAP_STOT] = 5;
	const char *text = arena_printf(
		arena, "frontend f\n bind :80\n%sbackend shop\nbackend other\n", rules);
	cluster = site_join(b, report_of(text, NULL), "", NULL);
	struct path *path = path_build(cluster);
	const uint32_t service = path_service(path, "shop");
	if (service != PATH_NONE)
		root = *path_hop(path, path_hop(path, service)->root);
	path_free(path);
	return service == PATH_NONE ? NULL : &root;
}

static void an_unpublished_backend_is_down_only_as_a_last_resort(UNUSED void **state)
{
	assert_int_equal(unpublished_root(" default_backend shop\n")->fault, FAULT_UNPUBLISHED);
	assert_int_equal(unpublished_root(" use_backend shop\n")->fault, FAULT_UNPUBLISHED);
	assert_null(unpublished_root(" use_backend other\n default_backend shop\n"));
	assert_null(unpublished_root(" use_backend shop\n default_backend other\n"));
	assert_null(unpublished_root(" use_backend shop if { ssl_fc }\n default_backend other\n"));
}

static void any_servers_come_through_the_document(UNUSED void **state)
{
	struct random random = { 1 };
	for (int round = 0; round < 200; round++) {
		const int first = (int)random_between(&random, 0, 20);
		const int slots = (int)random_between(&random, 1, 9);
		const int port = (int)random_between(&random, 2, 65535);
		const int saved = (int)random_between(&random, first, first + slots - 1);
		const char *lines = arena_printf(arena, STATE " server-template s %d-%d [::1]:%d\n",
						 first, first + slots - 1, port);
		begin((struct site){ .lines = lines,
				     .saved = arena_printf(arena, SAVED("s%d", "0", "1"), saved) });
		const struct declared_proxy *backend =
			links_find_host(cluster, "n1")->facts->declared;
		assert_int_equal(backend->server_count, slots);
		for (int i = 0; i < slots; i++) {
			const struct declared_server *server = &backend->servers[i];
			assert_string_equal(server->name, arena_printf(arena, "s%d", first + i));
			assert_string_equal(server->address, "::1");
			assert_int_equal(server->port, port);
			assert_int_equal(server->saved_port, first + i == saved);
		}
	}
}

static void a_huge_template_is_left_unknown(UNUSED void **state)
{
	size_t count;
	const struct declared_proxy *proxies =
		declare("backend a\n server-template s 2000000000 x:1\nbackend b\n" S1, &count);
	assert_false(proxies[0].is_known);
	assert_int_equal(proxies[1].server_count, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unchanged_haproxy_loses_nothing),
		cmocka_unit_test(only_a_peer_keeps_a_stick_table),
		cmocka_unit_test(each_difference_is_named_and_counted),
		cmocka_unit_test(a_state_file_keeps_only_what_it_has),
		cmocka_unit_test(an_edit_may_explain_a_difference),
		cmocka_unit_test(what_was_not_compared_is_stated),
		cmocka_unit_test(pacemaker_loses_what_the_next_host_lacks),
		cmocka_unit_test(an_unpublished_backend_is_down_only_as_a_last_resort),
		cmocka_unit_test(any_servers_come_through_the_document),
		cmocka_unit_test(a_huge_template_is_left_unknown),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	end();
	arena_free(arena);
	return failed;
}
