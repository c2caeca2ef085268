/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds and ranks the completions for a line in the palette: commands, views, nodes, resources
 * and so on. Synonyms match too, so "mute" offers `ack`. */

#include "console/palette_match.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "actions/jobs/suggest.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "config/theme_file.h"
#include "console/actor.h"
#include "console/file_names.h"
#include "console/filters.h"
#include "console/palette_line.h"
#include "console/screen_state.h"
#include "model/cib_option.h"
#include "model/merged.h"
#include "model/problem.h"
#include "report/tables/list.h"
#include "report/tables/paths.h"
#include "report/tables/terms.h"
#include "ui/fuzzy.h"
#include "ui/keymap.h"

/* Scores on the scale of fuzzy_score(). */
enum {
	SCORE_SYNONYM = 4 * FUZZY_HOLDS + FUZZY_HOLDS / 2, /* between equal and beginning names */
	SCORE_OTHER_COMMAND = 3 * FUZZY_HOLDS + FUZZY_HOLDS / 2, /* after beginning names */
	SCORE_SYNONYM_PREFIX = 2 * FUZZY_HOLDS + FUZZY_HOLDS / 2,
	PENALTY_TERM = 1, /* so that a name wins over an equal term */
	PENALTY_WRITES = 1, /* for a command that writes a file */
	PENALTY_RELATED = FUZZY_HOLDS / 3, /* for a term that does not identify its entity */
};

/* The best matches so far, the best first. */
struct choice {
	struct palette_word *words;
	size_t count;
	size_t total; /* of all matches, of which `words` has at most PALETTE_WORDS_MAX */
	size_t scattered; /* of these: they only have the typed letters in that order */
	const char *typed;
	size_t room; /* for a word with its NUL, in the line */
	const struct actor *actor; /* for the first word of a line: it has more commands */
	bool first;
	bool skips_terms;
	bool is_port; /* only an equal term matches */
	struct palette_misses *misses; /* or NULL */
};

/* Inserts a word among the best matches; the caller writes its note. NULL: it is none of them. */
static struct palette_word *palette_insert(struct choice *choice, const char *text, int score)
{
	size_t at = choice->count;
	choice->total++;
	choice->scattered += score < FUZZY_HOLDS;
	while (at > 0 && choice->words[at - 1].score < score)
		at--;
	if (at == PALETTE_WORDS_MAX)
		return NULL;
	if (choice->count < PALETTE_WORDS_MAX)
		choice->count++;
	memmove(&choice->words[at + 1], &choice->words[at],
		(choice->count - at - 1) * sizeof(choice->words[0]));
	struct palette_word *word = &choice->words[at];
	*word = (struct palette_word){ .score = score };
	snprintf(word->text, sizeof(word->text), "%s", text);
	return word;
}

static struct palette_word *palette_insert_match(struct choice *choice, const char *text, int score)
{
	/* A name that does not fit is left out: cut, it would be another one. */
	return score == FUZZY_NONE || strlen(text) >= choice->room
		       ? NULL
		       : palette_insert(choice, text, score);
}

/* Removes the later of two words that have the same effect. */
static void palette_drop_repeats(struct choice *choice)
{
	size_t kept = 0;
	for (size_t i = 0; i < choice->count; i++) {
		const struct palette_word *word = &choice->words[i];
		size_t k = 0;
		while (k < kept && (choice->words[k].table != word->table ||
				    strcmp(choice->words[k].text, word->text) != 0))
			k++;
		if (k == kept)
			choice->words[kept++] = *word;
	}
	choice->total -= choice->count - kept;
	choice->count = kept;
}

static void palette_write_note(struct palette_word *word, const char *note)
{
	snprintf(word->note, sizeof(word->note), "%s", note);
	text_trim_partial(word->note);
}

static void palette_offer(struct choice *choice, const char *text, const char *note)
{
	struct palette_word *word =
		palette_insert_match(choice, text, fuzzy_score(text, choice->typed));
	if (word != NULL)
		palette_write_note(word, note);
}

