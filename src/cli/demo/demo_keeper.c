/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/demo_keeper.h"

#include <stdlib.h>

#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "cli/demo/demo.h"
#include "config.h"
#include "history/recording/keeper.h"
#include "parsers/cib_status/print.h"

#define MAX_BYTES  ((size_t)16 * 1024 * 1024)
#define MAX_AGE_MS ((int64_t)7 * 24 * 3600 * 1000)

struct demo_keeper {
	const struct demo *demo;
	struct keeper *keeper;
	bool has_status;
};

struct demo_keeper *demo_keeper_open(const struct demo *demo, const char *folder,
				     struct record_time now, struct error *err)
{
	const struct keeper_options options = {
		.folder = folder,
		.about = "program " PACKAGE_VERSION "\ncluster overcloud\nhost controller-0\n",
		.max_bytes = UINT64_MAX,
		.max_age_ms = MAX_AGE_MS,
	};
	struct keeper *keeper = keeper_open(&options, now, err);
	if (keeper == NULL)
		return NULL;
	struct demo_keeper *own = xcalloc(1, sizeof(*own));
	own->demo = demo;
	own->keeper = keeper;
	return own;
}

void demo_keeper_close(struct demo_keeper *keeper, struct record_time now)
{
	if (keeper == NULL)
		return;
	keeper_close(keeper->keeper, now, NULL);
	free(keeper);
}

static bool demo_keep_file(struct demo_keeper *keeper, enum recording_form form, const char *name,
			   const struct source *source, struct record_time now, struct error *err)
{
	if (source->absent != NULL && source->absent[0] != '\0') {
		keeper_lost(keeper->keeper, now, form, name, source->absent);
		return true;
	}
	struct bytes text = { 0 };
	bool ok = whole_file_read(source->target, MAX_BYTES, &text, err);
	if (ok)
		keeper_document(keeper->keeper, now, form, name, text.data, text.len);
	bytes_done(&text);
	return ok;
}

bool demo_keeper_record(struct demo_keeper *keeper, bool is_new, struct record_time now,
			struct error *err)
{
	const struct demo_sources *sources = demo_sources(keeper->demo);
	if (is_new || !keeper->has_status) {
		struct bytes status = { 0 };
		cib_status_print(demo_status(keeper->demo), &status);
		keeper_document(keeper->keeper, now, RECORDING_STATUS, "pacemaker", status.data,
				status.len);
		bytes_done(&status);
		if (!demo_keep_file(keeper, RECORDING_CIB, "cib", &sources->pacemaker, now, err))
			return false;
		keeper->has_status = true;
	}
	for (size_t i = 0; i < DEMO_NODES; i++) {
		const struct source *haproxy = &sources->haproxy[i],
				    *network = &sources->network[i];
		if (!demo_keep_file(keeper, RECORDING_NETWORK, network->name, network, now, err) ||
		    !demo_keep_file(keeper, RECORDING_HAPROXY, haproxy->name, haproxy, now, err))
			return false;
	}
	return demo_keep_file(keeper, RECORDING_COROSYNC, "corosync", &sources->corosync, now, err);
}

void demo_keeper_tick(struct demo_keeper *keeper, struct record_time now)
{
	keeper_tick(keeper->keeper, now);
}
