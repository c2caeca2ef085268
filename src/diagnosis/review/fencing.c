/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems of fencing: it is off, too late, or for the wrong node, or its devices do not exist. */

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"

static const struct cib_resource *fencing_next_device(const struct review *review, size_t *at)
{
	while (*at < review->cib->resource_count) {
		const struct cib_resource *r = &review->cib->resources[(*at)++];
		if (cib_is_fencing(r))
			return r;
	}
	return NULL;
}

void check_startup_fencing_off(struct review *review)
{
	const char *value = review_option(review, "startup-fencing", "true");
	if (value_true(value) || !review->fencing)
		return;
	struct finding *finding =
		review_add(review, "startup-fencing",
			   "nodes that are missing at cluster startup are not fenced");
	finding->evidence = review_text(review, "cib: startup-fencing=%s", value);
	finding->command = fix_command_option(review, "startup-fencing", NULL);
}

/* The delay of a device for a node (NULL: the longest one). It may differ from node to node: "alpha:0s;beta:10s". */
static int64_t fencing_delay_ms(struct review *review, const struct cib_resource *device,
				const char *name, const char *node)
{
	static const char separators[] = ",; \t\n";
	const char *text = cib_value(&device->parameters, name);
	int64_t most = 0;
	for (size_t len; !text_is_empty(text); text += len + (text[len] != '\0')) {
		len = strcspn(text, separators);
		const char *colon = memrchr(text, ':', len);
		const char *from = colon == NULL ? text : colon + 1;
		if (colon != NULL && node != NULL &&
		    !same_text(review_text(review, "%.*s", (int)(colon - text), text), node))
			continue;
		int64_t ms =
			value_ms(review_text(review, "%.*s", (int)(text + len - from), from), -1);
		most = MAX(ms, most);
	}
	return most;
}

/* Whether both nodes are fenced after the same delay, `*ms`. False if it is not known which of several devices is for which node. */
static bool fencing_have_same_delay(struct review *review, int64_t *ms)
{
	int64_t delays[2] = { 0 };
	bool has_device[2] = { 0 };
	size_t devices = 0;
	bool unsure = false;
	const struct cib_resource *r;
	for (size_t at = 0; (r = fencing_next_device(review, &at)) != NULL; devices++) {
		for (size_t i = 0; i < ARRAY_SIZE(delays); i++) {
			const char *node = review->members[i]->name;
			int8_t is_for = cib_can_fence(r, node);
			unsure = unsure || is_for == TRI_UNKNOWN;
			if (is_for == TRI_FALSE)
				continue;
			has_device[i] = true;
			delays[i] += fencing_delay_ms(review, r, "pcmk_delay_base", node) +
				     fencing_delay_ms(review, r, "delay", node);
		}
	}
	*ms = delays[0];
	return has_device[0] && has_device[1] && delays[0] == delays[1] &&
	       (!unsure || devices == 1 || *ms == 0);
}

static bool fencing_has_priority(const struct cib *cib)
{
	for (size_t i = 0; i < cib->resource_count; i++) {
		const char *value = cib_value(&cib->resources[i].meta, "priority");
		if (value != NULL && strcmp(value, "0") != 0 && !cib_is_fencing(&cib->resources[i]))
			return true;
	}
	return false;
}

/* Whether the nodes of a cluster of two may fence each other at the same time, after `*delay_ms`. Sets `*device` to one that could get
 * another delay. */
static bool fencing_can_race(struct review *review, const struct cib_resource **device,
			     int64_t *delay_ms)
{
	const struct cib_resource *r;
	*device = NULL;
	for (size_t at = 0; (r = fencing_next_device(review, &at)) != NULL;) {
		*device = r;
		if (profile_agents_has(r->type, AGENT_RACE_FREE) ||
		    fencing_delay_ms(review, r, "pcmk_delay_max", NULL) > 0)
			return false;
	}
	return *device != NULL && review->member_count == 2 && review->fencing &&
	       fencing_have_same_delay(review, delay_ms) &&
	       (review->conf == NULL ||
		corosync_conf_get(review->conf, "quorum.device.model") == NULL) &&
	       (review->cluster->corosync == NULL || review->cluster->corosync->qdevice == NULL);
}

