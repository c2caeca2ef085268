/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/palette.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "actions/commands/command.h"
#include "actions/commands/lookup.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "config/theme_file.h"
#include "console/actor.h"
#include "console/filters.h"
#include "console/palette_line.h"
#include "console/screen_state.h"
#include "model/cib_option.h"
#include "model/problem.h"
#include "report/tables/list.h"
#include "ui/fuzzy.h"
#include "ui/keymap.h"

/* A word that matches what is being typed. */
struct palette_word {
	char text[PROMPT_SIZE]; /* for the line */
	char note[160]; /* its description */
	int score;
};

#define PALETTE_WORDS_MAX 64

/* The word that is being typed at the end of a line, for completion. */
struct palette_typed {
	bool first;
	enum palette_argument argument;
	size_t at; /* its offset in the line */
	size_t word; /* offset of the part to complete: of a path, the last part */
};

/* Completion. */

/* The best matches so far, the best first. */
struct choice {
	struct palette_word *words;
	size_t count;
	size_t total; /* of all matches, of which `words` has at most PALETTE_WORDS_MAX */
	const char *typed;
	size_t room; /* for a word with its NUL, in the line */
	const struct actor *actor; /* for the first word of a line: it has more commands */
	bool first;
};

/* Inserts a word among the best matches; the caller writes its note. NULL: it is none of them. */
static struct palette_word *palette_insert_match(struct choice *choice, const char *text)
{
	int score = fuzzy_score(text, choice->typed);
	size_t at = choice->count;
	/* A name that does not fit is left out: cut, it would be another one. */
	if (score == FUZZY_NONE || strlen(text) >= choice->room)
		return NULL;
	choice->total++;
	while (at > 0 && choice->words[at - 1].score < score)
		at--;
	if (at == PALETTE_WORDS_MAX)
		return NULL;
	if (choice->count < PALETTE_WORDS_MAX)
		choice->count++;
	memmove(&choice->words[at + 1], &choice->words[at],
		(choice->count - at - 1) * sizeof(choice->words[0]));
	struct palette_word *word = &choice->words[at];
	word->score = score;
	snprintf(word->text, sizeof(word->text), "%s", text);
	return word;
}

static void palette_write_note(struct palette_word *word, const char *note)
{
	snprintf(word->note, sizeof(word->note), "%s", note);
	text_trim_partial(word->note);
}

static void palette_offer(struct choice *choice, const char *text, const char *note)
{
	struct palette_word *word = palette_insert_match(choice, text);
	if (word != NULL)
		palette_write_note(word, note);
}

static void palette_offer_things(struct choice *choice, const struct world_cluster *wc,
				 const struct table *table)
{
	char name[SCRATCH_SIZE];
	for (size_t row = 0; wc != NULL && row < table->count(wc); row++) {
		const char *thing = palette_thing_name(table, wc, row, name);
		struct palette_word *word = palette_insert_match(choice, thing);
		if (word == NULL)
			continue;
		if (table == &proxies_table) {
			const struct cluster_proxy *proxy =
				&wc->cluster->proxies[proxies_row_index(wc, row)];
			snprintf(word->note, sizeof(word->note), "%s of %s",
				 hap_type_name(proxy->row->type), proxy->instance);
			text_trim_partial(word->note);
		} else {
			palette_write_note(word, subject_word(table->kind));
		}
		if (choice->first && palette_is_command(choice->actor, thing))
			snprintf(word->text, sizeof(word->text), "details %s", thing);
	}
}

