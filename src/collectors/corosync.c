/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Corosync: records of the helper, which prints one on each change, or what the two tools print. Which of
 * the two a document is, its content says. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/zone.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/corosync_wire.h"
#include "model/sudo_wire.h"
#include "parsers/corosync_build.h"
#include "parsers/corosync_text.h"
#include "parsers/corosync_word.h"

/* Quorum lost is exit status 2 and valid; cfgtool of 2.x exits 1 where a ring is faulty. */
#define QUORUMTOOL_MAX_STATUS 2
#define CFGTOOL_MAX_STATUS    1

/* The dialects. */
enum { BY_HELPER = 0, BY_TOOLS };

static const char *const quorumtool[] = { "corosync-quorumtool", "-s", NULL };

/* -s and not -n, which leaves out nodes that no link reaches, and which versions before 3.1.1 lack. */
static const char *const cfgtool[] = { "corosync-cfgtool", "-s", NULL };

static size_t corosync_request(const struct source *source, struct arena *arena,
			       struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	switch (source->kind) {
	case SOURCE_LOCAL:
	case SOURCE_SSH:
		if (source->helper != NULL && source->dialect == BY_HELPER) {
			requests[0].kind = REQUEST_STREAM;
			ask_helper(source->helper, NULL, 0, arena, &requests[0]);
			return 1;
		}
		requests[0].kind = REQUEST_COMMAND;
		requests[0].argv = ask_corosync(source, quorumtool, arena);
		requests[0].reader = quorumtool;
		requests[1].kind = REQUEST_COMMAND;
		requests[1].argv = ask_corosync(source, cfgtool, arena);
		requests[1].reader = cfgtool;
		return 2;
	case SOURCE_FILE:
		requests[0].kind = REQUEST_FILE;
		requests[0].target = source->target;
		return 1;
	case SOURCE_EXEC:
		requests[0].kind = REQUEST_COMMAND;
		requests[0].argv = source->argv;
		requests[0].needs_workdir = true;
		return 1;
	default: error_set(err, "cannot read corosync from %s", source->spec); return 0;
	}
}

static int corosync_tools_dialect(const struct source *source)
{
	return source_is_live(source) && source->helper != NULL && source->dialect == BY_HELPER
		       ? BY_TOOLS
		       : -1;
}

/* Takes the words of a tool that failed: on its standard error, of versions before 3.1 among its output,
 * and in a file. */
static bool fail_with_words(const struct whole_answer *p, const struct outcome *outcome,
			    const char *text, struct error *err)
{
	char words[256];
	const char *said = strstr(text, "Cannot initialize");
	if (said == NULL)
		said = strstr(text, "Could not initialize");
	if (outcome->stderr_text[0] != '\0')
		said = outcome->stderr_text;
	if (said == NULL)
		said = text + strspn(text, COROSYNC_BLANKS "\n");
	text_one_line(said, strcspn(said, "\n"), words, sizeof(words));

	if (strstr(words, "API error 11") != NULL) /* CS_ERR_ACCESS */
		return error_set(err, "corosync denied access to this user (%s)", words);
	/* The same words for a corosync that is not there and for one that we may not ask. */
	if (text_has_prefix(words, "Cannot initialize") ||
	    text_has_prefix(words, "Could not initialize"))
		return error_set(err,
				 "corosync is not running, or this user cannot connect to it (%s)",
				 words);
	if (words[0] == '\0')
		return error_set(err, "empty response");
	if (source_is_live(p->source) || outcome->exit_status > 0)
		return error_set(err, "%s%s",
				 source_is_live(p->source) ? "corosync-quorumtool: " : "", words);
	return error_set(err, "no corosync-quorumtool or corosync-cfgtool output found: \"%s\"",
			 words);
}

/* True where the tools said enough of corosync, else `err`. */
static bool judge(const struct whole_answer *p, const struct outcome *outcomes, size_t count,
		  struct corosync_found *found, const char *text, struct error *err)
{
	if (corosync_is_no_provider(outcomes[0].stderr_text))
		found->no_provider = true;
	if (found->cut_short)
		return error_set(err, "truncated: members are missing");
	if (found->quorum || found->no_provider)
		return true;
	if (count == 1 && found->links)
		return true; /* a file of one tool's words */
	return fail_with_words(p, &outcomes[0], text, err);
}

