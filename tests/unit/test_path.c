/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The service path, and what the rules, the availability record and the screens derive from it. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "cli/demo/random.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/requests/lost_requests.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/counted.h"
#include "history/outages/availability.h"
#include "model/network/network.h"
#include "model/world.h"
#include "report/problems/finding.h"
#include "report/problems/path_line.h"
#include "report/tables/paths.h"
#include "report/tables/service_status.h"
#include "support/built.h"
#include "support/remedies.h"
#include "support/series_feed.h"
#include "support/test.h"

#define NODES_MOST 5

static const char *const nodes[NODES_MOST] = { "n1", "n2", "n3", "n4", "n5" };
static const char *const services[] = { "mysql", "keystone", "placement", "glance", "cinder" };
static const char *const clones[] = { "mysql-clone", "keystone-clone", "placement-clone",
				      "glance-clone", "cinder-clone" };
static const char *const host_sources[NODES_MOST] = { "network:n1", "network:n2", "network:n3",
						      "network:n4", "network:n5" };
/* Of the server of each service on the damaged node. */
static const char *const addresses[] = { "192.0.2.9:3306", "192.0.2.9:5000", "192.0.2.9:8778",
					 "192.0.2.9:9292", "192.0.2.9:8776" };
static const char *const urls[] = { "tcp://192.0.2.5:3306", "http://192.0.2.5:5000/",
				    "http://192.0.2.5:8778/", "http://192.0.2.5:9292/",
				    "http://192.0.2.5:8776/" };

enum damage {
	INTACT = 0,
	VIP_STOPPED,
	VIP_DISABLED,
	VIP_STARTING,
	HOLDER_LOST,
	HAPROXY_STOPPED,
	HAPROXY_HUNG,
	FRONTEND_CLOSED,
	BACKEND_MISSING,
	BACKEND_CUT_OFF, /* the HAProxy on one node reaches no server */
	RESOURCE_DISABLED,
	ONE_SERVER_DOWN,
	UNIT_FAILED, /* and so its server is down */
	PROBE_FAILED,
	KEEPALIVED_STOPPED, /* on one node, and in the FAULT state on the others */
	VRRP_IN_FAULT, /* on every node */
	TWO_MASTERS, /* the node after the holder has the VIP, too */
	DAMAGE_COUNT
};

/* HAProxy on each node, a VIP in front of it, and a clone behind each backend. */
struct topology {
	size_t node_count;
	size_t service_count;
	size_t holder; /* the node with the VIP */
	bool in_group; /* the VIP is */
	bool has_keepalived; /* it manages the VIP, and Pacemaker does not */
	bool hides_conf; /* those hosts report neither haproxy.cfg nor its process */
	bool has_probes; /* one for each service, which fails if the service is down */
	bool reports_binds;
	bool renames_frontend; /* that of the damaged service is called otherwise */
	bool reads_one; /* only the HAProxy on the first node is monitored */
	enum damage damage;
	size_t node; /* that is damaged, or whose HAProxy is */
	size_t service; /* that is damaged */
	bool only_over_ssh; /* nothing but HAProxy is read from the damaged node */
	bool apis_fail_checks; /* with 503, as without their database */
};

static const struct {
	enum hop_kind kind; /* of the root cause */
	enum problem_code code; /* of the first problem */
	bool hits_all; /* services */
	bool needs_holder; /* it is harmless on a node without the VIP */
	bool only_degrades;
} expected[DAMAGE_COUNT] = {
	[VIP_STOPPED] = { HOP_RESOURCE, PROBLEM_RESOURCE_STOPPED, true, false, false },
	[VIP_DISABLED] = { HOP_RESOURCE, PROBLEM_TARGET_ROLE_STOPPED, true, false, false },
	[VIP_STARTING] = { HOP_RESOURCE, PROBLEM_RESOURCE_STOPPED, true, false, false },
	[HOLDER_LOST] = { HOP_NODE, PROBLEM_NODE_UNCLEAN, true, true, false },
	[HAPROXY_STOPPED] = { HOP_HAPROXY, PROBLEM_NONE, true, true, false },
	[HAPROXY_HUNG] = { HOP_HAPROXY, PROBLEM_HAPROXY_NOT_RESPONDING, true, true, false },
	[FRONTEND_CLOSED] = { HOP_FRONTEND, PROBLEM_FRONTEND_CLOSED, false, true, false },
	[BACKEND_MISSING] = { HOP_BACKEND, PROBLEM_BACKEND_MISSING, false, true, false },
	[BACKEND_CUT_OFF] = { HOP_BACKEND, PROBLEM_NONE, false, true, false },
	[RESOURCE_DISABLED] = { HOP_RESOURCE, PROBLEM_TARGET_ROLE_STOPPED, false, false, false },
	[ONE_SERVER_DOWN] = { HOP_SERVER, PROBLEM_NONE, false, false, true },
	[UNIT_FAILED] = { HOP_UNIT, PROBLEM_NONE, false, false, true },
	[PROBE_FAILED] = { HOP_PROBE, PROBLEM_PROBE_FAILED, false, false, false },
	[KEEPALIVED_STOPPED] = { HOP_VIP, PROBLEM_VIP_UNHELD, true, false, false },
	[VRRP_IN_FAULT] = { HOP_VIP, PROBLEM_VIP_UNHELD, true, false, false },
	[TWO_MASTERS] = { HOP_VIP, PROBLEM_VIP_SHARED, true, false, true },
};

