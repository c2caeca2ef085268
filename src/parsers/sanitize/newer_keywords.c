/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the keywords that newer HAProxy and keepalived releases have added. */

#include "parsers/sanitize/newer_keywords.h"

#include <fnmatch.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"

struct addition {
	const char *version; /* the first LTS release that has it */
	const char *text;
};

/* A family, which ends in "*", is listed under the last release that extended it. */
static const struct addition haproxy_words[] = {
	{ "2.4",
	  ".alert|.diag|.elif|.else|.endif|.if|.notice|.warning|baseq|bc_dst*|bc_src*|"
	  "be_server_timeout|be_tunnel_timeout|clitcpka-*|default-path|"
	  "expose-experimental-directives|fe_client_timeout|fix_is_valid|fix_tag_value|h1|"
	  "http_fail_*|iif|json_query|lua-load-per-thread|max-secondary-entries|mqtt_*|"
	  "normalize-uri|numa-cpu-mapping|path-only|pathq|process-vary|profiling.memory|"
	  "replace-pathq|res.cache_*|sc0_http_fail_*|sc1_http_fail_*|sc2_http_fail_*|"
	  "sc_http_fail_*|server_name|set-pathq|set-timeout|set-var|show-modules|src_http_fail_*|"
	  "srv_iweight|srv_uweight|srv_weight|srvkey|srvtcpka-*|ssl-load-extra-del-ext|"
	  "ssl_c_chain_der|ssl_s_chain_der|switch-mode|table_http_fail_*|ub64dec|ub64enc|url_enc|"
	  "wait-for-body|xxh3" },
	{ "2.6",
	  "add_item|be2dec|be2hex|by-thread|close-spread-time|cluster-secret|error-log-format|"
	  "fc_dst*|fc_src*|fd-hard-limit|gpc|gpc_rate|gpt|h1-accept-payload-with-any-method|"
	  "h2-workaround-*|http-restrict-req-hdr-names|httpslog|idle-close-on-response|ifempty|"
	  "ifexists|ifgt|iflt|ifnot*|ifset|last_rule_*|no-memory-trimming|sc-inc-gpc|sc-set-gpt|"
	  "sc_clr_gpc|sc_get_gpc|sc_get_gpt|sc_gpc_rate|sc_inc_gpc|set-var-fmt|shards|"
	  "src_clr_gpc|src_get_gpc|src_get_gpt|src_gpc_rate|src_inc_gpc|ssl-pro*|ssl_bc_err*|"
	  "ssl_fc_ec*|ssl_fc_err*|ssl_fc_extlist_bin|ssl_fc_protocol_hello_id|table_gpc|"
	  "table_gpc_rate|table_gpt|thread|thread-group|thread-groups|"
	  "tune.ssl.capture-buffer-size|tune.ssl.hard-maxrecord|ws" },
	{ "2.8",
	  "anonkey|by-group|by-process|client-sigalgs|forwarded|host_only|no-alpn|no-quic|param|"
	  "port_only|prealloc-fd|quic_enabled|rst-ttl|sc-add-gpc|set-bandwidth-limit|shard|"
	  "sigalgs|ssl-default-bind-client-sigalgs|ssl-default-bind-sigalgs|ssl_c_r_dn|"
	  "table_expire|table_idle|tune.listener.default-shards|tune.memory.*|tune.peers.*|"
	  "tune.ssl.ocsp-*|tune.stick-counters|x509_v_err_str" },
	{ "3.0",
	  "accept_date|act_conn|attach-srv|bc.timer.*|bytes_in|bytes_out|client-hs|curves|"
	  "default-crt|expose-deprecated-directives|fc.timer.*|fc_glitches|fc_nb_streams|"
	  "fc_pp_tlv|fc_settings_*|glitch_*|guid|guid-prefix|harden.*|hash-key|http-err-codes|"
	  "http-fail-codes|httpclient.*|key-base|limited-quic|log-bufsize|ms_ltime|ms_utime|"
	  "nbconn|ocsp-update*|pool-conn-name|req.cook_names|req.timer.*|request_date|"
	  "res.cook_names|res.timer.*|sc0_glitch_*|sc1_glitch_*|sc2_glitch_*|sc_glitch_*|"
	  "server_status|set-bc-*|set-fc-*|set-proxy-v2-tlv-fmt|setcap|src_glitch_*|"
	  "ssl-default-server-client-sigalgs|ssl-default-server-curves|"
	  "ssl-default-server-sigalgs|ssl-security-level|ssl_fc_curve|stats-file|table_glitch_*|"
	  "thread-hard-limit|tune.applet.*|tune.disable-*|tune.events.*|tune.h2.zero-copy-*|"
	  "tune.max-checks-per-thread|tune.pt.*|tune.rcvbuf.backend|tune.rcvbuf.frontend|"
	  "tune.ring.*|tune.sndbuf.backend|tune.sndbuf.frontend|txn.conn_retries|txn.id32|"
	  "txn.redispatched|txn.sess_term_state|txn.status|txn.timer.*|uptime|us_ltime|us_utime|"
	  "write-to" },
	{ "3.2",
	  "accept-unsafe-*|acme.*|bs.*|check-pool-conn-name|check-reuse-pool|cpu-policy|cpu-set|"
	  "debug.counters|dns-accept-family|do-log|fc_err*|fs.*|h1-do-not-close-*|"
	  "hash-preserve-affinity|http-drop-*|idle-ping|init-state|keep-query|last_entity|"
	  "log-steps|no-check-reuse-pool|no-strict-sni|pause|profile|quic-*|recv-only|"
	  "req.ssl_cipherlist|req.ssl_keyshare_groups|req.ssl_sigalgs|req.ssl_supported_groups|"
	  "rfc7239_*|sc0_key|sc1_key|sc2_key|sc_key|set-cookie-fmt|set-retries|ssl-f-use|"
	  "ssl_c_san|ssl_fc_sigalgs_bin|ssl_fc_supported_versions_bin|strict-maxconn|strict-sni|"
	  "table_clr_*|table_inc_*|term_events|tune.epoll.*|tune.glitches.*|"
	  "tune.max-rules-at-once|tune.notsent-*|tune.renice.*|tune.takeover-*|waiting_entity|"
	  "warn-blocked-traffic-after|when" },
	{ "3.4",
	  "add-headers-bin|aes_*|base2|bc_*|be_connect_timeout|be_queue_timeout|"
	  "be_tarpit_timeout|check-sni-auto|cpu-affinity|cpu_usage_*|cur_*|del-headers-bin|"
	  "dump_all_vars|ech|eth.*|fc_saved_syn|fe_exists|fe_tarpit_timeout|filter-sequence|"
	  "force-be-switch|generate-dummy|healthcheck|ip.*|jwt.*|ktls|le2dec|"
	  "max-threads-per-group|no-check-sni-auto|no-renegotiate|no-sni-auto|noktls|renegotiate|"
	  "req.bytes_*|res.bytes_*|reverse|reverse_dom|set-headers-bin|shm-stats-file*|"
	  "show-version|sni-auto|ssl-passphrase-cmd|ssl_bc_*|ssl_fc_crtname|ssl_fc_early_rcvd|"
	  "tcp-md5sig|tcp-ss|tcp.*|tune.bufsize.*|tune.cli.*|tune.defaults.*|tune.h1.*|"
	  "tune.h2.be.*|tune.h2.fe.*|tune.h2.log-errors|tune.lua.*|tune.quic.*|"
	  "tune.ssl.certificate-compression|tune.streams-elasticity|use-large-buffer|"
	  "use-small-buffers" },
	{ "3.6", "early-hints|tgroup" },
};

