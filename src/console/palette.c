/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the command palette (the ":" prompt) and handles its keys: Tab completes, Enter runs. */

#include "console/palette.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "actions/jobs/suggest.h"
#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "console/actor.h"
#include "console/palette_line.h"
#include "console/palette_match.h"
#include "console/screen_state.h"
#include "ui/fuzzy.h"
#include "ui/keymap.h"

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
	bool files; /* Tab was pressed, so that its directory is read */
	struct palette_misses misses;
	const struct screen *screen;
	char error[512]; /* why the line failed; until the next key */
};

/* Finds the words that best complete the line, and keep it within a prompt (a name of 255 bytes never fits). */
static void palette_refresh(struct palette *palette, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	const void *cluster = world_joined(wc);
	/* Only a key changes the list, since Enter runs its first word. A poll may fill an empty one.
	 * Files belong to no cluster: a directory is read for a key, never for a frame. */
	if (palette->fresh &&
	    (palette->cluster == cluster || palette->count > 0 || palette->is_file))
		return;
	const struct palette_counts counts =
		palette_match_line(palette->screen, world, palette->typed, palette->files,
				   &palette->misses, palette->words);
	palette->is_file = palette_typed(palette->screen, palette->typed).argument == PALETTE_FILE;
	palette->count = counts.count;
	palette->total = counts.total;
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
	if (palette->chosen > 0 && palette->words[palette->chosen - 1].is_line)
		kept = 0;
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
	if (FIND_BY(world->clusters, world->count, name, name) != NULL)
		return false;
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
	struct subject subject;
	enum binding binding;
	const struct actor *actor = palette->screen->actor;
	const char *word = palette->prompt.text + strspn(palette->prompt.text, " ");
	const char *rest = strchr(word, ' ');
	if (rest == NULL)
		return;
	snprintf(name, sizeof(name), "%.*s", (int)(rest - word), word);
	/* Such a word has its own meaning: "disable" must not become frontend-disable. */
	if (palette_is_command(actor, name) || suggest_is_keyword(name) ||
	    palette_is_question(name, strlen(name), &binding) ||
	    (view_cluster(world) != NULL &&
	     palette_find_thing(view_cluster(world), name, &subject)))
		return;
	const size_t count = palette_match_first_word(palette->screen, world, name,
						      PROMPT_SIZE - strlen(rest), palette->words);
	if (count > 0 && palette->words[0].score >= FUZZY_HOLDS &&
	    palette_verb_find(actor, palette->words[0].text, &user) != NULL) {
		snprintf(line, sizeof(line), "%.*s%s", PROMPT_SIZE, palette->words[0].text, rest);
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

/* Whether Enter takes the first match in place of what was typed. */
static bool palette_takes_first(const struct palette *palette, const struct world *world)
{
	const struct palette_typed typed = palette_typed(palette->screen, palette->typed);
	const struct palette_word *first = &palette->words[0];
	if (palette->is_file || palette->chosen > 0 || palette->count == 0)
		return false;
	if (typed.first)
		return palette_runs_first_match(palette, world);
	if (typed.is_question && first->table != NULL)
		return first->score >= FUZZY_HOLDS;
	/* A command that was typed is never replaced by another. */
	if (first->is_line || typed.verb == NULL)
		return typed.verb == NULL && (first->is_line || palette->total == 1);
	/* A name is completed only if it is the only one; a job's arguments are free text. */
	return palette->total == 1 && first->score >= FUZZY_HOLDS &&
	       typed.argument != PALETTE_TEXT && typed.argument != PALETTE_NOTHING &&
	       typed.argument != PALETTE_ASSIGNMENT;
}

/* Opens the page of the chosen entity, whose name others may have, too. */
static bool palette_open_chosen(struct screen *screen, const struct world *world,
				const struct palette_word *word)
{
	struct subject subject;
	if (word == NULL || word->table == NULL || view_cluster(world) == NULL ||
	    !palette_find_in(view_cluster(world), word->table, word->text, &subject))
		return false;
	screen_details(screen, &subject);
	return true;
}

/* After a command has failed: puts it into the line as it takes its arguments, if they were in
 * another order or had other words between them, as in "move web to node2". */
static void palette_correct(struct palette *palette, const struct world *world, const char *line)
{
	const struct world_cluster *wc = view_cluster(world);
	const char *words[SUGGEST_WORDS_MAX] = { NULL };
	const struct suggestion *found;
	char split[PROMPT_SIZE];
	if (world_joined(wc) == NULL)
		return;
	snprintf(split, sizeof(split), "%s", line);
	const struct suggest_query query = { .words = words,
					     .count = palette_split(split, words),
					     .cluster = wc->cluster };
	struct arena *arena = arena_new();
	const size_t count = suggest_find(&query, arena, &found);
	const char *only = NULL;
	size_t readings = 0;
	for (size_t i = 0; i < count; i++) {
		if (found[i].is_complete && palette_has_command(line, &found[i]) && readings++ == 0)
			only = found[i].line;
	}
	if (readings == 1 && strlen(only) < PROMPT_SIZE &&
	    (!text_has_prefix(line, only) ||
	     line[strlen(only) + strspn(line + strlen(only), " ")] != '\0')) {
		prompt_set(&palette->prompt, only);
		snprintf(palette->error, sizeof(palette->error),
			 "did you mean this? Enter previews it");
	}
	arena_free(arena);
}

static void palette_enter(struct screen *screen, const struct world *world, struct palette *palette)
{
	struct error err;
	char line[PROMPT_SIZE];
	if (palette->chosen == 0)
		palette_complete_verb(palette, world);
	/* A name and a blank list its actions, but Enter opens its page. */
	snprintf(line, sizeof(line), "%.*s", (int)strcspn(palette->typed, " "), palette->typed);
	if (palette->chosen == 0 && strcmp(palette->typed + strlen(line), " ") == 0 &&
	    !palette_is_command(screen->actor, line)) {
		prompt_set(&palette->prompt, line);
		palette_update_typed(palette);
		palette_refresh(palette, world);
	}
	const enum binding asked = palette_typed(screen, palette->typed).binding;
	const bool is_guess = palette_takes_first(palette, world);
	if (is_guess)
		palette_insert_next(palette, false);
	const struct palette_word *word =
		palette->chosen == 0 ? NULL : &palette->words[palette->chosen - 1];
	snprintf(line, sizeof(line), "%s", palette->prompt.text);
	const struct palette_typed typed = palette_typed(screen, line);
	/* A name that was completed after a synonym still lacks its command. */
	if (is_guess && word != NULL && word->table == NULL &&
	    (word->needs_review || (!typed.first && typed.verb == NULL))) {
		palette_prompt_arguments(palette, line);
		palette_update_typed(palette);
		return;
	}
	if (palette_open_chosen(screen, world, word) || palette_run(screen, world, line, &err)) {
		if (word != NULL && asked != BINDING_NONE &&
		    (word->table != NULL || text_has_prefix(line, "details ")))
			screen->named = asked;
		prompt_history_add(&screen->commands, line);
		layers_close(&screen->layers, palette);
		return;
	}
	snprintf(palette->error, sizeof(palette->error), "%s", err.text);
	text_trim_partial(palette->error);
	palette_prompt_arguments(palette, line);
	palette_correct(palette, world, line);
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
		/* The only match was a directory: Tab enters it. */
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

static void palette_done(void *state)
{
	struct palette *palette = state;
	vec_done(&palette->misses.resources);
	vec_done(&palette->misses.proxies);
}

static const struct layer_kind palette_kind = {
	.state_size = sizeof(struct palette),
	.draw = palette_draw,
	.key = palette_key,
	.done = palette_done,
};

void palette_open(struct screen *screen, const char *line)
{
	struct palette *palette = layers_open(&screen->layers, &palette_kind);
	palette->screen = screen;
	prompt_begin(&palette->prompt, line, 0, &screen->commands);
	palette_update_typed(palette);
}
