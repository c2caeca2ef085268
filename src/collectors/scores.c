/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The scheduler's scores: crm_simulate runs it again on the live CIB, or on a file. It tells a score more than
 * once while it decides; the last is what it decided by. XML came with Pacemaker 2.1.0. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/intern.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "collectors/reply.h"
#include "model/pacemaker.h"
#include "parsers/pacemaker_value.h"

/* It is the scheduler's whole work once more, beside the one of the cluster. */
#define NICE        10
#define INTERVAL_MS ((int64_t)20000)
#define TIMEOUT_MS  ((int64_t)10000)
/* A line for each resource on each node. */
#define MAX_BYTES  ((size_t)256 * 1024 * 1024)
#define TOOL       "crm_simulate"
#define WIDTH_STEP ((size_t)8)

/* Rows while they grow: the wider ones are copied. */
struct growing {
	const char *resource;
	int32_t *scores;
	int32_t *promotions;
	size_t width;
};

struct parser {
	struct reply reply;
	struct map resources; /* to rows */
	struct map nodes;
	struct vec rows; /* struct growing */
	struct vec names; /* const char *: of nodes */
};

static size_t scores_request(const struct source *source, struct arena *arena,
			     struct request requests[COLLECTOR_REQUESTS_MAX], struct error *err)
{
	const char **argv = arena_array(arena, 5, sizeof(*argv));
	argv[0] = TOOL;
	argv[1] = "--show-scores";
	argv[2] = source->kind == SOURCE_CIB ? arena_printf(arena, "--xml-file=%s", source->target)
					     : "--live-check";
	argv[3] = source->dialect == REPLY_XML ? "--output-as=xml" : NULL;
	requests[0].nice = NICE;
	return ask_tool(source, ask_scheduler(source, argv, arena), arena, &requests[0], err);
}

static int32_t *widen(struct arena *arena, const int32_t *old, size_t had, size_t width)
{
	int32_t *wide = arena_array(arena, width, sizeof(*wide));
	if (had > 0)
		memcpy(wide, old, had * sizeof(*wide));
	for (size_t i = had; i < width; i++)
		wide[i] = SCORE_NONE;
	return wide;
}

static size_t node_index(struct parser *parser, const char *node)
{
	size_t index = map_get(&parser->nodes, node);
	if (index != MAP_NONE)
		return index;
	const char **name = vec_push(&parser->names, sizeof(*name));
	*name = node;
	map_add(&parser->nodes, node, parser->names.count - 1);
	return parser->names.count - 1;
}

static struct growing *row_of(struct parser *parser, const char *resource)
{
	size_t index = map_get(&parser->resources, resource);
	if (index == MAP_NONE) {
		struct growing *row = vec_add(&parser->rows, sizeof(*row));
		row->resource = resource;
		index = parser->rows.count - 1;
		map_add(&parser->resources, resource, index);
	}
	return (struct growing *)parser->rows.items + index;
}

/* Strings are the arena's. */
static void add_score(struct parser *parser, const char *resource, const char *node, int32_t score,
		      bool promotion)
{
	struct growing *row = row_of(parser, resource);
	size_t index = node_index(parser, node);
	if (index >= row->width) {
		size_t width = (parser->names.count + WIDTH_STEP - 1) / WIDTH_STEP * WIDTH_STEP;
		struct arena *arena = parser->reply.arena;
		row->scores = widen(arena, row->scores, row->width, width);
		row->promotions = widen(arena, row->promotions, row->width, width);
		row->width = width;
	}
	*(promotion ? &row->promotions[index] : &row->scores[index]) = score;
}

static bool read_score(const char *s, size_t len, int32_t *out)
{
	bool ok;
	int32_t score = pcmk_int_read(s, len, &ok);
	if (!ok)
		return false;
	*out = score > PCMK_INFINITY    ? PCMK_INFINITY
	       : score < -PCMK_INFINITY ? -PCMK_INFINITY
					: score;
	return true;
}

