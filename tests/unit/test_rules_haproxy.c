/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "support/plane.h"
#include "support/test.h"

static void backend_down_explains_its_servers(void **state)
{
	struct plane p = plane_new();
	for (int i = 0; i < 3; i++)
		plane_server(p.servers[i], i == 2 ? HAP_STATE_MAINT : HAP_STATE_DOWN,
			     i == 2 ? "MAINT" : "DOWN 1/2");
	plane_server(p.backend, HAP_STATE_DOWN, "DOWN");
	p.servers[0]->texts[HAP_CHECK_STATUS] = "L4CON";
	p.servers[0]->texts[HAP_LAST_CHK] = "Connection refused";
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "backend-down", "galera")->severity,
			 SEVERITY_CRITICAL);
	const struct problem *down = judged_find(&judged, "server-down", "galera/node1");
	assert_cause(&judged, down, "backend-down", "galera");
	assert_string_equal(down->text,
			    "server galera/node1 is down in HAProxy (L4CON, Connection refused)");
	assert_string_equal(problem_command(down), "nc -zvw3 10.0.0.1 3306");
	assert_int_equal(down->since_ms, BUILDER_NOW_MS - 30000);
	assert_cause(&judged, judged_find(&judged, "server-maint", "galera/node3"), "backend-down",
		     "galera");
	/* Pacemaker has it running there, which is worth a word of its own. */
	const struct problem *started =
		judged_find(&judged, "server-down-but-started", "galera/node1");
	assert_non_null(strstr(started->text, "galera-clone Promoted on node1"));
	assert_non_null(strstr(started->text, "Connection refused"));
	assert_int_equal(judged_count_top(&judged, SEVERITY_INFO), 1);
	judged_done(&judged);
}

/* HAProxy uses it again after several successful checks: the result of the last one is no reason for its state. */
static void a_server_whose_checks_succeed_again_is_coming_up(void **state)
{
	struct plane p = plane_new();
	plane_server(p.servers[0], HAP_STATE_DOWN, "DOWN 1/2");
	p.servers[0]->texts[HAP_CHECK_STATUS] = "L7OK";
	p.servers[0]->texts[HAP_LAST_CHK] = "Layer7 check passed";
	struct judged judged = judged_build(p.b);
	assert_string_equal(
		judged_find(&judged, "server-down", "galera/node1")->text,
		"server galera/node1 is down in HAProxy (health checks are passing again)");
	judged_done(&judged);
}

