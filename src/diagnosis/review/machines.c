/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds risks outside the CIB: mismatched versions, cluster services that systemd also starts, and
 * SBD's timeouts. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/shell.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/node_tools.h"
#include "model/pacemaker.h"
#include "model/profile.h"

/* Whether a node is offline, in standby or in maintenance, as during an upgrade. */
static bool machines_has_idle_node(const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *node = cluster->nodes[i].pcmk;
		if (node != NULL && (node->online == TRI_FALSE || node->standby == TRI_TRUE ||
				     node->maintenance == TRI_TRUE))
			return true;
	}
	return false;
}

/* A version, and the machines that have it. */
struct version {
	const char *text;
	struct vec names; /* const char * */
};

static void machines_add_version(struct vec *versions, const char *text, const char *name)
{
	struct version *all = versions->items;
	struct version *version = FIND_BY(all, versions->count, text, text);
	if (version == NULL) {
		version = vec_add(versions, sizeof(*version));
		version->text = text;
	}
	VEC_PUSH(&version->names, const char *, name);
}

/* Reports versions that differ, and frees the list. `source`: where the versions come from. */
static bool machines_report_versions(struct review *review, struct vec *versions, const char *what,
				     const char *source)
{
	bool differ = versions->count > 1;
	const char *text = "";
	for (size_t i = 0; i < versions->count; i++) {
		struct version *version = (struct version *)versions->items + i;
		text = review_text(
			review, "%s%s%s on %s", text, i == 0 ? "" : "; ", version->text,
			review_names(review, version->names.items, version->names.count));
		vec_done(&version->names);
	}
	vec_done(versions);
	if (!differ)
		return false;
	struct finding *finding =
		review_add(review, what, "nodes have different versions of %s", what);
	if (machines_has_idle_node(review->cluster))
		finding->severity = SEVERITY_INFO;
	finding->evidence = review_text(review, "%s: %s", source, text);
	finding->remedy = "install the same version on all nodes, one at a time";
	return true;
}

/* Compares the feature sets of the nodes, which grow with Pacemaker's version. */
static void machines_compare_features(struct review *review)
{
	struct vec versions = { 0 };
	for (size_t i = 0; i < review->cluster->node_count; i++) {
		const struct pcmk_node *node = review->cluster->nodes[i].pcmk;
		/* "<3.15.1" is no exact version. */
		if (pacemaker_node_is_online(node) && node->type == PCMK_NODE_MEMBER &&
		    cib_features(node->feature_set) > 0)
			machines_add_version(&versions, node->feature_set, node->name);
	}
	machines_report_versions(review, &versions, "pacemaker",
				 "feature set in Pacemaker's status");
}

void check_versions_differ(struct review *review)
{
	size_t count;
	const struct machine **machines = review_machines(review, MACHINE_PACKAGES, &count);
	bool pacemaker_differs = false;
	for (size_t p = 0; p < MACHINE_PACKAGE_NAMES; p++) {
		struct vec versions = { 0 };
		const char *package = machine_packages[p];
		for (size_t i = 0; i < count; i++) {
			const struct machine_package *found = FIND_BY(
				machines[i]->packages, machines[i]->package_count, name, package);
			if (found != NULL && found->version != NULL)
				machines_add_version(&versions, found->version,
						     review_machine_name(machines[i]));
		}
		bool differ = machines_report_versions(review, &versions, package, "packages");
		pacemaker_differs =
			pacemaker_differs || (differ && strcmp(package, "pacemaker") == 0);
	}
	if (!pacemaker_differs)
		machines_compare_features(review);
}

/* The services that a resource runs, as "a|b"; NULL: none that the system knows. */
static const char *machines_units(const struct review *review, const struct cib_resource *resource)
{
	const struct cib_resource *clone = review_find_clone(review, resource);
	if (resource->kind != CIB_PRIMITIVE || resource->type == NULL ||
	    !review_is_managed(resource) ||
	    /* A clone runs on all nodes in any case. */
	    (clone != NULL && !review_is_promotable(review, resource)))
		return NULL;
	if (text_is_choice("systemd|service|lsb", resource->class_name))
		return resource->type;
	const struct profile *profile = profile_of_agent(resource->agent);
	return profile == NULL ? NULL : profile->units;
}

/* The `*found` machines that start one of these services at boot. Sets `*unit` to that service. */
static const char **machines_find_starters(struct review *review,
					   const struct machine *const *machines, size_t count,
					   const char *units, const char **unit, size_t *found)
{
	const char **names = arena_array(review->arena, count, sizeof(*names));
	*found = 0;
	for (size_t i = 0; i < count; i++) {
		for (size_t u = 0; u < machines[i]->unit_count; u++) {
			if (!text_is_choice(units, machines[i]->units[u]))
				continue;
			*unit = machines[i]->units[u];
			names[(*found)++] = review_machine_name(machines[i]);
			break;
		}
	}
	return names;
}

/* Whether any machine starts one of these services, which is false for most resources. */
static bool machines_has_starter(const struct map *units, const char *choices)
{
	char word[256];
	for (size_t len; *choices != '\0'; choices += len + (choices[len] == '|')) {
		len = strcspn(choices, "|");
		snprintf(word, sizeof(word), "%.*s", (int)len, choices);
		if (map_get(units, word) != MAP_NONE)
			return true;
	}
	return false;
}

