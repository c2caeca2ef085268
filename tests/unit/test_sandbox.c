/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/sandbox/sandbox.h"
#include "actions/sandbox/tool.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/private_folder.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/xml/edit.h"
#include "model/simulated.h"
#include "support/fixture.h"
#include "support/io_run.h"
#include "support/test.h"

/* A sandbox with what its last step said. */
struct bench {
	struct io_run *run;
	struct sandbox *sandbox;
	bool done;
	struct sandbox_result result;
	unsigned adapted;
};

static void on_done(void *user, const struct sandbox_result *result)
{
	struct bench *bench = user;
	assert_false(bench->done);
	assert_false(sandbox_is_busy(bench->sandbox));
	bench->done = true;
	bench->result = *result;
}

static void count_adaptation(void *user, struct xml_edit *cib)
{
	struct bench *bench = user;
	assert_string_equal(xml_edit_name(xml_edit_root(cib)), "cib");
	bench->adapted++;
}

static int set_up(void **state)
{
	struct bench *bench = xcalloc(1, sizeof(*bench));
	void *run = NULL;
	struct error err = { "" };
	if (io_run_setup_read_only(&run) != 0) /* a sandbox does not act on the cluster */
		return -1;
	bench->run = run;
	setenv("XDG_RUNTIME_DIR", bench->run->dir, 1);
	bench->sandbox = sandbox_new(bench->run->io, NULL, &err);
	if (bench->sandbox == NULL)
		print_error("%s\n", err.text);
	*state = bench;
	return bench->sandbox == NULL;
}

static int tear_down(void **state)
{
	struct bench *bench = *state;
	void *run = bench->run;
	sandbox_free(bench->sandbox);
	free(bench);
	return io_run_teardown(&run);
}

static void load(struct bench *bench, const char *text)
{
	struct error err = { "" };
	if (!sandbox_load(bench->sandbox, text, strlen(text), &err))
		fail_msg("%s", err.text);
}

static void load_stopped(struct bench *bench)
{
	struct bytes cib = fixture_read("sandbox/stopped.xml");
	load(bench, cib.data);
	bytes_done(&cib);
}

static bool is_done(void *arg)
{
	const struct bench *bench = arg;
	return bench->done;
}

static void settle(struct bench *bench)
{
	struct error err = { "" };
	bench->done = false;
	if (!sandbox_settle(bench->sandbox, on_done, bench, &err))
		fail_msg("%s", err.text);
	assert_true(sandbox_is_busy(bench->sandbox));
	run_until(bench->run, is_done, bench);
}

static void let_happen(struct bench *bench, const struct sandbox_injection *injection)
{
	struct error err = { "" };
	bench->done = false;
	if (!sandbox_inject(bench->sandbox, injection, on_done, bench, &err))
		fail_msg("%s", err.text);
	run_until(bench->run, is_done, bench);
	assert_true(bench->result.ok);
	assert_int_equal(bench->result.runs, 1);
}

static void inject(struct bench *bench, enum sandbox_injection_kind kind, const char *node,
		   const char *operation)
{
	const struct sandbox_injection injection = {
		.kind = kind,
		.node = node,
		.operation = operation,
		.rc = 7,
	};
	let_happen(bench, &injection);
}

static void assert_settled(const struct bench *bench)
{
	if (!bench->result.ok)
		fail_msg("%s", bench->result.error.text);
	assert_true(bench->result.settled);
}

static struct xml_element *node_state(const struct bench *bench, const char *node)
{
	const struct xml_element *root = xml_edit_root(sandbox_cib(bench->sandbox));
	return xml_edit_child_with(xml_edit_child(root, "status"), "node_state", "uname", node);
}

static void a_blocked_action_is_not_waited_for(void **state)
{
	struct bench *bench = *state;
	load(bench,
	     "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.0' "
	     "have-quorum='0'><configuration><crm_config><cluster_property_set id='options'>"
	     "<nvpair id='fencing' name='stonith-enabled' value='false'/></cluster_property_set>"
	     "</crm_config><nodes><node id='1' uname='a'/></nodes><resources>"
	     "<primitive id='web' class='ocf' provider='pacemaker' type='Dummy'/></resources>"
	     "<constraints/></configuration><status><node_state id='1' uname='a' in_ccm='true' "
	     "crmd='online' join='member' expected='member'/></status></cib>");
	settle(bench);
	assert_settled(bench);
	assert_int_equal(bench->result.runs, 1);
}

