/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Explains on which hosts the node reader is missing or lacks rights, and what that hides. */

#include "diagnosis/wording/unread.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/datastores/datastore_words.h"
#include "model/inventory/reports.h"
#include "model/network/network.h"
#include "model/pacemaker.h"

#define HOSTS_NAMED    3
#define PRODUCTS_NAMED 4

const char *unread_reason(enum reader_state state, const char *detail, struct arena *arena)
{
	const bool has_detail = detail != NULL && detail[0] != '\0';
	switch (state) {
	case READER_DISABLED: return "send-reader is off";
	case READER_NO_IMAGE:
		return arena_printf(arena, "holter has no node reader for %s",
				    has_detail ? detail : "that CPU");
	case READER_NO_SUDO: return "no node package, and no full sudo rights";
	case READER_SUDO_TTY: return "sudoers sets requiretty";
	case READER_SUDO_NOEXEC: return "sudoers sets noexec";
	case READER_EXEC_DENIED: return "noexec or a security policy blocks the node reader";
	case READER_NO_SPACE: return "no disk space for the node reader";
	case READER_NO_SESSION: return "sshd's MaxSessions is too low";
	case READER_UNKNOWN:
	case READER_INSTALLED:
	case READER_SENT:
	case READER_FAILED: break;
	}
	if (!has_detail)
		return "the node reader failed";
	return arena_printf(arena, "the node reader failed (%s)", detail);
}

static void unread_append_clause(struct bytes *out, const struct network *network,
				 enum reader_state state, bool has_keepalived, struct arena *arena)
{
	const char **items = arena_array(arena, network->unread_count, sizeof(*items));
	struct names hosts = { items, 0 };
	const char *detail = NULL;
	for (size_t i = 0; i < network->unread_count; i++) {
		const struct network_facts *facts = network->unread[i].facts;
		if (facts->unread != state || facts->expects_keepalived != has_keepalived)
			continue;
		items[hosts.count++] = network->unread[i].name;
		detail = text_or(detail, facts->unread_detail);
	}
	if (hosts.count > 0)
		bytes_join(out, "; ", "%s and units on %s not checked: %s",
			   has_keepalived ? "keepalived" : "VIPs",
			   statement_list_names(&hosts, HOSTS_NAMED, arena),
			   unread_reason(state, detail, arena));
}

static void unread_append_denied(struct bytes *out, const struct network *network,
				 struct arena *arena)
{
	const char **items = arena_array(arena, network->host_count, sizeof(*items));
	struct names hosts = { items, 0 };
	for (size_t i = 0; i < network->host_count; i++) {
		if (network->hosts[i].facts->is_keepalived_denied)
			items[hosts.count++] = network->hosts[i].name;
	}
	if (hosts.count > 0)
		bytes_printf(out, "keepalived on %s not checked: needs the sudo role HOLTER_READ",
			     statement_list_names(&hosts, HOSTS_NAMED, arena));
}

static void unread_append_dormant(struct bytes *out, const struct cluster *cluster,
				  struct arena *arena)
{
	const struct network *network = network_of(cluster);
	const char **items = arena_array(arena, network->host_count, sizeof(*items));
	struct names hosts = { items, 0 };
	for (size_t i = 0; i < network->host_count; i++) {
		if (network_has_dormant_vip(cluster, &network->hosts[i]))
			items[hosts.count++] = network->hosts[i].name;
	}
	if (hosts.count > 0)
		bytes_join(out, "; ", "keepalived on %s not checked: it is stopped and not enabled",
			   statement_list_names(&hosts, HOSTS_NAMED, arena));
}

static void unread_append_limit(struct bytes *out, const struct network *network,
				enum facts_limit limit, struct arena *arena)
{
	static const struct {
		const char *part;
		const char *reason;
	} words[FACTS_LIMIT_COUNT] = {
		[FACTS_LIMIT_SEARCH] = { "some daemons", "the search timed out" },
		[FACTS_LIMIT_LISTENERS] = { "some daemons", "too many listeners" },
		[FACTS_LIMIT_DATASTORES] = { "some databases", "too many servers" },
		[FACTS_LIMIT_FILES] = { "some open files", "too many descriptors" },
		[FACTS_LIMIT_CALLS] = { "service dependencies", "too many connections" },
	};
	const char **items = arena_array(arena, network->host_count, sizeof(*items));
	struct names hosts = { items, 0 };
	for (size_t i = 0; i < network->host_count; i++) {
		if (network->hosts[i].facts->reached[limit])
			items[hosts.count++] = network->hosts[i].name;
	}
	if (hosts.count > 0)
		bytes_join(out, "; ", "%s on %s not checked: %s", words[limit].part,
			   statement_list_names(&hosts, HOSTS_NAMED, arena), words[limit].reason);
}