static bool read_tools(struct whole_answer *p, const struct outcome *outcomes, size_t count,
		       struct corosync_build *build, struct corosync_found *found,
		       struct error *err)
{
	if (!collector_outcome_check(&outcomes[0], QUORUMTOOL_MAX_STATUS, err)) {
		if (source_is_live(p->source))
			error_prefix(err, "%s", quorumtool[0]);
		return false;
	}
	size_t readings = 0;
	char *newest = p->text.data;
	if (!source_is_live(p->source))
		newest = corosync_newest_reading(newest, &readings, err);
	if (newest == NULL)
		return false;
	char *text = arena_strdup(build->arena, newest);
	corosync_read_text(newest, build, found);
	found->readings = readings;
	return judge(p, outcomes, count, found, text, err);
}

/* Why there are no links, or not all, where there should be; "" otherwise. A document may be of quorumtool alone. Returns
 * `out`. */
static const char *links_missed(const struct outcome *outcomes, size_t count,
				const struct corosync_found *found, char *out, size_t size)
{
	struct error err;
	const char *why = text_or(found->links_error, "");
	/* A ring may be faulty only where one is told. */
	int max_status = found->links ? CFGTOOL_MAX_STATUS : 0;
	if (why[0] == '\0' && count == 2) {
		if (!collector_outcome_check(&outcomes[1], max_status, &err))
			why = err.text;
		else if (!found->links)
			why = "corosync-cfgtool reported none";
	}
	return text_one_line(why, strlen(why), out, size);
}

/* What a reader must know of the data. */
static void set_notes(struct section *section, const struct outcome *outcomes, size_t count,
		      const struct corosync_found *found)
{
	char why[300];
	const char **notes = arena_array(section->arena, 2, sizeof(*notes));
	if (found->no_provider)
		notes[section->note_count++] = "no_quorum_provider";
	if (links_missed(outcomes, count, found, why, sizeof(why))[0] != '\0')
		notes[section->note_count++] =
			arena_printf(section->arena, "links_not_read: %s", why);
	section->notes = notes;
}

static struct section *corosync_parse_end(void *parser, const struct outcome *outcomes,
					  size_t count, struct error *err)
{
	struct whole_answer *p = parser;
	struct section *section = NULL;
	struct corosync_build build;
	struct corosync_found found = { .quorum = false };
	bool good = false;
	corosync_build_init(&build, arena_new());
	if (outcomes != NULL) {
		bytes_append(&p->text, "", 0);
		bytes_replace_nul(&p->text);
		if (corosync_is_record(p->text.data)) {
			good = collector_outcome_check(&outcomes[0], 0, err) &&
			       corosync_read_record(p->text.data, &build, err);
			found.no_provider = build.data.provider == NULL;
		} else {
			good = read_tools(p, outcomes, count, &build, &found, err);
		}
	}
	if (good) {
		section = section_new(SECTION_COROSYNC, build.arena);
		section->data.corosync = corosync_build_end(&build);
		section->took_ms = 0;
		for (size_t i = 0; i < count; i++)
			section->took_ms += outcomes[i].took_ms;
		/* quorumtool's time is a file's age; of a reading of our own the age is known better. */
		if (!clock_parse(found.date, p->source->zone, &section->taken_wall_ms))
			clock_parse(found.date, &zone_utc, &section->zoneless_ms);
		set_notes(section, outcomes, count, &found);
		if (found.readings > 1)
			section_note(section, "%zu samples found; using the newest",
				     found.readings);
	} else {
		arena_free(build.arena);
	}
	corosync_build_done(&build);
	whole_answer_free(p);
	return section;
}

static enum fetch_failure corosync_classify_frame(const char *data, size_t len)
{
	static const char denied[] = "\n" COROSYNC_WIRE_DENIED "\n";
	static const char stopped[] = "\nerror " COROSYNC_WIRE_STOPPED "\n";
	if (memmem(data, len, SUDO_WIRE_TTY, strlen(SUDO_WIRE_TTY)) != NULL)
		return FAILURE_SUDO_TTY;
	if (memmem(data, len, denied, strlen(denied)) != NULL)
		return FAILURE_DENIED;
	return memmem(data, len, stopped, strlen(stopped)) != NULL ? FAILURE_NOT_RUNNING
								   : FAILURE_OTHER;
}

const struct collector corosync_collector = {
	.name = "corosync",
	.section = SECTION_COROSYNC,
	.interval_ms = 5000,
	.timeout_ms = 10000,
	.max_bytes = (size_t)1024 * 1024,
	.request = corosync_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = corosync_parse_end,
	.tools_dialect = corosync_tools_dialect,
	.classify_frame = corosync_classify_frame,
};
