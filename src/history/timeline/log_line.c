/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a syslog, journal, Pacemaker or corosync line into its time, host, program and message. */

#include "history/timeline/log_line.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/secret.h"

/* The part of the line that is still to be read. */
struct rest {
	const char *s;
	const char *end;
};

static size_t log_line_left(const struct rest *r)
{
	return (size_t)(r->end - r->s);
}

static struct slice log_line_rest(const struct rest *r)
{
	return slice_between(r->s, r->end);
}

/* The next character, or NUL at the end. */
static char log_line_peek(const struct rest *r)
{
	return r->s < r->end ? *r->s : '\0';
}

/* As strchr(3), without a call for each byte of a log. */
static inline bool log_line_is_among(char c, const char *set)
{
	while (*set != c && *set != '\0')
		set++;
	return *set == c;
}

static bool log_line_read_char(struct rest *r, char c)
{
	if (log_line_peek(r) != c)
		return false;
	r->s++;
	return true;
}

static void log_line_skip_blanks(struct rest *r)
{
	while (log_line_peek(r) == ' ' || log_line_peek(r) == '\t')
		r->s++;
}

static bool log_line_read_digits(struct rest *r, size_t digits, int *out)
{
	int32_t value = log_line_left(r) < digits ? -1 : num_digits(r->s, digits);
	if (value < 0)
		return false;
	r->s += digits;
	*out = value;
	return true;
}

/* ".449", ",449", ".697724": the milliseconds of it. */
static int log_line_read_fraction(struct rest *r)
{
	int ms = 0;
	int digits = 0;
	if (log_line_left(r) < 2 || (*r->s != '.' && *r->s != ',') ||
	    !isdigit((unsigned char)r->s[1]))
		return 0;
	for (r->s++; ascii_is_digit(log_line_peek(r)); r->s++, digits++) {
		if (digits < 3)
			ms = ms * 10 + (*r->s - '0');
	}
	for (; digits < 3; digits++)
		ms *= 10;
	return ms;
}

/* "08:40:23.449" */
static bool log_line_read_clock(struct rest *r, int64_t *ms, bool *has_fraction)
{
	int hour, minute, second;
	if (!log_line_read_digits(r, 2, &hour) || !log_line_read_char(r, ':') ||
	    !log_line_read_digits(r, 2, &minute) || !log_line_read_char(r, ':') ||
	    !log_line_read_digits(r, 2, &second) || hour > 23 || minute > 59 || second > 60)
		return false;
	*has_fraction = log_line_peek(r) == '.' || log_line_peek(r) == ',';
	*ms = (hour * 60 + minute) * CLOCK_MINUTE_MS + second * 1000 + log_line_read_fraction(r);
	return true;
}

static int64_t log_line_date_ms(int year, int month, int day)
{
	return clock_days_since_epoch(year, month, day) * CLOCK_DAY_MS;
}

/* "+0000", "+01:00", "Z"; a blank may be before a number */
static void log_line_read_zone(struct rest *r, struct log_line *out)
{
	int hours, minutes = 0;
	if (log_line_read_char(r, 'Z')) {
		out->has_zone = true;
		return;
	}
	if (log_line_left(r) > 3 && r->s[0] == ' ' && (r->s[1] == '+' || r->s[1] == '-'))
		r->s++;
	if (log_line_left(r) < 3 || (*r->s != '+' && *r->s != '-'))
		return;
	struct rest zone = { r->s + 1, r->end };
	if (!log_line_read_digits(&zone, 2, &hours))
		return;
	log_line_read_char(&zone, ':');
	log_line_read_digits(&zone, 2, &minutes);
	out->offset_ms = (hours * 60 + minutes) * CLOCK_MINUTE_MS * (*r->s == '-' ? -1 : 1);
	out->has_zone = out->names_zone = true;
	r->s = zone.s;
}

