/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the messages of a daemon's configuration check, and rates how serious each is. */

#include "parsers/sanitize/conf_messages.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/lines.h"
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
struct conf_message_rule {
	const char *words;
	enum conf_message_grade grade;
};

static const struct conf_message_rule haproxy_alerts[] = {
	{ "found in configuration", CONF_MESSAGE_NOISE },
	{ "Failed to initialize server(s) addr",
	  CONF_MESSAGE_NOISE }, /* follows each one's alert */
	{ "supported anymore", CONF_MESSAGE_OUTDATED },
	{ "supported any more", CONF_MESSAGE_OUTDATED },
	{ "exist anymore", CONF_MESSAGE_OUTDATED },
	{ "no longer supported", CONF_MESSAGE_OUTDATED },
	{ "hiding headers or body", CONF_MESSAGE_OUTDATED }, /* in "option httpchk" */
	{ "supports numbers from 1 to 1", CONF_MESSAGE_OUTDATED }, /* a process of nbproc */
	{ "keyword 'reqisetbe'", CONF_MESSAGE_OUTDATED },
	{ "keyword 'reqsetbe'", CONF_MESSAGE_OUTDATED },
	{ "keyword 'debug' in 'global'", CONF_MESSAGE_OUTDATED },
	{ "option 'http-use-htx'", CONF_MESSAGE_OUTDATED },
	{ "use the 'bind' keyword for listening", CONF_MESSAGE_OUTDATED },
	{ "'listen' or 'defaults' expected", CONF_MESSAGE_NOISE }, /* follows a refused section */
	{ "socket for nameserver", CONF_MESSAGE_UNDECIDED },
	{ "too many fatal errors", CONF_MESSAGE_UNDECIDED },
	{ "keyword 'tune.zlib.", CONF_MESSAGE_UNDECIDED },
	{ "keyword 'wurfl-", CONF_MESSAGE_UNDECIDED },
	{ "keyword '51degrees-", CONF_MESSAGE_UNDECIDED },
	{ "keyword 'deviceatlas-", CONF_MESSAGE_UNDECIDED },
	{ "'listen' cannot handle unexpected argument", CONF_MESSAGE_OUTDATED },
	{ "build options", CONF_MESSAGE_UNDECIDED },
	{ "not compiled", CONF_MESSAGE_UNDECIDED },
	{ "unsupported protocol", CONF_MESSAGE_UNDECIDED },
	{ "ut of memory", CONF_MESSAGE_UNDECIDED },
	{ " to allocate", CONF_MESSAGE_UNDECIDED },
	{ "unable to find local peer", CONF_MESSAGE_UNDECIDED },
	{ "", CONF_MESSAGE_REFUSAL },
};

static const struct conf_message_rule haproxy_warnings[] = {
	/* review has its own checks. */
	{ "missing timeouts", CONF_MESSAGE_NOISE },
	{ "has the same name as frontend", CONF_MESSAGE_NOISE },
	{ "has the same name as backend", CONF_MESSAGE_NOISE },
	/* These follow from this host, or from what the copy leaves out. */
	{ "Removing incomplete section", CONF_MESSAGE_NOISE },
	{ "has no nameservers", CONF_MESSAGE_NOISE },
	{ "has no log address", CONF_MESSAGE_NOISE },
	{ "number of threads", CONF_MESSAGE_NOISE },
	{ "was started as", CONF_MESSAGE_NOISE },
	/* Options in a defaults section also reach the proxies that have no use for them. */
	{ "Falling back to 'option tcplog", CONF_MESSAGE_REMARK },
	{ "as it requires HTTP mode", CONF_MESSAGE_REMARK }, /* of rules: "as they require" */
	{ "directive is ignored in backends", CONF_MESSAGE_REMARK },
	{ "which was already specified", CONF_MESSAGE_REMARK },
	{ "overrides previous", CONF_MESSAGE_REMARK },
	{ "deprecated", CONF_MESSAGE_REMARK },
	{ "will still be processed before", CONF_MESSAGE_REMARK },
	{ "has no frontend capability", CONF_MESSAGE_REMARK },
	{ "", CONF_MESSAGE_WARNING },
};

