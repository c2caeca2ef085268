/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Pacemaker's status, as crm_mon prints it in XML. */

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/find_text.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/zone.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "collectors/pacemaker_cib.h"
#include "collectors/pacemaker_text.h"
#include "collectors/source.h"
#include "model/cib_wire.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "model/tri.h"
#include "parsers/cib_status/cib_status.h"
#include "parsers/pacemaker_doc.h"

/* The status that holter-cib-watch works out at each change (model/cib_wire.h). It is there sooner than crm_mon's, and
 * lacks what no CIB holds. */

/* These are the functions of struct collector. */
static struct section *pacemaker_told(const struct source *source, const char *data, size_t len)
{
	struct error err;
	size_t head = strlen(CIB_WIRE_STATUS);
	struct section *told =
		collector_parse(&pacemaker_collector, source, data + head, len - head, NULL, &err);
	if (told == NULL)
		log_warning("%s: its helper's status: %s", source->name, err.text);
	return told;
}

/* Whether a node is off now that was there, or was not fenced yet. Pacemaker expects it so after a clean stop and after a fencing, and
 * only the history of fencing tells the two apart, which no CIB has. */
static bool may_be_fenced(const struct pacemaker *told, const struct pacemaker *before)
{
	for (size_t i = 0; i < told->node_count; i++) {
		const struct pcmk_node *now = &told->nodes[i];
		if (now->name == NULL || now->type != PCMK_NODE_MEMBER ||
		    now->online != TRI_FALSE || now->unclean == TRI_TRUE)
			continue;
		for (size_t k = 0; k < before->node_count; k++) {
			const struct pcmk_node *was = &before->nodes[k];
			bool there = was->online == TRI_TRUE && was->shutdown != TRI_TRUE;
			if (same_text(was->name, now->name) && (there || was->unclean == TRI_TRUE))
				return true;
		}
	}
	return false;
}

static struct section *pacemaker_join_told(struct section *told, struct section *whole)
{
	const struct pacemaker *rest = whole->data.pacemaker;
	if (may_be_fenced(told->data.pacemaker, rest))
		return NULL;
	struct arena *arena = arena_new();
	struct pacemaker *status = arena_alloc(arena, sizeof(*status));
	*status = *told->data.pacemaker;
	status->version = rest->version;
	status->api_version = rest->api_version;
	status->fencing = rest->fencing;
	status->fencing_count = rest->fencing_count;
	status->fencing_unavailable = rest->fencing_unavailable;
	status->summary.daemon_state = rest->summary.daemon_state;
	/* Who has changed the CIB is not part of what its manager tells of a change. */
	status->summary.last_change = rest->summary.last_change;
	status->summary.change_user = rest->summary.change_user;
	status->summary.change_client = rest->summary.change_client;
	status->summary.change_origin = rest->summary.change_origin;

	struct section *joined = section_new(SECTION_PACEMAKER, arena);
	joined->data.pacemaker = status;
	joined->notes = whole->notes;
	joined->note_count = whole->note_count;
	joined->whole = section_ref(whole);
	joined->beside = section_ref(told);
	return joined;
}

static bool is_same_node(const struct pcmk_node *a, const struct pcmk_node *b)
{
	return same_or_none(a->name, b->name) && a->online == b->online &&
	       a->standby == b->standby && a->maintenance == b->maintenance &&
	       a->pending == b->pending && a->unclean == b->unclean && a->shutdown == b->shutdown;
}

static bool is_same_resource(const struct pcmk_resource *a, const struct pcmk_resource *b)
{
	bool same = same_or_none(a->id, b->id) && a->kind == b->kind && a->role == b->role &&
		    a->failed == b->failed && a->managed == b->managed &&
		    a->node_count == b->node_count;
	for (size_t i = 0; same && i < a->node_count; i++)
		same = same_or_none(a->nodes[i], b->nodes[i]);
	return same;
}

static const char *place_of(const struct pcmk_resource *r)
{
	return r->node_count == 0 ? "no node" : r->nodes[0];
}

