/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* No row of the catalogue claims a message that it was not written for. This is checked with the catalogue's own examples, and with a list
 * of the messages in the programs' sources if HOLTER_MESSAGES names one. That is other projects' data and no part of holter. Its lines
 * have columns between tabs: the program, any other, the level, and the message with "{}" for what varies. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "history/timeline/log_meaning.h"
#include "support/test.h"

struct message {
	const char *program; /* as in a log: "corosync", "IPaddr2(shop)" */
	enum log_level level;
	const char *pattern;
};

static const struct catalogue *catalogue;
static struct arena *arena;

/* The message as it is logged. `fixed` gets its length without the parts that vary. */
static const char *render(const char *pattern, size_t *fixed)
{
	struct bytes text = { 0 };
	*fixed = strlen(pattern);
	for (const char *gap; (gap = strstr(pattern, "{}")) != NULL; pattern = gap + 2) {
		bytes_printf(&text, "%.*s7", (int)(gap - pattern), pattern);
		*fixed -= 2;
	}
	bytes_append_string(&text, pattern);
	return arena_take(arena, &text);
}

static struct log_meaning claim(const char *program, enum log_level level, const char *text)
{
	struct log_meaning meaning;
	const struct log_line line = { .level = level,
				       .program = slice_of(program),
				       .text = slice_of(text) };
	log_meaning_find(catalogue, &line, arena, &meaning);
	return meaning;
}

static bool is_for_anyone(const struct catalogue_row *row)
{
	return row->program == NULL && row->agent == NULL;
}

static bool is_for_any_agent(const struct catalogue_row *row)
{
	return same_text(row->agent, "*") || same_text(row->agent, "ocf:*");
}

/* A row was written for a message if its text is distinct or is most of the message, or if its meaning only quotes the rest. */
static bool is_written_for(const struct log_meaning *meaning, size_t fixed)
{
	return meaning->found.words >= CATALOGUE_DISTINCT || 2 * meaning->found.words >= fixed ||
	       slice_ends(slice_of(text_or(meaning->row->means, "")), ": {reason}");
}

/* Pacemaker's daemons share their libraries, so a line without its program can be from any of them. */
static bool is_pacemakers(const char *program)
{
	return program != NULL && text_has_prefix(program, "pacemaker");
}

static size_t complain(const struct message *message, const char *how,
		       const struct log_meaning *meaning)
{
	printf("%s: \"%s\" claims %s: %s: %s\n", strrchr(meaning->row->origin, '/') + 1,
	       meaning->found.text, how, message->program, message->pattern);
	return 1;
}

/* Whether a row that claims a message without its sender says the same as the one that claims it with its sender. */
static bool agrees(const struct log_meaning *bare, const struct log_meaning *own,
		   const char *program)
{
	const struct catalogue_row *row = bare->row;
	if (row == NULL || is_for_anyone(row) || is_for_any_agent(row))
		return true;
	if (is_pacemakers(row->program) && is_pacemakers(program))
		return true;
	return own->row == row || (own->row != NULL && same_text(own->row->means, row->means));
}

static size_t check(const struct message *message)
{
	size_t fixed;
	size_t mistakes = 0;
	const char *text = render(message->pattern, &fixed);
	const struct log_meaning own = claim(message->program, message->level, text);
	if (own.row != NULL && !is_written_for(&own, fixed))
		mistakes += complain(message, "by a loose word", &own);
	const struct log_meaning foreign = claim("sudo", message->level, text);
	if (foreign.row != NULL && !is_for_anyone(foreign.row) && !slice_ends(slice_of(text), " ]"))
		mistakes += complain(message, "for another program", &foreign);
	const struct log_meaning tagged = claim("backup", message->level, text);
	if (message->level != LOG_ROUTINE && !agrees(&tagged, &own, message->program))
		mistakes += complain(message, "under another tag", &tagged);
	const struct log_meaning bare = claim("", message->level, text);
	if (message->level != LOG_ROUTINE && !agrees(&bare, &own, message->program))
		mistakes += complain(message, "without its program", &bare);
	return mistakes;
}

/* "kernel" of "kernel pacemaker-*", "drbd" of "ocf:linbit:drbd"; "" for any. */
static const char *first_name(const char *names)
{
	char *name = arena_strndup(arena, names, strcspn(names, " *"));
	return strchr(name, ':') == NULL ? name : strrchr(name, ':') + 1;
}

