/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads and writes the file that keeps each cluster's console layout between sessions. */

#include "console/saved_state.h"

#include <string.h>

#include "base/lines.h"
#include "base/text.h"

#define TITLE   "holter-console "
#define HEADER  TITLE "2\n"
#define CLUSTER "cluster "

bool saved_state_is_good(const struct bytes *text)
{
	return text->len == 0 ||
	       (strlen(text->data) == text->len && text_has_prefix(text->data, TITLE));
}

static const char *saved_state_first_line(const struct bytes *text)
{
	return text->len == 0 ? "" : lines_skip(text->data);
}

/* Returns the end of the lines for one cluster that begin here. */
static const char *saved_state_part_end(const char *line)
{
	while (*line != '\0' && !text_has_prefix(line, CLUSTER))
		line = lines_skip(line);
	return line;
}

/* Whether this line begins the part of a cluster. Only the first line of a name counts. */
static bool saved_state_is_cluster(const char *line, const char *cluster)
{
	size_t len = strcspn(cluster, "\n");
	return text_has_prefix(line, CLUSTER) &&
	       strncmp(line + strlen(CLUSTER), cluster, len) == 0 &&
	       (line[strlen(CLUSTER) + len] == '\n' || line[strlen(CLUSTER) + len] == '\0');
}

bool saved_state_lines(const struct bytes *text, const char *cluster, struct bytes *out)
{
	const char *common = saved_state_first_line(text);
	const char *line = saved_state_part_end(common);
	while (*line != '\0' && !saved_state_is_cluster(line, cluster))
		line = saved_state_part_end(lines_skip(line));
	bool own = *line != '\0';
	const char *begin = own ? lines_skip(line) : common;
	bytes_append(out, begin, (size_t)(saved_state_part_end(begin) - begin));
	return own;
}

void saved_state_put(struct bytes *text, const char *cluster, const char *lines)
{
	struct bytes out = { 0 };
	const char *line = saved_state_first_line(text);
	const char *first = saved_state_part_end(line); /* after the lines for all clusters */
	bytes_append_string(&out, HEADER);
	for (; line < first; line = lines_skip(line)) {
		if (!text_has_prefix(line, "view "))
			bytes_append(&out, line, (size_t)(lines_skip(line) - line));
	}
	while (*line != '\0') {
		const char *end = saved_state_part_end(lines_skip(line));
		if (!saved_state_is_cluster(line, cluster))
			bytes_append(&out, line, (size_t)(end - line));
		line = end;
	}
	if (out.data[out.len - 1] != '\n')
		bytes_append_string(&out, "\n");
	bytes_printf(&out, CLUSTER "%.*s\n%s", (int)strcspn(cluster, "\n"), cluster, lines);
	bytes_done(text);
	*text = out;
}
