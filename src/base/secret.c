/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds and masks passwords and other secrets in a text, in one pass. Each syntax has a function
 * that gets a name and returns where the pass continues. */

#include "base/secret.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/secret_clients.h"
#include "base/vec.h"

/* Limits that keep the cost linear: the bytes by which a value or a login is judged, and values inside of values. */
#define LOOK_MAX  512
#define DEPTH_MAX 3

#define BLANKS " \t\r\n"
#define QUOTES "\"'"

struct span {
	const char *from;
	const char *to;
};

/* A secret that takes two words to recognize, which may come in either order: "name=passwd value=X", "-u admin -p X". */
struct couple {
	bool has_sign;
	bool is_secret;
	struct span value;
};

struct scan {
	struct span text;
	struct vec *found; /* struct span, in any order */
	const struct map *privates; /* or NULL */
	bool is_output; /* see secret_mask_output() */
	int depth;
	struct span
		word; /* the last value without quotes, which "a=b=c=…" would else read again and again */
	/* What the current line has said so far. */
	struct secret_options options;
	struct couple setting;
	struct couple account;
};

/* Secrets of a known form begin like this. */
static const char *const shapes[] = {
	"eyJhbGciOi", "ghp_", "github_pat_", "glpat-", "xoxb-", "xoxp-",
};

/* Values that set a switch or a method or are left out already, and words with which messages go on behind "password". */
#define SWITCHES "true|false|yes|no|on|off|none|null|md5|(null)|…"
#define PROSE \
	"a|an|the|is|was|not|for|of|required|expired|failed|failure|incorrect|invalid|wrong|" \
	"missing|changed|mismatch|denied|error|empty|set|given|supplied|unknown|authentication|" \
	"file|command|permission|cannot|timeout|lost"

/* Further words with which messages go on after the name of a service. */
#define SERVICE_PROSE \
	"on|in|at|to|and|or|has|returned|returns|reports|exited|timed|started|stopped|container|" \
	"service|script|port"

#define DIRECTORIES \
	"/etc/|/var/|/usr/|/opt/|/srv/|/run/|/root/|/home/|/dev/|/tmp/|/mnt/|/data/|/boot/|/hana/"

static void secret_scan(struct scan *scan);

static size_t secret_len(struct span span)
{
	return (size_t)(span.to - span.from);
}

static bool secret_is_one_of(char c, const char *set)
{
	return c != '\0' && strchr(set, c) != NULL;
}

static const char *secret_skip(const char *at, const char *end, const char *set)
{
	while (at < end && secret_is_one_of(*at, set))
		at++;
	return at;
}

static const char *secret_until(const char *at, const char *end, const char *set)
{
	while (at < end && !secret_is_one_of(*at, set))
		at++;
	return at;
}

static bool secret_begins(const char *at, const char *end, const char *prefix)
{
	size_t len = strlen(prefix);
	return (size_t)(end - at) >= len && memcmp(at, prefix, len) == 0;
}

/* Where `part` begins, or the end. */
static const char *secret_search(struct span span, const char *part)
{
	if (span.from >= span.to)
		return span.to;
	const char *at = memmem(span.from, secret_len(span), part, strlen(part));
	return at == NULL ? span.to : at;
}

static bool secret_has(struct span span, const char *part)
{
	return secret_search(span, part) < span.to;
}

/* Whether it is one of "a|b|c", ignoring case; or only begins with one. */
static bool secret_fits(struct span span, const char *choices, bool is_prefix)
{
	const char *at = span.from; /* NULL: the current choice differs */
	for (;; choices++) {
		if (*choices == '|' || *choices == '\0') {
			if (at != NULL && (is_prefix || at == span.to))
				return true;
			if (*choices == '\0')
				return false;
			at = span.from;
		} else if (at != NULL) {
			at = at < span.to && tolower((unsigned char)*at) ==
						     tolower((unsigned char)*choices)
				     ? at + 1
				     : NULL;
		}
	}
}

static bool secret_is(struct span span, const char *choices)
{
	return secret_fits(span, choices, false);
}

static bool secret_is_made_of(struct span span, const char *set)
{
	return secret_skip(span.from, span.to, set) == span.to;
}

static const char *secret_name_end(const char *at, const char *end)
{
	while (at < end && ascii_is_name(*at))
		at++;
	return at;
}

static void secret_note(struct scan *scan, struct span span)
{
	if (span.from < span.to)
		VEC_PUSH(scan->found, struct span, span);
}

/* Names. Hardly any agent marks a parameter as private, and no fence agent does. So names decide, and tests/cli/test_secrets.py holds these lists
 * against the metadata of the installed agents. */

/* The stronger a name, the less syntax it takes to believe it. */
enum secret_name {
	SECRET_NAME_OPEN, /* "ip", "bypass" */
	SECRET_NAME_SOURCE, /* where a secret is kept, or how it is used: "passwd_script", "keyfile", "auth_url" */
	SECRET_NAME_WEAK, /* also a common word or a resource's name: "key", "auth", "login" */
	SECRET_NAME_TOKEN, /* also a term in messages: "token", "cookie", "client_secret" */
	SECRET_NAME_PASSWORD, /* "passwd", "DBPASS", "rootpw", "api_key" */
};

/* Of a longer name only the end counts. */
#define NAME_END_MAX 100

/* The lists below are compared with a name in the form " db root pw ": a blank in them is the edge of a word. */

static const char *const password_ends[] = {
	"password ",   "passwd ",      "passwort ",    "pasword ",
	"passphrase ", "pass phrase ", "passcode ",    "pass ",
	"pwd ",        "pw ",          "apikey ",      "api key ",
	"authkey ",    "privatekey ",  "private key ", "privkey ",
	"secretkey ",  "secret key ",  "access key ",  "cookie key ",
	"masterauth ", " sst auth ",   " psk ",        " authorization ",
};

