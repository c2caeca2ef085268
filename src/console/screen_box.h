/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Menus and dialogs over the views, for whoever acts on the cluster:
 *
 *	struct menu_layer *layer = screen_open_menu(screen);
 *	layer->menu.title = "ctl2";
 *	layer->menu.entries = entries; (they live until `closed`)
 *	layer->menu.count = count;
 *	layer->chosen = chosen; (may open a dialog; the menu is gone by then)
 *	layer->closed = closed; (frees `user`)
 *	layer->user = user;
 *
 *	struct dialog_layer *layer = screen_open_dialog(screen);
 *	layer->dialog.title = "Standby ctl2";
 *	layer->dialog.write = write; (called for each frame, so that a preview that comes later is just drawn)
 *	dialog_add_button(&layer->dialog, "Cancel", false); (the first button has the focus)
 *	dialog_add_button(&layer->dialog, "Standby", true); (true: not before the word below is typed)
 *	dialog_add_word(&layer->dialog, "Type the name of the node:", "ctl2");
 *	layer->pressed = pressed; (the dialog stays until screen_close(): buttons, title and text may change)
 *	layer->closed = closed; (Esc, screen_close() or the end of the screen: after it the layer is no more)
 *
 * Nothing here waits: an answer that comes from elsewhere changes what `write` writes and asks for a frame. */

#pragma once

#include "ui/dialog.h"
#include "ui/menu.h"

struct screen;
struct world;

struct menu_layer {
	struct menu menu;
	/* Called with the index of an entry, when the menu is no longer shown. */
	void (*chosen)(void *user, struct screen *screen, const struct world *world, size_t entry);
	/* Called once when it has gone, after `chosen` or without. May be NULL. */
	void (*closed)(void *user);
	void *user;
};

struct dialog_layer {
	struct dialog dialog; /* `dialog.user` is what `write` gets */
	/* Called with the index of a button. The dialog stays. */
	void (*pressed)(void *user, struct screen *screen, const struct world *world,
			size_t button);
	/* Called for the next-step key, which then closes the dialog and takes effect. NULL: the key is not the dialog's. */
	void (*next_step)(void *user);
	/* Called once when it goes. May be NULL. */
	void (*closed)(void *user);
	void *user;
};

struct menu_layer *screen_open_menu(struct screen *screen);
struct dialog_layer *screen_open_dialog(struct screen *screen);

/* Takes a menu or dialog away; nothing where it is gone already. */
void screen_close(struct screen *screen, void *layer);
