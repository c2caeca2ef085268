/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/preview_bench.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/attr.h"
#include "collectors/source.h"
#include "model/join/join.h"
#include "support/recorded.h"
#include "support/test.h"

int preview_bench_set_up(void **state)
{
	static const struct recorded files[] = {
		{ SECTION_PACEMAKER, HEALTHY "crm_mon.xml", 0, NULL },
		{ SECTION_COROSYNC, HEALTHY "corosync.txt", 0, NULL },
		{ SECTION_HAPROXY, HEALTHY "haproxy.txt", 0, NULL },
	};
	static struct preview_bench bench;
	void *run = NULL;
	if (io_run_setup_read_only(&run) != 0)
		return -1;
	bench = (struct preview_bench){ .run = run };
	setenv("XDG_RUNTIME_DIR", bench.run->dir, 1);
	bench.built.snapshot = recorded_snapshot(files, ARRAY_SIZE(files));
	recorded_cib(bench.built.snapshot, HEALTHY "cib.xml");
	bench.built.cluster = join_cluster_build(bench.built.snapshot, NULL, 0);
	snprintf(bench.cib, sizeof(bench.cib), "%s/tests/fixtures/" HEALTHY "cib.xml",
		 getenv("HOLTER_SRCDIR"));
	*state = &bench;
	return 0;
}

int preview_bench_tear_down(void **state)
{
	struct preview_bench *bench = *state;
	void *run = bench->run;
	built_done(&bench->built);
	return io_run_teardown(&run);
}

void preview_bench_done(void *user, struct preview *preview)
{
	struct preview_bench *bench = user;
	assert_null(bench->preview);
	bench->preview = preview;
}

bool preview_bench_is_done(void *user)
{
	const struct preview_bench *bench = user;
	return bench->preview != NULL;
}

struct preview *preview_bench_by(struct preview_bench *bench, const struct plan *plan,
				 const struct source *source)
{
	bench->preview = NULL;
	preview_start(bench->run->io, source, NULL, plan, bench->built.cluster, preview_bench_done,
		      bench);
	run_until(bench->run, preview_bench_is_done, bench);
	struct preview *preview = bench->preview;
	preview_judge(preview, plan, bench->built.cluster, NULL);
	return preview;
}

struct preview *preview_bench_of(struct preview_bench *bench, const struct plan *plan,
				 const char *cib)
{
	const struct source source = {
		.kind = SOURCE_CIB, .section = SECTION_PACEMAKER, .name = "pacemaker", .target = cib
	};
	return preview_bench_by(bench, plan, &source);
}

struct awaited_step {
	const struct preview_bench *bench;
	uint64_t progress;
};

static bool has_reached_step(void *user)
{
	const struct awaited_step *step = user;
	return step->bench->preview != NULL ||
	       io_run_newest_request(step->bench->run) >= step->progress;
}

struct preview *preview_bench_cancel_each_step(struct preview_bench *bench, const struct plan *plan,
					       const struct source *source,
					       void (*ended)(struct preview_bench *bench))
{
	struct io *io = bench->run->io;
	bench->preview = NULL;
	for (uint64_t passed = 0; bench->preview == NULL;) {
		const uint64_t first = io_run_progress(bench->run);
		struct preview_job *job = preview_start(
			io, source, NULL, plan, bench->built.cluster, preview_bench_done, bench);
		run_until(bench->run, has_reached_step,
			  &(struct awaited_step){ bench, first + passed });
		passed = io_run_progress(bench->run) - first;
		const struct preview *finished = bench->preview;
		if (finished == NULL)
			preview_cancel(job);
		ended(bench);
		assert_ptr_equal(bench->preview, finished);
	}
	return bench->preview;
}
