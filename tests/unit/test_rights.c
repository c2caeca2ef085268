/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The commands that the rules of the sudoers file allow as root. tests/cli/test_sudo.py tests the commands that holter
 * runs. */

#include "base/arena.h"
#include "base/attr.h"
#include "helpers/rights/rights.h"
#include "support/test.h"

#define JOURNAL     "journalctl", "--since=@0", "--no-pager", "--quiet", "--output=short-iso-precise"
#define DELETE(xml) "cibadmin", "--delete", "--scope=constraints", ("--xml-text=" xml)
#define UNITS(unit) \
	"journalctl", "--no-pager", "--quiet", "--output=short-iso", unit, "--since=@0", \
		"--until=@9"

static void a_command_has_one_right_or_none(UNUSED void **state)
{
	static const struct {
		const char *words[10];
		enum rights rights;
	} rows[] = {
		{ { "corosync-quorumtool", "-s" }, RIGHTS_STATUS },
		{ { "cibadmin", "--query" }, RIGHTS_READ },
		{ { "sbd", "-d", "/dev/sdb", "list" }, RIGHTS_STATUS },
		{ { "stat", "--file-system", "--format=%S,%b,%f,%a,%c,%d,%T", "--", "/srv" },
		  RIGHTS_STATUS },
		{ { "stat", "--format=%N", "--", "/srv" }, RIGHTS_NONE },
		{ { "crm_ticket", "--ticket=a --grant", "--force" }, RIGHTS_NONE },
		{ { JOURNAL, "--identifier=corosync", "--identifier=sbd" }, RIGHTS_READ },
		{ { JOURNAL, "--identifier=postgres" }, RIGHTS_NONE },
		{ { JOURNAL, "--identifier=corosync", "--identifier=postgres" }, RIGHTS_NONE },
		{ { JOURNAL, "--identifier=sudo", "--identifier=systemd-logind" }, RIGHTS_NONE },
		{ { JOURNAL, "--identifier=haproxy" }, RIGHTS_NONE },
		{ { JOURNAL, "--identifier=haproxy", "_TRANSPORT=stdout" }, RIGHTS_NONE },
		{ { JOURNAL, "--grep=^.(WARNING|ALERT)", "_TRANSPORT=stdout" }, RIGHTS_READ },
		{ { JOURNAL, "_TRANSPORT=stdout" }, RIGHTS_NONE },
		{ { JOURNAL, "--priority=notice", "_TRANSPORT=syslog", "_TRANSPORT=stdout" },
		  RIGHTS_READ },
		{ { JOURNAL, "--priority=err" }, RIGHTS_NONE },
		{ { JOURNAL }, RIGHTS_NONE },
		{ { UNITS("--unit=corosync") }, RIGHTS_READ },
		{ { UNITS("--unit=postgresql") }, RIGHTS_NONE },
		{ { "corosync-quorumtool", "-s", "-e5" }, RIGHTS_NONE },
		{ { "corosync-quorumtool" }, RIGHTS_NONE },
		{ { "/tmp/corosync-quorumtool", "-s" }, RIGHTS_NONE },
		{ { "systemctl", "restart", "--", "tripleo_nova_api.service" }, RIGHTS_ACT },
		{ { "systemctl", "restart", "--", "sshd.service" }, RIGHTS_NONE },
		{ { "systemctl", "stop", "pacemaker" }, RIGHTS_ACT },
		{ { "systemctl", "stop", "pacemaker", "sshd" }, RIGHTS_NONE },
		{ { "systemctl", "restart", "--", "tripleo_a.service", "sshd.service" },
		  RIGHTS_NONE },
		{ { "systemctl", "restart", "--", "tripleo_a.service\nsshd.service" },
		  RIGHTS_NONE },
		{ { "docker", "restart", "--", "nova_api" }, RIGHTS_ACT },
		{ { "podman", "restart", "--", "galera-bundle-podman-0" }, RIGHTS_NONE },
		{ { "docker", "restart", "--", "shop-web-1" }, RIGHTS_ACT },
		{ { "docker", "restart", "--", "Web.1" }, RIGHTS_ACT },
		{ { "docker", "restart", "--", "cafe" }, RIGHTS_ACT },
		{ { "docker", "restart", "--", "redis-bundle-docker-12" }, RIGHTS_NONE },
		{ { "docker", "restart", "--", "/redis-bundle-docker-0" }, RIGHTS_NONE },
		{ { "docker", "restart", "--", "web", "db" }, RIGHTS_NONE },
		{ { "podman", "restart", "--", "0123456789ab" }, RIGHTS_NONE },
		{ { "podman", "restart", "--all" }, RIGHTS_NONE },
		{ { "holter-haproxy-ask", "/run/haproxy/admin.sock", "show info; show stat" },
		  RIGHTS_STATUS },
		{ { "holter-haproxy-ask", "/run/haproxy/admin.sock", "set server a/b state maint" },
		  RIGHTS_ACT },
		{ { "holter-haproxy-ask", "/var/run/haproxy.sock", "show cli level" },
		  RIGHTS_STATUS },
		{ { "holter-haproxy-ask", "/a show ssl cert", "b" }, RIGHTS_NONE },
		{ { "holter-haproxy-ask", "/run/haproxy/../x", "show info; show stat" },
		  RIGHTS_NONE },
		{ { "holter-haproxy-ask", "--repeat", "/run/haproxy/a", "show servers state" },
		  RIGHTS_STATUS },
		{ { "holter-haproxy-ask", "--repeat", "/run/haproxy/a",
		    "set server a/b state maint" },
		  RIGHTS_NONE },
		{ { "holter-corosync-watch", "--repeat" }, RIGHTS_STATUS },
		{ { "holter-cib-watch" }, RIGHTS_READ },
		{ { "holter-cib-watch", "--repeat" }, RIGHTS_READ },
		{ { "holter-cib-watch", "--once" }, RIGHTS_NONE },
		{ { "holter-channel" }, RIGHTS_NONE },
		{ { "crm_resource", "--validate", "--resource=db" }, RIGHTS_JOB },
		{ { DELETE("<rsc_location id=\"cli-ban-a-on-b\"/>") }, RIGHTS_ACT },
		{ { DELETE("<rsc_location id=\"db-on-ssd\"/>") }, RIGHTS_NONE },
		{ { DELETE("<rsc_location rsc=\"db\"/>") }, RIGHTS_NONE },
		{ { "sh" }, RIGHTS_NONE },
		{ { NULL }, RIGHTS_NONE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (rights_for(rows[i].words) != rows[i].rights)
			fail_msg("row %zu: %d", i, (int)rights_for(rows[i].words));
	}
}

static void only_the_read_role_includes_another(UNUSED void **state)
{
	for (enum rights role = 0; role <= RIGHTS_NONE; role++) {
		assert_false(rights_include(role, RIGHTS_NONE));
		assert_int_equal(rights_include(role, RIGHTS_READ), role == RIGHTS_READ);
		assert_int_equal(rights_include(role, RIGHTS_ACT), role == RIGHTS_ACT);
		assert_int_equal(rights_include(role, RIGHTS_STATUS),
				 role == RIGHTS_STATUS || role == RIGHTS_READ);
	}
}

static void sbd_devices_are_those_of_the_last_assignment(UNUSED void **state)
{
	static const char config[] = "SBD_DEVICE=/dev/old\n"
				     "SBD_WATCHDOG_DEV=/dev/watchdog\n"
				     "  SBD_DEVICE=\"/dev/sdb1; /dev/sdc;\" # /dev/noted\n"
				     "#SBD_DEVICE=/dev/disabled\n"
				     "/dev/next";
	static const char *const others[] = {
		"/dev/old",      "/dev/watchdog", "/dev/sdb",           "/dev/sdb12", "/dev/noted",
		"/dev/disabled", "/dev/next",     "/dev/sdb1;/dev/sdc", "",
	};
	assert_true(rights_is_sbd_device(config, "/dev/sdb1"));
	assert_true(rights_is_sbd_device(config, "/dev/sdc"));
	assert_true(rights_is_sbd_device("SBD_DEVICE=/dev/sdc", "/dev/sdc"));
	assert_false(rights_is_sbd_device("", "/dev/sdc"));
	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		assert_false(rights_is_sbd_device(config, others[i]));
}

static void the_journal_comes_without_haproxys_requests(UNUSED void **state)
{
	static const char *const words[] = { "journalctl", "--unit=sbd", "--unit=haproxy", NULL };
	struct arena *arena = arena_new();
	const char *line = "";
	for (char **word = rights_reduce(words, arena); *word != NULL; word++)
		line = arena_printf(arena, "%s%s ", line, *word);
	assert_string_equal(line,
			    "journalctl UNIT=sbd.service _PID=1 + _SYSTEMD_UNIT=sbd.service + "
			    "UNIT=haproxy.service _PID=1 + _SYSTEMD_UNIT=haproxy.service "
			    "PRIORITY=0 PRIORITY=1 PRIORITY=2 PRIORITY=3 PRIORITY=4 PRIORITY=5 ");
	arena_free(arena);
}

static void a_search_of_all_programs_shows_only_haproxy(UNUSED void **state)
{
	static const char *const searches[][9] = {
		{ JOURNAL, "--priority=notice", "_TRANSPORT=syslog", "_TRANSPORT=stdout" },
		{ JOURNAL, "--grep=^.(WARNING|ALERT)", "_TRANSPORT=stdout" },
		{ JOURNAL, "--grep=^.(WARNING|ALERT) _TRANSPORT=stdout" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(searches); i++) {
		assert_int_equal(rights_for(searches[i]), RIGHTS_READ);
		assert_non_null(rights_find_identifier(searches[i]));
		assert_string_equal(rights_find_identifier(searches[i]), "haproxy");
	}
	static const char *const by_name[] = { JOURNAL, "--identifier=corosync", NULL };
	assert_null(rights_find_identifier(by_name));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_has_one_right_or_none),
		cmocka_unit_test(only_the_read_role_includes_another),
		cmocka_unit_test(the_journal_comes_without_haproxys_requests),
		cmocka_unit_test(a_search_of_all_programs_shows_only_haproxy),
		cmocka_unit_test(sbd_devices_are_those_of_the_last_assignment),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
