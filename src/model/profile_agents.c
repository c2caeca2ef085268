/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/profile_agents.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"

/* In strcmp() order. Parameters are from the metadata of resource-agents, which does not mark
 * devices as unique, since some file systems can be mounted several times. */
static const struct profile_agent agents[] = {
	{ "ClusterMon", .traits = AGENT_WATCHES, .providers = "heartbeat|pacemaker" },
	{ "Dummy", .traits = AGENT_CARRIER, .providers = "heartbeat|pacemaker" },
	{ "Filesystem", .traits = AGENT_FILESYSTEM | AGENT_ESSENTIAL,
	  .unique = { { "directory", "mount point" }, { "device", "device" } } },
	{ "HealthCPU", .traits = AGENT_WATCHES, .providers = "pacemaker" },
	{ "HealthIOWait", .traits = AGENT_WATCHES, .providers = "pacemaker" },
	{ "HealthSMART", .traits = AGENT_WATCHES, .providers = "pacemaker" },
	{ "IPaddr", .traits = AGENT_ADDRESS | AGENT_HOLDS_ADDRESS, .address = { "ip" },
	  .unique = { { "ip", "address" } } },
	{ "IPaddr2", .traits = AGENT_ADDRESS | AGENT_HOLDS_ADDRESS, .address = { "ip" },
	  .unique = { { "ip", "address" } } },
	{ "IPsrcaddr", .traits = AGENT_ESSENTIAL },
	{ "IPv6addr", .traits = AGENT_ADDRESS | AGENT_HOLDS_ADDRESS, .address = { "ipv6addr" },
	  .unique = { { "ipv6addr", "address" } } },
	{ "LVM", .traits = AGENT_VOLUMES | AGENT_ESSENTIAL,
	  .unique = { { "volgrpname", "volume group" } } },
	{ "LVM-activate", .traits = AGENT_VOLUMES | AGENT_ESSENTIAL },
	{ "MailTo", .traits = AGENT_WATCHES | AGENT_DISKLESS },
	{ "Raid1", .traits = AGENT_RAID },
	{ "Route", .traits = AGENT_ESSENTIAL },
	{ "SAPDatabase", .unique = { { "SID", "database" } } },
	{ "SAPHana", .traits = AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .providers = "heartbeat|suse" },
	{ "SAPHanaController", .traits = AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .providers = "heartbeat|suse" },
	{ "SAPHanaTopology", .traits = AGENT_ESSENTIAL, .providers = "heartbeat|suse" },
	{ "SAPInstance", .traits = AGENT_SAP_INSTANCE,
	  .unique = { { "InstanceName", "SAP instance" } } },
	{ "SAPStartSrv", .needs_no_monitor = true },
	{ "Stateful", .traits = AGENT_CARRIER, .providers = "heartbeat|pacemaker" },
	{ "SysInfo", .traits = AGENT_WATCHES, .providers = "heartbeat|pacemaker" },
	{ "VIPArip", .traits = AGENT_ADDRESS, .address = { "ip" } },
	{ "VirtualDomain", .unique = { { "config", "configuration file" } } },
	{ "ZFS", .traits = AGENT_VOLUMES, .unique = { { "pool", "pool" } } },
	{ "ag", .traits = AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .providers = "mssql" },
	{ "aliyun-vpc-move-ip", .traits = AGENT_ADDRESS, .address = { "address" } },
	{ "anything", .traits = AGENT_CARRIER },
	{ "apache", .unique = { { "configfile", "configuration file" } } },
	{ "aws-vpc-move-ip", .traits = AGENT_ADDRESS, .address = { "ip", "address" },
	  .unique = { { "ip", "address" } } },
	{ "aws-vpc-route53", .traits = AGENT_ADDRESS, .address = { "fullname" } },
	{ "awseip", .traits = AGENT_ADDRESS, .address = { "elastic_ip" } },
	{ "awsvip", .traits = AGENT_ADDRESS, .address = { "secondary_private_ip" },
	  .unique = { { "secondary_private_ip", "address" } } },
	{ "azure-lb", .traits = AGENT_ADDRESS | AGENT_SHARES_ADDRESS,
	  .unique = { { "port", "port" } } },
	{ "clvm", .traits = AGENT_NEEDS_LOCKS },
	{ "clvmd", .traits = AGENT_NEEDS_LOCKS },
	{ "controld", .traits = AGENT_GRANTS_LOCKS | AGENT_LOCK_MANAGER, .providers = "pacemaker" },
	{ "db2", .traits = AGENT_ONE_PRIMARY },
	{ "diskd", .traits = AGENT_WATCHES, .providers = "pacemaker" },
	{ "dlm", .traits = AGENT_LOCK_MANAGER },
	{ "dnsupdate", .traits = AGENT_ADDRESS, .address = { "hostname" } },
	{ "docker", .traits = AGENT_CARRIER | AGENT_CONTAINER | AGENT_DOCKER_CLI },
	{ "docker-compose", .traits = AGENT_COMPOSE },
	{ "drbd",
	  .traits = AGENT_OWN_TOOLS | AGENT_MIRROR | AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION,
	  .providers = "linbit", .unique = { { "drbd_resource", "DRBD resource" } } },
	{ "ethmonitor", .traits = AGENT_WATCHES | AGENT_ESSENTIAL },
	{ "exportfs", .unique = { { "fsid", "fsid" } } },
	{ "external/ec2", .token_ms = 30000 },
	{ "external/null", .traits = AGENT_FOR_TESTS },
	{ "external/sbd", .traits = AGENT_OWN_TOOLS | AGENT_SBD },
	{ "external/ssh", .traits = AGENT_FOR_TESTS },
	{ "fence_aws", .token_ms = 29000 },
	{ "fence_azure_arm", .token_ms = 30000, .fencing_ms = 900000, .cloud = "Azure" },
	{ "fence_dummy", .traits = AGENT_FOR_TESTS },
	{ "fence_gce", .token_ms = 20000 },
	{ "fence_heuristics_ping", .traits = AGENT_RACE_FREE },
	{ "fence_kdump", .traits = AGENT_AWAITS_DUMP | AGENT_RACE_FREE },
	{ "fence_mpath", .traits = AGENT_UNFENCES | AGENT_RACE_FREE },
	{ "fence_null", .traits = AGENT_FOR_TESTS },
	{ "fence_sbd", .traits = AGENT_OWN_TOOLS | AGENT_SBD },
	{ "fence_scsi", .traits = AGENT_UNFENCES | AGENT_RACE_FREE },
	{ "fence_watchdog", .traits = AGENT_RACE_FREE },
	{ "galera", .traits = AGENT_NEEDS_PROMOTION | AGENT_ALL_PRIMARY },
	{ "gcp-ilb", .traits = AGENT_ADDRESS | AGENT_SHARES_ADDRESS },
	{ "gcp-vpc-move-ip", .traits = AGENT_ADDRESS, .address = { "ip" } },
	{ "gcp-vpc-move-route", .traits = AGENT_ADDRESS, .address = { "ip" } },
	{ "gcp-vpc-move-vip", .traits = AGENT_ADDRESS, .address = { "alias_ip" },
	  .unique = { { "alias_ip", "address" } } },
	{ "ibm-cloud-vpc-cr-vip", .traits = AGENT_ADDRESS | AGENT_SHARES_ADDRESS },
	{ "ibm-cloud-vpc-move-fip", .traits = AGENT_ADDRESS },
	{ "ibm-cloud-vpc-move-par", .traits = AGENT_ADDRESS },
	{ "lvmlockd", .traits = AGENT_GRANTS_LOCKS | AGENT_NEEDS_LOCKS },
	{ "mariadb", .traits = AGENT_NEEDS_NOTIFY | AGENT_ONE_PRIMARY | AGENT_REPLICA_QUERY },
	{ "mdraid", .traits = AGENT_RAID },
	{ "mysql", .traits = AGENT_NEEDS_NOTIFY | AGENT_ONE_PRIMARY,
	  .unique = { { "datadir", "data directory" } } },
	{ "nginx", .unique = { { "configfile", "configuration file" } } },
	{ "null", .traits = AGENT_FOR_TESTS },
	{ "o2cb", .traits = AGENT_NEEDS_LOCKS },
	{ "ocivip", .traits = AGENT_ADDRESS, .address = { "secondary_private_ip" } },
	{ "openstack-floating-ip", .traits = AGENT_ADDRESS },
	{ "openstack-virtual-ip", .traits = AGENT_ADDRESS, .address = { "ip" } },
	{ "osceip", .traits = AGENT_ADDRESS, .address = { "elastic_ip" } },
	{ "ovndb-servers", .traits = AGENT_NEEDS_PROMOTION, .providers = "ovn" },
	{ "pgsql", .traits = AGENT_NEEDS_NOTIFY | AGENT_ONE_PRIMARY,
	  .unique = { { "pgdata", "data directory" } },
	  .options = { { AGENT_NEEDS_PROMOTION, "rep_mode", "sync|async" },
		       { AGENT_FOLLOWS_VIP, "master_ip", NULL } } },
	{ "pgsqlms", .traits = AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY |
			       AGENT_FOLLOWS_VIP },
	{ "ping", .traits = AGENT_WATCHES | AGENT_PINGS | AGENT_DISKLESS | AGENT_ESSENTIAL,
	  .providers = "pacemaker" },
	{ "pingd", .traits = AGENT_WATCHES | AGENT_PINGS | AGENT_DISKLESS,
	  .providers = "heartbeat|pacemaker" },
	{ "podman", .traits = AGENT_CARRIER | AGENT_CONTAINER | AGENT_DOCKER_CLI },
	{ "portblock", .traits = AGENT_DISKLESS },
	{ "powervs-move-ip", .traits = AGENT_ADDRESS, .address = { "ip" } },
	{ "powervs-subnet", .traits = AGENT_ADDRESS, .address = { "ip" } },
	{ "redis", .traits = AGENT_NEEDS_NOTIFY | AGENT_NEEDS_PROMOTION | AGENT_ONE_PRIMARY,
	  .starts_as_primary = true },
	{ "remote", .traits = AGENT_CARRIER | AGENT_DISKLESS, .providers = "pacemaker" },
	{ "rkt", .traits = AGENT_CARRIER | AGENT_CONTAINER },
	{ "ssh", .traits = AGENT_FOR_TESTS },
	{ "suicide", .traits = AGENT_FOR_TESTS },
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
	if (agent == NULL || !text_has_prefix(agent, "ocf:"))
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

bool profile_agents_has(const char *type, unsigned traits)
{
	return (profile_agents_find(type)->traits & traits) != 0;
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
