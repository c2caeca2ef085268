/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Strips secrets and bulk from a CIB before it is recorded, and restores a usable CIB for
 * replay. */

#include "history/recording/cib.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/secret.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "base/xml/span.h"
#include "history/recording/operations.h"
#include "model/cib.h"

/* The operation history of a node, as Pacemaker writes it. */
#define HISTORY      "<lrm_resources"
#define HISTORY_END  "</lrm_resources>"
#define RESOURCE     "<lrm_resource "
#define RESOURCE_END "</lrm_resource>"
#define OPERATION    "<lrm_rsc_op "

/* Attribute of HISTORY: the resources that were probed on the node and not found. */
#define PROBED " probed=\""

/* Limit for a restored CIB: a damaged recording could use up all memory. */
#define RESTORED_MAX (4 * RECORDED_CIB_MAX)

/* Longer ids are ignored. */
#define ID_SIZE 256

/* An unknown transition: "ACTION:TRANSITION:EXPECTED:UUID". */
#define PROBE_KEY "0:0:7:00000000-0000-0000-0000-000000000000"

/* Pacemaker's digest of an operation without parameters. */
#define DIGEST_OF_NOTHING "f2317cad3d54cec5d7d7aa7d0bf35cf8"

/* Parameters that are in no set of attributes: those of recurring operations, and of the parts of a bundle. */
#define IMPLIED_PARAMETERS \
	CIB_ALL_PRIVATE \
	"image allow_pull force_kill reuse run_opts mount_points run_cmd " \
	"monitor_cmd ip nic " \
	"cidr_netmask addr port "

static const char *cib_get(const struct xml_element *element, const char *attribute)
{
	return text_or(xml_edit_get(element, attribute), "");
}

/* Adds the words of an attribute to a set of names. */
static void cib_add_names(struct map *names, struct arena *arena, const char *text)
{
	for (text += strspn(text, " "); *text != '\0'; text += strspn(text, " ")) {
		size_t len = strcspn(text, " ");
		map_add(names, arena_strndup(arena, text, len), 1);
		text += len;
	}
}

/* Whether this is one of Pacemaker's own attributes about a resource, whose name may sound like a secret:
 * "fail-count-token#start_0". The scheduler needs it. */
static bool cib_is_own_attribute(const struct xml_element *element, const char *name,
				 const char *value)
{
	return text_has_prefix(cib_get(element, "id"), "status-") &&
	       value[strspn(value, "+-0123456789INFTY")] == '\0' &&
	       text_has_prefix_of("fail-count-|last-failure-|master-", name);
}

/* Masks the value of an element if it is a secret. A parameter that one agent calls private is masked in all resources. */
static void cib_mask(struct xml_element *element, const struct map *private_names)
{
	static const char *const free_texts[] = { "description", "exit-reason" };
	const char *value = xml_edit_get(element, "value");
	const char *name = text_or(xml_edit_get(element, "name"), cib_get(element, "attribute"));
	if (!text_is_empty(value) && !cib_is_own_attribute(element, name, value) &&
	    (secret_is_pair(name, strlen(name), value, strlen(value)) ||
	     map_get(private_names, name) != MAP_NONE))
		xml_edit_set(element, "value", CIB_MASK);
	for (size_t i = 0; i < ARRAY_SIZE(free_texts); i++) {
		const char *text = xml_edit_get(element, free_texts[i]);
		if (text != NULL && secret_is_pair("", 0, text, strlen(text)))
			xml_edit_set(element, free_texts[i], CIB_MASK);
	}
}

static void cib_mask_secrets(const struct xml_element *root)
{
	struct map private_names = { 0 };
	struct arena *arena = arena_new();
	for (struct xml_element *at = NULL; (at = xml_edit_walk(root, at, "lrm_rsc_op")) != NULL;) {
		const char *text = xml_edit_get(at, "op-secure-params");
		if (text != NULL && !text_has_prefix(text, CIB_ALL_PRIVATE))
			cib_add_names(&private_names, arena, text);
	}
	for (struct xml_element *at = NULL; (at = xml_edit_walk(root, at, NULL)) != NULL;)
		cib_mask(at, &private_names);
	map_done(&private_names);
	arena_free(arena);
}