/* The best match of an entity so far. */
struct palette_match {
	const char *typed;
	bool needs_own; /* an argument must not become an entity that is only related to it */
	int score;
	bool needs_equal; /* a term, since its name holds the text already, or the text is a port */
	bool is_equal; /* the term that matches */
	const char *label; /* of the term that matches; NULL: its name does */
	char term[SCRATCH_SIZE / 2];
};

static bool palette_match_term(void *user, const struct term *term)
{
	struct palette_match *match = user;
	if (match->needs_own && !term->is_own)
		return false;
	int score = fuzzy_score(term->text, match->typed);
	const bool is_equal = score > 4 * FUZZY_HOLDS;
	/* Scattered digits would match nearly every address. */
	if (score < FUZZY_HOLDS || (match->needs_equal && !is_equal))
		return false;
	score -= term->is_own ? PENALTY_TERM : PENALTY_RELATED;
	if (score > match->score) {
		match->score = score;
		match->is_equal = is_equal;
		match->label = term->label;
		const size_t len = strnlen(term->text, sizeof(match->term) - 1);
		memcpy(match->term, term->text, len);
		match->term[len] = '\0';
	}
	return false;
}

static void palette_begin_match(struct palette_match *match, const char *name, const char *typed)
{
	match->typed = typed;
	match->score = fuzzy_score(name, typed);
	match->needs_equal = match->score >= FUZZY_HOLDS;
	match->label = NULL;
}

/* A single letter is in most terms, and a name that begins with the text needs no other reason. */
static bool palette_needs_terms(const struct palette_match *match)
{
	return match->score < 3 * FUZZY_HOLDS && match->typed[0] != '\0' && match->typed[1] != '\0';
}

static struct palette_word *palette_offer_match(struct choice *choice, const char *name,
						const char *kind, const struct palette_match *match)
{
	struct palette_word *word = palette_insert_match(choice, name, match->score);
	if (word == NULL)
		return NULL;
	if (match->label == NULL)
		snprintf(word->note, sizeof(word->note), "%s", kind);
	else
		snprintf(word->note, sizeof(word->note), "%.10s · %.14s %s", kind, match->label,
			 match->term);
	text_trim_partial(word->note);
	/* 192.0.2.1 is not 192.0.2.10, and port 80 is not 8080. */
	word->needs_review = !choice->first && match->label != NULL && !match->is_equal;
	return word;
}

/* Forgets the misses, unless the line only has more letters in its last word. */
static void palette_update_misses(struct palette_misses *misses, const struct cluster *cluster,
				  const char *line)
{
	const uint64_t seq = cluster == NULL ? 0 : cluster->snapshot->seq;
	if (misses->cluster != cluster || misses->seq != seq ||
	    !text_has_prefix(line, misses->line) ||
	    strchr(line + strlen(misses->line), ' ') != NULL) {
		vec_done(&misses->resources);
		vec_done(&misses->proxies);
	}
	misses->cluster = cluster;
	misses->seq = seq;
	snprintf(misses->line, sizeof(misses->line), "%s", line);
}

/* A flag for each row of a table, or NULL if its misses are not kept. */
static bool *palette_misses_of(struct palette_misses *misses, const struct table *table,
			       size_t count)
{
	if (misses == NULL || (table != &resources_table && table != &proxies_table))
		return NULL;
	struct vec *flags = table == &resources_table ? &misses->resources : &misses->proxies;
	while (flags->count < count)
		VEC_PUSH(flags, bool, false);
	return flags->items;
}

