/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names and severities of the states of replicated applications, such as Galera or DRBD. */

#include "model/application.h"

#include <assert.h>
#include <string.h>

#include "base/find_text.h"

const char *application_role_word(enum application_role role)
{
	static const char *const words[] = {
#define X(id, word) [id] = word,
		APPLICATION_ROLES(X)
#undef X
	};
	assert(role < APPLICATION_ROLE_COUNT);
	return words[role];
}

const char *application_class_word(enum application_class class)
{
	static const char *const words[] = {
#define X(id, word, severity) [id] = word,
		APPLICATION_CLASSES(X)
#undef X
	};
	assert(class < APPLICATION_CLASS_COUNT);
	return words[class];
}

enum severity application_severity(const struct application *application)
{
	static const enum severity severities[] = {
#define X(id, word, severity) [id] = severity,
		APPLICATION_CLASSES(X)
#undef X
	};
	return severities[application->class];
}

const char *application_takeover_word(enum application_takeover takeover)
{
	static const char *const words[] = {
		[TAKEOVER_NONE] = NULL,
		[TAKEOVER_YES] = "yes",
		[TAKEOVER_NO] = "no",
		[TAKEOVER_UNKNOWN] = "unknown",
	};
	return words[takeover];
}

const struct application_node *application_on(const struct application *application,
					      const char *node)
{
	return FIND_BY(application->nodes, application->node_count, node, node);
}

const struct application_node *application_part(const struct application *application,
						const char *node)
{
	for (size_t i = 0; i < application->part_count; i++) {
		const struct application_node *part = &application->nodes[application->parts[i]];
		if (strcmp(part->node, node) == 0)
			return part;
	}
	return NULL;
}

enum mark application_copy_mark(enum application_copy copy)
{
	static const enum mark marks[] = {
		[COPY_NONE] = MARK_NONE,       [COPY_SERVES] = MARK_OK,   [COPY_READY] = MARK_OK,
		[COPY_SPARE] = MARK_OK,        [COPY_BUSY] = MARK_BUSY,   [COPY_PLANNED] = MARK_OFF,
		[COPY_UNKNOWN] = MARK_UNKNOWN, [COPY_BAD] = MARK_WARNING,
	};
	return marks[copy];
}
