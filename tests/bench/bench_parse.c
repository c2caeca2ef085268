/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parsing and normalising a cluster's status, and working it out of a CIB, beside a bare libxml2 SAX2 push parse of the same bytes: 64 KiB pieces,
 * the same options, an empty startElementNs. They run by turns, and the median of the turns' ratios counts, so that
 * a busy machine slows both. As in a console that reads again and again, the reading before is dropped when the next
 * one is whole.
 *
 * usage: bench_parse [FILE | --cib FILE]     FILE in place of the documents that are made here */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <libxml/parser.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "bench/bench.h"
#include "bench/big.h"
#include "bench/documents.h"
#include "collectors/collector.h"
#include "collectors/list.h"

#define ROUNDS    31
#define LIMIT     1.3
#define CIB_LIMIT 1.6
#define CHUNK     65536

/* A small document is parsed so often in a turn that the clock can tell. */
#define TURN_BYTES 4000000

static void nothing(void *user, const xmlChar *name, const xmlChar *prefix, const xmlChar *uri,
		    int namespace_count, const xmlChar **namespaces, int attribute_count,
		    int defaulted, const xmlChar **attributes)
{
	(void)user, (void)name, (void)prefix, (void)uri, (void)namespace_count, (void)namespaces;
	(void)attribute_count, (void)defaulted, (void)attributes;
}

static void bare(const struct bytes *document)
{
	xmlSAXHandler sax = { .initialized = XML_SAX2_MAGIC, .startElementNs = nothing };
	xmlParserCtxtPtr parser = xmlCreatePushParserCtxt(&sax, NULL, NULL, 0, NULL);
	xmlCtxtUseOptions(parser, XML_PARSE_NONET | XML_PARSE_NOENT);
	for (size_t at = 0; at < document->len; at += CHUNK) {
		size_t n = document->len - at < CHUNK ? document->len - at : CHUNK;
		xmlParseChunk(parser, document->data + at, (int)n, 0);
	}
	xmlParseChunk(parser, NULL, 0, 1);
	if (parser->wellFormed == 0)
		die("bench_parse: libxml2 does not take the document");
	xmlFreeParserCtxt(parser);
}

static struct section *ours(const struct bytes *document, enum source_kind kind)
{
	const struct source source = { .kind = kind, .section = SECTION_PACEMAKER };
	const struct collector *c = &pacemaker_collector;
	const struct outcome outcome = { .transport = TRANSPORT_OK, .bytes = document->len };
	struct error err;
	bool good = true;
	void *parser = c->parse_begin(&source);
	for (size_t at = 0; good && at < document->len; at += CHUNK) {
		size_t n = document->len - at < CHUNK ? document->len - at : CHUNK;
		good = c->parse_feed(parser, document->data + at, n, &err);
	}
	struct section *section = c->parse_end(parser, good ? &outcome : NULL, 1, &err);
	if (section == NULL)
		die("bench_parse: %s", err.text);
	return section;
}

static void measure(const char *name, const struct bytes *document, enum source_kind kind)
{
	bool is_cib = kind == SOURCE_CIB;
	double bare_ms[ROUNDS];
	double our_ms[ROUNDS];
	double ratios[ROUNDS];
	char what[128];
	size_t times = TURN_BYTES / document->len + 1;
	struct section *last = NULL;
	for (int i = 0; i < ROUNDS; i++) {
		double began = bench_cpu_ms();
		for (size_t k = 0; k < times; k++)
			bare(document);
		double middle = bench_cpu_ms();
		for (size_t k = 0; k < times; k++) {
			struct section *section = ours(document, kind);
			section_unref(last);
			last = section;
		}
		bare_ms[i] = (middle - began) / (double)times;
		our_ms[i] = (bench_cpu_ms() - middle) / (double)times;
		ratios[i] = our_ms[i] / bare_ms[i];
	}
	section_unref(last);
	snprintf(what, sizeof(what), "%s %s, %.1f MB of XML",
		 is_cib ? "status of the CIB of" : "parse and normalise", name,
		 (double)document->len / 1e6);
	bench_ratio(what, "bare SAX2", bench_median(bare_ms, ROUNDS), bench_median(our_ms, ROUNDS),
		    bench_median(ratios, ROUNDS), is_cib ? CIB_LIMIT : LIMIT);
}

/* Measures CIBs with the history of each resource on each node, as real clusters have them. */
static void measure_cibs(void)
{
	static const struct big_size sizes[] = {
		{ .name = "16x500", .nodes = 16, .resources = 500 },
		{ .name = "32x2000", .nodes = 32, .resources = 2000 },
	};
	struct bytes document = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(sizes); i++) {
		bytes_reset(&document);
		document_cib(&document, &sizes[i], true);
		measure(sizes[i].name, &document, SOURCE_CIB);
	}
	bytes_done(&document);
}

int main(int argc, char **argv)
{
	struct bytes document = { 0 };
	bool is_cib = argc > 2 && strcmp(argv[1], "--cib") == 0;
	mem_keep();
	if (argc > 1) {
		const char *path = argv[argc - 1];
		struct error err;
		if (!whole_file_read(path, SIZE_MAX, &document, &err))
			die("bench_parse: %s", err.text);
		measure(path, &document, is_cib ? SOURCE_CIB : SOURCE_LOCAL);
	}
	for (int i = 0; argc < 2 && i < BIG_SIZES; i++) {
		bytes_reset(&document);
		document_status(&document, &big_sizes[i]);
		measure(big_sizes[i].name, &document, SOURCE_LOCAL);
	}
	bytes_done(&document);
	if (argc < 2)
		measure_cibs();
	return EXIT_SUCCESS;
}
