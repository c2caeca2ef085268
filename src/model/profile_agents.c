/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of known resource and fence agents, and how each behaves. */

#include "model/profile_agents.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"

/* In strcmp() order. Parameters are from the metadata of resource-agents, which does not mark
 * devices as unique, since some file systems can be mounted several times. */
static const struct profile_agent agents[] = {
	{ "ClusterMon", .flags = AGENT_WATCHES, .providers = "heartbeat|pacemaker" },
	{ "Dummy", .flags = AGENT_CARRIER, .providers = "heartbeat|pacemaker" },
	{ "Filesystem", .flags = AGENT_FILESYSTEM | AGENT_ESSENTIAL,
	  .unique = { { "directory", "mount point" }, { "device", "device" } } },
	{ "HealthCPU", .flags = AGENT_WATCHES, .providers = "pacemaker" },
	{ "HealthIOWait", .flags = AGENT_WATCHES, .providers = "pacemaker" },
	{ "HealthSMART", .flags = AGENT_WATCHES, .providers = "pacemaker" },
	{ "IPaddr", .flags = AGENT_ADDRESS | AGENT_HOLDS_ADDRESS, .address = { "ip" },
	  .unique = { { "ip", "address" } } },
	{ "IPaddr2", .flags = AGENT_ADDRESS | AGENT_HOLDS_ADDRESS, .address = { "ip" },
	  .unique = { { "ip", "address" } } },
	{ "IPsrcaddr", .flags = AGENT_ESSENTIAL },
	{ "IPv6addr", .flags = AGENT_ADDRESS | AGENT_HOLDS_ADDRESS, .address = { "ipv6addr" },
	  .unique = { { "ipv6addr", "address" } } },
	{ "LVM", .flags = AGENT_VOLUMES | AGENT_ESSENTIAL,
	  .unique = { { "volgrpname", "volume group" } } },
	{ "LVM-activate", .flags = AGENT_VOLUMES | AGENT_ESSENTIAL },
	{ "MailTo", .flags = AGENT_WATCHES | AGENT_DISKLESS },
	{ "Raid1", .flags = AGENT_RAID },
	{ "Route", .flags = AGENT_ESSENTIAL },
	{ "SAPDatabase", .unique = { { "SID", "database" } } },
	{ "SAPHana", .flags = AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .providers = "heartbeat|suse", .replica_score = { .most = 100 }, .attribute = "hana_*" },
	{ "SAPHanaController", .flags = AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .providers = "heartbeat|suse", .replica_score = { .most = 145 }, .attribute = "hana_*" },
	{ "SAPHanaTopology", .flags = AGENT_ESSENTIAL, .providers = "heartbeat|suse" },
	{ "SAPInstance", .flags = AGENT_SAP_INSTANCE,
	  .unique = { { "InstanceName", "SAP instance" } }, .replica_score = { .most = 100 },
	  .attribute = "runs_ers_*" },
	{ "SAPStartSrv", .needs_no_monitor = true },
	{ "Stateful", .flags = AGENT_CARRIER, .providers = "heartbeat|pacemaker",
	  .replica_score = { .most = 5 } },
	{ "SysInfo", .flags = AGENT_WATCHES, .providers = "heartbeat|pacemaker" },
	{ "VIPArip", .flags = AGENT_ADDRESS, .address = { "ip" } },
	{ "VirtualDomain", .unique = { { "config", "configuration file" } } },
	{ "ZFS", .flags = AGENT_VOLUMES, .unique = { { "pool", "pool" } } },
	{ "ag", .flags = AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .providers = "mssql" },
	{ "aliyun-vpc-move-ip", .flags = AGENT_ADDRESS, .address = { "address" } },
	{ "anything", .flags = AGENT_CARRIER },
	{ "apache", .unique = { { "configfile", "configuration file" } } },
	{ "attribute", .providers = "pacemaker", .attribute = "opa-*" },
	{ "aws-vpc-move-ip", .flags = AGENT_ADDRESS, .address = { "ip", "address" },
	  .unique = { { "ip", "address" } } },
	{ "aws-vpc-route53", .flags = AGENT_ADDRESS, .address = { "fullname" } },
	{ "awseip", .flags = AGENT_ADDRESS, .address = { "elastic_ip" } },
	{ "awsvip", .flags = AGENT_ADDRESS, .address = { "secondary_private_ip" },
	  .unique = { { "secondary_private_ip", "address" } } },
	{ "azure-lb", .flags = AGENT_ADDRESS | AGENT_SHARES_ADDRESS,
	  .unique = { { "port", "port" } } },
	{ "clvm", .flags = AGENT_NEEDS_LOCKS },
	{ "clvmd", .flags = AGENT_NEEDS_LOCKS },
	{ "conntrackd", .replica_score = { .most = 100 } },
	{ "controld", .flags = AGENT_GRANTS_LOCKS | AGENT_LOCK_MANAGER, .providers = "pacemaker" },
	{ "db2", .flags = AGENT_ONE_PRIMARY, .replica_score = { .most = 8000 } },
	{ "diskd", .flags = AGENT_WATCHES, .providers = "pacemaker" },
	{ "dlm", .flags = AGENT_LOCK_MANAGER },
	{ "dnsupdate", .flags = AGENT_ADDRESS, .address = { "hostname" } },
	{ "docker", .flags = AGENT_CARRIER | AGENT_CONTAINER | AGENT_DOCKER_CLI },
	{ "docker-compose", .flags = AGENT_COMPOSE },
	{ "drbd",
	  .flags = AGENT_OWN_TOOLS | AGENT_MIRROR | AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION,
	  .providers = "linbit", .unique = { { "drbd_resource", "DRBD resource" } },
	  .replica_score = { .most = 10000 } },
	{ "ethmonitor", .flags = AGENT_WATCHES | AGENT_ESSENTIAL, .attribute = "ethmonitor-*" },
	{ "exportfs", .unique = { { "fsid", "fsid" } } },
	{ "external/ec2", .token_ms = 30000 },
	{ "external/null", .flags = AGENT_FOR_TESTS },
	{ "external/sbd", .flags = AGENT_OWN_TOOLS | AGENT_SBD },
	{ "external/ssh", .flags = AGENT_FOR_TESTS },
	{ "fence_aws", .token_ms = 29000 },
	{ "fence_azure_arm", .token_ms = 30000, .fencing_ms = 900000, .cloud = "Azure" },
	{ "fence_dummy", .flags = AGENT_FOR_TESTS },
	{ "fence_gce", .token_ms = 20000 },
	{ "fence_heuristics_ping", .flags = AGENT_RACE_FREE },
	{ "fence_kdump", .flags = AGENT_AWAITS_DUMP | AGENT_RACE_FREE },
	{ "fence_mpath", .flags = AGENT_UNFENCES | AGENT_RACE_FREE },
	{ "fence_null", .flags = AGENT_FOR_TESTS },
	{ "fence_sbd", .flags = AGENT_OWN_TOOLS | AGENT_SBD },
	{ "fence_scsi", .flags = AGENT_UNFENCES | AGENT_RACE_FREE },
	{ "fence_watchdog", .flags = AGENT_RACE_FREE },
	{ "galera", .flags = AGENT_NEEDS_PROMOTION | AGENT_ALL_PRIMARY,
	  .replica_score = { .most = 100 } },
	{ "gcp-ilb", .flags = AGENT_ADDRESS | AGENT_SHARES_ADDRESS },
	{ "gcp-vpc-move-ip", .flags = AGENT_ADDRESS, .address = { "ip" } },
	{ "gcp-vpc-move-route", .flags = AGENT_ADDRESS, .address = { "ip" } },
	{ "gcp-vpc-move-vip", .flags = AGENT_ADDRESS, .address = { "alias_ip" },
	  .unique = { { "alias_ip", "address" } } },
	{ "ibm-cloud-vpc-cr-vip", .flags = AGENT_ADDRESS | AGENT_SHARES_ADDRESS },
	{ "ibm-cloud-vpc-move-fip", .flags = AGENT_ADDRESS },
	{ "ibm-cloud-vpc-move-par", .flags = AGENT_ADDRESS },
	{ "ifspeed", .providers = "pacemaker", .attribute = "ifspeed" },
	{ "lvmlockd", .flags = AGENT_GRANTS_LOCKS | AGENT_NEEDS_LOCKS },
	{ "mariadb", .flags = AGENT_NEEDS_NOTIFY | AGENT_ONE_PRIMARY | AGENT_REPLICA_QUERY,
	  .replica_score = { .most = 100 } },
	{ "mdraid", .flags = AGENT_RAID },
	{ "mysql", .flags = AGENT_NEEDS_NOTIFY | AGENT_ONE_PRIMARY,
	  .unique = { { "datadir", "data directory" } },
	  .replica_score = { .most = 3600,
			     .only_with = "test_passwd",
			     .unless = "evict_outdated_slaves" },
	  .attribute = "readable" },
	{ "nginx", .unique = { { "configfile", "configuration file" } } },
	{ "null", .flags = AGENT_FOR_TESTS },
	{ "o2cb", .flags = AGENT_NEEDS_LOCKS },
	{ "ocivip", .flags = AGENT_ADDRESS, .address = { "secondary_private_ip" } },
	{ "openstack-floating-ip", .flags = AGENT_ADDRESS },
	{ "openstack-virtual-ip", .flags = AGENT_ADDRESS, .address = { "ip" } },
	{ "osceip", .flags = AGENT_ADDRESS, .address = { "elastic_ip" } },
	{ "ovndb-servers", .flags = AGENT_NEEDS_PROMOTION, .providers = "ovn",
	  .replica_score = { .most = 5 } },
	{ "ovsmonitor", .attribute = "ovsmonitor-*" },
	{ "pgsql", .flags = AGENT_NEEDS_NOTIFY | AGENT_ONE_PRIMARY,
	  .unique = { { "pgdata", "data directory" } },
	  .options = { { AGENT_NEEDS_PROMOTION, "rep_mode", "sync|async" },
		       { AGENT_FOLLOWS_VIP, "master_ip", NULL } },
	  .replica_score = { .most = 100 }, .attribute = "*-status" },
	{ "pgsqlms",
	  .flags = AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY |
		   AGENT_FOLLOWS_VIP,
	  .replica_score = { .most = 1000 } },
	{ "ping", .flags = AGENT_WATCHES | AGENT_PINGS | AGENT_DISKLESS | AGENT_ESSENTIAL,
	  .providers = "pacemaker", .attribute = "pingd" },
	{ "pingd", .flags = AGENT_WATCHES | AGENT_PINGS | AGENT_DISKLESS,
	  .providers = "heartbeat|pacemaker", .attribute = "pingd" },
	{ "podman", .flags = AGENT_CARRIER | AGENT_CONTAINER | AGENT_DOCKER_CLI },
	{ "portblock", .flags = AGENT_DISKLESS },
	{ "powervs-move-ip", .flags = AGENT_ADDRESS, .address = { "ip" } },
	{ "powervs-subnet", .flags = AGENT_ADDRESS, .address = { "ip" } },
	{ "rabbitmq-cluster", .attribute = "rmq-node-attr-*" },
	{ "redis", .flags = AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .starts_as_primary = true,
	  .replica_score = { .most = 999, .unless = "wait_last_known_master" } },
	{ "remote", .flags = AGENT_CARRIER | AGENT_DISKLESS, .providers = "pacemaker" },
	{ "rkt", .flags = AGENT_CARRIER | AGENT_CONTAINER },
	{ "ssh", .flags = AGENT_FOR_TESTS },
	{ "suicide", .flags = AGENT_FOR_TESTS },
};

