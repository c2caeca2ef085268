/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The last lines that name a subject, of Pacemaker's own log and of the journal. The tools give the end of the
 * log; what names the subject is chosen here, so that no name is ever a pattern. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cluster_log.h"
#include "model/pacemaker.h"

#define INTERVAL_MS ((int64_t)10000)
#define TIMEOUT_MS  ((int64_t)10000)
/* How much of the end of a log is looked through. */
#define TAIL_BYTES "4194304"
#define TAIL_MAX   ((size_t)4194304)
#define MAX_BYTES  ((size_t)16 * 1024 * 1024)
/* Longer lines are cut: Pacemaker logs whole pieces of the CIB. */
#define LINE_MAX_BYTES ((size_t)2048)

static const char *const journalctl[] = {
	"journalctl",
	"--no-pager",
	"--quiet",
	"--output=short-iso",
	"--lines=20000",
	"--unit=pacemaker",
	"--unit=pacemaker_remote",
	"--unit=corosync",
	"--unit=sbd",
	NULL,
};

struct parser {
	const struct source *source;
	bool journal;
	struct bytes line; /* as far as it has come */
	struct bytes kept[LOG_LINES_MAX]; /* a ring, each as it came */
	size_t found;
	size_t bytes;
	bool first; /* nothing but the first line has come */
	bool first_found; /* the oldest one kept is that line */
};

static const char *log_path(const struct source *source)
{
	return text_or(source->log, PCMK_LOG);
}

/* A log is a machine's: a CIB in a file has none. */
static bool ask_machine(const struct source *source, const char *const *argv, struct arena *arena,
			struct request *request, struct error *err)
{
	if (source_has_past_log(source))
		return error_set(err, "journal entries are included in the log");
	if (source->kind == SOURCE_CIB)
		return error_set(err, "a CIB file has no log");
	return ask_tool(source, argv, arena, request, err);
}

static size_t log_request(const struct source *source, struct arena *arena,
			  struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	const char **argv = arena_array(arena, 6, sizeof(*argv));
	if (same_text(source->log, "none"))
		return error_set(err, "Pacemaker's log file is disabled (PCMK_logfile=none)");
	if (source_has_past_log(source)) {
		requests[0].kind = REQUEST_FILE;
		requests[0].effect = EFFECT_READ;
		requests[0].target = source->log;
		return 1;
	}
	argv[0] = "tail";
	argv[1] = "-c";
	argv[2] = TAIL_BYTES;
	argv[3] = "--";
	argv[4] = log_path(source);
	return ask_machine(source, argv, arena, &requests[0], err) ? 1 : 0;
}

static size_t journal_request(const struct source *source, struct arena *arena,
			      struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	return ask_machine(source, ask_hide_units(source, journalctl, arena), arena, &requests[0],
			   err)
		       ? 1
		       : 0;
}

static struct parser *begin(const struct source *source, bool journal)
{
	struct parser *parser = xcalloc(1, sizeof(*parser));
	parser->source = source;
	parser->journal = journal;
	parser->first = true;
	return parser;
}

static void *log_begin(const struct source *source)
{
	return begin(source, false);
}

static void *journal_begin(const struct source *source)
{
	return begin(source, true);
}

static void end_line(struct parser *parser)
{
	struct bytes *line = &parser->line;
	if (line->len > 0 && !log_is_cib(line->data, line->len) &&
	    log_names(line->data, line->len, parser->source->subject)) {
		struct bytes *kept = &parser->kept[parser->found % LOG_LINES_MAX];
		bytes_reset(kept);
		bytes_append(kept, line->data, line->len);
		parser->first_found =
			parser->first || (parser->first_found && parser->found < LOG_LINES_MAX);
		parser->found++;
	}
	parser->first = false;
	bytes_reset(line);
}

static bool feed(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	struct parser *parser = user;
	parser->bytes += len;
	while (bytes_take_line(&parser->line, LINE_MAX_BYTES, &data, &len))
		end_line(parser);
	return true;
}

/* What a tool says beside its lines: that there is no journal, that this user may not see all of it. */
static void note(struct section *section, const struct outcome *outcome)
{
	char words[300];
	const char *said = outcome->stderr_text;
	text_one_line(said, strnlen(said, sizeof(outcome->stderr_text)), words, sizeof(words));
	if (words[0] == '\0')
		return;
	const char **notes = arena_alloc(section->arena, sizeof(*notes));
	notes[0] = arena_strdup(section->arena, words);
	section->notes = notes;
	section->note_count = 1;
}

static struct section *make(struct parser *parser)
{
	char masked[LINE_MAX_BYTES + 16];
	struct arena *arena = arena_new();
	struct log *log = arena_alloc(arena, sizeof(*log));
	log->cut = !parser->journal && parser->bytes >= TAIL_MAX;
	log->where = parser->journal ? "the journal"
		     : source_has_past_log(parser->source)
			     ? "the logs in the opened files"
			     : arena_strdup(arena, log_path(parser->source));
	log->bytes = parser->bytes;
	log->found = parser->found;
	log->count = parser->found < LOG_LINES_MAX ? parser->found : LOG_LINES_MAX;
	size_t oldest = parser->found - log->count;
	/* Of the first line of the end of a log there may be only a piece, which says what it does not mean. */
	if (log->cut && parser->first_found) {
		oldest++;
		log->count--;
		log->found--;
	}
	const char **lines = arena_array(arena, log->count, sizeof(*lines));
	for (size_t i = 0; i < log->count; i++) {
		struct bytes *kept = &parser->kept[(oldest + i) % LOG_LINES_MAX];
		bytes_replace_nul(kept);
		secret_mask_line(kept->data, kept->len, masked, sizeof(masked));
		lines[i] = arena_strdup(arena, masked);
	}
	log->lines = lines;
	struct section *section =
		section_new(parser->journal ? SECTION_JOURNAL : SECTION_LOG, arena);
	section->data.log = log;
	return section;
}

static struct section *end(void *user, const struct outcome *outcomes, size_t count,
			   struct error *err)
{
	struct parser *parser = user;
	struct section *section = NULL;
	if (outcomes != NULL && count > 0) {
		end_line(parser);
		if (collector_outcome_check(&outcomes[0], 0, err))
			section = make(parser);
		else
			error_prefix(err, "%s", parser->journal ? journalctl[0] : "tail");
	}
	for (size_t i = 0; i < LOG_LINES_MAX; i++)
		bytes_done(&parser->kept[i]);
	bytes_done(&parser->line);
	free(parser);
	if (section != NULL)
		note(section, &outcomes[0]);
	return section;
}

const struct collector log_collector = {
	.name = "log",
	.section = SECTION_LOG,
	.interval_ms = INTERVAL_MS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = log_request,
	.parse_begin = log_begin,
	.parse_feed = feed,
	.parse_end = end,
};

const struct collector journal_collector = {
	.name = "journal",
	.section = SECTION_JOURNAL,
	.interval_ms = INTERVAL_MS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = journal_request,
	.parse_begin = journal_begin,
	.parse_feed = feed,
	.parse_end = end,
};
