/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Evaluates the CIB's nvpair sets by their scores and rules. */

#include "parsers/cib_status/sets.h"

#include "base/text.h"
#include "model/cib_rule.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_document/cib_resolve.h"
#include "parsers/cib_document/element.h"

int32_t sets_score(const struct st_health *health, const char *s)
{
	if (value_same(s, "red"))
		return health->red;
	if (value_same(s, "yellow"))
		return health->yellow;
	if (value_same(s, "green"))
		return health->green;
	return value_score(s);
}

static void sets_read_pair(struct st_cluster *cluster, const struct element *pair,
			   struct st_question *question, enum sets_precedence precedence,
			   struct pairs *out)
{
	const struct element *real = element_follow(pair);
	question->is_doubtful |= real == NULL;
	const char *name = text_or(element_get(pair, SW_NAME), element_get(real, SW_NAME));
	const char *value = text_or(element_get(pair, SW_VALUE), element_get(real, SW_VALUE));
	if (name == NULL || value == NULL)
		return;
	bool is_there = list_get(out, name) != NULL;
	if (value_same(value, "#default")) {
		if (is_there)
			list_pairs_set(out, name, NULL, cluster->arena);
	} else if (!is_there || precedence == SETS_LAST_WINS) {
		list_pairs_set(out, name, value, cluster->arena);
	}
}

/* Whether a value of this name can affect a state. For others, doubt about their set does not matter. */
static bool sets_affects_state(const char *name)
{
	static const char names[] = "clone-max|clone-node-max|failure-timeout|fencing-enabled|"
				    "globally-unique|have-watchdog|is-managed|maintenance|"
				    "maintenance-mode|migration-threshold|multiple-active|"
				    "no-quorum-policy|node-pending-timeout|on-fail|promotable|"
				    "reconnect_interval|requires|role_after_failure|shutdown|"
				    "shutdown-lock|shutdown-lock-limit|standby|startup-fencing|"
				    "stonith-enabled|stop-orphan-resources|stop-removed-resources|"
				    "target-role|terminate";
	return text_is_choice(names, name) || text_has_prefix_of("#health|node-health", name);
}

static int8_t sets_node_holds(const void *user, const struct cib_expression *e)
{
	const struct st_node *node = user;
	const char *is = node == NULL ? NULL : list_get(&node->attributes, e->attribute);
	return tri_of(pacemaker_expression_holds(is, e->operation, e->value, e->type));
}

int8_t sets_hold(const struct st_cluster *cluster, const struct element *element,
		 const struct st_question *question)
{
	const struct element *rule = element_child(element, SW_RULE);
	if (rule == NULL)
		return TRI_TRUE;
	const char *const agent[] = { element_get(question->agent, SW_CLASS),
				      element_get(question->agent, SW_PROVIDER),
				      element_get(question->agent, SW_TYPE) };
	/* Since Pacemaker 2.1.8, expressions about a missing node are evaluated without attributes. */
	bool has_node = question->node != NULL || cluster->features >= CIB_FEATURES(3, 19, 5);
	const struct rule_subject subject = {
		.node_holds = has_node ? sets_node_holds : NULL,
		.user = question->node,
		.agent = question->agent == NULL ? NULL : agent,
		.task = question->task,
		.interval_ms = question->interval_ms,
		.now_s = cluster->now_s,
		.features = cluster->features,
	};
	int8_t any = TRI_FALSE;
	for (; rule != NULL && any != TRI_TRUE; rule = element_next(rule)) {
		int8_t holds = cib_rule_holds(cib_resolve_rule(rule, cluster->arena), &subject);
		any = holds == TRI_FALSE ? any : holds;
	}
	return any;
}

void sets_read(struct st_cluster *cluster, const struct element *element, int kind,
	       struct st_question *question, enum sets_precedence precedence, struct pairs *out)
{
	if (element_child(element, kind) == NULL)
		return;
	if (precedence == SETS_LAST_WINS && cluster->features >= CIB_FEATURES(3, 20, 0)) {
		/* Since Pacemaker 3.0, the first of these sets wins, and replaces the values in `out`. */
		struct pairs own = { 0 };
		sets_read(cluster, element, kind, question, SETS_FIRST_WINS, &own);
		for (size_t i = 0; i < own.count; i++) {
			if (own.items[i].value != NULL)
				list_pairs_set(out, own.items[i].name, own.items[i].value,
					       cluster->arena);
		}
		return;
	}
	const struct resolved_set *sets = cib_resolve_sets(element, kind, cluster->arena);
	for (; sets->set != NULL; sets++) {
		const struct element *set = element_follow(sets->set);
		int8_t holds = set == NULL ? TRI_FALSE : sets_hold(cluster, set, question);
		question->is_doubtful |= set == NULL;
		for (const struct element *pair = cib_resolve_first_pair(set); pair != NULL;
		     pair = element_next(pair)) {
			const char *name = element_get(pair, SW_NAME);
			if (holds == TRI_TRUE)
				sets_read_pair(cluster, pair, question, precedence, out);
			else if (holds == TRI_UNKNOWN)
				question->is_doubtful |= name == NULL || sets_affects_state(name);
		}
	}
}

bool sets_have_rules(const struct element *element, int kind)
{
	for (const struct element *set = element_child(element, kind); set != NULL;
	     set = element_next(set)) {
		if (element_get(set, SW_ID_REF) != NULL || element_child(set, SW_RULE) != NULL)
			return true;
	}
	return false;
}
