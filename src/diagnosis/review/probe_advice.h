/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Suggests a probe for each TCP service that has none. */

#pragma once

struct review;

/* Adds one note, with the line for holter.conf. */
void probe_advice_note(struct review *review);
