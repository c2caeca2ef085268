/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Mistakes in corosync.conf with which corosync still starts: settings that it ignores, and a missing quorum provider. */

#include <string.h>

#include "base/same.h"
#include "diagnosis/review/corosync_keys.h"
#include "diagnosis/review/list.h"

void corosync_check_provider(struct review *review)
{
	const char *provider = corosync_conf_get(review->conf, "quorum.provider");
	/* With corosync 1, Pacemaker is a service that counts the votes itself. */
	if (same_text(provider, "corosync_votequorum") || review->conf->is_running ||
	    corosync_has_prefix(review->conf, "service."))
		return;
	struct finding *finding =
		review_add(review, "quorum.provider", "corosync has no quorum provider");
	finding->evidence =
		provider == NULL
			? "corosync.conf: no provider is set in a quorum section; "
			  "ignore this for an excerpt"
			: review_text(review, "corosync.conf: there is no provider %s", provider);
	finding->remedy =
		"set provider: corosync_votequorum in the quorum section of corosync.conf on "
		"all nodes, then restart the cluster";
}

static void corosync_add_misplaced(struct review *review, const char *name, const char *key)
{
	struct finding *finding =
		review_add(review, name, "corosync ignores %s, which is outside its section", name);
	finding->evidence = review_text(review, "corosync.conf: the setting is %s", key);
	finding->remedy = review_text(review, "move it into the section %.*s on all nodes",
				      (int)(strrchr(key, '.') - key), key);
}

void corosync_check_misspelt(struct review *review)
{
	struct map reported = { 0 };
	for (size_t i = 0; i < review->conf->count; i++) {
		const char *name = corosync_key_name(review, review->conf->settings[i].name);
		if (corosync_find_key(name) != NULL || !map_add(&reported, name, i))
			continue;
		const char *key = review->conf->is_running ? NULL : corosync_find_misplaced(name);
		if (key != NULL) {
			corosync_add_misplaced(review, name, key);
			continue;
		}
		const char *meant = corosync_find_nearest(name);
		if (meant == NULL)
			continue;
		struct finding *finding =
			review_add(review, name, "unknown corosync setting %s", name);
		finding->evidence =
			review_text(review, "corosync.conf: the closest match is %s", meant);
		finding->remedy = review_text(review, "rename it to %s on all nodes", meant);
	}
	map_done(&reported);
}