/* Galera's own port may answer while that of its check does not. */
static void a_suggested_command_uses_the_port_of_the_check(void **state)
{
	static const struct {
		const char *status;
		const char *command;
	} rows[] = {
		{ "L4CON", "nc -zvw3 10.0.0.1 9200" },
		{ "L6RSP", "timeout 10 openssl s_client -connect 10.0.0.1:9200 </dev/null" },
		{ "L7STS", "curl -i http://10.0.0.1:9200/" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		plane_server(p.servers[0], HAP_STATE_DOWN, "DOWN");
		p.servers[0]->texts[HAP_CHECK_STATUS] = rows[i].status;
		builder_server_state(p.b, p.servers[0], 0)->check_port = 9200;
		struct judged judged = judged_build(p.b);
		assert_string_equal(
			problem_command(judged_find(&judged, "server-down", "galera/node1")),
			rows[i].command);
		judged_done(&judged);
	}
}

static void backend_down_has_the_reason_that_its_servers_share(void **state)
{
	static const char *const last[] = { "Connection refused", "No route to host" };
	for (int differ = 0; differ <= 1; differ++) {
		struct plane p = plane_new();
		for (int i = 0; i < 3; i++) {
			plane_server(p.servers[i], HAP_STATE_DOWN, "DOWN");
			p.servers[i]->texts[HAP_CHECK_STATUS] = "L4CON";
			p.servers[i]->texts[HAP_LAST_CHK] = last[i == 1 && differ];
		}
		plane_server(p.backend, HAP_STATE_DOWN, "DOWN");
		struct judged judged = judged_build(p.b);
		const struct problem *down = judged_find(&judged, "backend-down", "galera");
		assert_string_equal(down->text,
				    differ ? "backend galera is down: no server is available"
					   : "backend galera is down (L4CON, Connection refused)");
		assert_string_equal(problem_command(down),
				    differ ? "nc -zvw3 10.0.0.1 3306"
					   : "ssh node1 ss -ltnp sport = :3306");
		judged_done(&judged);
	}
}

/* A checked server that is up there shows that the host runs. */
static void an_unchecked_server_is_only_doubted_where_no_other_answers(void **state)
{
	for (int answers = 0; answers <= 1; answers++) {
		struct plane p = plane_new();
		plane_lose(&p, 1);
		p.nodes[1]->expected_up = TRI_FALSE;
		plane_stop(p.galera[1]);
		if (!answers)
			plane_server(p.servers[1], HAP_STATE_DOWN, "DOWN");
		for (int i = 0; i < 2; i++) {
			builder_row(p.b, HAP_SERVER, i == 0 ? "img" : "css", "node1", "no check");
			builder_row(p.b, HAP_SERVER, i == 0 ? "img" : "css", "node2", "no check");
			builder_row(p.b, HAP_BACKEND, i == 0 ? "img" : "css", "BACKEND", "UP");
		}
		struct judged judged = judged_build(p.b);
		const struct problem *offline = judged_find(&judged, "node-offline", "node2");
		assert_string_equal(problem_command(offline),
				    answers ? "ssh node2 systemctl start pacemaker"
					    : "holter do server-maint img/node2");
		assert_string_equal(
			PROBLEM_OTHERWISE(offline),
			answers ? "if node2 does not respond, power it on"
				: "repeat for its other servers without a health check; if the "
				  "shutdown was a mistake, power node2 on, or");
		assert_string_equal(judged.problems->users,
				    answers ? "every checked service is up"
					    : "requests to img and css may be failing: their "
					      "servers on node2 have no health checks");
		judged_done(&judged);
	}
}

/* The plane with node2 stopped and its checked server down; the backend "img" has an unchecked server there. */
static struct plane plane_with_unchecked(bool has_second)
{
	struct plane p = plane_new();
	plane_lose(&p, 1);
	p.nodes[1]->expected_up = TRI_FALSE;
	plane_stop(p.galera[1]);
	plane_server(p.servers[1], HAP_STATE_DOWN, "DOWN");
	if (has_second)
		builder_row(p.b, HAP_SERVER, "img", "node1", "no check");
	builder_row(p.b, HAP_SERVER, "img", "node2", "no check");
	builder_row(p.b, HAP_BACKEND, "img", "BACKEND", "UP");
	return p;
}

static void assert_offline_step(struct plane *p, const char *command)
{
	struct judged judged = judged_build(p->b);
	assert_string_equal(problem_command(judged_find(&judged, "node-offline", "node2")),
			    command);
	judged_done(&judged);
}

static void a_server_that_may_still_serve_is_not_taken_out(void **state)
{
	static const char start[] = "ssh node2 systemctl start pacemaker";
	struct plane p = plane_with_unchecked(true);
	assert_offline_step(&p, "holter do server-maint img/node2");
	p = plane_with_unchecked(false); /* the last one of its backend */
	assert_offline_step(&p, start);
	p = plane_with_unchecked(false); /* the other one is on the same host */
	builder_row(p.b, HAP_SERVER, "css", "node2", "no check")->texts[HAP_ADDR] = "192.0.2.77:80";
	builder_row(p.b, HAP_SERVER, "css", "b", "no check")->texts[HAP_ADDR] = "192.0.2.77:81";
	builder_row(p.b, HAP_BACKEND, "css", "BACKEND", "UP");
	assert_offline_step(&p, start);
	p = plane_with_unchecked(true); /* the host runs */
	p.members[1]->member = TRI_TRUE;
	assert_offline_step(&p, start);
	p = plane_with_unchecked(true); /* no check says anything about the host */
	plane_server(p.servers[1], HAP_STATE_NO_CHECK, "no check");
	assert_offline_step(&p, start);
}

/* The state of a backup server is no reason while there are ordinary servers. */
static void backend_down_has_the_reason_of_those_that_should_serve(void **state)
{
	static const struct {
		const char *status;
		const char *words;
	} cases[] = {
		{ "NOLB", " (health check returned 404: no new sessions)" },
		{ "MAINT", ": all 2 servers are in maintenance" },
		{ "DOWN", " (L7STS, HTTP status 503)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		for (int server = 0; server < 3; server++) {
			bool backup = server == 2;
			struct hap_row *row = builder_row(b, HAP_SERVER, "web", plane_names[server],
							  backup ? "DOWN" : cases[i].status);
			row->numbers[HAP_BCK] = backup;
			row->numbers[HAP_CHECK_CODE] = backup ? -1 : 404;
			row->texts[HAP_CHECK_STATUS] = backup ? "L4CON" : "L7STS";
			row->texts[HAP_LAST_CHK] =
				backup ? "Connection refused" : "HTTP status 503";
		}
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
		struct judged judged = judged_build(b);
		char text[200];
		snprintf(text, sizeof(text), "backend web is down%s", cases[i].words);
		assert_string_equal(judged_find(&judged, "backend-down", "web")->text, text);
		judged_done(&judged);
	}
}

static void free_slots_of_a_template_are_one_line(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	char names[30][8];
	for (int i = 0; i < 30; i++) {
		snprintf(names[i], sizeof(names[i]), "s%d", i + 1);
		builder_row(b, HAP_SERVER, "web", names[i], i < 1 ? "UP" : "MAINT (resolution)");
	}
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	builder_row(b, HAP_SERVER, "mail", "m1", "UP");
	builder_row(b, HAP_SERVER, "mail", "m2", "MAINT (resolution)"); /* its name is wrong */
	builder_row(b, HAP_BACKEND, "mail", "BACKEND", "UP");
	struct judged judged = judged_build(b);
	const struct problem *slots = judged_find(&judged, "server-no-address", "web");
	assert_int_equal(slots->severity, SEVERITY_INFO);
	assert_string_equal(slots->text,
			    "backend web has 29 servers without an address: starting with s2");
	judged_find(&judged, "server-maint", "mail/m2");
	judged_find(&judged, "backend-margin", "mail");
	assert_int_equal(judged.problems->count, 3);
	assert_int_equal(judged.cluster->node_count, 3); /* s1, m1, m2 */
	judged_done(&judged);
}

static void a_backend_whose_servers_all_drain_says_so(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	for (int i = 0; i < 3; i++)
		builder_row(b, HAP_SERVER, "web", plane_names[i], "DRAIN");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
	struct judged judged = judged_build(b);
	assert_string_equal(judged_find(&judged, "backend-down", "web")->text,
			    "backend web is down: all 3 servers are draining");
	judged_done(&judged);
}

/* HAProxy reports these servers as in maintenance, but no command can end it. */
static void a_backend_with_unresolved_names_is_reported(void **state)
{
	for (int named = 0; named <= 1; named++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		for (int i = 0; i < 3; i++)
			builder_row(b, HAP_SERVER, "web", plane_names[i],
				    i == 0 && named == 1 ? "MAINT" : "MAINT (resolution)");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
		struct judged judged = judged_build(b);
		const struct problem *down = judged_find(&judged, "backend-down", "web");
		if (named == 1) {
			assert_string_equal(down->text,
					    "backend web is down: all servers are out of rotation");
			assert_string_equal(problem_command(down),
					    "holter do server-ready web/node1");
			assert_null(PROBLEM_OTHERWISE(down));
		} else {
			assert_string_equal(
				down->text,
				"backend web is down: its servers' names do not resolve");
			assert_null(problem_command(down));
		}
		judged_done(&judged);
	}
}

/* A person puts servers into maintenance in one HAProxy: others may continue to use them. */
static void a_backend_that_is_down_names_the_haproxy_that_was_read(void **state)
{
	for (int others = 0; others <= 1; others++) {
		struct plane p = plane_new();
		p.balancer->node = "node1";
		plane_server(p.backend, HAP_STATE_DOWN, "DOWN");
		for (int i = 0; i < 3; i++)
			plane_server(p.servers[i], HAP_STATE_MAINT, "MAINT");
		if (others == 1) /* beside the one in the group */
			builder_run(p.b,
				    builder_resource(p.b, NULL, PCMK_PRIMITIVE, "lb",
						     "systemd:haproxy"),
				    PCMK_ROLE_STARTED, "node2");
		struct judged judged = judged_build(p.b);
		assert_string_equal(
			judged_find(&judged, "backend-down", "galera")->text,
			others == 1 ? "backend galera is down in node1's HAProxy: all 3 servers "
				      "are in maintenance"
				    : "backend galera is down: all 3 servers are in maintenance");
		judged_done(&judged);
	}
}

static void server_down_by_design_is_an_information(void **state)
{
	struct plane p = plane_new(); /* only the promoted one serves */
	plane_server(p.servers[1], HAP_STATE_DOWN, "DOWN");
	plane_server(p.servers[2], HAP_STATE_DOWN, "DOWN");
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "server-down", "galera/node2")->severity,
			 SEVERITY_INFO);
	assert_no_problem(&judged, "backend-degraded");
	assert_no_problem(&judged, "server-down-but-started");
	assert_int_equal(judged.problems->verdict, SEVERITY_OK);
	judged_done(&judged);

	p = plane_new(); /* the promoted one does not serve: not by design */
	plane_server(p.servers[0], HAP_STATE_DOWN, "DOWN");
	judged = judged_build(p.b);
	const struct problem *down = judged_find(&judged, "server-down", "galera/node1");
	assert_int_equal(down->severity, SEVERITY_WARNING);
	assert_cause(&judged, down, "backend-degraded", "galera");
	judged_find(&judged, "server-down-but-started", "galera/node1");
	judged_done(&judged);

	p = plane_new(); /* a primitive runs once */
	for (int i = 0; i < 3; i++)
		builder_row(p.b, HAP_SERVER, "vip", plane_names[i], i == 0 ? "UP" : "DOWN");
	builder_row(p.b, HAP_BACKEND, "vip", "BACKEND", "UP");
	judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "server-down", "vip/node2")->severity, SEVERITY_INFO);
	assert_no_problem(&judged, "backend-degraded");
	judged_done(&judged);
}

