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

/* X(enumerator, name in the configuration, default key, group, word of the key line or NULL, words of the help's grid or
 * NULL, help). The key line has as many as fit, in this order. A name of NULL: the key cannot be changed. */
#define BINDINGS(X) \
	X(BINDING_QUIT, "quit", "q", BINDING_EVERYWHERE, "quit", "quit", "Quits holter.") \
	X(BINDING_HELP, "help", "?", BINDING_EVERYWHERE, "help", "close help", \
	  "Opens or closes the help.") \
	X(BINDING_DETAILS, NULL, "Enter", BINDING_IN_TABLES, "details", "show details", \
	  "Shows the details of the selected row. Clicking the row again does the same.") \
	X(BINDING_FIND, "find", "/", BINDING_IN_TABLES, "filter", "filter, search", \
	  "In a table, shows only the rows that match a regular expression or all of several " \
	  "words; a leading ! inverts the match. On a text page, searches for a word.") \
	X(BINDING_SEARCH_NEXT, "next-match", "n", BINDING_IN_TEXTS, "next match", "next match", \
	  "Goes to the next search match.") \
	X(BINDING_SEARCH_BACK, "previous-match", "N", BINDING_IN_TEXTS, NULL, "prev match", \
	  "Goes to the previous search match.") \
	X(BINDING_ONLY_WRONG, "only-wrong", "!", BINDING_IN_TABLES, "problems", "problems only", \
	  "Shows only the rows with a problem or an unknown state, and how many rows are hidden.") \
	X(BINDING_SORT, "sort", "s", BINDING_IN_TABLES, "sort", "sort by column", \
	  "Sorts by the next column; after the last one, restores the original order. Click a " \
	  "column heading to sort by it, and click again to reverse the order.") \
	X(BINDING_REVERSE, "reverse", "S", BINDING_IN_TABLES, NULL, "reverse sort", \
	  "Reverses the sort order.") \
	X(BINDING_PALETTE, "palette", ":", BINDING_EVERYWHERE, "command", "command prompt", \
	  "Prompts for a command, a view, or a node, resource or server name, with completion.") \
	X(BINDING_MENU, "menu", "a", BINDING_ON_CLUSTER, "actions", "action menu", \
	  "Opens the action menu for the selected row or the marked rows.") \
	X(BINDING_NEXT_STEP, "next-step", "x", BINDING_ON_CLUSTER, "next step", "run next step", \
	  "Runs the next step for the selected problem. A read-only command runs on the right " \
	  "node and shows its output; a command that changes something shows a preview first. " \
	  "Press it again for the step after that.") \
	X(BINDING_UNDO, "undo", "u", BINDING_ON_CLUSTER, "undo", "undo action", \
	  "Previews undoing the last action, and undoes it if you confirm.") \
	X(BINDING_WHAT_IF, "what-if", "w", BINDING_ON_CLUSTER, "what if", "what if", \
	  "Simulates the loss of the selected node or the failure of the selected resource.") \
	X(BINDING_BY_NODE, "by-node", "b", BINDING_IN_VIEWS, "by node", "by node, proxy", \
	  "Shows resources by node, or HAProxy by instance and proxy. Press it again to switch " \
	  "back.") \
	X(BINDING_FOLD, "fold", "-", BINDING_IN_TREES, "fold", "collapse", \
	  "Collapses the selected row. Similar problems are merged into one line.") \
	X(BINDING_UNFOLD, "unfold", "+", BINDING_IN_TREES, NULL, "expand", \
	  "Expands the selected row.") \
	X(BINDING_MARK, "mark", "Space", BINDING_IN_TABLES, "mark", "mark row", \
	  "Marks or unmarks the selected row and moves to the next one.") \
	X(BINDING_FOLLOW, "follow", "F", BINDING_IN_TABLES, "follow", "follow newest", \
	  "Keeps the first row, often the newest, selected until you select another one.") \
	X(BINDING_PAUSE, "pause", "z", BINDING_EVERYWHERE, "pause", "pause screen", \
	  "Freezes or unfreezes the screen. Polling continues while it is frozen.") \
	X(BINDING_REFRESH, "refresh", "r", BINDING_EVERYWHERE, "refresh", "refresh now", \
	  "Polls all sources now.") \
	X(BINDING_LOGS, "logs", "L", BINDING_EVERYWHERE, "logs", "show logs", \
	  "Shows the logs of all nodes around the time of the selected failure.") \
	X(BINDING_COPY, "copy", "y", BINDING_EVERYWHERE, "copy", "copy command", \
	  "Copies the next command for the selected row to your terminal's clipboard.") \
	X(BINDING_COPY_FINDING, "copy-finding", "Y", BINDING_EVERYWHERE, NULL, "copy problem", \
	  "Copies the whole problem: summary, evidence, next command and effects.") \
	X(BINDING_ACKNOWLEDGE, "acknowledge", "A", BINDING_IN_VIEWS, "acknowledge", "acknowledge", \
	  "Acknowledges the selected problem, prompting for a duration and a reason.") \
	X(BINDING_EXPORT, "export", "e", BINDING_EVERYWHERE, NULL, "save to file", \
	  "Saves the status to a file, or the incident that is open or selected in Events. " \
	  "Prompts for a name; Enter alone writes Markdown to the current directory.") \
	X(BINDING_MOUSE, "mouse", "m", BINDING_EVERYWHERE, NULL, "toggle mouse", \
	  "Toggles mouse capture. Disable it to select text in the terminal.") \
	X(BINDING_CHANGE_BEFORE, "change-before", "<", BINDING_IN_PAST, "earlier", "prev change", \
	  "Goes to the previous change.") \
	X(BINDING_CHANGE_AFTER, "change-after", ">", BINDING_IN_PAST, "later", "next change", \
	  "Goes to the next change.") \
	X(BINDING_RED_BEFORE, "red-before", "{", BINDING_IN_PAST, "prev critical", \
	  "prev critical", "Goes to the previous time something became critical.") \
	X(BINDING_RED_AFTER, "red-after", "}", BINDING_IN_PAST, "next critical", "next critical", \
	  "Goes to the next time something became critical.") \
	X(BINDING_MINUTE_BACK, "minute-back", ",", BINDING_IN_PAST, "minute back", "minute back", \
	  "Goes back one minute.") \
	X(BINDING_MINUTE_ON, "minute-on", ".", BINDING_IN_PAST, "minute forward", \
	  "minute forward", "Goes forward one minute.") \
	X(BINDING_TIME, "time", "@", BINDING_IN_PAST, "time", "go to time", \
	  "Prompts for a time to go to: 03:12, 2026-12-20 03:12, or 10min for ten minutes back.") \
	X(BINDING_THEME, "theme", "t", BINDING_EVERYWHERE, "theme", "next theme", \
	  "Switches to the next theme.") \
	X(BINDING_REPAINT, NULL, "Ctrl-L", BINDING_EVERYWHERE, NULL, NULL, "Redraws the screen.") \
	X(BINDING_NEXT_VIEW, NULL, "Tab", BINDING_EVERYWHERE, "next view", "next view", \
	  "Shows the next view. A digit shows the view with that number.") \
	X(BINDING_PREVIOUS_VIEW, NULL, "Shift-Tab", BINDING_EVERYWHERE, NULL, NULL, \
	  "Shows the previous view.") \
	X(BINDING_BACK, "back", "[", BINDING_EVERYWHERE, "back", "go back", \
	  "Returns to the previous page and its selected row.") \
	X(BINDING_FORWARD, "forward", "]", BINDING_EVERYWHERE, NULL, "go forward", \
	  "Goes forward again.") \
	X(BINDING_PEEL, NULL, "Esc", BINDING_EVERYWHERE, "back", "close, clear", \
	  "Closes or clears one thing, in this order: the prompt, a dialog, the filter, the " \
	  "marks, the open page, history mode.") \
	X(BINDING_DOWN, "down", "j", BINDING_MOVES, NULL, "down", \
	  "Selects the next row, or scrolls a text page. The arrow keys, PgUp, PgDn, Home, End " \
	  "and the mouse also move the selection.") \
	X(BINDING_UP, "up", "k", BINDING_MOVES, NULL, "up", "Selects the previous row.") \
	X(BINDING_FIRST, "first", "g", BINDING_MOVES, NULL, "first row", "Selects the first row.") \
	X(BINDING_LAST, "last", "G", BINDING_MOVES, NULL, "last row", "Selects the last row.") \
	X(BINDING_LEFT, "left", "h", BINDING_MOVES, NULL, "view left", \
	  "Shows the view to the left, as does the left arrow key outside the grid.") \
	X(BINDING_RIGHT, "right", "l", BINDING_MOVES, NULL, "view right", \
	  "Shows the view to the right, as does the right arrow key outside the grid.")

#define X(id, ...) id,
enum binding { BINDING_NONE = 0, BINDINGS(X) BINDING_COUNT };
#undef X
