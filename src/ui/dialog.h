/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A box with a text that scrolls, buttons of which one has the focus, and where it matters a word to be typed
 * before those that need it can be pressed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "ui/key.h"
#include "ui/page.h"
#include "ui/prompt.h"
#include "ui/surface.h"

#define DIALOG_BUTTONS_MAX 6
#define DIALOG_WORDS_MAX   3

struct dialog_button {
	const char *label; /* "Cancel" */
	bool guarded; /* only once the words are typed */
	bool off; /* it stands there, and cannot be pressed */
};

/* A word or sentence that is to be typed as it is. */
struct dialog_word {
	const char *label; /* "Type the node's name to confirm:" */
	const char *word;
	struct prompt prompt;
	bool is_optional; /* any text will do, and so will none */
	bool (*is_synonym)(const void *user, const char *typed); /* may be NULL */
	const void *user;
};

/* Texts are the caller's and must last as long as the dialog. All may be changed while it is shown. Zero-
 * initialise, set the title, add buttons and words, and write the text into the page by `write`. */
struct dialog {
	const char *title;
	struct dialog_button buttons[DIALOG_BUTTONS_MAX];
	size_t button_count;
	const char *waiting; /* shown in place of the buttons while there are none; or NULL */
	size_t yes; /* one more than the index of the button that y presses, too; 0: none */
	size_t focus; /* a button, or behind them a word */
	struct dialog_word words[DIALOG_WORDS_MAX];
	size_t word_count;
	/* Called for each frame, to write the text with page_add() and its kin. `page` is begun. */
	void (*write)(void *user, struct page *page, bool ascii);
	void *user;
	bool folds; /* `write` has a second part, which it leaves out unless `whole`, and then says where + shows it */
	bool whole; /* all finds room, or somebody wants to see it */
	bool unfolded;
	int64_t repeat_ms; /* monotonic: until then the next key is ignored if it is Enter */
	size_t second; /* the line where the second part begins */
	struct page page; /* dialog_done() gives it back */
	struct rect button_seen[DIALOG_BUTTONS_MAX];
};

enum dialog_result {
	DIALOG_STAYS = 0, /* draw it again */
	DIALOG_PRESSED, /* the button at `focus` */
	DIALOG_LEFT, /* Esc */
	DIALOG_IGNORED, /* no key of the dialog */
	DIALOG_GUARDED, /* a button whose words are not typed yet */
	DIALOG_MISTYPED, /* Enter behind something else than the word at `focus` */
};

void dialog_done(struct dialog *dialog);

/* Asks for a word; the first one gets the focus. */
void dialog_add_word(struct dialog *dialog, const char *label, const char *word);

/* Offers a line of free text after the words. Ctrl-R gives it the focus. `size` is as for prompt_begin(). */
void dialog_add_note(struct dialog *dialog, const char *label, const char *text, size_t size);

/* What was typed there; NULL if there is no such line. */
const char *dialog_note(const struct dialog *dialog);

void dialog_add_button(struct dialog *dialog, const char *label, bool guarded);

/* The same for the one that does what is asked: y presses it, as it answers the questions of `holter do` and `holter job`. */
void dialog_add_yes(struct dialog *dialog, const char *label, bool guarded);

/* True where each word is typed. */
bool dialog_is_confirmed(const struct dialog *dialog);

/* Whether the button of this index would do something now. */
bool dialog_can_press(const struct dialog *dialog, size_t button);

/* The word that has the focus, or NULL. */
const struct dialog_word *dialog_word(const struct dialog *dialog);

/* Draws it in the middle of the rectangle, over what is there. */
void dialog_draw(struct dialog *dialog, struct surface *surface, struct rect area);

/* + shows and hides the second part of a text that folds, as long as nothing is typed. y says yes, unless a word has the focus. Tab, Shift-Tab and, on a button, arrows move the focus; Enter presses the button that has it, and behind a word that is
 * typed goes on to the next, or presses the button that waits for them; the rest scrolls the text or is typed into the word that
 * has the focus. */
enum dialog_result dialog_key(struct dialog *dialog, const struct key *key);
