/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of known applications, recognized by their unit, program, health check, port or
 * name. */

#include "model/profile.h"

#include <string.h>

#include "base/attr.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/names.h"

#define DATASTORE (PROFILE_DATA | PROFILE_RESPONDS)
#define DATABASE  (DATASTORE | PROFILE_DATABASE)

static const struct profile_manager patroni = {
	.name = "Patroni",
	.kind = "patroni",
	.child = "PostgreSQL",
	.program = "patroni",
	/* With a directory, patronictl would merge the files of all clusters on the host. */
	.status = "patronictl -c {CONFIG} list",
	.promote = { { { .text = "if the cluster is paused, resume it",
			 .command = "patronictl -c {CONFIG} resume" },
		       { .text = "otherwise, promote a standby",
			 .command = "patronictl -c {CONFIG} failover" } },
		     { { .text = "with patronictl: resume the cluster if it is paused, otherwise "
				 "fail over" } } },
	.demote = "with patronictl's reinit, which erases that member's data and needs another one "
		  "to be the leader",
	.check_port = 8008,
};

#define SENTINEL_CLI "redis-cli -h {SENTINEL_ADDRESS} -p {SENTINEL_PORT} sentinel "

static const struct profile_manager sentinel = {
	.name = "Redis Sentinel",
	.kind = "redis-sentinel",
	.units = "redis-sentinel|sentinel|valkey-sentinel",
	.status = "redis-cli -h {ADDRESS} -p {PORT} info replication",
	.status_note = "a password needs the askpass option",
	.promote = { { { .text = "have Sentinel promote a standby",
			 .command = SENTINEL_CLI "failover {GROUP}" } },
		     { { .text = "show the group's name in Sentinel",
			 .command = SENTINEL_CLI "masters",
			 .is_inspection = true },
		       { .text = "with a failover of that group by Sentinel" } },
		     { { .text = "with a failover by Sentinel; without Sentinel, detach one "
				 "replica" } } },
	.demote = "REPLICAOF",
};