void check_fence_race(struct review *review)
{
	const struct cib_resource *device;
	int64_t delay_ms;
	const char *priority = review_option(review, "priority-fencing-delay", "0");
	if (!fencing_can_race(review, &device, &delay_ms) || value_ms(priority, -1) > 0)
		return;
	/* A device for both nodes delays both by the same time, unless the delay is random. */
	bool for_one = cib_can_fence(device, review->members[0]->name) == TRI_FALSE ||
		       cib_can_fence(device, review->members[1]->name) == TRI_FALSE;
	struct finding *finding =
		review_add(review, device->id, "two-node cluster has no fencing delay");
	if (delay_ms != 0)
		finding->text = review_text(review, "both nodes have the same fencing delay, %s",
					    review_time(review, delay_ms));
	finding->evidence = review_text(review, "cib: %s pcmk_delay_base%s",
					delay_ms == 0 ? "no" : "both nodes have the same",
					review->conf != NULL || review->cluster->corosync != NULL
						? "; corosync: no quorum device"
						: "; a quorum device would prevent this, but it is "
						  "unknown whether there is one");
	finding->command = fix_command_parameter(
		review, device->id, for_one ? "pcmk_delay_base" : "pcmk_delay_max",
		review_text(review, "%llds", (long long)delay_ms / 1000 + 10));
}

void check_priority_delay_no_effect(struct review *review)
{
	const struct cib_resource *device;
	int64_t delay_ms;
	const char *priority = review_option(review, "priority-fencing-delay", "0");
	if (!fencing_can_race(review, &device, &delay_ms) || value_ms(priority, -1) <= 0 ||
	    fencing_has_priority(review->cib))
		return;
	const struct cib_resource *service = NULL;
	for (size_t i = 0; service == NULL && i < review->cib->resource_count; i++) {
		const struct cib_resource *r = &review->cib->resources[i];
		service = r->kind == CIB_TEMPLATE || cib_is_fencing(r) ? NULL : r;
	}
	struct finding *finding = review_add(
		review, "priority-fencing-delay",
		"priority-fencing-delay has no effect because no resource has a priority");
	finding->evidence = review_text(review, "cib: priority-fencing-delay=%s", priority);
	finding->command =
		service == NULL ? NULL : fix_command_meta(review, service->id, "priority", "10");
}

#define FENCING_MIN_MS ((int64_t)30000)

/* The time that a device may need, by its parameters or its provider. Sets `*why` to the reason. */
static int64_t fencing_needed_ms(struct review *review, const struct cib_resource *device,
				 const char **why)
{
	static const char *const names[] = { "power_timeout", "shell_timeout", "login_timeout" };
	int64_t most = 0;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		int64_t ms = value_ms(cib_value(&device->parameters, names[i]), -1);
		if (ms <= most)
			continue;
		most = ms;
		*why = review_text(review, "%s=%s", names[i],
				   cib_value(&device->parameters, names[i]));
	}
	const struct profile_agent *agent = profile_agents_find(device->type);
	if (most < agent->fencing_ms) {
		most = agent->fencing_ms;
		*why = review_text(review, "%s can take %d minutes", agent->cloud,
				   (int)(most / CLOCK_MINUTE_MS));
	}
	return most;
}

