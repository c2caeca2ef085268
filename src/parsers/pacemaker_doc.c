/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/pacemaker_doc.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/intern.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/xml/reader.h"
#include "base/zone.h"
#include "model/tri.h"
#include "parsers/pacemaker_request.h"
#include "parsers/pacemaker_row.h"
#include "parsers/pacemaker_value.h"
#include "parsers/pacemaker_words.h"
#include "parsers/repeats.h"

/* The resources of a crm_mon document: nested elements become a list in which each knows its parent. */

/* An element that has begun and not ended. */
struct pacemaker_open {
	int32_t index; /* of its resource */
	int32_t children; /* that began in it */
};

struct pacemaker_tree {
	struct arena *arena;
	struct pacemaker_attrs *attrs;
	struct vec resources; /* struct pcmk_resource */
	struct vec open; /* struct pacemaker_open */
	struct vec names; /* const char *: nodes of the innermost that is open */
};

static bool kind_of(int word, enum pcmk_kind *kind)
{
	switch (word) {
	case W_RESOURCE: *kind = PCMK_PRIMITIVE; return true;
	case W_GROUP: *kind = PCMK_GROUP; return true;
	case W_CLONE: *kind = PCMK_CLONE; return true;
	case W_BUNDLE: *kind = PCMK_BUNDLE; return true;
	case W_REPLICA: *kind = PCMK_REPLICA; return true;
	default: return false;
	}
}

static const char *agent(struct pacemaker_attrs *attrs)
{
	struct slice value = attr_slice(attrs, W_RESOURCE_AGENT);
	const char *colon = value.len == 0 ? NULL : memchr(value.s, ':', value.len - 1);
	if (colon == NULL || colon[1] != ':')
		return attr_text(attrs, W_RESOURCE_AGENT);
	struct bytes plain = { 0 };
	pcmk_agent_append(&plain, value.s, value.len);
	const char *text = intern_bytes(attrs->intern, plain.data, plain.len);
	bytes_done(&plain);
	return text;
}

static void read_primitive(struct pacemaker_attrs *attrs, struct pcmk_resource *r)
{
	struct slice role = attr_slice(attrs, W_ROLE);
	r->agent = agent(attrs);
	r->role = pcmk_role_read(role.s, role.len);
	r->pending = attr_filled(attrs, W_PENDING);
	r->locked_to = attr_filled(attrs, W_LOCKED_TO);
	r->nodes_running_on = attr_int(attrs, W_NODES_RUNNING_ON);
	r->active = attr_tri(attrs, W_ACTIVE);
	r->blocked = attr_tri(attrs, W_BLOCKED);
	r->orphaned = attr_tri(attrs, W_ORPHANED);
	if (r->orphaned != TRI_TRUE) {
		int8_t removed = attr_tri(attrs, W_REMOVED);
		r->orphaned = removed == TRI_UNKNOWN ? r->orphaned : removed;
	}
}

static void read_collection(struct pacemaker_attrs *attrs, struct pcmk_resource *r)
{
	r->disabled = attr_tri(attrs, W_DISABLED);
	if (r->kind == PCMK_GROUP)
		r->declared_members = attr_int(attrs, W_NUMBER_RESOURCES);
	if (r->kind == PCMK_CLONE)
		r->promotable = attr_tri(attrs, W_MULTI_STATE);
	if (pacemaker_has_instances(r->kind))
		r->unique = attr_tri(attrs, W_UNIQUE);
	if (r->kind == PCMK_BUNDLE) {
		r->image = attr_text(attrs, W_IMAGE);
		r->bundle_type = attr_text(attrs, W_TYPE);
	}
	if (r->kind == PCMK_REPLICA)
		r->instance = attr_int(attrs, W_ID);
}

/* Where an element stands: its parent is the innermost that is open. */
static void place(struct pacemaker_tree *tree, struct pcmk_resource *r)
{
	if (tree->open.count == 0)
		return;
	struct pacemaker_open *opened = tree->open.items;
	struct pacemaker_open *parent = &opened[tree->open.count - 1];
	const struct pcmk_resource *all = tree->resources.items;
	r->parent = parent->index;
	r->depth = (uint16_t)tree->open.count;
	if (all[parent->index].kind == PCMK_CLONE)
		r->instance = parent->children;
	parent->children++;
}

/* An element begins: a resource of some kind, a node that a resource is on, or none of these, which is
 * passed over. `by_node`: below a node (crm_mon -n). */