void check_enabled_at_boot(struct review *review)
{
	size_t count;
	struct map all = { 0 };
	const struct machine **machines = review_machines(review, MACHINE_UNITS, &count);
	for (size_t i = 0; i < count; i++) {
		for (size_t u = 0; u < machines[i]->unit_count; u++)
			map_add(&all, machines[i]->units[u], i);
	}
	for (size_t i = 0; all.used > 0 && i < review->cib->resource_count; i++) {
		const char *unit = "";
		size_t found;
		const struct cib_resource *r = &review->cib->resources[i];
		const char *units = machines_units(review, r);
		if (units == NULL || !machines_has_starter(&all, units))
			continue;
		const char **names =
			machines_find_starters(review, machines, count, units, &unit, &found);
		if (found == 0)
			continue;
		const char *nodes = review_names(review, names, found);
		struct finding *finding =
			review_add(review, r->id,
				   "%s is enabled at boot, but the cluster also manages it as %s",
				   unit, r->id);
		finding->evidence =
			review_text(review, "systemctl: %s.service is enabled on %s", unit, nodes);
		fix_command_manually(review, finding, review_text(review, "run on %s", nodes),
				     SHELL_COMMAND(review->arena, "systemctl", "disable", unit));
	}
	map_done(&all);
}

/* The time limit for fencing by an SBD disk. */
static int64_t machines_fencing_ms(const struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (!profile_agents_has(r->type, AGENT_SBD))
			continue;
		int64_t ms = value_ms(cib_value(&r->parameters, "pcmk_reboot_timeout"), -1);
		if (ms > 0)
			return ms;
	}
	return value_ms(review_option(review, "fencing-timeout", "60s"), -1);
}

/* The message on the disk must have taken effect before the cluster takes the node to be off. */
static void machines_check_disk(struct review *review, const struct sbd_device *disk,
				const char *node)
{
	int64_t limit_ms = machines_fencing_ms(review);
	int64_t watchdog_s = disk->watchdog_s;
	int64_t msgwait_s = disk->msgwait_s;
	if (watchdog_s > 0 && msgwait_s > 0 && msgwait_s < 2 * watchdog_s) {
		struct finding *finding = review_add(
			review, disk->path,
			"SBD disk %s: msgwait is less than twice the watchdog timeout", disk->path);
		finding->evidence =
			review_text(review, "sbd dump on %s: msgwait %llds, watchdog %llds", node,
				    (long long)msgwait_s, (long long)watchdog_s);
		finding->effect =
			"a lost node is assumed to be down while it may still be running resources";
		finding->remedy = review_text(review, "run: crm sbd configure msgwait-timeout=%lld",
					      (long long)watchdog_s * 2);
	}
	if (msgwait_s > 0 && limit_ms > 0 && limit_ms < msgwait_s * 1200) {
		struct finding *finding =
			review_add(review, cib_option_name(review->cluster, "fencing-timeout"),
				   "fencing times out after %s, before SBD has finished",
				   review_time(review, limit_ms));
		finding->evidence = review_text(
			review, "sbd dump on %s: msgwait %llds; fencing needs 1.2 times as long",
			node, (long long)msgwait_s);
		finding->command = fix_command_option(
			review, "fencing-timeout",
			review_text(review, "%llds", (long long)(msgwait_s * 12 + 9) / 10));
	}
}

/* Without a disk, the watchdog of a lost node must have switched it off before its resources start elsewhere. */
static void machines_check_watchdog(struct review *review, const struct machine *machine)
{
	const char *value = review_option(review, "fencing-watchdog-timeout", "0");
	int64_t ms = value_ms(value, -1);
	/* With a negative value, Pacemaker takes twice the watchdog's time. */
	if (machine->sbd_disk || machine->sbd_watchdog_ms <= 0 || ms <= 0 ||
	    ms >= 2 * machine->sbd_watchdog_ms)
		return;
	const char *option = cib_option_name(review->cluster, "fencing-watchdog-timeout");
	struct finding *finding =
		review_add(review, option, "%s is less than twice the watchdog timeout", option);
	finding->evidence = review_text(review, "cib: %s; SBD_WATCHDOG_TIMEOUT on %s: %s", value,
					review_machine_name(machine),
					review_time(review, machine->sbd_watchdog_ms));
	finding->effect =
		"a lost node is assumed to be down while it may still be running resources";
	finding->command = fix_command_option(
		review, "fencing-watchdog-timeout",
		review_text(review, "%llds", (long long)machine->sbd_watchdog_ms / 500));
}

void check_sbd_times(struct review *review)
{
	size_t count;
	const struct snapshot *snapshot = review->cluster->snapshot;
	const struct machine **machines = review_machines(review, MACHINE_SBD, &count);
	/* All nodes have the same disks and times: stop after the first node with a finding. */
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		const struct section *section = snapshot->tools[i].section;
		const struct node_tools *tools = section == NULL ? NULL : section->data.tools;
		size_t before = review->findings.count;
		for (size_t d = 0; tools != NULL && d < tools->sbd_count; d++) {
			if (tools->sbd[d].error == NULL && review->findings.count == before)
				machines_check_disk(review, &tools->sbd[d],
						    text_or(tools->node, "a node"));
		}
		if (review->findings.count > before)
			return;
	}
	for (size_t i = 0, before = review->findings.count;
	     i < count && review->findings.count == before; i++)
		machines_check_watchdog(review, machines[i]);
}
