/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which units and containers may be restarted for a server, and that the command and the problem's next step agree on it. */

#include <string.h>

#include "actions/commands/command.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "diagnosis/rules/problems.h"
#include "engine/stored/inventory_file.h"
#include "model/inventory/update.h"
#include "model/units/restartable.h"
#include "model/units/services.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/test.h"

#define LISTENS           "found listens\n"
#define UNIT(name)        LISTENS "unit " name "\n"
#define CONTAINER(name)   LISTENS "engine podman\ncontainer " name "\n"
#define PAIR(name, value) "<nvpair id='" name "' name='" name "' value='" value "'/>"

/* The server orders/oak is down, and the cluster has at most one resource, "rsc". */
struct situation {
	const char *report; /* oak's lines about the server */
	const char *agent; /* NULL: there is no resource */
	enum restartable_answer answer;
	const char *refusal; /* a part of it */
	const char *parameters; /* NULL: the CIB was not read */
	const char *runs_on; /* NULL: oak; "": nowhere */
	enum pcmk_kind inside;
};

static struct section *read_report(const char *address, const char *lines)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_SERVICES };
	struct error err;
	struct arena *arena = arena_new();
	const char *text =
		arena_printf(arena, "holter-service 1\nservice %s\n%send\n", address, lines);
	struct section *section = collector_parse(collector_for(SECTION_SERVICES), &source, text,
						  strlen(text), NULL, &err);
	arena_free(arena);
	assert_non_null(section);
	return section;
}

static void add_resource(struct builder *b, const struct situation *s)
{
	struct pcmk_resource *parent =
		s->inside == PCMK_PRIMITIVE ? NULL
					    : builder_resource(b, NULL, s->inside, "outer", NULL);
	struct pcmk_resource *r = builder_resource(b, parent, PCMK_PRIMITIVE, "rsc", s->agent);
	const char *node = text_or(s->runs_on, "oak");
	if (*node != '\0')
		builder_run(b, r, PCMK_ROLE_STARTED, node);
	if (s->parameters == NULL)
		return;
	struct arena *arena = arena_new();
	builder_cib(
		b,
		arena_printf(
			arena,
			"<resources><primitive id='rsc' class='ocf' provider='heartbeat' type='%s'>"
			"<instance_attributes "
			"id='a'>%s</instance_attributes></primitive></resources>",
			strrchr(s->agent, ':') + 1, s->parameters));
	arena_free(arena);
}

static struct cluster *join_with_report(struct builder *b, const char *report)
{
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "orders", "oak", "DOWN")->texts[HAP_ADDR] = "192.0.2.1:7000";
	builder_row(b, HAP_SERVER, "orders", "elm", "UP")->texts[HAP_ADDR] = "192.0.2.2:7000";
	builder_row(b, HAP_BACKEND, "orders", "BACKEND", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot_add_services(snapshot, 1);
	snapshot->services[0] = (struct snapshot_source){
		.name = "oak",
		.section_kind = SECTION_SERVICES,
		.section = read_report("192.0.2.1:7000", report),
		.status = { .state = FETCH_OK },
	};
	return recorded_cluster(snapshot);
}

static bool is_next_step(const struct cluster *cluster)
{
	struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
	bool found = false;
	for (size_t i = 0; i < problems->count; i++)
		found = found || strstr(text_or(problem_command(&problems->items[i]), ""),
					"service-restart") != NULL;
	problems_free(problems);
	return found;
}

static void check_cluster(struct cluster *cluster, const struct situation *s)
{
	static const char *const server = "orders/oak";
	struct command_input input = { .cluster = cluster, .now_ms = BUILDER_NOW_MS };
	struct error err = { "" };
	assert_true(command_read(command_find("service-restart", &err), &server, 1, &input, &err));
	bool applies = command_applies(&input, &err);
	enum restartable_answer answer = restartable_judge(cluster, &cluster->proxies[0]).answer;
	if (answer != s->answer || strstr(err.text, text_or(s->refusal, "")) == NULL)
		fail_msg("%s with %s: answer %d: %s", s->report, text_or(s->agent, "no resource"),
			 (int)answer, err.text);
	assert_int_equal(applies, answer == RESTARTABLE_YES);
	/* A database that is running may be recovering, so its restart is possible but not advised. */
	const bool is_running_database =
		cluster->services[0].is_database &&
		!service_is_down(service_behind(cluster, &cluster->proxies[0]));
	assert_int_equal(is_next_step(cluster), applies && !is_running_database);
	cluster_free(cluster);
}

static void check(const struct situation *situations, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		struct builder *b = builder_members("oak", "elm", NULL);
		if (situations[i].agent != NULL)
			add_resource(b, &situations[i]);
		check_cluster(join_with_report(b, situations[i].report), &situations[i]);
	}
}

