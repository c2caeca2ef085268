/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the simulated cluster's past states to a recording. */

#include "cli/demo/demo_recorder.h"

#include <stdlib.h>

#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/text.h"
#include "cli/demo/demo.h"
#include "config.h"
#include "history/recording/recorder.h"
#include "parsers/cib_status/print.h"

#define MAX_BYTES  ((size_t)16 * 1024 * 1024)
#define MAX_AGE_MS ((int64_t)7 * 24 * 3600 * 1000)

struct demo_recorder {
	const struct demo *demo;
	struct recorder *recorder;
	bool has_status;
};

struct demo_recorder *demo_recorder_open(const struct demo *demo, const char *dir,
					 struct record_time now, struct error *err)
{
	const struct recorder_options options = {
		.dir = dir,
		.about = "program " PACKAGE_VERSION "\ncluster overcloud\nhost controller-0\n",
		.max_bytes = UINT64_MAX,
		.max_age_ms = MAX_AGE_MS,
	};
	struct recorder *recorder = recorder_open(&options, now, err);
	if (recorder == NULL)
		return NULL;
	struct demo_recorder *own = xcalloc(1, sizeof(*own));
	own->demo = demo;
	own->recorder = recorder;
	return own;
}

void demo_recorder_close(struct demo_recorder *recorder, struct record_time now)
{
	if (recorder == NULL)
		return;
	recorder_close(recorder->recorder, now, NULL);
	free(recorder);
}

static bool demo_keep_file(struct demo_recorder *recorder, enum recording_form form,
			   const char *name, const struct source *source, struct record_time now,
			   struct error *err)
{
	if (!text_is_empty(source->absent)) {
		recorder_lost(recorder->recorder, now, form, name, source->absent);
		return true;
	}
	struct bytes text = { 0 };
	bool ok = whole_file_read(source->target, MAX_BYTES, &text, err);
	if (ok)
		recorder_document(recorder->recorder, now, form, name, text.data, text.len);
	bytes_done(&text);
	return ok;
}

bool demo_recorder_record(struct demo_recorder *recorder, bool is_new, struct record_time now,
			  struct error *err)
{
	const struct demo_sources *sources = demo_sources(recorder->demo);
	if (is_new || !recorder->has_status) {
		struct bytes status = { 0 };
		cib_status_print(demo_status(recorder->demo), &status);
		recorder_document(recorder->recorder, now, RECORDING_STATUS, "pacemaker",
				  status.data, status.len);
		bytes_done(&status);
		if (!demo_keep_file(recorder, RECORDING_CIB, "cib", &sources->pacemaker, now, err))
			return false;
		recorder->has_status = true;
	}
	for (size_t i = 0; i < DEMO_NODES; i++) {
		const struct source *haproxy = &sources->haproxy[i],
				    *network = &sources->network[i];
		if (!demo_keep_file(recorder, RECORDING_NETWORK, network->name, network, now,
				    err) ||
		    !demo_keep_file(recorder, RECORDING_HAPROXY, haproxy->name, haproxy, now, err))
			return false;
	}
	return demo_keep_file(recorder, RECORDING_COROSYNC, "corosync", &sources->corosync, now,
			      err);
}

void demo_recorder_tick(struct demo_recorder *recorder, struct record_time now)
{
	recorder_tick(recorder->recorder, now);
}
