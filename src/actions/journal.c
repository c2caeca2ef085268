/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The file: one line each for an entry, for each step of its undo and for each thing that it was done on, fields with tabs between, in which control
 * characters, tabs and '%' are written %XX.
 *
 *   holter-journal 1
 *   entry ID STATE DONE TOTAL SUMMARY COMMAND UNDO_REASON TOOK
 *   tool TEXT ARGV…
 *   socket TEXT INSTANCE LINE
 *   on INSTANCE ADDRESS HOSTS
 *   command address ADDRESS 0            of the server in the preceding step
 *   command pool NUMBER 0                of its backend (struct step_change)
 *   command measured TEXT 0              for how long services were interrupted
 *   command clocks STAMP 0               when it began, see base/clock_stamp.h
 *   command parameter SETTING 0          how a parameter was left; also the other words of `settings`
 *   command keep  0                      the command has --keep; also "keep"
 *   command NAME LIFETIME OFF ARGUMENT…
 *   target NAME                          one for each of several
 *   by USER TARGET
 *   left KIND NAME PLACE INSTANCE WANTED STATE NUMBER
 *
 * To an earlier version a line with a word that it does not know is damage, but a command that it does not know is none, and the next
 * command takes its place. So what was added since version 0.1.0 looks like a command, and stands before the true one.
 */

#include "actions/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "actions/journal_change.h"
#include "actions/journal_reserve.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/fields.h"
#include "base/files/owned.h"
#include "base/log.h"
#include "base/num.h"
#include "base/text.h"
#include "engine/stored/state.h"

#define HEADER "holter-journal 1"
#define WRITER 0 /* the lock's place of who writes; ids are greater */

static const char *const state_names[] = {
	[JOURNAL_BEGUN] = "begun",
	[JOURNAL_DONE] = "done",
	[JOURNAL_STOPPED] = "stopped",
	[JOURNAL_UNDONE] = "undone",
};
_Static_assert(ARRAY_SIZE(state_names) == JOURNAL_STATE_COUNT, "one name for each state");

/* Who did what, and how it was left. */

/* What a later change by others is found by: settings, and not what comes and goes. */
static const struct {
	enum condition_kind kind;
	const char *name;
} left_kinds[] = {
	{ CONDITION_STOPPED, "stopped" },
	{ CONDITION_RUNNING, "running" },
	{ CONDITION_MANAGED, "managed" },
	{ CONDITION_STANDBY, "standby" },
	{ CONDITION_NODE_MAINTENANCE, "node-maintenance" },
	{ CONDITION_MAINTENANCE_MODE, "maintenance-mode" },
	{ CONDITION_FENCING, "fencing" },
	{ CONDITION_CONSTRAINT, "constraint" },
	{ CONDITION_TICKET, "ticket" },
	{ CONDITION_TICKET_STANDBY, "ticket-standby" },
	{ CONDITION_SERVER, "server" },
	{ CONDITION_WEIGHT, "weight" },
	{ CONDITION_FRONTEND, "frontend" },
};

static void put_left(struct bytes *out, const struct condition *c)
{
	char number[24];
	size_t kind = 0;
	while (kind < ARRAY_SIZE(left_kinds) && left_kinds[kind].kind != c->kind)
		kind++;
	if (kind == ARRAY_SIZE(left_kinds))
		return;
	snprintf(number, sizeof(number), "%lld", (long long)c->number);
	/* That a check takes a server down is no change by somebody. */
	FIELDS_PUT(out, NULL, "left", left_kinds[kind].name, c->name, c->place, c->instance,
		   c->kind != CONDITION_SERVER && c->wanted ? "1" : "0", hap_state_name(c->state),
		   number);
}

/* The settings that are left, which look like commands. */
static const struct {
	enum condition_kind kind;
	const char *word;
} settings[] = {
	{ CONDITION_PARAMETER, "parameter" },
	{ CONDITION_META, "meta-attribute" },
	{ CONDITION_PROPERTY, "cluster-property" },
	{ CONDITION_NODE_ATTRIBUTE, "node-attribute" },
	{ CONDITION_OPERATION, "operation-attribute" },
};

