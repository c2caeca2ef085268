/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The gate at a site without a cluster. tests/cli/test_identity.py has those with one. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "collectors/collector.h"
#include "config/settings.h"
#include "engine/node_hosts.h"
#include "support/io_run.h"
#include "support/test.h"

static void put_program(const struct io_run *run, const char *name, const char *text)
{
	char path[128];
	write_file(in_folder(run, name, path, sizeof(path)), text, strlen(text), 0755);
}

static void assert_read(struct io_run *run, struct request request, const char *host)
{
	struct typed_answer answer = { 0 };
	request.host = host;
	ask_and_wait(run, &answer, &request);
	assert_int_equal(answer.outcome.exit_status, 0);
	typed_answer_done(&answer);
}

static void a_hung_host_delays_actions_but_no_reads(void **state)
{
	static const char *hosts[] = { "a", "b", "c", "d" };
	const struct cluster_settings site = { .hosts = hosts,
					       .host_count = ARRAY_SIZE(hosts),
					       .pacemaker.kind = SOURCE_SSH };
	const struct source source = { .kind = SOURCE_SSH,
				       .section = SECTION_PACEMAKER,
				       .host = "a",
				       .hosts = hosts,
				       .host_count = ARRAY_SIZE(hosts) };
	struct io_run *run = *state;
	char path[4096];
	snprintf(path, sizeof(path), "%s:%s/tests/support/bin:/usr/bin:/bin", run->dir,
		 getenv("HOLTER_SRCDIR"));
	setenv("PATH", path, 1);
	put_program(run, "cibadmin", "#!/bin/sh\nexit 127\n");
	io_allow_ssh(run->io);
	const char *argv[4];
	struct request query = shell("true", argv);
	query.gate = node_hosts_new(run->io, &site, true, 2 * WATCHDOG_MS);
	node_hosts_follow(query.gate, &source);
	assert_read(run, query, "b");

	/* An action queries the identity of a again, and that hangs. */
	put_program(run, "uname",
		    "#!/bin/sh\n[ $STAND_IN_HOST != a ] || exec sleep 1000\necho $STAND_IN_HOST\n");
	struct typed_answer acted = { 0 };
	struct request action = query;
	action.host = "c";
	action.effect = EFFECT_ACT;
	action.cluster = io_add_cluster(run->io, false);
	io_run_advance(run, 1);
	ask(run, &acted, &action);
	assert_read(run, query, "a");
	assert_read(run, query, "d");
	assert_read(run, query, "b");
	assert_false(acted.done);
	io_cancel(acted.job);
	typed_answer_done(&acted);
	node_hosts_free(query.gate);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_hung_host_delays_actions_but_no_reads,
						io_run_setup, io_run_teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
