/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the lines of Pacemaker and corosync about nodes, their links and their fencing. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/text.h"
#include "history/timeline/log_reader.h"
#include "history/timeline/own_actions.h"
#include "model/action_note.h"

/* A node that starts sees all others for the first time, though they have been there. */
#define FIRST_SIGHT_MS 60000

/* The controller connects to corosync within this time after Pacemaker starts. */
#define CONNECTED_MS 5000

/* The time between the messages of corosync and Pacemaker about one node. */
#define NAMED_MS 2000

/* Adds the loss of a node: the others notice it when the token and the consensus have timed out. */
static struct reported_event *log_read_add_loss(struct log_reader *r, enum timeline_kind kind,
						const char *node)
{
	struct reported_event *event = log_read_add_event(r, kind, node);
	event->earlier_ms = 20000;
	event->noticed = true;
	return event;
}

/* Sets the time of a loss to the begin of the node's silence, as corosync logs it. */
static void log_read_set_loss_time(struct reported_event *event, int64_t silent_ms)
{
	event->certain = true;
	event->noticed = false;
	event->at_ms = silent_ms;
	event->earlier_ms = 500;
	event->later_ms = 500;
}

/* The time between a node's message that it stops, and the last sign of it. */
#define STOPPED_MS 20000

/* "Lost connection to Pacemaker Remote node NODE": it may be connected again; if not, it is called lost after its fencing. */
static void log_read_remote_loss(struct log_reader *r, const struct slice *p)
{
	map_set(&r->remotes, log_read_name(r, p[0]), (size_t)(r->at_ms / 1000));
}

/* The time between the loss of a connection and the end of the node's fencing. */
#define REMOTE_MS ((int64_t)10 * 60 * 1000)

/* The node in a line. Until Pacemaker has learned a name, it writes "(null)" and adds the id. NULL: the node is unknown. */
static const char *log_nodes_name(struct log_reader *r, struct slice name)
{
	if (!slice_is(name, "(null)"))
		return log_read_name(r, name);
	const struct slice id = slice_before(slice_after(r->line->details, "nodeid="), " ");
	return id.len == 0 ? NULL : reported_node_by_id(r->reported, log_read_name(r, id));
}

/* "Node NODE state is now lost", up to 1.1.14 "Node NODE[2] - state is now lost (was member)" */
static void log_read_node_state(struct log_reader *r, const struct slice *p)
{
	const struct slice state = slice_before(p[1], " ");
	const char *node = log_nodes_name(r, p[0]);
	if (node == NULL)
		return;
	if (slice_is(state, "member")) {
		if (r->at_ms - r->started_ms > FIRST_SIGHT_MS || strcmp(node, r->host) == 0)
			log_read_add_event(r, TIMELINE_NODE_JOINED, node);
	} else if (slice_is(state, "lost")) {
		struct reported_event *event = log_read_add_loss(r, TIMELINE_NODE_LOST, node);
		if (r->failed_ms != 0 && r->at_ms - r->failed_ms < FIRST_SIGHT_MS)
			log_read_set_loss_time(event, r->failed_ms);
		size_t second = map_get(&r->remotes, event->node);
		if (second != MAP_NONE && r->at_ms - (int64_t)second * 1000 <= REMOTE_MS)
			log_read_set_loss_time(event, (int64_t)second * 1000 + 500);
		/* corosync logs the id of a node that is gone, and then Pacemaker its name. */
		bool is_named = r->gone != NULL && r->at_ms - r->gone_ms <= NAMED_MS;
		if (is_named)
			reported_learn_node(r->reported, r->gone, node);
		r->gone = NULL;
		if (is_named && r->stopped_ms != 0 && r->at_ms - r->stopped_ms <= STOPPED_MS)
			log_read_add_event(r, TIMELINE_NODE_LEFT, node)->earlier_ms = 20000;
	}
}

/* The reason of a failed fencing; in plain words if no device was found, which the versions word differently. */
static struct slice log_read_fencing_error(struct slice words)
{
	if (slice_begins(words, "No such device") || slice_begins(words, "No fence device"))
		return slice_of("no fence device can fence it");
	/* "No data available (ref=5ab1) by client crmd.12", but "Error (fence_ipmilan: timed out)" */
	return slice_before(words, " (ref=");
}

