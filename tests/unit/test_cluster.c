/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "support/builder.h"
#include "support/test.h"

static const struct cluster_node *node(const struct cluster *cluster, const char *name)
{
	const struct cluster_node *found = cluster_node_find(cluster, name);
	assert_non_null(found);
	return found;
}

/* The name of the node that a server is on, or "" for none. */
static const char *place_of(const struct cluster *cluster, const char *proxy, const char *name)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (strcmp(p->row->proxy, proxy) == 0 && strcmp(p->row->name, name) == 0)
			return p->node == CLUSTER_NONE ? "" : cluster->nodes[p->node].name;
	}
	fail_msg("no server %s/%s", proxy, name);
	return NULL;
}

static struct hap_row *server(struct builder *b, const char *proxy, const char *name,
			      const char *address)
{
	struct hap_row *row = builder_row(b, HAP_SERVER, proxy, name, "UP");
	row->texts[HAP_ADDR] = address;
	return row;
}

static void nothing_read_is_an_empty_cluster(void **state)
{
	struct cluster *cluster = builder_join(builder_new(), NULL, 0);
	assert_string_equal(cluster->name, "local");
	assert_int_equal(cluster->node_count, 0);
	assert_int_equal(cluster->proxy_count, 0);
	assert_int_equal(cluster->counts.nodes.total, -1);
	assert_int_equal(cluster->counts.resources.promoted, -1);
	assert_int_equal(cluster->counts.failed_actions, -1);
	assert_int_equal(cluster->counts.haproxy.rows_malformed, -1);
	assert_null(cluster_node_find(cluster, "node1"));
	assert_null(cluster_node_find(cluster, NULL));
	cluster_free(cluster);
	cluster_free(NULL);
}

static void name_is_the_sections_else_corosyncs(void **state)
{
	struct builder *b = builder_new();
	builder_corosync(b)->cluster_name = "lab";
	struct snapshot *snapshot = builder_snapshot(b);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	assert_string_equal(cluster->name, "lab");
	cluster_free(cluster);
	snapshot->cluster_name = "production";
	cluster = join_cluster_build(snapshot, NULL, 0);
	assert_string_equal(cluster->name, "production");
	cluster_free(cluster);
	snapshot_unref(snapshot);
}

static void nodes_come_by_name_with_members_first(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "bundle-0", "bundle-0", PCMK_NODE_BUNDLE);
	builder_node(b, "aguest", "aguest", PCMK_NODE_GUEST);
	builder_node(b, "aremote", "aremote", PCMK_NODE_REMOTE);
	builder_node(b, "node10", "10", PCMK_NODE_MEMBER);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	struct cluster *cluster = builder_join(b, NULL, 0);
	static const char *const expected[] = { "node2", "node10", "aremote", "aguest",
						"bundle-0" };
	assert_int_equal(cluster->node_count, ARRAY_SIZE(expected));
	for (size_t i = 0; i < ARRAY_SIZE(expected); i++) {
		assert_string_equal(cluster->nodes[i].name, expected[i]);
		assert_ptr_equal(cluster_node_find(cluster, expected[i]), &cluster->nodes[i]);
	}
	cluster_free(cluster);
}

static void members_match_by_name_then_id_then_brief_name_then_address(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "Alpha", "9", PCMK_NODE_MEMBER); /* by name, though case and id differ */
	builder_node(b, "beta", "2", PCMK_NODE_MEMBER); /* by id */
	builder_node(b, "gamma.example.com", "uuid-1", PCMK_NODE_MEMBER); /* without domain */
	builder_node(b, "10.0.0.4", "uuid-2", PCMK_NODE_MEMBER); /* by address */
	builder_node(b, "remote", "5", PCMK_NODE_REMOTE); /* never */
	builder_node(b, "epsilon", "77", PCMK_NODE_MEMBER); /* nobody */
	builder_corosync_node(b, 1, "alpha", "10.0.0.1");
	builder_corosync_node(b, 2, "ring2", "10.0.0.2");
	builder_corosync_node(b, 3, "gamma", "10.0.0.3");
	builder_corosync_node(b, 4, "ring4", "::ffff:10.0.0.4");
	builder_corosync_node(b, 5, "ring5", "10.0.0.5");
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_int_equal(node(cluster, "Alpha")->coro->id, 1);
	assert_int_equal(node(cluster, "beta")->coro->id, 2);
	assert_int_equal(node(cluster, "gamma.example.com")->coro->id, 3);
	assert_int_equal(node(cluster, "10.0.0.4")->coro->id, 4);
	assert_null(node(cluster, "remote")->coro);
	assert_null(node(cluster, "epsilon")->coro);
	/* What Pacemaker does not know stays a node. */
	assert_null(node(cluster, "ring5")->pcmk);
	assert_int_equal(node(cluster, "ring5")->coro->id, 5);
	assert_int_equal(cluster->node_count, 7);
	assert_int_equal(cluster->counts.nodes.total, 6);
	cluster_free(cluster);
}

