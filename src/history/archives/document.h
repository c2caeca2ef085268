/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A document of a cluster's history: one text from one source, with its time. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Maximum size of a document, unpacked. */
#define SAVED_DOCUMENT_MAX ((size_t)256 * 1024 * 1024)

enum saved_form {
	/* States at that moment. */
	SAVED_STATUS = 0, /* crm_mon's XML, before which text may stand; or its text */
	SAVED_CIB, /* a CIB with its status: a scheduler input, `cibadmin -Q` */
	SAVED_COROSYNC, /* input of the corosync collector */
	SAVED_HAPROXY, /* input of the HAProxy collector */
	SAVED_FENCING, /* XML of `stonith_admin --history` */
	SAVED_MOUNTS, /* the file systems of the cluster (model/mounts/mounts.h) */
	/* Logs: lines up to that moment. */
	SAVED_LOG, /* Pacemaker's own log */
	SAVED_JOURNAL, /* the journal or syslog, of any program */
	SAVED_COROSYNC_LOG,
	/* Configuration. */
	SAVED_CONFIGURATION, /* a CIB without status; in a recording the CIB of the status before it */
	SAVED_COROSYNC_CONF,
	SAVED_HAPROXY_CONF,
	SAVED_KEEPALIVED_CONF,
	/* Facts about a machine (parsers/machine.h). */
	SAVED_PACKAGES,
	SAVED_UNITS,
	SAVED_KERNEL,
	SAVED_SBD_CONF,
	SAVED_CERTIFICATES,
	SAVED_AGENTS,
	/* holter's own. */
	SAVED_NETWORK, /* model/network/facts.h, by the name of its source */
	SAVED_DIAGNOSIS, /* diagnosis/recorded/diagnosis.h; empty from the end of its recorder */
	SAVED_ACTIONS, /* lines of its audit log */
	SAVED_FORM_COUNT
};

static inline bool document_is_log(enum saved_form form)
{
	return form == SAVED_LOG || form == SAVED_JOURNAL || form == SAVED_COROSYNC_LOG;
}

/* With or without a status. */
static inline bool document_has_cib(enum saved_form form)
{
	return form == SAVED_CIB || form == SAVED_CONFIGURATION;
}

struct saved_document {
	int64_t at_ms; /* wall clock of the writer; CLOCK_UNKNOWN: the document has no time */
	int64_t moved_ms; /* the correction for clock steps in `at_ms`, which its text lacks */
	int64_t version; /* CIB: of two in the same second, the greater one is later; else 0 */
	enum saved_form form;
	const char *node; /* the node that it belongs to, or NULL */
	const char *source; /* its origin, for display: "pe-input-7.bz2" */
	size_t number; /* index in its store */
	int64_t dc; /* CIB: id of the DC at that time; 0: unknown */
	bool is_text; /* STATUS: it has no XML */
	bool has_sos_file_time; /* at_ms is the time of a file in a sosreport, which unpacking can change */
	bool inquorate; /* CIB of a partition without quorum */
	bool aside; /* … while another partition had quorum: not a state of the cluster */
	int64_t settled_ms; /* computed by saved_history_settle() from the CIB before it, with the operations that ended until then; 0: a document of the store */
};

/* A span in which a source did not answer, or nothing was recorded. */
struct saved_silence {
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

typedef void saved_checksum_fn(void *user, int64_t at_ms, uint64_t checksum);
