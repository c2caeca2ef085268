/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/sanitize/complaints.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "parsers/sanitize/haproxy_cfg.h"
#include "parsers/sanitize/haproxy_typos.h"
#include "parsers/sanitize/keepalived_conf.h"
#include "parsers/sanitize/newer_keywords.h"

const struct conf_daemon_names conf_daemons[CONF_DAEMON_COUNT] = {
	[CONF_COROSYNC] = { "corosync", "corosync.conf", "corosync -t", "corosync" },
	[CONF_HAPROXY] = { "HAProxy", "haproxy.cfg", "haproxy -c", "haproxy" },
	[CONF_KEEPALIVED] = { "keepalived", "keepalived.conf", "keepalived -t", "keepalived" },
};

/* The first rule of a table whose words are in a message grades it. The last one has none. */
struct complaint_rule {
	const char *words;
	enum complaint_grade grade;
};

static const struct complaint_rule haproxy_alerts[] = {
	{ "found in configuration", COMPLAINT_NOISE },
	{ "Failed to initialize server(s) addr", COMPLAINT_NOISE }, /* follows each one's alert */
	{ "supported anymore", COMPLAINT_OUTDATED },
	{ "supported any more", COMPLAINT_OUTDATED },
	{ "exist anymore", COMPLAINT_OUTDATED },
	{ "no longer supported", COMPLAINT_OUTDATED },
	{ "hiding headers or body", COMPLAINT_OUTDATED }, /* in "option httpchk" */
	{ "supports numbers from 1 to 1", COMPLAINT_OUTDATED }, /* a process of nbproc */
	{ "keyword 'reqisetbe'", COMPLAINT_OUTDATED },
	{ "keyword 'reqsetbe'", COMPLAINT_OUTDATED },
	{ "keyword 'debug' in 'global'", COMPLAINT_OUTDATED },
	{ "option 'http-use-htx'", COMPLAINT_OUTDATED },
	{ "use the 'bind' keyword for listening", COMPLAINT_OUTDATED },
	{ "'listen' or 'defaults' expected", COMPLAINT_NOISE }, /* follows a refused section */
	{ "socket for nameserver", COMPLAINT_UNDECIDED },
	{ "too many fatal errors", COMPLAINT_UNDECIDED },
	{ "keyword 'tune.zlib.", COMPLAINT_UNDECIDED },
	{ "keyword 'wurfl-", COMPLAINT_UNDECIDED },
	{ "keyword '51degrees-", COMPLAINT_UNDECIDED },
	{ "keyword 'deviceatlas-", COMPLAINT_UNDECIDED },
	{ "'listen' cannot handle unexpected argument", COMPLAINT_OUTDATED },
	{ "build options", COMPLAINT_UNDECIDED },
	{ "not compiled", COMPLAINT_UNDECIDED },
	{ "unsupported protocol", COMPLAINT_UNDECIDED },
	{ "ut of memory", COMPLAINT_UNDECIDED },
	{ " to allocate", COMPLAINT_UNDECIDED },
	{ "unable to find local peer", COMPLAINT_UNDECIDED },
	{ "", COMPLAINT_REFUSAL },
};

static const struct complaint_rule haproxy_warnings[] = {
	/* review has its own checks. */
	{ "missing timeouts", COMPLAINT_NOISE },
	{ "has the same name as frontend", COMPLAINT_NOISE },
	{ "has the same name as backend", COMPLAINT_NOISE },
	/* These follow from this host, or from what the copy leaves out. */
	{ "Removing incomplete section", COMPLAINT_NOISE },
	{ "has no nameservers", COMPLAINT_NOISE },
	{ "has no log address", COMPLAINT_NOISE },
	{ "number of threads", COMPLAINT_NOISE },
	{ "was started as", COMPLAINT_NOISE },
	/* Options in a defaults section also reach the proxies that have no use for them. */
	{ "Falling back to 'option tcplog", COMPLAINT_REMARK },
	{ "as it requires HTTP mode", COMPLAINT_REMARK }, /* of rules: "as they require" */
	{ "directive is ignored in backends", COMPLAINT_REMARK },
	{ "which was already specified", COMPLAINT_REMARK },
	{ "overrides previous", COMPLAINT_REMARK },
	{ "deprecated", COMPLAINT_REMARK },
	{ "will still be processed before", COMPLAINT_REMARK },
	{ "has no frontend capability", COMPLAINT_REMARK },
	{ "", COMPLAINT_WARNING },
};

