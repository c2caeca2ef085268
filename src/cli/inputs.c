/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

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
#include "base/files/private_folder.h"
#include "base/mem.h"
#include "base/text.h"
#include "history/archives/past.h"
#include "history/archives/past_detect.h"

static bool inputs_read_stream(int fd, const char *name, struct bytes *data, struct error *err)
{
	char piece[64 << 10];
	for (ssize_t len; (len = read(fd, piece, sizeof(piece))) != 0;) {
		if (len == -1 && errno == EINTR)
			continue;
		if (len == -1)
			return error_set(err, "cannot read %s: %s", name, strerror(errno));
		if (data->len + (size_t)len > PAST_DOCUMENT_MAX)
			return error_set(err, "%s is larger than the limit of %zu MiB for a pipe",
					 name, PAST_DOCUMENT_MAX >> 20);
		bytes_append(data, piece, (size_t)len);
	}
	return true;
}

static bool inputs_detect(struct inputs *inputs, struct input *input, struct error *err)
{
	if (!past_detect(input->path, &input->detected, err))
		return false;
	inputs->kinds |= input->detected.kinds;
	return detect_command(&input->detected) != NULL ||
	       detect_refuse(&input->detected, input->word, err);
}

bool inputs_replace(struct inputs *inputs, size_t index, const struct bytes *data,
		    struct error *err)
{
	struct input *input = &inputs->items[index];
	char file[32] = "stdin";
	if (strcmp(input->word, "-") != 0)
		snprintf(file, sizeof(file), "file%zu", index + 1);
	if (inputs->folder == NULL)
		inputs->folder = folder_new(err);
	if (inputs->folder == NULL ||
	    !folder_write(inputs->folder, file, text_or(data->data, ""), data->len, err))
		return false;
	free(input->path);
	input->path = folder_file(inputs->folder, file);
	return inputs_detect(inputs, input, err);
}

static bool inputs_copy_stream(struct inputs *inputs, size_t index, int fd, struct error *err)
{
	struct bytes data = { 0 };
	const bool ok = inputs_read_stream(fd, inputs->items[index].name, &data, err) &&
			inputs_replace(inputs, index, &data, err);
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
		return inputs_detect(inputs, input, err);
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
	struct input *input = &inputs->items[inputs->count++];
	input->word = word;
	input->name = strcmp(word, "-") == 0 ? "standard input" : word;
	return inputs_open(inputs, inputs->count - 1, err);
}

bool inputs_complete(struct inputs *inputs, const struct settings *settings, struct error *err)
{
	while (inputs->count < settings->word_count) {
		if (!inputs_add(inputs, settings->words[inputs->count], err))
			return false;
	}
	return true;
}

void inputs_done(struct inputs *inputs)
{
	for (size_t i = 0; i < inputs->count; i++)
		free(inputs->items[i].path);
	folder_free(inputs->folder);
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
	const char *names = NULL;
	for (size_t i = 0; i < inputs->count; i++) {
		const char *name = inputs->items[i].name;
		if ((inputs->items[i].detected.kinds & kinds) != 0)
			names = names == NULL ? name : arena_printf(arena, "%s, %s", names, name);
	}
	return names;
}

struct past *inputs_open_past(const struct inputs *inputs, unsigned kinds, struct error *err)
{
	const char *paths[SETTINGS_WORDS_MAX] = { NULL };
	size_t count = 0;
	for (size_t i = 0; i < inputs->count; i++) {
		if ((inputs->items[i].detected.kinds & kinds) != 0)
			paths[count++] = inputs->items[i].path;
	}
	return past_open_all(paths, count, err);
}

bool inputs_accept(const struct inputs *inputs, unsigned kinds, struct error *err)
{
	for (size_t i = 0; i < inputs->count; i++) {
		const struct input *input = &inputs->items[i];
		if ((input->detected.kinds & kinds) != 0)
			continue;
		detect_refuse(&input->detected, input->word, err);
		if ((inputs->kinds & kinds) == 0)
			return false;
		error_prefix(err, "skipped");
		error_tell(err, 0);
	}
	return true;
}

const char *inputs_command(const struct inputs *inputs)
{
	const unsigned kinds = inputs->kinds;
	if ((kinds & (FILES_DAEMON_CONF | FILE_CRM_CONF)) != 0 &&
	    (kinds & (FILES_STATUS | FILE_STATISTICS | FILE_QUORUM)) == 0)
		return "review";
	if ((kinds & (FILES_STATE | FILES_PAST)) == 0)
		return "explain";
	return isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 ? "console" : "status";
}
