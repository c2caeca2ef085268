/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Settings that corosync refuses. Unlike `corosync -t`, these rules need no corosync, go on after
 * the first mistake, and know versions. tests/cli/test_review_files.py compares the two. Source:
 * exec/coroparse.c and exec/totemconfig.c of corosync 3.1. */

#include <arpa/inet.h>
#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/corosync_keys.h"
#include "diagnosis/review/list.h"

#define KNET_NODEID_MAX 65535

static struct finding *corosync_refuse(struct review *review, const struct corosync_conf *conf,
				       const char *subject, const char *why, const char *remedy)
{
	struct finding *finding = review_add(review, subject, "corosync refuses the file: %s", why);
	finding->evidence = review_text(review, "corosync.conf%s: %s",
					arena_prefixed(review->arena, " of ", conf->host), subject);
	finding->remedy = remedy;
	return finding;
}

static bool corosync_is_for_3(const struct corosync_conf *conf)
{
	return same_text(corosync_conf_get(conf, "totem.transport"), "knet") ||
	       corosync_conf_get(conf, "totem.link_mode") != NULL ||
	       corosync_conf_get(conf, "totem.cluster_uuid") != NULL ||
	       corosync_conf_get(conf, "totem.interface.0.linknumber") != NULL;
}

/* Reports what only corosync 3 refuses. A file that may be for corosync 2 gets one finding. */
static void corosync_refuse_in_3(struct review *review, const struct corosync_conf *conf,
				 const char *subject, const char *why, const char *remedy)
{
	if (corosync_is_for_3(conf)) {
		corosync_refuse(review, conf, subject, why, remedy);
		return;
	}
	if (review->is_corosync_2)
		return;
	review->is_corosync_2 = true;
	struct finding *finding = corosync_refuse(review, conf, subject, why, remedy);
	finding->text =
		review_text(review, "the file is for corosync 2: as of corosync 3, %s", why);
	finding->effect = "corosync 3 does not start with this file";
	finding->severity = SEVERITY_INFO;
	if (review->cib == NULL)
		VEC_PUSH(&review->untried, const char *,
			 "the file was checked for corosync 2; corosync 3 refuses it (see --all)");
}

/* What a setting must be, if it is not; else NULL. */
static const char *corosync_expected(struct review *review, const struct corosync_key *key,
				     const char *value)
{
	int64_t number;
	if (key->choices != NULL && !text_is_choice(key->choices, value))
		return review_text(review, "one of %s", key->choices);
	if (key->max == 0 || num_i64(value, key->min, key->max, &number))
		return NULL;
	/* 0 selects the default of a timeout. */
	if (key->max == UINT32_MAX && strcmp(value, "0") == 0)
		return NULL;
	if (key->min == key->max)
		return review_text(review, "%lld", (long long)key->min);
	return review_text(review, "a number from %lld to %lld", (long long)key->min,
			   (long long)key->max);
}

static void corosync_check_values(struct review *review, const struct corosync_conf *conf)
{
	for (size_t i = 0; i < conf->count; i++) {
		const struct corosync_setting *setting = &conf->settings[i];
		const struct corosync_key *key =
			corosync_find_key(corosync_key_name(review, setting->name));
		const char *expected =
			key == NULL ? NULL : corosync_expected(review, key, setting->value);
		if (expected != NULL)
			corosync_refuse(
				review, conf, key->name,
				review_text(review, "%s is \"%s\"", key->name, setting->value),
				review_text(review, "set it to %s", expected));
	}
}

/* The transport, with the default of corosync 3. */
static const char *corosync_transport(const struct corosync_conf *conf)
{
	return text_or(corosync_conf_get(conf, "totem.transport"), "knet");
}

/* Whether crypto_cipher or crypto_hash is in effect. */
static bool corosync_has_crypto(const struct corosync_conf *conf, const char *name)
{
	const char *value = corosync_conf_get(conf, name);
	if (value == NULL)
		return same_text(corosync_conf_get(conf, "totem.secauth"), "on");
	return strcmp(value, "none") != 0;
}