/* Both answers, for the log. */
static bool tell_nodes(const struct pcmk_node *a, const struct pcmk_node *b, struct error *how)
{
	return error_set(how,
			 "node %s online %d, standby %d, pending %d, unclean %d; crm_mon: %s "
			 "online %d, standby %d, pending %d, unclean %d",
			 a->name, a->online, a->standby, a->pending, a->unclean, b->name, b->online,
			 b->standby, b->pending, b->unclean);
}

static bool tell_resources(const struct pcmk_resource *a, const struct pcmk_resource *b,
			   struct error *how)
{
	return error_set(how, "%s %s on %s; crm_mon: %s %s on %s", a->id, pcmk_role_name(a->role),
			 place_of(a), b->id, pcmk_role_name(b->role), place_of(b));
}

static bool pacemaker_confirms_told(const struct section *told, const struct section *whole,
				    struct error *how)
{
	const struct pacemaker *a = told->data.pacemaker;
	const struct pacemaker *b = whole->data.pacemaker;
	if (a->node_count != b->node_count || a->resource_count != b->resource_count)
		return error_set(how, "%zu nodes, %zu resources; crm_mon: %zu and %zu",
				 a->node_count, a->resource_count, b->node_count,
				 b->resource_count);
	for (size_t i = 0; i < a->node_count; i++) {
		if (!is_same_node(&a->nodes[i], &b->nodes[i]))
			return tell_nodes(&a->nodes[i], &b->nodes[i], how);
	}
	for (size_t i = 0; i < a->resource_count; i++) {
		if (!is_same_resource(&a->resources[i], &b->resources[i]))
			return tell_resources(&a->resources[i], &b->resources[i], how);
	}
	return true;
}

#define INTERVAL_MS ((int64_t)2000)
#define TIMEOUT_MS  ((int64_t)10000)
/* 128 nodes with 20,000 resources make 14 MB; a CIB, with what each node remembers, many times that. */
#define MAX_BYTES     ((size_t)64 * 1024 * 1024)
#define CIB_MAX_BYTES ((size_t)256 * 1024 * 1024)

/* Of what was printed in place of a document. */
#define HEAD_MAX ((size_t)512)

/* The ways to ask crm_mon, each for older ones than that before it. XML of 2.0.3 and older leaves inactive
 * resources out unless it is told, and before 2.0.3 most of the rest too. Fencing's history came with 1.1.20,
 * tickets and constraints with 1.1.9. */
#define OLD_BASICS \
	"crm_mon", "--as-xml", "--inactive", "--show-node-attributes", "--failcounts", \
		"--operations", "--timing-details"
static const char *const dialects[][12] = {
	{ "crm_mon", "--one-shot", "--inactive", "--output-as=xml", NULL },
	{ OLD_BASICS, "--tickets", "--neg-locations", "--fence-history=3", NULL },
	{ OLD_BASICS, "--tickets", "--neg-locations", NULL },
	{ OLD_BASICS, NULL },
};

/* The same without the history of operations and fail counts, which are half of crm_mon's work on a large cluster and
 * more than half of the document. 2.0.4 and later know how. */
static const char *const quick_argv[] = {
	"crm_mon", "--one-shot", "--inactive", "--output-as=xml", "--exclude=operations,failcounts",
	NULL
};

struct parser {
	const struct source *source;
	struct cib_status *cib; /* of a CIB; else NULL, and it is a document of crm_mon's */
	struct arena *arena;
	struct pacemaker_doc *doc;
	void *cib_beside; /* cib_collector's parser: of a single reading, in front of the status */
	bool cib_ended;
	bool begun; /* the first byte that is no blank has come */
	bool is_text; /* and it was no "<": this is no XML */
	struct bytes head; /* then: the first of it */
};

/* A single reading does not wait for crm_mon, which lets the scheduler look at all resources. */
static bool pacemaker_has_single(const struct source *source)
{
	return source->kind == SOURCE_LOCAL && source->provides_status && source->helper != NULL &&
	       !source->sudo;
}

/* The CIB is of the same moment then, and cibadmin need not run beside. */
static void ask_single(const struct source *source, struct arena *arena, struct request *request)
{
	/* GnuTLS is for the CIB of another host, where Pacemaker itself prepares it. */
	static const char *const env[] = { "GNUTLS_NO_IMPLICIT_INIT=1", NULL };
	request->kind = REQUEST_COMMAND;
	const char **argv = arena_array(arena, 3, sizeof(*argv));
	argv[0] = source->helper;
	argv[1] = CIB_WIRE_ONCE;
	argv[2] = NULL;
	request->argv = argv;
	request->env = env;
	request->ends_with_output = true;
	request->max_bytes = CIB_MAX_BYTES;
}