/* "Peer NODE was terminated (reboot) by X on behalf of Y: OK", before 1.1.17 "… by X for Y: OK (ref=…)" */
static void log_read_peer_fencing(struct log_reader *r, const struct slice *p)
{
	const struct slice action = p[1];
	const struct slice by = p[2];
	const struct slice outcome = p[4];
	bool ok = slice_begins(outcome, "OK") || slice_begins(outcome, "ok");
	/* An unfencing gives the node its access back. */
	if (ok && slice_is(action, "on"))
		return;
	bool nobody = by.len == 0 || *by.s == '<' || slice_is(by, "unknown node");
	struct slice why = ok ? (struct slice){ "", 0 } : log_read_fencing_error(outcome);
	struct reported_event *event = log_read_add_event(
		r, ok ? TIMELINE_FENCED : TIMELINE_FENCING_FAILED, log_read_name(r, p[0]));
	/* Before 1.1.17 the client was named behind the outcome: "OK (ref=…) by client stonith_admin.812". */
	const struct slice client = slice_after(outcome, " by client ");
	event->asked = client.s != NULL ? reported_fencing_tool(client.s, client.len)
					: reported_fencing_tool(p[3].s, p[3].len);
	event->text = arena_printf(r->reported->arena, "%.*s%s%.*s%s%.*s", (int)action.len,
				   action.s, nobody ? "" : " by ", nobody ? 0 : (int)by.len, by.s,
				   why.len > 0 ? ": " : "", (int)why.len, why.s);
}

/* "Operation 'reboot' targeting NODE by X for Y: OK", before 1.1.22 "Operation reboot of NODE by X for Y: OK" */
static void log_read_fencing(struct log_reader *r, const struct slice *p)
{
	const struct slice parts[] = { p[1], p[0], p[2], p[3], p[4] };
	log_read_peer_fencing(r, parts);
}

/* For lines about the node itself or the whole cluster, without further details. */
static void log_read_own_event(struct log_reader *r, UNUSED const struct slice *p)
{
	log_read_add_event(r, r->kind, r->host);
}

/* A controller that starts without quorum logs that it has lost it. */
static void log_nodes_read_quorum_loss(struct log_reader *r, const struct slice *p)
{
	if (r->started_ms == 0 || r->at_ms - r->started_ms > CONNECTED_MS)
		log_read_own_event(r, p);
}

/* "Resource RSC is active on 2 nodes (attempting recovery)", in 1.1 "Resource RSC (ocf::Dummy) is …", from 2.1 on "ocf:heartbeat:Dummy resource RSC might be active on 2 nodes …" */
static void log_read_ran_twice(struct log_reader *r, const struct slice *p)
{
	struct reported_event *event = log_read_add_event(r, TIMELINE_RAN_TWICE, r->host);
	event->subject = event->resource = log_read_name(r, p[0]);
}

/* "Starting Pacemaker 2.1.5"; "Respawning pacemaker-controld subdaemon after unexpected exit" is no event, but the daemon sees all others for
 * the first time, too. */
static void log_read_start(struct log_reader *r, UNUSED const struct slice *p)
{
	r->started_ms = r->at_ms;
	if (r->kind != ANY)
		log_read_add_event(r, r->kind, r->host);
}

/* "Node NODE[2] - expected state is now down", "Scheduling Node NODE for shutdown": the node has asked to leave. */
static void log_read_leaving(struct log_reader *r, const struct slice *p)
{
	const char *node = log_nodes_name(r, slice_before(p[0], " "));
	if (node != NULL)
		log_read_add_event(r, TIMELINE_PACEMAKER_STOPPED, node);
}

/* "Node NODE[2] - expected state is now member (was down)": Pacemaker is back on a node whose corosync never stopped. A new DC logs that of
 * all nodes, so it is not listed as an event. */
static void log_read_return(struct log_reader *r, const struct slice *p)
{
	const char *node = log_nodes_name(r, p[0]);
	if (node != NULL)
		log_read_add_event(r, TIMELINE_NODE_JOINED, node)->own = true;
}