static const char *const token_ends[] = {
	"secret ", "token ", "credential ", "credentials ", "cookie ", " bearer ",
};

/* These count anywhere in a name. */
static const char *const weak_parts[] = {
	"pass ", "passw",           "pasw",     "passphrase", "passcode",    "pwd",
	"pw ",   "secret",          "token",    "creds",      "credential",  "cookie",
	"key ",  " keys ",          "login ",   "auth ",      " community ", " pin ",
	" kg ",  " authorization ", " bearer ", " psk ",
};

/* Words that only end like a secret. */
static const char *const lookalikes[] = {
	"bypass ", "compass ", "surpass ", "overpass ", "multipass ", "monkey ",  "turkey ",
	"hotkey ", "donkey ",  "hockey ",  "valkey ",   "secauth ",   "nologin ", "public key ",
};

static const char *const source_ends[] = {
	"file ",       "files ",      "filename ", "script ",  "path ",     "dir ",
	" directory ", " url ",       " type ",    " method ", " mode ",    " prot ",
	" protocol ",  " algorithm ", " timeout ", " size ",   " length ",  " empty ",
	" name ",      " port ",      " host ",    " cmd ",    " command ", " use cookies ",
};

/* Pacemaker's names for an operation, and its attributes that are named after a resource. */
static const char *const own_parts[] = {
	" transition key ", " op key ",     " operation key ",
	" notify key ",     " fail count ", " last failure ",
};

struct words {
	char s[2 * NAME_END_MAX + 3];
	size_t len;
};

static void secret_name_split(const char *name, size_t len, struct words *out)
{
	size_t n = 0;
	out->s[n++] = ' ';
	for (size_t i = len > NAME_END_MAX ? len - NAME_END_MAX : 0; i < len; i++) {
		const unsigned char c = (unsigned char)name[i];
		const bool is_letter = c < 0x80 && isalpha(c);
		const bool is_hump = i > 0 && isupper(c) && islower((unsigned char)name[i - 1]);
		if ((!is_letter || is_hump) && out->s[n - 1] != ' ')
			out->s[n++] = ' ';
		if (is_letter)
			out->s[n++] = (char)tolower(c);
	}
	if (out->s[n - 1] != ' ')
		out->s[n++] = ' ';
	out->s[n] = '\0';
	out->len = n;
}

static bool secret_name_ends(const struct words *words, const char *const *ends, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		size_t len = strlen(ends[i]);
		if (len <= words->len && memcmp(words->s + words->len - len, ends[i], len) == 0)
			return true;
	}
	return false;
}

static bool secret_name_has_part(const struct words *words)
{
	for (size_t i = 0; i < ARRAY_SIZE(weak_parts); i++) {
		if (strstr(words->s, weak_parts[i]) != NULL)
			return true;
	}
	return false;
}

static void secret_name_strike_lookalikes(struct words *words)
{
	for (size_t i = 0; i < ARRAY_SIZE(lookalikes); i++) {
		for (char *at; (at = strstr(words->s, lookalikes[i])) != NULL;)
			memset(at, '_', strlen(lookalikes[i]) - 1);
	}
}

/* Ignores case, and the difference between "a_b", "a-b", "a.b" and "aB". */
static enum secret_name secret_name_judge(const char *name, size_t len)
{
	struct words words;
	if (len < 2)
		return SECRET_NAME_OPEN;
	secret_name_split(name, len, &words);
	if (!secret_name_has_part(&words))
		return SECRET_NAME_OPEN;
	for (size_t i = 0; i < ARRAY_SIZE(own_parts); i++) {
		if (strstr(words.s, own_parts[i]) != NULL)
			return SECRET_NAME_OPEN;
	}
	secret_name_strike_lookalikes(&words);
	if (secret_name_ends(&words, source_ends, ARRAY_SIZE(source_ends)))
		return SECRET_NAME_SOURCE;
	/* Tests pass, too. */
	if (strcmp(words.s, " pass ") == 0)
		return SECRET_NAME_TOKEN;
	if (secret_name_ends(&words, password_ends, ARRAY_SIZE(password_ends)))
		return SECRET_NAME_PASSWORD;
	if (secret_name_ends(&words, token_ends, ARRAY_SIZE(token_ends)))
		return SECRET_NAME_TOKEN;
	return secret_name_has_part(&words) ? SECRET_NAME_WEAK : SECRET_NAME_OPEN;
}

/* Values. */

static bool secret_is_path(struct span value)
{
	return secret_fits(value, DIRECTORIES, true) &&
	       secret_until(value.from, value.to, BLANKS) == value.to;
}

/* "$DB_PASS", "${pass}", "$(cat FILE)", but not "$6$salt$hash". */
static bool secret_is_variable(struct span value)
{
	if (secret_len(value) < 2 || *value.from != '$')
		return false;
	value.from++;
	return secret_is_one_of(*value.from, "{(") ||
	       secret_is_made_of(value, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_");
}

/* "mail_monitor_10000": the controller calls it just a key. */
static bool secret_is_operation(struct span value)
{
	static const char *const tasks[] = { "_monitor_", "_start_",  "_stop_",  "_promote_",
					     "_demote_",  "_notify_", "_reload", "_migrate_" };
	const char *digits = value.to;
	while (digits > value.from && isdigit((unsigned char)digits[-1]))
		digits--;
	if (digits == value.to || digits == value.from || digits[-1] != '_')
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(tasks); i++) {
		if (secret_has(value, tasks[i]))
			return true;
	}
	return false;
}

