/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "cli/demo/balancer.h"
#include "cli/demo/membership.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/haproxy.h"
#include "model/snapshot.h"
#include "support/test.h"

#define NOW_MS INT64_C(1795563809000)

static const char *const names[BALANCER_NODES] = { "ctl0", "ctl1", "ctl2" };
static const char *const addresses[BALANCER_NODES] = { "198.51.100.20", "198.51.100.21",
						       "198.51.100.22" };

static struct section *read_section(const struct balancer *balancer)
{
	struct bytes out = { 0 };
	struct error err = { "" };
	struct source source = { .kind = SOURCE_FILE,
				 .section = SECTION_HAPROXY,
				 .name = "haproxy:vip",
				 .instance = "vip",
				 .spec = "file:x",
				 .target = "x" };
	balancer_write(balancer, NOW_MS, &out);
	struct section *section =
		collector_parse(&haproxy_collector, &source, out.data, out.len, NULL, &err);
	bytes_done(&out);
	if (section == NULL)
		fail_msg("%s", err.text);
	return section;
}

static const struct hap_row *row_of(const struct section *section, const char *proxy,
				    const char *name)
{
	const struct haproxy *haproxy = section->data.haproxy;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		if (strcmp(haproxy->rows[i].proxy, proxy) == 0 &&
		    strcmp(haproxy->rows[i].name, name) == 0)
			return &haproxy->rows[i];
	}
	fail_msg("no row %s/%s", proxy, name);
	return NULL;
}

static size_t service_named(const char *name)
{
	for (size_t i = 0; i < balancer_service_count(); i++) {
		if (strcmp(balancer_service(i)->name, name) == 0)
			return i;
	}
	fail_msg("no service %s", name);
	return 0;
}

static void the_real_parser_reads_all_of_it(void **state UNUSED)
{
	struct balancer *balancer = balancer_new(1, 0, names, addresses);
	struct section *section = read_section(balancer);
	const struct haproxy *haproxy = section->data.haproxy;
	assert_int_equal(haproxy->malformed_count, 0);
	assert_non_null(haproxy->info);
	assert_int_equal(haproxy->info->start_time_s + haproxy->info->uptime_s, NOW_MS / 1000);

	size_t services = balancer_service_count();
	size_t counts[HAP_TYPE_COUNT] = { 0 };
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		counts[row->type]++;
		if (row->type == HAP_SERVER)
			assert_int_equal(row->state, HAP_STATE_UP);
		assert_true(row->numbers[HAP_SCUR] >= 0);
	}
	assert_int_equal(counts[HAP_FRONTEND], services);
	assert_int_equal(counts[HAP_BACKEND], services);
	assert_int_equal(counts[HAP_SERVER], (services - 1) * BALANCER_NODES);
	assert_int_equal(counts[HAP_LISTENER], 0);
	assert_string_equal(row_of(section, "mysql", "ctl2")->texts[HAP_ADDR],
			    "198.51.100.22:3306");
	section_unref(section);
	balancer_free(balancer);
}

static void the_same_seed_gives_the_same_bytes(void **state UNUSED)
{
	struct bytes out[3] = { { 0 } };
	for (size_t i = 0; i < 3; i++) {
		struct balancer *balancer = balancer_new(i == 2 ? 8 : 7, 0, names, addresses);
		balancer_set_fault(balancer, 0, 1, FAULT_REFUSED);
		balancer_run(balancer, 100);
		balancer_set_fault(balancer, 0, 1, FAULT_NONE);
		/* In one piece or second by second: it is the same time. */
		for (int s = 0; s < 50; s++)
			balancer_run(balancer, i == 0 ? 1 : s == 0 ? 50 : 0);
		balancer_write(balancer, NOW_MS, &out[i]);
		balancer_free(balancer);
	}
	assert_string_equal(out[0].data, out[1].data);
	assert_string_not_equal(out[0].data, out[2].data);
	for (size_t i = 0; i < 3; i++)
		bytes_done(&out[i]);
}