static void the_last_server_of_a_backend_is_told(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	for (int i = 0; i < 3; i++)
		builder_row(b, HAP_SERVER, "web", plane_names[i], i == 0 ? "UP" : "DOWN")
			->texts[HAP_ADDR] = i == 1 ? "10.0.0.2:80" : "10.0.0.3:80";
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct judged judged = judged_build(b);
	const struct problem *degraded = judged_find(&judged, "backend-degraded", "web");
	assert_string_equal(degraded->text, "backend web has lost 2 of 3 servers: only one left");
	assert_string_equal(problem_command(degraded), "nc -zvw3 10.0.0.2 80");
	judged_done(&judged);
}

static void a_backend_with_unresolved_names_has_a_next_step(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	struct hap_row *row = builder_row(b, HAP_SERVER, "web", "s1", "MAINT (resolution)");
	row->numbers[HAP_ACT] = 1;
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
	struct judged judged = judged_build(b);
	const struct problem *down = judged_find(&judged, "backend-down", "web");
	assert_string_equal(down->text, "backend web is down: its server's name does not resolve");
	assert_non_null(
		strstr(PROBLEM_OTHERWISE(down), "each name server in the resolvers section"));
	judged_done(&judged);
}

/* The group is an address, which runs on one node; the web servers were up on all. */
static void a_backend_is_not_judged_by_a_group_of_its_name(void **state)
{
	struct builder *b = builder_members("node1", "node2", "node3", NULL);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
	builder_run(b,
		    builder_resource(b, group, PCMK_PRIMITIVE, "web-ip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "node1");
	builder_haproxy(b, "node1");
	for (int i = 0; i < 3; i++) {
		struct hap_row *row =
			builder_row(b, HAP_SERVER, "web", plane_names[i], i == 0 ? "UP" : "DOWN");
		row->numbers[HAP_ACT] = 1;
		row->numbers[HAP_CHKDOWN] = i > 0;
		row->numbers[HAP_LASTCHG] = i == 0 ? 3600 : 24;
	}
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct judged judged = judged_build(b);
	assert_string_equal(judged_find(&judged, "backend-degraded", "web")->text,
			    "backend web has lost 2 of 3 servers: only one left");
	assert_int_equal(judged_find(&judged, "server-down", "web/node2")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);
}

static void a_backup_that_serves_alone_is_called_so(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	for (int i = 0; i < 3; i++) {
		struct hap_row *row =
			builder_row(b, HAP_SERVER, "web", plane_names[i], i == 0 ? "UP" : "DOWN");
		row->numbers[HAP_ACT] = i != 0;
		row->numbers[HAP_BCK] = i == 0;
	}
	struct hap_row *backend = builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	backend->numbers[HAP_ACT] = 0;
	backend->numbers[HAP_BCK] = 1;
	struct judged judged = judged_build(b);
	assert_string_equal(
		judged_find(&judged, "backend-degraded", "web")->text,
		"backend web has lost 2 of 3 servers: only a backup server is handling requests");
	judged_done(&judged);
}

static void backups_that_serve_together_are_counted(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	for (int i = 0; i < 3; i++) {
		struct hap_row *row =
			builder_row(b, HAP_SERVER, "web", plane_names[i], i == 0 ? "DOWN" : "UP");
		row->numbers[HAP_ACT] = i == 0;
		row->numbers[HAP_BCK] = i != 0;
		row->numbers[HAP_WEIGHT] = 1;
	}
	struct hap_row *backend = builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	backend->numbers[HAP_ACT] = 0;
	backend->numbers[HAP_BCK] = 2;
	backend->numbers[HAP_WEIGHT] = 2; /* option allbackups */
	struct judged judged = judged_build(b);
	assert_string_equal(
		judged_find(&judged, "backend-degraded", "web")->text,
		"backend web has lost 1 of 3 servers: 2 backup servers are handling requests");
	judged_done(&judged);
}

/* Below the node that explains it the first question is whether people still get answers: they do not where the address
 * that they use is down, too. */
static void expect_below_its_cause(bool address, const char *text)
{
	struct plane p = plane_new();
	if (address) {
		plane_stop(p.vip);
		builder_run(p.b, p.vip, PCMK_ROLE_STARTED, "node3");
	}
	for (int i = 0; i < 3; i++)
		builder_row(p.b, HAP_SERVER, "web", plane_names[i], i == 2 ? "DOWN" : "UP");
	builder_row(p.b, HAP_BACKEND, "web", "BACKEND", "UP");
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	const struct problem *web = judged_find(&judged, "backend-degraded", "web");
	assert_cause(&judged, web, "node-unclean", "node3");
	assert_string_equal(web->text, text);
	judged_done(&judged);
}

/* Slots for backups that a template keeps free are no servers. */
static void free_slots_are_not_missed_below_a_cause(void **state)
{
	static const char *const slots[] = { "b1", "b2", "b3", "b4" };
	struct plane p = plane_new();
	for (int i = 0; i < 3; i++)
		builder_row(p.b, HAP_SERVER, "web", plane_names[i], i == 2 ? "DOWN" : "UP");
	for (size_t i = 0; i < ARRAY_SIZE(slots); i++)
		builder_row(p.b, HAP_SERVER, "web", slots[i], "MAINT (resolution)")
			->numbers[HAP_BCK] = 1;
	builder_row(p.b, HAP_BACKEND, "web", "BACKEND", "UP");
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "backend-degraded", "web")->text,
			    "backend web is still up, with 2 of 3 servers");
	judged_done(&judged);
}