void check_fencing_timeout_short(struct review *review)
{
	const char *option = review_option(review, "fencing-timeout", "60s");
	int64_t limit_ms = value_ms(option, -1);
	bool uses_option = false;
	const struct cib_resource *r;
	for (size_t at = 0; (r = fencing_next_device(review, &at)) != NULL;) {
		const char *why = NULL;
		int64_t ms = value_ms(cib_value(&r->parameters, "pcmk_reboot_timeout"), -1);
		int64_t own_ms =
			ms > 0 ? ms : value_ms(cib_value(&r->parameters, "pcmk_off_timeout"), -1);
		int64_t need_ms = fencing_needed_ms(review, r, &why);
		uses_option = uses_option || own_ms <= 0;
		own_ms = own_ms > 0 ? own_ms : limit_ms;
		if (own_ms >= need_ms || own_ms <= 0)
			continue;
		struct finding *finding =
			review_add(review, r->id, "%s may need %s, but its timeout is %s", r->id,
				   review_time(review, need_ms), review_time(review, own_ms));
		finding->evidence = review_text(review, "cib: %s", why);
		finding->command = fix_command_parameter(
			review, r->id, "pcmk_reboot_timeout",
			review_text(review, "%llds", (long long)need_ms / 1000));
	}
	if (!uses_option || !review->fencing || limit_ms <= 0 || limit_ms >= FENCING_MIN_MS)
		return;
	struct finding *finding =
		review_add(review, cib_option_name(review->cluster, "fencing-timeout"),
			   "fencing times out after only %s", review_time(review, limit_ms));
	finding->evidence =
		review_text(review, "cib: the timeout is %s; the default is 60s", option);
	finding->command = fix_command_option(review, "fencing-timeout", NULL);
}

void check_fence_action_set(struct review *review)
{
	const struct cib_resource *r;
	for (size_t at = 0; (r = fencing_next_device(review, &at)) != NULL;) {
		const char *action = cib_value(&r->parameters, "action");
		if (action == NULL || strcasecmp(action, "reboot") == 0 ||
		    strcasecmp(action, "off") == 0)
			continue;
		struct finding *finding = review_add(
			review, r->id, "%s always performs \"%s\", whatever Pacemaker requests",
			r->id, action);
		finding->evidence = review_text(review, "cib: parameter action=%s", action);
		finding->command = fix_command_parameter(review, r->id, "action", NULL);
	}
}

void check_fence_device_for_tests(struct review *review)
{
	const struct cib_resource *r;
	for (size_t at = 0; (r = fencing_next_device(review, &at)) != NULL;) {
		if (!profile_agents_has(r->type, AGENT_FOR_TESTS))
			continue;
		struct finding *finding =
			review_add(review, r->id, "%s cannot power off a dead node", r->id);
		finding->evidence =
			review_text(review, "cib: its agent, %s, is for testing only", r->type);
		finding->remedy = "configure a device that controls the node's power or storage";
	}
}

const char *fencing_level_name(struct review *review, const struct cib_level *level)
{
	if (!review->lacks_level_ids)
		return level->id;
	if (level->target_attribute != NULL)
		return review_text(review, "%d of %s=%s", level->index, level->target_attribute,
				   text_or(level->target_value, ""));
	return review_text(review, "%d of %s", level->index,
			   text_or(level->target, text_or(level->target_pattern, "no target")));
}

/* Nodes in a fencing device or level that do not exist. */
struct strangers {
	const char **names;
	const char **near; /* by name: the known name that it misspells */
	size_t count;
	bool meant; /* true: all are misspelt; false: none is, and they may be removed nodes */
};

static struct finding *fencing_report_unknown(struct review *review, const char *kind,
					      const char *subject,
					      const struct strangers *strangers)
{
	bool one = strangers->count == 1;
	struct finding *finding = review_add(
		review, subject, "%s%s targets node%s %s, which do%s not exist", kind,
		review_id(subject), one ? "" : "s",
		review_names(review, strangers->names, strangers->count), one ? "es" : "");
	finding->severity = strangers->meant ? SEVERITY_WARNING : SEVERITY_INFO;
	if (strangers->meant)
		finding->evidence =
			review_text(review, "cib: the closest match%s %s", one ? " is" : "es are",
				    review_names(review, strangers->near, strangers->count));
	else
		finding->evidence =
			one ? "cib: no node has this name" : "cib: no node has any of these names";
	return finding;
}

/* Checks one name of a list. Returns its replacement, or NULL if none is known. */
static const char *fencing_check_target(struct review *review, struct strangers *strangers,
					const char *node)
{
	if (*node == '\0' || review_is_node(review, node))
		return NULL;
	const char *near = review_nearest_name(node, review_nodes(review));
	if ((near != NULL) == strangers->meant) {
		strangers->names[strangers->count] = node;
		strangers->near[strangers->count++] = near;
	}
	return near;
}

