/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns in a preview about steps that the packaged sudo rules do not cover. */

#pragma once

struct engine;
struct plan;

/* Adds a warning to the plan if a step will run through sudo and no role allows it. */
void sudo_note_add(struct plan *plan, const struct engine *engine);
