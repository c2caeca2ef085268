/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What one host reports about the way to its services, or what the probes found: a network document.
 *
 * The document is lines of fields (base/fields.h), between "holter-network 1" and "end". Unknown lines and further fields are skipped, so
 * that old and new builds work together. It rarely changes and has no secrets: recordings keep it as it is (doc/formats/holter-recording-1.md). */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/reader_state.h"
#include "model/datastores/datastore.h"
#include "model/statement.h"
#include "model/units/shared_unit.h"
#include "model/units/stops.h"

struct arena;
struct bytes;
struct declared_proxy;
struct difference_report;
struct inventory;

enum network_process {
	PROCESS_UNKNOWN = 0, /* or not configured */
	PROCESS_RUNNING,
	PROCESS_SUSPENDED, /* by SIGSTOP or a debugger */
	PROCESS_STOPPED,
};

const char *facts_process_word(enum network_process process); /* "running" */

enum vrrp_state { VRRP_UNKNOWN = 0, VRRP_BACKUP, VRRP_MASTER, VRRP_FAULT };

/* The last reason for FAULT that keepalived logged about an instance. */
enum vrrp_fault_reason {
	VRRP_NO_FAULT_REASON = 0,
	VRRP_SCRIPT_FAILED,
	VRRP_INTERFACE_DOWN,
	VRRP_WRONG_PASSWORD,
	VRRP_NOT_HEARD, /* a peer with a lower priority keeps advertising, so it does not receive our adverts */
};

/* Why a check has no effect on an instance. */
enum vrrp_ignoring {
	IGNORING_NONE = 0,
	IGNORING_UNDEFINED, /* above the block that tracks it */
	IGNORING_UNUSED, /* nothing tracks it */
	IGNORING_OWNER, /* it has a weight, and the priority is 255 */
	IGNORING_GROUP, /* it has a weight, and the instance is in a sync group */
	IGNORING_LONE_WEIGHT, /* it has a weight, and another member of the group has no check */
};

/* A vrrp_instance of keepalived.conf, as it takes effect. */
struct vrrp_instance {
	const char *name;
	const char *interface; /* or NULL, as all texts below */
	int64_t router_id; /* -1: not set, as all numbers below */
	int64_t priority;
	int64_t advert_ms;
	int64_t password_digest; /* one byte: enough to notice a difference, and too little to reveal the password */
	int64_t tracked; /* number of tracked scripts, processes and files */
	/* How far the priority falls if all of them fail. 0: a failure means FAULT. -1: it depends on
	 * the number in a tracked file. */
	int64_t weight;
	int64_t best_priority; /* with the positive weights, so it can exceed 254; 0: unknown */
	bool nopreempt;
	struct names addresses; /* without prefix length */
	struct names peers; /* unicast_peer */
	const char *group; /* its vrrp_sync_group */
	const char
		*drop_setting; /* makes the master drop packets for the addresses: "vrrp_strict" */
	const char *ignored; /* a check that has no effect */
	enum vrrp_ignoring ignoring;
	const char *unresolved; /* an include, parameter or keyword: any setting may be different */
	/* These three are not in a document. */
	const char *source; /* unicast_src_ip */
	const char *drop_table; /* keepalived's own in nftables */
	struct names programs; /* of the tracked scripts */

	enum vrrp_state state; /* from the log */
	enum vrrp_fault_reason fault_reason;
	const char *script; /* of VRRP_SCRIPT_FAILED */
	bool lacks_interface; /* with VRRP_INTERFACE_DOWN: the host has none of that name */
	bool is_dropping; /* the firewall has keepalived's drop rule for its first address */
	/* Whether another host advertises this router ID (TRI_*), and its address. Only root can listen, and does so on a backup. */
	int8_t heard;
	const char *advertiser;
};

/* A TCP address. */
struct network_endpoint {
	const char *address; /* "*": all addresses of the host */
	int64_t port;
};

