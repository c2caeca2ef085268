/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/builder.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/join/join.h"
#include "model/tri.h"

#define MOST          256
#define MOST_SOURCES  8
#define MOST_OPINIONS 4

/* The model's arrays are const; these are the same arrays while they are filled. */
struct builder {
	struct snapshot_source sources[MOST_SOURCES];
	size_t source_count;

	struct arena *pacemaker_arena;
	struct pacemaker *pacemaker;
	struct pcmk_node *nodes;
	struct pcmk_resource *resources;
	struct pcmk_history *history;
	struct pcmk_failure *failures;
	struct pcmk_fencing *fencing;
	struct pcmk_ban *bans;
	struct pcmk_ticket *tickets;

	struct arena *corosync_arena;
	struct corosync *corosync;
	struct coro_node *members;

	struct arena *haproxy_arena;
	struct haproxy *haproxy;
	struct hap_row *rows;
	struct server_states *states;
	struct server_state *state_rows;

	struct section *cib;

	struct snapshot_source opinions[MOST_OPINIONS];
	size_t opinion_count;
};

struct builder *builder_new(void)
{
	return xcalloc(1, sizeof(struct builder));
}

static struct snapshot_source *add_source(struct builder *b, const char *name, const char *kind,
					  enum section_kind section)
{
	assert(b->source_count < MOST_SOURCES);
	struct snapshot_source *source = &b->sources[b->source_count++];
	source->name = name;
	source->kind = kind;
	source->section_kind = section;
	source->status = (struct fetch_status){
		.state = FETCH_OK,
		.changed_ms = BUILDER_NOW_MS,
		.confirmed_ms = BUILDER_NOW_MS,
		.tried_mono_ms = BUILDER_NOW_MS,
		.took_ms = 20,
		.interval_ms = 2000,
	};
	return source;
}

/* A new section as the last source; the arena is the section's. */
static struct arena *section(struct builder *b, const char *name, enum section_kind kind)
{
	struct arena *arena = arena_new();
	struct snapshot_source *source = add_source(b, name, "local", kind);
	source->section = section_new(kind, arena);
	source->section->taken_wall_ms = BUILDER_NOW_MS;
	source->section->took_ms = 20;
	return arena;
}

static struct section *last_section(struct builder *b)
{
	return b->sources[b->source_count - 1].section;
}

/* The item at `count`, of which there are `most` at most. */
static void *part(size_t count, size_t most, void *items, size_t size)
{
	assert(count < most);
	return (char *)items + count * size;
}

#define ADD(items, count) part((count)++, MOST, items, sizeof(*(items)))

static void unknown_summary(struct pcmk_summary *s)
{
	s->mixed_version = TRI_FALSE;
	s->last_update.ms = CLOCK_UNKNOWN;
	s->last_change.ms = CLOCK_UNKNOWN;
	s->nodes_configured = -1;
	s->resources_configured = -1;
	s->resources_disabled = -1;
	s->resources_blocked = -1;
}

struct pcmk_summary *builder_pacemaker(struct builder *b)
{
	if (b->pacemaker != NULL)
		return &b->pacemaker->summary;
	struct arena *arena = section(b, "pacemaker", SECTION_PACEMAKER);
	struct pacemaker *p = arena_alloc(arena, sizeof(*p));
	last_section(b)->data.pacemaker = p;
	b->pacemaker_arena = arena;
	b->pacemaker = p;
	p->nodes = b->nodes = arena_array(arena, MOST, sizeof(*b->nodes));
	p->resources = b->resources = arena_array(arena, MOST, sizeof(*b->resources));
	p->history = b->history = arena_array(arena, MOST, sizeof(*b->history));
	p->failures = b->failures = arena_array(arena, MOST, sizeof(*b->failures));
	p->fencing = b->fencing = arena_array(arena, MOST, sizeof(*b->fencing));
	p->bans = b->bans = arena_array(arena, MOST, sizeof(*b->bans));
	p->tickets = b->tickets = arena_array(arena, MOST, sizeof(*b->tickets));
	p->has_history = TRI_FALSE;
	p->fencing_unavailable = TRI_FALSE;
	p->grouped_by_node = TRI_FALSE;