/* Whether the tag of a resource has an attribute that applies to one node only. */
static bool cib_is_node_specific(struct xml_span resource)
{
	return xml_span_attribute(resource, " container=\"").s != NULL ||
	       xml_span_attribute(resource, " shutdown-lock=\"").s != NULL;
}

/* Whether this entry of a resource gives the agent for its folded probes. `known` has the ids that
 * already have such an entry. */
static bool cib_is_first_plain(struct xml_span resource, const char *id, const struct map *known)
{
	return id[0] != '\0' && map_get(known, id) == MAP_NONE && !cib_is_node_specific(resource);
}

/* Copies the id of an element; "" if it has none that fits. */
static const char *cib_read_id(struct xml_span element, char out[static ID_SIZE])
{
	struct xml_span id = xml_span_attribute(element, " id=\"");
	size_t len = xml_span_is_empty(id) ? 0 : (size_t)(id.end - id.s);
	if (len >= ID_SIZE || (len > 0 && memchr(id.s, ' ', len) != NULL))
		len = 0;
	if (len > 0)
		memcpy(out, id.s, len);
	out[len] = '\0';
	return out;
}

/* Whether the node's history of a resource is only a probe that did not find it. */
static bool cib_is_probed_only(struct xml_span resource)
{
	static const char *const marks[] = { " operation=\"monitor\"", " interval=\"0\"",
					     " rc-code=\"7\"", " op-status=\"0\"" };
	const char *operation = xml_span_find(resource, OPERATION);
	if (operation == NULL ||
	    xml_span_find((struct xml_span){ operation + 1, resource.end }, OPERATION) != NULL)
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		if (xml_span_find((struct xml_span){ operation, resource.end }, marks[i]) == NULL)
			return false;
	}
	return !cib_is_node_specific(resource);
}

/* Appends the history of a node, with such probes as a list. The first entry of each resource stays whole: its tag has
 * the agent for all others. */
static void cib_fold_node(struct xml_span history, struct map *known, struct arena *arena,
			  struct bytes *out)
{
	struct bytes probed = { 0 };
	struct bytes others = { 0 };
	char id[ID_SIZE];
	struct xml_span at;
	history.s += strlen(HISTORY ">");
	while ((at = xml_span_element(history, RESOURCE, RESOURCE_END)).s != NULL) {
		cib_read_id(at, id);
		bool folds = map_get(known, id) != MAP_NONE && cib_is_probed_only(at);
		if (folds)
			bytes_join(&probed, " ", "%s", id);
		else
			xml_span_put(history.s, at.end, &others);
		if (cib_is_first_plain(at, id, known))
			map_add(known, arena_strdup(arena, id), 1);
		history.s = at.end;
	}
	bytes_append_string(out, HISTORY);
	if (probed.len > 0)
		bytes_printf(out, PROBED "%s\"", probed.data);
	bytes_append_string(out, ">");
	bytes_append(out, others.data, others.len);
	xml_span_put(history.s, history.end, out);
	bytes_done(&probed);
	bytes_done(&others);
}

/* Appends a CIB with the probes as lists. */
static void cib_fold(struct xml_span cib, struct bytes *out)
{
	struct map known = { 0 };
	struct arena *arena = arena_new();
	struct xml_span at;
	while ((at = xml_span_between(cib, HISTORY ">", HISTORY_END)).s != NULL) {
		xml_span_put(cib.s, at.s, out);
		cib_fold_node(at, &known, arena, out);
		cib.s = at.end;
	}
	xml_span_put(cib.s, cib.end, out);
	map_done(&known);
	arena_free(arena);
}

/* Whether a parameter below this element is masked, or is defined elsewhere. */
static bool cib_has_masked(const struct xml_element *resource)
{
	for (struct xml_element *at = NULL; (at = xml_edit_walk(resource, at, "nvpair")) != NULL;) {
		if (strcmp(cib_get(at, "value"), CIB_MASK) == 0)
			return true;
	}
	for (struct xml_element *at = NULL;
	     (at = xml_edit_walk(resource, at, "instance_attributes")) != NULL;) {
		if (xml_edit_get(at, "id-ref") != NULL)
			return true;
	}
	return false;
}

