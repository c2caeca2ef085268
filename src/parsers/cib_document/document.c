/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a CIB as a stream, into a configuration tree and compact operation histories. */

#include "parsers/cib_document/document.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/intern.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/xml/reader.h"
#include "model/cib.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_document/histories.h"

/* The number of open elements around an element of the status. */
enum status_depth {
	DEPTH_PART = 1, /* <configuration>, <status> */
	DEPTH_STATE, /* <node_state>, <tickets> */
	DEPTH_OF_STATE, /* <lrm>, <transient_attributes> */
	DEPTH_LIST, /* <lrm_resources> */
	DEPTH_ENTRY, /* <lrm_resource> */
	DEPTH_OPERATION, /* <lrm_rsc_op> */
	DEPTH_COUNT
};

struct document_reader {
	struct arena *arena;
	struct arena *model; /* of a model of the configuration, or NULL */
	const struct document_follower *follower; /* or NULL */
	bool leaves_configuration; /* the follower does not want it */
	struct record_source source;
	const struct histories *histories; /* those that are not in the tree, or NULL */
	struct xml_reader *xml;
	struct cib_document *document;
	size_t depth; /* number of open elements */
	int path[DEPTH_COUNT]; /* words of the outermost open elements */
	struct element *tree; /* innermost open element that is kept as a tree, or NULL */
	size_t skipped; /* depth of the open element that is skipped with all in it; 0: none */
	size_t verbatim; /* the same for the element that is kept with all its names */
	struct vec states; /* struct status_node_state */
	struct vec entries; /* struct status_entry, of the open state */
	struct vec operations; /* struct status_operation, of the open entry */
	struct vec references; /* struct element *: those with an id-ref or a template */
};

/* The parameters that an operation declares private. NULL for a recording, which has hidden them already and declares all private. */
static const char *document_privates(const struct record_source *source)
{
	if (slice_begins(xml_attribute(source->attributes, SW_OP_SECURE_PARAMS), CIB_ALL_PRIVATE))
		return NULL;
	return record_shared(source, SW_OP_SECURE_PARAMS);
}

static void document_operation_start(struct document_reader *reader)
{
	struct status_operation *o = vec_push(&reader->operations, sizeof(*o));
	struct status_entry *entry = vec_last(&reader->entries, sizeof(*entry));
	/* All operations of a resource declare the same ones. */
	if (entry->privates == NULL)
		entry->privates = document_privates(&reader->source);
	if (reader->follower != NULL) {
		if (record_result(&reader->source, o))
			reader->follower->operation(reader->follower->user, entry, o,
						    &reader->source);
		reader->operations.count--;
		return;
	}
	const struct status_node_state *state = vec_last(&reader->states, sizeof(*state));
	bool is_wanted = reader->model == NULL || same_text(state->expected, "down") ||
			 xml_attribute(reader->source.attributes, SW_EXIT_REASON).len > 0;
	if (!is_wanted || !record_operation(&reader->source, o))
		reader->operations.count--;
	else if (o->changed_s > reader->document->latest_s)
		reader->document->latest_s = o->changed_s;
}

static void document_entry_end(struct document_reader *reader)
{
	struct status_entry *entry = vec_last(&reader->entries, sizeof(*entry));
	entry->count = reader->operations.count;
	entry->operations =
		vec_move(&reader->operations, sizeof(struct status_operation), reader->arena);
	bool is_wanted = reader->follower == NULL &&
			 (reader->model == NULL || entry->count > 0 || entry->privates != NULL);
	if (entry->id == NULL || !is_wanted)
		reader->entries.count--;
}

static void document_state_start(struct document_reader *reader)
{
	struct status_node_state *state = vec_add(&reader->states, sizeof(*state));
	*state = (struct status_node_state){
		.id = record_shared(&reader->source, SW_ID),
		.name = record_shared(&reader->source, SW_UNAME),
		.corosync_s = record_presence(&reader->source, SW_IN_CCM),
		.pacemaker_s = record_presence(&reader->source, SW_CRMD),
		.join = record_shared(&reader->source, SW_JOIN),
		.expected = record_shared(&reader->source, SW_EXPECTED),
		.origin = record_shared(&reader->source, SW_CRM_DEBUG_ORIGIN),
		.fenced_s = record_number(&reader->source, SW_NODE_FENCED, 0),
	};
	reader->entries.count = 0;
	if (reader->follower != NULL)
		reader->follower->state(reader->follower->user, state);
}

