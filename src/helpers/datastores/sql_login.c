/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Connects to an SQL server's Unix socket, logs in once, and runs the driver's queries. */

#include "helpers/datastores/sql_login.h"

#include <errno.h>

#include "helpers/datastores/datastore_session.h"
#include "helpers/datastores/denials.h"

struct sql_attempt {
	const struct sql_login *login;
	struct login_client *client;
};

static int sql_login_talk(struct datastore_poll *poll, const void *argument)
{
	const struct sql_attempt *attempt = argument;
	return (int)attempt->login->talk(poll, attempt->login, attempt->client);
}

static enum sql_outcome sql_login_connect(struct datastore_poll *poll,
					  const struct sql_login *login,
					  struct login_client *client)
{
	if (!link_open_unix(poll->link, poll->target, login->socket, login->peer))
		return sql_judge_connect_error(errno);
	const struct datastore_session session = { .talk = sql_login_talk,
						   .argument =
							   &(struct sql_attempt){ login, client },
						   .failure = SQL_NO_RESPONSE,
						   .memory_size = login->memory_size,
						   .client = client };
	return (enum sql_outcome)datastore_session_run(poll, session);
}

/* The client starts first, so that its failure leaves no handshake unfinished. */
static enum sql_outcome sql_login_run(struct datastore_poll *poll, const struct sql_login *login)
{
	struct login_client client;
	if (login->program == NULL)
		return sql_login_connect(poll, login, NULL);
	if (!login_client_start(&client, login->program, poll->target, poll->arena))
		return sql_judge_connect_error(errno);
	const enum sql_outcome outcome = sql_login_connect(poll, login, &client);
	login_client_stop(&client);
	return outcome;
}

enum sql_outcome sql_login_attempt(struct datastore_poll *poll, const struct sql_login *login,
				   uint64_t key)
{
	if (denials_forbid(key))
		return SQL_DENIED;
	const enum sql_outcome outcome = sql_login_run(poll, login);
	switch (outcome) {
	case SQL_OK: denials_note_success(key); break;
	case SQL_DENIED: denials_note_rejection(key); break;
	case SQL_REFUSED: denials_note_refusal(key); break;
	case SQL_INTERRUPTED:
		if (login->may_lock_out)
			denials_note_interruption(key);
		break;
	default: break;
	}
	return outcome;
}