static void pacemaker_tree_start(struct pacemaker_tree *tree, int word, bool by_node)
{
	struct pacemaker_attrs *attrs = tree->attrs;
	enum pcmk_kind kind;
	if (word == W_NODE && tree->open.count > 0) {
		const char **slot = vec_push(&tree->names, sizeof(*slot));
		*slot = pacemaker_row_node_name(attrs);
		return;
	}
	if (!kind_of(word, &kind))
		return;

	struct pcmk_resource *r = vec_push(&tree->resources, sizeof(*r));
	*r = (struct pcmk_resource){
		.id = attr_name(attrs, W_ID),
		.target_role = attr_filled(attrs, W_TARGET_ROLE),
		.description = attr_plain(attrs, W_DESCRIPTION),
		.parent = -1,
		.instance = -1,
		.nodes_running_on = -1,
		.declared_members = -1,
		.kind = kind,
		.active = TRI_UNKNOWN,
		.orphaned = TRI_UNKNOWN,
		.blocked = TRI_UNKNOWN,
		.managed = attr_tri(attrs, W_MANAGED),
		.maintenance = attr_tri(attrs, W_MAINTENANCE),
		.disabled = TRI_UNKNOWN,
		.failed = attr_tri(attrs, W_FAILED),
		.failure_ignored = attr_tri(attrs, W_FAILURE_IGNORED),
		.promotable = TRI_UNKNOWN,
		.unique = TRI_UNKNOWN,
		.by_node = tri_of(by_node),
	};
	place(tree, r);
	if (kind == PCMK_PRIMITIVE)
		read_primitive(attrs, r);
	else
		read_collection(attrs, r);

	struct pacemaker_open *opened = vec_push(&tree->open, sizeof(*opened));
	*opened = (struct pacemaker_open){ .index = (int32_t)tree->resources.count - 1 };
	tree->names.count = 0;
}

/* An element ends. */
static void pacemaker_tree_end(struct pacemaker_tree *tree, int word)
{
	enum pcmk_kind kind;
	if (!kind_of(word, &kind))
		return;
	const struct pacemaker_open *opened = tree->open.items;
	struct pcmk_resource *all = tree->resources.items;
	struct pcmk_resource *r = &all[opened[tree->open.count - 1].index];
	r->node_count = (uint32_t)tree->names.count;
	r->nodes = vec_move(&tree->names, sizeof(const char *), tree->arena);
	tree->open.count--;
}

/* Error texts beyond this are no help; one of 200 MB must not be kept. */
#define ERRORS_MAX ((size_t)2048)

/* The attributes of one node, which stand apart from it. */
struct attribute_run {
	const char *node;
	const struct pcmk_attribute *attributes;
	size_t count;
};

struct pacemaker_doc {
	struct arena *arena;
	struct intern *intern;
	struct xml_reader *reader;
	struct pacemaker_attrs attrs;
	struct pacemaker_tree tree;
	struct pacemaker *model;
	const struct pacemaker *earlier; /* or NULL */
	struct pacemaker_verdict verdict;
	struct stamp daemon_time; /* of <pacemakerd>, which names its zone */
	size_t depth; /* elements that are open */
	int part; /* the word of the root's child that is open */
	struct bytes errors;
	const char *here; /* node_attributes, node_history: the node that is open */
	struct vec nodes; /* struct pcmk_node */
	struct vec history; /* struct pcmk_history */
	struct vec operations; /* struct pcmk_operation, of the history that is open */
	struct vec attributes; /* struct pcmk_attribute, of the node that is open */
	struct vec runs; /* struct attribute_run */
	struct vec failures; /* struct pcmk_failure */
	struct vec fencing; /* struct pcmk_fencing */
	struct vec bans; /* struct pcmk_ban */
	struct vec tickets; /* struct pcmk_ticket */
};

static void summary_start(struct pacemaker_doc *doc, int word)
{
	pacemaker_row_summary(&doc->attrs, word, &doc->model->summary);
}

/* With -n a node has resources for children. */
static void nodes_start(struct pacemaker_doc *doc, int word)
{
	if (doc->depth == 2 && word == W_NODE) {
		pacemaker_row_node(&doc->attrs, vec_push(&doc->nodes, sizeof(struct pcmk_node)));
		return;
	}
	pacemaker_tree_start(&doc->tree, word, true);
	if (word == W_RESOURCE)
		doc->model->grouped_by_node = TRI_TRUE;
}

