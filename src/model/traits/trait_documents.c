/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serializes and parses the reports of daemons' traits, and of their differences. */

#include "model/traits/trait_documents.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/schema.h"
#include "base/text.h"

#define TRAITS_HEADER      "holter-traits\t1\n"
#define DIFFERENCES_HEADER "holter-network\t1\ndifferences\t1\n"

#define SCHEMA_OWNER struct trait_daemon
static const struct schema_line daemon_lines[] = {
	{ SCHEMA_LIST("trait", traits.items, traits.count, TRAIT_FIELDS) },
	{ SCHEMA_LINE("onset", RANGE(onset_ms, 0, CLOCK_END_MS, 0)) },
	{ SCHEMA_FLAG("undated", is_undated) },
	{ SCHEMA_LIST("log", quotes.items, quotes.count, QUOTE_FIELDS) },
	{ SCHEMA_NUMBERS("usual", usual_kinds, usual_count, 0, INT32_MAX) },
	{ SCHEMA_LINE("last", COUNT(last_kind)) },
	{ SCHEMA_NUMBERS("reload", reloads_s, reload_count, 0, UINT32_MAX) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct trait_report
static const struct schema_line traits_lines[] = {
	{ SCHEMA_LIST("daemon", daemons, count, NAME(key)), .lines = daemon_lines },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct problem_differences
static const struct schema_line problem_lines[] = {
	{ SCHEMA_LIST("difference", items, count, DIFFERENCE_FIELDS) },
	{ SCHEMA_LIST("log", quotes.items, quotes.count, QUOTE_FIELDS) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct difference_report
static const struct schema_line differences_lines[] = {
	{ SCHEMA_LIST("problem", problems, count, NAME(code), NAME(subject)),
	  .lines = problem_lines },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

static const struct schema traits_schema = {
	.title = "traits", .lines = traits_lines, .end = "end", .list_max = TRAIT_LIST_MAX
};
static const struct schema differences_schema = {
	.title = "differences", .lines = differences_lines, .end = "end", .list_max = TRAIT_LIST_MAX
};

void trait_documents_write_traits(const struct trait_report *report, struct bytes *out)
{
	bytes_append_string(out, TRAITS_HEADER);
	schema_write(&traits_schema, report, out);
}

void trait_documents_write_differences(const struct difference_report *report, struct bytes *out)
{
	bytes_append_string(out, DIFFERENCES_HEADER);
	schema_write(&differences_schema, report, out);
}

static void *trait_documents_read(const struct schema *schema, const char *header, size_t size,
				  const struct bytes *text, struct arena *arena)
{
	struct error err;
	if (!text_has_prefix(text_or(text->data, ""), header))
		return NULL;
	void *report = arena_alloc(arena, size);
	return schema_read(schema, text->data, text->len, arena, report, &err) ? report : NULL;
}

const struct trait_report *trait_documents_read_traits(const struct bytes *text,
						       struct arena *arena)
{
	return trait_documents_read(&traits_schema, TRAITS_HEADER, sizeof(struct trait_report),
				    text, arena);
}

const struct difference_report *trait_documents_read_differences(const struct bytes *text,
								 struct arena *arena)
{
	return trait_documents_read(&differences_schema, DIFFERENCES_HEADER,
				    sizeof(struct difference_report), text, arena);
}
