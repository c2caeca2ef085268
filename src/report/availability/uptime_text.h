/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability report as text, in the order of its page. */

#pragma once

struct paper;

/* `data` is a struct uptime_report. */
void uptime_text_fill(struct paper *paper, const void *data);
