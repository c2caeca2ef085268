/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Generates past operations for the demo's resources, from which previews learn their durations. */

#include "cli/demo/demo_state.h"

#include <inttypes.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/private_folder.h"
#include "base/xml/edit.h"

/* In milliseconds. All others are monitors. */
static const struct {
	const char *name;
	int64_t low, high;
} operations[] = {
	{ "start", 700, 4200 },
	{ "stop", 300, 1900 },
	{ "promote", 2500, 9000 },
	{ "demote", 400, 1500 },
};

int64_t days_before_duration(struct random *random, const char *operation)
{
	for (size_t i = 0; i < ARRAY_SIZE(operations); i++) {
		if (strcmp(operation, operations[i].name) == 0)
			return random_between(random, operations[i].low, operations[i].high);
	}
	return random_between(random, 18, 95);
}

/* Names of the demo's own CIB need no escaping. `agent`: its class, provider and type as attributes. */
static void days_before_put_resource(struct bytes *out, const char *id, const char *agent,
				     struct random *random, int64_t at_ms)
{
	bytes_printf(out, "<lrm_resource id=\"%s\"%s>", id, agent);
	for (size_t i = 0; i < ARRAY_SIZE(operations); i++)
		bytes_printf(out,
			     "<lrm_rsc_op operation=\"%s\" interval=\"0\" op-status=\"0\" "
			     "last-rc-change=\"%" PRId64 "\" exec-time=\"%" PRId64 "\"/>",
			     operations[i].name, at_ms / 1000,
			     days_before_duration(random, operations[i].name));
	bytes_append_string(out, "</lrm_resource>");
}

static void days_before_put_primitive(struct bytes *out, const struct xml_element *primitive,
				      struct random *random, int64_t at_ms)
{
	static const char *const names[] = { "class", "provider", "type" };
	struct bytes agent = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = xml_edit_get(primitive, names[i]);
		if (value != NULL)
			bytes_printf(&agent, " %s=\"%s\"", names[i], value);
	}
	days_before_put_resource(out, xml_edit_get(primitive, "id"), agent.data, random, at_ms);
	bytes_done(&agent);
}

bool days_before_write(const struct folder *dir, const struct xml_edit *cib, struct random random,
		       int64_t at_ms, struct error *err)
{
	const struct xml_element *root = xml_edit_root(cib);
	const struct xml_element *primitive = NULL;
	struct bytes out = { 0 };
	bytes_append_string(&out, "<cib><status><node_state><lrm><lrm_resources>");
	while ((primitive = xml_edit_walk(root, primitive, "primitive")) != NULL)
		days_before_put_primitive(&out, primitive, &random, at_ms);
	/* The containers and connections of a bundle are created by the scheduler, and are not in the CIB. */
	days_before_put_resource(&out, "container",
				 " class=\"ocf\" provider=\"heartbeat\" type=\"podman\"", &random,
				 at_ms);
	days_before_put_resource(&out, "connection",
				 " class=\"ocf\" provider=\"pacemaker\" type=\"remote\"", &random,
				 at_ms);
	bytes_append_string(&out, "</lrm_resources></lrm></node_state></status></cib>\n");
	/* pe-input.last has the number of the next input: this one is 0. */
	bool ok = folder_write(dir, "pe-input-0.bz2", out.data, out.len, err) &&
		  folder_write(dir, "pe-input.last", "1", 1, err);
	bytes_done(&out);
	return ok;
}
