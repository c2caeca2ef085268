/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Previews by the tools of another host. */

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/program.h"
#include "collectors/source.h"
#include "support/fixture.h"
#include "support/preview_bench.h"
#include "support/test.h"

static const char *const here[] = { "root@node1" };
static const struct source over_ssh = {
	.kind = SOURCE_SSH,
	.section = SECTION_PACEMAKER,
	.name = "pacemaker",
	.spec = "ssh:root@node1",
	.hosts = here,
	.host_count = 1,
	.host = "root@node1",
};

/* A tool that notes on which host it was run. */
static void stand_in(struct preview_bench *bench, const char *tool, const char *first)
{
	char path[256];
	struct bytes text = { 0 };
	bytes_printf(&text,
		     "#!/bin/sh\necho \"${STAND_IN_HOST:-here} %s\" >>%s/ran\n%s\n"
		     "PATH=$TOOLS_PATH exec %s \"$@\"\n",
		     tool, bench->run->dir, first, tool);
	/* A tool from the preview before may still start now, and then its file cannot be written. */
	unlink(in_folder(bench->run, tool, path, sizeof(path)));
	write_file(path, text.data, text.len, 0700);
	bytes_done(&text);
}

/* The host is this machine, by a stand-in for ssh; its cluster's CIB is a file. */
static void begin_host(struct preview_bench *bench)
{
	char text[4096];
	io_allow_ssh(bench->run->io);
	snprintf(text, sizeof(text), "%s:%s/tests/support/bin:/usr/sbin:/usr/bin:/bin",
		 bench->run->dir, getenv("HOLTER_SRCDIR"));
	setenv("PATH", text, 1);
	snprintf(text, sizeof(text), "case $* in *--query*) exec cat %s ;; esac", bench->cib);
	stand_in(bench, "cibadmin", text);
	stand_in(bench, "crm_simulate", "");
	stand_in(bench, "crm_attribute", "");
	stand_in(bench, "crm_resource", "");
}

/* Whether nothing of a tool's is left on the host. */
static bool is_swept(void *user)
{
	const struct preview_bench *bench = user;
	bool swept = true;
	DIR *dir = opendir(bench->run->dir);
	assert_non_null(dir);
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;)
		swept = swept && strncmp(entry->d_name, "holter-tool-", 12) != 0;
	closedir(dir);
	return swept;
}

static void over_ssh_the_clusters_own_tools_answer(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	char path[256];
	char line[256];
	struct plan *plan = plan_words(&bench->built, "restart mail", &err);
	struct preview *local = preview_bench_of(bench, plan, bench->cib);
	begin_host(bench);
	struct preview *remote = preview_bench_by(bench, plan, &over_ssh);
	if (!remote->ok)
		fail_msg("%s", remote->error.text);
	assert_true(local->changes.count > 0);
	assert_true(preview_is_same(local, remote));
	assert_int_equal(local->expected.count, remote->expected.count);
	assert_int_equal(local->epoch, remote->epoch);
	run_until(bench->run, is_swept, bench);

	size_t runs = 0;
	FILE *ran = fopen(in_folder(bench->run, "ran", path, sizeof(path)), "r");
	assert_non_null(ran);
	for (; fgets(line, sizeof(line), ran) != NULL; runs++)
		assert_int_equal(strncmp(line, "root@node1 ", 11), 0);
	fclose(ran);
	assert_true(
		runs >=
		8); /* the CIB, the feature set, before, a step, a wait, what it settles, a step, after */
	assert_int_equal(io_refused(bench->run->io), 0);
	preview_free(local);
	preview_free(remote);
	plan_free(plan);
}

static void what_a_host_cannot_do_is_told(void **state)
{
	static const struct {
		const char *tool;
		const char *first;
		const char *reason;
	} rows[] = {
		{ "crm_simulate", "echo no such thing >&2; exit 64",
		  "crm_simulate: exit status 64: no such thing" },
		{ "crm_attribute", "echo refused; exit 4",
		  "crm_attribute: exit status 4: refused" },
		{ "crm_simulate", "kill -9 $PPID", "crm_simulate: " },
		{ "cibadmin", "exit 3", "the CIB: exit status 3" },
	};
	struct preview_bench *bench = *state;
	struct error err;
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		begin_host(bench);
		stand_in(bench, rows[i].tool, rows[i].first);
		struct preview *preview = preview_bench_by(bench, plan, &over_ssh);
		assert_false(preview->ok);
		if (strstr(preview->error.text, rows[i].reason) == NULL)
			fail_msg("%s", preview->error.text);
		preview_free(preview);
	}
	plan_free(plan);
}

static void wait_until_swept(struct preview_bench *bench)
{
	run_until(bench->run, is_swept, bench);
}

/* Given up in each of its steps, it leaves nothing behind there. */
static void over_ssh_a_preview_can_be_given_up(void **state)
{
	struct preview_bench *bench = *state;
	struct error err;
	struct plan *plan = plan_words(&bench->built, "standby node1", &err);
	begin_host(bench);
	assert_true(preview_bench_cancel_each_step(bench, plan, &over_ssh, wait_until_swept)->ok);
	preview_free(bench->preview);
	plan_free(plan);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		PREVIEW_TEST(over_ssh_the_clusters_own_tools_answer),
		PREVIEW_TEST(what_a_host_cannot_do_is_told),
		PREVIEW_TEST(over_ssh_a_preview_can_be_given_up),
	};
	program_search_sbin();
	setenv("TOOLS_PATH", getenv("PATH"), 1);
	if (!program_is_installed("crm_simulate"))
		return 77;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