	struct pcmk_summary *s = &p->summary;
	unknown_summary(s);
	s->stack = "corosync";
	s->daemon_state = "running";
	s->dc = "node1";
	s->dc_version = "2.1.5";
	s->no_quorum_policy = "stop";
	s->dc_present = TRI_TRUE;
	s->quorate = TRI_TRUE;
	s->stonith_enabled = TRI_TRUE;
	s->symmetric = TRI_TRUE;
	s->maintenance_mode = TRI_FALSE;
	s->stop_all_resources = TRI_FALSE;
	return s;
}

struct builder *builder_members(const char *first, ...)
{
	static const char *const ids[] = { "1", "2", "3", "4", "5", "6", "7", "8", "9" };
	struct builder *b = builder_new();
	size_t count = 0;
	va_list names;
	va_start(names, first);
	for (const char *name = first; name != NULL; name = va_arg(names, const char *))
		builder_node(b, name, ids[count++], PCMK_NODE_MEMBER);
	va_end(names);
	return b;
}

struct pcmk_node *builder_node(struct builder *b, const char *name, const char *id,
			       enum pcmk_node_type type)
{
	builder_pacemaker(b);
	struct pcmk_node *node = ADD(b->nodes, b->pacemaker->node_count);
	*node = (struct pcmk_node){
		.name = name,
		.id = id,
		.type = type,
		.online = TRI_TRUE,
		.expected_up = TRI_TRUE,
		.resources_running = 0,
	};
	return node;
}

void builder_reach(struct builder *b, struct pcmk_node *node, const char *name, const char *value,
		   const char *expected)
{
	struct pcmk_attribute *grown =
		arena_array(b->pacemaker_arena, node->attribute_count + 1, sizeof(*grown));
	for (size_t i = 0; i < node->attribute_count; i++)
		grown[i] = node->attributes[i];
	grown[node->attribute_count++] =
		(struct pcmk_attribute){ .name = name, .value = value, .expected = expected };
	node->attributes = grown;
}

void builder_attribute(struct builder *b, struct pcmk_node *node, const char *name,
		       const char *value)
{
	builder_reach(b, node, name, value, NULL);
}

struct pcmk_resource *builder_resource(struct builder *b, struct pcmk_resource *parent,
				       enum pcmk_kind kind, const char *id, const char *agent)
{
	builder_pacemaker(b);
	struct pcmk_resource *r = ADD(b->resources, b->pacemaker->resource_count);
	*r = (struct pcmk_resource){
		.id = id,
		.agent = agent,
		.kind = kind,
		.parent = parent == NULL ? -1 : (int32_t)(parent - b->resources),
		.depth = parent == NULL ? 0 : (uint16_t)(parent->depth + 1),
		.instance = -1,
		.nodes_running_on = kind == PCMK_PRIMITIVE ? 0 : -1,
		.declared_members = -1,
		.role = kind == PCMK_PRIMITIVE ? PCMK_ROLE_STOPPED : PCMK_ROLE_UNKNOWN,
		.managed = TRI_TRUE,
		.maintenance = TRI_FALSE,
	};
	return r;
}

void builder_run(struct builder *b, struct pcmk_resource *r, enum pcmk_role role, const char *node)
{
	const char **nodes = arena_array(b->pacemaker_arena, r->node_count + 1, sizeof(*nodes));
	for (uint32_t i = 0; i < r->node_count; i++)
		nodes[i] = r->nodes[i];
	nodes[r->node_count++] = node;
	r->nodes = nodes;
	r->nodes_running_on = (int32_t)r->node_count;
	r->role = role;
	r->active = TRI_TRUE;
}

struct pcmk_history *builder_history(struct builder *b, const char *resource, const char *node,
				     int32_t fail_count, int32_t threshold)
{
	builder_pacemaker(b);
	b->pacemaker->has_history = TRI_TRUE;
	struct pcmk_history *h = ADD(b->history, b->pacemaker->history_count);
	*h = (struct pcmk_history){
		.resource = resource,
		.node = node,
		.fail_count = fail_count,
		.migration_threshold = threshold,
		.last_failure = { .ms = CLOCK_UNKNOWN },
	};
	return h;
}

