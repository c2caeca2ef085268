/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Requests on other hosts, with a stand-in for ssh on the path; tests/lab/run has a real one. */

#include "config.h"

#include <glob.h>
#include <libgen.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/io/host_access.h"
#include "base/io/ssh_words.h"
#include "support/io_run.h"
#include "support/serve.h"
#include "support/test.h"

static char log_path[128];

static int setup(void **state)
{
	char path[4096];
	if (io_run_setup(state) != 0)
		return -1;
	struct io_run *run = *state;
	io_allow_ssh(run->io);
	setenv("XDG_RUNTIME_DIR", run->dir, 1);
	in_folder(run, "log", log_path, sizeof(log_path));
	setenv("STAND_IN_LOG", log_path, 1);
	snprintf(path, sizeof(path), "%s/tests/support/bin:/usr/bin:/bin", getenv("HOLTER_SRCDIR"));
	setenv("PATH", path, 1);
	return 0;
}

/* How often the stand-in was called with this line in its log. */
static int calls(const char *wanted)
{
	char line[128];
	int count = 0;
	FILE *in = fopen(log_path, "r");
	while (in != NULL && fgets(line, sizeof(line), in) != NULL) {
		line[strcspn(line, "\n")] = '\0';
		count += strcmp(line, wanted) == 0;
	}
	if (in != NULL)
		fclose(in);
	return count;
}

static struct request on_host(const char *host, const char *script, const char *argv[4])
{
	struct request request = shell(script, argv);
	request.host = host;
	return request;
}

/* As ask_and_wait(), for an answer that was used before. */
static void ask_anew(struct io_run *run, struct typed_answer *answer, const struct request *request)
{
	typed_answer_done(answer);
	*answer = (struct typed_answer){ 0 };
	ask_and_wait(run, answer, request);
}

static void a_command_runs_there_with_status_and_errors(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request =
		on_host("root@node1", "echo out; echo err >&2; echo $LC_ALL $TZ; exit 7", argv);
	ask_anew(run, &answer, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.exit_status, 7);
	assert_string_equal(answer.data.data, "out\nC UTC\n");
	assert_string_equal(answer.outcome.stderr_text, "err\n");
	typed_answer_done(&answer);
}

static void each_word_is_one_word_there(void **state)
{
	struct io_run *run = *state;
	const char *const argv[] = { "printf",     "[%s]",  "",          "a b",      "it's",
				     "; rm -rf x", "$(id)", "`id`",      "\\n\\",    "\"q\"",
				     "-x",         "*",     "new\nline", "\xc3\xa9", NULL };
	const char *const env[] = { "CIB_file=/tmp/a 'b'$c", NULL };
	struct request request = { .kind = REQUEST_COMMAND,
				   .argv = argv,
				   .env = env,
				   .host = "node1",
				   .timeout_ms = AMPLE_MS,
				   .max_bytes = 1000 };
	struct typed_answer answer = { 0 };
	ask_anew(run, &answer, &request);
	assert_int_equal(answer.outcome.exit_status, 0);
	assert_string_equal(answer.data.data, "[][a b][it's][; rm -rf x][$(id)][`id`][\\n\\][\"q\"]"
					      "[-x][*][new\nline][\xc3\xa9]");
	typed_answer_done(&answer);

	const char *words[4];
	struct request variable = on_host("node1", "printf %s \"$CIB_file\"", words);
	variable.env = env;
	ask_anew(run, &answer, &variable);
	assert_string_equal(answer.data.data, "/tmp/a 'b'$c");
	typed_answer_done(&answer);
}

