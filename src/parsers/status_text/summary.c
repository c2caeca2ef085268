/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The summary of a status: the DC, the times, the counts and the cluster-wide modes. */

#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "parsers/status_text/reader.h"

/* "ash (1) (version 2.1.5) - MIXED-VERSION partition with quorum"; before 1.1.13 the version has its own line. */
static void summary_read_dc(struct status_reader *reader, const char *s)
{
	struct pcmk_summary *summary = &reader->model->summary;
	struct slice name = scan_until(&s, " ");
	if (name.len == 0)
		return;
	summary->dc_present = tri_of(!scan_is(name, "NONE"));
	if (summary->dc_present == TRI_FALSE)
		return;
	summary->dc = status_text_reader_copy(reader, name);
	struct slice version = scan_value(s, "(version ");
	if (!scan_is(version, "unknown"))
		summary->dc_version = status_text_reader_copy(reader, version);
	if (strstr(s, "with quorum") != NULL)
		summary->quorate = TRI_TRUE;
	if (strstr(s, "WITHOUT") != NULL)
		summary->quorate = TRI_FALSE;
	if (strstr(s, "MIXED-VERSION") != NULL)
		summary->mixed_version = TRI_TRUE;
}

/* The time at the start of a text, up to the words that may follow it. */
static struct slice summary_time_span(const char *s)
{
	static const char *const ends[] = { "by ", "via ", " on ", "Last change:" };
	struct slice span = { s, strlen(s) };
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		const char *end = memmem(s, span.len, ends[i], strlen(ends[i]));
		if (end != NULL)
			span.len = (size_t)(end - s);
	}
	return span;
}

/* "Tue Nov 3 04:01:00 2026 by root via cibadmin on ash" */
static void summary_read_change(struct status_reader *reader, const char *s)
{
	struct pcmk_summary *summary = &reader->model->summary;
	summary->last_change = status_text_reader_time(reader, summary_time_span(s));
	/* It is in the zone of the node that wrote it. */
	summary->last_change.ms = CLOCK_UNKNOWN;
	summary->change_user = status_text_reader_copy(reader, scan_value(s, "by "));
	summary->change_client = pcmk_change_client(
		summary->change_user, status_text_reader_copy(reader, scan_value(s, "via ")));
	summary->change_origin = status_text_reader_copy(reader, scan_value(s, " on "));
}

/* 1.1.13 to 1.1.15 print both times on one line. */
static void summary_read_update(struct status_reader *reader, const char *s)
{
	reader->model->summary.last_update = status_text_reader_time(reader, summary_time_span(s));
	const char *change = strstr(s, "Last change:");
	if (change == NULL)
		reader->writer = status_text_reader_copy(reader, scan_value(s, " on "));
	if (change != NULL && scan_take(&change, "Last change:"))
		summary_read_change(reader, change);
}

/* "2 nodes and 5 resources configured", "5 resource instances configured (1 DISABLED, 2 BLOCKED from …)" */
static void summary_read_counts(struct pcmk_summary *summary, const char *s)
{
	while (*s != '\0') {
		scan_take(&s, "(");
		int32_t number = scan_number(&s);
		if (number < 0)
			scan_until(&s, " ");
		else if (scan_take(&s, "node"))
			summary->nodes_configured = number;
		else if (scan_take(&s, "resources DISABLED") || scan_take(&s, "DISABLED"))
			summary->resources_disabled = number;
		else if (scan_take(&s, "BLOCKED"))
			summary->resources_blocked = number;
		else if (scan_take(&s, "resource") && summary->resources_configured < 0)
			summary->resources_configured = number;
	}
}

enum status_read status_text_summary_read(struct status_reader *reader,
					  const struct status_entry *entry)
{
	struct pcmk_summary *summary = &reader->model->summary;
	const char *value = entry->text;
	if (reader->nodes.count + reader->resources.count + reader->failures.count > 0 ||
	    (reader->has_kind[entry->kind] && entry->kind != ENTRY_COUNT))
		return STATUS_READ_REPEATED;
	scan_until(&value, ":");
	scan_take(&value, ":");
	switch (entry->kind) {
	case ENTRY_STACK:
		summary->stack = status_text_reader_copy(reader, scan_until(&value, "("));
		break;
	case ENTRY_DC: summary_read_dc(reader, value); break;
	case ENTRY_VERSION:
		summary->dc_version = status_text_reader_copy(reader, scan_until(&value, " "));
		break;
	case ENTRY_UPDATED: summary_read_update(reader, value); break;
	case ENTRY_CHANGED: summary_read_change(reader, value); break;
	case ENTRY_COUNT: summary_read_counts(summary, entry->text); break;
	case ENTRY_UNMANAGED: summary->maintenance_mode = TRI_TRUE; break;
	case ENTRY_NO_FENCE_DEVICE: summary->stonith_enabled = TRI_TRUE; break;
	case ENTRY_STOP_ALL:
		summary->maintenance_mode = TRI_FALSE;
		summary->stop_all_resources = TRI_TRUE;
		break;
	default: break;
	}
	return STATUS_READ_OK;
}