static const struct conf_message_rule keepalived_messages[] = {
	/* These follow from this host, or from the confinement. */
	{ "netlink", CONF_MESSAGE_NOISE },
	{ "Disabling track script", CONF_MESSAGE_NOISE },
	{ "Unable to set", CONF_MESSAGE_NOISE },
	{ "Cannot find an IP address", CONF_MESSAGE_NOISE },
	{ "not supported by kernel", CONF_MESSAGE_NOISE },
	{ "does not support multicast", CONF_MESSAGE_NOISE },
	{ "since interface does not support", CONF_MESSAGE_NOISE },
	{ "only supported on Ethernet", CONF_MESSAGE_NOISE },
	{ "Routing table", CONF_MESSAGE_NOISE },
	{ "Invalid smtp server", CONF_MESSAGE_NOISE },
	{ "not supported, using nftables", CONF_MESSAGE_NOISE },
	{ "Invalid user/group", CONF_MESSAGE_NOISE },
	/* review has its own check, which allows for included files. */
	{ "not found, ignoring", CONF_MESSAGE_NOISE },
	{ "ignoring tracked script", CONF_MESSAGE_NOISE },
	{ "ignoring tracked file", CONF_MESSAGE_NOISE },
	{ "script_security not enabled", CONF_MESSAGE_REMARK },
	{ "cannot track route", CONF_MESSAGE_REMARK },
	{ "since own interface", CONF_MESSAGE_REMARK },
	{ "Rule has no preference", CONF_MESSAGE_REMARK },
	{ "outside range [0.000001", CONF_MESSAGE_REMARK },
	{ "_interval '0' is invalid", CONF_MESSAGE_REMARK },
	{ "MASTER must match being address owner", CONF_MESSAGE_REMARK },
	{ "does not support authentication", CONF_MESSAGE_REMARK },
	{ "protocol will be ignored", CONF_MESSAGE_REMARK },
	{ "Initial state master is incompatible", CONF_MESSAGE_REMARK },
	{ "defaulting to BACKUP", CONF_MESSAGE_REMARK }, /* the priorities elect the master */
	{ "no forwarding method set", CONF_MESSAGE_REMARK },
	{ "Truncating auth_pass", CONF_MESSAGE_REMARK },
	{ "deprecated", CONF_MESSAGE_REMARK },
	{ "has only 1 virtual router", CONF_MESSAGE_REMARK },
	{ "at least one is sensible", CONF_MESSAGE_REMARK },
	{ "Unknown keyword 'nat_mask'", CONF_MESSAGE_REMARK },
	{ "virtual router id must be set", CONF_MESSAGE_REFUSAL },
	{ "Unknown interface!", CONF_MESSAGE_REFUSAL },
	{ "at least one is required", CONF_MESSAGE_REFUSAL },
	{ "Unicast peers are not supported", CONF_MESSAGE_REFUSAL },
	{ "must have unicast_src_ip or interface", CONF_MESSAGE_REFUSAL },
	{ "duplicate VRID", CONF_MESSAGE_REFUSAL },
	{ "both use VRID", CONF_MESSAGE_REFUSAL },
	{ "", CONF_MESSAGE_WARNING },
};

static const struct conf_message_rule corosync_messages[] = {
	{ "exiting", CONF_MESSAGE_NOISE },
	{ "Please migrate", CONF_MESSAGE_NOISE },
	{ "failed to parse ", CONF_MESSAGE_UNDECIDED },
	{ "No valid name found", CONF_MESSAGE_UNDECIDED },
	{ "No valid address found", CONF_MESSAGE_UNDECIDED },
	{ "is not found in /etc/", CONF_MESSAGE_UNDECIDED },
	{ "compression model", CONF_MESSAGE_UNDECIDED },
	{ "crypto model", CONF_MESSAGE_UNDECIDED },
	{ "deprecated", CONF_MESSAGE_REMARK },
	{ "is used together with nodelist", CONF_MESSAGE_REMARK },
	{ "", CONF_MESSAGE_REFUSAL },
};

static enum conf_message_grade conf_messages_grade(const struct conf_message_rule *rule,
						   const char *text)
{
	while (strstr(text, rule->words) == NULL)
		rule++;
	return rule->grade;
}

const char *conf_messages_locate(const struct conf_messages *all, size_t *line)
{
	const struct conf_message_file *files = all->files.items;
	size_t count = all->files.count;
	while (count > 0 && files[count - 1].first_line > *line)
		count--;
	if (count == 0)
		return NULL;
	*line -= files[count - 1].first_line - 1;
	return files[count - 1].name;
}

