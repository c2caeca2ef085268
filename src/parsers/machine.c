/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a node's package versions, enabled units, agents, kernel and SBD settings for a review. */

#include "parsers/machine.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/tri.h"

/* The words of a line that are read. */
#define WORDS_MAX 4

struct line {
	const char *text; /* without the blanks around it */
	size_t len;
	const char *words[WORDS_MAX + 1]; /* copies; NULL ends them */
	size_t count;
};

/* Reads the next line of a text; false at its end. */
static bool machine_next_line(struct slice *rest, struct line *line)
{
	if (rest->len == 0)
		return false;
	const struct slice text = slice_trim(lines_take(rest), SLICE_WHITESPACE);
	*line = (struct line){ .text = text.s, .len = text.len };
	return true;
}

static void machine_split(struct line *line, struct arena *arena)
{
	for (size_t i = 0; line->count < WORDS_MAX && i < line->len;) {
		size_t begin = i;
		while (i < line->len && !isspace((unsigned char)line->text[i]))
			i++;
		if (i > begin)
			line->words[line->count++] =
				arena_strndup(arena, line->text + begin, i - begin);
		i++;
	}
}

const char *const machine_packages[] = {
	"pacemaker", "corosync", "resource-agents", "fence-agents", "fence-agents-common",
	"haproxy",   "sbd",      "drbd-utils",      "keepalived",
};
_Static_assert(ARRAY_SIZE(machine_packages) == MACHINE_PACKAGE_NAMES,
	       "the count is that of the list");

/* The version in a line about this package, after a blank or a dash; NULL: the line is not about it. */
static const char *machine_find_version(const struct line *line, const char *name)
{
	size_t len = strlen(name);
	const char *text = line->text;
	const char *end = line->text + line->len;
	if (line->len > 2 && memcmp(text, "ii", 2) == 0 && isspace((unsigned char)text[2])) {
		for (text += 2; text < end && isspace((unsigned char)*text);)
			text++;
	}
	if ((size_t)(end - text) <= len || memcmp(text, name, len) != 0)
		return NULL;
	text += len;
	const char *name_end = text;
	/* "libqb100:amd64" */
	while (text < end && *name_end == ':' && !isspace((unsigned char)*text))
		text++;
	if (text < end && *text == '-')
		text++;
	while (text < end && isspace((unsigned char)*text))
		text++;
	return text < end && text > name_end && isdigit((unsigned char)*text) ? text : NULL;
}

static void machine_read_packages(struct machine *machine, const char *text, size_t len,
				  struct arena *arena)
{
	struct line line;
	struct machine_package *found = arena_array(arena, MACHINE_PACKAGE_NAMES, sizeof(*found));
	for (struct slice rest = { text, len }; machine_next_line(&rest, &line);) {
		for (size_t i = 0; i < MACHINE_PACKAGE_NAMES; i++) {
			const char *version = machine_find_version(&line, machine_packages[i]);
			size_t size = 0;
			while (version != NULL && version + size < line.text + line.len &&
			       !isspace((unsigned char)version[size]))
				size++;
			if (size > 0 && found[i].name == NULL)
				found[i] = (struct machine_package){
					machine_packages[i], arena_strndup(arena, version, size)
				};
		}
	}
	machine->packages = found;
	machine->package_count = 0;
	for (size_t i = 0; i < MACHINE_PACKAGE_NAMES; i++) {
		if (found[i].name != NULL)
			found[machine->package_count++] = found[i];
	}
}

/* "nginx.service enabled enabled" */
static void machine_read_units(struct machine *machine, const char *text, size_t len,
			       struct arena *arena)
{
	static const char end[] = ".service";
	struct line line;
	struct vec units = { 0 };
	for (struct slice rest = { text, len }; machine_next_line(&rest, &line);) {
		machine_split(&line, arena);
		size_t size = line.count < 2 ? 0 : strlen(line.words[0]);
		if (size < sizeof(end) || strcmp(line.words[0] + size - strlen(end), end) != 0 ||
		    !text_is_choice("enabled|enabled-runtime", line.words[1]))
			continue;
		VEC_PUSH(&units, const char *,
			 arena_strndup(arena, line.words[0], size - strlen(end)));
	}
	machine->unit_count = units.count;
	machine->units = vec_give(&units, sizeof(const char *), arena);
}