struct pcmk_operation *builder_operation(struct builder *b, struct pcmk_history *history,
					 const char *task, int32_t call, int32_t rc)
{
	struct pcmk_operation *grown =
		arena_array(b->pacemaker_arena, history->operation_count + 1, sizeof(*grown));
	for (size_t i = 0; i < history->operation_count; i++)
		grown[i] = history->operations[i];
	grown[history->operation_count++] = (struct pcmk_operation){
		.task = task,
		.call = call,
		.rc = rc,
		.last_change = { .ms = CLOCK_UNKNOWN },
		.interval_ms = -1,
		.exec_ms = -1,
		.queue_ms = -1,
	};
	history->operations = grown;
	return &grown[history->operation_count - 1];
}

struct pcmk_failure *builder_failure(struct builder *b, const char *resource, const char *task,
				     const char *node, int32_t call, int32_t rc)
{
	builder_pacemaker(b);
	struct pcmk_failure *f = ADD(b->failures, b->pacemaker->failure_count);
	*f = (struct pcmk_failure){
		.resource = resource,
		.task = task,
		.key = arena_printf(b->pacemaker_arena, "%s_%s_10000", resource, task),
		.node = node,
		.rc_text = rc == 7 ? "not running" : "error",
		.status = "complete",
		.last_change = { .ms = BUILDER_NOW_MS - 60000 },
		.interval_ms = 10000,
		.exec_ms = -1,
		.queue_ms = -1,
		.rc = rc,
		.call = call,
	};
	return f;
}

struct pcmk_fencing *builder_fencing(struct builder *b, const char *target, const char *status)
{
	builder_pacemaker(b);
	struct pcmk_fencing *f = ADD(b->fencing, b->pacemaker->fencing_count);
	*f = (struct pcmk_fencing){
		.target = target,
		.action = "reboot",
		.status = status,
		.client = "pacemaker-controld.46",
		.origin = "node1",
		.completed = { .ms = BUILDER_NOW_MS - 60000 },
	};
	return f;
}

void builder_fencing_unavailable(struct builder *b)
{
	builder_pacemaker(b);
	b->pacemaker->fencing_unavailable = TRI_TRUE;
}

struct pcmk_ban *builder_ban(struct builder *b, const char *id, const char *resource,
			     const char *node)
{
	builder_pacemaker(b);
	struct pcmk_ban *ban = ADD(b->bans, b->pacemaker->ban_count);
	*ban = (struct pcmk_ban){
		.id = id, .resource = resource, .node = node, .score = -PCMK_INFINITY
	};
	return ban;
}

struct pcmk_ticket *builder_ticket(struct builder *b, const char *id, const char *status)
{
	builder_pacemaker(b);
	struct pcmk_ticket *ticket = ADD(b->tickets, b->pacemaker->ticket_count);
	*ticket = (struct pcmk_ticket){ .id = id,
					.status = status,
					.last_granted = { .ms = CLOCK_UNKNOWN },
					.expires_ms = CLOCK_UNKNOWN };
	return ticket;
}

struct corosync *builder_corosync(struct builder *b)
{
	if (b->corosync != NULL)
		return b->corosync;
	struct arena *arena = section(b, "corosync", SECTION_COROSYNC);
	struct corosync *c = arena_alloc(arena, sizeof(*c));
	last_section(b)->data.corosync = c;
	b->corosync_arena = arena;
	b->corosync = c;
	c->nodes = b->members = arena_array(arena, MOST, sizeof(*b->members));
	c->provider = "corosync_votequorum";
	c->transport = "knet";
	c->ring_id = "1.9";
	c->quorate = TRI_TRUE;
	c->local_id = 1;
	c->links_known = TRI_TRUE;
	return c;
}

