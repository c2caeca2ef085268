/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/haproxy_unit.h"

#include <glob.h>
#include <inttypes.h>
#include <signal.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/daemons.h"
#include "helpers/haproxy_check.h"
#include "helpers/output_read.h"
#include "helpers/owner.h"

/* HAProxy retries a bind for two seconds, and systemd needs a moment to give up. */
#define LAST_WORDS_MS 5000

/* The rest of the line that begins with `key`, which includes the newline before it; or "". */
static char *haproxy_unit_property(const char *shown, const char *key, struct arena *arena)
{
	const char *line = strstr(shown, key);
	const char *value = line == NULL ? "" : line + strlen(key);
	return arena_strndup(arena, value, strcspn(value, "\n"));
}

static int64_t haproxy_unit_number(const char *shown, const char *key, struct arena *arena)
{
	int64_t number;
	return num_i64(haproxy_unit_property(shown, key, arena), 0, INT64_MAX, &number) ? number
											: 0;
}

/* Cuts a text into words at separators outside of quotes, and drops the quotes. */
static void haproxy_unit_split(char *text, const char *separators, struct vec *words)
{
	while (*(text += strspn(text, separators)) != '\0') {
		char *end = text;
		VEC_PUSH(words, const char *, text);
		for (char quote = 0;
		     *text != '\0' && (quote != 0 || strchr(separators, *text) == NULL); text++) {
			if (*text == quote)
				quote = 0;
			else if (quote == 0 && (*text == '"' || *text == '\''))
				quote = *text;
			else
				*end++ = *text;
		}
		text += *text != '\0';
		*end = '\0';
	}
}

/* Later assignments win, so the files come last: systemd.exec(5). */
static struct names haproxy_unit_environment(const char *shown, struct arena *arena)
{
	static const char key[] = "\nEnvironmentFiles=";
	struct vec all = { 0 };
	haproxy_unit_split(haproxy_unit_property(shown, "\nEnvironment=", arena), " ", &all);
	for (const char *at = shown; (at = strstr(at, key)) != NULL; at++) {
		char *rest = output_read_text(arena, output_find_value(arena, at, key));
		for (char *line; (line = output_next_line(&rest)) != NULL;)
			haproxy_unit_split(line + strspn(line, " \t"), "\r", &all);
	}
	const size_t count = all.count;
	return (struct names){ vec_give(&all, sizeof(const char *), arena), count };
}

/* Replaces $NAME and ${NAME}. */
static char *haproxy_unit_expand(const char *text, const struct names *environment,
				 struct arena *arena)
{
	struct bytes out = { 0 };
	for (const char *sign; (sign = strchr(text, '$')) != NULL;) {
		const char *name = sign + 1 + (sign[1] == '{');
		const size_t len = strcspn(name, "} ");
		const char *value = "";
		for (size_t i = 0; i < environment->count; i++) {
			const char *each = environment->items[i];
			if (strncmp(each, name, len) == 0 && each[len] == '=')
				value = each + len + 1;
		}
		bytes_printf(&out, "%.*s%s", (int)(sign - text), text, value);
		text = name + len + (name[len] == '}');
	}
	bytes_append_string(&out, text);
	return arena_take(arena, &out);
}

/* "ExecStart={ path=/usr/sbin/haproxy ; argv[]=/usr/sbin/haproxy -Ws -f $CONFIG ; ... }". False if
 * it starts something else, such as an exporter. */
static bool haproxy_unit_read_command(const char *shown, struct haproxy_unit *unit,
				      struct arena *arena)
{
	const char *path = text_or(output_find_value(arena, shown, "\nExecStart={ path="), "");
	const char *program = text_or(strrchr(path, '/'), "");
	char *line = haproxy_unit_property(shown, " ; argv[]=", arena);
	line[strcspn(line, ";")] = '\0';
	struct vec words = { 0 };
	haproxy_unit_split(haproxy_unit_expand(line, &unit->environment, arena), " ", &words);
	if (text_is_choice("/haproxy|/haproxy-systemd-wrapper", program))
		unit->files =
			daemons_list_files(&(struct names){ words.items, words.count }, arena);
	const bool is_container = text_is_choice("/docker|/podman", program) &&
				  text_is_among(words.items, words.count, "haproxy");
	vec_done(&words);
	return is_container || unit->files.count > 0;
}