static void resources_start(struct pacemaker_doc *doc, int word)
{
	pacemaker_tree_start(&doc->tree, word, false);
}

static void tree_end(struct pacemaker_doc *doc, int word)
{
	pacemaker_tree_end(&doc->tree, word);
}

/* How many elements are open around the rows of <node_attributes> and <node_history>: one that stands elsewhere, within
 * its own kind say, is none of them, and must not end the one that it is in. */
enum row_depth { DEPTH_NODE = 2, DEPTH_OF_NODE, DEPTH_OPERATION };

static void attributes_start(struct pacemaker_doc *doc, int word)
{
	if (word == W_NODE && doc->depth == DEPTH_NODE)
		doc->here = pacemaker_row_node_name(&doc->attrs);
	if (word == W_ATTRIBUTE && doc->depth == DEPTH_OF_NODE &&
	    attr_text(&doc->attrs, W_NAME) != NULL)
		pacemaker_row_attribute(&doc->attrs,
					vec_push(&doc->attributes, sizeof(struct pcmk_attribute)));
}

static void attributes_end(struct pacemaker_doc *doc, int word)
{
	if (word != W_NODE || doc->depth != DEPTH_NODE || doc->attributes.count == 0)
		return;
	struct attribute_run *run = vec_push(&doc->runs, sizeof(*run));
	run->node = doc->here;
	run->count = doc->attributes.count;
	run->attributes = vec_move(&doc->attributes, sizeof(struct pcmk_attribute), doc->arena);
}

static void history_start(struct pacemaker_doc *doc, int word)
{
	struct pacemaker_attrs *attrs = &doc->attrs;
	if (word == W_NODE && doc->depth == DEPTH_NODE)
		doc->here = pacemaker_row_node_name(attrs);
	if (word == W_RESOURCE_HISTORY && doc->depth == DEPTH_OF_NODE) {
		doc->operations.count = 0;
		pacemaker_row_history(attrs, doc->here,
				      vec_push(&doc->history, sizeof(struct pcmk_history)));
	}
	if (word == W_OPERATION_HISTORY && doc->depth == DEPTH_OPERATION)
		pacemaker_row_operation(attrs,
					vec_push(&doc->operations, sizeof(struct pcmk_operation)));
}

static void history_end(struct pacemaker_doc *doc, int word)
{
	if (word != W_RESOURCE_HISTORY || doc->depth != DEPTH_OF_NODE)
		return;
	struct pcmk_history *h = vec_last(&doc->history, sizeof(*h));
	h->operation_count = doc->operations.count;
	h->operations = vec_move(&doc->operations, sizeof(struct pcmk_operation), doc->arena);
}

static void failures_start(struct pacemaker_doc *doc, int word)
{
	if (word == W_FAILURE)
		pacemaker_row_failure(&doc->attrs,
				      vec_push(&doc->failures, sizeof(struct pcmk_failure)));
}

static void fencing_start(struct pacemaker_doc *doc, int word)
{
	if (word == W_FENCE_EVENT)
		pacemaker_row_fencing(&doc->attrs,
				      vec_push(&doc->fencing, sizeof(struct pcmk_fencing)));
}

static void bans_start(struct pacemaker_doc *doc, int word)
{
	if (word == W_BAN)
		pacemaker_row_ban(&doc->attrs, vec_push(&doc->bans, sizeof(struct pcmk_ban)));
}

static void tickets_start(struct pacemaker_doc *doc, int word)
{
	if (word == W_TICKET)
		pacemaker_row_ticket(&doc->attrs,
				     vec_push(&doc->tickets, sizeof(struct pcmk_ticket)));
}

static void status_start(struct pacemaker_doc *doc, int word)
{
	if (word != W_ERROR)
		return;
	xml_reader_want_text(doc->reader, true);
	if (doc->errors.len > 0)
		bytes_append_string(&doc->errors, "\n");
}

static void status_end(struct pacemaker_doc *doc, UNUSED int word)
{
	xml_reader_want_text(doc->reader, false);
}

/* A slice as one clean line. */
static void say(struct slice value, char *out, size_t size)
{
	text_one_line(value.s, value.len, out, size);
}

/* What the children of the root do: called for the elements inside them. */
struct part {
	void (*start)(struct pacemaker_doc *doc, int word);
	void (*end)(struct pacemaker_doc *doc, int word); /* NULL: nothing */
};