/* Whether a value opens no door, although its name sounds like a secret. */
static bool secret_is_harmless(struct span name, struct span value)
{
	if (value.from == value.to || secret_is(value, SWITCHES) || secret_is_path(value))
		return true;
	if (secret_is(name, "key"))
		return secret_is_operation(value);
	if (secret_is(name, "auth"))
		return secret_is(value, "password");
	/* The promotion score of a resource with such a name */
	if (!secret_fits(name, "master-", true) || secret_fits(name, "master-pass", true))
		return false;
	return secret_is(value, "INFINITY|-INFINITY") ||
	       (secret_len(value) <= 7 && secret_is_made_of(value, "0123456789-"));
}

/* corosync's "token=3000". A CIB has no such setting. */
static bool secret_is_timeout(struct span name, struct span value)
{
	return secret_fits(name, "token|totem.|runtime.", true) && secret_len(value) <= 6 &&
	       secret_is_made_of(value, "0123456789ms");
}

static bool secret_is_private(const struct scan *scan, struct span name)
{
	char key[128];
	if (scan->options.names != NULL && secret_is(name, scan->options.names))
		return true;
	if (scan->privates == NULL || scan->privates->used == 0 || secret_len(name) >= sizeof(key))
		return false;
	snprintf(key, sizeof(key), "%.*s", (int)secret_len(name), name.from);
	return map_get(scan->privates, key) != MAP_NONE;
}

/* Whether a value is a secret because of its name. */
static bool secret_is_named(const struct scan *scan, struct span name, struct span value)
{
	if (secret_is_private(scan, name))
		return true;
	enum secret_name kind = secret_name_judge(name.from, secret_len(name));
	if (secret_len(value) > LOOK_MAX)
		value.to = value.from + LOOK_MAX;
	if (kind == SECRET_NAME_SOURCE) /* passwd_script="echo WORD" */
		return secret_has(value, "echo ") || secret_has(value, "printf ");
	if (kind == SECRET_NAME_OPEN) /* Oracle's userid=scott/tiger */
		return secret_is(name, "userid|logon|connect") && secret_has(value, "/") &&
		       *value.from != '/';
	return !secret_is_harmless(name, value);
}

/* Notes the secrets inside of a part of the text. */
static void secret_scan_inside(const struct scan *outer, struct span part, struct vec *found)
{
	struct scan inner = {
		.text = part,
		.found = found,
		.is_output = outer->is_output,
		.depth = outer->depth + 1,
	};
	if (inner.depth > DEPTH_MAX)
		secret_note(&inner, part);
	else
		secret_scan(&inner);
}

static bool secret_is_inside(const struct scan *scan, struct span value)
{
	struct vec found = { 0 };
	/* Most values are single words, and a large CIB has many. */
	if (secret_name_end(value.from, value.to) == value.to && secret_len(value) < 16)
		return false;
	secret_scan_inside(scan, value, &found);
	bool is_found = found.count > 0;
	vec_done(&found);
	return is_found;
}

/* The length of the quote at `at`, or 0. In a text inside of JSON or XML a quote is escaped. */
static size_t secret_quote_len(const char *at, const char *end)
{
	static const char *const quotes[] = { "\"", "'", "\\\"", "&quot;", "&apos;", "&#39;" };
	if (at == end || !secret_is_one_of(*at, QUOTES "\\&"))
		return 0;
	for (size_t i = 0; i < ARRAY_SIZE(quotes); i++) {
		if (secret_begins(at, end, quotes[i]))
			return strlen(quotes[i]);
	}
	return 0;
}

/* From `at` to the quote that closes `quote`, or to the end of the line. */
static struct span secret_quoted(const char *at, const char *end, const char *quote, size_t len)
{
	const char *to = at;
	while (to < end && *to != '\n' &&
	       ((size_t)(end - to) < len || memcmp(to, quote, len) != 0)) {
		bool is_escape = *to == '\\' && *quote == '"' && to + 1 < end;
		to += is_escape ? 2 : 1;
	}
	return (struct span){ at, to };
}

/* A value that is quoted, or else one word without the punctuation behind it. */
static struct span secret_value(struct scan *scan, const char *at)
{
	const char *end = scan->text.to;
	size_t quote = secret_quote_len(at, end);
	if (quote > 0)
		return secret_quoted(at + quote, end, at, quote);
	if (scan->word.from != NULL && at >= scan->word.from && at < scan->word.to)
		return (struct span){ at, scan->word.to };
	const char *to = at;
	while (to < end && !secret_is_one_of(*to, BLANKS) && !secret_begins(to, end, "</"))
		to += *to == '\\' && to + 1 < end && to[1] == ' ' ? 2 : 1;
	while (to > at + 1 && secret_is_one_of(to[-1], QUOTES ",;:)]}"))
		to--;
	scan->word = (struct span){ at, to };
	return scan->word;
}

/* A password without quotes may contain blanks: it goes on up to punctuation, an option, a path or the next pair. */
static struct span secret_extend(struct scan *scan, struct span value)
{
	const char *end = scan->text.to;
	if (scan->is_output || secret_is(value, SECRET_MASK))
		return value;
	while (value.to + 1 < end && *value.to == ' ' && isalnum((unsigned char)value.to[1])) {
		struct span word = secret_value(scan, value.to + 1);
		if (secret_has(word, "="))
			break;
		value.to = word.to;
	}
	return value;
}

/* Couples. */

static void secret_couple_join(struct scan *scan, struct couple *couple)
{
	if (!couple->has_sign || couple->value.from == NULL)
		return;
	if (couple->is_secret && !secret_is(couple->value, SWITCHES) &&
	    !secret_is_path(couple->value))
		secret_note(scan, couple->value);
	*couple = (struct couple){ 0 };
}

