/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the CIB lets the join find: virtual addresses, HAProxy's own resource, services by their port. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "model/cluster.h"
#include "support/builder.h"
#include "support/test.h"

#define PARAMETER(name, value) \
	"<instance_attributes><nvpair name='" name "' value='" value "'/></instance_attributes>"
#define PRIMITIVE(id, type, inside) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='" type "'>" inside \
	"</primitive>"
#define VIP PRIMITIVE("vip", "IPaddr2", PARAMETER("ip", "192.0.2.100"))

static struct pcmk_resource *started(struct builder *b, struct pcmk_resource *parent,
				     const char *id, const char *agent, const char *node)
{
	struct pcmk_resource *r = builder_resource(b, parent, PCMK_PRIMITIVE, id, agent);
	if (node != NULL)
		builder_run(b, r, PCMK_ROLE_STARTED, node);
	return r;
}

/* Two nodes with a HAProxy on each, which is a clone. */
static struct builder *two_nodes(void)
{
	struct builder *b = builder_members("ctl1", "ctl2", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "haproxy-clone", NULL);
	started(b, clone, "haproxy", "systemd:haproxy", "ctl1");
	started(b, clone, "haproxy", "systemd:haproxy", "ctl2");
	return b;
}

static void server(struct builder *b, const char *backend, const char *name, const char *address)
{
	builder_row(b, HAP_SERVER, backend, name, "UP")->texts[HAP_ADDR] = address;
}

static const char *service_of(const struct cluster *c, const char *backend)
{
	for (size_t i = 0; i < c->service_count; i++) {
		if (strcmp(c->services[i].backend, backend) == 0)
			return c->services[i].resource == CLUSTER_NONE
				       ? ""
				       : c->resources[c->services[i].resource].pcmk->id;
	}
	fail_msg("no service %s", backend);
	return NULL;
}

static void a_virtual_address_is_on_its_node_with_its_frontends(void **state)
{
	struct builder *b = two_nodes();
	started(b, NULL, "vip", "ocf:heartbeat:IPaddr2", "ctl2");
	builder_cib(b, "<resources>" VIP PRIMITIVE("vip6", "IPv6addr",
						   PARAMETER("ipv6addr", "2001:db8::1"))
			       PRIMITIVE("dns", "IPaddr2", "")
				       PRIMITIVE("other", "Dummy",
						 PARAMETER("ip", "192.0.2.1")) "</resources>");
	builder_haproxy(b, "lb")->node = "ctl2.example.com";
	builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN");
	builder_row(b, HAP_LISTENER, "web", "sock-1", "OPEN")->texts[HAP_ADDR] = "192.0.2.100:80";
	builder_row(b, HAP_LISTENER, "web", "sock-2", "OPEN")->texts[HAP_ADDR] = "192.0.2.101:80";
	server(b, "web", "s1", "192.0.2.100:80"); /* a server is no frontend */
	struct cluster *c = builder_join(b, NULL, 0);
	assert_int_equal(c->vip_count, 2);
	assert_string_equal(c->vips[0].id, "vip");
	assert_string_equal(c->vips[0].address, "192.0.2.100");
	assert_string_equal(c->nodes[c->vips[0].node].name, "ctl2");
	assert_string_equal(c->resources[c->vips[0].resource].key, "vip");
	assert_int_equal(c->vips[0].proxy_count, 1);
	assert_string_equal(c->proxies[c->vips[0].proxies[0]].row->name, "sock-1");
	assert_string_equal(c->vips[1].address, "2001:db8::1");
	assert_true(c->vips[1].node == CLUSTER_NONE);
	assert_true(c->vips[1].resource == CLUSTER_NONE);
	assert_int_equal(c->unjoined.vips, 1);
	cluster_free(c);
}

static void an_address_on_several_nodes_or_stopped_is_on_none(void **state)
{
	struct builder *b = two_nodes();
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "vip-clone", NULL);
	started(b, clone, "vip", "ocf:heartbeat:IPaddr2", "ctl1");
	started(b, clone, "vip", "ocf:heartbeat:IPaddr2", "ctl2");
	started(b, NULL, "down", "ocf:heartbeat:IPaddr2", NULL);
	builder_cib(b, "<resources><clone id='vip-clone'>" VIP "</clone>" PRIMITIVE(
			       "down", "IPaddr2", PARAMETER("ip", "192.0.2.101")) "</resources>");
	struct cluster *c = builder_join(b, NULL, 0);
	assert_int_equal(c->vip_count, 2);
	assert_true(c->vips[0].node == CLUSTER_NONE);
	assert_true(c->vips[1].node == CLUSTER_NONE);
	assert_int_equal(c->unjoined.vips, 2);
	cluster_free(c);
}