static const struct part parts[W_COUNT] = {
	[W_SUMMARY] = { summary_start, NULL },
	[W_NODES] = { nodes_start, tree_end },
	[W_RESOURCES] = { resources_start, tree_end },
	[W_NODE_ATTRIBUTES] = { attributes_start, attributes_end },
	[W_NODE_HISTORY] = { history_start, history_end },
	[W_FAILURES] = { failures_start, NULL },
	[W_FENCE_HISTORY] = { fencing_start, NULL },
	[W_TICKETS] = { tickets_start, NULL },
	[W_BANS] = { bans_start, NULL },
	[W_STATUS] = { status_start, status_end },
};

/* What the children of the root say by their own attributes. */
static void part_start(struct pacemaker_doc *doc, int word)
{
	struct pacemaker_attrs *attrs = &doc->attrs;
	struct pacemaker_verdict *v = &doc->verdict;
	doc->part = word;
	switch (word) {
	case W_SUMMARY:
	case W_NODES:
	case W_RESOURCES: v->has_status = true; break;
	case W_NODE_HISTORY: doc->model->has_history = TRI_TRUE; break;
	case W_FENCE_HISTORY:
		if (attr_int(attrs, W_STATUS) > 0)
			doc->model->fencing_unavailable = TRI_TRUE;
		break;
	case W_PACEMAKERD: /* 2.1.5 only */
		doc->model->summary.daemon_state = attr_filled(attrs, W_STATE);
		doc->daemon_time = attr_stamp(attrs, W_LAST_UPDATED);
		break;
	case W_DISCONNECTED:
		v->disconnected = true;
		say(attr_slice(attrs, W_DESCRIPTION), v->errors, sizeof(v->errors));
		break;
	case W_STATUS:
		v->code = attr_int(attrs, W_CODE);
		say(attr_slice(attrs, W_MESSAGE), v->message, sizeof(v->message));
		break;
	default: break;
	}
}

static bool root_start(struct pacemaker_doc *doc, int word, const char *name, struct error *err)
{
	switch (word) {
	case W_PACEMAKER_RESULT:
		doc->model->api_version = attr_filled(&doc->attrs, W_API_VERSION);
		doc->model->omitted =
			pacemaker_request_omitted(attr_filled(&doc->attrs, W_REQUEST));
		return true;
	case W_CRM_MON: doc->model->version = attr_filled(&doc->attrs, W_VERSION); return true;
	case W_CIB: return error_set(err, "this is a CIB, not the output of crm_mon: use cib:PATH");
	default:
		return error_set(
			err, "the root element is <%s>, not <pacemaker-result> or <crm_mon>", name);
	}
}

/* The attribute that identifies an element and that it lacks, or NULL. crm_mon always prints these, and all that reads a status
 * relies on them. */
static const char *pacemaker_doc_missing_name(struct pacemaker_doc *doc, int word)
{
	enum pcmk_kind kind;
	const bool has_resources = doc->part == W_RESOURCES || doc->part == W_NODES;
	const bool needs_id = (has_resources && kind_of(word, &kind)) ||
			      (doc->part == W_NODE_HISTORY && word == W_RESOURCE_HISTORY) ||
			      (doc->part == W_TICKETS && word == W_TICKET);
	if (needs_id)
		return attr_slice(&doc->attrs, W_ID).len == 0 ? "id" : NULL;
	const bool has_nodes =
		has_resources || doc->part == W_NODE_HISTORY || doc->part == W_NODE_ATTRIBUTES;
	if (has_nodes && word == W_NODE && pacemaker_row_node_name(&doc->attrs) == NULL)
		return "name";
	return NULL;
}

static void pacemaker_doc_keep_resource(struct pacemaker_doc *doc, size_t row)
{
	struct pcmk_resource *r = vec_push(&doc->tree.resources, sizeof(*r));
	*r = doc->earlier->resources[row];
	r->parent = -1;
	r->depth = 0;
	r->instance = -1;
	place(&doc->tree, r);
	doc->tree.names.count = 0;
}

static void pacemaker_doc_keep_history(struct pacemaker_doc *doc, size_t row)
{
	struct pcmk_history *history = vec_push(&doc->history, sizeof(*history));
	*history = doc->earlier->history[row];
	history->node = doc->here;
}