static void a_backend_below_its_cause_is_reported_as_still_up(void **state)
{
	expect_below_its_cause(false, "backend web is still up, with 2 of 3 servers");
	expect_below_its_cause(true, "backend web has lost 1 of 3 servers");
}

static void the_last_server_that_is_left_in_use_is_told(void **state)
{
	static const char *const others[][2] = { { "MAINT", "DRAIN" },
						 { "MAINT", "UP" },
						 { "MAINT", "" } };
	for (size_t k = 0; k < ARRAY_SIZE(others); k++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		builder_row(b, HAP_SERVER, "web", "node1", "UP");
		builder_row(b, HAP_SERVER, "web", "node2", others[k][0]);
		builder_row(b, HAP_SERVER, "web", "node3", others[k][1]);
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		builder_row(b, HAP_SERVER, "spare", "node1", "MAINT");
		builder_row(b, HAP_BACKEND, "spare", "BACKEND", "UP");
		struct judged judged = judged_build(b);
		assert_no_problem(&judged, "backend-degraded");
		if (k == 0) {
			const struct problem *last = judged_find(&judged, "backend-margin", "web");
			assert_int_equal(last->severity, SEVERITY_INFO);
			assert_string_equal(last->text,
					    "backend web has only one of 3 servers in rotation");
			assert_cause(&judged, judged_find(&judged, "server-drain", "web/node3"),
				     "backend-margin", "web");
		} else {
			assert_no_problem(&judged, "backend-margin");
		}
		judged_done(&judged);
	}
}