static void test_examples(UNUSED void **state)
{
	size_t mistakes = 0;
	size_t checked = 0;
	for (size_t i = 0; i < catalogue->count; i++) {
		const struct catalogue_row *row = &catalogue->rows[i];
		const char *name = first_name(text_or(row->agent, text_or(row->program, "")));
		/* The others are about the exit reasons of agents that have no rows. */
		if (*name == '\0' || row->operation != NULL)
			continue;
		const char *program =
			row->agent == NULL ? name : arena_printf(arena, "%s(shop)", name);
		for (size_t k = 0; k < row->examples.count; k++, checked++)
			mistakes += check(
				&(struct message){ program, LOG_FAILS, row->examples.items[k] });
	}
	assert_true(checked > 1000);
	assert_int_equal(mistakes, 0);
}

/* One word is in too many messages, unless it is an identifier. */
static void test_no_text_of_a_program_is_one_word(UNUSED void **state)
{
	size_t mistakes = 0;
	for (size_t i = 0; i < catalogue->count; i++) {
		const struct catalogue_row *row = &catalogue->rows[i];
		for (size_t k = 0; row->program != NULL && k < row->line_count; k++) {
			const char *text = row->lines[k].value;
			if (row->lines[k].field != ROW_TEXT && row->lines[k].field != ROW_BEGINS)
				continue;
			if (strlen(text) >= CATALOGUE_DISTINCT || strpbrk(text, " _") != NULL)
				continue;
			printf("%s: \"%s\" is one word\n", row->origin, text);
			mistakes++;
		}
	}
	assert_int_equal(mistakes, 0);
}

static const struct catalogue_row *session_row(const char *fields)
{
	return claim("haproxy", LOG_UNMARKED,
		     arena_printf(arena, "192.0.2.7:3121 [20/Dec/2026:08:40:24.001] www %s",
				  fields))
		.row;
}

static void test_every_termination_state_has_a_meaning(UNUSED void **state)
{
	for (const char *cause = "CSPLRIDUKcs"; *cause != '\0'; cause++) {
		for (const char *phase = "RQCHDLT-"; *phase != '\0'; phase++) {
			const struct catalogue_row *tcp = session_row(arena_printf(
				arena, "db/a 0/0/5 12 %c%c 1/1/0/0/+3 0/0", *cause, *phase));
			const struct catalogue_row *http = session_row(arena_printf(
				arena, "web/a 0/0/1/2/5 200 12 - - %c%cVN 1/1/0/0/0 0/0", *cause,
				*phase));
			assert_non_null(tcp);
			assert_ptr_equal(tcp, http);
			assert_int_equal(tcp->texts.items[0][0] | 0x20, *cause | 0x20);
		}
	}
	assert_ptr_not_equal(session_row("db/a 0/0/5 12 SD 1/1/0/0/0 0/0"),
			     session_row("db/a 0/0/5 12 sD 1/1/0/0/0 0/0"));
	assert_null(session_row("SH/a 0/0/1/2/5 200 12 - - ---- 1/1/0/0/0 0/0 {a SH 1/1/0/0/0}"));
}

/* The name with which a program of the list logs. All that are no daemons are agents. */
static const char *logged_name(const char *program)
{
	static const char daemons[] =
		"pacemaker|corosync|haproxy|kernel|dlm_controld|boothd|sbd|fence_|libvirt-guests";
	const char *name = first_name(program);
	return text_has_prefix_of(daemons, name) ? name : arena_printf(arena, "%s(shop)", name);
}

static void test_listed_messages(UNUSED void **state)
{
	const char *path = getenv("HOLTER_MESSAGES");
	if (path == NULL)
		skip();
	FILE *file = fopen(path, "r");
	char line[8192];
	size_t mistakes = 0;
	size_t checked = 0;
	assert_non_null(file);
	while (fgets(line, sizeof(line), file) != NULL) {
		const char *columns[4];
		char *rest = line;
		for (size_t i = 0; i < ARRAY_SIZE(columns); i++)
			columns[i] = text_or(strsep(&rest, "\t\n"), "");
		mistakes += check(&(struct message){ logged_name(columns[0]),
						     log_level_named(slice_of(columns[2])),
						     columns[3] });
		checked++;
	}
	fclose(file);
	printf("%zu messages checked\n", checked);
	assert_true(checked > 0);
	assert_int_equal(mistakes, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_examples),
		cmocka_unit_test(test_no_text_of_a_program_is_one_word),
		cmocka_unit_test(test_every_termination_state_has_a_meaning),
		cmocka_unit_test(test_listed_messages),
	};
	arena = arena_new();
	const char *const dirs[] = { arena_printf(arena, "%s/messages", getenv("HOLTER_SRCDIR")),
				     "/nonexistent", NULL };
	catalogue = catalogue_read(dirs, arena);
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
