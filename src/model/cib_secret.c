/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds secrets in a CIB: by the names of parameters, and in free text such as the options of containers. In doubt a
 * value counts as a secret, since one that was shown cannot be taken back. */

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/attr.h"
#include "model/cib.h"

/* These mark a secret anywhere in a name. */
static const char *const secret_parts[] = {
	"passw", "pasw",       "passphrase", "passcode",    "pwd",        "secret",
	"token", "credential", "cookie",     "requirepass", "masterauth",
};

/* These mark a secret as a whole word of a name, so that "monkey" is no key. The "op_key" of an operation is no
 * secret either, but parameters are not checked that closely. */
static const char *const secret_words[] = {
	"pass", "key", "keys", "login", "auth", "authkey", "apikey", "community", "pin",
};

/* These stand in front of a secret in a value. */
static const char *const secret_options[] = {
	"password", "passwd",  "passphrase", "secret", "token",         "credential",
	"api_key",  "api-key", "apikey",     "bearer", "authorization",
};

/* Programs with an option for a password. Elsewhere it may be something else: "mkdir -p", "podman run -p 80:80". */
static const struct {
	const char *program;
	const char *option;
} password_options[] = {
	{ "mysql", "-p" },    { "maria", "-p" },     { "sshpass", "-p" },    { "fence_", "-p" },
	{ "ipmitool", "-P" }, { "redis-cli", "-a" }, { "ldapsearch", "-w" }, { "ldapmodify", "-w" },
};

/* Secrets of a known form begin like this. */
static const char *const secret_shapes[] = {
	"-----BEGIN", "eyJhbGciOi", "ghp_", "github_pat_", "glpat-", "xoxb-", "xoxp-",
};

/* Returns where `part` begins, ignoring case, or `len`. */
static size_t cib_secret_find_part(const char *s, size_t len, const char *part)
{
	size_t part_len = strlen(part);
	for (size_t i = 0; i + part_len <= len; i++) {
		if (strncasecmp(s + i, part, part_len) == 0)
			return i;
	}
	return len;
}

static bool cib_secret_has_word(const char *name, size_t len, const char *word)
{
	size_t word_len = strlen(word);
	for (size_t i = 0; i < len;) {
		size_t n = 0;
		while (i + n < len && isalnum((unsigned char)name[i + n]))
			n++;
		if (n == word_len && strncasecmp(name + i, word, n) == 0)
			return true;
		i += n + 1;
	}
	return false;
}

static bool cib_secret_has_part(const char *name, size_t len)
{
	for (size_t i = 0; i < ARRAY_SIZE(secret_parts); i++) {
		if (cib_secret_find_part(name, len, secret_parts[i]) < len)
			return true;
	}
	return false;
}

static bool cib_secret_is_name(const char *name, size_t len)
{
	if (cib_secret_has_part(name, len))
		return true;
	for (size_t i = 0; i < ARRAY_SIZE(secret_words); i++) {
		if (cib_secret_has_word(name, len, secret_words[i]))
			return true;
	}
	return false;
}

/* The same for a name in free text. Only names in capitals, such as the variable "REDISCLI_AUTH", are checked as
 * strictly as parameters: "key=vip_start_0" is an operation. */
static bool cib_secret_is_variable(const char *name, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		if (islower((unsigned char)name[i]) || name[i] == '-')
			return cib_secret_has_part(name, len) ||
			       cib_secret_has_word(name, len, "pass");
	}
	return cib_secret_is_name(name, len);
}

/* Whether a word that can be a secret begins here: no path, and no variable. */
static bool cib_secret_is_word_here(const char *s, size_t len)
{
	size_t quotes = 0;
	while (quotes < len && strchr("\"'", s[quotes]) != NULL)
		quotes++;
	return quotes < len && strchr(" \t\n/$-,;&", s[quotes]) == NULL;
}

/* "DB_PASS=WORD", "--pass WORD", "{\"pass\": \"WORD\"}" anywhere in a value. */
static bool cib_secret_has_variable(const char *s, size_t len)
{
	for (size_t i = 0, end; i < len; i = end + 1) {
		for (end = i; end < len && (isalnum((unsigned char)s[end]) || s[end] == '_' ||
					    s[end] == '-' || s[end] == '.');)
			end++;
		if (end == i || end == len || !cib_secret_is_variable(s + i, end - i))
			continue;
		size_t value = end;
		while (value < len && strchr("\"' ", s[value]) != NULL)
			value++;
		bool is_given = value < len && strchr("=:", s[value]) != NULL;
		if (is_given) {
			for (value++; value < len && s[value] == ' ';)
				value++;
		} else if (s[i] != '-' || s[end] != ' ') {
			continue;
		}
		if (cib_secret_is_word_here(s + value, len - value))
			return true;
	}
	return false;
}