static void
a_server_goes_down_after_five_failed_checks_and_up_after_two_good_ones(void **state UNUSED)
{
	static const struct {
		enum balancer_fault fault;
		const char *status, *words;
		int64_t code;
	} cases[] = {
		{ FAULT_REFUSED, "L4CON", "Connection refused", -1 },
		{ FAULT_NO_ROUTE, "L4CON", "No route to host", -1 },
		{ FAULT_UNAVAILABLE, "L7STS", "Service Unavailable", 503 },
	};
	size_t service = service_named("nova_api");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct balancer *balancer = balancer_new(1, 0, names, addresses);
		balancer_set_fault(balancer, service, 2, cases[i].fault);
		balancer_run(balancer, 4);
		struct section *section = read_section(balancer);
		const struct hap_row *row = row_of(section, "nova_api", "ctl2");
		assert_int_equal(row->state, HAP_STATE_UP);
		assert_string_equal(row->status, "UP 3/5");
		section_unref(section);

		balancer_run(balancer, 26);
		section = read_section(balancer);
		row = row_of(section, "nova_api", "ctl2");
		assert_string_equal(row->status, "DOWN");
		assert_string_equal(row->texts[HAP_CHECK_STATUS], cases[i].status);
		assert_string_equal(row->texts[HAP_LAST_CHK], cases[i].words);
		assert_int_equal(row->numbers[HAP_CHECK_CODE], cases[i].code);
		assert_int_equal(row->numbers[HAP_CHKDOWN], 1);
		assert_int_equal(row->numbers[HAP_CHKFAIL], 5);
		assert_in_range(row->numbers[HAP_LASTCHG], 15, 22);
		assert_in_range(row->numbers[HAP_DOWNTIME], 15, 22);
		assert_int_equal(row->numbers[HAP_RATE], 0);
		assert_int_equal(row_of(section, "nova_api", "BACKEND")->numbers[HAP_ACT], 2);
		section_unref(section);

		balancer_set_fault(balancer, service, 2, FAULT_NONE);
		balancer_run(balancer, 2);
		section = read_section(balancer);
		assert_string_equal(row_of(section, "nova_api", "ctl2")->status, "DOWN 1/2");
		section_unref(section);
		balancer_run(balancer, 2);
		section = read_section(balancer);
		assert_string_equal(row_of(section, "nova_api", "ctl2")->status, "UP");
		section_unref(section);
		balancer_free(balancer);
	}
}

static void a_backend_is_down_when_all_its_servers_are(void **state UNUSED)
{
	struct balancer *balancer = balancer_new(1, 0, names, addresses);
	for (size_t node = 0; node < BALANCER_NODES; node++)
		balancer_set_fault(balancer, service_named("mysql"), node, FAULT_UNAVAILABLE);
	balancer_run(balancer, 20);
	struct section *section = read_section(balancer);
	const struct hap_row *row = row_of(section, "mysql", "BACKEND");
	assert_int_equal(row->state, HAP_STATE_DOWN);
	assert_int_equal(row->numbers[HAP_WEIGHT], 0);
	assert_int_equal(row->numbers[HAP_CHKDOWN], 1);
	assert_int_equal(row_of(section, "cinder", "BACKEND")->state, HAP_STATE_UP);
	section_unref(section);
	balancer_free(balancer);
}

static void the_first_backup_has_all_sessions(void **state UNUSED)
{
	struct balancer *balancer = balancer_new(1, 0, names, addresses);
	balancer_set_fault(balancer, service_named("mysql"), 0, FAULT_REFUSED);
	balancer_run(balancer, 300);
	struct section *section = read_section(balancer);
	assert_int_equal(row_of(section, "mysql", "ctl0")->numbers[HAP_SCUR], 0);
	assert_true(row_of(section, "mysql", "ctl1")->numbers[HAP_SCUR] > 50);
	assert_int_equal(row_of(section, "mysql", "ctl2")->numbers[HAP_SCUR], 0);
	assert_int_equal(row_of(section, "mysql", "BACKEND")->numbers[HAP_WEIGHT], 1);
	section_unref(section);
	balancer_free(balancer);
}

/* Sessions of a service that came in a time. */
static void database_clients_stay_with_their_new_server(void **state UNUSED)
{
	struct balancer *balancer = balancer_new(1, 0, names, addresses);
	balancer_set_fault(balancer, service_named("mysql"), 0, FAULT_REFUSED);
	balancer_run(balancer, 10);
	balancer_set_fault(balancer, service_named("mysql"), 0, FAULT_NONE);
	balancer_run(balancer, 10);
	struct section *section = read_section(balancer);
	const struct hap_row *writer = row_of(section, "mysql", "ctl1");
	assert_int_equal(row_of(section, "mysql", "ctl0")->state, HAP_STATE_UP);
	assert_int_equal(row_of(section, "mysql", "ctl0")->numbers[HAP_SCUR], 0);
	assert_in_range(writer->numbers[HAP_SCUR], 1, writer->numbers[HAP_STOT]);
	section_unref(section);
	balancer_free(balancer);
}

static int64_t sessions_in(struct balancer *balancer, int64_t seconds)
{
	int64_t before;
	struct section *section = read_section(balancer);
	before = row_of(section, "neutron", "BACKEND")->numbers[HAP_STOT];
	section_unref(section);
	balancer_run(balancer, seconds);
	section = read_section(balancer);
	int64_t after = row_of(section, "neutron", "BACKEND")->numbers[HAP_STOT];
	section_unref(section);
	return after - before;
}