static void names_that_differ_in_domain_only_are_not_guessed(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "db.east.example", "u1", PCMK_NODE_MEMBER);
	builder_node(b, "db.west.example", "u2", PCMK_NODE_MEMBER);
	builder_corosync_node(b, 1, "db", NULL);
	builder_haproxy(b, "lb");
	server(b, "sql", "db", NULL);
	server(b, "sql", "DB.west.example", NULL);
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_null(node(cluster, "db.east.example")->coro);
	assert_null(node(cluster, "db.west.example")->coro);
	assert_string_equal(place_of(cluster, "sql", "db"), "db"); /* corosync's own node */
	assert_string_equal(place_of(cluster, "sql", "DB.west.example"), "db.west.example");
	cluster_free(cluster);

	b = builder_new();
	builder_node(b, "db.east.example", "u1", PCMK_NODE_MEMBER);
	builder_node(b, "db.west.example", "u2", PCMK_NODE_MEMBER);
	builder_haproxy(b, "lb");
	server(b, "sql", "db", NULL);
	server(b, "sql", "db.north.example", NULL);
	cluster = builder_join(b, NULL, 0);
	assert_string_equal(place_of(cluster, "sql", "db"), "");
	assert_string_equal(place_of(cluster, "sql", "db.north.example"), "");
	cluster_free(cluster);
}

static void corosync_alone_gives_nodes(void **state)
{
	struct builder *b = builder_new();
	builder_corosync_node(b, 2, NULL, "10.0.0.2");
	builder_corosync_node(b, 1, "alpha", "10.0.0.1");
	builder_corosync_node(b, 30000, NULL, NULL);
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_int_equal(cluster->node_count, 3);
	assert_int_equal(node(cluster, "alpha")->coro->id, 1);
	assert_int_equal(node(cluster, "10.0.0.2")->coro->id, 2);
	assert_int_equal(node(cluster, "30000")->coro->id, 30000);
	assert_int_equal(cluster->counts.nodes.total, -1); /* Pacemaker's nodes were not read */
	cluster_free(cluster);
}

static void haproxy_alone_gives_the_hosts_of_its_servers(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb")->node = "edge";
	server(b, "web", "web1", "10.0.0.1:80"); /* one name, one host */
	server(b, "api", "web1", "10.0.0.1:8080");
	server(b, "web", "s1", "10.0.0.2:80"); /* two names of one host: neither */
	server(b, "api", "s2", "10.0.0.2:81");
	server(b, "web", "s3", "[2001:DB8::3]:80"); /* one name of two hosts: neither */
	server(b, "api", "s3", "10.0.0.4:80");
	server(b, "api", "local", "127.0.0.1:80"); /* on the balancer itself */
	server(b, "old", "web9", NULL); /* a name is all there is */
	server(b, "old", "web1", NULL); /* … and this one is known */
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_int_equal(cluster->node_count, 6);
	assert_int_equal(node(cluster, "web1")->server_count, 3);
	assert_string_equal(node(cluster, "web1")->addresses[0], "10.0.0.1");
	assert_string_equal(place_of(cluster, "web", "s1"), "10.0.0.2");
	assert_string_equal(place_of(cluster, "api", "s2"), "10.0.0.2");
	assert_string_equal(place_of(cluster, "web", "s3"), "2001:DB8::3");
	assert_string_equal(place_of(cluster, "api", "s3"), "10.0.0.4");
	assert_string_equal(place_of(cluster, "api", "local"), "edge");
	assert_string_equal(place_of(cluster, "old", "web9"), "web9");
	assert_string_equal(place_of(cluster, "old", "web1"), "web1");
	cluster_free(cluster);
}

