/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records a simulated cluster while it is shown. */

#include "engine/simulation_recorder.h"

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/log.h"
#include "collectors/source.h"
#include "engine/engine.h"
#include "engine/recording_writer.h"
#include "model/snapshot.h"
#include "parsers/cib_status/print.h"

#define MAX_AGE_MS (7 * CLOCK_DAY_MS)

static void simulation_recorder_on_document(void *user, UNUSED size_t cluster,
					    const struct source *source,
					    const struct section *section, const char *text,
					    size_t len)
{
	struct simulation_recorder *recorder = user;
	struct bytes status = { 0 };
	if (recorder->writer == NULL)
		return;
	/* A simulation has only a CIB, and a recording needs the status as a node would print it. */
	if (source->section == SECTION_PACEMAKER) {
		cib_status_print(section->data.pacemaker, &status);
		text = status.data;
		len = status.len;
	}
	if (recording_writer_take_document(recorder->writer, source, section, text, len))
		engine_read_cib(recorder->engine);
	bytes_done(&status);
}

struct document_hook simulation_recorder_hook(struct simulation_recorder *recorder)
{
	return (struct document_hook){ .document = simulation_recorder_on_document,
				       .user = recorder,
				       .is_passive = true };
}

void simulation_recorder_start(struct simulation_recorder *recorder, struct engine *engine,
			       const char *dir)
{
	struct error err;
	const struct recording_writer_options options = { .dir = dir,
							  .cluster = engine_world(engine).name,
							  .max_bytes = UINT64_MAX,
							  .max_age_ms = MAX_AGE_MS };
	*recorder = (struct simulation_recorder){ engine, recording_writer_open(&options, &err) };
	if (recorder->writer == NULL) {
		log_warning("the simulation is not recorded: %s", err.text);
		return;
	}
	recording_writer_attach(recorder->writer, engine);
	/* The recording has to begin with a document of each source. */
	engine_refresh(engine);
}

void simulation_recorder_tick(struct simulation_recorder *recorder)
{
	if (recorder->writer == NULL)
		return;
	recording_writer_tick(recorder->writer);
	recording_writer_note_state(recorder->writer);
}

void simulation_recorder_stop(struct simulation_recorder *recorder)
{
	if (recorder->writer == NULL)
		return;
	recording_writer_detach(recorder->writer);
	recording_writer_close(recorder->writer, NULL);
	recorder->writer = NULL;
}
