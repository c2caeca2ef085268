/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of valid corosync.conf keys, with lookups for misspelled and misplaced ones. */

#include "diagnosis/review/corosync_keys.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/check.h"

#define SWITCH     "yes|no|on|off"
#define PRIORITIES "emerg|alert|crit|err|error|warning|notice|info|debug"
#define FACILITIES \
	"auth|authpriv|cron|daemon|ftp|kern|lpr|mail|news|syslog|user|uucp|local0|local1|local2|" \
	"local3|local4|local5|local6|local7"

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
#define TIMEOUT(key) RANGE(key, COROSYNC_TIMEOUT_MIN_MS, UINT32_MAX)

static const struct corosync_key keys[] = {
	RANGE("totem.version", 2, 2),
	TEXT("totem.cluster_name"),
	RANGE("totem.config_version", 0, INT64_MAX),
	CHOICE("totem.transport", "knet|udp|udpu|iba"),
	CHOICE("totem.ip_version", "ipv4|ipv6|ipv4-6|ipv6-4"),
	CHOICE("totem.link_mode", "active|passive|rr"),
	CHOICE("totem.crypto_cipher", "none|aes256|aes192|aes128|3des"),
	CHOICE("totem.crypto_hash", "none|md5|sha1|sha256|sha384|sha512"),
	CHOICE("totem.crypto_model", "nss|openssl|gcrypt"),
	CHOICE("totem.knet_compression_model", "zlib|lz4|lz4hc|lzo2|lzma|bzip2|zstd"),
	RANGE("totem.knet_compression_level", INT32_MIN, INT32_MAX),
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
	TIMEOUT("totem.token_retransmit"),
	RANGE("totem.token_warning", 0, 100),
	NUMBER("totem.token_retransmits_before_loss_const"),
	RANGE("totem.hold", 14, UINT32_MAX),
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
	RANGE("totem.interface.linknumber", 0, COROSYNC_LINKS_MAX - 1),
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
	TEXT("nodelist.node.ring2_addr"),
	TEXT("nodelist.node.ring3_addr"),
	TEXT("nodelist.node.ring4_addr"),
	TEXT("nodelist.node.ring5_addr"),
	TEXT("nodelist.node.ring6_addr"),
	TEXT("nodelist.node.ring7_addr"),
	TEXT("quorum.provider"),
	NUMBER("quorum.expected_votes"),
	NUMBER("quorum.votes"),
	NUMBER("quorum.leaving_timeout"),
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
	BYTE("quorum.device.master_wins"),
	NUMBER("quorum.device.timeout"),
	NUMBER("quorum.device.sync_timeout"),
	CHOICE("logging.to_stderr", SWITCH),
	CHOICE("logging.to_syslog", SWITCH),
	CHOICE("logging.to_logfile", SWITCH),
	CHOICE("logging.debug", "on|off|trace"),
	CHOICE("logging.logger_subsys.debug", "on|off|trace"),
	CHOICE("logging.timestamp", "on|off|hires"),
	CHOICE("logging.fileline", "on|off"),
	CHOICE("logging.function_name", "on|off"),
	CHOICE("logging.blackbox", "on|off"),
	CHOICE("logging.syslog_facility", FACILITIES),
	CHOICE("logging.syslog_priority", PRIORITIES),
	CHOICE("logging.logfile_priority", PRIORITIES),
	TEXT("logging.logfile"),
	NUMBER("resources.watchdog_timeout"),
	CHOICE("system.qb_ipc_type", "native|shm|socket"),
	CHOICE("system.sched_rr", "yes|no"),
	CHOICE("system.move_to_root_cgroup", "yes|no|auto"),
	CHOICE("system.allow_knet_handle_fallback", "yes|no"),
};

const char *corosync_key_name(struct review *review, const char *name)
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

const struct corosync_key *corosync_find_key(const char *name)
{
	return FIND_BY(keys, ARRAY_SIZE(keys), name, name);
}

const char *corosync_find_misplaced(const char *name)
{
	const char *dot = strchr(name, '.');
	if (dot != NULL && !text_has_prefix_of("totem.|quorum.|nodelist.|logging.", name))
		return NULL;
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
		if (same_text(strrchr(keys[i].name, '.') + 1, dot == NULL ? name : dot + 1))
			return keys[i].name;
	}
	return NULL;
}

const char *corosync_find_nearest(const char *name)
{
	const char *names[ARRAY_SIZE(keys) + 1] = { NULL };
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++)
		names[i] = keys[i].name;
	return review_nearest_name(name, names);
}

bool corosync_has_prefix(const struct corosync_conf *conf, const char *prefixes)
{
	for (size_t i = 0; i < conf->count; i++) {
		if (text_has_prefix_of(prefixes, conf->settings[i].name))
			return true;
	}
	return false;
}