static void the_scheduler_starts_everything_and_then_has_nothing_to_do(void **state)
{
	struct bench *bench = *state;
	load_stopped(bench);
	sandbox_set_adapt(bench->sandbox, count_adaptation, bench);
	settle(bench);
	assert_settled(bench);
	assert_true(bench->result.actions >= 24);
	assert_int_equal(bench->adapted, bench->result.runs);
	settle(bench);
	assert_settled(bench);
	assert_int_equal(bench->result.actions, 0);
	assert_int_equal(bench->result.runs, 1);
	/* A demo goes on for weeks: nothing of a run is kept. */
	assert_null(sandbox_tool(bench->sandbox)->arena);
}

static void what_is_on_disk_is_what_is_in_memory(void **state)
{
	struct bench *bench = *state;
	struct bytes disk = { 0 }, memory = { 0 };
	struct error err = { "" };
	load_stopped(bench);
	settle(bench);
	assert_true(whole_file_read(sandbox_cib_path(bench->sandbox), 1 << 20, &disk, &err));
	xml_edit_write(sandbox_cib(bench->sandbox), &memory);
	assert_string_equal(disk.data, memory.data);

	xml_edit_set(xml_edit_root(sandbox_cib(bench->sandbox)), "update-user", "tester");
	assert_true(sandbox_save(bench->sandbox, &err));
	bytes_reset(&disk);
	assert_true(whole_file_read(sandbox_cib_path(bench->sandbox), 1 << 20, &disk, &err));
	assert_non_null(strstr(disk.data, "update-user=\"tester\""));
	bytes_done(&disk);
	bytes_done(&memory);
}

static void a_lost_node_is_unclean_until_the_scheduler_fences_it(void **state)
{
	struct bench *bench = *state;
	load_stopped(bench);
	settle(bench);
	inject(bench, SANDBOX_NODE_FAIL, "controller-1", NULL);
	assert_false(bench->result.settled);
	const struct xml_element *lost = node_state(bench, "controller-1");
	assert_string_not_equal(xml_edit_get(lost, "expected"), "down");
	assert_non_null(xml_edit_walk(lost, NULL, "lrm_rsc_op"));
	assert_int_equal(sandbox_fenced(bench->sandbox)->count, 0);

	settle(bench);
	assert_settled(bench);
	assert_int_equal(sandbox_fenced(bench->sandbox)->count, 1);
	assert_string_equal(sandbox_fenced(bench->sandbox)->nodes[0].node, "controller-1");
	assert_string_equal(sandbox_fenced(bench->sandbox)->nodes[0].action, "reboot");
	lost = node_state(bench, "controller-1");
	assert_string_equal(xml_edit_get(lost, "expected"), "down");
	assert_null(xml_edit_walk(lost, NULL, "lrm_rsc_op"));

	inject(bench, SANDBOX_NODE_UP, "controller-1", NULL);
	settle(bench);
	assert_settled(bench);
	assert_non_null(xml_edit_walk(node_state(bench, "controller-1"), NULL, "lrm_rsc_op"));

	inject(bench, SANDBOX_NODE_FAIL, "controller-2", NULL);
	settle(bench);
	assert_int_equal(sandbox_fenced(bench->sandbox)->count, 2);
	assert_string_equal(sandbox_fenced(bench->sandbox)->nodes[0].node, "controller-2");
	assert_string_equal(sandbox_fenced(bench->sandbox)->nodes[1].node, "controller-1");
}

/* Nobody is fenced then, and what would be done to the lost node is never done. */
static void without_quorum_everything_stops(void **state)
{
	struct bench *bench = *state;
	const struct sandbox_injection loss = { .kind = SANDBOX_NODE_FAIL,
						.node = "controller-1",
						.turns_quorum = true };
	const struct sandbox_injection back = { .kind = SANDBOX_NODE_UP,
						.node = "controller-1",
						.turns_quorum = true };
	load_stopped(bench);
	settle(bench);
	unsigned started = bench->result.actions;
	let_happen(bench, &loss);
	settle(bench);
	assert_true(bench->result.ok);
	assert_true(bench->result.actions > 0);
	assert_int_equal(sandbox_fenced(bench->sandbox)->count, 0);
	let_happen(bench, &back);
	settle(bench);
	assert_settled(bench);
	assert_in_range(bench->result.actions, 1, started);
}

