/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/change.h"
#include "parsers/catalogue/catalogue.h"
#include "parsers/catalogue/fill.h"
#include "parsers/catalogue/lint.h"
#include "support/test.h"

/* The first name of a list, without the "*" at its end; a name without a class gets "ocf:heartbeat". */
static const char *first_name(const char *names, struct arena *arena)
{
	if (names == NULL)
		return NULL;
	char *name = arena_strndup(arena, names, strcspn(names, " "));
	name[strcspn(name, "*")] = '\0';
	return strchr(name, ':') != NULL ? name : arena_printf(arena, "ocf:heartbeat:%s", name);
}

static struct catalogue_query reported_by_row(const struct catalogue_row *row, const char *text,
					      struct arena *arena)
{
	const char *program =
		row->program == NULL ? NULL : strrchr(first_name(row->program, arena), ':') + 1;
	/* "pacemaker" would stand for all of its daemons. */
	if (same_text(program, "pacemaker"))
		program = "pacemaker-other";
	return (struct catalogue_query){
		.agent = first_name(row->agent, arena),
		.operation = row->operation == NULL ? NULL
						    : arena_strndup(arena, row->operation,
								    strcspn(row->operation, " ")),
		.code = row->code == NULL ? 1 : atoi(row->code),
		.program = program,
		.program_len = program == NULL ? 0 : strlen(program),
		.text = text,
		.len = strlen(text),
	};
}

/* Prints each explained word that is no kind of event. Returns their number. */
static size_t check_explains(const struct catalogue_row *row, struct arena *arena)
{
	size_t mistakes = 0;
	char *rest = row->explains == NULL ? NULL : arena_strdup(arena, row->explains);
	for (char *word; rest != NULL && (word = strsep(&rest, " ")) != NULL;) {
		if (change_kind_find(word) != TIMELINE_KIND_COUNT)
			continue;
		printf("%s: there is no event \"%s\"\n", row->origin, word);
		mistakes++;
	}
	return mistakes;
}

/* Prints each look that does harm or shows nothing. Returns their number. */
static size_t check_looks(const struct catalogue_row *row)
{
	static const struct {
		const char *words;
		const char *why;
	} bad[] = {
		{ "sbd query-watchdog", "it arms the watchdog, which may reset the node" },
		{ "sbd test-watchdog", "it resets the node" },
		{ "sbd list", "sbd needs the name of its disk" },
		{ "sbd dump", "sbd needs the name of its disk" },
		{ "--follow", "it never ends" },
		{ "tail -f", "it never ends" },
		{ "ausearch --message", "without --input-logs first, it reads its input over ssh" },
		{ "psql --command", "without --no-password first, it may prompt" },
		{ "psql --host", "without --no-password first, it may prompt" },
		{ "curl --include", "without --max-time first, it waits for a server that hangs" },
		{ "--grep=fenced", "the name of a program is not in its message" },
		{ "--grep=execd", "the name of a program is not in its message" },
		{ "--grep=based", "the name of a program is not in its message" },
	};
	size_t mistakes = 0;
	for (size_t i = 0; i < row->step_count * ARRAY_SIZE(bad); i++) {
		const struct catalogue_step *step = &row->steps[i / ARRAY_SIZE(bad)];
		size_t k = i % ARRAY_SIZE(bad);
		if (step->kind != CATALOGUE_LOOK || strstr(step->words, bad[k].words) == NULL)
			continue;
		printf("%s: \"%s\": %s\n", row->origin, step->words, bad[k].why);
		mistakes++;
	}
	return mistakes;
}

static const char *no_name(UNUSED void *user, UNUSED const char *name)
{
	return NULL;
}

/* Whether the message has the names that its meaning needs. What an agent says comes with those of its resource. */
static bool has_meaning(const struct catalogue_found *found, struct arena *arena)
{
	const struct catalogue_names names = { .found = found, .find = no_name };
	return found->row->agent != NULL || found->row->means == NULL ||
	       catalogue_fill(found->row->means, &names, arena) != NULL;
}

