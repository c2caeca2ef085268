/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A command gets the host, container, unit, file and port that the cluster really has. */

#include "base/arena.h"
#include "diagnosis/remedy/destination.h"
#include "model/join/join.h"
#include "model/units/log_step.h"
#include "support/builder.h"
#include "support/remedies.h"
#include "support/test.h"

/* `expected` NULL: the step is not shown. Frees the cluster. */
static void assert_line(struct cluster *cluster, const struct remedy_step *given,
			const char *expected)
{
	struct arena *arena = arena_new();
	struct remedy_step step = *given;
	assert_int_equal(destination_resolve(cluster, &step, arena), expected != NULL);
	if (expected != NULL) {
		assert_true(destination_resolve(cluster, &step, arena));
		assert_string_equal(remedy_line(cluster, &step, arena), expected);
	}
	arena_free(arena);
	cluster_free(cluster);
}

/* One replica, whose container runs on `host`, or nowhere. n1 reports these facts. */
static struct cluster *site(const char *bundle_id, const char *agent, const char *host,
			    const char *facts)
{
	struct arena *arena = remedies_arena();
	struct builder *b = builder_members("n1", "n2", NULL);
	const char *guest = arena_printf(arena, "%s-0", bundle_id);
	const char *id = arena_printf(arena, "%s-podman-0", bundle_id);
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, bundle_id, NULL);
	struct pcmk_resource *replica = builder_resource(b, bundle, PCMK_REPLICA, "0", NULL);
	struct pcmk_resource *container = builder_resource(b, replica, PCMK_PRIMITIVE, id, agent);
	builder_node(b, guest, guest, PCMK_NODE_BUNDLE)->container = id;
	bundle->image = bundle_id;
	if (host != NULL)
		builder_run(b, container, PCMK_ROLE_STARTED, host);
	struct snapshot *snapshot = builder_snapshot(b);
	remedies_add_network(
		snapshot, "network:n1",
		arena_printf(arena, "host\tn1\tunknown\trunning\t/opt/lb.cfg\t\n%s", facts));
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	return cluster;
}

#define PODMAN      "ocf:heartbeat:podman"
#define WITH(facts) site("db", PODMAN, "n2", facts)

static void a_replica_is_reached_through_its_host(void **state)
{
	const struct remedy_step *query = STEP_LOOK("db-0", "mysql", "-e", "select 1");
	assert_line(WITH(""), query, "ssh n2 \"podman exec db-podman-0 mysql -e 'select 1'\"");
	assert_line(WITH(""), STEP_LOOK("db-0", "journalctl", "-k"), "ssh n2 journalctl -k");
	assert_line(site("db", PODMAN, NULL, ""), query, NULL);
	assert_line(site("db", "ocf:heartbeat:rkt", "n2", ""), query, NULL);
}

static void a_client_joins_its_server_in_a_container(void **state)
{
#define REDIS(owner) \
	"daemon\tredis-server\trunning\n" owner "socket\t*\t16379\tany\n" \
	"store\tRedis\t*\t16379\tchecked\tprimary\n"
#define CONTAINER "container\tcache\tdocker\n"
	const struct remedy_step *info =
		STEP_LOOK("n1", "redis-cli", "-h", "192.0.2.1", "-p", "16379", "info");
	assert_line(WITH(REDIS("")), info, "ssh n1 redis-cli -h 192.0.2.1 -p 16379 info");
	assert_line(WITH(REDIS(CONTAINER)), info,
		    "ssh n1 docker exec cache redis-cli -h 192.0.2.1 -p 16379 info");
	assert_line(WITH(REDIS(CONTAINER) "inner\t*\t6379\n"), info,
		    "ssh n1 docker exec cache redis-cli -h 127.0.0.1 -p 6379 info");
	assert_line(WITH(REDIS(CONTAINER)), STEP_LOOK("n1", "redis-cli", "-p", "26379", "info"),
		    "ssh n1 redis-cli -p 26379 info");
}

static void a_servers_address_stands_for_its_host(void **state)
{
	assert_line(WITH("address\t192.0.2.1\n"),
		    STEP_RUN("192.0.2.1", "mysqladmin", "flush-hosts"),
		    "ssh n1 mysqladmin flush-hosts");
}

static void haproxy_has_its_own_unit_container_and_file(void **state)
{
	const struct remedy_step *status = STEP_LOOK("n1", "systemctl", "status", "haproxy");
	assert_line(WITH(""), status, "ssh n1 systemctl status haproxy");
	assert_line(WITH("haproxy-unit\thapee-lb\t\n"), status, "ssh n1 systemctl status hapee-lb");
	assert_line(WITH("daemon\thaproxy\tstopped\ncontainer\tlb\tdocker\n"), status,
		    "ssh n1 docker logs --tail=50 lb");
	assert_line(site("haproxy", PODMAN, NULL, ""), status, NULL);
	assert_line(WITH(""), STEP_LOOK("n1", "haproxy", "-c", "-f", "/etc/haproxy/haproxy.cfg"),
		    "ssh n1 haproxy -c -f /opt/lb.cfg");
}

static void the_search_of_a_log_follows_its_command(void **state)
{
	static const char *const rows[][3] = {
		{ "", "haproxy", "ssh n1 journalctl -u haproxy --since=-1h" },
		{ "haproxy-unit\thapee-lb\t\n", "hapee-lb",
		  "ssh n1 journalctl --unit=hapee-lb --since=-1h" },
		{ "daemon\thaproxy\tstopped\ncontainer\tlb\tdocker\n", "lb",
		  "ssh n1 docker logs --tail=50 lb" },
	};
	struct arena *arena = remedies_arena();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct cluster *cluster = WITH(rows[i][0]);
		struct remedy_step step = *log_step_advise_command(
			arena, "n1", REMEDY_WORDS("journalctl", "-u", "haproxy", "--since=-1h"));
		assert_true(destination_resolve(cluster, &step, arena));
		assert_string_equal(log_search_source(step.log), rows[i][1]);
		assert_line(cluster, &step, rows[i][2]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_replica_is_reached_through_its_host),
		cmocka_unit_test(a_client_joins_its_server_in_a_container),
		cmocka_unit_test(a_servers_address_stands_for_its_host),
		cmocka_unit_test(the_search_of_a_log_follows_its_command),
		cmocka_unit_test(haproxy_has_its_own_unit_container_and_file),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