static void palette_offer_entities(struct choice *choice, const struct world_cluster *wc,
				   const struct table *table)
{
	char name[SCRATCH_SIZE];
	struct palette_match match = { .needs_own = !choice->first };
	const struct terms_visitor visitor = { .visit = palette_match_term,
					       .user = &match,
					       .skips_servers = true };
	const size_t count = wc == NULL ? 0 : table->count(wc);
	const char *kind = table == &paths_table ? "service" : subject_word(table->kind);
	/* A node's short name is as good as its real one. */
	const char *meant = table == &nodes_table && count > 0 && choice->typed[0] != '\0'
				    ? lookup_node_name(wc->cluster, choice->typed)
				    : NULL;
	bool *misses = palette_misses_of(choice->misses, table, count);
	for (size_t row = 0; row < count; row++) {
		if (misses != NULL && misses[row])
			continue;
		const struct cluster_proxy *proxy = NULL;
		if (table == &proxies_table) {
			const size_t at = proxies_row_index(wc, row);
			const struct merged_row *merged = merged_row_of(wc->cluster, at);
			/* Its copies in other HAProxys have the same name. */
			if (merged != NULL && merged->first != at &&
			    same_text(wc->cluster->proxies[merged->first].row->proxy,
				      wc->cluster->proxies[at].row->proxy))
				continue;
			proxy = &wc->cluster->proxies[at];
			kind = hap_type_name(proxy->row->type);
		}
		const char *entity = proxy != NULL ? palette_proxy_name(proxy->row, name)
						   : palette_thing_name(table, wc, row, name);
		const bool is_meant = same_text(meant, entity);
		palette_begin_match(&match, choice->is_port ? "" : entity,
				    is_meant ? entity : choice->typed);
		match.needs_equal |= choice->is_port;
		const bool needs_terms = !choice->skips_terms && palette_needs_terms(&match);
		if (needs_terms && proxy != NULL)
			terms_of_proxy(wc->cluster, proxy, &visitor);
		else if (needs_terms)
			terms_of_row(table, wc, row, &visitor);
		if (misses != NULL && (needs_terms || choice->skips_terms))
			misses[row] = match.score == FUZZY_NONE;
		if (match.score == FUZZY_NONE)
			continue;
		struct palette_word *word = palette_offer_match(choice, entity, kind, &match);
		if (word == NULL || !choice->first)
			continue;
		word->is_line = palette_is_command(choice->actor, entity);
		if (word->is_line)
			snprintf(word->text, sizeof(word->text), "details %s", entity);
		else
			word->table = table;
	}
}

size_t palette_split(char *line, const char *words[static SUGGEST_WORDS_MAX])
{
	size_t count = 0;
	for (const char *word; (word = strsep(&line, " ")) != NULL;) {
		if (word[0] != '\0' && count++ < SUGGEST_WORDS_MAX)
			words[count - 1] = word;
	}
	return count;
}

/* Its shortest name that set-operation takes: "start", "monitor:10s", "monitor:Promoted:9s". */
static const char *palette_operation_name(const struct cib_operation *op, char *out, size_t size)
{
	snprintf(out, size, "%s%s%s%s%s", text_or(op->name, ""), op->role == NULL ? "" : ":",
		 text_or(op->role, ""), op->interval_ms > 0 ? ":" : "",
		 op->interval_ms > 0 ? op->interval : "");
	return out;
}

/* Offers the attributes of an operation, which is NULL if it is new, with their present values. */
static void palette_offer_assignments(struct choice *choice, const struct cib_operation *op)
{
	static const char *const names[] = { "timeout", "interval", "on-fail", "enabled" };
	char text[32];
	char note[SCRATCH_SIZE];
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = op == NULL ? NULL : cib_value(&op->attributes, names[i]);
		snprintf(text, sizeof(text), "%s=", names[i]);
		snprintf(note, sizeof(note), "%s%s", value == NULL ? "not set" : "now ",
			 text_or(value, ""));
		palette_offer(choice, text, note);
	}
}