struct coro_node *builder_corosync_node(struct builder *b, int64_t id, const char *name,
					const char *address)
{
	struct corosync *c = builder_corosync(b);
	struct coro_node *node = ADD(b->members, c->node_count);
	*node = (struct coro_node){
		.id = id,
		.name = name,
		.member = TRI_TRUE,
		.local = tri_of(id == c->local_id),
		.reachable = TRI_TRUE,
		.votes = 1,
	};
	if (address != NULL) {
		const char **addresses = arena_array(b->corosync_arena, 1, sizeof(*addresses));
		addresses[0] = address;
		node->addresses = addresses;
		node->address_count = 1;
	}
	c->expected_votes = (int32_t)c->node_count;
	c->highest_expected = c->expected_votes;
	c->total_votes = c->expected_votes;
	c->quorum = c->expected_votes / 2 + 1;
	return node;
}

struct coro_link *builder_link(struct builder *b, struct coro_node *node, int32_t id,
			       bool connected)
{
	struct coro_link *grown =
		arena_array(b->corosync_arena, node->link_count + 1, sizeof(*grown));
	for (size_t i = 0; i < node->link_count; i++)
		grown[i] = node->links[i];
	grown[node->link_count++] = (struct coro_link){
		.id = id,
		.peer = node->id,
		.peer_position = -1,
		.enabled = TRI_TRUE,
		.connected = tri_of(connected),
		.latency_us = 130, /* also of a link that is down: of its last answer */
		.down_count = -1,
	};
	node->links = grown;
	return &grown[node->link_count - 1];
}

struct coro_qdevice *builder_qdevice(struct builder *b)
{
	struct corosync *c = builder_corosync(b);
	struct coro_qdevice *q = arena_alloc(b->corosync_arena, sizeof(*q));
	*q = (struct coro_qdevice){
		.model = "net",
		.votes = 1,
		.expected_votes = 1,
		.alive = TRI_TRUE,
		.casts_vote = TRI_TRUE,
		.master_wins = TRI_FALSE,
	};
	c->qdevice = q;
	c->expected_votes++;
	c->total_votes++;
	return q;
}

struct hap_info *builder_haproxy(struct builder *b, const char *instance)
{
	struct arena *arena = section(b, instance, SECTION_HAPROXY);
	struct haproxy *h = arena_alloc(arena, sizeof(*h));
	struct hap_info *info = arena_alloc(arena, sizeof(*info));
	last_section(b)->data.haproxy = h;
	b->sources[b->source_count - 1].instance = instance;
	b->sources[b->source_count - 1].name = arena_printf(arena, "haproxy:%s", instance);
	b->haproxy_arena = arena;
	b->haproxy = h;
	b->states = NULL;
	h->rows = b->rows = arena_array(arena, MOST, sizeof(*b->rows));
	*info = (struct hap_info){ .version = "2.6.12", .pid = 1, .stopping = 0, .uptime_s = 600 };
	h->info = info;
	return info;
}

static enum hap_state state_of(const char *status)
{
	for (size_t i = 1; i < HAP_STATE_COUNT; i++) {
		const char *name = hap_state_name((enum hap_state)i);
		size_t len = strcspn(status, " (");
		if (strlen(name) == len && strncasecmp(name, status, len) == 0)
			return (enum hap_state)i;
	}
	return strcmp(status, "no check") == 0 ? HAP_STATE_NO_CHECK : HAP_STATE_UNKNOWN;
}

struct hap_row *builder_row(struct builder *b, enum hap_type type, const char *proxy,
			    const char *name, const char *status)
{
	struct hap_row *row = ADD(b->rows, b->haproxy->row_count);
	row->type = type;
	row->proxy = proxy;
	row->name = name;
	row->status = status;
	row->state = state_of(status);
	for (size_t i = 0; i < HAP_NUMBER_COUNT; i++)
		row->numbers[i] = -1;
	return row;
}

struct server_state *builder_server_state(struct builder *b, const struct hap_row *row,
					  uint32_t admin)
{
	if (b->states == NULL) {
		struct arena *arena = arena_new();
		b->states = arena_alloc(arena, sizeof(*b->states));
		b->states->told = true;
		b->states->rows = b->state_rows = arena_array(arena, MOST, sizeof(*b->state_rows));
		struct section *section = section_new(SECTION_SERVER_STATES, arena);
		section->data.server_states = b->states;
		b->sources[b->source_count - 1].server_states = section;
	}
	struct server_state *state = ADD(b->state_rows, b->states->count);
	*state = (struct server_state){
		.proxy = row->proxy,
		.name = row->name,
		.admin = admin,
		.weight = 1,
		.initial_weight = 1,
		.checked = TRI_TRUE,
	};
	return state;
}

