/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A single-threaded HTTP server on libmicrohttpd, with limits that keep slow clients harmless. */

#include "cli/serve/server.h"

#include <errno.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/socket.h>
#include <unistd.h>

#include <microhttpd.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/labels.h"
#include "base/library.h"
#include "base/mem.h"
#include "base/text.h"
#include "cli/serve/access.h"
#include "cli/serve/body.h"
#include "cli/serve/peer.h"

/* RHEL 8 has libmicrohttpd 0.9.59. */
#if MHD_VERSION >= 0x00097002
typedef enum MHD_Result server_result;
#else
typedef int server_result;
#endif
#define SERVER_SHARES_BODIES (MHD_VERSION >= 0x00096100)
#if SERVER_SHARES_BODIES
#define MHD_FROM_BUFFER(F) F(MHD_, create_response_from_buffer_with_free_callback)
#else
#define MHD_FROM_BUFFER(F) F(MHD_, create_response_from_buffer)
#endif

/* libmicrohttpd is loaded only to serve: it brings GnuTLS, which would slow down the start of everything else. Its functions
 * are called as mhd->run() and so on. */
#define MHD_FUNCTIONS(F) \
	F(MHD_, add_response_header) \
	F(MHD_, create_response_from_callback) \
	MHD_FROM_BUFFER(F) \
	F(MHD_, destroy_response) \
	F(MHD_, get_connection_info) \
	F(MHD_, get_connection_values) \
	F(MHD_, get_daemon_info) \
	F(MHD_, get_timeout) \
	F(MHD_, lookup_connection_value) \
	F(MHD_, queue_response) \
	F(MHD_, resume_connection) \
	F(MHD_, run) \
	F(MHD_, start_daemon) \
	F(MHD_, stop_daemon) \
	F(MHD_, suspend_connection)

struct mhd {
	MHD_FUNCTIONS(LIBRARY_MEMBER)
};

/* libmicrohttpd still counts connections that are being ended. */
#define ENDING_CLIENTS 56

/* Bytes of a stream that are read at once. */
#define STREAM_PIECE 16384

struct client {
	TAILQ_ENTRY(client) entry;
	int fd;
	int64_t since_ms; /* when it connected, sent its request, or got its answer */
	bool listens; /* to a stream: it is not in the list of clients */
};

/* A client that reads a stream. */
struct listener {
	LIST_ENTRY(listener) entry;
	struct server *server;
	struct MHD_Connection *connection;
	void *stream;
	bool sleeps; /* suspended until there is more */
	bool gone; /* hung up, and not counted any more */
};

struct server {
	qb_loop_t *loop;
	const struct mhd *mhd;
	struct MHD_Daemon *daemon;
	struct server_options options;
	int epoll_fd;
	bool timer_armed;
	qb_loop_timer_handle timer;
	TAILQ_HEAD(, client) clients; /* sorted by since_ms, the oldest first */
	size_t client_count;
	LIST_HEAD(, listener) listeners;
	size_t listener_count;
	bool ends;
	char url[LISTEN_ADDRESS_SIZE + 16];
	char why[256]; /* reason why it did not start */
};

/* Clients. */

static void server_client_unlink(struct server *server, struct client *client)
{
	TAILQ_REMOVE(&server->clients, client, entry);
	server->client_count--;
}

static void server_client_link(struct server *server, struct client *client)
{
	client->since_ms = clock_mono_ms();
	TAILQ_INSERT_TAIL(&server->clients, client, entry);
	server->client_count++;
}

/* libmicrohttpd closes a connection that was shut down. */
static void server_client_end(struct server *server, struct client *client)
{
	shutdown(client->fd, SHUT_RDWR);
	server_client_unlink(server, client);
	client->fd = -1;
}

static int server_socket(const struct server *server, struct MHD_Connection *connection)
{
	return server->mhd->get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)
		->connect_fd;
}

static void server_on_connection(void *user, struct MHD_Connection *connection, void **context,
				 enum MHD_ConnectionNotificationCode what)
{
	struct server *server = user;
	struct client *client = *context;
	if (what == MHD_CONNECTION_NOTIFY_CLOSED) {
		if (client != NULL && client->fd != -1 && !client->listens)
			server_client_unlink(server, client);
		free(client);
		*context = NULL;
		return;
	}
	if (server->client_count >= SERVER_CLIENTS)
		server_client_end(server, TAILQ_FIRST(&server->clients));
	client = xcalloc(1, sizeof(*client));
	client->fd = server_socket(server, connection);
	server_client_link(server, client);
	*context = client;
}