static bool does_matter(const struct topology *t)
{
	return t->damage != INTACT && (!expected[t->damage].needs_holder || t->node == t->holder);
}

static enum hop_state expected_state(const struct topology *t, size_t service)
{
	if (!does_matter(t) || (!expected[t->damage].hits_all && service != t->service))
		return HOP_OK;
	return expected[t->damage].only_degrades ? HOP_DEGRADED : HOP_DOWN;
}

static enum problem_code expected_code(const struct topology *t)
{
	if (t->has_keepalived && t->damage == HAPROXY_HUNG)
		return PROBLEM_HAPROXY_DOWN;
	return expected[t->damage].code;
}

static bool is_hit(const struct topology *t, enum damage damage, size_t node)
{
	return t->damage == damage && t->node == node;
}

static void add_clone(struct builder *b, const struct topology *t, const char *clone,
		      const char *id, const char *agent, bool disabled)
{
	struct pcmk_resource *parent = builder_resource(b, NULL, PCMK_CLONE, clone, NULL);
	for (size_t n = 0; n < t->node_count; n++) {
		struct pcmk_resource *leaf = builder_resource(b, parent, PCMK_PRIMITIVE, id, agent);
		if (disabled)
			leaf->target_role = "Stopped";
		else if (strcmp(id, "haproxy") != 0 || !is_hit(t, HAPROXY_STOPPED, n))
			builder_run(b, leaf, PCMK_ROLE_STARTED, nodes[n]);
	}
}

static void add_vip(struct builder *b, const struct topology *t, struct bytes *cib)
{
	struct pcmk_resource *group =
		t->in_group ? builder_resource(b, NULL, PCMK_GROUP, "front", NULL) : NULL;
	struct pcmk_resource *vip =
		builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	if (t->damage == VIP_DISABLED)
		vip->target_role = "Stopped";
	else if (t->damage == VIP_STARTING)
		builder_run(b, vip, PCMK_ROLE_STARTING, nodes[t->holder]);
	else if (t->damage != VIP_STOPPED)
		builder_run(b, vip, PCMK_ROLE_STARTED, nodes[t->holder]);
	bytes_printf(cib,
		     "%s<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		     "<instance_attributes id='a'><nvpair id='b' name='ip' value='192.0.2.5'/>"
		     "</instance_attributes></primitive>%s",
		     t->in_group ? "<group id='front'>" : "", t->in_group ? "</group>" : "");
}

static void add_pacemaker(struct builder *b, const struct topology *t)
{
	struct bytes cib = { 0 };
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE; /* there is no device */
	for (size_t n = 0; n < t->node_count; n++) {
		struct pcmk_node *node = builder_node(b, nodes[n], nodes[n] + 1, PCMK_NODE_MEMBER);
		if (is_hit(t, HOLDER_LOST, n)) {
			node->online = TRI_FALSE;
			node->unclean = TRI_TRUE;
		}
	}
	bytes_append_string(&cib, "<resources>");
	if (!t->has_keepalived)
		add_vip(b, t, &cib);
	add_clone(b, t, "haproxy-clone", "haproxy", "systemd:haproxy", false);
	for (size_t s = 0; s < t->service_count; s++)
		add_clone(b, t, clones[s], services[s], "ocf:pacemaker:Dummy",
			  t->damage == RESOURCE_DISABLED && t->service == s);
	bytes_append_string(&cib,
			    "<clone id='haproxy-clone'><primitive id='haproxy' class='systemd' "
			    "type='haproxy'/></clone></resources>");
	if (!t->has_keepalived)
		bytes_printf(
			&cib,
			"<constraints><rsc_colocation id='c' rsc='%s' with-rsc='haproxy-clone' "
			"score='INFINITY'/></constraints>",
			t->in_group ? "front" : "vip");
	builder_cib(b, cib.data);
	bytes_done(&cib);
}

static const char *frontend_name(const struct topology *t, size_t s)
{
	return t->service == s && t->renames_frontend ? "www" : services[s];
}

static void add_backend(struct builder *b, const struct topology *t, size_t n, size_t s)
{
	const bool is_its = t->service == s;
	const bool rejects = t->apis_fail_checks && s > 0;
	const bool is_down =
		rejects ||
		(is_its && (t->damage == RESOURCE_DISABLED || is_hit(t, BACKEND_CUT_OFF, n)));
	const char *name = frontend_name(t, s);
	struct hap_row *frontend = builder_row(b, HAP_FRONTEND, name, "FRONTEND", "OPEN");
	if (is_its && is_hit(t, FRONTEND_CLOSED, n))
		frontend->state = HAP_STATE_PAUSED;
	if (t->reports_binds)
		builder_row(b, HAP_LISTENER, name, "sock-1", "OPEN")->texts[HAP_ADDR] =
			"192.0.2.5:443";
	for (size_t k = 0; k < t->node_count; k++) {
		const bool fails =
			is_down ||
			(is_its && (is_hit(t, ONE_SERVER_DOWN, k) || is_hit(t, UNIT_FAILED, k)));
		struct hap_row *server =
			builder_row(b, HAP_SERVER, services[s], nodes[k], fails ? "DOWN" : "UP");
		server->texts[HAP_CHECK_STATUS] = rejects ? "L7STS" : "L4CON";
		if (is_hit(t, UNIT_FAILED, k))
			server->texts[HAP_ADDR] = addresses[s];
	}
	struct hap_row *backend =
		builder_row(b, HAP_BACKEND, services[s], "BACKEND", is_down ? "DOWN" : "UP");
	backend->texts[HAP_MODE] = s == 0 ? "tcp" : "http";
	backend->numbers[HAP_HRSP_5XX] = s == 0 ? -1 : 0;
}