static const struct profile_agent unknown = { .type = "" };

const struct profile_agent *profile_agents_at(size_t index)
{
	return index < ARRAY_SIZE(agents) ? &agents[index] : NULL;
}

static int profile_agents_compare(const void *type, const void *row)
{
	return strcmp(type, ((const struct profile_agent *)row)->type);
}

const struct profile_agent *profile_agents_find(const char *type)
{
	if (type == NULL)
		return &unknown;
	const struct profile_agent *row =
		bsearch(type, agents, ARRAY_SIZE(agents), sizeof(*agents), profile_agents_compare);
	return row == NULL ? &unknown : row;
}

const struct profile_agent *profile_agents_find_ocf(const char *agent)
{
	if (!text_has_prefix(agent, "ocf:"))
		return &unknown;
	return profile_agents_find(strrchr(agent, ':') + 1);
}

const struct profile_agent *profile_agents_find_stock(const char *agent)
{
	char provider[32];
	const struct profile_agent *row = profile_agents_find_ocf(agent);
	if (agent == NULL || row == &unknown || sscanf(agent, "ocf:%31[^:]", provider) != 1)
		return &unknown;
	return text_is_choice(text_or(row->providers, "heartbeat"), provider) ? row : &unknown;
}

bool profile_agents_has(const char *type, unsigned flags)
{
	return (profile_agents_find(type)->flags & flags) != 0;
}

enum profile_sharing profile_agents_sharing(const char *fstype)
{
	if (text_is_choice("ceph|cifs|glusterfs|lustre|nfs|nfs4", fstype))
		return SHARING_NETWORK;
	if (text_is_choice("gfs|gfs2|ocfs2", fstype))
		return SHARING_LOCKS;
	if (text_is_choice("bind|btrfs|none|overlay|tmpfs", fstype))
		return SHARING_LOCAL;
	return SHARING_NONE;
}
