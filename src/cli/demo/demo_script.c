/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/demo_state.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "model/pacemaker.h"

#define CRITICAL SEVERITY_CRITICAL
#define WARNING  SEVERITY_WARNING
#define INFO     SEVERITY_INFO

/* The delays are about those of a real cluster: corosync's token and consensus, a fencing device's reboot, a
 * galera that fetches what it missed. */
static const struct demo_step start[] = { { 0, ACT_SETTLE, INFO, NULL, NULL } };

static const struct demo_step monitor_begins[] = {
	{ 0, ACT_FAIL, WARNING, "{resource}", "the {resource} monitor failed on {node}" },
	{ 4, ACT_SETTLE, INFO, "{resource}", "{resource} was recovered on {node}" },
};
static const struct demo_step monitor_ends[] = {
	{ 0, ACT_CLEAN_UP, INFO, "{resource}", "an operator cleaned up {resource} on {node}" },
	{ 0, ACT_SETTLE, INFO, NULL, NULL },
};
static const struct demo_step promoted_begins[] = {
	{ 0, ACT_FAIL, CRITICAL, "{resource}", "the promoted {resource} failed on {node}" },
	{ 8, ACT_SETTLE, INFO, "{resource}", "{resource} was recovered and promoted on {node}" },
};
static const struct demo_step node_lost_begins[] = {
	{ 0, ACT_LOSE_NODE, CRITICAL, "{node}", "{node} lost power" },
	{ 7, ACT_SETTLE, WARNING, "{node}",
	  "{node} was fenced, and its resources moved to the other controllers" },
};
static const struct demo_step node_lost_ends[] = {
	{ 0, ACT_RAISE_NODE, INFO, "{node}", "{node} rejoined the cluster" },
	{ 3, ACT_SETTLE, INFO, "{node}", "{node} started its resources" },
	{ 0, ACT_READY_NODE, INFO, NULL, NULL },
	{ 6, ACT_SETTLE, INFO, "galera", "galera is in sync and promoted on {node}" },
};
static const struct demo_step server_begins[] = {
	{ 0, ACT_SERVER_FAIL, WARNING, "{service}/{node}", "{service} on {node} is returning 503" },
};
static const struct demo_step server_ends[] = {
	{ 0, ACT_SERVER_REPAIR, INFO, "{service}/{node}", "{service} on {node} recovered" },
};
static const struct demo_step standby_begins[] = {
	{ 0, ACT_STANDBY, INFO, "{node}", "an operator put {node} in standby" },
	{ 2, ACT_SETTLE, INFO, "{node}", "{node} is empty: its resources moved or stopped" },
};
static const struct demo_step standby_ends[] = {
	{ 0, ACT_UNSTANDBY, INFO, "{node}", "an operator took {node} out of standby" },
	{ 2, ACT_SETTLE, INFO, "{node}", "{node} started its resources" },
	{ 0, ACT_READY_NODE, INFO, NULL, NULL },
	{ 6, ACT_SETTLE, INFO, "galera", "galera is in sync and promoted on {node}" },
};
static const struct demo_step ban_begins[] = {
	{ 0, ACT_BAN, INFO, "{resource}", "an operator moved {resource} away from {node}" },
	{ 1, ACT_SETTLE, WARNING, "{resource}", "{resource} moved, leaving a ban on {node}" },
};
static const struct demo_step ban_ends[] = {
	{ 0, ACT_CLEAR, INFO, "{resource}", "an operator cleared the ban of {resource} on {node}" },
	{ 1, ACT_SETTLE, INFO, NULL, NULL },
};
static const struct demo_step link_begins[] = {
	{ 0, ACT_LINK_CUT, WARNING, "{node}", "corosync link 1 to {node} is down" },
};
static const struct demo_step link_ends[] = {
	{ 0, ACT_LINK_REPAIR, INFO, "{node}", "corosync link 1 to {node} is up" },
};
static const struct demo_step database_begins[] = {
	{ 0, ACT_READ_ONLY, CRITICAL, "galera", "galera became read-only on all nodes" },
};
static const struct demo_step database_ends[] = {
	{ 0, ACT_WRITABLE, INFO, "galera", "an operator made galera writable" },
};

#define SCRIPT(steps_) \
	{ \
		steps_, ARRAY_SIZE(steps_) \
	}

static const struct {
	struct demo_script begins, ends;
} scripts[] = {
	[STORY_MONITOR] = { SCRIPT(monitor_begins), SCRIPT(monitor_ends) },
	[STORY_PROMOTED] = { SCRIPT(promoted_begins), SCRIPT(monitor_ends) },
	[STORY_NODE_LOST] = { SCRIPT(node_lost_begins), SCRIPT(node_lost_ends) },
	[STORY_SERVER] = { SCRIPT(server_begins), SCRIPT(server_ends) },
	[STORY_STANDBY] = { SCRIPT(standby_begins), SCRIPT(standby_ends) },
	[STORY_BAN] = { SCRIPT(ban_begins), SCRIPT(ban_ends) },
	[STORY_LINK] = { SCRIPT(link_begins), SCRIPT(link_ends) },
	[STORY_DATABASE] = { SCRIPT(database_begins), SCRIPT(database_ends) },
};
_Static_assert(ARRAY_SIZE(scripts) == STORY_KIND_COUNT, "a script for each kind");

struct demo_script demo_script_of(const struct story_event *event)
{
	assert(event->kind < STORY_KIND_COUNT);
	return event->ends ? scripts[event->kind].ends : scripts[event->kind].begins;
}

struct demo_script demo_script_start(void)
{
	return (struct demo_script)SCRIPT(start);
}