static void corosync_check_crypto(struct review *review, const struct corosync_conf *conf)
{
	const bool has_hash = corosync_has_crypto(conf, "totem.crypto_hash");
	if (corosync_has_crypto(conf, "totem.crypto_cipher") && !has_hash)
		corosync_refuse(review, conf, "totem.crypto_hash",
				"crypto_cipher needs a crypto_hash", "set crypto_hash: sha256");
	if (same_text(corosync_conf_get(conf, "totem.crypto_cipher"), "3des"))
		corosync_refuse_in_3(review, conf, "totem.crypto_cipher", "3des is not supported",
				     "set crypto_cipher: aes256");
	if (has_hash && text_is_choice("udp|udpu", corosync_transport(conf)))
		corosync_refuse_in_3(review, conf, "totem.transport", "only knet can encrypt",
				     "set transport: knet, unless the nodes run corosync 2");
}

/* A setting of totem, for which 0 selects the default. */
static int64_t corosync_timing(const struct corosync_conf *conf, const char *name, int64_t fallback)
{
	int64_t number = corosync_conf_number(conf, name, 0);
	return number > 0 ? number : fallback;
}

/* Checks the timeouts that corosync derives from the token. */
static void corosync_check_timeouts(struct review *review, const struct corosync_conf *conf)
{
	int64_t token_ms = corosync_timing(conf, "totem.token", 3000);
	if (token_ms < COROSYNC_TIMEOUT_MIN_MS)
		return;
	if (conf->node_count > 2)
		token_ms += (int64_t)(conf->node_count - 2) *
			    corosync_conf_number(conf, "totem.token_coefficient", 650);
	const int64_t tries = corosync_timing(conf, "totem.token_retransmits_before_loss_const", 4);
	if (corosync_timing(conf, "totem.token_retransmit", 0) == 0 &&
	    token_ms * 5 / (tries * 5 + 1) < COROSYNC_TIMEOUT_MIN_MS)
		corosync_refuse(
			review, conf, "totem.token",
			review_text(review,
				    "a token timeout of %lldms is too short for %lld retransmits",
				    (long long)token_ms, (long long)tries),
			"raise token, or lower token_retransmits_before_loss_const");
	else if (corosync_timing(conf, "totem.consensus", token_ms * 6 / 5) <
		 corosync_timing(conf, "totem.join", 50))
		corosync_refuse(review, conf, "totem.consensus", "consensus is less than join",
				"remove join and consensus");
}

static void corosync_check_totem(struct review *review, const struct corosync_conf *conf)
{
	if (corosync_conf_get(conf, "totem.version") == NULL)
		corosync_refuse(review, conf, "totem.version",
				"totem has no version, unless this is an excerpt",
				"add version: 2 to the totem section");
	if (strcmp(corosync_transport(conf), "iba") == 0)
		corosync_refuse_in_3(review, conf, "totem.transport", "iba is not supported",
				     "set transport: knet");
	/* corosync -t accepts this; votequorum then fails to start. */
	if (corosync_conf_is_on(conf, "quorum.two_node") &&
	    corosync_conf_get(conf, "quorum.device.model") != NULL)
		corosync_refuse(review, conf, "quorum.two_node",
				"two_node cannot be combined with a quorum device",
				"remove two_node");
}

struct corosync_address {
	int family; /* AF_UNSPEC: a host name, or malformed */
	bool is_malformed;
	bool is_multicast;
};

static struct corosync_address corosync_parse_address(const char *text)
{
	unsigned char bytes[sizeof(struct in6_addr)];
	struct in_addr short_form;
	if (inet_pton(AF_INET, text, bytes) == 1)
		return (struct corosync_address){ AF_INET, .is_multicast = bytes[0] >> 4 == 0xE };
	if (inet_pton(AF_INET6, text, bytes) == 1)
		return (struct corosync_address){ AF_INET6, .is_multicast = bytes[0] == 0xFF };
	bool is_numeric = text[strspn(text, "0123456789.")] == '\0';
	return (struct corosync_address){
		.is_malformed = strpbrk(text, " \t/,;\"'") != NULL ||
				(is_numeric && inet_aton(text, &short_form) == 0),
	};
}

