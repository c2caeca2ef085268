/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Matches free-form words such as "node1 reboot" to the commands and jobs that they may mean. */

#include "actions/jobs/suggest.h"

#include <assert.h>
#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "actions/jobs/job.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"

#define FILLERS \
	"a|an|the|of|to|from|for|in|into|as|my|all|i|is|it|please|now|holter|do|pcs|crm|configure"
#define ON_WORDS    "enable|start|enter|begin"
#define OFF_WORDS   "disable|stop|end|leave|exit|cancel|remove"
#define PREFIX_MIN  2
#define INSTEAD_MAX 3

/* A phrase's score. Among equals, the synonym that is earlier in its list wins. */
enum {
	SCORE_PHRASE = 200, /* for each word of a whole name or synonym */
	SCORE_PART = 170, /* for each word of a part of the name */
	SCORE_NOUN = 60,
	SCORE_NAME = 40, /* the phrase is the name */
	SCORE_COMPLETE = 10,
};

#define KIND(kind)   (1U << (kind))
#define KIND_BACKEND KIND(ARGUMENT_KIND_COUNT)
#define KIND_JOB     KIND(ARGUMENT_KIND_COUNT + 1)
#define KIND_NAMED \
	(KIND(ARGUMENT_NODE) | KIND(ARGUMENT_RESOURCE) | KIND(ARGUMENT_SERVER) | \
	 KIND(ARGUMENT_FRONTEND) | KIND_BACKEND)

/* Words that say what the target is, as in pcs's "node standby". */
static const struct {
	const char *words;
	unsigned kinds;
} nouns[] = {
	{ "node|nodes|host", KIND(ARGUMENT_NODE) },
	{ "resource|resources|group|clone|bundle|vip", KIND(ARGUMENT_RESOURCE) },
	{ "server", KIND(ARGUMENT_SERVER) },
	{ "frontend", KIND(ARGUMENT_FRONTEND) },
	{ "service|backend", KIND_BACKEND | KIND(ARGUMENT_SERVER) | KIND(ARGUMENT_RESOURCE) },
	{ "cluster", KIND(ARGUMENT_NONE) },
	{ "job", KIND_JOB },
};

struct suggest_search {
	const struct suggest_query *query;
	struct arena *arena;
	unsigned names[SUGGEST_WORDS_MAX]; /* the kinds of things that have each word as a name */
	struct vec found; /* struct suggestion */
};

/* One way to read the words, for one command or job. */
struct suggest_reading {
	uint32_t used; /* a bit for each word */
	size_t begin; /* the phrase's first word */
	int score;
	bool is_exact;
	const char *choice; /* that the phrase implies, up to a "|"; or NULL */
};

struct suggest_candidate {
	const struct command *command; /* or NULL */
	const struct job *job; /* or NULL */
};

static unsigned suggest_noun_kinds(const char *word)
{
	for (size_t i = 0; i < ARRAY_SIZE(nouns); i++) {
		if (text_is_choice(nouns[i].words, word))
			return nouns[i].kinds;
	}
	return 0;
}

static unsigned suggest_proxy_kinds(const struct cluster *cluster, const char *word)
{
	const size_t len = strcspn(word, "/");
	const char *server = word[len] == '/' ? word + len + 1 : NULL;
	unsigned kinds = 0;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		if (row->type == HAP_SERVER && server == NULL) {
			if (row->name[0] == word[0] && (kinds & KIND(ARGUMENT_SERVER)) == 0 &&
			    strcmp(row->name, word) == 0)
				kinds |= KIND(ARGUMENT_SERVER);
		} else if (!slice_is((struct slice){ word, len }, row->proxy)) {
			continue;
		} else if (server == NULL) {
			kinds |= row->type == HAP_BACKEND ? KIND_BACKEND : KIND(ARGUMENT_FRONTEND);
		} else if (row->type == HAP_SERVER &&
			   (strcmp(row->name, server) == 0 || strcmp(server, "*") == 0 ||
			    cluster_node_find(cluster, lookup_node_name(cluster, server)) !=
				    NULL)) {
			return KIND(ARGUMENT_SERVER);
		}
	}
	return kinds;
}

