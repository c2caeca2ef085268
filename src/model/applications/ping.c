/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Connectivity, ocf:pacemaker:ping: how many of its hosts a node reaches. A loss has an effect only if the rule of a constraint uses the
 * attribute. Source: ClusterLabs/pacemaker, agents/ocf/ping.in. */

#include <string.h>

#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"

/* The agent waits before it reports a change. */
#define TOLD_MS INT64_C(60000)

/* The expected value. Counts the hosts like the agent: separated by any number of blanks. -1: unknown. */
static int64_t ping_expected(const struct app *a)
{
	int64_t hosts = 0;
	int64_t multiplier = 1;
	const char *s = app_parameter(a, "host_list");
	if (s == NULL)
		return -1;
	for (s += strspn(s, " \t\n"); *s != '\0'; s += strspn(s, " \t\n")) {
		s += strcspn(s, " \t\n");
		hosts++;
	}
	num_i64(app_parameter(a, "multiplier"), 1, INT32_MAX, &multiplier);
	return hosts * multiplier;
}

/* Without the configuration: the attribute for which crm_mon has an expected value, which it has only for this agent. */
static const struct pcmk_attribute *ping_find_attribute(const struct app_node *n)
{
	const struct pcmk_node *p = n->node->pcmk;
	for (size_t i = 0; p != NULL && i < p->attribute_count; i++) {
		if (p->attributes[i].expected != NULL)
			return &p->attributes[i];
	}
	return NULL;
}

/* A service that runs on this node alone: no fencing device, and no unpromoted instance of a clone. */
static const char *ping_service_on(const struct app *a, const struct app_node *n)
{
	const struct cluster_node *node = n->node;
	for (size_t i = 0; i < node->instances; i++) {
		const struct cluster_resource *r =
			&a->cluster->resources[a->cluster->placed[node->first_placed + i]];
		size_t unit = pcmk_unit(a->cluster->pacemaker, (size_t)(r - a->cluster->resources));
		bool alone = a->cluster->resources[unit].pcmk->kind == PCMK_PRIMITIVE ||
			     r->pcmk->role == PCMK_ROLE_PROMOTED;
		if (alone && r->pcmk->agent != NULL && !pacemaker_is_fence_device(r->pcmk) &&
		    strcmp(r->pcmk->agent, "ocf:pacemaker:remote") != 0)
			return r->pcmk->id;
	}
	return NULL;
}

/* " (192.0.2.1 192.0.2.2)", or "" without the configuration. */
static const char *ping_targets(const struct app *a)
{
	const char *list = app_parameter(a, "host_list");
	return list == NULL ? "" : app_text(a, " (%s)", list);
}

static void ping_judge_node(struct app *a, struct app_node *n, const char *name, int64_t wanted)
{
	int64_t value;
	const char *text = app_attribute(n, "%s", name);
	/* crm_mon's text has no expected value beside a 0. */
	if (!num_i64(text, 0, INT64_MAX, &value) || (wanted < 0 && value > 0)) {
		app_set(n, APPLICATION_MEMBER, app_after_grace(a, n, TOLD_MS, COPY_UNKNOWN),
			wanted < 0 ? "the ping targets are unknown"
				   : app_text(a, "%s has not reported its connectivity",
					      n->node->name));
		n->out.sync = text;
		return;
	}
	n->out.sync =
		wanted < 0 ? text : app_text(a, "%lld/%lld", (long long)value, (long long)wanted);
	if (wanted >= 0 && value >= wanted)
		app_set(n, APPLICATION_MEMBER, COPY_SERVES, NULL);
	else if (value == 0)
		app_say(a, n, APPLICATION_MEMBER, COPY_BAD,
			"%s gets no reply from any ping target%s", n->node->name, ping_targets(a));
	else
		app_say(a, n, APPLICATION_MEMBER, COPY_BAD,
			"%s gets no reply from some ping targets%s", n->node->name,
			ping_targets(a));
}

/* Describes a service that stays on a node without connectivity, though others have it. */
static const char *ping_describe_cut_off(const struct app *a, const char *name)
{
	if (app_count(a, COPY_SERVES) == 0 || a->cluster->cib == NULL ||
	    cib_asks_for_attribute(a->cluster->cib, name))
		return NULL;
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *n = &a->nodes[i];
		const char *service = ping_service_on(a, n);
		if (n->out.role == APPLICATION_MEMBER && n->out.copy == COPY_BAD &&
		    service != NULL && same_text(app_attribute(n, "%s", name), "0"))
			return app_text(
				a,
				"%s gets no reply from any ping target%s, but %s stays there: no "
				"constraint uses %s",
				n->node->name, ping_targets(a), service, name);
	}
	return NULL;
}

static void ping_set_verdict(struct app *a, enum application_class class, const char *text)
{
	a->verdict.set = true;
	a->verdict.class = class;
	a->verdict.state = text;
}

static void ping_judge(struct app *a)
{
	const char *name = text_or(app_parameter(a, "name"), "pingd");
	int64_t wanted = ping_expected(a);
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		const struct pcmk_attribute *attribute =
			a->cib == NULL ? ping_find_attribute(n) : NULL;
		int64_t count = wanted;
		if (attribute != NULL)
			num_i64(attribute->expected, 0, INT64_MAX, &count);
		if (!app_judge_down(a, n))
			ping_judge_node(a, n, attribute == NULL ? name : attribute->name, count);
		/* the state of the node is reported elsewhere */
		else if (n->offline || n->standby)
			n->out.copy = COPY_SPARE;
	}
	a->advice.first = app_look(a, NULL, "crm_mon", "-1", "-A");
	const char *cut = ping_describe_cut_off(a, name);
	if (a->disabled)
		ping_set_verdict(a, APPLICATION_PLANNED, "stopped by its target-role");
	else if (a->running == 0)
		ping_set_verdict(a, APPLICATION_NOT_SERVED,
				 "not running on any node, so connectivity is unknown");
	else if (a->maintenance)
		ping_set_verdict(a, APPLICATION_PLANNED,
				 "in maintenance: connectivity is not monitored");
	else if (app_count(a, COPY_BUSY) > 0)
		ping_set_verdict(a, APPLICATION_TRANSITIONAL, conclude_app_notes(a, COPY_BUSY));
	else if (cut != NULL)
		ping_set_verdict(a, APPLICATION_NOT_SERVED, cut);
	else if (app_count(a, COPY_BAD) > 0)
		ping_set_verdict(a, APPLICATION_DEGRADED, conclude_app_notes(a, COPY_BAD));
	else if (app_count(a, COPY_UNKNOWN) > 0)
		ping_set_verdict(a, APPLICATION_UNKNOWN, conclude_app_notes(a, COPY_UNKNOWN));
	else
		ping_set_verdict(a, APPLICATION_HEALTHY, "all nodes can reach all ping targets");
}

const struct application_kind ping_application = {
	.agent = AGENT_PING,
	.name = "ping",
	.title = "Ping",
	.types = "ping|pingd",
	.equals = true,
	.look = ping_judge,
};