/* The connection of a guest node is nobody's configuration: crm_simulate makes it up, and writes it down. */
static void a_guest_node_stays_what_it_was(void **state)
{
	struct bench *bench = *state;
	struct bytes cib = fixture_read("cib/remote-nodes.xml");
	load(bench, cib.data);
	bytes_done(&cib);
	inject(bench, SANDBOX_NODE_FAIL, "node3", NULL);
	assert_null(
		xml_edit_by_id(xml_edit_root(sandbox_cib(bench->sandbox)), "primitive", "guest1"));
	settle(bench);
	assert_settled(bench);
	const struct fenced *fenced = sandbox_fenced(bench->sandbox);
	assert_int_equal(fenced->count, 1);
	assert_string_equal(fenced->nodes[0].node, "node3");
}

static void a_failed_operation_is_recorded_and_recovered(void **state)
{
	struct bench *bench = *state;
	load_stopped(bench);
	settle(bench);
	inject(bench, SANDBOX_OPERATION, "controller-2", "haproxy_monitor_60000");
	const struct xml_element *failure = xml_edit_by_id(node_state(bench, "controller-2"),
							   "lrm_rsc_op", "haproxy_last_failure_0");
	assert_non_null(failure);
	assert_string_equal(xml_edit_get(failure, "rc-code"), "7");
	settle(bench);
	assert_settled(bench);
	assert_true(bench->result.actions > 0);
}

static void what_is_no_cib_is_refused_and_the_old_one_stays(void **state)
{
	static const struct {
		const char *text, *words;
	} cases[] = {
		{ "", "empty" },
		{ "no XML", "not XML" },
		{ "<cib><configuration></cib>", "line 1" },
		{ "<crm_mon/>", "its root is <crm_mon>" },
		{ "<cib/>", "no <configuration>" },
		{ "<cib><configuration/></cib>", "no <configuration> with <nodes>" },
		{ "<!DOCTYPE cib SYSTEM \"/etc/passwd\"><cib/>", "DOCTYPE" },
		{ "<cib a=\"\xff\"/>", "no <configuration>" }, /* it is taken for Latin-1 */
	};
	struct bench *bench = *state;
	load_stopped(bench);
	const struct xml_edit *before = sandbox_cib(bench->sandbox);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { "" };
		assert_false(
			sandbox_load(bench->sandbox, cases[i].text, strlen(cases[i].text), &err));
		if (strstr(err.text, cases[i].words) == NULL)
			fail_msg("'%s' does not say '%s'", err.text, cases[i].words);
		assert_ptr_equal(sandbox_cib(bench->sandbox), before);
	}
	struct error err = { "" };
	assert_false(sandbox_load_file(bench->sandbox, "/nowhere/cib.xml", &err));
	assert_non_null(strstr(err.text, "/nowhere/cib.xml"));
	assert_false(sandbox_load_file(bench->sandbox, "/dev/null", &err));
	assert_false(sandbox_load_file(bench->sandbox, "/tmp", &err));
}

/* Loads a CIB that reads well and lets the scheduler say what is wrong with it. */
static void assert_step_fails(struct bench *bench, const char *text)
{
	load(bench, text);
	settle(bench);
	assert_false(bench->result.ok);
	assert_non_null(strstr(bench->result.error.text, "crm_simulate"));
	assert_true(strlen(bench->result.error.text) > strlen("crm_simulate: "));

	/* The CIB is the one that was loaded, and the sandbox works on. */
	load_stopped(bench);
	settle(bench);
	assert_settled(bench);
}

static void a_cib_that_the_scheduler_does_not_take_gives_its_words(void **state)
{
	struct bench *bench = *state;
	assert_step_fails(bench, "<cib validate-with=\"pacemaker-3.0\" crm_feature_set=\"3.1.0\" "
				 "epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\"><configuration>"
				 "<crm_config/><nodes/><resources><nonsense/></resources>"
				 "<constraints/></configuration><status/></cib>");
	assert_step_fails(bench, "<cib validate-with=\"no-such-schema\"><configuration><nodes/>"
				 "</configuration></cib>");
}

static void a_node_that_is_not_there_changes_nothing_by_force(void **state)
{
	struct bench *bench = *state;
	load_stopped(bench);
	settle(bench);
	char name[1024];
	memset(name, 'x', sizeof(name) - 1);
	name[sizeof(name) - 1] = '\0';
	struct error err = { "" };
	const struct sandbox_injection injection = { .kind = SANDBOX_NODE_FAIL, .node = name };
	assert_false(sandbox_inject(bench->sandbox, &injection, on_done, bench, &err));
	assert_non_null(strstr(err.text, "too long"));
	assert_false(sandbox_is_busy(bench->sandbox));
	settle(bench);
	assert_int_equal(bench->result.actions, 0);
}