static void add_units(struct snapshot *snapshot, const struct topology *t)
{
	struct bytes lines = { 0 };
	for (size_t s = 0; s < t->service_count; s++)
		bytes_printf(&lines, "service %s\nfound noted\nunit %s.service\nstate %s\n",
			     addresses[s], services[s],
			     s == t->service ? "failed failed" : "active running");
	remedies_add_units(snapshot, nodes[t->node], lines.data);
	bytes_done(&lines);
}

static void add_probes(struct snapshot *snapshot, const struct topology *t)
{
	struct bytes lines = { 0 };
	for (size_t s = 0; s < t->service_count; s++)
		bytes_printf(&lines, "probe\t%s\t%s\t%s\n", urls[s], services[s],
			     expected_state(t, s) == HOP_DOWN ? "0\tfailed" : "1\t");
	remedies_add_network(snapshot, NETWORK_PROBES, lines.data);
	bytes_done(&lines);
}

/* What a host reports of keepalived, and of its haproxy.cfg. */
static void add_keepalived(struct snapshot *snapshot, const struct topology *t, size_t n)
{
	const bool is_stopped = is_hit(t, KEEPALIVED_STOPPED, n);
	const bool is_in_fault =
		t->damage == VRRP_IN_FAULT || (t->damage == KEEPALIVED_STOPPED && !is_stopped);
	const bool is_master = n == t->holder ||
			       (t->damage == TWO_MASTERS && n == (t->holder + 1) % t->node_count);
	const char *process = is_hit(t, HAPROXY_STOPPED, n) ? "stopped" : "running";
	struct bytes lines = { 0 };
	bytes_printf(&lines,
		     "host\t%s\t%s\t%s\t\t\n"
		     "vrrp\tfront\teth0\t51\t100\t1000\t7\t1\t0\t0\nvip\t192.0.2.5\n",
		     nodes[n], is_stopped ? "stopped" : "running",
		     t->hides_conf ? "unknown" : process);
	if (is_in_fault)
		bytes_append_string(&lines, "state\tFAULT\tinterface\t\t0\t\n");
	else if (!is_stopped && is_master)
		bytes_append_string(&lines, "state\tMASTER\tnone\t\t0\t\naddress\t192.0.2.5\n");
	else if (!is_stopped)
		bytes_append_string(&lines, "state\tBACKUP\tnone\t\t0\t\n");
	for (size_t s = 0; !t->hides_conf && s < t->service_count; s++) {
		if (t->service != s || !is_hit(t, BACKEND_MISSING, n))
			bytes_printf(&lines, "proxy\t%s\t\t\t0\t-1\nbind\t192.0.2.5\t%zu\n",
				     frontend_name(t, s), 8000 + s);
	}
	remedies_add_network(snapshot, host_sources[n], lines.data);
	bytes_done(&lines);
}

static struct built build(const struct topology *t)
{
	struct builder *b = builder_new();
	add_pacemaker(b, t);
	for (size_t n = 0; n < (t->reads_one ? 1 : t->node_count); n++) {
		builder_haproxy(b, nodes[n])->node = nodes[n];
		for (size_t s = 0; s < t->service_count; s++) {
			if (t->service != s || !is_hit(t, BACKEND_MISSING, n))
				add_backend(b, t, n, s);
		}
	}
	struct built built = built_new(b);
	if (t->damage == UNIT_FAILED)
		add_units(built.snapshot, t);
	if (t->has_probes)
		add_probes(built.snapshot, t);
	for (size_t n = 0; t->has_keepalived && n < t->node_count; n++)
		add_keepalived(built.snapshot, t, n);
	built_join_anew(&built);
	for (size_t i = 0; i < built.snapshot->source_count; i++) {
		struct snapshot_source *source = &built.snapshot->sources[i];
		if (!same_text(source->instance, nodes[t->node]) ||
		    (t->damage != HAPROXY_HUNG && t->damage != HAPROXY_STOPPED))
			continue;
		source->status.state = FETCH_FAILED;
		source->status.failure = t->damage == HAPROXY_HUNG ? FAILURE_LATE : FAILURE_OTHER;
		if (t->only_over_ssh)
			source->host = nodes[t->node];
	}
	built_judge(&built);
	return built;
}

static size_t draw(struct random *random, size_t least, size_t most)
{
	return (size_t)random_between(random, (int64_t)least, (int64_t)most);
}

