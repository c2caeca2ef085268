/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Suggested commands have the login and the sudo that holter itself uses. */

#include "base/arena.h"
#include "model/logins.h"
#include "model/remedy.h"
#include "model/tri.h"
#include "support/test.h"

static struct login hosts[] = {
	{ "admin@ctl-0.mgmt", "ctl-0", TRI_UNKNOWN },
	{ "admin@ctl-1.mgmt", NULL, TRI_UNKNOWN },
	{ "root@192.0.2.3", "ctl-2", TRI_UNKNOWN },
	{ "alias", "ctl-3", TRI_FALSE },
	{ "ctl-4", "ctl-5", TRI_TRUE },
};

static void assert_line(const struct logins *logins, const char *node, enum login_access access,
			const char *program, const char *expected)
{
	struct arena *arena = arena_new();
	const struct logins copy = logins_copy(logins, arena);
	assert_string_equal(
		logins_command(&copy, node, access, (struct names){ &program, 1 }, arena),
		expected);
	arena_free(arena);
}

static void a_node_is_reached_by_its_host(void **state)
{
	const struct logins logins = { hosts, .count = ARRAY_SIZE(hosts) };
	assert_line(&logins, "ctl-0", LOGIN_READS, "podman", "ssh admin@ctl-0.mgmt sudo podman");
	assert_line(&logins, "ctl-1", LOGIN_READS, "uptime", "ssh admin@ctl-1.mgmt uptime");
	assert_line(&logins, "ctl-2", LOGIN_CHANGES, "mount", "ssh root@192.0.2.3 mount");
	assert_line(&logins, "ctl-3", LOGIN_CHANGES, "ip", "ssh alias sudo ip");
	assert_line(&logins, "ctl-5", LOGIN_CHANGES, "mount", "ssh ctl-4 mount");
	assert_line(&logins, "other", LOGIN_CHANGES, "mount", "ssh other mount");
}

static void a_member_of_haclient_needs_sudo_only_to_change_a_host(void **state)
{
	struct logins logins = { hosts, ARRAY_SIZE(hosts), hosts[0].host, .reads_directly = true };
	assert_line(&logins, NULL, LOGIN_CHANGES, "crm_resource",
		    "ssh admin@ctl-0.mgmt crm_resource");
	assert_line(&logins, NULL, LOGIN_READS, "curl", "curl");
	assert_line(&logins, "ctl-0", LOGIN_READS, "grep", "ssh admin@ctl-0.mgmt grep");
	assert_line(&logins, "ctl-0", LOGIN_CHANGES, "mount", "ssh admin@ctl-0.mgmt sudo mount");
	logins = (struct logins){ .reads_by_sudo = true };
	assert_line(&logins, NULL, LOGIN_CHANGES, "crm_resource", "sudo crm_resource");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_is_reached_by_its_host),
		cmocka_unit_test(a_member_of_haclient_needs_sudo_only_to_change_a_host),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