static const struct complaint_rule keepalived_messages[] = {
	/* These follow from this host, or from the confinement. */
	{ "netlink", COMPLAINT_NOISE },
	{ "Disabling track script", COMPLAINT_NOISE },
	{ "Unable to set", COMPLAINT_NOISE },
	{ "Cannot find an IP address", COMPLAINT_NOISE },
	{ "not supported by kernel", COMPLAINT_NOISE },
	{ "does not support multicast", COMPLAINT_NOISE },
	{ "since interface does not support", COMPLAINT_NOISE },
	{ "only supported on Ethernet", COMPLAINT_NOISE },
	{ "Routing table", COMPLAINT_NOISE },
	{ "Invalid smtp server", COMPLAINT_NOISE },
	{ "not supported, using nftables", COMPLAINT_NOISE },
	{ "Invalid user/group", COMPLAINT_NOISE },
	/* review has its own check, which allows for included files. */
	{ "not found, ignoring", COMPLAINT_NOISE },
	{ "ignoring tracked script", COMPLAINT_NOISE },
	{ "ignoring tracked file", COMPLAINT_NOISE },
	{ "script_security not enabled", COMPLAINT_REMARK },
	{ "cannot track route", COMPLAINT_REMARK },
	{ "since own interface", COMPLAINT_REMARK },
	{ "Rule has no preference", COMPLAINT_REMARK },
	{ "outside range [0.000001", COMPLAINT_REMARK },
	{ "_interval '0' is invalid", COMPLAINT_REMARK },
	{ "MASTER must match being address owner", COMPLAINT_REMARK },
	{ "does not support authentication", COMPLAINT_REMARK },
	{ "protocol will be ignored", COMPLAINT_REMARK },
	{ "Initial state master is incompatible", COMPLAINT_REMARK },
	{ "defaulting to BACKUP", COMPLAINT_REMARK }, /* the priorities elect the master */
	{ "no forwarding method set", COMPLAINT_REMARK },
	{ "Truncating auth_pass", COMPLAINT_REMARK },
	{ "deprecated", COMPLAINT_REMARK },
	{ "has only 1 virtual router", COMPLAINT_REMARK },
	{ "at least one is sensible", COMPLAINT_REMARK },
	{ "Unknown keyword 'nat_mask'", COMPLAINT_REMARK },
	{ "virtual router id must be set", COMPLAINT_REFUSAL },
	{ "Unknown interface!", COMPLAINT_REFUSAL },
	{ "at least one is required", COMPLAINT_REFUSAL },
	{ "Unicast peers are not supported", COMPLAINT_REFUSAL },
	{ "must have unicast_src_ip or interface", COMPLAINT_REFUSAL },
	{ "duplicate VRID", COMPLAINT_REFUSAL },
	{ "both use VRID", COMPLAINT_REFUSAL },
	{ "", COMPLAINT_WARNING },
};

static const struct complaint_rule corosync_messages[] = {
	{ "exiting", COMPLAINT_NOISE },
	{ "Please migrate", COMPLAINT_NOISE },
	{ "failed to parse ", COMPLAINT_UNDECIDED },
	{ "No valid name found", COMPLAINT_UNDECIDED },
	{ "No valid address found", COMPLAINT_UNDECIDED },
	{ "is not found in /etc/", COMPLAINT_UNDECIDED },
	{ "compression model", COMPLAINT_UNDECIDED },
	{ "crypto model", COMPLAINT_UNDECIDED },
	{ "deprecated", COMPLAINT_REMARK },
	{ "is used together with nodelist", COMPLAINT_REMARK },
	{ "", COMPLAINT_REFUSAL },
};

static enum complaint_grade complaints_grade(const struct complaint_rule *rule, const char *text)
{
	while (strstr(text, rule->words) == NULL)
		rule++;
	return rule->grade;
}

const char *complaints_locate(const struct complaints *all, size_t *line)
{
	const struct complaint_file *files = all->files.items;
	size_t count = all->files.count;
	while (count > 0 && files[count - 1].first_line > *line)
		count--;
	if (count == 0)
		return NULL;
	*line -= files[count - 1].first_line - 1;
	return files[count - 1].name;
}

static void complaints_put_place(const struct complaints *all, size_t line, struct bytes *text)
{
	const char *file = complaints_locate(all, &line);
	if (file != NULL)
		bytes_printf(text, "%s ", file);
	bytes_printf(text, "line %zu", line);
}

