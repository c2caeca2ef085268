/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where a collector's bytes come from: the value of --pacemaker, --corosync or --haproxy. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "model/snapshot.h"

struct arena;
struct bytes;
struct clients_question;
struct fenced;
struct io_gate;
struct zone;

enum source_kind {
	SOURCE_AUTO = 0,
	SOURCE_OFF,
	SOURCE_LOCAL,
	SOURCE_SSH,
	SOURCE_FILE,
	SOURCE_CIB,
	SOURCE_EXEC,
	SOURCE_UNIX,
	SOURCE_TCP,
	SOURCE_HTTP,
	SOURCE_KIND_COUNT
};

struct source {
	enum source_kind kind;
	enum section_kind section;
	const char *name; /* "pacemaker", "corosync", "haproxy:NAME" */
	const char *instance; /* HAProxy: NAME; otherwise NULL */
	bool named; /* by the person: NAME= */
	const char *spec; /* as the person wrote it, without NAME= */
	const char *target; /* FILE, CIB, UNIX: the path. TCP: HOST:PORT. HTTP: the URL, with ;csv.
			       * SSH of HAProxy: the socket's path there, or ADDRESS:PORT. Otherwise NULL */
	const char *const
		*hosts; /* SSH: "[USER@]HOST" each, in the order in which they are tried */
	size_t host_count;
	const char *host; /* SSH: the one that is asked now */
	/* It is `auto` for a cluster with `host`, so host discovery decides (engine/host_discovery.h). SSH: it is turned off if no host has it.
	 * AUTO: it stands for the HAProxy instances on `hosts`. */
	bool uses_host_discovery;
	const char *node; /* SSH: the node that `host` must be; NULL: any of the cluster */
	struct io_gate *
		gate; /* of the cluster (engine/node_hosts.h), for each request to `host` or a node; or NULL */
	const char *const *argv; /* EXEC: its words, NULL-terminated; otherwise NULL */
	const char
		*helper; /* LOCAL, SSH and UNIX: path of the helper, or its bare name: look for it;
			 * NULL: do without */
	bool provides_status; /* Pacemaker, LOCAL: the helper can stand for crm_mon, which is this machine's own and nobody's script */
	bool sudo; /* Pacemaker, corosync, LOCAL and SSH: the tools run by `sudo -n`. HAProxy: asked by the helper */
	/* HAProxy: the path of its socket at level admin, if `target` has a lower level; or NULL.
	 * It needs sudo, which a login that only polls may lack. */
	const char *admin_socket;
	bool is_page; /* UNIX, SSH: no socket was found, so the helper reads HAProxy's stats page */
	bool is_sudoer; /* SSH: the login is known to have unrestricted sudo */
	const char *user; /* HTTP, from the configuration */
	const char *password;
	const char *ca_file;
	const char *cert;
	const char *key;
	bool tls_insecure;
	const char *subject; /* of a collector on demand: what it asks about; "" the cluster */
	int64_t timeout_ms; /* --timeout, for the limits inside a script; 0: it was not given */
	bool ends_quorum; /* of the loss of a node: so it does */
	const char *
		log; /* pacemaker local: where Pacemaker logs, or NULL: where it does by itself. FILE, CIB: a file with the logs of
		       * that saved history, or NULL: it has none */
	bool quick; /* what an earlier answer tells well enough is not asked for (collector.h) */
	bool exports; /* metrics are written of the answer: what only these tell is read, too */
	const struct section *
		last; /* its last answer, borrowed, for what the next one may leave out; NULL: none */
	const struct pacemaker
		*earlier; /* FILE: the model that an abridged status refers to; else NULL */
	int dialect; /* which of the collector's ways of asking; 0 at first (collector.h) */
	const struct zone *zone; /* FILE and EXEC: of times without one; NULL: not known */
	const char *off_reason; /* OFF: why, or NULL: it was told so */
	const char *
		absent; /* CIB: why there is none, as soon as its writer knows that; "" or NULL: it does not */
	const char *
		inputs; /* CIB: a directory with scheduler inputs that were saved of this cluster, or NULL */
	const struct fenced *fenced; /* CIB: of a sandbox: what was fenced there; NULL: not known */
	bool fresh; /* FILE: this program writes it (demo), so it is as old as its reading */
	/* The demo's HAProxy: appends the output for a question about clients. Otherwise NULL. */
	void (*simulate)(const void *simulation, const struct clients_question *question,
			 int64_t now_ms, struct bytes *out);
	const void *simulation;
	/* FILE, CIB: when it was made, where it is the last word of a saved history, which is never
	 * late; 0: it is none. */
	int64_t made_ms;
	const char *silent; /* … and why it did not answer any more then, or NULL: it did */
	const char *
		cib; /* FILE of Pacemaker's: a CIB of that time, for the tools that need one; NULL: none */
	const char *no_cib; /* … why there is none, or NULL */
};

/* Reads a SPEC. `section` says which option it belongs to; kinds that do not fit it are refused by
 * name, with the ones that do. Strings are put into `arena`. For HAProxy without NAME= the instance is made of the target ("/run/haproxy/admin.sock" gives
 * "admin.sock", "10.0.0.1:9999" stays); the caller makes instances unique, and gives those of `auto` their
 * names, which have none. Refused are a "user:password@" in a URL, whose words are then not repeated, and
 * hosts that begin with "-". `*out` is written whole; on false it is untouched. */
bool source_parse(const char *spec, enum section_kind section, struct arena *arena,
		  struct source *out, struct error *err);

const char *source_kind_name(enum source_kind kind); /* "local", "ssh" … */

/* True where the source's own tools are asked, here or over ssh: LOCAL and SSH. */
bool source_is_live(const struct source *source);

/* Whether those tools reach running daemons, and not the file in $CIB_file. */
bool source_has_daemons(const struct source *source);

/* EXEC: how many words of a command lead to the cluster: those before "crm_mon", as "ssh node1" or "podman exec one". Other tools are
 * asked that way, too. SIZE_MAX: it names no crm_mon, or the source is none. */
size_t source_way(const struct source *source);

/* Whether one of these words is this program. */
bool source_goes_by(const struct source *source, const char *program);

/* Of a saved history: whether its `log` is a file with what had been written by then, in all of its
 * logs. */
bool source_has_past_log(const struct source *source);

/* Whom the tools are asked of that this source itself cannot answer: the CIB beside a FILE, else the source. */
struct source source_for_tools(const struct source *source);

/* Of HAProxy's ssh:HOST,HOST:PATH each host is an instance: the source of the one with this number, named by
 * its host, or by NAME and host where there is a NAME. */
struct source source_of_host(const struct source *source, size_t number, struct arena *arena);

/* Makes it an ssh source with this one host, which is borrowed. */
void source_set_host(struct source *source, const char *const *host, struct io_gate *gate);

/* Whether it is a stats socket with a path, here or on its host. */
bool source_has_socket_file(const struct source *source);

/* The stats socket to which actions are sent. */
struct source source_for_actions(const struct source *source);

/* Of a stats socket: "unix:PATH" or "tcp:ADDRESS:PORT", as seen from its host. */
const char *source_socket_address(const struct source *source, struct arena *arena);

/* The SPEC of a stats socket on the source's current host. */
const char *source_ssh_spec(const struct source *source, struct arena *arena);
