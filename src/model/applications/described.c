/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Supports applications that holter does not know, and that holter.conf describes by their node
 * attributes. */

#include "base/bytes.h"
#include "base/text.h"
#include "model/applications/app.h"

/* Monitors report within this time after a start. */
#define TOLD_MS INT64_C(120000)

/* The names of the serving and of the following role in various agents. */
#define LEADS   "primary|master|leader|promoted|active"
#define FOLLOWS "secondary|slave|standby|replica|follower|unpromoted|passive"

/* An attribute by its name, in which "%" stands for the resource's id. */
static const char *described_attribute(const struct app *a, const struct app_node *n,
				       const char *name)
{
	struct bytes full = { 0 };
	if (name == NULL)
		return NULL;
	bytes_append_string(&full, "");
	for (; *name != '\0'; name++) {
		if (*name == '%')
			bytes_append_string(&full, a->id);
		else
			bytes_append(&full, name, 1);
	}
	const char *value = app_attribute(n, "%s", full.data);
	bytes_done(&full);
	return value;
}

/* Judges a secondary or an equal member by its sync attribute. */
static void described_judge_copy(const struct app *a, struct app_node *n,
				 enum application_role role, enum application_copy good)
{
	const struct application_rule *rule = a->rule;
	const char *name = n->node->name;
	const char *sync = n->out.sync;
	if (rule->sync == NULL)
		app_set(n, role, good, NULL);
	else if (sync == NULL)
		app_say(a, n, role, app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
			"the sync state of %s is unknown", name);
	else if (text_is_among(rule->bad, rule->bad_count, sync))
		app_set_out_of_sync(a, n, role, sync);
	else if (rule->good_count == 0 || text_is_among(rule->good, rule->good_count, sync))
		app_set(n, role, good, NULL);
	else
		app_say(a, n, role, COPY_UNKNOWN,
			"%s reports sync state \"%s\", which is not defined in the configuration",
			name, sync);
}

static void described_judge_node(const struct app *a, struct app_node *n)
{
	const char *role = described_attribute(a, n, a->rule->role);
	bool leads =
		a->rule->role == NULL ? n->role == PCMK_ROLE_PROMOTED : text_is_choice(LEADS, role);
	bool follows = a->rule->role == NULL ? !leads : text_is_choice(FOLLOWS, role);
	n->out.sync = described_attribute(a, n, a->rule->sync);
	if (a->kind->equals)
		described_judge_copy(a, n, APPLICATION_MEMBER, COPY_SERVES);
	else if (n->role == PCMK_ROLE_PROMOTING)
		app_judge_leader(a, n);
	else if (leads)
		app_set(n, APPLICATION_PRIMARY, COPY_SERVES, NULL);
	else if (follows)
		described_judge_copy(a, n, APPLICATION_SECONDARY, COPY_READY);
	else
		app_say(a, n, APPLICATION_SECONDARY, app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
			"%s is not reporting its role", n->node->name);
}

static void described_judge(struct app *a)
{
	a->name = a->rule->name;
	a->label = a->rule->name;
	for (size_t i = 0; i < a->count; i++) {
		if (!app_judge_down(a, &a->nodes[i]))
			described_judge_node(a, &a->nodes[i]);
	}
}

const struct application_kind described_application = {
	.name = "described",
	.title = "",
	.types = "",
	.look = described_judge,
};

const struct application_kind described_members = {
	.name = "described",
	.title = "",
	.types = "",
	.equals = true,
	.look = described_judge,
};
