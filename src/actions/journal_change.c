/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a command line from the undo journal back into the change that it makes. */

#include "actions/journal_change.h"

#include <string.h>

#include "actions/commands/constraints.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/xml/edit.h"
#include "model/pacemaker.h"

static const struct step_change unknown = { .kind = CHANGE_OTHER };

static bool journal_change_has(const char *const *argv, const char *word)
{
	return slice_is_one_of(slice_of(word), argv);
}

/* The value of an option such as "--node=", or NULL. */
static const char *journal_change_option(const char *const *argv, const char *option)
{
	for (; *argv != NULL; argv++) {
		if (text_has_prefix(*argv, option))
			return *argv + strlen(option);
	}
	return NULL;
}

static struct step_change journal_change_of_attribute(const char *const *argv)
{
	struct step_change change = { .kind = CHANGE_NODE_ATTRIBUTE,
				      .entity = journal_change_option(argv, "--node="),
				      .name = journal_change_option(argv, "--name="),
				      .value = journal_change_option(argv, "--update="),
				      .transient = journal_change_has(argv, "--lifetime=reboot") };
	if (change.name == NULL || (change.value == NULL && !journal_change_has(argv, "--delete")))
		return unknown;
	if (change.entity == NULL)
		change.kind = CHANGE_PROPERTY;
	return change;
}

static struct step_change journal_change_of_resource(const char *const *argv, struct arena *arena)
{
	struct step_change change = { .entity = journal_change_option(argv, "--resource=") };
	if (change.entity == NULL)
		return unknown;
	if (journal_change_has(argv, "--move")) {
		change.kind = CHANGE_PREFER;
		change.name = arena_printf(arena, PREFER "%s", change.entity);
		change.value = journal_change_option(argv, "--node=");
		change.promoted = journal_change_has(argv, "--master");
		return change.value == NULL ? unknown : change;
	}
	change.kind = journal_change_has(argv, "--meta") ? CHANGE_META : CHANGE_PARAMETER;
	change.name = journal_change_option(argv, "--delete-parameter=");
	if (change.name != NULL)
		return change;
	change.name = journal_change_option(argv, "--set-parameter=");
	change.value = journal_change_option(argv, "--parameter-value=");
	return change.name == NULL || change.value == NULL ? unknown : change;
}

/* An <rsc_location> has its node and score itself, or in a rule. */
static struct step_change journal_change_of_location(const struct xml_element *location)
{
	const struct xml_element *rule = xml_edit_child(location, "rule");
	const struct xml_element *node = xml_edit_child(rule, "expression");
	const char *score = xml_edit_get(rule == NULL ? location : rule, "score");
	const struct step_change change = {
		.kind = value_score(score) < 0 ? CHANGE_BAN : CHANGE_PREFER,
		.entity = xml_edit_get(location, "rsc"),
		.name = xml_edit_get(location, "id"),
		.value =
			node == NULL ? xml_edit_get(location, "node") : xml_edit_get(node, "value"),
		.promoted = value_is_promoted(xml_edit_get(location, "role")),
		.expires = xml_edit_child(rule, "date_expression") != NULL,
		.as_xml = true,
	};
	return change.entity == NULL || change.value == NULL ? unknown : change;
}

static struct step_change journal_change_of_constraint(const char *const *argv,
						       const struct xml_element *root)
{
	struct step_change change = { .kind = CHANGE_CONSTRAIN, .name = xml_edit_get(root, "id") };
	if (change.name == NULL)
		return unknown;
	if (journal_change_has(argv, "--delete")) {
		change.kind = CHANGE_UNCONSTRAIN;
		return change;
	}
	const struct step_change placing = journal_change_of_location(root);
	return placing.kind != CHANGE_OTHER && constraint_is_override(change.name) ? placing
										   : change;
}

/* The change that writes an <op>, which may be NULL, of a resource. */
static struct step_change journal_change_of_op(const char *resource, const struct xml_element *op,
					       bool creates, struct arena *arena)
{
	struct vec pairs = { 0 };
	const char *name;
	if (resource == NULL || op == NULL || xml_edit_get(op, "id") == NULL)
		return unknown;
	for (size_t i = 0; (name = xml_edit_attribute_name(op, i)) != NULL; i++) {
		if (strcmp(name, "id") != 0)
			VEC_ADD(&pairs, struct cib_pair, .name = name,
				.value = text_or(xml_edit_get(op, name), ""));
	}
	struct step_change change = { .kind = CHANGE_OPERATION,
				      .entity = resource,
				      .name = xml_edit_get(op, "id"),
				      .on = creates,
				      .attributes.count = pairs.count,
				      .nested = xml_edit_child(op, NULL) != NULL };
	change.attributes.items = vec_give(&pairs, sizeof(struct cib_pair), arena);
	return change;
}