/* "name=passwd value=X", as in JSON, in the options of Pacemaker's tools, and in its log of changes to the CIB. */
static void secret_setting(struct scan *scan, struct span name, const char *at)
{
	const bool is_tool = scan->options.are_open && secret_is(name, "-n|-p");
	struct couple *setting = &scan->setting;
	if (secret_is(name, "value|--value|--update|--parameter-value|--attr-value|-v")) {
		setting->value = secret_value(scan, at);
	} else if (secret_is(name, "name|id|--name|--attr-name|--set-parameter") ||
		   (is_tool && islower((unsigned char)name.from[1]))) {
		struct span value = secret_value(scan, at);
		setting->has_sign = true;
		setting->is_secret = secret_is_private(scan, value) ||
				     secret_is_name(value.from, secret_len(value));
	}
	secret_couple_join(scan, setting);
}

/* "mysql -pWORD", "curl -u admin:WORD", "-u admin -p WORD". Elsewhere "-p" is a port, or something else. */
static const char *secret_short_option(struct scan *scan, struct span word)
{
	const bool is_user = secret_is(word, "--user|--username");
	const char *option = is_user ? "-u" : word.from;
	const char *at = is_user ? word.to : word.from + 2;
	const bool is_own = secret_clients_has_option(&scan->options, option[1]);
	/* Some programs write long options with one dash. */
	if (scan->options.are_open || (!is_own && !secret_is_one_of(option[1], "uUlp")) ||
	    secret_is(word, "-password|-passwd|-token"))
		return word.to;
	const char *start = secret_skip(at, scan->text.to, is_user ? " =" : " ");
	struct span value = secret_value(scan, start);
	const bool is_pin =
		is_own && secret_is_made_of(value, "0123456789") &&
		secret_len(value) > (option[1] == 'p' ? strlen("65535") : strlen("999"));
	const bool is_port =
		!is_pin && secret_is_made_of(value, "0123456789.:/tcpud") && start > at;
	if (value.from == value.to || is_port || secret_is_one_of(*value.from, "-/") ||
	    secret_is_variable(value))
		return word.to;
	if (is_own) {
		secret_note(scan, value);
		return value.to;
	}
	if (option[1] == 'p')
		scan->account.value = value;
	else if (secret_is_one_of(option[1], "uUl"))
		scan->account.has_sign = scan->account.is_secret = true;
	secret_couple_join(scan, &scan->account);
	return word.to;
}

/* Names with a value behind them. */

/* "NAME=VALUE", "--NAME VALUE", "\"NAME\": VALUE". */
static const char *secret_pair(struct scan *scan, struct span name, const char *at)
{
	secret_setting(scan, name, at);
	if (secret_name_judge(name.from, secret_len(name)) == SECRET_NAME_OPEN &&
	    !secret_is_private(scan, name) && !secret_is(name, "userid|logon|connect"))
		return name.to;
	struct span value = secret_value(scan, at);
	const bool is_bare = value.from == at;
	if (secret_is_variable(value) || secret_is_timeout(name, value) ||
	    !secret_is_named(scan, name, value) ||
	    (is_bare && secret_is_one_of(at[-1], BLANKS) && secret_is_one_of(*at, "-{[")))
		return name.to;
	/* A shell's word in quotes: '--password=two words' */
	const char *quote = name.from - 1;
	if (is_bare && name.from > scan->text.from && secret_is_one_of(*quote, QUOTES) &&
	    *name.to == '=' && !secret_fits(value, SECRET_MASK, true))
		value = secret_quoted(at, scan->text.to, quote, 1);
	else if (is_bare && *name.to == '=' && *name.from != '-')
		value = secret_extend(scan, value);
	secret_note(scan, value);
	return value.to;
}

/* Whether a word behind a name is a secret, and not the rest of a sentence. */
static bool secret_is_telling(const struct scan *scan, enum secret_name kind, struct span word,
			      bool has_colon)
{
	if (secret_is(word, PROSE "|" SWITCHES) || secret_is_path(word) ||
	    secret_is_variable(word) || secret_is_one_of(*word.from, "-(["))
		return false;
	const char *rest = secret_skip(word.to, scan->text.to, " \r");
	const bool is_last = rest == scan->text.to || *rest == '\n';
	const bool has_digit = secret_until(word.from, word.to, "0123456789") < word.to;
	if (kind == SECRET_NAME_PASSWORD)
		return has_colon || (is_last && word.to[-1] != '.') ||
		       !secret_is_made_of(word, "abcdefghijklmnopqrstuvwxyz.");
	return !secret_is_made_of(word, "0123456789.ms") &&
	       ((has_colon && is_last) || (has_digit && secret_len(word) >= 6));
}

/* "password: WORD", "password WORD", and the lines of haproxy.cfg: "stats auth USER:WORD", "user U insecure-password WORD groups G". */
static const char *secret_phrase(struct scan *scan, struct span name, const char *at,
				 bool has_colon)
{
	const char *end = scan->text.to;
	enum secret_name kind = secret_name_judge(name.from, secret_len(name));
	/* "/etc/passwd: …", HAProxy's "mux=PASS flg=…" */
	const bool is_value = name.from > scan->text.from &&
			      (name.from[-1] == '/' || (name.from[-1] == '=' && !has_colon));
	if (secret_is(name, "identified") && secret_fits((struct span){ at, end }, "by ", true)) {
		struct span password = secret_value(scan, at + strlen("by "));
		secret_note(scan, password);
		return password.to;
	}
	if (secret_is(name, "sqlplus|rman|dgmgrl|sqlldr|expdp|impdp")) {
		while (secret_fits((struct span){ at, end }, "-|target |catalog |auxiliary ", true))
			at = secret_skip(secret_until(at, end, BLANKS), end, " ");
		at = secret_name_end(at, end);
		if (end - at < 2 || *at != '/' || !isgraph((unsigned char)at[1]))
			return at;
		struct span password = secret_value(scan, at + 1);
		secret_note(scan, password);
		return password.to;
	}
	if (kind < SECRET_NAME_WEAK || is_value)
		return name.to;
	at = secret_skip(at, end, "\\ ");
	struct span value = secret_value(scan, at);
	bool is_sure = value.from > at && kind > SECRET_NAME_WEAK && !secret_is_path(value);
	if (secret_fits(value, "basic|bearer", true) && kind == SECRET_NAME_PASSWORD && !is_sure) {
		value = secret_value(scan, secret_skip(secret_name_end(at, end), end, "\\ "));
		is_sure = true;
	} else if (secret_is(name, "auth") && !has_colon) {
		value.from = secret_skip(secret_until(value.from, value.to, ":"), value.to, ":");
		is_sure = true;
	}
	is_sure = is_sure ||
		  secret_is(name, "insecure-password|requirepass|masterauth|auth_pass") ||
		  (kind == SECRET_NAME_PASSWORD && secret_begins(value.to, end, " groups "));
	if (value.from == value.to ||
	    !(is_sure ||
	      (kind > SECRET_NAME_WEAK && secret_is_telling(scan, kind, value, has_colon))))
		return name.to;
	secret_note(scan, value);
	return value.to;
}

