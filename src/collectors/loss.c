/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What Pacemaker's scheduler would do if a node were lost: crm_simulate lets it fail in a copy that it makes
 * itself. --run tells what is decided in a fraction of the time that carrying it out takes. */

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/loss.h"
#include "parsers/pacemaker_doc.h"
#include "parsers/simulate.h"

/* The scheduler's whole work once more, for which only a single reading waits. */
#define NICE       19
#define TIMEOUT_MS ((int64_t)120000)
/* The status of everything comes before what would be done. */
#define MAX_BYTES ((size_t)256 * 1024 * 1024)
#define TOOL      "crm_simulate"

static size_t loss_request(const struct source *source, struct arena *arena,
			   struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	const char **argv = arena_array(arena, 7, sizeof(*argv));
	size_t n = 0;
	argv[n++] = TOOL;
	argv[n++] = "--run";
	argv[n++] = "--output-as=xml";
	argv[n++] = source->kind == SOURCE_CIB
			    ? arena_printf(arena, "--xml-file=%s", source->target)
			    : "--live-check";
	argv[n++] = arena_printf(arena, "--node-fail=%s", source->subject);
	if (source->ends_quorum)
		argv[n++] = "--quorum=false";
	requests[0].nice = source->dialect == COLLECTOR_SINGLE ? 0 : NICE;
	return ask_tool(source, ask_scheduler_what_if(source, argv, arena), arena, &requests[0],
			err)
		       ? 1
		       : 0;
}

/* The status that the scheduler has gone by stands before what it would do, in crm_mon's form: any other may be an earlier one. */
static const struct pacemaker *read_status(const struct bytes *text, struct arena *arena,
					   struct error *err)
{
	static const char root[] = "<pacemaker-result>";
	static const char root_end[] = "</pacemaker-result>";
	static const char begin[] = "<cluster_status>";
	struct pacemaker_verdict verdict;
	const char *status = text->data == NULL ? NULL : strstr(text->data, begin);
	const char *end = status == NULL ? NULL : strstr(status, "</cluster_status>");
	if (end == NULL)
		return error_null(err, "the output of " TOOL " has no status");
	status += strlen(begin);
	struct pacemaker_doc *doc = pacemaker_doc_new(arena, NULL);
	const struct pacemaker *pacemaker = NULL;
	if (pacemaker_doc_feed(doc, root, strlen(root), err) &&
	    pacemaker_doc_feed(doc, status, (size_t)(end - status), err) &&
	    pacemaker_doc_feed(doc, root_end, strlen(root_end), err))
		pacemaker = pacemaker_doc_end(doc, &verdict, err);
	pacemaker_doc_free(doc);
	return pacemaker;
}

/* What would be done stands in the last document: see ask_scheduler_what_if(). */
static const char *last_document(const struct bytes *text)
{
	static const char begin[] = "<pacemaker-result";
	const char *last = text_or(text->data, "");
	for (const char *at = strstr(last, begin); at != NULL; at = strstr(at + 1, begin))
		last = at;
	return last;
}

static struct section *make(const struct whole_answer *answer, struct error *err)
{
	const char *actions = last_document(&answer->text);
	struct arena *scratch = arena_new();
	struct section *section = NULL;
	struct simulated simulated = { 0 };
	const struct pacemaker *status = NULL;
	if (simulate_parse(actions, strlen(actions), scratch, &simulated, err))
		status = read_status(&answer->text, scratch, err);
	if (status != NULL) {
		struct arena *arena = arena_new();
		struct lost *lost = arena_alloc(arena, sizeof(*lost));
		*lost = loss_work_out(answer->source->subject, &simulated, status, arena);
		section = section_new(SECTION_LOSS, arena);
		section->data.lost = lost;
	}
	arena_free(scratch);
	return section;
}

static struct section *loss_end(void *user, const struct outcome *outcomes, size_t count,
				struct error *err)
{
	struct whole_answer *answer = user;
	struct section *section = NULL;
	if (outcomes != NULL && count > 0 && !collector_tool_is_missing(TOOL, &outcomes[0], err)) {
		if (collector_option_refused(&outcomes[0]))
			error_set(err, "this needs Pacemaker 2.1 or later");
		else if (!collector_outcome_check(&outcomes[0], 0, err))
			error_prefix(err, TOOL);
		else
			section = make(answer, err);
	}
	whole_answer_free(answer);
	return section;
}

const struct collector loss_collector = {
	.name = "loss",
	.section = SECTION_LOSS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = loss_request,
	.parse_begin = whole_answer_begin,
	.parse_feed = whole_answer_feed,
	.parse_end = loss_end,
};
