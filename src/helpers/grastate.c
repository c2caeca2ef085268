/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads grastate.dat of a stopped Galera node, to help choose the node to bootstrap from. */

#include "helpers/grastate.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/container_engine.h"
#include "helpers/owner.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/remote_mounts.h"
#include "helpers/unit_show.h"
#include "model/profile.h"

#define USUAL_DATADIR      "/var/lib/mysql"
#define USUAL_OPTION_FILES "/etc/{my.cnf,my.cnf.d/*.cnf,mysql/my.cnf,mysql/*.d/*.cnf}"
#define UUID_LEN           36

struct server_options {
	const char *datadir;
	bool has_provider;
	bool is_wsrep_off;
};

static char *grastate_read(const char *path, struct arena *arena)
{
	const struct remote_mounts mounts = remote_mounts_read(getpid(), arena);
	if (path[0] != '/' || remote_mounts_contain(&mounts, path, arena))
		return arena_strdup(arena, "");
	return output_read_text(arena, path);
}

/* `option`: "NAME = VALUE" */
static void grastate_take_option(char *option, struct server_options *options)
{
	char *rest;
	const char *name = strtok_r(option, " \t=", &rest);
	const char *value = name == NULL ? NULL : strtok_r(NULL, " \t\r=\"'", &rest);
	if (value == NULL)
		return;
	if (same_text(name, "datadir"))
		options->datadir = value;
	else if (text_is_choice("wsrep_provider|wsrep-provider", name))
		options->has_provider = strcasecmp(value, "none") != 0;
	else if (text_is_choice("wsrep_on|wsrep-on", name))
		options->is_wsrep_off = strcasecmp(value, "off") == 0 || same_text(value, "0");
}

static void grastate_take_files(const char *pattern, struct server_options *options,
				struct arena *arena)
{
	struct vec paths = { 0 };
	output_glob(pattern, arena, &paths);
	VEC_FOREACH (const char *, path, &paths) {
		char *rest = grastate_read(*path, arena);
		for (char *line; (line = output_next_line(&rest)) != NULL;)
			grastate_take_option(line, options);
	}
	vec_done(&paths);
}

/* "" unless Galera is enabled: a server that has left its cluster still has the file. */
static const char *grastate_find_unit_datadir(const char *name, struct arena *arena)
{
	const char *unit = unit_show_one("ExecStart", name, arena);
	if (*unit == '\0')
		return "";
	struct server_options options = { .datadir = USUAL_DATADIR };
	const char *file = output_find_value(arena, unit, " --defaults-file=");
	grastate_take_files(text_or(file, USUAL_OPTION_FILES), &options, arena);
	const struct names words = unit_show_command(unit, &(struct names){ 0 }, arena);
	for (size_t i = 0; i < words.count; i++) {
		if (text_has_prefix(words.items[i], "--"))
			grastate_take_option(arena_strdup(arena, words.items[i] + 2), &options);
	}
	return options.has_provider && !options.is_wsrep_off ? options.datadir : "";
}

static const char *grastate_find_datadir(const struct owner *owner, struct arena *arena)
{
	if (owner->engine == NULL || owner->container == NULL)
		return owner->unit == NULL ? "" : grastate_find_unit_datadir(owner->unit, arena);
	const char *mounts = container_engine_inspect(
		owner->engine, owner->container,
		"{{range .Mounts}} {{.Destination}}={{.Source}}{{end}}", arena);
	return text_or(output_find_value(arena, mounts, " " USUAL_DATADIR "="), "");
}

static const char *grastate_find_field(const char *text, const char *key, struct arena *arena)
{
	const char *at = strstr(text, key);
	if (at == NULL)
		return "";
	at += strlen(key);
	at += strspn(at, " \t");
	return arena_strndup(arena, at, strcspn(at, " \t\r\n"));
}

void grastate_print(const struct owner *owner, struct arena *arena)
{
	if (!profile_name_has_word(text_or(owner->container, text_or(owner->unit, "")),
				   profile_with(PROFILE_MYSQL_PROTOCOL)->words))
		return;
	const char *datadir = grastate_find_datadir(owner, arena);
	if (*datadir == '\0')
		return;
	const char *text = grastate_read(arena_printf(arena, "%s/grastate.dat", datadir), arena);
	const char *uuid = grastate_find_field(text, "\nuuid:", arena);
	int64_t seqno;
	/* The database's user controls that path, so no other text of it is printed. A member without
	 * data has the nil UUID, and counts itself as safe. */
	if (strspn(uuid, "0123456789abcdef-") != UUID_LEN || strspn(uuid, "0-") == UUID_LEN ||
	    !num_i64(grastate_find_field(text, "\nseqno:", arena), -1, INT64_MAX, &seqno))
		return;
	printf("galera %.*s %" PRId64 " %d\n", UUID_LEN, uuid, seqno,
	       same_text(grastate_find_field(text, "\nsafe_to_bootstrap:", arena), "1"));
}
