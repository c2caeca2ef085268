/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the parts of a 2.x configuration that an upgrade to Pacemaker 3.0 removes or changes. crm_verify of 3.0 does not report them: the
 * removed parts are gone as soon as the configuration is read. Sources: ChangeLog.md and xml/upgrade-3.10-*.xsl of Pacemaker 3.0.0; for
 * agents that the next distributions lack: crmsh/migration-unsupported-resource-agents.txt of crmsh. */

#include <string.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"

/* For settings that the schema before 3.0 cannot express, so that they cannot be changed earlier. */
#define AFTERWARDS "after the upgrade, run: cibadmin --upgrade --force"

static void upgrade_find_lost_resources(struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		struct finding *finding;
		if (value_same(r->class_name, "nagios") || value_same(r->class_name, "upstart")) {
			finding = review_add(review, r->id,
					     "%s will be removed from the configuration", r->id);
			finding->evidence = review_text(
				review, "cib: the class %s no longer exists", r->class_name);
			finding->remedy =
				"before the upgrade, replace it with a systemd or ocf resource";
		} else if (r->is_rkt) {
			finding = review_add(review, r->id,
					     "%s will be removed from the configuration", r->id);
			finding->evidence = "cib: it uses rkt containers";
			finding->remedy = "before the upgrade, move it to podman";
		} else if (review_is_agent(r, "pacemaker:o2cb")) {
			finding = review_add(review, r->id, "%s will no longer start", r->id);
			finding->evidence = "cib: the ocf:pacemaker:o2cb agent has been removed";
			finding->remedy = "before the upgrade, move the data from OCFS2 to another "
					  "file system";
		}
	}
}

/* Schemas that 3.0 reads: pacemaker-1.0, 1.2, 1.3 and all from 2.0 on. */
static bool upgrade_is_known_schema(const char *schema)
{
	return text_is_choice("pacemaker-1.0|pacemaker-1.2|pacemaker-1.3|none", schema) ||
	       (text_has_prefix(schema, "pacemaker-") && schema[10] >= '2' && schema[10] <= '9');
}

static void upgrade_find_lost_levels(struct review *review)
{
	for (size_t i = 0; i < review->cib->level_count; i++) {
		const struct cib_level *level = &review->cib->levels[i];
		if (level->index <= 9)
			continue;
		const char *name = fencing_level_name(review, level);
		struct finding *finding = review_add(
			review, name, "fencing level %s will be removed", review_id(name));
		finding->evidence =
			review_text(review, "cib: its index, %d, is greater than 9", level->index);
		fix_command_level(review, finding, level, "index", "9");
		finding->effect = "if the earlier levels fail, the node is not fenced";
	}
}

void check_lost_in_3(struct review *review)
{
	const struct cib *cib = review->cib;
	const char *version = cib_value(&cib->properties, "dc-version");
	upgrade_find_lost_resources(review);
	upgrade_find_lost_levels(review);
	if (!upgrade_is_known_schema(cib->schema)) {
		struct finding *finding = review_add(
			review, "validate-with", "Pacemaker 3.0 will reject this configuration");
		finding->evidence = review_text(review, "cib: validate-with is %s",
						text_or(cib->schema, "not set"));
		finding->command = "cibadmin --upgrade --force";
		finding->effect = "the cluster does not start after the upgrade";
	}
	if (version != NULL && (version[0] == '0' || version[0] == '1') && version[1] == '.') {
		struct finding *finding = review_add(
			review, "dc-version", "a rolling upgrade from 1.1 to 3.0 is not possible");
		finding->evidence = review_text(review, "cib: dc-version=%s", version);
		finding->remedy = "upgrade all nodes to 2.1 first";
		finding->effect = "upgraded nodes cannot join the others";
	}
}

