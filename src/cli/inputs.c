/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens the files on the command line, and detects what each contains, such as a status or a
 * log. */

#include "cli/inputs.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/contents.h"
#include "base/files/decode.h"
#include "base/files/private_folder.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/name_list.h"
#include "base/text.h"
#include "cli/typed_answer.h"
#include "history/archives/input_detect.h"
#include "history/archives/saved_history.h"
#include "history/explain/digest.h"
#include "parsers/catalogue/catalogue.h"
#include "parsers/detect/split.h"

/* A larger file is no paste. */
#define TEXT_MAX ((size_t)16 * 1024 * 1024)

/* How many lines are tried as messages. */
#define LOG_LINES 100

static bool inputs_read_stream(int fd, const char *name, struct bytes *data, struct error *err)
{
	if (contents_read(fd, SAVED_DOCUMENT_MAX, data))
		return true;
	if (errno != EFBIG)
		return error_set(err, "cannot read %s: %s", name, strerror(errno));
	return error_set(err, "%s is larger than the limit of %zu MiB for a pipe", name,
			 SAVED_DOCUMENT_MAX >> 20);
}

bool inputs_read_text(const struct input *input, struct bytes *text, struct error *err)
{
	struct bytes raw = { 0 };
	bytes_append_string(text, "");
	const bool ok = whole_file_read(input->path, TEXT_MAX, &raw, err) &&
			(decode_whole(text_or(raw.data, ""), raw.len, TEXT_MAX, text, err) ||
			 error_prefix(err, "%s", input->name));
	bytes_done(&raw);
	return ok;
}

/* A log without times has no format. It is one if `holter explain` makes sense of a line. */
static void inputs_detect_messages(struct input *input, const struct bytes *text)
{
	if (input->detected.kinds != FILE_UNKNOWN || input->detected.what != NULL || text->len == 0)
		return;
	struct digest *digest = digest_new(catalogue_shared());
	const char *at = text->data + strspn(text->data, "\r\n");
	for (size_t i = 0; i < LOG_LINES && *at != '\0'; i++) {
		const size_t len = strcspn(at, "\r\n");
		struct paste_line line;
		paste_split((struct slice){ at, len }, &line);
		digest_add(digest, &line);
		at += len + strspn(at + len, "\r\n");
	}
	const struct digest_counts *counts = &digest->counts;
	if (counts->logged + counts->explained + counts->harmless > 0)
		input->detected.resembles = FILE_LOG;
	digest_free(digest);
}

static bool inputs_store(struct inputs *inputs, size_t index, const struct bytes *data,
			 struct error *err)
{
	struct input *input = &inputs->items[index];
	char file[32] = "stdin";
	if (input->is_part || strcmp(input->word, "-") != 0)
		snprintf(file, sizeof(file), "%s%zu", input->is_part ? "part" : "file", index + 1);
	if (inputs->dir == NULL)
		inputs->dir = folder_new(err);
	if (inputs->dir == NULL ||
	    !folder_write(inputs->dir, file, text_or(data->data, ""), data->len, err))
		return false;
	free(input->path);
	input->path = folder_file(inputs->dir, file);
	return input_detect(input->path, &input->detected, err);
}

bool inputs_replace(struct inputs *inputs, size_t index, const struct bytes *data,
		    struct error *err)
{
	if (!inputs_store(inputs, index, data, err))
		return false;
	inputs->kinds |= inputs->items[index].detected.kinds;
	return true;
}

static const char *inputs_name_lines(struct inputs *inputs, const char *name,
				     const struct split_run *run)
{
	if (run->first_line == run->last_line)
		return arena_printf(inputs->arena, "%s (line %zu)", name, run->first_line);
	return arena_printf(inputs->arena, "%s (lines %zu-%zu)", name, run->first_line,
			    run->last_line);
}