/* The name of an agent, from its directory and file; NULL: the line has none. */
static const char *machine_agent_name(const char *line, const char *tag, struct arena *arena)
{
	if (tag == NULL || tag == line || tag[-1] != ':')
		return NULL;
	const char *type = memrchr(line, '/', (size_t)(tag - line));
	const char *dir = type == NULL ? NULL : memrchr(line, '/', (size_t)(type - line));
	return dir == NULL ? NULL
			   : arena_printf(arena, "%.*s:%.*s", (int)(type - dir - 1), dir + 1,
					  (int)(tag - type - 2), type + 1);
}

/* "/usr/lib/ocf/resource.d/heartbeat/IPaddr2:<parameter name="ip" unique="1" required="1">" */
static void machine_read_agents(struct machine *machine, const char *text, size_t len,
				struct arena *arena)
{
	struct line line;
	struct vec agents = { 0 };
	struct machine_agent *agent = NULL;
	for (struct slice rest = { text, len }; machine_next_line(&rest, &line);) {
		const char *start = arena_strndup(arena, line.text, line.len);
		const char *tag = strstr(start, "<parameter ");
		const char *name = machine_agent_name(start, tag, arena);
		const char *value = name == NULL ? NULL : strstr(tag, "name=\"");
		if (value == NULL)
			continue;
		value += strlen("name=\"");
		if (agent == NULL || strcmp(agent->name, name) != 0) {
			agent = vec_push(&agents, sizeof(*agent));
			*agent = (struct machine_agent){ name, " " };
		}
		agent->parameters = arena_printf(arena, "%s%s%.*s ", agent->parameters,
						 strstr(tag, "required=\"1\"") != NULL ? "*" : "",
						 (int)strcspn(value, "\""), value);
	}
	machine->agent_count = agents.count;
	machine->agents = vec_give(&agents, sizeof(struct machine_agent), arena);
}

/* "0", or "net.ipv4.ip_nonlocal_bind = 0" among others. */
static void machine_read_kernel(struct machine *machine, const char *text, size_t len,
				struct arena *arena)
{
	static const char name[] = "net.ipv4.ip_nonlocal_bind";
	struct line line;
	for (struct slice rest = { text, len }; machine_next_line(&rest, &line);) {
		machine_split(&line, arena);
		bool whole = line.count == 1;
		int64_t value;
		if ((whole || (line.count == 3 && strcmp(line.words[0], name) == 0)) &&
		    num_i64(line.words[whole ? 0 : 2], 0, 1, &value))
			machine->binds_foreign = tri_of(value == 1);
	}
}

/* NAME=VALUE as a shell reads it, with or without quotes. The last one counts. */
static void machine_read_sbd(struct machine *machine, const char *text, size_t len,
			     struct arena *arena)
{
	struct line line;
	for (struct slice rest = { text, len }; machine_next_line(&rest, &line);) {
		const char *equals = memchr(line.text, '=', line.len);
		if (equals == NULL || line.text[0] == '#')
			continue;
		const char *name = arena_strndup(arena, line.text, (size_t)(equals - line.text));
		const char *begin = equals + 1;
		size_t size = (size_t)(line.text + line.len - begin);
		if (size > 1 && (*begin == '"' || *begin == '\'') && begin[size - 1] == *begin) {
			begin++;
			size -= 2;
		}
		int64_t seconds;
		if (strcmp(name, "SBD_DEVICE") == 0)
			machine->sbd_disk = size > 0;
		else if (strcmp(name, "SBD_WATCHDOG_TIMEOUT") == 0 &&
			 num_i64_bytes(begin, size, 1, 86400, &seconds))
			machine->sbd_watchdog_ms = seconds * 1000;
	}
}