/* Whether a word follows a short option, as the database in "sqlcmd -d crm_prod" does. */
static bool secret_is_argument(const struct scan *scan, struct span word)
{
	return word.from - scan->text.from > 3 && word.from[-1] == ' ' && word.from[-3] == '-' &&
	       word.from[-4] == ' ';
}

/* Where the secret begins if the text at `at` continues as `pattern`, in which "*" is any word and
 * options may come in between. Otherwise NULL. */
static const char *secret_follow(const char *at, const char *end, const char *pattern)
{
	while (at < end && *at == ' ') {
		at = secret_skip(at, end, " ");
		const struct span word = { at, secret_until(at, end, BLANKS) };
		const size_t len = strcspn(pattern, " ");
		const bool is_option = at < end && *at == '-';
		if (len == 0 && !is_option)
			return at;
		if (*pattern == '*' ? !is_option
				    : secret_len(word) == len && strncasecmp(at, pattern, len) == 0)
			pattern += len + (pattern[len] == ' ');
		else if (!is_option || len == 0)
			return NULL;
		at = word.to;
	}
	return NULL;
}

/* Whether the words from `at` through `last` are a program's arguments, and not a message about it:
 * they do not begin like a sentence, and do not go on like one. */
static bool secret_are_arguments(const struct scan *scan, const char *at, struct span last)
{
	const char *end = scan->text.to;
	at = secret_skip(at, end, " ");
	const struct span first = { at, secret_until(at, end, BLANKS) };
	if (secret_is(first, PROSE "|" SERVICE_PROSE) || secret_has(first, "=") ||
	    secret_is_one_of(*at, "(|&;>"))
		return false;
	const char *next = secret_skip(last.to, end, " ");
	return next == end || !isalpha((unsigned char)*next) ||
	       !secret_is_made_of(last, "abcdefghijklmnopqrstuvwxyz");
}

/* Applies what is known about the program or subcommand of this name. */
static void secret_client(struct scan *scan, struct span word)
{
	const char *end = scan->text.to - word.to > LOOK_MAX ? word.to + LOOK_MAX : scan->text.to;
	const struct secret_client *client = NULL;
	while ((client = secret_clients_next(client, word.from, secret_len(word))) != NULL) {
		secret_clients_add_options(&scan->options, client, secret_is_argument(scan, word));
		if (client->before == NULL || scan->is_output)
			continue;
		const char *at = secret_follow(word.to, end, client->before);
		if (at == NULL)
			continue;
		const struct span value = secret_value(scan, at);
		if (client->is_service && !secret_are_arguments(scan, word.to, value))
			continue;
		if (!secret_is(value, PROSE) && !secret_is_variable(value))
			secret_note(scan, value);
	}
}

/* "redis-cli AUTH [USER] WORD": the arguments up to the end of the shell command. */
static void secret_command(struct scan *scan, struct span word)
{
	if (scan->options.commands == NULL || scan->is_output ||
	    !secret_is(word, scan->options.commands))
		return;
	const char *end = scan->text.to - word.to > LOOK_MAX ? word.to + LOOK_MAX : scan->text.to;
	const char *at = word.to + secret_quote_len(word.to, end);
	while (at < end && *at == ' ') {
		const char *start = secret_skip(at, end, " ");
		if (start == end || secret_is_one_of(*start, "|;&\r\n") ||
		    secret_fits((struct span){ start, end }, "2>|>/|> ", true))
			break;
		/* ACL SETUSER adds a password with ">", and removes one with "<". */
		const struct span value = secret_value(scan, secret_skip(start, end, "\\<>"));
		if (secret_is((struct span){ start, secret_name_end(start, end) }, PROSE))
			break;
		if (!secret_is_variable(value))
			secret_note(scan, value);
		at = value.to + secret_quote_len(value.to, scan->text.to);
	}
}

static bool secret_has_shape(struct span word)
{
	for (size_t i = 0; secret_len(word) >= 16 && i < ARRAY_SIZE(shapes); i++) {
		if (secret_begins(word.from, word.to, shapes[i]))
			return true;
	}
	return false;
}

/* From "-----BEGIN RSA PRIVATE KEY-----" to its end, or to that of the text. */
static const char *secret_key_block(struct scan *scan, struct span word)
{
	struct span head = { word.to, secret_until(word.to, scan->text.to, "-\n") };
	if (!secret_has(head, "PRIVATE KEY"))
		return word.to;
	struct span key = { secret_skip(head.to, scan->text.to, "-"), scan->text.to };
	key.to = secret_search(key, "-----END");
	secret_note(scan, key);
	return key.to;
}

