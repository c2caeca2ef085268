/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Connects to a server with libcurl, logs in, sends a few commands and judges the responses. */

#include "config.h"

#include "base/io/conversation.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/io/libcurl.h"
#include "base/text.h"

#define HTTP_UNAUTHORIZED 401
#define HTTP_FORBIDDEN    403 /* what many applications say to a wrong password */

struct conversation_state {
	const struct conversation *conversation;
	const struct libcurl *curl;
	CURL *easy;
	size_t received; /* bytes of content */
	size_t lines; /* of responses */
	size_t sent; /* commands that have succeeded */
	bool was_connected;
	bool is_logged_in; /* to an SMTP server, or there is no login */
	bool may_quote; /* `complaint` */
	char complaint[200]; /* the server's last negative response */
	char error[CURL_ERROR_SIZE];
};

static bool conversation_is_complaint(const char *line)
{
	return text_has_prefix_of("4|5|-ERR", line) ||
	       text_has_prefix_of(" NO | BAD ", strchrnul(line, ' '));
}

static size_t conversation_take_line(char *data, size_t size, size_t count, void *user)
{
	struct conversation_state *s = user;
	char line[sizeof(s->complaint)];
	snprintf(line, sizeof(line), "%.*s", (int)MIN(size * count, sizeof(line) - 1), data);
	line[strcspn(line, "\r\n")] = '\0';
	/* SMTP's response to a login that it accepts. */
	s->is_logged_in |= text_has_prefix(line, "235");
	if (conversation_is_complaint(line)) {
		memcpy(s->complaint, line, sizeof(line));
		s->may_quote = s->is_logged_in || s->sent > 0 || s->lines == 0;
	}
	s->lines++;
	return size * count;
}

static size_t conversation_drop_content(char *data UNUSED, size_t size, size_t count, void *user)
{
	struct conversation_state *s = user;
	s->received += size * count;
	return s->received > s->conversation->request.max_bytes ? 0 : size * count;
}

/* libcurl does not say whether a timeout came before or after the TCP handshake. */
static int conversation_close_socket(void *user, curl_socket_t fd)
{
	struct conversation_state *s = user;
	struct sockaddr_storage peer;
	socklen_t len = sizeof(peer);
	s->was_connected |= getpeername(fd, (struct sockaddr *)&peer, &len) == 0;
	return close(fd);
}

static bool conversation_set_up(struct conversation_state *s)
{
	const struct conversation *c = s->conversation;
	const struct libcurl *curl = s->curl;
	CURL *easy = s->easy;
	/* FTP would list a directory, and POP3 would wait for lines that its NOOP does not have. */
	const long has_no_content =
		c->protocol == SCHEME_FTP || (c->protocol == SCHEME_POP3 && !s->is_logged_in);
	const long tls = c->needs_tls ? CURLUSESSL_ALL : CURLUSESSL_NONE;
	bool good = libcurl_set_up(easy, &c->request);
	good &= curl->easy_setopt(easy, CURLOPT_USE_SSL, tls) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_NOBODY, has_no_content) == CURLE_OK;
	curl->easy_setopt(easy, CURLOPT_FAILONERROR, 1L);
	curl->easy_setopt(easy, CURLOPT_ERRORBUFFER, s->error);
	curl->easy_setopt(easy, CURLOPT_HEADERFUNCTION, conversation_take_line);
	curl->easy_setopt(easy, CURLOPT_HEADERDATA, s);
	curl->easy_setopt(easy, CURLOPT_WRITEFUNCTION, conversation_drop_content);
	curl->easy_setopt(easy, CURLOPT_WRITEDATA, s);
	curl->easy_setopt(easy, CURLOPT_CLOSESOCKETFUNCTION, conversation_close_socket);
	curl->easy_setopt(easy, CURLOPT_CLOSESOCKETDATA, s);
	return good;
}

