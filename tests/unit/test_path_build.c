/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The hop that the path blames for what the sources report. */

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/needs.h"
#include "history/recording/haproxy_state.h"
#include "report/tables/paths.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define VIP_AGENT "ocf:heartbeat:IPaddr2"
#define VIP \
	"<primitive id='vip' class='ocf' provider='heartbeat' " \
	"type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' " \
	"value='192.0.2.5'/></instance_attributes></primitive>"

struct root {
	enum hop_kind kind;
	enum hop_fault fault;
	bool is_probable;
};

#define HEALTHY \
	{ \
		HOP_SERVICE, FAULT_NONE, false \
	}

/* Takes the snapshot. */
static void assert_root(struct snapshot *snapshot, const char *name, struct root expected)
{
	struct cluster *cluster = recorded_cluster(snapshot);
	struct path *path = path_build(cluster);
	const uint32_t service = path_service(path, name);
	assert_int_not_equal(service, PATH_NONE);
	const struct hop *root = path_hop(path, path_root_cause(path, service));
	assert_mentions(path_fault_word(root->fault), path_fault_word(expected.fault));
	assert_string_equal(path_kind_word(root->kind), path_kind_word(expected.kind));
	assert_int_equal(path_hop(path, service)->probable, expected.is_probable);
	path_free(path);
	cluster_free(cluster);
}

static struct pcmk_resource *add_running(struct builder *b, struct pcmk_resource *parent,
					 const char *id, const char *agent, const char *node)
{
	struct pcmk_resource *r = builder_resource(b, parent, PCMK_PRIMITIVE, id, agent);
	builder_run(b, r, PCMK_ROLE_STARTED, node);
	return r;
}

static void a_server_is_down_because_of_its_node_its_unit_or_itself(void **state)
{
#define UNIT(state) "service 192.0.2.1:80\nfound noted\nunit web.service\nstate " state "\n"
	static const struct {
		const char *status, *units;
		int8_t online, unclean, standby;
		struct root root;
	} rows[] = {
		{ "DOWN", "", TRI_FALSE, .root = { HOP_NODE, FAULT_OFFLINE, false } },
		{ "DOWN", "", TRI_FALSE, TRI_TRUE, .root = { HOP_NODE, FAULT_LOST, false } },
		{ "DOWN", "", TRI_TRUE, .standby = TRI_TRUE, { HOP_SERVER, FAULT_DOWN, false } },
		{ "DOWN", UNIT("inactive dead"), TRI_TRUE,
		  .root = { HOP_UNIT, FAULT_STOPPED, false } },
		{ "DOWN", UNIT("failed failed"), TRI_TRUE,
		  .root = { HOP_UNIT, FAULT_FAILED, false } },
		{ "DOWN", UNIT("active running"), TRI_TRUE,
		  .root = { HOP_SERVER, FAULT_DOWN, false } },
		{ "DOWN",
		  "service 192.0.2.1:80\nfound guessed\nengine podman\ncontainer web\nstate exited "
		  "\n",
		  TRI_TRUE, .root = { HOP_UNIT, FAULT_FAILED, false } },
		{ "DRAIN (agent)", "", TRI_TRUE, .root = { HOP_SERVER, FAULT_DOWN, false } },
		{ "DRAIN", "", TRI_TRUE, .root = { HOP_SERVER, FAULT_OUT_OF_ROTATION, false } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		struct pcmk_node *oak = builder_node(b, "oak", "1", PCMK_NODE_MEMBER);
		oak->online = rows[i].online;
		oak->unclean = rows[i].unclean;
		oak->standby = rows[i].standby;
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "web", "oak", rows[i].status)->texts[HAP_ADDR] =
			"192.0.2.1:80";
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_units(snapshot, "oak", rows[i].units);
		assert_root(snapshot, "web", rows[i].root);
	}
}

static void a_full_haproxy_or_frontend_breaks_the_path(void **state)
{
	struct plane p = plane_new();
	p.balancer->connections = p.balancer->max_connections = 500;
	assert_root(builder_snapshot(p.b), "galera",
		    (struct root){ HOP_HAPROXY, FAULT_FULL, false });
	p = plane_new();
	p.frontend->numbers[HAP_SCUR] = p.frontend->numbers[HAP_SLIM] = 500;
	assert_root(builder_snapshot(p.b), "galera",
		    (struct root){ HOP_FRONTEND, FAULT_FULL, false });
}