/* `st` is that of the whole file, whose time dates a status without one. */
static bool inputs_add_part(struct inputs *inputs, const struct input *whole, const struct stat *st,
			    const struct split_run *run, const struct bytes *text,
			    struct error *err)
{
	struct input *part = &inputs->items[inputs->count++];
	*part = (struct input){ .word = whole->word,
				.name = inputs_name_lines(inputs, whole->name, run),
				.is_part = true };
	if (!inputs_store(inputs, inputs->count - 1, text, err))
		return false;
	utimensat(AT_FDCWD, part->path, (const struct timespec[]){ st->st_atim, st->st_mtim }, 0);
	if ((run->kind & FILES_CONF) != 0)
		part->detected = detect_known(run->kind);
	else if ((part->detected.kinds & FILES_CONF) != 0)
		part->detected = detect_known(part->detected.kinds & ~(unsigned)FILES_CONF);
	inputs_detect_messages(part, text);
	inputs->kinds |= part->detected.kinds;
	return true;
}

/* Replaces the last file with its parts. */
static bool inputs_split(struct inputs *inputs, const char *text, const struct vec *runs,
			 size_t parts, struct error *err)
{
	const struct input whole = inputs->items[inputs->count - 1];
	struct stat st;
	if (inputs->count - 1 + parts > ARRAY_SIZE(inputs->items))
		return error_set(err, "%s has %zu parts, which exceeds the limit of %zu files",
				 whole.name, parts, ARRAY_SIZE(inputs->items));
	if (stat(whole.path, &st) == -1)
		return error_set(err, "cannot open %s: %s", whole.name, strerror(errno));
	free(whole.path);
	inputs->count--;
	bool ok = true;
	for (size_t i = 0; ok && i < parts; i++) {
		struct bytes copy = { 0 };
		const struct split_run run = split_copy(text, runs, i, &copy);
		ok = inputs_add_part(inputs, &whole, &st, &run, &copy, err);
		bytes_done(&copy);
	}
	VEC_FOREACH (const struct split_run, run, runs) {
		if (run->has_remark)
			VEC_PUSH(&inputs->remarks, const char *,
				 inputs_name_lines(inputs, whole.name, run));
	}
	return ok;
}

/* Decides what the last file holds. */
static bool inputs_examine(struct inputs *inputs, struct error *err)
{
	struct input *input = &inputs->items[inputs->count - 1];
	struct bytes text = { 0 };
	struct vec runs = { 0 };
	size_t parts = 0;
	bool ok = true;
	/* The file's reader reports why it is unreadable. */
	if ((input->detected.kinds & FILES_SAVED_HISTORY) == 0 &&
	    inputs_read_text(input, &text, NULL))
		parts = split_find(text.data, text.len, &runs);
	if (parts > 1) {
		ok = inputs_split(inputs, text.data, &runs, parts, err);
	} else {
		inputs_detect_messages(input, &text);
		inputs->kinds |= input->detected.kinds;
		ok = detect_command(&input->detected) != NULL ||
		     detect_refuse(&input->detected, input->word, err);
	}
	vec_done(&runs);
	bytes_done(&text);
	return ok;
}

static bool inputs_copy_stream(struct inputs *inputs, size_t index, int fd, struct error *err)
{
	struct bytes data = { 0 };
	const bool ok = inputs_read_stream(fd, inputs->items[index].name, &data, err) &&
			inputs_store(inputs, index, &data, err);
	bytes_done(&data);
	return ok;
}

static bool inputs_open(struct inputs *inputs, size_t index, struct error *err)
{
	struct input *input = &inputs->items[index];
	struct stat st;
	if (strcmp(input->word, "-") == 0)
		return inputs_copy_stream(inputs, index, STDIN_FILENO, err);
	if (stat(input->word, &st) == -1 || !S_ISFIFO(st.st_mode)) {
		input->path = xstrdup(input->word);
		return input_detect(input->path, &input->detected, err);
	}
	/* Opened like this, a pipe without a writer is empty instead of blocking forever. */
	const int fd = open(input->word, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd == -1)
		return error_set(err, "cannot open %s: %s", input->name, strerror(errno));
	fcntl(fd, F_SETFL, 0);
	const bool ok = inputs_copy_stream(inputs, index, fd, err);
	close(fd);
	return ok;
}

