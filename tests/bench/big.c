/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "bench/big.h"

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/corosync.h"
#include "model/haproxy.h"
#include "model/pacemaker.h"

const struct big_size big_sizes[BIG_SIZES] = {
	{ .name = "16x500", .nodes = 16, .resources = 500, .backends = 20 },
	{ .name = "64x5000", .nodes = 64, .resources = 5000, .backends = 200 },
	{ .name = "128x20000",
	  .nodes = BIG_NODES,
	  .resources = BIG_RESOURCES,
	  .backends = BIG_BACKENDS },
};

/* Of the snapshot that is being made. */
static const char *node_names[BIG_NODES];

static struct arena *add_section(struct snapshot *snapshot, size_t at, enum section_kind kind,
				 const char *name)
{
	struct arena *arena = arena_new();
	struct snapshot_source *source = &snapshot->sources[at];
	source->name = name;
	source->kind = "local";
	source->instance = kind == SECTION_HAPROXY ? "lb" : NULL;
	source->section_kind = kind;
	source->section = section_new(kind, arena);
	source->status.state = FETCH_OK;
	return arena;
}

/* The first nodes are lost, and as many more are in standby. A small cluster has none to spare. */
static int count_lost(int nodes)
{
	return nodes > 8 ? 4 : 0;
}

static const struct pcmk_node *make_nodes(struct arena *arena, int count)
{
	const int lost = count_lost(count);
	struct pcmk_node *nodes = arena_array(arena, (size_t)count, sizeof(*nodes));
	for (int i = 0; i < count; i++) {
		node_names[i] = arena_printf(arena, "node%03d.example.org", i);
		nodes[i] = (struct pcmk_node){
			.name = node_names[i],
			.id = arena_printf(arena, "%d", i + 1),
			.type = PCMK_NODE_MEMBER,
			.online = tri_of(i >= lost),
			.unclean = tri_of(i == 0 && lost > 0),
			.expected_up = TRI_TRUE,
			.standby = tri_of(i >= lost && i < 2 * lost),
		};
	}
	return nodes;
}

/* A leaf that runs, or one time in fifty does not. */
static void make_leaf(struct arena *arena, struct pcmk_resource *r, const char *id, int32_t parent,
		      uint32_t node, uint32_t node_count)
{
	static const char *const agents[] = { "ocf:heartbeat:IPaddr2", "systemd:nova-api",
					      "ocf:heartbeat:Filesystem", "stonith:fence_ipmilan" };
	const char **nodes = arena_array(arena, 1, sizeof(*nodes));
	bool stopped = node % 50 == 7;
	const uint32_t idle = 2 * (uint32_t)count_lost((int)node_count);
	nodes[0] = node_names[idle + node % (node_count - idle)];
	*r = (struct pcmk_resource){
		.id = id,
		.agent = agents[node % ARRAY_SIZE(agents)],
		.kind = PCMK_PRIMITIVE,
		.parent = parent,
		.depth = parent < 0 ? 0 : 1,
		.instance = -1,
		.nodes = nodes,
		.node_count = stopped ? 0 : 1,
		.nodes_running_on = stopped ? 0 : 1,
		.role = stopped ? PCMK_ROLE_STOPPED : PCMK_ROLE_STARTED,
		.managed = TRI_TRUE,
		.failed = tri_of(node % 200 == 11),
	};
}

/* How many of so many resources are primitives by themselves; clones begin behind them. */
static uint32_t primitives_of(const struct big_size *size)
{
	return (uint32_t)size->resources / 40 * 20;
}