static void a_recording_has_connections_only_at_their_limit(void **state)
{
	for (int open = 499; open <= 501; open++) {
		struct haproxy_state_memory memory = { 0 };
		struct bytes text = { 0 };
		struct bytes kept = { 0 };
		bytes_printf(&text,
			     "Maxconn: 500\nCurrConns: %d\n\n# pxname,svname,scur,slim,status\n"
			     "web,FRONTEND,%d,500,OPEN\n",
			     open, open);
		assert_true(haproxy_state_keep(&memory, text.data, text.len, 0, &kept));
		assert_mentions(kept.data, open < 500 ? "Maxconn: 500\n\n" : "CurrConns: 500\n");
		assert_mentions(kept.data, open < 500 ? ",OPEN," : ",FULL,");
		haproxy_state_memory_done(&memory);
		bytes_done(&text);
		bytes_done(&kept);
	}
}

/* The VIP is on oak, where holter runs. Only the HAProxy on elm has been read. Returns the HAProxy resource of oak. */
static struct pcmk_resource *add_pair(struct builder *b, int64_t sessions_on_elm)
{
	builder_corosync_node(b, 1, "oak", NULL);
	builder_corosync_node(b, 2, "elm", NULL);
	add_running(b, NULL, "vip", VIP_AGENT, "oak");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "haproxy-clone", NULL);
	add_running(b, clone, "haproxy", "systemd:haproxy", "elm");
	builder_cib(b, "<resources>" VIP
		       "<clone id='haproxy-clone'><primitive id='haproxy' class='systemd' "
		       "type='haproxy'/></clone></resources><constraints><rsc_colocation id='c' "
		       "rsc='vip' with-rsc='haproxy-clone' score='INFINITY'/></constraints>");
	builder_haproxy(b, "elm");
	builder_row(b, HAP_SERVER, "web", "a", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->numbers[HAP_SCUR] = sessions_on_elm;
	return add_running(b, clone, "haproxy", "systemd:haproxy", "oak");
}