/* Checks a setting whose valid values depend on its section or on the transport. `name` is that of its key. */
static void corosync_check_in_context(struct review *review, const struct corosync_conf *conf,
				      const char *name, const char *value)
{
	const char *transport = corosync_transport(conf);
	const struct corosync_address address = corosync_parse_address(value);
	const bool is_group = strcmp(name, "totem.interface.mcastaddr") == 0;
	const bool is_link =
		text_has_prefix(name, "nodelist.node.ring") && strstr(name, "_addr") != NULL;
	if (is_link && corosync_find_key(name) == NULL &&
	    isdigit((unsigned char)name[strlen("nodelist.node.ring")]))
		corosync_refuse(review, conf, name, review_text(review, "there is no %s", name),
				"number the links from 0 to 7");
	if ((is_link || is_group) && address.is_malformed)
		corosync_refuse(
			review, conf, name, review_text(review, "\"%s\" is not an address", value),
			"give only an address or a host name; a comment needs its own line");
	if (is_group && address.family != AF_UNSPEC && !address.is_multicast &&
	    strcmp(transport, "udp") == 0)
		corosync_refuse(review, conf, name,
				review_text(review, "%s is not a multicast address", value),
				"use an address in 239.0.0.0/8");
	if (strcmp(name, "totem.interface.ttl") == 0 && strcmp(value, "1") != 0 &&
	    strcmp(transport, "udp") != 0)
		corosync_refuse_in_3(review, conf, name, "ttl requires transport: udp",
				     "remove ttl");
	if (strcmp(name, "totem.interface.knet_link_priority") == 0 && strcmp(value, "1") != 0 &&
	    strcmp(transport, "knet") != 0)
		corosync_refuse(review, conf, name, "knet_link_priority requires transport: knet",
				"remove knet_link_priority");
	if (text_has_prefix(name, "uidgid.") && !text_is_choice("uidgid.uid|uidgid.gid", name))
		corosync_refuse(review, conf, name, "uidgid takes only uid and gid",
				"remove the setting");
}

static const char *corosync_node_setting(struct review *review, const struct corosync_conf *conf,
					 size_t node, const char *name)
{
	return corosync_conf_get(conf, review_text(review, "nodelist.node.%zu.%s", node, name));
}

static const char *review_corosync_node_name(const struct corosync_conf_node *node)
{
	return text_or(node->name, text_or(node->address, "a node"));
}

static bool corosync_has_interface(struct review *review, const struct corosync_conf *conf,
				   int link)
{
	for (size_t i = 0; i < conf->count; i++) {
		const struct corosync_setting *setting = &conf->settings[i];
		int64_t number;
		if (text_has_prefix(setting->name, "totem.interface.") &&
		    strcmp(corosync_key_name(review, setting->name),
			   "totem.interface.linknumber") == 0 &&
		    num_i64(setting->value, link, link, &number))
			return true;
	}
	return false;
}

/* The address family that ip_version requires, or AF_UNSPEC. */
static int corosync_required_family(const struct corosync_conf *conf)
{
	const char *version = corosync_conf_get(conf, "totem.ip_version");
	if (same_text(version, "ipv4"))
		return AF_INET;
	return same_text(version, "ipv6") ? AF_INET6 : AF_UNSPEC;
}

/* Returns whether a node has an address on the link. */
static bool corosync_check_link(struct review *review, const struct corosync_conf *conf, int link)
{
	const char *key = review_text(review, "ring%d_addr", link);
	const char *lacking = NULL;
	const char *other_family = NULL;
	int family = corosync_required_family(conf);
	bool is_used = false;
	for (size_t i = 0; i < conf->node_count; i++) {
		const char *address = corosync_node_setting(review, conf, i, key);
		if (address == NULL) {
			lacking = text_or(lacking, review_corosync_node_name(&conf->nodes[i]));
			continue;
		}
		is_used = true;
		const int own = corosync_parse_address(address).family;
		if (family == AF_UNSPEC)
			family = own;
		else if (own != AF_UNSPEC && own != family)
			other_family = address;
	}
	if (lacking != NULL && (is_used || corosync_has_interface(review, conf, link)))
		corosync_refuse(review, conf, lacking,
				review_text(review, "%s has no %s", lacking, key),
				"give each node an address on each link");
	if (other_family != NULL)
		corosync_refuse(review, conf, key,
				review_text(review, "%s is not an IPv%d address", other_family,
					    family == AF_INET ? 4 : 6),
				"use one address family on each link, and the same in ip_version");
	return is_used;
}

