/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/shell.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "collectors/source.h"
#include "support/test.h"

static struct arena *arena;

static int arena_setup(void **state)
{
	arena = arena_new();
	return 0;
}

static int arena_teardown(void **state)
{
	arena_free(arena);
	return 0;
}

static struct source parsed(const char *spec, enum section_kind section)
{
	struct source source;
	struct error err = { "" };
	if (!source_parse(spec, section, arena, &source, &err))
		fail_msg("%s: %s", spec, err.text);
	assert_int_equal(source.section, section);
	assert_int_equal(source.dialect, 0);
	assert_null(source.user);
	assert_null(source.password);
	assert_false(source.tls_insecure);
	return source;
}

static void assert_refused(const char *spec, enum section_kind section, const char *words)
{
	struct error err = { "" };
	struct source untouched = { .target = "untouched" };
	assert_false(source_parse(spec, section, arena, &untouched, &err));
	assert_string_equal(untouched.target, "untouched");
	if (strstr(err.text, words) == NULL)
		fail_msg("%s: '%s' is not in: %s", spec, words, err.text);
}

static void words_need_nothing_more(void **state)
{
	for (int section = 0; section <= SECTION_HAPROXY; section++) {
		assert_int_equal(parsed("auto", (enum section_kind)section).kind, SOURCE_AUTO);
		assert_int_equal(parsed("off", (enum section_kind)section).kind, SOURCE_OFF);
	}
	struct source local = parsed("local", SECTION_PACEMAKER);
	assert_int_equal(local.kind, SOURCE_LOCAL);
	assert_string_equal(local.name, "pacemaker");
	assert_string_equal(local.spec, "local");
	assert_null(local.target);
	assert_null(local.instance);
	assert_string_equal(parsed("local", SECTION_COROSYNC).name, "corosync");
	assert_string_equal(parsed("auto", SECTION_HAPROXY).name, "haproxy");
	assert_null(parsed("auto", SECTION_HAPROXY).instance);
}

static void paths_are_kept_as_written(void **state)
{
	struct source file = parsed("file:/tmp/a b=c:d.xml", SECTION_PACEMAKER);
	assert_int_equal(file.kind, SOURCE_FILE);
	assert_string_equal(file.target, "/tmp/a b=c:d.xml");
	assert_string_equal(file.spec, "file:/tmp/a b=c:d.xml");
	assert_null(file.instance);
	assert_string_equal(parsed("file:-", SECTION_COROSYNC).target, "-");
	assert_int_equal(parsed("cib:x.xml", SECTION_PACEMAKER).kind, SOURCE_CIB);
	assert_refused("file:", SECTION_PACEMAKER, "the path is missing");
	assert_refused("cib:-", SECTION_PACEMAKER, "not from standard input");
}

