/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/attr.h"
#include "base/map.h"
#include "model/cluster.h"
#include "support/builder.h"
#include "support/test.h"

static const struct cluster_node *node(const struct cluster *cluster, const char *name)
{
	const struct cluster_node *found = cluster_node_find(cluster, name);
	assert_non_null(found);
	return found;
}

/* One of each kind of resource. */
static struct builder *build_kinds(void)
{
	struct builder *b = builder_members("node1", "node2", NULL);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
	builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	for (int i = 0; i < 5; i++) {
		struct pcmk_resource *r = builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL);
		if (i == 1 || i == 2)
			builder_run(b, r, PCMK_ROLE_STARTED, "node2");
		if (i == 3)
			builder_run(b, r, PCMK_ROLE_STARTED, "node1");
	}
	struct pcmk_resource *unique = builder_resource(b, NULL, PCMK_CLONE, "u-clone", NULL);
	unique->unique = TRI_TRUE;
	builder_run(b, builder_resource(b, unique, PCMK_PRIMITIVE, "u:0", NULL), PCMK_ROLE_STARTED,
		    "node1");
	builder_resource(b, unique, PCMK_PRIMITIVE, "u:1", NULL);
	struct pcmk_resource *groups = builder_resource(b, NULL, PCMK_CLONE, "g-clone", NULL);
	struct pcmk_resource *g0 = builder_resource(b, groups, PCMK_GROUP, "g:0", NULL);
	builder_run(b, builder_resource(b, g0, PCMK_PRIMITIVE, "m", NULL), PCMK_ROLE_STARTED,
		    "node2");
	struct pcmk_resource *g1 = builder_resource(b, groups, PCMK_GROUP, "g:1", NULL);
	builder_resource(b, g1, PCMK_PRIMITIVE, "m", NULL);
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, "bundle", NULL);
	struct pcmk_resource *replica = builder_resource(b, bundle, PCMK_REPLICA, "0", NULL);
	replica->instance = 0;
	builder_resource(b, replica, PCMK_PRIMITIVE, "app", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, NULL, NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "twice", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "twice", NULL);
	return b;
}

static void keys_are_unique_and_follow_an_instance(void **state)
{
	struct cluster *cluster = builder_join(build_kinds(), NULL, 0);
	static const char *const expected[] = {
		"web",
		"web/vip",
		"db-clone",
		"db-clone/db#1",
		"db-clone/db@node2",
		"db-clone/db@node2#2",
		"db-clone/db@node1",
		"db-clone/db#2",
		"u-clone",
		"u-clone/u:0",
		"u-clone/u:1",
		"g-clone",
		"g-clone/g@node2",
		"g-clone/g@node2/m",
		"g-clone/g#1",
		"g-clone/g#1/m",
		"bundle",
		"bundle/0",
		"bundle/0/app",
		"?",
		"twice",
	};
	assert_int_equal(cluster->resource_count, ARRAY_SIZE(expected) + 1);
	struct map seen = { 0 };
	for (size_t i = 0; i < cluster->resource_count; i++) {
		assert_true(map_add(&seen, cluster->resources[i].key, i));
		if (i < ARRAY_SIZE(expected))
			assert_string_equal(cluster->resources[i].key, expected[i]);
	}
	map_done(&seen);
	cluster_free(cluster);
}