/* Whether a row is meant to take messages from a wider one: it has no trouble to report, or is a special case of a result or clue. */
static bool is_exception(const struct catalogue_row *row, const struct catalogue_row *wider)
{
	return row->role == CATALOGUE_HARMLESS || row->role == CATALOGUE_ROUTINE ||
	       (wider != NULL &&
		(wider->role == CATALOGUE_FAILED_OPERATION || wider->role == CATALOGUE_ROUTINE ||
		 same_text(row->clue, wider->clue)));
}

/* Each text needs an example, and only its own row may recognise each example. */
static size_t check_row(const struct catalogue *catalogue, const struct catalogue_row *row,
			struct arena *arena)
{
	size_t mistakes = row->texts.count != row->examples.count;
	if (mistakes > 0)
		printf("%s: %zu texts have %zu examples\n", row->origin, row->texts.count,
		       row->examples.count);
	mistakes += check_explains(row, arena) + check_looks(row);
	for (size_t i = 0; i < row->examples.count; i++) {
		const char *text = row->examples.items[i];
		const struct catalogue_query said = reported_by_row(row, text, arena);
		struct catalogue_found found;
		bool is_found = catalogue_find(catalogue, &said, &found);
		if (row->role == CATALOGUE_SUSPECT && found.is_suspect && !is_found)
			continue;
		const struct catalogue_row *other = !is_found                        ? NULL
						    : found.row != row               ? found.row
						    : is_exception(row, found.rival) ? NULL
										     : found.rival;
		if (is_found && other == NULL && has_meaning(&found, arena))
			continue;
		mistakes++;
		printf("%s: \"%s\" is recognised by %s\n", row->origin, text,
		       other != NULL ? other->origin
		       : is_found    ? "its row, whose meaning has an unknown name"
				     : "no row");
	}
	return mistakes;
}

static void test_examples(void **state)
{
	struct arena *arena = arena_new();
	const char *const dirs[] = {
		arena_printf(arena, "%s/messages", getenv("HOLTER_SRCDIR")),
		arena_printf(arena, "%s/tests/released/messages.d", getenv("HOLTER_SRCDIR")),
		"/nonexistent",
		NULL,
	};
	const struct catalogue *catalogue = catalogue_read(dirs, arena);
	size_t mistakes = catalogue->errors.count;
	for (size_t i = 0; i < catalogue->errors.count; i++)
		printf("%s\n", catalogue->errors.items[i]);
	assert_true(catalogue->count > 0);
	for (size_t i = 0; i < catalogue->count; i++)
		mistakes += check_row(catalogue, &catalogue->rows[i], arena);
	assert_int_equal(mistakes, 0);
	arena_free(arena);
}

struct directories {
	char path[64];
	const char *list[3];
	char shipped[80];
	char site[80];
};

