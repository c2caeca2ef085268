/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/display/theme_choice.h"

#include "config/theme_file.h"

/* Takes the theme for a cluster. */
static void choose(struct theme_choice *choice, const struct cluster_settings *cluster,
		   struct error *err)
{
	const char *own = choice->mono || cluster == NULL ? NULL : cluster->theme;
	choice->cluster = cluster;
	choice->has_own = own != NULL;
	if (own != NULL)
		theme_load_or_default(own, &choice->theme, err);
	else
		choice->theme = choice->general;
}

bool theme_choice_begin(struct theme_choice *choice, const struct settings *settings,
			bool simulation, struct error *err)
{
	struct error why = { "" };
	const char *name = settings_text(settings, OPT_THEME);
	*choice = (struct theme_choice){ .mono = false };
	if (theme_load(name, &choice->general, &why) == THEME_NONE) {
		*err = why;
		return false;
	}
	why.text[0] = '\0';
	theme_load_or_default(name, &choice->general, &why);
	choose(choice, simulation ? NULL : &settings->clusters[0], &why);
	*err = why;
	return true;
}

void theme_choice_mono(struct theme_choice *choice)
{
	choice->mono = true;
	choice->general = theme_mono;
	choose(choice, choice->cluster, NULL);
}

bool theme_choice_cluster(struct theme_choice *choice, const struct cluster_settings *cluster,
			  struct error *err)
{
	err->text[0] = '\0';
	if (cluster == choice->cluster)
		return false;
	bool had_own = choice->has_own;
	choose(choice, cluster, err);
	return had_own || choice->has_own;
}

bool theme_choice_set(struct theme_choice *choice, const char *name, struct error *err)
{
	if (choice->mono)
		return error_set(err, "color is unavailable; keeping the mono theme");
	if (theme_load(name, &choice->theme, err) != THEME_LOADED)
		return false;
	if (!choice->has_own)
		choice->general = choice->theme;
	return true;
}

bool theme_choice_next(struct theme_choice *choice, struct error *err)
{
	if (choice->mono)
		return error_set(err, "color is unavailable; keeping the mono theme");
	bool good = theme_next(choice->theme.name, &choice->theme, err);
	if (!choice->has_own)
		choice->general = choice->theme;
	return good;
}
