/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands on the whole cluster: maintenance mode and tickets. */

#include <string.h>

#include "actions/commands/command.h"
#include "actions/commands/list.h"
#include "actions/commands/settings.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/same.h"
#include "model/cib_option.h"
#include "model/tri.h"

static bool can_maintenance_mode(const struct command_input *input, struct error *err)
{
	bool on = strcmp(input->values[0], "on") == 0;
	return (input->cluster->pacemaker->summary.maintenance_mode == TRI_TRUE) != on ||
	       error_set(err, "the cluster is %s in maintenance mode", on ? "already" : "not");
}

static bool plan_maintenance_mode(const struct command_input *input, struct plan *plan,
				  UNUSED struct error *err)
{
	bool on = strcmp(input->values[0], "on") == 0;
	plan_summarize(plan, on ? ACTION_PUT : ACTION_TAKE, "the cluster %s maintenance mode",
		       on ? "in" : "out of");
	if (on)
		settings_set_property(input, plan, "enable maintenance mode",
				      "disable maintenance mode", "maintenance-mode", "true");
	else
		settings_set_property(input, plan, "disable maintenance mode",
				      "enable maintenance mode again", "maintenance-mode", NULL);
	return true;
}

static bool can_fencing(const struct command_input *input, struct error *err)
{
	bool on = strcmp(input->values[0], "on") == 0;
	const struct condition wanted = { .kind = CONDITION_FENCING, .wanted = on };
	return condition_judge(input->cluster, &wanted) != TRI_TRUE ||
	       error_set(err, "fencing is already %s", on ? "enabled" : "disabled");
}

static bool plan_fencing(const struct command_input *input, struct plan *plan,
			 UNUSED struct error *err)
{
	static const char *const texts[] = { "disable fencing", "enable fencing" };
	bool on = strcmp(input->values[0], "on") == 0;
	plan_summarize(plan, on ? ACTION_ENABLE : ACTION_DISABLE, "fencing");
	settings_set_property(input, plan, texts[on], texts[!on],
			      cib_option_name(input->cluster, "fencing-enabled"),
			      on ? "true" : "false");
	return true;
}

/* A ticket is known by its state, or by a constraint that waits for it. */
static bool is_ticket(const struct cluster *cluster, const char *id)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	if (FIND_BY(pacemaker->tickets, pacemaker->ticket_count, id, id) != NULL)
		return true;
	for (size_t i = 0; cluster->cib != NULL && i < cluster->cib->constraint_count; i++) {
		const char *ticket = cluster->cib->constraints[i].ticket;
		if (same_text(ticket, id))
			return true;
	}
	return false;
}

static const char *cluster_ticket_option(const struct step_change *change)
{
	if (change->kind == CHANGE_TICKET)
		return change->on ? "--grant" : "--revoke";
	return change->on ? "--standby" : "--activate";
}

static const char *cluster_ticket_text(struct plan *plan, const struct step_change *change)
{
	if (change->kind == CHANGE_TICKET)
		return arena_printf(plan->arena,
				    change->on ? "grant ticket %s to this site"
					       : "revoke ticket %s from this site",
				    change->entity);
	return arena_printf(plan->arena,
			    change->on ? "put ticket %s in standby"
				       : "take ticket %s out of standby",
			    change->entity);
}

static void set_ticket(struct plan *plan, enum step_change_kind kind, const char *id, bool on)
{
	const struct step_change change = { .kind = kind, .entity = id, .on = on };
	const struct step_change undo = { .kind = kind, .entity = id, .on = !on };
	const char *ticket = option_word(plan, "ticket", id);
	struct step *step = plan_tool(plan, cluster_ticket_text(plan, &change), "crm_ticket",
				      ticket, cluster_ticket_option(&change), "--force", NULL);
	plan_set_change(step, &change, plan->arena);
	if (kind == CHANGE_TICKET && !on)
		step->undo_reason = "holter never grants a ticket automatically";
	else
		plan_undo_tool(plan, step, cluster_ticket_text(plan, &undo), &undo, "crm_ticket",
			       ticket, cluster_ticket_option(&undo), "--force", NULL);
}