static void fail_counts_belong_to_the_instance_of_their_node(void **state)
{
	struct builder *b = builder_members("node1", "node2", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL), PCMK_ROLE_STARTED,
		    "node2");
	builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", NULL), PCMK_ROLE_STARTED,
		    "node1");
	builder_history(b, "db", "node1", PCMK_INFINITY, 3);
	builder_history(b, "db:1", "node2", 2, 3); /* with an instance's number */
	builder_history(b, "vip", "node1", -1, PCMK_INFINITY);
	builder_history(b, "vip", "node2", 1, PCMK_INFINITY);
	builder_history(b, "gone", "node2", 1, 5);
	struct cluster *cluster = builder_join(b, NULL, 0);
	const struct cluster_resource *on2 = &cluster->resources[1];
	const struct cluster_resource *stopped = &cluster->resources[2];
	const struct cluster_resource *vip = &cluster->resources[3];
	assert_int_equal(on2->fail_count_count, 1);
	assert_string_equal(on2->fail_counts[0]->node, "node2");
	assert_int_equal(on2->migration_threshold, 3);
	assert_int_equal(stopped->fail_count_count, 1);
	assert_int_equal(stopped->fail_counts[0]->fail_count, PCMK_INFINITY);
	assert_int_equal(stopped->migration_threshold, 3);
	assert_int_equal(vip->fail_count_count, 1);
	assert_string_equal(vip->fail_counts[0]->node, "node2");
	assert_int_equal(vip->migration_threshold, PCMK_INFINITY);
	assert_int_equal(cluster->resources[0].fail_count_count, 0);
	cluster_free(cluster);
}

/* Something of everything that is counted. */
static struct builder *build_counted(void)
{
	struct builder *b = builder_new();
	struct pcmk_node *joining = builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	joining->pending = joining->standby = TRI_TRUE;
	struct pcmk_node *fail = builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	fail->standby_onfail = fail->unclean = TRI_TRUE;
	builder_node(b, "guest", "guest", PCMK_NODE_GUEST)->online = TRI_FALSE;
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "g-clone", NULL);
	struct pcmk_resource *group = builder_resource(b, clone, PCMK_GROUP, "g:0", NULL);
	struct pcmk_resource *r = builder_resource(b, group, PCMK_PRIMITIVE, "a", NULL);
	r->failed = TRI_TRUE;
	r->target_role = "stopped";
	r->managed = TRI_FALSE;
	r = builder_resource(b, NULL, PCMK_PRIMITIVE, "b", NULL);
	builder_run(b, r, PCMK_ROLE_PROMOTED, "node1");
	builder_run(b, r, PCMK_ROLE_PROMOTED, "node2");
	r->blocked = r->orphaned = TRI_TRUE;
	r = builder_resource(b, NULL, PCMK_PRIMITIVE, "c", NULL);
	r->role = PCMK_ROLE_STARTING; /* neither running nor stopped */
	builder_failure(b, "a", "monitor", "node1", 5, 7);
	builder_haproxy(b, "one");
	builder_row(b, HAP_FRONTEND, "f", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 41;
	builder_row(b, HAP_FRONTEND, "e", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 0;
	static const char *const states[] = { "UP 1/3",        "DOWN 1/2", "MAINT (via x/y)",
					      "DRAIN (agent)", "NOLB",     "no check",
					      "FOOBAR",        "DOWN" };
	for (size_t i = 0; i < ARRAY_SIZE(states); i++)
		builder_row(b, HAP_SERVER, "f", states[i], states[i]);
	builder_row(b, HAP_BACKEND, "f", "BACKEND", "UP")->numbers[HAP_SCUR] = 7;
	builder_row(b, HAP_LISTENER, "f", "sock-1", "OPEN");
	return b;
}

/* The state of a resource may be outdated if its node is offline, or if Pacemaker does not monitor it. */
static void a_last_known_state_is_marked(void **state)
{
	struct builder *b = builder_members("up", NULL);
	builder_node(b, "stopped", "2", PCMK_NODE_MEMBER)->online = TRI_FALSE;
	struct pcmk_node *lost = builder_node(b, "lost", "3", PCMK_NODE_MEMBER);
	lost->online = TRI_FALSE;
	lost->unclean = TRI_TRUE;
	static const char *const nodes[] = { "up", "stopped", "lost", "up" };
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++) {
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "r", "ocf:heartbeat:Dummy");
		builder_run(b, r, PCMK_ROLE_STARTED, nodes[i]);
		r->managed = i == 3 ? TRI_TRUE : TRI_FALSE;
		r->maintenance = r->managed == TRI_TRUE ? TRI_FALSE : TRI_TRUE;
	}
	struct cluster *c = builder_join(b, NULL, 0);
	static const bool last_known[] = { false, true, true, false };
	static const bool unwatched[] = { true, false, false, false };
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++) {
		assert_int_equal(c->resources[i].last_known, last_known[i]);
		assert_int_equal(c->resources[i].unwatched, unwatched[i]);
	}
	assert_int_equal(c->counts.resources.running, 2);
	assert_int_equal(c->counts.resources.unknown, 2);
	assert_int_equal(c->counts.resources.unwatched, 1);
	cluster_free(c);
}