/* Half of them primitives, half in clones of twenty instances. */
static void make_resources(struct arena *arena, struct pacemaker *p, const struct big_size *size)
{
	uint32_t count = (uint32_t)size->resources;
	uint32_t node_count = (uint32_t)size->nodes;
	struct pcmk_resource *all = arena_array(arena, count, sizeof(*all));
	struct pcmk_history *history = arena_array(arena, count, sizeof(*history));
	const char *clone_id = NULL;
	int32_t clone = -1;
	for (uint32_t i = 0; i < count; i++) {
		if (i < primitives_of(size)) {
			make_leaf(arena, &all[i], arena_printf(arena, "rsc%05u", i), -1, i,
				  node_count);
		} else if (i % 20 == 0) {
			clone = (int32_t)i;
			clone_id = arena_printf(arena, "service%u", i);
			all[i] = (struct pcmk_resource){
				.id = arena_printf(arena, "service%u-clone", i),
				.kind = PCMK_CLONE,
				.parent = -1,
				.managed = TRI_TRUE,
			};
		} else {
			make_leaf(arena, &all[i], clone_id, clone, i, node_count);
		}
		history[i] = (struct pcmk_history){
			.node = node_names[i % node_count],
			.resource = all[i].id,
			.migration_threshold = 3,
			.fail_count = i % 100 == 0 ? 2 : -1,
		};
	}
	p->resources = all;
	p->resource_count = count;
	p->history = history;
	p->history_count = count;
	p->has_history = TRI_TRUE;
}

static void make_pacemaker(struct snapshot *snapshot, const struct big_size *size)
{
	struct arena *arena = add_section(snapshot, 0, SECTION_PACEMAKER, "pacemaker");
	struct pacemaker *p = arena_alloc(arena, sizeof(*p));
	snapshot->sources[0].section->data.pacemaker = p;
	p->nodes = make_nodes(arena, size->nodes);
	p->node_count = (size_t)size->nodes;
	p->summary.dc_present = TRI_TRUE;
	p->summary.quorate = TRI_TRUE;
	p->summary.stonith_enabled = TRI_TRUE;
	p->summary.symmetric = TRI_TRUE;
	make_resources(arena, p, size);

	uint32_t failed = (uint32_t)size->resources / 100;
	struct pcmk_failure *failures = arena_array(arena, failed, sizeof(*failures));
	for (uint32_t i = 0; i < failed; i++)
		failures[i] = (struct pcmk_failure){
			.resource = p->resources[i * 90].id,
			.task = "monitor",
			.key = "monitor",
			.node = node_names[i % (uint32_t)size->nodes],
			.rc = 7,
		};
	p->failures = failures;
	p->failure_count = failed;
}

static void make_corosync(struct snapshot *snapshot, int count)
{
	struct arena *arena = add_section(snapshot, 1, SECTION_COROSYNC, "corosync");
	struct corosync *c = arena_alloc(arena, sizeof(*c));
	struct coro_node *nodes = arena_array(arena, (size_t)count, sizeof(*nodes));
	snapshot->sources[1].section->data.corosync = c;
	for (int i = 0; i < count; i++) {
		const char **addresses = arena_array(arena, 1, sizeof(*addresses));
		addresses[0] = arena_printf(arena, "10.0.%d.%d", i / 100, i % 100 + 1);
		nodes[i] = (struct coro_node){
			.id = i + 1,
			.member = tri_of(i >= count_lost(count)),
			.votes = 1,
			.addresses = addresses,
			.address_count = 1,
		};
	}
	c->nodes = nodes;
	c->node_count = (size_t)count;
	c->quorate = TRI_TRUE;
	c->expected_votes = count;
	c->total_votes = count - count_lost(count);
	c->quorum = count / 2 + 1;
}

/* A server in three is placed by its name, one by the name without its domain, one by its address. */
static void make_server(struct arena *arena, struct hap_row *row, const char *proxy, uint32_t i,
			uint32_t node)
{
	row->type = HAP_SERVER;
	row->proxy = proxy;
	row->name = i % 3 == 0   ? node_names[node]
		    : i % 3 == 1 ? arena_printf(arena, "node%03u", node)
				 : arena_printf(arena, "server%u", i);
	row->state = i % 30 == 0 ? HAP_STATE_DOWN : HAP_STATE_UP;
	row->status = i % 30 == 0 ? "DOWN" : "UP";
	row->texts[HAP_ADDR] = arena_printf(arena, "10.0.%u.%u:80", node / 100, node % 100 + 1);
}