static void conf_messages_put_location(const struct conf_messages *all, size_t line,
				       struct bytes *text)
{
	const char *file = conf_messages_locate(all, &line);
	if (file != NULL)
		bytes_printf(text, "%s ", file);
	bytes_printf(text, "line %zu", line);
}

/* Sets the line from the first "PATH:12" or "Line 12", and the text without the path. */
static void conf_messages_set_text(struct conf_message *message, const char *s, const char *path,
				   const struct conf_messages *all)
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
		if (message->line == 0 &&
		    text_is_choice("[|(|parsing [|Parsing [|parser error: ", text.data)) {
			bytes_reset(&text);
			rest += strspn(rest, "]): ");
		} else {
			conf_messages_put_location(all, line, &text);
		}
		if (message->line == 0)
			message->line = line;
		s = rest;
	}
	bytes_append_string(&text, s);
	while (text.len > 0 && strchr(".: ", text.data[text.len - 1]) != NULL)
		bytes_truncate(&text, text.len - 1);
	message->text = arena_take(arena, &text);
}

static const char *conf_messages_after(const char *s, const char *words)
{
	const char *at = strstr(s, words);
	return at == NULL ? s : at + strlen(words);
}

/* The functions for each daemon set the grade of a line, and return its message. */

/* "[ALERT] (7) : config : parsing [PATH:12] : TEXT" */
static const char *conf_messages_of_haproxy(const char *line, enum conf_message_grade *grade)
{
	if (text_has_prefix(line, "[ALERT]"))
		*grade = conf_messages_grade(haproxy_alerts, line);
	else if (text_has_prefix(line, "[WARNING]"))
		*grade = conf_messages_grade(haproxy_warnings, line);
	return conf_messages_after(conf_messages_after(line, " : "), "config : ");
}

/* "parser error: PATH:12: TEXT", "Dec 21 09:05:00 error   [MAIN  ] TEXT" */
static const char *conf_messages_of_corosync(const char *line, enum conf_message_grade *grade)
{
	const bool is_warning = strstr(line, "warning [") != NULL;
	if (is_warning || strstr(line, "error   [") != NULL)
		line = conf_messages_after(line, "] ");
	else if (!text_has_prefix(line, "parse"))
		return line;
	*grade = conf_messages_grade(corosync_messages, line);
	if (is_warning && *grade == CONF_MESSAGE_REFUSAL)
		*grade = CONF_MESSAGE_WARNING;
	return conf_messages_after(line, "parse error in config: ");
}

/* "(PATH: Line 12) TEXT" */
static const char *conf_messages_of_keepalived(const char *line, enum conf_message_grade *grade)
{
	*grade = conf_messages_grade(keepalived_messages, line);
	return line;
}

