/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter concludes from the report of another host. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/text.h"
#include "engine/discovery_report.h"
#include "engine/haproxy_here.h"
#include "support/test.h"

#define END     "end yes\n"
#define DEFAULT "haproxy default\nfile /etc/haproxy/haproxy.cfg\n"
#define PROCESS "haproxy /proc/7\n"

/* Each HAProxy as its spec or failure, followed by "; ". */
static void assert_found(const char *text, const char *wanted)
{
	struct discovery_report report;
	struct arena *arena = arena_new();
	const char *found = "";
	assert_true(discovery_report_parse(text, strlen(text), arena, &report));
	for (size_t i = 0; i < report.haproxy_count; i++)
		found = arena_printf(arena, "%s%s; ", found,
				     text_or(report.haproxy[i].spec, report.haproxy[i].failure));
	assert_string_equal(found, wanted);
	arena_free(arena);
}

static void the_open_socket_with_the_most_rights_is_taken(UNUSED void **state)
{
#define SOCKETS \
	"line stats socket /run/a level user\nline\nline \tstats socket /run/b level admin\n" \
	"line stats socket ipv4@127.0.0.1:9999 level admin\n"
	assert_found(DEFAULT SOCKETS END, "unix:/run/b; ");
	assert_found(DEFAULT SOCKETS "open /run/a\n" END, "unix:/run/a; ");
	assert_found(DEFAULT SOCKETS "open /run/a\nopen /run/b\n" END, "unix:/run/b; ");
	assert_found(DEFAULT SOCKETS "absent /run/b\n" END, "unix:/run/a; ");
	assert_found("haproxy default\n" END, "");
	assert_found(DEFAULT END, "page; ");
	assert_found(PROCESS "network same\nfile /a.cfg\n" END, "page; ");
	assert_found(PROCESS "file /a.cfg\n" END, "");
}

static void a_port_is_used_if_there_is_no_path(UNUSED void **state)
{
#define PORT "file /a.cfg\nline stats socket :9999 level admin\n"
	assert_found(PROCESS PORT END, "tcp:127.0.0.1:9999; ");
	assert_found(PROCESS PORT "line stats socket /run/s level user\n" END, "unix:/run/s; ");
	assert_found(PROCESS "apart yes\n" PORT END, "");
	assert_found(PROCESS "apart yes\nnetwork same\n" PORT END, "tcp:127.0.0.1:9999; ");
}

static void a_process_has_its_own_variables_and_directory(UNUSED void **state)
{
	assert_found(PROCESS "file /a.cfg\nline stats socket \"$RUN/s\"\nvariable RUN=/run/a\n"
			     "haproxy /proc/8\nfile /b.cfg\nline stats socket unix@s\n"
			     "directory /srv/b\n" END,
		     "unix:/run/a/s; unix:/srv/b/s; ");
}

static void only_the_variables_that_are_needed_leave_the_host(UNUSED void **state)
{
#define USES \
	"line presetenv DIR \"${RUN-/run}/lb\"\nline .if defined(TOKEN) && !defined(OFF)\n" \
	"line stats socket \"$DIR/s${NONE}\"\nline .endif\n" END
	char sent[512] = "";
	setenv("FILTER", discovery_report_filter, 1);
	setenv("FACTS",
	       "variable PASSWORD=secret\nvariable RUN=/a\nvariable RUN_KEY=secret\nvariable "
	       "TOKEN=secret\n"
	       "file /a.cfg\nline setenv AUTH \"secret:$PASSWORD\"\n" USES,
	       1);
	FILE *awk = popen("printf %s \"$FACTS\" | awk \"$FILTER\"", "r"); /* NOLINT(cert-env33-c) */
	assert_non_null(awk);
	assert_true(fread(sent, 1, sizeof(sent) - 1, awk) > 0);
	assert_int_equal(pclose(awk), 0);
	assert_string_equal(sent,
			    "variable =\nvariable RUN=/a\nvariable TOKEN=\nfile /a.cfg\n" USES);
	assert_found(sent, "unix:/a/lb/s; ");
}