static void a_host_has_one_connection(void **state)
{
	struct io_run *run = *state;
	enum { MANY = 5 };
	const char *argv[MANY][4];
	struct request requests[MANY];
	struct typed_answer answers[MANY] = { 0 };
	for (size_t i = 0; i < MANY; i++) {
		requests[i] = on_host(i == 4 ? "node2" : "node1", "echo $0", argv[i]);
		ask(run, &answers[i], &requests[i]);
	}
	for (size_t i = 0; i < MANY; i++) {
		run_until_done(run, &answers[i]);
		assert_int_equal(answers[i].outcome.exit_status, 0);
		typed_answer_done(&answers[i]);
	}
	assert_int_equal(calls("master node1"), 1);
	assert_int_equal(calls("master node2"), 1);
	assert_int_equal(calls("node1"), 4);
	assert_true(io_host_is_up(run->io, "node1"));
	assert_false(io_host_is_up(run->io, "node3"));
}

static void ssh_says_why_in_its_own_words(void **state)
{
	struct io_run *run = *state;
	static const struct {
		const char *host;
		const char *says;
	} cases[] = {
		{ "down", "ssh down: ssh: connect to host down port 22: No route to host" },
		{ "stranger",
		  "ssh stranger: No ED25519 host key is known for stranger and you have "
		  "requested strict checking.; Host key verification failed." },
		{ "changed", "ssh changed: Host key for changed has changed and you have requested "
			     "strict checking.; Host key verification failed." },
		{ "denied", "ssh denied: me@denied: Permission denied (publickey,password)." },
		{ "closed", "ssh closed: printed \"This account is not available.\" and exited" },
		{ "theirs-is-gone", "ssh theirs-is-gone: me@theirs-is-gone: Permission denied "
				    "(keyboard-interactive)." },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *argv[4];
		struct typed_answer answer = { 0 };
		struct request request = on_host(cases[i].host, "echo no", argv);
		ask_anew(run, &answer, &request);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		assert_string_equal(answer.outcome.reason, cases[i].says);
		assert_null(answer.data.data);
	}
}

static void all_that_wait_for_a_host_fail_with_it(void **state)
{
	struct io_run *run = *state;
	const char *argv[2][4];
	struct typed_answer answers[2] = { 0 };
	struct request requests[2] = { on_host("down", "echo 1", argv[0]),
				       on_host("down", "echo 2", argv[1]) };
	ask(run, &answers[0], &requests[0]);
	ask(run, &answers[1], &requests[1]);
	run_until_done(run, &answers[0]);
	run_until_done(run, &answers[1]);
	assert_int_equal(answers[1].outcome.transport, TRANSPORT_FAILED);
	assert_int_equal(calls("master down"), 1);
	/* The next one tries again. */
	ask_anew(run, &answers[0], &requests[0]);
	assert_int_equal(calls("master down"), 2);
}

/* Asks the hosts at once. Returns the number of logins, and the last host's outcome. */
static int ask_together(struct io_run *run, const char *const hosts[3], struct outcome *last)
{
	const char *argv[3][4];
	struct request requests[3];
	struct typed_answer answers[3] = { 0 };
	int logins = 0;
	io_run_freeze(run, false); /* a link that waits for its turn polls */
	for (size_t i = 0; i < 3; i++) {
		requests[i] = on_host(hosts[i], "true", argv[i]);
		ask(run, &answers[i], &requests[i]);
	}
	for (size_t i = 0; i < 3; i++) {
		char line[64];
		run_until_done(run, &answers[i]);
		*last = answers[i].outcome;
		typed_answer_done(&answers[i]);
		snprintf(line, sizeof(line), "master %s", hosts[i]);
		logins += calls(line);
	}
	return logins;
}

static void a_jump_host_that_denies_the_login_is_tried_once(void **state)
{
	static const char *const hosts[] = { "a-behind-denied1", "b-behind-denied1",
					     "c-behind-denied1" };
	struct outcome last;
	assert_int_equal(ask_together(*state, hosts, &last), 1);
	assert_string_equal(last.reason,
			    "ssh c-behind-denied1: the ssh login was denied, at a jump host");
	host_access_retry();
	assert_int_equal(ask_together(*state, hosts, &last), 2);
}