/* Adds the element if it is a primitive, and it or its template has a secret. */
static void cib_add_secret(const struct xml_element *at, bool hidden, struct map *secretive)
{
	const char *template = cib_get(at, "template");
	if (strcmp(xml_edit_name(at), "primitive") == 0 &&
	    (hidden || map_get(secretive, template) != MAP_NONE))
		map_add(secretive, cib_get(at, "id"), 1);
}

/* Masks secrets in the options for a bundle's containers ("-e ROOT_PASSWORD=…"), and adds the agent of these containers. */
static void cib_mask_bundle(const struct xml_element *bundle, struct map *secretive)
{
	static const char *const names[] = { "options", "run-command" };
	for (struct xml_element *at = xml_edit_child(bundle, NULL); at != NULL;
	     at = xml_edit_next(at, NULL)) {
		for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
			const char *value = cib_get(at, names[i]);
			if (!secret_is_pair("", 0, value, strlen(value)))
				continue;
			xml_edit_set(at, names[i], CIB_MASK);
			map_add(secretive, xml_edit_name(at), 1);
		}
	}
}

/* Collects the templates and primitives with a masked parameter, and all that are in the same group or clone. */
static void cib_find_secrets(const struct xml_element *root, struct map *secretive)
{
	const struct xml_element *resources =
		xml_edit_child(xml_edit_child(root, "configuration"), "resources");
	if (resources == NULL)
		return;
	for (const struct xml_element *at = xml_edit_child(resources, "template"); at != NULL;
	     at = xml_edit_next(at, "template")) {
		if (cib_has_masked(at))
			map_add(secretive, cib_get(at, "id"), 1);
	}
	for (const struct xml_element *top = xml_edit_child(resources, NULL); top != NULL;
	     top = xml_edit_next(top, NULL)) {
		bool hidden = cib_has_masked(top);
		cib_mask_bundle(top, secretive);
		cib_add_secret(top, hidden, secretive);
		for (struct xml_element *at = NULL;
		     (at = xml_edit_walk(top, at, "primitive")) != NULL;)
			cib_add_secret(at, hidden, secretive);
	}
}

/* Whether a resource has a secret. "db:1" is an instance of the primitive "db"; "sql-podman-0", of the type podman, belongs to a bundle. */
static bool cib_has_secret(const struct xml_element *resource, const struct map *secretive)
{
	char id[256];
	snprintf(id, sizeof(id), "%s", cib_get(resource, "id"));
	id[strcspn(id, ":")] = '\0';
	return map_get(secretive, id) != MAP_NONE ||
	       map_get(secretive, cib_get(resource, "type")) != MAP_NONE;
}

/* A secret can be found from a digest of the parameters by brute force. */
static void cib_remove_digests(struct xml_element *operation)
{
	static const char *const digests[] = { "op-digest", "op-force-restart",
					       "op-restart-digest" };
	for (size_t i = 0; i < ARRAY_SIZE(digests); i++)
		xml_edit_set(operation, digests[i], NULL);
}

/* Removes the attributes that the scheduler does not need, those that follow from others, and digests of secrets. */
static void cib_shorten_history(struct xml_element *resource, const struct map *secretive)
{
	static const char *const unused[] = {
		"crm-debug-origin", "transition-magic", "exec-time", "queue-time",
		"op-secure-params", "op-secure-digest", "on_node",
	};
	bool secret = cib_has_secret(resource, secretive);
	for (struct xml_element *at = xml_edit_child(resource, NULL); at != NULL;
	     at = xml_edit_next(at, NULL)) {
		for (size_t i = 0; i < ARRAY_SIZE(unused); i++)
			xml_edit_set(at, unused[i], NULL);
		if (secret)
			cib_remove_digests(at);
	}
}

/* Appends a CIB without its comments, which may contain a device with its password. */
static void cib_remove_comments(struct xml_span cib, struct bytes *out)
{
	struct xml_span at;
	while ((at = xml_span_between(cib, "<!--", "-->")).s != NULL) {
		xml_span_put(cib.s, at.s, out);
		cib.s = at.end;
	}
	xml_span_put(cib.s, cib.end, out);
}

static struct xml_edit *cib_parse(const char *text, size_t len, struct error *err)
{
	struct xml_edit *cib = xml_edit_parse(text, len, err);
	if (cib == NULL || strcmp(xml_edit_name(xml_edit_root(cib)), "cib") == 0)
		return cib;
	xml_edit_free(cib);
	return error_null(err, "not a CIB");
}

