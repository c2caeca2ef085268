/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Settings that corosync refuses or ignores. `corosync -t` cannot check a file of another host: it needs to find its own node and key there, and
 * opens the log file. tests/cli/test_review_files.py compares these rules with it. Source: exec/coroparse.c and exec/totemconfig.c of
 * corosync 3.1. */

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "review/list.h"

#define LINKS_MAX 8

#define TEXT(key) \
	{ \
		.name = (key) \
	}
#define CHOICE(key, words) \
	{ \
		.name = (key), .choices = (words) \
	}
#define RANGE(key, least, most) \
	{ \
		.name = (key), .min = (least), .max = (most) \
	}
#define NUMBER(key)  RANGE(key, 0, UINT32_MAX)
#define BYTE(key)    RANGE(key, 0, UINT8_MAX)
#define TIMEOUT(key) RANGE(key, 30, UINT32_MAX)

/* The settings of corosync 2 and 3, without the number of their node or interface. */
static const struct corosync_key {
	const char *name;
	const char *choices;
	int64_t min;
	int64_t max; /* 0: it is no number */
} keys[] = {
	RANGE("totem.version", 2, 2),
	TEXT("totem.cluster_name"),
	RANGE("totem.config_version", 0, INT64_MAX),
	CHOICE("totem.transport", "knet|udp|udpu|iba"),
	CHOICE("totem.ip_version", "ipv4|ipv6|ipv4-6|ipv6-4"),
	CHOICE("totem.link_mode", "active|passive|rr"),
	CHOICE("totem.crypto_cipher", "none|aes256|aes192|aes128|3des"),
	CHOICE("totem.crypto_hash", "none|md5|sha1|sha256|sha384|sha512"),
	TEXT("totem.crypto_model"),
	TEXT("totem.secauth"),
	TEXT("totem.keyfile"),
	TEXT("totem.key"),
	TEXT("totem.rrp_mode"),
	TEXT("totem.vsftype"),
	TEXT("totem.clear_node_high_bit"),
	TEXT("totem.block_unlisted_ips"),
	NUMBER("totem.nodeid"),
	NUMBER("totem.threads"),
	TIMEOUT("totem.token"),
	NUMBER("totem.token_coefficient"),
	NUMBER("totem.token_retransmit"),
	RANGE("totem.token_warning", 0, 100),
	NUMBER("totem.token_retransmits_before_loss_const"),
	NUMBER("totem.hold"),
	TIMEOUT("totem.join"),
	NUMBER("totem.send_join"),
	NUMBER("totem.consensus"),
	TIMEOUT("totem.merge"),
	TIMEOUT("totem.downcheck"),
	NUMBER("totem.fail_recv_const"),
	NUMBER("totem.seqno_unchanged_const"),
	NUMBER("totem.heartbeat_failures_allowed"),
	TIMEOUT("totem.max_network_delay"),
	NUMBER("totem.window_size"),
	NUMBER("totem.max_messages"),
	NUMBER("totem.miss_count_const"),
	NUMBER("totem.netmtu"),
	NUMBER("totem.knet_mtu"),
	NUMBER("totem.knet_pmtud_interval"),
	NUMBER("totem.knet_compression_threshold"),
	RANGE("totem.interface.linknumber", 0, LINKS_MAX - 1),
	TEXT("totem.interface.ringnumber"),
	TEXT("totem.interface.bindnetaddr"),
	TEXT("totem.interface.mcastaddr"),
	RANGE("totem.interface.mcastport", 0, UINT16_MAX),
	BYTE("totem.interface.ttl"),
	BYTE("totem.interface.knet_link_priority"),
	NUMBER("totem.interface.knet_ping_interval"),
	NUMBER("totem.interface.knet_ping_timeout"),
	NUMBER("totem.interface.knet_ping_precision"),
	NUMBER("totem.interface.knet_pong_count"),
	CHOICE("totem.interface.knet_transport", "udp|sctp"),
	TEXT("nodelist.node.name"),
	NUMBER("nodelist.node.nodeid"),
	NUMBER("nodelist.node.quorum_votes"),
	TEXT("nodelist.node.ring0_addr"),
	TEXT("nodelist.node.ring1_addr"),
	TEXT("quorum.provider"),
	NUMBER("quorum.expected_votes"),
	NUMBER("quorum.votes"),
	BYTE("quorum.two_node"),
	BYTE("quorum.wait_for_all"),
	BYTE("quorum.last_man_standing"),
	NUMBER("quorum.last_man_standing_window"),
	BYTE("quorum.auto_tie_breaker"),
	TEXT("quorum.auto_tie_breaker_node"),
	BYTE("quorum.allow_downscale"),
	BYTE("quorum.expected_votes_tracking"),
	TEXT("quorum.device.model"),
	NUMBER("quorum.device.votes"),
	NUMBER("quorum.device.timeout"),
	NUMBER("quorum.device.sync_timeout"),
	CHOICE("system.qb_ipc_type", "native|shm|socket"),
	CHOICE("system.sched_rr", "yes|no"),
	CHOICE("system.move_to_root_cgroup", "yes|no|auto"),
	CHOICE("system.allow_knet_handle_fallback", "yes|no"),
};

