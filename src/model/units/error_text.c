/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Classifies other programs' error messages, such as a refused connection or a Python exception. */

#include "model/units/error_text.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/attr.h"
#include "base/slice.h"
#include "base/text.h"

/* From strerror(3), MariaDB, MySQL, PostgreSQL, Redis, Apache, nginx and HAProxy. The first match
 * counts, in any case. */
static const struct {
	enum reason_kind kind;
	const char *phrases;
} known_errors[] = {
	{ REASON_DISK_FULL, "No space left|Disk quota exceeded|ENOSPC" },
	{ REASON_STORAGE, "Read-only file system|Input/output error|Stale file handle" },
	{ REASON_FILE_LIMIT, "Too many open files|EMFILE" },
	{ REASON_NO_MEMORY, "Cannot allocate memory|out of memory|OutOfMemoryError|MemoryError" },
	{ REASON_NO_MEMORY, "OOM command not allowed" },
	{ REASON_PORT_TAKEN, "Address already in use|EADDRINUSE" },
	{ REASON_NO_ADDRESS, "cannot bind socket (Cannot assign requested address" },
	{ REASON_NO_ADDRESS, "bind: Cannot assign requested address" },
	{ REASON_NO_ADDRESS, "Cannot assign requested address: AH00072" },
	{ REASON_HOST_BLOCKED, "is blocked because of many connection errors|flush-hosts" },
	{ REASON_ACCESS_RULE, "no pg_hba.conf entry|pg_hba.conf rejects" },
	{ REASON_LOGIN, "Access denied for user|this account is locked|Too many connections" },
	{ REASON_LOGIN, "max_user_connections' resource|is not allowed to connect to this" },
	{ REASON_LOGIN, "password authentication failed for user|is not permitted to log in" },
	{ REASON_LOGIN, "too many clients already|NOAUTH|WRONGPASS" },
	{ REASON_READ_ONLY, "read-only option|in a read-only transaction|a read only replica" },
	{ REASON_READ_ONLY, "default_transaction_read_only" },
	{ REASON_LOCKED, "Lock wait timeout exceeded|due to lock timeout" },
	{ REASON_CONFIG, "Syntax error on line|unknown keyword|unknown directive" },
	{ REASON_CONFIG, "unknown variable|Bad directive|syntax error in file" },
};

#define CONTAINER_ID_LEN 64