/* "2026-12-20T08:40:23.449+0000", also with a blank for the T, and with "/" between the numbers. */
static bool log_line_read_iso(struct rest *r, struct log_line *out)
{
	int year, month, day;
	int64_t clock;
	struct rest at = *r;
	char between = log_line_left(r) > 4 && r->s[4] == '/' ? '/' : '-';
	if (!log_line_read_digits(&at, 4, &year) || !log_line_read_char(&at, between) ||
	    !log_line_read_digits(&at, 2, &month) || !log_line_read_char(&at, between) ||
	    !log_line_read_digits(&at, 2, &day) ||
	    !(log_line_read_char(&at, 'T') || log_line_read_char(&at, ' ')) ||
	    !log_line_read_clock(&at, &clock, &out->has_fraction) || month < 1 || month > 12 ||
	    day < 1 || day > 31)
		return false;
	out->has_year = true;
	out->local_ms = out->croatian_ms = log_line_date_ms(year, month, day) + clock;
	log_line_read_zone(&at, out);
	*r = at;
	return true;
}

/* "1797755765.449123": seconds since 1970, as of `journalctl -o short-unix`. */
static bool log_line_read_unix(struct rest *r, struct log_line *out)
{
	struct rest at = *r;
	int64_t seconds;
	if (log_line_left(r) < 12 || r->s[10] != '.' ||
	    !num_i64_bytes(r->s, 10, 0, INT64_MAX, &seconds))
		return false;
	at.s += 10;
	out->local_ms = out->croatian_ms = seconds * 1000 + log_line_read_fraction(&at);
	out->has_fraction = out->has_year = out->has_zone = true;
	*r = at;
	return true;
}

/* "Sat 2026-03-21 04:20:31 CET", of `journalctl -o short-full`: names of zones that mean one offset only. */
static void log_line_read_zone_name(struct rest *r, struct log_line *out)
{
	static const struct {
		const char *name;
		int minutes;
	} zones[] = {
		{ "UTC", 0 },    { "GMT", 0 },    { "WET", 0 },    { "WEST", 60 },  { "CET", 60 },
		{ "CEST", 120 }, { "EET", 120 },  { "EEST", 180 }, { "MSK", 180 },  { "EST", -300 },
		{ "EDT", -240 }, { "CDT", -300 }, { "MST", -420 }, { "MDT", -360 }, { "PST", -480 },
		{ "PDT", -420 }, { "JST", 540 },  { "KST", 540 },  { "AEST", 600 }, { "AEDT", 660 },
		{ "NZST", 720 }, { "NZDT", 780 }, { "SAST", 120 }, { "HKT", 480 },
	};
	log_line_skip_blanks(r);
	log_line_read_zone(r, out);
	const struct slice name = slice_before(log_line_rest(r), " ");
	r->s += name.len;
	for (size_t i = 0; i < ARRAY_SIZE(zones); i++) {
		if (!slice_is(name, zones[i].name))
			continue;
		out->has_zone = true;
		out->names_zone = i > 0;
		out->offset_ms = zones[i].minutes * CLOCK_MINUTE_MS;
	}
}

/* "2026 ", where that is no time of day, nor a host whose name is a number. */
static bool log_line_read_year(struct rest *r, int *year)
{
	struct rest at = *r;
	int value;
	if (!log_line_read_digits(&at, 4, &value) || value < 1970 || value >= 2100 ||
	    !log_line_read_char(&at, ' '))
		return false;
	*year = value;
	log_line_skip_blanks(&at);
	*r = at;
	return true;
}

/* "Dec 20 08:40:23", "Dec 1 08:40:23.449"; some programs write the year first, after the day, or last. */
static bool log_line_read_traditional(struct rest *r, struct log_line *out)
{
	struct rest at = *r;
	int day;
	int64_t clock;
	/* 1972 had a 29th of February. */
	int year = 1972;
	out->has_year = log_line_read_year(&at, &year);
	const char *name = at.s;
	/* No month contains these, but a line may begin with a long text that contains many. */
	while (at.s < at.end && !log_line_is_among(*at.s, " :-"))
		at.s++;
	size_t len = (size_t)(at.s - name);
	log_line_skip_blanks(&at);
	if (!log_line_read_digits(&at, 2, &day) && !log_line_read_digits(&at, 1, &day))
		return false;
	int croatian = log_month_croatian(name, len);
	int month = log_month(name, len);
	month = month == 0 ? croatian : month;
	if (month == 0)
		return false;
	log_line_skip_blanks(&at);
	out->has_year = out->has_year || log_line_read_year(&at, &year);
	if (day < 1 || day > 31 || !log_line_read_clock(&at, &clock, &out->has_fraction))
		return false;
	struct rest after = at;
	log_line_skip_blanks(&after);
	if (!out->has_year && log_line_read_year(&after, &year)) {
		out->has_year = true;
		at = after;
	}
	out->local_ms = log_line_date_ms(year, month, day) + clock;
	out->croatian_ms =
		croatian == 0 ? out->local_ms : log_line_date_ms(year, croatian, day) + clock;
	*r = at;
	return true;
}