static void another_hosts_failure_keeps_no_host_out(void **state)
{
	static const char *const hosts[][3] = {
		{ "denied-behind-a", "down-behind-a", "node-behind-a" },
		{ "a-behind-denied2", "b-behind-denied3", "node-behind-b" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(hosts); i++) {
		struct outcome last;
		assert_int_equal(ask_together(*state, hosts[i], &last), 3);
		assert_int_equal(last.exit_status, 0);
	}
}

static void a_dead_host_is_no_denial_at_its_jump_host(void **state)
{
	static const char *const hosts[] = { "gone-behind-d", "a-behind-d", "b-behind-d" };
	struct typed_answer answer = { 0 };
	const char *argv[4];
	const struct request request = on_host(hosts[0], "true", argv);
	struct outcome last;
	ask(*state, &answer, &request);
	run_until_done(*state, &answer);
	typed_answer_done(&answer);
	ask_together(*state, hosts, &last);
	assert_int_equal(last.exit_status, 0);
	assert_int_equal(host_access_barrier(hosts[0]), BARRIER_NONE);
}

static void a_jump_host_is_looked_up_by_its_bare_name(void **state UNUSED)
{
	static const char *const cases[][2] = {
		{ "gate", "-- gate" },
		{ "me@[10.0.0.1]", "-- me@10.0.0.1" },
		{ "[2001:db8::1]", "-- 2001:db8::1" },
		{ "a:2,me@ad@[2001:db8::1]:23", "-J a:2 -p 23 -- me@ad@2001:db8::1" },
		{ "ssh://me@gate:24/", "-p 24 -- me@gate" },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *const *word = ssh_words_jump_settings_argv(cases[i][0], arena) + 2;
		const char *line = *word;
		while (*++word != NULL)
			line = arena_printf(arena, "%s %s", line, *word);
		assert_string_equal(line, cases[i][1]);
	}
	arena_free(arena);
}

static bool has_begun_login(void *line)
{
	return calls(line) > 0;
}

static void a_silent_host_does_not_block_its_jump_host(void **state)
{
	struct io_run *run = *state;
	const char *argv[2][4];
	struct typed_answer answers[2] = { 0 };
	const struct request silent = on_host("silent-behind-c", "true", argv[0]);
	const struct request other = on_host("node-behind-c", "true", argv[1]);
	char line[] = "master silent-behind-c";
	ask(run, &answers[0], &silent);
	run_until(run, has_begun_login, line);
	ask(run, &answers[1], &other);
	io_run_advance(run, 2000);
	io_run_freeze(run, false);
	run_until_done(run, &answers[1]);
	assert_int_equal(answers[1].outcome.exit_status, 0);
	io_cancel(answers[0].job);
	typed_answer_done(&answers[1]);
}

static void a_proxy_that_is_named_after_its_host_is_not_shared(void **state)
{
	static const struct {
		const char *settings;
		bool is_shared;
	} cases[] = {
		{ "proxyjump gate\n", true },
		{ "proxyjump gate-%h\n", false },
		{ "proxycommand ssh -W %h:%p gate\n", true },
		{ "proxycommand ssh -W %h:%p gate-%n\n", false },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *one = ssh_words_read_settings(cases[i].settings, "one", arena).proxy;
		const char *two = ssh_words_read_settings(cases[i].settings, "two", arena).proxy;
		assert_int_equal(strcmp(one, two) == 0, cases[i].is_shared);
	}
	arena_free(arena);
}

static bool is_dropped_up(void *io)
{
	return io_host_is_up(io, "dropped");
}

static void a_host_that_timed_out_is_not_waited_for_until_it_is_back(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	char back[128];
	struct typed_answer answer = { 0 };
	const struct request request = on_host("dropped", "true", argv);
	ask(run, &answer, &request);
	io_run_advance(run, 1000); /* a quicker failure is not a timeout */
	run_until_done(run, &answer);
	in_folder(run, "log.back", back, sizeof(back));
	assert_int_equal(symlink(log_path, back), 0);
	/* It would succeed if it waited for the new connection. */
	ask_anew(run, &answer, &request);
	assert_non_null(strstr(answer.outcome.reason, "Connection timed out"));
	io_run_advance(run, 2000);
	run_until(run, is_dropped_up, run->io);
	ask_anew(run, &answer, &request);
	assert_int_equal(answer.outcome.exit_status, 0);
	assert_int_equal(calls("master dropped"), 2);
	assert_string_equal(host_access_of("dropped")->ssh.failure, "");
	typed_answer_done(&answer);
}

static void a_login_hangs_only_in_comparison_with_another(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request = on_host("hung", "true", argv);
	io_set_login_wait(run->io, 1);
	request.timeout_ms = 5001;
	io_run_time_out(run, &request);
	request = on_host("node1", "true", argv);
	ask_anew(run, &answer, &request);
	request = on_host("hung", "true", argv);
	answer = (struct typed_answer){ 0 };
	ask(run, &answer, &request);
	io_run_assert_ends_after(&answer, 500);
	assert_non_null(strstr(answer.outcome.reason, "login timed out"));
}

static void a_deadline_tells_what_was_waited_for(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct request request = on_host("silent", "echo no", argv);
	request.timeout_ms = 50;
	const struct outcome outcome = io_run_time_out(run, &request);
	assert_non_null(strstr(outcome.reason, "(connecting to silent over ssh)"));
}

static void one_that_waits_can_be_cancelled(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request = on_host("silent", "echo no", argv);
	ask(run, &answer, &request);
	io_cancel(answer.job);
	assert_int_equal(io_pending(run->io), 1); /* the connection */
}

/* As many as the connection takes without refusing run at once, and the others after them. Each waits for
 * SESSIONS to have begun, and prints how many had not ended. */
static void more_than_a_connection_takes_wait(void **state)
{
	struct io_run *run = *state;
	enum { MANY = 20, SESSIONS = 8 };
	char script[600];
	const char *argv[MANY][4];
	struct request requests[MANY];
	struct typed_answer answers[MANY] = { 0 };
	snprintf(script, sizeof(script),
		 "cd %s; : >begun.$$; : >runs.$$; "
		 "until [ $(ls begun.* | wc -l) -ge %d ]; do sleep 0.01; done; "
		 "echo $(ls runs.* | wc -l); rm runs.$$",
		 run->dir, SESSIONS);
	for (size_t i = 0; i < MANY; i++) {
		requests[i] = on_host("node1", script, argv[i]);
		ask(run, &answers[i], &requests[i]);
	}
	for (size_t i = 0; i < MANY; i++) {
		run_until_done(run, &answers[i]);
		assert_in_range(atoi(answers[i].data.data), 1, SESSIONS);
		typed_answer_done(&answers[i]);
	}
}

static bool is_down(void *arg)
{
	struct io_run *run = arg;
	return !io_host_is_up(run->io, "node1");
}

/* The control socket of the only connection. */
static char *find_control(const struct io_run *run, char path[static 100])
{
	glob_t found;
	snprintf(path, 100, "%s/holter-sandbox-*/*", run->dir);
	assert_int_equal(glob(path, 0, NULL, &found), 0);
	assert_int_equal(found.gl_pathc, 1);
	snprintf(path, 100, "%s", found.gl_pathv[0]);
	globfree(&found);
	return path;
}

/* A master that is killed outright leaves its control socket. */
static void a_lost_connection_is_made_again(void **state)
{
	struct io_run *run = *state;
	static const int signals[] = { SIGTERM, SIGKILL };
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request = on_host("node1", "echo here", argv);
	char control[100];
	ask_anew(run, &answer, &request);
	for (size_t i = 0; i < ARRAY_SIZE(signals); i++) {
		char pid[16] = "";
		FILE *in = fopen(find_control(run, control), "r");
		assert_non_null(in);
		assert_non_null(fgets(pid, sizeof(pid), in));
		fclose(in);
		assert_int_equal(kill(-atoi(pid), signals[i]), 0);
		run_until(run, is_down, run);
		ask_anew(run, &answer, &request);
		assert_string_equal(answer.outcome.reason, "");
		assert_string_equal(answer.data.data, "here\n");
		assert_int_equal(calls("master node1"), i + 2);
	}
	typed_answer_done(&answer);
}

static struct outcome run_on_node1(struct io_run *run, const char *script)
{
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request = on_host("node1", script, argv);
	ask_anew(run, &answer, &request);
	const struct outcome outcome = answer.outcome;
	typed_answer_done(&answer);
	return outcome;
}

static void a_removed_control_socket_is_replaced(void **state)
{
	char control[100];
	run_on_node1(*state, "true");
	assert_int_equal(unlink(find_control(*state, control)), 0);
	assert_int_equal(run_on_node1(*state, "exit 7").exit_status, 7);
	assert_int_equal(calls("master node1"), 2);
}

static void another_directory_under_the_old_name_is_left_alone(void **state)
{
	char path[100];
	run_on_node1(*state, "true");
	assert_int_equal(unlink(find_control(*state, path)), 0);
	const char *directory = dirname(path);
	assert_int_equal(rmdir(directory), 0);
	assert_int_equal(mkdir(directory, 0700) | chmod(directory, 0755), 0);
	assert_int_equal(run_on_node1(*state, "exit 7").exit_status, 7);
	assert_int_equal(rmdir(directory), 0);
}

static void a_removed_directory_does_not_cut_off_an_action(void **state)
{
	struct io_run *run = *state;
	char path[100];
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request action = on_host("node1", "echo; exec sleep 1000", argv);
	action.effect = EFFECT_ACT;
	action.cluster = io_add_cluster(run->io, false);
	action.timeout_ms = 600000;
	ask(run, &answer, &action);
	run_until_output(&answer, "\n");
	assert_int_equal(unlink(find_control(run, path)), 0);
	assert_int_equal(rmdir(dirname(path)), 0);
	assert_true(run_on_node1(run, "true").is_own_fault);
	assert_false(answer.done);
	io_cancel(answer.job);
	assert_int_equal(run_on_node1(run, "exit 7").exit_status, 7);
	typed_answer_done(&answer);
}

static void a_stream_ends_without_blame_when_the_directory_is_removed(void **state)
{
	struct io_run *run = *state;
	char path[100];
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request stream = on_host("node1", "echo 0; exec cat", argv);
	stream.kind = REQUEST_STREAM;
	ask(run, &answer, &stream);
	run_until_output(&answer, "[0:]");
	assert_int_equal(unlink(find_control(run, path)), 0);
	assert_int_equal(rmdir(dirname(path)), 0);
	assert_int_equal(run_on_node1(run, "exit 7").exit_status, 7);
	run_until_done(run, &answer);
	assert_true(answer.outcome.is_own_fault);
	typed_answer_done(&answer);
}

static void a_missing_ssh_is_a_fault_of_this_host(void **state)
{
	assert_false(run_on_node1(*state, "exit 255").is_own_fault);
	setenv("PATH", "/nonexistent", 1);
	const struct outcome outcome = run_on_node1(*state, "true");
	assert_true(outcome.is_own_fault);
	assert_string_equal(outcome.reason, "ssh: not found");
}

static void a_lack_of_descriptors_is_a_fault_of_this_host(void **state)
{
	struct rlimit limit;
	getrlimit(RLIMIT_NOFILE, &limit);
	run_on_node1(*state, "true");
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &(struct rlimit){ 3, limit.rlim_max }), 0);
	const bool is_own_fault = run_on_node1(*state, "true").is_own_fault;
	setrlimit(RLIMIT_NOFILE, &limit);
	assert_true(is_own_fault);
	assert_int_equal(run_on_node1(*state, "exit 7").exit_status, 7);
}