bool inputs_add(struct inputs *inputs, const char *word, struct error *err)
{
	if (inputs->count == ARRAY_SIZE(inputs->items))
		return error_set(err, "more than %zu files: name their directory instead",
				 inputs->count);
	for (size_t i = 0; i < inputs->count; i++) {
		if (strcmp(inputs->items[i].word, word) == 0)
			return error_set(err, "%s is given twice", inputs->items[i].name);
	}
	if (inputs->arena == NULL)
		inputs->arena = arena_new();
	inputs->word_count++;
	struct input *input = &inputs->items[inputs->count++];
	input->word = word;
	input->name = strcmp(word, "-") == 0 ? "standard input" : word;
	return inputs_open(inputs, inputs->count - 1, err) && inputs_examine(inputs, err);
}

bool inputs_complete(struct inputs *inputs, const struct settings *settings, struct error *err)
{
	while (inputs->word_count < settings->arg_count) {
		if (!inputs_add(inputs, settings->args[inputs->word_count], err))
			return false;
	}
	return true;
}

void inputs_done(struct inputs *inputs)
{
	for (size_t i = 0; i < inputs->count; i++)
		free(inputs->items[i].path);
	folder_free(inputs->dir);
	vec_done(&inputs->notes);
	vec_done(&inputs->remarks);
	arena_free(inputs->arena);
}

size_t inputs_count(const struct inputs *inputs, unsigned kinds)
{
	size_t count = 0;
	for (size_t i = 0; i < inputs->count; i++)
		count += (inputs->items[i].detected.kinds & kinds) != 0;
	return count;
}

const struct input *inputs_find(const struct inputs *inputs, unsigned kinds)
{
	for (size_t i = 0; i < inputs->count; i++) {
		if ((inputs->items[i].detected.kinds & kinds) != 0)
			return &inputs->items[i];
	}
	return NULL;
}

const char *inputs_names(const struct inputs *inputs, unsigned kinds, struct arena *arena)
{
	struct name_list names = name_list_new(SIZE_MAX, NULL);
	for (size_t i = 0; i < inputs->count; i++) {
		if ((inputs->items[i].detected.kinds & kinds) != 0)
			name_list_add(&names, inputs->items[i].name);
	}
	return names.count == 0 ? NULL : name_list_take(&names, arena);
}

struct saved_history *inputs_open_history(const struct inputs *inputs, unsigned kinds,
					  struct error *err)
{
	const char *paths[SETTINGS_ARGS_MAX] = { NULL };
	size_t count = 0;
	for (size_t i = 0; i < inputs->count; i++) {
		if ((inputs->items[i].detected.kinds & kinds) != 0)
			paths[count++] = inputs->items[i].path;
	}
	return saved_history_open_all(paths, count, err);
}

/* A status and a log can be interleaved, so they are one part. In other output, a time is no proof
 * of a log. */
static bool inputs_has_unused_log(const struct input *input, unsigned kinds)
{
	const unsigned both = FILE_STATUS_TEXT | FILE_LOG;
	return (input->detected.kinds & both) == both && (kinds & FILE_LOG) == 0;
}

bool inputs_accept(const struct inputs *inputs, unsigned kinds, struct error *err)
{
	for (size_t i = 0; i < inputs->count; i++) {
		const struct input *input = &inputs->items[i];
		struct detected unused = input->detected;
		const char *name = input->name;
		if ((unused.kinds & kinds) != 0) {
			if (!inputs_has_unused_log(input, kinds))
				continue;
			unused = detect_known(FILE_LOG);
			name = arena_printf(inputs->arena, "part of %s", name);
		}
		detect_refuse_part(&unused, name, input->word, err);
		if ((inputs->kinds & kinds) == 0)
			return false;
		error_prefix(err, "skipped");
		error_tell(err, 0);
	}
	VEC_FOREACH (const char *const, name, &inputs->remarks) {
		error_set(err, "skipped: %s is text between two parts", *name);
		error_tell(err, 0);
	}
	return true;
}

const char *inputs_command(const struct inputs *inputs)
{
	const unsigned kinds = inputs->kinds;
	if ((kinds & FILES_CONF) != 0 &&
	    (kinds & (FILES_STATUS | FILE_STATISTICS | FILE_QUORUM)) == 0)
		return "review";
	if ((kinds & (FILES_STATE | FILES_SAVED_HISTORY)) == 0)
		return "explain";
	return typed_answer_is_possible() ? "console" : "status";
}
