/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a time line as text and HTML, in which the consequences of an event stand below it, and as JSON (schema
 * holter-events/1) and as a table, which fold nothing. doc/formats/holter-events-1.md describes the format. */

#pragma once

#include <stdbool.h>
#include <stdio.h>

#include "base/error.h"

struct emitter;
struct incidents;
struct report_doc;
struct timeline;

/* Writes the time line of the incidents as report_write() does. */
bool timeline_write(const struct incidents *incidents, const char *format, FILE *out,
		    struct error *err);

/* Writes the covered time and the missing sources, to accompany a table, which has no place for them. */
void timeline_write_cover(const struct timeline *timeline, FILE *out);

/* Name the zone that was assumed for times without one, in each report that is made from a time line. That may be NULL. */
void timeline_put_zone(struct report_doc *doc, const struct timeline *timeline);
void timeline_emit_zone(struct emitter *e, const struct timeline *timeline);

/* Writes the answer for another holter, as history/timeline/events_wire.h describes it. Returns false with `err` if writing fails. */
bool timeline_write_wire(const struct incidents *incidents, FILE *out, struct error *err);
