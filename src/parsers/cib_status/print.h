/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a status in the XML of crm_mon, so that another process can read it without loss. */

#pragma once

#include <stddef.h>

struct bytes;
struct pacemaker;
struct pcmk_fencing;

void cib_status_print(const struct pacemaker *status, struct bytes *out);

/* The CIB has no history of fencing: one process can write that, and another one the rest, which includes the text of the first. */
void cib_status_print_fencing(const struct pcmk_fencing *fencing, size_t count, struct bytes *out);
void cib_status_print_with(const struct pacemaker *status, const struct bytes *fencing,
			   struct bytes *out);