static struct client *server_client(const struct server *server, struct MHD_Connection *connection)
{
	const union MHD_ConnectionInfo *info =
		server->mhd->get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
	struct client *client = info == NULL ? NULL : info->socket_context;
	return client == NULL || client->fd == -1 ? NULL : client;
}

/* Restarts the client's time limit for its next step. */
static void server_client_restart_time(struct server *server, struct MHD_Connection *connection)
{
	struct client *client = server_client(server, connection);
	if (client == NULL)
		return;
	if (!client->listens)
		server_client_unlink(server, client);
	client->listens = false;
	server_client_link(server, client);
}

/* Called when a request was answered or aborted. */
static void server_on_completed(void *user, struct MHD_Connection *connection,
				void **context UNUSED, enum MHD_RequestTerminationCode how UNUSED)
{
	server_client_restart_time(user, connection);
}

/* Answers. */

#if SERVER_SHARES_BODIES
static void server_drop_body(void *data)
{
	body_drop(body_of_data(data));
}

static struct MHD_Response *server_response_new(const struct mhd *mhd, struct body *page,
						size_t len)
{
	struct MHD_Response *response = mhd->create_response_from_buffer_with_free_callback(
		len, body_keep(page)->data, server_drop_body);
	if (response == NULL)
		body_drop(page);
	return response;
}
#else
static struct MHD_Response *server_response_new(const struct mhd *mhd, struct body *page,
						size_t len)
{
	return mhd->create_response_from_buffer(len, page->data, MHD_RESPMEM_MUST_COPY);
}
#endif

/* `more` and `value`: a header for this answer only, or NULL. */
static server_result server_send_page(const struct server *server,
				      struct MHD_Connection *connection, unsigned status,
				      struct body *page, const char *more, const char *value)
{
	const struct mhd *mhd = server->mhd;
	bool empty = status == MHD_HTTP_NOT_MODIFIED;
	struct MHD_Response *response = server_response_new(mhd, page, empty ? 0 : page->len);
	if (response == NULL)
		return MHD_NO;
	const char *const headers[][2] = {
		{ "Content-Type", page->type },
		{ "Content-Security-Policy", page->policy },
		{ "ETag", page->tag },
		{ page->is_packed ? "Content-Encoding" : NULL, "gzip" },
		{ "Cache-Control", "no-store" },
		{ "X-Content-Type-Options", "nosniff" },
		{ "Referrer-Policy", "no-referrer" },
		{ "Cross-Origin-Resource-Policy", "same-origin" },
		{ more, value },
	};
	for (size_t i = 0; i < ARRAY_SIZE(headers); i++) {
		if (headers[i][0] != NULL)
			mhd->add_response_header(response, headers[i][0], headers[i][1]);
	}
	server_result result = mhd->queue_response(connection, status, response);
	mhd->destroy_response(response);
	return result;
}

static server_result server_refuse(const struct server *server, struct MHD_Connection *connection,
				   unsigned status, const char *text, const char *more,
				   const char *value)
{
	struct body *page =
		body_new("text/plain; charset=utf-8", "default-src 'none'", text, strlen(text));
	server_result result = server_send_page(server, connection, status, page, more, value);
	body_drop(page);
	return result;
}

static const char *server_header(const struct server *server, struct MHD_Connection *connection,
				 const char *name)
{
	return server->mhd->lookup_connection_value(connection, MHD_HEADER_KIND, name);
}

static const char *server_argument(const struct server *server, struct MHD_Connection *connection,
				   const char *name)
{
	const char *value =
		server->mhd->lookup_connection_value(connection, MHD_GET_ARGUMENT_KIND, name);
	return text_or(value, "");
}

/* Further labels are ignored. */
#define LABELS_MAX 16

struct arguments {
	struct label items[LABELS_MAX];
	size_t count;
};

static server_result server_on_argument(void *user, enum MHD_ValueKind kind UNUSED,
					const char *name, const char *value)
{
	struct arguments *arguments = user;
	if (!text_is_empty(value) && label_is_name(name) && strlen(value) <= LABEL_VALUE_MAX &&
	    arguments->count < LABELS_MAX)
		arguments->items[arguments->count++] = (struct label){ name, value };
	return MHD_YES;
}

/* Streams. */

static void server_listener_free(void *user)
{
	struct listener *listener = user;
	struct server *server = listener->server;
	LIST_REMOVE(listener, entry);
	server->listener_count -= !listener->gone;
	server->options.streams.close(listener->stream);
	free(listener);
}

