/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Prepares the output of `crm configure show` for crmsh, which converts it to a CIB. The text is untrusted: crmsh passes names to a shell,
 * and runs the agents that it names for their metadata. So crmsh gets only configuration statements, in which every special character is
 * encoded and no agent has its real name. Pure. */

#pragma once

#include <stddef.h>

struct bytes;

/* Appends the copy for crmsh. Returns the number of statements that are raw XML, which are left out. */
size_t crm_show_encode(const char *text, size_t len, struct bytes *out);

/* Appends the CIB that crmsh has made of the copy, with the original names and values. */
void crm_show_decode(const char *xml, struct bytes *out);