/* Whether a value has this option of one letter, with a word that is no port: "-p WORD", "-pWORD". */
static bool cib_secret_has_word_option(const char *s, size_t len, const char *option,
				       bool may_be_port)
{
	for (size_t i = 0; i + 2 < len; i++) {
		if (memcmp(s + i, option, 2) != 0 ||
		    (i > 0 && strchr(" \t\n\"'", s[i - 1]) == NULL))
			continue;
		size_t word = i + 2;
		while (word < len && s[word] == ' ')
			word++;
		size_t digits = word;
		while (digits < len && strchr("0123456789.:", s[digits]) != NULL)
			digits++;
		bool is_port =
			digits > word && (digits == len || strchr(" /-\"'", s[digits]) != NULL);
		if (cib_secret_is_word_here(s + word, len - word) && !(may_be_port && is_port))
			return true;
	}
	return false;
}

/* "mysql -uroot -pWORD", "-u admin -p WORD" anywhere in a value. */
static bool cib_secret_has_password_option(const char *s, size_t len)
{
	static const char *const users[] = { "-u", "-U", "-l" };
	/* "curl -u admin:WORD" */
	if (cib_secret_find_part(s, len, "curl") < len &&
	    (cib_secret_has_word_option(s, len, "-u", false) ||
	     cib_secret_find_part(s, len, "--user") < len))
		return true;
	for (size_t i = 0; i < ARRAY_SIZE(password_options); i++) {
		if (cib_secret_find_part(s, len, password_options[i].program) < len &&
		    cib_secret_has_word_option(s, len, password_options[i].option, false))
			return true;
	}
	for (size_t i = 0; i < ARRAY_SIZE(users); i++) {
		if (cib_secret_has_word_option(s, len, users[i], false))
			return cib_secret_has_word_option(s, len, "-p", true);
	}
	return cib_secret_find_part(s, len, "--user") < len &&
	       cib_secret_has_word_option(s, len, "-p", true);
}

/* "USER:WORD@HOST" without a scheme, as a word of its own; "db:10@sha256:…" is an image. */
static bool cib_secret_has_bare_user_info(const char *s, size_t len)
{
	for (size_t i = 0, end; i < len; i = end + 1) {
		const char *colon = NULL;
		for (end = i; end < len && strchr(" \t\n\"'=,/", s[end]) == NULL; end++) {
			if (s[end] == ':' && colon == NULL)
				colon = s + end;
			else if (s[end] == '@' && colon != NULL && colon > s + i &&
				 s + end > colon + 1 && end + 1 < len &&
				 strncasecmp(s + i, "mailto:", 7) != 0 &&
				 (len - end < 8 || memcmp(s + end, "@sha256:", 8) != 0))
				return true;
		}
	}
	return false;
}

static bool cib_secret_has_shape(const char *s, size_t len)
{
	for (size_t i = 0; i < ARRAY_SIZE(secret_shapes); i++) {
		if (memmem(s, len, secret_shapes[i], strlen(secret_shapes[i])) != NULL)
			return true;
	}
	return false;
}

/* "SCHEME://USER:WORD@HOST" anywhere in a value. */
static bool cib_secret_has_user_info(const char *s, size_t len)
{
	size_t at;
	while ((at = cib_secret_find_part(s, len, "://")) < len) {
		s += at + 3;
		len -= at + 3;
		const char *colon = NULL;
		for (size_t i = 0; i < len && strchr("/?# \t\n\"'", s[i]) == NULL; i++) {
			if (s[i] == ':' && colon == NULL)
				colon = s + i;
			else if (s[i] == '@' && colon != NULL)
				return true;
		}
	}
	return false;
}

/* Whether a name of a secret is part of a sentence. The nodes of corosync pass a token around. */
static bool cib_secret_is_sentence(const char *rest, size_t left)
{
	static const char *const words[] = { " has not been", " was lost", " timed out",
					     " timeout" };
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		size_t len = strlen(words[i]);
		if (left >= len && memcmp(rest, words[i], len) == 0)
			return true;
	}
	return false;
}

/* "password=WORD", "--passwd WORD", "token: WORD" anywhere in a value. */
static bool cib_secret_has_option(const char *s, size_t len)
{
	for (size_t i = 0; i < ARRAY_SIZE(secret_options); i++) {
		const char *rest = s;
		size_t left = len;
		size_t option = strlen(secret_options[i]);
		size_t at;
		while ((at = cib_secret_find_part(rest, left, secret_options[i])) < left) {
			rest += at + option;
			left -= at + option;
			if (left > 0 && strchr("=: \"'", rest[0]) != NULL &&
			    !cib_secret_is_sentence(rest, left))
				return true;
		}
	}
	return false;
}

bool cib_is_secret(const char *name, size_t name_len, const char *value, size_t value_len)
{
	if (cib_secret_is_name(name, name_len) || cib_secret_has_user_info(value, value_len) ||
	    cib_secret_has_option(value, value_len))
		return true;
	/* Most values are single words, and a large CIB has many: skip the slow checks for them. */
	bool has_blank = value_len > 0 && memchr(value, ' ', value_len) != NULL;
	bool has_pair = value_len > 0 && (memchr(value, '=', value_len) != NULL ||
					  memchr(value, ':', value_len) != NULL);
	return ((has_blank || has_pair) && cib_secret_has_variable(value, value_len)) ||
	       (has_blank && cib_secret_has_password_option(value, value_len)) ||
	       (has_pair && cib_secret_has_bare_user_info(value, value_len)) ||
	       (value_len >= 16 && cib_secret_has_shape(value, value_len));
}