/* Adds the rows of the earlier model that the current element refers to. */
static bool pacemaker_doc_keep_rows(struct pacemaker_doc *doc, int word, struct error *err)
{
	const bool has_resources = word == W_KEPT_RESOURCES;
	const int64_t first = attr_int(&doc->attrs, W_FIRST);
	const int64_t end = first + attr_int(&doc->attrs, W_NUMBER);
	bool fits = doc->part == W_NODE_HISTORY && doc->depth == DEPTH_OF_NODE &&
		    end <= (int64_t)doc->earlier->history_count;
	if (has_resources)
		fits = doc->part == W_RESOURCES && doc->depth >= 2 &&
		       end <= (int64_t)doc->earlier->resource_count;
	if (!fits || first < 0)
		return error_set(err, "the status is malformed: a row is misplaced");
	for (int64_t row = first; row < end; row++) {
		if (has_resources)
			pacemaker_doc_keep_resource(doc, (size_t)row);
		else
			pacemaker_doc_keep_history(doc, (size_t)row);
	}
	return true;
}

static bool on_start(void *user, int word, const char *name, struct error *err)
{
	struct pacemaker_doc *doc = user;
	if (doc->depth == 0 && !root_start(doc, word, name, err))
		return false;
	if ((word == W_KEPT_RESOURCES || word == W_KEPT_HISTORY) && doc->earlier != NULL &&
	    !pacemaker_doc_keep_rows(doc, word, err))
		return false;
	if (doc->depth == 1)
		part_start(doc, word);
	const char *missing = doc->depth < 2 ? NULL : pacemaker_doc_missing_name(doc, word);
	if (missing != NULL)
		return error_set(err, "the status is malformed: <%s> has no %s", name, missing);
	if (doc->depth >= 2 && doc->part != XML_WORD_UNKNOWN && parts[doc->part].start != NULL)
		parts[doc->part].start(doc, word);
	doc->depth++;
	return true;
}

static bool on_end(void *user, int word, UNUSED struct error *err)
{
	struct pacemaker_doc *doc = user;
	doc->depth--;
	if (doc->depth >= 2 && doc->part != XML_WORD_UNKNOWN && parts[doc->part].end != NULL)
		parts[doc->part].end(doc, word);
	return true;
}

static void on_text(void *user, struct slice text)
{
	struct pacemaker_doc *doc = user;
	if (doc->errors.len + text.len < ERRORS_MAX)
		bytes_append(&doc->errors, text.s, text.len);
}

static const char *const words[W_COUNT] = {
#define PACEMAKER_WORD(symbol, name) [W_##symbol] = name,
	PACEMAKER_WORDS(PACEMAKER_WORD)
#undef PACEMAKER_WORD
};

static const struct xml_handler handler = { on_start, on_end, on_text };

/* `doc` has only its reader. */
static void pacemaker_doc_begin(struct pacemaker_doc *doc, struct arena *arena,
				const struct zone *zone)
{
	doc->arena = arena;
	doc->intern = intern_new(arena);
	doc->attrs.attributes = xml_reader_attributes(doc->reader);
	doc->attrs.arena = arena;
	doc->attrs.intern = doc->intern;
	doc->attrs.zone = zone;
	doc->tree.arena = arena;
	doc->tree.attrs = &doc->attrs;
	doc->daemon_time.ms = CLOCK_UNKNOWN;
	doc->verdict.code = -1;
	doc->model = arena_alloc(arena, sizeof(*doc->model));
	doc->model->summary = pacemaker_unknown_summary();
}

struct pacemaker_doc *pacemaker_doc_new(struct arena *arena, const struct zone *zone)
{
	struct pacemaker_doc *doc = xcalloc(1, sizeof(*doc));
	doc->reader = xml_reader_new(words, W_COUNT, &handler, doc);
	pacemaker_doc_begin(doc, arena, zone);
	return doc;
}

/* Frees everything but the reader. */
static void pacemaker_doc_done(struct pacemaker_doc *doc)
{
	intern_free(doc->intern);
	vec_done(&doc->tree.resources);
	vec_done(&doc->tree.open);
	vec_done(&doc->tree.names);
	bytes_done(&doc->errors);
	vec_done(&doc->nodes);
	vec_done(&doc->history);
	vec_done(&doc->operations);
	vec_done(&doc->attributes);
	vec_done(&doc->runs);
	vec_done(&doc->failures);
	vec_done(&doc->fencing);
	vec_done(&doc->bans);
	vec_done(&doc->tickets);
}

void pacemaker_doc_restart(struct pacemaker_doc *doc, struct arena *arena, const struct zone *zone)
{
	struct xml_reader *reader = doc->reader;
	pacemaker_doc_done(doc);
	xml_reader_restart(reader);
	xml_reader_want_text(reader, false);
	*doc = (struct pacemaker_doc){ .reader = reader };
	pacemaker_doc_begin(doc, arena, zone);
}

