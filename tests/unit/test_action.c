/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The journal of what was done. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "actions/audit.h"
#include "actions/journal.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "engine/stored/state.h"
#include "support/built.h"
#include "support/state_directory.h"
#include "support/test.h"

#define NOW_MS INT64_C(1764000000000)

static struct journal_entry entry_of(int64_t id, const struct step *undo, size_t count)
{
	return (struct journal_entry){
		.id = id,
		.state = JOURNAL_BEGUN,
		.done = 1,
		.total = 3,
		.summary = "evacuate\tnode 1 %\n",
		.command = "evacuate node1",
		.undo = undo,
		.undo_count = count,
		.undo_reason = count == 0 ? "nothing to give back" : NULL,
	};
}

/* Version 0.1.0 treats a line with another word as damage, and then undoes nothing any more. Of several commands the
 * last counts. */
static void assert_released_versions_read_it(const char *cluster, const char *command)
{
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct error err;
	const char *last = "";
	const char *path = state_path("journal-", cluster, arena, &err);
	assert_true(state_read_text(path, &text, &err));
	char *rest = text.data;
	assert_string_equal(strsep(&rest, "\n"), "holter-journal 1");
	for (char *line; (line = strsep(&rest, "\n")) != NULL && line[0] != '\0';) {
		const char *word = arena_strndup(arena, line, strcspn(line, "\t"));
		assert_true(text_is_choice("entry|tool|socket|on|command|target|by|left", word));
		last = strcmp(word, "command") == 0 ? line : last;
	}
	assert_string_equal(last, command);
	bytes_done(&text);
	arena_free(arena);
}

static void entries_are_read_as_they_were_written(void **state)
{
	const char *const argv[] = { "crm_resource", "--resource=a\tb%\n'", "", NULL };
	const struct step undo[] = {
		{ .kind = STEP_TOOL, .text = "t", .argv = argv },
		{ .kind = STEP_SOCKET,
		  .text = "s",
		  .instance = "lb 1",
		  .line = "set server x",
		  .change = { .value = "192.0.2.7:80", .pool = UINT32_MAX } },
	};
	struct journal journal;
	struct error err;
	bool busy;
	static const struct journal_place places[] = {
		{ .address = "Pacemaker", .hosts = "node1,node2" },
		{ .instance = "lb 1", .address = "/run/a\tb", .hosts = "node1" },
	};
	struct journal_entry entry = entry_of(7, undo, ARRAY_SIZE(undo));
	entry.places = places;
	entry.place_count = ARRAY_SIZE(places);
	static const struct condition left[] = {
		{ .kind = CONDITION_EMPTY, .name = "comes and goes" },
		{ .kind = CONDITION_SERVER,
		  .name = "n\t1",
		  .place = "web",
		  .instance = "lb",
		  .state = HAP_STATE_DRAIN },
	};
	const char *const targets[] = { "a b", "--off" };
	entry.input = (struct command_input){
		.command = command_find("standby", &err),
		.values = { "a b" },
		.targets = targets,
		.target_count = ARRAY_SIZE(targets),
		.lifetime = "1 h",
		.off = true,
		.keep = true,
	};
	entry.measured = "web was interrupted\tfor 3.8 s";
	entry.user = "ann";
	entry.target = "node 1";
	entry.left = left;
	entry.left_count = ARRAY_SIZE(left);
	const struct journal_entry other = entry_of(8, NULL, 0);
	assert_true(journal_write("lab", &entry, &busy, &err));
	assert_true(journal_write("lab", &other, &busy, &err));
	entry.done = 2;
	assert_true(journal_write("lab", &entry, &busy, &err));
	assert_true(journal_write("a/b", &entry, &busy, &err));
	assert_released_versions_read_it("a/b", "command\tstandby\t1 h\t1\ta b");

	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, 2);
	const struct journal_entry *read = journal_undoable(&journal, 0);
	assert_int_equal(read->id, 7);
	assert_int_equal(read->done, 2);
	assert_int_equal(read->total, 3);
	assert_string_equal(read->summary, entry.summary);
	assert_string_equal(read->command, entry.command);
	assert_null(read->undo_reason);
	assert_int_equal(read->undo_count, 2);
	assert_string_equal(read->undo[0].argv[1], argv[1]);
	assert_string_equal(read->undo[0].argv[2], "");
	assert_null(read->undo[0].argv[3]);
	assert_string_equal(read->undo[1].instance, "lb 1");
	assert_string_equal(read->undo[1].line, "set server x");
	assert_string_equal(read->undo[1].change.value, "192.0.2.7:80");
	assert_int_equal(read->undo[1].change.pool, UINT32_MAX);
	assert_int_equal(read->place_count, 2);
	assert_null(read->places[0].instance);
	assert_string_equal(read->places[0].hosts, "node1,node2");
	assert_string_equal(read->places[1].instance, "lb 1");
	assert_string_equal(read->places[1].address, "/run/a\tb");
	assert_ptr_equal(read->input.command, entry.input.command);
	assert_string_equal(read->input.values[0], "a b");
	assert_null(read->input.values[1]);
	assert_int_equal(read->input.target_count, 2);
	assert_string_equal(read->input.targets[1], "--off");
	assert_string_equal(read->input.lifetime, "1 h");
	assert_true(read->input.off);
	assert_true(read->input.keep);
	assert_string_equal(read->measured, entry.measured);
	assert_string_equal(read->user, "ann");
	assert_string_equal(read->target, "node 1");
	assert_int_equal(read->left_count, 1);
	assert_string_equal(read->left->name, "n\t1");
	assert_int_equal(read->left->state, HAP_STATE_DRAIN);
	read = journal_interrupted(&journal);
	assert_int_equal(read->id, 8);
	assert_null(read->user);
	assert_null(read->measured);
	assert_string_equal(read->undo_reason, "nothing to give back");
	assert_int_equal(read->place_count, 0);
	journal_done(&journal);

	assert_true(journal_forget("lab", 7, &busy, &err));
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, 1);
	assert_null(journal_undoable(&journal, 0));
	journal_done(&journal);
}

