/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Facts about the programs that suggested steps run, such as whether one needs root. */

#include "model/tool.h"

#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"

static const struct {
	const char *programs;
	unsigned flags;
} tools[] = {
	{ "cibadmin|crm_attribute|crm_failcount|crm_mon|crm_resource|crm_simulate|crm_ticket",
	  TOOL_PACEMAKER | TOOL_NEEDS_MEMBER | TOOL_CLUSTER_WIDE | TOOL_READS_CIB_FILE },
	{ "crm_node|crm_rule|crm_standby|crm_verify|crmadmin|stonith_admin",
	  TOOL_PACEMAKER | TOOL_NEEDS_MEMBER | TOOL_CLUSTER_WIDE },
	{ "attrd_updater", TOOL_PACEMAKER | TOOL_NEEDS_MEMBER },
	{ "booth|corosync-cfgtool|corosync-cmapctl|corosync-qdevice-tool|corosync-quorumtool|"
	  "dlm_tool|ping",
	  TOOL_NEEDS_MEMBER },
	{ "coredumpctl|dmesg|docker|free|fuser|iostat|ip|iptables|journalctl|last|lsblk|lsmod|lsof|"
	  "modprobe|nft|pgrep|podman|ps|ss|sysctl|systemctl|timedatectl|uptime",
	  TOOL_OF_HOST },
	{ "curl|ip|last|nc|openssl|pg_isready|ping|timedatectl|uptime", TOOL_UNPRIVILEGED },
	{ "grep|journalctl|tail", TOOL_PRINTS_LOG },
	{ "patronictl", TOOL_PROMPTS },
	{ "coredumpctl|journalctl|systemctl|systemd-analyze|timedatectl", TOOL_PAGES },
	{ "holter", TOOL_FINDS_CLUSTER | TOOL_CLUSTER_WIDE },
};

bool tool_has(const char *program, enum tool_flag flag)
{
	for (size_t i = 0; i < ARRAY_SIZE(tools); i++) {
		if ((tools[i].flags & (unsigned)flag) != 0 &&
		    text_is_choice(tools[i].programs, program))
			return true;
	}
	return false;
}

bool tool_holds_connection(const char *const *words, size_t count)
{
	return count > 1 && same_text(words[0], "openssl") && same_text(words[1], "s_client");
}
