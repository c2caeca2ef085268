/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The requests and parsers for a backend's clients (model/clients.h). This is no collector: its
 * answers must not reach a recorder or holter's log. */

#pragma once

#include "base/io/request.h"
#include "collectors/source.h"
#include "model/clients.h"

struct arena;
struct network_facts;

struct clients_question {
	enum clients_part part;
	struct clients_scope scope;
	const char *table; /* for CLIENTS_TABLE */
};

/* Fills in a request, apart from its timeout, and returns CLIENTS_LOADING; or returns why `source`
 * cannot be asked. `facts` are those of its host, or NULL; nothing is borrowed from them. */
enum clients_state clients_request(const struct source *source, const struct network_facts *facts,
				   const struct clients_question *question, struct arena *arena,
				   struct request *request);

/* Parses the output of that request, and cuts it up. */
void clients_parse(const struct clients_question *question, struct bytes *text, struct arena *arena,
		   struct clients_answer *answer);

/* False, with the state in `answer`, if the request has left nothing to parse. */
bool clients_check_outcome(const struct source *source, const struct request *request,
			   const struct outcome *outcome, struct arena *arena,
			   struct clients_answer *answer);
