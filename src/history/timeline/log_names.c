/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes the names of daemons and months in log lines. */

#include "history/timeline/log_line.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/text.h"

const char *const log_results[] = { "ok",     "OK",        "not running", "promoted",
				    "master", "Cancelled", "cancelled",   NULL };

bool log_match(struct slice text, const char *pattern, struct slice *parts)
{
	const char *s = text_or(text.s, "");
	const char *end = s + text.len;
	while (*pattern != '\0') {
		/* Each line is tried with many patterns, and the first letter rules out most. */
		if (*pattern != '{' && (s == end || *s != *pattern))
			return false;
		const char *hole = strchr(pattern, '{');
		size_t len = hole == NULL ? strlen(pattern) : (size_t)(hole - pattern);
		if ((size_t)(end - s) < len || memcmp(s, pattern, len) != 0)
			return false;
		s += len;
		pattern += len;
		if (hole == NULL)
			break;
		bool kept = hole[1] == '}';
		pattern += kept ? 2 : 3;
		size_t next = strcspn(pattern, "{");
		const char *stop =
			next == 0 ? end : slice_find(slice_between(s, end), pattern, next);
		if (stop == NULL)
			return false;
		if (kept)
			*parts++ = (struct slice){ s, (size_t)(stop - s) };
		s = stop;
	}
	return true;
}

