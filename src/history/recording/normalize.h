/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Removes the parts of a document that change though nothing has happened: times of the reading, and measurements.
 * Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct bytes;

/* The forms of documents, as a recording names them: X(enumerator, word). */
#define RECORDING_FORMS(X) \
	X(RECORDING_STATUS, "status") /* crm_mon's XML */ \
	X(RECORDING_COROSYNC, "corosync") /* corosync's tools, or holter-corosync-watch */ \
	X(RECORDING_HAPROXY, \
	  "haproxy") /* `show info` and `show stat`, as haproxy_state.h keeps them */ \
	X(RECORDING_CIB, "cib") /* Pacemaker's CIB, as cib.h keeps it */ \
	X(RECORDING_MOUNTS, "mounts") /* the file systems of the cluster: model/mounts/mounts.h */ \
	X(RECORDING_NETWORK, "network") /* of a host, or the probes: model/network/facts.h */ \
	X(RECORDING_DIAGNOSIS, "diagnosis") /* diagnosis/recorded/diagnosis.h */ \
	X(RECORDING_ANSWER, "answer") /* HAProxy's whole answer: sent, but not recorded */

#define X(id, word) id,
enum recording_form { RECORDING_FORMS(X) RECORDING_FORM_COUNT };
#undef X

const char *recording_form_word(enum recording_form form);

/* Splits the text of a RECORD_SOURCE, "FORM NAME". Returns the name, or NULL if there is none. A form that this holter does not know
 * is RECORDING_FORM_COUNT. */
const char *recording_split_label(const char *label, enum recording_form *form);

/* Appends the normalised document, to compare it with another. */
void normalize_text(enum recording_form form, const char *text, size_t len, struct bytes *out);

/* Appends the document as its source would have sent it at `at_ms`. False with `err` if that is not known. */
bool recording_restore(enum recording_form form, const struct bytes *kept, int64_t at_ms,
		       struct bytes *out, struct error *err);