/* The newest of the same, whatever became of it since; what an earlier version wrote does not say. */
static void how_long_it_took_is_noted_the_next_time(void **state)
{
	static const char text[] = "holter-journal 1\n"
				   "entry\t1\tdone\t1\t1\told words\tstandby node1\t\t90000\n"
				   "entry\t2\tundone\t1\t1\told words\tstandby node1\t\t4000\n"
				   "entry\t3\tstopped\t1\t1\told words\tstandby node1\t\t0\n"
				   "entry\t4\tdone\t1\t1\told words\tstandby node2\t\n"
				   "entry\t5\tdone\t1\t1\told words\tstandby node3\t\t7000\n"
				   "command\tmeasured\tweb was interrupted for 3.8 s\t0\n";
	struct arena *arena = arena_new();
	struct error err;
	const char *path = state_path("journal-", "lab", arena, &err);
	assert_true(state_write_text(path, text, strlen(text), &err));
	struct command_input input = { .command = command_find("standby", &err) };
	struct plan *plan = plan_of_steps(NULL, "new words", NULL, 0, NOW_MS);
	input.values[0] = "node1";
	journal_note_last(plan, &input, "lab");
	assert_int_equal(plan->notes.count, 1);
	assert_string_equal(plan_note(plan, 0), "last run took 4s");
	plan_free(plan);
	plan = plan_of_steps(NULL, "new words", NULL, 0, NOW_MS);
	input.values[0] = "node2";
	journal_note_last(plan, &input, "lab");
	journal_note_last(plan, &input, "elsewhere");
	assert_int_equal(plan->notes.count, 0);
	plan_free(plan);
	plan = plan_of_steps(NULL, "new words", NULL, 0, NOW_MS);
	input.values[0] = "node3";
	journal_note_last(plan, &input, "lab");
	assert_int_equal(plan->notes.count, 2);
	assert_string_equal(plan_note(plan, 1), "last time, web was interrupted for 3.8 s");
	plan_free(plan);
	arena_free(arena);
}

