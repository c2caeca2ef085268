/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a command line of `holter do` means in words. Notes have their own, but an audit log has only
 * the command, and a node's log can cut a note off after it. Pure. */

#pragma once

#include "model/action_verb.h"

struct arena;
struct vec;

/* For "standby node3": ACTION_PUT, and the `object` "node3 in standby". ACTION_OTHER, and no object,
 * if it cannot tell which word is what. `nodes` has the known names (const char *), since the last
 * word of "cleanup web db" can be a node or a second resource. */
enum action_verb action_phrase_find(const char *command, const struct vec *nodes,
				    struct arena *arena, const char **object);