/* The first match counts, so whatever holds data comes first. */
static const struct profile profiles[] = {
	{ .name = "MySQL",
	  .flags = DATABASE | PROFILE_SINGLE_WRITER | PROFILE_MYSQL_PROTOCOL | PROFILE_GREETS,
	  .agents = "galera|mariadb|mysql",
	  .units = "mariadb|mysql|mysqld",
	  .programs = "mariadbd|mysqld",
	  .clients = "mariadb|mysql|mysqladmin",
	  .wrappers = "mariadbd-safe|mysqld_safe",
	  .words = "galera|mariadb|mysql|mysqld|percona|pxc",
	  .checker = "clustercheck",
	  .ports = { 3306 } },
	{ .name = "PostgreSQL",
	  .flags = DATABASE | PROFILE_SINGLE_WRITER,
	  .agents = "pgsql|pgsqlms",
	  .units = "postgresql",
	  .helpers = "postgresql",
	  .programs = "postgres|postmaster",
	  .words = "pg|pgsql|pgsqld|pgsqlms|postgres|postgresql",
	  .standby_status = 503,
	  .ports = { 5432 } },
	{ .name = "Patroni",
	  .flags = DATABASE | PROFILE_SINGLE_WRITER,
	  .units = "patroni",
	  .words = "patroni",
	  .checker = "patroni",
	  .primary_checks = "/leader|/master|/primary|/read-write",
	  .replica_checks = "/async|/asynchronous|/quorum|/replica|/sync|/synchronous",
	  .manager = &patroni,
	  .standby_status = 503 },
	{ .name = "PgBouncer",
	  .flags = DATABASE | PROFILE_SINGLE_WRITER,
	  .units = "pgbouncer",
	  .words = "pgbouncer",
	  .standby_status = 503,
	  .ports = { 6432 } },
	{ .name = "SQL Server", .flags = DATABASE, .words = "mssql", .ports = { 1433 } },
	{ .name = "Oracle",
	  .flags = DATABASE,
	  .agents = "oracle",
	  .words = "oracle",
	  .ports = { 1521 } },
	{ .name = "MongoDB",
	  .flags = DATABASE,
	  .words = "mongo|mongod|mongodb",
	  .ports = { 27017 } },
	{ .name = "CockroachDB",
	  .flags = DATABASE,
	  .words = "cockroach|cockroachdb",
	  .ports = { 26257 } },
	{ .name = "Redis",
	  .flags = DATASTORE | PROFILE_IN_MEMORY | PROFILE_STREAMS | PROFILE_SINGLE_WRITER,
	  .agents = "redis",
	  .units = "redis|redis-server|valkey|valkey-server",
	  .clients = "redis-cli|valkey-cli",
	  .words = "keydb|redis|valkey",
	  .primary_checks = "role:master",
	  .replica_checks = "role:slave",
	  .manager = &sentinel,
	  .ports = { 6379 } },
	{ .name = "RabbitMQ",
	  .flags = DATASTORE,
	  .agents = "rabbitmq-cluster|rabbitmq-server-ha",
	  .units = "rabbitmq-server",
	  .clients = "rabbitmqctl",
	  .wrappers = "epmd",
	  .words = "rabbit|rabbitmq",
	  .ports = { 5672, 15672 } },
	{ .name = "Elasticsearch",
	  .flags = DATASTORE,
	  .words = "elastic|elasticsearch|opensearch",
	  .checks = "/_cat/health|/_cluster/health",
	  .ports = { 9200 } },
	{ .name = "Vault",
	  .flags = DATASTORE,
	  .units = "openbao|vault",
	  .words = "openbao|vault",
	  .checks = "/v1/sys/health",
	  .standby_status = 429,
	  .ports = { 8200 } },
	{ .name = "Consul",
	  .flags = DATASTORE,
	  .words = "consul",
	  .checks = "/v1/status/leader",
	  .ports = { 8500 } },
	{ .name = "CouchDB",
	  .flags = DATASTORE,
	  .words = "couch|couchdb",
	  .checks = "/_up",
	  .ports = { 5984 } },
	{ .name = "ClickHouse",
	  .flags = DATASTORE,
	  .words = "clickhouse",
	  .checks = "/replicas_status",
	  .ports = { 8123 } },
	{ .name = "MinIO",
	  .flags = DATASTORE,
	  .words = "minio",
	  .checks = "/minio/health/cluster|/minio/health/live|/minio/health/ready" },
	{ .name = "etcd", .flags = DATASTORE, .words = "etcd", .ports = { 2379 } },
	{ .name = "Cassandra", .flags = DATASTORE, .words = "cassandra|scylla", .ports = { 9042 } },
	{ .name = "InfluxDB", .flags = DATASTORE, .words = "influx|influxdb", .ports = { 8086 } },
	{ .name = "Solr", .flags = DATASTORE, .words = "solr", .ports = { 8983 } },
	{ .name = "Neo4j", .flags = DATASTORE, .words = "neo4j", .ports = { 7474 } },
	{ .name = "ZooKeeper", .flags = DATASTORE, .words = "zookeeper", .ports = { 2181 } },
	{ .name = "NFS",
	  .flags = PROFILE_DATA,
	  .agents = "nfsserver",
	  .units = "nfs-kernel-server|nfs-server",
	  .helpers = "nfs-|rpc-statd.|rpcbind." },
	{ .name = "DRBD", .flags = PROFILE_DATA, .agents = "drbd", .units = "drbd" },
	{ .name = "a data store",
	  .flags = PROFILE_DATA,
	  .words = "activemq|arangodb|couchbase|kafka|loki|meilisearch|nats|nomad|"
		   "prometheus|qdrant|questdb|riak|rqlite|rqlited|seaweedfs|typesense|"
		   "victoriametrics|weaviate" },
	{ .name = "a database", .flags = DATABASE, .words = "database|db" },

	{ .name = "a VIP", .flags = PROFILE_STATELESS, .agents = "IPaddr|IPaddr2|IPv6addr" },
	{ .name = "a route",
	  .flags = PROFILE_STATELESS,
	  .agents = "IPsrcaddr|Route|SendArp|azure-lb" },
	{ .name = "a monitor",
	  .flags = PROFILE_STATELESS,
	  .agents = "ClusterMon|HealthCPU|MailTo|SysInfo|ethmonitor|ping|pingd" },
	{ .name = "a placeholder", .flags = PROFILE_STATELESS, .agents = "Delay|Dummy" },
	{ .name = "HAProxy",
	  .flags = PROFILE_STATELESS | PROFILE_BALANCER,
	  .agents = "haproxy",
	  .units = "haproxy" },
	{ .name = "nginx",
	  .flags = PROFILE_STATELESS,
	  .agents = "nginx",
	  .units = "nginx",
	  .programs = "nginx" },
	{ .name = "Apache",
	  .flags = PROFILE_STATELESS,
	  .agents = "apache",
	  .units = "apache2|httpd",
	  .programs = "apache2|apachectl|httpd",
	  .selector = "httpd",
	  .words = "apache" },
	{ .name = "memcached",
	  .flags = PROFILE_STATELESS | PROFILE_RESPONDS,
	  .agents = "memcached",
	  .units = "memcached",
	  .programs = "memcached",
	  .ports = { 11211 } },

	{ .name = "a program",
	  .wrappers = "sh|bash|dash|ksh|su|runuser|sudo|(sd-pam)|tini|dumb-init|logger|tee|cat|"
		      "sleep|rotatelogs|cronolog|systemd-cat" },
	{ .name = "BIND", .agents = "named", .units = "bind9|named|named-chroot" },
	{ .name = "Tomcat", .agents = "tomcat", .units = "tomcat", .helpers = "tomcat" },
	{ .name = "Keystone",
	  .flags = PROFILE_FERNET_KEYS,
	  .key_directories =
		  "/var/lib/config-data/puppet-generated/keystone/etc/keystone/fernet-keys|"
		  "/var/lib/docker/volumes/keystone_fernet_tokens/_data|/etc/keystone/fernet-keys",
	  .ports = { 5000, 35357 } },
	{ .name = "HTTP", .flags = PROFILE_RESPONDS, .ports = { 80, 443, 8080, 8443 } },
	{ .name = "mail",
	  .flags = PROFILE_RESPONDS | PROFILE_GREETS,
	  .ports = { 25, 110, 143, 587 } },
	{ .name = "mail", .flags = PROFILE_RESPONDS, .ports = { 993 } },
	{ .name = "LDAP", .flags = PROFILE_RESPONDS, .ports = { 389, 636 } },
	{ .name = "SSH", .flags = PROFILE_RESPONDS | PROFILE_GREETS, .ports = { 22 } },
};