/* Reads a word up to a blank or one of `ends`. */
static struct slice log_line_read_word(struct rest *r, const char *ends)
{
	log_line_skip_blanks(r);
	const char *begin = r->s;
	const char *s = begin;
	/* Most bytes are lowercase letters, which end no word. */
	while (s < r->end &&
	       (*s >= 'a' || (*s != ' ' && *s != '\t' && !log_line_is_among(*s, ends))))
		s++;
	r->s = s;
	return slice_between(begin, s);
}

/* "[110]", "(function@file.c:12)" */
static void log_line_skip_bracket(struct rest *r, char open, char close)
{
	log_line_skip_blanks(r);
	const char *end = log_line_peek(r) == open ? memchr(r->s, close, log_line_left(r)) : NULL;
	if (end != NULL)
		r->s = end + 1;
}

enum log_level log_level_named(struct slice word)
{
	static const struct {
		char name[9];
		enum log_level level;
	} levels[] = {
		{ "notice", LOG_ROUTINE }, { "info", LOG_ROUTINE },  { "warning", LOG_WARNS },
		{ "error", LOG_FAILS },    { "debug", LOG_ROUTINE }, { "trace", LOG_ROUTINE },
		{ "warn", LOG_WARNS },     { "err", LOG_FAILS },     { "crit", LOG_FAILS },
		{ "critical", LOG_FAILS }, { "alert", LOG_FAILS },   { "emerg", LOG_FAILS },
	};
	if (word.len < 3 || word.len >= sizeof(levels->name))
		return LOG_UNMARKED;
	for (size_t i = 0; i < ARRAY_SIZE(levels); i++) {
		if ((*word.s | 0x20) == *levels[i].name && levels[i].name[word.len] == '\0' &&
		    strncasecmp(word.s, levels[i].name, word.len) == 0 &&
		    word.s[word.len - 1] != '\0')
			return levels[i].level;
	}
	return LOG_UNMARKED;
}

/* A level in a message comes after a time, a process or a component at most. */
#define LEVEL_WITHIN 72

/* The level that the word before `end` names, if it is marked as one. "info:" also occurs within sentences. */
static enum log_level log_line_level_before(const char *begin, const char *end)
{
	static const char *const fatal[] = { "FATAL", "PANIC", NULL };
	const char *s = end;
	while (s > begin && (unsigned char)((s[-1] | 0x20) - 'a') < 26)
		s--;
	const struct slice word = slice_between(s, end);
	if (word.len < 3)
		return LOG_UNMARKED;
	const enum log_level level = log_level_named(word);
	if (level == LOG_UNMARKED)
		return slice_is_one_of(word, fatal) ? LOG_FAILS : LOG_UNMARKED;
	return level != LOG_ROUTINE || s == begin || *end != ':' ? level : LOG_UNMARKED;
}

/* The level of a line, also if its message begins with it: "ERROR: ", "nginx: [emerg] ", "2026-03-02 10:00:01 UTC [7] FATAL: ". */
static enum log_level log_line_level(const struct log_line *line)
{
	enum log_level level = line->level;
	const char *text = line->text.s;
	const size_t len = MIN(line->text.len, LEVEL_WITHIN);
	for (size_t i = 3; i < len && level == LOG_UNMARKED; i++) {
		if (text[i] == ':' || text[i] == ']' || text[i] == '>')
			level = log_line_level_before(text, text + i);
	}
	return level;
}