static void an_instance_is_named_by_its_target(void **state)
{
	static const struct {
		const char *spec;
		enum source_kind kind;
		const char *target;
		const char *instance;
		const char *name;
	} cases[] = {
		{ "unix:/run/haproxy/admin.sock", SOURCE_UNIX, "/run/haproxy/admin.sock",
		  "admin.sock", "haproxy:admin.sock" },
		{ "tcp:10.0.0.1:9999", SOURCE_TCP, "10.0.0.1:9999", "10.0.0.1:9999",
		  "haproxy:10.0.0.1:9999" },
		{ "tcp:[::1]:9999", SOURCE_TCP, "[::1]:9999", "[::1]:9999", "haproxy:[::1]:9999" },
		{ "file:stats/lb1.csv", SOURCE_FILE, "stats/lb1.csv", "lb1.csv",
		  "haproxy:lb1.csv" },
		{ "file:-", SOURCE_FILE, "-", "stdin", "haproxy:stdin" },
		{ "exec:/usr/bin/ssh lb1 cat x", SOURCE_EXEC, NULL, "ssh", "haproxy:ssh" },
		{ "lb1=unix:/run/h.sock", SOURCE_UNIX, "/run/h.sock", "lb1", "haproxy:lb1" },
		{ "lb-2.x=tcp:lb2:1936", SOURCE_TCP, "lb2:1936", "lb-2.x", "haproxy:lb-2.x" },
		{ "http://lb1:1936/", SOURCE_HTTP, "http://lb1:1936/;csv", "lb1:1936",
		  "haproxy:lb1:1936" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct source s = parsed(cases[i].spec, SECTION_HAPROXY);
		assert_int_equal(s.kind, cases[i].kind);
		assert_string_equal(s.instance, cases[i].instance);
		assert_string_equal(s.name, cases[i].name);
		if (cases[i].target != NULL)
			assert_string_equal(s.target, cases[i].target);
		else
			assert_null(s.target);
	}
	assert_string_equal(parsed("a=unix:/x", SECTION_HAPROXY).spec, "unix:/x");
}

static void a_name_is_only_for_what_is_one_instance(void **state)
{
	assert_refused("lb1=auto", SECTION_HAPROXY, "does not take a name");
	assert_refused("lb1=off", SECTION_HAPROXY, "does not take a name");
	assert_refused("x=file:/y", SECTION_PACEMAKER, "is not a valid pacemaker source");
	/* An "=" in a path, a URL or a command is none. */
	assert_string_equal(parsed("unix:/a=b", SECTION_HAPROXY).target, "/a=b");
	assert_string_equal(parsed("exec:env A=b c", SECTION_HAPROXY).instance, "env");
}

static void urls_ask_for_csv_once(void **state)
{
	static const char *const cases[][2] = {
		{ "http://h", "http://h/;csv" },
		{ "http://h/", "http://h/;csv" },
		{ "https://h:8404/stats", "https://h:8404/stats;csv" },
		{ "http://h/haproxy?stats", "http://h/haproxy?stats;csv" },
		{ "http://h/haproxy?stats;csv", "http://h/haproxy?stats;csv" },
		{ "http://h/haproxy?stats;csv;norefresh", "http://h/haproxy?stats;csv;norefresh" },
		{ "http://h/;norefresh", "http://h/;norefresh;csv" },
		{ "http://h/;csvx", "http://h/;csvx;csv" },
		{ "http://h;csv", "http://h/;csv" },
		/* All rows are wanted. */
		{ "http://h/stats;up", "http://h/stats;csv" },
		{ "http://h/stats;up;csv;norefresh", "http://h/stats;csv;norefresh" },
		{ "http://h/stats;no-maint;up", "http://h/stats;csv" },
		{ "http://h/stats;update", "http://h/stats;update;csv" },
		{ "http://h?stats", "http://h/?stats;csv" },
		{ "http://h/stats#top", "http://h/stats;csv" },
		/* Links of the page that show a part of it, or another form. */
		{ "http://h/stats;up", "http://h/stats;csv" },
		{ "http://h/stats;no-maint;csv", "http://h/stats;csv" },
		{ "http://h/stats;csv;up;norefresh", "http://h/stats;csv;norefresh" },
		{ "http://h/stats?scope=web", "http://h/stats;csv" },
		{ "http://h/stats?scope=web&x=1", "http://h/stats?x=1;csv" },
		{ "http://h/stats;norefresh;scope=web", "http://h/stats;norefresh;csv" },
		{ "http://h/stats;json", "http://h/stats;csv" },
		{ "http://h/a&b;typed", "http://h/a&b;csv" },
		{ "http://h/;upper", "http://h/;upper;csv" },
		{ "http://[2001:db8::1]:9000/", "http://[2001:db8::1]:9000/;csv" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_string_equal(parsed(cases[i][0], SECTION_HAPROXY).target, cases[i][1]);
}

static void passwords_are_refused_and_not_repeated(void **state)
{
	static const char *const specs[] = {
		"http://admin:hunter2@h/",     "https://admin:hunter2@h:8404/stats",
		"http://hunter2@h/",           "tcp:hunter2@h:1",
		"lb1=http://admin:hunter2@h/",
	};
	for (size_t i = 0; i < ARRAY_SIZE(specs); i++) {
		struct error err = { "" };
		struct source source;
		assert_false(source_parse(specs[i], SECTION_HAPROXY, arena, &source, &err));
		assert_non_null(strstr(err.text, "configuration"));
		assert_null(strstr(err.text, "hunter2"));
	}
	/* Behind the host it is a part of the path. */
	parsed("http://h/stats@home", SECTION_HAPROXY);
}

static void hosts_are_no_options(void **state)
{
	assert_refused("tcp:-oProxyCommand=x:1", SECTION_HAPROXY, "cannot begin with '-'");
	assert_refused("http://-x/", SECTION_HAPROXY, "cannot begin with '-'");
}

static void addresses_are_checked(void **state)
{
	assert_refused("tcp:", SECTION_HAPROXY, "the host is missing");
	assert_refused("tcp::99", SECTION_HAPROXY, "the host is missing");
	assert_refused("tcp:h", SECTION_HAPROXY, "the port is missing");
	static const char *const bad_ports[] = { "tcp:h:",      "tcp:h:0",    "tcp:h:65536",
						 "tcp:h:x",     "tcp:h:+1",   "tcp:h:1x",
						 "tcp:[::1]:",  "tcp:[::1]9", "tcp:h:999999999999",
						 "http://h:x/", "http://h:0/" };
	for (size_t i = 0; i < ARRAY_SIZE(bad_ports); i++)
		assert_refused(bad_ports[i], SECTION_HAPROXY, "a number from 1 to 65535");
	assert_refused("tcp:::1:9999", SECTION_HAPROXY, "the host is missing");
	assert_refused("tcp:fe80::1:9999", SECTION_HAPROXY, "in brackets");
	assert_refused("tcp:[::1:99", SECTION_HAPROXY, "']'");
	assert_refused("tcp:a b:1", SECTION_HAPROXY, "cannot contain spaces");
	assert_refused("http://h/a b", SECTION_HAPROXY, "cannot contain spaces");
	assert_refused("http://h/\n", SECTION_HAPROXY, "cannot contain spaces");
	assert_refused("http://", SECTION_HAPROXY, "the host is missing");
	assert_refused("http:///stats", SECTION_HAPROXY, "the host is missing");
}

static void kinds_that_do_not_fit_are_refused_by_name(void **state)
{
	assert_refused("unix:/x", SECTION_PACEMAKER,
		       "'unix' is not a valid pacemaker source: auto, off, local, ssh:HOST[,HOST], "
		       "file:PATH, cib:PATH, exec:COMMAND");
	assert_refused("cib:/x", SECTION_COROSYNC, "'cib' is not a valid corosync source: ");
	assert_refused("local", SECTION_HAPROXY,
		       "'local' is not a valid haproxy source: auto, off, ssh:HOST[,HOST], "
		       "unix:PATH, tcp:HOST:PORT");
	assert_refused("/var/lib/x.xml", SECTION_PACEMAKER, "is not a valid pacemaker source");
	assert_refused("", SECTION_PACEMAKER, "'' is not a valid pacemaker source");
	assert_refused("\x1B[2J", SECTION_PACEMAKER, "is not a valid pacemaker source");
	struct error err;
	struct source source;
	assert_false(source_parse("\x1B[2J", SECTION_PACEMAKER, arena, &source, &err));
	assert_null(strchr(err.text, '\x1B'));
}

static void ssh_names_hosts_that_are_tried_in_turn(void **state)
{
	struct source one = parsed("ssh:root@node1", SECTION_PACEMAKER);
	assert_int_equal(one.kind, SOURCE_SSH);
	assert_int_equal(one.host_count, 1);
	assert_string_equal(one.host, "root@node1");
	assert_null(one.target);
	assert_true(source_is_live(&one));
	struct source three = parsed("ssh:node1,me@node2,fe80::1", SECTION_COROSYNC);
	assert_int_equal(three.host_count, 3);
	assert_string_equal(three.host, "node1");
	assert_string_equal(three.hosts[1], "me@node2");
	assert_string_equal(three.hosts[2], "fe80::1");
	struct source bracketed = parsed("ssh:[::1],me@[fe80::1%eth0]", SECTION_PACEMAKER);
	assert_string_equal(bracketed.hosts[0], "::1");
	assert_string_equal(bracketed.hosts[1], "me@fe80::1%eth0");
	assert_refused("ssh:[]", SECTION_PACEMAKER, "the host is missing");
	assert_refused("ssh:me@[-x]", SECTION_PACEMAKER, "cannot begin with '-'");
	assert_refused("ssh:", SECTION_PACEMAKER, "the host is missing");
	assert_refused("ssh:node1,", SECTION_PACEMAKER, "the host is missing");
	assert_refused("ssh:,node1", SECTION_PACEMAKER, "the host is missing");
	assert_refused("ssh:-oProxyCommand=x", SECTION_PACEMAKER, "cannot begin with '-'");
	assert_refused("ssh:node1,-x", SECTION_PACEMAKER, "cannot begin with '-'");
	assert_refused("ssh:-x@node1", SECTION_PACEMAKER, "cannot begin with '-'");
	assert_refused("ssh:node1;id", SECTION_PACEMAKER, "shell metacharacters");
	assert_refused("ssh:node 1", SECTION_PACEMAKER, "cannot contain spaces");
}

static void each_host_of_a_haproxy_is_an_instance(void **state)
{
	struct source one = parsed("ssh:me@lb1:/run/h.sock", SECTION_HAPROXY);
	assert_string_equal(one.host, "me@lb1");
	assert_string_equal(one.target, "/run/h.sock");
	assert_string_equal(one.name, "haproxy:lb1");
	assert_string_equal(source_of_host(&one, 0, arena).spec, "ssh:me@lb1:/run/h.sock");

	struct source both = parsed("ssh:lb1,root@::1:/run/h:a.sock", SECTION_HAPROXY);
	assert_int_equal(both.host_count, 2);
	assert_string_equal(both.target, "/run/h:a.sock");
	struct source second = source_of_host(&both, 1, arena);
	assert_int_equal(second.host_count, 1);
	assert_string_equal(second.host, "root@::1");
	assert_string_equal(second.instance, "::1");
	assert_string_equal(second.spec, "ssh:root@::1:/run/h:a.sock");
	one = parsed("ssh:[::1]:/run/h.sock", SECTION_HAPROXY);
	assert_string_equal(one.host, "::1");
	assert_string_equal(one.target, "/run/h.sock");
	both = parsed("edge=ssh:lb1,lb2:/run/h.sock", SECTION_HAPROXY);
	assert_string_equal(source_of_host(&both, 1, arena).name, "haproxy:edge-lb2");

	both = parsed("ssh:lb1,lb2:tcp:[::1]:9999", SECTION_HAPROXY);
	second = source_of_host(&both, 1, arena);
	assert_string_equal(second.spec, "ssh:lb2:tcp:[::1]:9999");
	assert_string_equal(source_socket_address(&second, arena), "tcp:[::1]:9999");
	assert_string_equal(parsed("ssh:lb1:/a:tcp:b:1", SECTION_HAPROXY).target, "/a:tcp:b:1");

	assert_refused("ssh:lb1:tcp:localhost", SECTION_HAPROXY, "the port is missing");
	assert_refused("ssh:lb1", SECTION_HAPROXY, "the HAProxy socket path is missing");
	assert_refused("ssh:lb1:run/h.sock", SECTION_HAPROXY, "socket path is missing");
	assert_refused("ssh::/run/h.sock", SECTION_HAPROXY, "the host is missing");
	assert_refused("ssh:lb1:/run/${HOME}", SECTION_HAPROXY, "variable");
}

static void assert_words(const char *line, const char *const *expected)
{
	struct error err = { "" };
	const char *const *words = shell_split(line, arena, &err);
	if (words == NULL)
		fail_msg("%s: %s", line, err.text);
	size_t i = 0;
	for (; expected[i] != NULL; i++) {
		assert_non_null(words[i]);
		assert_string_equal(words[i], expected[i]);
	}
	assert_null(words[i]);
}

#define WORDS(...) ((const char *const[]){ __VA_ARGS__, NULL })

static void commands_are_split_as_a_shell_does(void **state)
{
	assert_words("cat", WORDS("cat"));
	assert_words("  cat \t /tmp/x \n", WORDS("cat", "/tmp/x"));
	assert_words("a 'b c' \"d e\" f\\ g", WORDS("a", "b c", "d e", "f g"));
	assert_words("a 'it'\\''s' ''", WORDS("a", "it's", ""));
	assert_words("a \"q\\\"q\" \"\\n\" '\\n'", WORDS("a", "q\"q", "\\n", "\\n"));
	assert_words("a \"\\$x \\`y\\` \\\\\"", WORDS("a", "$x `y` \\"));
	assert_words("a b\\\nc \\\n d", WORDS("a", "bc", "d"));
	assert_words("a\"b\"'c'd", WORDS("abcd"));
	/* No shell runs it: these are words like others. */
	assert_words("a $HOME *.xml | b; c > d & `e` #f",
		     WORDS("a", "$HOME", "*.xml", "|", "b;", "c", ">", "d", "&", "`e`", "#f"));
	assert_words("1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17",
		     WORDS("1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13",
			   "14", "15", "16", "17"));
}

static void broken_commands_are_refused(void **state)
{
	static const char *const open[] = { "a 'b", "a \"b", "a \"b\\", "a \\", "'" };
	for (size_t i = 0; i < ARRAY_SIZE(open); i++) {
		struct error err = { "" };
		assert_null(shell_split(open[i], arena, &err));
		assert_non_null(strstr(err.text, "unterminated quote or trailing backslash"));
	}
	static const char *const empty[] = { "", " \t\n", "''", "'' a", "\\\n" };
	for (size_t i = 0; i < ARRAY_SIZE(empty); i++) {
		struct error err = { "" };
		assert_null(shell_split(empty[i], arena, &err));
		assert_non_null(strstr(err.text, "the command is missing"));
	}
	assert_refused("exec:", SECTION_PACEMAKER, "the command is missing");
	assert_refused("exec:cat 'x", SECTION_PACEMAKER,
		       "unterminated quote or trailing backslash");
}

static void a_command_is_its_words(void **state)
{
	struct source s = parsed("exec:ssh node1 'crm_mon --output-as=xml'", SECTION_PACEMAKER);
	assert_int_equal(s.kind, SOURCE_EXEC);
	assert_string_equal(s.argv[0], "ssh");
	assert_string_equal(s.argv[2], "crm_mon --output-as=xml");
	assert_null(s.argv[3]);
}

static void each_kind_has_a_name(void **state)
{
	for (int kind = 0; kind < SOURCE_KIND_COUNT; kind++)
		assert_true(strlen(source_kind_name((enum source_kind)kind)) > 1);
	assert_string_equal(source_kind_name(SOURCE_HTTP), "http");
	assert_string_equal(source_kind_name(SOURCE_CIB), "cib");
}

static void assert_outcome(const struct outcome *outcome, int max_status, const char *expected)
{
	struct error err = { "" };
	bool good = collector_outcome_check(outcome, max_status, &err);
	assert_int_equal(good, expected == NULL);
	assert_string_equal(err.text, expected == NULL ? "" : expected);
}

static void outcomes_are_told_in_words(void **state)
{
	struct outcome o = { .transport = TRANSPORT_OK };
	assert_outcome(&o, 0, NULL);
	o.exit_status = 2;
	assert_outcome(&o, 2, NULL);
	assert_outcome(&o, 0, "exit status 2");
	snprintf(o.stderr_text, sizeof(o.stderr_text), "\n  one \n\n two\x1B[2J\n");
	assert_outcome(&o, 0, "exit status 2: one; two\xEF\xBF\xBD[2J");
	o = (struct outcome){ .exit_status = -1, .signal = 11 };
	assert_outcome(&o, 0, "killed by signal 11");
	o = (struct outcome){ .transport = TRANSPORT_FAILED, .reason = "no such file" };
	assert_outcome(&o, 0, "no such file");
	o = (struct outcome){ .transport = TRANSPORT_FAILED };
	assert_outcome(&o, 0, "failed");
	o = (struct outcome){ .transport = TRANSPORT_TIMEOUT, .took_ms = 10003 };
	assert_outcome(&o, 0, "timed out after 10s");
	o = (struct outcome){ .transport = TRANSPORT_TOO_LARGE,
			      .reason = "more than 4096 bytes",
			      .bytes = 4000 };
	assert_outcome(&o, 0, "size limit exceeded: more than 4096 bytes");
}

static void a_tools_words_fit(void **state)
{
	char out[16];
	assert_string_equal(text_one_line("", 0, out, sizeof(out)), "");
	assert_string_equal(text_one_line(" \n\t\n", 4, out, sizeof(out)), "");
	assert_string_equal(text_one_line("a\nb", 3, out, sizeof(out)), "a; b");
	assert_string_equal(text_one_line("abcdefghijklmnopqrst", 20, out, sizeof(out)),
			    "abcdefghijklmno");
	/* No joint is left behind where the next line has no room. */
	assert_string_equal(text_one_line("abcdefghijk\nxyz", 15, out, sizeof(out)), "abcdefghijk");
	/* Cut at a character's boundary. */
	assert_string_equal(text_one_line("abcdefghijklmn\xC3\xA9", 16, out, sizeof(out)),
			    "abcdefghijklmn");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(words_need_nothing_more),
		cmocka_unit_test(paths_are_kept_as_written),
		cmocka_unit_test(an_instance_is_named_by_its_target),
		cmocka_unit_test(a_name_is_only_for_what_is_one_instance),
		cmocka_unit_test(urls_ask_for_csv_once),
		cmocka_unit_test(passwords_are_refused_and_not_repeated),
		cmocka_unit_test(hosts_are_no_options),
		cmocka_unit_test(addresses_are_checked),
		cmocka_unit_test(kinds_that_do_not_fit_are_refused_by_name),
		cmocka_unit_test(ssh_names_hosts_that_are_tried_in_turn),
		cmocka_unit_test(each_host_of_a_haproxy_is_an_instance),
		cmocka_unit_test(commands_are_split_as_a_shell_does),
		cmocka_unit_test(broken_commands_are_refused),
		cmocka_unit_test(a_command_is_its_words),
		cmocka_unit_test(each_kind_has_a_name),
		cmocka_unit_test(outcomes_are_told_in_words),
		cmocka_unit_test(a_tools_words_fit),
	};
	return cmocka_run_group_tests(tests, arena_setup, arena_teardown);
}