/* Options that 3.0 renames; 2.x knows both names. */
static void upgrade_find_renamed_options(struct review *review)
{
	static const char *const renamed[][2] = {
		{ "crmd-finalization-timeout", "join-finalization-timeout" },
		{ "crmd-integration-timeout", "join-integration-timeout" },
		{ "crmd-transition-delay", "transition-delay" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(renamed); i++) {
		const char *old = renamed[i][0];
		const char *new = renamed[i][1];
		const char *value = cib_value(&review->cib->properties, old);
		if (value == NULL)
			continue;
		struct finding *finding = review_add(
			review, old, "cluster property %s will be renamed to %s", old, new);
		finding->evidence = review_text(review, "cib: %s=%s", old, value);
		finding->command = fix_command_both(review, fix_command_option(review, new, value),
						    fix_command_option(review, old, NULL));
	}
}

static void upgrade_find_changed_options(struct review *review)
{
	struct finding *finding;
	upgrade_find_renamed_options(review);
	if (cib_pair_find(&review->cib->properties, "remove-after-stop") != NULL) {
		finding = review_add(review, "remove-after-stop",
				     "cluster property remove-after-stop will be removed");
		finding->evidence = "cib: it is set";
		finding->command = fix_command_option(review, "remove-after-stop", NULL);
	}
	if (value_same(review_option(review, "fencing-action", "reboot"), "poweroff")) {
		finding = review_add(review, cib_option_name(review->cluster, "fencing-action"),
				     "the value poweroff will be removed; off is equivalent");
		finding->evidence = "cib: it is set";
		finding->command = fix_command_option(review, "fencing-action", "off");
	}
	if (same_text(review->cib->schema, "none")) {
		finding = review_add(review, "validate-with",
				     "disabling schema validation is deprecated");
		finding->evidence = "cib: validate-with=none";
		finding->command = "cibadmin --upgrade --force";
	}
}

static void upgrade_check_resource(struct review *review, const struct cib_resource *r)
{
	const struct cib_pair *threshold = cib_pair_find(&r->meta, "migration-threshold");
	const struct cib_pair *restart = cib_pair_find(&r->meta, "restart-type");
	const char *most = cib_value(&r->meta, "clone-node-max");
	struct finding *finding;
	int64_t number;
	if (r->is_master) {
		finding = review_add(review, r->id, "%s will become a clone with promotable=true",
				     r->id);
		finding->evidence = "cib: it is a <master>";
		finding->remedy = AFTERWARDS;
	}
	if (restart != NULL && restart->from == NULL) {
		finding = review_add(review, r->id, "%s will lose its restart-type meta attribute",
				     r->id);
		finding->evidence = review_text(review, "cib: restart-type=%s", restart->value);
		finding->command = fix_command_meta(review, r->id, "restart-type", NULL);
	}
	if (r->kind == CIB_CLONE && num_i64(most, 2, INT32_MAX, &number) &&
	    cib_pair_find(&r->meta, "globally-unique") == NULL) {
		finding = review_add(review, r->id,
				     "several instances of %s will start on the same node", r->id);
		finding->evidence = review_text(
			review, "cib: clone-node-max=%s, and globally-unique is not set", most);
		finding->command = fix_command_meta(review, r->id, "globally-unique", "false");
	}
	if (threshold != NULL && threshold->from == NULL &&
	    num_i64(threshold->value, INT32_MIN, -1, &number)) {
		finding = review_add(review, r->id, "%s has an invalid migration-threshold", r->id);
		finding->evidence =
			review_text(review, "cib: migration-threshold=%s", threshold->value);
		finding->command = fix_command_meta(review, r->id, "migration-threshold", NULL);
	}
}

void check_changed_in_3(struct review *review)
{
	struct finding *finding;
	upgrade_find_changed_options(review);
	for (uint32_t i = 0; i < review->cib->resource_count; i++)
		upgrade_check_resource(review, review_resource(review, i));
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		if (c->kind == CIB_LOCATION && c->rule_count > 1) {
			finding = review_add(review, c->id,
					     "%s will be split into one constraint per rule",
					     review_id(c->id));
			finding->evidence =
				review_text(review, "cib: it has %zu rules", c->rule_count);
			finding->remedy = AFTERWARDS;
		} else if (c->kind != CIB_LOCATION && c->rule_count > 0) {
			finding =
				review_add(review, c->id, "%s will always apply", review_id(c->id));
			finding->evidence = "cib: its lifetime will be dropped";
			finding->command = fix_command_delete(
				review, c->kind == CIB_ORDER ? "rsc_order" : "rsc_colocation",
				c->id);
		}
	}
	for (size_t i = 0; i < review->cib->node_count; i++) {
		const struct cib_node *node = &review->cib->nodes[i];
		if (!same_text(node->type, "ping"))
			continue;
		finding = review_add(review, node->name,
				     "node %s will become a member that runs no resources",
				     text_or(node->name, review_id(node->id)));
		finding->evidence = "cib: its type is ping";
		finding->command = fix_command_delete(review, "node", node->id);
	}
}

