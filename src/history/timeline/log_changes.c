/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads changes of the configuration, and their authors, from the log of Pacemaker's CIB manager. */

#include "history/timeline/log_reader.h"

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "model/pacemaker.h"

/* The part of a text between `before` and `after`, or its end; empty if `before` is not in it. */
static struct slice log_changes_between(struct slice text, const char *before, const char *after)
{
	return slice_before(slice_after(text, before), after);
}

static const char *log_changes_keep(struct reported *reported, struct slice piece)
{
	return piece.len == 0 ? NULL : reported_name(reported, piece.s, piece.len);
}

/* The value of an attribute in XML. */
static const char *log_changes_attribute(struct reported *reported, struct slice xml,
					 const char *name)
{
	char before[32];
	snprintf(before, sizeof(before), " %s=\"", name);
	return log_changes_keep(reported, log_changes_between(xml, before, "\""));
}

/* A step of a path, "primitive[@id='web']". */
struct step {
	struct slice element;
	struct slice id; /* or empty */
};

static bool log_changes_next_step(struct slice *path, struct step *step)
{
	if (path->len < 2 || *path->s != '/')
		return false;
	const char *end = path->s + path->len;
	const char *s = path->s + 1;
	const char *stop = s;
	while (stop < end && *stop != '/' && *stop != '[')
		stop++;
	step->element = (struct slice){ s, (size_t)(stop - s) };
	step->id = (struct slice){ NULL, 0 };
	if (stop < end && *stop == '[') {
		const char *close = memchr(stop, ']', (size_t)(end - stop));
		close = close == NULL ? end : close + 1;
		step->id = log_changes_between((struct slice){ stop, (size_t)(close - stop) },
					       "@id='", "'");
		stop = close;
	}
	*path = (struct slice){ stop, (size_t)(end - stop) };
	return true;
}

/* Notes the owner of an element, and of everything below it. */
static void log_changes_note_owner(struct reported *reported, const struct step *step,
				   struct configured_item *item)
{
	static const char *const resources[] = { "primitive", "group",    "clone", "master",
						 "bundle",    "template", NULL };
	const char *id = log_changes_keep(reported, step->id);
	if (slice_is(step->element, "crm_config"))
		item->owned_by = OWNED_BY_CLUSTER;
	if (slice_is(step->element, "node") && id != NULL) {
		item->owned_by = OWNED_BY_NODE;
		item->owner = text_or(reported_node_by_id(reported, id), id);
	}
	if (id != NULL && slice_is_one_of(step->element, resources)) {
		item->owned_by = OWNED_BY_RESOURCE;
		item->owner = id;
	}
}

/* Finds the element at the end of a path. Tools make the id of a name-value pair from that of its set and its name. */
static void log_changes_read_path(struct reported *reported, struct slice path,
				  struct configured_item *item)
{
	struct step step;
	struct slice set = { NULL, 0 };
	item->owned_by = OWNED_BY_NONE;
	for (; log_changes_next_step(&path, &step); set = step.id) {
		log_changes_note_owner(reported, &step, item);
		item->element = log_changes_keep(reported, step.element);
		item->id = log_changes_keep(reported, step.id);
		item->name = item->id;
		if (set.len > 0 && step.id.len > set.len + 1 &&
		    memcmp(step.id.s, set.s, set.len) == 0)
			item->name = reported_name(reported, step.id.s + set.len + 1,
						   step.id.len - set.len - 1);
	}
}

/* Reads an element that is written in full: "<rsc_location id="…" rsc="web" node="node1"/>". */
static bool log_changes_read_element(struct reported *reported, struct slice xml,
				     struct configured_item *item)
{
	struct slice element = log_changes_between(xml, "<", " ");
	if (element.len == 0 || log_changes_attribute(reported, xml, "id") == NULL)
		return false;
	const struct step step = { element, log_changes_between(xml, " id=\"", "\"") };
	log_changes_note_owner(reported, &step, item);
	item->element = log_changes_keep(reported, element);
	item->id = log_changes_keep(reported, step.id);
	item->name = log_changes_attribute(reported, xml, "name");
	item->value = log_changes_attribute(reported, xml, "value");
	item->resource = text_or(log_changes_attribute(reported, xml, "rsc"),
				 log_changes_attribute(reported, xml, "then"));
	/* Describes a constraint as cib_configured.c does. */
	static const char *const names[][2] = { { "rsc", "resource" },
						{ "node", "node" },
						{ "score", "score" } };
	struct bytes text = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = log_changes_attribute(reported, xml, names[i][0]);
		if (value == NULL)
			continue;
		configured_begin_attribute(&text, names[i][1]);
		bytes_append_string(&text, value);
	}
	item->says = reported_name(reported, text.data, text.len);
	bytes_done(&text);
	return true;
}