static void serve_line(int fd, unsigned number)
{
	char line[64];
	if (serve_read(fd, "\n", line, sizeof(line)))
		serve_text(fd, number == 1 ? "first\n" : "second\n");
}

static void a_socket_there_is_forwarded_once(void **state)
{
	struct io_run *run = *state;
	char path[128];
	char target[140];
	struct server server;
	in_folder(run, "haproxy.sock", path, sizeof(path));
	snprintf(target, sizeof(target), "unix:%s", path);
	serve_unix(&server, path, serve_line);
	struct request request = { .kind = REQUEST_SOCKET,
				   .target = target,
				   .host = "node1",
				   .payload = "show\n",
				   .payload_len = 5,
				   .timeout_ms = AMPLE_MS,
				   .max_bytes = 100 };
	struct typed_answer answer = { 0 };
	ask_anew(run, &answer, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "first\n");
	ask_anew(run, &answer, &request);
	assert_string_equal(answer.data.data, "second\n");
	typed_answer_done(&answer);
	assert_int_equal(calls("forward node1"), 1);
	serve_stop(&server);
}

static void serve_nothing(int fd, unsigned number)
{
	(void)number;
	char line[64];
	serve_read(fd, "\n", line, sizeof(line));
}

static void a_socket_that_is_not_there_is_told(void **state)
{
	struct io_run *run = *state;
	char path[128];
	char target[140];
	struct server server;
	in_folder(run, "closed.sock", path, sizeof(path));
	snprintf(target, sizeof(target), "unix:%s", path);
	/* ssh takes the connection and closes it again, without a byte. */
	serve_unix(&server, path, serve_nothing);
	struct request request = { .kind = REQUEST_SOCKET,
				   .target = target,
				   .host = "node1",
				   .payload = "show\n",
				   .payload_len = 5,
				   .timeout_ms = AMPLE_MS,
				   .max_bytes = 100 };
	struct typed_answer answer = { 0 };
	ask_anew(run, &answer, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_non_null(
		strstr(answer.outcome.reason, "closed.sock exists, but sshd cannot forward"));
	assert_false(answer.outcome.refused);

	in_folder(run, "absent.sock", path, sizeof(path));
	snprintf(target, sizeof(target), "unix:%s", path);
	ask_anew(run, &answer, &request);
	assert_non_null(strstr(answer.outcome.reason, "absent.sock; check that the socket exists"));
	assert_true(answer.outcome.refused);

	request.target = "unix:/run/refused.sock";
	ask_anew(run, &answer, &request);
	assert_string_equal(answer.outcome.reason,
			    "ssh node1: mux_client_forward: forwarding request "
			    "failed: Port forwarding failed");
	serve_stop(&server);
}

static void what_cannot_be_asked_there_is_refused(void **state)
{
	struct io_run *run = *state;
	static const char *const argv[] = { "true", NULL };
	const struct {
		struct request request;
		const char *says;
	} cases[] = {
		{ { .kind = REQUEST_FILE, .target = "/x", .host = "node1" }, "only commands" },
		{ { .kind = REQUEST_HTTP, .target = "http://x", .host = "node1" },
		  "only commands" },
		{ { .kind = REQUEST_SOCKET, .target = "unix:x", .host = "node1" },
		  "absolute path" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:a b:1", .host = "node1" },
		  "not a host name" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "-oProxyCommand=x" }, "'-'" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "me@-x" }, "'-'" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "a b" },
		  "cannot contain spaces" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "a;b" },
		  "cannot contain spaces" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "a\\b" },
		  "cannot contain spaces" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "a\\@b" },
		  "cannot contain spaces" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "" }, "missing" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "me@" }, "missing" },
		{ { .kind = REQUEST_COMMAND, .argv = argv, .host = "@x" }, "missing" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct request request = cases[i].request;
		struct error err = { "" };
		request.timeout_ms = 1000;
		request.max_bytes = 1000;
		assert_null(io_start(run->io, &request, &answer_callbacks, NULL, &err));
		assert_non_null(strstr(err.text, cases[i].says));
	}
	assert_int_equal(io_pending(run->io), 0);
}