/* Whether a grant takes it out of standby: one that is held and in standby is granted, and nothing that depends on it runs. */
static bool is_activation(const struct command_input *input)
{
	const char *id = input->values[1];
	const struct condition held = { .kind = CONDITION_TICKET, .name = id, .wanted = true };
	const struct condition idle = { .kind = CONDITION_TICKET_STANDBY,
					.name = id,
					.wanted = true };
	return strcmp(input->values[0], "grant") == 0 &&
	       condition_judge(input->cluster, &held) == TRI_TRUE &&
	       condition_judge(input->cluster, &idle) == TRI_TRUE;
}

static bool plan_activation(struct plan *plan, const char *id)
{
	plan_summarize(plan, ACTION_TAKE, "ticket %s out of standby", id);
	plan_note_add(plan, "this site already holds %s, but the ticket is in standby", id);
	set_ticket(plan, CHANGE_TICKET_STANDBY, id, false);
	return true;
}

/* What a word does to a ticket. */
static struct condition wanted_of(const char *word, const char *id)
{
	bool standby = strcmp(word, "standby") == 0;
	return (struct condition){ .kind = standby ? CONDITION_TICKET_STANDBY : CONDITION_TICKET,
				   .name = id,
				   .wanted = standby || strcmp(word, "grant") == 0 };
}

static bool can_ticket(const struct command_input *input, struct error *err)
{
	const char *word = input->values[0];
	const char *id = input->values[1];
	const struct condition wanted = wanted_of(word, id);
	if (!is_ticket(input->cluster, id))
		return error_set(err, "ticket %s not found", id);
	return is_activation(input) || condition_judge(input->cluster, &wanted) != TRI_TRUE ||
	       error_set(err, "ticket %s is already %s", id,
			 strcmp(word, "grant") == 0     ? "granted"
			 : strcmp(word, "standby") == 0 ? "in standby"
							: "revoked");
}

static bool plan_ticket(const struct command_input *input, struct plan *plan,
			UNUSED struct error *err)
{
	const char *word = input->values[0];
	const char *id = arena_strdup(plan->arena, input->values[1]);
	if (is_activation(input))
		return plan_activation(plan, id);
	const bool is_standby = strcmp(word, "standby") == 0;
	const enum action_verb verb = strcmp(word, "grant") == 0 ? ACTION_GRANT : ACTION_REVOKE;
	plan_summarize(plan, is_standby ? ACTION_PUT : verb, "ticket %s%s", id,
		       is_standby ? " in standby" : "");
	if (is_standby)
		set_ticket(plan, CHANGE_TICKET_STANDBY, id, true);
	else
		set_ticket(plan, CHANGE_TICKET, id, strcmp(word, "grant") == 0);
	return true;
}

static const struct command commands[] = {
	{
		.name = "maintenance-mode",
		.synonyms = "maintenance|maint|freeze=on|unfreeze=off|unmaintenance=off",
		.letters = "mo",
		.help = "Enable or disable cluster-wide maintenance mode",
		.arguments = { { .kind = ARGUMENT_CHOICE, .choices = "on|off" } },
		.letter_labels = "Enable maintenance mode|Disable maintenance mode",
		.risk = RISK_LOW,
		.killable = true,
		.applies = can_maintenance_mode,
		.plan = plan_maintenance_mode,
	},
	{
		.name = "fencing",
		.synonyms = "stonith-enabled|stonith|disable fencing=off|enable fencing=on|disable "
			    "stonith=off|enable stonith=on",
		.letters = "fx",
		.help = "Enable or disable fencing",
		.arguments = { { .kind = ARGUMENT_CHOICE, .choices = "on|off" } },
		.letter_labels = "Enable fencing|Disable fencing",
		.risk = RISK_STOPS,
		.killable = true,
		.applies = can_fencing,
		.plan = plan_fencing,
	},
	{
		.name = "ticket",
		.synonyms = "booth|geo",
		.letters = "nrs",
		.help = "Grant or revoke a ticket at this site, or put it in standby",
		.arguments = { { .kind = ARGUMENT_CHOICE, .choices = "grant|revoke|standby" },
			       { .kind = ARGUMENT_TICKET } },
		.letter_labels =
			"Grant it to this site|Revoke it from this site|Put it in standby at this "
			"site",
		.risk = RISK_DATA,
		.sentence = "no other site holds it",
		.applies = can_ticket,
		.plan = plan_ticket,
	},
};

const struct command_family cluster_commands = { commands, ARRAY_SIZE(commands) };