static void a_unit_that_is_a_resource_is_refused(UNUSED void **state)
{
	static const struct situation rows[] = {
		{ UNIT("db.service"), "systemd:db", RESTARTABLE_MANAGED,
		  .refusal = "holter do restart rsc" },
		{ UNIT("db.service"), "systemd:db.service", .answer = RESTARTABLE_MANAGED },
		{ UNIT("db.service"), "service:db", .answer = RESTARTABLE_MANAGED },
		{ UNIT("db.service"), "lsb:db", .answer = RESTARTABLE_MANAGED },
		{ UNIT("db@15-main.service"), "systemd:db@15-main", .answer = RESTARTABLE_MANAGED },
		{ UNIT("db@15-main.service"), "systemd:db@15-test", .answer = RESTARTABLE_YES },
		{ UNIT("db2.service"), "systemd:db", .answer = RESTARTABLE_YES },
		{ UNIT("db.service") "alias sql.service\n", "systemd:sql",
		  .answer = RESTARTABLE_MANAGED },
		{ UNIT("db.service") "alias db.socket\n", "systemd:db.socket",
		  .answer = RESTARTABLE_MANAGED },
		{ UNIT("db.service"), "systemd:db", RESTARTABLE_MANAGED, "restart outer",
		  .inside = PCMK_CLONE },
		{ UNIT("db.service"), "systemd:db", RESTARTABLE_MANAGED, "restart rsc",
		  .inside = PCMK_GROUP },
		{ "found noted\nunit db.service\n", "systemd:db", RESTARTABLE_MANAGED,
		  "not running it on oak", .runs_on = "elm" },
		{ "found noted\nunit db.service\n", "systemd:db", RESTARTABLE_MANAGED,
		  "holter do cleanup rsc", .runs_on = "" },
		{ UNIT("db.service") "controlled yes\n", .answer = RESTARTABLE_MANAGED },
		{ UNIT("db.service") "stops app.service\n", "systemd:app",
		  RESTARTABLE_HAS_DEPENDENT, .refusal = "also restart rsc" },
		{ UNIT("db.service") "stops app.service\n", "systemd:app", RESTARTABLE_YES,
		  .runs_on = "elm" },
		{ UNIT("db.service") "stops pacemaker.service\n",
		  .answer = RESTARTABLE_HAS_DEPENDENT },
	};
	check(rows, ARRAY_SIZE(rows));
}

static void what_an_agent_manages_is_refused(UNUSED void **state)
{
	static const struct situation rows[] = {
		{ LISTENS "pacemaker yes\n", .answer = RESTARTABLE_MANAGED,
		  .refusal = "find its resource on oak" },
		{ LISTENS "pacemaker yes\nresource rsc\n", "ocf:site:app", RESTARTABLE_MANAGED,
		  .refusal = "restart rsc" },
		{ UNIT("postgresql@15-main.service"), "ocf:heartbeat:pgsql",
		  .answer = RESTARTABLE_MANAGED },
		{ UNIT("nginx.service"), "ocf:heartbeat:nginx", RESTARTABLE_YES, .runs_on = "elm" },
		{ "found noted\nunit nginx.service\n", "ocf:heartbeat:nginx", RESTARTABLE_MANAGED,
		  .runs_on = "elm" },
		{ UNIT("db.service"), "ocf:site:app", RESTARTABLE_MANAGED,
		  .parameters = PAIR("unit", "db") },
		{ UNIT("db.service"), "ocf:site:app", RESTARTABLE_YES,
		  .parameters = PAIR("user", "db") },
		{ UNIT("SAPHN1_03.service"), "ocf:suse:SAPHana", RESTARTABLE_MANAGED,
		  .parameters = PAIR("SID", "HN1") PAIR("InstanceNumber", "03") },
		{ UNIT("SAPHN1_03.service"), "ocf:heartbeat:SAPInstance", RESTARTABLE_MANAGED,
		  .parameters = PAIR("InstanceName", "HN1_ASCS03_host1") },
		{ UNIT("SAPHN1_04.service"), "ocf:heartbeat:SAPInstance", RESTARTABLE_YES,
		  .parameters = PAIR("InstanceName", "HN1_ASCS03_host1") },
		{ UNIT("SAPHN1_03.service"), "ocf:heartbeat:SAPInstance",
		  .answer = RESTARTABLE_NO_CIB },
		{ CONTAINER("rsc"), "ocf:heartbeat:podman", .answer = RESTARTABLE_MANAGED },
		{ CONTAINER("shop"), "ocf:heartbeat:docker", RESTARTABLE_MANAGED,
		  .parameters = PAIR("name", "shop") },
		{ CONTAINER("shop"), "ocf:heartbeat:docker", RESTARTABLE_YES,
		  .parameters = PAIR("name", "blog") },
		{ CONTAINER("shop"), "ocf:heartbeat:docker", .answer = RESTARTABLE_NO_CIB },
		{ CONTAINER("shop"), "ocf:heartbeat:podman", RESTARTABLE_YES,
		  .inside = PCMK_BUNDLE },
		{ CONTAINER("rsc"), "ocf:heartbeat:podman", RESTARTABLE_MANAGED, "restart outer",
		  .inside = PCMK_BUNDLE },
		{ CONTAINER("shop-web-1"), "ocf:heartbeat:docker-compose", RESTARTABLE_MANAGED,
		  .parameters = PAIR("dirpath", "/srv/shop/") },
		{ CONTAINER("shop-web-1"), "systemd:compose@shop", .answer = RESTARTABLE_MANAGED },
		{ CONTAINER("shop-web-1"), "systemd:docker", .answer = RESTARTABLE_YES },
	};
	check(rows, ARRAY_SIZE(rows));
}