static struct topology random_topology(struct random *random)
{
	struct topology t = { .node_count = draw(random, 2, NODES_MOST) };
	t.service_count = draw(random, 2, ARRAY_SIZE(services));
	t.holder = draw(random, 0, t.node_count - 1);
	t.in_group = draw(random, 0, 1);
	t.reports_binds = draw(random, 0, 1);
	t.damage = (enum damage)draw(random, 0, DAMAGE_COUNT - 1);
	t.node = t.damage == HOLDER_LOST ? t.holder : draw(random, 0, t.node_count - 1);
	t.service = draw(random, 0, t.service_count - 1);
	t.renames_frontend = draw(random, 0, 1);
	t.has_probes = draw(random, 0, 1) || t.damage == PROBE_FAILED;
	const bool needs_pacemaker = t.damage == VIP_STOPPED || t.damage == VIP_DISABLED ||
				     t.damage == VIP_STARTING || t.damage == HOLDER_LOST;
	t.has_keepalived =
		expected[t.damage].kind == HOP_VIP || (!needs_pacemaker && draw(random, 0, 1));
	return t;
}

static void assert_root_cause(const struct topology *t, const struct path *path, uint32_t service)
{
	const uint32_t root = path_root_cause(path, service);
	assert_int_equal(path_hop(path, root)->kind, expected[t->damage].kind);
	const char *name = path_hop(path, root)->name;
	switch (expected[t->damage].kind) {
	case HOP_RESOURCE:
		assert_string_equal(name,
				    t->damage == RESOURCE_DISABLED ? clones[t->service] : "vip");
		break;
	case HOP_VIP: assert_string_equal(name, "192.0.2.5"); break;
	case HOP_PROBE: assert_string_equal(name, urls[t->service]); break;
	default: assert_string_equal(path_node_name(path, root), nodes[t->node]); break;
	}
}

/* Each service but the first needs an earlier one, or none. */
static void assert_needs_spread_failures(const struct topology *t, const struct cluster *cluster,
					 struct random *random)
{
	struct path *path = path_build(cluster);
	bool is_down[ARRAY_SIZE(services)] = { false };
	for (size_t s = 0; s < t->service_count; s++) {
		const uint32_t service = path_service(path, services[s]);
		const size_t needed = draw(random, 0, s);
		is_down[s] = path_hop(path, service)->state == HOP_DOWN || is_down[needed];
		path_need(path, service, LINK_ALL, path_service(path, services[needed]));
	}
	path_solve(path);
	for (size_t s = 0; s < t->service_count; s++) {
		const uint32_t service = path_service(path, services[s]);
		assert_int_equal(path_hop(path, service)->state == HOP_DOWN, is_down[s]);
		if (is_down[s])
			assert_root_cause(t, path, service);
	}
	path_free(path);
}

/* The Services view shows the state of the path, and the root cause has a page. */
static void assert_listed(const struct built *built, uint32_t service, enum hop_state state)
{
	static const char *const words[] = {
		[HOP_OK] = "UP", [HOP_DEGRADED] = "DEGRADED", [HOP_DOWN] = "DOWN"
	};
	const uint32_t root = path_root_cause(built->problems->path, service);
	assert_int_equal(strncmp(service_status_of(&built->wc, service).word, words[state],
				 strlen(words[state])),
			 0);
	if (paths_hop_subject(&built->wc, root).kind == SUBJECT_NONE)
		fail_msg("%s has no page", path_hop(built->problems->path, root)->name);
	struct subject row;
	subject_set(&row, SUBJECT_PATH, path_hop(built->problems->path, service)->name);
	if (state != HOP_OK && finding_worst_problem(&built->wc, &row, false) == NULL)
		fail_msg("the page of %s lacks %s", row.key, built->problems->items[0].text);
}

static void a_broken_hop_of_a_random_topology_is_the_root_cause(void **state)
{
	bool has_mattered[DAMAGE_COUNT] = { false };
	for (uint64_t seed = 1; seed <= 800; seed++) {
		struct random random = { seed };
		const struct topology t = random_topology(&random);
		struct built built = build(&t);
		const struct path *path = built.problems->path;
		const bool matters = does_matter(&t);
		has_mattered[t.damage] = has_mattered[t.damage] || matters;
		for (size_t s = 0; s < t.service_count; s++) {
			const uint32_t service = path_service(path, services[s]);
			if (path_hop(path, service)->state != expected_state(&t, s))
				fail_msg("seed %d, damage %d: %s is %s", (int)seed, t.damage,
					 services[s],
					 path_state_word(path_hop(path, service)->state));
			if (expected_state(&t, s) != HOP_OK)
				assert_root_cause(&t, path, service);
			assert_listed(&built, service, expected_state(&t, s));
		}
		/* A backend that one of two HAProxys has may be meant for its own node, unless a bind or a probe says otherwise. */
		const bool may_be_local = t.damage == BACKEND_MISSING && t.node_count == 2 &&
					  !t.reports_binds && !t.has_keepalived && !t.has_probes;
		if (matters && !expected[t.damage].only_degrades)
			assert_int_equal(built.problems->verdict,
					 may_be_local ? SEVERITY_WARNING : SEVERITY_CRITICAL);
		if (!matters && t.damage != HAPROXY_STOPPED)
			assert_int_equal(built.problems->lines[SEVERITY_CRITICAL], 0);
		/* The warning that fencing is disabled comes before other warnings. */
		if (matters && expected_code(&t) != PROBLEM_NONE)
			assert_string_equal(built.problems->items[may_be_local].code,
					    problem_code_name(expected_code(&t)));
		assert_needs_spread_failures(&t, built.cluster, &random);
		built_done(&built);
	}
	for (size_t damage = INTACT + 1; damage < DAMAGE_COUNT; damage++)
		assert_true(has_mattered[damage]);
}