/* Offers the settings of the resource that a line has as its first argument. */
static void palette_offer_settings(struct choice *choice, const struct world_cluster *wc,
				   enum palette_argument argument, const char *const *words)
{
	char name[SCRATCH_SIZE];
	char note[SCRATCH_SIZE];
	struct error err;
	const struct cib_operation *named = NULL;
	if (world_joined(wc) == NULL || words[1] == NULL)
		return;
	const struct cib_resource *r = argument == PALETTE_META
					       ? lookup_cib(wc->cluster, words[1])
					       : lookup_primitive(wc->cluster, words[1], &err);
	if (r == NULL)
		return;
	if (argument == PALETTE_META || argument == PALETTE_PARAMETER) {
		const struct cib_pairs *pairs =
			argument == PALETTE_META ? &r->meta : &r->parameters;
		for (size_t i = 0; i < pairs->count; i++)
			palette_offer(choice, pairs->items[i].name,
				      text_or(pairs->items[i].value, ""));
		return;
	}
	for (size_t i = 0; i < r->operation_count; i++) {
		const struct cib_operation *op = &r->operations[i];
		palette_operation_name(op, name, sizeof(name));
		snprintf(note, sizeof(note), "timeout %s", text_or(op->timeout, "not set"));
		if (argument == PALETTE_OPERATION)
			palette_offer(choice, name, note);
		else if (same_text(name, words[2]) ||
			 (named == NULL && same_text(op->name, words[2])))
			named = op;
	}
	if (argument == PALETTE_ASSIGNMENT)
		palette_offer_assignments(choice, named);
}

static void palette_offer_problems(struct choice *choice, const struct world_cluster *wc)
{
	char name[SUBJECT_KEY_SIZE];
	for (size_t i = 0; wc != NULL && wc->problems != NULL && i < wc->problems->count; i++) {
		const struct problem *problem = &wc->problems->items[i];
		snprintf(name, sizeof(name), "%s:%s", problem->code, problem->subject);
		palette_offer(choice, name, problem->text);
	}
}

static void palette_offer_durations(struct choice *choice, int64_t now_ms)
{
	static const char *const words[] = { "1h", "4h", "12h", "1d", "3d", "7d" };
	char note[80];
	int64_t ms;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		num_duration_ms(words[i], &ms);
		snprintf(note, sizeof(note), "until %s",
			 CLOCK_LOCAL(now_ms + ms, CLOCK_DATE_MINUTES));
		palette_offer(choice, words[i], note);
	}
}

static void palette_offer_views(struct choice *choice, const struct screen *screen)
{
	for (size_t i = 0; i < view_count; i++) {
		if (screen_has_tab(screen, views[i]))
			palette_offer(choice, views[i]->name, views[i]->help);
	}
}

static void palette_offer_clusters(struct choice *choice, const struct world *world)
{
	for (size_t i = 0; i < world->count && world->count > 1; i++)
		palette_offer(choice, world->clusters[i].name, "cluster");
}

/* An abbreviation is not enough to write a file, and means another command if both fit as well. */
static void palette_offer_verbs(struct choice *choice, const struct palette_verb *verbs,
				size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const bool writes = verbs[i].arguments[0] == PALETTE_FILE;
		int score = fuzzy_score(verbs[i].name, choice->typed);
		if (writes && score > FUZZY_HOLDS)
			score -= PENALTY_WRITES;
		struct palette_word *word = palette_insert_match(choice, verbs[i].name, score);
		if (word != NULL) {
			palette_write_note(word, verbs[i].help);
			word->needs_review = writes;
		}
	}
}

static void palette_offer_columns(struct choice *choice, const struct table_pane *pane)
{
	for (size_t i = 0; pane != NULL && i < pane->rows.table->column_count; i++) {
		const struct column *column = &pane->rows.table->columns[i];
		if (column->name[0] != '@')
			palette_offer(choice, column->name, column->title);
	}
}

static void palette_offer_themes(struct choice *choice)
{
	struct arena *arena = arena_new();
	size_t count;
	const char *const *names = theme_names(arena, &count);
	for (size_t i = 0; i < count; i++)
		palette_offer(choice, names[i], "theme");
	arena_free(arena);
}