/* "Mar 12 04:50:12 2027 GMT" */
static int64_t machine_parse_date(const struct line *value, struct arena *arena)
{
	static const char months[] = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ";
	struct line words = { .text = value->text, .len = value->len };
	int64_t day;
	int64_t ms;
	machine_split(&words, arena);
	const char *month = words.count < 4 || strlen(words.words[0]) != 3
				    ? NULL
				    : strstr(months, words.words[0]);
	if (month == NULL || !num_i64(words.words[1], 1, 31, &day) || strlen(words.words[3]) != 4)
		return CLOCK_UNKNOWN;
	const char *stamp = arena_printf(arena, "%s-%02d-%02dT%sZ", words.words[3],
					 (int)((month - months) / 4 + 1), (int)day, words.words[2]);
	return clock_parse(stamp, NULL, &ms) ? ms : CLOCK_UNKNOWN;
}

/* Finds the value in a line "NAME: VALUE"; false for another line. */
static bool machine_find_value(const struct line *line, const char *name, struct line *value)
{
	size_t len = strlen(name);
	if (line->len <= len || memcmp(line->text, name, len) != 0 || line->text[len] != ':')
		return false;
	struct slice rest = { line->text + len + 1, line->len - len - 1 };
	return machine_next_line(&rest, value) && value->len > 0;
}

static void machine_read_certificates(struct machine *machine, const char *text, size_t len,
				      struct arena *arena)
{
	struct line line;
	struct line value;
	struct vec found = { 0 };
	struct machine_certificate *last = NULL;
	for (struct slice rest = { text, len }; machine_next_line(&rest, &line);) {
		if (machine_find_value(&line, "Filename", &value)) {
			last = vec_push(&found, sizeof(*last));
			*last = (struct machine_certificate){
				.file = arena_strndup(arena, value.text, value.len),
				.from_ms = CLOCK_UNKNOWN,
				.until_ms = CLOCK_UNKNOWN,
			};
		} else if (last == NULL) {
			continue;
		} else if (machine_find_value(&line, "Status", &value)) {
			/* The others wait to be used, or were replaced. */
			if (!slice_is((struct slice){ value.text, value.len }, "Used")) {
				found.count--;
				last = NULL;
			}
		} else if (machine_find_value(&line, "notBefore", &value)) {
			last->from_ms = machine_parse_date(&value, arena);
		} else if (machine_find_value(&line, "notAfter", &value)) {
			last->until_ms = machine_parse_date(&value, arena);
		} else if (machine_find_value(&line, "Subject", &value)) {
			last->subject = arena_strndup(arena, value.text, value.len);
		} else if (machine_find_value(&line, "SHA1 FingerPrint", &value)) {
			last->fingerprint = arena_strndup(arena, value.text, value.len);
		}
	}
	machine->certificate_count = found.count;
	machine->certificates = vec_give(&found, sizeof(struct machine_certificate), arena);
}

void machine_init(struct machine *machine, const char *name)
{
	*machine = (struct machine){ .name = name,
				     .binds_foreign = TRI_UNKNOWN,
				     .sbd_watchdog_ms = -1 };
}

void machine_read(struct machine *machine, enum machine_text what, const char *text, size_t len,
		  struct arena *arena)
{
	switch (what) {
	case MACHINE_HAPROXY: machine->haproxy = haproxy_model_of_text(text, len, arena); break;
	case MACHINE_PACKAGES: machine_read_packages(machine, text, len, arena); break;
	case MACHINE_UNITS: machine_read_units(machine, text, len, arena); break;
	case MACHINE_KERNEL: machine_read_kernel(machine, text, len, arena); break;
	case MACHINE_SBD: machine_read_sbd(machine, text, len, arena); break;
	case MACHINE_CERTIFICATES: machine_read_certificates(machine, text, len, arena); break;
	case MACHINE_AGENTS: machine_read_agents(machine, text, len, arena); break;
	case MACHINE_TEXT_COUNT: return;
	}
	machine->has[what] = true;
}
