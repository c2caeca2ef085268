/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A remote call and its reply, in Erlang's External Term Format. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/statement.h"

struct arena;
struct bytes;

/* Numbers are big-endian, and `size` bytes long. */
void erlang_term_put_number(struct bytes *out, uint64_t number, size_t size);
uint64_t erlang_term_get_number(const char *data, size_t size);

/* Appends the message with which a node calls MODULE:FUNCTION(). */
void erlang_term_put_call(struct bytes *out, const char *node, uint32_t creation,
			  const char *module, const char *function);

struct erlang_reply {
	uint32_t creation; /* of the caller */
	struct names atoms; /* of the result in order, whatever their nesting */
};

/* False if the message is cut or no reply, or has a type that no status has, such as a function. */
bool erlang_term_read_reply(const char *data, size_t len, struct arena *arena,
			    struct erlang_reply *out);
