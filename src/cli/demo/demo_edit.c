/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/demo_state.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "cli/demo/demo_pairs.h"

/* What crm_simulate writes into the operations that it invents. */
#define ORIGIN_SIMULATED "crm_simulate"

#define PENDING_KEY "2:2:0:00000000-0000-0000-0000-000000000001"

/* That of the dc-version in demo_cib.xml. */
#define FEATURE_SET "3.16.1"

/* Transient attributes that the agents of the databases set while they run, and what they set them to. */
static const struct {
	const char *name, *value;
	bool names_node; /* behind the value */
} told[] = {
	{ "master-galera", "100", false },
	{ "master-redis", "1", false },
	{ "rmq-node-attr-rabbitmq", "rabbit@", true },
};

/* How resources fail, by the beginning of their id; what is not here is found not running (7). */
static const struct {
	const char *prefix;
	int rc;
	const char *reason;
} failures[] = {
	{ "galera", 1, "local node is started, but not in primary mode. Unknown state." },
	{ "redis", 7, "redis-server does not answer" },
	{ "stonith-", 1, "Fence agent did not complete in time" },
};

int demo_failure_rc(const char *resource)
{
	for (size_t i = 0; i < ARRAY_SIZE(failures); i++) {
		if (text_has_prefix(resource, failures[i].prefix))
			return failures[i].rc;
	}
	return 7;
}

static const char *failure_reason(const char *resource)
{
	for (size_t i = 0; i < ARRAY_SIZE(failures); i++) {
		if (text_has_prefix(resource, failures[i].prefix))
			return failures[i].reason;
	}
	return "";
}

static struct xml_element *configuration_of(const struct xml_edit *cib, const char *section)
{
	struct xml_element *configuration = xml_edit_need(xml_edit_root(cib), "configuration");
	return xml_edit_need(configuration, section);
}

static struct xml_element *demo_edit_find_state(const struct xml_edit *cib, const char *node)
{
	return xml_edit_child_with(xml_edit_need(xml_edit_root(cib), "status"), "node_state",
				   "uname", node);
}

static struct xml_element *node_state_of(const struct demo *demo, const struct xml_edit *cib,
					 size_t node)
{
	return demo_edit_find_state(cib, demo->nodes[node].name);
}

/* The CIB's own note of its last change; a tool of this name made it now. */
static void note_change(const struct demo *demo, struct xml_edit *cib, const char *client)
{
	struct xml_element *root = xml_edit_root(cib);
	char text[CLOCK_RFC3339_SIZE];
	int64_t epoch = 0;
	num_i64(xml_edit_get(root, "epoch"), 0, INT32_MAX, &epoch);
	snprintf(text, sizeof(text), "%" PRId64, epoch + 1);
	xml_edit_set(root, "epoch", text);
	xml_edit_set(root, "cib-last-written", clock_ctime(demo->now_ms, text, sizeof(text)));
	xml_edit_set(root, "update-client", client);
	xml_edit_set(root, "update-user", "root");
	for (size_t node = DEMO_NODES; node-- > 0;) {
		if (demo->nodes[node].member)
			xml_edit_set(root, "update-origin", demo->nodes[node].name);
	}
}

void demo_edit_ready(const struct demo *demo, struct xml_edit *cib, size_t node, bool ready)
{
	struct xml_element *state = node_state_of(demo, cib, node);
	if (state == NULL)
		return;
	for (size_t i = 0; i < ARRAY_SIZE(told); i++) {
		char value[STORY_NAME_SIZE];
		snprintf(value, sizeof(value), "%s%s", told[i].value,
			 told[i].names_node ? demo->nodes[node].name : "");
		demo_pairs_set(demo_pairs_transient(state), told[i].name, ready ? value : NULL);
	}
}