static void servers_are_placed_by_alias_name_and_address(void **state)
{
	static const struct cluster_alias aliases[] = {
		{ .backend = NULL, .server = "x", .node = "node1" },
		{ .backend = "b", .server = "x", .node = "node2" },
		{ .backend = "b", .server = "gone", .node = "nowhere" },
	};
	struct builder *b = builder_new();
	struct pcmk_node *third = builder_node(b, "node3.example.com", "3", PCMK_NODE_MEMBER);
	builder_attribute(b, third, "ctlplane-ip", "192.0.2.3");
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	builder_corosync_node(b, 1, "node1", "10.0.0.1");
	builder_corosync_node(b, 2, "node2", "fd00::2");
	builder_haproxy(b, "lb")->node = "node2";
	server(b, "a", "x", "10.0.0.2:80");
	server(b, "b", "x", "10.0.0.1:80");
	server(b, "b", "gone", "10.0.0.1:80");
	server(b, "b", "NODE2", "10.0.0.1:80"); /* the name goes before the address */
	server(b, "b", "node3.internal.example.com", NULL);
	server(b, "b", "s4", "10.0.0.1:80");
	server(b, "b", "s5", "[FD00:0::2]:80");
	server(b, "b", "s6", "::ffff:10.0.0.1");
	server(b, "b", "s7", "192.0.2.3:1");
	server(b, "b", "s8", "127.0.0.1:80"); /* where this HAProxy runs */
	server(b, "b", "10.0.0.1:8080", NULL); /* called by its address */
	server(b, "b", "s9", "unix");
	server(b, "b", "s10", "10.0.0.99:80");
	struct cluster *cluster = builder_join(b, aliases, ARRAY_SIZE(aliases));
	assert_string_equal(place_of(cluster, "a", "x"), "node1");
	assert_string_equal(place_of(cluster, "b", "x"), "node2");
	assert_string_equal(place_of(cluster, "b", "gone"), "");
	assert_string_equal(place_of(cluster, "b", "NODE2"), "node2");
	assert_string_equal(place_of(cluster, "b", "node3.internal.example.com"),
			    "node3.example.com");
	assert_string_equal(place_of(cluster, "b", "s4"), "node1");
	assert_string_equal(place_of(cluster, "b", "s5"), "node2");
	assert_string_equal(place_of(cluster, "b", "s6"), "node1");
	assert_string_equal(place_of(cluster, "b", "s7"), "node3.example.com");
	assert_string_equal(place_of(cluster, "b", "s8"), "node2");
	assert_string_equal(place_of(cluster, "b", "10.0.0.1:8080"), "node1");
	assert_string_equal(place_of(cluster, "b", "s9"), "");
	assert_string_equal(place_of(cluster, "b", "s10"), "");
	assert_int_equal(node(cluster, "node1")->server_count, 4);
	for (size_t i = 0; i < 4; i++)
		assert_string_equal(
			cluster->nodes[cluster->proxies[node(cluster, "node1")->servers[i]].node]
				.name,
			"node1");
	cluster_free(cluster);
}

static void addresses_of_two_nodes_place_nothing(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_node *one = builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	struct pcmk_node *two = builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	builder_attribute(b, one, "ip", "10.0.0.9"); /* claimed by both */
	builder_attribute(b, two, "ip", "10.0.0.9");
	builder_attribute(b, two, "replication-ip", "10.0.0.1"); /* corosync says node1 */
	builder_attribute(b, one, "master-ip", "10.0.0.7"); /* says it is another's */
	builder_attribute(b, one, "vip_addr", "10.0.0.8");
	builder_attribute(b, one, "pingd", "1000");
	builder_corosync_node(b, 1, "node1", "10.0.0.1");
	builder_haproxy(b, "lb");
	server(b, "b", "s1", "10.0.0.1:80");
	server(b, "b", "s7", "10.0.0.7:80");
	server(b, "b", "s8", "10.0.0.8:80");
	server(b, "b", "s9", "10.0.0.9:80");
	server(b, "b", "lo", "127.0.0.1:80"); /* where this HAProxy runs is not known */
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_string_equal(place_of(cluster, "b", "s1"), "node1");
	assert_string_equal(place_of(cluster, "b", "s7"), "");
	assert_string_equal(place_of(cluster, "b", "s8"), "");
	assert_string_equal(place_of(cluster, "b", "s9"), "");
	assert_string_equal(place_of(cluster, "b", "lo"), "");
	cluster_free(cluster);
}