/* "(null)" before 1.1.18 */
static struct slice log_read_attribute_value(struct slice value)
{
	return slice_is(value, "(null)") ? slice_of("(unset)") : value;
}

/* "Setting NAME[NODE][ in SET]: OLD -> NEW", before 1.1.18 "… -> NEW from NODE" */
static void log_read_attribute(struct log_reader *r, const struct slice *p)
{
	const struct slice was = log_read_attribute_value(p[3]);
	const struct slice now = log_read_attribute_value(
		r->line->details.len > 0 ? p[4] : slice_before(p[4], " from "));
	const char *name = log_read_name(r, p[0]);
	/* A node that starts learns the attributes of others, which were set long ago. */
	bool learned = r->started_ms != 0 && r->at_ms - r->started_ms <= FIRST_SIGHT_MS &&
		       slice_is(was, "(unset)") && !slice_is(p[1], r->host) &&
		       !own_actions_is_new(r->reported, name, log_read_name(r, now), r->at_ms);
	if (!learned && slice_is(p[0], "shutdown") && !slice_is(now, "(unset)") &&
	    !slice_is(now, "0"))
		log_read_leaving(r, &p[1]);
	if (learned || !configured_is_meaningful(name))
		return;
	struct reported_event *event =
		log_read_add_event(r, TIMELINE_ATTRIBUTE, log_read_name(r, p[1]));
	if (action_note_is_attribute(name)) {
		own_actions_report(r->reported, event, name, log_read_name(r, now));
		return;
	}
	event->subject = name;
	const char *before = log_read_name(r, was);
	const char *after = log_read_name(r, now);
	event->text = reported_change(r->reported, name, before, after);
	/* The line of a secret is not quoted, either. */
	if (reported_is_secret(name, before, after))
		event->raw.line = NULL;
}

/* "Sent update 23: pingd=1000": 1.1.10 logs this for its own node, and repeats it when asked. */
static void log_read_old_attribute(struct log_reader *r, const struct slice *p)
{
	const char *name = log_read_name(r, p[1]);
	if (!configured_is_meaningful(name))
		return;
	struct reported_event *event = log_read_add_event(r, TIMELINE_ATTRIBUTE, r->host);
	event->subject = name;
	event->text = reported_change(r->reported, name, "?", log_read_name(r, p[2]));
}

/* "Token has not been received in 975 ms": since then a node has been silent. */
static void log_read_silence(struct log_reader *r, const struct slice *p)
{
	int64_t silent;
	/* The next line of the same silence is less exact. After another silence, the node was heard again. */
	if (num_i64_bytes(p[0].s, p[0].len, 0, INT32_MAX, &silent) &&
	    r->at_ms - silent > r->silent_ms + 1000)
		r->silent_ms = r->at_ms - silent;
}

/* Finds the next node in a list of ids, "2 3"; false at its end. `*node` is NULL if the id has no known name. */
static bool log_read_next_node(const struct log_reader *r, struct slice *ids, const char **node)
{
	size_t len = slice_digits(*ids);
	if (len == 0)
		return false;
	char id[16];
	snprintf(id, sizeof(id), "%.*s", (int)len, ids->s);
	*node = reported_node_by_id(r->reported, id);
	len += len < ids->len && ids->s[len] == ' ';
	*ids = slice_skip(*ids, len);
	return true;
}

/* Whether a text is one id, and no list. */
static bool log_read_is_id(struct slice piece)
{
	return piece.len > 0 && slice_digits(piece) == piece.len;
}

/* "A new membership (1.2f) was formed. Members joined: 3 left: 2": nodes leave on purpose, unless the next line reports that they failed. */
static void log_read_membership(struct log_reader *r, const struct slice *p)
{
	clocks_add_mark(&r->reported->clocks, log_read_name(r, p[0]), r->host, r->at_ms);
	struct slice ids = slice_after(p[1], "left: ");
	const char *node;
	if (ids.s == NULL)
		return;
	r->gone = log_read_is_id(ids) ? log_read_name(r, ids) : NULL;
	r->gone_ms = r->at_ms;
	while (log_read_next_node(r, &ids, &node)) {
		if (node != NULL)
			log_read_add_loss(r, TIMELINE_NODE_LEFT, node);
	}
}