static void a_hung_haproxy_is_critical_on_the_master_without_its_configuration(void **state)
{
	for (size_t node = 0; node < 2; node++) {
		const struct topology t = { .node_count = 2,
					    .service_count = 2,
					    .has_keepalived = true,
					    .hides_conf = true,
					    .damage = HAPROXY_HUNG,
					    .node = node };
		struct built built = build(&t);
		assert_int_equal(built.problems->verdict,
				 node == t.holder ? SEVERITY_CRITICAL : SEVERITY_WARNING);
		if (node == t.holder)
			assert_int_equal(built.problems->items[0].id, PROBLEM_HAPROXY_DOWN);
		built_done(&built);
	}
}

static void a_stopped_vip_is_critical_if_no_haproxy_has_ever_responded(void **state)
{
	for (int is_stopped = 0; is_stopped < 2; is_stopped++) {
		struct builder *b = builder_new();
		add_pacemaker(b,
			      &(struct topology){ .node_count = 2,
						  .damage = is_stopped ? VIP_DISABLED : INTACT });
		builder_failed_source(b, "haproxy:n1", "ssh", SECTION_HAPROXY,
				      "Connection refused");
		struct built built = built_new(b);
		built_judge(&built);
		assert_int_equal(built.problems->lines[SEVERITY_CRITICAL], is_stopped);
		built_done(&built);
	}
}

static void a_long_cycle_of_needs_is_solved(void **state)
{
	enum { LENGTH = 50000 };
	struct path *path = path_new(NULL);
	for (uint32_t i = 0; i < LENGTH; i++)
		path_add(path, HOP_RESOURCE, "r", i, CLUSTER_NONE);
	for (uint32_t i = 0; i < LENGTH; i++)
		path_need(path, i, LINK_ALL, (i + 1) % LENGTH);
	path_hop(path, LENGTH - 1)->fault = FAULT_FAILED;
	path_solve(path);
	assert_int_equal(path_hop(path, 0)->state, HOP_DOWN);
	assert_int_equal(path_root_cause(path, 0), LENGTH - 1);
	path_free(path);
}

static void assert_drawn(const struct built *built, const char *service, const char *wanted)
{
	struct arena *arena = arena_new();
	const struct path_line line = path_line_find(&built->wc, service, arena);
	const char *text = "";
	for (size_t i = 0; i < line.count; i++)
		text = arena_printf(arena, "%s%s%s", text, i == 0 ? "" : path_line_joint(false),
				    path_line_stop_text(&line.stops[i], false, arena));
	assert_string_equal(text, wanted);
	arena_free(arena);
}

static void apis_that_fail_with_their_database_are_one_problem(void **state)
{
	struct built built = build(&(struct topology){ .node_count = 3,
						       .service_count = 3,
						       .damage = RESOURCE_DISABLED,
						       .apis_fail_checks = true });
	const struct problem *first = &built.problems->items[0];
	assert_int_equal(built.problems->lines[SEVERITY_CRITICAL], 1);
	assert_string_equal(first->subject, "mysql-clone");
	assert_non_null(
		strstr(first->text, "keystone and placement are probably failing as a result"));
	assert_string_equal(built.problems->users,
			    "mysql is down; keystone and placement are probably failing");
	assert_drawn(&built, first->service,
		     "● 192.0.2.5 ─ ● HAProxy n1 ─ ✗ keystone 0/3 ─ ✗ mysql 0/3 ─ ✗ mysql-clone "
		     "disabled");
	built_done(&built);
}

static void a_database_is_never_the_only_entity_affected(void **state)
{
	struct built built = build(&(struct topology){
		.node_count = 3, .service_count = 3, .damage = BACKEND_CUT_OFF });
	assert_string_equal(built.problems->users, "mysql is affected, and possibly others");
	built_done(&built);
}

static void a_hung_haproxy_takes_the_services_of_its_vip_down(void **state)
{
	struct built built = build(&(struct topology){ .node_count = 3,
						       .service_count = 2,
						       .holder = 2,
						       .damage = HAPROXY_HUNG,
						       .node = 2 });
	assert_string_equal(built.problems->items[0].text,
			    "HAProxy is not responding on n3: it holds VIP 192.0.2.5");
	assert_string_equal(problem_command(&built.problems->items[0]), "holter do move vip");
	assert_int_equal(built.problems->items[1].id, PROBLEM_SOURCE_FAILED);
	assert_int_equal(built.problems->items[1].cause, 0);
	assert_string_equal(built.problems->users,
			    "mysql and keystone are unreachable: HAProxy is not responding on n3");
	assert_drawn(&built, "keystone",
		     "● 192.0.2.5 ─ ✗ HAProxy n3 not responding ─ ● keystone 3/3");
	built_done(&built);
}

static void a_host_that_does_not_answer_is_no_reason_to_move_its_vip(void **state)
{
	struct built built = build(&(struct topology){ .node_count = 3,
						       .service_count = 2,
						       .holder = 2,
						       .damage = HAPROXY_HUNG,
						       .node = 2,
						       .only_over_ssh = true });
	const struct problem *first = &built.problems->items[0];
	assert_int_equal(first->id, PROBLEM_HAPROXY_NOT_RESPONDING);
	assert_int_equal(first->severity, SEVERITY_WARNING);
	assert_null(problem_command(first));
	assert_string_equal(problem_otherwise_command(first), "holter do move vip");
	assert_string_equal(
		built.problems->users,
		"mysql and keystone may be unreachable: HAProxy is not responding on n3");
	built_done(&built);
}

