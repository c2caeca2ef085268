/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The CIB, Pacemaker's configuration: asked for beside the status, when that says that it is another. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/mem.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cib.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_model.h"

#define TIMEOUT_MS ((int64_t)10000)
/* 20,000 resources with their status on 128 nodes may be that large. */
#define MAX_BYTES ((size_t)256 * 1024 * 1024)

struct parser {
	const struct source *source;
	struct arena *arena; /* of the model */
	struct arena *scratch; /* of the document */
	struct document_reader *reader;
	bool begun;
	struct error error; /* of a document that is none; how the command ended says more */
	bool failed;
};

static size_t cib_request(const struct source *source, struct arena *arena,
			  struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	static const char *const argv[] = { "cibadmin", "--query", NULL };
	struct request *r = &requests[0];
	r->effect = EFFECT_READ;
	r->timeout_ms = TIMEOUT_MS;
	r->max_bytes = MAX_BYTES;
	switch (source->kind) {
	case SOURCE_LOCAL:
	case SOURCE_SSH: ask_read(source, argv, arena, r); return 1;
	case SOURCE_EXEC:
		if (source_way(source) == SIZE_MAX)
			return error_set(err,
					 "the command for '%s' does not contain crm_mon, so holter "
					 "cannot derive a cibadmin command from it",
					 source->name);
		ask_read(source, argv, arena, r);
		return 1;
	case SOURCE_CIB:
		r->kind = REQUEST_FILE;
		r->target = source->target;
		return 1;
	default:
		if (source->no_cib != NULL)
			error_set(err, "%s", source->no_cib);
		else
			error_set(err, "cannot read the CIB from '%s'",
				  source_kind_name(source->kind));
		return 0;
	}
}

static void *cib_begin(const struct source *source)
{
	struct parser *parser = xcalloc(1, sizeof(*parser));
	parser->source = source;
	parser->arena = arena_new();
	parser->scratch = arena_new();
	parser->reader = document_reader_new(parser->scratch, parser->arena, NULL);
	return parser;
}

static bool cib_feed(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	struct parser *parser = user;
	parser->begun = parser->begun || len > 0;
	if (parser->failed || document_reader_feed(parser->reader, data, len, &parser->error))
		return true;
	/* A tool may print words in place of a document; its end then says why. */
	parser->failed = true;
	return true;
}

size_t cib_take_rest(void *user)
{
	struct parser *parser = user;
	return document_reader_take_rest(parser->reader);
}

static struct section *judge(struct parser *parser, const struct outcome *outcome,
			     struct error *err)
{
	const char *who = parser->source->kind == SOURCE_CIB ? "the file" : "cibadmin";
	const struct cib_document *document = NULL;
	if (!collector_outcome_check(outcome, 0, err))
		;
	else if (!parser->begun)
		error_set(err, "%s",
			  parser->source->kind == SOURCE_CIB ? "is empty" : "printed nothing");
	else if (parser->failed)
		*err = parser->error;
	else
		document = document_reader_end(parser->reader, err);
	if (document == NULL) {
		error_prefix(err, "%s", who);
		return NULL;
	}
	const struct cib *model = cib_model_make(document, parser->arena);
	struct section *section = section_new(SECTION_CIB, parser->arena);
	section->data.cib = model;
	section->version[0] = model->admin_epoch;
	section->version[1] = model->epoch;
	section->version[2] = model->num_updates;
	parser->arena = NULL;
	return section;
}

static struct section *cib_end(void *user, const struct outcome *outcomes, size_t count,
			       struct error *err)
{
	struct parser *parser = user;
	struct section *section = NULL;
	struct error ignored;
	if (outcomes != NULL && count > 0)
		section = judge(parser, &outcomes[0], err == NULL ? &ignored : err);
	document_reader_free(parser->reader);
	arena_free(parser->scratch);
	arena_free(parser->arena);
	free(parser);
	return section;
}

const struct collector cib_collector = {
	.name = "cib",
	.section = SECTION_CIB,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = cib_request,
	.parse_begin = cib_begin,
	.parse_feed = cib_feed,
	.reads_xml = true,
	.parse_end = cib_end,
};
