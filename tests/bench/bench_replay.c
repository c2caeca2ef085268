/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How long a key waits at most while the saved history of a large cluster is looked through: two of
 * Pacemaker's scheduler inputs, packed as it packs them. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <bzlib.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "bench/bench.h"
#include "bench/documents.h"
#include "engine/replay/scan.h"
#include "history/archives/saved_history.h"

#define INPUTS   2
#define SLICE_US 500
/* bzip2 unpacks 500 kB at a time, which lasts about 10 ms. */
#define WAIT_MS 25

static void write_input(const char *path, const struct bytes *cib, int number)
{
	static const char root[] = "<cib ";
	struct bytes text = { 0 };
	bytes_printf(&text, "%sexecution-date=\"%d\" ", root, 2000000000 + 60 * number);
	bytes_append(&text, cib->data + strlen(root), cib->len - strlen(root));
	unsigned len = (unsigned)text.len + 1000;
	char *packed = xreallocarray(NULL, len, 1);
	FILE *out = fopen(path, "we");
	if (out == NULL ||
	    BZ2_bzBuffToBuffCompress(packed, &len, text.data, (unsigned)text.len, 5, 0, 0) !=
		    BZ_OK ||
	    fwrite(packed, 1, len, out) != len || fclose(out) != 0)
		die("bench_replay: cannot write %s", path);
	free(packed);
	bytes_done(&text);
}

/* The longest slice in milliseconds. */
static double longest_slice(const struct saved_history *saved)
{
	const struct cluster_settings cluster = { .name = "bench" };
	struct scan *scan = scan_new(saved, &cluster, INT64_MIN, INT64_MAX);
	double longest = 0;
	bool more = true;
	while (more) {
		double began = bench_cpu_ms();
		more = scan_step(scan, SLICE_US);
		double took = bench_cpu_ms() - began;
		longest = took > longest ? took : longest;
	}
	scan_free(scan);
	return longest;
}

int main(void)
{
	static const struct big_size size = { "16x500", 16, 500, 40 };
	char dir[] = "/tmp/holter-bench-replay-XXXXXX";
	char paths[INPUTS][64];
	struct bytes cib = { 0 };
	struct error err;
	mem_keep();
	if (mkdtemp(dir) == NULL)
		die("bench_replay: no folder");
	document_cib(&cib, &size, true);
	for (int i = 0; i < INPUTS; i++) {
		snprintf(paths[i], sizeof(paths[i]), "%s/pe-input-%d.bz2", dir, i);
		write_input(paths[i], &cib, i);
	}
	struct saved_history *saved = saved_history_open(dir, &err);
	if (saved == NULL)
		die("bench_replay: %s", err.text);
	saved_history_settle(saved, -1);
	bench_limit("replay, 16x500: a key waits at most", longest_slice(saved), WAIT_MS);
	saved_history_free(saved);
	bytes_done(&cib);
	for (int i = 0; i < INPUTS; i++)
		unlink(paths[i]);
	rmdir(dir);
	return EXIT_SUCCESS;
}