static void a_haproxy_that_never_responded_is_down_only_if_its_host_is_reached(void **state)
{
	static const struct {
		const char *kind, *host;
		enum fetch_state state;
		enum fetch_failure failure;
		enum hop_fault fault;
	} rows[] = {
		{ "unix", NULL, FETCH_FAILED, FAILURE_LATE, FAULT_NOT_RESPONDING },
		{ "unix", NULL, FETCH_STALE, FAILURE_OTHER, FAULT_NOT_RESPONDING },
		{ "unix", NULL, FETCH_FAILED, FAILURE_NO_LISTENER, FAULT_NOT_RESPONDING },
		{ "unix", NULL, FETCH_FAILED, FAILURE_DENIED, FAULT_UNREADABLE },
		{ "ssh", "oak", FETCH_FAILED, FAILURE_LATE, FAULT_UNREADABLE },
		{ "ssh", "other", FETCH_FAILED, FAILURE_LATE, FAULT_NOT_MONITORED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		add_pair(b, 0);
		builder_failed_source(b, "haproxy:lb", rows[i].kind, SECTION_HAPROXY, "");
		struct snapshot *snapshot = builder_snapshot(b);
		struct snapshot_source *source = &snapshot->sources[snapshot->source_count - 1];
		source->instance = "lb";
		source->host = rows[i].host;
		source->status.state = rows[i].state;
		source->status.failure = rows[i].failure;
		assert_root(snapshot, "web", (struct root){ HOP_HAPROXY, rows[i].fault, false });
	}
}

static void pacemaker_shows_that_an_unmonitored_haproxy_is_down(void **state)
{
	struct builder *b = builder_members("oak", "elm", NULL);
	add_pair(b, 0)->failed = TRI_TRUE;
	assert_root(builder_snapshot(b), "web", (struct root){ HOP_HAPROXY, FAULT_FAILED, false });

	b = builder_members("oak", "elm", NULL);
	plane_stop(add_pair(b, 0));
	assert_root(builder_snapshot(b), "web", (struct root){ HOP_HAPROXY, FAULT_STOPPED, false });
}

static void a_backend_that_the_holder_lacks_is_not_missed_if_clients_use_it_directly(void **state)
{
	static const struct {
		int64_t sessions;
		struct root root;
	} rows[] = { { 0, { HOP_BACKEND, FAULT_MISSING, true } }, { 5, HEALTHY } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		add_pair(b, rows[i].sessions);
		builder_haproxy(b, "oak");
		assert_root(builder_snapshot(b), "web", rows[i].root);
	}
}

static void old_data_of_a_running_haproxy_does_not_show_that_a_backend_is_missing(void **state)
{
	enum {
		ONLY_UNREADABLE,
		READABLE,
		NOT_LISTENING,
		NEVER_CONFIRMED,
		NODE_OFFLINE,
		PROCESS_IS_SUSPENDED,
		RESOURCE_STOPPED,
		RESOURCE_FAILED,
		HOLDER_IS_OLDER,
		HOLDER_HAS_NO_UPTIME,
		CASE_COUNT
	};
	for (int i = 0; i < CASE_COUNT; i++) {
		struct builder *b = builder_members("oak", NULL);
		builder_node(b, "elm", "2", PCMK_NODE_MEMBER)->online =
			i == NODE_OFFLINE ? TRI_FALSE : TRI_TRUE;
		struct pcmk_resource *on_elm = add_pair(b, 0) - 1;
		assert_string_equal(on_elm->nodes[0], "elm");
		if (i == RESOURCE_STOPPED)
			plane_stop(on_elm);
		if (i == RESOURCE_FAILED)
			on_elm->failed = TRI_TRUE;
		struct hap_info *holder = builder_haproxy(b, "oak");
		holder->uptime_s = i == HOLDER_IS_OLDER ? 11 : 5;
		if (i == HOLDER_HAS_NO_UPTIME)
			holder->uptime_s = -1;

		struct snapshot *snapshot = builder_snapshot(b);
		struct snapshot_source *elm = &snapshot->sources[snapshot->source_count - 2];
		assert_string_equal(elm->name, "haproxy:elm");
		elm->status.state = i == READABLE ? FETCH_OK : FETCH_FAILED;
		elm->status.failure = i == NOT_LISTENING ? FAILURE_NO_LISTENER : FAILURE_OTHER;
		elm->status.confirmed_ms = i == NEVER_CONFIRMED ? -1 : BUILDER_NOW_MS - 10000;
		if (i == PROCESS_IS_SUSPENDED)
			remedies_add_network(snapshot, "network:elm",
					     "host\telm\tunknown\tsuspended\t\t\n");
		assert_root(snapshot, "web",
			    i == ONLY_UNREADABLE
				    ? (struct root){ HOP_HAPROXY, FAULT_UNREADABLE, false }
				    : (struct root){ HOP_BACKEND, FAULT_MISSING, true });
	}
}

static void without_the_cib_a_vip_probably_leads_to_haproxy_if_it_is_the_only_one(void **state)
{
	for (int is_only = 0; is_only <= 1; is_only++) {
		struct plane p = plane_new();
		p.balancer->node = "node1";
		plane_stop(p.vip);
		if (!is_only)
			add_running(p.b, NULL, "other", VIP_AGENT, "node2");
		assert_root(builder_snapshot(p.b), "galera",
			    is_only ? (struct root){ HOP_RESOURCE, FAULT_STOPPED, true }
				    : (struct root)HEALTHY);
	}
}

static void a_stopped_vip_is_explained_by_the_member_before_it(void **state)
{
	static const struct {
		int8_t quorate;
		const char *target_role;
		struct root root;
	} rows[] = {
		{ TRI_TRUE, "Stopped", { HOP_RESOURCE, FAULT_DISABLED, false } },
		{ TRI_FALSE,
		  NULL,
		  { HOP_RESOURCE, FAULT_STOPPED, true } }, /* another partition may run it */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", NULL);
		builder_pacemaker(b)->quorate = rows[i].quorate;
		struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
		builder_resource(b, group, PCMK_PRIMITIVE, "app", "systemd:app")->target_role =
			rows[i].target_role;
		builder_resource(b, group, PCMK_PRIMITIVE, "vip", VIP_AGENT);
		builder_cib(b, "<resources><group id='shop'><primitive id='app' class='systemd' "
			       "type='app'/>" VIP "</group></resources>");
		assert_root(builder_snapshot(b), "shop", rows[i].root);
	}
}

#define WITH(rsc, other) "<rsc_colocation id='c' rsc='" rsc "' with-rsc='" other "' score='100'/>"

static void a_vip_on_a_replica_is_right_if_it_belongs_to_an_application(void **state)
{
	static const struct {
		const char *constraint;
		struct root root;
	} rows[] = {
		{ WITH("app", "vip"), HEALTHY },
		{ WITH("vip", "app"), HEALTHY },
		{ WITH("db-clone", "vip"), { HOP_VIP, FAULT_WRONG_NODE, false } },
		{ WITH("app", "db-clone"), { HOP_VIP, FAULT_WRONG_NODE, false } },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		struct pcmk_resource *clone =
			builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
		clone->promotable = TRI_TRUE;
		add_running(b, clone, "db", "ocf:pacemaker:Stateful", "elm")->role =
			PCMK_ROLE_UNPROMOTED;
		add_running(b, clone, "db", "ocf:pacemaker:Stateful", "oak")->role =
			PCMK_ROLE_PROMOTED;
		add_running(b, NULL, "vip", VIP_AGENT, "elm");
		add_running(b, NULL, "app", "systemd:app", "elm");
		builder_cib(b,
			    arena_printf(
				    arena,
				    "<resources><clone id='db-clone'><primitive id='db' "
				    "class='ocf' provider='pacemaker' type='Stateful'/></clone>" VIP
				    "</resources><constraints><rsc_order id='o' first='db-clone' "
				    "first-action='promote' then='vip' "
				    "then-action='start'/>%s</constraints>",
				    rows[i].constraint));
		assert_root(builder_snapshot(b), "vip", rows[i].root);
	}
	arena_free(arena);
}

static void
an_address_that_a_failed_start_left_behind_serves_unless_something_follows_it(void **state)
{
	static const struct {
		const char *constraint;
		int32_t last_start_rc;
		struct root root;
	} rows[] = {
		{ "", 1, HEALTHY },
		{ WITH("app", "db"), 1, HEALTHY },
		{ "", 0, { HOP_RESOURCE, FAULT_STOPPED, false } },
		{ WITH("app", "vip"), 1, { HOP_RESOURCE, FAULT_STOPPED, false } },
		{ "<rsc_order id='o' first='vip' then='app'/>",
		  1,
		  { HOP_RESOURCE, FAULT_STOPPED, false } },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", NULL);
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", VIP_AGENT);
		builder_failure(b, "vip", "start", "oak", 5, 1);
		builder_operation(b, builder_history(b, "vip", "oak", 1, 3), "start", 9,
				  rows[i].last_start_rc)
			->last_change.ms = BUILDER_NOW_MS;
		builder_cib(b, arena_printf(arena,
					    "<resources>" VIP
					    "</resources><constraints>%s</constraints>",
					    rows[i].constraint));
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_network(snapshot, "network:oak",
				     "host\toak\tunknown\tunknown\t\t\naddress\t192.0.2.5\n");
		assert_root(snapshot, "vip", rows[i].root);
	}
	arena_free(arena);
}

static void a_vip_of_keepalived_matters_only_to_the_frontends_that_listen_on_it(void **state)
{
#define IN_FAULT \
	"host\tlb\trunning\trunning\t\t\naddress\t192.0.2." \
	"1\nvrrp\tv\teth0\t51\t100\t1000\t7\t1\t0\t0\nvip\t192.0.2.5\nstate\tFAULT\tnone\t\t0\t\n"
#define BIND(name, address) "proxy\t" name "\t\t\t0\t-1\nbind\t" address "\t80\n"
	static const struct {
		const char *host;
		struct root root;
	} rows[] = {
		{ IN_FAULT, { HOP_VIP, FAULT_UNHELD, true } },
		{ IN_FAULT BIND("web", "192.0.2.5"), { HOP_VIP, FAULT_UNHELD, false } },
		{ IN_FAULT BIND("web", "*"), { HOP_VIP, FAULT_UNHELD, false } },
		{ IN_FAULT BIND("web", "192.0.2.1") BIND("api", "192.0.2.5"), HEALTHY },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_row(b, HAP_FRONTEND, "api", "FRONTEND", "OPEN");
		builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN");
		builder_row(b, HAP_SERVER, "web", "a", "UP");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_network(snapshot, "network:lb", rows[i].host);
		assert_root(snapshot, "web", rows[i].root);
	}
}

static void a_database_is_known_by_its_port_and_http_services_are_supposed_to_need_it(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "store", "a", "UP")->texts[HAP_ADDR] = "192.0.2.1:5432";
	builder_row(b, HAP_BACKEND, "store", "BACKEND", "UP");
	builder_row(b, HAP_SERVER, "mail", "a", "UP")->texts[HAP_ADDR] = "192.0.2.1:25";
	builder_row(b, HAP_BACKEND, "mail", "BACKEND", "UP");
	builder_row(b, HAP_SERVER, "web", "a", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->texts[HAP_MODE] = "http";
	struct cluster *cluster = builder_join(b, NULL, 0);
	struct path *path = path_build(cluster);
	const uint32_t store = path_service(path, "store");
	assert_false(path_is_database(path, path_service(path, "mail")));
	path_suppose_needs(path, store);
	assert_int_equal(path_needed_database(path, path_service(path, "web")), store);
	assert_int_equal(path_needed_database(path, path_service(path, "mail")), PATH_NONE);
	path_free(path);
	cluster_free(cluster);
}

static void a_silent_haproxy_hangs_only_if_its_host_was_heard_since(void **state)
{
	for (int is_heard = 0; is_heard <= 1; is_heard++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		add_pair(b, 0);
		builder_haproxy(b, "oak");
		builder_row(b, HAP_SERVER, "web", "a", "UP");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct snapshot *snapshot = builder_snapshot(b);
		struct snapshot_source *source = &snapshot->sources[snapshot->source_count - 1];
		source->kind = "ssh";
		source->host = "oak";
		source->status = (struct fetch_status){ .state = FETCH_FAILED,
							.failure = FAILURE_LATE,
							.confirmed_ms = BUILDER_NOW_MS - 9000,
							.interval_ms = 2000 };
		remedies_add_network(snapshot, "network:oak",
				     "host\toak\tunknown\trunning\t\t\naddress\t192.0.2.5\n");
		snapshot->network[0].host = "oak";
		snapshot->network[0].status.confirmed_ms = BUILDER_NOW_MS - (is_heard ? 0 : 8000);
		assert_root(snapshot, "web",
			    (struct root){ HOP_HAPROXY,
					   is_heard ? FAULT_NOT_RESPONDING : FAULT_UNREADABLE,
					   false });
	}
}

static void one_heartbeat_does_not_show_that_a_host_is_reached(void **state)
{
	for (int is_pushed = 0; is_pushed < 2; is_pushed++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		add_pair(b, 0);
		builder_failed_source(b, "haproxy:lb", "ssh", SECTION_HAPROXY, "");
		struct snapshot *snapshot = builder_snapshot(b);
		struct snapshot_source *haproxy = &snapshot->sources[snapshot->source_count - 1];
		haproxy->instance = "lb";
		haproxy->host = snapshot->sources[0].host = "oak";
		haproxy->status = (struct fetch_status){ .state = FETCH_STALE,
							 .confirmed_ms = BUILDER_NOW_MS - 3000,
							 .interval_ms = 1000 };
		snapshot->sources[0].status = (struct fetch_status){ .state = FETCH_OK,
								     .confirmed_ms = BUILDER_NOW_MS,
								     .interval_ms = 5000,
								     .pushed = is_pushed };
		const enum hop_fault fault = is_pushed ? FAULT_UNREADABLE : FAULT_NOT_RESPONDING;
		assert_root(snapshot, "web", (struct root){ HOP_HAPROXY, fault, false });
	}
}

static void a_minority_does_not_know_whether_a_service_is_down(void **state)
{
	for (int has_quorum = 0; has_quorum <= 1; has_quorum++) {
		struct builder *b = builder_members("oak", NULL);
		builder_node(b, "elm", "2", PCMK_NODE_MEMBER)->online = TRI_FALSE;
		builder_pacemaker(b)->quorate = has_quorum ? TRI_TRUE : TRI_FALSE;
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", VIP_AGENT);
		builder_cib(b, "<resources>" VIP "</resources>");
		struct judged judged = judged_build(b);
		const struct path *path = judged.problems->path;
		assert_int_equal(path_hop(path, path_service(path, "vip"))->state,
				 has_quorum ? HOP_DOWN : HOP_UNKNOWN);
		assert_int_equal(judged.problems->impact.kind == IMPACT_PARTITIONED, !has_quorum);
		assert_int_equal(judged.problems->verdict, SEVERITY_CRITICAL);
		judged_done(&judged);
	}
}

static void a_delay_in_holter_is_no_evidence_against_haproxy(void **state)
{
	for (int has_report = 0; has_report <= 1; has_report++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		add_pair(b, 0);
		builder_haproxy(b, "oak");
		builder_row(b, HAP_SERVER, "web", "a", "UP");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct snapshot *snapshot = builder_snapshot(b);
		snapshot->sources[snapshot->source_count - 1].status = (struct fetch_status){
			.state = FETCH_FAILED, .failure = FAILURE_LATE, .is_delay_ours = true
		};
		if (has_report)
			remedies_add_network(
				snapshot, "network:oak",
				"host\toak\tunknown\trunning\t\t\naddress\t192.0.2.5\n");
		assert_root(snapshot, "web", (struct root){ HOP_HAPROXY, FAULT_UNREADABLE, false });
	}
}

/* oak had the VIP, and elm was stopped first. */
static void a_service_of_a_stopped_cluster_is_not_up(void **state)
{
#define REPORT(host) "host\t" host "\tunknown\tstopped\t\t\n"
	static const struct {
		const char *elm;
		enum reach reach;
	} rows[] = {
		{ REPORT("elm"), REACH_NONE },
		{ REPORT("elm") "address\t192.0.2.5\n", REACH_UNSEEN },
		{ "silent\n", REACH_UNSEEN },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", NULL);
		builder_node(b, "elm", "2", PCMK_NODE_MEMBER)->online = TRI_FALSE;
		add_pair(b, 0);
		struct snapshot *snapshot = builder_snapshot(b);
		for (size_t k = 0; k < snapshot->source_count; k++) {
			snapshot->sources[k].kind = "ssh";
			snapshot->sources[k].status.state = FETCH_FAILED;
			snapshot->sources[k].status.failure = FAILURE_NOT_RUNNING;
		}
		remedies_add_network(snapshot, "network:oak", REPORT("oak"));
		remedies_add_network(snapshot, "network:elm", rows[i].elm);
		struct judged judged = judge_snapshot(snapshot);
		const struct path *path = judged.problems->path;
		assert_int_equal(path_hop(path, path_service(path, "web"))->reach, rows[i].reach);
		char scratch[SCRATCH_SIZE];
		const struct world_cluster wc = { .snapshot = snapshot,
						  .cluster = judged.cluster,
						  .problems = judged.problems };
		assert_string_equal(
			table_column(&paths_table, "servers")->get(&wc, 0, 0, scratch).text, "?/1");
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_server_is_down_because_of_its_node_its_unit_or_itself),
		cmocka_unit_test(a_full_haproxy_or_frontend_breaks_the_path),
		cmocka_unit_test(a_recording_has_connections_only_at_their_limit),
		cmocka_unit_test(
			a_haproxy_that_never_responded_is_down_only_if_its_host_is_reached),
		cmocka_unit_test(pacemaker_shows_that_an_unmonitored_haproxy_is_down),
		cmocka_unit_test(
			a_backend_that_the_holder_lacks_is_not_missed_if_clients_use_it_directly),
		cmocka_unit_test(
			old_data_of_a_running_haproxy_does_not_show_that_a_backend_is_missing),
		cmocka_unit_test(
			without_the_cib_a_vip_probably_leads_to_haproxy_if_it_is_the_only_one),
		cmocka_unit_test(a_stopped_vip_is_explained_by_the_member_before_it),
		cmocka_unit_test(a_vip_on_a_replica_is_right_if_it_belongs_to_an_application),
		cmocka_unit_test(
			an_address_that_a_failed_start_left_behind_serves_unless_something_follows_it),
		cmocka_unit_test(
			a_vip_of_keepalived_matters_only_to_the_frontends_that_listen_on_it),
		cmocka_unit_test(
			a_database_is_known_by_its_port_and_http_services_are_supposed_to_need_it),
		cmocka_unit_test(a_silent_haproxy_hangs_only_if_its_host_was_heard_since),
		cmocka_unit_test(one_heartbeat_does_not_show_that_a_host_is_reached),
		cmocka_unit_test(a_minority_does_not_know_whether_a_service_is_down),
		cmocka_unit_test(a_delay_in_holter_is_no_evidence_against_haproxy),
		cmocka_unit_test(a_service_of_a_stopped_cluster_is_not_up),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