/* Patterns of what HAProxy refuses without naming a word, or with one that has older uses. */
static const struct addition haproxy_lines[] = {
	{ "2.4", "* from *" },
	{ "2.4", "*%HPO*" },
	{ "2.6", "balance hash *" },
	{ "2.8", "no option forwarded" },
	{ "2.8", "compression algo-*" },
	{ "2.8", "compression direction *" },
	{ "2.8", "compression type-*" },
	{ "2.8", "http-after-response sc-*" },
	{ "2.8", "http-after-response set-log-level *" },
	{ "2.8", "http-after-response *-map(*" },
	{ "2.8", "http-after-response del-acl(*" },
	{ "2.8", "* X509_V_ERR_*" },
	{ "3.0", "mode log" },
	{ "3.0", "balance log-hash *" },
	{ "3.0", "balance sticky" },
	{ "3.0", "hash-type * none*" },
	{ "3.0", "* set-timeout client *" },
	{ "3.0", "*[[ ]acl(*" },
	{ "3.0", "*rhttp@*" },
	{ "3.0", "server * udp@*" },
	{ "3.2", "mode spop" },
	{ "3.2", "compression minsize-*" },
	{ "3.2", "*abnsz@*" },
	{ "3.2", "*mptcp*@*" },
	{ "3.2", "option httpchk * HTTP/1.[01] [[:lower:][:digit:]]*" },
};

