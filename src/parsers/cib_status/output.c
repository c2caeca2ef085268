/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the computed status to holter's model, in the order in which crm_mon lists it. */

#include "parsers/cib_status/output.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/intern.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib.h"
#include "model/operation_key.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_document/list.h"
#include "parsers/cib_status/fail_counts.h"
#include "parsers/cib_status/meta.h"
#include "parsers/cib_status/nodes.h"
#include "parsers/cib_status/operations.h"
#include "parsers/cib_status/result_names.h"
#include "parsers/cib_status/steps.h"
#include "parsers/cib_status/tree.h"

static void output_add_operation(const struct output *output, const struct status_operation *o,
				 struct pcmk_operation *out)
{
	int32_t rc = MAX(o->rc, 0);
	*out = (struct pcmk_operation){
		.task = record_is_probe(o) ? "probe" : output_text(output, o->task),
		.rc_text = result_rc_word(rc, output->cluster->features),
		.last_change = output_stamp(output, o->changed_s),
		.interval_ms = o->interval_ms > 0 ? o->interval_ms : -1,
		.exec_ms = o->exec_ms,
		.queue_ms = o->queue_ms,
		.call = o->call,
		.rc = rc,
	};
}

static void output_add_entry(struct output *output, struct st_node *node,
			     const struct status_entry *entry, struct vec *histories)
{
	struct st_cluster *cluster = output->cluster;
	struct st_resource *resource = tree_find_known(cluster, entry->id);
	struct list operations = { 0 };
	for (size_t i = 0; i < entry->count; i++) {
		struct status_operation *o = &entry->operations[i];
		/* Probes that found nothing are left out. */
		if (strcmp(o->task, "notify") != 0 && !(record_is_probe(o) && o->rc == 7))
			cib_document_list_add(&operations, o, cluster->arena);
	}
	if (operations.count == 0 || resource == NULL)
		return;
	list_order_sort(&operations, cluster->arena);

	struct fail_count fails = fail_counts_get(cluster, node, resource, NULL);
	struct pcmk_operation *all = arena_array(output->arena, operations.count, sizeof(*all));
	for (size_t i = 0; i < operations.count; i++)
		output_add_operation(output, operations.items[i], &all[i]);
	struct pcmk_history *out = vec_push(histories, sizeof(*out));
	*out = (struct pcmk_history){
		.node = output_text(output, node->name),
		.resource = output_text(output,
					resource->is_unique ? resource->id : resource->plain_id),
		.migration_threshold = resource->threshold,
		.fail_count = fails.count > 0 ? fails.count : -1,
		.last_failure = output_stamp(output, fails.count > 0 ? fails.last_s : 0),
		.orphaned = TRI_FALSE,
		.operations = all,
		.operation_count = operations.count,
	};
}

static void output_histories(struct output *output)
{
	struct vec histories = { 0 };
	const struct cib_document *document = output->cluster->document;
	for (size_t i = 0; i < document->state_count; i++) {
		const struct status_node_state *state = &document->states[i];
		struct st_node *node = nodes_find_id(output->cluster, state->id);
		if (node == NULL || !node->online)
			continue;
		output->model->has_history = TRI_TRUE;
		for (size_t e = 0; e < state->count; e++)
			output_add_entry(output, node, &state->entries[e], &histories);
	}
	output->model->history_count = histories.count;
	output->model->history = vec_give(&histories, sizeof(struct pcmk_history), output->arena);
}

static void output_add_failure(const struct output *output, const struct st_failure *failure,
			       struct pcmk_failure *out)
{
	const struct status_operation *o = failure->operation;
	const char *key = text_or(o->key, o->id);
	int32_t rc = MAX(o->rc, 0);
	bool has_reason = o->reason != NULL && strcmp(o->reason, "none") != 0;
	struct pcmk_key parts;
	*out = (struct pcmk_failure){
		.key = output_filled(output, key),
		.node = output_filled(output, failure->node->name),
		.rc_text = result_rc_word(rc, output->cluster->features),
		.exit_reason = has_reason ? output_filled(output, o->reason) : NULL,
		.status = result_status_word(o->status, output->cluster->features),
		.last_change = { .ms = CLOCK_UNKNOWN },
		.interval_ms = -1,
		.exec_ms = -1,
		.queue_ms = -1,
		.rc = rc,
		.call = o->call,
	};
	if (o->changed_s > 0) {
		/* "2026-11-24 21:15:46Z", as failures have it. */
		char text[CLOCK_RFC3339_SIZE];
		clock_rfc3339(o->changed_s * 1000, text, sizeof(text));
		char *between = strchr(text, 'T');
		if (between != NULL)
			*between = ' ';
		out->last_change =
			(struct stamp){ o->changed_s * 1000, intern_string(output->intern, text) };
		out->interval_ms = o->interval_ms;
		out->exec_ms = o->exec_ms;
		out->queue_ms = o->queue_ms;
		out->task = output_text(output, o->task);
	}
	if (out->key == NULL || !operation_key_split(out->key, strlen(out->key), &parts))
		return;
	out->resource = intern_bytes(output->intern, out->key, parts.resource_len);
	if (out->task == NULL && parts.task != NULL)
		out->task = intern_bytes(output->intern, parts.task, parts.task_len);
	if (out->interval_ms == -1)
		out->interval_ms = parts.interval_ms;
}