static const char *node_name(const struct demo *demo)
{
	assert(demo->event.node < DEMO_NODES);
	return demo->nodes[demo->event.node].name;
}

/* Puts the names of the event into a text. */
static void expand(const struct demo *demo, const char *text, struct bytes *out)
{
	while (*text != '\0') {
		size_t plain = strcspn(text, "{");
		bytes_append(out, text, plain);
		text += plain;
		size_t len = strcspn(text, "}");
		if (*text == '\0')
			break;
		if (strncmp(text, "{node}", len + 1) == 0)
			bytes_append_string(out, node_name(demo));
		else if (strncmp(text, "{resource}", len + 1) == 0)
			bytes_append_string(out, demo->event.resource);
		else if (strncmp(text, "{service}", len + 1) == 0)
			bytes_append_string(out, balancer_service(demo->event.service)->name);
		text += len + 1;
	}
}

void demo_say_step(const struct demo *demo, const struct demo_step *step)
{
	if (step->subject == NULL || demo->options.say == NULL)
		return;
	struct bytes subject = { 0 }, text = { 0 };
	expand(demo, step->subject, &subject);
	expand(demo, step->text, &text);
	demo->options.say(demo->options.user, step->severity, subject.data, text.data);
	bytes_done(&subject);
	bytes_done(&text);
}

/* The node whose history has the operations of the event's resource. */
static const char *demo_script_executor(const struct demo *demo)
{
	return demo->event.guest[0] == '\0' ? node_name(demo) : demo->event.guest;
}

static bool inject(struct demo *demo, enum sandbox_injection_kind kind, sandbox_done_fn ended,
		   struct error *err)
{
	const struct sandbox_injection injection = {
		.kind = kind,
		.node = demo_script_executor(demo),
		.operation = kind == SANDBOX_OPERATION ? demo->event.operation : NULL,
		.rc = demo_failure_rc(demo->event.resource),
	};
	return sandbox_inject(demo->sandbox, &injection, ended, demo, err);
}

/* The membership changes: the ring gets the next number, as totem counts. */
static void set_member(struct demo *demo, bool member)
{
	demo->nodes[demo->event.node].member = member;
	demo->ring_seq += 4;
}

static void set_standby(struct demo *demo, bool standby)
{
	struct xml_edit *cib = sandbox_cib(demo->sandbox);
	demo->standby[demo->event.node] = standby;
	demo_edit_standby(demo, cib, demo->event.node, standby);
	/* Agents take their scores back when they stop. */
	if (standby)
		demo_edit_ready(demo, cib, demo->event.node, false);
}

static void demo_script_await(struct demo *demo, const char *task, const char *resource,
			      const char *node)
{
	demo->pending = (struct demo_pending){ .task = task, .resource = resource };
	snprintf(demo->pending.node, sizeof(demo->pending.node), "%s", node);
}

static void demo_script_await_recovery(struct demo *demo)
{
	const struct story_event *event = &demo->event;
	const struct pcmk_resource *leaf = demo_hosts_find(demo, event->node, event->resource);
	const bool is_promoted = leaf != NULL && leaf->role == PCMK_ROLE_PROMOTED;
	demo_script_await(demo, is_promoted ? "demote" : "stop", event->resource,
			  demo_script_executor(demo));
}

/* Galera fetches what it has missed during its promotion. */
static void demo_script_await_join(struct demo *demo)
{
	const struct pcmk_resource *galera = demo_hosts_find(demo, demo->event.node, "galera");
	if (galera != NULL && galera->role == PCMK_ROLE_UNPROMOTED)
		demo_script_await(demo, "promote", "galera", galera->nodes[0]);
}

bool demo_act(struct demo *demo, const struct demo_step *step, sandbox_done_fn ended,
	      struct error *err)
{
	const struct story_event *event = &demo->event;
	struct xml_edit *cib = sandbox_cib(demo->sandbox);
	demo->pending.task = NULL;
	switch (step->act) {
	case ACT_SETTLE:
		return demo->has_scheduler && sandbox_settle(demo->sandbox, ended, demo, err);
	case ACT_FAIL:
		demo_script_await_recovery(demo);
		return inject(demo, SANDBOX_OPERATION, ended, err);
	case ACT_LOSE_NODE:
		set_member(demo, false);
		demo->lost_ms[event->node] = demo->now_ms;
		return inject(demo, SANDBOX_NODE_FAIL, ended, err);
	case ACT_RAISE_NODE:
		set_member(demo, true);
		return inject(demo, SANDBOX_NODE_UP, ended, err);
	case ACT_CLEAN_UP:
		demo_edit_clean_up(cib, demo_script_executor(demo), event->resource);
		break;
	case ACT_READY_NODE:
		demo_edit_ready(demo, cib, event->node, true);
		demo_script_await_join(demo);
		break;
	case ACT_STANDBY: set_standby(demo, true); break;
	case ACT_UNSTANDBY: set_standby(demo, false); break;
	case ACT_BAN: demo_edit_ban(demo, cib, event->node, event->resource, true); break;
	case ACT_CLEAR: demo_edit_ban(demo, cib, event->node, event->resource, false); break;
	case ACT_SERVER_FAIL: demo->server_failed[event->service][event->node] = true; return false;
	case ACT_SERVER_REPAIR:
		demo->server_failed[event->service][event->node] = false;
		return false;
	case ACT_READ_ONLY: demo->read_only = true; return false;
	case ACT_WRITABLE: demo->read_only = false; return false;
	case ACT_LINK_CUT: demo->nodes[event->node].link_down[1] = true; return false;
	case ACT_LINK_REPAIR: demo->nodes[event->node].link_down[1] = false; return false;
	}
	sandbox_save(demo->sandbox, err);
	return false;
}