static bool on_element(struct reply *reply, int word)
{
	int32_t score;
	if (word != REPLY_NODE_WEIGHT && word != REPLY_PROMOTION_SCORE)
		return word == REPLY_ALLOCATIONS || word == REPLY_ALLOCATIONS_UTILIZATIONS;
	struct slice value = reply_slice(reply, REPLY_SCORE);
	const char *resource = reply_text(reply, REPLY_ID);
	const char *node = reply_text(reply, REPLY_NODE);
	/* Scores of what is no resource, and of an instance that is on no node, have less. */
	if (resource != NULL && node != NULL && read_score(value.s, value.len, &score))
		add_score(reply->user, resource, node, score, word == REPLY_PROMOTION_SCORE);
	return true;
}

/* "  * pcmk__primitive_assign: vip allocation score on ctl1: 100", "galera:0 promotion score on ctl2: 10" */
static bool on_line(struct reply *reply, const char *line)
{
	static const char *const kinds[] = { " allocation score on ", " promotion score on " };
	if (strstr(line, "Allocation scores:") != NULL)
		return true;
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		int32_t score;
		const char *at = strstr(line, kinds[i]);
		const char *colon = strrchr(line, ':');
		if (at == NULL || colon == NULL)
			continue;
		/* The last word in front of it. */
		const char *start = at;
		while (start > line && start[-1] != ' ')
			start--;
		struct slice resource = { start, (size_t)(at - start) };
		const char *node = at + strlen(kinds[i]);
		const char *number = colon + 1 + strspn(colon + 1, " ");
		/* "none": of an instance that is on no node. */
		if (resource.len == 0 || colon <= node || text_has_prefix(node, "none:") ||
		    !read_score(number, strlen(number), &score))
			continue;
		add_score(reply->user, intern_bytes(reply->intern, resource.s, resource.len),
			  intern_bytes(reply->intern, node, (size_t)(colon - node)), score, i == 1);
		return true;
	}
	return false;
}

static void *scores_begin(const struct source *source)
{
	static const struct reply_kind kind = { .element = on_element, .line = on_line };
	struct parser *parser = xcalloc(1, sizeof(*parser));
	reply_init(&parser->reply, &kind, parser, source, TOOL);
	return parser;
}

static struct section *make_scores(struct parser *parser)
{
	struct arena *arena = parser->reply.arena;
	struct scores *scores = arena_alloc(arena, sizeof(*scores));
	size_t count = parser->rows.count;
	struct score_row *rows = arena_array(arena, count, sizeof(*rows));
	for (size_t i = 0; i < count; i++) {
		const struct growing *row = (struct growing *)parser->rows.items + i;
		rows[i] = (struct score_row){
			.resource = row->resource,
			.scores = row->scores,
			.promotions = row->promotions,
			.width = row->width,
		};
	}
	scores->rows = rows;
	scores->row_count = count;
	scores->node_count = parser->names.count;
	scores->nodes = vec_move(&parser->names, sizeof(const char *), arena);
	struct section *section = section_new(SECTION_SCORES, arena);
	section->data.scores = scores;
	return section;
}

static struct section *scores_end(void *user, const struct outcome *outcomes, size_t count,
				  struct error *err)
{
	struct parser *parser = user;
	struct section *section = NULL;
	if (outcomes != NULL && count > 0 && reply_end(&parser->reply, &outcomes[0], err)) {
		section = make_scores(parser);
		parser->reply.arena = NULL;
	}
	map_done(&parser->resources);
	map_done(&parser->nodes);
	vec_done(&parser->rows);
	vec_done(&parser->names);
	reply_done(&parser->reply);
	free(parser);
	return section;
}

const struct collector scores_collector = {
	.name = "scores",
	.section = SECTION_SCORES,
	.interval_ms = INTERVAL_MS,
	.timeout_ms = TIMEOUT_MS,
	.max_bytes = MAX_BYTES,
	.request = scores_request,
	.parse_begin = scores_begin,
	.parse_feed = reply_feed,
	.parse_end = scores_end,
	.next_dialect = reply_next_dialect,
};