static void a_day_in_one_piece_has_the_sessions_of_a_day(void **state UNUSED)
{
	struct balancer *balancer = balancer_new(2, 0, names, addresses);
	balancer_set_fault(balancer, service_named("cinder"), 1, FAULT_REFUSED);
	/* 19 in a second. */
	assert_in_range(sessions_in(balancer, 86400), 19 * 86400 * 9 / 10, 19 * 86400 * 11 / 10);
	struct section *section = read_section(balancer);
	assert_string_equal(row_of(section, "cinder", "ctl1")->status, "DOWN");
	assert_in_range(row_of(section, "cinder", "ctl1")->numbers[HAP_DOWNTIME], 86000, 86400);
	section_unref(section);
	balancer_set_usual(balancer, 400);
	sessions_in(balancer, 43200);
	assert_in_range(sessions_in(balancer, 43200), 19 * 43200 * 3 / 10, 19 * 43200 * 5 / 10);
	balancer_free(balancer);
}

static void clients_follow_the_vips(void **state UNUSED)
{
	const char *vips[] = { "192.0.2.10", "203.0.113.10" };
	struct balancer *balancer = balancer_new(2, 0, names, addresses);
	balancer_set_vips(balancer, &(struct names){ vips, 1 });
	assert_int_equal(sessions_in(balancer, 100), 0);
	balancer_set_vips(balancer, &(struct names){ vips, 2 });
	assert_in_range(sessions_in(balancer, 100), 700, 1200); /* half of 19 a second */
	balancer_free(balancer);
}

static void a_new_process_forgets_a_drain_and_finds_the_replicas(void **state UNUSED)
{
	struct error err;
	struct balancer *balancer = balancer_new(1, 0, names, addresses);
	assert_true(balancer_tell(balancer, "set server nova_api/ctl1 state drain", &err));
	balancer_set_fault(balancer, service_named("redis"), 1, FAULT_REPLICA);
	balancer_restart(balancer);
	struct section *section = read_section(balancer);
	assert_int_equal(section->data.haproxy->info->uptime_s, 1);
	assert_string_equal(row_of(section, "nova_api", "ctl1")->status, "UP");
	assert_in_range(row_of(section, "nova_api", "BACKEND")->numbers[HAP_STOT], 1, 30);
	assert_string_equal(row_of(section, "redis", "ctl1")->status, "DOWN");
	section_unref(section);
	balancer_free(balancer);
}

static void counters_only_grow(void **state UNUSED)
{
	static const enum hap_number counters[] = {
		HAP_STOT,    HAP_BIN,      HAP_BOUT,     HAP_ECON,    HAP_WRETR,    HAP_WREDIS,
		HAP_CHKFAIL, HAP_CHKDOWN,  HAP_DOWNTIME, HAP_LBTOT,   HAP_HRSP_2XX, HAP_HRSP_5XX,
		HAP_REQ_TOT, HAP_CLI_ABRT, HAP_SMAX,     HAP_RATE_MAX
	};
	struct balancer *balancer = balancer_new(3, 0, names, addresses);
	struct section *before = read_section(balancer);
	for (int step = 0; step < 60; step++) {
		balancer_set_fault(balancer, (size_t)step % (balancer_service_count() - 1),
				   (size_t)step % BALANCER_NODES,
				   step % 2 == 0 ? FAULT_NO_ROUTE : FAULT_NONE);
		balancer_run(balancer, 7);
		struct section *after = read_section(balancer);
		for (size_t i = 0; i < after->data.haproxy->row_count; i++) {
			const struct hap_row *a = &before->data.haproxy->rows[i];
			const struct hap_row *b = &after->data.haproxy->rows[i];
			for (size_t c = 0; c < ARRAY_SIZE(counters); c++) {
				if (b->numbers[counters[c]] < a->numbers[counters[c]])
					fail_msg("%s/%s: %s went down", b->proxy, b->name,
						 hap_number_column(counters[c]));
			}
		}
		section_unref(before);
		before = after;
	}
	section_unref(before);
	balancer_free(balancer);
}