static void a_read_only_engine_refuses_to_act_there_too(void **state)
{
	struct io_run *run = *state;
	static const char *const argv[] = { "true", NULL };
	struct error err;
	struct request request = { .kind = REQUEST_COMMAND,
				   .effect = EFFECT_ACT,
				   .argv = argv,
				   .host = "node1",
				   .timeout_ms = 1000,
				   .max_bytes = 10 };
	assert_null(io_start(run->io, &request, &answer_callbacks, NULL, &err));
	assert_int_equal(io_refused(run->io), 1);
	assert_int_equal(calls("master node1"), 0);
}

static void ssh_has_to_be_allowed(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request = on_host("node1", "echo", argv);
	io_free(run->io);
	run->io = io_new(run->loop, false);
	ask_anew(run, &answer, &request);
	assert_non_null(strstr(answer.outcome.reason, "no host is configured"));
	assert_int_equal(calls("master node1"), 0);
}

/* Each host has another kind of connection, and answers like any other. */
static void hosts_with_unusual_connections_answer_as_others(void **state)
{
	struct io_run *run = *state;
	static const char *const hosts[] = { "chatty", "old", "theirs" };
	char control[128];
	FILE *out = fopen(in_folder(run, "theirs", control, sizeof(control)), "w");
	assert_non_null(out);
	fclose(out);
	for (size_t i = 0; i < ARRAY_SIZE(hosts); i++) {
		const char *argv[4];
		struct typed_answer answer = { 0 };
		struct request request = on_host(hosts[i], "printf 'one\\ntwo'; exit 3", argv);
		ask_anew(run, &answer, &request);
		assert_string_equal(answer.outcome.reason, "");
		assert_int_equal(answer.outcome.exit_status, 3);
		assert_string_equal(answer.data.data, "one\ntwo");
		typed_answer_done(&answer);
	}
	assert_int_equal(calls("master theirs"), 1);
	assert_int_equal(calls("master old"), 1);
}