static void haproxy_unit_add(const char *shown, struct arena *arena, struct vec *out)
{
	char *id = haproxy_unit_property(shown, "\nId=", arena);
	char *suffix = strrchr(id, '.');
	if (suffix == NULL || !owner_is_name(id))
		return;
	*suffix = '\0';
	const char *user = haproxy_unit_property(shown, "\nUser=", arena);
	struct haproxy_unit unit = {
		.name = id,
		.environment = haproxy_unit_environment(shown, arena),
		.pid = haproxy_unit_number(shown, "\nMainPID=", arena),
		.changed_ms =
			haproxy_unit_number(shown, "\nStateChangeTimestampMonotonic=", arena) /
			1000,
		.is_enabled = strstr(shown, "\nUnitFileState=enabled") != NULL,
		.is_root = *user == '\0' || text_is_choice("root|0", user),
		.has_failed = strstr(shown, "\nResult=success") == NULL,
	};
	if (haproxy_unit_number(shown, "\nExecMainCode=", arena) > CLD_EXITED)
		unit.signal = haproxy_unit_number(shown, "\nExecMainStatus=", arena);
	if (haproxy_unit_read_command(shown, &unit, arena))
		VEC_PUSH(out, struct haproxy_unit, unit);
}

/* systemd forgets a stopped unit that is not enabled. Then the site's own wins over the package's. */
static int haproxy_unit_by_use(const void *a, const void *b)
{
	const struct haproxy_unit *x = a;
	const struct haproxy_unit *y = b;
	if (x->changed_ms != y->changed_ms)
		return x->changed_ms > y->changed_ms ? -1 : 1;
	if (x->is_enabled != y->is_enabled)
		return y->is_enabled - x->is_enabled;
	return (strcmp(x->name, "haproxy") == 0) - (strcmp(y->name, "haproxy") == 0);
}

/* A pattern finds only loaded units, and the site's own may have any name. */
static void haproxy_unit_add_local_names(struct vec *argv, struct arena *arena)
{
	glob_t found;
	if (glob("/etc/systemd/system/*[!@].service", 0, NULL, &found) != 0)
		return;
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *path = found.gl_pathv[i];
		if (strstr(output_read_text(arena, path), "haproxy") != NULL)
			VEC_PUSH(argv, const char *, arena_strdup(arena, strrchr(path, '/') + 1));
	}
	globfree(&found);
}

void haproxy_unit_list(struct arena *arena, struct vec *out)
{
	struct vec argv = { 0 };
	haproxy_unit_split(
		arena_strdup(arena,
			     "systemctl show "
			     "--property=Id,ExecStart,Environment,EnvironmentFiles,MainPID,Result,"
			     "ExecMainCode,ExecMainStatus,UnitFileState,User,"
			     "StateChangeTimestampMonotonic -- haproxy.service *haproxy*.service"),
		" ", &argv);
	haproxy_unit_add_local_names(&argv, arena);
	VEC_PUSH(&argv, const char *, NULL);
	char *shown = arena_printf(arena, "\n%s\n", output_run_text(arena, argv.items));
	for (char *end; (end = strstr(shown, "\n\n")) != NULL; shown = end + 1) {
		*end = '\0';
		haproxy_unit_add(shown, arena, out);
	}
	vec_sort(out, sizeof(struct haproxy_unit), haproxy_unit_by_use);
	vec_done(&argv);
}

const char *haproxy_unit_read_failure(const struct haproxy_unit *unit, struct arena *arena)
{
	if (!unit->has_failed)
		return NULL;
	if (unit->signal != 0)
		return arena_printf(arena, "killed by signal %" PRId64, unit->signal);
	const int64_t failed_ms = clock_wall_ms() - clock_mono_ms() + unit->changed_ms;
	const char *const argv[] = {
		"journalctl",
		"--quiet",
		"--no-pager",
		"--output=cat",
		arena_printf(arena, "--since=@%" PRId64, (failed_ms - LAST_WORDS_MS) / 1000),
		arena_printf(arena, "--unit=%s.service", unit->name),
		NULL,
	};
	char *rest = output_run_text(arena, argv);
	for (const char *line; (line = output_next_line(&rest)) != NULL;) {
		/* HAProxy survives the first, and logs the second at each stop, as before a restart. */
		if (text_has_prefix(line, "[ALERT]") &&
		    strstr(line, "has no server available") == NULL &&
		    strstr(line, "exited with code 143") == NULL)
			return haproxy_check_find_alert(line, arena);
	}
	return NULL;
}