static void corosyncs_tools_are_printed_as_they_print(void **state UNUSED)
{
	struct membership_node nodes[] = {
		{ "alpha", { "10.77.0.1", "10.77.1.1" }, false, { false, false } },
		{ "beta", { "10.77.0.2", "10.77.1.2" }, true, { false, false } },
		{ "gamma", { "10.77.0.3", "10.77.1.3" }, true, { false, true } },
	};
	struct membership membership = { .nodes = nodes, .node_count = 3, .ring_seq = 0x1d };
	struct bytes out = { 0 };
	membership_write(&membership, NOW_MS, &out);
	assert_string_equal(out.data,
			    "Quorum information\n"
			    "------------------\n"
			    "Date:             Tue Nov 24 23:43:29 2026\n"
			    "Quorum provider:  corosync_votequorum\n"
			    "Nodes:            2\n"
			    "Node ID:          2\n"
			    "Ring ID:          2.1d\n"
			    "Quorate:          Yes\n"
			    "\n"
			    "Votequorum information\n"
			    "----------------------\n"
			    "Expected votes:   3\n"
			    "Highest expected: 3\n"
			    "Total votes:      2\n"
			    "Quorum:           2  \n"
			    "Flags:            Quorate \n"
			    "\n"
			    "Membership information\n"
			    "----------------------\n"
			    "    Nodeid      Votes Name\n"
			    "         2          1 beta (local)\n"
			    "         3          1 gamma\n"
			    "Local node ID 2, transport knet\n"
			    "nodeid: 3 reachable\n"
			    "   LINK: 0 udp (10.77.0.2->10.77.0.3) enabled connected mtu: 1397\n"
			    "   LINK: 1 udp (10.77.1.2->10.77.1.3) enabled mtu: 1397\n"
			    "\n"
			    "Local node ID 2, transport knet\n"
			    "LINK ID 0 udp\n"
			    "\taddr\t= 10.77.0.2\n"
			    "\tstatus:\n"
			    "\t\tnodeid:          1:\tdisconnected\n"
			    "\t\tnodeid:          2:\tlocalhost\n"
			    "\t\tnodeid:          3:\tconnected\n"
			    "LINK ID 1 udp\n"
			    "\taddr\t= 10.77.1.2\n"
			    "\tstatus:\n"
			    "\t\tnodeid:          1:\tdisconnected\n"
			    "\t\tnodeid:          2:\tlocalhost\n"
			    "\t\tnodeid:          3:\tdisconnected\n");

	bytes_reset(&out);
	nodes[2].member = false;
	membership_write(&membership, NOW_MS, &out);
	assert_non_null(strstr(out.data, "Quorate:          No\n"));
	assert_non_null(strstr(out.data, "Quorum:           2 Activity blocked\n"));
	bytes_reset(&out);
	nodes[1].member = false;
	membership_write(&membership, NOW_MS, &out);
	assert_int_equal(out.len, 0);
	bytes_done(&out);
}

/* A person's word about a server: it gets no new sessions, and its row says so. */
static void a_server_does_what_the_socket_says(void **state)
{
	struct balancer *balancer = balancer_new(1, 0, names, addresses);
	struct bytes text = { 0 };
	struct error err;
	assert_true(balancer_tell(balancer, "set server nova_api/ctl1 state drain", &err));
	assert_true(balancer_tell(balancer, "set server nova_api/ctl2 state maint", &err));
	balancer_write(balancer, 0, &text);
	assert_non_null(strstr(text.data, ",DRAIN,"));
	assert_non_null(strstr(text.data, ",MAINT,"));
	bytes_reset(&text);
	assert_true(balancer_tell(balancer, "set server nova_api/ctl1 state ready", &err));
	assert_true(balancer_tell(balancer, "set server nova_api/ctl2 state ready", &err));
	balancer_write(balancer, 0, &text);
	assert_null(strstr(text.data, ",DRAIN,"));
	assert_null(strstr(text.data, ",MAINT,"));
	assert_false(balancer_tell(balancer, "set server nova_api/ctl9 state drain", &err));
	assert_string_equal(err.text, "No such server.");
	assert_false(balancer_tell(balancer, "set server nova_apis/ctl1 state drain", &err));
	assert_false(balancer_tell(balancer, "set server nova_api/ctl1 weight 3", &err));
	bytes_done(&text);
	balancer_free(balancer);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_real_parser_reads_all_of_it),
		cmocka_unit_test(the_same_seed_gives_the_same_bytes),
		cmocka_unit_test(
			a_server_goes_down_after_five_failed_checks_and_up_after_two_good_ones),
		cmocka_unit_test(a_backend_is_down_when_all_its_servers_are),
		cmocka_unit_test(the_first_backup_has_all_sessions),
		cmocka_unit_test(database_clients_stay_with_their_new_server),
		cmocka_unit_test(a_day_in_one_piece_has_the_sessions_of_a_day),
		cmocka_unit_test(clients_follow_the_vips),
		cmocka_unit_test(a_new_process_forgets_a_drain_and_finds_the_replicas),
		cmocka_unit_test(counters_only_grow),
		cmocka_unit_test(corosyncs_tools_are_printed_as_they_print),
		cmocka_unit_test(a_server_does_what_the_socket_says),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