/* Pacemaker starts a fencing device elsewhere before its lost node is fenced, and nothing else. */
static void a_fencing_device_is_not_active_on_a_lost_node(void **state)
{
	struct builder *b = builder_members("up", NULL);
	builder_node(b, "lost", "2", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	static const char *const agents[] = { "stonith:fence_ipmilan", "ocf:heartbeat:Dummy" };
	for (size_t i = 0; i < ARRAY_SIZE(agents); i++) {
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, agents[i], agents[i]);
		builder_run(b, r, PCMK_ROLE_STARTED, "lost");
		builder_run(b, r, PCMK_ROLE_STARTED, "up");
	}
	struct cluster *c = builder_join(b, NULL, 0);
	assert_int_equal(cluster_active_count(c, 0), 1);
	assert_int_equal(cluster_active_count(c, 1), 2);
	cluster_free(c);
}

static void counts_follow_the_contract(void **state)
{
	struct cluster *cluster = builder_join(build_counted(), NULL, 0);
	const struct cluster_counts *c = &cluster->counts;
	assert_int_equal(c->nodes.total, 3);
	assert_int_equal(c->nodes.online, 2);
	assert_int_equal(c->nodes.standby, 2);
	assert_int_equal(c->nodes.pending, 1);
	assert_int_equal(c->nodes.unclean, 1);
	assert_int_equal(c->nodes.maintenance, 0);
	assert_int_equal(c->resources.instances, 3);
	/* On one of its nodes it runs for certain, and the other is to be fenced. */
	assert_int_equal(c->resources.running, 1);
	assert_int_equal(c->resources.unknown, 0);
	assert_int_equal(c->resources.stopped, 1);
	assert_int_equal(c->resources.failed, 1);
	assert_int_equal(c->resources.orphaned, 1);
	assert_int_equal(c->resources.blocked, 1);
	assert_int_equal(c->resources.unmanaged, 1);
	assert_int_equal(c->resources.disabled, 1);
	assert_int_equal(c->resources.promoted, 1);
	assert_int_equal(c->resources.groups, 1);
	assert_int_equal(c->resources.clones, 1);
	assert_int_equal(c->resources.bundles, 0);
	assert_int_equal(c->failed_actions, 1);
	assert_int_equal(c->fencing_events, 0);
	assert_int_equal(c->haproxy.frontends, 2);
	assert_int_equal(c->haproxy.backends, 1);
	assert_int_equal(c->haproxy.listeners, 1);
	assert_int_equal(c->haproxy.servers, 8);
	assert_int_equal(c->haproxy.servers_up, 1);
	assert_int_equal(c->haproxy.servers_down, 2);
	assert_int_equal(c->haproxy.servers_maint, 1);
	assert_int_equal(c->haproxy.servers_drain, 1);
	assert_int_equal(c->haproxy.servers_nolb, 1);
	assert_int_equal(c->haproxy.servers_no_check, 1);
	assert_int_equal(c->haproxy.sessions, 41);
	/* The resource that is on two nodes is an instance of each. */
	assert_int_equal(node(cluster, "node1")->instances, 1);
	assert_int_equal(node(cluster, "node2")->instances, 1);
	cluster_free(cluster);
}

static const struct cluster_service *service(const struct cluster *cluster, size_t i,
					     const char *instance, const char *backend)
{
	assert_true(i < cluster->service_count);
	assert_string_equal(cluster->services[i].instance, instance);
	assert_string_equal(cluster->services[i].backend, backend);
	return &cluster->services[i];
}