static void an_idle_haproxy_says_nothing_of_the_one_in_use(void **state)
{
	for (size_t holder = 0; holder < 2; holder++) {
		struct built built = build(&(struct topology){
			.node_count = 2, .service_count = 1, .holder = holder, .reads_one = true });
		const struct path *path = built.problems->path;
		assert_int_equal(path_hop(path, path_service(path, "mysql"))->state,
				 holder == 0 ? HOP_OK : HOP_UNKNOWN);
		const char *words =
			counted_unchecked(built.cluster, built.problems, built.problems->arena);
		assert_int_equal(strstr(words, "active HAProxy and database writes not checked") !=
					 NULL,
				 holder == 1);
		built_done(&built);
	}
}

static struct built build_database(const char *vip_node, const char *constraints)
{
	struct bytes cib = { 0 };
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	for (size_t n = 0; n < 2; n++)
		builder_run(
			b,
			builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:pacemaker:Stateful"),
			n == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED, nodes[n]);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, vip_node);
	bytes_printf(
		&cib,
		"<resources><clone id='db-clone'><primitive id='db' class='ocf' "
		"provider='pacemaker' type='Stateful'/></clone><primitive id='vip' class='ocf' "
		"provider='heartbeat' type='IPaddr2'><instance_attributes id='a'><nvpair id='b' "
		"name='ip' value='192.0.2.5'/></instance_attributes></primitive></resources>"
		"<constraints><rsc_order id='o' first='db-clone' first-action='promote' "
		"then='vip' then-action='start'/>%s</constraints>",
		constraints);
	builder_cib(b, cib.data);
	bytes_done(&cib);
	struct built built = built_new(b);
	built_judge(&built);
	return built;
}

static void a_vip_on_a_replica_is_critical_unless_it_is_for_readers(void **state)
{
	static const struct {
		const char *node;
		const char *constraints;
		bool is_wrong;
	} rows[] = {
		{ "n1", "", false },
		{ "n2", "", true },
		{ "n2",
		  "<rsc_colocation id='c' rsc='vip' with-rsc='db-clone' with-rsc-role='Unpromoted' "
		  "score='INFINITY'/>",
		  false },
		{ "n2",
		  "<rsc_colocation id='c' rsc='vip' with-rsc='db-clone' with-rsc-role='Promoted' "
		  "score='-1000'/>",
		  false },
		{ "n2",
		  "<rsc_location id='l' rsc='vip'><rule id='r' score='200'><expression id='e' "
		  "attribute='db-status' operation='eq' value='HS:sync'/></rule></rsc_location>",
		  false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct built built = build_database(rows[i].node, rows[i].constraints);
		assert_int_equal(built.problems->lines[SEVERITY_CRITICAL], rows[i].is_wrong);
		if (rows[i].is_wrong)
			assert_string_equal(problem_command(&built.problems->items[0]),
					    "holter do move vip n1");
		built_done(&built);
	}
}

static void the_downtime_of_a_service_is_that_of_its_path(void **state)
{
	static const struct {
		enum damage damage;
		size_t node;
		int64_t lost_ms;
		bool planned;
	} rows[] = {
		{ HOLDER_LOST, 0, 60000, false },     { VIP_DISABLED, 0, 60000, true },
		{ HAPROXY_STOPPED, 0, 60000, false }, { HAPROXY_STOPPED, 1, 0, false },
		{ BACKEND_CUT_OFF, 0, 60000, false }, { BACKEND_CUT_OFF, 1, 0, false },
		{ FRONTEND_CLOSED, 0, 60000, true },  { ONE_SERVER_DOWN, 0, 0, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct topology t = { .node_count = 3, .service_count = 2, .node = rows[i].node };
		struct availability availability = { 0 };
		for (int64_t minute = 0; minute < 3; minute++) {
			t.damage = minute == 1 ? rows[i].damage : INTACT;
			struct built built = build(&t);
			availability_update(&availability, built.cluster,
					    BUILDER_NOW_MS + minute * 60000);
			built_done(&built);
		}
		availability_end(&availability, BUILDER_NOW_MS + 180000);
		const struct availability_entity *mysql =
			availability_find(&availability, AVAILABILITY_SERVICE, "mysql");
		assert_int_equal(availability_lost_ms(mysql, rows[i].planned), rows[i].lost_ms);
		assert_int_equal(mysql->up_ms, 180000 - rows[i].lost_ms);

		/* Failed requests count as far as no outage explains them. */
		availability_add_failures(&availability, "mysql", BUILDER_NOW_MS + 60000,
					  BUILDER_NOW_MS + 180000, 80000, false, "errors");
		assert_int_equal(mysql->up_ms, 100000);
		availability_done(&availability);
	}
}

static void a_loss_is_over_when_enough_requests_have_succeeded(void **state)
{
	struct share_detector detector = { 0 };
	for (int second = 0; second <= 20; second++) {
		share_detector_add(&detector,
				   (struct request_sum){ second <= 10 ? 3 : 0, 10, 1000 },
				   &(struct share_rules){ .pace = DETECTOR_PERIODIC });
		assert_int_equal(detector.verdict.past.failed > 0, second >= 15);
	}
}

/* The loss of a backend that has had ten good responses a second for 90 seconds, and then only these. */
static struct served_loss lose(enum problem_code code, enum requests_count counter, int seconds,
			       int rate)
{
	struct hap_row row = { .type = HAP_BACKEND };
	struct request_series series = { 0 };
	struct served_readings readings = requests_readings_none();
	struct served_counts now = { .ms = BUILDER_NOW_MS };
	for (int second = -90; second < seconds; second++, now.ms += 1000) {
		now.of[SERVED_REQUESTS] += second < 0 ? 10 : rate;
		now.of[second < 0 ? SERVED_GOOD : counter] += second < 0 ? 10 : rate;
		requests_add(&readings, &now, true);
		series_feed(&series,
			    &(struct served_proxy){ .proxy = &(struct cluster_proxy){ .row = &row },
						    .readings = &readings });
	}
	return request_series_loss(&series, requests_mode_find(code));
}

static void an_outage_is_not_diluted_by_the_time_before_it(void **state)
{
	struct served_loss loss = lose(PROBLEM_APPLICATION_ERRORS, SERVED_SERVERS_ERRORS, 2, 10);
	assert_int_equal(requests_loss_severity(&loss), SEVERITY_CRITICAL);
	assert_int_equal(loss.all, 20);
	loss = lose(PROBLEM_APPLICATION_ERRORS, SERVED_SERVERS_ERRORS, 1, 10);
	assert_false(loss.is_total);

	/* A 4xx counts only in place of a success, and not if a robot is all that is left. */
	loss = lose(PROBLEM_CLIENT_ERRORS, SERVED_BLAMED, 3, 10);
	assert_int_equal(requests_loss_severity(&loss), SEVERITY_CRITICAL);
	loss = lose(PROBLEM_CLIENT_ERRORS, SERVED_BLAMED, 20, 1);
	assert_int_equal(requests_loss_severity(&loss), SEVERITY_OK);
}

/* Health checks notice it seconds after the clients. */
static void the_outage_of_a_backend_is_timed_by_the_resource_behind_it(void **state)
{
	struct built built = build(&(struct topology){
		.node_count = 2, .service_count = 2, .damage = RESOURCE_DISABLED });
	struct availability availability = { .recorded = true };
	availability_update(&availability, built.cluster, BUILDER_NOW_MS);
	const struct availability_need *need =
		vec_last(&availability_find(&availability, AVAILABILITY_SERVICE, "mysql")->needs,
			 sizeof(*need));
	assert_string_equal(availability_entity_at(&availability, need->resource)->name, "mysql");
	availability_done(&availability);
	built_done(&built);
}

static struct built build_group(bool disables_vip)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "billing", NULL);
	struct pcmk_resource *vip =
		builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	if (disables_vip)
		vip->target_role = "Stopped";
	else
		builder_run(b, vip, PCMK_ROLE_STARTED, "n1");
	builder_resource(b, group, PCMK_PRIMITIVE, "app", "systemd:app")->target_role = "Stopped";
	builder_cib(b, "<resources><group id='billing'><primitive id='vip' class='ocf' "
		       "provider='heartbeat' type='IPaddr2'><instance_attributes id='a'><nvpair "
		       "id='b' name='ip' value='192.0.2.5'/></instance_attributes></primitive>"
		       "<primitive id='app' class='systemd' type='app'/></group></resources>");
	struct built built = built_new(b);
	built_judge(&built);
	return built;
}