/* What a backend's health check does. Documents have these numbers. */
enum network_check {
	CHECK_SENDS_PROXY = 1, /* begins with the PROXY protocol */
	CHECK_WANTS_PRIMARY = 2, /* only the primary of a database passes it */
	CHECK_BY_HTTP = 4,
	CHECK_WANTS_REPLICA = 8,
	CHECK_SUGGESTS_PRIMARY = 16, /* its URI or expected text has a word such as "leader" */
	CHECK_AT_MANAGER = 32, /* it goes to a profile_manager.check_port */
};

/* How requests get to a backend. */
enum network_route {
	ROUTE_DEFAULT = 0, /* its own bind line, or a rule without a condition; or unknown */
	ROUTE_CONDITIONAL,
	ROUTE_NONE,
};

/* The `routing` of a backend that no rule or map entry names. */
#define NETWORK_NO_ROUTING 1

/* An entry of a use_backend map that names no backend. */
struct network_dead_end {
	const char *frontend;
	const char *file;
	int64_t line;
	const char *key; /* NULL: it may be a secret */
	const char *backend;
};

/* The first use_backend rule that can lead to a backend. */
struct network_rule {
	const char *frontend; /* NULL: unknown, or the backend needs no rule */
	const char *condition; /* "if NAME"; NULL: it has none, or values, which may be secrets */
	int64_t others; /* further rules and map entries */
	const char *map; /* the file in which it looks something up, or NULL */
	const char *key; /* of the entry; NULL: unknown, or it may be a secret */
	int64_t entry; /* the line in `map` that names the backend; 0: none does */
};

/* A frontend, backend or listen section of haproxy.cfg. */
struct network_proxy {
	const char *name;
	const char *backend; /* default_backend, or NULL */
	const char *check_uri; /* of an HTTP check, without its query; or NULL */
	int64_t check; /* bits of enum network_check */
	enum network_route route;
	bool is_acme; /* only ACME challenges (RFC 8555) are routed to it */
	bool is_last_resort; /* a frontend's only rule without a condition leads to it */
	bool redispatches; /* it is known to retry a failed connection on another server */
	int64_t routing; /* a digest of the rules and map entries that lead to it; 0: unknown */
	struct network_rule rule;
	const char *detour; /* the backend that an nbsrv() rule uses while this one is down */
	struct names tables; /* the stick tables that it or its frontends use, besides its own */
	struct names maps; /* the files in which use_backend looks up a name; not in documents */
	int64_t response_ms; /* "timeout server" of an HTTP backend; 0 or less: unknown */
	int64_t idle_ms; /* the timeout that closes an idle TCP connection; -1: none */
	const struct network_endpoint *binds;
	size_t bind_count;
};

enum listener_state {
	LISTENER_UNKNOWN = 0, /* also while it starts or stops */
	LISTENER_RUNNING,
	LISTENER_SUSPENDED, /* by SIGSTOP */
	LISTENER_STOPPED,
	LISTENER_FAILED,
};

/* A group of servers that a Redis Sentinel fails over. */
struct network_group {
	const char *name;
	struct network_endpoint member; /* its primary when the Sentinel was first seen */
};

/* A unit or a Pacemaker resource that listens on a port, or a unit that did. */
struct network_listener {
	const char *name; /* "memcached.service", or the ID of the resource */
	struct network_endpoint at;
	enum listener_state state;
	bool is_resource;
	bool is_stateless; /* the program that it last ran keeps no data across a restart; false if that is unknown */
	int64_t pid; /* of a suspended process that a signal to its unit would not reach; else 0 */
	bool lacks_upstream; /* it has PROFILE_STREAMS, and no outgoing connection */
	bool has_children; /* that process */
	const struct network_group *groups;
	size_t group_count;
};

/* The clients that a wildcard accepts. */
enum network_family { FAMILY_ANY = 0, FAMILY_IPV4, FAMILY_IPV6 };

/* A listening TCP socket, or a port that a container publishes. */
struct network_socket {
	struct network_endpoint at;
	enum network_family family;
};

/* What is left of a daemon that is down: its unit, else its container, else its first file. */
enum daemon_setup {
	SETUP_UNKNOWN = 0, /* also while it is running */
	SETUP_REMAINS,
	SETUP_DISABLED, /* its unit does not start at boot, which is normal under Pacemaker */
	SETUP_REMOVED, /* or its unit is masked */
};

