/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/schema.h"
#include "base/text.h"
#include "model/network/facts.h"
#include "support/test.h"

struct cage {
	const char *name;
	int64_t built_ms;
	bool is_open;
};

struct zoo {
	const char *city;
	const struct cage *cages;
	size_t cage_count;
};

#define SCHEMA_OWNER struct cage
static const struct schema_line cage_lines[] = {
	{ SCHEMA_FLAG("open", is_open) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct zoo
static const struct schema_line zoo_lines[] = {
	{ SCHEMA_LINE("city", TEXT(city)) },
	{ SCHEMA_LIST("cage", cages, cage_count, NAME(name), TIME(built_ms)), .lines = cage_lines },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

/* `expected` is the text after a round trip, or the error. */
static void assert_reads(bool is_strict, const char *text, const char *expected)
{
	const struct schema schema = {
		.title = "zoo", .lines = zoo_lines, .list_max = 2, .is_strict = is_strict
	};
	struct arena *arena = arena_new();
	struct zoo zoo = { .city = NULL };
	struct bytes out = { 0 };
	struct error err;
	if (schema_read(&schema, text, strlen(text), arena, &zoo, &err))
		schema_write(&schema, &zoo, &out);
	else
		bytes_append_string(&out, err.text);
	assert_string_equal(arena_take(arena, &out), expected);
	arena_free(arena);
}

static void additions_are_skipped_and_damage_is_reported(void **state)
{
	assert_reads(false, "open\ncage\ta\t1\tmore\nnew\nopen\n", "cage\ta\t1\nopen\n");
	assert_reads(false, "city\tx\ncage\ta\n", "line 2 of the zoo is damaged");
	assert_reads(false, "city\tx", "the zoo was truncated");
	assert_reads(true, "cage\ta\tnever\n", "line 1 of the zoo is damaged");
}

static void lines_never_go_to_the_wrong_owner(void **state)
{
	assert_reads(false, "cage\ta\t1\ncage\tb\tnever\nopen\n", "cage\ta\t1\n");
	assert_reads(false, "cage\ta\t1\ncage\tb\t2\ncage\tc\t3\nopen\n",
		     "cage\ta\t1\ncage\tb\t2\n");
	assert_reads(false, "cage\ta\t1\ncity\tx\nopen\n", "city\tx\ncage\ta\t1\nopen\n");
	assert_reads(true, "cage\ta\t1\ncity\tx\n", "cage\ta\t1\n");
}

/* The network document, independently of its table. A line begins with how often it can occur, and
 * "+" if it belongs to the item above. "$" is any text, "#" a number and "?" a truth value. */
/* clang-format off */
static const char *const grammar[] = {
	"1host $ running stopped $ $", "3address $", "2loopback $", "2mac $", "2more-conf $", "3conf-path $",
	"1silent", "1expects-keepalived", "1keepalived-draft", "1log-late", "1needs-nonlocal-bind",
	"1no-reload", "1conf-unchecked", "1sets-no-limit", "1logs-no-requests", "1haproxy-unit lb $",
	"3vrrp $ $ # # -1 # # # ?\nvip $\nvip $\npeer $\nstate FAULT script $ ? $",
	"3proxy $ $  # #", "1+response-timeout #", "1+detour $", "1+route none",
	"1+acme", "1+routing #", "1+rule $ $ # $ $ #", "3+bind $ #",
	"2dead-end $ $ # $ $", "2idle-backend $", "2quiet-backend $", "2edit keepalived $ # ? $ $ $",
	"3stopped haproxy #", "3stopped keepalived #", "2dead-unit $", "2absent $ #", "2lacks $",
	"1keys $ #\nkey #", "3+key #", "2+key-port #",
	"3listener $ $ # failed ? # ?", "1+stateless", "1+no-upstream", "3call $ # $ # #",
	"1all-sockets", "3daemon $ running", "1+unit $ launcher", "2+alias $", "1+container $ $",
	"1+setup removed", "1+clustered", "1+resource $", "2+pid-file $", "1+directory $",
	"2+config $", "2+log $", "3+socket $ # ipv6",
	"3probe $ $ -1 $", "1+timed-out", "1+intermittent", "1+unreached", "1+refused",
	"1+sent-to $", "1+failing #", "2need $ $",
};
/* clang-format on */

static void append_line(const char *pattern, unsigned *seed, struct bytes *out)
{
	static const char *const texts[] = { "end", "a b%20", "%09%0A", "100%25", "ü", "-1" };
	for (; *pattern != '\0'; pattern++) {
		const unsigned random = (unsigned)rand_r(seed);
		switch (*pattern) {
		case '$': bytes_append_string(out, texts[random % ARRAY_SIZE(texts)]); break;
		case '#': bytes_printf(out, "%u", 2 + random % 65534); break;
		case '?': bytes_printf(out, "%u", random % 2); break;
		case ' ': bytes_append_string(out, "\t"); break;
		default: bytes_append(out, pattern, 1); break;
		}
	}
	bytes_append_string(out, "\n");
}

static bool is_nested(size_t rule)
{
	return rule < ARRAY_SIZE(grammar) && grammar[rule][1] == '+';
}

static void append_rule(size_t rule, unsigned *seed, struct bytes *out)
{
	for (int left = rand_r(seed) % (grammar[rule][0] - '0' + 1); left > 0; left--) {
		append_line(grammar[rule] + 1 + is_nested(rule), seed, out);
		for (size_t i = rule + 1; !is_nested(rule) && is_nested(i); i++)
			append_rule(i, seed, out);
	}
}

static char *random_document(unsigned *seed, struct arena *arena)
{
	struct bytes text = { 0 };
	append_line("holter-network 1", seed, &text);
	for (size_t rule = 0; rule < ARRAY_SIZE(grammar); rule++) {
		if (!is_nested(rule))
			append_rule(rule, seed, &text);
	}
	append_line("end", seed, &text);
	return arena_take(arena, &text);
}

/* NULL if the text is rejected. */
static const char *round_trip(const char *text, struct arena *arena)
{
	struct network_facts facts;
	struct bytes out = { 0 };
	struct error err;
	if (!facts_read(text, strlen(text), arena, &facts, &err))
		return NULL;
	facts_write(&facts, &out);
	return arena_take(arena, &out);
}

static void random_documents_keep_their_bytes_and_damaged_ones_settle(void **state)
{
	size_t accepted = 0;
	for (unsigned first = 1; first <= 300; first++) {
		struct arena *arena = arena_new();
		unsigned seed = first;
		char *text = random_document(&seed, arena);
		assert_string_equal(text_or(round_trip(text, arena), "rejected"), text);

		for (int i = 0; i < 3; i++) {
			const size_t at = (size_t)rand_r(&seed) % strlen(text);
			text[at] = "\t\n%-9x"[rand_r(&seed) % 6];
		}
		const char *settled = round_trip(text, arena);
		if (settled != NULL) {
			assert_string_equal(text_or(round_trip(settled, arena), "rejected"),
					    settled);
			accepted++;
		}
		arena_free(arena);
	}
	assert_in_range(accepted, 20, 280);
}

static void an_unknown_word_is_read_as_its_stand_in(void **state)
{
	static const char *const kinds[] = { "other", "cat", "yak" };
	static const char *const old_kinds[] = { "other", "cat" };
	struct animal {
		const char *name;
		int kind;
	} yak = { "2=cat", 2 }, read = { 0 };
#define SCHEMA_OWNER struct animal
	const struct schema_line lines[2] = { { SCHEMA_LINE("is", NAME(name),
							    WORD(kind, kinds)) } };
	const struct schema_line old_lines[2] = { { SCHEMA_LINE("is", NAME(name),
								WORD(kind, old_kinds)) } };
#undef SCHEMA_OWNER
	const struct schema_vocabulary words[2] = { { kinds, 0 } };
	const struct schema_vocabulary old_words[2] = { { old_kinds, 0 } };
	const struct schema now = {
		.title = "zoo", .lines = lines, .vocabularies = words, .is_strict = true
	};
	const struct schema old = {
		.title = "zoo", .lines = old_lines, .vocabularies = old_words, .is_strict = true
	};
	struct arena *arena = arena_new();
	struct bytes out = { 0 };
	struct error err;
	schema_write(&now, &yak, &out);
	assert_string_equal(out.data, "is\t2=cat\tyak\n");
	assert_true(schema_read(&now, out.data, out.len, arena, &read, &err));
	assert_int_equal(read.kind, 2);
	assert_true(schema_read(&old, out.data, out.len, arena, &read, &err));
	assert_int_equal(read.kind, 0);
	/* The form of 1.0.0 and 1.1.0. */
	static const char stored[] = "is\t2=cat\tother\t2=yak\n";
	assert_true(schema_read(&now, stored, strlen(stored), arena, &read, &err));
	assert_int_equal(read.kind, 2);
	out.data[out.len - 2] = '<';
	assert_false(schema_read(&now, out.data, out.len, arena, &read, &err));
	bytes_done(&out);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unknown_word_is_read_as_its_stand_in),
		cmocka_unit_test(additions_are_skipped_and_damage_is_reported),
		cmocka_unit_test(lines_never_go_to_the_wrong_owner),
		cmocka_unit_test(random_documents_keep_their_bytes_and_damaged_ones_settle),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
