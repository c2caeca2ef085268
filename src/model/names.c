/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/names.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/bytes.h"
#include "base/num.h"
#include "base/slice.h"
#include "model/profile_agents.h"

/* In a map: more than one host has this name. */
#define NAME_AMBIGUOUS ((size_t)-2)

static void hex(const unsigned char *bytes, size_t count, char *out)
{
	static const char digits[] = "0123456789abcdef";
	for (size_t i = 0; i < count; i++) {
		*out++ = digits[bytes[i] >> 4];
		*out++ = digits[bytes[i] & 15];
	}
	*out = '\0';
}

/* As inet_pton(), which takes several times as long. Each join reads every server's address. */
static bool names_read_ipv4(const char *text, unsigned char bytes[static 4])
{
	for (int i = 0; i < 4; i++) {
		const char *first = text;
		int value = 0;
		while (ascii_is_digit(*text) && value <= UINT8_MAX)
			value = value * 10 + (*text++ - '0');
		if (text == first || value > UINT8_MAX || (*first == '0' && text > first + 1))
			return false;
		if (*text++ != (i < 3 ? '.' : '\0'))
			return false;
		bytes[i] = (unsigned char)value;
	}
	return true;
}

bool address_key(const char *text, char key[static ADDRESS_KEY_SIZE])
{
	unsigned char bytes[16];
	if (text == NULL)
		return false;
	if (names_read_ipv4(text, bytes)) {
		hex(bytes, 4, key);
		return true;
	}
	char host[NAMES_MAX];
	size_t skip = text[0] == '[' ? 1 : 0;
	size_t len = strcspn(text + skip, "]%");
	if (len >= sizeof(host) || memchr(text + skip, ':', len) == NULL)
		return false;
	memcpy(host, text + skip, len);
	host[len] = '\0';
	if (inet_pton(AF_INET6, host, bytes) != 1)
		return false;
	static const unsigned char mapped[12] = { [10] = 0xFF, [11] = 0xFF };
	if (memcmp(bytes, mapped, sizeof(mapped)) == 0)
		hex(bytes + 12, 4, key);
	else
		hex(bytes, 16, key);
	return true;
}

bool address_key_is_local(const char *key)
{
	static const char zeros[] = "0000000000000000000000000000000";
	if (strlen(key) == 8)
		return memcmp(key, "7f", 2) == 0 || memcmp(key, "a9fe", 4) == 0 ||
		       memcmp(key, zeros, 8) == 0;
	if (strncmp(key, "fe", 2) == 0)
		return strchr("89ab", key[2]) != NULL;
	return strncmp(key, zeros, 31) == 0 && (key[31] == '0' || key[31] == '1');
}

static int names_read_digit(char digit)
{
	return digit <= '9' ? digit - '0' : digit - 'a' + 10;
}

bool names_share_subnet(const char *a, const char *b, size_t bits)
{
	char x[ADDRESS_KEY_SIZE];
	char y[ADDRESS_KEY_SIZE];
	if (!address_key(a, x) || !address_key(b, y) || strlen(x) != strlen(y) ||
	    bits > 4 * strlen(x))
		return false;
	const size_t digits = bits / 4;
	if (memcmp(x, y, digits) != 0)
		return false;
	return bits % 4 == 0 ||
	       (names_read_digit(x[digits]) ^ names_read_digit(y[digits])) >> (4 - bits % 4) == 0;
}

bool address_host(const char *text, char *host, size_t size)
{
	if (text == NULL)
		return false;
	size_t len;
	if (text[0] == '[') {
		text++;
		len = strcspn(text, "]");
	} else {
		const char *colon = strchr(text, ':');
		bool one = colon != NULL && strchr(colon + 1, ':') == NULL;
		len = one ? (size_t)(colon - text) : strlen(text);
	}
	if (len == 0 || len >= size)
		return false;
	memcpy(host, text, len);
	host[len] = '\0';
	return true;
}

bool names_routable_key(const char *text, char key[static ADDRESS_KEY_SIZE])
{
	return address_key(text, key) && !address_key_is_local(key);
}

bool names_host_key(const char *text, char key[static ADDRESS_KEY_SIZE])
{
	char host[NAMES_MAX];
	return address_host(text, host, sizeof(host)) && address_key(host, key);
}

bool names_is_local_host(const char *text)
{
	char key[ADDRESS_KEY_SIZE];
	return names_host_key(text, key) && address_key_is_local(key);
}

size_t name_base_len(const char *id)
{
	size_t len = strlen(id);
	size_t digits = len;
	while (digits > 0 && ascii_is_digit(id[digits - 1]))
		digits--;
	return digits < len && digits > 1 && id[digits - 1] == ':' ? digits - 1 : len;
}