/* Reports the nodes in a parameter of a device that do not exist: the misspelt ones (`meant`), or the others. In a map, the ports of a node
 * follow its ":". One command fixes the whole list, since each sets all of it. */
static void fencing_check_list(struct review *review, const struct cib_resource *device,
			       const char *name, const char *separators, bool meant)
{
	const char *text = cib_value(&device->parameters, name);
	size_t most = text == NULL ? 0 : strlen(text) / 2 + 1;
	struct strangers strangers = {
		.names = arena_array(review->arena, most, sizeof(*strangers.names)),
		.near = arena_array(review->arena, most, sizeof(*strangers.near)),
		.meant = meant,
	};
	struct bytes list = { 0 };
	for (size_t len; !text_is_empty(text); text += len) {
		len = strcspn(text, separators);
		size_t name_len = strcspn(text, ":=");
		name_len = MIN(name_len, len);
		const char *instead = fencing_check_target(
			review, &strangers, arena_strndup(review->arena, text, name_len));
		len += text[len] != '\0';
		if (instead != NULL)
			bytes_append_string(&list, instead);
		size_t kept = instead == NULL ? 0 : name_len;
		bytes_append(&list, text + kept, len - kept);
	}
	const char *corrected = arena_take(review->arena, &list);
	if (strangers.count == 0)
		return;
	struct finding *finding = fencing_report_unknown(review, "", device->id, &strangers);
	if (meant)
		finding->command = fix_command_parameter(review, device->id, name, corrected);
	else
		finding->remedy = review_text(review, "list only the cluster's nodes in %s", name);
}

void check_fence_target_unknown(struct review *review)
{
	const struct cib_resource *r;
	for (size_t at = 0; (r = fencing_next_device(review, &at)) != NULL;) {
		for (int meant = 1; meant >= 0; meant--) {
			fencing_check_list(review, r, "pcmk_host_list", " \t\n,;", meant == 1);
			fencing_check_list(review, r, "pcmk_host_map", " \t\n;", meant == 1);
		}
	}
	for (size_t i = 0; i < review->cib->level_count; i++) {
		const struct cib_level *level = &review->cib->levels[i];
		if (level->target == NULL || review_is_node(review, level->target))
			continue;
		const char *near = review_nearest_name(level->target, review_nodes(review));
		const struct strangers strangers = { .names = (const char *[]){ level->target },
						     .near = (const char *[]){ near },
						     .count = 1,
						     .meant = near != NULL };
		struct finding *finding = fencing_report_unknown(
			review, "fencing level ", fencing_level_name(review, level), &strangers);
		fix_command_level(review, finding, level, "target", near);
	}
}

/* The devices of a level that exist, as a list for the CIB. Sets `*missing` to one that does not, or NULL. SBD's watchdog needs no
 * resource. */
static const char *fencing_existing_devices(struct review *review, const struct cib_level *level,
					    const char **missing)
{
	const char *rest = "";
	const char *text = level->devices;
	*missing = NULL;
	for (size_t len; !text_is_empty(text); text += len + (text[len] != '\0')) {
		len = strcspn(text, ", ");
		const char *device = arena_strndup(review->arena, text, len);
		if (*device == '\0')
			continue;
		if (strcmp(device, "watchdog") == 0 ||
		    cib_resource_find(review->cib, device) != NULL)
			rest = arena_join(review->arena, rest, ",", device);
		else
			*missing = device;
	}
	return rest;
}

void check_fence_level_broken(struct review *review)
{
	for (size_t i = 0; i < review->cib->level_count; i++) {
		const struct cib_level *level = &review->cib->levels[i];
		const char *missing;
		const char *rest = fencing_existing_devices(review, level, &missing);
		if (missing == NULL)
			continue;
		const char *name = fencing_level_name(review, level);
		struct finding *finding = review_add(
			review, name, "fencing level %s will always fail", review_id(name));
		finding->evidence =
			review_text(review, "cib: its device %s does not exist", missing);
		fix_command_level(review, finding, level, "devices", *rest == '\0' ? NULL : rest);
	}
}