#define PROFILE_FOREACH(p) \
	for (const struct profile *p = profiles; p < profiles + ARRAY_SIZE(profiles); p++)

const struct profile *profile_at(size_t index)
{
	return index < ARRAY_SIZE(profiles) ? &profiles[index] : NULL;
}

const struct profile *profile_of_agent(const char *agent)
{
	if (agent == NULL)
		return NULL;
	if (text_has_prefix_of("systemd:|service:|lsb:", agent))
		return profile_of_unit(strchr(agent, ':') + 1);
	if (!text_has_prefix(agent, "ocf:"))
		return NULL;
	const char *type = strrchr(agent, ':') + 1;
	PROFILE_FOREACH (p) {
		if (text_is_choice(p->agents, type))
			return p;
	}
	return NULL;
}

const struct profile *profile_of_unit(const char *unit)
{
	char name[NAMES_MAX];
	char unversioned[NAMES_MAX];
	if (unit == NULL)
		return NULL;
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(unit, "@."), unit);
	const size_t len = slice_trim_right(slice_of(name), "-0123456789").len;
	snprintf(unversioned, sizeof(unversioned), "%.*s", (int)len, name);
	PROFILE_FOREACH (p) {
		if (text_is_choice(p->units, name) || text_is_choice(p->units, unversioned))
			return p;
	}
	return NULL;
}