/* "Node 2 was shut down by sysadmin" */
static void log_read_shutdown(struct log_reader *r, const struct slice *p)
{
	struct slice id = p[0];
	const char *node;
	r->stopped_ms = r->at_ms;
	if (log_read_next_node(r, &id, &node) && node != NULL)
		log_read_add_event(r, TIMELINE_NODE_LEFT, node)->earlier_ms = STOPPED_MS;
}

/* "Failed to receive the leave message. failed: 2 3" */
static void log_read_failed_nodes(struct log_reader *r, const struct slice *p)
{
	struct slice ids = p[0];
	const char *node;
	while (log_read_next_node(r, &ids, &node)) {
		if (node == NULL)
			continue;
		struct reported_event *event = log_read_add_loss(r, TIMELINE_NODE_LOST, node);
		event->certain = true;
		if (r->silent_ms != 0 && r->at_ms - r->silent_ms < 120000)
			log_read_set_loss_time(event, r->silent_ms);
	}
	r->failed_ms = r->silent_ms;
	r->silent_ms = 0;
}

/* Pacemaker's plug-in for corosync 1 logs the name of the node. */
static void log_read_plugin_loss(struct log_reader *r, const struct slice *p)
{
	log_read_add_loss(r, TIMELINE_NODE_LOST, log_read_name(r, p[0]));
}

/* "Members[1]: 2": the only member is the node that logs this. */
static void log_read_single_member(struct log_reader *r, const struct slice *p)
{
	if (log_read_is_id(p[0]))
		reported_learn_node(r->reported, log_read_name(r, p[0]), r->host);
}

static void log_read_link(struct log_reader *r, const struct slice *p)
{
	const char *id = log_read_name(r, p[0]);
	reported_set_link(r->reported, log_read_add_event(r, r->kind, r->host),
			  log_read_name(r, p[1]), reported_node_by_id(r->reported, id), id);
}

/* "Marking ringid 1 interface 10.0.1.1 FAULTY", where both are used at once "Marking seqid 812 ringid 1 …", "Automatically recovered ring
 * 1": corosync 1 and 2 do not log the other end of a link. */
static void log_read_ring(struct log_reader *r, const struct slice *p)
{
	const struct log_position position = log_read_position(r);
	reported_set_link(r->reported, log_read_add_event(r, r->kind, r->host),
			  log_read_name(r, p[0]), NULL, NULL);
	/* It can also explain the loss of a node. */
	if (r->kind == TIMELINE_LINK_DOWN)
		log_clues_read(r->reported, &position, r->line);
}