/* A message's grade and text, without the name of its proxy, server or instance. */
static const char *conf_messages_key(const struct conf_message *message, struct arena *arena)
{
	const char *s = message->text;
	struct bytes key = { 0 };
	bytes_printf(&key, "%d ", (int)message->grade);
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
static const char *conf_messages_quoted(const char *text, const char *sign, struct arena *arena)
{
	const char *word = text_or(strchr(text_or(strstr(text, sign), ""), '\''), "'") + 1;
	return arena_strndup(arena, word, strcspn(word, "'("));
}

static const char *conf_messages_line(const struct conf_messages *all, size_t number)
{
	return ((const char *const *)all->lines.items)[number - 1];
}

/* Whether a line is indented below an unknown word, which may be the name of a new section. */
static bool conf_messages_is_in_newer_section(const struct conf_messages *all, size_t number)
{
	size_t head = number;
	while (head > 1 && strchr(" \t\r\n#", *conf_messages_line(all, head)) != NULL)
		head--;
	return head < number &&
	       map_get(&all->newer_sections, arena_printf(all->arena, "%zu", head)) != MAP_NONE;
}

/* Regrades HAProxy's refusal of what a newer version has or may have added, and of what depends on
 * that. */
static enum conf_message_grade conf_messages_allow_for_newer(struct conf_messages *all,
							     const struct conf_message *diagnostic)
{
	if (diagnostic->line == 0 || diagnostic->line > all->lines.count)
		return CONF_MESSAGE_REFUSAL;
	/* Before 2.2, HAProxy does not print its version with an alert. */
	const char *version = text_or(all->version, "2.0");
	struct arena *arena = all->arena;
	const char *line = conf_messages_line(all, diagnostic->line);
	const char *sign = strstr(diagnostic->text, "unknown ") != NULL ? "unknown " : "got '";
	const char *missing = conf_messages_quoted(diagnostic->text, "no such ACL", arena);
	enum conf_message_grade grade = CONF_MESSAGE_UNKNOWN_WORD;
	if (newer_keywords_is_haproxy_word(conf_messages_quoted(diagnostic->text, sign, arena),
					   version) ||
	    newer_keywords_is_haproxy_line(line, version) ||
	    map_get(&all->newer_acls, missing) != MAP_NONE ||
	    conf_messages_is_in_newer_section(all, diagnostic->line))
		grade = CONF_MESSAGE_UNDECIDED;
	else if (all->known_words == NULL ||
		 !haproxy_typos_may_be_newer(diagnostic->text, line, all->known_words, arena))
		return CONF_MESSAGE_REFUSAL;
	const char *acl = conf_messages_quoted(diagnostic->text, "parsing ACL", arena);
	if (*acl != '\0')
		map_add(&all->newer_acls, acl, 0);
	const char *word = haproxy_typos_find_word(diagnostic->text, line, arena);
	if (grade == CONF_MESSAGE_UNKNOWN_WORD && *word != '\0' && text_has_prefix(line, word))
		map_add(&all->newer_sections, arena_printf(arena, "%zu", diagnostic->line), 0);
	return grade;
}

static enum conf_message_grade conf_messages_regrade(struct conf_messages *all,
						     const struct conf_message *diagnostic)
{
	if (all->daemon == CONF_KEEPALIVED &&
	    newer_keywords_is_keepalived_word(
		    conf_messages_quoted(diagnostic->text, "Unknown keyword", all->arena)))
		return CONF_MESSAGE_UNDECIDED;
	if (all->daemon == CONF_HAPROXY && diagnostic->grade == CONF_MESSAGE_REFUSAL)
		return conf_messages_allow_for_newer(all, diagnostic);
	return diagnostic->grade;
}

static bool conf_messages_has_any(const char *text, const char *choices)
{
	for (; *text != '\0'; text++) {
		if (text_has_prefix_of(choices, text))
			return true;
	}
	return false;
}

static int conf_messages_by_number(const void *a, const void *b)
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
static bool conf_messages_is_proven(const struct conf_messages *all,
				    const struct conf_message *diagnostic, bool is_parsing)
{
	static const char syntax[] = "unknown |unexpected |expects |only supports |unmatched |"
				     "out of section|Missing LF|NUL character";
	static const char names[] = "no such ACL|required default_backend|required use_backend|"
				    "required resolvers|has the same name|was already defined|"
				    "tries to use incompatible|unable to find backend";
	const struct haproxy_cfg *copy = all->copy;
	if (all->withheld.count == 0 && copy->first_gap == 0)
		return true;
	if (conf_messages_has_any(diagnostic->text, names))
		return !copy->lacks_names;
	if (!is_parsing)
		return false;
	const bool is_changed = all->withheld.count > 0 &&
				bsearch(&diagnostic->line, all->withheld.items, all->withheld.count,
					sizeof(size_t), conf_messages_by_number) != NULL;
	const bool is_above_gaps = copy->first_gap == 0 ||
				   (diagnostic->line > 0 && diagnostic->line < copy->first_gap);
	return (is_above_gaps && !is_changed) || conf_messages_has_any(diagnostic->text, syntax);
}

/* Regrades what HAProxy reports about a reduced copy, and notes the lines that it stopped at. */
static void conf_messages_weigh(struct conf_messages *all, struct conf_message *diagnostic,
				bool is_parsing)
{
	if (diagnostic->grade == CONF_MESSAGE_REFUSAL &&
	    !conf_messages_is_proven(all, diagnostic, is_parsing))
		diagnostic->grade = CONF_MESSAGE_UNPROVEN;
	/* What a warning misses may be in a gap. */
	if (diagnostic->grade == CONF_MESSAGE_WARNING && all->copy->first_gap > 0 &&
	    conf_messages_has_any(diagnostic->text, "without |has no |missing |no cookie|needs "))
		diagnostic->grade = CONF_MESSAGE_NOISE;
	all->is_refused |= diagnostic->grade == CONF_MESSAGE_REFUSAL;
	if (is_parsing && diagnostic->line > 0 &&
	    (diagnostic->grade == CONF_MESSAGE_OUTDATED ||
	     diagnostic->grade == CONF_MESSAGE_UNDECIDED ||
	     diagnostic->grade == CONF_MESSAGE_UNKNOWN_WORD ||
	     diagnostic->grade == CONF_MESSAGE_UNPROVEN)) {
		VEC_PUSH(&all->excused, size_t, diagnostic->line);
		vec_sort(&all->excused, sizeof(size_t), conf_messages_by_number);
	}
}

static void conf_messages_add(struct conf_messages *all, const char *line, const char *path,
			      bool is_parsing)
{
	struct conf_message new = { .daemon = all->daemon,
				    .grade = CONF_MESSAGE_NOISE,
				    .is_quoted = true };
	if (all->daemon == CONF_HAPROXY)
		line = conf_messages_of_haproxy(line, &new.grade);
	else if (all->daemon == CONF_COROSYNC)
		line = conf_messages_of_corosync(line, &new.grade);
	else
		line = conf_messages_of_keepalived(line, &new.grade);
	if (new.grade == CONF_MESSAGE_NOISE)
		return;
	conf_messages_set_text(&new, line, path, all);
	new.is_reference = strcasestr(line, "unable to find") != NULL;
	if (all->daemon == CONF_KEEPALIVED && new.line >= KEEPALIVED_CONF_ADDED_LINES)
		new.line -= KEEPALIVED_CONF_ADDED_LINES;
	new.grade = conf_messages_regrade(all, &new);
	if (all->copy != NULL)
		conf_messages_weigh(all, &new, is_parsing);
	if (new.grade == CONF_MESSAGE_NOISE)
		return;

	/* keepalived reads the file once for each of its processes. */
	if (!map_add(&all->seen, arena_printf(all->arena, "%zu\n%s", new.line, new.text), 0))
		return;
	const size_t at =
		map_add_or_get(&all->seen, conf_messages_key(&new, all->arena), all->items.count);
	if (at == all->items.count)
		VEC_PUSH(&all->items, struct conf_message, new);
	else
		((struct conf_message *)all->items.items)[at].repeats++;
}

void conf_messages_read(struct conf_messages *all, const char *output, const char *path,
			const char *only)
{
	const char *version = conf_messages_after(output, "haproxy version is ");
	if (version != output)
		all->version = arena_strndup(all->arena, version, strspn(version, "0123456789."));
	const bool is_parsing = strstr(output, "Error(s) found in configuration file") != NULL;
	for (char *rest = arena_strdup(all->arena, output); rest != NULL;) {
		const char *line = strsep(&rest, "\n");
		if (*line != '\0' && strstr(line, text_or(only, "")) != NULL)
			conf_messages_add(all, line, path, is_parsing);
	}
}

void conf_messages_compare(struct conf_messages *all, const char *file, const char *copy)
{
	for (size_t i = 0; all->daemon == CONF_KEEPALIVED && i < KEEPALIVED_CONF_ADDED_LINES; i++)
		copy = lines_skip(copy);
	all->lines.count = 0;
	all->withheld.count = 0;
	for (size_t number = 1; *file != '\0'; number++) {
		const size_t len = strcspn(file, "\r\n");
		const bool is_comment = strchr(all->daemon == CONF_KEEPALIVED ? "#!" : "#",
					       file[strspn(file, " \t")]) != NULL;
		if (!is_comment && strncmp(file, copy, len) != 0)
			VEC_PUSH(&all->withheld, size_t, number);
		VEC_PUSH(&all->lines, const char *, file);
		file = lines_skip(file);
		copy = lines_skip(copy);
	}
}

void conf_messages_done(struct conf_messages *all)
{
	vec_done(&all->items);
	vec_done(&all->lines);
	vec_done(&all->withheld);
	vec_done(&all->excused);
	map_done(&all->seen);
	map_done(&all->newer_acls);
	map_done(&all->newer_sections);
}
