/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the log lines of a node about its cluster around a moment: from its journal, and if Pacemaker has written
 * nothing there, or this user may not read it, also from the end of Pacemaker's own log. */

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cluster_log.h"
#include "model/pacemaker.h"

#define INTERVAL_MS    ((int64_t)30000)
#define TIMEOUT_MS     ((int64_t)10000)
#define MAX_BYTES      ((size_t)16 * 1024 * 1024)
#define TAIL_BYTES     "4194304"
#define LINES_MAX      3000 /* the newest are kept */
#define LINE_MAX_BYTES ((size_t)2048)

/* Prints the end of Pacemaker's log. A file on the node has the path; Pacemaker 1.1 had other ones. */
#define FIND_LOG \
	"f=$1; [ -n \"$f\" ] || f=$(sed -n \"s/^PCMK_logfile=//p\" /etc/sysconfig/pacemaker " \
	"/etc/default/pacemaker 2>/dev/null | sed -n '$p' | tr -d \"\\\"'\"); " \
	"for p in \"$f\" " PCMK_LOG " /var/log/pacemaker.log /var/log/cluster/corosync.log; " \
	"do [ ! -f \"$p\" ] || exec tail -c " TAIL_BYTES " -- \"$p\"; done; " \
	"exec tail -c " TAIL_BYTES " -- \"${f:-" PCMK_LOG "}\""

/* The dialects, and their requests. */
enum { JOURNAL = 0, JOURNAL_AND_LOG };
enum { OF_JOURNAL = 0, OF_LOG };

struct kept_line {
	char *text;
	size_t end; /* counted over all answers, one after the other */
};

struct parser {
	const struct source *source;
	struct bytes line;
	size_t line_end;
	struct vec lines; /* struct kept_line: a ring once it is full */
	size_t found;
	size_t bytes;
};

/* Reads the subject of the source: "@SECONDS-@SECONDS", since 1970. */
static bool log_window_read_range(const char *subject, int64_t *from, int64_t *to)
{
	const char *end = strstr(subject, "-@");
	return subject[0] == '@' && end != NULL &&
	       num_i64_bytes(subject + 1, (size_t)(end - subject) - 1, 0, INT64_MAX, from) &&
	       num_i64(end + 2, 0, INT64_MAX, to);
}

static bool log_window_query_journal(const struct source *source, int64_t from, int64_t to,
				     struct arena *arena, struct request *request,
				     struct error *err)
{
	const char *const argv[] = {
		"journalctl",
		"--no-pager",
		"--quiet",
		"--output=short-iso",
		"--unit=pacemaker",
		"--unit=pacemaker_remote",
		"--unit=corosync",
		"--unit=sbd",
		"--unit=haproxy",
		arena_printf(arena, "--since=@%" PRId64, from),
		arena_printf(arena, "--until=@%" PRId64, to),
		NULL,
	};
	return ask_tool(source, ask_hide_units(source, argv, arena), arena, request, err);
}

static bool log_window_keeps_log(const struct source *source)
{
	return !same_text(source->log, "none");
}

/* sudo allows no shell that could look for the log. */
static bool log_window_query_log(const struct source *source, struct arena *arena,
				 struct request *request, struct error *err)
{
	const char *path = text_or(source->log, "");
	const char *const found[] = { "sh", "-c", FIND_LOG, "holter", path, NULL };
	const char *const plain[] = {
		"tail", "-c", TAIL_BYTES, "--", text_if_empty(path, PCMK_LOG), NULL,
	};
	bool by_sudo = source->sudo || source_goes_by(source, "sudo");
	const char *const *argv =
		by_sudo ? arena_copy(arena, plain, ARRAY_SIZE(plain), sizeof(*argv))
			: arena_copy(arena, found, ARRAY_SIZE(found), sizeof(*argv));
	return ask_tool(source, argv, arena, request, err);
}

static size_t log_window_request(const struct source *source, struct arena *arena,
				 struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	int64_t from;
	int64_t to;
	if (source->subject == NULL || !log_window_read_range(source->subject, &from, &to))
		return error_set(err, "no time range was given");
	if (source_has_past_log(source)) {
		requests[0].kind = REQUEST_FILE;
		requests[0].effect = EFFECT_READ;
		requests[0].target = source->log;
		return 1;
	}
	if (source->kind == SOURCE_CIB)
		return error_set(err, "a CIB file has no log");
	if (!log_window_query_journal(source, from, to, arena, &requests[OF_JOURNAL], err))
		return 0;
	if (source->dialect == JOURNAL || !log_window_keeps_log(source))
		return 1;
	return log_window_query_log(source, arena, &requests[OF_LOG], err) ? 2 : 0;
}

static void *log_window_begin(const struct source *source)
{
	struct parser *parser = xcalloc(1, sizeof(*parser));
	parser->source = source;
	return parser;
}

/* Leaves out the changes of the CIB and lines of priority info and debug: six sevenths of Pacemaker's own log. */
static bool log_window_is_wanted(const struct bytes *line)
{
	return line->len > 0 && !log_is_cib(line->data, line->len) &&
	       memmem(line->data, line->len, " info: ", 7) == NULL &&
	       memmem(line->data, line->len, "\tinfo: ", 7) == NULL &&
	       memmem(line->data, line->len, "debug: ", 7) == NULL;
}

static void log_window_end_line(struct parser *parser)
{
	char masked[LINE_MAX_BYTES + 16];
	struct bytes *line = &parser->line;
	if (log_window_is_wanted(line)) {
		bytes_replace_nul(line);
		const struct kept_line kept = {
			.text = xstrdup(
				secret_mask_line(line->data, line->len, masked, sizeof(masked))),
			.end = parser->line_end,
		};
		struct kept_line *lines = parser->lines.items;
		if (parser->lines.count < LINES_MAX) {
			VEC_PUSH(&parser->lines, struct kept_line, kept);
		} else {
			free(lines[parser->found % LINES_MAX].text);
			lines[parser->found % LINES_MAX] = kept;
		}
		parser->found++;
	}
	bytes_reset(line);
}

