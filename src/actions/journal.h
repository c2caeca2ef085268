/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What was done to a cluster and how it is taken back: a file of its own (journal-CLUSTER beside the
 * acknowledgements), written before the first step and after each, so that what a quit, a hangup or a crash
 * interrupted is found again. Several processes may write it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"
#include "base/clock_stamp.h"
#include "base/error.h"
#include "base/vec.h"

struct engine;
struct journal_reserve;

#define JOURNAL_ENTRIES_MAX 50

enum journal_state {
	JOURNAL_BEGUN = 0, /* found at a start: it was interrupted */
	JOURNAL_DONE,
	JOURNAL_STOPPED, /* a step failed, or came out differently */
	JOURNAL_UNDONE,
	JOURNAL_STATE_COUNT
};

/* What an action was done on. */
struct journal_place {
	const char *instance; /* of HAProxy; NULL: Pacemaker */
	const char *address; /* "/run/haproxy/admin.sock", "10.0.0.1:9999", "Pacemaker" */
	const char *hosts; /* "node1"; where several were asked "node1,node2" */
};

struct journal_entry {
	int64_t id; /* about the milliseconds since 1970 when it began; unlike any other's */
	struct clock_stamp clocks; /* when it began */
	enum journal_state state;
	size_t done; /* steps */
	size_t total;
	const char *summary;
	const char *command; /* in words */
	struct command_input
		input; /* what was planned, but for the cluster; its command NULL: not known */
	const char *undo_reason; /* why it cannot be taken back, or NULL */
	const struct step *undo; /* in the order in which they are to run; TOOL and SOCKET only */
	size_t undo_count;
	const struct journal_place *places; /* each once; none: an earlier version wrote it */
	size_t place_count;
	const char *user; /* who did it, or NULL: not known */
	const char *target; /* what is typed to confirm it, or NULL */
	const struct condition *left; /* how it was left, where all came as expected */
	size_t left_count;
	int64_t took_ms; /* from its beginning until all was as expected; 0: it was not, or is not known */
	const char *
		measured; /* how long services were interrupted: a sentence, or NULL: they were not, or that is not known */
	bool under_way; /* read: a process is at it now */
};

struct journal {
	struct arena *arena;
	struct vec entries; /* of struct journal_entry, oldest first */
	size_t damaged; /* the first line that was, or 0 */
	const char *notice; /* then: for a person, where the file is that has it; else NULL */
};

static inline const struct journal_entry *journal_entry_at(const struct journal *journal, size_t i)
{
	const struct journal_entry *entries = journal->entries.items;
	return &entries[i];
}

/* Reads a cluster's journal. Of a damaged file what is good is read, and the whole is kept under another
 * name, once; an entry that has lost a line cannot be taken back any more. False with `err`. The caller ends it with
 * journal_done(), also then. */
bool journal_read(struct journal *journal, const char *cluster, struct error *err);
void journal_done(struct journal *journal);

/* What writes is false with `err`; with `*busy` where another process is writing just now, which is over in a
 * moment: try again. Several processes lose nothing of each other's. */

/* Writes an entry behind the last; its id is raised until it is unlike any other's. It takes the place of the interrupted
 * entry with the id `of` (0: of none), which must still be there, and takes back the one with the id `undo_of` (0: none),
 * which nobody else must have done. Returns a descriptor that, for as long as it is open, says that this process is at it;
 * -1: not written. */
int journal_begin(const char *cluster, struct journal_entry *entry, int64_t of, int64_t undo_of,
		  bool *busy, struct error *err);

/* Writes an entry into a cluster's journal: in the place of the one with its id, else behind the last. */
bool journal_write(const char *cluster, const struct journal_entry *entry, bool *busy,
		   struct error *err);

/* The same for an action's last write, which spends the reserve if the disk is full. */
bool journal_write_end(const char *cluster, const struct journal_entry *entry,
		       struct journal_reserve *reserve, bool *busy, struct error *err);

/* Takes the entry with this id out. */
bool journal_forget(const char *cluster, int64_t id, bool *busy, struct error *err);

/* Notes that the entry with this id was taken back, but for the steps that are `left`. Where there is none nothing is
 * written. */
bool journal_mark_undone(const char *cluster, int64_t id, const struct step *left, size_t count,
			 bool *busy, struct error *err);

/* The newest entry that can be taken back, has not been, and is not under way, of those older than the one of the id
 * `before` (0: of all); NULL: none. */
const struct journal_entry *journal_undoable(const struct journal *journal, int64_t before);

/* The newest entry that was interrupted, or NULL. */
const struct journal_entry *journal_interrupted(const struct journal *journal);

/* Notes in a plan how long the same took the last time that it was done, where this cluster's journal knows. */
void journal_note_last(struct plan *plan, const struct command_input *input, const char *cluster);

/* Plans a command with what this cluster's journal knows: how long the same took the last time, and what an evacuation
 * drained. As command_plan(). */
struct plan *journal_plan(const struct command_input *input, const char *cluster,
			  struct error *err);

/* The entry with this id, or NULL. */
const struct journal_entry *journal_entry_of(const struct journal *journal, int64_t id);

/* Who may write a cluster's journal, and whose actions are under way: locks on a file beside it
 * (journal-CLUSTER.lock), which end with their process however that ends. Nothing here waits. */

/* Takes what only one process has at a time: `place` 0, the writing of the journal; an entry's id, the doing of what
 * the entry tells. Makes the file where it is missing. Returns a descriptor, by whose closing it is given back; -1 with
 * `err`, and with `*busy` where another has it now. */
int journal_lock(const char *cluster, int64_t place, bool *busy, struct error *err);

/* What an action was done on. The journal is found by the cluster's name, and its steps name a HAProxy by its instance:
 * in the next run either may be another's. So an entry keeps the addresses, and is taken back and continued only there. */

/* Notes in an entry where the steps of its plan act. Strings live in `arena`. */
void journal_note_places(struct journal_entry *entry, const struct plan *plan,
			 const struct engine *engine, struct arena *arena);

/* Whether what this engine reads is what the entry was done on. False with `err`: what it was done on, and what is here. */
bool journal_is_of(const struct journal_entry *entry, const struct engine *engine,
		   struct error *err);