const struct profile *profile_of_manager(const char *unit)
{
	char name[NAMES_MAX];
	if (unit == NULL)
		return NULL;
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(unit, "@."), unit);
	PROFILE_FOREACH (p) {
		if (p->manager != NULL && text_is_choice(p->manager->units, name))
			return p;
	}
	return NULL;
}

const struct profile *profile_of_program(const char *program)
{
	PROFILE_FOREACH (p) {
		if (program != NULL && p->programs != NULL &&
		    text_has_prefix_of(p->programs, program))
			return p;
	}
	return NULL;
}

const struct profile *profile_of_client(const char *program)
{
	PROFILE_FOREACH (p) {
		if (text_is_choice(p->clients, program))
			return p;
	}
	return NULL;
}

const struct profile *profile_of_check(const char *check)
{
	if (check == NULL)
		return NULL;
	PROFILE_FOREACH (p) {
		if (text_is_choice(p->checks, check) || text_is_choice(p->primary_checks, check) ||
		    text_is_choice(p->replica_checks, check))
			return p;
	}
	return NULL;
}

const char *profile_child_of_unit(const char *unit)
{
	const struct profile *profile = profile_of_unit(unit);
	return profile == NULL || profile->manager == NULL ? NULL : profile->manager->child;
}

const struct profile *profile_with(enum profile_flag flag)
{
	PROFILE_FOREACH (p) {
		if (profile_has(p, flag))
			return p;
	}
	return NULL;
}

bool profile_is_wrapper(const char *program)
{
	PROFILE_FOREACH (p) {
		if (text_is_choice(p->wrappers, program))
			return true;
	}
	return false;
}

const struct profile *profile_of_port(int64_t port)
{
	PROFILE_FOREACH (p) {
		for (size_t i = 0; i < PROFILE_PORTS && p->ports[i] != 0; i++) {
			if (p->ports[i] == port)
				return p;
		}
	}
	return NULL;
}

static bool profile_is_letter(char c)
{
	return c >= 'a' && c <= 'z';
}

static bool profile_is_word_start(const char *name, const char *at)
{
	return profile_is_letter(*at) && (at == name || !profile_is_letter(at[-1]));
}

static bool profile_begins_with_word(const char *text, const char *words)
{
	/* This runs for each backend and row, so it skips ahead to the first two letters. No word
	 * may be shorter. */
	const char start[] = { text[0], text[1], '\0' };
	for (const char *word = words; (word = strstr(word, start)) != NULL; word++) {
		if (word != words && word[-1] != '|')
			continue;
		const size_t len = strcspn(word, "|");
		if (strncmp(text, word, len) == 0 && !profile_is_letter(text[len]))
			return true;
	}
	return false;
}

static bool profile_folded_has_word(const char *name, const char *words)
{
	for (const char *at = name; words != NULL && *at != '\0'; at++) {
		if (profile_is_word_start(name, at) && profile_begins_with_word(at, words))
			return true;
	}
	return false;
}

bool profile_name_has_word(const char *name, const char *words)
{
	char folded[NAMES_MAX];
	return name_fold(name, folded) > 0 && profile_folded_has_word(folded, words);
}

bool profile_names_role(const char *check)
{
	return profile_name_has_word(
		check,
		"active|isactive|isactivemaster|isleader|ismaster|isprimary|leader|master|primary");
}

const struct profile *profile_of_name(const char *name)
{
	char folded[NAMES_MAX];
	if (name_fold(name, folded) == 0)
		return NULL;
	const struct profile *first = NULL;
	for (const char *at = folded; *at != '\0'; at++) {
		if (!profile_is_word_start(folded, at))
			continue;
		PROFILE_FOREACH (p) {
			if (p == first ||
			    (p->words != NULL && profile_begins_with_word(at, p->words))) {
				first = p;
				break;
			}
		}
	}
	return first;
}
