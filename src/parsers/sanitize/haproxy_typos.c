/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether an unknown haproxy.cfg keyword is a typo, or may be from a newer version. */

#include "parsers/sanitize/haproxy_typos.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "parsers/haproxy_conf.h"

#define KEYWORD_CHARS "abcdefghijklmnopqrstuvwxyz0123456789._-"

/* Two edits turn a shorter word into too many others. */
#define TWO_EDITS_MIN_LEN 8

/* Common old words that HAProxy neither dumps nor, before 2.4, suggests. */
static const char basics[] =
	"global defaults frontend backend listen acl balance bind cookie daemon default_backend "
	"default-server http-check http-request http-response log maxconn mode option redirect "
	"retries server stats stick-table tcp-check tcp-request timeout use_backend client connect "
	"http tcp backup check inter weight forwardfor httpchk httplog tcplog redispatch hdr "
	"hdr_beg "
	"hdr_end path path_beg path_end src";

/* Alerts that quote the word after these. Log facilities and the like never get new members. */
static const char *const signs[] = { "unknown keyword '",
				     "unknown option '",
				     "unknown fetch method '",
				     "unknown converter '",
				     "unknown store option '",
				     "unknown stats parameter '",
				     "unknown proxy mode '",
				     "got '",
				     "unknown MUX protocol '",
				     "unknown argument '",
				     "(was '" };

/* Patterns of alerts about the kinds of values that releases keep extending. */
static const char *const open_ended[] = {
	"*invalid arg* in converter '*",
	"*invalid arg* in fetch method '*",
	"*expected ')' before ',*", /* one more argument */
	"*but found '*-*'", /* an action's option; another word is probably an ACL without "if" */
	"*status code '[45]?[0-9]' not handled*",
	"*'retry-on': unknown keyword '[45]?[0-9]'",
	"*no such format variable '[[:alpha:]]*",
	"*,*' is not a valid number/range*",
	"*'shards' : invalid value*",
};

static void haproxy_typos_add_words(struct vec *words, const char *text, const char *except,
				    struct arena *arena)
{
	for (size_t len; *text != '\0'; text += len + (len == 0)) {
		len = strspn(text, KEYWORD_CHARS);
		if (len > 0 && !slice_is((struct slice){ text, len }, except))
			VEC_PUSH(words, const char *, arena_strndup(arena, text, len));
	}
}

static const char *const *haproxy_typos_end_words(struct vec *words, struct arena *arena)
{
	VEC_PUSH(words, const char *, NULL);
	return vec_give(words, sizeof(const char *), arena);
}

const char *const *haproxy_typos_read_known(const char *dump, struct arena *arena)
{
	struct vec words = { 0 };
	haproxy_typos_add_words(&words, basics, "", arena);
	haproxy_typos_add_words(&words, dump, "", arena);
	return haproxy_typos_end_words(&words, arena);
}

const char *haproxy_typos_find_word(const char *alert, const char *line, struct arena *arena)
{
	for (size_t i = 0; i < ARRAY_SIZE(signs); i++) {
		const char *word = strstr(alert, signs[i]);
		if (word == NULL)
			continue;
		word += strlen(signs[i]);
		return arena_strndup(arena, word, strcspn(word, "'("));
	}
	/* "balance only supports 'roundrobin', ..." */
	if (strstr(alert, "only supports '") == NULL)
		return "";
	line += strspn(line, " \t");
	line += haproxy_conf_word_len(line);
	line += strspn(line, " \t");
	return arena_strndup(arena, line, strcspn(line, " \t\r\n#("));
}

/* One character is missing, extra, wrong, or swapped with the next. */
static bool haproxy_typos_is_one_edit(const char *a, const char *b)
{
	for (; *a != '\0' && *a == *b; a++)
		b++;
	if (*a == '\0' || *b == '\0')
		return strlen(a) + strlen(b) == 1;
	return strcmp(a + 1, b) == 0 || strcmp(a, b + 1) == 0 || strcmp(a + 1, b + 1) == 0 ||
	       (a[0] == b[1] && a[1] == b[0] && strcmp(a + 2, b + 2) == 0);
}

static bool haproxy_typos_is_near(const char *word, const char *const *list)
{
	for (const char *const *other = list; *other != NULL; other++) {
		if (haproxy_typos_is_one_edit(word, *other))
			return true;
	}
	return false;
}

/* Whether a word is nearly one of those that its alert offers instead. */
static bool haproxy_typos_is_near_offer(const char *word, const char *alert, struct arena *arena)
{
	static const char *const leads[] = { "expects ", "supports ", "you mean ",
					     "Registered keywords" };
	struct vec words = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(leads); i++)
		haproxy_typos_add_words(&words, text_or(strstr(alert, leads[i]), ""), word, arena);
	const char *const *offers = haproxy_typos_end_words(&words, arena);
	if (strlen(word) < TWO_EDITS_MIN_LEN)
		return haproxy_typos_is_near(word, offers);
	return text_nearest(word, offers) != NULL;
}

bool haproxy_typos_may_be_newer(const char *alert, const char *line, const char *const *known,
				struct arena *arena)
{
	for (size_t i = 0; i < ARRAY_SIZE(open_ended); i++) {
		if (fnmatch(open_ended[i], alert, 0) == 0)
			return true;
	}
	const char *word = haproxy_typos_find_word(alert, line, arena);
	if (!islower((unsigned char)word[0]) || word[strspn(word, KEYWORD_CHARS)] != '\0' ||
	    haproxy_typos_is_near_offer(word, alert, arena))
		return false;
	if (!slice_is_one_of(slice_of(word), known))
		return !haproxy_typos_is_near(word, known);
	/* Releases give old words new uses, as in "mode log". But a line that begins with one is in
	 * the wrong section, or is the rest of a wrapped line. */
	line += strspn(line, " \t");
	return !text_has_prefix(line, word) || haproxy_conf_word_len(line) != strlen(word);
}