void demo_edit_begin(const struct demo *demo, struct xml_edit *cib)
{
	char text[CLOCK_RFC3339_SIZE];
	for (size_t node = 0; node < DEMO_NODES; node++)
		demo_edit_ready(demo, cib, node, true);
	xml_edit_set(xml_edit_root(cib), "cib-last-written",
		     clock_ctime(demo->acted_ms, text, sizeof(text)));
}

void demo_edit_standby(const struct demo *demo, struct xml_edit *cib, size_t node, bool standby)
{
	struct xml_element *element = xml_edit_child_with(configuration_of(cib, "nodes"), "node",
							  "uname", demo->nodes[node].name);
	if (element == NULL)
		return;
	demo_pairs_set(xml_edit_need(element, "instance_attributes"), "standby",
		       standby ? "on" : NULL);
	note_change(demo, cib, "crm_attribute");
}

void demo_edit_ban(const struct demo *demo, struct xml_edit *cib, size_t node, const char *resource,
		   bool ban)
{
	struct xml_element *constraints = configuration_of(cib, "constraints");
	char id[2 * STORY_NAME_SIZE];
	snprintf(id, sizeof(id), "cli-ban-%s-on-%s", resource, demo->nodes[node].name);
	struct xml_element *constraint = xml_edit_child_with(constraints, "rsc_location", "id", id);
	if (!ban && constraint != NULL) {
		xml_edit_remove(constraint);
	} else if (ban && constraint == NULL) {
		constraint = xml_edit_add(constraints, "rsc_location");
		xml_edit_set(constraint, "id", id);
		xml_edit_set(constraint, "rsc", resource);
		xml_edit_set(constraint, "role", "Started");
		xml_edit_set(constraint, "node", demo->nodes[node].name);
		xml_edit_set(constraint, "score", "-INFINITY");
	}
	note_change(demo, cib, "crm_resource");
}

/* Whether an attribute is this resource's fail count or last failure: "PREFIXRESOURCE#monitor_10000". */
static bool is_of(const char *name, const char *prefix, const char *resource)
{
	size_t len = strlen(resource);
	if (!text_has_prefix(name, prefix) || !text_has_prefix(name + strlen(prefix), resource))
		return false;
	char after = name[strlen(prefix) + len];
	return after == '\0' || after == '#';
}

void demo_edit_clean_up(struct xml_edit *cib, const char *node, const char *resource)
{
	struct xml_element *state = demo_edit_find_state(cib, node);
	if (state == NULL)
		return;
	struct xml_element *pair = xml_edit_child(demo_pairs_transient(state), "nvpair");
	while (pair != NULL) {
		struct xml_element *next = xml_edit_next(pair, "nvpair");
		const char *name = xml_edit_get(pair, "name");
		if (is_of(name, "fail-count-", resource) || is_of(name, "last-failure-", resource))
			xml_edit_remove(pair);
		pair = next;
	}
	char id[STORY_NAME_SIZE + 20];
	snprintf(id, sizeof(id), "%s_last_failure_0", resource);
	struct xml_element *operation = xml_edit_by_id(state, "lrm_rsc_op", id);
	if (operation != NULL)
		xml_edit_remove(operation);
}

static void set_number(struct xml_element *element, const char *attribute, int64_t number)
{
	char text[32];
	snprintf(text, sizeof(text), "%" PRId64, number);
	xml_edit_set(element, attribute, text);
}

/* Adds the keys that demo_cib.xml and probes omit. Each result is the expected one. */
static void demo_edit_add_keys(struct xml_element *operation, const char *resource)
{
	char key[2 * STORY_NAME_SIZE];
	snprintf(key, sizeof(key), "%s_%s_%s", resource,
		 text_or(xml_edit_get(operation, "operation"), ""),
		 text_or(xml_edit_get(operation, "interval"), "0"));
	xml_edit_set(operation, "operation_key", key);
	snprintf(key, sizeof(key), "1:1:%s:00000000-0000-0000-0000-000000000000",
		 text_or(xml_edit_get(operation, "rc-code"), "0"));
	xml_edit_set(operation, "transition-key", key);
}