static bool log_line_is_function(struct slice word)
{
	for (size_t i = 0; i < word.len; i++) {
		if (!isalnum((unsigned char)word.s[i]) && word.s[i] != '_')
			return false;
	}
	return word.len > 0 && (slice_has(word, "_") || slice_is(word, "main"));
}

/* "notice: ", and in old versions the function: "notice: crm_update_peer_state:\t" */
static void log_line_read_level(struct rest *r, struct log_line *out)
{
	struct rest at = *r;
	struct slice word = log_line_read_word(&at, ":");
	const enum log_level level = log_level_named(word);
	if (level == LOG_UNMARKED)
		return;
	out->level = level;
	log_line_read_char(&at, ':');
	log_line_skip_blanks(&at);
	*r = at;
	word = log_line_read_word(&at, ":");
	/* "web_start_0:812:stderr [ … ]" does not begin with a function. */
	if (!log_line_is_function(word) || !log_line_read_char(&at, ':') ||
	    !isspace((unsigned char)log_line_peek(&at)))
		return;
	log_line_skip_blanks(&at);
	*r = at;
}

/* "[WARNING]  (206) : ", "[ALERT] 353/083747 (206) : ": HAProxy on its standard error. */
static void log_line_read_haproxy(struct rest *r, struct log_line *out)
{
	struct rest at = *r;
	log_line_skip_bracket(&at, '[', ']');
	if (at.s == r->s || log_line_left(&at) == 0)
		return;
	const struct slice level =
		slice_trim_right(slice_trim_left(slice_between(r->s, at.s), " \t["), "]");
	log_line_skip_blanks(&at);
	if (ascii_is_digit(log_line_peek(&at)))
		log_line_read_word(&at, "(");
	const char *before = at.s;
	log_line_skip_bracket(&at, '(', ')');
	log_line_skip_blanks(&at);
	if (at.s == before || !log_line_read_char(&at, ':'))
		return;
	out->level = log_level_named(level);
	log_line_skip_blanks(&at);
	*r = at;
}

/* Reads the time; without one, `r` stays as it is. Some programs write the day of the week first. */
static bool log_line_read_time(struct rest *r, struct log_line *out)
{
	static const char days[] = "MonTueWedThuFriSatSun";
	struct rest at = *r;
	*out = (struct log_line){ .local_ms = 0 };
	if (log_line_read_iso(r, out) || log_line_read_traditional(r, out) ||
	    log_line_read_unix(r, out))
		return true;
	for (size_t day = 0; day < 7 && log_line_left(r) > 4 && r->s[3] == ' '; day++) {
		if (memcmp(r->s, days + 3 * day, 3) != 0)
			continue;
		at.s += 4;
		bool full = log_line_read_iso(&at, out);
		if (full && !out->has_zone)
			log_line_read_zone_name(&at, out);
		if (!full && !log_line_read_traditional(&at, out))
			return false;
		*r = at;
		return true;
	}
	return false;
}

/* Skips text that can be in front of the time: the zeros that a power cut leaves in a file, blanks, the CR of a serial console, and the
 * priority of a syslog. Returns whether that is "<29>1 ", of RFC 5424. */
static bool log_line_skip_front(struct rest *r)
{
	while (r->s < r->end && (*r->s == '\0' || isspace((unsigned char)*r->s)))
		r->s++;
	const char *priority = r->s;
	log_line_skip_bracket(r, '<', '>');
	if (r->s == priority || !slice_begins(log_line_rest(r), "1 "))
		return false;
	r->s += 2;
	return true;
}

/* Skips to the next place where a line can begin after the file and number that grep writes in front, without a blank: "messages:812:Dec 20
 * 08:40:23 …" */
static bool log_line_skip_grep(struct rest *r)
{
	while (r->s < r->end && *r->s != ' ') {
		if (strchr(":-", *r->s++) != NULL && isalnum((unsigned char)log_line_peek(r)))
			return true;
	}
	return false;
}