static void palette_offer_filters(struct choice *choice, const struct vec *filters)
{
	VEC_FOREACH (const struct saved_filter, filter, filters) {
		char name[FILTER_SIZE + 1];
		snprintf(name, sizeof(name), "@%s", filter->name);
		if (filter->expression[0] != '\0')
			palette_offer(choice, name, filter->expression);
	}
}

static void palette_offer_files(struct choice *choice, const char *path)
{
	struct arena *arena = arena_new();
	const char *const *names;
	size_t count = file_names(path, arena, &names);
	for (size_t i = 0; i < count; i++)
		palette_offer(choice, names[i],
			      names[i][strlen(names[i]) - 1] == '/' ? "directory" : "file");
	arena_free(arena);
}

static void palette_offer_options(struct choice *choice, const struct world_cluster *wc,
				  enum cib_option_scope scope)
{
	const struct cib *cib = cluster_cib(world_joined(wc));
	const struct cib_option *o = NULL;
	while (cib != NULL &&
	       (o = cib_option_next(scope, cib_features(cib->feature_set), o)) != NULL) {
		const char *value = scope == CIB_OPTION_PROPERTY
					    ? text_or(cib_option_value(cib, o->name), o->fallback)
					    : NULL;
		if (!o->generated)
			palette_offer(choice, cib_option_name_in(cib, o->name), text_or(value, ""));
	}
}

static void palette_offer_attributes(struct choice *choice, const struct world_cluster *wc)
{
	const struct cib *cib = cluster_cib(world_joined(wc));
	struct map offered = { 0 };
	for (size_t i = 0; cib != NULL && i < cib->node_count; i++) {
		const struct cib_pairs *pairs = &cib->nodes[i].attributes;
		for (size_t k = 0; k < pairs->count; k++) {
			if (map_add(&offered, pairs->items[k].name, 0))
				palette_offer(choice, pairs->items[k].name, "node attribute");
		}
	}
	map_done(&offered);
}

static void palette_offer_constraints(struct choice *choice, const struct world_cluster *wc)
{
	const struct cib *cib = cluster_cib(world_joined(wc));
	struct palette_match match = { .needs_own = false };
	const struct terms_visitor visitor = { .visit = palette_match_term, .user = &match };
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *constraint = &cib->constraints[i];
		if (constraint->id == NULL)
			continue;
		palette_begin_match(&match, constraint->id, choice->typed);
		if (palette_needs_terms(&match))
			terms_of_constraint(constraint, &visitor);
		palette_offer_match(choice, constraint->id,
				    cib_constraint_kind_name(constraint->kind), &match);
	}
}

static void palette_offer_argument(struct choice *choice, const struct screen *screen,
				   const struct world *world, enum palette_argument argument)
{
	const struct world_cluster *wc = view_cluster(world);
	switch (argument) {
	case PALETTE_VIEW: palette_offer_views(choice, screen); break;
	case PALETTE_CLUSTER: palette_offer_clusters(choice, world); break;
	case PALETTE_NODE: palette_offer_entities(choice, wc, &nodes_table); break;
	case PALETTE_RESOURCE: palette_offer_entities(choice, wc, &resources_table); break;
	case PALETTE_SERVER: palette_offer_entities(choice, wc, &proxies_table); break;
	case PALETTE_ENTITY:
		palette_offer_entities(choice, wc, &nodes_table);
		palette_offer_entities(choice, wc, &resources_table);
		palette_offer_entities(choice, wc, &paths_table);
		palette_offer_entities(choice, wc, &proxies_table);
		break;
	case PALETTE_PROBLEM: palette_offer_problems(choice, wc); break;
	case PALETTE_DURATION: palette_offer_durations(choice, world->now_ms); break;
	case PALETTE_COLUMN: palette_offer_columns(choice, screen_pane(screen)); break;
	case PALETTE_THEME: palette_offer_themes(choice); break;
	case PALETTE_FILTER: palette_offer_filters(choice, &screen->named_filters); break;
	case PALETTE_META: palette_offer_options(choice, wc, CIB_OPTION_META); break;
	case PALETTE_PROPERTY: palette_offer_options(choice, wc, CIB_OPTION_PROPERTY); break;
	case PALETTE_ATTRIBUTE: palette_offer_attributes(choice, wc); break;
	case PALETTE_CONSTRAINT: palette_offer_constraints(choice, wc); break;
	case PALETTE_ASSIGNMENT:
	case PALETTE_OPERATION:
	case PALETTE_PARAMETER:
	case PALETTE_TEXT:
	case PALETTE_FILE:
	case PALETTE_NOTHING: break;
	}
}