/* Two servers of node1 are drained. */
static struct built drained_cluster(void)
{
	struct builder *b = builder_members("node1", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "node1", "DRAIN");
	builder_row(b, HAP_SERVER, "api", "node1", "DRAIN");
	return built_new(b);
}

/* A colleague's drain is no business of who brings the node back. */
static void what_was_drained_before_an_evacuation_stays_so(void **state)
{
	const struct step undo = { .kind = STEP_SOCKET,
				   .text = "s",
				   .instance = "lb",
				   .line = "set server web/node1 state ready" };
	struct journal_entry entry = entry_of(7, &undo, 1);
	struct error err;
	bool busy;
	struct built built = drained_cluster();
	const struct command_input input = { .cluster = built.cluster,
					     .command = command_find("restore", &err),
					     .values = { "node1" } };
	entry.summary = "evacuate node1";
	assert_true(journal_write("lab", &entry, &busy, &err));
	struct plan *plan = journal_plan(&input, "lab", &err);
	assert_int_equal(plan->steps.count, 1);
	assert_string_equal(plan_step(plan, 0)->line, undo.line);
	assert_string_equal(
		plan_note(plan, 0),
		"api/node1 (HAProxy lb) stays drained, as it was before the evacuation");
	plan_free(plan);
	plan = journal_plan(&input, "elsewhere", &err);
	assert_int_equal(plan->steps.count, 2);
	plan_free(plan);
	built_done(&built);
}

/* An evacuation is recognised by its command: each version has written the summary in its own words, and earlier ones
 * no more than the first line and the steps. */
static void an_evacuation_is_recognised_by_its_command(void **state)
{
#define UNDO    "socket\ts\tlb\tset server web/node1 state ready\n"
#define DRAINED "entry\t1\tdone\t1\t1\tevacuate node1\tevacuate node1\t\n" UNDO
	static const struct {
		const char *entries;
		size_t restored; /* servers: 1 where it is known that the other was drained before */
	} rows[] = {
		{ DRAINED, 1 },
		{ "entry\t1\tbegun\t1\t3\tin other words\tevacuate node1\t\t0\n" UNDO, 1 },
		{ "entry\t1\tdone\t1\t1\tx\tevacuate NODE1\t\t9\n" UNDO
		  "command\tevacuate\t\t0\tNODE1\nby\tann\tnode1\n",
		  1 },
		{ "entry\t1\tundone\t1\t1\tevacuate node1\tevacuate node1\t\n" UNDO, 2 },
		{ "entry\t1\tdone\t1\t1\tevacuate node2\tevacuate node2\t\n" UNDO, 2 },
		{ "entry\t1\tdone\t1\t1\tevacuate node1\tevacuated node1\t\n" UNDO, 2 },
		{ DRAINED "entry\t2\tdone\t1\t1\trestore node1\trestore node1\t\n", 2 },
		{ DRAINED "entry\t2\tstopped\t1\t1\trestore node1\trestore node1\t\n", 1 },
		{ DRAINED "entry\t2\tdone\t1\t1\trestore node2\trestore node2\t\n", 1 },
		{ DRAINED "entry\t2\tdone\t1\t1\tx\trestore node1 node2\t\n", 2 },
		{ DRAINED "entry\t2\tdone\t1\t1\tx\trestore node2 node3\t\t9\n"
			  "command\trestore\t\t0\tnode2\ntarget\tnode2\ntarget\tnode3\n",
		  1 },
		{ DRAINED "entry\t2\tdone\t1\t1\tx\tevacuate node1 node2\t\n" UNDO, 2 },
	};
	struct arena *arena = arena_new();
	struct error err;
	struct built built = drained_cluster();
	const struct command_input input = { .cluster = built.cluster,
					     .command = command_find("restore", &err),
					     .values = { "node1" } };
	const char *path = state_path("journal-", "lab", arena, &err);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *text = arena_printf(arena, "holter-journal 1\n%s", rows[i].entries);
		assert_true(state_write_text(path, text, strlen(text), &err));
		struct plan *plan = journal_plan(&input, "lab", &err);
		if (plan->steps.count != rows[i].restored)
			fail_msg("%zu servers are restored after\n%s", plan->steps.count, text);
		plan_free(plan);
	}
	built_done(&built);
	arena_free(arena);
