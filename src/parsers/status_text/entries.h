/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the entries of a status among other text, such as a mail or a log. An entry is one line of `crm_mon`, `pcs status` or `crm status`,
 * without its bullet, with one blank between two words, and joined again if it was wrapped. Pure.
 * Source: tools/crm_mon.c of Pacemaker 1.1, lib/pengine/pe_output.c of 2.0 to 3.0. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"

enum status_entry_kind {
	ENTRY_NONE = 0,
	/* The summary. */
	ENTRY_NAME, /* Cluster name: shop */
	ENTRY_TITLE, /* Cluster Summary: */
	ENTRY_STACK,
	ENTRY_DC,
	ENTRY_VERSION,
	ENTRY_UPDATED,
	ENTRY_CHANGED,
	ENTRY_COUNT, /* 2 nodes configured */
	ENTRY_UNMANAGED, /* *** Resource management is DISABLED *** */
	ENTRY_STOP_ALL,
	ENTRY_NO_FENCE_DEVICE, /* a warning of pcs */
	/* The rest. */
	ENTRY_HEADING,
	ENTRY_NODES, /* Online: [ ash elm ] */
	ENTRY_NODE, /* Node ash: standby */
	ENTRY_OF_NODE, /* Node: ash: (what follows is of this node) */
	ENTRY_GROUP,
	ENTRY_CLONE,
	ENTRY_PROMOTABLE, /* Master/Slave Set: */
	ENTRY_BUNDLE,
	ENTRY_REPLICA,
	ENTRY_INSTANCES, /* Started: [ ash elm ] */
	ENTRY_RESOURCE,
	ENTRY_ATTRIBUTE,
	ENTRY_FAIL_COUNT,
	ENTRY_OPERATION,
	ENTRY_FAILURE,
	ENTRY_FENCING,
	ENTRY_TICKET,
	ENTRY_BAN,
	ENTRY_TABLE, /* a line of SAPHanaSR-showAttr, with its blanks as they are */
	ENTRY_FILLER, /* says nothing about the state */
	ENTRY_UNKNOWN, /* has a bullet, or stands for omitted lines: "..." */
	ENTRY_KIND_COUNT
};

/* In the order in which they are printed. */
enum status_section {
	STATUS_NO_SECTION = 0,
	STATUS_NODES,
	STATUS_ALL_RESOURCES,
	STATUS_ACTIVE_RESOURCES,
	STATUS_INACTIVE_RESOURCES,
	STATUS_ATTRIBUTES,
	STATUS_HISTORY,
	STATUS_FAILURES,
	STATUS_FENCING,
	STATUS_TICKETS,
	STATUS_BANS,
	STATUS_DAEMONS, /* of pcs */
	STATUS_SIMULATED, /* of crm_simulate: a state that the cluster does not have */
	STATUS_SECTION_COUNT
};

struct status_entry {
	enum status_entry_kind kind;
	enum status_section section; /* of the last heading, which may be this entry */
	size_t indent;
	const char *text;
};

/* Zero-initialize. `take` may stay NULL. */
struct status_entries {
	void (*take)(void *user, const struct status_entry *entry); /* the entry is borrowed */
	void *user;

	bool is_inside; /* the last line that was not empty belongs to a status */
	struct status_entry held; /* may continue on the next line */
	struct bytes text; /* of `held` */
	size_t held_lines;
	size_t width; /* of the last line */
	struct bytes line;
};

/* Takes a line without its newline. Returns the kind of entry that it belongs to. */
enum status_entry_kind status_text_entries_line(struct status_entries *entries, const char *line,
						size_t len);

/* Passes on the last entry, and frees the memory. */
void status_text_entries_end(struct status_entries *entries);

/* Whether the words of a line are the header of a table of SAPHanaSR-showAttr. */
bool hana_tables_is_header(const char *words);

/* Whether a line begins with the time stamp of syslog, the journal or Pacemaker's log. */
bool status_text_entries_is_log(const char *line, size_t len);