/* Offers the pages that a word leads to. A URL stands for its host and port. If holter does not know
 * the host by that name, the port alone is left, as the notes show. */
static void palette_offer_pages(struct choice *choice, const struct screen *screen,
				const struct world *world)
{
	const struct choice before = *choice;
	char text[PROMPT_SIZE + 8];
	char port[24];
	const int number = terms_read_address(choice->typed, text, sizeof(text));
	snprintf(port, sizeof(port), "%d", number);
	if (number > 0 && strcmp(text, choice->typed) != 0) {
		choice->misses = NULL;
		choice->typed = text;
	}
	/* Without any text every entity would match, which is no help. */
	if (choice->typed[0] != '\0')
		palette_offer_argument(choice, screen, world, PALETTE_ENTITY);
	if (number > 0 && choice->total == choice->scattered) {
		choice->typed = port;
		choice->misses = NULL;
		choice->is_port = true;
		palette_offer_argument(choice, screen, world, PALETTE_ENTITY);
	}
	choice->typed = before.typed;
	choice->misses = before.misses;
	choice->is_port = false;
}

/* The words that can precede a name to ask for its page, or for a key on that page. */
static const struct {
	const char *words;
	enum binding binding;
} questions[] = {
	{ "show|describe|status|info|find|go|goto|to|why|where|what|who|is|has|of|for|the|port|ip|"
	  "address|vip|node|host|resource|server|service|backend|frontend",
	  BINDING_NONE },
	{ "logs|log", BINDING_LOGS },
	{ "what-if|whatif|if|simulate", BINDING_WHAT_IF },
	{ "menu|actions", BINDING_MENU },
};

bool palette_is_question(const char *line, size_t len, enum binding *binding)
{
	char words[PROMPT_SIZE];
	char *rest = words;
	snprintf(words, sizeof(words), "%.*s", (int)len, line);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;) {
		size_t i = 0;
		while (i < ARRAY_SIZE(questions) && !text_is_choice(questions[i].words, word))
			i++;
		if (i == ARRAY_SIZE(questions) && word[0] != '\0')
			return false;
		if (i < ARRAY_SIZE(questions) && questions[i].binding != BINDING_NONE)
			*binding = questions[i].binding;
	}
	return true;
}

/* Completes a name in a phrase. A server comes after its service's name and a slash. */
static void palette_offer_names(struct choice *choice, const struct world_cluster *wc)
{
	choice->skips_terms = true;
	palette_offer_entities(choice, wc, &nodes_table);
	palette_offer_entities(choice, wc, &resources_table);
	palette_offer_entities(choice, wc,
			       strchr(choice->typed, '/') == NULL ? &paths_table : &proxies_table);
}