/* Whether an element only contains others. */
static bool log_changes_is_shell(const struct configured_item *item)
{
	return text_is_choice("cluster_property_set|instance_attributes|meta_attributes|operations|"
			      "utilization",
			      item->element);
}

static void log_changes_add(struct log_changes *changes, const struct reported *reported,
			    struct configured_item item, enum configured_edit what)
{
	reported_hide_private(reported, &item);
	configured_add(&changes->change, &item, what, NULL);
}

/* Reads an added element, "++ PATH: <ELEMENT …>", or its contents from the lines that follow: "++ <ELEMENT …/>" */
static void log_changes_read_added(struct log_changes *changes, struct reported *reported,
				   struct slice text, struct slice path)
{
	const char *xml = memchr(text.s, '<', text.len);
	struct configured_item item = changes->parent;
	if (path.s != NULL) {
		item = (struct configured_item){ .parent = -1 };
		log_changes_read_path(reported, path, &item);
		changes->goes_with_it = false;
	}
	if (xml == NULL || changes->goes_with_it ||
	    !log_changes_read_element(reported, slice_between(xml, text.s + text.len), &item))
		return;
	changes->parent = item;
	if (path.s != NULL)
		changes->is_back = same_text(item.id, changes->replaced);
	if (log_changes_is_shell(&item))
		return;
	/* The contents of an element are not listed besides it. After a path, Pacemaker ends a tag
	 * with "/>" even if contents follow. */
	changes->goes_with_it = path.s != NULL || !slice_ends(text, "/>");
	log_changes_add(changes, reported, item,
			changes->is_back ? CONFIGURED_CHANGED : CONFIGURED_ADDED);
}

/* Reads a changed element: as above, "-- PATH" or "+ PATH: @value=on, @other=…". */
static void log_changes_read_changed(struct log_changes *changes, struct reported *reported,
				     struct slice text)
{
	struct slice path = log_changes_between(text, "/cib/configuration", ":  ");
	bool deleted = slice_begins(text, "-- ");
	struct configured_item item = { .parent = -1 };
	/* The status and its contents are no configuration. */
	if (slice_begins(text, "++ /cib") && path.s == NULL) {
		changes->goes_with_it = true;
		return;
	}
	if (slice_begins(text, "++ ")) {
		log_changes_read_added(changes, reported, text, path);
		return;
	}
	log_changes_read_path(reported, path, &item);
	if (deleted)
		changes->replaced = log_changes_is_shell(&item) ? item.id : NULL;
	else
		item.value =
			log_changes_keep(reported, log_changes_between(text, "@value=", ", @"));
	if (item.id != NULL && !log_changes_is_shell(&item))
		log_changes_add(changes, reported, item,
				deleted ? CONFIGURED_DELETED : CONFIGURED_CHANGED);
}

bool log_changes_read(struct log_changes *changes, struct reported *reported, struct slice text,
		      const char **by)
{
	if (slice_begins(text, "+") || slice_begins(text, "-- ")) {
		log_changes_read_changed(changes, reported, text);
		return false;
	}
	if (!slice_begins(text, "Completed cib_"))
		return false;
	changes->replaced = NULL;
	struct slice version = log_changes_between(text, "version=", ")");
	struct slice origin = log_changes_between(text, "origin=", ",");
	struct slice client = log_changes_between(origin, "/", "/");
	/* The last number counts changes of the status, and begins anew with each change of the configuration. */
	if (!slice_ends(version, ".0") || client.len == 0)
		return false;
	char now[sizeof(changes->version)];
	snprintf(now, sizeof(now), "%.*s", (int)version.len - 2, version.s);
	bool known = strcmp(now, changes->version) == 0;
	memcpy(changes->version, now, sizeof(now));
	if (known || changes->change.count == 0)
		return false;
	/* Pacemaker's own changes must not become a part of the next person's. */
	if (pcmk_is_daemon(log_changes_keep(reported, client))) {
		changes->change = (struct configured_change){ .count = 0 };
		return false;
	}
	struct slice node = { origin.s, (size_t)(client.s - origin.s - 1) };
	*by = arena_printf(reported->arena, "%.*s on %.*s", (int)client.len, client.s,
			   (int)node.len, node.s);
	return true;
}
