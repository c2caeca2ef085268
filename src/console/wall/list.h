/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All pages of the wall, in the order of their turns: X(symbol of the descriptor). */

#define WALL_PAGES(X) \
	X(clusters_page) \
	X(front_page) \
	X(grid_page) \
	X(services_page) \
	X(events_page)

#define X(symbol) extern const struct wall_page symbol;
WALL_PAGES(X)
#undef X
