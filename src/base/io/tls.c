/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A nonblocking GnuTLS client for probes that switch to TLS in the middle of their protocol. */

#include "base/io/tls.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <gnutls/gnutls.h>

#include "base/library.h"
#include "base/mem.h"

#define FUNCTIONS(F) \
	F(gnutls_, bye) \
	F(gnutls_, certificate_allocate_credentials) \
	F(gnutls_, certificate_free_credentials) \
	F(gnutls_, credentials_set) \
	F(gnutls_, deinit) \
	F(gnutls_, error_is_fatal) \
	F(gnutls_, handshake) \
	F(gnutls_, init) \
	F(gnutls_, record_recv) \
	F(gnutls_, record_send) \
	F(gnutls_, set_default_priority) \
	F(gnutls_, strerror) \
	F(gnutls_, transport_set_ptr) \
	F(gnutls_, transport_set_pull_function) \
	F(gnutls_, transport_set_push_function)

static struct {
	FUNCTIONS(LIBRARY_MEMBER)
} gnutls;

struct tls_client {
	gnutls_session_t session;
	gnutls_certificate_credentials_t credentials;
	const char *request; /* NULL: it was sent */
	size_t request_len;
	/* Valid during a call. */
	const char *input;
	size_t input_len;
	struct bytes *reply;
};

static ssize_t tls_pull(void *user, void *out, size_t size)
{
	struct tls_client *client = user;
	const size_t len = MIN(size, client->input_len);
	if (len == 0) {
		errno = EAGAIN;
		return -1;
	}
	memcpy(out, client->input, len);
	client->input += len;
	client->input_len -= len;
	return (ssize_t)len;
}

static ssize_t tls_push(void *user, const void *data, size_t len)
{
	const struct tls_client *client = user;
	bytes_append(client->reply, data, len);
	return (ssize_t)len;
}

struct tls_client *tls_new(const char *request, size_t len, struct error *err)
{
	static const char *const files[] = { "libgnutls.so.30", "libgnutls.so", NULL };
	static const char *const functions[] = { FUNCTIONS(LIBRARY_SYMBOL) NULL };
	if (library_load("GnuTLS", files, functions, &gnutls, err) == NULL)
		return NULL;
	struct tls_client *client = xcalloc(1, sizeof(*client));
	*client = (struct tls_client){ .request = request, .request_len = len };
	if (gnutls.certificate_allocate_credentials(&client->credentials) < 0 ||
	    gnutls.init(&client->session, GNUTLS_CLIENT | GNUTLS_NONBLOCK) < 0) {
		client->session = NULL;
		tls_free(client);
		return error_null(err, "cannot initialize GnuTLS");
	}
	gnutls.set_default_priority(client->session);
	gnutls.credentials_set(client->session, GNUTLS_CRD_CERTIFICATE, client->credentials);
	gnutls.transport_set_ptr(client->session, client);
	gnutls.transport_set_pull_function(client->session, tls_pull);
	gnutls.transport_set_push_function(client->session, tls_push);
	return client;
}

void tls_free(struct tls_client *client)
{
	if (client == NULL)
		return;
	gnutls.deinit(client->session);
	if (client->credentials != NULL)
		gnutls.certificate_free_credentials(client->credentials);
	free(client);
}

/* Returns the bytes sent or received, 0 at the end of the session, or an error of GnuTLS. */
static int tls_step(struct tls_client *client, struct bytes *response)
{
	const char *request = client->request;
	if (request != NULL) {
		const int status = gnutls.handshake(client->session);
		if (status < 0)
			return status;
		client->request = NULL;
		return (int)gnutls.record_send(client->session, request, client->request_len);
	}
	char piece[4096];
	const ssize_t len = gnutls.record_recv(client->session, piece, sizeof(piece));
	if (len > 0)
		bytes_append(response, piece, (size_t)len);
	return (int)len;
}

bool tls_advance(struct tls_client *client, const char *data, size_t len, struct bytes *reply,
		 struct bytes *response, struct error *err)
{
	client->input = data;
	client->input_len = len;
	client->reply = reply;
	for (;;) {
		const int status = tls_step(client, response);
		if (status < 0 && gnutls.error_is_fatal(status))
			return error_set(err, "TLS: %s", gnutls.strerror(status));
		if (status == 0 || (status < 0 && client->input_len == 0))
			return true;
	}
}

void tls_close(struct tls_client *client, struct bytes *reply)
{
	client->reply = reply;
	gnutls.bye(client->session, GNUTLS_SHUT_WR);
}