/* A request that a server refuses because of its limit of sessions is sent again later. */
static void a_server_of_few_sessions_is_waited_for(void **state)
{
	struct io_run *run = *state;
	enum { MANY = 7 };
	const char *argv[MANY][4];
	struct request requests[MANY];
	struct typed_answer answers[MANY] = { 0 };
	io_run_freeze(run, false); /* a refused session is retried after a pause */
	for (size_t i = 0; i < MANY; i++) {
		requests[i] = on_host("few2", "sleep 0.05; echo done", argv[i]);
		ask(run, &answers[i], &requests[i]);
	}
	for (size_t i = 0; i < MANY; i++) {
		run_until_done(run, &answers[i]);
		assert_string_equal(answers[i].outcome.reason, "");
		assert_string_equal(answers[i].data.data, "done\n");
		typed_answer_done(&answers[i]);
	}
}

/* If a host allows few sessions, a request that never ends must not keep others out. */
static void a_stream_makes_room_for_another_request(void **state)
{
	struct io_run *run = *state;
	const char *argv[2][4];
	struct typed_answer stream = { 0 };
	struct typed_answer answer = { 0 };
	struct request watch = on_host("few1", "echo 0; exec cat", argv[0]);
	struct request request = on_host("few1", "echo here", argv[1]);
	watch.kind = REQUEST_STREAM;
	ask(run, &stream, &watch);
	run_until_output(&stream, "[0:]");
	io_run_freeze(run, false); /* a refused session is retried after a pause */
	ask(run, &answer, &request);
	run_until_done(run, &stream);
	assert_non_null(strstr(stream.outcome.reason, "few sessions"));
	run_until_done(run, &answer);
	assert_string_equal(answer.outcome.reason, "");
	assert_string_equal(answer.outcome.stderr_text, "");
	assert_string_equal(answer.data.data, "here\n");
	ask_anew(run, &stream, &watch);
	assert_true(stream.outcome.lacks_session);
	typed_answer_done(&answer);
	typed_answer_done(&stream);
}