static void a_shadow_cib_of_the_user_is_not_used(void **state)
{
	struct bench *bench = *state;
	setenv("CIB_shadow", "somebody-elses", 1);
	load_stopped(bench);
	settle(bench);
	unsetenv("CIB_shadow");
	assert_settled(bench);
}

static void freeing_it_in_a_step_ends_the_step_silently(void **state)
{
	struct bench *bench = *state;
	struct error err = { "" };
	load_stopped(bench);
	bench->done = false;
	assert_true(sandbox_settle(bench->sandbox, on_done, bench, &err));
	sandbox_free(bench->sandbox);
	bench->sandbox = NULL;
	run_until_idle(bench->run);
	assert_false(bench->done);
	assert_int_equal(folder_sweep(bench->run->dir), 0);
}

static void without_crm_simulate_a_copy_is_there_and_the_package_is_named(void **state)
{
	struct bench *bench = *state;
	load(bench, "<cib><configuration><nodes/></configuration></cib>");
	static const char *const paths[] = { "", "/nowhere", "/nowhere::/also-nowhere" };
	char *path = xstrdup(getenv("PATH"));
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		struct error err = { "" };
		setenv("PATH", paths[i], 1);
		assert_false(sandbox_settle(bench->sandbox, on_done, bench, &err));
		assert_non_null(strstr(err.text, "pacemaker-cli-utils"));
	}
	setenv("PATH", path, 1);
	free(path);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void an_unfenced_node_returns_without_its_old_resources(void **state)
{
	struct bench *bench = *state;
	load(bench,
	     "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.0' "
	     "have-quorum='1'><configuration><crm_config><cluster_property_set id='options'>"
	     "<nvpair id='fencing' name='stonith-enabled' value='false'/></cluster_property_set>"
	     "</crm_config><nodes><node id='1' uname='a'/></nodes><resources>"
	     "<primitive id='web' class='ocf' provider='pacemaker' type='Dummy'/></resources>"
	     "<constraints/></configuration><status/></cib>");
	inject(bench, SANDBOX_NODE_UP, "a", NULL);
	settle(bench);
	inject(bench, SANDBOX_NODE_UP, "a", NULL);
	settle(bench);
	assert_int_equal(bench->result.actions, 0);

	/* As the controller leaves a lost node, and a lost DC. */
	static const char *const rows[][3] = { { "false", "offline", "down" },
					       { "false", "offline", "member" },
					       { "0", "0", "member" } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		xml_edit_set(node_state(bench, "a"), "in_ccm", rows[i][0]);
		xml_edit_set(node_state(bench, "a"), "crmd", rows[i][1]);
		xml_edit_set(node_state(bench, "a"), "join", rows[i][2]);
		inject(bench, SANDBOX_NODE_UP, "a", NULL);
		settle(bench);
		assert_settled(bench);
		assert_int_equal(bench->result.actions, 1);
	}

	/* Pacemaker keeps the history of a resource that is locked to the node. */
	xml_edit_set(node_state(bench, "a"), "join", "down");
	xml_edit_set(xml_edit_walk(node_state(bench, "a"), NULL, "lrm_resource"), "shutdown-lock",
		     "1");
	inject(bench, SANDBOX_NODE_UP, "a", NULL);
	const struct xml_element *locked =
		xml_edit_walk(node_state(bench, "a"), NULL, "lrm_resource");
	assert_non_null(locked);
	assert_non_null(xml_edit_get(locked, "shutdown-lock"));
}

int main(void)
{
	program_search_sbin();
	if (!program_is_installed("crm_simulate")) {
		puts("SKIPPED: crm_simulate is not installed (package pacemaker-cli-utils)");
		return 77;
	}
	const struct CMUnitTest tests[] = {
		TEST(the_scheduler_starts_everything_and_then_has_nothing_to_do),
		TEST(a_blocked_action_is_not_waited_for),
		TEST(what_is_on_disk_is_what_is_in_memory),
		TEST(a_lost_node_is_unclean_until_the_scheduler_fences_it),
		TEST(without_quorum_everything_stops),
		TEST(a_guest_node_stays_what_it_was),
		TEST(a_failed_operation_is_recorded_and_recovered),
		TEST(what_is_no_cib_is_refused_and_the_old_one_stays),
		TEST(a_cib_that_the_scheduler_does_not_take_gives_its_words),
		TEST(a_node_that_is_not_there_changes_nothing_by_force),
		TEST(a_shadow_cib_of_the_user_is_not_used),
		TEST(freeing_it_in_a_step_ends_the_step_silently),
		TEST(without_crm_simulate_a_copy_is_there_and_the_package_is_named),
		TEST(an_unfenced_node_returns_without_its_old_resources),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