/* Commands come before views, and views before entities: of equal matches the first stays first. */
static void palette_offer_first_words(struct choice *choice, const struct screen *screen,
				      const struct world *world)
{
	size_t count;
	const struct palette_verb *verbs = palette_screen_verbs(&count);
	palette_offer_verbs(choice, verbs, count);
	if (screen->actor != NULL)
		palette_offer_verbs(choice, screen->actor->verbs, screen->actor->verb_count);
	palette_offer_views(choice, screen);
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		const struct binding_row *row = binding_row((enum binding)i);
		if (row->name != NULL && palette_verb_find(NULL, row->name, NULL) == NULL &&
		    view_find(row->name) == view_count && row->group != BINDING_MOVES &&
		    (row->group != BINDING_ON_CLUSTER || screen->actor != NULL))
			palette_offer(choice, row->name, row->help);
	}
	palette_offer_clusters(choice, world);
	palette_offer_pages(choice, screen, world);
}

struct palette_typed palette_typed(const struct screen *screen, const char *line)
{
	char name[64];
	void *user;
	const char *word = line + strspn(line, " ");
	struct palette_typed typed = { .first = true, .argument = PALETTE_NOTHING };
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(word, " "), word);
	const struct palette_verb *verb = palette_verb_find(screen->actor, name, &user);
	const char *blank;
	typed.verb = verb;
	for (size_t i = 0; typed.argument != PALETTE_FILE && (blank = strchr(word, ' ')) != NULL;
	     i++) {
		word = blank + strspn(blank, " ");
		typed.first = false;
		typed.argument = verb == NULL ? PALETTE_NOTHING : palette_argument(verb, i);
	}
	typed.at = (size_t)(word - line);
	typed.is_question =
		!typed.first && verb == NULL && palette_is_question(line, typed.at, &typed.binding);
	typed.word = typed.at + (typed.argument == PALETTE_FILE ? file_last_part(word) : 0);
	return typed;
}

bool palette_has_command(const char *line, const struct suggestion *suggestion)
{
	line += strspn(line, " ");
	return text_has_prefix(line, suggestion->name) && line[strlen(suggestion->name)] == ' ';
}

/* The description of a command, view or key; NULL: this console has none of that name. */
static const char *palette_help_of(const struct actor *actor, const char *name)
{
	void *user;
	const struct palette_verb *verb = palette_verb_find(actor, name, &user);
	const enum binding binding = binding_find(name);
	if (verb != NULL)
		return verb->help;
	if (view_find(name) < view_count)
		return views[view_find(name)]->help;
	if (binding == BINDING_NONE ||
	    (binding_row(binding)->group == BINDING_ON_CLUSTER && actor == NULL))
		return NULL;
	return binding_row(binding)->help;
}

/* Offers the commands and jobs that a line's words may mean, unless it is one of them already.
 * A guess is not enough to start a job, or to preview what cannot be undone. */
static void palette_offer_suggestions(struct choice *choice, const struct suggest_query *query,
				      const char *line, const struct palette_typed *typed)
{
	struct arena *arena = arena_new();
	const struct suggestion *found;
	size_t count = suggest_find(query, arena, &found);
	for (size_t i = 0; i < count; i++)
		count = palette_has_command(line, &found[i]) ? 0 : count;
	for (size_t i = 0; i < count; i++) {
		const struct suggestion *s = &found[i];
		const bool is_open = s->is_job || !s->is_complete;
		const char *text = arena_printf(arena, "%s%s", s->line,
						is_open && (s->is_job || !typed->first) ? " " : "");
		const char *help = palette_help_of(choice->actor, s->is_job ? "job" : s->name);
		if (strlen(text) >= PROMPT_SIZE || help == NULL)
			continue;
		struct palette_word *word =
			palette_insert(choice, text,
				       !s->is_exact                           ? SCORE_SYNONYM_PREFIX
				       : typed->verb != NULL && !typed->first ? SCORE_OTHER_COMMAND
									      : SCORE_SYNONYM);
		if (word == NULL)
			continue;
		palette_write_note(word, text_or(s->help, s->is_job ? "" : help));
		word->is_line = true;
		word->needs_review = is_open || s->is_final;
	}
	arena_free(arena);
}