/* "web-ip nic=eth0", and without a value "web-ip nic": no name has a blank or "=". An operation's id follows the resource, and a property
 * has an empty owner. */
static void journal_put_setting(struct bytes *out, const struct condition *c)
{
	size_t i = 0;
	while (i < ARRAY_SIZE(settings) && settings[i].kind != c->kind)
		i++;
	if (i == ARRAY_SIZE(settings))
		return;
	bytes_printf(out, "command\t%s\t", settings[i].word);
	fields_append(out, text_or(c->name, ""));
	if (c->operation != NULL)
		bytes_printf(out, " %s", c->operation);
	bytes_printf(out, " %s%s", c->place, c->value == NULL ? "" : "=");
	fields_append(out, text_or(c->value, ""));
	bytes_append_string(out, "\t0\n");
}

static void put_input(struct bytes *out, const struct command_input *input)
{
	const char *values[COMMAND_ARGUMENTS_MAX + 1] = { NULL };
	if (input->command == NULL)
		return;
	if (input->keep)
		FIELDS_PUT(out, NULL, "command", "keep", NULL, "0");
	memcpy(values, input->values, sizeof(input->values));
	FIELDS_PUT(out, values, "command", input->command->name, input->lifetime,
		   input->off ? "1" : "0");
	for (size_t i = 0; i < input->target_count; i++)
		FIELDS_PUT(out, NULL, "target", input->targets[i]);
}

static void put_entry(struct bytes *out, const struct journal_entry *entry)
{
	char took[24];
	char clocks[CLOCK_STAMP_SIZE];
	snprintf(took, sizeof(took), "%lld", (long long)entry->took_ms);
	bytes_printf(out, "entry\t%lld\t%s\t%zu\t%zu\t", (long long)entry->id,
		     state_names[entry->state], entry->done, entry->total);
	FIELDS_PUT(out, NULL, entry->summary, entry->command, entry->undo_reason, took);
	for (size_t i = 0; i < entry->undo_count; i++) {
		const struct step *step = &entry->undo[i];
		if (step->kind == STEP_TOOL)
			FIELDS_PUT(out, step->argv, "tool", step->text);
		else
			FIELDS_PUT(out, NULL, "socket", step->text, step->instance, step->line);
		if (step->kind == STEP_SOCKET && step->change.value != NULL)
			FIELDS_PUT(out, NULL, "command", "address", step->change.value, "0");
		if (step->change.pool != 0)
			bytes_printf(out, "command\tpool\t%" PRId64 "\t0\n", step->change.pool);
	}
	for (size_t i = 0; i < entry->place_count; i++) {
		const struct journal_place *place = &entry->places[i];
		FIELDS_PUT(out, NULL, "on", place->instance, place->address, place->hosts);
	}
	if (entry->clocks.boot != 0)
		FIELDS_PUT(out, NULL, "command", "clocks",
			   clock_stamp_format(entry->clocks, clocks), "0");
	if (entry->measured != NULL)
		FIELDS_PUT(out, NULL, "command", "measured", entry->measured, "0");
	for (size_t i = 0; i < entry->left_count; i++)
		journal_put_setting(out, &entry->left[i]);
	put_input(out, &entry->input);
	if (entry->user != NULL)
		FIELDS_PUT(out, NULL, "by", entry->user, entry->target);
	for (size_t i = 0; i < entry->left_count; i++)
		put_left(out, &entry->left[i]);
}

/* Reading. The fields of a line live in the journal's arena. */

/* Returns a list of an entry with room for one more. A list that only this function has made is full when its count is a power of two. */
static void *journal_grow(struct journal *journal, const void *items, size_t count, size_t size)
{
	if (count == 0)
		return arena_array(journal->arena, 1, size);
	if ((count & (count - 1)) != 0)
		return (void *)(uintptr_t)items;
	return memcpy(arena_array(journal->arena, count * 2, size), items, count * size);
}