/* An error in the file may be why HAProxy is stopped, unless Pacemaker has just not started it. */
static void unread_append_stopped_confs(struct bytes *out, const struct cluster *cluster,
					struct arena *arena)
{
	if (cluster->pacemaker != NULL && cluster->pacemaker->failure_count == 0)
		return;
	const struct network *network = network_of(cluster);
	const char **items = arena_array(arena, network->host_count, sizeof(*items));
	struct names hosts = { items, 0 };
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (host->haproxy != NULL && host->facts->haproxy == PROCESS_STOPPED &&
		    host->facts->haproxy_conf != NULL && host->facts->is_conf_unchecked)
			items[hosts.count++] = host->name;
	}
	if (hosts.count > 0)
		bytes_join(out, "; ", "haproxy.cfg on %s not checked",
			   statement_list_names(&hosts, HOSTS_NAMED, arena));
}

static void unread_append_datastores(struct bytes *out, const struct cluster *cluster,
				     enum datastore_access access, struct arena *arena)
{
	struct map seen = { 0 };
	struct vec labels = { 0 };
	REPORTS_FOREACH (datastore, cluster) {
		if (datastore.report->access == access &&
		    map_add(&seen, datastore.report->profile, 0))
			*(const char **)vec_push(&labels, sizeof(const char *)) =
				reports_label(datastore.report);
	}
	const struct names names = { labels.items, labels.count };
	if (names.count > 0)
		bytes_join(out, "; ", "%s %s", statement_list_names(&names, PRODUCTS_NAMED, arena),
			   datastore_words_coverage(access));
	vec_done(&labels);
	map_done(&seen);
}

/* The hosts whose reader shows daemons' names, because of a sudo rule or else of its age. */
static void unread_append_exposed(struct bytes *out, const struct snapshot *snapshot,
				  bool is_by_rule, struct arena *arena)
{
	const char **items = arena_array(arena, snapshot->network_count, sizeof(*items));
	struct names hosts = { items, 0 };
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct snapshot_source *source = &snapshot->network[i];
		if (source->reader != READER_INSTALLED || source->section == NULL)
			continue;
		const struct network_facts *facts = source->section->data.network;
		if (facts->host != NULL && !facts->has_neutral_names &&
		    facts->has_plain_arguments == is_by_rule)
			items[hosts.count++] = facts->host;
	}
	if (hosts.count > 0)
		bytes_join(out, "; ", "%s on %s: it can block a failover",
			   is_by_rule ? "replace the sudo rule with HOLTER_READ"
				      : "upgrade the node package",
			   statement_list_names(&hosts, HOSTS_NAMED, arena));
}

const char *unread_describe(const struct cluster *cluster, struct arena *arena)
{
	struct bytes text = { 0 };
	if (cluster == NULL)
		return NULL;
	unread_append_denied(&text, network_of(cluster), arena);
	for (enum reader_state state = READER_FAILED; state != READER_UNKNOWN; state--) {
		unread_append_clause(&text, network_of(cluster), state, true, arena);
		unread_append_clause(&text, network_of(cluster), state, false, arena);
	}
	unread_append_dormant(&text, cluster, arena);
	unread_append_stopped_confs(&text, cluster, arena);
	for (enum facts_limit limit = 0; limit < FACTS_LIMIT_COUNT; limit++)
		unread_append_limit(&text, network_of(cluster), limit, arena);
	if (cluster->snapshot->has_unwatched_hosts)
		bytes_join(&text, "; ", "some daemons not checked: too many hosts");
	for (enum datastore_access access = 0; access < DATASTORE_ACCESS_COUNT; access++) {
		if (access != DATASTORE_CHECKED)
			unread_append_datastores(&text, cluster, access, arena);
	}
	unread_append_exposed(&text, cluster->snapshot, false, arena);
	unread_append_exposed(&text, cluster->snapshot, true, arena);
	return text.len == 0 ? NULL : arena_take(arena, &text);
}
