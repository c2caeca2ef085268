/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A minimal client for Erlang's distribution protocol, used to query RabbitMQ. */

#include "helpers/datastores/erlang.h"

#include <errno.h>
#include <inttypes.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/md5.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/datastores/erlang_term.h"
#include "helpers/datastores/link.h"

/* The capabilities that OTP 26 demands of every node. DFLAG_PUBLISHED is not among them. */
#define MANDATORY_FLAGS UINT64_C(0x1403070f94)

/* The size of a packet's length, during the handshake and after it. */
enum { HANDSHAKE_PREFIX = 2, MESSAGE_PREFIX = 4 };

/* Offsets in the VM's challenge: 'N', flags, the number, its creation, and its name's length. */
enum { CHALLENGE_NUMBER = 9, CHALLENGE_NAME_LEN = 17, CHALLENGE_NAME = 19 };

/* Frees the body. */
static bool erlang_send(struct erlang_session *session, size_t prefix, struct bytes *body)
{
	struct bytes packet = { 0 };
	erlang_term_put_number(&packet, body->len, prefix);
	bytes_append(&packet, body->data, body->len);
	const bool is_sent = link_send(session->link, packet.data, packet.len);
	bytes_done(&packet);
	bytes_done(body);
	return is_sent;
}

/* Skips empty packets, which are heartbeats. NULL on failure. */
static const char *erlang_receive(struct erlang_session *session, size_t prefix, size_t *len)
{
	for (char head[MESSAGE_PREFIX]; link_read(session->link, head, prefix);) {
		*len = erlang_term_get_number(head, prefix);
		if (*len > 0)
			return link_take(session->link, *len, session->arena);
	}
	return NULL;
}

/* A VM refuses by closing the connection. */
static enum erlang_login erlang_failure(enum erlang_login refusal)
{
	return errno == ETIMEDOUT ? ERLANG_TIMED_OUT : refusal;
}

static enum erlang_login erlang_introduce(struct erlang_session *session)
{
	struct bytes out = { 0 };
	size_t len;
	bytes_append_string(&out, "N");
	erlang_term_put_number(&out, MANDATORY_FLAGS, 8);
	erlang_term_put_number(&out, session->creation, 4);
	erlang_term_put_number(&out, strlen(session->name), 2);
	bytes_append_string(&out, session->name);
	if (!erlang_send(session, HANDSHAKE_PREFIX, &out))
		return ERLANG_TIMED_OUT;
	const char *status = erlang_receive(session, HANDSHAKE_PREFIX, &len);
	if (status == NULL)
		return erlang_failure(ERLANG_NOT_UNDERSTOOD);
	if (text_is_choice("sok|sok_simultaneous", status))
		return ERLANG_ACCEPTED;
	if (text_is_choice("salive|snok", status))
		return ERLANG_NAME_IN_USE;
	return ERLANG_NOT_UNDERSTOOD;
}

/* The socket is known to be the broker's, so its own proof of the cookie is not checked. */
static enum erlang_login erlang_prove(struct erlang_session *session, const char *cookie,
				      uint64_t challenge)
{
	const char *salted = arena_printf(session->arena, "%s%" PRIu64, cookie, challenge);
	struct bytes out = { 0 };
	uint8_t digest[MD5_SIZE];
	size_t len;
	md5_digest(salted, strlen(salted), digest);
	bytes_append_string(&out, "r");
	erlang_term_put_number(&out, session->creation, 4); /* as our challenge */
	bytes_append(&out, digest, sizeof(digest));
	if (!erlang_send(session, HANDSHAKE_PREFIX, &out))
		return ERLANG_TIMED_OUT;
	const char *verdict = erlang_receive(session, HANDSHAKE_PREFIX, &len);
	if (verdict == NULL)
		return erlang_failure(ERLANG_DENIED);
	return verdict[0] == 'a' ? ERLANG_ACCEPTED : ERLANG_NOT_UNDERSTOOD;
}

enum erlang_login erlang_log_in(struct erlang_session *session, const char *cookie)
{
	size_t len;
	session->creation = (uint32_t)clock_mono_us() | 4; /* 0 to 3 are reserved */
	const enum erlang_login welcome = erlang_introduce(session);
	if (welcome != ERLANG_ACCEPTED)
		return welcome;
	const char *challenge = erlang_receive(session, HANDSHAKE_PREFIX, &len);
	if (challenge == NULL)
		return erlang_failure(ERLANG_NOT_UNDERSTOOD);
	if (len < CHALLENGE_NAME || challenge[0] != 'N')
		return ERLANG_NOT_UNDERSTOOD;
	const size_t name_len = erlang_term_get_number(challenge + CHALLENGE_NAME_LEN, 2);
	if (name_len > len - CHALLENGE_NAME)
		return ERLANG_NOT_UNDERSTOOD;
	session->peer = arena_strndup(session->arena, challenge + CHALLENGE_NAME, name_len);
	return erlang_prove(session, cookie,
			    erlang_term_get_number(challenge + CHALLENGE_NUMBER, 4));
}

bool erlang_call(struct erlang_session *session, const char *module, const char *function,
		 struct names *atoms)
{
	struct bytes call = { 0 };
	size_t len;
	erlang_term_put_call(&call, session->name, session->creation, module, function);
	if (!erlang_send(session, MESSAGE_PREFIX, &call))
		return false;
	for (const char *data; (data = erlang_receive(session, MESSAGE_PREFIX, &len)) != NULL;) {
		struct erlang_reply reply;
		if (erlang_term_read_reply(data, len, session->arena, &reply) &&
		    reply.creation == session->creation) {
			*atoms = reply.atoms;
			return true;
		}
	}
	return false;
}