/* Sets the line from the first "PATH:12" or "Line 12", and the text without the path. */
static void complaints_set_text(struct complaint *complaint, const char *s, const char *path,
				const struct complaints *all)
{
	struct arena *arena = all->arena;
	struct bytes text = { 0 };
	if (text_has_prefix(s, "(Line "))
		s = arena_printf(arena, "(%s: %s", path, s + 1);
	for (const char *place; (place = strstr(s, path)) != NULL;) {
		char *rest;
		const char *after = place + strlen(path);
		after += text_has_prefix(after, ": Line") ? strlen(": Line") : *after == ':';
		const size_t line = strtoul(after, &rest, 10);
		bytes_append(&text, s, (size_t)(place - s));
		if (complaint->line == 0 &&
		    text_is_choice("[|(|parsing [|Parsing [|parser error: ", text.data)) {
			bytes_reset(&text);
			rest += strspn(rest, "]): ");
		} else {
			complaints_put_place(all, line, &text);
		}
		if (complaint->line == 0)
			complaint->line = line;
		s = rest;
	}
	bytes_append_string(&text, s);
	while (text.len > 0 && strchr(".: ", text.data[text.len - 1]) != NULL)
		bytes_truncate(&text, text.len - 1);
	complaint->text = arena_take(arena, &text);
}

static const char *complaints_after(const char *s, const char *words)
{
	const char *at = strstr(s, words);
	return at == NULL ? s : at + strlen(words);
}

/* The functions for each daemon set the grade of a line, and return its message. */

/* "[ALERT] (7) : config : parsing [PATH:12] : TEXT" */
static const char *complaints_of_haproxy(const char *line, enum complaint_grade *grade)
{
	if (text_has_prefix(line, "[ALERT]"))
		*grade = complaints_grade(haproxy_alerts, line);
	else if (text_has_prefix(line, "[WARNING]"))
		*grade = complaints_grade(haproxy_warnings, line);
	return complaints_after(complaints_after(line, " : "), "config : ");
}

/* "parser error: PATH:12: TEXT", "Dec 21 09:05:00 error   [MAIN  ] TEXT" */
static const char *complaints_of_corosync(const char *line, enum complaint_grade *grade)
{
	const bool is_warning = strstr(line, "warning [") != NULL;
	if (is_warning || strstr(line, "error   [") != NULL)
		line = complaints_after(line, "] ");
	else if (!text_has_prefix(line, "parse"))
		return line;
	*grade = complaints_grade(corosync_messages, line);
	if (is_warning && *grade == COMPLAINT_REFUSAL)
		*grade = COMPLAINT_WARNING;
	return complaints_after(line, "parse error in config: ");
}

/* "(PATH: Line 12) TEXT" */
static const char *complaints_of_keepalived(const char *line, enum complaint_grade *grade)
{
	*grade = complaints_grade(keepalived_messages, line);
	return line;
}

/* A message's grade and text, without the name of its proxy, server or instance. */
static const char *complaints_key(const struct complaint *complaint, struct arena *arena)
{
	const char *s = complaint->text;
	struct bytes key = { 0 };
	bytes_printf(&key, "%d ", (int)complaint->grade);
	if (text_has_prefix_of("(|'server |'bind ", s))
		s += 1 + strcspn(s + 1, ")'");
	while (*s != '\0') {
		if (text_has_prefix_of("Proxy '|proxy '|frontend '|backend '", s)) {
			s += strcspn(s, "'") + 1;
			s += strcspn(s, "'");
		} else {
			bytes_append(&key, s++, 1);
		}
	}
	return arena_take(arena, &key);
}

/* The first quoted word after `sign`, without its arguments; "" if there is none. */
static const char *complaints_quoted(const char *text, const char *sign, struct arena *arena)
{
	const char *word = text_or(strchr(text_or(strstr(text, sign), ""), '\''), "'") + 1;
	return arena_strndup(arena, word, strcspn(word, "'("));
}

static const char *complaints_line(const struct complaints *all, size_t number)
{
	return ((const char *const *)all->lines.items)[number - 1];
}

/* Whether a line is indented below an unknown word, which may be the name of a new section. */
static bool complaints_is_in_newer_section(const struct complaints *all, size_t number)
{
	size_t head = number;
	while (head > 1 && strchr(" \t\r\n#", *complaints_line(all, head)) != NULL)
		head--;
	return head < number &&
	       map_get(&all->newer_sections, arena_printf(all->arena, "%zu", head)) != MAP_NONE;
}

