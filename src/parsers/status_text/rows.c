/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The sections that a status has only on request: fail counts, operations, fencing, tickets and bans. */

#include <string.h>

#include "base/clock.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/cluster_log.h"
#include "parsers/status_text/reader.h"

void status_text_rows_end(struct status_reader *reader)
{
	if (reader->history.count == 0)
		return;
	struct pcmk_history *last = vec_last(&reader->history, sizeof(*last));
	last->operation_count = reader->operations.count;
	last->operations =
		vec_move(&reader->operations, sizeof(struct pcmk_operation), reader->arena);
}

/* The first word of an entry, without a colon at its end. */
static const char *status_text_rows_scan_id(struct status_reader *reader, const char **s)
{
	struct slice id = scan_until(s, " ");
	id.len -= slice_ends(id, ":");
	return status_text_reader_copy(reader, id);
}

/* "vip: migration-threshold=3 fail-count=2 last-failure='Tue Nov 3 04:02:00 2026'" */
enum status_read status_text_rows_read_fail_count(struct status_reader *reader,
						  const struct status_entry *entry)
{
	const char *s = entry->text;
	const char *resource = status_text_rows_scan_id(reader, &s);
	if (resource == NULL || reader->node == NULL)
		return STATUS_READ_MALFORMED;
	status_text_rows_end(reader);
	VEC_ADD(&reader->history, struct pcmk_history, .node = reader->node, .resource = resource,
		.migration_threshold = scan_value_number(s, "migration-threshold="),
		.fail_count = scan_value_number(s, "fail-count="),
		.last_failure = status_text_reader_time(reader, scan_value(s, "last-failure=")),
		.orphaned = tri_of(scan_take(&s, "orphan")));
	return STATUS_READ_OK;
}

/* "(12) monitor: interval="10000ms" last-rc-change="…" exec-time="17ms" queue-time="3ms" rc=7 (not running)" */
enum status_read status_text_rows_read_operation(struct status_reader *reader,
						 const struct status_entry *entry)
{
	const char *s = entry->text;
	int32_t call = scan_value_number(s, "(");
	scan_parentheses(&s);
	const char *task = status_text_rows_scan_id(reader, &s);
	if (task == NULL || reader->history.count == 0)
		return STATUS_READ_MALFORMED;
	const char *words = strchr(s, '(');
	VEC_ADD(&reader->operations, struct pcmk_operation, .task = task, .call = call,
		.rc_text = words == NULL
				   ? NULL
				   : status_text_reader_copy(reader, scan_parentheses(&words)),
		.last_change = status_text_reader_time(reader, scan_value(s, "last-rc-change=")),
		.interval_ms = scan_value_number(s, "interval="),
		.exec_ms = scan_value_number(s, "exec-time="),
		.queue_ms = scan_value_number(s, "queue-time="), .rc = scan_value_number(s, "rc="));
	return STATUS_READ_OK;
}

/* Takes "by elm for pacemaker-controld.7@elm last", which precedes the result from 2.1.3 on. */
static void status_text_rows_scan_parties(struct status_reader *reader,
					  struct pcmk_fencing *fencing, const char **s)
{
	if (scan_take(s, "by"))
		fencing->delegate = status_text_reader_copy(reader, scan_until(s, " "));
	if (scan_take(s, "for")) {
		fencing->client = status_text_reader_copy(reader, scan_until(s, "@"));
		scan_take(s, "@");
		fencing->origin = status_text_reader_copy(reader, scan_until(s, " "));
	}
	scan_take(s, "last");
}

/* ": delegate=elm, client=pacemaker-controld.7, origin=elm, last-failed='…'" */
static void status_text_rows_read_fencing_fields(struct status_reader *reader,
						 struct pcmk_fencing *fencing, const char *s)
{
	const char *time = strstr(s, "='");
	fencing->delegate = status_text_reader_copy(reader, scan_value(s, "delegate="));
	fencing->client = status_text_reader_copy(reader, scan_value(s, "client="));
	fencing->origin = status_text_reader_copy(reader, scan_value(s, "origin="));
	if (time != NULL)
		fencing->completed = status_text_reader_time(reader, scan_value(time, "="));
}

/* "reboot of ash failed: …", "turning off of ash by elm for … last successful at TIME" */
enum status_read status_text_rows_read_fencing(struct status_reader *reader,
					       const struct status_entry *entry)
{
	struct pcmk_fencing fencing = { .action = "reboot", .completed.ms = CLOCK_UNKNOWN };
	const char *s = entry->text;
	if (scan_take(&s, "turning off of") || scan_take(&s, "off of"))
		fencing.action = "off";
	else if (!scan_take(&s, "reboot of") &&
		 (scan_take(&s, "unfencing of") || scan_take(&s, "on of")))
		fencing.action = "on";
	fencing.target = status_text_reader_copy(reader, scan_until(&s, " "));
	status_text_rows_scan_parties(reader, &fencing, &s);
	if (scan_take(&s, "successful"))
		fencing.status = "success";
	else if (scan_take(&s, "failed"))
		fencing.status = "failed";
	else if (scan_take(&s, "pending"))
		fencing.status = "pending";
	if (fencing.target == NULL || fencing.status == NULL)
		return STATUS_READ_MALFORMED;
	struct slice reason = scan_parentheses(&s);
	fencing.exit_reason = log_plain(reason.s, reason.len, reader->intern);
	if (scan_take(&s, "at"))
		fencing.completed = status_text_reader_time(reader, scan_until(&s, "("));
	else if (*s == ':')
		status_text_rows_read_fencing_fields(reader, &fencing, s);
	fencing.outcome =
		pacemaker_fencing_classify(fencing.status, fencing.action, fencing.delegate);
	VEC_PUSH(&reader->fencing, struct pcmk_fencing, fencing);
	return STATUS_READ_OK;
}

/* "site-a: revoked [standby] last-granted="…"" */
enum status_read status_text_rows_read_ticket(struct status_reader *reader,
					      const struct status_entry *entry)
{
	const char *s = entry->text;
	const char *id = status_text_rows_scan_id(reader, &s);
	if (id == NULL)
		return STATUS_READ_MALFORMED;
	const char *status = scan_take(&s, "granted") ? "granted" : "revoked";
	VEC_ADD(&reader->tickets, struct pcmk_ticket, .id = id, .status = status,
		.standby = tri_of(strstr(s, "[standby]") != NULL),
		.last_granted = status_text_reader_time(reader, scan_value(s, "last-granted=")),
		.expires_ms = CLOCK_UNKNOWN);
	return STATUS_READ_OK;
}

/* "cli-ban-db prevents db from running in Promoted role on ash". crm_mon lists every negative score without printing it, so only
 * the constraints of `crm_resource --ban` and of DRBD are known to be bans. */
enum status_read status_text_rows_read_ban(struct status_reader *reader,
					   const struct status_entry *entry)
{
	const char *s = entry->text;
	const struct pcmk_ban ban = {
		.id = status_text_reader_copy(reader, scan_until(&s, " ")),
		.resource = status_text_reader_copy(reader, scan_value(entry->text, " prevents ")),
		.node = status_text_reader_copy(reader, scan_value(entry->text, " on ")),
		.score = -PCMK_INFINITY,
		.promoted_only = tri_of(strstr(entry->text, " running on ") == NULL),
	};
	if (ban.resource == NULL || ban.node == NULL)
		return STATUS_READ_MALFORMED;
	if (text_has_prefix(entry->text, "cli-ban-") || cib_is_drbd_fence(ban.id))
		VEC_PUSH(&reader->bans, struct pcmk_ban, ban);
	return STATUS_READ_OK;
}
