/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reading HAProxy's statistics, from bytes to the model, beside a bare scan of the same bytes for line ends and
 * commas. They run by turns; the median of the turns' ratios counts.
 *
 * usage: bench_haproxy [FILE]     prints the milliseconds that FILE takes, in place of the tables that are made here */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "bench/bench.h"
#include "bench/documents.h"
#include "collectors/collector.h"
#include "collectors/list.h"

#define ROUNDS 31
#define LIMIT  10.0
#define CHUNK  65536

/* A small table is read so often in a turn that the clock can tell. */
#define TURN_BYTES 4000000

static void scan(const struct bytes *table, volatile size_t *found)
{
	size_t lines = 0;
	size_t commas = 0;
	for (size_t i = 0; i < table->len; i++) {
		if (table->data[i] == '\n')
			lines++;
		else if (table->data[i] == ',')
			commas++;
	}
	*found = lines + commas;
}

static struct section *parse(const struct bytes *table, struct section *last)
{
	const struct source source = { .kind = SOURCE_FILE, .last = last };
	const struct outcome outcome = { .bytes = table->len };
	struct error err = { "" };
	bool good = true;
	void *parser = haproxy_collector.parse_begin(&source);
	for (size_t at = 0; at < table->len && good; at += CHUNK) {
		size_t len = table->len - at < CHUNK ? table->len - at : CHUNK;
		good = haproxy_collector.parse_feed(parser, table->data + at, len, &err);
	}
	struct section *section =
		haproxy_collector.parse_end(parser, good ? &outcome : NULL, good ? 1 : 0, &err);
	if (section == NULL)
		die("bench_haproxy: %s", err.text);
	return section;
}

struct measure {
	double scan_ms[ROUNDS];
	double parse_ms[ROUNDS];
	double ratios[ROUNDS];
};

static void run(const struct bytes *table, struct measure *m)
{
	size_t times = TURN_BYTES / table->len + 1;
	volatile size_t found = 0;
	struct section *last = NULL;
	for (int i = 0; i < ROUNDS; i++) {
		double began = bench_cpu_ms();
		for (size_t k = 0; k < times; k++)
			scan(table, &found);
		double middle = bench_cpu_ms();
		for (size_t k = 0; k < times; k++) {
			struct section *section = parse(table, last);
			section_unref(last);
			last = section;
		}
		m->scan_ms[i] = (middle - began) / (double)times;
		m->parse_ms[i] = (bench_cpu_ms() - middle) / (double)times;
		m->ratios[i] = m->parse_ms[i] / m->scan_ms[i];
	}
	section_unref(last);
}

int main(int argc, char **argv)
{
	static const int sizes[] = { 1000, 5000, 20000 };
	struct bytes table = { 0 };
	static struct measure m;
	mem_keep();
	if (argc > 1) {
		struct error err;
		if (!whole_file_read(argv[1], SIZE_MAX, &table, &err))
			die("bench_haproxy: %s", err.text);
		run(&table, &m);
		printf("%.3f\n", bench_median(m.parse_ms, ROUNDS));
	}
	for (size_t i = 0; argc < 2 && i < ARRAY_SIZE(sizes); i++) {
		char what[64];
		bytes_reset(&table);
		document_statistics(&table, sizes[i]);
		run(&table, &m);
		snprintf(what, sizeof(what), "HAProxy, %d servers, %.1f MB to the model", sizes[i],
			 (double)table.len / 1e6);
		bench_ratio(what, "bare scan", bench_median(m.scan_ms, ROUNDS),
			    bench_median(m.parse_ms, ROUNDS), bench_median(m.ratios, ROUNDS),
			    LIMIT);
	}
	bytes_done(&table);
	return EXIT_SUCCESS;
}
