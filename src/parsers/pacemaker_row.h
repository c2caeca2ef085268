/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The attributes of the element that begins, by their type. Each function takes one of the words of
 * pacemaker_words.h. "(null)", which Pacemaker prints up to 2.0.2 for what it does not know, is absent. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/intern.h"
#include "base/xml/reader.h"
#include "model/pacemaker.h"
#include "model/stamp.h"
#include "parsers/pacemaker_value.h"
#include "parsers/pacemaker_words.h"

struct arena;
struct zone;

/* Times that came lately: most recur, and then cost a comparison. */
#define PACEMAKER_RECENT 128

struct pacemaker_recent {
	size_t len;
	struct stamp stamp; /* its text in the arena; NULL: none yet */
};

struct pacemaker_attrs {
	const struct xml_attributes *attributes;
	struct arena *arena;
	struct intern *intern;
	const struct zone *zone; /* of times without one; NULL: not known */
	struct pacemaker_recent times[PACEMAKER_RECENT];
};

/* The value as it is in the document, without bytes where there is none. */
static inline struct slice attr_slice(const struct pacemaker_attrs *attrs, int word)
{
	struct slice value = xml_attribute(attrs->attributes, word);
	if (value.len == 6 && memcmp(value.s, "(null)", 6) == 0)
		return (struct slice){ NULL, 0 };
	return value;
}

/* The value in the arena, or NULL: one copy of those that are the same. */
static inline const char *attr_text(struct pacemaker_attrs *attrs, int word)
{
	struct slice value = attr_slice(attrs, word);
	return value.s == NULL ? NULL : intern_bytes(attrs->intern, value.s, value.len);
}

/* A copy of its own, for a value of which there are tens of thousands: to find it among them takes longer. */
const char *attr_name(struct pacemaker_attrs *attrs, int word);

/* As attr_text(), and NULL for an empty one. */
static inline const char *attr_filled(struct pacemaker_attrs *attrs, int word)
{
	struct slice value = attr_slice(attrs, word);
	return value.len == 0 ? NULL : intern_bytes(attrs->intern, value.s, value.len);
}

/* The same for what people read, without a secret in it. */
const char *attr_plain(struct pacemaker_attrs *attrs, int word);

static inline int8_t attr_tri(const struct pacemaker_attrs *attrs, int word)
{
	struct slice value = xml_attribute(attrs->attributes, word);
	return pcmk_tri_read(value.s, value.len);
}

/* Numbers, -1 where there is none. */
static inline int32_t attr_int(const struct pacemaker_attrs *attrs, int word)
{
	bool ok;
	struct slice value = xml_attribute(attrs->attributes, word);
	return value.s == NULL ? -1 : pcmk_int_read(value.s, value.len, &ok);
}

static inline int64_t attr_ms(const struct pacemaker_attrs *attrs, int word)
{
	struct slice value = xml_attribute(attrs->attributes, word);
	return value.s == NULL ? -1 : pcmk_ms_read(value.s, value.len);
}

struct stamp attr_stamp(struct pacemaker_attrs *attrs, int word);

/* One element of a crm_mon document, of any version, into one struct of the model. Each function fills `out`
 * whole from the attributes of the element that begins; what is made of its children stays zero. */

/* A child of <summary>; passes over what it does not know. Fills only what the child says. */
void pacemaker_row_summary(struct pacemaker_attrs *attrs, int word, struct pcmk_summary *out);

/* A guest or bundle node is PCMK_NODE_GUEST: which of them, only the resources say. */
void pacemaker_row_node(struct pacemaker_attrs *attrs, struct pcmk_node *out);
void pacemaker_row_attribute(struct pacemaker_attrs *attrs, struct pcmk_attribute *out);
void pacemaker_row_history(struct pacemaker_attrs *attrs, const char *node,
			   struct pcmk_history *out);
void pacemaker_row_operation(struct pacemaker_attrs *attrs, struct pcmk_operation *out);
void pacemaker_row_failure(struct pacemaker_attrs *attrs, struct pcmk_failure *out);
void pacemaker_row_fencing(struct pacemaker_attrs *attrs, struct pcmk_fencing *out);
void pacemaker_row_ban(struct pacemaker_attrs *attrs, struct pcmk_ban *out);
void pacemaker_row_ticket(struct pacemaker_attrs *attrs, struct pcmk_ticket *out);

/* The name of a <node>; its id if Pacemaker has not learned the name yet; NULL if it has neither. */
const char *pacemaker_row_node_name(struct pacemaker_attrs *attrs);