static void write_file(const char *dir, const char *text)
{
	char path[128];
	mkdir(dir, 0700);
	snprintf(path, sizeof(path), "%s/a.messages", dir);
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

/* Reads a catalogue that consists of these two files. */
static const struct catalogue *read_texts(const char *shipped, const char *site,
					  struct directories *f, struct arena *arena)
{
	snprintf(f->path, sizeof(f->path), "/tmp/holter-catalogue-XXXXXX");
	assert_non_null(mkdtemp(f->path));
	snprintf(f->shipped, sizeof(f->shipped), "%s/shipped", f->path);
	snprintf(f->site, sizeof(f->site), "%s/site", f->path);
	write_file(f->shipped, shipped);
	write_file(f->site, site);
	const char *const dirs[] = { f->shipped, f->site, NULL };
	const struct catalogue *catalogue = catalogue_read(dirs, arena);
	for (int i = 0; i < 2; i++) {
		char path[128];
		snprintf(path, sizeof(path), "%s/a.messages", dirs[i]);
		unlink(path);
		rmdir(dirs[i]);
	}
	rmdir(f->path);
	return catalogue;
}

static const char *means(const struct catalogue *catalogue, const char *agent, const char *program,
			 const char *text)
{
	static struct catalogue_found found;
	const struct catalogue_query said = {
		.agent = agent,
		.operation = "start",
		.code = 5,
		.program = program,
		.program_len = program == NULL ? 0 : strlen(program),
		.text = text,
		.len = strlen(text),
	};
	return catalogue_find(catalogue, &said, &found) ? found.row->means : "";
}

static void test_priority(void **state)
{
	struct arena *arena = arena_new();
	struct directories f;
	const struct catalogue *c = read_texts("kind: lost\n"
					       "means: it is lost\n"
					       "\n"
					       "text: not found\n"
					       "means: any\n"
					       "\n"
					       "text: file {} not found\n"
					       "means: any file\n"
					       "\n"
					       "agent: web ocf:linbit:drbd\n"
					       "text: not found\n"
					       "kind: lost\n"
					       "\n"
					       "agent: web\n"
					       "operation: stop\n"
					       "text: is full\n"
					       "means: at a stop\n"
					       "\n"
					       "agent: web\n"
					       "code: 5 6\n"
					       "text: is empty\n"
					       "means: with code 5\n"
					       "\n"
					       "program: kernel pacemaker-*\n"
					       "text: not found\n"
					       "means: logged\n",
					       "text: not found\nmeans: of the site\n", &f, arena);
	assert_int_equal(c->errors.count, 0);
	assert_string_equal(means(c, "ocf:heartbeat:web", NULL, "x not found"), "it is lost");
	assert_string_equal(means(c, "ocf:linbit:drbd", NULL, "x NOT FOUND."), "it is lost");
	assert_string_equal(means(c, "ocf:heartbeat:drbd", NULL, "x not found"), "of the site");
	assert_string_equal(means(c, "ocf:heartbeat:db", NULL, "x not founder"), "");
	assert_string_equal(means(c, "ocf:heartbeat:web", NULL, "disk is full"), "");
	assert_string_equal(means(c, "ocf:heartbeat:web", NULL, "disk is empty"), "with code 5");
	assert_string_equal(means(c, NULL, "pacemaker-execd", "file a not found"), "logged");
	assert_string_equal(means(c, NULL, "corosync", "file a not found"), "of the site");
	arena_free(arena);
}

static void test_a_text_may_begin_with_a_level(void **state)
{
	struct arena *arena = arena_new();
	struct directories f;
	const struct catalogue *c = read_texts("text: error: the till is counted\nmeans: x\n\n"
					       "text: error: {} failed\nmeans: y\n",
					       "", &f, arena);
	static const struct {
		const char *text;
		bool is_found;
	} messages[] = {
		{ "the till is counted", true },
		{ "shop: error: the till is counted", true },
		{ "whether the till is counted", false },
		{ "the backup failed", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(messages); i++) {
		const struct catalogue_query said = { .code = -1,
						      .text = messages[i].text,
						      .len = strlen(messages[i].text) };
		struct catalogue_found found = { 0 };
		assert_int_equal(catalogue_find(c, &said, &found), messages[i].is_found);
	}
	arena_free(arena);
}

static void test_parts(void **state)
{
	struct arena *arena = arena_new();
	struct directories f;
	const struct catalogue *c =
		read_texts("text: {host}: disk {disk} has {} left\nmeans: x\n", "", &f, arena);
	const char text[] = "srv: Disk sda has 3 MB left";
	const struct catalogue_query said = { .code = -1, .text = text, .len = sizeof(text) - 1 };
	struct catalogue_found found;
	assert_true(catalogue_find(c, &said, &found));
	assert_null(found.rival);
	assert_memory_equal(found.parts[0].s, "srv", found.parts[0].len);
	assert_memory_equal(found.parts[1].s, "sda", found.parts[1].len);
	assert_memory_equal(found.parts[1].name, "disk", found.parts[1].name_len);
	assert_memory_equal(found.parts[2].s, "3 MB", found.parts[2].len);
	arena_free(arena);
}

static const char *known_name(UNUSED void *user, const char *name)
{
	return strcmp(name, "device") == 0   ? "/dev/a b"
	       : strcmp(name, "option") == 0 ? "-rf"
					     : NULL;
}

/* The words of a filled-in command, with "|" between them; "": a name is unknown. */
static const char *filled(const char *words, struct arena *arena)
{
	static const struct catalogue_found found = {
		.parts = { { "disk", 4, "sda, full", 3 } },
	};
	const struct catalogue_names names = { &found, known_name, NULL };
	const char *line = "";
	size_t count;
	const char *const *argv = catalogue_fill_command(words, &names, arena, &count);
	for (size_t i = 0; argv != NULL && i < count; i++)
		line = arena_printf(arena, "%s%s%s", line, i == 0 ? "" : "|", argv[i]);
	return line;
}

static void test_fill(void **state)
{
	struct arena *arena = arena_new();
	assert_string_equal(filled("lsblk {device} /dev/{disk}", arena), "lsblk|/dev/a b|/dev/sda");
	assert_string_equal(filled("psql --command=\"select 1\" {db|main}", arena),
			    "psql|--command=select 1|main");
	assert_string_equal(filled("ls {unknown}", arena), "");
	/* A value must not become an option. */
	assert_string_equal(filled("rm {option}", arena), "");
	assert_string_equal(filled("ls --path={option}", arena), "ls|--path=-rf");
	arena_free(arena);
}

/* A row with a mistake is left out and reported with its line; all other rows count. */
static void test_mistakes(void **state)
{
	static const struct {
		const char *text;
		const char *error; /* behind the path */
	} cases[] = {
		{ "text: one good row\ncolour: red\n", ":2: unknown field \"colour\"" },
		{ "text: one good row\nMeans: a\n",
		  ":2: unknown field \"Means\"; did you mean means?" },
		{ "text: one good row\nmeans: a\n  and b\n",
		  ":3: lines cannot be indented or continued" },
		{ "text: one good row\nmeans: K\xf6ln\n",
		  ":2: the line has a control character or is not UTF-8" },
		{ "# why\ntext: one good row\nmeans:\n", ":3: means has no value" },
		{ "text: one good row\nmeans: a\nmeans: b\n", ":3: means is given twice" },
		{ "\n\ntext: {} are {}\nmeans: a\n", ":3: the text \"{} are {}\" needs" },
		{ "means: a\n", ":1: a row needs a text, or a kind" },
		{ "text: one good row\n", ":1: a row needs a kind, a meaning or a step" },
		{ "text: one good row\nkind: odd\n", ":2: unknown kind \"odd\"" },
		{ "text: one good row\nmeans: \x1b[31m\n", ":2: the line has a control character" },
		{ "text: one good row\nlasts: long\n", ":2: \"long\" is not a duration" },
		{ "text\nmeans: a\n", ":1: expected \"FIELD: VALUE\"" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct arena *arena = arena_new();
		struct directories f;
		const struct catalogue *c =
			read_texts("text: other words\nmeans: well\n", cases[i].text, &f, arena);
		assert_int_equal(c->errors.count, 1);
		assert_non_null(strstr(c->errors.items[0], cases[i].error));
		assert_memory_equal(c->errors.items[0], f.site, strlen(f.site));
		assert_string_equal(means(c, NULL, NULL, "one good row"), "");
		assert_string_equal(means(c, NULL, NULL, "other words"), "well");
		arena_free(arena);
	}
}

static void test_all_mistakes_of_a_row(void **state)
{
	struct arena *arena = arena_new();
	struct directories f;
	const struct catalogue *c =
		read_texts("", "txet: one good row\nmeans:\nlasts: x\n", &f, arena);
	assert_int_equal(c->errors.count, 3);
	assert_non_null(strstr(c->errors.items[2], ":3: "));
	arena_free(arena);
}

static void test_long_rows_take_linear_memory(void **state)
{
	struct arena *arena = arena_new();
	struct directories f;
	struct bytes row = { 0 };
	for (int i = 0; i < 20000; i++)
		bytes_printf(&row, "text: own error %d.\nlook: ls /%d\n", i, i);
	bytes_append_string(&row, "means: numbered\n");
	const struct catalogue *c = read_texts("", row.data, &f, arena);
	assert_string_equal(means(c, NULL, NULL, "own error 19999."), "numbered");
	assert_int_equal(c->rows[0].step_count, CATALOGUE_STEPS_MAX);
	assert_true(arena_size(arena) < 20 * row.len);
	bytes_done(&row);
	arena_free(arena);
}

static bool is_event(UNUSED const char *name)
{
	return false;
}

static bool is_clue(UNUSED const char *name)
{
	return false;
}

static bool check_change(const char *const *words, size_t count, struct error *err)
{
	return error_set(err, "%s", words[count - 1]);
}

static void assert_places(struct catalogue_texts mistakes, const char *path, int line_count)
{
	assert_true(mistakes.count <= CATALOGUE_MISTAKES_MAX);
	for (size_t i = 0; i < mistakes.count; i++) {
		assert_memory_equal(mistakes.items[i], path, strlen(path));
		assert_in_range(atoi(mistakes.items[i] + strlen(path)), 1, line_count);
		assert_true(text_is_clean(mistakes.items[i]));
	}
}

/* Whatever a file contains, each mistake is clean text that names one of its lines. */
static void test_random_files(void **state)
{
	static const struct lint_vocabulary vocabulary = { is_event, is_clue, check_change };
	static const char *const starts[] = {
		"",        "",          "text: own words ", "text: own words ", "means: ",
		"look: ",  "change: ",  "advice: ",         "example: ",        "kind: ",
		"agent: ", "program: ", "code: ",           "explains: ",
	};
	static const char *const pieces[] = {
		"{", "}", "{}", "{a}", "{node|x}", "\"",        " ",
		"|", "*", "$",  " # ", "a",        "own words", "[",
	};
	unsigned seed = 61;
	for (int round = 0; round < 300; round++) {
		enum { LINES = 40 };
		struct arena *arena = arena_new();
		struct directories f;
		struct bytes file = { 0 };
		for (int line = 0; line < LINES; line++) {
			const char *start = starts[(size_t)rand_r(&seed) % ARRAY_SIZE(starts)];
			bytes_append_string(&file, start);
			for (int n = *start == '\0' ? 0 : 1 + rand_r(&seed) % 4; n > 0; n--)
				bytes_append_string(
					&file, pieces[(size_t)rand_r(&seed) % ARRAY_SIZE(pieces)]);
			bytes_append_string(&file, "\n");
		}
		const struct catalogue *c = read_texts("", file.data, &f, arena);
		const char *path = arena_printf(arena, "%s/a.messages:", f.site);
		assert_places(c->errors, path, LINES);
		assert_places(catalogue_lint(c, &vocabulary, arena), path, LINES);
		bytes_done(&file);
		arena_free(arena);
	}
}

/* The warnings about single rows are in tests/cli/test_messages.py; these are for the site's directory only. */
static void test_site_warnings(void **state)
{
	static const struct lint_vocabulary vocabulary = { is_event, is_clue, check_change };
	static const char row[] = "text: one good row\nmeans: a\n\n";
	struct arena *arena = arena_new();
	struct directories f;
	const struct catalogue *c =
		read_texts(row, arena_printf(arena, "%s%s", row, row), &f, arena);
	const char *misnamed = arena_printf(arena, "%s/a.conf", f.site);
	const char *backup = arena_printf(arena, "%s/a.messages.rpmsave", f.site);
	assert_int_equal(mkdir(f.path, 0700) | mkdir(f.site, 0700), 0);
	assert_int_equal(symlink("/dev/null", misnamed) | symlink("/dev/null", backup), 0);
	const struct catalogue_texts warnings = catalogue_lint(c, &vocabulary, arena);
	assert_int_equal(unlink(misnamed) | unlink(backup), 0);
	rmdir(f.site);
	rmdir(f.path);
	assert_int_equal(warnings.count, 2);
	assert_non_null(strstr(warnings.items[0], "/a.conf: warning: ignored because"));
	assert_non_null(strstr(warnings.items[1], "/site/a.messages:4: warning: the row at"));
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_examples),
		cmocka_unit_test(test_a_text_may_begin_with_a_level),
		cmocka_unit_test(test_priority),
		cmocka_unit_test(test_parts),
		cmocka_unit_test(test_mistakes),
		cmocka_unit_test(test_fill),
		cmocka_unit_test(test_all_mistakes_of_a_row),
		cmocka_unit_test(test_long_rows_take_linear_memory),
		cmocka_unit_test(test_random_files),
		cmocka_unit_test(test_site_warnings),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