static bool log_window_feed(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	struct parser *parser = user;
	const char *begin = data;
	size_t before = parser->bytes;
	parser->bytes += len;
	while (bytes_take_line(&parser->line, LINE_MAX_BYTES, &data, &len)) {
		parser->line_end = before + (size_t)(data - begin);
		log_window_end_line(parser);
	}
	parser->line_end = parser->bytes;
	return true;
}

/* Whether this user may not read the journal. journalctl reports that and exits with 0, or finds no file that it may open. */
static bool log_window_is_refused(const struct outcome *outcome)
{
	static const char *const words[] = { "insufficient permissions", "not seeing messages",
					     "No journal files", "Permission denied", NULL };
	return slice_has_one_of(slice_of(outcome->stderr_text), words) ||
	       outcome->exit_status == 127;
}

/* Whether a line is from one of Pacemaker's programs, under any of their names, or from an agent. */
static bool log_window_is_of_pacemaker(const char *line)
{
	static const char *const programs[] = { " pacemaker-", " pacemakerd[", " crmd[",
						" lrmd[",      " pengine[",    " attrd[",
						" cib[",       " stonith-ng[", ")[",
						NULL };
	return slice_has_one_of(slice_of(line), programs);
}

/* The part of the answers that is used: lines that end from `from` to `to`. */
struct part {
	size_t from;
	size_t to;
	const char *where;
};

static bool log_window_has_pacemaker(const struct parser *parser, size_t to)
{
	VEC_FOREACH (const struct kept_line, line, &parser->lines) {
		if (line->end <= to && log_window_is_of_pacemaker(line->text))
			return true;
	}
	return false;
}

/* Uses the log only if Pacemaker has written nothing into the journal, so that no line is there twice. */
static bool log_window_choose(const struct parser *parser, const struct outcome *outcomes,
			      size_t count, struct part *part, struct error *err)
{
	const struct source *source = parser->source;
	*part = (struct part){ 0, SIZE_MAX, "the logs in the opened files" };
	if (source_has_past_log(source))
		return collector_outcome_check(&outcomes[0], 0, err);
	size_t journal_end = outcomes[OF_JOURNAL].bytes;
	bool journal = !log_window_is_refused(&outcomes[OF_JOURNAL]) &&
		       collector_outcome_check(&outcomes[OF_JOURNAL], 0, err);
	*part = (struct part){ 0, journal_end, "the journal" };
	if (journal &&
	    (log_window_has_pacemaker(parser, journal_end) || !log_window_keeps_log(source)))
		return true;
	if (count == 1)
		return error_set(err, journal ? "Pacemaker has logged nothing to the journal"
					      : "this user cannot read the journal");
	if (!collector_outcome_check(&outcomes[OF_LOG], 0, err) &&
	    (!journal || log_window_is_refused(&outcomes[OF_LOG])))
		return error_prefix(err, "tail");
	*part = (struct part){ journal ? 0 : journal_end + 1, SIZE_MAX,
			       journal ? "the journal and Pacemaker's log" : "Pacemaker's log" };
	return true;
}

static struct section *log_window_make(const struct parser *parser, const struct part *part)
{
	struct arena *arena = arena_new();
	struct log *log = arena_alloc(arena, sizeof(*log));
	const char **lines = arena_array(arena, parser->lines.count, sizeof(*lines));
	const struct kept_line *kept = parser->lines.items;
	size_t oldest = parser->found > LINES_MAX ? parser->found % LINES_MAX : 0;
	size_t count = 0;
	for (size_t i = 0; i < parser->lines.count; i++) {
		const struct kept_line *line = &kept[(oldest + i) % parser->lines.count];
		if (line->end >= part->from && line->end <= part->to)
			lines[count++] = arena_strdup(arena, line->text);
	}
	*log = (struct log){
		.where = part->where,
		.lines = lines,
		.count = count,
		.found = parser->found,
		.bytes = parser->bytes,
		.cut = parser->found > LINES_MAX,
	};
	struct section *section = section_new(SECTION_LOG_WINDOW, arena);
	section->data.log = log;
	return section;
}

static struct section *log_window_end(void *user, const struct outcome *outcomes, size_t count,
				      struct error *err)
{
	struct parser *parser = user;
	struct section *section = NULL;
	struct part part;
	if (outcomes != NULL && count > 0) {
		log_window_end_line(parser);
		if (log_window_choose(parser, outcomes, count, &part, err))
			section = log_window_make(parser, &part);
	}
	VEC_FOREACH (struct kept_line, line, &parser->lines)
		free(line->text);
	vec_done(&parser->lines);
	bytes_done(&parser->line);
	free(parser);
	return section;
}

/* If the journal is of no use, the log is read, too. */
static int log_window_next_dialect(const struct source *source, const struct outcome *outcomes,
				   size_t count)
{
	return source->dialect == JOURNAL && count == 1 && log_window_keeps_log(source) &&
			       outcomes[OF_JOURNAL].transport == TRANSPORT_OK
		       ? JOURNAL_AND_LOG
		       : -1;
}

const struct collector log_window_collector = {
	.name = "around",
	.section = SECTION_LOG_WINDOW,
	.interval_ms = INTERVAL_MS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = log_window_request,
	.parse_begin = log_window_begin,
	.parse_feed = log_window_feed,
	.parse_end = log_window_end,
	.next_dialect = log_window_next_dialect,
};