/* Why a file system refuses a daemon's writes. */
enum unwritable {
	UNWRITABLE_UNKNOWN = 0,
	UNWRITABLE_FULL,
	UNWRITABLE_NO_INODES,
	UNWRITABLE_READ_ONLY
};

/* A program that listens, keepalived, or a unit or container that is down. Any text can be NULL.
 * Paths are the host's, where the file is visible there. */
struct network_daemon {
	const char *program; /* "nginx"; for an interpreter, the script */
	const char *unit; /* with its suffix */
	struct names aliases; /* the unit's other names, and the socket unit that activates it */
	const char *container;
	const char *engine; /* "podman" or "docker" */
	enum shared_unit
		shared_unit; /* other than SHARED_UNIT_NONE: `unit` also runs other things, as xinetd does */
	enum listener_state state;
	enum daemon_setup setup;

	bool is_clustered; /* Pacemaker is known to have started it */
	const char *resource; /* from its agent's environment, without a clone's ":N" */
	/* If an agent may have started it but `resource` is unknown, for comparison with the CIB: */
	struct names pid_files; /* with /run for /var/run */
	const char *directory; /* its working directory, such as PostgreSQL's pgdata */

	struct names configs;
	struct names logs;
	const struct network_socket *sockets; /* none while it is down */
	size_t socket_count;

	const char *unwritable_mount; /* the mount point under files that it writes, or NULL */
	enum unwritable unwritable;
	bool is_only_log_unwritable; /* it has nothing but logs there */
};

/* A daemon's log that the reader follows (model/units/log_tally.h). Recordings omit these. */
struct network_log {
	const struct network_socket *sockets; /* of the daemon */
	size_t socket_count;
	int64_t count; /* of new errors, since the reader began */
	int64_t rate; /* of the last seconds, per 1000s */
	const char *line; /* the clearest of them, masked; NULL: none is repeating */
};

/* A certificate that the configuration of a daemon other than HAProxy names as its own. The daemon
 * may not use it, or may have loaded another version. */
struct network_certificate {
	const char *file;
	const char *daemon;
	int64_t from_ms;
	int64_t until_ms;
	bool is_clustered; /* as for the daemon, whose sockets follow */
	const struct network_socket *sockets;
	size_t socket_count;
};

/* The unit that listens on `from` had a connection to `to`. Of the addresses that are not HAProxy's, one is kept per port. */
struct network_call {
	struct network_endpoint from;
	struct network_endpoint to;
	int64_t day; /* when that was last seen, in days since 1970 */
};

/* Keystone's Fernet keys. A digest is enough to notice a difference, and too short to reveal anything. */
struct network_keys {
	const char *directory;
	const uint16_t *digests;
	size_t count; /* 0: the host has none, or they are unreadable */
	uint16_t primary; /* the one that new tokens are encrypted with */
	int64_t owner; /* the user ID of the directory; not in documents */
	const uint16_t *ports; /* of the services that have a process of that user */
	size_t port_count;
};

struct network_probe {
	const char *service; /* a backend; NULL: not named in the configuration */
	const char *url; /* without its query */
	int8_t works; /* TRI_* */
	const char *reason; /* why not: "HTTP 503", "Connection refused"; or NULL */
	bool has_timed_out; /* that is the reason */
	bool is_intermittent; /* it works, but has failed repeatedly in the last seconds, for `reason` */
	int64_t failing_ms; /* how long it had been failing when that was first reported; else 0 */
	bool is_unreached; /* its connection was neither accepted nor refused */
	bool is_refused; /* its connection was */
	const char *mac; /* if it fails: where ARP sends it, as "02:00:5e:00:53:01"; or NULL */
};

/* One backend depends on another. */
struct network_need {
	const char *service;
	const char *needed;
	bool declared; /* in holter's configuration; else observed */
};

enum network_program { EDIT_HAPROXY = 0, EDIT_KEEPALIVED };