/* Whether the rest has all parts of a line: a time in a text is not followed by a host and a program. */
static bool log_line_is_whole(struct rest at)
{
	struct log_line line;
	if (!log_line_read_time(&at, &line))
		return false;
	log_line_read_word(&at, "");
	log_line_read_word(&at, "[:");
	log_line_skip_blanks(&at);
	return log_line_peek(&at) == '[' || log_line_peek(&at) == ':';
}

/* Skips the time of the line itself, in front of which a central log or a tool has put its own, and maybe its host. */
static void log_line_skip_own_time(struct rest *r)
{
	struct rest at = *r;
	struct log_line own;
	for (int i = 0; i < 2; i++) {
		log_line_skip_blanks(&at);
		struct rest line = at;
		if (log_line_is_whole(at) && log_line_read_time(&line, &own)) {
			*r = line;
			return;
		}
		log_line_read_word(&at, "[:");
		if (at.s < at.end && *at.s != ' ')
			return;
	}
}

/* Skips the word that a tool writes in front of each line: a container, "[pod/haproxy-0/haproxy] " of kubectl and "haproxy-1 | " of
 * compose, a node, "node1: " of clush, or the number of the line. */
static void log_line_skip_word(struct rest *r)
{
	struct rest at = *r;
	log_line_skip_bracket(&at, '[', ']');
	bool is_container = at.s > r->s;
	if (!is_container) {
		log_line_read_word(&at, "");
		log_line_skip_blanks(&at);
		is_container = log_line_read_char(&at, '|');
	}
	log_line_skip_blanks(&at);
	if (is_container || log_line_is_whole(at))
		*r = at;
}

/* Skips the text that a collector of logs adds after its own time: Docker and Kubernetes, there also "stderr F", and Loki
 * with its labels, "{app=\"haproxy\"}". The program's own line follows. False: there is no collector, and `time` is the
 * line's own. */
static bool log_line_skip_collector(struct rest *r, const char *time)
{
	static const char *const streams[] = { "stdout F", "stderr F", "stdout P", "stderr P" };
	struct rest at = *r;
	/* Whether a time is in nanoseconds, which only containers write. */
	const char *point = memchr(time, '.', (size_t)(r->s - time));
	size_t digits = point == NULL ? 0 : slice_digits(slice_between(point + 1, r->s));
	bool is = digits > 6 || log_line_read_char(&at, '\t');
	log_line_skip_blanks(&at);
	for (size_t i = 0; i < ARRAY_SIZE(streams); i++) {
		size_t len = strlen(streams[i]);
		if (log_line_left(&at) <= len || memcmp(at.s, streams[i], len) != 0)
			continue;
		at.s += len;
		is = true;
	}
	const char *labels = at.s;
	log_line_skip_bracket(&at, '{', '}');
	if (!is && at.s == labels)
		return false;
	log_line_skip_blanks(&at);
	*r = at;
	return true;
}

/* Finds the program for a unit, which `journalctl -o with-unit` writes instead: "corosync.service", "init.scope" for systemd, and the
 * session in which somebody typed a command. */
static struct slice log_line_unit_program(struct slice unit)
{
	if (slice_ends(unit, ".service"))
		unit.len -= strlen(".service");
	else if (slice_ends(unit, ".scope") && slice_begins(unit, "init"))
		unit = slice_of("systemd");
	else if (slice_ends(unit, ".scope") && slice_begins(unit, "session-"))
		unit = slice_of("sudo");
	return unit;
}