static void the_instances_with_one_server_in_use_are_named(void **state)
{
	static const char *const instances[] = { "lb1", "lb2", "lb3" };
	struct builder *b = builder_new();
	for (size_t i = 0; i < ARRAY_SIZE(instances); i++) {
		builder_haproxy(b, instances[i]);
		builder_row(b, HAP_SERVER, "web", "node1", "UP");
		builder_row(b, HAP_SERVER, "web", "node2", i == 0 ? "UP" : "MAINT");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	}
	struct judged judged = judged_build(b);
	assert_string_equal(
		judged_find(&judged, "backend-margin", "web")->text,
		"backend web has only one of 2 servers in rotation; seen by HAProxy lb2, lb3");
	judged_done(&judged);
}

static void instances_that_say_the_same_are_one_problem(void **state)
{
	struct builder *b = builder_new();
	static const char *const instances[] = { "ctl1", "ctl2", "ctl3", "ctl4", "ctl5" };
	for (int i = 0; i < 5; i++) {
		builder_haproxy(b, instances[i]);
		builder_row(b, HAP_SERVER, "api", "web1", "DOWN");
		builder_row(b, HAP_SERVER, "api", "web2", i == 1 ? "DRAIN" : "UP");
		builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	}
	struct judged judged = judged_build(b);
	assert_null(strstr(judged_find(&judged, "server-down", "api/web1")->text, "seen in"));
	assert_non_null(strstr(judged_find(&judged, "server-drain", "api/web2")->text,
			       "; seen by HAProxy ctl2"));
	assert_int_equal(judged.problems->count, 3);
	judged_done(&judged);
}

static void the_worst_of_several_instances_is_told_of_a_backend(void **state)
{
	static const struct {
		const char *words;
		const char *servers[4][3]; /* by instance */
	} cases[] = {
		{ "backend api has lost 2 of 3 servers: only one left; seen by HAProxy ctl2, ctl3",
		  { { "DOWN", "UP", "UP" },
		    { "DOWN", "UP", "DOWN" },
		    { "DOWN", "DOWN", "UP" },
		    { "UP", "UP", "DOWN" } } },
		{ "backend api has lost 1 of 3 servers",
		  { { "DOWN", "UP", "UP" },
		    { "DOWN", "UP", "UP" },
		    { "DOWN", "UP", "UP" },
		    { "DOWN", "UP", "UP" } } },
	};
	static const char *const instances[] = { "ctl1", "ctl2", "ctl3", "ctl4" };
	for (size_t c = 0; c < ARRAY_SIZE(cases); c++) {
		struct builder *b = builder_new();
		for (size_t i = 0; i < ARRAY_SIZE(instances); i++) {
			builder_haproxy(b, instances[i]);
			for (int server = 0; server < 3; server++)
				builder_row(b, HAP_SERVER, "api", plane_names[server],
					    cases[c].servers[i][server]);
			builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
		}
		struct judged judged = judged_build(b);
		assert_string_equal(judged_find(&judged, "backend-degraded", "api")->text,
				    cases[c].words);
		judged_done(&judged);
	}
}

/* One HAProxy has lost all servers of a backend, and others some: these are two things, each told in its own words. */
static void a_backend_that_is_down_in_one_instance_and_degraded_in_others(void **state)
{
	struct builder *b = builder_new();
	static const char *const instances[] = { "ctl1", "ctl2", "ctl3" };
	for (int i = 0; i < 3; i++) {
		builder_haproxy(b, instances[i]);
		for (int server = 0; server < 3; server++)
			builder_row(b, HAP_SERVER, "api", plane_names[server],
				    i == 0 || server < i ? "DOWN" : "UP");
		builder_row(b, HAP_BACKEND, "api", "BACKEND", i == 0 ? "DOWN" : "UP");
	}
	struct judged judged = judged_build(b);
	assert_non_null(strstr(judged_find(&judged, "backend-down", "api")->text,
			       "; seen by HAProxy ctl1"));
	assert_string_equal(
		judged_find(&judged, "backend-degraded", "api")->text,
		"backend api has lost 2 of 3 servers: only one left; seen by HAProxy ctl3");
	judged_done(&judged);
}

static void why_is_told_where_all_instances_say_the_same(void **state)
{
	struct builder *b = builder_new();
	for (int i = 0; i < 2; i++) {
		builder_haproxy(b, plane_names[i]);
		const struct hap_row *row = builder_row(b, HAP_SERVER, "api", "web1", "MAINT");
		builder_server_state(b, row, SERVER_FORCED_MAINT);
		row = builder_row(b, HAP_SERVER, "api", "web2", "MAINT");
		builder_server_state(b, row,
				     SERVER_FORCED_MAINT | (i == 0 ? SERVER_CONFIGURED_MAINT : 0));
		builder_row(b, HAP_SERVER, "api", "web3", "UP");
	}
	struct judged judged = judged_build(b);
	const struct problem *same = judged_find(&judged, "server-maint", "api/web1");
	assert_string_equal(same->text, "server api/web1 is in maintenance (set by an operator)");
	assert_non_null(strstr(same->evidence, "status=\"MAINT\" admin_state=1"));
	assert_string_equal(judged_find(&judged, "server-maint", "api/web2")->text,
			    "server api/web2 is in maintenance");
	judged_done(&judged);
}