struct slice log_daemon(struct slice program)
{
	static const char *const names[][2] = {
		{ "crmd", "pacemaker-controld" },      { "stonith-ng", "pacemaker-fenced" },
		{ "stonithd", "pacemaker-fenced" },    { "attrd", "pacemaker-attrd" },
		{ "pengine", "pacemaker-schedulerd" }, { "cib", "pacemaker-based" },
		{ "lrmd", "pacemaker-execd" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		if (slice_is(program, names[i][0]))
			return slice_of(names[i][1]);
	}
	return program;
}

/* "12月", " 1월": how Chinese, Japanese and Korean write months. */
static int log_month_numbered(const char *s, size_t len)
{
	static const char *const signs[] = { "月", "월", NULL };
	size_t digits = len > 1 && isdigit((unsigned char)s[1]) ? 2 : 1;
	int32_t month = len > digits ? num_digits(s, digits) : -1;
	return month >= 1 && month <= 12 &&
			       slice_is_one_of(slice_between(s + digits, s + len), signs)
		       ? month
		       : 0;
}

static int log_month_english(const char *s, size_t len)
{
	static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
	for (int month = 0; len == 3 && month < 12; month++) {
		if (memcmp(s, months + 3 * month, 3) == 0)
			return month + 1;
	}
	return 0;
}

/* The journal writes months in the language of the person who reads it. These are the names in glibc's locales of Europe, and in Turkish,
 * Hebrew, Arabic and Indonesian. The longest match counts: "marras" is not March. Three Croatian names mean other months in Polish and
 * Czech, which count here. */
int log_month(const char *s, size_t len)
{
	/* clang-format off */
	static const char *const months[12][23] = {
		{ "jan", "ene", "gen", "sty", "led", "jän", "ian", "tammi", "jaan", "oca", "янв", "січ", "яну", "јан", "Ιαν", "ינו", "ينا", "saus" },
		{ "feb", "lut", "úno", "févr", "fév", "fev", "helmi", "veebr", "Şub", "фев", "лют", "феб", "Φεβ", "פבר", "فبر", "vas", "shk" },
		{ "mar", "bře", "mrt", "mär", "márc", "maalis", "мар", "бер", "Μαρ", "Μάρ", "maa", "מרץ", "مار", "kov" },
		{ "apr", "abr", "kwi", "dub", "avril", "avr", "ápr", "huhti", "nis", "апр", "кві", "Απρ", "אפר", "أبر", "bal", "pri" },
		{ "may", "mag", "maj", "kvě", "mei", "mai", "máj", "touko", "мая", "май", "тра", "мај", "Μαΐ", "Μάι", "מאי", "ماي", "geg", "maí" },
		{ "jun", "giu", "cze", "čen", "juin", "jún", "iun", "kesä", "juuni", "haz", "июн", "чер", "юни", "јун", "Ιουν", "Ιούν", "יונ", "يون", "birž", "qer", "jūn" },
		{ "jul", "lug", "lip", "čec", "juil", "jui", "júl", "iul", "heinä", "juuli", "tem", "июл", "лип", "юли", "јул", "Ιουλ", "Ιούλ", "יול", "يول", "liep", "kor", "jūl" },
		{ "aug", "ago", "sie", "srp", "août", "aoû", "ag", "elo", "ağu", "авг", "сер", "Αυγ", "Αύγ", "אוג", "أغس", "rugp", "avg", "ágú", "gsh" },
		{ "sep", "set", "wrz", "zář", "szept", "syys", "eyl", "сен", "вер", "сеп", "Σεπ", "ספט", "سبت", "rugs", "sht" },
		{ "oct", "ott", "paź", "říj", "okt", "out", "loka", "eki", "окт", "жов", "Οκτ", "אוק", "أكت", "spal", "tet" },
		{ "nov", "lis", "marras", "kas", "ноя", "лис", "ное", "нов", "Νοε", "Νοέ", "נוב", "نوف", "lapkr", "nóv", "nën" },
		{ "dec", "dic", "gru", "pro", "dez", "déc", "des", "joulu", "dets", "ara", "дек", "гру", "дец", "Δεκ", "דצמ", "ديس", "dhj" },
	};
	/* clang-format on */
	int found = log_month_english(s, len);
	if (found > 0)
		return found;
	found = log_month_numbered(s, len);
	char begin = len == 0 ? '\0' : (char)tolower((unsigned char)*s);
	size_t longest = 0;
	for (int month = 0; len > 0 && month < (int)ARRAY_SIZE(months); month++) {
		for (size_t i = 0; months[month][i] != NULL; i++) {
			if (months[month][i][0] != begin && months[month][i][0] != *s)
				continue;
			size_t n = strlen(months[month][i]);
			if (len < n || n <= longest || strncasecmp(s, months[month][i], n) != 0)
				continue;
			longest = n;
			found = month + 1;
		}
	}
	return found;
}

int log_month_croatian(const char *s, size_t len)
{
	static const char *const months[] = { "sij", "vel", "ožu", "tra", "svi", "lip",
					      "srp", "kol", "ruj", "lis", "stu", "pro" };
	len -= len > 0 && s[len - 1] == '.';
	for (size_t i = 0; i < ARRAY_SIZE(months); i++) {
		if (len == strlen(months[i]) && strncasecmp(s, months[i], len) == 0)
			return (int)i + 1;
	}
	return 0;
}

int64_t log_line_with_year(int64_t local_ms, int64_t until_ms)
{
	time_t seconds = (time_t)(until_ms / 1000);
	time_t local = (time_t)(local_ms / 1000);
	struct tm until;
	struct tm tm;
	if (gmtime_r(&seconds, &until) == NULL || gmtime_r(&local, &tm) == NULL)
		return local_ms;
	int month = tm.tm_mon;
	/* HAProxy up to 2.3 counts the days of the year, up to 365 in a leap year. The month depends on the year. */
	const bool is_day = tm.tm_year == 70 || tm.tm_year == 71;
	for (int year = until.tm_year; year > until.tm_year - 8; year--) {
		struct tm candidate = tm;
		candidate.tm_year = year;
		if (is_day) {
			candidate.tm_mon = 0;
			candidate.tm_mday = (int)(local / 86400) + 1;
		}
		int64_t at = (int64_t)timegm(&candidate) * 1000 + local_ms % 1000;
		/* Only some years have a 29th of February, and a 366th day. */
		if ((is_day ? candidate.tm_year == year : candidate.tm_mon == month) &&
		    at <= until_ms)
			return at;
	}
	return local_ms;
}