bool name_is_of_bundle(const char *id, size_t len, const char *bundle)
{
	char kind[16];
	size_t skip = strlen(bundle) + 1;
	if (len <= skip || strncmp(id, bundle, skip - 1) != 0 || id[skip - 1] != '-')
		return false;
	if (isdigit((unsigned char)id[skip]))
		return true;
	const char *dash = memchr(id + skip, '-', len - skip);
	if (dash == NULL)
		return false;
	snprintf(kind, sizeof(kind), "%.*s", (int)(dash - (id + skip)), id + skip);
	return strcmp(kind, "ip") == 0 || profile_agents_has(kind, AGENT_CONTAINER);
}

bool name_is_of(const char *id, const char *resource)
{
	size_t len = name_base_len(id);
	return slice_is((struct slice){ id, len }, resource);
}

size_t name_find_instance(const struct map *ids, const char *id)
{
	char base[NAMES_MAX];
	size_t found = map_get(ids, id);
	size_t len = found != MAP_NONE || id == NULL ? 0 : name_base_len(id);
	if (len == 0 || len >= sizeof(base) || id[len] == '\0')
		return found;
	memcpy(base, id, len);
	base[len] = '\0';
	return map_get(ids, base);
}

/* Eight bytes of ASCII in lower case; others stay. */
static uint64_t lower(uint64_t word)
{
	const uint64_t each = UINT64_C(0x0101010101010101);
	uint64_t low = word & each * 0x7F;
	uint64_t from_a = low + each * (0x80 - 'A'); /* the highest bit of each byte: from 'A' on */
	uint64_t after_z = low + each * (0x7F - 'Z');
	uint64_t capital = (from_a ^ after_z) & ~word & each * 0x80;
	return word | capital >> 2;
}

size_t name_fold(const char *name, char folded[static NAMES_MAX])
{
	if (name == NULL)
		return 0;
	size_t len = strnlen(name, NAMES_MAX);
	if (len == NAMES_MAX)
		return 0;
	for (size_t i = 0; i <= len; i += 8) {
		uint64_t word = htole64(lower(bytes_word(name + i, len - i)));
		memcpy(folded + i, &word, sizeof(word));
	}
	return len;
}

/* Cuts the domain off. False where there is none to cut: an address has no domain. */
static bool cut_domain(char *folded)
{
	char key[ADDRESS_KEY_SIZE];
	char *dot = strchr(folded, '.');
	if (dot == NULL || dot == folded || address_key(folded, key))
		return false;
	*dot = '\0';
	return true;
}

static void add(struct map *map, const char *key, size_t value)
{
	if (map_add_or_get(map, key, value) != value)
		map_set(map, key, NAME_AMBIGUOUS);
}

void name_index_add(struct name_index *index, struct arena *arena, const char *name, size_t value)
{
	char folded[NAMES_MAX];
	if (name_fold(name, folded) == 0)
		return;
	const char *full = arena_strdup(arena, folded);
	add(&index->full, full, value);
	add(&index->brief, cut_domain(folded) ? arena_strdup(arena, folded) : full, value);
}

static size_t known(size_t value)
{
	return value == NAME_AMBIGUOUS || value == MAP_NONE ? NAME_NONE : value;
}

size_t name_index_find_full(const struct name_index *index, const char *name)
{
	char folded[NAMES_MAX];
	if (name_fold(name, folded) == 0)
		return NAME_NONE;
	return known(map_get(&index->full, folded));
}

size_t name_index_find_brief(const struct name_index *index, const char *name)
{
	char folded[NAMES_MAX];
	if (name_fold(name, folded) == 0)
		return NAME_NONE;
	cut_domain(folded);
	return known(map_get(&index->brief, folded));
}

size_t name_index_find(const struct name_index *index, const char *name)
{
	char folded[NAMES_MAX];
	/* Most names are short and in lower case already. */
	size_t brief = map_get(&index->brief, name);
	if (brief == MAP_NONE && name_fold(name, folded) > 0 &&
	    (cut_domain(folded) || strcmp(folded, name) != 0))
		brief = map_get(&index->brief, folded);
	/* Who alone has the name without a domain is also the one who has the whole. */
	return brief == NAME_AMBIGUOUS ? name_index_find_full(index, name) : known(brief);
}

void name_index_done(struct name_index *index)
{
	map_done(&index->full);
	map_done(&index->brief);
}

int names_address_port(const char *address)
{
	int64_t port;
	const char *colon = address == NULL ? NULL : strrchr(address, ':');
	bool one = colon != NULL && (strchr(address, ':') == colon || colon[-1] == ']');
	return one && num_i64(colon + 1, 1, UINT16_MAX, &port) ? (int)port : -1;
}