static void tracking_server_is_told_below_the_tracked(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "a", "s", "DOWN")->texts[HAP_TRACKED] = "b/s";
	builder_row(b, HAP_SERVER, "a", "m", "MAINT (via b/m)");
	builder_row(b, HAP_SERVER, "b", "s", "DOWN");
	builder_row(b, HAP_SERVER, "b", "m", "MAINT");
	struct judged judged = judged_build(b);
	assert_cause(&judged, judged_find(&judged, "server-down", "a/s"), "server-down", "b/s");
	assert_non_null(strstr(judged_find(&judged, "server-maint", "a/m")->text, "(tracks b/m)"));
	judged_done(&judged);
}

static void drained_servers_are_told_below_the_node_that_is_out_of_service(void **state)
{
	struct plane p = plane_new();
	p.nodes[1]->standby = TRI_TRUE;
	plane_server(p.servers[1], HAP_STATE_DRAIN, "DRAIN");
	struct judged judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "server-drain", "galera/node2"), "node-standby",
		     "node2");
	judged_done(&judged);
}

static void limits_are_told_near_and_full(void **state)
{
	struct plane p = plane_new();
	p.frontend->numbers[HAP_SLIM] = 100;
	p.frontend->numbers[HAP_SCUR] = 89;
	p.servers[0]->numbers[HAP_SLIM] = 10;
	p.servers[0]->numbers[HAP_SCUR] = 10; /* a server that is full queues: near, not full */
	p.backend->numbers[HAP_QCUR] = 7;
	p.backend->numbers[HAP_SLIM] = 10; /* fullconn limits nothing */
	p.backend->numbers[HAP_SCUR] = 900;
	builder_row(p.b, HAP_LISTENER, "galera", "sock-1", "FULL");
	struct hap_row *huge = builder_row(p.b, HAP_FRONTEND, "huge", "FRONTEND", "OPEN");
	huge->numbers[HAP_SLIM] = INT64_MAX;
	huge->numbers[HAP_SCUR] = INT64_MAX - 1;
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_index(&judged, "sessions-near-limit", "galera"), PROBLEM_NO_CAUSE);
	assert_string_equal(judged_find(&judged, "sessions-near-limit", "galera/node1")->text,
			    "server galera/node1 is near the session limit: 10 of 10 sessions; 7 "
			    "requests queued");
	judged_find(&judged, "sessions-near-limit", "huge");
	assert_int_equal(judged_find(&judged, "frontend-full", "galera/sock-1")->severity,
			 SEVERITY_CRITICAL);
	assert_int_equal(judged.problems->count, 3);
	judged_done(&judged);

	p = plane_new();
	p.frontend->numbers[HAP_SLIM] = p.frontend->numbers[HAP_SCUR] = 100;
	judged = judged_build(p.b);
	assert_non_null(
		strstr(judged_find(&judged, "frontend-full", "galera")->text, "100 of 100"));
	judged_done(&judged);
}

/* HAProxy continues to use a failing server if its check does not notice, or if it has no check. If all servers of a
 * backend fail like this, users get nothing but errors. */
static void unnoticed_failures_are_reported_with_the_backend(void **state)
{
	static const enum hap_number failures[] = { HAP_ECON, HAP_ERESP, HAP_HRSP_5XX };
	for (int i = 0; i < 18; i++) {
		bool checked = i < 9;
		int failing = 1 + i % 3;
		struct plane p = plane_new();
		for (int k = 0; k < 3; k++) {
			if (!checked)
				plane_server(p.servers[k], HAP_STATE_NO_CHECK, "no check");
			p.servers[k]->numbers[HAP_STOT] = 100;
			p.servers[k]->numbers[failures[i / 3 % 3]] = k < failing ? 99 : 1;
		}
		struct judged judged = judged_build(p.b);
		const struct problem *server =
			judged_find(&judged, "server-fails-requests", "galera/node1");
		assert_int_equal(server->severity, SEVERITY_WARNING);
		assert_non_null(strstr(server->text, checked ? "its health check passes"
							     : "it has no health check"));
		if (failing < 3) {
			assert_no_cause(server);
		} else {
			assert_cause(&judged, server, "server-fails-requests", "galera");
			assert_int_equal(judged.problems->verdict, SEVERITY_CRITICAL);
		}
		judged_done(&judged);
	}
}

/* HAProxy counts each try as a session, and spreads few requests over all servers. */
static void a_backend_needs_enough_requests_to_count_as_failing(void **state)
{
	for (int64_t asked = 3; asked <= 4; asked++) {
		struct plane p = plane_new();
		for (int i = 0; i < 3; i++) {
			plane_server(p.servers[i], HAP_STATE_NO_CHECK, "no check");
			p.servers[i]->numbers[HAP_LBTOT] = p.servers[i]->numbers[HAP_ECON] = asked;
			p.servers[i]->numbers[HAP_WRETR] = 3 * asked;
			p.servers[i]->numbers[HAP_STOT] = 4 * asked;
		}
		struct judged judged = judged_build(p.b);
		bool told = judged_index(&judged, "server-fails-requests", "galera") !=
			    PROBLEM_NO_CAUSE;
		assert_int_equal(told, asked == 4);
		judged_done(&judged);
	}
}