bool secret_is_password_reader(const char *command, size_t len)
{
	if (len == 0)
		return false;
	const char *end = command + len;
	if (secret_begins(command, end, "sudo -S "))
		return true;
	if (secret_begins(command, end, "sudo "))
		command += strlen("sudo ");
	end = secret_until(command, end, BLANKS ";&|<>");
	struct span program = { end, end };
	while (program.from > command && program.from[-1] != '/')
		program.from--;
	return secret_fits(program, "passwd|chpasswd", true);
}

/* A password that only its position shows: "echo WORD | chpasswd", SQL's "PASSWORD('WORD')", and
 * "AUTH\ WORD\r\n" in a health check of Redis. Empty if `word` begins none of these. */
static struct span secret_positional(struct scan *scan, struct span word)
{
	const struct span none = { word.to, word.to };
	const char *end = scan->text.to - word.to > LOOK_MAX ? word.to + LOOK_MAX : scan->text.to;
	if (word.to == end || !secret_is_one_of(*word.from, "aepAP"))
		return none;
	if (*word.to == '(' && secret_is(word, "password") &&
	    secret_quote_len(word.to + 1, end) > 0)
		return secret_value(scan, word.to + 1);
	const char *at = secret_skip(word.to, end, "\\ ");
	if (at == word.to)
		return none;
	if (secret_is(word, "auth")) {
		const struct span line = { at, secret_until(at, end, "\n") };
		if (secret_has(line, "\\r\\n"))
			return (struct span){ at, secret_search(line, "\\r\\n") };
	} else if (secret_is(word, "echo|printf")) {
		const char *bar = secret_until(at, end, "|\n");
		const char *reader = secret_skip(bar, end, "| ");
		if (bar > at && secret_is_password_reader(reader, (size_t)(end - reader)))
			return (struct span){ at, bar[-1] == ' ' ? bar - 1 : bar };
	}
	return none;
}

/* Finds out in which syntax a word stands. */
static const char *secret_word(struct scan *scan, struct span word)
{
	const char *end = scan->text.to;
	if (secret_has_shape(word)) {
		secret_note(scan, word);
		return word.to;
	}
	if (secret_is(word, "-----BEGIN"))
		return secret_key_block(scan, word);
	/* The position is a guess, so the words up to it are still scanned: "add_user app --password WORD". */
	if (!scan->is_output)
		secret_note(scan, secret_positional(scan, word));
	secret_client(scan, word);
	secret_command(scan, word);
	const bool is_option = *word.from == '-' && secret_len(word) > 1;
	const bool is_short = is_option && word.from[1] != '-';
	if (!scan->is_output && (is_short || secret_is(word, "--user|--username"))) {
		const char *next = secret_short_option(scan, word);
		if (next > word.to)
			return next;
	}
	const size_t quote = secret_quote_len(word.to, end);
	const char *sign = secret_skip(word.to + quote, end, " \t");
	if (sign == end)
		return word.to;
	const char *value = secret_skip(sign + 1, end, " \t");
	if (*sign == '=' && sign == word.to)
		return sign + 1 < end ? secret_pair(scan, word, sign + 1) : word.to;
	if (*sign == '=' ||
	    (*sign == ':' && quote > 0 && (sign == word.to + quote || *word.to != '\'')))
		return value < end ? secret_pair(scan, word, value) : word.to;
	if (is_option && sign > word.to && quote == 0)
		return secret_pair(scan, word, sign);
	if (scan->is_output || quote > 0 || (sign == word.to && *sign != ':'))
		return word.to;
	return secret_phrase(scan, word, *sign == ':' ? value : sign, *sign == ':');
}

/* Logins, from the "@" backward. */

/* The password of "USER:WORD", or of Oracle's "USER/WORD", behind "NAME=" and the like. Empty if there is none. */
static struct span secret_login_password(struct span login, bool is_url)
{
	const struct span none = { login.to, login.to };
	for (const char *at = login.from; at < login.to; at++) {
		struct span user = { at, secret_name_end(at, login.to) };
		at = user.to;
		if (at == login.to || !secret_is_one_of(*at, ":/"))
			continue;
		struct span password = { at + 1, login.to };
		const char *digits_end = secret_skip(password.from, login.to, "0123456789");
		const bool is_port = digits_end > password.from && *digits_end == '/';
		if (is_port || (*at == '/' && (is_url || secret_has(password, "/"))))
			return none;
		/* A template unit, an instance of a clone */
		if (!is_url &&
		    (user.from == user.to || secret_is(user, "mailto|ssh|systemd|service") ||
		     (digits_end == login.to && secret_len(password) < 3)))
			return none;
		return password;
	}
	return none;
}

static void secret_login(struct scan *scan, const char *sign)
{
	struct span login = { sign, sign };
	while (login.from > scan->text.from && secret_len(login) < LOOK_MAX &&
	       !secret_is_one_of(login.from[-1], BLANKS QUOTES))
		login.from--;
	const char *scheme = secret_search(login, "://");
	const bool is_url = scheme < sign;
	const struct span host = { sign + 1, secret_name_end(sign + 1, scan->text.to) };
	if (is_url)
		login.from = scheme + strlen("://");
	else if (scan->is_output || login.from == sign || secret_is_one_of(sign[-1], ":[") ||
		 secret_is(host, "sha256") || secret_has(host, ".service"))
		return;
	secret_note(scan, secret_login_password(login, is_url));
}

/* XML. */

/* Reads NAME="VALUE" at `*at`, and moves behind it. The value of a text that was cut goes to its end. */
static bool secret_next_attribute(const char **at, const char *end, struct span *name,
				  struct span *value)
{
	name->from = secret_skip(*at, end, BLANKS);
	name->to = secret_name_end(name->from, end);
	while (name->to < end && *name->to == ':')
		name->to = secret_name_end(name->to + 1, end);
	const char *sign = secret_skip(name->to, end, BLANKS);
	if (name->from == name->to || sign == end || *sign != '=')
		return false;
	const char *quote = secret_skip(sign + 1, end, BLANKS);
	if (quote == end || !secret_is_one_of(*quote, QUOTES))
		return false;
	value->from = quote + 1;
	value->to = secret_search((struct span){ value->from, end }, *quote == '"' ? "\"" : "'");
	*at = value->to + (value->to < end);
	return true;
}