/* The node reader's limits. One that is reached leaves something unchecked. */
enum facts_limit {
	FACTS_LIMIT_SEARCH, /* the time to search for daemons */
	FACTS_LIMIT_LISTENERS,
	FACTS_LIMIT_DATASTORES,
	FACTS_LIMIT_FILES, /* that a daemon has open */
	FACTS_LIMIT_CALLS, /* the connections that the first document can wait for */
	FACTS_LIMIT_COUNT,
};

/* A line that the last edit of a configuration has changed. If neither version of it is given, only the time of the edit is known. */
struct network_edit {
	enum network_program program;
	const char *file;
	int64_t at_ms; /* when it was loaded, or else written */
	bool is_loaded;
	const char *section; /* "backend web", or NULL */
	const char *was; /* NULL: it was added */
	const char *is; /* NULL: it was removed */
};

/* An application that has no process on a host. */
struct network_absence {
	const char *profile; /* its name in model/profile.h */
	int64_t since_ms; /* by the host's clock: when that was first noticed */
};

struct network_peer {
	struct network_endpoint at;
	int64_t connections;
};

/* The HAProxy processes that a reload has replaced, and that have not exited yet. */
struct network_old {
	int64_t processes;
	bool is_counted; /* `peers` has all their outgoing TCP connections */
	const struct network_peer *peers;
	size_t peer_count;
};

/* The two attributes of an action note, as one node has them (model/action_note.h). */
struct network_note {
	const char *node;
	const char *begun;
	const char *ended; /* or NULL */
	bool is_abandoned; /* its holter ran on the host that wrote this document, and is gone */
};

struct network_facts {
	const char *
		host; /* its own name; NULL: the document is of no host, or the host did not respond */
	bool is_silent; /* no `host`, although it has reported before, or its helper is running */
	/* Unless READER_UNKNOWN, holter has written this document in place of the host's, because
	 * the node reader is missing or has failed. It has only `expects_keepalived` besides. */
	enum reader_state unread;
	const char *unread_detail; /* the host's error or CPU, or NULL */
	bool needs_sudo; /* the login is known not to be root */
	struct names addresses; /* of its interfaces, except the loopback */
	struct names macs; /* of those that have an IPv4 address */
	struct names
		loopback; /* those added to the loopback, which several hosts may share (anycast, direct routing) */

	enum network_process keepalived;
	int64_t keepalived_pid; /* of its newest process; 0: unknown */
	bool expects_keepalived; /* it starts at boot, or was seen running */
	bool is_keepalived_denied; /* only root can read its configuration */
	bool has_keepalived_draft; /* keepalived.conf has changed since its last known load */
	bool is_log_late; /* so the states of the instances are unknown */
	const struct vrrp_instance *instances;
	size_t instance_count;

	/* The HAProxy that has the socket which holter reads. */
	enum network_process haproxy;
	bool is_socket_forwarded; /* another program listens there, so nothing below is known */
	bool is_haproxy_unused; /* only its file was found (model/network/daemon_use.h) */
	bool has_haproxy_sample; /* with that: the file is its package's */
	int64_t haproxy_pid; /* of its newest process; 0: unknown, and then so is `old` */
	struct network_old old;
	const char *haproxy_unit; /* without ".service"; NULL: unknown */
	const char *haproxy_failure; /* why that has failed, or NULL */
	bool needs_nonlocal_bind; /* it could not bind an address, and ip_nonlocal_bind is 0 */
	int64_t denied_port; /* it had no permission to bind this port; 0: none */
	bool enforces_selinux; /* and haproxy_connect_any is off */
	bool lacks_reload; /* that unit has no ExecReload */
	const char *haproxy_conf; /* its first configuration file, or NULL */
	struct names more_confs; /* its other files and directories */
	struct names renewed; /* valid certificate files that have changed since it was loaded */
	struct names conf_paths; /* the host's paths for all these, if any differs */
	const char *
		haproxy_error; /* why `haproxy -c` rejects the configuration; NULL: it is not known to */
	const struct network_proxy *proxies;
	size_t proxy_count;
	const struct declared_proxy *declared; /* every proxy in its files; none: unknown */
	size_t declared_count;
	const struct network_dead_end *dead_ends;
	size_t dead_end_count;
	bool logs_no_requests;
	bool sets_no_limit; /* its files mention no global limit but maxconn */
	bool is_conf_unchecked; /* it is not loaded, and could not be validated safely */

