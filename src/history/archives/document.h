/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A document of a cluster's past: one text from one source, with its time. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Maximum size of a document, unpacked. */
#define PAST_DOCUMENT_MAX ((size_t)256 * 1024 * 1024)

enum past_form {
	/* States at that moment. */
	PAST_STATUS = 0, /* crm_mon's XML, before which text may stand; or its text */
	PAST_CIB, /* a CIB with its status: a scheduler input, `cibadmin -Q` */
	PAST_COROSYNC, /* input of the corosync collector */
	PAST_HAPROXY, /* input of the HAProxy collector */
	PAST_FENCING, /* XML of `stonith_admin --history` */
	PAST_MOUNTS, /* the file systems of the cluster (model/mounts/mounts.h) */
	/* Logs: lines up to that moment. */
	PAST_LOG, /* Pacemaker's own log */
	PAST_JOURNAL, /* the journal or syslog, of any program */
	PAST_COROSYNC_LOG,
	/* Configuration. */
	PAST_CONFIGURATION, /* a CIB without status; in a recording the CIB of the status before it */
	PAST_COROSYNC_CONF,
	PAST_HAPROXY_CONF,
	PAST_KEEPALIVED_CONF,
	/* Facts about a machine (parsers/machine.h). */
	PAST_PACKAGES,
	PAST_UNITS,
	PAST_KERNEL,
	PAST_SBD_CONF,
	PAST_CERTIFICATES,
	PAST_AGENTS,
	/* holter's own. */
	PAST_NETWORK, /* model/network/facts.h, by the name of its source */
	PAST_DIAGNOSIS, /* diagnosis/recorded/diagnosis.h; empty from the end of its recorder */
	PAST_ACTIONS, /* lines of its audit log */
	PAST_FORM_COUNT
};

struct past_document {
	int64_t at_ms; /* wall clock of the writer; CLOCK_UNKNOWN: the document has no time */
	int64_t moved_ms; /* the correction for clock steps in `at_ms`, which its text lacks */
	int64_t version; /* CIB: of two in the same second, the greater one is later; else 0 */
	enum past_form form;
	const char *node; /* the node that it belongs to, or NULL */
	const char *source; /* its origin, for display: "pe-input-7.bz2" */
	size_t number; /* index in its store */
	int64_t dc; /* CIB: id of the DC at that time; 0: unknown */
	bool is_text; /* STATUS: it has no XML */
	bool has_sos_file_time; /* at_ms is the time of a file in a sosreport, which unpacking can change */
	bool inquorate; /* CIB of a partition without quorum */
	bool aside; /* … while another partition had quorum: not a state of the cluster */
	int64_t settled_ms; /* computed by past_settle() from the CIB before it, with the operations that ended until then; 0: a document of the store */
};

/* A span in which a source did not answer, or nothing was recorded. */
struct past_silence {
	int64_t from_ms;
	int64_t to_ms; /* INT64_MAX: it has not ended */
	const char *source; /* as in documents; NULL: all sources */
	const char *reason; /* why it did not answer, or NULL */
	bool is_off; /* an HAProxy that has not failed, but has no statistics any more */
	bool is_harmless; /* then: it is retired or on standby, so nothing is missing */
	size_t stopped_hosts; /* on which Pacemaker was not running … */
	bool may_be_more_stopped; /* … at least */
	bool is_late; /* it did not respond in time, and did not refuse */
	int64_t late_ms; /* then: for how long before `from_ms`, if that is known; else 0 */
};

typedef void past_checksum_fn(void *user, int64_t at_ms, uint64_t checksum);
