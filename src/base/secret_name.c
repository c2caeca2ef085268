/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Hardly any agent marks a parameter as private, and no fence agent does. So names decide, and tests/cli/test_secrets.py holds these lists
 * against the metadata of the installed agents. */

#include "base/secret_name.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

#include "base/attr.h"

/* Of a longer name only the end counts. */
#define LONGEST 100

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
	char s[2 * LONGEST + 3];
	size_t len;
};

static void secret_name_split(const char *name, size_t len, struct words *out)
{
	size_t n = 0;
	out->s[n++] = ' ';
	for (size_t i = len > LONGEST ? len - LONGEST : 0; i < len; i++) {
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

enum secret_name secret_name_judge(const char *name, size_t len)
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