/* Regrades HAProxy's refusal of what a newer version has or may have added, and of what depends on
 * that. */
static enum complaint_grade complaints_allow_for_newer(struct complaints *all,
						       const struct complaint *said)
{
	if (said->line == 0 || said->line > all->lines.count)
		return COMPLAINT_REFUSAL;
	/* Before 2.2, HAProxy does not print its version with an alert. */
	const char *version = text_or(all->version, "2.0");
	struct arena *arena = all->arena;
	const char *line = complaints_line(all, said->line);
	const char *sign = strstr(said->text, "unknown ") != NULL ? "unknown " : "got '";
	const char *missing = complaints_quoted(said->text, "no such ACL", arena);
	enum complaint_grade grade = COMPLAINT_UNKNOWN_WORD;
	if (newer_keywords_is_haproxy_word(complaints_quoted(said->text, sign, arena), version) ||
	    newer_keywords_is_haproxy_line(line, version) ||
	    map_get(&all->newer_acls, missing) != MAP_NONE ||
	    complaints_is_in_newer_section(all, said->line))
		grade = COMPLAINT_UNDECIDED;
	else if (all->known_words == NULL ||
		 !haproxy_typos_may_be_newer(said->text, line, all->known_words, arena))
		return COMPLAINT_REFUSAL;
	const char *acl = complaints_quoted(said->text, "parsing ACL", arena);
	if (*acl != '\0')
		map_add(&all->newer_acls, acl, 0);
	const char *word = haproxy_typos_find_word(said->text, line, arena);
	if (grade == COMPLAINT_UNKNOWN_WORD && *word != '\0' && text_has_prefix(line, word))
		map_add(&all->newer_sections, arena_printf(arena, "%zu", said->line), 0);
	return grade;
}

static enum complaint_grade complaints_regrade(struct complaints *all, const struct complaint *said)
{
	if (all->daemon == CONF_KEEPALIVED && newer_keywords_is_keepalived_word(complaints_quoted(
						      said->text, "Unknown keyword", all->arena)))
		return COMPLAINT_UNDECIDED;
	if (all->daemon == CONF_HAPROXY && said->grade == COMPLAINT_REFUSAL)
		return complaints_allow_for_newer(all, said);
	return said->grade;
}

static bool complaints_has_any(const char *text, const char *choices)
{
	for (; *text != '\0'; text++) {
		if (text_has_prefix_of(choices, text))
			return true;
	}
	return false;
}

static int complaints_by_number(const void *a, const void *b)
{
	const size_t x = *(const size_t *)a;
	const size_t y = *(const size_t *)b;
	return (x > y) - (x < y);
}

/* Whether HAProxy would refuse the file as it has refused the copy. It parses from the top, and
 * then validates the whole. Once the two differ, these are proven:
 *
 * - an error in a line that it got as it is, with no gap above it
 * - an error in a line's own syntax
 * - a wrong name or mode, since the copy keeps those */
static bool complaints_is_proven(const struct complaints *all, const struct complaint *said,
				 bool is_parsing)
{
	static const char syntax[] = "unknown |unexpected |expects |only supports |unmatched |"
				     "out of section|Missing LF|NUL character";
	static const char names[] = "no such ACL|required default_backend|required use_backend|"
				    "required resolvers|has the same name|was already defined|"
				    "tries to use incompatible|unable to find backend";
	const struct haproxy_cfg *copy = all->copy;
	if (all->withheld.count == 0 && copy->first_gap == 0)
		return true;
	if (complaints_has_any(said->text, names))
		return !copy->lacks_names;
	if (!is_parsing)
		return false;
	const bool is_changed = all->withheld.count > 0 &&
				bsearch(&said->line, all->withheld.items, all->withheld.count,
					sizeof(size_t), complaints_by_number) != NULL;
	const bool is_above_gaps =
		copy->first_gap == 0 || (said->line > 0 && said->line < copy->first_gap);
	return (is_above_gaps && !is_changed) || complaints_has_any(said->text, syntax);
}