static void a_user_of_ssh_may_have_a_domain(void **state)
{
	struct io_run *run = *state;
	const char *argv[4];
	struct typed_answer answer = { 0 };
	struct request request = on_host("ACME\\ann@node1", "echo here", argv);
	ask_anew(run, &answer, &request);
	assert_string_equal(answer.data.data, "here\n");
	typed_answer_done(&answer);
}

static void a_reading_ends_there_and_an_action_does_not(void **state)
{
	static const char *const argv[] = { "crm_resource", "--resource", "a'b", NULL };
	struct arena *arena = arena_new();
	struct request request = { .kind = REQUEST_COMMAND, .argv = argv, .timeout_ms = 2500 };
	request.nice = 5;
	assert_string_equal(ssh_command_line(&request, arena),
			    "env LC_ALL=C TZ=UTC "
			    "PATH=/usr/libexec/holter/path:/usr/lib/holter/path:\"$PATH\":/usr/"
			    "sbin:/sbin timeout -k 1 3 "
			    "nice -n 5 crm_resource --resource 'a'\\''b'");
	request.nice = 0;
	request.effect = EFFECT_ACT;
	assert_null(strstr(ssh_command_line(&request, arena), "timeout"));
	request.effect = EFFECT_READ;
	request.kind = REQUEST_STREAM;
	assert_null(strstr(ssh_command_line(&request, arena), "timeout"));
	arena_free(arena);
}