/* The name of the parameter that an element sets or compares. `from` is NULL if it has none, or has lost it where the text was cut. */
static struct span secret_element_parameter(const char *at, const char *end)
{
	struct span name;
	struct span value;
	while (secret_next_attribute(&at, end, &name, &value)) {
		if (secret_is(name, "name|attribute"))
			return value;
	}
	return (struct span){ 0 };
}

/* Only some elements have parameters as their attributes, and "user" is private only as a parameter. */
static bool secret_is_attribute(const struct scan *scan, struct span tag, struct span name,
				struct span value)
{
	if (secret_is(tag, "parameters|attributes"))
		return secret_is_named(scan, name, value);
	return secret_is_name(name.from, secret_len(name)) && !secret_is_harmless(name, value);
}

static const char *secret_element(struct scan *scan, const char *at)
{
	const char *end = scan->text.to;
	const struct span tag = { at + 1, secret_name_end(at + 1, end) };
	const struct span parameter = secret_element_parameter(tag.to, end);
	struct span name;
	struct span value;
	for (at = tag.to; secret_next_attribute(&at, end, &name, &value);) {
		bool is_secret;
		if (secret_is(name, "exit-reason|exitreason|exit_reason")) {
			secret_scan_inside(scan, value, scan->found);
			continue;
		}
		if (secret_is(name, "id|name|uname|op-secure-params|op-force-restart"))
			continue;
		if (!secret_is(name, "value"))
			is_secret = secret_is_attribute(scan, tag, name, value);
		else if (parameter.from != NULL)
			is_secret = secret_is_named(scan, parameter, value);
		else
			is_secret = secret_is(tag, "nvpair");
		if (is_secret || secret_is_inside(scan, value))
			secret_note(scan, value);
	}
	if (at == end || *at != '>')
		return at;
	/* <password>WORD</password>, but not "<password>" in a usage message */
	struct span content = { at + 1, secret_until(at + 1, end, "<") };
	if (secret_begins(content.to, end, "</") && !secret_is_made_of(content, BLANKS) &&
	    secret_is_named(scan, tag, content))
		secret_note(scan, content);
	return at + 1;
}

/* A value in a comment ends with it. */
static const char *secret_comment(struct scan *scan, const char *at)
{
	struct span comment = { at + strlen("<!--"), scan->text.to };
	comment.to = secret_search(comment, "-->");
	secret_scan_inside(scan, comment, scan->found);
	return comment.to;
}

/* The text. */

static void secret_scan(struct scan *scan)
{
	const char *end = scan->text.to;
	for (const char *at = scan->text.from; at < end;) {
		if (ascii_is_name(*at)) {
			at = secret_word(scan, (struct span){ at, secret_name_end(at, end) });
			continue;
		}
		if (*at == '<' && at + 1 < end && isalpha((unsigned char)at[1])) {
			at = secret_element(scan, at);
			continue;
		}
		if (*at == '<' && secret_begins(at, end, "<!--")) {
			at = secret_comment(scan, at);
			continue;
		}
		/* The members of an object in JSON, and the words of a command, may go on in the next line. */
		const bool ends_line =
			*at == '\n' && (at == scan->text.from || !secret_is_one_of(at[-1], ",\\"));
		if (ends_line || *at == '{') {
			scan->options = (struct secret_options){ 0 };
			scan->setting = scan->account = (struct couple){ 0 };
		} else if (secret_is_one_of(*at, ";|&")) {
			scan->options = (struct secret_options){ 0 };
		} else if (*at == '@') {
			secret_login(scan, at);
		}
		at++;
	}
}

/* Escaped white space. */

/* How C, JSON, rsyslog, systemd and XML write white space. */
static const struct escape {
	const char *text;
	char meant;
} escapes[] = {
	{ "\\n", '\n' },    { "\\r", ' ' },     { "\\t", ' ' },   { "\\012", '\n' },
	{ "\\015", ' ' },   { "\\011", ' ' },   { "\\040", ' ' }, { "\\x0a", '\n' },
	{ "\\x0d", ' ' },   { "\\x09", ' ' },   { "\\x20", ' ' }, { "\\u000a", '\n' },
	{ "\\u000d", ' ' }, { "\\u0009", ' ' }, { "#012", '\n' }, { "#015", ' ' },
	{ "#011", ' ' },    { "&#10;", '\n' },  { "&#13;", ' ' }, { "&#9;", ' ' },
};

static const struct escape *secret_escape_at(struct span rest)
{
	if (*rest.from != '\\' && *rest.from != '#' && *rest.from != '&')
		return NULL;
	for (size_t i = 0; i < ARRAY_SIZE(escapes); i++) {
		if (secret_fits(rest, escapes[i].text, true))
			return &escapes[i];
	}
	return NULL;
}

/* Copies a text with white space of the same length for each escape, so that all offsets stay. Without an escape, `copy` stays empty. */
static void secret_unescape(struct bytes *copy, struct span text, bool keeps_lines)
{
	for (const char *at = text.from; at < text.to; at++) {
		const struct escape *escape = secret_escape_at((struct span){ at, text.to });
		if (escape == NULL)
			continue;
		if (copy->len == 0)
			bytes_append(copy, text.from, secret_len(text));
		char *from = copy->data + (at - text.from);
		char *to = from + strlen(escape->text);
		/* A text that was escaped twice has more backslashes. */
		while (from > copy->data && from[-1] == '\\')
			from--;
		memset(from, ' ', (size_t)(to - from));
		if (keeps_lines)
			to[-1] = escape->meant;
	}
}

