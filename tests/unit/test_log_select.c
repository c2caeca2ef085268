/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/text.h"
#include "model/units/log_select.h"
#include "support/test.h"

#define REQUEST(server, end) \
	"haproxy[7]: 192.0.2.9:4012 [31/Dec/2026:11:00:20.123] front " server " " end "\n"

/* Words are separated by commas, as in a question. */
static bool parse(const char *command, struct arena *arena, struct log_search *out)
{
	return log_search_parse(log_search_decode(command, arena), out);
}

static const char *select_lines(const char *command, const char *log, struct arena *arena)
{
	struct log_search search;
	struct excerpt_line lines[64];
	struct bytes text = { 0 };
	size_t count = 0;
	assert_true(parse(command, arena, &search));
	for (char *rest = arena_strdup(arena, log); rest != NULL && count < ARRAY_SIZE(lines);
	     count++)
		lines[count] = (struct excerpt_line){ (int64_t)count, strsep(&rest, "\n") };
	struct log_picks picks;
	log_select(&search, &(struct vec){ lines, count, 0 }, 0, 1000, arena, &picks);
	for (size_t i = 0; i < picks.count; i++)
		bytes_printf(&text, "%s%s", i == 0 ? "" : "|", picks.lines[i].text);
	return text_or(arena_take(arena, &text), "");
}

static void only_commands_that_print_a_log_are_searches(UNUSED void **state)
{
	static const char *const rows[][2] = {
		{ "journalctl,-u,keepalived,-n,30", "keepalived" },
		{ "journalctl,--identifier=haproxy,--since=-1h,--grep= web/", "haproxy" },
		{ "journalctl,--dmesg,--boot=-1,--priority=warning", "kernel" },
		{ "grep,-e,(db),-e,db_start_0[[@ ],/var/log/a.log", "/var/log/a.log" },
		{ "grep,--recursive,--include=error.log,ERROR,/var/log", "error.log" },
		{ "tail,-n,50,/var/log/a.log", "/var/log/a.log" },
		{ "podman,logs,--tail=50,api", "api" },
		{ "grep,-n,^127,/etc/hosts", NULL },
		{ "tail,/var/lib/pgsql/a.log", NULL },
		{ "tail,/var/log/../lib/a.log", NULL },
		{ "grep,-v,x,/var/log/a.log", NULL },
		{ "grep,(a)%5C1,/var/log/a.log", NULL },
		{ "journalctl,--rotate", NULL },
		{ "journalctl,-u", NULL },
		{ "podman,exec,api,tail,/var/log/a.log", NULL },
		{ "podman,stop,api", NULL },
		{ "", NULL },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct log_search search;
		assert_int_equal(parse(rows[i][0], arena, &search), rows[i][1] != NULL);
		if (rows[i][1] != NULL)
			assert_string_equal(log_search_source(&search), rows[i][1]);
	}
	arena_free(arena);
}

static void a_node_reads_the_search_that_a_command_was_written_for(UNUSED void **state)
{
	static const char *const commands[] = {
		"journalctl,--dmesg,--boot=-1,--priority=warning,--lines=30",
		"journalctl,--unit=a,--unit=b,--identifier=c,--since=-1h,--grep=-x",
		"grep,full,/var/log/a",
		"grep,-F,-i,-e,-x,/var/log/a,/var/log/b",
		"grep,-r,--include=error.log,-E,-e,a,-e,b,/var/log",
		"tail,-n,50,/var/log/a",
		"docker,logs,--tail=50,api",
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(commands); i++) {
		struct log_search search;
		assert_true(parse(commands[i], arena, &search));
		assert_string_equal(log_search_encode(log_search_argv(&search, arena), arena),
				    commands[i]);
	}
	arena_free(arena);
}