/* NULL where a field is empty. */
static const char *text_or_null(const char *field)
{
	return field[0] == '\0' ? NULL : field;
}

static bool read_entry(struct journal *journal, UNUSED struct journal_entry *before, char **fields,
		       size_t count)
{
	int64_t id;
	int64_t done;
	int64_t total;
	int64_t took_ms = 0; /* an entry of an earlier version does not say */
	size_t state = 0;
	while (state < JOURNAL_STATE_COUNT && strcmp(fields[2], state_names[state]) != 0)
		state++;
	if (state == JOURNAL_STATE_COUNT || !num_i64(fields[1], 0, INT64_MAX, &id) ||
	    !num_i64(fields[3], 0, INT32_MAX, &done) || !num_i64(fields[4], 0, INT32_MAX, &total) ||
	    (count == 9 && !num_i64(fields[8], 0, INT64_MAX, &took_ms)))
		return false;
	struct journal_entry *entry = vec_add(&journal->entries, sizeof(*entry));
	*entry = (struct journal_entry){
		.id = id,
		.state = (enum journal_state)state,
		.done = (size_t)done,
		.total = (size_t)total,
		.took_ms = took_ms,
		.summary = fields[5],
		.command = fields[6],
		.undo_reason = text_or_null(fields[7]),
	};
	return true;
}

static bool read_step(struct journal *journal, struct journal_entry *entry, char **fields,
		      size_t count)
{
	struct step *undo = journal_grow(journal, entry->undo, entry->undo_count, sizeof(*undo));
	struct step *step = &undo[entry->undo_count++];
	entry->undo = undo;
	step->text = fields[1];
	if (strcmp(fields[0], "tool") == 0) {
		step->kind = STEP_TOOL;
		const char **argv = arena_array(journal->arena, count - 1, sizeof(*argv));
		step->argv = memcpy(argv, &fields[2], (count - 2) * sizeof(*argv));
	} else {
		step->kind = STEP_SOCKET;
		step->instance = fields[2];
		step->line = fields[3];
	}
	const struct step_change change = journal_change_parse(step, journal->arena);
	plan_set_change(step, &change, journal->arena);
	return true;
}

static bool read_place(struct journal *journal, struct journal_entry *entry, char **fields,
		       UNUSED size_t count)
{
	struct journal_place *places =
		journal_grow(journal, entry->places, entry->place_count, sizeof(*places));
	places[entry->place_count++] =
		(struct journal_place){ text_or_null(fields[1]), fields[2], fields[3] };
	entry->places = places;
	return true;
}

static void journal_add_left(struct journal *journal, struct journal_entry *entry,
			     const struct condition *c)
{
	struct condition *left =
		journal_grow(journal, entry->left, entry->left_count, sizeof(*left));
	left[entry->left_count++] = *c;
	entry->left = left;
}

static bool read_left(struct journal *journal, struct journal_entry *entry, char **fields,
		      UNUSED size_t count)
{
	int64_t wanted;
	int64_t number;
	size_t kind = 0;
	int state = 0;
	while (kind < ARRAY_SIZE(left_kinds) && strcmp(left_kinds[kind].name, fields[1]) != 0)
		kind++;
	while (state < HAP_STATE_COUNT &&
	       strcmp(hap_state_name((enum hap_state)state), fields[6]) != 0)
		state++;
	if (kind == ARRAY_SIZE(left_kinds) || state == HAP_STATE_COUNT ||
	    !num_i64(fields[5], 0, 1, &wanted) ||
	    !num_i64(fields[7], INT64_MIN, INT64_MAX, &number))
		return false;
	const struct condition left = {
		.kind = left_kinds[kind].kind,
		.name = text_or_null(fields[2]),
		.place = text_or_null(fields[3]),
		.instance = text_or_null(fields[4]),
		.wanted = wanted == 1,
		.state = (enum hap_state)state,
		.number = number,
	};
	journal_add_left(journal, entry, &left);
	return true;
}