static size_t pacemaker_request(const struct source *source, struct arena *arena,
				struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	struct request *r = &requests[0];
	r->effect = EFFECT_READ;
	r->timeout_ms = TIMEOUT_MS;
	r->max_bytes = source->kind == SOURCE_CIB ? CIB_MAX_BYTES : MAX_BYTES;
	if (source->dialect == COLLECTOR_SINGLE) {
		ask_single(source, arena, r);
		return 1;
	}
	switch (source->kind) {
	case SOURCE_LOCAL:
	case SOURCE_SSH:
		assert(source->dialect >= 0 && (size_t)source->dialect < ARRAY_SIZE(dialects));
		return ask_tool(source, source->quick ? quick_argv : dialects[source->dialect],
				arena, r, err)
			       ? 1
			       : 0;
	case SOURCE_EXEC:
		r->kind = REQUEST_COMMAND;
		r->argv = source->argv;
		r->needs_workdir = true;
		return 1;
	case SOURCE_FILE:
	case SOURCE_CIB:
		r->kind = REQUEST_FILE;
		r->target = source->target;
		return 1;
	default:
		return error_set(err, "cannot read Pacemaker from '%s'",
				 source_kind_name(source->kind));
	}
}

static int pacemaker_next_dialect(const struct source *source, const struct outcome *outcomes,
				  size_t count)
{
	if (!source_is_live(source) || count != 1)
		return -1;
	int next = source->dialect + 1;
	/* A helper that has ended does not know enough. */
	bool refused = source->dialect == COLLECTOR_SINGLE ? outcomes[0].transport == TRANSPORT_OK
							   : collector_option_refused(&outcomes[0]);
	return refused && next < (int)ARRAY_SIZE(dialects) ? next : -1;
}

static int pacemaker_tools_dialect(const struct source *source)
{
	return source->dialect == COLLECTOR_SINGLE ? 0 : -1;
}

static bool pacemaker_has_quick(const struct source *source)
{
	return source_is_live(source) && source->dialect == 0;
}

static void pacemaker_complete(struct section *quick, struct section *whole)
{
	struct pacemaker *status = arena_alloc(quick->arena, sizeof(*status));
	*status = *quick->data.pacemaker;
	status->history = whole->data.pacemaker->history;
	status->history_count = whole->data.pacemaker->history_count;
	status->has_history = whole->data.pacemaker->has_history;
	status->history_of = whole->data.pacemaker;
	status->history_lag_ms = quick->begun_mono_ms - whole->begun_mono_ms;
	quick->data.pacemaker = status;
	quick->whole = section_ref(whole);

	const char **notes = arena_array(quick->arena, quick->note_count + 1, sizeof(*notes));
	for (size_t i = 0; i < quick->note_count; i++)
		notes[i] = quick->notes[i];
	notes[quick->note_count++] =
		"operations and fail counts are older than the rest of the status";
	quick->notes = notes;
}

/* How long after a failure of fencing somebody may be at it, and clean up its history. */
#define FENCING_FAILED_LATELY_MS ((int64_t)3600 * 1000)

/* A PostgreSQL standby without a primary is taken for connecting at first, and time alone makes that a fault. */
static bool pacemaker_has_lone_standby(const struct pcmk_node *node)
{
	return FIND_BY(node->attributes, node->attribute_count, value, "HS:alone") != NULL;
}

/* A fencing that begins, one that fails, and what is cleaned up of them change nothing in the CIB, of which the helper
 * tells. */
static bool pacemaker_goes_on_untold(const struct section *section)
{
	const struct pacemaker *status = section->data.pacemaker;
	for (size_t i = 0; i < status->node_count; i++) {
		if (status->nodes[i].unclean == TRI_TRUE ||
		    pacemaker_has_lone_standby(&status->nodes[i]))
			return true;
	}
	for (size_t i = 0; i < status->fencing_count; i++) {
		const struct pcmk_fencing *f = &status->fencing[i];
		int64_t now_ms = status->summary.last_update.ms;
		if (f->outcome == PCMK_FENCING_PENDING ||
		    (f->outcome == PCMK_FENCING_FAILED && f->completed.ms >= 0 &&
		     now_ms - f->completed.ms < FENCING_FAILED_LATELY_MS))
			return true;
	}
	return false;
}