/* Hides secret parameters in the configuration: no state depends on them. In the status, the failures of a resource are
 * counted under its name, which may be "login". A model gets no secret at all. */
static const char *document_pair_value(const struct document_reader *reader,
				       const struct element *element)
{
	struct slice name = xml_attribute(reader->source.attributes, SW_NAME);
	struct slice value = xml_attribute(reader->source.attributes, SW_VALUE);
	bool is_configured = reader->path[DEPTH_PART] == SW_CONFIGURATION;
	bool is_parameter = is_configured && element->parent->word == SW_INSTANCE_ATTRIBUTES &&
			    element->parent->parent != NULL &&
			    element->parent->parent->word != SW_NODE;
	if (name.s == NULL)
		name = xml_attribute(reader->source.attributes, SW_ATTRIBUTE);
	if ((is_parameter || reader->model != NULL) && reader->follower == NULL && name.s != NULL &&
	    value.len > 0 && secret_is_pair(name.s, name.len, value.s, value.len)) {
		reader->document->hidden += is_configured;
		return CIB_MASK;
	}
	return arena_strndup(reader->model == NULL ? reader->arena : reader->model, value.s,
			     value.len);
}

/* Whether names that have no word are kept, too. */
static bool document_keeps_all(const struct document_reader *reader)
{
	return reader->follower != NULL || reader->verbatim > 0;
}

/* Whether a model needs all of an element: to show it, or to restore it after a change. */
static bool document_is_verbatim(const struct document_reader *reader, int word)
{
	if (reader->model == NULL || reader->tree == NULL)
		return false;
	return word == SW_CONSTRAINTS || word == SW_OP || word == SW_DATE_EXPRESSION ||
	       (reader->tree->word == SW_BUNDLE && word != SW_PRIMITIVE);
}

/* A model needs no ids of pairs. */
static bool document_is_needed(const struct document_reader *reader, int element, int attribute)
{
	return document_keeps_all(reader) ||
	       (attribute != XML_WORD_UNKNOWN &&
		!(reader->model != NULL && element == SW_NVPAIR && attribute == SW_ID));
}

/* Copies an attribute whose name has no word. */
static void document_copy_other(const struct document_reader *reader, size_t at,
				struct element_attribute *a)
{
	struct slice value;
	a->name = intern_string(reader->source.intern,
				xml_attribute_at(reader->source.attributes, at, &value));
	a->value = intern_bytes(reader->source.intern, value.s, value.len);
}

/* Adds an element below the innermost open one. */
static void document_tree_start(struct document_reader *reader, int word)
{
	const struct xml_attributes *given = reader->source.attributes;
	struct element *element = element_add(reader->tree, word, reader->arena);
	element->attributes =
		arena_array(reader->arena, given->count, sizeof(*element->attributes));
	for (size_t i = 0; i < given->count; i++) {
		int name = given->words[i];
		if (!document_is_needed(reader, word, name))
			continue;
		struct element_attribute *a = &element->attributes[element->attribute_count++];
		a->word = name;
		if (name == XML_WORD_UNKNOWN)
			document_copy_other(reader, i, a);
		else
			a->value = name == SW_VALUE && element->parent != NULL
					   ? document_pair_value(reader, element)
				   : name == SW_DESCRIPTION ? record_plain(&reader->source, name)
							    : record_shared(&reader->source, name);
		if (reader->follower == NULL && (name == SW_ID_REF || name == SW_TEMPLATE))
			VEC_PUSH(&reader->references, struct element *, element);
	}
	reader->tree = element;
}

/* Whether the present element is inside a <node_state>; the second: inside its list of resources. */
static bool document_is_in_state(const struct document_reader *reader)
{
	return reader->depth > DEPTH_STATE && reader->path[DEPTH_PART] == SW_STATUS &&
	       reader->path[DEPTH_STATE] == SW_NODE_STATE;
}

static bool document_is_in_list(const struct document_reader *reader)
{
	return document_is_in_state(reader) && reader->depth > DEPTH_LIST &&
	       reader->path[DEPTH_OF_STATE] == SW_LRM &&
	       reader->path[DEPTH_LIST] == SW_LRM_RESOURCES;
}

