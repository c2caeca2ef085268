/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prints the model of Pacemaker's status for CIBs that holter reads itself, and for the output of crm_mon, in the same
 * form. tests/oracles/compare_status.py compares them.
 *
 * usage: pacemaker_states [--now=SECONDS] FILE...
 *
 * Each file begins with a line "== FILE". --now is the time for the status of CIBs; the default is their own. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/whole_file.h"
#include "base/num.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "parsers/cib_status/cib_status.h"
#include "support/pacemaker_dump.h"

static bool dump_cib(const struct bytes *data, int64_t now_ms, struct bytes *out, struct error *err)
{
	struct cib_status_verdict verdict;
	struct arena *arena = arena_new();
	struct cib_status *status = cib_status_new();
	const struct pacemaker *model = NULL;
	if (cib_status_feed(status, data->data, data->len, err))
		model = cib_status_end(status, now_ms, arena, &verdict, err);
	cib_status_free(status);
	if (model != NULL) {
		pacemaker_dump(model, out);
		bytes_printf(out, "\nverdict: doubtful=%zu", verdict.doubtful);
	}
	arena_free(arena);
	return model != NULL;
}

static bool dump_document(const struct bytes *data, struct bytes *out, struct error *err)
{
	static const struct source source = {
		.kind = SOURCE_LOCAL,
		.section = SECTION_PACEMAKER,
		.name = "pacemaker",
	};
	struct section *section =
		collector_parse(&pacemaker_collector, &source, data->data, data->len, NULL, err);
	if (section == NULL)
		return false;
	pacemaker_dump(section->data.pacemaker, out);
	section_unref(section);
	return true;
}

static bool print_file(const char *path, int64_t now_ms)
{
	struct error err;
	struct bytes data = { 0 };
	struct bytes out = { 0 };
	bool good = whole_file_read(path, SIZE_MAX, &data, &err) && data.len > 0;
	if (!good)
		error_set(&err, "it cannot be read, or is empty");
	else if (memmem(data.data, data.len < 4096 ? data.len : 4096, "<cib", 4) != NULL)
		good = dump_cib(&data, now_ms, &out, &err);
	else
		good = dump_document(&data, &out, &err);
	printf("== %s%s%s\n", path, good ? out.data : "\nerror: ", good ? "" : err.text);
	bytes_done(&data);
	bytes_done(&out);
	return good;
}

int main(int argc, char **argv)
{
	static const char option[] = "--now=";
	int64_t now_ms = CLOCK_UNKNOWN;
	bool good = true;
	for (int i = 1; i < argc; i++) {
		if (text_has_prefix(argv[i], option)) {
			int64_t seconds;
			if (!num_i64(argv[i] + strlen(option), 0, INT64_MAX / 1000, &seconds))
				return EXIT_FAILURE;
			now_ms = seconds * 1000;
			continue;
		}
		good = print_file(argv[i], now_ms) && good;
	}
	return good ? EXIT_SUCCESS : EXIT_FAILURE;
}