static void the_address_of_each_agent_for_addresses_is_found(void **state)
{
	static const struct {
		const char *type;
		const char *parameter;
		const char *value;
		const char *address; /* NULL: it has none */
	} agents[] = {
		{ "IPaddr", "ip", "192.0.2.1", "192.0.2.1" },
		{ "VIPArip", "ip", "192.0.2.1", "192.0.2.1" },
		{ "aliyun-vpc-move-ip", "address", "192.0.2.1", "192.0.2.1" },
		{ "aws-vpc-move-ip", "ip", "192.0.2.1", "192.0.2.1" },
		{ "aws-vpc-move-ip", "address", "192.0.2.2", "192.0.2.2" },
		{ "aws-vpc-route53", "fullname", "shop.example.", "shop.example" },
		{ "awseip", "elastic_ip", "198.51.100.1", "198.51.100.1" },
		{ "awsvip", "secondary_private_ip", "192.0.2.1", "192.0.2.1" },
		{ "dnsupdate", "hostname", "shop.example", "shop.example" },
		{ "gcp-vpc-move-ip", "ip", "192.0.2.1", "192.0.2.1" },
		{ "gcp-vpc-move-route", "ip", "192.0.2.1", "192.0.2.1" },
		{ "gcp-vpc-move-vip", "alias_ip", "192.0.2.1/32", "192.0.2.1" },
		{ "gcp-vpc-move-vip", "alias_ip", "192.0.2.0/28", "192.0.2.0/28" },
		{ "gcp-vpc-move-vip", "alias_ip", "2001:db8::1/128", "2001:db8::1" },
		{ "ocivip", "secondary_private_ip", "192.0.2.1", "192.0.2.1" },
		{ "openstack-virtual-ip", "ip", "192.0.2.1", "192.0.2.1" },
		{ "osceip", "elastic_ip", "198.51.100.1", "198.51.100.1" },
		{ "powervs-move-ip", "ip", "192.0.2.1", "192.0.2.1" },
		{ "powervs-subnet", "ip", "192.0.2.1", "192.0.2.1" },
		/* an address for outgoing connections */
		{ "IPsrcaddr", "ipaddress", "192.0.2.1", NULL },
		{ "SendArp", "ip", "192.0.2.1", NULL },
		{ "azure-events", "eventTypes", "Reboot", NULL },
		{ "azure-lb", "port", "61000", NULL }, /* that of its group, and it has none */
		{ "openstack-floating-ip", "ip_id", "5ca1ab1e", NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(agents); i++) {
		char cib[512];
		struct builder *b = builder_new();
		snprintf(cib, sizeof(cib),
			 "<resources><primitive id='way' class='ocf' provider='%s' type='%s'>"
			 "<instance_attributes><nvpair name='%s' value='%s'/>"
			 "</instance_attributes></primitive></resources>",
			 i % 2 == 0 ? "heartbeat" : "suse", agents[i].type, agents[i].parameter,
			 agents[i].value);
		builder_cib(b, cib);
		struct cluster *c = builder_join(b, NULL, 0);
		assert_int_equal(c->vip_count, agents[i].address != NULL);
		if (agents[i].address != NULL)
			assert_string_equal(c->vips[0].address, agents[i].address);
		cluster_free(c);
	}
}

/* A cloud leads an address to the node on which another resource of the group puts it. */
static void several_resources_may_provide_one_address(void **state)
{
	struct builder *b = builder_new();
	builder_cib(b, "<resources><group id='web'>" PRIMITIVE("probe", "azure-lb", "")
			       VIP PRIMITIVE("cloud", "awsvip",
					     PARAMETER("secondary_private_ip", "192.0.2.100"))
				       PRIMITIVE("second", "IPaddr2",
						 PARAMETER("ip", "192.0.2.101")) "</group>"
										 "</resources>");
	struct cluster *c = builder_join(b, NULL, 0);
	assert_int_equal(c->vip_count, 4);
	for (size_t i = 0; i < c->vip_count; i++) {
		assert_string_equal(c->vips[i].address, i == 3 ? "192.0.2.101" : "192.0.2.100");
		assert_true(c->vips[i].again == (i == 1 || i == 2));
	}
	cluster_free(c);
}

static void a_haproxy_is_found_on_its_node_as_its_resource(void **state)
{
	struct builder *b = two_nodes();
	builder_corosync_node(b, 1, "ctl1", "192.0.2.1");
	builder_corosync_node(b, 2, "ctl2", "192.0.2.2");
	builder_haproxy(b, "lb")->node = "ctl1";
	builder_haproxy(b, "ctl2")->node = NULL;
	builder_haproxy(b, "192.0.2.2:9999")->node = "somewhere";
	builder_haproxy(b, "elsewhere:9999")->node = NULL;
	struct cluster *c = builder_join(b, NULL, 0);
	static const char *const expected[] = { "ctl1", "ctl2", "ctl2", NULL };
	assert_int_equal(c->instance_count, 4);
	for (size_t i = 0; i < 4; i++) {
		size_t node = c->instances[i].node;
		if (expected[i] == NULL) {
			assert_true(node == CLUSTER_NONE);
			assert_true(c->instances[i].resource == CLUSTER_NONE);
			continue;
		}
		assert_string_equal(c->nodes[node].name, expected[i]);
		const struct pcmk_resource *r = c->resources[c->instances[i].resource].pcmk;
		assert_string_equal(r->id, "haproxy");
		assert_string_equal(r->nodes[0], expected[i]);
	}
	assert_int_equal(c->unjoined.instances, 1);
	cluster_free(c);
}

static void a_haproxy_may_have_another_name(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	started(b, NULL, "balancer", "ocf:heartbeat:anything", "n1");
	started(b, NULL, "haproxy", "ocf:heartbeat:Dummy", "n1");
	builder_cib(b, "<resources>" PRIMITIVE("balancer", "anything",
					       PARAMETER("binfile", "/usr/sbin/haproxy"))
			       PRIMITIVE("haproxy", "Dummy", "") "</resources>");
	builder_haproxy(b, "lb")->node = "n1";
	struct cluster *c = builder_join(b, NULL, 0);
	assert_string_equal(c->resources[c->instances[0].resource].key, "balancer");
	cluster_free(c);
}

/* One instance on each of the two nodes. */
static void clone_of(struct builder *b, const char *name, const char *id, const char *agent)
{
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, name, NULL);
	started(b, clone, id, agent, "ctl1");
	started(b, clone, id, agent, "ctl2");
}

