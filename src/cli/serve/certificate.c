/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks a TLS certificate and its key, to explain why HTTPS cannot start. */

#include "cli/serve/certificate.h"

#include <string.h>

#include <gnutls/gnutls.h>
#include <gnutls/x509.h>

#include "base/library.h"

#define FUNCTIONS(F) \
	F(gnutls_, certificate_allocate_credentials) \
	F(gnutls_, certificate_free_credentials) \
	F(gnutls_, certificate_set_x509_key_mem) \
	F(gnutls_, strerror) \
	F(gnutls_, x509_crt_deinit) \
	F(gnutls_, x509_crt_get_activation_time) \
	F(gnutls_, x509_crt_get_dn) \
	F(gnutls_, x509_crt_get_expiration_time) \
	F(gnutls_, x509_crt_import) \
	F(gnutls_, x509_crt_init) \
	F(gnutls_, x509_privkey_deinit) \
	F(gnutls_, x509_privkey_import) \
	F(gnutls_, x509_privkey_init)

struct tls {
	FUNCTIONS(LIBRARY_MEMBER)
};

static const struct tls *certificate_load(void)
{
	static const char *const files[] = { "libgnutls.so.30", "libgnutls.so", NULL };
	static const char *const functions[] = { FUNCTIONS(LIBRARY_SYMBOL) NULL };
	static struct tls table;
	return library_load("GnuTLS", files, functions, &table, NULL);
}

/* GnuTLS does not change the text. */
static gnutls_datum_t certificate_datum(const char *text)
{
	return (gnutls_datum_t){ (unsigned char *)(uintptr_t)text, (unsigned)strlen(text) };
}

static int certificate_read_certificate(const struct tls *tls, const gnutls_datum_t *text)
{
	gnutls_x509_crt_t certificate;
	int status = tls->x509_crt_init(&certificate);
	if (status < 0)
		return status;
	status = tls->x509_crt_import(certificate, text, GNUTLS_X509_FMT_PEM);
	tls->x509_crt_deinit(certificate);
	return status;
}

static int certificate_read_key(const struct tls *tls, const gnutls_datum_t *text)
{
	gnutls_x509_privkey_t key;
	int status = tls->x509_privkey_init(&key);
	if (status < 0)
		return status;
	status = tls->x509_privkey_import(key, text, GNUTLS_X509_FMT_PEM);
	tls->x509_privkey_deinit(key);
	return status;
}

static int certificate_read_pair(const struct tls *tls, const gnutls_datum_t *certificate,
				 const gnutls_datum_t *key)
{
	gnutls_certificate_credentials_t credentials;
	int status = tls->certificate_allocate_credentials(&credentials);
	if (status < 0)
		return status;
	status = tls->certificate_set_x509_key_mem(credentials, certificate, key,
						   GNUTLS_X509_FMT_PEM);
	tls->certificate_free_credentials(credentials);
	return status;
}

bool certificate_check(const char *certificate, const char *key, struct error *err)
{
	const struct tls *tls = certificate_load();
	const gnutls_datum_t pem[] = { certificate_datum(certificate), certificate_datum(key) };
	int status;
	if (tls == NULL)
		return true; /* the start of the server will report the mistake */
	if ((status = certificate_read_certificate(tls, &pem[0])) < 0)
		return error_set(err, "tls-cert contains no PEM certificate: %s",
				 tls->strerror(status));
	if (strstr(key, "ENCRYPTED") != NULL)
		return error_set(err, "the key in tls-key is encrypted: holter serve needs a key "
				      "without a passphrase");
	if ((status = certificate_read_key(tls, &pem[1])) < 0)
		return error_set(err, "tls-key contains no PEM key: %s", tls->strerror(status));
	if ((status = certificate_read_pair(tls, &pem[0], &pem[1])) ==
	    GNUTLS_E_CERTIFICATE_KEY_MISMATCH)
		return error_set(err,
				 "the key in tls-key does not match the certificate in tls-cert");
	return status >= 0 ||
	       error_set(err, "cannot use tls-cert and tls-key: %s", tls->strerror(status));
}

bool certificate_read(const char *certificate, int64_t *from_ms, int64_t *until_ms,
		      char subject[CERTIFICATE_SUBJECT_SIZE])
{
	const struct tls *tls = certificate_load();
	const gnutls_datum_t pem = certificate_datum(certificate);
	gnutls_x509_crt_t read;
	size_t size = CERTIFICATE_SUBJECT_SIZE;
	if (tls == NULL || tls->x509_crt_init(&read) < 0)
		return false;
	bool ok = tls->x509_crt_import(read, &pem, GNUTLS_X509_FMT_PEM) >= 0;
	if (ok) {
		*from_ms = (int64_t)tls->x509_crt_get_activation_time(read) * 1000;
		*until_ms = (int64_t)tls->x509_crt_get_expiration_time(read) * 1000;
		if (tls->x509_crt_get_dn(read, subject, &size) < 0)
			subject[0] = '\0';
	}
	tls->x509_crt_deinit(read);
	return ok && *until_ms >= 0;
}