/* Notes the secrets that show when escapes separate words. Returns whether the text has an escape. */
static bool secret_scan_unescaped(const struct scan *outer, bool keeps_lines)
{
	struct bytes copy = { 0 };
	struct vec found = { 0 };
	secret_unescape(&copy, outer->text, keeps_lines);
	if (copy.len == 0)
		return false;
	secret_scan(&(struct scan){ .text = { copy.data, copy.data + copy.len },
				    .found = &found,
				    .privates = outer->privates,
				    .is_output = outer->is_output });
	VEC_FOREACH (const struct span, span, &found) {
		const char *from = outer->text.from + (span->from - copy.data);
		VEC_ADD(outer->found, struct span, from, from + secret_len(*span));
	}
	vec_done(&found);
	bytes_done(&copy);
	return true;
}

/* Adds to secret_scan(), for which "\n" may be part of a password. It may also separate the words of a command, or end the command. */
static void secret_scan_escapes(const struct scan *scan)
{
	if (secret_scan_unescaped(scan, false))
		secret_scan_unescaped(scan, true);
}

/* Masking. */

static int secret_compare(const void *a, const void *b)
{
	const struct span *x = a;
	const struct span *y = b;
	return (x->from > y->from) - (x->from < y->from);
}

/* Appends a part of a text. Secrets that overlap get one mask. */
static void secret_write(struct bytes *out, struct span part, struct vec *found)
{
	const char *at = part.from;
	bool is_behind_mask = false;
	vec_sort(found, sizeof(struct span), secret_compare);
	VEC_FOREACH (const struct span, span, found) {
		if (span->to <= at || span->from >= part.to)
			continue;
		if (span->from > at)
			bytes_append(out, at, (size_t)(span->from - at));
		if (span->from > at || !is_behind_mask)
			bytes_append_string(out, SECRET_MASK);
		is_behind_mask = true;
		at = span->to < part.to ? span->to : part.to;
	}
	bytes_append(out, at, (size_t)(part.to - at));
	vec_done(found);
}

static void secret_add_privates(struct map *privates, struct span names, struct arena *arena)
{
	for (const char *at = names.from; (at = secret_skip(at, names.to, " ")) < names.to;) {
		const char *name = at;
		at = secret_until(at, names.to, " ");
		map_add(privates, arena_strndup(arena, name, (size_t)(at - name)), 1);
	}
}

/* Pacemaker copies the names that an agent's metadata marks as private into the history of each operation. */
static void secret_learn_privates(struct map *privates, struct span text, struct arena *arena)
{
	struct span name;
	struct span names;
	while ((text.from = secret_search(text, "op-secure-params=")) < text.to) {
		if (secret_next_attribute(&text.from, text.to, &name, &names))
			secret_add_privates(privates, names, arena);
		else
			text.from++;
	}
}

bool secret_is_name(const char *name, size_t len)
{
	return secret_name_judge(name, len) >= SECRET_NAME_WEAK;
}

bool secret_is_pair(const char *name, size_t name_len, const char *value, size_t value_len)
{
	if (value_len == 0)
		return false;
	struct vec found = { 0 };
	const struct scan scan = { .text = { value, value + value_len }, .found = &found };
	if (secret_is_named(&scan, (struct span){ name, name + name_len }, scan.text) ||
	    secret_is_inside(&scan, scan.text))
		return true;
	secret_scan_escapes(&scan);
	const bool is_found = found.count > 0;
	vec_done(&found);
	return is_found;
}

void secret_mask(struct bytes *out, const char *text, size_t len, const char *privates)
{
	struct arena *arena = arena_new();
	struct map names = { 0 };
	struct vec found = { 0 };
	text = len == 0 ? "" : text;
	struct scan scan = { .text = { text, text + len }, .found = &found, .privates = &names };
	if (privates != NULL)
		secret_add_privates(&names, (struct span){ privates, strchr(privates, '\0') },
				    arena);
	secret_learn_privates(&names, scan.text, arena);
	secret_scan(&scan);
	secret_scan_escapes(&scan);
	secret_write(out, scan.text, &found);
	map_done(&names);
	arena_free(arena);
}

void secret_mask_part(struct bytes *out, const char *text, size_t len, const char *part,
		      size_t part_len)
{
	struct vec found = { 0 };
	struct scan scan = { .text = { text, text + len }, .found = &found };
	secret_scan(&scan);
	secret_scan_escapes(&scan);
	secret_write(out, (struct span){ part, part + part_len }, &found);
}

char *secret_mask_line(const char *text, size_t len, char *out, size_t size)
{
	struct bytes masked = { 0 };
	text = len == 0 ? "" : text;
	secret_mask_part(&masked, text, len, text, len);
	size_t kept = masked.len < size ? masked.len : size - 1;
	while (kept > 0 && ((unsigned char)masked.data[kept] & 0xC0) == 0x80)
		kept--;
	snprintf(out, size, "%.*s", (int)kept, masked.data);
	bytes_done(&masked);
	return out;
}

const char *secret_mask_output(const char *text, struct bytes *copy)
{
	/* Most of what is written has none of the syntax. */
	if (strpbrk(text, "=@<\"") == NULL && strstr(text, "--") == NULL &&
	    strstr(text, " -v ") == NULL)
		return text;
	struct vec found = { 0 };
	struct scan scan = { .text = { text, text + strlen(text) },
			     .found = &found,
			     .is_output = true };
	secret_scan(&scan);
	secret_scan_escapes(&scan);
	if (found.count == 0)
		return text;
	bytes_reset(copy);
	secret_write(copy, scan.text, &found);
	return copy->data;
}