static void the_lines_that_say_most_are_picked(UNUSED void **state)
{
	static const char *const rows[][3] = {
		{ "journalctl", "api[7]: INFO up\napi[7]: DEBUG tick", "" },
		{ "journalctl", "vrrp[7]: INFO up\nvrrp[7]: Entering FAULT STATE",
		  "Entering FAULT STATE" },
		{ "journalctl",
		  "api[7]: Traceback (most recent call last):\napi[7]:   File \"a\", line 1\n"
		  "api[7]:     raise error\napi[7]: OSError: no config file\n"
		  "systemd[1]: Failed a\nsystemd[1]: Failed b\nsystemd[1]: Failed c\n"
		  "systemd[1]: Failed d\nsystemd[1]: Failed d\nsystemd[1]: Stopped api",
		  "no config file|Failed a|Failed b|Failed c" },
		{ "journalctl", "httpd[7]: Syntax error on line 2 of a:\nhttpd[7]: Invalid command",
		  "Syntax error on line 2 of a: Invalid command" },
		{ "journalctl", "httpd[7]: Syntax error on line 2 of a:\ncron[8]: session opened",
		  "Syntax error on line 2 of a:" },
		{ "grep,-F,-i,full,/var/log/a", "disk FULL\ndisk fine", "disk FULL" },
		{ "grep,FATAL,/var/log/a",
		  "FATAL:  no way in\nDETAIL:  it is locked\nLOG:  failed too",
		  "no way in DETAIL:  it is locked" },
		{ "grep,b.will.be.fenced,/var/log/a",
		  "Dec 31 11:00:20.1 a schedulerd[9] (pe_fence_node) \twarning: b will be fenced: "
		  "gone\n"
		  "Dec 31 11:00:20.1 a schedulerd[9] (pe_fence_node) \twarning: c will be fenced: "
		  "gone",
		  "warning: b will be fenced: gone" },
		{ "journalctl,--grep= web/[^ ]+ [^ ]+ 5",
		  REQUEST("web/a", "0/0/1/2/3 500 9 - - ---- 1/1/0/0/0 0/0 \"GET /x?k=1 HTTP/1.1\"")
			  REQUEST("web/a",
				  "0/0/1/2/3 200 9 - - ---- 1/1/0/0/0 0/0 \"GET /y HTTP/1.1\"")
				  REQUEST("web/b", "0/0/-1/-1/3 503 9 - - SC-- 1/1/0/0/0 0/0 {c} "
						   "\"PUT /z HTTP/1.1\"")
					  REQUEST("web/a", "0/0/4/5/9 500 9 - - ---- 1/1/0/0/0 0/0 "
							   "\"GET /x?k=2 HTTP/1.1\""),
		  "web/a 500 ---- GET /x|web/b 503 SC-- PUT /z" },
		{ "journalctl,--grep= db/",
		  REQUEST("db/a", "1/0/5 212 -- 1/1/0/0/0 0/0")
			  REQUEST("db/b", "1/-1/5 0 sC 1/1/0/0/3 0/0"),
		  "db/b sC" },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_string_equal(select_lines(rows[i][0], rows[i][1], arena), rows[i][2]);
	arena_free(arena);
}

static void any_text_survives_a_question_and_a_search(UNUSED void **state)
{
	static const char *const pieces[] = { "[7]", ":", " ",   "(",     ")", "\n",
					      "%",   ",", "\t",  "/",     "?", "\"",
					      "-",   "=", "0/0", "ERROR", "]", "\xff" };
	struct arena *arena = arena_new();
	uint64_t random = 105;
	for (int round = 0; round < 2000; round++) {
		struct bytes text = { 0 };
		for (int i = 0; i < 40; i++) {
			random = hash_mix(random, 1);
			bytes_append_string(&text, pieces[random % ARRAY_SIZE(pieces)]);
		}
		const char *const words[] = { "grep", arena_take(arena, &text) };
		const char *encoded = log_search_encode((struct names){ words, 2 }, arena);
		const struct names decoded = log_search_decode(encoded, arena);
		assert_null(strpbrk(encoded, " \n"));
		assert_int_equal(decoded.count, 2);
		assert_string_equal(decoded.items[1], words[1]);
		assert_null(strchr(select_lines("journalctl", words[1], arena), '\n'));
	}
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_commands_that_print_a_log_are_searches),
		cmocka_unit_test(a_node_reads_the_search_that_a_command_was_written_for),
		cmocka_unit_test(the_lines_that_say_most_are_picked),
		cmocka_unit_test(any_text_survives_a_question_and_a_search),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