/* Agents that SUSE Linux Enterprise 16 no longer has, and their replacements. */
static const struct {
	const char *agent;
	const char *instead;
} removed_agents[] = {
	{ "heartbeat:IPaddr", "ocf:heartbeat:IPaddr2" },
	{ "heartbeat:IPv6addr", "ocf:heartbeat:IPaddr2" },
	{ "heartbeat:LVM", "ocf:heartbeat:LVM-activate" },
	{ "heartbeat:Raid1", "ocf:heartbeat:mdraid" },
	{ "heartbeat:pingd", "ocf:pacemaker:ping" },
	{ "heartbeat:SysInfo", "ocf:pacemaker:SysInfo" },
	{ "heartbeat:clvm", "ocf:heartbeat:lvmlockd" },
	{ "heartbeat:nagios", NULL },
	{ "heartbeat:rkt", "ocf:heartbeat:podman" },
	{ "heartbeat:Xen", NULL },
	{ "heartbeat:lxc", NULL },
	{ "heartbeat:vmware", NULL },
	{ "heartbeat:conntrackd", NULL },
	{ "heartbeat:sybaseASE", NULL },
	{ "heartbeat:jboss", NULL },
	{ "heartbeat:iscsi", "a systemd unit" },
	{ "heartbeat:dovecot", "a systemd unit" },
	{ "heartbeat:asterisk", "a systemd unit" },
	{ "heartbeat:varnish", "a systemd unit" },
	{ "heartbeat:vsftpd", "a systemd unit" },
	{ "heartbeat:proftpd", "a systemd unit" },
	{ "heartbeat:Pure-FTPd", "a systemd unit" },
	{ "heartbeat:rsyslog", "a systemd unit" },
	{ "heartbeat:syslog-ng", "a systemd unit" },
	{ "heartbeat:zabbixserver", "a systemd unit" },
	{ "heartbeat:kamailio", "a systemd unit" },
	{ "heartbeat:pound", "a systemd unit" },
	{ "heartbeat:ipsec", "a systemd unit" },
	{ "heartbeat:minio", "a systemd unit" },
	{ "heartbeat:smb-share", "a systemd unit" },
	{ "stonith:external/sbd", "stonith:fence_sbd" },
	{ "stonith:fence_legacy", NULL },
	{ "stonith:fence_rhevm", NULL },
	{ "stonith:fence_openstack", NULL },
	{ "stonith:fence_xenapi", NULL },
};

/* Whether dc-version names a distribution: "2.1.7-5.el9" has ".el". */
static bool upgrade_runs_on(const struct review *review, const char *mark)
{
	const char *version = cib_value(&review->cib->properties, "dc-version");
	return text_contains(version, mark);
}

static void upgrade_report_file_systems(struct review *review, const char *type,
					const char *distribution, const char *instead)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		const char *own = cib_value(&r->parameters, "fstype");
		if (r->kind != CIB_PRIMITIVE || !review_has_flag(r, AGENT_FILESYSTEM) ||
		    !same_text(own, type))
			continue;
		struct finding *finding = review_add(
			review, r->id, "%s uses a file system that is not available in %s", r->id,
			distribution);
		finding->evidence = review_text(review, "cib: fstype=%s", type);
		finding->remedy =
			review_text(review, "before upgrading, move the data to %s", instead);
	}
}

void check_agent_removed(struct review *review)
{
	if (upgrade_runs_on(review, ".el"))
		upgrade_report_file_systems(review, "gfs2", "Red Hat Enterprise Linux 10",
					    "another shared file system, such as NFS");
	if (upgrade_runs_on(review, ".el") || upgrade_runs_on(review, ".fc"))
		return;
	upgrade_report_file_systems(review, "ocfs2", "SUSE Linux Enterprise 16", "GFS2");
	REVIEW_FOREACH_RESOURCE (r, review) {
		for (size_t n = 0; r->kind == CIB_PRIMITIVE && n < ARRAY_SIZE(removed_agents);
		     n++) {
			if (!review_is_agent(r, removed_agents[n].agent))
				continue;
			const char *instead = removed_agents[n].instead;
			struct finding *finding =
				review_add(review, r->id,
					   "%s uses an agent that is not available in SUSE Linux "
					   "Enterprise 16",
					   r->id);
			finding->evidence = review_text(review, "cib: %s", r->agent);
			finding->remedy = review_text(review, "before upgrading, replace the %s%s",
						      instead == NULL ? "resource" : "agent with ",
						      text_or(instead, ""));
		}
	}
}
