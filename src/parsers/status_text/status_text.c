/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the text of `crm_mon -1`, `pcs status` and `crm status` into holter's model. */

#include "parsers/status_text/status_text.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/intern.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/text.h"
#include "parsers/status_text/reader.h"

struct status_text {
	const struct zone *zone;
	struct arena *arena; /* for the texts of the entries */
	struct vec entries; /* struct status_entry */
	size_t next;
};

static void status_text_take(void *user, const struct status_entry *entry)
{
	struct status_text *text = user;
	if (entry->section == STATUS_SIMULATED)
		return;
	struct status_entry *copy = vec_push(&text->entries, sizeof(*copy));
	*copy = *entry;
	copy->text = arena_strdup(text->arena, entry->text);
}

struct status_text *status_text_new(const char *data, size_t len, const struct zone *zone)
{
	struct status_text *text = xcalloc(1, sizeof(*text));
	struct status_entries entries = { .take = status_text_take, .user = text };
	text->zone = zone;
	text->arena = arena_new();
	LINES_FOREACH (line, (struct slice){ data, len })
		status_text_entries_line(&entries, line.s, line.len);
	status_text_entries_end(&entries);
	return text;
}

void status_text_free(struct status_text *text)
{
	vec_done(&text->entries);
	arena_free(text->arena);
	free(text);
}

static enum status_read status_text_read_entry(struct status_reader *reader,
					       const struct status_entry *entry)
{
	switch (entry->kind) {
	case ENTRY_HEADING: reader->depth = 0; return STATUS_READ_OK;
	case ENTRY_NODES: return status_text_nodes_read_list(reader, entry);
	case ENTRY_NODE: return status_text_nodes_read_one(reader, entry);
	case ENTRY_OF_NODE: return status_text_nodes_read_title(reader, entry);
	case ENTRY_ATTRIBUTE: return status_text_nodes_read_attribute(reader, entry);
	case ENTRY_GROUP:
	case ENTRY_CLONE:
	case ENTRY_PROMOTABLE:
	case ENTRY_BUNDLE:
	case ENTRY_REPLICA: return status_text_resources_read_set(reader, entry);
	case ENTRY_INSTANCES: return status_text_resources_read_instances(reader, entry);
	case ENTRY_RESOURCE: return status_text_resources_read_primitive(reader, entry);
	case ENTRY_FAILURE: return status_text_failures_read(reader, entry);
	case ENTRY_FAIL_COUNT: return status_text_rows_read_fail_count(reader, entry);
	case ENTRY_OPERATION: return status_text_rows_read_operation(reader, entry);
	case ENTRY_FENCING: return status_text_rows_read_fencing(reader, entry);
	case ENTRY_TICKET: return status_text_rows_read_ticket(reader, entry);
	case ENTRY_BAN: return status_text_rows_read_ban(reader, entry);
	case ENTRY_TABLE: return hana_tables_read(reader, entry);
	case ENTRY_FILLER: return STATUS_READ_OK;
	case ENTRY_UNKNOWN: return STATUS_READ_MALFORMED;
	default: return status_text_summary_read(reader, entry);
	}
}

/* Whether the next entry is a heading of failures with none under it. crm_mon prints no such heading. */
static bool status_text_lacks_failures(const struct status_text *text)
{
	const struct status_entry *entry =
		(const struct status_entry *)text->entries.items + text->next;
	if (entry->kind != ENTRY_HEADING || !text_has_prefix(entry->text, "Failed "))
		return false;
	return text->next + 1 == text->entries.count ||
	       (entry[1].kind != ENTRY_FAILURE && entry[1].kind != ENTRY_FENCING);
}

/* Reads entries up to the next status. Returns the sections in which one was not understood, as PCMK_OMITS_*. */
static unsigned status_text_read_entries(struct status_text *text, struct status_reader *reader)
{
	const struct status_entry *entries = text->entries.items;
	unsigned damaged = 0;
	for (; text->next < text->entries.count; text->next++) {
		const struct status_entry *entry = &entries[text->next];
		enum status_read read = status_text_read_entry(reader, entry);
		if (read == STATUS_READ_REPEATED)
			break;
		reader->has_kind[entry->kind] = true;
		reader->has_section[entry->section] = true;
		if (status_text_lacks_failures(text))
			damaged |= PCMK_OMITS_FAILURES;
		if (read == STATUS_READ_OK)
			continue;
		reader->unread++;
		if (entry->section == STATUS_FAILURES || entry->section == STATUS_FENCING)
			damaged |= PCMK_OMITS_FAILURES;
		else if (entry->section > STATUS_INACTIVE_RESOURCES)
			continue;
		else if (entry->section > STATUS_NODES || reader->resources.count > 0 ||
			 entry->kind == ENTRY_RESOURCE)
			damaged |= PCMK_OMITS_RESOURCES;
		else if (entry->section == STATUS_NODES || reader->nodes.count > 0)
			damaged |= PCMK_OMITS_NODES;
	}
	return damaged;
}

static bool status_text_has_section_after(const struct status_reader *reader,
					  enum status_section section)
{
	for (size_t i = section + 1; i < STATUS_SECTION_COUNT; i++) {
		if (reader->has_section[i])
			return true;
	}
	return false;
}

