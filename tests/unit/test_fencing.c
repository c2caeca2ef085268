/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a node can be fenced now: yes, no or unknown, never a guess. */

#include "base/arena.h"
#include "base/attr.h"
#include "model/fencing.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "support/builder.h"
#include "support/test.h"

#define DEVICE(parameters) \
	"<resources><primitive id='power' class='stonith' " \
	"type='fence_ipmilan'><instance_attributes>" parameters \
	"</instance_attributes></primitive></resources>"
#define LEVEL(site) \
	"<nodes><node id='1' uname='n1'><instance_attributes><nvpair name='site' value='north'/>" \
	"</instance_attributes></node></nodes><fencing-topology><fencing-level index='1' " \
	"target-attribute='site' target-value='" site "' devices='power'/></fencing-topology>"
#define HOSTS(list) "<nvpair name='pcmk_host_list' value='" list "'/>"
#define DISK(watchdog) \
	"<crm_config><cluster_property_set><nvpair name='have-watchdog' value='" watchdog \
	"'/></cluster_property_set></crm_config><resources><primitive id='power' " \
	"class='stonith' type='external/sbd'><instance_attributes>" HOSTS( \
		"n1 n2") "</instance_attributes></primitive></resources>"
#define SBD(timeout, watchdog) \
	"<crm_config><cluster_property_set><nvpair name='stonith-watchdog-timeout' " \
	"value='" timeout "'/><nvpair name='have-watchdog' value='" watchdog \
	"'/></cluster_property_set></crm_config>"

#define LEVELS(first, second) \
	"<resources><primitive id='power' class='stonith' type='fence_ipmilan'/><primitive " \
	"id='spare' class='stonith' " \
	"type='fence_apc'/></resources><fencing-topology><fencing-level " \
	"index='1' target='n1' devices='" first "'/><fencing-level index='2' target='n1' " \
	"devices='" second "'/></fencing-topology>"

struct scene {
	const char *what;
	const char *cib; /* NULL: not read */
	bool runs; /* the device */
	const char *last; /* status of the last fencing of the node; NULL: none */
	int8_t works;
	const char *ban; /* a node where the device may not run; NULL: none */
};

static void check(const struct scene *scene)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *power =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "power", "stonith:fence_ipmilan");
	if (scene->runs)
		builder_run(b, power, PCMK_ROLE_STARTED, "n2");
	else
		power->target_role = "Stopped";
	if (scene->ban != NULL)
		builder_ban(b, "l", "power", scene->ban);
	if (scene->last != NULL)
		builder_fencing(b, "n1", scene->last);
	if (scene->cib != NULL)
		builder_cib(b, scene->cib);
	struct cluster *cluster = builder_join(b, NULL, 0);
	struct arena *arena = arena_new();
	const struct fencing fencing = fencing_find(cluster, cluster->cib, arena);
	const struct fencing_answer answer = fencing_of_node(&fencing, &cluster->nodes[0]);
	if (answer.works != scene->works)
		print_message("%s: %s\n", scene->what, answer.text);
	assert_int_equal(answer.works, scene->works);
	assert_non_null(answer.text);
	arena_free(arena);
	cluster_free(cluster);
}