/* Each command is a transfer, and libcurl keeps the connection between them. */
static CURLcode conversation_send_all(struct conversation_state *s)
{
	const int64_t deadline_ms = clock_mono_ms() + s->conversation->request.timeout_ms;
	const char *const *commands = s->conversation->commands;
	CURLcode result;
	do {
		s->curl->easy_setopt(s->easy, CURLOPT_CUSTOMREQUEST, commands[s->sent]);
		s->curl->easy_setopt(s->easy, CURLOPT_TIMEOUT_MS,
				     (long)MAX(deadline_ms - clock_mono_ms(), 1));
		result = s->curl->easy_perform(s->easy);
	} while (result == CURLE_OK && commands[s->sent] != NULL && commands[++s->sent] != NULL);
	return result;
}

/* A server whose user database is down says so with a 4xx, or with a code of RFC 5530 or 3206. */
static enum conversation_end conversation_judge_denial(const struct conversation_state *s,
						       struct error *why)
{
	const char *code = strchrnul(s->complaint, '[');
	if (s->complaint[0] == '4' || text_has_prefix_of("[UNAVAILABLE]|[SYS/|[SERVERBUG]", code)) {
		error_set(why, "the server cannot check logins");
		return CONVERSATION_FAILED;
	}
	/* Another probe has the mailbox, so the password was right. */
	if (text_has_prefix_of("[IN-USE]|[INUSE]", code))
		return CONVERSATION_SUCCEEDED;
	return CONVERSATION_REJECTED;
}

static enum conversation_end conversation_judge(const struct conversation_state *s, CURLcode result,
						struct error *why)
{
	long status = 0;
	long os_error = 0;
	s->curl->easy_getinfo(s->easy, CURLINFO_RESPONSE_CODE, &status);
	s->curl->easy_getinfo(s->easy, CURLINFO_OS_ERRNO, &os_error);
	error_set(why, "%s",
		  s->may_quote ? s->complaint
			       : text_if_empty(s->error, s->curl->easy_strerror(result)));
	switch ((int)result) {
	case CURLE_OK:
		/* libcurl skips the login if an SMTP server offers none. */
		error_set(why, "the server offers no login");
		return s->conversation->protocol == SCHEME_SMTP && !s->is_logged_in
			       ? CONVERSATION_FAILED
			       : CONVERSATION_SUCCEEDED;
	case CURLE_WRITE_ERROR: return CONVERSATION_SUCCEEDED; /* the content is only too long */
	case CURLE_LOGIN_DENIED: return conversation_judge_denial(s, why);
	case CURLE_HTTP_RETURNED_ERROR:
		error_set(why, "HTTP %ld", status);
		return status == HTTP_UNAUTHORIZED || status == HTTP_FORBIDDEN
			       ? CONVERSATION_REJECTED
			       : CONVERSATION_FAILED;
	case CURLE_OPERATION_TIMEDOUT:
		error_set(why, "timed out");
		return s->was_connected ? CONVERSATION_TIMED_OUT : CONVERSATION_UNREACHED;
	case CURLE_COULDNT_CONNECT:
		if (os_error == 0) /* libldap has lost the connection */
			return CONVERSATION_FAILED;
		error_set(why, "%s", strerror((int)os_error));
		return os_error == ECONNREFUSED ? CONVERSATION_REFUSED : CONVERSATION_UNREACHED;
	case CURLE_UNSUPPORTED_PROTOCOL:
	case CURLE_NOT_BUILT_IN:
	case CURLE_URL_MALFORMAT:
	case CURLE_SSL_CACERT_BADFILE: return CONVERSATION_IMPOSSIBLE;
	default: return CONVERSATION_FAILED;
	}
}

enum conversation_end conversation_hold(const struct conversation *conversation, struct error *why)
{
	struct conversation_state s = { .conversation = conversation,
					.curl = libcurl_load(why),
					.is_logged_in = conversation->request.user == NULL };
	if (s.curl == NULL)
		return CONVERSATION_IMPOSSIBLE;
	s.easy = s.curl->easy_init();
	const bool is_ready = s.easy != NULL && conversation_set_up(&s);
	const enum conversation_end end = conversation_judge(
		&s, is_ready ? conversation_send_all(&s) : CURLE_NOT_BUILT_IN, why);
	s.curl->easy_cleanup(s.easy);
	return end;
}