#define SSH_TEST(f) cmocka_unit_test_setup_teardown(f, setup, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		SSH_TEST(a_command_runs_there_with_status_and_errors),
		SSH_TEST(each_word_is_one_word_there),
		SSH_TEST(a_host_has_one_connection),
		SSH_TEST(ssh_says_why_in_its_own_words),
		SSH_TEST(all_that_wait_for_a_host_fail_with_it),
		SSH_TEST(a_jump_host_that_denies_the_login_is_tried_once),
		SSH_TEST(another_hosts_failure_keeps_no_host_out),
		SSH_TEST(a_dead_host_is_no_denial_at_its_jump_host),
		cmocka_unit_test(a_jump_host_is_looked_up_by_its_bare_name),
		SSH_TEST(a_silent_host_does_not_block_its_jump_host),
		cmocka_unit_test(a_proxy_that_is_named_after_its_host_is_not_shared),
		SSH_TEST(a_host_that_timed_out_is_not_waited_for_until_it_is_back),
		SSH_TEST(a_login_hangs_only_in_comparison_with_another),
		SSH_TEST(a_deadline_tells_what_was_waited_for),
		SSH_TEST(one_that_waits_can_be_cancelled),
		SSH_TEST(more_than_a_connection_takes_wait),
		SSH_TEST(a_lost_connection_is_made_again),
		SSH_TEST(a_removed_control_socket_is_replaced),
		SSH_TEST(another_directory_under_the_old_name_is_left_alone),
		SSH_TEST(a_removed_directory_does_not_cut_off_an_action),
		SSH_TEST(a_lack_of_descriptors_is_a_fault_of_this_host),
		SSH_TEST(a_stream_ends_without_blame_when_the_directory_is_removed),
		SSH_TEST(a_missing_ssh_is_a_fault_of_this_host),
		SSH_TEST(a_socket_there_is_forwarded_once),
		SSH_TEST(a_socket_that_is_not_there_is_told),
		SSH_TEST(what_cannot_be_asked_there_is_refused),
		SSH_TEST(hosts_with_unusual_connections_answer_as_others),
		SSH_TEST(a_server_of_few_sessions_is_waited_for),
		SSH_TEST(a_stream_makes_room_for_another_request),
		SSH_TEST(a_user_of_ssh_may_have_a_domain),
		cmocka_unit_test_setup_teardown(a_read_only_engine_refuses_to_act_there_too,
						io_run_setup_read_only, io_run_teardown),
		SSH_TEST(ssh_has_to_be_allowed),
		cmocka_unit_test(a_reading_ends_there_and_an_action_does_not),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