static void corosync_check_node(struct review *review, const struct corosync_conf *conf, size_t i,
				struct map *ids)
{
	const struct corosync_conf_node *node = &conf->nodes[i];
	const char *name = review_corosync_node_name(node);
	const char *text = text_or(corosync_node_setting(review, conf, i, "nodeid"), "0");
	const bool is_knet = strcmp(corosync_transport(conf), "knet") == 0;
	int64_t id;
	if (node->links > 1 && node->name == NULL)
		corosync_refuse_in_3(review, conf, name,
				     review_text(review, "%s has several links, but no name", name),
				     "give each node a name");
	if (!num_i64(text, 0, UINT32_MAX, &id))
		return;
	if (id > 0 && !map_add(ids, review_text(review, "%lld", (long long)id), i))
		corosync_refuse(review, conf, name,
				review_text(review, "nodeid %s appears twice", text),
				"give each node its own nodeid");
	if (is_knet && (id == 0 || id > KNET_NODEID_MAX))
		corosync_refuse_in_3(review, conf, name,
				     review_text(review, "%s needs a nodeid from 1 to %d", name,
						 KNET_NODEID_MAX),
				     "give each node its own nodeid");
}

static void corosync_check_nodelist(struct review *review, const struct corosync_conf *conf)
{
	struct map ids = { 0 };
	int links = 0;
	for (size_t i = 0; i < conf->node_count; i++)
		corosync_check_node(review, conf, i, &ids);
	map_done(&ids);
	for (int link = 0; link < COROSYNC_LINKS_MAX; link++)
		links += corosync_check_link(review, conf, link);
	if (links == 0)
		corosync_refuse(review, conf, "nodelist", "no node has an address",
				"give each node a ring0_addr");
	if (links > 1 && text_is_choice("udp|udpu", corosync_transport(conf)))
		corosync_refuse_in_3(review, conf, "totem.transport", "several links require knet",
				     "set transport: knet, unless the nodes run corosync 2");
}

static bool corosync_has_multicast_group(struct review *review, const struct corosync_conf *conf)
{
	for (size_t i = 0; i < conf->count; i++) {
		if (text_is_choice("totem.cluster_name|totem.interface.mcastaddr|totem.interface."
				   "broadcast",
				   corosync_key_name(review, conf->settings[i].name)))
			return true;
	}
	return false;
}

static void corosync_check_file(struct review *review, const struct corosync_conf *conf)
{
	static const char add_nodelist[] =
		"add a nodelist section with each node's name, nodeid and ring0_addr";
	if (conf->flaw != NULL)
		corosync_refuse(review, conf, "syntax", conf->flaw,
				"correct it, then run corosync -t on its node");
	corosync_check_values(review, conf);
	for (size_t i = 0; i < conf->count; i++)
		corosync_check_in_context(review, conf,
					  corosync_key_name(review, conf->settings[i].name),
					  conf->settings[i].value);
	corosync_check_totem(review, conf);
	corosync_check_crypto(review, conf);
	corosync_check_timeouts(review, conf);
	if (strcmp(corosync_transport(conf), "udp") == 0 &&
	    !corosync_has_multicast_group(review, conf))
		corosync_refuse(review, conf, "totem.transport", "udp has no multicast address",
				"set cluster_name, or mcastaddr in an interface section");
	if (conf->node_count > 0)
		corosync_check_nodelist(review, conf);
	else if (corosync_has_prefix(conf, "totem.interface."))
		corosync_refuse_in_3(review, conf, "nodelist", "a nodelist is required",
				     add_nodelist);
	else
		corosync_refuse(review, conf, "nodelist",
				"it has no nodelist, unless this is an excerpt", add_nodelist);
}

void corosync_check_refused(struct review *review)
{
	const size_t before = review->findings.count;
	/* The nodes mostly have the same file, so the first one with mistakes is enough. */
	VEC_FOREACH (struct corosync_conf *const, conf, &review->confs) {
		if (review->findings.count == before && !(*conf)->is_running)
			corosync_check_file(review, *conf);
	}
	/* corosync stops at its first error, which would repeat one of those. */
	verdicts_report_refusals(review, CONF_COROSYNC, review->findings.count == before);
}