const struct log_row log_rows_of_nodes[] = {
	{ BY_CONTROLLER, "Node {}[{-}] - expected state is now member (was down", log_read_return,
	  ANY },
	{ BY_CONTROLLER, "Node {-}[{-}] - expected state is now {-}", NULL, ANY },
	{ BY_CONTROLLER, "Node {}[{-}] - state is now {}", log_read_node_state, ANY },
	{ BY_CONTROLLER, "Node {} state is now {}", log_read_node_state, ANY },
	{ BY_CONTROLLER, "{-}: Node {}[{-}] - state is now {}", log_read_node_state, ANY },
	{ BY_CONTROLLER, "Node {}: id={-} state={} (new)", log_read_node_state, ANY },
	{ BY_CONTROLLER, "Lost connection to Pacemaker Remote node {}", log_read_remote_loss, ANY },
	{ BY_CONTROLLER, "Peer {} was {-}terminated ({}) by {} on behalf of {}: {}",
	  log_read_peer_fencing, ANY },
	{ BY_CONTROLLER, "Peer {} was {-}terminated ({}) by {} for {}: {}", log_read_peer_fencing,
	  ANY },
	{ BY_CONTROLLER, "handle_request: Node {}[{}] - expected state is now down{}",
	  log_read_leaving, ANY },
	{ BY_CONTROLLER, "Quorum acquired", log_read_own_event, TIMELINE_QUORUM_GAINED },
	{ BY_CONTROLLER, "Quorum lost", log_nodes_read_quorum_loss, TIMELINE_QUORUM_LOST },
	{ BY_CONTROLLER, "Membership {}: quorum acquired", log_read_own_event,
	  TIMELINE_QUORUM_GAINED },
	{ BY_CONTROLLER, "Membership {}: quorum lost", log_nodes_read_quorum_loss,
	  TIMELINE_QUORUM_LOST },
	{ BY_CONTROLLER, "State transition S_ELECTION -> S_INTEGRATION", log_read_own_event,
	  TIMELINE_NEW_DC },
	{ BY_CONTROLLER, "Creating shutdown request for {} (", log_read_leaving, ANY },
	{ BY_SCHEDULER, "Scheduling Node {} for shutdown", log_read_leaving, ANY },
	{ BY_SCHEDULER, "* Shutdown {}", log_read_leaving, ANY },
	{ BY_SCHEDULER, "Resource {} ({}) is active on {} nodes", log_read_ran_twice, ANY },
	{ BY_SCHEDULER, "Resource {} is active on {} nodes", log_read_ran_twice, ANY },
	{ BY_SCHEDULER, "{-} resource {} might be active on {} nodes", log_read_ran_twice, ANY },
	{ BY_FENCER, "Operation '{}' targeting {} by {} for {}: {}", log_read_fencing, ANY },
	{ BY_FENCER, "Operation '{}' targeting {} on {} for {}: {}", log_read_fencing, ANY },
	{ BY_FENCER, "Operation {} of {} by {} for {}: {}", log_read_fencing, ANY },
	{ BY_ATTRIBUTES, "Setting {}[{}]{}: {} -> {}", log_read_attribute, ANY },
	{ BY_ATTRIBUTES, "Sent update {}: {}={}", log_read_old_attribute, ANY },
	{ BY_PACEMAKERD, "Starting Pacemaker {}", log_read_start, TIMELINE_PACEMAKER_STARTED },
	{ BY_PACEMAKERD, "Respawning {}", log_read_start, ANY },
	{ BY_PACEMAKERD, "Shutting down Pacemaker", log_read_own_event,
	  TIMELINE_PACEMAKER_STOPPED },
	{ BY_PACEMAKERD, "Shuting down Pacemaker", log_read_own_event, TIMELINE_PACEMAKER_STOPPED },
	{ BY_PACEMAKERD, "Shutdown complete", log_read_own_event, TIMELINE_PACEMAKER_STOPPED },
	{ BY_COROSYNC, "[TOTEM ] Token has not been received in {} ms", log_read_silence, ANY },
	{ BY_COROSYNC, "[TOTEM ] A processor failed, forming new configuration{-}({}ms){}",
	  log_read_silence, ANY },
	{ BY_COROSYNC, "[TOTEM ] A new membership ({}) was formed. Members{}", log_read_membership,
	  ANY },
	{ BY_COROSYNC, "[TOTEM ] Failed to receive the leave message. failed: {}",
	  log_read_failed_nodes, ANY },
	{ BY_COROSYNC, "[CFG   ] Node {} was shut down by sysadmin", log_read_shutdown, ANY },
	{ BY_COROSYNC, "[QUORUM] Members[1]: {}", log_read_single_member, ANY },
	{ BY_COROSYNC, "[QUORUM] Sync members[1]: {}", log_read_single_member, ANY },
	{ BY_COROSYNC, "[pcmk  ] info: pcmk_peer_update: lost: {} {}", log_read_plugin_loss, ANY },
	{ BY_COROSYNC, "[TOTEM ] Marking ringid {} interface {} FAULTY", log_read_ring,
	  TIMELINE_LINK_DOWN },
	{ BY_COROSYNC, "[TOTEM ] Marking seqid {-} ringid {} interface {} FAULTY", log_read_ring,
	  TIMELINE_LINK_DOWN },
	{ BY_COROSYNC, "[TOTEM ] Automatically recovered ring {}", log_read_ring,
	  TIMELINE_LINK_UP },
	{ BY_COROSYNC, "[KNET  ] link: host: {} link: {} is down", log_read_link,
	  TIMELINE_LINK_DOWN },
	{ BY_COROSYNC, "[KNET  ] rx: host: {} link: {} is up", log_read_link, TIMELINE_LINK_UP },
	{ .pattern = NULL },
};