static const struct suggest_verb palette_synonyms[] = {
	{ .name = "export", .synonyms = "save|ticket|markdown|html|report|snapshot|share" },
	{ .name = "quit", .synonyms = "exit" },
	{ .name = "theme", .synonyms = "color|colors|dark|light" },
	{ .name = "ack", .synonyms = "silence|mute|snooze|suppress" },
	{ .name = "undo", .synonyms = "rollback|roll back|revert" },
	{ .name = "what-if", .synonyms = "simulate|what if" },
	{ .name = "overview", .synonyms = "status|home|dashboard|problems|alerts" },
	{ .name = "events", .synonyms = "history|timeline|incidents" },
	{ .name = "config", .synonyms = "constraints|properties|settings|cib" },
	{ .name = "corosync", .synonyms = "quorum|votes|links|rings" },
	{ .name = "haproxy", .synonyms = "backends|frontends|servers" },
};

/* Offers what completes the last word of a line, and what all of its words may mean. */
static void palette_offer_all(struct choice *choice, const struct screen *screen,
			      const struct world *world, const char *text,
			      const struct palette_typed *typed)
{
	const struct world_cluster *wc = view_cluster(world);
	const struct actor *actor = screen->actor;
	const char *words[SUGGEST_WORDS_MAX] = { NULL };
	char line[PROMPT_SIZE];
	snprintf(line, sizeof(line), "%s", text);
	const struct suggest_query query = { .words = words,
					     .count = palette_split(line, words),
					     .is_typing = choice->typed[0] != '\0',
					     .cluster = world_joined(wc),
					     .jobs = actor == NULL ? NULL : actor->jobs,
					     .job_count = actor == NULL ? 0 : actor->job_count,
					     .verbs = palette_synonyms,
					     .verb_count = ARRAY_SIZE(palette_synonyms) };
	const bool is_job = typed->verb != NULL && strcmp(typed->verb->name, "job") == 0;
	palette_offer_suggestions(choice, &query, text, typed);
	if (typed->argument == PALETTE_PARAMETER || typed->argument == PALETTE_OPERATION ||
	    typed->argument == PALETTE_ASSIGNMENT || typed->argument == PALETTE_META)
		palette_offer_settings(choice, wc, typed->argument, words);
	if (typed->first)
		palette_offer_first_words(choice, screen, world);
	else if (typed->verb != NULL && !is_job)
		palette_offer_argument(choice, screen, world, typed->argument);
	else if (typed->is_question)
		palette_offer_pages(choice, screen, world);
	else if (choice->count == 0 && query.is_typing)
		palette_offer_names(choice, wc);
	if (choice->first && choice->total > choice->scattered) {
		choice->total -= choice->scattered;
		choice->count = MIN(choice->count, choice->total);
	}
	palette_drop_repeats(choice);
}

struct palette_counts palette_match_line(const struct screen *screen, const struct world *world,
					 const char *line, bool lists_files,
					 struct palette_misses *misses,
					 struct palette_word words[static PALETTE_WORDS_MAX])
{
	const struct world_cluster *wc = view_cluster(world);
	const struct palette_typed typed = palette_typed(screen, line);
	struct choice choice = { .words = words,
				 .typed = line + typed.word,
				 .room = PROMPT_SIZE - typed.word,
				 .actor = screen->actor,
				 .first = typed.first || typed.is_question,
				 .misses = misses };
	palette_update_misses(misses, world_joined(wc), line);
	if (typed.argument != PALETTE_FILE)
		palette_offer_all(&choice, screen, world, line, &typed);
	else if (lists_files)
		palette_offer_files(&choice, line + typed.at);
	return (struct palette_counts){ .count = choice.count, .total = choice.total };
}

size_t palette_match_first_word(const struct screen *screen, const struct world *world,
				const char *word, size_t room,
				struct palette_word words[static PALETTE_WORDS_MAX])
{
	struct choice choice = {
		.words = words, .typed = word, .room = room, .actor = screen->actor, .first = true
	};
	palette_offer_first_words(&choice, screen, world);
	return choice.count;
}