static void services_are_backends_with_their_servers(void **state)
{
	struct builder *b = builder_members("node1", "node2", NULL);
	builder_haproxy(b, "ctl1");
	builder_row(b, HAP_FRONTEND, "api", "FRONTEND", "OPEN");
	builder_row(b, HAP_SERVER, "api", "node2", "UP");
	builder_row(b, HAP_SERVER, "api", "node1", "no check");
	builder_row(b, HAP_SERVER, "api", "elsewhere", "DOWN");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	builder_row(b, HAP_BACKEND, "empty", "BACKEND", "UP");
	builder_row(b, HAP_SERVER, "lost", "node1", "UP"); /* its backend was not shown */
	builder_haproxy(b, "ctl2");
	builder_row(b, HAP_SERVER, "lost", "node1", "UP");
	builder_row(b, HAP_BACKEND, "lost", "BACKEND", "UP");
	builder_row(b, HAP_BACKEND, "", "BACKEND", "UP"); /* a row whose name is missing */
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_int_equal(cluster->service_count, 3);
	const struct cluster_service *s = service(cluster, 0, "ctl1", "api");
	assert_int_equal(s->first_server, 1);
	assert_int_equal(s->servers_total, 3);
	assert_int_equal(s->servers_up, 1);
	assert_int_equal(s->servers_no_check, 1);
	assert_int_equal(s->backend_row, 4);
	assert_int_equal(s->node_count, 2);
	assert_string_equal(s->nodes[0], "node2");
	assert_string_equal(s->nodes[1], "node1");
	assert_int_equal(s->resource, CLUSTER_NONE);
	assert_int_equal(service(cluster, 1, "ctl1", "empty")->servers_total, 0);
	s = service(cluster, 2, "ctl2", "lost");
	assert_int_equal(s->servers_total, 1);
	assert_string_equal(cluster->proxies[s->first_server].instance, "ctl2");
	assert_int_equal(cluster->counts.haproxy.backends, 4);
	cluster_free(cluster);
}