void pacemaker_doc_free(struct pacemaker_doc *doc)
{
	if (doc == NULL)
		return;
	xml_reader_free(doc->reader);
	pacemaker_doc_done(doc);
	free(doc);
}

void pacemaker_doc_set_earlier(struct pacemaker_doc *doc, const struct pacemaker *earlier)
{
	doc->earlier = earlier;
}

bool pacemaker_doc_feed(struct pacemaker_doc *doc, const char *data, size_t len, struct error *err)
{
	return xml_reader_feed(doc->reader, data, len, err);
}

/* Gives each node the attributes that stand under its name. */
static void join_attributes(struct pacemaker_doc *doc)
{
	struct pcmk_node *nodes = doc->nodes.items;
	const struct attribute_run *runs = doc->runs.items;
	struct map by_name = { 0 };
	for (size_t i = 0; i < doc->nodes.count; i++)
		map_add(&by_name, nodes[i].name, i);
	for (size_t i = 0; i < doc->runs.count; i++) {
		size_t at = map_get(&by_name, runs[i].node);
		if (at == MAP_NONE)
			continue;
		nodes[at].attributes = runs[i].attributes;
		nodes[at].attribute_count = runs[i].count;
	}
	map_done(&by_name);
}

/* A guest node is a bundle's where its container is a member of a bundle's replica. With -n a bundle that
 * is wholly active is not printed; then only the names tell. */
static void tell_bundle_nodes(struct pacemaker_doc *doc)
{
	struct pcmk_node *nodes = doc->nodes.items;
	const struct pcmk_resource *resources = doc->tree.resources.items;
	struct map members = { 0 };
	for (size_t i = 0; i < doc->tree.resources.count; i++) {
		const struct pcmk_resource *r = &resources[i];
		if (r->parent >= 0 && resources[r->parent].kind == PCMK_REPLICA)
			map_add(&members, r->id, i);
	}
	for (size_t i = 0; i < doc->nodes.count; i++) {
		if (nodes[i].type == PCMK_NODE_GUEST &&
		    (map_get(&members, nodes[i].container) != MAP_NONE ||
		     pcmk_is_bundle_guest(nodes[i].name, nodes[i].container)))
			nodes[i].type = PCMK_NODE_BUNDLE;
	}
	map_done(&members);
}

/* Moves a growing array to its place in the model. */
static const void *settle(struct pacemaker_doc *doc, struct vec *vec, size_t size, size_t *count)
{
	*count = vec->count;
	return vec_give(vec, size, doc->arena);
}

static void settle_all(struct pacemaker_doc *doc)
{
	struct pacemaker *m = doc->model;
	m->nodes = settle(doc, &doc->nodes, sizeof(*m->nodes), &m->node_count);
	m->resources = settle(doc, &doc->tree.resources, sizeof(*m->resources), &m->resource_count);
	m->history = settle(doc, &doc->history, sizeof(*m->history), &m->history_count);
	m->failures = settle(doc, &doc->failures, sizeof(*m->failures), &m->failure_count);
	m->fencing = settle(doc, &doc->fencing, sizeof(*m->fencing), &m->fencing_count);
	m->bans = settle(doc, &doc->bans, sizeof(*m->bans), &m->ban_count);
	m->tickets = settle(doc, &doc->tickets, sizeof(*m->tickets), &m->ticket_count);
}

const struct pacemaker *pacemaker_doc_end(struct pacemaker_doc *doc,
					  struct pacemaker_verdict *verdict, struct error *err)
{
	if (!xml_reader_end(doc->reader, err))
		return NULL;
	join_attributes(doc);
	repeats_drop(&doc->tree.resources);
	tell_bundle_nodes(doc);
	settle_all(doc);

	struct pacemaker_verdict *v = &doc->verdict;
	if (doc->errors.len > 0)
		text_one_line(doc->errors.data, doc->errors.len, v->errors, sizeof(v->errors));
	v->taken_ms = doc->model->summary.last_update.ms;
	if (v->taken_ms == CLOCK_UNKNOWN)
		v->taken_ms = doc->daemon_time.ms;
	v->zoneless_ms = CLOCK_UNKNOWN;
	if (v->taken_ms == CLOCK_UNKNOWN)
		clock_parse(doc->model->summary.last_update.text, &zone_utc, &v->zoneless_ms);
	*verdict = *v;
	return doc->model;
}
