/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What people call a source. Subjects, JSON, metrics and options keep its name. Pure. */

#pragma once

#define SOURCE_TITLE_SIZE 288

/* "HAProxy on lb2" for "haproxy:lb2", "Pacemaker" for "pacemaker". Returns `out`. */
const char *source_title(const char *name, char out[static SOURCE_TITLE_SIZE]);

/* The same text, which lasts as long as the block in which it is written. */
#define SOURCE_TITLE(name) source_title(name, (char[SOURCE_TITLE_SIZE]){ 0 })