static const char keepalived_words[] =
	"checker_process_name|config_save_dir|data_use_instance|dbus_no_interface_name|"
	"disable_local_igmp|down_timer_adverts|fifo_write_vrrp_states_on_reload|garp_extra_if|"
	"include_check|interface_up_down_delays|iproute_etc_dir|iproute_usr_dir|json_dump_file|"
	"json_version|lvs_flush_on_stop|max_reply_length|mcast_dst_ip|min_reply_length|multihop|"
	"nftables_ipvs*|no_virtual_ipaddress|owner_ignore_adverts|payload|reload_check_config|"
	"reload_file|set_supplementary_groups|sni_name|snmp_name|snmp_rs_stats_update_interval|"
	"snmp_vs_stats_update_interval|state_dump_file|stats_dump_file|thread_timer_expired|"
	"timer_expired_backup|tls_compliant|tmp_config_directory|unicast_fault_no_peer|"
	"use_symlink_paths|use_vmac_addr|v3_checksum_as_v2|vmac_addr_prefix|vmac_garp_intvl|"
	"vmac_prefix|vrf|vrrp_delay_after_boot|vrrp_down_timer_adverts|vrrp_garp_extra_if|"
	"vrrp_owner_ignore_adverts|vrrp_vmac_garp_intvl";

static bool newer_keywords_is_listed(const char *list, const char *word)
{
	for (size_t len; *list != '\0'; list += len + (list[len] == '|')) {
		len = strcspn(list, "|");
		const bool is_family = list[len - 1] == '*';
		if (strncmp(list, word, len - is_family) == 0 && (is_family || word[len] == '\0'))
			return true;
	}
	return false;
}

bool newer_keywords_is_haproxy_word(const char *word, const char *version)
{
	for (size_t i = 0; i < ARRAY_SIZE(haproxy_words); i++) {
		if (strverscmp(version, haproxy_words[i].version) < 0 &&
		    newer_keywords_is_listed(haproxy_words[i].text, word))
			return true;
	}
	return false;
}

bool newer_keywords_is_haproxy_line(const char *line, const char *version)
{
	char words[512];
	text_copy_words(line, strcspn(line, "\r\n"), words, sizeof(words));
	for (size_t i = 0; i < ARRAY_SIZE(haproxy_lines); i++) {
		if (strverscmp(version, haproxy_lines[i].version) < 0 &&
		    fnmatch(haproxy_lines[i].text, words, 0) == 0)
			return true;
	}
	return false;
}

bool newer_keywords_is_keepalived_word(const char *word)
{
	return newer_keywords_is_listed(keepalived_words, word);
}
