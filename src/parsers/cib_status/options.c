/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the cluster options that affect states. */

#include "parsers/cib_status/steps.h"

#include "base/attr.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/sets.h"

/* Reads an option by its present name, if this Pacemaker knows that, or else by its earlier name. An invalid value counts as not set. */
static bool options_is_on(const struct st_cluster *cluster, const char *name, bool usually)
{
	const struct pairs *all = &cluster->options.all;
	const char *earlier = cib_option_earlier(name);
	bool is_known = earlier == NULL || cib_options_are_renamed(cluster->features);
	const char *text = is_known ? list_get(all, name) : NULL;
	int8_t value = value_tri(text == NULL && earlier != NULL ? list_get(all, earlier) : text);
	return value == TRI_UNKNOWN ? usually : value == TRI_TRUE;
}

/* The policy "suicide" applies only in a partition that has quorum, or had it before. */
static void options_read_quorum_policy(struct st_cluster *cluster)
{
	static const char *const words[] = {
		[QUORUM_STOP] = "stop",       [QUORUM_FREEZE] = "freeze",
		[QUORUM_IGNORE] = "ignore",   [QUORUM_DEMOTE] = "demote",
		[QUORUM_SUICIDE] = "suicide",
	};
	/* Pacemaker 2.1.9 reads this word, too, and 3.0 writes it. */
	static const char new_word[] = "fence";
	struct st_options *options = &cluster->options;
	const char *value = list_get(&options->all, "no-quorum-policy");
	if (value_same(value, new_word) && cluster->features >= CIB_FEATURES(3, 19, 6))
		value = words[QUORUM_SUICIDE];
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (value_same(value, words[i]))
			options->quorum_policy = (enum quorum_policy)i;
	}
	bool may_panic = value_int(element_get(cluster->document->cib, SW_NO_QUORUM_PANIC), 0) != 0;
	if (options->quorum_policy == QUORUM_SUICIDE &&
	    (!options->fencing || (!may_panic && !options->has_quorum)))
		options->quorum_policy = QUORUM_STOP;
	bool is_new = cluster->features >= CIB_FEATURES(3, 20, 0);
	options->quorum_word = is_new && options->quorum_policy == QUORUM_SUICIDE
				       ? new_word
				       : words[options->quorum_policy];
}

static void options_read_health(struct st_options *options)
{
	struct st_health *health = &options->health;
	const char *strategy = list_get(&options->all, "node-health-strategy");
	const char *red = list_get(&options->all, "node-health-red");
	health->is_used = true;
	if (value_same(strategy, "migrate-on-red")) {
		health->red = -PCMK_INFINITY;
	} else if (value_same(strategy, "only-green")) {
		health->red = -PCMK_INFINITY;
		health->yellow = -PCMK_INFINITY;
	} else if (value_same(strategy, "progressive") || value_same(strategy, "custom")) {
		const struct st_health none = { 0 };
		health->red = red == NULL ? -PCMK_INFINITY : sets_score(&none, red);
		health->yellow = sets_score(&none, list_get(&options->all, "node-health-yellow"));
		health->green = sets_score(&none, list_get(&options->all, "node-health-green"));
	} else {
		health->is_used = false;
	}
}

void options_read(struct st_cluster *cluster)
{
	struct st_options *options = &cluster->options;
	const struct element *configuration = cluster->document->configuration;
	struct st_question question = { 0 };
	sets_read(cluster, element_child(configuration, SW_CRM_CONFIG), SW_CLUSTER_PROPERTY_SET,
		  &question, SETS_FIRST_WINS, &options->all);
	cluster->is_doubtful |= question.is_doubtful;

	options->has_quorum = value_true(element_get(cluster->document->cib, SW_HAVE_QUORUM));
	options->has_fence_device = value_true(list_get(&options->all, "have-watchdog"));
	options->fencing = options_is_on(cluster, "fencing-enabled", true);
	options->startup_fencing =
		options->fencing && options_is_on(cluster, "startup-fencing", true);
	options->symmetric = options_is_on(cluster, "symmetric-cluster", true);
	options->maintenance = options_is_on(cluster, "maintenance-mode", false);
	options->stop_all = options_is_on(cluster, "stop-all-resources", false);
	options->stop_orphans = options_is_on(cluster, "stop-removed-resources", true);
	options->shutdown_lock = options_is_on(cluster, "shutdown-lock", false);
	options->lock_limit_s = value_ms(list_get(&options->all, "shutdown-lock-limit"), 0) / 1000;
	options->pending_timeout_s =
		value_ms(list_get(&options->all, "node-pending-timeout"), 0) / 1000;
	options_read_quorum_policy(cluster);
	options_read_health(options);
}

const char *options_health(const struct st_cluster *cluster, const struct st_node *node)
{
	const struct st_health *health = &cluster->options.health;
	const char *worst = "green";
	for (size_t i = 0; health->is_used && i < node->attributes.count; i++) {
		const struct pair *pair = &node->attributes.items[i];
		if (pair->value == NULL || !text_has_prefix(pair->name, "#health"))
			continue;
		int32_t score = sets_score(health, pair->value);
		if (value_same(pair->value, "red"))
			return "red";
		if (value_same(pair->value, "yellow")) {
			worst = "yellow";
			continue;
		}
		if (score <= health->red)
			return "red";
		if (score <= health->yellow && health->yellow != health->green)
			worst = "yellow";
	}
	return worst;
}