/* HAProxy 2.6's counters for ten requests: many servers end a connection with a reset, also after a good answer. */
static void a_server_that_has_answered_fails_nothing(void **state)
{
	static const struct {
		int64_t eresp, aborts, good;
		bool told;
	} rows[] = {
		{ 10, 10, -1, false }, /* TCP: an answer, and a reset */
		{ 10, 10, 10, false }, /* the same by HTTP */
		{ 20, 0, 0, true }, /* a reset without an answer is counted twice … */
		{ 10, 0, 5, false }, /* … also where half of them are answered */
		{ 10, 0, 0, true }, /* no answer in time */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		for (int k = 0; k < 3; k++) {
			p.servers[k]->numbers[HAP_STOT] = p.servers[k]->numbers[HAP_LBTOT] = 10;
			p.servers[k]->numbers[HAP_ERESP] = rows[i].eresp;
			p.servers[k]->numbers[HAP_SRV_ABRT] = rows[i].aborts;
			p.servers[k]->numbers[HAP_HRSP_2XX] = rows[i].good;
		}
		struct judged judged = judged_build(p.b);
		bool told = judged_index(&judged, "server-fails-requests", "galera") !=
			    PROBLEM_NO_CAUSE;
		assert_int_equal(told, rows[i].told);
		judged_done(&judged);
	}
}

static void a_backend_of_unchecked_servers_may_have_weight_0(void **state)
{
	struct plane p = plane_new();
	for (int i = 0; i < 3; i++) {
		plane_server(p.servers[i], HAP_STATE_NO_CHECK, "no check");
		p.servers[i]->numbers[HAP_WEIGHT] = 0;
	}
	plane_server(p.backend, HAP_STATE_DOWN, "DOWN");
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "backend-down", "galera")->text,
			    "backend galera is down: all servers have weight 0");
	judged_done(&judged);
}

/* A weight of 0 and the role of a backup keep clients away, though the server is up. */
static void servers_in_reserve_get_no_requests(void **state)
{
	static const struct {
		int64_t weight;
		int64_t backup;
		const char *other; /* the state of the other server */
		bool told;
	} rows[] = {
		{ 1, 0, "UP", true },   { 0, 0, "UP", false },   { 1, 1, "UP", false },
		{ 1, 1, "DOWN", true }, { 1, 1, "MAINT", true }, { 0, 1, "DOWN", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_pacemaker(b);
		builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
		builder_node(b, "node2", "2", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "shop", "node1", rows[i].other);
		struct hap_row *row = builder_row(b, HAP_SERVER, "shop", "node2", "UP");
		row->numbers[HAP_WEIGHT] = rows[i].weight;
		row->numbers[HAP_BCK] = rows[i].backup;
		builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
		struct judged judged = judged_build(b);
		bool told = judged_index(&judged, "server-up-on-standby-node", "shop/node2") !=
			    PROBLEM_NO_CAUSE;
		if (told != rows[i].told)
			fail_msg("row %zu", i);
		judged_done(&judged);
	}
}

/* A backup that is ready is no lack of servers; one of weight 0 is as good as none where others were taken out. */
static void a_backup_is_a_margin(void **state)
{
	for (int backup = 0; backup <= 1; backup++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "shop", "s1", "UP");
		builder_row(b, HAP_SERVER, "shop", "s2", "DRAIN");
		builder_row(b, HAP_SERVER, "shop", "s3", "UP")
			->numbers[backup ? HAP_BCK : HAP_WEIGHT] = backup;
		builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
		struct judged judged = judged_build(b);
		assert_int_equal(judged_index(&judged, "backend-margin", "shop") ==
					 PROBLEM_NO_CAUSE,
				 backup);
		judged_done(&judged);
	}
}

/* Three backends with the server on one node down; in the second round, two of them have no other server. */
static void servers_of_one_node_are_one_cause(void **state)
{
	static const char *const backends[] = { "api", "mail", "web" };
	for (int gone = 0; gone <= 1; gone++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		for (size_t k = 0; k < ARRAY_SIZE(backends); k++) {
			bool all = gone > 0 && k > 0;
			for (int i = 0; i < 3; i++) {
				bool down = i == 1 || all;
				struct hap_row *row =
					builder_row(b, HAP_SERVER, backends[k], plane_names[i],
						    down ? "DOWN" : "UP");
				row->texts[HAP_CHECK_STATUS] = down ? "L4CON" : "L7OK";
				row->texts[HAP_LAST_CHK] = down ? "Connection refused" : "";
			}
			builder_row(b, HAP_BACKEND, backends[k], "BACKEND", all ? "DOWN" : "UP");
		}
		struct judged judged = judged_build(b);
		if (gone > 0) {
			/* A backend without any server is not this node's fault, and only one server remains. */
			assert_no_problem(&judged, "node-servers-down");
			judged_done(&judged);
			continue;
		}
		assert_string_equal(
			judged_find(&judged, "node-servers-down", "node2")->text,
			"node2 has all 3 backend servers down (L4CON, Connection refused)");
		assert_cause(&judged, judged_find(&judged, "backend-degraded", "web"),
			     "node-servers-down", "node2");
		assert_cause(&judged, judged_find(&judged, "server-down", "api/node2"),
			     "node-servers-down", "node2");
		assert_int_equal(judged_count_top(&judged, SEVERITY_INFO), 1);
		judged_done(&judged);
	}
}

