/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads HAProxy's lines about servers and backends. */

#include "base/arena.h"
#include "history/timeline/log_reader.h"

static struct reported_event *log_read_add_server(struct log_reader *r, enum timeline_kind kind,
						  struct slice server)
{
	/* "web/node2 ('node2.example.org')", when its name has an address again */
	struct reported_event *event = log_read_add_event(r, kind, r->host);
	event->subject = log_read_name(r, slice_before(server, " ('"));
	event->resource = event->subject;
	return event;
}

static void log_read_server(struct log_reader *r, const struct slice *p)
{
	log_read_add_server(r, r->kind, p[0]);
}

/* "is DOWN, reason: Layer4 timeout, …" */
static void log_read_checked_server(struct log_reader *r, const struct slice *p)
{
	struct slice parts[3] = { 0 };
	struct reported_event *event = log_read_add_server(r, r->kind, p[0]);
	if (log_match(p[1], ", reason: {}, info: \"{}\"{}", parts))
		event->text = arena_printf(r->reported->arena, "%.*s: %.*s", (int)parts[0].len,
					   parts[0].s, (int)parts[1].len, parts[1].s);
	else if (log_match(p[1], ", reason: {}, {}", parts))
		event->text = log_read_name(r, parts[0]);
}

/* "(No IP for server )": HAProxy does that by itself if a name no longer has an address. */
static void log_read_server_maintenance(struct log_reader *r, const struct slice *p)
{
	static const char *const by_itself[] = { "No IP for server", "DNS ", "unspecified DNS",
						 "entry removed from SRV", NULL };
	if (slice_begins_one_of(p[1], by_itself))
		log_read_add_server(r, TIMELINE_SERVER_DOWN, p[0])->text =
			"its host name does not resolve";
	else
		log_read_server(r, p);
}

/* On its standard error, which the journal has, HAProxy writes "backend 'web'". */
static void log_read_backend_down(struct log_reader *r, const struct slice *p)
{
	struct slice name = p[0];
	if (name.len > 2 && *name.s == '\'' && name.s[name.len - 1] == '\'')
		name = (struct slice){ name.s + 1, name.len - 2 };
	log_read_add_server(r, TIMELINE_BACKEND_DOWN, name);
}

const struct log_row log_rows_of_haproxy[] = {
	{ BY_OTHER, "Server {} is DOWN{}", log_read_checked_server, TIMELINE_SERVER_DOWN },
	{ BY_OTHER, "Server {} is UP{}", log_read_checked_server, TIMELINE_SERVER_UP },
	{ BY_OTHER, "Server {} is going DOWN for maintenance ({})", log_read_server_maintenance,
	  TIMELINE_SERVER_MAINTENANCE },
	{ BY_OTHER, "Server {} is going DOWN for maintenance", log_read_server,
	  TIMELINE_SERVER_MAINTENANCE },
	{ BY_OTHER, "Server {} was DOWN and now enters maintenance ({})",
	  log_read_server_maintenance, TIMELINE_SERVER_MAINTENANCE },
	{ BY_OTHER, "Server {} was DOWN and now enters maintenance", log_read_server,
	  TIMELINE_SERVER_MAINTENANCE },
	{ BY_OTHER, "Server {} enters drain state", log_read_server, TIMELINE_SERVER_DRAIN },
	{ BY_OTHER, "backend {} has no server available!", log_read_backend_down, ANY },
	{ BY_OTHER, "proxy {} has no server available!", log_read_backend_down, ANY },
	{ .pattern = NULL },
};