/* Offers the parameters of the resource whose name ends a line. */
static void palette_offer_parameters(struct choice *choice, const struct world_cluster *wc,
				     enum palette_argument argument, const char *line, size_t len)
{
	char name[SCRATCH_SIZE];
	struct error err;
	while (len > 0 && line[len - 1] == ' ')
		len--;
	size_t start = len;
	while (start > 0 && line[start - 1] != ' ')
		start--;
	snprintf(name, sizeof(name), "%.*s", (int)(len - start), line + start);
	const struct cib_resource *r = wc == NULL || wc->cluster == NULL
					       ? NULL
					       : lookup_primitive(wc->cluster, name, &err);
	for (size_t i = 0; r != NULL && argument == PALETTE_OPERATION && i < r->operation_count;
	     i++) {
		const struct cib_operation *op = &r->operations[i];
		snprintf(name, sizeof(name), "%s%s%s", text_or(op->name, ""),
			 op->interval_ms > 0 ? ":" : "", op->interval_ms > 0 ? op->interval : "");
		palette_offer(choice, name, text_or(op->role, "operation"));
	}
	for (size_t i = 0; r != NULL && argument == PALETTE_PARAMETER && i < r->parameters.count;
	     i++)
		palette_offer(choice, r->parameters.items[i].name, r->parameters.items[i].value);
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

static void palette_offer_verbs(struct choice *choice, const struct palette_verb *verbs,
				size_t count)
{
	for (size_t i = 0; i < count; i++)
		palette_offer(choice, verbs[i].name, verbs[i].help);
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

static const struct cib *palette_cib(const struct world_cluster *wc)
{
	return wc == NULL || wc->cluster == NULL ? NULL : wc->cluster->cib;
}

static void palette_offer_options(struct choice *choice, const struct world_cluster *wc,
				  enum cib_option_scope scope)
{
	const struct cib *cib = palette_cib(wc);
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
	const struct cib *cib = palette_cib(wc);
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
	const struct cib *cib = palette_cib(wc);
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		if (cib->constraints[i].id != NULL)
			palette_offer(choice, cib->constraints[i].id,
				      cib_constraint_kind_name(cib->constraints[i].kind));
	}
}

static void palette_offer_argument(struct choice *choice, const struct screen *screen,
				   const struct world *world, enum palette_argument argument)
{
	const struct world_cluster *wc = view_cluster(world);
	switch (argument) {
	case PALETTE_VIEW: palette_offer_views(choice, screen); break;
	case PALETTE_CLUSTER: palette_offer_clusters(choice, world); break;
	case PALETTE_NODE: palette_offer_things(choice, wc, &nodes_table); break;
	case PALETTE_RESOURCE: palette_offer_things(choice, wc, &resources_table); break;
	case PALETTE_SERVER: palette_offer_things(choice, wc, &proxies_table); break;
	case PALETTE_THING:
		palette_offer_things(choice, wc, &nodes_table);
		palette_offer_things(choice, wc, &resources_table);
		palette_offer_things(choice, wc, &proxies_table);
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
	case PALETTE_OPERATION:
	case PALETTE_PARAMETER:
	case PALETTE_TEXT:
	case PALETTE_FILE:
	case PALETTE_NOTHING: break;
	}
}

/* Commands come before views, and views before things: of equal matches the first stays first. */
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
		    row->group != BINDING_ON_CLUSTER)
			palette_offer(choice, row->name, row->help);
	}
	palette_offer_clusters(choice, world);
	/* Without any text every thing would match, which is no help. */
	if (choice->typed[0] != '\0')
		palette_offer_argument(choice, screen, world, PALETTE_THING);
}

static struct palette_typed palette_typed(const struct screen *screen, const char *line)
{
	char name[64];
	void *user;
	const char *word = line + strspn(line, " ");
	struct palette_typed typed = { .first = true, .argument = PALETTE_NOTHING };
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(word, " "), word);
	const struct palette_verb *verb = palette_verb_find(screen->actor, name, &user);
	const char *blank;
	for (size_t i = 0; typed.argument != PALETTE_FILE && (blank = strchr(word, ' ')) != NULL;
	     i++) {
		word = blank + strspn(blank, " ");
		typed.first = false;
		typed.argument = verb == NULL ? PALETTE_NOTHING : palette_argument(verb, i);
	}
	typed.at = (size_t)(word - line);
	typed.word = typed.at + (typed.argument == PALETTE_FILE ? file_last_part(word) : 0);
	return typed;
}