static void output_failures(struct output *output)
{
	const struct list *failures = &output->cluster->failures;
	struct pcmk_failure *all = arena_array(output->arena, failures->count, sizeof(*all));
	size_t count = 0;
	for (size_t i = 0; i < failures->count; i++) {
		const struct st_failure *failure = failures->items[i];
		if (!operations_is_masked(failure->operation))
			output_add_failure(output, failure, &all[count++]);
	}
	output->model->failures = count == 0 ? NULL : all;
	output->model->failure_count = count;
}

static int8_t output_tri(bool is_doubtful, bool value)
{
	return is_doubtful ? TRI_UNKNOWN : tri_of(value);
}

/* The value of a connectivity attribute when all hosts answer; NULL: it is another attribute. */
static const char *output_expected(const struct output *output, const struct st_node *node,
				   const char *name)
{
	struct st_cluster *cluster = output->cluster;
	for (size_t i = 0; i < node->pings.count; i++) {
		const struct st_resource *ping = node->pings.items[i];
		const char *of = meta_parameter(cluster, ping, node, "name");
		const char *hosts = meta_parameter(cluster, ping, node, "host_list");
		int64_t each = value_int(meta_parameter(cluster, ping, node, "multiplier"), 1);
		int64_t count = !text_is_empty(hosts);
		if (!value_same(text_or(of, "pingd"), name))
			continue;
		for (const char *c = hosts; !text_is_empty(c); c++)
			count += *c == ' ';
		int64_t most;
		return __builtin_mul_overflow(count, each, &most)
			       ? NULL
			       : arena_printf(output->arena, "%" PRId64, most);
	}
	return NULL;
}

static int output_by_name(const void *a, const void *b)
{
	const struct pcmk_attribute *x = a;
	const struct pcmk_attribute *y = b;
	return strcmp(x->name, y->name);
}

static void output_add_attributes(const struct output *output, const struct st_node *node,
				  struct pcmk_node *out)
{
	const struct pairs *all = &node->attributes;
	struct pcmk_attribute *listed = arena_array(output->arena, all->count, sizeof(*listed));
	size_t count = 0;
	for (size_t i = 0; i < all->count; i++) {
		const char *name = all->items[i].name;
		const char *value = all->items[i].value;
		if (value == NULL ||
		    text_has_prefix_of("fail-count|last-failure|shutdown|terminate|standby|#",
				       name))
			continue;
		bool is_secret = secret_is_pair(name, strlen(name), value, strlen(value));
		listed[count++] = (struct pcmk_attribute){
			.name = output_text(output, name),
			.value = is_secret ? CIB_MASK : output_text(output, value),
			.expected = output_expected(output, node, name),
		};
	}
	qsort(listed, count, sizeof(*listed), output_by_name);
	out->attributes = count == 0 ? NULL : listed;
	out->attribute_count = count;
}

static enum pcmk_node_type output_node_type(const struct st_node *node)
{
	if (!nodes_is_guest(node))
		return node->type;
	const struct st_resource *parent = node->connection->parent;
	return parent != NULL && parent->kind == PCMK_BUNDLE ? PCMK_NODE_BUNDLE : PCMK_NODE_GUEST;
}

static const char *output_feature_set(const struct st_cluster *cluster, const struct st_node *node)
{
	const char *set = list_get(&node->attributes, "#feature-set");
	bool is_leaving = !node->expected_up && cluster->features >= CIB_FEATURES(3, 19, 0);
	if (!node->online || is_leaving || node->type == PCMK_NODE_REMOTE)
		return NULL;
	return text_or(set, "<3.15.1");
}

static void output_add_node(const struct output *output, const struct st_node *node,
			    struct pcmk_node *out)
{
	bool doubt = output->cluster->is_doubtful || node->is_doubtful;
	*out = (struct pcmk_node){
		.name = output_text(output, node->name),
		.id = output_text(output, node->id),
		.health = options_health(output->cluster, node),
		.feature_set = output_filled(output, output_feature_set(output->cluster, node)),
		.type = output_node_type(node),
		.online = output_tri(doubt, node->online),
		.standby = output_tri(doubt, node->standby),
		.standby_onfail = output_tri(doubt, node->standby_onfail),
		.maintenance = output_tri(doubt, node->maintenance),
		.pending = output_tri(doubt, node->pending),
		.unclean = output_tri(doubt, node->unclean),
		.shutdown = output_tri(doubt, node->shutdown),
		.expected_up = output_tri(doubt, node->expected_up),
		.dc = tri_of(node->is_dc),
		.never_unfenced =
			!doubt && !value_int(list_get(&node->attributes, "#node-unfenced"), 0),
		.resources_running = doubt ? -1 : node->running,
	};
	if (nodes_is_guest(node))
		out->container = output_text(output, node->connection->container->id);
	if (node->online)
		output_add_attributes(output, node, out);
}

