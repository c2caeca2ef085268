/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a PEM certificate's validity dates with a minimal DER parser. */

#include "parsers/pem.h"

#include <string.h>

#include "base/clock.h"

#define BEGIN_LINE "-----BEGIN CERTIFICATE-----"
#define END_LINE   "-----END CERTIFICATE-----"

/* Of the fields before the validity, only the issuer can be long. */
#define HEAD_SIZE 4096

enum der_tag {
	DER_INTEGER = 0x02,
	DER_UTC_TIME = 0x17,
	DER_GENERALIZED_TIME = 0x18,
	DER_SEQUENCE = 0x30,
	DER_VERSION = 0xa0,
};

struct der {
	unsigned char bytes[HEAD_SIZE];
	size_t len;
	size_t at;
};

static void pem_decode(const char *text, const char *end, struct der *der)
{
	static const char digits[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
	unsigned pending = 0;
	for (unsigned bits = 0; text < end && der->len < HEAD_SIZE; text++) {
		const char *digit = memchr(digits, *text, sizeof(digits) - 1);
		if (digit == NULL)
			continue;
		pending = (pending & 0xff) << 6 | (unsigned)(digit - digits);
		bits += 6;
		if (bits >= 8) {
			bits -= 8;
			der->bytes[der->len++] = (unsigned char)(pending >> bits);
		}
	}
}

/* Moves to the content of the next element and returns its length; 0 if it has another tag. */
static size_t pem_enter(struct der *der, enum der_tag tag)
{
	if (der->at + 4 > der->len || der->bytes[der->at] != tag)
		return 0;
	const unsigned char *length = &der->bytes[der->at + 1];
	if (length[0] == 0x82) {
		der->at += 4;
		return (size_t)length[1] << 8 | length[2];
	}
	if (length[0] == 0x81) {
		der->at += 3;
		return length[1];
	}
	der->at += 2;
	return length[0] < 0x80 ? length[0] : 0;
}

static bool pem_skip(struct der *der, enum der_tag tag)
{
	const size_t len = pem_enter(der, tag);
	der->at += len;
	return len > 0;
}

static bool pem_read_pair(struct der *der, int least, int most, int *out)
{
	if (der->at + 2 > der->len)
		return false;
	const int tens = der->bytes[der->at++] - '0';
	const int ones = der->bytes[der->at++] - '0';
	*out = tens * 10 + ones;
	return ones >= 0 && ones <= 9 && *out >= least && *out <= most;
}

static bool pem_read_year(struct der *der, int *year)
{
	int century;
	if (pem_enter(der, DER_UTC_TIME) == strlen("YYMMDDhhmmssZ")) {
		if (!pem_read_pair(der, 0, 99, year))
			return false;
		*year += *year < 50 ? 2000 : 1900;
		return true;
	}
	if (pem_enter(der, DER_GENERALIZED_TIME) != strlen("YYYYMMDDhhmmssZ") ||
	    !pem_read_pair(der, 19, 99, &century) || !pem_read_pair(der, 0, 99, year))
		return false;
	*year += century * 100;
	return true;
}

static bool pem_read_time(struct der *der, int64_t *ms)
{
	struct {
		int year, month, day, hour, minute, second;
	} t;
	if (!pem_read_year(der, &t.year) || !pem_read_pair(der, 1, 12, &t.month) ||
	    !pem_read_pair(der, 1, 31, &t.day) || !pem_read_pair(der, 0, 23, &t.hour) ||
	    !pem_read_pair(der, 0, 59, &t.minute) || !pem_read_pair(der, 0, 59, &t.second))
		return false;
	*ms = clock_days_since_epoch(t.year, t.month, t.day) * CLOCK_DAY_MS +
	      t.hour * CLOCK_HOUR_MS + t.minute * CLOCK_MINUTE_MS + t.second * CLOCK_SECOND_MS;
	return der->at < der->len && der->bytes[der->at++] == 'Z';
}

static bool pem_find_validity(struct der *der)
{
	const size_t certificate_len = pem_enter(der, DER_SEQUENCE);
	if (certificate_len == 0 || pem_enter(der, DER_SEQUENCE) == 0)
		return false;
	pem_skip(der, DER_VERSION); /* absent in version 1 */
	const bool has_serial = pem_skip(der, DER_INTEGER);
	const bool has_algorithm = pem_skip(der, DER_SEQUENCE);
	pem_skip(der, DER_SEQUENCE); /* the issuer, which can be empty */
	return has_serial && has_algorithm && pem_enter(der, DER_SEQUENCE) > 0;
}

bool pem_read_validity(const char *text, size_t len, struct pem_validity *out)
{
	const char *begin = memmem(text, len, BEGIN_LINE, strlen(BEGIN_LINE));
	if (begin == NULL)
		return false;
	begin += strlen(BEGIN_LINE);
	const char *end = memmem(begin, len - (size_t)(begin - text), END_LINE, strlen(END_LINE));
	if (end == NULL)
		return false;
	struct der der = { .len = 0 };
	pem_decode(begin, end, &der);
	return pem_find_validity(&der) && pem_read_time(&der, &out->from_ms) &&
	       pem_read_time(&der, &out->until_ms);
}
