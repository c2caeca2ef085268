/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/screen_box.h"

#include "base/attr.h"
#include "console/screen_state.h"
#include "ui/keymap.h"

static struct chrome_key *add_key(struct chrome_key *key, enum key_code kind, const char *label)
{
	*key = (struct chrome_key){ .key = { .kind = kind }, .label = label };
	return key + 1;
}

static size_t menu_layer_keys(const void *state, struct chrome_key keys[static LAYER_KEYS_MAX])
{
	const struct menu_layer *layer = state;
	const struct menu *menu = &layer->menu;
	struct chrome_key *end = add_key(keys, KEY_RETURN, "choose");
	end = add_key(end, KEY_ESCAPE, "close");
	end = add_key(end, KEY_ARROW_DOWN, "next");
	if (menu->top + (size_t)menu->seen.height < menu->count)
		end = add_key(end, KEY_PAGE_DOWN, "more");
	return (size_t)(end - keys);
}

static void menu_layer_draw(UNUSED const struct world *world, void *state, struct surface *surface,
			    struct rect body)
{
	struct menu_layer *layer = state;
	menu_draw(&layer->menu, surface, body);
}

/* The menu is gone when its owner hears of the choice. */
static void choose(struct screen *screen, const struct world *world, struct menu_layer *layer)
{
	const struct menu_layer gone = *layer;
	layer->closed = NULL;
	screen_close(screen, layer);
	gone.chosen(gone.user, screen, world, gone.menu.cursor);
	if (gone.closed != NULL)
		gone.closed(gone.user);
}

static void menu_layer_key(struct screen *screen, const struct world *world, void *state,
			   const struct key *key)
{
	struct menu_layer *layer = state;
	switch (menu_key(&layer->menu, key)) {
	case MENU_CHOSEN: choose(screen, world, layer); break;
	case MENU_LEFT: screen_close(screen, layer); break;
	case MENU_IGNORED: screen_unknown_key(screen, key); break;
	case MENU_STAYS: break;
	}
}

static void menu_layer_done(void *state)
{
	struct menu_layer *layer = state;
	if (layer->closed != NULL)
		layer->closed(layer->user);
}

static const struct layer_kind menu_kind = {
	.state_size = sizeof(struct menu_layer),
	.draw = menu_layer_draw,
	.key = menu_layer_key,
	.keys = menu_layer_keys,
	.done = menu_layer_done,
};

static void dialog_layer_draw(UNUSED const struct world *world, void *state,
			      struct surface *surface, struct rect body)
{
	struct dialog_layer *layer = state;
	dialog_draw(&layer->dialog, surface, body);
}

static void say_mistyped(struct screen *screen, const struct dialog_word *word)
{
	if (word->prompt.text[0] == '\0')
		screen_message(screen, "to confirm, type: %s", word->word);
	else
		screen_message(screen, "\"%s\" does not match %s", word->prompt.text, word->word);
}

static void screen_box_pass_key(struct screen *screen, struct dialog_layer *layer,
				const struct key *key)
{
	if (layer->next_step == NULL || key_binding(key) != BINDING_NEXT_STEP) {
		screen_unknown_key(screen, key);
		return;
	}
	layer->next_step(layer->user);
	screen_close(screen, layer);
	screen->named = BINDING_NEXT_STEP;
}

static void dialog_layer_key(struct screen *screen, const struct world *world, void *state,
			     const struct key *key)
{
	struct dialog_layer *layer = state;
	switch (dialog_key(&layer->dialog, key)) {
	case DIALOG_PRESSED: layer->pressed(layer->user, screen, world, layer->dialog.focus); break;
	case DIALOG_LEFT: screen_close(screen, layer); break;
	case DIALOG_GUARDED: screen_message(screen, "type the confirmation text first"); break;
	case DIALOG_MISTYPED: say_mistyped(screen, dialog_word(&layer->dialog)); break;
	case DIALOG_IGNORED: screen_box_pass_key(screen, layer, key); break;
	case DIALOG_STAYS: break;
	}
}

static size_t dialog_layer_keys(const void *state, struct chrome_key keys[static LAYER_KEYS_MAX])
{
	const struct dialog_layer *layer = state;
	const struct dialog *dialog = &layer->dialog;
	const struct page *page = &dialog->page;
	struct chrome_key *end = keys;
	if (dialog_word(dialog) != NULL)
		end = add_key(end, KEY_RETURN,
			      dialog_is_confirmed(dialog) ? "confirm" : "continue");
	else if (dialog_can_press(dialog, dialog->focus))
		end = add_key(end, KEY_RETURN, dialog->buttons[dialog->focus].label);
	if (dialog->button_count + dialog->word_count > 1)
		end = add_key(end, KEY_TAB, "next");
	end = add_key(end, KEY_ESCAPE, "close");
	if (layer->next_step != NULL && dialog_word(dialog) == NULL)
		*end++ = (struct chrome_key){ .key = binding_key(BINDING_NEXT_STEP),
					      .label = "next step" };
	if (page->top + (size_t)page->height < page->count)
		end = add_key(end, KEY_PAGE_DOWN, "page down");
	if (page->top > 0)
		end = add_key(end, KEY_PAGE_UP, "page up");
	return (size_t)(end - keys);
}

static void dialog_layer_done(void *state)
{
	struct dialog_layer *layer = state;
	if (layer->closed != NULL)
		layer->closed(layer->user);
	dialog_done(&layer->dialog);
}

static const struct layer_kind dialog_kind = {
	.state_size = sizeof(struct dialog_layer),
	.draw = dialog_layer_draw,
	.key = dialog_layer_key,
	.keys = dialog_layer_keys,
	.done = dialog_layer_done,
};

struct menu_layer *screen_open_menu(struct screen *screen)
{
	return layers_open(&screen->layers, &menu_kind);
}

struct dialog_layer *screen_open_dialog(struct screen *screen)
{
	return layers_open(&screen->layers, &dialog_kind);
}

void screen_close(struct screen *screen, void *layer)
{
	layers_close(&screen->layers, layer);
}