static void output_nodes(struct output *output)
{
	const struct list *nodes = &output->cluster->nodes;
	struct pcmk_node *all = arena_array(output->arena, nodes->count, sizeof(*all));
	for (size_t i = 0; i < nodes->count; i++)
		output_add_node(output, nodes->items[i], &all[i]);
	output->model->nodes = nodes->count == 0 ? NULL : all;
	output->model->node_count = nodes->count;
}

/* Whether online nodes have different feature sets. */
static bool output_is_mixed(const struct st_cluster *cluster)
{
	const char *first = NULL;
	for (size_t i = 0; i < cluster->nodes.count; i++) {
		const char *set = output_feature_set(cluster, cluster->nodes.items[i]);
		if (set != NULL && first != NULL && strcmp(first, set) != 0)
			return true;
		first = text_or(set, first);
	}
	return false;
}

static void output_summary(struct output *output, const struct active_counts *counts)
{
	const struct st_cluster *cluster = output->cluster;
	const struct st_options *options = &cluster->options;
	const struct element *cib = cluster->document->cib;
	const char *stack = list_get(&options->all, "cluster-infrastructure");
	const struct st_node *dc = nodes_find_id(cluster, element_get(cib, SW_DC_UUID));
	struct pcmk_summary *summary = &output->model->summary;
	*summary = (struct pcmk_summary){
		.stack = output_filled(output, text_or(stack, "unknown")),
		.no_quorum_policy = options->quorum_word,
		.stonith_enabled = tri_of(options->fencing),
		.symmetric = tri_of(options->symmetric),
		.maintenance_mode = tri_of(options->maintenance),
		.stop_all_resources = tri_of(options->stop_all),
		.last_update = output_stamp(output, cluster->now_s),
		/* In the time zone of the node that wrote it, which is unknown. */
		.last_change = { .ms = CLOCK_UNKNOWN,
				 .text = output_filled(output,
						       element_get(cib, SW_CIB_LAST_WRITTEN)) },
		.change_user = output_filled(output, element_get(cib, SW_UPDATE_USER)),
		.change_client = output_filled(
			output, pcmk_change_client(element_get(cib, SW_UPDATE_USER),
						   element_get(cib, SW_UPDATE_CLIENT))),
		.change_origin = output_filled(output, element_get(cib, SW_UPDATE_ORIGIN)),
		.nodes_configured = (int32_t)cluster->nodes.count,
		.resources_configured = counts->all,
		.resources_disabled = counts->disabled,
		.resources_blocked = counts->blocked,
		.dc_present = tri_of(dc != NULL),
		.quorate = output_tri(dc == NULL, options->has_quorum),
		.mixed_version = output_tri(dc == NULL, output_is_mixed(cluster)),
	};
	if (dc != NULL) {
		summary->dc = output_filled(output, dc->name);
		summary->dc_version = output_filled(output, list_get(&options->all, "dc-version"));
	}
}

static void output_tickets(struct output *output)
{
	const struct list *tickets = &output->cluster->tickets;
	struct pcmk_ticket *all = arena_array(output->arena, tickets->count, sizeof(*all));
	for (size_t i = 0; i < tickets->count; i++) {
		const struct st_ticket *ticket = tickets->items[i];
		all[i] = (struct pcmk_ticket){
			.id = output_text(output, ticket->id),
			.status = value_true(ticket->granted) ? "granted" : "revoked",
			.standby = tri_of(value_true(ticket->standby)),
			.last_granted = output_stamp(output, value_int(ticket->last_granted, 0)),
			.expires_ms = output_stamp(output, value_int(ticket->expires, 0)).ms,
		};
	}
	output->model->tickets = tickets->count == 0 ? NULL : all;
	output->model->ticket_count = tickets->count;
}

/* The last constraint is listed first, but the bans of one rule keep their order. */
static void output_bans(struct output *output)
{
	const struct list *bans = &output->cluster->bans;
	struct pcmk_ban *all = arena_array(output->arena, bans->count, sizeof(*all));
	size_t out = 0;
	for (size_t end = bans->count; end > 0;) {
		size_t begin = ((const struct st_ban *)bans->items[end - 1])->group;
		for (size_t i = begin; i < end; i++) {
			const struct st_ban *ban = bans->items[i];
			all[out++] = (struct pcmk_ban){
				.id = output_text(output, ban->id),
				.resource = output_text(output, ban->resource->id),
				.node = output_text(output, ban->node->name),
				.score = ban->score,
				.promoted_only = tri_of(ban->promoted_only),
			};
		}
		end = begin;
	}
	output->model->bans = bans->count == 0 ? NULL : all;
	output->model->ban_count = bans->count;
}

struct pacemaker *output_make(struct st_cluster *cluster, const struct active_counts *counts,
			      struct arena *arena)
{
	struct output output = {
		.arena = arena,
		.intern = intern_new(arena),
		.cluster = cluster,
		.model = arena_alloc(arena, sizeof(*output.model)),
	};
	output_summary(&output, counts);
	output_nodes(&output);
	output_resources(&output);
	output_histories(&output);
	output_failures(&output);
	output_tickets(&output);
	output_bans(&output);
	intern_free(output.intern);
	return output.model;
}
