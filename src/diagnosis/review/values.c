/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Invalid values of cluster options and meta attributes. Sources: lib/common/options.c of Pacemaker 3.0, and Pacemaker Explained on the
 * options of resources, groups and clones. */

#include <string.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/text.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"

/* The values that are allowed: one of these, or one of several words with "|" between them. */
static const char truth[] = "true or false";
static const char number[] = "a number";
static const char duration[] = "a duration";

struct known_value {
	const char *name;
	const char *must_be;
};

static const struct known_value options[] = {
	{ "no-quorum-policy", "stop|freeze|ignore|demote|suicide|fence" },
	{ "fencing-action", "reboot|off|poweroff" },
	{ "placement-strategy", "default|utilization|minimal|balanced" },
	{ "node-health-strategy", "none|migrate-on-red|only-green|progressive|custom" },
	{ "symmetric-cluster", truth },
	{ "maintenance-mode", truth },
	{ "start-failure-is-fatal", truth },
	{ "enable-startup-probes", truth },
	{ "shutdown-lock", truth },
	{ "fencing-enabled", truth },
	{ "concurrent-fencing", truth },
	{ "startup-fencing", truth },
	{ "stop-all-resources", truth },
	{ "enable-acl", truth },
	{ "fencing-timeout", duration },
	{ "priority-fencing-delay", duration },
	{ "cluster-recheck-interval", duration },
};

static const struct known_value metas[] = {
	{ "target-role", "started|stopped|promoted|unpromoted|master|slave" },
	{ "multiple-active", "block|stop_only|stop_start|stop_unexpected" },
	{ "requires", "nothing|quorum|fencing|unfencing" },
	{ "migration-threshold", number },
	{ "resource-stickiness", number },
	{ "priority", number },
	{ "clone-max", number },
	{ "clone-node-max", number },
	{ "promoted-max", number },
	{ "master-max", number },
	{ "failure-timeout", duration },
	{ "is-managed", truth },
	{ "maintenance", truth },
	{ "notify", truth },
	{ "interleave", truth },
	{ "ordered", truth },
	{ "globally-unique", truth },
	{ "promotable", truth },
	{ "allow-migrate", truth },
};

/* Pacemaker ignores the case of a value. */
static bool values_is_valid(struct review *review, const struct known_value *known,
			    const char *value)
{
	int64_t any;
	if (known->must_be == truth)
		return value_tri(value) != TRI_UNKNOWN;
	if (known->must_be == number)
		return pcmk_infinity(value) != 0 || num_i64(value, INT32_MIN, INT32_MAX, &any);
	if (known->must_be == duration)
		return value_ms(value, -1) >= 0;
	return text_is_choice(known->must_be, value_fold(value, review->arena));
}

/* The truth value that was misspelt, as in "ture", or NULL. */
static const char *values_correct(const struct known_value *known, const char *value)
{
	static const char *const words[] = { "true", "false", NULL };
	return known->must_be == truth ? review_nearest_name(value, words) : NULL;
}

/* "cib: no-quorum-policy=halt; it must be stop, freeze or ignore" */
static const char *values_evidence(struct review *review, const struct known_value *known,
				   const char *value)
{
	const char *choices = known->must_be;
	const char *words = "";
	for (size_t len; *choices != '\0'; choices += len + (choices[len] != '\0')) {
		len = strcspn(choices, "|");
		words = review_text(review, "%s%s%.*s", words,
				    *words == '\0'         ? ""
				    : choices[len] == '\0' ? " or "
							   : ", ",
				    (int)len, choices);
	}
	return review_text(review, "cib: %s=%s; expected %s", known->name, value, words);
}

/* Checks the values that a resource, a template or the resource defaults set themselves. */
static void values_check_metas(struct review *review, const char *id, const struct cib_pairs *pairs)
{
	for (size_t i = 0; i < ARRAY_SIZE(metas); i++) {
		const struct cib_pair *pair = cib_pair_find(pairs, metas[i].name);
		if (pair == NULL || pair->from != NULL || pair->masked ||
		    values_is_valid(review, &metas[i], pair->value))
			continue;
		const char *meant = strcmp(pair->name, "migration-threshold") == 0
					    ? "3"
					    : values_correct(&metas[i], pair->value);
		struct finding *finding = review_add(review, id, "\"%s\" is not a valid %s for %s",
						     pair->value, pair->name, id);
		finding->evidence = values_evidence(review, &metas[i], pair->value);
		finding->command = mend_meta(review, id, pair->name, meant);
	}
}

void check_value_invalid(struct review *review)
{
	for (size_t i = 0; i < ARRAY_SIZE(options); i++) {
		const char *value = cib_option_value(review->cib, options[i].name);
		if (value == NULL || values_is_valid(review, &options[i], value))
			continue;
		const char *name = cib_option_name(review->cluster, options[i].name);
		struct finding *finding =
			review_add(review, name, "\"%s\" is not a valid value for %s", value, name);
		finding->evidence = values_evidence(review, &options[i], value);
		finding->command = mend_option(review, name, values_correct(&options[i], value));
	}
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		values_check_metas(review, r->id, &r->meta);
	}
	values_check_metas(review, MEND_DEFAULTS, &review->cib->resource_defaults);
}