static void a_service_without_haproxy_is_down_if_a_part_is_disabled(void **state)
{
	for (int is_off = 0; is_off < 2; is_off++) {
		struct built built = build_group(is_off);
		struct availability availability = { .recorded = true };
		assert_int_equal(built.problems->lines[SEVERITY_CRITICAL], !is_off);
		availability_update(&availability, built.cluster, BUILDER_NOW_MS);
		availability_end(&availability, BUILDER_NOW_MS + 60000);
		assert_int_equal(
			availability_lost_ms(
				availability_find(&availability, AVAILABILITY_SERVICE, "billing"),
				true),
			60000);
		availability_done(&availability);
		built_done(&built);
	}
}

/* HAProxy has been disabled. Pacemaker has stopped the VIP first, and HAProxy is still running. */
static void an_outage_is_critical_while_its_cause_is_still_being_stopped(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "haproxy-clone", NULL);
	struct pcmk_resource *leaf =
		builder_resource(b, clone, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy");
	builder_run(b, leaf, PCMK_ROLE_STOPPING, "n1");
	clone->target_role = leaf->target_role = "Stopped";
	builder_cib(b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
		       "type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' "
		       "value='192.0.2.5'/></instance_attributes></primitive><clone "
		       "id='haproxy-clone'><primitive id='haproxy' class='systemd' type='haproxy'/>"
		       "</clone></resources><constraints><rsc_colocation id='c' rsc='vip' "
		       "with-rsc='haproxy-clone' score='INFINITY'/></constraints>");
	builder_haproxy(b, "n1");
	builder_row(b, HAP_SERVER, "web", "a", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	assert_int_equal(built.problems->items[0].id, PROBLEM_TARGET_ROLE_STOPPED);
	assert_int_equal(built.problems->items[0].severity, SEVERITY_CRITICAL);
	built_done(&built);
}

/* One more poll of a site that has lost a server, and whose VIP has this role. */
static struct built poll_with_vip(struct history *history, enum pcmk_role role, int64_t now_ms)
{
	struct builder *b = builder_members("n1", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    role, "n1");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy"),
		    PCMK_ROLE_STARTED, "n1");
	builder_cib(b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
		       "type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' "
		       "value='192.0.2.5'/></instance_attributes></primitive>"
		       "<primitive id='haproxy' class='systemd' type='haproxy'/></resources>"
		       "<constraints><rsc_colocation id='c' rsc='vip' with-rsc='haproxy' "
		       "score='INFINITY'/></constraints>");
	builder_haproxy(b, "n1");
	builder_row(b, HAP_SERVER, "web", "a", "UP");
	builder_row(b, HAP_SERVER, "web", "b", "DOWN");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	history_observe(history, built.cluster, now_ms);
	built.problems = problems_judge(built.cluster, history, now_ms, NULL);
	history_note(history, built.problems, now_ms);
	return built;
}

