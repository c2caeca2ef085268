/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a tape, whose format is in README.md. Its times are those of the monotonic clock. */

#pragma once

#include "base/bytes.h"
#include "base/error.h"
#include "base/io/request.h"
#include "base/reader_state.h"
#include "base/vec.h"

struct tape_piece {
	int64_t ms;
	const char *data;
	size_t len;
};

/* A request, and what became of it. */
struct tape_call {
	struct request request;
	int64_t began_ms; /* after any wait at the gate */
	int64_t ended_ms; /* INT64_MAX: the tape ends first */
	struct vec pieces; /* struct tape_piece: its output or frames */
	bool is_done; /* it ended by itself */
	struct outcome outcome;
};

struct tape_host {
	int64_t ms;
	const char *name; /* "": holter's own */
	unsigned connection;
	enum reader_state reader;
	const char *detail;
};

struct tape_file {
	const char *name;
	struct tape_piece content;
	bool is_initial;
};

/* Each list is ordered by time. */
struct tape {
	struct arena *arena;
	struct bytes text;
	const char *const *argv;
	int64_t began_ms; /* with the first request */
	int64_t ended_ms;
	int64_t wall_ahead_ms;
	struct vec calls; /* struct tape_call */
	struct vec hosts; /* struct tape_host */
	struct vec files; /* struct tape_file */
};

/* The file may be compressed, or end within a record. Call tape_done() after a failure, too. */
bool tape_read(struct tape *tape, const char *path, struct error *err);
void tape_done(struct tape *tape);

/* What was known at that time. Never NULL. */
const struct tape_host *tape_host_at(const struct tape *tape, const char *name, int64_t ms);

/* The content at that time, or NULL. */
const struct tape_piece *tape_file_at(const struct tape *tape, const char *name, int64_t ms);