static void a_node_that_refuses_connections_names_the_ports(void **state)
{
	static const struct {
		const char *addresses[4];
		const char *text;
		int check_port; /* of the first, if it is another one; -1: unknown */
	} cases[] = {
		{ { "10.0.0.2:80", "10.0.0.2:80", "10.0.0.2:80", "10.0.0.2:80" },
		  "node2 is refusing connections on port 80",
		  0 },
		{ { "10.0.0.2:80", "10.0.0.2:81", "10.0.0.2:80", "10.0.0.2:80" },
		  "node2 is refusing connections on ports 80 and 81",
		  0 },
		{ { "10.0.0.2:80", "10.0.0.2:81", "10.0.0.2:82", "10.0.0.2:80" },
		  "node2 is refusing connections on ports 80, 81 and 82",
		  0 },
		{ { "10.0.0.2:80", "10.0.0.2:81", "10.0.0.2:82", "10.0.0.2:83" },
		  "node2 is refusing connections on ports 80, 81 and others",
		  0 },
		{ { "10.0.0.2:80", "/run/web", "10.0.0.2:82", "10.0.0.2:83" },
		  "node2 has all 4 backend servers down (L4CON, Connection refused)",
		  0 },
		{ { "10.0.0.2:3306", "10.0.0.2:80", "10.0.0.2:80", "10.0.0.2:80" },
		  "node2 is refusing connections on ports 9200 and 80",
		  9200 },
		{ { "10.0.0.2:3306", "10.0.0.2:80", "10.0.0.2:80", "10.0.0.2:80" },
		  "node2 has all 4 backend servers down (L4CON, Connection refused)",
		  -1 },
	};
	static const char *const backends[] = { "api", "mail", "shop", "web" };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		builder_corosync_node(b, 1, "node1", "10.0.0.1");
		builder_corosync_node(b, 2, "node2", "10.0.0.2");
		builder_haproxy(b, "lb1");
		for (size_t k = 0; k < ARRAY_SIZE(backends); k++) {
			builder_row(b, HAP_SERVER, backends[k], "node1", "UP");
			struct hap_row *row =
				builder_row(b, HAP_SERVER, backends[k], "node2", "DOWN");
			row->texts[HAP_CHECK_STATUS] = "L4CON";
			row->texts[HAP_LAST_CHK] = "Connection refused";
			row->texts[HAP_ADDR] = cases[i].addresses[k];
			if (k > 0 || cases[i].check_port >= 0)
				builder_server_state(b, row, 0)->check_port =
					k == 0 ? cases[i].check_port : 0;
			builder_row(b, HAP_BACKEND, backends[k], "BACKEND", "UP");
		}
		struct judged judged = judged_build(b);
		const struct problem *p = judged_find(&judged, "node-servers-down", "node2");
		assert_string_equal(p->text, cases[i].text);
		assert_string_equal(problem_command(p),
				    "ssh node2 journalctl --identifier=systemd --lines=20");
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(backend_down_explains_its_servers),
		cmocka_unit_test(a_server_whose_checks_succeed_again_is_coming_up),
		cmocka_unit_test(a_suggested_command_uses_the_port_of_the_check),
		cmocka_unit_test(backend_down_has_the_reason_that_its_servers_share),
		cmocka_unit_test(a_server_that_may_still_serve_is_not_taken_out),
		cmocka_unit_test(an_unchecked_server_is_only_doubted_where_no_other_answers),
		cmocka_unit_test(backend_down_has_the_reason_of_those_that_should_serve),
		cmocka_unit_test(free_slots_of_a_template_are_one_line),
		cmocka_unit_test(a_backend_whose_servers_all_drain_says_so),
		cmocka_unit_test(a_backend_with_unresolved_names_is_reported),
		cmocka_unit_test(a_backend_that_is_down_names_the_haproxy_that_was_read),
		cmocka_unit_test(server_down_by_design_is_an_information),
		cmocka_unit_test(the_last_server_of_a_backend_is_told),
		cmocka_unit_test(a_backup_that_serves_alone_is_called_so),
		cmocka_unit_test(a_backend_is_not_judged_by_a_group_of_its_name),
		cmocka_unit_test(a_backend_with_unresolved_names_has_a_next_step),
		cmocka_unit_test(backups_that_serve_together_are_counted),
		cmocka_unit_test(a_backend_below_its_cause_is_reported_as_still_up),
		cmocka_unit_test(free_slots_are_not_missed_below_a_cause),
		cmocka_unit_test(the_last_server_that_is_left_in_use_is_told),
		cmocka_unit_test(the_instances_with_one_server_in_use_are_named),
		cmocka_unit_test(instances_that_say_the_same_are_one_problem),
		cmocka_unit_test(the_worst_of_several_instances_is_told_of_a_backend),
		cmocka_unit_test(a_backend_that_is_down_in_one_instance_and_degraded_in_others),
		cmocka_unit_test(why_is_told_where_all_instances_say_the_same),
		cmocka_unit_test(tracking_server_is_told_below_the_tracked),
		cmocka_unit_test(drained_servers_are_told_below_the_node_that_is_out_of_service),
		cmocka_unit_test(limits_are_told_near_and_full),
		cmocka_unit_test(unnoticed_failures_are_reported_with_the_backend),
		cmocka_unit_test(a_backend_needs_enough_requests_to_count_as_failing),
		cmocka_unit_test(a_server_that_has_answered_fails_nothing),
		cmocka_unit_test(a_backend_of_unchecked_servers_may_have_weight_0),
		cmocka_unit_test(servers_in_reserve_get_no_requests),
		cmocka_unit_test(a_backup_is_a_margin),
		cmocka_unit_test(servers_of_one_node_are_one_cause),
		cmocka_unit_test(a_node_that_refuses_connections_names_the_ports),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
