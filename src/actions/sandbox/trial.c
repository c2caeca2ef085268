/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/sandbox/trial.h"

#include <stdio.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/sandbox.h"
#include "base/attr.h"
#include "base/map.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "model/names.h"

/* Whose failures are forgotten. */
struct scope {
	const char *resource; /* as it was named; NULL: every one */
	const struct xml_element
		*whole; /* of the configuration, the outermost; NULL: it has none */
};

static bool is_id(const struct xml_element *element, const char *id, size_t len)
{
	const char *found = xml_edit_get(element, "id");
	return found != NULL && slice_is((struct slice){ id, len }, found);
}

/* The element below `top`, or `top` itself, with this id. */
static bool holds(const struct xml_element *top, const char *id, size_t len)
{
	struct xml_element *at = NULL;
	bool found = is_id(top, id, len);
	while (!found && (at = xml_edit_walk(top, at, NULL)) != NULL)
		found = is_id(at, id, len);
	return found;
}

static struct scope make_scope(const struct xml_edit *cib, const char *resource)
{
	struct scope scope = { .resource = resource };
	const struct xml_element *configuration =
		xml_edit_child(xml_edit_root(cib), "configuration");
	const struct xml_element *resources = xml_edit_child(configuration, "resources");
	if (resource == NULL || resources == NULL)
		return scope;
	const struct xml_element *at = xml_edit_child(resources, NULL);
	while (at != NULL && !holds(at, resource, name_base_len(resource)))
		at = xml_edit_next(at, NULL);
	scope.whole = at;
	return scope;
}

static bool is_of_bundle(const struct xml_element *bundle, const char *id, size_t len)
{
	const char *name = xml_edit_get(bundle, "id");
	return strcmp(xml_edit_name(bundle), "bundle") == 0 && name != NULL &&
	       name_is_of_bundle(id, len, name);
}

static bool is_in(const struct scope *scope, const char *id, size_t len)
{
	if (scope->resource == NULL)
		return true;
	if (scope->whole == NULL)
		return slice_is((struct slice){ id, len }, scope->resource);
	return holds(scope->whole, id, len) || is_of_bundle(scope->whole, id, len);
}

/* Whether an attribute is a fail count or last failure within the scope: "fail-count-RESOURCE#monitor_10000". */
static bool is_failure_in(const char *name, const struct scope *scope)
{
	static const char *const prefixes[] = { "fail-count-", "last-failure-" };
	for (size_t i = 0; name != NULL && i < ARRAY_SIZE(prefixes); i++) {
		if (!text_has_prefix(name, prefixes[i]))
			continue;
		const char *id = name + strlen(prefixes[i]);
		size_t len = strcspn(id, "#");
		const char *colon = memchr(id, ':', len);
		return is_in(scope, id, colon == NULL ? len : (size_t)(colon - id));
	}
	return false;
}

/* A probe that finds its resource running is stored under the same ID, but has not failed. */
static bool is_last_failure(const struct xml_element *operation)
{
	const char *id = xml_edit_get(operation, "id");
	const bool found_running = same_text(xml_edit_get(operation, "operation"), "monitor") &&
				   same_text(xml_edit_get(operation, "interval"), "0") &&
				   text_is_choice("0|8", xml_edit_get(operation, "rc-code"));
	return id != NULL && !found_running && slice_ends(slice_of(id), "_last_failure_0");
}

/* Takes the failure out, and what else was written of the same call: a start that failed is the last operation, too. */
static void forget_operations(struct xml_element *resource)
{
	struct xml_element *failure = xml_edit_child(resource, "lrm_rsc_op");
	while (failure != NULL && !is_last_failure(failure))
		failure = xml_edit_next(failure, "lrm_rsc_op");
	if (failure == NULL)
		return;
	const char *call = xml_edit_get(failure, "call-id");
	struct xml_element *next;
	for (struct xml_element *op = xml_edit_child(resource, "lrm_rsc_op"); op != NULL;
	     op = next) {
		const char *of = xml_edit_get(op, "call-id");
		next = xml_edit_next(op, "lrm_rsc_op");
		if (op != failure && same_text(call, of))
			xml_edit_remove(op);
	}
	xml_edit_remove(failure);
}

static void forget_attributes(const struct xml_element *state, const struct scope *scope)
{
	const struct xml_element *transient = xml_edit_child(state, "transient_attributes");
	const struct xml_element *set = xml_edit_child(transient, "instance_attributes");
	struct xml_element *next;
	for (struct xml_element *pair = xml_edit_child(set, "nvpair"); pair != NULL; pair = next) {
		next = xml_edit_next(pair, "nvpair");
		if (is_failure_in(xml_edit_get(pair, "name"), scope))
			xml_edit_remove(pair);
	}
}