bool demo_edit_add_pending(const struct demo *demo, struct bytes *text, struct error *err)
{
	const struct demo_pending *pending = &demo->pending;
	if (pending->task == NULL)
		return true;
	struct xml_edit *cib = xml_edit_parse(text_or(text->data, ""), text->len, err);
	if (cib == NULL)
		return false;
	char id[2 * STORY_NAME_SIZE];
	snprintf(id, sizeof(id), "%s_last_0", pending->resource);
	const struct xml_element *state = demo_edit_find_state(cib, pending->node);
	struct xml_element *last = state == NULL ? NULL : xml_edit_by_id(state, "lrm_rsc_op", id);
	if (last != NULL) {
		xml_edit_set(last, "operation", pending->task);
		demo_edit_add_keys(last, pending->resource);
		xml_edit_set(last, "transition-key", PENDING_KEY);
		xml_edit_set(last, "transition-magic", "-1:193;" PENDING_KEY);
		xml_edit_set(last, "call-id", "-1");
		xml_edit_set(last, "op-status", "-1");
		xml_edit_set(last, "rc-code", "193");
		xml_edit_set(last, "exec-time", "0");
		set_number(last, "last-rc-change", demo->acted_ms / 1000);
		bytes_reset(text);
		xml_edit_write(cib, text);
	}
	xml_edit_free(cib);
	return true;
}

/* The scheduler's simulation gives each operation the real time, no duration and its own words for a
 * failure. Ours get the demo's time, so that the same seed and clock give the same bytes. */
static void adapt_operation(struct demo *demo, const struct xml_element *state,
			    struct xml_element *operation, const char *resource)
{
	if (xml_edit_get(operation, "transition-key") == NULL)
		demo_edit_add_keys(operation, resource);
	else if (!same_text(xml_edit_get(operation, "crm-debug-origin"), ORIGIN_SIMULATED))
		return;
	const char *name = xml_edit_get(operation, "operation");
	xml_edit_set(operation, "crm-debug-origin", NULL);
	set_number(operation, "last-rc-change", demo->acted_ms / 1000);
	set_number(operation, "exec-time", days_before_duration(&demo->random, text_or(name, "")));
	const char *reason = xml_edit_get(operation, "exit-reason");
	if (text_is_empty(reason))
		return;
	xml_edit_set(operation, "exit-reason", failure_reason(resource));
	/* A failure is dated in the node's attributes too. */
	const struct xml_element *set = xml_edit_child(
		xml_edit_child(state, "transient_attributes"), "instance_attributes");
	for (struct xml_element *pair = xml_edit_child(set, "nvpair"); pair != NULL;
	     pair = xml_edit_next(pair, "nvpair")) {
		if (is_of(xml_edit_get(pair, "name"), "last-failure-", resource))
			set_number(pair, "value", demo->acted_ms / 1000);
	}
}

/* The resources in a node's history, which is added if it has none. */
static struct xml_element *demo_edit_history(struct xml_element *state)
{
	struct xml_element *lrm = xml_edit_need(state, "lrm");
	xml_edit_set(lrm, "id", xml_edit_get(state, "id"));
	return xml_edit_need(lrm, "lrm_resources");
}

static void demo_edit_add_probe(struct xml_element *history, const struct xml_element *like)
{
	static const char *const copied[] = { "id", "class", "provider", "type" };
	struct xml_element *resource = xml_edit_add(history, "lrm_resource");
	for (size_t i = 0; i < ARRAY_SIZE(copied); i++)
		xml_edit_set(resource, copied[i], xml_edit_get(like, copied[i]));

	char id[2 * STORY_NAME_SIZE];
	struct xml_element *probe = xml_edit_add(resource, "lrm_rsc_op");
	snprintf(id, sizeof(id), "%s_last_0", xml_edit_get(like, "id"));
	xml_edit_set(probe, "id", id);
	xml_edit_set(probe, "operation", "monitor");
	xml_edit_set(probe, "interval", "0");
	xml_edit_set(probe, "call-id", "1");
	xml_edit_set(probe, "rc-code", "7");
	xml_edit_set(probe, "op-status", "0");
}

