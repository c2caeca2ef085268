/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What runs as root with a password, what counts as sudo's prompt, and what its rules grant.
 * test_sudo_password.py has real ones. */

#include <stdio.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/io/loader.h"
#include "base/sudo_command.h"
#include "base/sudo_list.h"
#include "support/test.h"

static bool runs_as_root(const char *line)
{
	struct arena *arena = arena_new();
	const bool is_root = sudo_command_as_root((const char *const[]){ "sh", "-c", line, NULL },
						  false, arena) != NULL;
	arena_free(arena);
	return is_root;
}

static void nothing_of_the_logins_runs_as_root(void **state UNUSED)
{
	static const char *const mixed[] = { "",
					     "reboot",
					     "sudoedit x",
					     "sudo a; rm x",
					     "sudo a | tee x",
					     "sudo a & b",
					     "sudo a\nb",
					     "sudo a >x",
					     "sudo a $(b)",
					     "sudo a \"`b`\"",
					     "sudo rm ~/x",
					     "sudo rm *",
					     "sudo a \\'; b \\'",
					     "sudo a #'\nb #'" };
	for (size_t i = 0; i < ARRAY_SIZE(mixed); i++) {
		if (runs_as_root(mixed[i]))
			fail_msg("%s", mixed[i]);
	}
	assert_true(runs_as_root("sudo dnf -y update && sudo reboot"));
	assert_true(runs_as_root(" sudo sh -c 'a; b >$x' || sudo c \"d; e\";"));
}

static void an_echoed_script_is_no_prompt(void **state UNUSED)
{
	struct arena *arena = arena_new();
	const char *script =
		loader_argv(LOADER_HAS_PASSWORD, (const char *const[]){ NULL }, 1, arena)[2];
	int64_t pid = 0;
	assert_int_equal(loader_count_prompts(script, &pid), 0);
	assert_int_equal(loader_count_prompts("+ sudo -S -p holter-password-%%71: sh", &pid), 0);
	assert_int_equal(loader_count_prompts("holter-password-%7", &pid), 0);
	assert_int_equal(
		loader_count_prompts("holter-password-%71:Sorry, try again.\nholter-password-%71:",
				     &pid),
		2);
	assert_int_equal(pid, 71);
	arena_free(arena);
}

#define LIST    "User ann may run the following commands on n1:\n"
#define WAIVED  "    (root) NOPASSWD: /usr/bin/date\n"
#define PROGRAM "/usr/libexec/holter/holter-root-act"

static void the_last_rule_for_root_decides(void **state UNUSED)
{
	static const struct {
		const char *rules;
		enum sudo_grant grant;
	} cases[] = {
		{ WAIVED, SUDO_GRANT_NONE },
		{ WAIVED "    (ALL) ALL\n", SUDO_GRANT_PASSWORD },
		{ WAIVED "    (ALL : ALL) ROLE=sysadm_r TYPE=sysadm_t ALL\n", SUDO_GRANT_PASSWORD },
		{ WAIVED "    (root) CWD=* TIMEOUT=60 SETENV: LOG_INPUT: ALL",
		  SUDO_GRANT_PASSWORD },
		{ "    (ALL) APPARMOR_PROFILE=a CWD=/ NOPASSWD: ALL\n", SUDO_GRANT_MAY_WAIVE },
		{ "    (ALL) NOPASSWD: /bin/a, CWD=/ ALL\n", SUDO_GRANT_MAY_WAIVE },
		{ "    (ALL) NOPASSWD: /bin/a, PASSWD: ALL\n", SUDO_GRANT_PASSWORD },
		{ "    (ALL) ALL\n    (root) NOPASSWD: " PROGRAM "\n", SUDO_GRANT_MAY_WAIVE },
		{ "    (root) NOPASSWD: " PROGRAM "\n    (ALL) ALL\n", SUDO_GRANT_PASSWORD },
		{ "    (ALL) NOPASSWD: ALL, !" PROGRAM "\n", SUDO_GRANT_NONE },
		{ "    (ALL) NOPASSWD: ALL, !" PROGRAM " stonith_admin *\n", SUDO_GRANT_MAY_WAIVE },
		{ "    (postgres) NOPASSWD: ALL\n", SUDO_GRANT_NONE },
		{ "    (ALL, !root) NOPASSWD: ALL\n", SUDO_GRANT_NONE },
		{ "    (ann : root) NOPASSWD: ALL\n", SUDO_GRANT_NONE },
		{ "    (ADMINS) NOPASSWD: ALL\n", SUDO_GRANT_MAY_WAIVE },
		{ "    (root) NOPASSWD: /bin/echo a\\, ALL\n", SUDO_GRANT_NONE },
		{ "    (root) NOPASSWD: /usr/libexec/holter/\n", SUDO_GRANT_MAY_WAIVE },
		{ "    (root) NOPASSWD: ^/usr/libexec/.*$\n", SUDO_GRANT_MAY_WAIVE },
		{ "    (root) NOPASSWD: sha224:AA==, sha256:BB== " PROGRAM, SUDO_GRANT_MAY_WAIVE },
		{ "    (root) NOPASSWD: /bin/a,\n        " PROGRAM "\n", SUDO_GRANT_MAY_WAIVE },
		/* Why did the listing need no password? */
		{ "    (ALL) ALL\n", SUDO_GRANT_MAY_WAIVE },
		{ "    listpw=never\n\n    (ALL) ALL\n", SUDO_GRANT_PASSWORD },
		{ "    !authenticate\n\n" WAIVED "    (ALL) ALL\n", SUDO_GRANT_MAY_WAIVE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char list[512];
		snprintf(list, sizeof(list), LIST "%s", cases[i].rules);
		if (sudo_list_judge(list, PROGRAM) != cases[i].grant)
			fail_msg("%s", cases[i].rules);
	}
}

/* Options, other tags and line breaks do not change what a rule grants. */
static void a_rule_is_read_behind_any_options(void **state UNUSED)
{
	static const char *const words[] = {
		"ROLE=r ",    "TYPE=t\n        ",          "CWD=~ ",
		"CHROOT=/a ", "NOTAFTER=20990101000000Z ", "NOSETENV: ",
		"MAIL: ",     "/bin/a -x\\, y, "
	};
	unsigned seed = 1;
	for (int round = 0; round < 1000; round++) {
		struct bytes list = { 0 };
		const bool is_waived = rand_r(&seed) % 2 == 0;
		bytes_printf(&list, LIST WAIVED "    (ALL) %s", is_waived ? "NOPASSWD: " : "");
		while (rand_r(&seed) % 5 != 0)
			bytes_append_string(&list,
					    words[(size_t)rand_r(&seed) % ARRAY_SIZE(words)]);
		bytes_append_string(&list, "ALL\n");
		if (sudo_list_judge(list.data, "sh") !=
		    (is_waived ? SUDO_GRANT_MAY_WAIVE : SUDO_GRANT_PASSWORD))
			fail_msg("%s", list.data);
		bytes_done(&list);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_of_the_logins_runs_as_root),
		cmocka_unit_test(an_echoed_script_is_no_prompt),
		cmocka_unit_test(the_last_rule_for_root_decides),
		cmocka_unit_test(a_rule_is_read_behind_any_options),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