static void each_node_has_one_answer(void **state)
{
	static const struct scene scenes[] = {
		{ "a device for it runs", DEVICE(HOSTS("n1 n2")), true, NULL, TRI_TRUE, NULL },
		{ "it is disabled", DEVICE(HOSTS("n1 n2")), false, NULL, TRI_FALSE, NULL },
		{ "it is for the other node", DEVICE(HOSTS("n2")), true, NULL, TRI_FALSE, NULL },
		{ "only the device could tell", DEVICE(""), true, NULL, TRI_UNKNOWN, NULL },
		{ "it has fenced it", DEVICE(""), true, "success", TRI_TRUE, NULL },
		{ "it has failed to fence it", DEVICE(HOSTS("n1 n2")), true, "failed", TRI_FALSE,
		  NULL },
		{ "the CIB is unavailable", NULL, true, NULL, TRI_UNKNOWN, NULL },
		{ "only the node itself could use it", DEVICE(HOSTS("n1")), true, NULL, TRI_FALSE,
		  "n2" },
		{ "a level is for its site", LEVEL("north") DEVICE(HOSTS("n1 n2")), true, NULL,
		  TRI_TRUE, NULL },
		{ "its level has a device that is not for it", LEVEL("north") DEVICE(HOSTS("n2")),
		  true, NULL, TRI_FALSE, NULL },
		{ "a level is for another site", LEVEL("south") DEVICE(HOSTS("n2")), true, NULL,
		  TRI_FALSE, NULL },
		{ "the watchdog fences", SBD("10", "true"), true, NULL, TRI_TRUE, NULL },
		{ "the watchdog is to fence, and there is none", SBD("10", "false"), true, NULL,
		  TRI_FALSE, NULL },
		{ "SBD has a device, and runs", DISK("true"), true, NULL, TRI_TRUE, NULL },
		{ "SBD has a device, and is not running", DISK("false"), true, NULL, TRI_FALSE,
		  NULL },
		{ "the watchdog fences whom no device is for",
		  SBD("10", "true") DEVICE(HOSTS("n2")), true, NULL, TRI_TRUE, NULL },
		{ "a timeout of zero has a unit", SBD("0sec", "true"), true, NULL, TRI_FALSE,
		  NULL },
		{ "it is zero hours", SBD("0h", "true"), true, NULL, TRI_FALSE, NULL },
		{ "it is zero in ISO 8601", SBD("PT0S", "true"), true, NULL, TRI_FALSE, NULL },
		{ "SBD's own timeout is used", SBD("-1", "true"), true, NULL, TRI_TRUE, NULL },
		{ "nothing is configured", SBD("0", "true"), true, NULL, TRI_FALSE, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++)
		check(&scenes[i]);
}

/* Pacemaker's fencer uses a device even after a failure, so only the other devices make the answer a clear yes or no. */
static void a_failed_device_makes_the_fencing_uncertain(void **state)
{
	static const struct {
		const char *cib;
		bool doubtful;
		int8_t fenceable;
		const char *device;
	} scenes[] = {
		{ DEVICE(HOSTS("n1 n2")), true, TRI_UNKNOWN, "power" },
		{ DEVICE(HOSTS("n2")), false, TRI_FALSE, NULL },
		{ LEVELS("power", "gone"), true, TRI_UNKNOWN, "power" },
		{ LEVELS("gone", "power,spare"), true, TRI_UNKNOWN, "power,spare" },
		{ LEVELS("power", "spare"), false, TRI_TRUE, "spare" },
		{ LEVELS("power,gone", "gone"), false, TRI_FALSE, "power,gone" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++) {
		struct builder *b = builder_members("n1", "n2", NULL);
		builder_resource(b, NULL, PCMK_PRIMITIVE, "power", "stonith:fence_ipmilan");
		builder_resource(b, NULL, PCMK_PRIMITIVE, "spare", "stonith:fence_apc");
		builder_history(b, "power", "n2", PCMK_INFINITY, 1);
		builder_cib(b, scenes[i].cib);
		struct cluster *cluster = builder_join(b, NULL, 0);
		struct arena *arena = arena_new();
		const struct fencing fencing = fencing_find(cluster, cluster->cib, arena);
		const struct fencing_cover cover = fencing_cover(&fencing, "n1");
		assert_int_equal(cover.doubtful, scenes[i].doubtful);
		assert_int_equal(cover.fenceable, scenes[i].fenceable);
		if (scenes[i].device == NULL)
			assert_null(cover.device);
		else
			assert_string_equal(cover.device, scenes[i].device);
		assert_int_equal(fencing_of_node(&fencing, &cluster->nodes[0]).works,
				 scenes[i].fenceable);
		arena_free(arena);
		cluster_free(cluster);
	}
}

static void test_only_a_device_proves_that_fencing_works(UNUSED void **state)
{
	static const struct {
		const char *action;
		const char *delegate;
		bool failed_before;
		int8_t works;
	} rows[] = {
		{ "off", "n2", true, TRI_TRUE },    { "off", "a human", true, TRI_FALSE },
		{ "on", "n1", true, TRI_FALSE },    { "off", "a human", false, TRI_UNKNOWN },
		{ "on", "n1", false, TRI_UNKNOWN },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("n1", "n2", NULL);
		builder_run(
			b,
			builder_resource(b, NULL, PCMK_PRIMITIVE, "power", "stonith:fence_ipmilan"),
			PCMK_ROLE_STARTED, "n2");
		builder_cib(b, DEVICE(""));
		struct pcmk_fencing *newest = builder_fencing(b, "n1", "success");
		newest->action = rows[i].action;
		newest->delegate = rows[i].delegate;
		if (rows[i].failed_before)
			builder_fencing(b, "n1", "failed");
		struct cluster *cluster = builder_join(b, NULL, 0);
		struct arena *arena = arena_new();
		const struct fencing fencing = fencing_find(cluster, cluster->cib, arena);
		assert_int_equal(fencing_of_node(&fencing, &cluster->nodes[0]).works,
				 rows[i].works);
		arena_free(arena);
		cluster_free(cluster);
	}
}

#define BY_NAME    "target='n1'"
#define BY_PATTERN "target-pattern='^n'"
#define BY_SITE    "target-attribute='site' target-value='north'"

static void the_fencer_uses_one_topology(void **state)
{
	static const struct {
		const char *broken; /* the target of level 1 */
		const char *working; /* of level 2 */
		int8_t works;
	} rows[] = {
		{ BY_NAME, BY_NAME, TRI_TRUE },
		{ BY_NAME, BY_PATTERN, TRI_FALSE },
		{ BY_NAME, BY_SITE, TRI_FALSE },
		{ BY_PATTERN, BY_NAME, TRI_TRUE },
		{ BY_PATTERN, BY_PATTERN, TRI_TRUE },
		{ BY_SITE, BY_SITE, TRI_TRUE },
		{ BY_PATTERN, BY_SITE, TRI_UNKNOWN },
		{ BY_SITE, BY_PATTERN, TRI_UNKNOWN },
		{ BY_PATTERN, "target='N1'", TRI_UNKNOWN },
		{ "target-pattern='n1'", BY_SITE, TRI_FALSE },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *cib = arena_printf(
			arena,
			"%s<nodes><node id='1' uname='n1'><instance_attributes>"
			"<nvpair name='site' value='north'/></instance_attributes></node></nodes>"
			"<fencing-topology><fencing-level index='1' %s devices='gone'/>"
			"<fencing-level index='2' %s devices='power'/></fencing-topology>",
			DEVICE(HOSTS("n1 n2")), rows[i].broken, rows[i].working);
		check(&(struct scene){ cib, cib, .runs = true, .works = rows[i].works });
	}
	arena_free(arena);
}

static void a_transient_attribute_selects_no_level(void **state)
{
	struct builder *b = builder_members("n2", NULL);
	struct pcmk_node *node = builder_node(b, "n1", "7", PCMK_NODE_MEMBER);
	node->attributes = &(struct pcmk_attribute){ .name = "site", .value = "north" };
	node->attribute_count = 1;
	builder_cib(b, "<fencing-topology><fencing-level index='1' " BY_SITE
		       " devices='gone'/></fencing-topology>");
	struct cluster *cluster = builder_join(b, NULL, 0);
	const struct fencing fencing = fencing_find(cluster, cluster->cib, cluster->arena);
	assert_non_null(pcmk_attribute(cluster_node_find(cluster, "n1")->pcmk, "site"));
	assert_false(fencing_cover(&fencing, "n1").by_level);
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_only_a_device_proves_that_fencing_works),
		cmocka_unit_test(each_node_has_one_answer),
		cmocka_unit_test(a_failed_device_makes_the_fencing_uncertain),
		cmocka_unit_test(the_fencer_uses_one_topology),
		cmocka_unit_test(a_transient_attribute_selects_no_level),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