static void a_backend_is_served_by_what_listens_on_its_port(void **state)
{
	struct builder *b = two_nodes();
	clone_of(b, "db-clone", "db", "ocf:heartbeat:galera");
	clone_of(b, "cache-clone", "cache", "ocf:heartbeat:redis");
	clone_of(b, "site-a-clone", "site-a", "ocf:heartbeat:apache");
	clone_of(b, "site-b-clone", "site-b", "ocf:heartbeat:apache");
	builder_cib(b, "<resources>" PRIMITIVE("cache", "redis", PARAMETER("port", "7000"))
			       PRIMITIVE("site-a", "apache", PARAMETER("port", "8080"))
				       PRIMITIVE("site-b", "apache",
						 PARAMETER("port", "8080")) "</resources>");
	builder_haproxy(b, "lb");
	server(b, "sql", "ctl1", "192.0.2.1:3306");
	server(b, "sql", "ctl2", "192.0.2.2:3306");
	builder_row(b, HAP_BACKEND, "sql", "BACKEND", "UP");
	server(b, "kv", "ctl1", "192.0.2.1:7000"); /* said, and not the agent's 6379 */
	builder_row(b, HAP_BACKEND, "kv", "BACKEND", "UP");
	server(b, "kv-default", "ctl1", "192.0.2.1:6379");
	builder_row(b, HAP_BACKEND, "kv-default", "BACKEND", "UP");
	server(b, "web", "ctl1", "192.0.2.1:8080"); /* two listen there */
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	server(b, "mixed", "ctl1", "192.0.2.1:3306");
	server(b, "mixed", "ctl2", "192.0.2.2:3307");
	builder_row(b, HAP_BACKEND, "mixed", "BACKEND", "UP");
	server(b, "far", "far", "198.51.100.1:3306"); /* on no node of ours */
	builder_row(b, HAP_BACKEND, "far", "BACKEND", "UP");
	server(b, "mysql", "ctl1", NULL); /* at socket level "user" */
	builder_row(b, HAP_BACKEND, "mysql", "BACKEND", "UP");
	struct cluster *c = builder_join(b, NULL, 0);
	assert_string_equal(service_of(c, "sql"), "db-clone");
	assert_string_equal(service_of(c, "mysql"), "db-clone");
	assert_string_equal(service_of(c, "kv"), "cache-clone");
	assert_string_equal(service_of(c, "kv-default"), "");
	assert_string_equal(service_of(c, "web"), "");
	assert_string_equal(service_of(c, "mixed"), "");
	assert_string_equal(service_of(c, "far"), "");
	assert_int_equal(c->unjoined.services, 4);
	assert_int_equal(c->unjoined.servers, 1);
	cluster_free(c);
}