/* The ID of the only resource that has this address; else the word. */
static const char *suggest_resolve_vip(const struct cluster *cluster, const char *word)
{
	const char *id = NULL;
	for (size_t i = 0; cluster != NULL && i < cluster->vip_count; i++) {
		if (!same_text(cluster->vips[i].address, word))
			continue;
		if (id != NULL)
			return word;
		id = cluster->vips[i].id;
	}
	return text_or(id, word);
}

/* Unlike the commands' lookups, this does not search for a similar name: it runs for each key. */
static unsigned suggest_name_kinds(const struct cluster *cluster, const char *word)
{
	if (cluster == NULL)
		return text_is_choice("on|off", word) ? 0 : KIND_NAMED;
	unsigned kinds = suggest_proxy_kinds(cluster, word);
	if (cluster_node_find(cluster, lookup_node_name(cluster, word)) != NULL)
		kinds |= KIND(ARGUMENT_NODE);
	bool is_resource =
		cluster_resource_first(cluster, suggest_resolve_vip(cluster, word)) != CLUSTER_NONE;
	const bool may_be_key = strchr(word, '/') != NULL;
	for (size_t i = 0; may_be_key && !is_resource && i < cluster->resource_count; i++)
		is_resource = strcmp(cluster->resources[i].key, word) == 0;
	return kinds | (is_resource ? KIND(ARGUMENT_RESOURCE) : 0);
}

/* Marks the first unused word that is `len` bytes of `text`, or a beginning that is being typed. */
static bool suggest_use_word(const struct suggest_search *s, const char *text, size_t len,
			     struct suggest_reading *r)
{
	const struct suggest_query *q = s->query;
	for (size_t i = 0; i < q->count; i++) {
		const size_t typed = strlen(q->words[i]);
		const bool begins =
			q->is_typing && i + 1 == q->count && typed >= PREFIX_MIN && typed < len;
		if ((r->used & 1U << i) != 0 || (typed != len && !begins) ||
		    strncasecmp(q->words[i], text, typed) != 0)
			continue;
		r->begin = r->used == 0 || i < r->begin ? i : r->begin;
		r->used |= 1U << i;
		r->is_exact &= !begins;
		return true;
	}
	return false;
}

/* Reads a phrase, which ends at "|" or "=". All its words must be there, or with `is_name` any
 * that says more than the type of the target. */
static bool suggest_read_phrase(const struct suggest_search *s, const char *phrase, bool is_name,
				struct suggest_reading *r)
{
	const size_t end = strcspn(phrase, "|=");
	int found = 0, missing = 0;
	*r = (struct suggest_reading){ .is_exact = true,
				       .choice = phrase[end] == '=' ? phrase + end + 1 : NULL };
	if (suggest_use_word(s, phrase, end, r)) {
		r->score = SCORE_PHRASE + (is_name ? SCORE_NAME : 0);
		return true;
	}
	for (size_t at = 0, len; at < end; at += len + 1) {
		len = strcspn(phrase + at, " -|=");
		*(suggest_use_word(s, phrase + at, len, r) ? &found : &missing) += 1;
	}
	r->score = found * (missing == 0 ? SCORE_PHRASE : SCORE_PART);
	if (missing == 0 || found == 0 || !is_name)
		return missing == 0;
	return found > 1 || suggest_noun_kinds(s->query->words[r->begin]) == 0;
}

static unsigned suggest_target_kinds(const struct suggest_candidate *c)
{
	if (c->job != NULL)
		return KIND_JOB | (c->job->targets & JOB_ON_NODE ? KIND(ARGUMENT_NODE) : 0) |
		       (c->job->targets & JOB_ON_RESOURCE ? KIND(ARGUMENT_RESOURCE) : 0) |
		       (c->job->targets & JOB_ON_BACKEND ? KIND_BACKEND : 0);
	const int target = command_target(c->command);
	return KIND(target < 0 ? ARGUMENT_NONE : c->command->arguments[target].kind);
}

