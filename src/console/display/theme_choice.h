/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which theme is shown: that of the cluster on the screen, so that production looks different, else the
 * general one; where there are no colours mono. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "config/settings.h"
#include "ui/theme.h"

struct theme_choice {
	bool mono; /* no colour, by choice or by the terminal */
	bool has_own; /* the cluster that is shown has a theme of its own */
	const struct cluster_settings
		*cluster; /* for which `theme` was chosen; NULL: for any without its own */
	struct theme general;
	struct theme theme; /* to be shown */
};

/* Begins with the first cluster. False with `err` where there is no theme of the general name. Where a file is broken it is true, the default
 * is taken, and `err` says which line; otherwise `err` is "". `simulation`: the settings' clusters are not those that
 * are shown. */
bool theme_choice_begin(struct theme_choice *choice, const struct settings *settings,
			bool simulation, struct error *err);

/* From now on without colours. */
void theme_choice_mono(struct theme_choice *choice);

/* This cluster is shown now; NULL: one without a theme of its own. True where the theme is another one; `err` as above. */
bool theme_choice_cluster(struct theme_choice *choice, const struct cluster_settings *cluster,
			  struct error *err);

/* The theme of this name, for this cluster where it has its own, else for all. False with `err` as below. */
bool theme_choice_set(struct theme_choice *choice, const char *name, struct error *err);

/* The next theme, for this cluster where it has its own, else for all. False with `err` where it is not what it is called, or where
 * there are no colours. */
bool theme_choice_next(struct theme_choice *choice, struct error *err);