static void document_status_start(struct document_reader *reader, int word)
{
	bool in_state = document_is_in_state(reader);
	bool in_list = document_is_in_list(reader);
	if (reader->depth == DEPTH_STATE && word == SW_NODE_STATE) {
		document_state_start(reader);
	} else if (reader->depth == DEPTH_STATE && word == SW_TICKETS) {
		document_tree_start(reader, word);
		reader->document->tickets = reader->tree;
	} else if (in_state && reader->depth == DEPTH_OF_STATE && word == SW_TRANSIENT_ATTRIBUTES) {
		document_tree_start(reader, word);
		struct status_node_state *state = vec_last(&reader->states, sizeof(*state));
		state->attributes = reader->tree;
	} else if (in_list && reader->depth == DEPTH_ENTRY && word == SW_LRM_RESOURCE) {
		record_entry(&reader->source,
			     vec_push(&reader->entries, sizeof(struct status_entry)));
		reader->operations.count = 0;
	} else if (in_list && reader->depth == DEPTH_OPERATION && word == SW_LRM_RSC_OP &&
		   reader->path[DEPTH_ENTRY] == SW_LRM_RESOURCE) {
		document_operation_start(reader);
	}
}

static bool document_root_start(struct document_reader *reader, int word, const char *name,
				struct error *err)
{
	if (text_is_choice("pacemaker-result|crm_mon", name))
		return error_set(err, "this is the output of crm_mon, not a CIB: use file:PATH");
	if (word != SW_CIB)
		return error_set(err, "the root element is <%s>, not <cib>", name);
	document_tree_start(reader, word);
	reader->document->cib = reader->tree;
	reader->tree = NULL;
	if (reader->follower != NULL)
		reader->leaves_configuration =
			!reader->follower->root(reader->follower->user, reader->document->cib);
	return true;
}

/* Whether an element is skipped, with its content. Unneeded parts of the configuration have unknown names. */
static bool document_is_skipped(const struct document_reader *reader, int word)
{
	if (reader->depth == DEPTH_PART)
		return word == SW_CONFIGURATION && reader->leaves_configuration;
	return reader->depth == DEPTH_STATE && reader->tree != NULL && word == XML_WORD_UNKNOWN &&
	       reader->follower == NULL;
}

static bool document_on_start(void *user, int word, const char *name, struct error *err)
{
	struct document_reader *reader = user;
	if (reader->depth == 0 && !document_root_start(reader, word, name, err))
		return false;
	if (reader->depth < DEPTH_COUNT)
		reader->path[reader->depth] = word;
	if (reader->skipped == 0 && document_is_skipped(reader, word))
		reader->skipped = reader->depth;
	if (reader->skipped > 0) {
		reader->depth++;
		return true;
	}
	if (reader->verbatim == 0 && document_is_verbatim(reader, word))
		reader->verbatim = reader->depth;
	if (reader->depth == DEPTH_PART && word == SW_CONFIGURATION) {
		document_tree_start(reader, word);
		reader->document->configuration = reader->tree;
	} else if (reader->tree != NULL) {
		document_tree_start(reader, word);
		if (word == XML_WORD_UNKNOWN && document_keeps_all(reader))
			reader->tree->name = intern_string(reader->source.intern, name);
	} else if (reader->depth > DEPTH_PART && reader->path[DEPTH_PART] == SW_STATUS) {
		document_status_start(reader, word);
	}
	if (reader->depth == DEPTH_PART && word == SW_STATUS)
		reader->document->has_status = true;
	reader->depth++;
	return true;
}

static bool document_on_end(void *user, int word, UNUSED struct error *err)
{
	struct document_reader *reader = user;
	reader->depth--;
	if (reader->verbatim == reader->depth)
		reader->verbatim = 0;
	if (reader->skipped > 0) {
		if (reader->skipped == reader->depth)
			reader->skipped = 0;
	} else if (reader->tree != NULL) {
		reader->tree = reader->tree->parent;
		if (reader->follower != NULL && word == SW_CONFIGURATION)
			reader->follower->configuration(reader->follower->user,
							reader->document->configuration);
	} else if (reader->depth == DEPTH_STATE && reader->path[DEPTH_PART] == SW_STATUS &&
		   word == SW_NODE_STATE) {
		struct status_node_state *state = vec_last(&reader->states, sizeof(*state));
		state->count = reader->entries.count;
		state->entries =
			vec_move(&reader->entries, sizeof(struct status_entry), reader->arena);
		if (state->id == NULL)
			reader->states.count--;
		else if (reader->histories != NULL && state->count == 0)
			histories_lend(reader->histories, state);
	} else if (reader->depth == DEPTH_ENTRY && document_is_in_list(reader) &&
		   word == SW_LRM_RESOURCE) {
		document_entry_end(reader);
	}
	return true;
}

static const struct xml_handler handler = { document_on_start, document_on_end, NULL };