/* Marks the words that are no arguments. False if one asks for another type of target. */
static bool suggest_use_nouns(const struct suggest_search *s, const struct suggest_candidate *c,
			      struct suggest_reading *r)
{
	for (size_t i = 0; i < s->query->count; i++) {
		const char *word = s->query->words[i];
		const unsigned kinds = suggest_noun_kinds(word);
		if ((r->used & 1U << i) != 0 || (s->query->cluster != NULL && s->names[i] != 0) ||
		    (kinds == 0 && !text_is_choice(FILLERS, word)))
			continue;
		r->used |= 1U << i;
		if ((kinds & suggest_target_kinds(c)) != 0)
			r->score += SCORE_NOUN;
		else if (kinds != 0 && kinds != KIND_JOB)
			return false;
	}
	return true;
}

/* Appends BACKEND/SERVER, if two unused words name these. */
static bool suggest_take_pair(const struct suggest_search *s, struct suggest_reading *r,
			      struct bytes *line)
{
	const struct suggest_query *q = s->query;
	for (size_t b = 0; b < q->count && q->cluster != NULL; b++) {
		for (size_t i = 0; i < q->count && (s->names[b] & KIND_BACKEND) != 0; i++) {
			const uint32_t both = 1U << b | 1U << i;
			if (i == b || (r->used & both) != 0 ||
			    (s->names[i] & (KIND(ARGUMENT_SERVER) | KIND(ARGUMENT_NODE))) == 0)
				continue;
			r->used |= both;
			bytes_printf(line, " %s/%s", q->words[b], q->words[i]);
			return true;
		}
	}
	return false;
}

/* Appends the first unused word that names one of these kinds. Without any kind, it is the first
 * one after the phrase. */
static bool suggest_take(const struct suggest_search *s, unsigned kinds, struct suggest_reading *r,
			 struct bytes *line)
{
	const bool is_known = kinds != 0 && s->query->cluster != NULL;
	if (kinds == KIND(ARGUMENT_SERVER) && suggest_take_pair(s, r, line))
		return true;
	for (size_t i = is_known ? 0 : r->begin; i < s->query->count; i++) {
		if ((r->used & 1U << i) != 0 || (kinds != 0 && (s->names[i] & kinds) == 0))
			continue;
		const char *word = s->query->words[i];
		r->used |= 1U << i;
		/* Servers are often named after their node, which is what the bare name means. */
		if (is_known && kinds == KIND(ARGUMENT_SERVER) &&
		    (s->names[i] & KIND(ARGUMENT_NODE)) != 0)
			r->score -= SCORE_NOUN;
		bytes_printf(line, " %s",
			     kinds & KIND(ARGUMENT_RESOURCE)
				     ? suggest_resolve_vip(s->query->cluster, word)
				     : word);
		return true;
	}
	return false;
}

/* Keeps the better of two equal lines, and the order of the tables among equal scores. */
static void suggest_add(struct suggest_search *s, const struct suggestion *added)
{
	struct suggestion *all = s->found.items;
	size_t at = 0;
	while (at < s->found.count && strcmp(all[at].line, added->line) != 0)
		at++;
	if (at < s->found.count && all[at].score >= added->score)
		return;
	if (at == s->found.count)
		vec_push(&s->found, sizeof(*all));
	for (all = s->found.items; at > 0 && all[at - 1].score < added->score; at--)
		all[at] = all[at - 1];
	all[at] = *added;
}

/* Adds the line, unless words are left that it does not explain. Options are passed on. */
static void suggest_finish(struct suggest_search *s, const struct suggest_reading *r,
			   struct suggestion added, struct bytes *line)
{
	for (size_t i = 0; i < s->query->count; i++) {
		if (text_has_prefix(s->query->words[i], "--")) {
			bytes_printf(line, " %s", s->query->words[i]);
		} else if ((r->used & 1U << i) == 0) {
			bytes_done(line);
			return;
		}
	}
	added.line = arena_take(s->arena, line);
	added.is_exact = r->is_exact;
	added.score = r->score + (added.is_complete ? SCORE_COMPLETE : 0);
	suggest_add(s, &added);
}