#undef DRAINED
#undef UNDO
}

/* A start restores the role that the resource had before its stop, also from the journal of an earlier version. */
static void a_stop_is_recognised_by_its_command(void **state)
{
	static const char *const entries[] = {
		"entry\t1\tdone\t1\t1\tstop db\tstop db\t\n",
		"entry\t1\tdone\t1\t1\tin other words\tstop db web\t\t9\n",
	};
	struct arena *arena = arena_new();
	struct error err;
	struct builder *b = builder_members("node1", NULL);
	struct pcmk_resource *db =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "db", "ocf:heartbeat:pgsql");
	db->target_role = "Stopped";
	db->disabled = TRI_TRUE;
	struct built built = built_new(b);
	const struct command_input input = { .cluster = built.cluster,
					     .command = command_find("start", &err),
					     .values = { "db" } };
	const char *path = state_path("journal-", "lab", arena, &err);
	for (size_t i = 0; i < ARRAY_SIZE(entries); i++) {
		const char *text =
			arena_printf(arena,
				     "holter-journal 1\n%stool\tt\tcrm_resource\t"
				     "--meta\t--resource=db\t--set-parameter=target-role\t"
				     "--parameter-value=Promoted\n",
				     entries[i]);
		assert_true(state_write_text(path, text, strlen(text), &err));
		struct plan *plan = journal_plan(&input, "lab", &err);
		assert_non_null(plan);
		const char *const *argv = plan_step(plan, 0)->argv;
		while (*argv != NULL && strcmp(*argv, "--parameter-value=Promoted") != 0)
			argv++;
		assert_non_null(*argv);
		plan_free(plan);
	}
	built_done(&built);
	arena_free(arena);
}

static void undo_keeps_its_order_after_a_clock_step(void **state)
{
	struct journal journal = { 0 };
	static const int64_t ids[] = { 5000, 9000, 1000, 6000 };
	for (size_t i = 0; i < ARRAY_SIZE(ids); i++)
		VEC_ADD(&journal.entries, struct journal_entry, .id = ids[i], .undo_count = 1);
	for (size_t i = 1; i < ARRAY_SIZE(ids); i++)
		assert_ptr_equal(journal_undoable(&journal, ids[i]),
				 journal_entry_at(&journal, i - 1));
	assert_null(journal_undoable(&journal, ids[0]));
	vec_done(&journal.entries);
}

static void no_journal_is_an_empty_one(void **state)
{
	struct journal journal;
	struct error err;
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, 0);
	assert_null(journal_undoable(&journal, 0));
	assert_null(journal_interrupted(&journal));
	journal_done(&journal);
}

static void the_oldest_entries_go(void **state)
{
	struct journal journal;
	struct error err;
	bool busy;
	for (int64_t id = 1; id <= JOURNAL_ENTRIES_MAX + 3; id++) {
		const struct journal_entry entry = entry_of(id, NULL, 0);
		assert_true(journal_write("lab", &entry, &busy, &err));
	}
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, JOURNAL_ENTRIES_MAX);
	const struct journal_entry *entries = journal.entries.items;
	assert_int_equal(entries[0].id, 4);
	journal_done(&journal);
}

