/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the transition graph XML that crm_simulate saves. */

#include "actions/interruption/transition.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/vec.h"
#include "base/xml/reader.h"
#include "model/names.h"

static const char *const names[] = {
	[WORK_OTHER] = "other",
	[WORK_START] = "start",
	[WORK_STOP] = "stop",
	[WORK_PROMOTE] = "promote",
	[WORK_DEMOTE] = "demote",
	[WORK_MIGRATE_TO] = "migrate_to",
	[WORK_MIGRATE_FROM] = "migrate_from",
	[WORK_NOTIFY] = "notify",
	[WORK_MONITOR] = "monitor",
	[WORK_PROBE] = "probe",
	[WORK_FENCE] = "stonith",
};
_Static_assert(ARRAY_SIZE(names) == WORK_COUNT, "one word for each");

const char *transition_work_name(enum work work)
{
	return names[work];
}

enum work transition_work_of(const char *operation, size_t len, bool recurring)
{
	for (size_t i = WORK_START; operation != NULL && i < WORK_COUNT; i++) {
		if (slice_is((struct slice){ operation, len }, names[i]))
			return i == WORK_MONITOR && !recurring ? WORK_PROBE : (enum work)i;
	}
	return WORK_OTHER;
}

enum word {
	W_GRAPH = 0,
	W_SYNAPSE,
	W_INPUTS,
	W_RSC_OP,
	W_PSEUDO_EVENT,
	W_CRM_EVENT,
	W_PRIMITIVE,
	W_ATTRIBUTES,
	W_BATCH_LIMIT,
	W_STONITH_TIMEOUT,
	W_FENCING_TIMEOUT,
	W_PRIORITY,
	W_ID,
	W_OPERATION,
	W_OPERATION_KEY,
	W_ON_NODE,
	W_CLASS,
	W_PROVIDER,
	W_TYPE,
	W_TIMEOUT,
	W_MASTER_MAX,
	W_PROMOTED_MAX,
	W_COUNT
};

static const char *const words[] = {
	[W_GRAPH] = "transition_graph",
	[W_SYNAPSE] = "synapse",
	[W_INPUTS] = "inputs",
	[W_RSC_OP] = "rsc_op",
	[W_PSEUDO_EVENT] = "pseudo_event",
	[W_CRM_EVENT] = "crm_event",
	[W_PRIMITIVE] = "primitive",
	[W_ATTRIBUTES] = "attributes",
	[W_BATCH_LIMIT] = "batch-limit",
	[W_STONITH_TIMEOUT] = "stonith-timeout",
	[W_FENCING_TIMEOUT] = "fencing-timeout",
	[W_PRIORITY] = "priority",
	[W_ID] = "id",
	[W_OPERATION] = "operation",
	[W_OPERATION_KEY] = "operation_key",
	[W_ON_NODE] = "on_node",
	[W_CLASS] = "class",
	[W_PROVIDER] = "provider",
	[W_TYPE] = "type",
	[W_TIMEOUT] = "CRM_meta_timeout",
	[W_MASTER_MAX] = "CRM_meta_master_max",
	[W_PROMOTED_MAX] = "CRM_meta_promoted_max",
};
_Static_assert(ARRAY_SIZE(words) == W_COUNT, "one text for each word");

/* Actions of this priority or higher begin even in an aborted graph. */
#define URGENT 1000000

/* An action's id in the graph, and its index in the list. */
struct number {
	uint32_t id;
	uint32_t index;
};

struct parser {
	const struct xml_attributes *attributes;
	struct arena *arena;
	struct transition *out;
	struct vec actions; /* of struct transition_action; `after` is set at the end */
	struct vec numbers; /* of struct number, one for each action */
	struct vec inputs; /* of uint32_t: the ids that the actions wait for, in their order */
	bool root; /* the document is a graph */
	bool in_inputs;
	bool urgent; /* of the synapse */
};

static struct slice transition_slice(const struct parser *p, int word)
{
	return xml_attribute(p->attributes, word);
}

static const char *transition_text(const struct parser *p, int word)
{
	struct slice s = transition_slice(p, word);
	return arena_strndup(p->arena, s.s, s.len);
}

static int64_t transition_number(const struct parser *p, int word, int64_t otherwise)
{
	struct slice s = transition_slice(p, word);
	int64_t value;
	return num_i64_bytes(s.s, s.len, 0, INT32_MAX, &value) ? value : otherwise;
}

/* "60s" */
static int64_t transition_duration(const struct parser *p, int word)
{
	const char *s = transition_text(p, word);
	int64_t ms;
	return s != NULL && num_duration_ms(s, &ms) ? ms : -1;
}

static void transition_read_graph(const struct parser *p)
{
	int64_t fencing_ms = transition_duration(p, W_FENCING_TIMEOUT);
	p->out->batch_limit = transition_number(p, W_BATCH_LIMIT, 0);
	p->out->fencing_ms =
		fencing_ms >= 0 ? fencing_ms : transition_duration(p, W_STONITH_TIMEOUT);
}

/* Whether an operation key, "web-ip_monitor_10000", is that of a recurring operation. */
static bool transition_is_recurring(struct slice key)
{
	return !slice_ends(key, "_0");
}