/* `choice` is the word for its CHOICE, up to a "|"; NULL: the line ends before that. */
static void suggest_fill_command(struct suggest_search *s, const struct command *command,
				 struct suggest_reading r, const char *choice)
{
	struct suggestion added = { .name = command->name,
				    .help = command->help,
				    .is_final = command->risk == RISK_DATA ||
						command->not_undoable != NULL,
				    .is_complete = true };
	struct bytes line = { 0 };
	bytes_append_string(&line, command->name);
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++) {
		const struct argument *argument = &command->arguments[i];
		if (argument->kind == ARGUMENT_NONE)
			break;
		if (argument->kind == ARGUMENT_CHOICE && choice != NULL) {
			bytes_printf(&line, " %.*s", (int)strcspn(choice, "|"), choice);
		} else if (argument->kind == ARGUMENT_CHOICE ||
			   !suggest_take(s, KIND(argument->kind) & KIND_NAMED, &r, &line)) {
			added.is_complete = argument->optional;
			break;
		}
	}
	suggest_finish(s, &r, added, &line);
}

/* A choice that the words leave open gets a line for each of its words, if they name a target. */
static void suggest_try_command(struct suggest_search *s, const struct command *command,
				struct suggest_reading r)
{
	const char *choices = text_or(command->arguments[0].choices, command->arguments[1].choices);
	for (size_t i = 0; choices != NULL && r.choice == NULL && i < s->query->count; i++) {
		const char *word = s->query->words[i];
		if (!text_is_choice(choices, word))
			word = text_is_choice(ON_WORDS, word)    ? "on"
			       : text_is_choice(OFF_WORDS, word) ? "off"
								 : word;
		if ((r.used & 1U << i) == 0 && text_is_choice(choices, word)) {
			r.used |= 1U << i;
			r.choice = word;
			r.score += word == s->query->words[i] ? 0 : SCORE_PHRASE;
		}
	}
	if (choices == NULL || r.choice != NULL || r.used + 1 == 1U << s->query->count) {
		suggest_fill_command(s, command, r, r.choice);
		return;
	}
	for (const char *at = choices; at != NULL; at = strchr(at, '|')) {
		at += *at == '|';
		suggest_fill_command(s, command, r, at);
		/* A message has room for only a few lines. */
		if (s->query->cluster == NULL)
			return;
	}
}

static void suggest_try(struct suggest_search *s, const struct suggest_candidate *c,
			struct suggest_reading r)
{
	if (!suggest_use_nouns(s, c, &r))
		return;
	if (c->command != NULL) {
		suggest_try_command(s, c->command, r);
		return;
	}
	struct bytes line = { 0 };
	const unsigned kinds = suggest_target_kinds(c) & KIND_NAMED;
	struct suggestion added = { .name = arena_printf(s->arena, "job %s", c->job->name),
				    .help = c->job->help,
				    .is_job = true };
	bytes_append_string(&line, added.name);
	/* A job's backend comes before its nodes. */
	added.is_complete = (kinds & KIND_BACKEND) == 0 || suggest_take(s, KIND_BACKEND, &r, &line);
	while (added.is_complete && kinds != 0 && suggest_take(s, kinds, &r, &line) &&
	       (c->job->targets & JOB_ON_ONE) == 0)
		continue;
	suggest_finish(s, &r, added, &line);
}

/* Whether the words only say what the target is: "node1", or "job". */
static bool suggest_is_only_target(const struct suggest_search *s,
				   const struct suggest_candidate *c)
{
	const struct suggest_query *q = s->query;
	return q->count == 1 && !q->is_typing && q->cluster != NULL &&
	       ((s->names[0] | suggest_noun_kinds(q->words[0])) & suggest_target_kinds(c)) != 0;
}

static void suggest_consider(struct suggest_search *s, struct suggest_candidate c)
{
	struct suggest_reading r;
	int rank = 0;
	assert(c.job != NULL || c.command != NULL);
	if (suggest_is_only_target(s, &c))
		suggest_try(s, &c, (struct suggest_reading){ .is_exact = true });
	if (suggest_read_phrase(s, c.job != NULL ? c.job->name : c.command->name, true, &r))
		suggest_try(s, &c, r);
	for (const char *at = c.job != NULL ? c.job->synonyms : c.command->synonyms; at != NULL;
	     at = strchr(at, '|'), rank++) {
		at += *at == '|';
		if (suggest_read_phrase(s, at, false, &r)) {
			r.score -= rank;
			suggest_try(s, &c, r);
		}
	}
}