/* Suspends a client without new data, so that it costs no time. */
static ssize_t server_read_stream(void *user, uint64_t at UNUSED, char *out, size_t len)
{
	struct listener *listener = user;
	const struct server *server = listener->server;
	if (server->ends || listener->gone)
		return MHD_CONTENT_READER_END_OF_STREAM;
	size_t n = server->options.streams.read(listener->stream, out, len);
	if (n == SERVER_STREAM_ENDS)
		return MHD_CONTENT_READER_END_OF_STREAM;
	if (n == 0) {
		listener->sleeps = true;
		server->mhd->suspend_connection(listener->connection);
	}
	return (ssize_t)n;
}

static server_result server_send_stream(struct server *server, struct MHD_Connection *connection,
					void *stream)
{
	const struct mhd *mhd = server->mhd;
	struct listener *listener = xcalloc(1, sizeof(*listener));
	*listener =
		(struct listener){ .server = server, .connection = connection, .stream = stream };
	LIST_INSERT_HEAD(&server->listeners, listener, entry);
	server->listener_count++;
	struct MHD_Response *response = mhd->create_response_from_callback(
		MHD_SIZE_UNKNOWN, STREAM_PIECE, server_read_stream, listener, server_listener_free);
	if (response == NULL) {
		server_listener_free(listener);
		return MHD_NO;
	}
	mhd->add_response_header(response, "Content-Type", "application/octet-stream");
	mhd->add_response_header(response, "Cache-Control", "no-store");
	mhd->add_response_header(response, "X-Content-Type-Options", "nosniff");
	/* A stream has no end, so the client's time limit is lifted. */
	struct client *client = server_client(server, connection);
	if (client != NULL && !client->listens) {
		server_client_unlink(server, client);
		client->listens = true;
	}
	server_result result = mhd->queue_response(connection, MHD_HTTP_OK, response);
	mhd->destroy_response(response);
	return result;
}

static void server_wake_all(struct server *server)
{
	struct listener *listener;
	LIST_FOREACH (listener, &server->listeners, entry) {
		if (listener->sleeps)
			server->mhd->resume_connection(listener->connection);
		listener->sleeps = false;
	}
}

/* libmicrohttpd does not notice when a suspended client hangs up: finds those clients when their places are needed. */
static void server_drop_gone_listeners(struct server *server)
{
	struct listener *listener;
	LIST_FOREACH (listener, &server->listeners, entry) {
		const struct client *client = server_client(server, listener->connection);
		struct pollfd end = { .fd = client == NULL ? -1 : client->fd, .events = POLLRDHUP };
		if (!listener->sleeps || poll(&end, 1, 0) != 1)
			continue;
		listener->gone = true;
		listener->sleeps = false;
		server->listener_count--;
		server->mhd->resume_connection(listener->connection);
	}
}

/* Answers a request for a stream. Returns false if the path is not that of a stream. */
static bool server_answer_stream(struct server *server, struct MHD_Connection *connection,
				 const struct server_query *query, server_result *result)
{
	const struct server_streams *streams = &server->options.streams;
	struct error why = { "" };
	unsigned status = 0;
	void *stream =
		streams->open == NULL ? NULL : streams->open(streams->user, query, &status, &why);
	/* It would discard each diagnosis that has a newer word, and could then report OK. */
	if (stream != NULL &&
	    text_has_prefix(server_header(server, connection, "User-Agent"), "holter/0.")) {
		streams->close(stream);
		stream = NULL;
		status = MHD_HTTP_UPGRADE_REQUIRED;
		error_set(&why, "upgrade holter on the following host: a build before 1.0 cannot "
				"read this recording");
	}
	if (stream != NULL && server->listener_count >= SERVER_LISTENERS)
		server_drop_gone_listeners(server);
	if (stream != NULL && server->listener_count >= SERVER_LISTENERS) {
		streams->close(stream);
		stream = NULL;
		status = MHD_HTTP_SERVICE_UNAVAILABLE;
		error_set(&why, "%d clients are already following this host's recordings",
			  SERVER_LISTENERS);
	}
	if (stream != NULL)
		*result = server_send_stream(server, connection, stream);
	else if (status != 0)
		*result = server_refuse(server, connection, status, why.text, NULL, NULL);
	return stream != NULL || status != 0;
}

