/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps each reason for a failure to the step that fixes it, for servers and resources alike. */

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "diagnosis/remedy/relays.h"
#include "model/reason.h"
#include "model/units/log_step.h"
#include "model/units/services.h"

/* A step reads "BEFORE NAME on NODE AFTER". */
static const struct reason_fix {
	enum remedy_task task;
	const char *before;
	const char *after;
} fixes[REASON_KIND_COUNT] = {
	[REASON_DISK_FULL] = { MANUAL_FREE_SPACE, "free up space for", "" },
	[REASON_NO_INODES] = { MANUAL_FREE_SPACE, "delete unneeded files in", "" },
	[REASON_STORAGE] = { MANUAL_REPAIR_STORAGE, "repair the storage of", "" },
	[REASON_FILE_LIMIT] = { MANUAL_FIX_FILE, "raise the open file limit of", "" },
	[REASON_NO_MEMORY] = { MANUAL_FIX_FILE, "give", " more memory" },
	[REASON_PORT_TAKEN] = { MANUAL_FREE_PORT, "stop", ", or give it another port" },
	[REASON_NO_ADDRESS] = { MANUAL_FIX_FILE, "fix the bind address of",
				", or set ip_nonlocal_bind" },
	[REASON_CONFIG] = { MANUAL_FIX_FILE, "fix the configuration of", "" },
	[REASON_LOGIN] = { MANUAL_REPAIR_DATABASE, "check the account and connection limit for",
			   "" },
	[REASON_ACCESS_RULE] = { MANUAL_FIX_FILE, "allow the login in", ", and reload PostgreSQL" },
	[REASON_READ_ONLY] = { MANUAL_REPAIR_DATABASE, "leave",
			       " read-only until you know that no other copy is the primary" },
	[REASON_LOCKED] = { MANUAL_REPAIR_DATABASE, "end the transaction that is blocking", "" },
	[REASON_DETACHED] = { MANUAL_UNBLOCK, "check that", " can reach the primary and log in" },
	[REASON_ERROR] = { MANUAL_FIX_FILE, "fix the error logged by", "" },
	[REASON_PACKET_LOSS] = { MANUAL_REPAIR_LINK, "check the MTU between HAProxy and", "" },
};

static const char *reasons_fix_subject(const struct reason *reason)
{
	switch (reason->kind) {
	case REASON_DISK_FULL:
	case REASON_NO_INODES: return text_or(reason->subject, reason->name);
	case REASON_PORT_TAKEN: return reason->subject;
	case REASON_ACCESS_RULE: return "pg_hba.conf";
	case REASON_ERROR: return reason->text == NULL ? NULL : reason->name;
	default: return reason->name;
	}
}

bool remedy_put_reason_fix(struct remedy_finder *f, const struct reason *reason)
{
	if (reason == NULL)
		return false;
	if (relays_put_primary_check(f, reason))
		return true;
	const struct reason_fix *fix = &fixes[reason->kind];
	const char *subject = reasons_fix_subject(reason);
	if (fix->task == MANUAL_NONE || subject == NULL)
		return false;
	const bool is_fallback =
		f->problem->steps.count > 0 && f->problem->steps.items[0].kind == REMEDY_ACT;
	const char *place = arena_prefixed(f->arena, " on ", reason->node);
	remedy_manual_step(f, fix->task, fix->task == MANUAL_REPAIR_LINK ? reason->node : subject,
			   reason->node,
			   remedy_text(f, "%s %s%s%s", fix->before, subject, place, fix->after))
		->is_generic = reason->kind == REASON_ERROR && is_fallback;
	return true;
}

void remedy_put_log(struct remedy_finder *f, const struct reason *reason)
{
	const struct node_service *unit = reason->unit;
	const char *node = reason->node;
	if (unit == NULL || node == NULL)
		return;
	struct log_search search = { .lines = LOG_STEP_LINES };
	if (unit->logs.count > 0 && unit->logs.items[0][0] == '/') {
		search.paths = (struct log_search_list)LOG_SEARCH_ONE(unit->logs.items[0]);
	} else if (unit->container != NULL && text_is_choice("podman|docker", unit->engine)) {
		search.form = LOG_CONTAINER;
		search.engine = unit->engine;
		search.container = unit->container;
	} else if (unit->unit != NULL) {
		search.form = LOG_JOURNAL;
		search.units = (struct log_search_list)LOG_SEARCH_ONE(unit->unit);
	} else {
		return;
	}
	const char *text = remedy_text(f, "read the log of %s on %s", reason->name, node);
	remedy_put(f, log_step_make(f->arena, node, text, &search));
}

/* The rule has added the starts. They fail again while a disk is full or the port is taken. */
void remedy_for_down_unit(struct remedy_finder *f)
{
	const struct reason *reason = f->problem->reason;
	const struct remedy starts = f->problem->steps;
	if (reason == NULL || reason->kind == REASON_STOPPED)
		return;
	f->problem->steps = (struct remedy){ 0 };
	const bool persists = reason->subject != NULL && remedy_put_reason_fix(f, reason);
	for (size_t i = 0; i < starts.count; i++)
		remedy_put(f, starts.items[i]);
	if (!persists && !remedy_put_reason_fix(f, reason))
		remedy_put_log(f, reason);
}
