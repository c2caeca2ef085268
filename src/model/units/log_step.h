/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps that print a log. Each keeps a copy of its search, so that holter can run it instead. Pure. */

#pragma once

#include "model/remedy.h"
#include "model/units/log_search.h"

/* A container's or file's last lines that a step prints. */
#define LOG_STEP_LINES 50

/* Gives a step a search and its command. */
void log_step_set(struct remedy_step *step, const struct log_search *search, struct arena *arena);

/* As remedy_inspect() and advice_look(). */
struct remedy_step log_step_make(struct arena *arena, const char *node, const char *text,
				 const struct log_search *search);
const struct remedy_step *log_step_advise(struct arena *arena, const char *node,
					  const struct log_search *search);

/* As advice_look(), for any command of a message file. It keeps its words. */
const struct remedy_step *log_step_advise_command(struct arena *arena, const char *node,
						  const char *const *words, size_t count);

/* The kernel's last warnings, such as I/O errors. */
extern const struct log_search log_step_kernel_warnings;