static void *pacemaker_begin(const struct source *source)
{
	struct parser *parser = xcalloc(1, sizeof(*parser));
	/* Our own calls run in UTC; where a file was made or a command runs, only a person can tell. */
	const struct zone *zone = source_is_live(source) ? &zone_utc : source->zone;
	parser->source = source;
	if (source->kind == SOURCE_CIB) {
		parser->cib = cib_status_new();
		return parser;
	}
	parser->arena = arena_new();
	parser->doc = pacemaker_doc_new(parser->arena, zone);
	pacemaker_doc_set_earlier(parser->doc, source->earlier);
	return parser;
}

/* Takes the blanks away that precede all else, which XML does not allow, and looks at the first byte behind
 * them. What is no XML is an error for a person, most often, and its end says more than its first bytes. */
static void look_at_begin(struct parser *parser, const char **data, size_t *len)
{
	while (*len > 0 && !parser->begun) {
		unsigned char c = (unsigned char)**data;
		parser->begun = !isspace(c);
		/* The second is a byte order mark's first. */
		parser->is_text = parser->begun && c != '<' && c != 0xEF;
		if (!parser->begun) {
			(*data)++;
			(*len)--;
		}
	}
}

/* The CIB, and the status behind it. A CIB that cannot be read is asked for again, and says then why. */
static bool feed_single(struct parser *parser, const char *data, size_t len, struct error *err)
{
	struct error ignored;
	size_t rest = len;
	if (parser->cib_beside == NULL)
		parser->cib_beside = cib_collector.parse_begin(parser->source);
	if (!parser->cib_ended) {
		cib_collector.parse_feed(parser->cib_beside, data, len, &ignored);
		rest = cib_take_rest(parser->cib_beside);
		parser->cib_ended = rest > 0;
	}
	return rest == 0 || pacemaker_doc_feed(parser->doc, data + len - rest, rest, err);
}

static bool pacemaker_feed(void *user, const char *data, size_t len, struct error *err)
{
	struct parser *parser = user;
	look_at_begin(parser, &data, &len);
	if (parser->is_text) {
		size_t room = HEAD_MAX - parser->head.len;
		bytes_append(&parser->head, data, len < room ? len : room);
		return true;
	}
	if (parser->cib != NULL)
		return cib_status_feed(parser->cib, data, len, err);
	if (parser->source->dialect == COLLECTOR_SINGLE)
		return feed_single(parser, data, len, err);
	return pacemaker_doc_feed(parser->doc, data, len, err);
}

/* Puts behind an error how the command ended and what it printed on its standard error, also where it says
 * that all is well: a CIB that cannot be read gives exit status 0 since 2.1.5. */
static void add_outcome(const struct source *source, const struct outcome *outcome,
			struct error *err)
{
	char words[300];
	struct error ended;
	struct error before = *err;
	text_one_line(outcome->stderr_text, strnlen(outcome->stderr_text, OUTCOME_STDERR_SIZE),
		      words, sizeof(words));
	if (!collector_outcome_check(outcome, 0, &ended))
		error_set(err, "%s; %s", before.text, ended.text);
	else if (words[0] != '\0')
		error_set(err, "%s; stderr: %s", before.text, words);
	/* A person's own command, or a file, asks for other rights than the cluster's. */
	before = *err;
	if (source_is_live(source))
		error_set(err, "%s%s", before.text, collector_rights_hint(outcome, before.text));
}

static const char *who(const struct source *source)
{
	switch (source->kind) {
	case SOURCE_FILE:
	case SOURCE_CIB: return "the file";
	case SOURCE_EXEC: return "the command";
	default: return source->dialect == COLLECTOR_SINGLE ? CIB_HELPER : "crm_mon";
	}
}

