/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads libcurl, and sets the options that every transfer has. */

#include "config.h"

#include "base/io/libcurl.h"

#include <unistd.h>

#include "base/program.h"

static struct libcurl table;

const struct libcurl *libcurl_load(struct error *err)
{
	/* As Debian calls the builds with OpenSSL and with GnuTLS; elsewhere there is the first alone. */
	static const char *const files[] = { "libcurl.so.4", "libcurl-gnutls.so.4", NULL };
	static const char *const functions[] = { LIBCURL_FUNCTIONS(LIBRARY_SYMBOL) NULL };
	return library_load("libcurl", files, functions, &table, err);
}

/* The static tarball has Debian's libcurl, which knows only the first of these. */
static const char *libcurl_find_ca_bundle(void)
{
	static const char *const paths[] = { "/etc/ssl/certs/ca-certificates.crt",
					     "/etc/pki/tls/certs/ca-bundle.crt",
					     "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
					     "/etc/ssl/ca-bundle.pem", NULL };
	const char *const *path = paths;
	while (*path != NULL && access(*path, R_OK) == -1)
		path++;
	return *path != NULL ? *path : paths[0];
}

bool libcurl_set_up(CURL *easy, const struct request *request)
{
	const struct libcurl *curl = &table;
	bool good = curl->easy_setopt(easy, CURLOPT_URL, request->target) == CURLE_OK;
	long verify = request->tls_insecure ? 0 : 1;
	good &= curl->easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, verify) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, verify * 2) == CURLE_OK;
	if (request->ca_file != NULL) { /* this one and not the system's too */
		good &= curl->easy_setopt(easy, CURLOPT_CAINFO, request->ca_file) == CURLE_OK;
		good &= curl->easy_setopt(easy, CURLOPT_CAPATH, NULL) == CURLE_OK;
	} else if (program_bundle() != NULL) {
		good &= curl->easy_setopt(easy, CURLOPT_CAINFO, libcurl_find_ca_bundle()) ==
			CURLE_OK;
	}
	if (request->cert != NULL)
		good &= curl->easy_setopt(easy, CURLOPT_SSLCERT, request->cert) == CURLE_OK;
	if (request->key != NULL)
		good &= curl->easy_setopt(easy, CURLOPT_SSLKEY, request->key) == CURLE_OK;
	/* Without a passphrase the TLS library would ask for one on the terminal, and wait. */
	if (request->cert != NULL)
		good &= curl->easy_setopt(easy, CURLOPT_KEYPASSWD, "") == CURLE_OK;
	if (request->user != NULL) {
		good &= curl->easy_setopt(easy, CURLOPT_HTTPAUTH, CURLAUTH_BASIC) == CURLE_OK;
		good &= curl->easy_setopt(easy, CURLOPT_USERNAME, request->user) == CURLE_OK;
	}
	if (request->user != NULL && request->password != NULL)
		good &= curl->easy_setopt(easy, CURLOPT_PASSWORD, request->password) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_USERAGENT, PACKAGE "/" VERSION) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 0L) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_NOSIGNAL, 1L) == CURLE_OK;
	/* The environment's proxies are for the outside world. */
	good &= curl->easy_setopt(easy, CURLOPT_PROXY, "") == CURLE_OK;
	return good;
}
