/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability report as a page for a customer. It has no script, and prints on two sheets: what has no room there is folded. */

#pragma once

#include <stdio.h>

/* `data` is a struct uptime_report. */
void uptime_page_write(FILE *out, const void *data);