void builder_stopped_daemon(struct builder *b, const char *name, enum section_kind section,
			    const char *reason)
{
	builder_failed_source(b, name, "local", section, reason);
	b->sources[b->source_count - 1].status.failure = FAILURE_NOT_RUNNING;
}

void builder_failed_source(struct builder *b, const char *name, const char *kind,
			   enum section_kind section, const char *reason)
{
	struct snapshot_source *source = add_source(b, name, kind, section);
	source->status = (struct fetch_status){
		.state = FETCH_FAILED,
		.changed_ms = -1,
		.confirmed_ms = -1,
		.tried_mono_ms = BUILDER_NOW_MS,
		.took_ms = -1,
		.interval_ms = 2000,
		.failures = 1,
		.failure = strstr(reason, "timed out") != NULL ? FAILURE_LATE : FAILURE_OTHER,
	};
	snprintf(source->status.reason, sizeof(source->status.reason), "%s", reason);
}

void builder_cib(struct builder *b, const char *configuration)
{
	static const struct source source = { .kind = SOURCE_CIB, .section = SECTION_CIB };
	struct error err;
	struct bytes text = { 0 };
	if (strncmp(configuration, "<cib", 4) == 0)
		bytes_printf(&text, "%s", configuration);
	else
		bytes_printf(&text, "<cib><configuration>%s</configuration></cib>", configuration);
	b->cib = collector_parse(&cib_collector, &source, text.data, text.len, NULL, &err);
	bytes_done(&text);
	if (b->cib == NULL)
		die("%s", err.text);
}

struct opinion *builder_opinion(struct builder *b, const char *node)
{
	assert(b->opinion_count < MOST_OPINIONS);
	struct arena *arena = arena_new();
	struct opinion *opinion = arena_alloc(arena, sizeof(*opinion));
	*opinion = (struct opinion){ .corosync = b->corosync,
				     .quorate = TRI_TRUE,
				     .admin_epoch = 0,
				     .epoch = 1,
				     .num_updates = 0 };
	struct snapshot_source *source = &b->opinions[b->opinion_count++];
	source->name = node;
	source->kind = "ssh";
	source->host = node;
	source->section_kind = SECTION_OPINION;
	source->section = section_new(SECTION_OPINION, arena);
	source->section->data.opinion = opinion;
	source->status.state = FETCH_OK;
	source->status.confirmed_ms = BUILDER_NOW_MS;
	return opinion;
}

struct snapshot *builder_snapshot(struct builder *b)
{
	struct snapshot *snapshot = snapshot_new(b->source_count);
	snapshot->wall_ms = BUILDER_NOW_MS;
	/* As the parser does, after the test has set its words. */
	for (size_t i = 0; b->pacemaker != NULL && i < b->pacemaker->fencing_count; i++) {
		struct pcmk_fencing *f = &b->fencing[i];
		f->outcome = pacemaker_fencing_classify(f->status, f->action, f->delegate);
	}
	for (size_t i = 0; i < b->source_count; i++)
		snapshot->sources[i] = b->sources[i];
	snapshot->cib = b->cib;
	if (b->cib != NULL)
		snapshot->cib_status.state = FETCH_OK;
	snapshot_add_opinions(snapshot, b->opinion_count);
	for (size_t i = 0; i < b->opinion_count; i++)
		snapshot->opinions[i] = b->opinions[i];
	free(b);
	return snapshot;
}

struct cluster *builder_join(struct builder *b, const struct cluster_alias *aliases, size_t count)
{
	struct snapshot *snapshot = builder_snapshot(b);
	struct cluster *cluster = join_cluster_build(snapshot, aliases, count);
	snapshot_unref(snapshot);
	return cluster;
}