static void services_find_their_resource_or_none(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "galera-clone", NULL);
	builder_resource(b, clone, PCMK_PRIMITIVE, "galera", "ocf:heartbeat:galera");
	builder_resource(b, clone, PCMK_PRIMITIVE, "galera", "ocf:heartbeat:galera");
	struct pcmk_resource *bundle =
		builder_resource(b, NULL, PCMK_BUNDLE, "rabbitmq-bundle", NULL);
	struct pcmk_resource *replica = builder_resource(b, bundle, PCMK_REPLICA, "0", NULL);
	builder_resource(b, replica, PCMK_PRIMITIVE, "rabbitmq", "ocf:heartbeat:rabbitmq-cluster");
	builder_resource(b, replica, PCMK_PRIMITIVE, "rabbitmq-bundle-podman-0",
			 "ocf:heartbeat:podman");
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "grp", NULL);
	builder_resource(b, group, PCMK_PRIMITIVE, "p_keystone", "systemd:openstack-keystone");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "one", "systemd:openstack-nova-api");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "two", "systemd:httpd");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "three", "systemd:httpd");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "httpd-main", "systemd:other");
	builder_haproxy(b, "lb");
	static const struct {
		const char *backend;
		const char *resource; /* NULL: none */
	} cases[] = {
		{ "galera", "galera-clone" }, /* exact name of an instance */
		{ "galera_cluster", "galera-clone" }, /* usual decorations */
		{ "rabbitmq", "rabbitmq-bundle" },
		{ "podman", NULL }, /* a carrier tells nothing */
		{ "be_keystone", "p_keystone" }, /* a group's member is itself */
		{ "nova_api", "one" }, /* by agent */
		{ "httpd", NULL }, /* two resources have this agent */
		{ "keystone_public", "p_keystone" }, /* one of its endpoints */
		{ "nova_metadata", NULL }, /* not the same name */
		{ "grp", "grp" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		builder_row(b, HAP_BACKEND, cases[i].backend, "BACKEND", "UP");
	struct cluster *cluster = builder_join(b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct cluster_service *s = service(cluster, i, "lb", cases[i].backend);
		if (cases[i].resource == NULL) {
			assert_int_equal(s->resource, CLUSTER_NONE);
			continue;
		}
		assert_true(s->resource < cluster->resource_count);
		assert_string_equal(cluster->resources[s->resource].pcmk->id, cases[i].resource);
	}
	cluster_free(cluster);
}

/* A group runs on one node, and answers on no other: three servers that are up are somebody else's. */
static void servers_that_are_up_elsewhere_are_not_the_namesakes(void **state)
{
	static const struct {
		const char *third; /* status of the servers on the second and third node */
		bool aliased;
		bool joined;
	} cases[] = {
		{ "DOWN", false, true },
		{ "UP", false, false },
		{ "UP", true, true },
	};
	static const struct cluster_alias alias = { .backend = "web",
						    .server = "",
						    .resource = "web" };
	static const char *const nodes[] = { "ctl1", "ctl2", "ctl3" };
	for (size_t c = 0; c < ARRAY_SIZE(cases); c++) {
		struct builder *b = builder_new();
		for (size_t n = 0; n < ARRAY_SIZE(nodes); n++)
			builder_node(b, nodes[n], nodes[n], PCMK_NODE_MEMBER);
		struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
		builder_run(
			b,
			builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
			PCMK_ROLE_STARTED, "ctl1");
		builder_haproxy(b, "lb");
		for (size_t n = 0; n < ARRAY_SIZE(nodes); n++)
			builder_row(b, HAP_SERVER, "web", nodes[n], n == 0 ? "UP" : cases[c].third);
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct cluster *cluster = builder_join(b, &alias, cases[c].aliased ? 1 : 0);
		assert_int_equal(service(cluster, 0, "lb", "web")->resource != CLUSTER_NONE,
				 cases[c].joined);
		cluster_free(cluster);
	}
}

static void an_alias_names_the_resource_behind_a_backend(void **state)
{
	static const struct cluster_alias aliases[] = {
		{ .backend = "shop", .server = "", .resource = "two" },
		{ .backend = "two", .server = "", .resource = "db" },
		{ .backend = "one", .server = "", .resource = "nowhere" },
	};
	static const char *const backends[] = { "shop", "two", "one" };
	static const char *const resources[] = { "two", "db-clone", "one" };
	struct builder *b = builder_new();
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:heartbeat:galera");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "one", "systemd:httpd");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "two", "systemd:httpd");
	builder_corosync_node(b, 1, "ctl1", "10.0.0.1");
	builder_haproxy(b, "lb");
	/* HAProxy 2.3.0 has left out the name of this one, which its address still tells. */
	builder_row(b, HAP_SERVER, "shop", "", "UP")->texts[HAP_ADDR] = "10.0.0.1:80";
	for (size_t i = 0; i < ARRAY_SIZE(backends); i++)
		builder_row(b, HAP_BACKEND, backends[i], "BACKEND", "UP");
	struct cluster *cluster = builder_join(b, aliases, ARRAY_SIZE(aliases));
	assert_int_equal(cluster->proxies[0].node, 0);
	for (size_t i = 0; i < ARRAY_SIZE(backends); i++) {
		size_t resource = service(cluster, i, "lb", backends[i])->resource;
		assert_true(resource < cluster->resource_count);
		assert_string_equal(cluster->resources[resource].pcmk->id, resources[i]);
	}
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(keys_are_unique_and_follow_an_instance),
		cmocka_unit_test(fail_counts_belong_to_the_instance_of_their_node),
		cmocka_unit_test(a_last_known_state_is_marked),
		cmocka_unit_test(a_fencing_device_is_not_active_on_a_lost_node),
		cmocka_unit_test(counts_follow_the_contract),
		cmocka_unit_test(services_are_backends_with_their_servers),
		cmocka_unit_test(services_find_their_resource_or_none),
		cmocka_unit_test(servers_that_are_up_elsewhere_are_not_the_namesakes),
		cmocka_unit_test(an_alias_names_the_resource_behind_a_backend),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