bool cib_shorten(const char *text, size_t len, struct operations_memory *operations,
		 struct bytes *out, struct error *err)
{
	struct map secretive = { 0 };
	struct bytes folded = { 0 };
	struct bytes whole = { 0 };
	if (len > RECORDED_CIB_MAX)
		return error_set(err, "it is larger than %zu MB", RECORDED_CIB_MAX >> 20);
	cib_fold((struct xml_span){ text, text + len }, &folded);
	struct xml_edit *cib = cib_parse(folded.data, folded.len, err);
	bytes_done(&folded);
	if (cib == NULL)
		return false;
	struct xml_element *root = xml_edit_root(cib);
	if (operations != NULL)
		operations_keep(operations, root);
	cib_mask_secrets(root);
	cib_find_secrets(root, &secretive);
	xml_edit_set(root, "execution-date", NULL);
	for (struct xml_element *at = NULL; (at = xml_edit_walk(root, at, "lrm_resource")) != NULL;)
		cib_shorten_history(at, &secretive);
	map_done(&secretive);
	xml_edit_write(cib, &whole);
	xml_edit_free(cib);
	cib_remove_comments((struct xml_span){ whole.data, whole.data + whole.len }, out);
	bytes_done(&whole);
	return true;
}

/* Finds the first plain entry of each resource, which has its agent. */
static void cib_find_agents(struct xml_span cib, struct map *agents, struct arena *arena)
{
	const char *begin = cib.s;
	char id[ID_SIZE];
	for (; (cib.s = xml_span_find(cib, RESOURCE)) != NULL; cib.s++) {
		cib_read_id(cib, id);
		if (cib_is_first_plain(cib, id, agents))
			map_add(agents, arena_strdup(arena, id), (size_t)(cib.s - begin));
	}
}

/* Appends the history entry of a probe that found nothing. There are thousands: formatting each would take longer than all the rest. */
static void cib_put_probe(const char *id, const char *agent, struct bytes *out)
{
	static const char *const around_id[] = {
		">" OPERATION "id=\"",
		"_last_0\" operation_key=\"",
		"_monitor_0\" operation=\"monitor\" interval=\"0\" call-id=\"1\" rc-code=\"7\" "
		"op-status=\"0\" transition-key=\"" PROBE_KEY "\" transition-magic=\"0:7;" PROBE_KEY
		"\"/>" RESOURCE_END "\n",
	};
	size_t tag = strcspn(agent, ">");
	bytes_append(out, agent, agent[tag - 1] == '/' ? tag - 1 : tag);
	for (size_t i = 0; i < ARRAY_SIZE(around_id); i++) {
		if (i > 0)
			bytes_append_string(out, id);
		bytes_append_string(out, around_id[i]);
	}
}

/* Appends a CIB with its lists of probes expanded. */
static void cib_unfold(struct xml_span cib, struct bytes *out)
{
	static const char list[] = HISTORY PROBED;
	const struct xml_span whole = cib;
	struct map agents = { 0 };
	struct arena *arena = arena_new();
	cib_find_agents(cib, &agents, arena);
	for (const char *at; (at = xml_span_find(cib, list)) != NULL;) {
		xml_span_put(cib.s, at, out);
		at += strlen(list);
		char *ids = arena_strndup(arena, at, strcspn(at, "\""));
		cib.s = at + strlen(ids);
		bytes_append_string(out, HISTORY ">");
		for (const char *id; out->len < RESTORED_MAX && (id = strsep(&ids, " ")) != NULL;) {
			size_t agent = map_get(&agents, id);
			if (agent != MAP_NONE)
				cib_put_probe(id, whole.s + agent, out);
		}
		/* An empty element has no end tag. */
		bool is_empty = cib.end - cib.s > 2 && memcmp(cib.s, "\"/>", 3) == 0;
		cib.s += strcspn(cib.s, ">") + 1;
		if (is_empty)
			bytes_append_string(out, HISTORY_END);
	}
	xml_span_put(cib.s, cib.end, out);
	map_done(&agents);
	arena_free(arena);
}