static bool journal_read_setting(struct journal *journal, struct journal_entry *entry,
				 enum condition_kind kind, char *rest)
{
	struct condition c = { .kind = kind, .name = strsep(&rest, " ") };
	if (kind == CONDITION_OPERATION)
		c.operation = strsep(&rest, " ");
	c.place = strsep(&rest, "=");
	c.value = rest;
	if (c.place != NULL)
		journal_add_left(journal, entry, &c);
	return c.place != NULL;
}

/* The change of the preceding step, or NULL if that is not for a socket. */
static struct step_change *journal_edit_change(struct journal *journal, struct journal_entry *entry)
{
	if (entry->undo_count == 0 || entry->undo[entry->undo_count - 1].kind != STEP_SOCKET)
		return NULL;
	struct step *undo = journal_grow(journal, entry->undo, entry->undo_count, sizeof(*undo));
	entry->undo = undo;
	return &undo[entry->undo_count - 1].change;
}

static bool journal_read_address(struct step_change *change, const char *address)
{
	if (change == NULL)
		return false;
	change->value = address;
	return true;
}

static bool journal_read_pool(struct step_change *change, const char *number)
{
	return change != NULL && num_i64(number, 0, UINT32_MAX, &change->pool);
}

/* A command, or a detail in the same form, which earlier releases skip. An unknown command cannot
 * be continued, but the rest of its entry is valid. */
static bool read_command(struct journal *journal, struct journal_entry *entry, char **fields,
			 size_t count)
{
	struct command_input *input = &entry->input;
	struct error err;
	int64_t off;
	for (size_t i = 0; count == 4 && i < ARRAY_SIZE(settings); i++) {
		if (strcmp(fields[1], settings[i].word) == 0)
			return journal_read_setting(journal, entry, settings[i].kind, fields[2]);
	}
	if (count == 4 && strcmp(fields[1], "keep") == 0)
		return input->keep = true;
	if (count == 4 && strcmp(fields[1], "measured") == 0) {
		entry->measured = text_or_null(fields[2]);
		return true;
	}
	if (count == 4 && strcmp(fields[1], "address") == 0)
		return journal_read_address(journal_edit_change(journal, entry), fields[2]);
	if (count == 4 && strcmp(fields[1], "pool") == 0)
		return journal_read_pool(journal_edit_change(journal, entry), fields[2]);
	if (count == 4 && strcmp(fields[1], "clocks") == 0) {
		entry->clocks = clock_stamp_parse(fields[2]);
		return true;
	}
	if (!num_i64(fields[3], 0, 1, &off))
		return false;
	input->command = command_find(fields[1], &err);
	input->lifetime = text_or_null(fields[2]);
	input->off = off == 1;
	for (size_t i = 4; i < count; i++)
		input->values[i - 4] = fields[i];
	return true;
}

static bool journal_read_keep(UNUSED struct journal *journal, struct journal_entry *entry,
			      UNUSED char **fields, UNUSED size_t count)
{
	return entry->input.keep = true;
}

static bool read_target(struct journal *journal, struct journal_entry *entry, char **fields,
			UNUSED size_t count)
{
	struct command_input *input = &entry->input;
	const char **targets =
		journal_grow(journal, input->targets, input->target_count, sizeof(*targets));
	targets[input->target_count++] = fields[1];
	input->targets = targets;
	return true;
}

static bool read_by(UNUSED struct journal *journal, struct journal_entry *entry, char **fields,
		    UNUSED size_t count)
{
	entry->user = text_or_null(fields[1]);
	entry->target = text_or_null(fields[2]);
	return true;
}

