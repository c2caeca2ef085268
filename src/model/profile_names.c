/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Infers what a backend, unit or resource is from naming conventions, such as OpenStack's or
 * SAP's. */

#include "model/profile_names.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/profile.h"
#include "model/profile_agents.h"

#define AFFIXES_MAX 10

static const struct {
	const char *prefixes[AFFIXES_MAX]; /* one word each, with its underscore */
	const char *suffixes[AFFIXES_MAX];
} affixes[] = {
	[NAME_OF_BACKEND] = { { "be_", "bk_", "backend_" },
			      { "_be", "_bk", "_back", "_backend", "_cluster", "_servers" } },
	[NAME_OF_RESOURCE] = { { "openstack_", "cl_", "ms_", "clone_", "p_", "res_", "rsc_" },
			       { "_clone", "_master", "_promotable", "_bundle", ".service" } },
	[NAME_OF_UNIT] = { { "tripleo_", "kolla_", "openstack_", "container_" },
			   { ".service", "_container", "_back", "_be", "_front", "_public",
			     "_internal", "_external", "_admin" } },
};

static const struct container_unit {
	const char *prefix;
	const char *suffix;
	bool is_openstack;
} container_units[] = {
	{ "tripleo_", "", true },
	{ "kolla-", "-container", true },
	{ "container-", "", false },
	{ "", "", false },
};

/* Backends whose service has another name in TripleO and OpenStack-Ansible. */
static const char *const synonyms[][2] = {
	{ "nova_osapi", "nova_api" },
	{ "nova_novncproxy", "nova_vnc_proxy" },
	{ "nova_novnc_console", "nova_novncproxy" },
	{ "nova_serialconsole_proxy", "nova_serialproxy" },
	{ "heat_cfn", "heat_api_cfn" },
	{ "swift_proxy_server", "swift_proxy" },
	{ "keystone_service", "keystone_wsgi_public" },
};

/* The length of the prefix that a name has before something else, or 0. */
static size_t profile_names_find_prefix(const char *name, const char *const *prefixes)
{
	const char *end = strchr(name, '_');
	if (end == NULL || end[1] == '\0')
		return 0;
	for (; *prefixes != NULL; prefixes++) {
		if (**prefixes == *name && text_has_prefix(name, *prefixes))
			return strlen(*prefixes);
	}
	return 0;
}

/* Cuts off one suffix. False if there is none. */
static bool profile_names_cut_suffix(char *name, const char *const *suffixes)
{
	char *last = name + strlen(name);
	while (last > name && *last != '_' && *last != '.')
		last--;
	for (; last > name && *suffixes != NULL; suffixes++) {
		if (last[1] == (*suffixes)[1] && strcmp(last, *suffixes) == 0) {
			*last = '\0';
			return true;
		}
	}
	return false;
}

const char *profile_names_plain(const char *name, enum name_kind kind,
				char buffer[static NAMES_MAX])
{
	char *plain = buffer;
	if (name_fold(name, buffer) == 0)
		return NULL;
	for (char *dash = buffer; (dash = strchr(dash, '-')) != NULL;)
		*dash++ = '_';
	for (size_t len; (len = profile_names_find_prefix(plain, affixes[kind].prefixes)) > 0;)
		plain += len;
	while (profile_names_cut_suffix(plain, affixes[kind].suffixes))
		;
	return plain;
}

/* "neutron_api" and "neutron_server" extend "neutron". */
static bool profile_names_extends(const char *name, const char *stem)
{
	return text_has_prefix(name, stem) && text_is_choice("_api|_server", name + strlen(stem));
}

static const char *profile_names_synonym(const char *backend)
{
	for (size_t i = 0; i < ARRAY_SIZE(synonyms); i++) {
		if (same_text(synonyms[i][0], backend))
			return synonyms[i][1];
	}
	return backend;
}

int profile_names_rate_unit(const char *backend, const char *unit)
{
	char buffers[3][NAMES_MAX];
	const char *own = profile_names_plain(unit, NAME_OF_UNIT, buffers[0]);
	if (same_text(own, profile_names_plain(backend, NAME_OF_UNIT, buffers[1])))
		return 4;
	backend = profile_names_plain(backend, NAME_OF_BACKEND, buffers[1]);
	backend = profile_names_synonym(profile_names_plain(backend, NAME_OF_UNIT, buffers[2]));
	if (backend == NULL || own == NULL)
		return 0;
	if (strcmp(backend, own) == 0)
		return 3;
	if (profile_names_extends(own, backend))
		return 2;
	return profile_names_extends(backend, own) ? 1 : 0;
}

size_t profile_names_daemons_of(const char *backend, char names[static DAEMON_NAMES][NAMES_MAX])
{
	static const char *const endings[DAEMON_NAMES] = { "_api", "_server", "" };
	char plain[NAMES_MAX];
	const char *stem = profile_names_synonym(profile_names_plain(backend, NAME_OF_UNIT, plain));
	if (stem == NULL || strlen(stem) + strlen("_server") >= NAMES_MAX)
		return 0;
	for (size_t i = 0; i < DAEMON_NAMES; i++)
		stpcpy(stpcpy(names[i], stem), endings[i]);
	return strcmp(stem, backend) == 0 ? DAEMON_NAMES - 1 : DAEMON_NAMES;
}

const char *profile_names_web_server_of(const char *backend, size_t n)
{
	static const char *const servers[] = { "apache", "apache2", "httpd" };
	static const char wsgi[] = "aodh|barbican|gnocchi|horizon|keystone|panko|placement";
	return n < ARRAY_SIZE(servers) && profile_name_has_word(backend, wsgi) ? servers[n] : NULL;
}

