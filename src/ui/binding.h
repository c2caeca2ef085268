/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of key bindings, for the screen, the key line, the help, the section `keys` of the configuration and the
 * check of the manual. */

#pragma once

/* Where a binding works. */
enum binding_group {
	BINDING_EVERYWHERE = 0,
	BINDING_IN_TABLES,
	BINDING_IN_TREES, /* tables with rows below others */
	BINDING_IN_TEXTS,
	BINDING_IN_VIEWS, /* that list it among their keys */
	BINDING_ON_CLUSTER, /* where something acts on the cluster */
	BINDING_IN_PAST, /* where a moment of the past is shown */
	BINDING_MOVES, /* wherever rows or lines are */
};

/* X(enumerator, name in the configuration, default key, group, word of the key line or NULL, help). The key line has
 * as many as fit, in this order. A name of NULL: the key cannot be changed. */
#define BINDINGS(X) \
	X(BINDING_QUIT, "quit", "q", BINDING_EVERYWHERE, "quit", "Quits holter.") \
	X(BINDING_HELP, "help", "?", BINDING_EVERYWHERE, "help", "Opens or closes the help.") \
	X(BINDING_DETAILS, NULL, "Enter", BINDING_IN_TABLES, "details", \
	  "Shows everything about the selected row. A second click on the row does the same.") \
	X(BINDING_FIND, "find", "/", BINDING_IN_TABLES, "filter", \
	  "In a table, shows only the rows that match a regular expression, or each of several " \
	  "words; with ! in front, " \
	  "only the rows that do not match. In a text, searches for a word.") \
	X(BINDING_SEARCH_NEXT, "next-match", "n", BINDING_IN_TEXTS, "next match", \
	  "Goes to the next match of the search.") \
	X(BINDING_SEARCH_BACK, "previous-match", "N", BINDING_IN_TEXTS, NULL, \
	  "Goes to the previous match.") \
	X(BINDING_ONLY_WRONG, "only-wrong", "!", BINDING_IN_TABLES, "only wrong", \
	  "Shows only what is wrong or unknown, and how many rows are hidden.") \
	X(BINDING_SORT, "sort", "s", BINDING_IN_TABLES, "sort", \
	  "Sorts by the next column; after the last column, restores the order of the source. A " \
	  "click on the title of a column sorts by this column, a second click reverses the " \
	  "order.") \
	X(BINDING_REVERSE, "reverse", "S", BINDING_IN_TABLES, NULL, "Reverses the order.") \
	X(BINDING_PALETTE, "palette", ":", BINDING_EVERYWHERE, "command", \
	  "Asks for a command, a view, or the name of a node, resource or server, and completes " \
	  "it.") \
	X(BINDING_MENU, "menu", "a", BINDING_ON_CLUSTER, "actions", \
	  "Shows the commands for the selected row, or for the marked rows.") \
	X(BINDING_NEXT_STEP, "next-step", "x", BINDING_ON_CLUSTER, "next step", \
	  "Does the next step of the selected problem: shows the output of a command that only " \
	  "looks, on the right node, or the effects of one that changes something.") \
	X(BINDING_UNDO, "undo", "u", BINDING_ON_CLUSTER, "undo", \
	  "Shows the effects of undoing the last action, and undoes it if you confirm.") \
	X(BINDING_WHAT_IF, "what-if", "w", BINDING_ON_CLUSTER, "what if", \
	  "Shows what happens if the selected node is lost, or if the selected resource fails.") \
	X(BINDING_BY_NODE, "by-node", "b", BINDING_IN_VIEWS, "by node", \
	  "Shows resources by node, or HAProxy by proxy. A second press goes back.") \
	X(BINDING_FOLD, "fold", "-", BINDING_IN_TREES, "fold", \
	  "Hides the rows below the selected one. Similar problems become one line.") \
	X(BINDING_UNFOLD, "unfold", "+", BINDING_IN_TREES, NULL, "Shows the hidden rows again.") \
	X(BINDING_MARK, "mark", "Space", BINDING_IN_TABLES, "mark", \
	  "Marks the selected row or removes its mark, and goes to the next row.") \
	X(BINDING_FOLLOW, "follow", "F", BINDING_IN_TABLES, "follow", \
	  "Keeps the first row selected until you select another row. The first row is often the " \
	  "newest.") \
	X(BINDING_PAUSE, "pause", "z", BINDING_EVERYWHERE, "pause", \
	  "Freezes the screen, or continues. holter also reads the sources while the screen is " \
	  "frozen.") \
	X(BINDING_REFRESH, "refresh", "r", BINDING_EVERYWHERE, "read now", \
	  "Reads every source now.") \
	X(BINDING_LOGS, "logs", "L", BINDING_EVERYWHERE, "logs", \
	  "Shows what all nodes have logged around the time of the selected failure.") \
	X(BINDING_COPY, "copy", "y", BINDING_EVERYWHERE, "copy", \
	  "Copies the next command for the selected row to the clipboard of your terminal.") \
	X(BINDING_COPY_FINDING, "copy-finding", "Y", BINDING_EVERYWHERE, NULL, \
	  "Copies everything about the problem: the sentence, the evidence, the next command and " \
	  "the effects.") \
	X(BINDING_ACKNOWLEDGE, "acknowledge", "A", BINDING_IN_VIEWS, "acknowledge", \
	  "Acknowledges the selected problem: asks for how long, and why.") \
	X(BINDING_MOUSE, "mouse", "m", BINDING_EVERYWHERE, NULL, \
	  "Switches the mouse between holter and the terminal. The terminal selects text with " \
	  "the mouse.") \
	X(BINDING_CHANGE_BEFORE, "change-before", "<", BINDING_IN_PAST, "earlier", \
	  "Goes to the last change before this moment.") \
	X(BINDING_CHANGE_AFTER, "change-after", ">", BINDING_IN_PAST, "later", \
	  "Goes to the next change.") \
	X(BINDING_RED_BEFORE, "red-before", "{", BINDING_IN_PAST, "previous critical", \
	  "Goes to the last moment before this one at which something became critical.") \
	X(BINDING_RED_AFTER, "red-after", "}", BINDING_IN_PAST, "following", \
	  "Goes to the next moment at which something becomes critical.") \
	X(BINDING_MINUTE_BACK, "minute-back", ",", BINDING_IN_PAST, "minute back", \
	  "Goes back one minute.") \
	X(BINDING_MINUTE_ON, "minute-on", ".", BINDING_IN_PAST, "minute on", \
	  "Goes forward one minute.") \
	X(BINDING_TIME, "time", "@", BINDING_IN_PAST, "time", \
	  "Asks for a time in the past: 03:12, 2026-12-20 03:12, or 10min for ten minutes back.") \
	X(BINDING_THEME, "theme", "t", BINDING_EVERYWHERE, "theme", "Changes to the next theme.") \
	X(BINDING_REPAINT, NULL, "Ctrl-L", BINDING_EVERYWHERE, NULL, "Redraws the screen.") \
	X(BINDING_NEXT_VIEW, NULL, "Tab", BINDING_EVERYWHERE, "next view", \
	  "Shows the next view; a digit shows the view with that number.") \
	X(BINDING_PREVIOUS_VIEW, NULL, "Shift-Tab", BINDING_EVERYWHERE, NULL, \
	  "Shows the previous view.") \
	X(BINDING_BACK, "back", "[", BINDING_EVERYWHERE, "back", \
	  "Goes back to the previous page and its selected row.") \
	X(BINDING_FORWARD, "forward", "]", BINDING_EVERYWHERE, NULL, "Goes forward again.") \
	X(BINDING_PEEL, NULL, "Esc", BINDING_EVERYWHERE, "back", \
	  "Closes one thing, in this order: the text that you type, a box, a filter, the marks, " \
	  "the opened page, the past.") \
	X(BINDING_DOWN, "down", "j", BINDING_MOVES, NULL, \
	  "Selects the next row, or scrolls a text. The arrows, PgUp, PgDn, Home, End, a click " \
	  "and the wheel also move the selection.") \
	X(BINDING_UP, "up", "k", BINDING_MOVES, NULL, "Selects the previous row.") \
	X(BINDING_FIRST, "first", "g", BINDING_MOVES, NULL, "Selects the first row.") \
	X(BINDING_LAST, "last", "G", BINDING_MOVES, NULL, "Selects the last row.") \
	X(BINDING_LEFT, "left", "h", BINDING_MOVES, NULL, \
	  "Shows the view to the left. The left arrow does the same.") \
	X(BINDING_RIGHT, "right", "l", BINDING_MOVES, NULL, \
	  "Shows the view to the right. The right arrow does the same.")

#define X(id, ...) id,
enum binding { BINDING_NONE = 0, BINDINGS(X) BINDING_COUNT };
#undef X