/* The words in place of a document, up to a document that follows them. */
static void text_in_place(const struct parser *parser, struct error *err)
{
	char words[300];
	const char *xml = memmem(parser->head.data, parser->head.len, "\n<", 2);
	size_t len = xml == NULL ? parser->head.len : (size_t)(xml - parser->head.data);
	text_one_line(parser->head.data, len, words, sizeof(words));
	error_set(err, "%s contains text instead of XML: %s", who(parser->source), words);
}

/* What a whole document that is no status says of the reason. */
static void explain(const struct parser *parser, const struct pacemaker_verdict *verdict,
		    struct error *err)
{
	const char *name = who(parser->source);
	if (verdict->disconnected)
		error_set(err, "%s is not connected to the cluster: %s", name,
			  text_if_empty(verdict->errors, "no reason given"));
	else if (verdict->errors[0] != '\0')
		error_set(err, "%s reports: %s", name, verdict->errors);
	else if (verdict->code > 0)
		error_set(err, "%s returned no status", name);
	else
		error_set(err, "%s returned XML without a status", name);
	if (verdict->code > 0) {
		struct error before = *err;
		error_set(err, "%s (status %d%s%s)", before.text, verdict->code,
			  verdict->message[0] == '\0' ? "" : ", ", verdict->message);
	}
}

/* What a reader is to know of a status that is there. */
static void add_notes(struct parser *parser, struct section *section,
		      const struct pacemaker_verdict *verdict, const struct outcome *outcome)
{
	struct error ended;
	const char **notes = arena_array(parser->arena, 4, sizeof(*notes));
	size_t count = 0;
	if (section->data.pacemaker->grouped_by_node == TRI_TRUE)
		notes[count++] = "grouped_by_node";
	if (section->data.pacemaker->fencing_unavailable == TRI_TRUE)
		notes[count++] = "Pacemaker could not fetch the fencing history";
	if (verdict->errors[0] != '\0')
		notes[count++] = arena_printf(parser->arena, "%s also reports: %s",
					      who(parser->source), verdict->errors);
	if (!collector_outcome_check(outcome, 0, &ended))
		notes[count++] = arena_strdup(parser->arena, ended.text);
	section->notes = notes;
	section->note_count = count;
}

static struct section *judge_cib(const struct parser *parser, struct error *err)
{
	struct section *section = NULL;
	if (parser->is_text)
		text_in_place(parser, err);
	else if (!parser->begun)
		error_set(err, "the file is empty");
	else
		section = pacemaker_cib_end(parser->cib, parser->source, err);
	return section;
}

/* Judges a reading that came to its end. NULL with `err` where it holds no status. */
static struct section *judge(struct parser *parser, const struct outcome *outcome,
			     struct error *err)
{
	struct pacemaker_verdict verdict;
	if (outcome->transport != TRANSPORT_OK) {
		collector_outcome_check(outcome, 0, err);
		error_prefix(err, "%s", who(parser->source));
		return NULL;
	}
	if (collector_tool_is_missing(who(parser->source), outcome, err))
		return NULL;
	if (parser->cib != NULL)
		return judge_cib(parser, err);
	const struct pacemaker *model = NULL;
	if (parser->is_text) {
		text_in_place(parser, err);
	} else if (!parser->begun) {
		error_set(err, "%s %s", who(parser->source),
			  parser->source->kind == SOURCE_FILE ? "is empty" : "printed nothing");
	} else {
		model = pacemaker_doc_end(parser->doc, &verdict, err);
		if (model == NULL)
			error_prefix(err, "%s", who(parser->source));
	}
	if (model != NULL && !verdict.has_status)
		explain(parser, &verdict, err);
	if (model == NULL || !verdict.has_status) {
		add_outcome(parser->source, outcome, err);
		return NULL;
	}

	struct section *section = section_new(SECTION_PACEMAKER, parser->arena);
	section->data.pacemaker = model;
	/* Our own calls were made when the request began; another's status is as old as it says. */
	if (!source_is_live(parser->source)) {
		section->taken_wall_ms = verdict.taken_ms;
		section->zoneless_ms = verdict.zoneless_ms;
	}
	add_notes(parser, section, &verdict, outcome);
	parser->arena = NULL;
	return section;
}

