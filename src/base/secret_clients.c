/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists where client programs take passwords on their command lines, so that those can be
 * masked. */

#include "base/secret_clients.h"

#include <string.h>

#include "base/attr.h"

/* AUTH also occurs within HELLO and MIGRATE. */
#define REDIS_COMMANDS "auth|auth2|setuser"

#define GOSSIP_KEY "-encrypt|--encrypt"

/* Sorted by the first character. The applications are those of model/profile.c and
 * model/profile_agents.c; a client that is missing here has only named options, or a URL. */
static const struct secret_client clients[] = {
	{ "-user", .before = "*" }, /* sapcontrol, saphostctrl */
	{ "add_user", .before = "*" }, /* rabbitmqctl */
	{ "addauth", .before = "digest" }, /* ZooKeeper */
	{ "agent", .names = GOSSIP_KEY }, /* Consul, Nomad, Serf */
	{ "agent-send", .before = "" }, /* HAProxy */
	{ "attach", .before = "to * user * using" }, /* Db2 */
	{ "authenticate_user", .before = "*" }, /* rabbitmqctl */
	{ "az", .options = "p" },
	{ "bao", .before = "login" },
	{ "bao", .before = "operator unseal" },
	{ "bcp", .options = "P" },
	{ "brconnect", .options = "u" },
	{ "change_password", .before = "*" }, /* rabbitmqctl */
	{ "clustercheck", .before = "*", .is_service = true },
	{ "connect", .before = "to * user * using" }, /* Db2 */
	{ "consul", .names = GOSSIP_KEY },
	{ "cqlsh", .options = "p" },
	{ "crm_*", .options = "" },
	{ "curl*", .options = "uU" },
	{ "cypher-shell", .options = "p" },
	{ "dbmcli", .options = "u" },
	{ "dig", .options = "y" },
	{ "elasticsearch-users", .options = "p" },
	{ "etcdctl", .options = "u", .before = "user add" },
	{ "fence_*", .options = "pP" },
	{ "fence_aliyun", .options = "as" },
	{ "fence_apc_snmp", .options = "c" },
	{ "fence_aws", .options = "as" },
	{ "fence_cisco_mds", .options = "c" },
	{ "fence_eaton_snmp", .options = "c" },
	{ "fence_emerson", .options = "c" },
	{ "fence_ibmblade", .options = "c" },
	{ "fence_ifmib", .options = "c" },
	{ "fence_intelmodular", .options = "c" },
	{ "fence_ipdu", .options = "c" },
	{ "fence_tripplite_snmp", .options = "c" },
	{ "hash_password", .before = "" }, /* rabbitmqctl */
	{ "hdbsql", .options = "p" },
	{ "hdbuserstore", .before = "set * * *" },
	{ "htpasswd", .before = "-b * *" },
	{ "htpasswd", .before = "-bc * *" },
	{ "htpasswd", .before = "-cb * *" },
	{ "influx", .options = "pt" },
	{ "innobackupex", .options = "p" },
	{ "ipmipower", .options = "pk" },
	{ "ipmitool*", .options = "Pky", .commands = "password|setkg" },
	{ "iscsiadm*", .options = "" },
	{ "isql", .options = "P" },
	{ "journalctl*", .options = "" },
	{ "keydb-cli", .options = "a", .commands = REDIS_COMMANDS },
	{ "keyring", .names = "-install|-use|-remove" }, /* Consul */
	{ "ldap*", .options = "w" },
	{ "ldappasswd", .options = "as" },
	{ "maria*", .options = "p" },
	{ "mariadb-admin", .options = "p", .commands = "password|old-password" },
	{ "maxctrl", .options = "p", .before = "create user *" },
	{ "maxctrl", .before = "alter user *" },
	{ "mc", .before = "admin user add * *" },
	{ "mc", .before = "alias set * * *" }, /* MinIO */
	{ "mkdir*", .options = "" },
	{ "mongo*", .options = "p" },
	{ "mssql-cli", .options = "P" },
	{ "mysql*", .options = "p" },
	{ "mysqladmin", .options = "p", .commands = "password|old-password" },
	{ "nsupdate", .options = "y" },
	{ "osql", .options = "P" },
	{ "rabbitmqadmin", .options = "p" },
	{ "racadm", .options = "p" },
	{ "redis-benchmark", .options = "a" },
	{ "redis-cli*", .options = "a", .commands = REDIS_COMMANDS },
	{ "sentinel", .before = "auth-pass *" },
	{ "slappasswd", .options = "s" },
	{ "smbclient*", .options = "U" },
	{ "snmpget", .options = "cAX" },
	{ "snmpset", .options = "cAX" },
	{ "snmpwalk", .options = "cAX" },
	{ "solr", .options = "u" },
	{ "sqlcmd", .options = "PZz" },
	{ "sqsh", .options = "P" },
	{ "sshpass", .options = "p" },
	{ "swift", .options = "K" },
	{ "tcp-md5sig", .before = "" }, /* HAProxy */
	{ "tsql", .options = "P" },
	{ "valkey-cli", .options = "a", .commands = REDIS_COMMANDS },
	{ "vault", .before = "login" },
	{ "vault", .before = "operator unseal" },
	{ "xtrabackup", .options = "p" },
};

/* The first row whose name does not begin with a smaller character. Every word comes here. */
static const struct secret_client *secret_clients_first(char initial)
{
	size_t low = 0;
	for (size_t high = ARRAY_SIZE(clients); low < high;) {
		const size_t middle = (low + high) / 2;
		if (clients[middle].name[0] < initial)
			low = middle + 1;
		else
			high = middle;
	}
	return clients + low;
}

const struct secret_client *secret_clients_next(const struct secret_client *last, const char *word,
						size_t len)
{
	const struct secret_client *row = last == NULL ? secret_clients_first(word[0]) : last + 1;
	for (; row < clients + ARRAY_SIZE(clients) && row->name[0] == word[0]; row++) {
		size_t same = 1;
		while (same < len && row->name[same] == word[same])
			same++;
		if (row->name[same] == '*' || (row->name[same] == '\0' && same == len))
			return row;
	}
	return NULL;
}

static uint64_t secret_clients_bit(char letter)
{
	return letter >= 'A' && letter <= 'z' ? UINT64_C(1) << (letter - 'A') : 0;
}

void secret_clients_add_options(struct secret_options *options, const struct secret_client *client,
				bool is_argument)
{
	if (client->names != NULL)
		options->names = client->names;
	/* "journalctl -u mysql" */
	if (client->options == NULL || options->are_open)
		return;
	options->are_open = client->options[0] == '\0' && !(is_argument && options->letters != 0);
	if (client->commands != NULL)
		options->commands = client->commands;
	for (const char *letter = client->options; *letter != '\0'; letter++)
		options->letters |= secret_clients_bit(*letter);
}

bool secret_clients_has_option(const struct secret_options *options, char letter)
{
	return (options->letters & secret_clients_bit(letter)) != 0;
}