static server_result server_answer(struct server *server, struct MHD_Connection *connection,
				   const char *path)
{
	const char *login = server->options.login;
	if (server->options.listen->loopback &&
	    !access_host_is_local(server_header(server, connection, "Host")))
		return server_refuse(server, connection, MHD_HTTP_FORBIDDEN,
				     "this server only accepts requests addressed to localhost\n",
				     NULL, NULL);
	if (login != NULL &&
	    !access_is_allowed(login, server_header(server, connection, "Authorization")))
		return server_refuse(server, connection, MHD_HTTP_UNAUTHORIZED,
				     "user name and password required\n", "WWW-Authenticate",
				     "Basic realm=\"holter\", charset=\"UTF-8\"");

	const char *known = server_header(server, connection, "If-None-Match");
	struct arguments arguments = { .count = 0 };
	server->mhd->get_connection_values(connection, MHD_GET_ARGUMENT_KIND, server_on_argument,
					   &arguments);
	const struct labels labels = { .items = arguments.items, .count = arguments.count };
	const struct server_query query = {
		.path = path,
		.labels = &labels,
		.after = server_argument(server, connection, "after"),
		.since = server_argument(server, connection, "since"),
		.incident = server_argument(server, connection, "incident"),
		.details = text_if_empty(server_argument(server, connection, "details"), NULL),
		.accept = text_or(server_header(server, connection, "Accept"), ""),
		.is_stranger = login == NULL && !peer_is_trusted(server_socket(server, connection)),
	};
	server_result result;
	if (server_answer_stream(server, connection, &query, &result))
		return result;
	unsigned status = MHD_HTTP_OK;
	struct body *page = server->options.find(server->options.user, &query, &status);
	if (status == MHD_HTTP_OK &&
	    access_accepts_gzip(server_header(server, connection, "Accept-Encoding")))
		page = body_packed(page);
	if (status == MHD_HTTP_OK && text_contains(known, page->tag))
		status = MHD_HTTP_NOT_MODIFIED;
	return server_send_page(server, connection, status, page, "Vary",
				"Accept, Accept-Encoding");
}

static server_result server_on_request(void *user, struct MHD_Connection *connection,
				       const char *path, const char *method,
				       const char *version UNUSED, const char *data UNUSED,
				       size_t *len, void **context)
{
	static char seen;
	struct server *server = user;
	if (*context == NULL)
		server_client_restart_time(server, connection);
	if (strcmp(method, MHD_HTTP_METHOD_GET) != 0 && strcmp(method, MHD_HTTP_METHOD_HEAD) != 0)
		return server_refuse(server, connection, MHD_HTTP_METHOD_NOT_ALLOWED,
				     "holter serve is read-only: use GET or HEAD\n", "Allow",
				     "GET, HEAD");
	/* The first call is for the headers alone, later ones for each piece of the request's body, which is ignored. */
	if (*context == NULL || *len > 0) {
		*context = &seen;
		*len = 0;
		return MHD_YES;
	}
	return server_answer(server, connection, path);
}

/* The loop. */

static void server_arm(struct server *server);

static void server_run(struct server *server)
{
	server->mhd->run(server->daemon);
	server_arm(server);
}

static void server_timer_due(void *data)
{
	struct server *server = data;
	server->timer_armed = false;
	server_run(server);
}

static void server_arm(struct server *server)
{
	MHD_UNSIGNED_LONG_LONG wait_ms;
	if (server->timer_armed)
		qb_loop_timer_del(server->loop, server->timer);
	server->timer_armed = server->mhd->get_timeout(server->daemon, &wait_ms) == MHD_YES;
	if (server->timer_armed)
		qb_loop_timer_add(server->loop, QB_LOOP_MED, wait_ms * 1000000, server,
				  server_timer_due, &server->timer);
}

static int32_t server_ready(int32_t fd UNUSED, int32_t events UNUSED, void *data)
{
	server_run(data);
	return 0;
}

void server_wake(struct server *server)
{
	server_wake_all(server);
	server_run(server);
}

void server_tick(struct server *server)
{
	int64_t now_ms = clock_mono_ms();
	struct client *oldest;
	while ((oldest = TAILQ_FIRST(&server->clients)) != NULL &&
	       now_ms - oldest->since_ms > SERVER_REQUEST_MS)
		server_client_end(server, oldest);
}

/* Returns advice for a failed bind(); ha_cluster_exporter uses the same port. */
static const char *server_listen_hint(int number)
{
	switch (number) {
	case EADDRINUSE: return "; choose another port with --listen";
	case EACCES: return "; ports below 1024 require root";
	case EADDRNOTAVAIL: return "; this host has no such address";
	default: return "";
	}
}