	struct stops stops[2]; /* by enum network_program; only of a host with keepalived */
	const struct network_edit *edits;
	size_t edit_count;
	struct names dead_units; /* that Pacemaker has started, and that are no longer active */
	const struct network_absence *absences;
	size_t absence_count;
	struct names lacks; /* common programs and logs that the host does not have */

	struct network_keys keys;
	const struct network_listener *listeners;
	size_t listener_count;
	const struct network_call *calls;
	size_t call_count;
	const struct network_daemon *daemons;
	size_t daemon_count;
	const struct network_log *logs;
	size_t log_count;
	const struct network_certificate *certificates;
	size_t certificate_count;
	bool has_all_sockets; /* nothing listens but `daemons`; false for an earlier release */
	bool has_neutral_names; /* its reader follows base/hidden_args.h, unlike those up to ce83af368 */
	bool has_plain_arguments; /* it would, but the site's sudo rule allows no split arguments */
	bool reached[FACTS_LIMIT_COUNT];
	struct names full_queues; /* "ADDRESS:PORT" of those whose accept queue was full */
	const struct datastore_report *datastores;
	size_t datastore_count;

	const struct network_probe *probes;
	size_t probe_count;
	const struct network_need *needs; /* declared ones */
	size_t need_count;
	const struct inventory *inventory; /* if the document is one (model/inventory), else NULL */
	const struct difference_report *differences; /* likewise (model/traits) */
	/* By enum demand_level (model/inventory/demand.h). */
	struct names idle_backends;
	struct names quiet_backends;
	const struct network_note *notes;
	size_t note_count;
	const char *shared_state; /* its attribute's value (model/shared_state.h), or NULL */
};

/* False if haproxy.cfg has an edit that the running HAProxy lacks. */
bool facts_is_haproxy_conf_loaded(const struct network_facts *facts);

/* The unit that starts HAProxy, or else the usual one. */
const char *facts_haproxy_unit(const struct network_facts *facts);

/* The file that `haproxy_error` names, or NULL. */
const char *facts_find_invalid_file(const struct network_facts *facts, struct arena *arena);

void facts_write(const struct network_facts *facts, struct bytes *out);

/* Parses a document into the arena. False with `err` if it is none, is damaged or was cut short. */
bool facts_read(const char *text, size_t len, struct arena *arena, struct network_facts *out,
		struct error *err);

/* Parses "10.0.0.1:80", "[::1]:80", ":::80", "*:80" or ":80", with a prefix such as "ipv4@"; of a port range, its first port. False for
 * anything else, such as a path, a host name or NULL. */
bool facts_read_endpoint(const char *text, struct arena *arena, struct network_endpoint *out);

/* Whether two texts are the same IP address. NULL is none. */
bool facts_is_same_address(const char *a, const char *b);
bool facts_has_address(const struct names *addresses, const char *address);

/* Whether a connection to this address and port arrives at an endpoint. */
bool facts_accepts(const struct network_endpoint *endpoint, const char *address, int64_t port);

/* The same for a socket, whose wildcard may cover only one family. */
bool facts_socket_accepts(const struct network_socket *socket, const char *address, int64_t port);

/* Appends "\ndaemon=...": the argument that makes a host report this daemon even if it is down. */
void facts_append_recall(const struct network_daemon *daemon, struct bytes *out);

/* Parses the value of that argument. False if it lacks fields. */
bool facts_read_recall(const char *text, struct arena *arena, struct network_daemon *out);

/* "MASTER", as keepalived writes it; "unknown". */
const char *facts_state_name(enum vrrp_state state);

/* "sent", "no-sudo" */
const char *facts_reader_word(enum reader_state state);

/* "suspended" */
const char *facts_listener_word(enum listener_state state);