static void a_moving_vip_is_not_blamed_on_a_server_behind_it(void **state)
{
	struct history *history = history_new();
	struct built built = poll_with_vip(history, PCMK_ROLE_STARTED, BUILDER_NOW_MS);
	built_done(&built);
	built = poll_with_vip(history, PCMK_ROLE_STOPPING, BUILDER_NOW_MS + 1000);
	const struct path *path = built.problems->path;
	assert_true(path_has_fault(path, path_hop(path, path_service(path, "web"))->root,
				   FAULT_STOPPING));
	assert_int_equal(map_get(&path->service_causes, "web"), MAP_NONE);
	built_done(&built);
	history_free(history);
}

/* The state of a backend whose HAProxy has one frontend, which is closed. */
static enum hop_state state_behind(const char *frontend)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_FRONTEND, frontend, "FRONTEND", "PAUSED");
	builder_row(b, HAP_SERVER, "web", "a", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	struct path *path = path_build(built.cluster);
	const enum hop_state state = path_hop(path, path_service(path, "web"))->state;
	path_free(path);
	built_done(&built);
	return state;
}

static void only_the_statistics_page_leads_to_no_backend(void **state)
{
	assert_int_equal(state_behind("stats"), HOP_OK);
	assert_int_equal(state_behind("haproxy.stats"), HOP_OK);
	assert_int_equal(state_behind("prometheus_exporter"), HOP_OK);
	assert_int_equal(state_behind("statsd"), HOP_DOWN);
	assert_int_equal(state_behind("static"), HOP_DOWN);
}

/* The first member of a group has been disabled, and stops last. */
static void a_group_is_critical_before_its_disabled_member_has_stopped(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
	struct pcmk_resource *fs =
		builder_resource(b, group, PCMK_PRIMITIVE, "fs", "ocf:pacemaker:Dummy");
	builder_run(b, fs, PCMK_ROLE_STOPPING, "n1");
	fs->target_role = "Stopped";
	builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	builder_cib(b, "<resources><group id='shop'><primitive id='fs' class='ocf' "
		       "provider='pacemaker' type='Dummy'/><primitive id='vip' class='ocf' "
		       "provider='heartbeat' type='IPaddr2'><instance_attributes id='a'><nvpair "
		       "id='b' name='ip' value='192.0.2.5'/></instance_attributes></primitive>"
		       "</group></resources>");
	struct built built = built_new(b);
	built_judge(&built);
	assert_int_equal(built.problems->items[0].id, PROBLEM_TARGET_ROLE_STOPPED);
	assert_int_equal(built.problems->items[0].severity, SEVERITY_CRITICAL);
	built_done(&built);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_broken_hop_of_a_random_topology_is_the_root_cause),
		cmocka_unit_test(the_outage_of_a_backend_is_timed_by_the_resource_behind_it),
		cmocka_unit_test(
			a_hung_haproxy_is_critical_on_the_master_without_its_configuration),
		cmocka_unit_test(a_stopped_vip_is_critical_if_no_haproxy_has_ever_responded),
		cmocka_unit_test(a_moving_vip_is_not_blamed_on_a_server_behind_it),
		cmocka_unit_test(a_long_cycle_of_needs_is_solved),
		cmocka_unit_test(apis_that_fail_with_their_database_are_one_problem),
		cmocka_unit_test(a_database_is_never_the_only_entity_affected),
		cmocka_unit_test(a_hung_haproxy_takes_the_services_of_its_vip_down),
		cmocka_unit_test(a_host_that_does_not_answer_is_no_reason_to_move_its_vip),
		cmocka_unit_test(an_idle_haproxy_says_nothing_of_the_one_in_use),
		cmocka_unit_test(a_vip_on_a_replica_is_critical_unless_it_is_for_readers),
		cmocka_unit_test(the_downtime_of_a_service_is_that_of_its_path),
		cmocka_unit_test(an_outage_is_not_diluted_by_the_time_before_it),
		cmocka_unit_test(a_service_without_haproxy_is_down_if_a_part_is_disabled),
		cmocka_unit_test(a_loss_is_over_when_enough_requests_have_succeeded),
		cmocka_unit_test(an_outage_is_critical_while_its_cause_is_still_being_stopped),
		cmocka_unit_test(only_the_statistics_page_leads_to_no_backend),
		cmocka_unit_test(a_group_is_critical_before_its_disabled_member_has_stopped),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