/* The name of a setting as in `keys`. */
static const char *corosync_key_name(struct review *review, const char *name)
{
	struct bytes plain = { 0 };
	for (size_t len; *name != '\0'; name += len) {
		len = strcspn(name, ".");
		len += name[len] == '.';
		if (!isdigit((unsigned char)*name))
			bytes_append(&plain, name, len);
	}
	return arena_take(review->arena, &plain);
}

static const struct corosync_key *corosync_find_key(const char *name)
{
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
		if (strcmp(keys[i].name, name) == 0)
			return &keys[i];
	}
	return NULL;
}

static struct finding *corosync_refuse(struct review *review, const struct corosync_conf *conf,
				       const char *subject, const char *why, const char *remedy)
{
	struct finding *finding = review_add(review, subject, "corosync refuses the file: %s", why);
	finding->evidence =
		review_text(review, "corosync.conf%s%s: %s", conf->host == NULL ? "" : " of ",
			    text_or(conf->host, ""), subject);
	finding->remedy = remedy;
	return finding;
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

static bool corosync_is_set(const struct corosync_conf *conf, const char *name)
{
	return strcmp(text_or(corosync_conf_get(conf, name), "none"), "none") != 0;
}

static void corosync_check_totem(struct review *review, const struct corosync_conf *conf)
{
	const char *hash = corosync_conf_get(conf, "totem.crypto_hash");
	bool has_hash = hash == NULL ? same_text(corosync_conf_get(conf, "totem.secauth"), "on")
				     : corosync_is_set(conf, "totem.crypto_hash");
	int64_t consensus_ms = corosync_conf_number(conf, "totem.consensus", 0);
	if (corosync_conf_get(conf, "totem.version") == NULL)
		corosync_refuse(review, conf, "totem.version",
				"totem has no version, unless this is an excerpt",
				"add version: 2 to the totem section");
	if (corosync_is_set(conf, "totem.crypto_cipher") && !has_hash)
		corosync_refuse(review, conf, "totem.crypto_hash",
				"crypto_cipher needs a crypto_hash", "set crypto_hash: sha256");
	if (consensus_ms > 0 && consensus_ms < corosync_conf_number(conf, "totem.join", 50))
		corosync_refuse(review, conf, "totem.consensus", "consensus is less than join",
				"remove consensus");
	if (corosync_conf_is_on(conf, "quorum.two_node") &&
	    corosync_conf_get(conf, "quorum.device.model") != NULL)
		corosync_refuse(review, conf, "quorum.two_node",
				"two_node cannot be combined with a quorum device",
				"remove two_node");
	if (!has_hash || !text_is_choice("udp|udpu", corosync_conf_get(conf, "totem.transport")))
		return;
	struct finding *finding = corosync_refuse(
		review, conf, "totem.transport", "corosync 3 encrypts only with knet",
		"set transport: knet when you upgrade from corosync 2");
	finding->severity = SEVERITY_INFO;
}

static void corosync_check_node(struct review *review, const struct corosync_conf *conf, size_t i,
				struct map *ids)
{
	const struct corosync_conf_node *node = &conf->nodes[i];
	const char *name = text_or(node->name, text_or(node->address, "a node"));
	const char *id =
		corosync_conf_get(conf, review_text(review, "nodelist.node.%zu.nodeid", i));
	/* corosync 2 has neither knet nor these rules, and only rrp_mode gives it a second link. */
	const char *transport = corosync_conf_get(conf, "totem.transport");
	bool is_knet = same_text(transport, "knet") || (transport == NULL && node->links > 1 &&
							!corosync_is_set(conf, "totem.rrp_mode"));
	if (id != NULL && !map_add(ids, id, i))
		corosync_refuse(review, conf, name,
				review_text(review, "nodeid %s appears twice", id),
				"give each node its own nodeid");
	if (is_knet && id == NULL)
		corosync_refuse(review, conf, name, review_text(review, "%s has no nodeid", name),
				"give each node its own nodeid");
	if (is_knet && node->links > 1 && node->name == NULL)
		corosync_refuse(review, conf, name,
				review_text(review, "%s has several links, but no name", name),
				"give each node a name");
	if (node->links != conf->nodes[0].links)
		corosync_refuse(review, conf, name,
				review_text(review,
					    "%s does not have the same links as the first node",
					    name),
				"give each node an address on each link");
}

static bool corosync_has_prefix(const struct corosync_conf *conf, const char *prefixes)
{
	for (size_t i = 0; i < conf->count; i++) {
		if (text_has_prefix_of(prefixes, conf->settings[i].name))
			return true;
	}
	return false;
}

static void corosync_check_file(struct review *review, const struct corosync_conf *conf)
{
	struct map ids = { 0 };
	corosync_check_values(review, conf);
	corosync_check_totem(review, conf);
	for (size_t i = 0; i < conf->node_count; i++)
		corosync_check_node(review, conf, i, &ids);
	map_done(&ids);
	if (conf->node_count == 0 && !corosync_has_prefix(conf, "totem.interface."))
		corosync_refuse(
			review, conf, "nodelist", "it has no nodelist, unless this is an excerpt",
			"add a nodelist section with each node's name, nodeid and ring0_addr");
}

void corosync_check_refused(struct review *review)
{
	const size_t before = review->findings.count;
	review_report_refusals(review, REVIEW_COROSYNC);
	/* The nodes mostly have the same file, so the first one with mistakes is enough. */
	VEC_FOREACH (struct corosync_conf *const, conf, &review->confs) {
		if (review->findings.count == before && !(*conf)->is_running)
			corosync_check_file(review, *conf);
	}
}

void corosync_check_provider(struct review *review)
{
	const char *provider = corosync_conf_get(review->conf, "quorum.provider");
	/* With corosync 1, Pacemaker is a service that counts the votes itself. */
	if (same_text(provider, "corosync_votequorum") || review->conf->is_running ||
	    corosync_has_prefix(review->conf, "service."))
		return;
	struct finding *finding =
		review_add(review, "quorum.provider", "corosync has no quorum provider");
	finding->evidence =
		provider == NULL
			? "corosync.conf: no provider is set in a quorum section; "
			  "ignore this for an excerpt"
			: review_text(review, "corosync.conf: there is no provider %s", provider);
	finding->remedy =
		"set provider: corosync_votequorum in the quorum section of corosync.conf on "
		"all nodes, then restart the cluster";
}

void corosync_check_misspelt(struct review *review)
{
	const char *names[ARRAY_SIZE(keys) + 1] = { NULL };
	struct map reported = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++)
		names[i] = keys[i].name;
	for (size_t i = 0; i < review->conf->count; i++) {
		const char *name = corosync_key_name(review, review->conf->settings[i].name);
		const char *meant =
			corosync_find_key(name) == NULL ? review_nearest_name(name, names) : NULL;
		if (meant == NULL || !map_add(&reported, name, i))
			continue;
		struct finding *finding =
			review_add(review, name, "unknown corosync setting %s", name);
		finding->evidence =
			review_text(review, "corosync.conf: the closest match is %s", meant);
		finding->remedy = review_text(review, "rename it to %s on all nodes", meant);
	}
	map_done(&reported);
}