/* PCMK_OMITS_RESOURCES, PCMK_OMITS_INACTIVE, or 0 if all resources are listed. */
static unsigned status_text_omitted_resources(const struct status_reader *reader)
{
	const bool *has = reader->has_section;
	const int32_t configured = reader->model->summary.resources_configured;
	bool has_all = has[STATUS_ALL_RESOURCES] || has[STATUS_INACTIVE_RESOURCES];
	if (reader->model->grouped_by_node == TRI_TRUE)
		return has_all ? 0 : PCMK_OMITS_INACTIVE;
	if (configured >= 0 && reader->instances >= configured)
		return 0;
	bool goes_on = status_text_has_section_after(reader, STATUS_INACTIVE_RESOURCES);
	if (has_all && goes_on && (configured < 0 || reader->is_abridged))
		return 0;
	if (has_all && configured >= 0 &&
	    status_text_resources_may_be_abridged(reader, configured - reader->instances))
		return 0;
	if (has_all)
		return PCMK_OMITS_RESOURCES;
	/* Pacemaker 1.1 has no heading for the active resources. */
	if (has[STATUS_ACTIVE_RESOURCES] || (configured >= 0 && reader->resources.count > 0))
		return PCMK_OMITS_INACTIVE;
	return PCMK_OMITS_RESOURCES;
}

/* crm_mon leaves out an empty section. So a section that is missing is known to be empty only if it is printed by default, and the text
 * reaches its place. */
static unsigned status_text_omitted(const struct status_reader *reader)
{
	const bool *has = reader->has_section;
	const struct pcmk_summary *summary = &reader->model->summary;
	unsigned omitted = status_text_omitted_resources(reader) | PCMK_OMITS_BANS;
	if (summary->dc_present == TRI_UNKNOWN)
		omitted |= PCMK_OMITS_QUORUM;
	if (reader->nodes.count == 0 || (int64_t)reader->nodes.count < summary->nodes_configured)
		omitted |= PCMK_OMITS_NODES;
	if ((omitted & PCMK_OMITS_RESOURCES) != 0 && reader->failures.count == 0)
		omitted |= PCMK_OMITS_FAILURES;
	if (!has[STATUS_ATTRIBUTES])
		omitted |= PCMK_OMITS_ATTRIBUTES;
	if (!has[STATUS_TICKETS])
		omitted |= PCMK_OMITS_TICKETS;
	return omitted;
}

static struct pacemaker *status_text_new_model(struct arena *arena)
{
	struct pacemaker *model = arena_alloc(arena, sizeof(*model));
	model->is_text = true;
	model->summary = pacemaker_unknown_summary();
	return model;
}

static const void *status_text_give(struct status_reader *reader, struct vec *vec, size_t size,
				    size_t *count)
{
	*count = vec->count;
	return vec_give(vec, size, reader->arena);
}

/* Completes the model, and frees the rest. */
static void status_text_finish(struct status_reader *r, unsigned damaged)
{
	struct pacemaker *m = r->model;
	const unsigned in_tables = hana_tables_end(r) ? PCMK_OMITS_ATTRIBUTES : 0;
	status_text_nodes_end(r);
	status_text_resources_end(r);
	status_text_rows_end(r);
	m->omitted = (status_text_omitted(r) & ~in_tables) | damaged;
	m->has_history = tri_of(r->has_section[STATUS_HISTORY]);
	m->fencing_unavailable = tri_of(r->fencing.count == 0);
	/* No version shows a resource as managed in maintenance mode. */
	VEC_FOREACH (const struct pcmk_resource, resource, &r->resources) {
		if (resource->managed == TRI_TRUE && m->summary.maintenance_mode == TRI_UNKNOWN)
			m->summary.maintenance_mode = TRI_FALSE;
	}
	m->nodes = status_text_give(r, &r->nodes, sizeof(*m->nodes), &m->node_count);
	m->resources =
		status_text_give(r, &r->resources, sizeof(*m->resources), &m->resource_count);
	m->history = status_text_give(r, &r->history, sizeof(*m->history), &m->history_count);
	m->failures = status_text_give(r, &r->failures, sizeof(*m->failures), &m->failure_count);
	m->fencing = status_text_give(r, &r->fencing, sizeof(*m->fencing), &m->fencing_count);
	m->tickets = status_text_give(r, &r->tickets, sizeof(*m->tickets), &m->ticket_count);
	m->bans = status_text_give(r, &r->bans, sizeof(*m->bans), &m->ban_count);
	vec_done(&r->attributes);
	vec_done(&r->operations);
	map_done(&r->node_names);
	map_done(&r->top_ids);
	intern_free(r->intern);
}

bool status_text_next(struct status_text *text, struct arena *arena,
		      struct status_text_sample *sample)
{
	while (text->next < text->entries.count) {
		struct status_reader reader = { .arena = arena,
						.intern = intern_new(arena),
						.zone = text->zone,
						.model = status_text_new_model(arena) };
		status_text_finish(&reader, status_text_read_entries(text, &reader));
		const struct pacemaker *m = reader.model;
		*sample = (struct status_text_sample){ m, reader.unread, reader.is_flat };
		if (m->summary.dc_present != TRI_UNKNOWN ||
		    m->node_count + m->resource_count + m->failure_count + m->fencing_count > 0)
			return true;
	}
	return false;
}

bool status_text_has_log(const char *text, size_t len)
{
	LINES_FOREACH (line, (struct slice){ text, len }) {
		if (status_text_entries_is_log(line.s, line.len))
			return true;
	}
	return false;
}
