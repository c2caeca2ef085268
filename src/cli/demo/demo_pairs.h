/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Changes name-value pairs in the CIB of a demo. */

#pragma once

struct xml_element;

/* Sets a pair of a set; value NULL: removes it. */
void demo_pairs_set(struct xml_element *set, const char *name, const char *value);

/* Returns the set of transient attributes in a node_state. Creates it if there is none, as after a fencing. */
struct xml_element *demo_pairs_transient(struct xml_element *state);
