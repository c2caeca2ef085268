/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of reading one status, and the readers of its entries. Inside of src/parsers/status_text. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"
#include "model/pacemaker.h"
#include "parsers/status_text/entries.h"
#include "parsers/status_text/scan.h"

struct arena;
struct intern;
struct zone;

/* A clone or bundle, what is in it, and the primitives in that. */
#define STATUS_DEPTH_MAX 2

/* A group, clone, bundle or replica whose members may follow. */
struct status_set {
	int32_t index; /* of its resource */
	int32_t members;
	size_t indent;
	size_t member_indent; /* of its first member */
	const char *child; /* CLONE: the id of what it clones, or NULL */
};

/* The tables of SAPHanaSR-showAttr, for hana_tables.c. */
struct status_tables {
	const char *header; /* of the current one; NULL: there is none yet */
	unsigned current;
	unsigned seen; /* a bit for each */
	bool lacks_host; /* the row of one that runs HANA could not be read */
	struct vec cells;
};

struct status_reader {
	struct arena *arena;
	struct intern *intern;
	const struct zone *zone; /* of times that name none, or NULL */
	struct pacemaker *model;

	bool has_kind[ENTRY_KIND_COUNT];
	bool has_section[STATUS_SECTION_COUNT];
	const char *writer; /* the node on which the status was written, or NULL */
	const char *node; /* that the following entries are of, or NULL */
	size_t node_indent;

	struct vec nodes; /* struct pcmk_node */
	struct map node_names; /* to their index */
	struct vec attributes; /* struct pcmk_attribute, of `node` */

	struct vec resources; /* struct pcmk_resource */
	struct map top_ids; /* of the outermost resources */
	struct status_set sets[STATUS_DEPTH_MAX];
	size_t depth;
	int64_t instances; /* as crm_mon counts them, at least */
	bool is_abridged; /* one line stands for an unknown number of instances */
	bool is_flat; /* the indentation was lost */
	size_t unread; /* lines that were not understood */

	struct vec history; /* struct pcmk_history */
	struct vec operations; /* struct pcmk_operation, of the last history */
	struct vec failures; /* struct pcmk_failure */
	struct vec fencing; /* struct pcmk_fencing */
	struct vec tickets; /* struct pcmk_ticket */
	struct vec bans; /* struct pcmk_ban */
	struct status_tables tables;
};

enum status_read {
	STATUS_READ_OK = 0,
	STATUS_READ_MALFORMED,
	STATUS_READ_REPEATED, /* the entry begins another status, and nothing was changed */
};

/* reader.c. A copy in the arena; NULL for an empty span. */
const char *status_text_reader_copy(struct status_reader *reader, struct slice span);
struct stamp status_text_reader_time(struct status_reader *reader, struct slice span);

/* summary.c */
enum status_read status_text_summary_read(struct status_reader *reader,
					  const struct status_entry *entry);

/* nodes.c */
enum status_read status_text_nodes_read_list(struct status_reader *reader,
					     const struct status_entry *entry);
enum status_read status_text_nodes_read_one(struct status_reader *reader,
					    const struct status_entry *entry);
enum status_read status_text_nodes_read_title(struct status_reader *reader,
					      const struct status_entry *entry);
enum status_read status_text_nodes_read_attribute(struct status_reader *reader,
						  const struct status_entry *entry);
/* Adds a member, unless the status has it already. */
void status_text_nodes_add_unlisted(struct status_reader *reader, const char *name, int8_t online,
				    bool is_standby);
/* Moves the reader's `attributes` to its `node`, in front of those that it has. */
void status_text_nodes_give_attributes(struct status_reader *reader);
void status_text_nodes_end(struct status_reader *reader);

/* hana_tables.c */
enum status_read hana_tables_read(struct status_reader *reader, const struct status_entry *entry);
/* Adds the hosts and their attributes. False if there are none. */
bool hana_tables_end(struct status_reader *reader);

/* resources.c */
enum status_read status_text_resources_read_set(struct status_reader *reader,
						const struct status_entry *entry);
enum status_read status_text_resources_read_instances(struct status_reader *reader,
						      const struct status_entry *entry);
enum status_read status_text_resources_read_primitive(struct status_reader *reader,
						      const struct status_entry *entry);
void status_text_resources_end(struct status_reader *reader);
/* Whether abridged clones and bundles can account for the instances that the summary counts and no line shows. */
bool status_text_resources_may_be_abridged(const struct status_reader *reader, int64_t missing);

/* failures.c */
enum status_read status_text_failures_read(struct status_reader *reader,
					   const struct status_entry *entry);

/* rows.c */
enum status_read status_text_rows_read_fail_count(struct status_reader *reader,
						  const struct status_entry *entry);
enum status_read status_text_rows_read_operation(struct status_reader *reader,
						 const struct status_entry *entry);
enum status_read status_text_rows_read_fencing(struct status_reader *reader,
					       const struct status_entry *entry);
enum status_read status_text_rows_read_ticket(struct status_reader *reader,
					      const struct status_entry *entry);
enum status_read status_text_rows_read_ban(struct status_reader *reader,
					   const struct status_entry *entry);
void status_text_rows_end(struct status_reader *reader);