static void a_socket_inside_a_container_counts_only_if_the_host_has_it(UNUSED void **state)
{
#define CONTAINER PROCESS "apart yes\nfile /a.cfg\nline stats socket /run/s\n"
	assert_found(CONTAINER END, "");
	assert_found(CONTAINER "open /run/s\n" END, "unix:/run/s; ");
	assert_found(CONTAINER "contained /run/s /srv/lb/s\n" END, "");
	assert_found(CONTAINER "network same\ncontained /run/s /srv/lb/s\n" END,
		     "unix:/srv/lb/s; ");
	assert_found(CONTAINER "network same\ncontained /run/s \n" END,
		     "cannot connect to the stats socket of /a.cfg: it is inside a container; put "
		     "it on a volume of the host; ");
}

static void what_cannot_be_read_has_its_reason(UNUSED void **state)
{
	assert_found(
		DEFAULT "line stats socket abns@lb\n" END,
		"cannot connect to the stats socket of /etc/haproxy/haproxy.cfg: it is neither "
		"a path nor ADDRESS:PORT; ");
	assert_found(PROCESS "denied /a.cfg\n" END, "cannot read /a.cfg: Permission denied; ");
	assert_found(PROCESS "denied /a.cfg\nopen /run/s\nbound /run/s\n" END, "unix:/run/s; ");
}

static void an_unused_default_file_counts_only_alone(UNUSED void **state)
{
#define SAMPLE DEFAULT "line stats socket /run/sample\n"
#define OTHER  PROCESS "file /a.cfg\nline stats socket /run/s\n"
#define CLOSED "haproxy default\ndenied /etc/haproxy/haproxy.cfg\nunused-file yes\n"
#define ROLE   "unused /run/sample /etc/haproxy/haproxy.cfg\n"
	assert_found(SAMPLE "unused-file yes\n" END, "unix:/run/sample; ");
	assert_found(SAMPLE "unused-file yes\n" OTHER END, "unix:/run/s; ");
	assert_found(SAMPLE OTHER END, "unix:/run/sample; unix:/run/s; ");
	assert_found(CLOSED OTHER END, "unix:/run/s; ");
	assert_found(CLOSED ROLE END, "unix:/run/sample; ");
	assert_found(CLOSED "located /run/s /a.cfg\n" ROLE END, "unix:/run/s; ");
}

/* Whatever is cut off or overwritten, a socket is an absolute path or a port. */
static void a_damaged_report_is_refused_or_has_only_sockets(UNUSED void **state)
{
	static const char whole[] = "has pcs\n" DEFAULT SOCKETS CONTAINER
				    "variable A=b\ndirectory /d\nopen /run/s\nbound /run/s\n"
				    "network same\ncontained /run/s /srv/s\n" END;
	struct discovery_report report;
	uint64_t seed = 66;
	for (size_t round = 0; round < 3000; round++) {
		struct arena *arena = arena_new();
		char text[sizeof(whole)];
		if (round < sizeof(whole) - sizeof(END))
			assert_false(discovery_report_parse(whole, round, arena, &report));
		memcpy(text, whole, sizeof(text));
		for (int i = 0; i < 4; i++) {
			seed = hash_mix(seed, round);
			text[(seed >> 8) % sizeof(text)] = " \n$\0\xff\"@:"[(seed >> 40) % 8];
		}
		discovery_report_parse(text, sizeof(text) - 1, arena, &report);
		for (size_t i = 0; i < report.haproxy_count; i++) {
			const struct haproxy_here *found = &report.haproxy[i];
			if (found->spec != NULL)
				assert_true(haproxy_here_is_page(found->spec) ||
					    text_has_prefix(found->spec, "unix:/") ||
					    text_has_prefix(found->spec, "tcp:"));
			else
				assert_true(found->what != NULL && found->failure != NULL);
		}
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_open_socket_with_the_most_rights_is_taken),
		cmocka_unit_test(a_port_is_used_if_there_is_no_path),
		cmocka_unit_test(a_process_has_its_own_variables_and_directory),
		cmocka_unit_test(only_the_variables_that_are_needed_leave_the_host),
		cmocka_unit_test(a_socket_inside_a_container_counts_only_if_the_host_has_it),
		cmocka_unit_test(what_cannot_be_read_has_its_reason),
		cmocka_unit_test(an_unused_default_file_counts_only_alone),
		cmocka_unit_test(a_damaged_report_is_refused_or_has_only_sockets),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