static void remote_nodes_have_the_address_of_the_cib(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "remote1", "remote1", PCMK_NODE_REMOTE);
	builder_node(b, "guest1", "guest1", PCMK_NODE_GUEST);
	builder_cib(
		b,
		"<resources><primitive id='remote1' class='ocf' provider='pacemaker' "
		"type='remote'>" PARAMETER("server", "192.0.2.50") "</primitive>" PRIMITIVE(
			"vm", "VirtualDomain",
			"<meta_attributes><nvpair name='remote-node' value='guest1'/>"
			"<nvpair name='remote-addr' value='192.0.2.60'/></meta_attributes>") "</"
											     "resou"
											     "rces"
											     ">");
	builder_haproxy(b, "lb");
	server(b, "web", "a", "192.0.2.50:80");
	server(b, "web", "b", "192.0.2.60:80");
	struct cluster *c = builder_join(b, NULL, 0);
	assert_string_equal(cluster_node_find(c, "remote1")->addresses[0], "192.0.2.50");
	assert_string_equal(c->nodes[c->proxies[0].node].name, "remote1");
	assert_string_equal(c->nodes[c->proxies[1].node].name, "guest1");
	cluster_free(c);
}

static void the_cluster_has_the_name_of_the_cib_where_corosync_has_none(void **state)
{
	static const char name[] = "<crm_config><cluster_property_set>"
				   "<nvpair name='cluster-name' value='lab'/>"
				   "</cluster_property_set></crm_config>";
	struct builder *b = two_nodes();
	builder_cib(b, name);
	struct cluster *c = builder_join(b, NULL, 0);
	assert_string_equal(c->name, "lab");
	cluster_free(c);
	b = two_nodes();
	builder_corosync(b)->cluster_name = "ring";
	builder_cib(b, name);
	c = builder_join(b, NULL, 0);
	assert_string_equal(c->name, "ring");
	cluster_free(c);
}

/* Corosync has the names of the nodes that it sees. */
static void a_node_that_corosync_does_not_see_has_the_name_of_the_cib(void **state)
{
	struct builder *b = builder_new();
	builder_corosync_node(b, 1, "ctl1", "192.0.2.1");
	builder_corosync_node(b, 2, NULL, NULL);
	builder_corosync_node(b, 3, NULL, NULL);
	builder_cib(b, "<nodes><node id='1' uname='one'/><node id='2' uname='ctl2'/></nodes>");
	struct cluster *c = builder_join(b, NULL, 0);
	assert_int_equal(c->node_count, 3);
	assert_string_equal(c->nodes[0].name, "3");
	assert_string_equal(c->nodes[1].name, "ctl1");
	assert_string_equal(c->nodes[2].name, "ctl2");
	cluster_free(c);
}

static void each_resource_has_its_configuration(void **state)
{
	struct builder *b = two_nodes();
	started(b, NULL, "db:1", "ocf:heartbeat:galera", "ctl1");
	builder_cib(b, "<resources><clone id='haproxy-clone'><primitive id='haproxy' "
		       "class='systemd' type='haproxy'/></clone>" PRIMITIVE("db", "galera",
									    "") "</resources>");
	struct cluster *c = builder_join(b, NULL, 0);
	static const char *const expected[] = { "haproxy-clone", "haproxy", "haproxy", "db" };
	for (size_t i = 0; i < 4; i++)
		assert_string_equal(c->resources[i].cib->id, expected[i]);
	cluster_free(c);

	/* What is left of a resource has none, though a template has its name now. */
	b = two_nodes();
	started(b, NULL, "db", "ocf:heartbeat:galera", "ctl1");
	builder_cib(b, "<resources><template id='db' class='ocf' type='galera'/></resources>");
	c = builder_join(b, NULL, 0);
	assert_null(c->resources[3].cib);
	cluster_free(c);
	c = builder_join(two_nodes(), NULL, 0);
	assert_null(c->resources[0].cib);
	assert_null(c->cib);
	assert_int_equal(c->vip_count, 0);
	cluster_free(c);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_virtual_address_is_on_its_node_with_its_frontends),
		cmocka_unit_test(an_address_on_several_nodes_or_stopped_is_on_none),
		cmocka_unit_test(the_address_of_each_agent_for_addresses_is_found),
		cmocka_unit_test(several_resources_may_provide_one_address),
		cmocka_unit_test(a_haproxy_is_found_on_its_node_as_its_resource),
		cmocka_unit_test(a_haproxy_may_have_another_name),
		cmocka_unit_test(a_backend_is_served_by_what_listens_on_its_port),
		cmocka_unit_test(remote_nodes_have_the_address_of_the_cib),
		cmocka_unit_test(the_cluster_has_the_name_of_the_cib_where_corosync_has_none),
		cmocka_unit_test(a_node_that_corosync_does_not_see_has_the_name_of_the_cib),
		cmocka_unit_test(each_resource_has_its_configuration),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