/* The kinds of lines, with the number of their fields. */
static const struct {
	const char *word;
	size_t least;
	size_t most;
	bool (*read)(struct journal *journal, struct journal_entry *entry, char **fields,
		     size_t count);
} lines[] = {
	{ "entry", 8, 9, read_entry },
	{ "tool", 3, FIELDS_MAX, read_step },
	{ "socket", 4, 4, read_step },
	{ "on", 4, 4, read_place },
	{ "command", 4, 4 + COMMAND_ARGUMENTS_MAX, read_command },
	{ "keep", 1, 1, journal_read_keep },
	{ "target", 2, 2, read_target },
	{ "by", 3, 3, read_by },
	{ "left", 8, 8, read_left },
};

/* False where a line is damaged. */
static bool read_line(struct journal *journal, const char *text)
{
	struct fields fields = { 0 };
	size_t line = 0;
	bool good = fields_read(&fields, text, strlen(text));
	for (size_t i = 0; i < fields.count; i++)
		fields.items[i] = arena_strdup(journal->arena, fields.items[i]);
	while (good && line < ARRAY_SIZE(lines) && strcmp(fields.items[0], lines[line].word) != 0)
		line++;
	good = good && line < ARRAY_SIZE(lines) && fields.count >= lines[line].least &&
	       fields.count <= lines[line].most && (line == 0 || journal->entries.count > 0) &&
	       lines[line].read(
		       journal,
		       line == 0 ? NULL : vec_last(&journal->entries, sizeof(struct journal_entry)),
		       fields.items, fields.count);
	fields_done(&fields);
	return good;
}

/* What an entry has left that has lost a line: half of its way back, or of what it was to be done to, would be worse than
 * none. */
static void forget_parts(struct journal *journal)
{
	struct journal_entry *entry = vec_last(&journal->entries, sizeof(*entry));
	entry->input = (struct command_input){ 0 };
	entry->undo = NULL;
	entry->undo_count = 0;
	entry->command = "";
	entry->undo_reason = "its journal entry is corrupt";
}

/* The first release stored a command only as words: "move web node1", or for several targets "evacuate node1 node2". */
static void journal_read_words(struct journal *journal, struct journal_entry *entry)
{
	struct command_input input = { 0 };
	struct vec list = { 0 };
	struct error err;
	char *rest = arena_strdup(journal->arena, entry->command);
	const struct command *command = command_find(strsep(&rest, " "), &err);
	if (command == NULL)
		return;
	while (rest != NULL)
		VEC_PUSH(&list, const char *, strsep(&rest, " "));
	size_t count = list.count;
	const char *const *words = vec_give(&list, sizeof(*words), journal->arena);
	enum argument_kind kind = command->arguments[0].kind;
	bool takes_one_name = (kind == ARGUMENT_NODE || kind == ARGUMENT_RESOURCE) &&
			      command->arguments[1].kind == ARGUMENT_NONE;
	if (takes_one_name && count > 1) {
		input.targets = words;
		input.target_count = count;
		count = 1;
	}
	if (command_read(command, words, count, &input, &err))
		entry->input = input;
}

/* Takes in what is good. Behind a damaged line nothing is known to be the last entry's, until another begins. */
static void read_lines(struct journal *journal, char *rest)
{
	bool lost = true;
	for (size_t number = 1; !text_is_empty(rest); number++) {
		char *line = strsep(&rest, "\n");
		bool begins = text_has_prefix(line, "entry\t");
		bool good = rest != NULL &&
			    (number == 1 ? strcmp(line, HEADER) == 0
					 : (begins || !lost) && read_line(journal, line));
		if (!good && journal->damaged == 0)
			journal->damaged = number;
		if (!good && !lost && !begins)
			forget_parts(journal);
		lost = !good || number == 1;
	}
	VEC_FOREACH (struct journal_entry, entry, &journal->entries) {
		if (entry->input.command == NULL)
			journal_read_words(journal, entry);
	}
}

/* Who may write a cluster's journal, and whose actions are under way: locks on a file beside it
 * (journal-CLUSTER.lock), which end with their process however that ends. Nothing here waits. */