static bool error_text_is_letter(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

/* Whether a line contains one of "a|b c|d" without a letter beside it. */
static bool error_text_has(const char *line, const char *words, bool any_case)
{
	for (const char *word = words; *word != '\0'; word += strspn(word, "|")) {
		size_t len = strcspn(word, "|");
		for (const char *at = line; *at != '\0'; at++) {
			if (tolower((unsigned char)*at) != tolower((unsigned char)*word))
				continue;
			bool same = any_case ? strncasecmp(at, word, len) == 0
					     : strncmp(at, word, len) == 0;
			if (same && (at == line || !error_text_is_letter(at[-1])) &&
			    !error_text_is_letter(at[len]))
				return true;
		}
		word += len;
	}
	return false;
}

/* Whether a line is the last one of a Python traceback: "sqlalchemy.exc.OperationalError: …". */
static bool error_text_is_exception(const char *line)
{
	size_t len = 0;
	while (error_text_is_letter(line[len]) || line[len] == '.')
		len++;
	if (line[len] != ':')
		return false;
	/* Any class outside of Python itself is printed with its module. */
	const char *dot = memrchr(line, '.', len);
	if (dot != NULL && isupper((unsigned char)dot[1]) && islower((unsigned char)line[0]))
		return true;
	return (len > 5 && memcmp(line + len - 5, "Error", 5) == 0) ||
	       slice_ends((struct slice){ line, len }, "Exception");
}

/* oslo.log begins each line of a traceback with the time, the level and the logger. */
bool error_text_has_exception(const char *line)
{
	for (const char *at = strchr(line, ' '); at != NULL; at = strchr(at + 1, ' ')) {
		if (error_text_is_exception(at + 1))
			return true;
	}
	return error_text_is_exception(line);
}

/* Whether a line is from podman or Docker, about a container, and not from its program. */
static bool error_text_is_event(const char *line)
{
	size_t digits = 0;
	for (const char *c = line; *c != '\0' && digits < CONTAINER_ID_LEN; c++)
		digits = isxdigit((unsigned char)*c) ? digits + 1 : 0;
	return digits == CONTAINER_ID_LEN || text_has_prefix(line, "conmon ") ||
	       strchr(line, ' ') == NULL;
}

/* The level in "812:M 28 Dec 2026 12:59:50.442 * WORDS", or NULL for another format. */
static const char *error_text_find_redis_level(const char *line)
{
	int len = 0;
	sscanf(line, "%*[0-9]:%*1[MSCX] %*s %*s %*s %*s %*1[.*#-]%*1[ ]%n", &len);
	return len == 0 ? NULL : line + len - 2;
}

/* "I |", "W |", "E |" and "C |" are the levels of etcd before 3.5. */
bool error_text_has_low_level(const char *line)
{
	const char *level = error_text_find_redis_level(line);
	if (level != NULL)
		return *level != '#';
	return text_has_prefix_of("debug:|info:", line) || strstr(line, " I | ") != NULL ||
	       error_text_has(line, "DEBUG|INFO", false) ||
	       error_text_has(line, "debug]|info]|note]|level=debug|level=info", true);
}

bool error_text_is_chatter(const char *line)
{
	return text_has_prefix_of("  |\t", line) || error_text_is_event(line) ||
	       error_text_has_low_level(line);
}

static bool error_text_has_warning_level(const char *line)
{
	return error_text_has(line, "WARN|WARNING", false) ||
	       error_text_has(line, "warn]|warning]|level=warn|level=warning", true) ||
	       text_has_prefix(line, "warning:") || strstr(line, " W | ") != NULL;
}

/* Redis has no higher level, so its warnings can also be errors. */
bool error_text_is_warning(const char *line)
{
	return *text_or(error_text_find_redis_level(line), "") == '#' ||
	       error_text_has(line, "Warning:", false) || error_text_has_warning_level(line);
}

/* Whether a line is no error, whatever its words: a lower level, or a frame of a traceback. */
static bool error_text_is_routine(const char *line)
{
	/* A check script's shell says this whenever HAProxy hangs up early. */
	if (error_text_has(line, "write error: Broken pipe|write error: Connection reset", false))
		return true;
	/* "runuser: warning: cannot change directory" */
	if (text_has_prefix(line + strcspn(line, ": "), ": warning: "))
		return true;
	/* Pacemaker's daemons begin with the level, or with "(FUNCTION) LEVEL". */
	const char *rest = line[0] == '(' ? line + strcspn(line, " \t") : line;
	if (text_has_prefix_of("debug:|info:|notice:|warning:", rest + strspn(rest, " \t")))
		return true;
	return error_text_is_chatter(line) || error_text_has_warning_level(line) ||
	       error_text_has(line, "NOTICE", false) || error_text_has(line, "notice]", true);
}

enum reason_kind error_text_kind(const char *message)
{
	for (size_t i = 0; message != NULL && i < ARRAY_SIZE(known_errors); i++) {
		if (error_text_has(message, known_errors[i].phrases, true))
			return known_errors[i].kind;
	}
	return REASON_UNKNOWN;
}

enum reason_kind error_text_connection_kind(const char *message)
{
	/* From strerror(3), and HAProxy's conn_err_code_str() and tcp_connect_server(). */
	static const char shortages[] =
		"Out of local source ports|Local source address already in use|no free ports|"
		"local address already in use|Too many sockets on the|Out of system buffers|"
		"Reached configured maxconn value";
	if (error_text_has(message, shortages, true))
		return REASON_NO_SOCKETS;
	if (error_text_has(message, "Permission denied|not permitted|Network is unreachable", true))
		return REASON_FORBIDDEN;
	if (error_text_has(message, "No route|unreachable|Connection timed out", true))
		return REASON_UNREACHABLE;
	return error_text_has(message, "Connection refused", true) ? REASON_NO_LISTENER
								   : REASON_UNKNOWN;
}

bool error_text_is_failed_connection(const char *message)
{
	static const char phrases[] =
		"no connection to|lost connection to|server has gone away|DBConnectionError|"
		"can't connect|cannot connect|could not connect|failed to connect|unable to "
		"connect|"
		"Connection refused|ECONNREFUSED|Connection timed out|No route to host|"
		"while connecting to upstream|attempt to connect|failed to make connection|"
		"is unreachable|Name or service|failure in name resolution";
	return message != NULL && error_text_has(message, phrases, true);
}

bool error_text_may_be_of_database(const char *message)
{
	static const char words[] =
		"database|db|sql|mysql|mariadb|galera|wsrep|postgresql|"
		"sqlalchemy|oslo_db|pymysql|psycopg2|deadlock|transaction|table";
	return error_text_is_failed_connection(message) || error_text_has(message, words, true);
}

static bool error_text_lacks_schema(const char *message)
{
	return error_text_has(message, "does not exist", true) &&
	       error_text_has(message, "relation|column|table|schema|role", true);
}

bool error_text_outlasts_restart(const char *message)
{
	static const char phrases[] =
		"Permission denied|is forbidden|syntax error|parse error|"
		"too big header|too large body|Entity Too Large|File too large|name too long|"
		"value too long|Data too long|Allowed memory size|are not enough|redirection cycle|"
		"upstream sent|upstream timed out|from upstream|to upstream|reading upstream|"
		"no live upstreams|from remote server";
	return message != NULL &&
	       (error_text_has(message, phrases, true) || error_text_lacks_schema(message));
}

bool error_text_may_be_stale(const char *message)
{
	static const char phrases[] =
		"No such file or directory|ENOENT|file does not exist|directory does not exist|"
		"script unknown|No module named|Cannot find module|Call to undefined|"
		"undefined symbol|certificate has expired|certificate verify failed";
	return message != NULL && error_text_has(message, phrases, true);
}

bool error_text_is_of_expiry(const char *message)
{
	static const char phrases[] =
		"certificate has expired|certificate expired|certificate is expired|"
		"expired certificate|CERT_HAS_EXPIRED|CertificateExpiredException";
	return message != NULL && error_text_has(message, phrases, true);
}

bool error_text_overrules(const char *message, const char *summary)
{
	const enum reason_kind kind = error_text_kind(message);
	return kind != REASON_UNKNOWN && kind != error_text_kind(summary);
}

static bool error_text_has_error_level(const char *line)
{
	return error_text_has(line, "ALERT|CRITICAL|ERROR|FATAL|PANIC|SEVERE|crit|emerg", false) ||
	       error_text_has(line, "error]|error:|fatal:|panic:|level=error|level=fatal", true) ||
	       error_text_has(line, "fatal]|panic]|level\":\"error|level\":\"fatal", true) ||
	       strstr(line, " E | ") != NULL || strstr(line, " C | ") != NULL ||
	       error_text_is_exception(line);
}

static bool error_text_says_failure(const char *line)
{
	return error_text_has(line, "error|fatal|panic|failed|denied|refused|invalid|unable",
			      true) ||
	       error_text_has(line, "cannot|can't|could not|no such|not found|missing|bad", true);
}

bool error_text_has_system_error(const char *line)
{
	/* A failed connection points to a fault elsewhere, so those numbers are left out. */
	for (int number = EPERM; number < ENETDOWN; number++) {
		if (number != EPIPE && strcasestr(line, strerror(number)) != NULL)
			return true;
	}
	return false;
}

bool error_text_is_failed_login(const char *line)
{
	static const char phrases[] =
		"auth failed|authentication failed|authentication failure|login failed|"
		"failed password|password mismatch|invalid credentials|invalid user|unknown user";
	/* A login also fails if what should verify it is broken. */
	return error_text_has(line, phrases, true) && error_text_kind(line) == REASON_UNKNOWN &&
	       !error_text_is_failed_connection(line) &&
	       !error_text_has(line, "temporary|connection lost|certificate", true);
}

bool error_text_is_complaint(const char *line)
{
	static const char words[] =
		"not|no|doesn't|isn't|won't|errors|fail|fails|failing|failure|fault|unknown|"
		"unexpected|unrecognized|unsupported|wrong|mismatch|corrupt|corrupted|expired|"
		"exceeded|reached|too|full|lost|timeout|timed out|killed|rejected|refusing|must|"
		"reject|improper|illegal|unavailable";
	return error_text_says_failure(line) || error_text_has(line, words, true);
}

enum error_rank error_text_rank(const char *line)
{
	/* Pacemaker logs whatever an agent prints on stderr behind these words. */
	static const char relayed[] = "] error output [ ";
	const char *at = strstr(line, relayed);
	if (at != NULL)
		line = at + strlen(relayed);
	if (error_text_is_routine(line))
		return ERROR_RANK_NONE;
	if (error_text_kind(line) != REASON_UNKNOWN)
		return ERROR_RANK_KNOWN;
	/* oslo.log ends a traceback with a line that has only the level and the logger. */
	if (error_text_has(line, "ERROR", false) && strchr(error_text_message(line), ' ') == NULL &&
	    strchr(error_text_message(line), '.') != NULL && !error_text_has_exception(line))
		return ERROR_RANK_NONE;
	/* Healthy servers log these whenever a health check or a client hangs up. */
	if (text_has_prefix_of("ConnectionResetError:|BrokenPipeError:", line))
		return ERROR_RANK_WEAK;
	if (error_text_has_error_level(line))
		return ERROR_RANK_STRONG;
	return error_text_says_failure(line) ? ERROR_RANK_WEAK : ERROR_RANK_NONE;
}

/* Skips the time, process, level and module, as in OpenStack's
 * "2026-12-23 14:12:08.000 7 CRITICAL nova [-] WORDS". */
static const char *error_text_skip_prefix(const char *line)
{
	static const char *const marks[] = { " [-] ", " [None ", " [req-" };
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		const char *at = strstr(line, marks[i]);
		const char *end = at == NULL ? NULL : strstr(at, "] ");
		if (end != NULL)
			return end + 2;
	}
	const char *level = error_text_find_redis_level(line);
	if (level != NULL)
		return level + 2;
	/* PostgreSQL: "2026-12-23 14:12:08.123 UTC [7] app@shop FATAL:  WORDS" */
	const char *colon = strstr(line, ":  ");
	const char *word = colon == NULL ? NULL : memrchr(line, ' ', (size_t)(colon - line));
	if (word != NULL && text_has_prefix_of("LOG:|WARNING:|ERROR:|FATAL:|PANIC:", word + 1))
		return colon + strlen(":  ");
	/* HAProxy: "[ALERT]    (7) : WORDS" */
	int len = 0;
	sscanf(line, "[%*[A-Z]] (%*[0-9]) : %n", &len);
	/* corosync: "Dec 23 14:12:08 [7] node1 corosync error   [MAIN  ] WORDS" */
	sscanf(line, "%*3[A-Za-z] %*[0-9] %*[0-9:.] [%*[0-9]] %*s %*s %*[a-z]%*[: ]%n", &len);
	line += len;
	/* nginx: "2026/12/23 14:12:08 [emerg] 7#7: WORDS"; Apache: "[DATE] [core:error] WORDS" */
	while (*line == '[' || isdigit((unsigned char)*line)) {
		const char *end = *line == '[' ? strchr(line, ']') : strchr(line, ' ');
		/* Not "[/etc/haproxy/haproxy.cfg:12]". */
		if (end == NULL || line[1] == '/')
			break;
		line = end + 1 + strspn(end + 1, " ");
	}
	return line;
}

/* Skips "ERROR ", "CRITICAL: ". */
static const char *error_text_skip_level(const char *words)
{
	static const char *const levels[] = { "ERROR", "CRITICAL", "FATAL", "PANIC" };
	for (size_t i = 0; i < ARRAY_SIZE(levels); i++) {
		size_t len = strlen(levels[i]);
		if (text_has_prefix(words, levels[i]) && (words[len] == ':' || words[len] == ' '))
			return words + len + strspn(words + len, ": ");
	}
	return words;
}

/* Skips the names of exceptions if more words follow: "OperationalError: no connection". */
static const char *error_text_skip_names(const char *words)
{
	for (const char *colon; (colon = strstr(words, ": ")) != NULL; words = colon + 2) {
		const struct slice name = slice_between(words, colon);
		bool named = slice_ends(name, "Error") || slice_ends(name, "Exception") ||
			     text_has_prefix(words, "Unhandled error: ");
		if (!named || strchr(colon + 2, ' ') == NULL)
			break;
	}
	return words;
}

const char *error_text_message(const char *line)
{
	return error_text_skip_names(error_text_skip_level(error_text_skip_prefix(line)));
}
