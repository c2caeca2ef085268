/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Invalid values of cluster options and meta attributes. */

#include <string.h>

#include "base/text.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"

/* Returns the evidence that Pacemaker cannot read a value, or NULL. It reads more than holter would
 * set: "60 s" as a duration, a count as a score, and a score by its color. */
static const char *values_find_flaw(struct review *review, const struct cib_option *option,
				    const char *value)
{
	struct cib_option read = *option;
	if (read.type == CIB_OPTION_COUNT || read.type == CIB_OPTION_INTEGER)
		read.type = CIB_OPTION_SCORE;
	const bool is_duration =
		read.type == CIB_OPTION_DURATION || read.type == CIB_OPTION_SIGNED_DURATION;
	if (value == NULL || (is_duration && value_ms(value, -1) >= 0) ||
	    (read.type == CIB_OPTION_SCORE && text_is_choice("red|yellow|green", value)))
		return NULL;
	const char *expected = cib_option_expected(&read, value, review->arena);
	if (expected == NULL)
		return NULL;
	return review_text(review, "cib: %s=%s; expected %s", option->name, value, expected);
}

/* The value to set in place of an invalid one, such as "ture"; NULL: none. */
static const char *values_correct(const struct cib_option *option, const char *value)
{
	static const char *const words[] = { "true", "false", NULL };
	if (strcmp(option->name, "migration-threshold") == 0)
		return "3";
	return option->type == CIB_OPTION_BOOLEAN ? review_nearest_name(value, words) : NULL;
}

/* Checks the values that a resource, a template or the resource defaults set themselves. */
static void values_check_metas(struct review *review, const char *id, const struct cib_pairs *pairs)
{
	for (const struct cib_option *o = NULL;
	     (o = cib_option_next(CIB_OPTION_META, 0, o)) != NULL;) {
		const struct cib_pair *pair = cib_pair_find(pairs, o->name);
		if (pair == NULL || pair->from != NULL || pair->masked)
			continue;
		const char *flaw = values_find_flaw(review, o, pair->value);
		if (flaw == NULL)
			continue;
		struct finding *finding = review_add(review, id, "\"%s\" is not a valid %s for %s",
						     pair->value, pair->name, id);
		finding->evidence = flaw;
		finding->command =
			fix_command_meta(review, id, pair->name, values_correct(o, pair->value));
	}
}

void check_value_invalid(struct review *review)
{
	const int32_t features = cib_features(review->cib->feature_set);
	for (const struct cib_option *o = NULL;
	     (o = cib_option_next(CIB_OPTION_PROPERTY, features, o)) != NULL;) {
		const char *value = cib_option_value(review->cib, o->name);
		const char *flaw = values_find_flaw(review, o, value);
		if (flaw == NULL)
			continue;
		const char *name = cib_option_name(review->cluster, o->name);
		struct finding *finding =
			review_add(review, name, "\"%s\" is not a valid value for %s", value, name);
		finding->evidence = flaw;
		finding->command = fix_command_option(review, name, values_correct(o, value));
	}
	REVIEW_FOREACH_RESOURCE (r, review)
		values_check_metas(review, r->id, &r->meta);
	values_check_metas(review, FIX_COMMAND_DEFAULTS, &review->cib->resource_defaults);
}