const char *profile_names_container_unit(const char *container, size_t n, struct arena *arena)
{
	if (n >= ARRAY_SIZE(container_units))
		return NULL;
	return arena_printf(arena, "%s%s%s.service", container_units[n].prefix, container,
			    container_units[n].suffix);
}

/* The last form fits any name. */
static const struct container_unit *profile_names_find_form(const char *unit)
{
	const struct container_unit *form = container_units;
	while (!text_has_prefix(text_or(unit, ""), form->prefix))
		form++;
	return form;
}

bool profile_names_is_container_unit(const char *unit)
{
	return profile_names_find_form(unit)->prefix[0] != '\0';
}

bool profile_names_is_openstack_unit(const char *unit)
{
	return profile_names_find_form(unit)->is_openstack;
}

const char *profile_names_started_container(const char *unit)
{
	const char *instance = strchr(unit, '@');
	if (instance != NULL)
		return instance + 1;
	if (text_has_prefix_of("docker-|docker.|podman-", unit))
		return unit + strlen("docker-");
	return unit;
}

bool profile_names_is_copied_volume(const char *target)
{
	return strcmp(target, "/var/lib/kolla/config_files/src") == 0;
}

bool profile_names_is_clone_of(const char *name, const char *resource)
{
	return text_has_prefix(name, resource) &&
	       text_is_choice("-clone|-master", name + strlen(resource));
}

bool profile_names_has_node(const char *server, const char *node)
{
	const size_t len = strlen(node);
	for (const char *at = server; len > 0 && (at = strstr(at, node)) != NULL; at++) {
		if (!isdigit((unsigned char)at[len]))
			return true;
	}
	return false;
}

bool profile_names_is_stats(const char *frontend)
{
	return text_is_choice("health|metrics|monitor", frontend) ||
	       profile_name_has_word(frontend, "prometheus|statistics|stats");
}

bool profile_names_is_for_readers(const char *backend)
{
	return profile_name_has_word(backend, "read|reader|readers|readonly|reads|replica|"
					      "replicas|ro|slave|slaves|standby|standbys") &&
	       !profile_name_has_word(backend, "write|writer|writes");
}

bool profile_names_is_fence_device(const char *resource, const char *agent)
{
	static const char *const hints[] = { "fenc", "stonith", "ipmi", "drac", "sbd" };
	for (size_t i = 0; i < ARRAY_SIZE(hints); i++) {
		if (strcasestr(resource, hints[i]) != NULL)
			return true;
	}
	/* "rsc_st_azure" of fence_azure_arm */
	char vendor[64];
	if (sscanf(agent, "fence_%63[a-z]", vendor) == 1 &&
	    text_has_prefix_of("st|rsc_st", resource))
		return strcasestr(resource, vendor) != NULL;
	return strcmp(agent, resource) == 0;
}

bool profile_names_is_own_address(const char *attribute)
{
	return profile_name_has_word(attribute, "addr|address|ip|ipaddr|ipaddress|ipv4|ipv6") &&
	       !profile_name_has_word(attribute,
				      "cluster|floating|gateway|gw|master|peer|ping|"
				      "primary|promoted|remote|service|source|vip|virtual");
}

bool profile_names_has_haproxy(const char *name)
{
	/* strcasestr() is slow, and few names have an x. */
	return name != NULL && strpbrk(name, "xX") != NULL && strcasestr(name, "haproxy") != NULL;
}

bool profile_names_is_monitoring(const char *name)
{
	static const char *const words[] = { "exporter", "prometheus", "telegraf",  "zabbix-agent",
					     "nrpe",     "collectd",   "filebeat",  "munin",
					     "datadog",  "MailTo",     "ClusterMon" };
	for (size_t i = 0; name != NULL && i < ARRAY_SIZE(words); i++) {
		if (strcasestr(name, words[i]) != NULL)
			return true;
	}
	return false;
}

bool profile_names_is_interpreter(const char *program)
{
	return text_has_prefix_of("java|node|perl|python|ruby", program);
}

size_t profile_names_bundle_len(const char *container)
{
	char engine[NAMES_MAX];
	const char *number = strrchr(container, '-');
	if (number == NULL || number[1] == '\0' || number[strspn(number, "-0123456789")] != '\0')
		return 0;
	const char *dash = memrchr(container, '-', (size_t)(number - container));
	if (dash == NULL)
		return 0;
	snprintf(engine, sizeof(engine), "%.*s", (int)(number - dash - 1), dash + 1);
	return profile_agents_has(engine, AGENT_CONTAINER) ? (size_t)(dash - container) : 0;
}

bool profile_names_is_sap_unit(const char *unit)
{
	return text_has_prefix(unit, "SAP") && strlen(unit) > 9 && unit[6] == '_' &&
	       strcmp(unit + 9, ".service") == 0;
}

bool profile_names_is_sap_agent(const char *type)
{
	return text_has_prefix(type, "SAP");
}

bool profile_names_is_health_agent(const char *type)
{
	return text_has_prefix(type, "Health");
}

bool profile_names_is_sap_abap_central(const char *instance)
{
	return strstr(instance, "_ASCS") != NULL;
}

bool profile_names_is_sap_central(const char *instance)
{
	return profile_names_is_sap_abap_central(instance) || strstr(instance, "_SCS") != NULL;
}

bool profile_names_is_sap_replication(const char *instance)
{
	return strstr(instance, "_ERS") != NULL;
}