/* Two begin in the same millisecond: each has an entry of its own, and is no interrupted one while it is at it. */
static void two_that_act_at_once_are_told_apart(void **state)
{
	const struct step undo = {
		.kind = STEP_SOCKET, .text = "s", .instance = "lb", .line = "x"
	};
	struct journal_entry one = entry_of(7, &undo, 1);
	struct journal_entry other = entry_of(7, &undo, 1);
	struct journal journal;
	struct error err;
	bool busy;
	int held = journal_begin("lab", &one, 0, 0, &busy, &err);
	int other_held = journal_begin("lab", &other, 0, 0, &busy, &err);
	assert_int_not_equal(held, -1);
	assert_int_not_equal(other_held, -1);
	assert_int_equal(one.id, 7);
	assert_int_equal(other.id, 8);

	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, 2);
	assert_null(journal_interrupted(&journal));
	assert_null(journal_undoable(&journal, 0));
	journal_done(&journal);

	close(other_held);
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal_interrupted(&journal)->id, 8);
	assert_int_equal(journal_undoable(&journal, 0)->id, 8);
	journal_done(&journal);
	close(held);
}

static void what_was_taken_back_is_marked(void **state)
{
	const struct step undo = {
		.kind = STEP_SOCKET, .text = "s", .instance = "lb", .line = "x"
	};
	const struct journal_entry entry = entry_of(7, &undo, 1);
	struct journal journal;
	struct error err;
	bool busy;
	assert_true(journal_write("lab", &entry, &busy, &err));
	assert_true(journal_mark_undone("lab", 9, NULL, 0, &busy, &err));
	assert_true(journal_mark_undone("lab", 7, NULL, 0, &busy, &err));
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal_entry_of(&journal, 7)->state, JOURNAL_UNDONE);
	assert_null(journal_undoable(&journal, 0));
	journal_done(&journal);
}

/* Two may have asked for it. */
static void nothing_is_taken_back_twice(void **state)
{
	const struct journal_entry done = entry_of(7, NULL, 0);
	struct journal_entry undo = entry_of(8, NULL, 0);
	struct error err;
	bool busy;
	assert_true(journal_write("lab", &done, &busy, &err));
	int held = journal_begin("lab", &undo, 0, 7, &busy, &err);
	assert_int_not_equal(held, -1);
	close(held);
	assert_true(journal_mark_undone("lab", 7, NULL, 0, &busy, &err));
	assert_int_equal(journal_begin("lab", &undo, 0, 7, &busy, &err), -1);
	assert_false(busy);
	assert_non_null(strstr(err.text, "already undone or resumed in another session"));
}

/* While another process writes nothing is written, and nothing of the journal is another. */
static void who_writes_is_not_waited_for(void **state)
{
	const struct journal_entry entry = entry_of(7, NULL, 0);
	struct journal_entry begun = entry_of(8, NULL, 0);
	struct journal journal;
	struct error err;
	bool busy;
	assert_true(journal_write("lab", &entry, &busy, &err));
	int lock = journal_lock("lab", 0, &busy, &err);
	assert_int_not_equal(lock, -1);
	assert_false(journal_write("lab", &begun, &busy, &err));
	assert_true(busy);
	assert_non_null(strstr(err.text, "another holter process is writing the journal of lab"));
	assert_false(journal_forget("lab", 7, &busy, &err));
	assert_true(busy);
	assert_false(journal_mark_undone("lab", 7, NULL, 0, &busy, &err));
	assert_true(busy);
	assert_int_equal(journal_begin("lab", &begun, 0, 0, &busy, &err), -1);
	assert_true(busy);
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, 1);
	journal_done(&journal);
	close(lock);
	assert_true(journal_write("lab", &begun, &busy, &err));
	assert_false(busy);
}

#define WRITERS 4
#define WRITTEN 12

/* In a process of its own: begins an entry, and notes its step and its end. */
static void write_one(const char *name)
{
	struct journal_entry entry = entry_of(1, NULL, 0);
	struct error err;
	bool busy = true;
	int held = -1;
	entry.command = name;
	while (held == -1 && busy)
		held = journal_begin("lab", &entry, 0, 0, &busy, &err);
	entry.state = JOURNAL_DONE;
	entry.done = 3;
	bool ok = held != -1;
	while (ok && !journal_write("lab", &entry, &busy, &err))
		ok = busy;
	close(held);
	if (!ok)
		_exit(1);
}