#define ROWS_MAX  10
#define NOTE_AT   28 /* column of the notes, unless names are longer */
#define COMPLETES "Tab completes  "
#define KEYS      "Enter runs  Esc cancels"

struct palette {
	struct prompt prompt;
	char typed[PROMPT_SIZE]; /* the line without what Tab has inserted: the words match this */
	struct palette_word words[PALETTE_WORDS_MAX];
	size_t count;
	size_t total;
	size_t chosen; /* index of the word that Tab has inserted, plus one; 0: none */
	size_t top;
	const void *cluster; /* that the words are from */
	bool fresh;
	bool is_file; /* a path is being typed */
	bool files; /* Tab was pressed, so that its folder is read */
	const struct screen *screen;
	char error[512]; /* why the line failed; until the next key */
};

/* Finds the words that best complete the line, and keep it within a prompt (a name of 255 bytes never fits). */
static void palette_refresh(struct palette *palette, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	const void *cluster = wc == NULL ? NULL : wc->cluster;
	/* The words stay while the user walks through them. Files belong to no cluster: a folder is read for a key, never for a frame. */
	if (palette->fresh &&
	    (palette->cluster == cluster || palette->chosen > 0 || palette->is_file))
		return;
	const struct palette_typed typed = palette_typed(palette->screen, palette->typed);
	struct choice choice = { .words = palette->words,
				 .typed = palette->typed + typed.word,
				 .room = PROMPT_SIZE - typed.word,
				 .actor = palette->screen->actor,
				 .first = typed.first };
	palette->is_file = typed.argument == PALETTE_FILE;
	if (typed.first)
		palette_offer_first_words(&choice, palette->screen, world);
	else if (typed.argument == PALETTE_PARAMETER || typed.argument == PALETTE_OPERATION)
		palette_offer_parameters(&choice, wc, typed.argument, palette->typed, typed.at);
	else if (!palette->is_file)
		palette_offer_argument(&choice, palette->screen, world, typed.argument);
	else if (palette->files)
		palette_offer_files(&choice, palette->typed + typed.at);
	palette->count = choice.count;
	palette->total = choice.total;
	palette->cluster = cluster;
	palette->fresh = true;
	palette->chosen = 0;
	palette->top = 0;
}

static void palette_update_typed(struct palette *palette)
{
	snprintf(palette->typed, sizeof(palette->typed), "%s", palette->prompt.text);
	palette->fresh = false;
	palette->files = false;
}

static void palette_draw_words(struct palette *palette, struct surface *surface, struct rect rows)
{
	size_t height = (size_t)rows.height;
	if (palette->chosen > palette->top + height)
		palette->top = palette->chosen - height;
	if (palette->chosen > 0 && palette->chosen <= palette->top)
		palette->top = palette->chosen - 1;
	for (size_t i = 0; i < height && palette->top + i < palette->count; i++) {
		const struct palette_word *word = &palette->words[palette->top + i];
		struct rect line = { rows.x, rows.y + (int)i, rows.width, 1 };
		int name = text_width(word->text);
		int note = MAX(name + 2, NOTE_AT);
		surface_fit(surface, line, line.x + 1, line.y, line.width - 2, ROLE_STRONG,
			    word->text);
		surface_cut(surface, line, line.x + 1 + note, line.y, line.width - note - 2,
			    ROLE_DIM, word->note);
		if (palette->top + i + 1 == palette->chosen)
			surface_select(surface, line);
	}
}