static void small_slices_give_the_same_cluster(void **state)
{
	struct builder *b = builder_members("node1", NULL);
	builder_corosync_node(b, 1, "node1", "10.0.0.1");
	for (int i = 0; i < 200; i++)
		builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "r", NULL),
			    PCMK_ROLE_STARTED, "node1");
	builder_haproxy(b, "lb");
	for (int i = 0; i < 200; i++)
		builder_row(b, HAP_SERVER, "r", "node1", "UP");
	builder_row(b, HAP_BACKEND, "r", "BACKEND", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	struct cluster_join *sliced = join_begin(snapshot, NULL, 0);
	int turns = 1;
	while (join_cluster_step(sliced, 0))
		turns++;
	assert_true(turns > 10);
	struct cluster *cluster = join_cluster_end(sliced);
	assert_int_equal(cluster->nodes[0].instances, 200);
	assert_int_equal(cluster->nodes[0].server_count, 200);
	assert_int_equal(cluster->services[0].servers_up, 200);
	assert_int_equal(cluster->services[0].resource, 0);
	assert_int_equal(snapshot->refs, 2);

	struct cluster_join *dropped = join_begin(snapshot, NULL, 0);
	assert_true(join_cluster_step(dropped, 0));
	join_cluster_cancel(dropped);
	assert_int_equal(snapshot->refs, 2);
	snapshot_unref(snapshot);
	cluster_free(cluster);
}

/* By their nodes: "node1 node3". */
static void assert_histories(const struct cluster *cluster, size_t resource, const char *expected)
{
	struct bytes nodes = { 0 };
	bytes_append_string(&nodes, "");
	for (size_t i = cluster_history_first(cluster, resource); i != CLUSTER_NONE;
	     i = cluster_history_next(cluster, i)) {
		bytes_append_string(&nodes, nodes.len > 0 ? " " : "");
		bytes_append_string(&nodes, cluster->pacemaker->history[i].node);
	}
	assert_string_equal(nodes.data, expected);
	bytes_done(&nodes);
}

static void histories_are_found_by_their_resources(void **state)
{
	struct builder *b = builder_members("node1", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL);
	builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", NULL);
	builder_history(b, "db", "node1", 0, -1);
	builder_history(b, "vip", "node1", 0, -1);
	builder_history(b, "gone", "node1", 0, -1);
	builder_history(b, "db:1", "node2", 0, -1);
	builder_history(b, "vip", "node3", 0, -1);
	builder_history(b, "db", "node3", 0, -1);
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_histories(cluster, 1, "node1 node2 node3");
	assert_histories(cluster, 2, "node1 node2 node3");
	assert_histories(cluster, 3, "node1 node3");
	assert_histories(cluster, 4, "");
	cluster_free(cluster);
}

static void hostile_names_are_only_names(void **state)
{
	char longer[2000];
	memset(longer, 'n', sizeof(longer) - 1);
	longer[sizeof(longer) - 1] = '\0';
	struct builder *b = builder_members("\x1b[31m\xff", NULL);
	builder_node(b, longer, "2", PCMK_NODE_MEMBER);
	builder_node(b, "", "", PCMK_NODE_MEMBER);
	builder_node(b, NULL, NULL, PCMK_NODE_MEMBER);
	builder_node(b, ".", "3", PCMK_NODE_MEMBER);
	builder_resource(b, NULL, PCMK_PRIMITIVE, longer, longer);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "", ":");
	builder_corosync_node(b, 4, longer, longer);
	builder_haproxy(b, "lb");
	server(b, longer, longer, longer);
	server(b, "", "", "");
	server(b, "x", ".", ":80");
	server(b, "x", "[", "[");
	builder_row(b, HAP_BACKEND, longer, "BACKEND", "UP");
	builder_row(b, HAP_BACKEND, "", "BACKEND", "UP");
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_int_equal(cluster->node_count, 6); /* a name so long is nobody's */
	assert_int_equal(cluster->proxy_count, 6);
	assert_string_equal(place_of(cluster, "x", "."), ".");
	assert_string_equal(place_of(cluster, "x", "["), "");
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_read_is_an_empty_cluster),
		cmocka_unit_test(name_is_the_sections_else_corosyncs),
		cmocka_unit_test(nodes_come_by_name_with_members_first),
		cmocka_unit_test(members_match_by_name_then_id_then_brief_name_then_address),
		cmocka_unit_test(names_that_differ_in_domain_only_are_not_guessed),
		cmocka_unit_test(corosync_alone_gives_nodes),
		cmocka_unit_test(haproxy_alone_gives_the_hosts_of_its_servers),
		cmocka_unit_test(servers_are_placed_by_alias_name_and_address),
		cmocka_unit_test(addresses_of_two_nodes_place_nothing),
		cmocka_unit_test(small_slices_give_the_same_cluster),
		cmocka_unit_test(histories_are_found_by_their_resources),
		cmocka_unit_test(hostile_names_are_only_names),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