static void transition_add_action(struct parser *p, int word)
{
	struct transition_action *action = vec_add(&p->actions, sizeof(*action));
	struct number *called = vec_push(&p->numbers, sizeof(*called));
	struct slice operation = transition_slice(p, W_OPERATION);
	called->id = (uint32_t)transition_number(p, W_ID, UINT32_MAX);
	called->index = (uint32_t)p->actions.count - 1;
	action->work =
		transition_work_of(operation.s, operation.len,
				   transition_is_recurring(transition_slice(p, W_OPERATION_KEY)));
	action->node = transition_text(p, W_ON_NODE);
	action->joins = word == W_PSEUDO_EVENT;
	action->urgent = p->urgent;
	action->timeout_ms = -1;
}

/* "ocf:heartbeat:IPaddr2", "systemd:haproxy" */
static const char *transition_agent(const struct parser *p)
{
	const char *class = transition_text(p, W_CLASS);
	const char *provider = transition_text(p, W_PROVIDER);
	const char *type = transition_text(p, W_TYPE);
	if (class == NULL || type == NULL)
		return NULL;
	return provider == NULL ? arena_printf(p->arena, "%s:%s", class, type)
				: arena_printf(p->arena, "%s:%s:%s", class, provider, type);
}

static void transition_set_resource(const struct parser *p, struct transition_action *action)
{
	const char *id = transition_text(p, W_ID);
	action->resource = id == NULL ? NULL : arena_strndup(p->arena, id, name_base_len(id));
	action->instance = id;
	action->agent = transition_agent(p);
}

static bool transition_start(void *user, int word, const char *name, struct error *err)
{
	struct parser *p = user;
	struct transition_action *action =
		p->actions.count == 0 ? NULL : vec_last(&p->actions, sizeof(*action));
	if (!p->root && word != W_GRAPH)
		return error_set(err, "not a transition graph: its root is <%.40s>", name);
	p->root = true;
	switch (word) {
	case W_GRAPH: transition_read_graph(p); break;
	case W_SYNAPSE: p->urgent = transition_number(p, W_PRIORITY, 0) >= URGENT; break;
	case W_INPUTS: p->in_inputs = true; break;
	case W_RSC_OP:
	case W_PSEUDO_EVENT:
	case W_CRM_EVENT:
		if (!p->in_inputs) {
			transition_add_action(p, word);
		} else if (action != NULL) {
			VEC_PUSH(&p->inputs, uint32_t,
				 (uint32_t)transition_number(p, W_ID, UINT32_MAX));
			action->after_count++;
		}
		break;
	case W_PRIMITIVE:
		if (action != NULL)
			transition_set_resource(p, action);
		break;
	case W_ATTRIBUTES:
		if (action == NULL)
			break;
		action->timeout_ms = transition_number(p, W_TIMEOUT, -1);
		action->scores = transition_slice(p, W_MASTER_MAX).s != NULL ||
				 transition_slice(p, W_PROMOTED_MAX).s != NULL;
		break;
	default: break;
	}
	return true;
}

static bool transition_end(void *user, int word, UNUSED struct error *err)
{
	struct parser *p = user;
	if (word == W_INPUTS)
		p->in_inputs = false;
	return true;
}

static int transition_by_id(const void *a, const void *b)
{
	const struct number *x = a;
	const struct number *y = b;
	return (x->id > y->id) - (x->id < y->id);
}

/* Sets the inputs of each action. Those that are not in the graph are ignored. */
static void transition_join_inputs(struct parser *p)
{
	struct transition_action *actions = p->actions.items;
	const uint32_t *ids = p->inputs.items;
	uint32_t *after = arena_array(p->arena, p->inputs.count + 1, sizeof(*after));
	vec_sort(&p->numbers, sizeof(struct number), transition_by_id);
	for (size_t i = 0, k = 0; i < p->actions.count; i++) {
		size_t given = actions[i].after_count;
		actions[i].after = after;
		actions[i].after_count = 0;
		for (size_t end_of = k + given; k < end_of; k++) {
			const struct number wanted = { .id = ids[k] };
			const struct number *found =
				bsearch(&wanted, p->numbers.items, p->numbers.count, sizeof(wanted),
					transition_by_id);
			if (found != NULL && found->index != i)
				after[actions[i].after_count++] = found->index;
		}
		after += actions[i].after_count;
	}
}

bool transition_parse(const char *data, size_t len, struct arena *arena, struct transition *out,
		      struct error *err)
{
	static const struct xml_handler handler = { .start = transition_start,
						    .end = transition_end };
	struct parser p = { .arena = arena, .out = out };
	*out = (struct transition){ .fencing_ms = -1 };
	struct xml_reader *reader = xml_reader_new(words, W_COUNT, &handler, &p);
	p.attributes = xml_reader_attributes(reader);
	bool ok = xml_reader_feed(reader, data, len, err) && xml_reader_end(reader, err);
	if (ok) {
		transition_join_inputs(&p);
		out->count = p.actions.count;
		out->actions = vec_give(&p.actions, sizeof(struct transition_action), arena);
	}
	xml_reader_free(reader);
	vec_done(&p.actions);
	vec_done(&p.numbers);
	vec_done(&p.inputs);
	return ok;
}