static int server_listen_on(const struct listen_address *listen_address, struct error *err)
{
	char text[LISTEN_ADDRESS_SIZE];
	const struct sockaddr_storage *address = &listen_address->address;
	int on = 1;
	int off = 0;
	int fd = socket(address->ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (fd != -1 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) == 0 &&
	    (address->ss_family != AF_INET6 ||
	     setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof(off)) == 0) &&
	    bind(fd, (const struct sockaddr *)address, listen_address->len) == 0 &&
	    listen(fd, SOMAXCONN) == 0)
		return fd;
	int number = errno;
	error_set(err, "cannot listen on %s: %s%s", access_address_text(address, text),
		  strerror(number), server_listen_hint(number));
	if (fd != -1)
		close(fd);
	return -1;
}

/* Keeps libmicrohttpd's reason for a failed start. Later messages are about single clients, and are ignored. */
static PRINTF_LIKE(2, 0) void server_on_log(void *user, const char *format, va_list args)
{
	struct server *server = user;
	if (server->daemon == NULL && server->why[0] == '\0')
		vsnprintf(server->why, sizeof(server->why), format, args);
}

static struct MHD_Daemon *server_start(struct server *server, int fd)
{
	const struct server_options *options = &server->options;
	unsigned flags = MHD_USE_EPOLL | MHD_USE_ERROR_LOG | MHD_ALLOW_SUSPEND_RESUME |
			 (options->certificate != NULL ? (unsigned)MHD_USE_TLS : 0);
	struct MHD_OptionItem tls[] = {
		{ MHD_OPTION_HTTPS_MEM_CERT, 0, (void *)(uintptr_t)options->certificate },
		{ MHD_OPTION_HTTPS_MEM_KEY, 0, (void *)(uintptr_t)options->key },
		{ MHD_OPTION_END, 0, NULL },
	};
	return server->mhd->start_daemon(
		flags, 0, NULL, NULL, server_on_request, server, MHD_OPTION_EXTERNAL_LOGGER,
		server_on_log, server, MHD_OPTION_LISTEN_SOCKET, fd, MHD_OPTION_CONNECTION_LIMIT,
		(unsigned)(SERVER_CLIENTS + SERVER_LISTENERS + ENDING_CLIENTS),
		MHD_OPTION_CONNECTION_TIMEOUT, SERVER_IDLE_S, MHD_OPTION_CONNECTION_MEMORY_LIMIT,
		(size_t)SERVER_HEADER_BYTES, MHD_OPTION_NOTIFY_CONNECTION, server_on_connection,
		server, MHD_OPTION_NOTIFY_COMPLETED, server_on_completed, server, MHD_OPTION_ARRAY,
		options->certificate != NULL ? tls : &tls[2], MHD_OPTION_END);
}

struct server *server_new(qb_loop_t *loop, const struct server_options *options, struct error *err)
{
	static const char *const files[] = { "libmicrohttpd.so.12", "libmicrohttpd.so", NULL };
	static const char *const functions[] = { MHD_FUNCTIONS(LIBRARY_SYMBOL) NULL };
	static struct mhd table;
	const struct mhd *mhd = library_load("libmicrohttpd", files, functions, &table, err);
	int fd = mhd == NULL ? -1 : server_listen_on(options->listen, err);
	if (fd == -1)
		return NULL;
	struct server *server = xcalloc(1, sizeof(*server));
	*server = (struct server){
		.loop = loop,
		.mhd = mhd,
		.options = *options,
	};
	TAILQ_INIT(&server->clients);
	struct sockaddr_storage address = options->listen->address;
	socklen_t len = sizeof(address);
	char text[LISTEN_ADDRESS_SIZE];
	getsockname(fd, (struct sockaddr *)&address, &len);
	snprintf(server->url, sizeof(server->url), "http%s://%s/",
		 options->certificate != NULL ? "s" : "", access_address_text(&address, text));
	server->daemon = server_start(server, fd);
	if (server->daemon == NULL) {
		server->why[strcspn(server->why, "\n")] = '\0';
		error_set(err, "cannot start the server: %s",
			  text_if_empty(server->why, "libmicrohttpd reported no reason"));
		free(server);
		return NULL;
	}
	server->epoll_fd = mhd->get_daemon_info(server->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;
	qb_loop_poll_add(loop, QB_LOOP_MED, server->epoll_fd, POLLIN, server, server_ready);
	server_arm(server);
	return server;
}

void server_free(struct server *server)
{
	if (server == NULL)
		return;
	qb_loop_poll_del(server->loop, server->epoll_fd);
	if (server->timer_armed)
		qb_loop_timer_del(server->loop, server->timer);
	/* No connection may be suspended when libmicrohttpd stops. */
	server->ends = true;
	server_wake_all(server);
	server->mhd->stop_daemon(server->daemon);
	free(server);
}

const char *server_url(const struct server *server)
{
	return server->url;
}
