/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gets and sets struct members through descriptor tables, for generic parsers and writers. */

#include "model/members.h"

#include "model/pacemaker.h"

struct member_value member_get(const struct member *member, const void *of)
{
	struct member_value value = { .number = -1 };
	if (of == NULL)
		return value;
	const void *at = (const char *)of + member->at;
	switch (member->type) {
	case MEMBER_TEXT: value.text = *(const char *const *)at; break;
	case MEMBER_TRUTH: value.number = (int64_t)((const int8_t *)at)[0]; break;
	case MEMBER_INT64: value.number = *(const int64_t *)at; break;
	case MEMBER_STAMP:
		value.number = ((const struct stamp *)at)->ms;
		value.text = ((const struct stamp *)at)->text;
		break;
	default: value.number = *(const int32_t *)at;
	}
	return value;
}

void member_set(const struct member *member, void *of, struct member_value value)
{
	void *at = (char *)of + member->at;
	switch (member->type) {
	case MEMBER_TEXT: *(const char **)at = value.text; break;
	case MEMBER_TRUTH: *(int8_t *)at = (int8_t)value.number; break;
	case MEMBER_INT64: *(int64_t *)at = value.number; break;
	case MEMBER_STAMP: *(struct stamp *)at = (struct stamp){ value.number, value.text }; break;
	default: *(int32_t *)at = (int32_t)value.number;
	}
}

/* clang-format off */
#define M(member) MEMBER(OF, member, #member, #member)
#define W(member, key, attribute) MEMBER(OF, member, key, attribute)

#define OF pcmk_summary
const struct member pcmk_summary_members[] = {
	M(stack), M(dc), W(dc_version, "pacemaker_version", NULL), M(daemon_state), M(quorate),
	M(maintenance_mode), M(stonith_enabled), M(symmetric), M(stop_all_resources),
	M(no_quorum_policy), { 0 }
};
const struct member pcmk_change_members[] = {
	W(last_change, "time", "time"), W(change_user, "user", "user"),
	W(change_client, "client", "client"), W(change_origin, "origin", "origin"), { 0 }
};
#undef OF

#define OF pcmk_node
const struct member pcmk_node_members[] = {
	W(container, "container", "id_as_resource"), M(online), M(standby), M(standby_onfail),
	M(maintenance), M(pending), M(unclean), M(shutdown), M(expected_up), W(dc, "dc", "is_dc"),
	M(health), M(feature_set), M(resources_running), { 0 }
};
#undef OF

#define OF pcmk_resource
const struct member pcmk_resource_members[] = {
	M(target_role), M(active), M(orphaned), M(blocked), M(managed), M(maintenance),
	M(disabled), M(failed), M(failure_ignored), { 0 }
};
const struct member pcmk_resource_details[] = {
	W(agent, "agent", "resource_agent"), W(promotable, "promotable", "multi_state"), M(unique),
	M(image), W(bundle_type, "bundle_type", "type"), M(locked_to), M(pending), M(description),
	W(nodes_running_on, NULL, "nodes_running_on"),
	W(declared_members, NULL, "number_resources"), { 0 }
};
#undef OF

#define OF pcmk_failure
const struct member pcmk_failure_members[] = {
	W(resource, "resource", NULL), M(node), W(task, "operation", "task"),
	W(key, "key", "op_key"), W(interval_ms, "interval_ms", "interval"),
	W(rc, "rc", "exitcode"), W(rc_text, "rc_text", "exitstatus"), M(status),
	W(exit_reason, "exit_reason", NULL), W(last_change, "last_change", "last-rc-change"),
	W(exec_ms, "exec_ms", "exec"), W(queue_ms, "queue_ms", "queued"), M(call), { 0 }
};
#undef OF

#define OF pcmk_fencing
const struct member pcmk_fencing_members[] = {
	M(target), M(action), M(status), M(delegate), M(client), M(origin), M(completed),
	W(exit_reason, "exit_reason", "exit-reason"), { 0 }
};
#undef OF

#define OF pcmk_ban
const struct member pcmk_ban_members[] = {
	M(id), M(resource), M(node), { MEMBER_SCORE, offsetof(struct OF, score), "score", "weight" },
	W(promoted_only, "promoted_only", "promoted-only"), { 0 }
};
#undef OF

#define OF pcmk_ticket
const struct member pcmk_ticket_members[] = {
	M(id), M(status), M(standby), W(last_granted, "last_granted", "last-granted"), { 0 }
};
