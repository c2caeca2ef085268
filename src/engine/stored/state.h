/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Files that are kept between runs: what a check remembers (--state), and below
 * $XDG_STATE_HOME/holter (else ~/.local/state/holter) what a person has acknowledged and done. What
 * is made here belongs to whoever has the directory (base/files/owned.h). */

#pragma once

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/error.h"

struct arena;
struct bytes;
struct cluster_config;
struct history;

/* The path of a file that is kept: NAME, and CLUSTER behind it where it is a cluster's own (characters that a file
 * name should not hold are written %XX): "acknowledged-" and "lab". NULL with `err` where there is no place for it. */
const char *state_path(const char *name, const char *cluster, struct arena *arena,
		       struct error *err);

/* From now on there is no such place, so this process leaves no files. */
void state_turn_off(void);

/* The name of a cluster as a file or directory may have it. */
const char *state_file_name(const char *cluster, struct arena *arena);

/* How long to wait for a lock: others write a file within milliseconds. */
#define STATE_LOCK_MS 5000

/* Has a file that is kept for oneself, until it is let go: who reads it to write it again does both in between, so that
 * of two writers neither loses what the other wrote. It is waited for some seconds, in place: for commands that end. The file
 * is made where there is none. -1 with `err`. */
int state_lock(const char *path, struct error *err);
int state_lock_within(const char *path, int64_t limit_ms, struct error *err);
void state_unlock(int lock); /* -1 is fine */

/* Has what a kept file stands for to oneself, for as long as this process lives or until state_unlock(): a lock on
 * PATH.lock, and not on the file, which is another one after each writing. False where another process has it; nothing is waited
 * for. Where nothing can be written, or the file system knows no locks, it is true, and `*lock` is -1. */
bool state_hold(const char *path, int *lock);

/* The process that holds it, or 0 if that is unknown. */
pid_t state_find_holder(const char *path);

/* Whether a lock from state_hold() still excludes others. It does not once its file is removed. */
bool state_is_held(const char *path, int lock);

/* Reads a cluster's history from a file into a new one, which the caller owns; a file that is not there gives
 * an empty one. False with `err` where it cannot be read or is damaged; `*out` has then what is good. */
bool state_read(const char *path, const char *cluster, struct history **out, struct error *err);

/* The name of a cluster's part. For a cluster without a configured name it includes the sources, so
 * that two sites keep their own history. `config` may be NULL. */
const char *state_part_name(const char *name, const struct cluster_config *config,
			    struct arena *arena);

/* One cluster's part of a file. */
struct state_part {
	const char *cluster;
	const struct history *history;
};

/* Writes these clusters' parts of a file, and leaves the others in it as they are. It is written whole or not at all (mode
 * 0600), its directory is made where that is missing. The caller has it locked. `brief`: a loss of power may take it. */
bool state_write(const char *path, const struct state_part *parts, size_t count, bool brief,
		 struct error *err);

/* The same for a text. */
bool state_write_text(const char *path, const char *text, size_t len, struct error *err);

/* Gives a damaged file another name besides its own, so that nothing is lost when one is written in its place: `aside`, which
 * is PATH.damaged, or PATH.damaged-2 and so on where that is taken. */
bool state_set_aside(const char *path, char aside[static PATH_MAX], struct error *err);

/* What changes whenever a cluster's file of this name is written; 0: there is none. */
uint64_t state_stamp(const char *name, const char *cluster);

/* Appends what a file holds to `out`; one that is not there is empty. */
bool state_read_text(const char *path, struct bytes *out, struct error *err);

/* Has a history know what is acknowledged for this cluster, and nothing else. What is damaged counts as nothing, and is
 * logged. */
void state_take_acks(struct history *history, const char *cluster);