static void palette_draw(const struct world *world, void *state, struct surface *surface,
			 struct rect body)
{
	struct palette *palette = state;
	struct rect line = { 0, surface->height - 1, surface->width, 1 };
	palette_refresh(palette, world);
	int room = MAX(0, MIN(body.height - 2, ROWS_MAX));
	int rows = MIN((int)palette->count, room);
	struct rect list = { 0, line.y - rows, surface->width, rows };
	struct rect heading = { 0, list.y - 1, surface->width, 1 };
	surface_fill(surface, heading, ROLE_TEXT);
	surface_fill(surface, list, ROLE_TEXT);
	/* The line above the words has the error, or how many more match. */
	surface_hline(surface, heading, heading.x, heading.y, heading.width, ROLE_BORDER);
	if (palette->error[0] != '\0')
		surface_cut(surface, heading, heading.x + 1, heading.y, heading.width - 2,
			    ROLE_WARNING, palette->error);
	else if (palette->total > palette->count)
		surface_printf(surface, heading, heading.x + 1, heading.y, ROLE_DIM,
			       "%zu of %zu matches", palette->count, palette->total);
	palette_draw_words(palette, surface, list);
	bool completes = palette->total > 0 || (palette->is_file && !palette->files);
	prompt_draw_last(&palette->prompt, surface, ":", completes ? COMPLETES KEYS : KEYS);
}

/* Inserts the next or the previous word into the line; after the last one comes the typed text. */
static void palette_insert_next(struct palette *palette, bool back)
{
	char line[2 * PROMPT_SIZE];
	size_t places = palette->count + 1;
	if (palette->count == 0)
		return;
	palette->chosen = (palette->chosen + (back ? places - 1 : 1)) % places;
	int kept = (int)palette_typed(palette->screen, palette->typed).word;
	snprintf(line, sizeof(line), "%.*s%s", kept, palette->typed,
		 palette->chosen == 0 ? palette->typed + kept
				      : palette->words[palette->chosen - 1].text);
	prompt_set(&palette->prompt, line);
}

/* Offers the arguments of a command that was typed without them. */
static void palette_prompt_arguments(struct palette *palette, const char *line)
{
	char longer[PROMPT_SIZE + 1];
	void *user = NULL;
	const struct palette_verb *verb = palette_verb_find(palette->screen->actor, line, &user);
	if (verb == NULL || verb->arguments[0] == PALETTE_NOTHING)
		return;
	snprintf(longer, sizeof(longer), "%s ", line);
	prompt_set(&palette->prompt, longer);
}

/* Whether the only word of a line names nothing, so that the first match is run. */
static bool palette_runs_first_match(const struct palette *palette, const struct world *world)
{
	struct subject subject;
	const char *name = palette->typed;
	for (size_t i = 0; i < world->count; i++) {
		if (same_text(world->clusters[i].name, name))
			return false;
	}
	return palette->chosen == 0 && palette->count > 0 && name[0] != '\0' &&
	       strchr(name, ' ') == NULL && palette->words[0].score >= FUZZY_HOLDS &&
	       !palette_is_command(palette->screen->actor, name) &&
	       !palette_find_thing(view_cluster(world), name, &subject);
}

/* Replaces the first word of a line that has arguments by its first match, if that is a command. */
static void palette_complete_verb(struct palette *palette, const struct world *world)
{
	char name[PROMPT_SIZE];
	char line[2 * PROMPT_SIZE];
	void *user = NULL;
	const struct actor *actor = palette->screen->actor;
	const char *word = palette->prompt.text + strspn(palette->prompt.text, " ");
	const char *rest = strchr(word, ' ');
	if (rest == NULL)
		return;
	snprintf(name, sizeof(name), "%.*s", (int)(rest - word), word);
	/* "disable web" means stop to a user of pcs, and must not become frontend-disable. */
	const char *meant = command_called_elsewhere(name);
	if (palette_is_command(actor, name) || (meant != NULL && strstr(meant, name) == NULL))
		return;
	struct choice choice = { .words = palette->words,
				 .typed = text_or(meant, name),
				 .room = PROMPT_SIZE - strlen(rest),
				 .actor = actor,
				 .first = true };
	palette_offer_first_words(&choice, palette->screen, world);
	if (choice.count > 0 && choice.words[0].score >= FUZZY_HOLDS &&
	    palette_verb_find(actor, choice.words[0].text, &user) != NULL) {
		snprintf(line, sizeof(line), "%s%s", choice.words[0].text, rest);
		prompt_set(&palette->prompt, line);
	}
	palette_update_typed(palette);
	palette_refresh(palette, world);
}

