/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes remote calls and decodes replies in Erlang's External Term Format. */

#include "helpers/datastores/erlang_term.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/vec.h"

#define PASS_THROUGH 'p'
#define TERM_VERSION 131
#define SEND_TO_NAME 6

/* The registered name of the process that serves calls. */
#define CALL_SERVER "rex"

enum erlang_tag {
	TAG_PID = 88,
	TAG_SMALL_INTEGER = 97,
	TAG_INTEGER = 98,
	TAG_LATIN_ATOM = 100,
	TAG_TUPLE = 104,
	TAG_NIL = 106,
	TAG_STRING = 107,
	TAG_LIST = 108,
	TAG_SMALL_LATIN_ATOM = 115,
	TAG_MAP = 116,
	TAG_ATOM = 118,
	TAG_SMALL_ATOM = 119,
};

void erlang_term_put_number(struct bytes *out, uint64_t number, size_t size)
{
	const uint64_t big = htobe64(number);
	bytes_append(out, (const char *)&big + sizeof(big) - size, size);
}

uint64_t erlang_term_get_number(const char *data, size_t size)
{
	uint64_t number = 0;
	for (size_t i = 0; i < size; i++)
		number = number << 8 | (unsigned char)data[i];
	return number;
}

static void erlang_term_put_small(struct bytes *out, enum erlang_tag tag, size_t number)
{
	erlang_term_put_number(out, tag, 1);
	erlang_term_put_number(out, number, 1);
}

static void erlang_term_put_atom(struct bytes *out, const char *name)
{
	erlang_term_put_small(out, TAG_SMALL_ATOM, strlen(name));
	bytes_append_string(out, name);
}

static void erlang_term_put_pid(struct bytes *out, const char *node, uint32_t creation)
{
	erlang_term_put_number(out, TAG_PID, 1);
	erlang_term_put_atom(out, node);
	erlang_term_put_number(out, 1, 4);
	erlang_term_put_number(out, 0, 4);
	erlang_term_put_number(out, creation, 4);
}

void erlang_term_put_call(struct bytes *out, const char *node, uint32_t creation,
			  const char *module, const char *function)
{
	erlang_term_put_number(out, PASS_THROUGH, 1);

	/* {6, Self, '', rex} */
	erlang_term_put_number(out, TERM_VERSION, 1);
	erlang_term_put_small(out, TAG_TUPLE, 4);
	erlang_term_put_small(out, TAG_SMALL_INTEGER, SEND_TO_NAME);
	erlang_term_put_pid(out, node, creation);
	erlang_term_put_atom(out, "");
	erlang_term_put_atom(out, CALL_SERVER);

	/* {Self, {call, Module, Function, [], user}} */
	erlang_term_put_number(out, TERM_VERSION, 1);
	erlang_term_put_small(out, TAG_TUPLE, 2);
	erlang_term_put_pid(out, node, creation);
	erlang_term_put_small(out, TAG_TUPLE, 5);
	erlang_term_put_atom(out, "call");
	erlang_term_put_atom(out, module);
	erlang_term_put_atom(out, function);
	erlang_term_put_number(out, TAG_NIL, 1);
	erlang_term_put_atom(out, "user");
}

struct erlang_reader {
	const char *data;
	size_t len;
	bool has_failed;
	struct arena *arena;
	struct vec atoms;
	uint32_t creation; /* of the last process ID */
};

static const char *erlang_term_take(struct erlang_reader *r, size_t len)
{
	r->has_failed |= len > r->len;
	if (r->has_failed)
		return NULL;
	r->data += len;
	r->len -= len;
	return r->data - len;
}

static uint32_t erlang_term_take_number(struct erlang_reader *r, size_t size)
{
	const char *data = erlang_term_take(r, size);
	return data == NULL ? 0 : (uint32_t)erlang_term_get_number(data, size);
}

static const char *erlang_term_take_atom(struct erlang_reader *r, uint32_t tag)
{
	const bool is_small = tag == TAG_SMALL_ATOM || tag == TAG_SMALL_LATIN_ATOM;
	r->has_failed |= !is_small && tag != TAG_ATOM && tag != TAG_LATIN_ATOM;
	const size_t len = erlang_term_take_number(r, is_small ? 1 : 2);
	const char *name = erlang_term_take(r, len);
	return name == NULL ? "" : arena_strndup(r->arena, name, len);
}

/* Reads a term without those that it contains, and returns their number. */
static uint64_t erlang_term_take_head(struct erlang_reader *r)
{
	const uint32_t tag = erlang_term_take_number(r, 1);
	switch (tag) {
	case TAG_TUPLE: return erlang_term_take_number(r, 1);
	case TAG_LIST: return (uint64_t)erlang_term_take_number(r, 4) + 1; /* with its tail */
	case TAG_MAP: return (uint64_t)erlang_term_take_number(r, 4) * 2; /* keys and values */
	case TAG_NIL: break;
	case TAG_SMALL_INTEGER: erlang_term_take(r, 1); break;
	case TAG_INTEGER: erlang_term_take(r, 4); break;
	case TAG_STRING: erlang_term_take(r, erlang_term_take_number(r, 2)); break;
	case TAG_PID:
		erlang_term_take_atom(r, erlang_term_take_number(r, 1));
		erlang_term_take(r, 8); /* its number and serial */
		r->creation = erlang_term_take_number(r, 4);
		break;
	default: VEC_PUSH(&r->atoms, const char *, erlang_term_take_atom(r, tag));
	}
	return 0;
}

static struct names erlang_term_take_whole(struct erlang_reader *r)
{
	if (erlang_term_take_number(r, 1) != TERM_VERSION)
		r->has_failed = true;
	for (uint64_t left = 1; left > 0 && !r->has_failed; left--)
		left += erlang_term_take_head(r);
	struct names atoms = { .count = r->atoms.count };
	atoms.items = vec_give(&r->atoms, sizeof(const char *), r->arena);
	return atoms;
}

/* {2, '', Self} and then {rex, Result} */
bool erlang_term_read_reply(const char *data, size_t len, struct arena *arena,
			    struct erlang_reply *out)
{
	struct erlang_reader r = { .data = data, .len = len, .arena = arena };
	if (erlang_term_take_number(&r, 1) != PASS_THROUGH)
		return false;
	erlang_term_take_whole(&r);
	out->creation = r.creation;
	const struct names atoms = erlang_term_take_whole(&r);
	if (r.has_failed || r.len > 0 || atoms.count == 0 ||
	    !same_text(atoms.items[0], CALL_SERVER))
		return false;
	out->atoms = (struct names){ .items = atoms.items + 1, .count = atoms.count - 1 };
	return true;
}