/* "crmd[1147]: ", "pacemaker-controld [1147] (peer_update_callback) ", formerly "crmd: [1147]: ". RFC 5424 has "crmd 1147 - - ". */
static bool log_line_read_program(struct rest *r, struct log_line *out, bool rfc5424)
{
	out->program = log_line_read_word(r, "[:");
	/* "daemon.notice crmd[1147]: " */
	if (log_line_peek(r) == ' ' && memchr(out->program.s, '.', out->program.len) != NULL) {
		out->level = log_level_named(slice_after(out->program, "."));
		out->program = log_line_read_word(r, "[:");
	}
	out->program = log_line_unit_program(out->program);
	if (out->program.len == 0)
		return false;
	if (rfc5424) {
		log_line_read_word(r, ""); /* process id */
		log_line_read_word(r, ""); /* message id */
		log_line_skip_blanks(r);
		/* "-", or "[timeQuality tzKnown=\"1\"][origin ip=\"192.0.2.1\"]" */
		log_line_read_char(r, '-');
		for (const char *at = NULL; r->s != at && log_line_peek(r) == '[';) {
			at = r->s;
			log_line_skip_bracket(r, '[', ']');
		}
		return true;
	}
	log_line_skip_bracket(r, '[', ']');
	log_line_read_char(r, ':');
	/* corosync has the name of a component there: "[TOTEM ]" */
	if (log_line_left(r) > 2 && memcmp(r->s, " [", 2) == 0 && isdigit((unsigned char)r->s[2])) {
		log_line_skip_bracket(r, '[', ']');
		log_line_read_char(r, ':');
	}
	/* keepalived's message begins with its instance: "(shop) Entering FAULT STATE" */
	if (!slice_begins(out->program, "Keepalived"))
		log_line_skip_bracket(r, '(', ')');
	return true;
}

/* Reads the time. After that of a collector, which knows the zone, the program's own may follow. `*bare`: only a message follows. */
static bool log_line_read_times(struct rest *r, struct log_line *out, bool *rfc5424, bool *bare)
{
	struct log_line own;
	const char *begin = r->s;
	bool timed = log_line_read_time(r, out);
	if (!timed)
		log_line_skip_word(r);
	while (!timed) {
		begin = r->s;
		timed = log_line_read_time(r, out);
		if (!timed && !log_line_skip_grep(r))
			return false;
	}
	*bare = log_line_skip_collector(r, begin);
	/* A table with the host in a column of its own is no log. */
	if (!*bare && log_line_peek(r) == ',')
		return false;
	if (!*bare) {
		log_line_skip_own_time(r);
		return true;
	}
	*rfc5424 = log_line_skip_front(r);
	*bare = !log_line_read_time(r, &own);
	return true;
}

/* "[WARNING] 353/083747 (206) : ": the day of the year and the time, with which HAProxy began its lines up to 2.3. Only its message follows. */
static bool log_line_read_day(struct rest *r, struct log_line *out)
{
	struct rest at = *r;
	int day, clock;
	log_line_skip_bracket(&at, '[', ']');
	log_line_skip_blanks(&at);
	if (at.s == r->s || !log_line_read_digits(&at, 3, &day) || !log_line_read_char(&at, '/') ||
	    !log_line_read_digits(&at, 6, &clock) || !log_line_read_char(&at, ' '))
		return false;
	log_line_skip_bracket(&at, '(', ')');
	log_line_skip_blanks(&at);
	if (!log_line_read_char(&at, ':'))
		return false;
	*out = (struct log_line){ .local_ms = day * CLOCK_DAY_MS +
					      clock / 10000 * 60 * CLOCK_MINUTE_MS +
					      clock / 100 % 100 * CLOCK_MINUTE_MS +
					      clock % 100 * 1000 };
	out->croatian_ms = out->local_ms;
	out->level = log_level_named(slice_before(slice_between(r->s + 1, r->end), "]"));
	*r = at;
	return true;
}

/* "notice " or "daemon.notice " in front of the host, as some rsyslog templates have it. A host
 * with such a name is followed by the program alone. */
static void log_line_read_priority(struct rest *r, struct log_line *out)
{
	const char *dot = memrchr(out->host.s, '.', out->host.len);
	const enum log_level level =
		log_level_named(dot == NULL ? out->host : slice_between(dot + 1, r->s));
	if (level == LOG_UNMARKED)
		return;
	struct rest at = *r;
	const struct slice host = log_line_read_word(&at, "[:");
	const struct rest program = at;
	if (log_line_read_word(&at, "[:").len == 0 || at.s == at.end || *at.s == ' ')
		return;
	out->level = level;
	out->host = host;
	*r = program;
}