static struct section *pacemaker_beside(void *user)
{
	static const struct outcome good = { .transport = TRANSPORT_OK };
	struct parser *parser = user;
	void *cib = parser->cib_beside;
	parser->cib_beside = NULL;
	return cib == NULL ? NULL : cib_collector.parse_end(cib, &good, 1, NULL);
}

static struct section *pacemaker_end(void *user, const struct outcome *outcomes, size_t count,
				     struct error *err)
{
	struct parser *parser = user;
	struct section *section = NULL;
	struct error ignored;
	if (outcomes != NULL && count > 0)
		section = judge(parser, &outcomes[0], err == NULL ? &ignored : err);
	if (parser->cib_beside != NULL)
		cib_collector.parse_end(parser->cib_beside, NULL, 0, NULL);
	cib_status_free(parser->cib);
	pacemaker_doc_free(parser->doc);
	arena_free(parser->arena);
	bytes_done(&parser->head);
	free(parser);
	return section;
}

static bool pacemaker_watch(const struct source *source, struct arena *arena,
			    struct request *request)
{
	if ((source->kind != SOURCE_LOCAL && source->kind != SOURCE_SSH) || source->helper == NULL)
		return false;
	static const char *const env[] = { CIB_WIRE_STATUS_VARIABLE "=1", NULL };
	if (request != NULL) {
		ask_helper(source->helper, NULL, 0, arena, request);
		request->env = env;
	}
	return true;
}

static enum watch_news pacemaker_news(const char *data, size_t len, struct error *why)
{
	const struct {
		const char *line;
		enum watch_news news;
	} lines[] = {
		{ CIB_WIRE_WATCHING, WATCH_BEGUN },
		{ CIB_WIRE_CHANGED, WATCH_CHANGED },
		{ CIB_WIRE_UNSURE, WATCH_UNSURE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		if (len == strlen(lines[i].line) && memcmp(data, lines[i].line, len) == 0)
			return lines[i].news;
	}
	size_t status_len = strlen(CIB_WIRE_STATUS);
	if (len > status_len && memcmp(data, CIB_WIRE_STATUS, status_len) == 0)
		return WATCH_TOLD;
	static const char lost[] = CIB_WIRE_LOST " ";
	size_t lost_len = sizeof(lost) - 1;
	if (len < lost_len || memcmp(data, lost, lost_len) != 0)
		return WATCH_NOTHING;
	char words[200];
	text_one_line(data + lost_len, len - lost_len, words, sizeof(words));
	error_set(why, "%s", words);
	return WATCH_LOST;
}

/* If pacemakerd outlives the CIB manager, crm_mon exits with 0 and has the error in its XML. */
static enum fetch_failure pacemaker_classify_frame(const char *data, size_t len)
{
	static const char *const stopped[] = { "ot connected", "<crm-mon-disconnected",
					       "cluster is not available", NULL };
	/* crm_mon 2.0 tells a user without access the same. */
	static const char ambiguous[] = "<error>Could not connect to the CIB: Transport endpoint";
	if (memmem(data, len, ambiguous, strlen(ambiguous)) != NULL)
		return FAILURE_MAYBE_DENIED;
	for (const char *const *words = stopped; *words != NULL; words++) {
		if (memmem(data, len, *words, strlen(*words)) != NULL)
			return FAILURE_NOT_RUNNING;
	}
	return FAILURE_OTHER;
}

const struct collector pacemaker_collector = {
	.name = "pacemaker",
	.section = SECTION_PACEMAKER,
	.interval_ms = INTERVAL_MS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = pacemaker_request,
	.parse_begin = pacemaker_begin,
	.parse_feed = pacemaker_feed,
	.reads_xml = true,
	.parse_text = pacemaker_text_parse,
	.parse_beside = pacemaker_beside,
	.parse_end = pacemaker_end,
	.next_dialect = pacemaker_next_dialect,
	.tools_dialect = pacemaker_tools_dialect,
	.classify_frame = pacemaker_classify_frame,
	.has_single = pacemaker_has_single,
	.has_quick = pacemaker_has_quick,
	.complete = pacemaker_complete,
	.watch = pacemaker_watch,
	.watch_news = pacemaker_news,
	.told = pacemaker_told,
	.join_told = pacemaker_join_told,
	.confirms_told = pacemaker_confirms_told,
	.goes_on_untold = pacemaker_goes_on_untold,
};