static void suggest_consider_verb(struct suggest_search *s, const struct suggest_verb *verb)
{
	struct suggest_reading r;
	for (const char *at = verb->synonyms; at != NULL; at = strchr(at, '|')) {
		struct bytes line = { 0 };
		at += *at == '|';
		if (!suggest_read_phrase(s, at, false, &r))
			continue;
		r.is_exact = false;
		bytes_append_string(&line, verb->name);
		suggest_finish(s, &r, (struct suggestion){ .name = verb->name }, &line);
	}
}

size_t suggest_find(const struct suggest_query *query, struct arena *arena,
		    const struct suggestion **out)
{
	struct suggest_search s = { .query = query, .arena = arena };
	size_t verb_count;
	const struct job *verbs = job_verbs(&verb_count);
	*out = NULL;
	if (query->count == 0 || query->count > SUGGEST_WORDS_MAX)
		return 0;
	/* A single word that is being typed can only be a phrase, which spares a large cluster. */
	for (size_t i = 0; i < query->count && (query->count > 1 || !query->is_typing); i++)
		s.names[i] = suggest_name_kinds(query->cluster, query->words[i]);
	for (size_t i = 0; i < command_count(); i++)
		suggest_consider(&s, (struct suggest_candidate){ .command = command_at(i) });
	for (size_t i = 0; i < query->job_count; i++)
		suggest_consider(&s, (struct suggest_candidate){ .job = &query->jobs[i] });
	for (size_t i = 0; i < job_count(); i++) {
		if (job_at(i)->recovery == NULL)
			suggest_consider(&s, (struct suggest_candidate){ .job = job_at(i) });
	}
	for (size_t i = 0; i < verb_count; i++)
		suggest_consider(&s, (struct suggest_candidate){ .job = &verbs[i] });
	for (size_t i = 0; i < query->verb_count; i++)
		suggest_consider_verb(&s, &query->verbs[i]);
	const size_t count = s.found.count;
	if (count > 0)
		*out = arena_copy(arena, s.found.items, count, sizeof(**out));
	vec_done(&s.found);
	return count;
}

static bool suggest_has_word(const char *phrases, const char *word)
{
	for (size_t len; !text_is_empty(phrases); phrases += len + (phrases[len] != 0)) {
		len = strcspn(phrases, " |=");
		if (len == strlen(word) && strncasecmp(phrases, word, len) == 0)
			return true;
	}
	return false;
}

bool suggest_is_keyword(const char *word)
{
	size_t verb_count;
	const struct job *verbs = job_verbs(&verb_count);
	bool is_known = suggest_noun_kinds(word) != 0 ||
			text_is_choice(FILLERS "|" ON_WORDS "|" OFF_WORDS, word);
	for (size_t i = 0; i < command_count(); i++)
		is_known = is_known || suggest_has_word(command_at(i)->synonyms, word);
	for (size_t i = 0; i < job_count(); i++)
		is_known = is_known || suggest_has_word(job_at(i)->synonyms, word);
	for (size_t i = 0; i < verb_count; i++)
		is_known = is_known || suggest_has_word(verbs[i].synonyms, word);
	return is_known;
}

bool suggest_instead(const char *what, const char *const *words, size_t count, struct error *err)
{
	struct arena *arena = arena_new();
	struct suggest_query query = { .words = words };
	const struct suggestion *found = NULL;
	struct name_list lines = name_list_new(SIZE_MAX, " or ");
	size_t total = 0;
	/* Options and their values are left out, and so are last words that nothing explains. */
	while (query.count < count && words[query.count][0] != '-')
		query.count++;
	for (; query.count > 0 && total == 0; query.count--)
		total = suggest_find(&query, arena, &found);
	size_t shown = 0;
	/* A command's own name, or more matching words, leave no doubt. */
	while (shown < total && shown < INSTEAD_MAX &&
	       found[shown].score >= found[0].score - SCORE_NAME + SCORE_COMPLETE)
		shown++;
	for (size_t i = 0; i < shown; i++)
		name_list_add(&lines, arena_printf(arena, "holter %s%s",
						   found[i].is_job ? "" : "do ", found[i].line));
	if (shown > 0)
		error_set(err, "unknown %s '%s'; did you mean %s?", what, words[0],
			  name_list_take(&lines, arena));
	arena_free(arena);
	return shown > 0;
}
