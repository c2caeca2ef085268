/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs busctl for a unit, and rewrites its properties as `systemctl show` prints them. */

#include "helpers/unit_bus.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"

#define COMMANDS "a(sasbttttuii)"
#define FILES    "a(sb)"
#define TYPES    "s|b|i|u|t|as|" FILES "|" COMMANDS

/* Decodes what follows a backslash. busctl writes bytes outside of ASCII in octal. */
static char unit_bus_unescape(const char **at)
{
	const char *c = *at;
	if (strspn(c, "01234567") >= 3) {
		*at += 3;
		return (char)((c[0] - '0') << 6 | (c[1] - '0') << 3 | (c[2] - '0'));
	}
	++*at;
	/* A control character must not start another property. */
	return strchr("abfnrtv", *c) != NULL ? ' ' : *c;
}

/* Takes a type, a number or a quoted string. "" at the end of the text. */
static const char *unit_bus_take(const char **at, struct arena *arena)
{
	struct bytes word = { 0 };
	*at += strspn(*at, " \n");
	const bool is_quoted = **at == '"';
	for (*at += is_quoted; strchr(is_quoted ? "\"" : " \n", **at) == NULL;) {
		char c = *(*at)++;
		if (c == '\\' && **at != '\0')
			c = unit_bus_unescape(at);
		bytes_append(&word, &c, 1);
	}
	*at += **at != '\0';
	bytes_append_string(&word, "");
	return arena_take(arena, &word);
}

static void unit_bus_append_list(struct bytes *out, const char **at, bool quotes,
				 struct arena *arena)
{
	const long count = strtol(unit_bus_take(at, arena), NULL, 10);
	for (long i = 0; i < count && **at != '\0'; i++) {
		const char *word = unit_bus_take(at, arena);
		const char *quote = quotes && strchr(word, ' ') != NULL ? "\"" : "";
		bytes_printf(out, "%s%s%s%s", i == 0 ? "" : " ", quote, word, quote);
	}
}

/* `at` is the value. Of several commands, this appends the first. */
static void unit_bus_append(struct bytes *out, const char *property, const char *type,
			    const char *at, struct arena *arena)
{
	if (same_text(type, "as")) {
		bytes_printf(out, "\n%s=", property);
		unit_bus_append_list(out, &at, true, arena);
		return;
	}
	const char *first = unit_bus_take(&at, arena);
	if (same_text(type, FILES)) {
		for (long left = strtol(first, NULL, 10); left > 0 && *at != '\0'; left--) {
			bytes_printf(out, "\n%s=%s", property, unit_bus_take(&at, arena));
			unit_bus_take(&at, arena);
		}
	} else if (same_text(type, "b")) {
		bytes_printf(out, "\n%s=%s", property, same_text(first, "true") ? "yes" : "no");
	} else if (!same_text(type, COMMANDS)) {
		bytes_printf(out, "\n%s=%s", property, first);
	} else if (!same_text(first, "0")) {
		bytes_printf(out, "\n%s={ path=%s ; argv[]=", property, unit_bus_take(&at, arena));
		unit_bus_append_list(out, &at, false, arena);
		bytes_append_string(out, " ; }");
	}
}

/* The reply is one line: a{sv} 250 "Id" s "web.service" "Names" as 1 "web.service" ...
 * A value can have a property's name too, but no type follows that. */
static void unit_bus_find(struct bytes *out, const char *reply, const char *property,
			  struct arena *arena)
{
	const char *key = arena_printf(arena, " \"%s\"", property);
	while ((reply = strstr(reply, key)) != NULL) {
		const char *at = reply += strlen(key);
		const char *type = unit_bus_take(&at, arena);
		if (!text_has_prefix(reply, " \"") && text_is_choice(TYPES, type)) {
			unit_bus_append(out, property, type, at, arena);
			return;
		}
	}
}

const char *unit_bus_show(const char *properties, const char *name, struct arena *arena)
{
	/* A hung bus would block for a minute, while root's systemctl does not depend on it. */
	const char *const argv[] = {
		"timeout",
		"--signal=KILL",
		"1",
		"busctl",
		"call",
		"org.freedesktop.systemd1",
		hidden_args_locate_unit(name, arena),
		"org.freedesktop.DBus.Properties",
		"GetAll",
		"s",
		"",
		NULL,
	};
	struct bytes reply = { 0 };
	struct bytes unit = { 0 };
	char *rest = output_run(argv, &reply) ? arena_strdup(arena, properties) : NULL;
	for (const char *property; (property = strsep(&rest, ",")) != NULL;)
		unit_bus_find(&unit, reply.data, property, arena);
	bytes_done(&reply);
	return unit.len == 0 ? NULL : arena_take(arena, &unit);
}