static void a_shared_unit_or_an_intruder_is_refused(UNUSED void **state)
{
	static const struct situation rows[] = {
		{ "held engine docker.service\n", .answer = RESTARTABLE_HELD,
		  .refusal = "docker.service on oak, which runs containers" },
		{ "held session user@1000.service\n", .answer = RESTARTABLE_HELD,
		  .refusal = "as that user" },
		{ "held launcher jobs.service\n", .answer = RESTARTABLE_HELD,
		  .refusal = "only hosts the program" },
		{ "held unknown jobs.service\n", .answer = RESTARTABLE_HELD,
		  .refusal = "HOLTER_READ" },
		{ "held novel\n", .answer = RESTARTABLE_HELD },
		/* As an older helper reports them. */
		{ UNIT("docker.service"), "systemd:docker", .answer = RESTARTABLE_HELD },
		{ UNIT("snap.docker.dockerd.service"), .answer = RESTARTABLE_HELD },
		{ UNIT("user@1000.service"), .answer = RESTARTABLE_HELD },
		{ "found noted\nunit cron.service\n", .answer = RESTARTABLE_HELD },
		{ UNIT("docker-registry.service"), .answer = RESTARTABLE_YES },
		{ UNIT("docker.shop.service"), .answer = RESTARTABLE_YES },
		{ LISTENS "container shop\n", .answer = RESTARTABLE_UNREPORTED },
		{ "found noted\nunit db.service\ntaken debug.service\n",
		  .answer = RESTARTABLE_TAKEN,
		  .refusal = "debug.service is listening on oak instead of db.service" },
	};
	check(rows, ARRAY_SIZE(rows));
}

static void without_the_status_a_cluster_node_is_refused(UNUSED void **state)
{
	static const struct situation rows[] = {
		{ UNIT("db.service") "clustered yes\n", .answer = RESTARTABLE_NO_STATUS },
		{ UNIT("db.service"), .answer = RESTARTABLE_YES },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_corosync(b);
		builder_corosync_node(b, 1, "oak", "192.0.2.1");
		check_cluster(join_with_report(b, rows[i].report), &rows[i]);
	}
	struct builder *b = builder_new();
	builder_failed_source(b, "pacemaker", "local", SECTION_PACEMAKER, "permission denied");
	builder_corosync(b);
	builder_corosync_node(b, 1, "oak", "192.0.2.1");
	check_cluster(join_with_report(b, UNIT("db.service")), &rows[0]);
}

static void only_a_successor_replaces_a_note(UNUSED void **state)
{
	static const struct {
		const char *address;
		const char *report;
		const char *noted;
	} steps[] = {
		{ "*:80", "held launcher cron.service\n", NULL },
		{ "*:80", UNIT("apache2.service"), "apache2.service" },
		{ "*:80", UNIT("debug.service"), "apache2.service" },
		{ "192.0.2.1:80", UNIT("debug.service"), "apache2.service" },
		{ "192.0.2.1:80", UNIT("nginx.service") "successor yes\n", "nginx.service" },
	};
	struct inventory_file *file = inventory_file_open(NULL);
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(steps); i++) {
		struct section *section = read_report(steps[i].address, steps[i].report);
		const struct inventory next =
			inventory_update_services(inventory_file_get(file), "oak",
						  section->data.services, BUILDER_NOW_MS, arena);
		inventory_file_set(file, &next, BUILDER_NOW_MS);
		const struct inventory_item *item =
			inventory_find_listener(inventory_file_get(file), "oak", "192.0.2.1:80");
		assert_string_equal(item == NULL ? "" : item->daemon.unit,
				    text_or(steps[i].noted, ""));
		section_unref(section);
	}
	arena_free(arena);
	inventory_file_close(file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_unit_that_is_a_resource_is_refused),
		cmocka_unit_test(what_an_agent_manages_is_refused),
		cmocka_unit_test(a_shared_unit_or_an_intruder_is_refused),
		cmocka_unit_test(without_the_status_a_cluster_node_is_refused),
		cmocka_unit_test(only_a_successor_replaces_a_note),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