/* The deletion of the operation that this selects: //primitive[@id="RESOURCE"]/operations/op[@id="ID"] */
static struct step_change journal_change_of_xpath(const char *xpath, struct arena *arena)
{
	char *rest = arena_strdup(arena, xpath);
	const char *parts[5] = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++)
		parts[i] = strsep(&rest, "\"");
	if (!same_text(parts[0], "//primitive[@id=") ||
	    !same_text(parts[2], "]/operations/op[@id=") || !same_text(parts[4], "]"))
		return unknown;
	return (struct step_change){ .kind = CHANGE_OPERATION,
				     .entity = parts[1],
				     .name = parts[3] };
}

static struct step_change journal_change_of_cibadmin(const char *const *argv, struct arena *arena)
{
	struct error err;
	struct step_change change =
		journal_change_of_xpath(journal_change_option(argv, "--xpath="), arena);
	const char *text = journal_change_option(argv, "--xml-text=");
	if (text == NULL)
		return journal_change_has(argv, "--delete") ? change : unknown;
	struct xml_edit *xml = xml_edit_parse(text, strlen(text), &err);
	if (xml == NULL)
		return unknown;
	const struct xml_element *root = xml_edit_root(xml);
	const char *element = xml_edit_name(root);
	if (text_is_choice("rsc_location|rsc_colocation|rsc_order|rsc_ticket", element))
		change = journal_change_of_constraint(argv, root);
	else if (strcmp(element, "primitive") == 0)
		change = journal_change_of_op(xml_edit_get(root, "id"),
					      xml_edit_walk(root, NULL, "op"), true, arena);
	else
		change = journal_change_of_op(
			change.entity, strcmp(element, "op") == 0 ? root : NULL, false, arena);
	change = step_change_copy(&change, arena);
	xml_edit_free(xml);
	return change;
}

static struct step_change journal_change_of_ticket(const char *const *argv)
{
	static const struct {
		const char *option;
		enum step_change_kind kind;
		bool on;
	} options[] = {
		{ "--grant", CHANGE_TICKET, true },
		{ "--revoke", CHANGE_TICKET, false },
		{ "--standby", CHANGE_TICKET_STANDBY, true },
		{ "--activate", CHANGE_TICKET_STANDBY, false },
	};
	const char *ticket = journal_change_option(argv, "--ticket=");
	for (size_t i = 0; ticket != NULL && i < ARRAY_SIZE(options); i++) {
		if (journal_change_has(argv, options[i].option))
			return (struct step_change){ .kind = options[i].kind,
						     .entity = ticket,
						     .on = options[i].on };
	}
	return unknown;
}

/* "ssh NODE systemctl start|stop pacemaker" */
static struct step_change journal_change_of_ssh(const char *const *argv)
{
	if (argv[1] == NULL || !same_text(argv[2], "systemctl") ||
	    !text_is_choice("start|stop", argv[3]) || !same_text(argv[4], "pacemaker"))
		return unknown;
	return (struct step_change){ .kind = CHANGE_PACEMAKER,
				     .entity = argv[1],
				     .on = strcmp(argv[3], "start") == 0 };
}

/* "set server BACKEND/SERVER state|health|weight VALUE" */
static struct step_change journal_change_of_server(char *server, const char *what,
						   const char *value)
{
	struct step_change change = { .entity = strsep(&server, "/") };
	change.name = server;
	if (server == NULL || !text_is_choice("state|health|weight", what))
		return unknown;
	if (strcmp(what, "weight") == 0) {
		change.kind = CHANGE_SERVER_WEIGHT;
		return num_i64(value, 0, INT32_MAX, &change.weight) ? change : unknown;
	}
	change.kind = strcmp(what, "state") == 0 ? CHANGE_SERVER_STATE : CHANGE_SERVER_HEALTH;
	change.state = step_change_state_of(change.kind, value);
	return change.state == HAP_STATE_UNKNOWN ? unknown : change;
}

static struct step_change journal_change_of_line(char *line)
{
	char *words[5] = { 0 };
	size_t count = 0;
	while (count < ARRAY_SIZE(words) && line != NULL)
		words[count++] = strsep(&line, " ");
	if (line != NULL)
		return unknown;
	if (count == 5 && same_text(words[0], "set") && same_text(words[1], "server"))
		return journal_change_of_server(words[2], words[3], words[4]);
	if (count == 3 && text_is_choice("enable|disable", words[0]) &&
	    same_text(words[1], "frontend"))
		return (struct step_change){ .kind = CHANGE_FRONTEND,
					     .entity = words[2],
					     .on = same_text(words[0], "enable") };
	return unknown;
}

struct step_change journal_change_parse(const struct step *step, struct arena *arena)
{
	if (step->kind == STEP_SOCKET)
		return journal_change_of_line(arena_strdup(arena, step->line));
	const char *program = step->argv[0];
	if (strcmp(program, "crm_attribute") == 0)
		return journal_change_of_attribute(step->argv);
	if (strcmp(program, "crm_resource") == 0)
		return journal_change_of_resource(step->argv, arena);
	if (strcmp(program, "cibadmin") == 0)
		return journal_change_of_cibadmin(step->argv, arena);
	if (strcmp(program, "crm_ticket") == 0)
		return journal_change_of_ticket(step->argv);
	if (strcmp(program, "ssh") == 0)
		return journal_change_of_ssh(step->argv);
	return unknown;
}