/* One of several processes: does so again and again, and records each. */
static void write_entries(int number)
{
	char name[32];
	snprintf(name, sizeof(name), "writer %d", number);
	for (int i = 0; i < WRITTEN; i++) {
		const struct audit_record record = { .cluster = "lab",
						     .command = name,
						     .outcome = "begun" };
		struct error err;
		write_one(name);
		if (!audit_write(&record, NOW_MS, &err))
			_exit(1);
	}
	_exit(0);
}

static size_t count_lines(const char *text, const char *with)
{
	size_t count = 0;
	for (const char *at = text; (at = strstr(at, with)) != NULL; at += strlen(with))
		count++;
	return count;
}

static void processes_lose_nothing_of_each_other(void **state)
{
	struct journal journal;
	struct bytes text = { 0 };
	struct error err;
	pid_t children[WRITERS];
	for (int i = 0; i < WRITERS; i++) {
		children[i] = fork();
		assert_int_not_equal(children[i], -1);
		if (children[i] == 0)
			write_entries(i);
	}
	for (int i = 0; i < WRITERS; i++) {
		int status;
		assert_int_equal(waitpid(children[i], &status, 0), children[i]);
		assert_int_equal(status, 0);
	}
	assert_true(journal_read(&journal, "lab", &err));
	assert_int_equal(journal.entries.count, WRITERS * WRITTEN);
	const struct journal_entry *entries = journal.entries.items;
	for (size_t i = 0; i < journal.entries.count; i++) {
		assert_int_equal(entries[i].state, JOURNAL_DONE);
		assert_int_equal(entries[i].done, 3);
	}
	journal_done(&journal);
	struct arena *arena = arena_new();
	assert_true(state_read_text(state_path("audit.log", NULL, arena, &err), &text, &err));
	assert_int_equal(count_lines(text.data, "\n"), WRITERS * WRITTEN);
	assert_int_equal(count_lines(text.data, " outcome=\"begun\"\n2025-11-24T16:00:00Z "),
			 WRITERS * WRITTEN - 1);
	bytes_done(&text);
	arena_free(arena);
}
_Static_assert(WRITERS *WRITTEN < JOURNAL_ENTRIES_MAX, "no entry goes for its age");

/* An entry is read as begun, and free a moment later, where its process ends in between. */
static void what_has_just_ended_is_not_interrupted(void **state)
{
	int status;
	size_t interrupted = 0;
	pid_t writer = fork();
	assert_int_not_equal(writer, -1);
	for (int i = 0; writer == 0 && i < 200; i++)
		write_one("writer");
	if (writer == 0)
		_exit(0);
	while (waitpid(writer, &status, WNOHANG) == 0) {
		struct journal journal;
		struct error err;
		assert_true(journal_read(&journal, "lab", &err));
		interrupted += journal_interrupted(&journal) != NULL;
		journal_done(&journal);
	}
	assert_int_equal(status, 0);
	assert_int_equal(interrupted, 0);
}

#define TEST(function) \
	cmocka_unit_test_setup_teardown(function, state_directory_make, state_directory_remove)

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(undo_keeps_its_order_after_a_clock_step),
		TEST(entries_are_read_as_they_were_written),
		TEST(how_long_it_took_is_noted_the_next_time),
		TEST(what_was_drained_before_an_evacuation_stays_so),
		TEST(an_evacuation_is_recognised_by_its_command),
		TEST(a_stop_is_recognised_by_its_command),
		TEST(no_journal_is_an_empty_one),
		TEST(the_oldest_entries_go),
		TEST(two_that_act_at_once_are_told_apart),
		TEST(what_was_taken_back_is_marked),
		TEST(nothing_is_taken_back_twice),
		TEST(who_writes_is_not_waited_for),
		TEST(processes_lose_nothing_of_each_other),
		TEST(what_has_just_ended_is_not_interrupted),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