/* The blank behind the first word completes it, so that the line shows what Enter runs, and offers its arguments. */
static void palette_on_change(struct palette *palette, const struct world *world,
			      const struct key *key)
{
	const struct prompt *prompt = &palette->prompt;
	palette_update_typed(palette);
	if (key->kind == KEY_CHAR && key->code == ' ' && prompt->text[prompt->cursor] == '\0')
		palette_complete_verb(palette, world);
}

static void palette_enter(struct screen *screen, const struct world *world, struct palette *palette)
{
	struct error err;
	char line[PROMPT_SIZE];
	palette_complete_verb(palette, world);
	/* Completes the line if only one word matches it, unless a new file may be meant. */
	bool is_only = !palette->is_file && palette->total == 1 && palette->chosen == 0 &&
		       palette->typed[0] != '\0' && palette->words[0].score >= FUZZY_HOLDS;
	if (is_only || palette_runs_first_match(palette, world))
		palette_insert_next(palette, false);
	snprintf(line, sizeof(line), "%s", palette->prompt.text);
	if (palette_run(screen, world, line, &err)) {
		prompt_history_add(&screen->commands, line);
		layers_close(&screen->layers, palette);
		return;
	}
	snprintf(palette->error, sizeof(palette->error), "%s", err.text);
	text_trim_partial(palette->error);
	palette_prompt_arguments(palette, line);
	palette_update_typed(palette);
}

/* Whether a key walks through the words: Tab, and the arrows unless they walk through earlier lines. */
static bool palette_is_walking(const struct palette *palette, const struct key *key)
{
	switch (key->kind) {
	case KEY_TAB:
	case KEY_BACKTAB: return true;
	case KEY_ARROW_DOWN: return palette->prompt.back == 0;
	case KEY_ARROW_UP: return palette->chosen > 0;
	default: return false;
	}
}

static void palette_key(struct screen *screen, const struct world *world, void *state,
			const struct key *key)
{
	struct palette *palette = state;
	palette_refresh(palette, world);
	palette->error[0] = '\0';
	if (palette_is_walking(palette, key)) {
		bool back = key->kind == KEY_BACKTAB || key->kind == KEY_ARROW_UP;
		const char *text = palette->prompt.text;
		/* The only match was a folder: Tab enters it. */
		bool entered = !back && palette->total == 1 && palette->chosen == 1 &&
			       text[0] != '\0' && text[strlen(text) - 1] == '/';
		/* Names of files are read for Tab and not for each letter, since that may be slow. */
		if (palette->is_file && (!palette->files || entered)) {
			palette_update_typed(palette);
			palette->files = true;
		}
		palette_refresh(palette, world);
		palette_insert_next(palette, back);
		return;
	}
	switch (prompt_key(&palette->prompt, key)) {
	case PROMPT_ENTERED: palette_enter(screen, world, palette); break;
	case PROMPT_LEFT: layers_close(&screen->layers, palette); break;
	case PROMPT_CHANGED: palette_on_change(palette, world, key); break;
	default: break;
	}
}

static const struct layer_kind palette_kind = {
	.state_size = sizeof(struct palette),
	.draw = palette_draw,
	.key = palette_key,
};

void palette_open(struct screen *screen, const char *line)
{
	struct palette *palette = layers_open(&screen->layers, &palette_kind);
	palette->screen = screen;
	prompt_begin(&palette->prompt, line, 0, &screen->commands);
	palette_update_typed(palette);
}
