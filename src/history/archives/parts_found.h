/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognises the useful files of a directory or an archive by their names: those of Pacemaker's own
 * directories and of the archives of crmsh, Pacemaker, sos and supportutils. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "history/archives/document.h"

struct part {
	enum saved_form form;
	bool has_sections; /* a report of supportconfig: several documents */
	bool is_date; /* no document: the time at which sos collected its report */
	bool is_in_sos; /* the path is one that a sosreport has */
	const char *node; /* part of the path, `node_len` bytes; NULL: unknown */
	size_t node_len;
	const char *name; /* part of the path: the file's own name */
};

/* Whether a file is useful; fills `part`. `path` is relative to the opened directory, with "/"
 * between its parts. */
bool part_recognise(const char *path, struct part *part);

/* The first element of a document. */
struct part_head {
	bool is_cib;
	int64_t version; /* grows with each change; 0: unknown */
	int64_t dc; /* CIB: id of the DC; 0: unknown */
	bool quorate; /* CIB: also true if unknown */
	int64_t execution_ms; /* CIB: when the scheduler got it; else CLOCK_UNKNOWN */
};

/* Reads the beginning of an XML document, packed or not. False with `err` if it is damaged or not XML. */
bool part_read_head(const char *data, size_t len, struct part_head *head, struct error *err);

/* Returns the time of crm_mon's XML, which seldom names the time zone. The file was written at the same moment, so its time
 * `modified_ms` shows the zone; for a copy, this machine's zone is used. Without a time in the text: `modified_ms`. */
int64_t part_status_ms(const char *text, size_t len, int64_t modified_ms);

/* The same for the time itself, which may be NULL. */
int64_t part_time_ms(const char *time, int64_t modified_ms);

/* Reads the output of date(1) in the C locale, as if its zone were UTC. */
bool part_read_date(const char *text, size_t len, int64_t *at_ms);

/* Whether a CIB, packed or not, contains the state of a node. */
bool part_has_status(const char *data, size_t len);
