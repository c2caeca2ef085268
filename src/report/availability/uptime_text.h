/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability report as text, in the order of its page. */

#pragma once

struct report_doc;

/* `data` is a struct uptime_report. */
void uptime_text_fill(struct report_doc *doc, const void *data);