/* Appends the names of all parameters, each between blanks. */
static void cib_list_parameters(const struct xml_element *root, struct bytes *out)
{
	struct map known = { 0 };
	bytes_append_string(out, IMPLIED_PARAMETERS);
	for (struct xml_element *set = NULL;
	     (set = xml_edit_walk(root, set, "instance_attributes")) != NULL;) {
		for (const struct xml_element *pair = xml_edit_child(set, "nvpair"); pair != NULL;
		     pair = xml_edit_next(pair, "nvpair")) {
			if (map_add(&known, cib_get(pair, "name"), 1))
				bytes_printf(out, "%s ", cib_get(pair, "name"));
		}
	}
	map_done(&known);
}

/* Restores the attributes of an operation that the scheduler needs: the result in its magic, and digests of its
 * parameters. If these have changed, the scheduler restarts the resource. In a saved CIB it ignores parameters that are
 * called secure: here these are all, since some are masked. Returns the added length. */
static size_t cib_restore_operation(struct xml_element *operation, const struct bytes *parameters)
{
	struct bytes magic = { 0 };
	bytes_printf(&magic, "%s:%s;%s", cib_get(operation, "op-status"),
		     cib_get(operation, "rc-code"), cib_get(operation, "transition-key"));
	xml_edit_set(operation, "transition-magic", magic.data);
	bytes_done(&magic);
	if (xml_edit_get(operation, "op-digest") != NULL)
		return 0;
	xml_edit_set(operation, "op-secure-params", parameters->data);
	xml_edit_set(operation, "op-secure-digest", DIGEST_OF_NOTHING);
	return parameters->len;
}

bool cib_restore(const char *kept, size_t len, struct bytes *out, struct error *err)
{
	struct bytes parameters = { 0 };
	struct bytes text = { 0 };
	size_t added = 0;
	static const char none[] = RECORDED_CIB_NOT_KNOWN;
	if (slice_begins((struct slice){ kept, len }, none)) {
		int reason = (int)strcspn(kept + strlen(none), "\n");
		return reason > 2 ? error_set(err, "the CIB was not recorded: %.*s", reason - 2,
					      kept + strlen(none) + 2)
				  : error_set(err, "the CIB could not be read at that time");
	}
	struct xml_edit *cib = cib_parse(kept, len, err);
	if (cib == NULL)
		return false;
	const struct xml_element *root = xml_edit_root(cib);
	cib_list_parameters(root, &parameters);
	for (struct xml_element *at = NULL;
	     added < RESTORED_MAX && (at = xml_edit_walk(root, at, "lrm_rsc_op")) != NULL;)
		added += cib_restore_operation(at, &parameters);
	if (added < RESTORED_MAX) {
		xml_edit_write(cib, &text);
		cib_unfold((struct xml_span){ text.data, text.data + text.len }, out);
	}
	xml_edit_free(cib);
	bytes_done(&text);
	bytes_done(&parameters);
	return (added < RESTORED_MAX && out->len < RESTORED_MAX) ||
	       error_set(err, "it is damaged: the expanded CIB would be too large");
}

bool cib_redact(const char *text, size_t len, struct bytes *out, struct error *err)
{
	struct map secretive = { 0 };
	struct bytes parameters = { 0 };
	struct bytes whole = { 0 };
	struct xml_edit *document = cib_parse(text, len, err);
	if (document == NULL)
		return false;
	const struct xml_element *root = xml_edit_root(document);
	cib_mask_secrets(root);
	cib_find_secrets(root, &secretive);
	cib_list_parameters(root, &parameters);
	for (struct xml_element *resource = NULL;
	     (resource = xml_edit_walk(root, resource, "lrm_resource")) != NULL;) {
		if (!cib_has_secret(resource, &secretive))
			continue;
		for (struct xml_element *at = xml_edit_child(resource, "lrm_rsc_op"); at != NULL;
		     at = xml_edit_next(at, "lrm_rsc_op")) {
			cib_remove_digests(at);
			cib_restore_operation(at, &parameters);
		}
	}
	xml_edit_write(document, &whole);
	cib_remove_comments((struct xml_span){ whole.data, whole.data + whole.len }, out);
	map_done(&secretive);
	bytes_done(&parameters);
	bytes_done(&whole);
	xml_edit_free(document);
	return true;
}