/* Records "not running" for each resource that only other controllers have probed. crm_simulate
 * would do the same, but copies the whole CIB for each probe. */
static void demo_edit_probe(const struct demo *demo, struct xml_edit *cib,
			    struct xml_element *state)
{
	struct xml_element *history = demo_edit_history(state);
	for (size_t node = 0; node < DEMO_NODES; node++) {
		const struct xml_element *other = node_state_of(demo, cib, node);
		const struct xml_element *at = NULL;
		while (other != NULL && (at = xml_edit_walk(other, at, "lrm_resource")) != NULL) {
			const char *id = xml_edit_get(at, "id");
			if (id != NULL &&
			    xml_edit_child_with(history, "lrm_resource", "id", id) == NULL)
				demo_edit_add_probe(history, at);
		}
	}
}

/* A guest's history ends with its connection. crm_simulate keeps it, so Galera would be promoted as
 * soon as its container starts again. */
static void demo_edit_update_guest(const struct xml_element *status, struct xml_element *guest)
{
	const struct xml_element *at = NULL;
	bool is_connected = false;
	while (!is_connected && (at = xml_edit_walk(status, at, "lrm_resource")) != NULL)
		is_connected = same_text(xml_edit_get(at, "id"), xml_edit_get(guest, "id")) &&
			       xml_edit_child_with(at, "lrm_rsc_op", "operation", "start") != NULL;
	xml_edit_set(guest, "in_ccm", is_connected ? "true" : "false");
	while (!is_connected && xml_edit_child(guest, NULL) != NULL)
		xml_edit_remove(xml_edit_child(guest, NULL));
}

/* A lost coordinator is followed by the first member that is left. */
static void elect(const struct demo *demo, struct xml_edit *cib)
{
	struct xml_element *root = xml_edit_root(cib);
	const char *dc = xml_edit_get(root, "dc-uuid");
	for (size_t pass = 0; pass < 2; pass++) {
		for (size_t node = 0; node < DEMO_NODES; node++) {
			const struct xml_element *state = node_state_of(demo, cib, node);
			const char *id = state == NULL ? NULL : xml_edit_get(state, "id");
			if (id == NULL || !demo->nodes[node].member)
				continue;
			if (pass == 0 && same_text(id, dc))
				return;
			if (pass == 1) {
				xml_edit_set(root, "dc-uuid", id);
				return;
			}
		}
	}
}

void demo_edit_adapt(void *user, struct xml_edit *cib)
{
	struct demo *demo = user;
	const struct xml_element *status = xml_edit_need(xml_edit_root(cib), "status");
	for (size_t node = 0; node < DEMO_NODES; node++) {
		struct xml_element *state = node_state_of(demo, cib, node);
		if (state == NULL || !demo->nodes[node].member)
			continue;
		demo_pairs_set(demo_pairs_transient(state), "#feature-set", FEATURE_SET);
		demo_edit_probe(demo, cib, state);
	}
	for (struct xml_element *state = xml_edit_child(status, "node_state"); state != NULL;
	     state = xml_edit_next(state, "node_state")) {
		if (xml_edit_get(state, "remote_node") != NULL)
			demo_edit_update_guest(status, state);
		struct xml_element *resource = NULL;
		while ((resource = xml_edit_walk(state, resource, "lrm_resource")) != NULL) {
			const char *id = xml_edit_get(resource, "id");
			for (struct xml_element *operation = xml_edit_child(resource, "lrm_rsc_op");
			     operation != NULL; operation = xml_edit_next(operation, "lrm_rsc_op"))
				adapt_operation(demo, state, operation, text_or(id, ""));
		}
	}
	elect(demo, cib);
}
