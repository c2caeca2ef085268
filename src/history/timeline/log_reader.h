/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The parts of reading a log, each in a file of its own: log_read.c gives each line to all of them. All are pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "diagnosis/wording/configured.h"
#include "history/timeline/failure_lines.h"
#include "history/timeline/log_line.h"
#include "history/timeline/reported.h"
#include "history/timeline/steps.h"

/* A line, and where it is. */
struct log_position {
	const char *host;
	int64_t at_ms;
	uint32_t source;
	struct slice whole;
	uint32_t number;
};

/* log_clues.c finds clues in lines of the kernel, systemd, sbd, sudo, corosync and Pacemaker, and errors that any program can have. Adds a clue
 * if the line is one. */
void log_clues_read(struct reported *reported, const struct log_position *position,
		    const struct log_line *line);

/* A clue of this line about its host, without text and quote. It can explain events for `lasts_ms`. */
struct timeline_clue log_clues_make(const struct log_position *position, enum clue_kind kind,
				    int64_t lasts_ms);

/* log_boots.c finds machines that booted without having shut down: a watchdog, a power cut or a hardware failure ends a machine before it can
 * log why. Zero-initialise. */
struct log_boots {
	int64_t last_ms; /* of the line before; 0: there was none */
	int64_t ending_ms; /* when the machine logged that it shuts down; 0: it did not */
	int64_t booted_ms; /* when it last booted; 0: unknown */
	bool marked; /* the next line is the first of a boot */
	bool has_kernel; /* the log has lines of the kernel, which show a boot */
	size_t clue; /* the index, plus 1, of the clue about the last boot; 0: there is none */
};

/* Reads a line without a time: journalctl writes "-- Boot 5f3c… --" or "-- Reboot --" between two boots. */
void log_boots_read_mark(struct log_boots *boots, struct slice line);

void log_boots_read_line(struct log_boots *boots, struct reported *reported,
			 const struct log_position *position, const struct log_line *line);

/* log_changes.c reads changes of the configuration from the log of Pacemaker's CIB manager, which has each changed element, and then the
 * author. Zero-initialise. */
struct log_changes {
	struct configured_change change; /* changes whose author was not logged yet */
	struct configured_item parent; /* last added; the next lines can be in it */
	bool goes_with_it; /* … and are not listed besides it */
	/* The set that was deleted last, and may be added again with other contents; NULL: none. */
	const char *replaced;
	bool is_back; /* … and was: the next lines are in it */
	char version[48]; /* the last one of the configuration in the log */
};

/* Reads a line of the CIB manager. True if the line shows that somebody has changed the configuration: `change` has the changes then, and
 * `by` gets "crm_resource on node1". The caller empties `change`. */
bool log_changes_read(struct log_changes *changes, struct reported *reported, struct slice text,
		      const char **by);

/* log_steps.c corrects times that were logged by a wrong clock before a program set it, for example after a boot without network. Has the
 * numbers of reports at the last boot of the machine. Zero-initialise. */
struct log_steps {
	size_t operations;
	size_t events;
	size_t clues;
	bool started; /* the log has that boot, and the clock was not set since */
	int64_t started_ms; /* by the clock at that time */
};

/* Reads the next line of a log, before anything from that line is added to `reported`. */
void log_steps_read(struct log_steps *steps, struct reported *reported, const struct log_line *line,
		    int64_t at_ms);

enum {
	BY_CONTROLLER = 1 << 0,
	BY_FENCER = 1 << 1,
	BY_ATTRIBUTES = 1 << 2,
	BY_PACEMAKERD = 1 << 3,
	BY_COROSYNC = 1 << 4,
	BY_SCHEDULER = 1 << 5,
	BY_CIB = 1 << 6,
	BY_OTHER = 1 << 7, /* HAProxy can have any name */
	BY_PACEMAKER = BY_CONTROLLER | BY_FENCER | BY_ATTRIBUTES | BY_PACEMAKERD | BY_SCHEDULER |
		       BY_CIB, /* one of these, if the line has only the name of the unit */
};

struct log_reader {
	struct reported *reported;
	const struct log_origin *origin;
	const char *host;
	struct slice whole; /* the line */
	enum timeline_kind kind; /* the event that the line is, if its row has one */
	const struct log_line *line; /* its parts */
	uint32_t number; /* of the line */
	int64_t at_ms;
	int32_t within_ms; /* the largest error of at_ms */
	int64_t second_ms; /* of the line before, if lines have whole seconds */
	int32_t in_second; /* lines of that second so far */
	int64_t started_ms; /* when Pacemaker, or a daemon of it, started on the host */
	int64_t silent_ms; /* since when corosync has heard nothing from a node; 0: it hears all */
	int64_t failed_ms; /* silent_ms of the last node that was given up; 0: unknown */
	const char *gone; /* the id of the node that left last, if it was only one; else NULL */
	int64_t gone_ms;
	int64_t stopped_ms; /* when corosync last logged that an administrator stops a node */
	struct map remotes; /* by remote node: the second in which its connection was lost */
	struct log_changes changes; /* of the configuration */
	struct failure_lines failure_lines;
	struct slice logged_host; /* `host` as the log writes it */
	int64_t last_from_ms; /* of the lines of this host since those of another one … */
	int64_t last_to_ms;
};

#define ANY TIMELINE_KIND_COUNT

/* A line in the words that all versions share. */
struct log_row {
	unsigned by;
	const char *pattern; /* NULL: the end of the table */
	/* NULL: the line only repeats other reports. */
	void (*take)(struct log_reader *r, const struct slice *parts);
	enum timeline_kind kind; /* ANY: `take` finds it in the line */
};

extern const struct log_row log_rows_of_operations[];
extern const struct log_row log_rows_of_nodes[];
extern const struct log_row log_rows_of_haproxy[];

const char *log_read_name(struct log_reader *r, struct slice piece);
struct log_position log_read_position(const struct log_reader *r);
struct log_quote log_read_quote(const struct log_reader *r);

/* A result with its reason: "error: no such file". */
const char *log_read_join(struct reported *reported, struct slice result, struct slice reason);

/* Adds an event at the time of the line. */
struct reported_event *log_read_add_event(struct log_reader *r, enum timeline_kind kind,
					  const char *node);
