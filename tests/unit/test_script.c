/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What was done, as a script: a shell reads back what was meant. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "actions/commands/script.h"
#include "base/bytes.h"
#include "support/test.h"

static const struct script_target here = { 0 };

static struct step tool_step(const char *const *argv)
{
	return (struct step){ .kind = STEP_TOOL, .text = "it is done", .argv = argv };
}

static void check(const struct step *step, const struct script_target *target, const char *wanted)
{
	struct bytes script = { 0 };
	script_add(&script, step, target);
	assert_string_equal(script.data, wanted);
	bytes_done(&script);
}

static void a_tool_is_its_words(void **state)
{
	const char *const argv[] = { "crm_resource", "--move", "--resource=web", NULL };
	const struct step step = tool_step(argv);
	const struct script_target there = { .host = "root@ctl1" };
	check(&step, &here, "# it is done\ncrm_resource --move --resource=web\n");
	check(&step, &there, "# it is done\nssh root@ctl1 'crm_resource --move --resource=web'\n");
}

/* The script ends on what fails, and on a node that is asked whether it is off and answers. */
static void who_must_not_answer_ends_it(void **state)
{
	const char *const argv[] = { "ssh", "n1", "true", NULL };
	const struct script_target there = { .host = "ctl1" };
	struct step step = tool_step(argv);
	step.silent = "n1";
	check(&step, &there, "# it is done\nssh ctl1 'if ssh n1 true; then exit 1; fi'\n");
	step.from_here = true;
	check(&step, &there, "# it is done\nif ssh n1 true; then exit 1; fi\n");
}

static void a_socket_is_written_to_by_socat(void **state)
{
	const struct step step = { .kind = STEP_SOCKET,
				   .text = "it is drained",
				   .instance = "lb",
				   .line = "set server web/n1 state drain" };
	const struct script_target unix_socket = { .socket = "unix:/run/a,b/x.sock" };
	const struct script_target tcp_socket = { .socket = "tcp:[::1]:9999" };
	const struct script_target there = { .host = "ctl1", .socket = "unix:/run/x.sock" };
	check(&step, &unix_socket,
	      "# it is drained\necho 'set server web/n1 state drain' | socat stdio "
	      "'UNIX-CONNECT:/run/a\\,b/x.sock'\n");
	check(&step, &tcp_socket,
	      "# it is drained\necho 'set server web/n1 state drain' | socat stdio "
	      "'TCP:[::1]:9999'\n");
	check(&step, &there,
	      "# it is drained\nssh ctl1 \"echo 'set server web/n1 state drain' | socat "
	      "stdio "
	      "UNIX-CONNECT:/run/x.sock\"\n");
	check(&step, &here, "# it is drained\n# to lb: set server web/n1 state drain\n");
}

static void a_wait_is_one_for_rest(void **state)
{
	struct step step = { .kind = STEP_WAIT,
			     .text = "web\nstops",
			     .until = { .kind = CONDITION_STOPPED, .name = "web" },
			     .limit_ms = 90000 };
	check(&step, &here, "# web stops\ncrm_resource --wait --timeout=90s\n");
	step.go_on = true;
	check(&step, &here, "# web stops\ncrm_resource --wait --timeout=90s || true\n");
	step.until = (struct condition){ .kind = CONDITION_NO_SESSIONS, .name = "n1" };
	check(&step, &here, "# web stops\n");
}

static void what_was_let_happen_is_no_command(void **state)
{
	const char *const argv[] = { "true", NULL };
	struct step step = tool_step(argv);
	step.simulate = SIMULATE_FENCE;
	check(&step, &here, "# simulated: it is done\n");
}

static void secrets_are_hidden(void **state)
{
	const char *const argv[] = { "fence_x", "--password=two words", "x_token=1", "--node=n1",
				     NULL };
	const struct step step = tool_step(argv);
	check(&step, &here,
	      "# it is done\nfence_x '--password=******' 'x_token=******' --node=n1\n");
}

/* The words of the tool, as a shell gives them to it: each ends with a NUL. */
static size_t run_in_shell(const struct step *step, char *out, size_t size)
{
	struct bytes script = { 0 };
	char path[] = "/tmp/holter-script-XXXXXX";
	char command[64];
	int fd = mkstemp(path);
	assert_int_not_equal(fd, -1);
	bytes_append_string(&script, "tool() { printf '%s\\0' \"$@\"; }\n");
	script_add(&script, step, &here);
	assert_int_equal(write(fd, script.data, script.len), script.len);
	close(fd);
	snprintf(command, sizeof(command), "sh -n %s && sh %s", path, path);
	FILE *shell = popen(command, "r");
	assert_non_null(shell);
	size_t len = fread(out, 1, size, shell);
	assert_int_equal(pclose(shell), 0);
	unlink(path);
	bytes_done(&script);
	return len;
}

static void a_shell_gives_each_word_back(void **state)
{
	static const char *const argv[] = { "tool", "plain",     "",        "two words", "'",
					    "''\"", "$(id) `x`", "a\nb;#c", "-x",        "#y",
					    "~",    "*?[",       "\\",      "a\\'b\t",   "ü&|<>",
					    "!",    NULL };
	char out[1024];
	struct step step = tool_step(argv);
	step.text = "a comment\nrm -rf x $(id)";
	size_t len = run_in_shell(&step, out, sizeof(out));
	size_t at = 0;
	for (size_t i = 1; argv[i] != NULL; i++) {
		assert_true(at < len);
		assert_string_equal(out + at, argv[i]);
		at += strlen(argv[i]) + 1;
	}
	assert_int_equal(at, len);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_tool_is_its_words),
		cmocka_unit_test(who_must_not_answer_ends_it),
		cmocka_unit_test(a_socket_is_written_to_by_socat),
		cmocka_unit_test(a_wait_is_one_for_rest),
		cmocka_unit_test(what_was_let_happen_is_no_command),
		cmocka_unit_test(secrets_are_hidden),
		cmocka_unit_test(a_shell_gives_each_word_back),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