/* Reads the host and the program. */
static bool log_line_read_writer(struct rest *r, struct log_line *out, bool rfc5424)
{
	log_line_skip_bracket(r, '[', ']');
	out->host = log_line_read_word(r, "");
	log_line_read_priority(r, out);
	/* keepalived in a container has only the year there: "Wed Dec 23 02:14:07 2026: " */
	if (slice_digits(out->host) == 4 && slice_is(slice_skip(out->host, 4), ":")) {
		out->host = out->program = (struct slice){ r->s, 0 };
		return true;
	}
	/* `journalctl --no-hostname` */
	if (out->host.len > 1 && slice_ends(out->host, ":")) {
		r->s = out->host.s;
		out->host.len = 0;
	}
	/* corosync 1 names no host: "corosync [TOTEM ] A processor failed" */
	if (slice_is(out->host, "corosync") && slice_begins(log_line_rest(r), " [")) {
		out->program = out->host;
		out->host.len = 0;
		return true;
	}
	return log_line_read_program(r, out, rfc5424);
}

static bool log_line_read_message(struct rest *r, struct log_line *out)
{
	log_line_skip_blanks(r);
	/* If an agent such as "apache(web)" writes a level, that is part of its message. */
	if (memchr(out->program.s, '(', out->program.len) == NULL)
		log_line_read_level(r, out);
	log_line_read_haproxy(r, out);
	const struct slice text = log_line_rest(r);
	out->text = slice_before(text, " | ");
	out->details = slice_after(slice_skip(text, out->text.len), " | ");
	/* Without the rest of this pipeline, the password in it could not be recognized. */
	if (secret_is_password_reader(out->details.s, out->details.len)) {
		out->text = text;
		out->details.len = 0;
	}
	out->level = log_line_level(out);
	return out->text.len > 0;
}

bool log_line_split_message(struct slice message, bool has_program, struct log_line *out)
{
	struct rest r = { message.s, message.s + message.len };
	out->program = (struct slice){ r.s, 0 };
	out->level = LOG_UNMARKED;
	if (has_program && !log_line_read_program(&r, out, false))
		return false;
	return log_line_read_message(&r, out);
}

/* "<27>": the severity is in the lowest three bits. */
static enum log_level log_line_priority_level(struct slice line)
{
	const size_t digits = slice_begins(line, "<") ? slice_digits(slice_skip(line, 1)) : 0;
	if (digits == 0 || digits > 3)
		return LOG_UNMARKED;
	const int32_t severity = num_digits(line.s + 1, digits) % 8;
	if (severity > 4)
		return LOG_ROUTINE;
	return severity == 4 ? LOG_WARNS : LOG_FAILS;
}

bool log_line_split(const char *line, size_t len, struct log_line *out)
{
	/* Editors and Windows add blanks at the end. */
	len = slice_trim_right((struct slice){ line, len }, SLICE_WHITESPACE).len;
	struct rest r = { line, line + len };
	bool rfc5424 = log_line_skip_front(&r);
	bool bare = log_line_read_day(&r, out);
	if (!bare && (log_line_left(&r) < 16 || !log_line_read_times(&r, out, &rfc5424, &bare)))
		return false;
	if (bare)
		out->host = out->program = (struct slice){ r.s, 0 };
	else if (!log_line_read_writer(&r, out, rfc5424))
		return false;
	if (out->level == LOG_UNMARKED)
		out->level = log_line_priority_level((struct slice){ line, len });
	return log_line_read_message(&r, out);
}

/* Whether a word is "FILE.c:LINE", "FILE.c:FUNCTION:LINE" or "FUNCTION". "main" can be the first word of a message. */
static bool log_corosync_is_location(struct slice word)
{
	return (log_line_is_function(word) && !slice_is(word, "main")) ||
	       (slice_has(word, ".c:") && isdigit((unsigned char)word.s[word.len - 1]));
}

void log_corosync_drop_location(struct log_line *line, struct arena *arena)
{
	const struct slice text = line->text;
	if (!slice_is(line->program, "corosync") || !slice_begins(text, "["))
		return;
	const struct slice behind = slice_after(text, "] ");
	const struct slice rest = slice_after(behind, " ");
	if (rest.s != NULL && log_corosync_is_location(slice_before(behind, " ")))
		line->text = slice_of(arena_printf(arena, "%.*s%.*s", (int)(behind.s - text.s),
						   text.s, (int)rest.len, rest.s));
}