static void document_reader_begin(struct document_reader *reader, struct arena *arena,
				  struct arena *model)
{
	intern_free(reader->source.intern);
	reader->arena = arena;
	reader->model = model;
	reader->document = arena_alloc(arena, sizeof(*reader->document));
	reader->source = (struct record_source){
		.attributes = xml_reader_attributes(reader->xml),
		.intern = intern_new(model == NULL ? arena : model),
		.arena = arena,
	};
}

struct document_reader *document_reader_new(struct arena *arena, struct arena *model,
					    const struct document_follower *follower)
{
	const char *words[SW_COUNT];
	element_words(follower != NULL ? FOR_EVENTS
		      : model != NULL  ? FOR_MODEL
				       : FOR_STATUS,
		      words);
	struct document_reader *reader = xcalloc(1, sizeof(*reader));
	reader->follower = follower;
	reader->xml = xml_reader_new(words, SW_COUNT, &handler, reader);
	xml_reader_mend(reader->xml);
	document_reader_begin(reader, arena, model);
	return reader;
}

void document_reader_restart(struct document_reader *reader, struct arena *arena)
{
	xml_reader_restart(reader->xml);
	reader->depth = 0;
	reader->skipped = 0;
	reader->verbatim = 0;
	reader->tree = NULL;
	reader->states.count = 0;
	reader->references.count = 0;
	document_reader_begin(reader, arena, NULL);
}

void document_reader_free(struct document_reader *reader)
{
	if (reader == NULL)
		return;
	xml_reader_free(reader->xml);
	intern_free(reader->source.intern);
	vec_done(&reader->states);
	vec_done(&reader->entries);
	vec_done(&reader->operations);
	vec_done(&reader->references);
	free(reader);
}

bool document_reader_feed(struct document_reader *reader, const char *data, size_t len,
			  struct error *err)
{
	return xml_reader_feed(reader->xml, data, len, err);
}

bool document_reader_walk(struct document_reader *reader, const struct _xmlNode *cib,
			  const struct histories *histories, struct error *err)
{
	reader->histories = histories;
	return xml_reader_walk(reader->xml, cib, err);
}

size_t document_reader_take_rest(struct document_reader *reader)
{
	return xml_reader_take_rest(reader->xml);
}

size_t document_reader_repaired(const struct document_reader *reader)
{
	return xml_reader_mended(reader->xml);
}

/* Indexes the elements that others can name. Of several with one id, the first counts. */
static void document_index(struct element *parent, struct map *ids, struct vec *elements)
{
	static const int words[] = {
		SW_CLUSTER_PROPERTY_SET,
		SW_INSTANCE_ATTRIBUTES,
		SW_META_ATTRIBUTES,
		SW_NVPAIR,
		SW_OPERATIONS,
		SW_RESOURCE_SET,
		SW_RULE,
		SW_TEMPLATE,
		SW_UTILIZATION,
	};
	for (struct element *e = parent->child; e != NULL; e = e->next) {
		const char *id = element_get(e, SW_ID);
		size_t i = 0;
		while (i < ARRAY_SIZE(words) && words[i] != e->word)
			i++;
		if (id != NULL && i < ARRAY_SIZE(words) && map_add(ids, id, elements->count))
			VEC_PUSH(elements, struct element *, e);
		document_index(e, ids, elements);
	}
}

static void document_link_references(const struct document_reader *reader)
{
	struct element *const *references = reader->references.items;
	struct map ids = { 0 };
	struct vec elements = { 0 };
	if (reader->references.count > 0 && reader->document->configuration != NULL)
		document_index(reader->document->configuration, &ids, &elements);
	for (size_t i = 0; i < reader->references.count; i++) {
		const char *id = element_get(references[i], SW_ID_REF);
		int word = id == NULL ? SW_TEMPLATE : references[i]->word;
		size_t at = map_get(&ids, text_or(id, element_get(references[i], SW_TEMPLATE)));
		struct element *const *items = elements.items;
		const struct element *named = at < elements.count ? items[at] : NULL;
		if (named != NULL && named->word == word)
			references[i]->named = named;
	}
	map_done(&ids);
	vec_done(&elements);
}

const struct cib_document *document_reader_end(struct document_reader *reader, struct error *err)
{
	if (!xml_reader_end(reader->xml, err))
		return NULL;
	struct cib_document *document = reader->document;
	document_link_references(reader);
	document->state_count = reader->states.count;
	document->states =
		vec_give(&reader->states, sizeof(struct status_node_state), reader->arena);
	return document;
}
