/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs `systemctl show` for many units, and parses their properties. */

#include "helpers/unit_show.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/hidden_args.h"
#include "base/num.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/unit_bus.h"

/* Appends the units that these arguments select, unless `units` has them. Frees `words`. */
static void unit_show_query(const char *properties, struct vec *words, struct arena *arena,
			    struct vec *units)
{
	if (words->count == 0)
		return;
	/* Without --all, a pattern skips inactive units. */
	const char *const command[] = { "systemctl", "show", "--all",
					arena_printf(arena, "--property=Id,Names,%s", properties),
					"--" };
	VEC_PUSH(words, const char *, NULL);
	const char *const *argv =
		program_join_arguments(command, ARRAY_SIZE(command), words->items, arena);
	char *text = arena_printf(arena, "\n%s\n", output_run_text(arena, argv));
	for (char *end; (end = strstr(text, "\n\n")) != NULL; text = end + 1) {
		*end = '\0';
		if (*text != '\0' && !text_is_among(units->items, units->count, text))
			VEC_PUSH(units, const char *, text);
	}
	vec_done(words);
}

static void unit_show_query_loaded(const char *properties, const struct vec *names,
				   struct arena *arena, struct vec *units)
{
	struct vec patterns = { 0 };
	VEC_FOREACH (const char *const, name, names)
		VEC_PUSH(&patterns, const char *, hidden_args_match_unit(*name, arena));
	unit_show_query(properties, &patterns, arena, units);
}

struct names unit_show_loaded(const char *properties, const struct vec *names, struct arena *arena)
{
	struct vec units = { 0 };
	unit_show_query_loaded(properties, names, arena, &units);
	return output_give_names(&units, arena);
}

static bool unit_show_is_missing(const struct vec *units, const char *name, struct arena *arena)
{
	const struct names found = { units->items, units->count };
	/* systemctl gives up at a template without an instance. */
	return strpbrk(name, "*?[") == NULL && strstr(name, "@.") == NULL &&
	       unit_show_find(&found, name, arena) == NULL &&
	       unit_show_find(&found, arena_printf(arena, "%s.service", name), arena) == NULL;
}

struct names unit_show_run(const char *properties, const struct vec *names, struct arena *arena)
{
	struct vec units = { 0 };
	struct vec missing = { 0 };
	const char *all = arena_printf(arena, "Id,Names,%s", properties);
	unit_show_query_loaded(properties, names, arena, &units);
	VEC_FOREACH (const char *const, name, names) {
		if (!unit_show_is_missing(&units, *name, arena) ||
		    text_is_among(missing.items, missing.count, *name))
			continue;
		/* After one failure, do not wait for the bus again. */
		const char *unit = missing.count > 0 ? NULL : unit_bus_show(all, *name, arena);
		if (unit != NULL)
			VEC_PUSH(&units, const char *, unit);
		else
			VEC_PUSH(&missing, const char *, *name);
	}
	unit_show_query(properties, &missing, arena, &units);
	return output_give_names(&units, arena);
}

const char *unit_show_one(const char *properties, const char *name, struct arena *arena)
{
	const struct vec names = { .items = &name, .count = 1 };
	const struct names units = unit_show_run(properties, &names, arena);
	return units.count > 0 ? units.items[0] : "";
}

static char *unit_show_rest_of_line(const char *unit, const char *after, struct arena *arena)
{
	const char *at = strstr(unit, after);
	const char *rest = at == NULL ? "" : at + strlen(after);
	return arena_strndup(arena, rest, strcspn(rest, "\n"));
}

char *unit_show_text(const char *unit, const char *property, struct arena *arena)
{
	return unit_show_rest_of_line(unit, arena_printf(arena, "\n%s=", property), arena);
}

int64_t unit_show_number(const char *unit, const char *property, struct arena *arena)
{
	int64_t number = 0;
	num_i64(unit_show_text(unit, property, arena), 0, INT64_MAX, &number);
	return number;
}

const char *unit_show_find(const struct names *units, const char *name, struct arena *arena)
{
	for (size_t i = 0; name != NULL && i < units->count; i++) {
		const char *unit = units->items[i];
		if (strstr(unit, name) == NULL)
			continue;
		if (same_text(unit_show_text(unit, "Id", arena), name) ||
		    text_has_word(unit_show_text(unit, "Names", arena), name))
			return unit;
	}
	return NULL;
}

struct names unit_show_aliases(const char *unit, struct arena *arena)
{
	const char *id = unit_show_text(unit, "Id", arena);
	char *rest = arena_printf(arena, "%s %s", unit_show_text(unit, "Names", arena),
				  unit_show_text(unit, "TriggeredBy", arena));
	struct vec aliases = { 0 };
	for (const char *name; (name = strsep(&rest, " ")) != NULL;) {
		if (text_is_choice(".service|.socket", strrchr(name, '.')) && strcmp(name, id) != 0)
			VEC_PUSH(&aliases, const char *, name);
	}
	vec_sort(&aliases, sizeof(const char *), output_by_text);
	return output_give_names(&aliases, arena);
}

enum listener_state unit_show_state(const char *unit, struct arena *arena)
{
	const char *active = unit_show_text(unit, "ActiveState", arena);
	if (same_text(active, "failed") || strstr(unit, "\nSubState=auto-restart") != NULL)
		return LISTENER_FAILED;
	return same_text(active, "inactive") ? LISTENER_STOPPED : LISTENER_UNKNOWN;
}

enum daemon_setup unit_show_setup(const char *unit, struct arena *arena)
{
	if (text_is_choice("not-found|masked", unit_show_text(unit, "LoadState", arena)))
		return SETUP_REMOVED;
	if (same_text(unit_show_text(unit, "UnitFileState", arena), "disabled"))
		return SETUP_DISABLED;
	return SETUP_REMAINS;
}

bool unit_show_is_controlled(const char *unit)
{
	return strstr(unit, "/50-pacemaker.conf") != NULL;
}

/* Cuts a text into words at separators outside of quotes, and drops the quotes. */
static void unit_show_split(char *text, const char *separators, struct vec *words)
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
struct names unit_show_environment(const char *unit, struct arena *arena)
{
	static const char key[] = "\nEnvironmentFiles=";
	struct vec all = { 0 };
	unit_show_split(unit_show_text(unit, "Environment", arena), " ", &all);
	for (const char *at = unit; (at = strstr(at, key)) != NULL; at++) {
		char *rest = output_read_text(arena, output_find_value(arena, at, key));
		for (char *line; (line = output_next_line(&rest)) != NULL;)
			unit_show_split(line + strspn(line, " \t"), "\r", &all);
	}
	return output_give_names(&all, arena);
}

/* Replaces $NAME and ${NAME}. */
static char *unit_show_expand(const char *text, const struct names *environment,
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

/* "ExecStart={ path=/usr/sbin/haproxy ; argv[]=/usr/sbin/haproxy -Ws -f $CONFIG ; ... }" */
const char *unit_show_program(const char *unit, struct arena *arena)
{
	return basename(text_or(output_find_value(arena, unit, "\nExecStart={ path="), ""));
}

struct names unit_show_command(const char *unit, const struct names *environment,
			       struct arena *arena)
{
	struct vec words = { 0 };
	char *line = unit_show_rest_of_line(unit, " ; argv[]=", arena);
	line[strcspn(line, ";")] = '\0';
	unit_show_split(unit_show_expand(line, environment, arena), " ", &words);
	return output_give_names(&words, arena);
}