static void make_haproxy(struct snapshot *snapshot, const struct big_size *size)
{
	struct arena *arena = add_section(snapshot, 2, SECTION_HAPROXY, "haproxy:lb");
	struct haproxy *h = arena_alloc(arena, sizeof(*h));
	size_t backends = (size_t)size->backends;
	size_t count = backends * (BIG_SERVERS + 1);
	struct hap_row *rows = arena_array(arena, count, sizeof(*rows));
	snapshot->sources[2].section->data.haproxy = h;
	for (size_t i = 0; i < count; i++) {
		for (size_t n = 0; n < HAP_NUMBER_COUNT; n++)
			rows[i].numbers[n] = -1;
	}
	uint32_t server = 0;
	for (size_t b = 0; b < backends; b++) {
		struct hap_row *backend = &rows[b * (BIG_SERVERS + 1) + BIG_SERVERS];
		backend->type = HAP_BACKEND;
		backend->proxy = arena_printf(arena, "service%zu", primitives_of(size) + b * 20);
		backend->name = "BACKEND";
		backend->status = "UP";
		backend->state = HAP_STATE_UP;
		for (size_t s = 0; s < BIG_SERVERS; s++, server++)
			make_server(arena, &rows[b * (BIG_SERVERS + 1) + s], backend->proxy, server,
				    server % (uint32_t)size->nodes);
	}
	h->rows = rows;
	h->row_count = count;
}

static void put_primitive(struct bytes *text, const char *id, uint32_t i)
{
	bytes_printf(text,
		     "<primitive id='%s' class='ocf' provider='heartbeat' type='%s'>"
		     "<instance_attributes><nvpair name='ip' value='10.9.%u.%u'/>"
		     "<nvpair name='port' value='%u'/></instance_attributes><meta_attributes>"
		     "<nvpair name='priority' value='1'/></meta_attributes></primitive>",
		     id, i % 500 == 0 ? "IPaddr2" : "apache", i / 250, i % 250 + 1, i);
}

/* What the status tells the state of, in its order. */
static void make_cib(struct snapshot *snapshot, const struct pacemaker *pacemaker)
{
	static const struct source source = { .kind = SOURCE_CIB, .section = SECTION_CIB };
	struct bytes text = { 0 };
	struct error err;
	bytes_append_string(&text, "<cib><configuration><resources>");
	for (uint32_t i = 0; i < pacemaker->resource_count; i++) {
		const struct pcmk_resource *r = &pacemaker->resources[i];
		if (r->kind == PCMK_CLONE) {
			bytes_printf(&text, "<clone id='%s'>", r->id);
			put_primitive(&text, r[1].id, i);
			bytes_append_string(&text, "</clone>");
		} else if (r->parent < 0) {
			put_primitive(&text, r->id, i);
		}
	}
	bytes_append_string(&text, "</resources></configuration></cib>");
	snapshot->cib = collector_parse(&cib_collector, &source, text.data, text.len, NULL, &err);
	if (snapshot->cib == NULL)
		die("big_snapshot: %s", err.text);
	snapshot->cib_status.state = FETCH_OK;
	bytes_done(&text);
}

struct snapshot *big_snapshot_of(const struct big_size *size)
{
	struct snapshot *snapshot = snapshot_new(3);
	make_pacemaker(snapshot, size);
	make_corosync(snapshot, size->nodes);
	make_haproxy(snapshot, size);
	make_cib(snapshot, snapshot->sources[0].section->data.pacemaker);
	return snapshot;
}

struct snapshot *big_snapshot(void)
{
	return big_snapshot_of(&big_sizes[BIG_SIZES - 1]);
}