void trial_forget(struct xml_edit *cib, const char *resource, const char *node)
{
	const struct scope scope = make_scope(cib, resource);
	const struct xml_element *status = xml_edit_child(xml_edit_root(cib), "status");
	for (struct xml_element *state = xml_edit_child(status, "node_state"); state != NULL;
	     state = xml_edit_next(state, "node_state")) {
		const char *name = xml_edit_get(state, "uname");
		if (!same_or_any(node, name))
			continue;
		struct xml_element *at = NULL;
		while ((at = xml_edit_walk(state, at, "lrm_resource")) != NULL) {
			const char *id = xml_edit_get(at, "id");
			if (id != NULL && is_in(&scope, id, name_base_len(id)))
				forget_operations(at);
		}
		forget_attributes(state, &scope);
	}
}

void trial_erase_history(struct xml_edit *cib, const char *const *ids)
{
	struct map names = { 0 };
	struct xml_element *at = NULL;
	if (ids == NULL)
		return;
	for (size_t i = 0; ids[i] != NULL; i++)
		map_add(&names, ids[i], i);
	while ((at = xml_edit_walk(xml_edit_root(cib), at, "lrm_resource")) != NULL) {
		if (map_get(&names, xml_edit_get(at, "id")) == MAP_NONE)
			continue;
		for (struct xml_element *op; (op = xml_edit_child(at, "lrm_rsc_op")) != NULL;)
			xml_edit_remove(op);
	}
	map_done(&names);
}

void trial_set_attribute(struct xml_edit *cib, const char *node, const char *name,
			 const char *value)
{
	const struct xml_element *status = xml_edit_child(xml_edit_root(cib), "status");
	struct xml_element *state = xml_edit_child_with(status, "node_state", "uname", node);
	if (state == NULL)
		return;
	struct xml_element *transient = xml_edit_need(state, "transient_attributes");
	struct xml_element *set = xml_edit_need(transient, "instance_attributes");
	struct xml_element *pair = xml_edit_child_with(set, "nvpair", "name", name);
	char id[256];
	snprintf(id, sizeof(id), "holter-%s", name);
	text_trim_partial(id);
	if (pair == NULL)
		pair = xml_edit_add(set, "nvpair");
	xml_edit_set(pair, "id", id);
	xml_edit_set(pair, "name", name);
	xml_edit_set(pair, "value", value);
}

void trial_leave(struct xml_edit *cib, const char *node)
{
	trial_set_attribute(cib, node, "shutdown", "1"); /* any time but 0 */
}

void trial_join_all(struct xml_edit *cib)
{
	struct xml_element *root = xml_edit_root(cib);
	struct xml_element *status = xml_edit_need(root, "status");
	const struct xml_element *nodes =
		xml_edit_need(xml_edit_need(root, "configuration"), "nodes");
	xml_edit_set(root, "have-quorum", "1");
	for (const struct xml_element *node = xml_edit_child(nodes, "node"); node != NULL;
	     node = xml_edit_next(node, "node")) {
		if (text_is_choice("remote|ping", xml_edit_get(node, "type")))
			continue;
		struct xml_element *state = xml_edit_add(status, "node_state");
		xml_edit_set(state, "id", xml_edit_get(node, "id"));
		xml_edit_set(state, "uname", xml_edit_get(node, "uname"));
		xml_edit_set(state, "in_ccm", "true");
		xml_edit_set(state, "crmd", "online");
		xml_edit_set(state, "join", "member");
		xml_edit_set(state, "expected", "member");
		xml_edit_set(root, "dc-uuid", xml_edit_get(node, "id"));
	}
}

void trial_confirm(struct xml_edit *cib, const char *node)
{
	const struct xml_element *status = xml_edit_child(xml_edit_root(cib), "status");
	struct xml_element *state = xml_edit_child_with(status, "node_state", "uname", node);
	static const char *const gone[] = { "lrm", "transient_attributes" };
	if (state == NULL)
		return;
	xml_edit_set(state, "in_ccm", "false");
	xml_edit_set(state, "crmd", "offline");
	xml_edit_set(state, "join", "down");
	xml_edit_set(state, "expected", "down");
	for (size_t i = 0; i < ARRAY_SIZE(gone); i++) {
		struct xml_element *part = xml_edit_child(state, gone[i]);
		if (part != NULL)
			xml_edit_remove(part);
	}
}

bool trial_injection(const struct step *step, struct sandbox_injection *out)
{
	*out = (struct sandbox_injection){
		.kind = SANDBOX_NODE_FAIL,
		.node = step->simulate_node,
		.operation = step->simulate_resource,
		.rc = 7, /* not running */
		.turns_quorum = step->turns_quorum,
	};
	if (step->simulate == SIMULATE_FAIL)
		out->kind = SANDBOX_OPERATION;
	else if (step->simulate == SIMULATE_RETURN)
		out->kind = SANDBOX_NODE_UP;
	return plan_step_fences(step) || step->simulate == SIMULATE_FAIL ||
	       step->simulate == SIMULATE_RETURN;
}
