/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the history of fencing from the XML of crm_mon and stonith_admin. */

#include "history/timeline/steps.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/xml/reader.h"
#include "base/zone.h"
#include "history/timeline/reported.h"
#include "model/pacemaker.h"

enum { W_EVENT = 0, W_ACTION, W_TARGET, W_DELEGATE, W_CLIENT, W_STATUS, W_COMPLETED, W_COUNT };
static const char *const words[W_COUNT] = {
	[W_EVENT] = "fence_event",   [W_ACTION] = "action", [W_TARGET] = "target",
	[W_DELEGATE] = "delegate",   [W_CLIENT] = "client", [W_STATUS] = "status",
	[W_COMPLETED] = "completed",
};

struct parser {
	struct reported *reported;
	const struct xml_attributes *attributes;
	uint32_t source;
};

static const char *fencing_read_text(const struct parser *p, int word)
{
	struct slice slice = xml_attribute(p->attributes, word);
	return reported_name(p->reported, slice.s, slice.len);
}

/* Old versions write times without a zone: it is the cluster's. */
static bool fencing_read_time(const struct parser *p, int64_t *at_ms)
{
	const char *completed = fencing_read_text(p, W_COMPLETED);
	if (completed == NULL)
		return false;
	if (clock_parse(completed, NULL, at_ms))
		return true;
	if (!clock_parse(completed, &zone_utc, at_ms))
		return false;
	*at_ms = reported_instant(p->reported, *at_ms);
	return true;
}

static bool fencing_read_start(void *user, int word, UNUSED const char *name,
			       UNUSED struct error *err)
{
	const struct parser *p = user;
	int64_t at_ms;
	if (word != W_EVENT)
		return true;
	const char *status = fencing_read_text(p, W_STATUS);
	const char *target = fencing_read_text(p, W_TARGET);
	const char *action = fencing_read_text(p, W_ACTION);
	if (status == NULL || target == NULL || action == NULL || !fencing_read_time(p, &at_ms))
		return true;
	const char *delegate = fencing_read_text(p, W_DELEGATE);
	const struct pcmk_fencing entry = { .outcome = pacemaker_fencing_classify(status, action,
										  delegate) };
	bool failed = entry.outcome == PCMK_FENCING_FAILED;
	if (!failed && !pacemaker_fencing_is_down(&entry))
		return true;
	/* The time is in whole seconds. */
	struct reported_event *event =
		reported_add(p->reported, failed ? TIMELINE_FENCING_FAILED : TIMELINE_FENCED,
			     at_ms + 500, target, p->source);
	event->earlier_ms = 500;
	event->later_ms = 500;
	const char *client = fencing_read_text(p, W_CLIENT);
	event->asked = client == NULL ? NULL : reported_fencing_tool(client, strlen(client));
	event->text = delegate == NULL
			      ? action
			      : arena_printf(p->reported->arena, "%s by %s", action, delegate);
	return true;
}

bool fencing_read(struct reported *reported, const char *document, size_t len, uint32_t source,
		  struct error *err)
{
	static const struct xml_handler handler = { .start = fencing_read_start };
	struct parser p = { .reported = reported, .source = source };
	struct xml_reader *reader = xml_reader_new(words, W_COUNT, &handler, &p);
	p.attributes = xml_reader_attributes(reader);
	bool ok = xml_reader_feed(reader, document, len, err) && xml_reader_end(reader, err);
	xml_reader_free(reader);
	return ok;
}
