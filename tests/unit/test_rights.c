/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The commands that the rules of the sudoers file allow as root. tests/cli/test_sudo.py tests the commands that holter
 * runs. */

#include "base/attr.h"
#include "rights/rights.h"
#include "support/test.h"

static void a_command_has_one_right_or_none(UNUSED void **state)
{
	static const struct {
		const char *words[8];
		enum rights rights;
	} rows[] = {
		{ { "corosync-quorumtool", "-s" }, RIGHTS_READ },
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
		{ { "podman", "restart", "--", "0123456789ab" }, RIGHTS_NONE },
		{ { "podman", "restart", "--all" }, RIGHTS_NONE },
		{ { "holter-haproxy-ask", "/run/haproxy/admin.sock", "show info; show stat" },
		  RIGHTS_READ },
		{ { "holter-haproxy-ask", "/run/haproxy/admin.sock", "set server a/b state maint" },
		  RIGHTS_ACT },
		{ { "holter-haproxy-ask", "/run/haproxy/../x", "show info; show stat" },
		  RIGHTS_NONE },
		{ { "crm_resource", "--validate", "--resource=db" }, RIGHTS_JOB },
		{ { "sh" }, RIGHTS_NONE },
		{ { NULL }, RIGHTS_NONE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (rights_for(rows[i].words) != rows[i].rights)
			fail_msg("row %zu: %d", i, (int)rights_for(rows[i].words));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_has_one_right_or_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
