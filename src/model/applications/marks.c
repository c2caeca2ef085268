/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes an application by the node attributes that its agent writes. Unless it has
 * --show-detail, crm_mon lists a healthy clone without its agent. */

#include "model/applications/marks.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "model/applications/list.h"

#define HANA_MARK "hana_*_roles=*"

/* Follows the value of an attribute that crm_mon knows to be ping's. */
#define EXPECTED " expected"

/* An ID in which a word begins with one of these: "db2_shop", but not "HDB20". */
#define WORD(words) "?(*[!a-z])@(" words ")*"

/* What shows that an attribute belongs to a resource. */
enum marks_match {
	MATCH_ID, /* the attribute has the resource's ID */
	MATCH_NAME, /* the ID has one of the words, since several agents write such an attribute */
	MATCH_PROMOTABLE, /* the resource is promotable, and has one of the words or is the only one */
};

/* The first match counts. Source: the agents, as named in the file of each kind. */
static const struct marks_row {
	const struct application_kind *kind;
	/* A pattern for NAME=VALUE. If it has two parts, the ID goes between them. */
	const char *before;
	const char *after;
	enum marks_match match;
	const char *words; /* a pattern for the ID, in any case */
} marks[] = {
	{ &pgsql_application, "", "-@(data-status|master-baseline|xlog-loc)=*", MATCH_ID, "*" },
	{ &galera_application, "", "-@(last-committed|?(safe-to-)bootstrap|no-grastate)=*",
	  MATCH_ID, "*" },
	{ &rabbitmq_application, "rmq-node-attr-?(last-known-)", "=*", MATCH_ID, "*" },
	/* A volume is often named after its user, as in "drbd_mysql". */
	{ &drbd_application, "master-", "=*", MATCH_NAME, "*drbd*" },
	{ &hana_application, HANA_MARK, NULL, MATCH_PROMOTABLE, WORD("*hana|hdb") },
	{ &db2_application, "db2hadr[-_]*", NULL, MATCH_PROMOTABLE, WORD("db2") },
	/* The mariadb agent writes the same attribute. */
	{ &mysql_application, "readable=*", NULL, MATCH_PROMOTABLE, "*@(mysql|maria)*" },
	{ &rabbitmq_application, "rabbit-start-time=*", NULL, MATCH_NAME, WORD("rabbit|rmq") },
	{ &redis_application, "master-", "=*", MATCH_NAME, WORD("redis") },
	{ &paf_application, "master-", "=1001", MATCH_NAME, WORD("pg|postgres|paf") },
	/* "db2" can also be any second database, so it takes a score of Db2's agent. */
	{ &db2_application, "master-", "=@(10000|8000)", MATCH_NAME, WORD("db2") },
	{ &etcd_application, "@(member|cluster)_id=*", NULL, MATCH_NAME, WORD("etcd") },
	{ &ping_application, "@(pingd=*|*" EXPECTED ")", NULL, MATCH_NAME, WORD("ping") },
};

static bool marks_has_attribute(const struct pacemaker *status, const char *pattern)
{
	for (size_t node = 0; node < status->node_count; node++) {
		const struct pcmk_node *n = &status->nodes[node];
		for (size_t i = 0; i < n->attribute_count; i++) {
			char pair[256];
			snprintf(pair, sizeof(pair), "%s=%s%s", n->attributes[i].name,
				 n->attributes[i].value,
				 n->attributes[i].expected == NULL ? "" : EXPECTED);
			if (fnmatch(pattern, pair, FNM_EXTMATCH) == 0)
				return true;
		}
	}
	return false;
}

static size_t marks_count_promotable(const struct pacemaker *status)
{
	size_t count = 0;
	for (size_t i = 0; i < status->resource_count; i++)
		count += status->resources[i].promotable == TRI_TRUE;
	return count;
}

static bool marks_fits(const struct marks_row *mark, const struct pacemaker *status,
		       const struct pcmk_resource *r)
{
	const bool is_named = fnmatch(mark->words, r->id, FNM_EXTMATCH | FNM_CASEFOLD) == 0;
	if (mark->match != MATCH_PROMOTABLE)
		return is_named;
	return status->resources[r->parent].promotable == TRI_TRUE &&
	       (is_named || marks_count_promotable(status) == 1);
}

const struct application_kind *marks_find_kind(const struct pacemaker *status,
					       const struct pcmk_resource *resource)
{
	/* No valid ID has a character that is special in a pattern. */
	if (resource->parent < 0 || strpbrk(resource->id, "*?[(\\") != NULL)
		return NULL;
	for (const struct marks_row *mark = marks; mark < marks + ARRAY_SIZE(marks); mark++) {
		char pattern[256];
		snprintf(pattern, sizeof(pattern), "%s%s%s", mark->before,
			 mark->after == NULL ? "" : resource->id, text_or(mark->after, ""));
		if (marks_fits(mark, status, resource) && marks_has_attribute(status, pattern))
			return mark->kind;
	}
	return NULL;
}

bool marks_show_only_hana(const struct pacemaker *status)
{
	return status->resource_count == 0 && marks_has_attribute(status, HANA_MARK);
}