/* Regrades what HAProxy reports about a reduced copy, and notes the lines that it stopped at. */
static void complaints_weigh(struct complaints *all, struct complaint *said, bool is_parsing)
{
	if (said->grade == COMPLAINT_REFUSAL && !complaints_is_proven(all, said, is_parsing))
		said->grade = COMPLAINT_UNPROVEN;
	/* What a warning misses may be in a gap. */
	if (said->grade == COMPLAINT_WARNING && all->copy->first_gap > 0 &&
	    complaints_has_any(said->text, "without |has no |missing |no cookie|needs "))
		said->grade = COMPLAINT_NOISE;
	all->is_refused |= said->grade == COMPLAINT_REFUSAL;
	if (is_parsing && said->line > 0 &&
	    (said->grade == COMPLAINT_OUTDATED || said->grade == COMPLAINT_UNDECIDED ||
	     said->grade == COMPLAINT_UNKNOWN_WORD || said->grade == COMPLAINT_UNPROVEN)) {
		VEC_PUSH(&all->excused, size_t, said->line);
		vec_sort(&all->excused, sizeof(size_t), complaints_by_number);
	}
}

static void complaints_add(struct complaints *all, const char *line, const char *path,
			   bool is_parsing)
{
	struct complaint new = { .daemon = all->daemon,
				 .grade = COMPLAINT_NOISE,
				 .is_quoted = true };
	if (all->daemon == CONF_HAPROXY)
		line = complaints_of_haproxy(line, &new.grade);
	else if (all->daemon == CONF_COROSYNC)
		line = complaints_of_corosync(line, &new.grade);
	else
		line = complaints_of_keepalived(line, &new.grade);
	if (new.grade == COMPLAINT_NOISE)
		return;
	complaints_set_text(&new, line, path, all);
	new.is_reference = strcasestr(line, "unable to find") != NULL;
	if (all->daemon == CONF_KEEPALIVED && new.line >= KEEPALIVED_CONF_ADDED_LINES)
		new.line -= KEEPALIVED_CONF_ADDED_LINES;
	new.grade = complaints_regrade(all, &new);
	if (all->copy != NULL)
		complaints_weigh(all, &new, is_parsing);
	if (new.grade == COMPLAINT_NOISE)
		return;

	/* keepalived reads the file once for each of its processes. */
	if (!map_add(&all->seen, arena_printf(all->arena, "%zu\n%s", new.line, new.text), 0))
		return;
	const size_t at =
		map_add_or_get(&all->seen, complaints_key(&new, all->arena), all->items.count);
	if (at == all->items.count)
		VEC_PUSH(&all->items, struct complaint, new);
	else
		((struct complaint *)all->items.items)[at].repeats++;
}

void complaints_read(struct complaints *all, const char *output, const char *path, const char *only)
{
	const char *version = complaints_after(output, "haproxy version is ");
	if (version != output)
		all->version = arena_strndup(all->arena, version, strspn(version, "0123456789."));
	const bool is_parsing = strstr(output, "Error(s) found in configuration file") != NULL;
	for (char *rest = arena_strdup(all->arena, output); rest != NULL;) {
		const char *line = strsep(&rest, "\n");
		if (*line != '\0' && strstr(line, text_or(only, "")) != NULL)
			complaints_add(all, line, path, is_parsing);
	}
}

static const char *complaints_next_line(const char *s)
{
	s += strcspn(s, "\n");
	return s + (*s == '\n');
}

void complaints_compare(struct complaints *all, const char *file, const char *copy)
{
	for (size_t i = 0; all->daemon == CONF_KEEPALIVED && i < KEEPALIVED_CONF_ADDED_LINES; i++)
		copy = complaints_next_line(copy);
	all->lines.count = 0;
	all->withheld.count = 0;
	for (size_t number = 1; *file != '\0'; number++) {
		const size_t len = strcspn(file, "\r\n");
		const bool is_comment = strchr(all->daemon == CONF_KEEPALIVED ? "#!" : "#",
					       file[strspn(file, " \t")]) != NULL;
		if (!is_comment && strncmp(file, copy, len) != 0)
			VEC_PUSH(&all->withheld, size_t, number);
		VEC_PUSH(&all->lines, const char *, file);
		file = complaints_next_line(file);
		copy = complaints_next_line(copy);
	}
}

void complaints_done(struct complaints *all)
{
	vec_done(&all->items);
	vec_done(&all->lines);
	vec_done(&all->withheld);
	vec_done(&all->excused);
	map_done(&all->seen);
	map_done(&all->newer_acls);
	map_done(&all->newer_sections);
}