/* A place is a byte of the file, which is empty: a lock may lie beyond the end. Locks of an open file, not of a process:
 * closing another descriptor of the same file would end those. */
static struct flock place_lock(int64_t place)
{
	return (struct flock){
		.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = place, .l_len = 1
	};
}

/* Opens the file of the locks. -1 with `err`. */
static int open_file(const char *cluster, int flags, struct error *err)
{
	struct arena *arena = arena_new();
	const char *path = state_path("journal-", cluster, arena, err);
	int fd = -1;
	if (path != NULL)
		path = arena_printf(arena, "%s.lock", path);
	if (path != NULL && ((flags & O_CREAT) == 0 || owned_make_dirs(path, err))) {
		fd = (flags & O_CREAT) != 0
			     ? owned_open(AT_FDCWD, path, O_RDWR | O_NOFOLLOW)
			     : open(path, O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
		if (fd == -1)
			error_set(err, "cannot open %s: %s", path, strerror(errno));
	}
	arena_free(arena);
	return fd;
}

int journal_lock(const char *cluster, int64_t place, bool *busy, struct error *err)
{
	struct flock lock = place_lock(place);
	*busy = false;
	int fd = open_file(cluster, O_CREAT, err);
	if (fd == -1 || fcntl(fd, F_OFD_SETLK, &lock) == 0)
		return fd;
	*busy = errno == EAGAIN || errno == EACCES;
	if (*busy)
		error_set(err, "another holter process is writing the journal of %s", cluster);
	else
		error_set(err, "cannot lock the journal of %s: %s", cluster, strerror(errno));
	close(fd);
	return -1;
}

/* Whether a process has this place now. Where that cannot be told none has. */
static bool journal_is_locked(const char *cluster, int64_t place)
{
	struct flock lock = place_lock(place);
	int fd = open_file(cluster, 0, NULL);
	if (fd == -1)
		return false;
	bool locked = fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	close(fd);
	return locked;
}

/* Reads it as it is. */
static bool load(struct journal *journal, const char *cluster, struct error *err)
{
	*journal = (struct journal){ .arena = arena_new() };
	struct bytes text = { 0 };
	const char *path = state_path("journal-", cluster, journal->arena, err);
	bool ok = path != NULL && state_read_text(path, &text, err);
	/* What a crash of the machine may leave in a file. */
	for (size_t i = 0; i < text.len; i++) {
		if (text.data[i] == '\0')
			text.data[i] = '\n';
	}
	if (ok)
		read_lines(journal, text.data);
	bytes_done(&text);
	if (journal->damaged > 0)
		journal->notice = arena_printf(journal->arena, "line %zu of %s is corrupt",
					       journal->damaged, path);
	struct journal_entry *entries = journal->entries.items;
	for (size_t i = 0; ok && i < journal->entries.count; i++)
		entries[i].under_way = entries[i].state == JOURNAL_BEGUN &&
				       journal_is_locked(cluster, entries[i].id);
	return ok;
}

void journal_done(struct journal *journal)
{
	vec_done(&journal->entries);
	arena_free(journal->arena);
	journal->arena = NULL;
}

const struct journal_entry *journal_entry_of(const struct journal *journal, int64_t id)
{
	for (size_t i = 0; i < journal->entries.count; i++) {
		if (journal_entry_at(journal, i)->id == id)
			return journal_entry_at(journal, i);
	}
	return NULL;
}

/* Writes a journal that was read: `entry` (or NULL) in the place of what has this id, at the end where nothing has.
 * `reserve` may be NULL. */
static bool rewrite(const char *cluster, const struct journal *journal, int64_t id,
		    const struct journal_entry *entry, struct journal_reserve *reserve,
		    struct error *err)
{
	struct bytes text = { 0 };
	bool written = entry == NULL;
	size_t most = entry == NULL ? JOURNAL_ENTRIES_MAX : JOURNAL_ENTRIES_MAX - 1;
	size_t skip = journal->entries.count > most ? journal->entries.count - most : 0;
	bytes_append_string(&text, HEADER "\n");
	for (size_t i = skip; i < journal->entries.count; i++) {
		bool same = journal_entry_at(journal, i)->id == id;
		if (same && entry != NULL)
			put_entry(&text, entry);
		else if (!same)
			put_entry(&text, journal_entry_at(journal, i));
		written = written || same;
	}
	if (!written)
		put_entry(&text, entry);
	const char *path = state_path("journal-", cluster, journal->arena, err);
	bool ok = path != NULL && (state_write_text(path, text.data, text.len, err) ||
				   journal_reserve_spend(reserve, path, text.data, text.len, err));
	bytes_done(&text);
	return ok;
}

/* Keeps a damaged file as it is under another name, and writes what is good of it in its place. For who has the lock. */
static bool mend(struct journal *journal, const char *cluster, struct error *err)
{
	char aside[PATH_MAX];
	const char *path = state_path("journal-", cluster, journal->arena, err);
	if (path == NULL || !state_set_aside(path, aside, err) ||
	    !rewrite(cluster, journal, 0, NULL, NULL, err))
		return error_prefix(err, "%s", journal->notice);
	journal->notice = arena_printf(journal->arena,
				       "line %zu of the journal was corrupt; using the intact part "
				       "and keeping the original as %s",
				       journal->damaged, aside);
	log_warning("%s", journal->notice);
	return true;
}

/* Reads it for who does not write it. A process notes its end and lets go of its entry then: what was read as begun, and
 * is free, may have ended between the two. Only what the file still calls begun after that is interrupted. */
static bool load_settled(struct journal *journal, const char *cluster, struct error *err)
{
	int64_t seen = 0;
	while (load(journal, cluster, err)) {
		const struct journal_entry *interrupted = journal_interrupted(journal);
		if (interrupted == NULL || interrupted->id == seen)
			return true;
		seen = interrupted->id;
		journal_done(journal);
	}
	return false;
}

bool journal_read(struct journal *journal, const char *cluster, struct error *err)
{
	struct error why;
	bool busy;
	if (!load_settled(journal, cluster, err))
		return false;
	int lock = journal->damaged == 0 ? -1 : journal_lock(cluster, WRITER, &busy, &why);
	if (lock == -1)
		return true;
	/* Another process may have mended it meanwhile. */
	journal_done(journal);
	bool ok = load(journal, cluster, err);
	if (ok && journal->damaged > 0 && !mend(journal, cluster, &why))
		journal->notice = arena_strdup(journal->arena, why.text);
	close(lock);
	return ok;
}

/* The journal as it is, for who is going to write it: nobody else writes until close_journal(). False with `err`; it is
 * closed then. */
static bool open_journal(struct journal *journal, const char *cluster, int *lock, bool *busy,
			 struct error *err)
{
	*lock = journal_lock(cluster, WRITER, busy, err);
	if (*lock == -1)
		return false;
	if (load(journal, cluster, err) && (journal->damaged == 0 || mend(journal, cluster, err)))
		return true;
	journal_done(journal);
	close(*lock);
	return false;
}

static void close_journal(struct journal *journal, int lock)
{
	journal_done(journal);
	close(lock);
}

/* Takes an entry out that another is to go on with. False with `err`: somebody else has done so. */
static bool take_over(struct journal *journal, int64_t id, struct error *err)
{
	struct journal_entry *entries = journal->entries.items;
	size_t at = 0;
	while (at < journal->entries.count && entries[at].id != id)
		at++;
	if (at == journal->entries.count || entries[at].state != JOURNAL_BEGUN ||
	    entries[at].under_way)
		return error_set(err,
				 "this action was already resumed or discarded in another session");
	journal->entries.count--;
	memmove(&entries[at], &entries[at + 1], (journal->entries.count - at) * sizeof(*entries));
	return true;
}

/* Whether an entry can still be taken back. False with `err`. */
static bool is_left(const struct journal *journal, int64_t id, struct error *err)
{
	const struct journal_entry *entry = journal_entry_of(journal, id);
	return (entry != NULL && entry->state != JOURNAL_UNDONE && !entry->under_way) ||
	       error_set(err, "this action was already undone or resumed in another session");
}

int journal_begin(const char *cluster, struct journal_entry *entry, int64_t of, int64_t undo_of,
		  bool *busy, struct error *err)
{
	struct journal journal;
	int lock;
	if (!open_journal(&journal, cluster, &lock, busy, err))
		return -1;
	while (journal_entry_of(&journal, entry->id) != NULL)
		entry->id++;
	bool due = (of == 0 || take_over(&journal, of, err)) &&
		   (undo_of == 0 || is_left(&journal, undo_of, err));
	int held = due ? journal_lock(cluster, entry->id, busy, err) : -1;
	if (held != -1 && !rewrite(cluster, &journal, entry->id, entry, NULL, err)) {
		close(held);
		held = -1;
	}
	close_journal(&journal, lock);
	return held;
}

/* Puts `entry` (or nothing, where it is NULL) in the place of what has this id. */
static bool replace(const char *cluster, int64_t id, const struct journal_entry *entry,
		    struct journal_reserve *reserve, bool *busy, struct error *err)
{
	struct journal journal;
	int lock;
	if (!open_journal(&journal, cluster, &lock, busy, err))
		return false;
	bool ok = rewrite(cluster, &journal, id, entry, reserve, err);
	close_journal(&journal, lock);
	return ok;
}

bool journal_write(const char *cluster, const struct journal_entry *entry, bool *busy,
		   struct error *err)
{
	return replace(cluster, entry->id, entry, NULL, busy, err);
}

bool journal_write_end(const char *cluster, const struct journal_entry *entry,
		       struct journal_reserve *reserve, bool *busy, struct error *err)
{
	return replace(cluster, entry->id, entry, reserve, busy, err);
}

bool journal_forget(const char *cluster, int64_t id, bool *busy, struct error *err)
{
	return replace(cluster, id, NULL, NULL, busy, err);
}

bool journal_mark_undone(const char *cluster, int64_t id, const struct step *left, size_t count,
			 bool *busy, struct error *err)
{
	struct journal journal;
	int lock;
	if (!open_journal(&journal, cluster, &lock, busy, err))
		return false;
	const struct journal_entry *found = journal_entry_of(&journal, id);
	bool ok = true;
	if (found != NULL) {
		struct journal_entry undone = *found;
		if (count == 0) {
			undone.state = JOURNAL_UNDONE;
		} else {
			undone.undo = left;
			undone.undo_count = count;
			/* Once a step is taken back it is not any more as the action left it. */
			if (count < found->undo_count)
				undone.left_count = 0;
		}
		ok = rewrite(cluster, &journal, id, &undone, NULL, err);
	}
	close_journal(&journal, lock);
	return ok;
}

const struct journal_entry *journal_undoable(const struct journal *journal, int64_t before)
{
	/* Ids are times, which a clock step puts out of order, so the position counts if it is known. */
	const struct journal_entry *limit = journal_entry_of(journal, before);
	for (size_t i = journal->entries.count; i-- > 0;) {
		const struct journal_entry *entry = journal_entry_at(journal, i);
		const bool is_older = limit != NULL ? entry < limit : entry->id < before;
		if (entry->state != JOURNAL_UNDONE && entry->undo_count > 0 && !entry->under_way &&
		    (before == 0 || is_older))
			return entry;
	}
	return NULL;
}

const struct journal_entry *journal_interrupted(const struct journal *journal)
{
	for (size_t i = journal->entries.count; i-- > 0;) {
		if (journal_entry_at(journal, i)->state == JOURNAL_BEGUN &&
		    !journal_entry_at(journal, i)->under_way)
			return journal_entry_at(journal, i);
	}
	return NULL;
}
