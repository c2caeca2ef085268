/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "config.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "base/bytes.h"
#include "base/hash.h"
#include "base/io/io_job.h"
#include "base/io/libcurl.h"
#include "base/io/list.h"
#include "base/io/resolve.h"
#include "base/io/url.h"
#include "base/io/wait.h"
#include "base/mem.h"
#include "base/size.h"

/* Of a connection that stays, and on which little comes. */
#define SMALL_BUFFER 4096

/* The least that libcurl accepts. It sends a request over TLS through this buffer, and keeps it until the transfer ends. */
#define SMALL_UPLOAD_BUFFER 16384L

static const struct libcurl *curl; /* loaded by the check of the first request */

/* All transfers of an engine. */
struct http {
	struct io *io;
	CURLM *multi;
	struct timer timer; /* libcurl's */
	struct timer more; /* the next turn of serve() */
	unsigned turn;
};

/* libcurl's callbacks must not call libcurl, but ours may start and cancel requests. So what arrives is
 * put down here and handed on when libcurl has returned. */
struct transfer {
	struct io_job *job;
	CURL *easy;
	struct curl_slist *addresses;
	struct curl_slist *connect_to;
	struct resolve *resolve;
	struct url_target target;
	struct bytes arrived;
	size_t given; /* of them */
	size_t total;
	bool too_large;
	bool head_ended;
	bool over;
	CURLcode result; /* once it is over */
	unsigned served; /* the turn in which it was served last */
	char error[CURL_ERROR_SIZE];
};

struct socket_watch {
	struct http *http;
	struct watch watch;
};

static bool http_check(const struct request *request, struct error *err)
{
	struct url_target target;
	if (request->target == NULL)
		return error_set(err, "the request has no URL");
	curl = libcurl_load(err);
	return curl != NULL && url_parse(request->target, &target, err);
}

static void fill_outcome(const struct transfer *transfer, struct outcome *outcome)
{
	long status = 0;
	const char *type = NULL;
	curl->easy_getinfo(transfer->easy, CURLINFO_RESPONSE_CODE, &status);
	curl->easy_getinfo(transfer->easy, CURLINFO_CONTENT_TYPE, &type);
	outcome->http_status = (int)status;
	for (size_t i = 0; type != NULL && i < sizeof(outcome->content_type) - 1; i++) {
		unsigned char c = (unsigned char)type[i];
		if (!isgraph(c) || c == ';')
			break;
		outcome->content_type[i] = (char)tolower(c);
	}
}

/* Ends the job of a transfer that is over. */
static void finish(const struct transfer *transfer)
{
	struct io_job *job = transfer->job;
	CURLcode result = transfer->result;
	long os_error = 0;
	curl->easy_getinfo(transfer->easy, CURLINFO_OS_ERRNO, &os_error);
	job->outcome.error = result == CURLE_OK ? 0 : (int)os_error;
	job->outcome.no_listener = job->request->is_probe && result == CURLE_COULDNT_CONNECT &&
				   os_error == ECONNREFUSED;
	job->outcome.unreached &= result == CURLE_COULDNT_CONNECT && os_error != ECONNREFUSED;
	job->outcome.lacks_ca = result == CURLE_SSL_CACERT_BADFILE;
	/* libcurl takes a connection that closes within the head for an answer without a body. */
	if (result == CURLE_OK && transfer->head_ended)
		io_job_end(job);
	else if (result == CURLE_OK)
		io_job_fail(job, TRANSPORT_FAILED, "the response header was truncated");
	else if (result == CURLE_COULDNT_CONNECT && os_error != 0)
		io_job_fail(job, TRANSPORT_FAILED, "cannot connect: %s", strerror((int)os_error));
	else if (transfer->error[0] != '\0')
		io_job_fail(job, TRANSPORT_FAILED, "%s", transfer->error);
	else
		io_job_fail(job, TRANSPORT_FAILED, "%s", curl->easy_strerror(result));
}

/* Hands on one piece of what has arrived, or the end. The job may be gone afterwards. */
static void serve_one(struct transfer *transfer)
{
	struct io_job *job = transfer->job;
	size_t left = transfer->arrived.len - transfer->given;
	if (transfer->too_large) {
		char limit[32];
		io_job_fail(job, TRANSPORT_TOO_LARGE, "more than %s",
			    size_text(job->request->max_bytes, limit, sizeof(limit)));
		return;
	}
	if (left > 0) {
		size_t len = left < IO_CHUNK ? left : IO_CHUNK;
		const char *piece = transfer->arrived.data + transfer->given;
		transfer->given += len;
		if (!io_job_data(job, piece, len))
			return;
		if (transfer->given < transfer->arrived.len)
			return;
		/* An endless answer is silent for most of its time. */
		if (job->request->endless)
			bytes_done(&transfer->arrived);
		else
			bytes_reset(&transfer->arrived);
		transfer->given = 0;
	}
	if (transfer->over)
		finish(transfer);
}

/* A transfer that has something to hand on and was not served in this turn. */
static struct transfer *next_to_serve(const struct http *http)
{
	for (const struct io_job *job = http->io->jobs; job != NULL; job = job->next) {
		struct transfer *transfer = job->kind == &http_kind ? job->state : NULL;
		if (transfer != NULL && transfer->served != http->turn &&
		    (transfer->too_large || transfer->over || transfer->arrived.len > 0))
			return transfer;
	}
	return NULL;
}

static void serve(void *user)
{
	struct http *http = user;
	struct transfer *transfer;
	http->turn++;
	while ((transfer = next_to_serve(http)) != NULL) {
		transfer->served = http->turn;
		serve_one(transfer);
	}
	http->turn++;
	if (next_to_serve(http) != NULL)
		timer_start(http->io, &http->more, 0, serve, http);
}

static void act(struct http *http, curl_socket_t fd, int events)
{
	int running = 0;
	int left = 0;
	const CURLMsg *message;
	curl->multi_socket_action(http->multi, fd, events, &running);
	while ((message = curl->multi_info_read(http->multi, &left)) != NULL) {
		struct transfer *transfer = NULL;
		if (message->msg != CURLMSG_DONE)
			continue;
		curl->easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &transfer);
		transfer->over = true;
		transfer->result = message->data.result;
	}
	serve(http);
}

static void on_timer(void *user)
{
	act(user, CURL_SOCKET_TIMEOUT, 0);
}

static int timer_wanted(CURLM *multi UNUSED, long delay_ms, void *user)
{
	struct http *http = user;
	if (delay_ms < 0)
		timer_stop(&http->timer);
	else
		timer_start(http->io, &http->timer, delay_ms, on_timer, http);
	return 0;
}

static void on_socket(void *user, int fd, uint32_t events)
{
	const struct socket_watch *socket_watch = user;
	int what = 0;
	if ((events & EPOLLIN) != 0)
		what |= CURL_CSELECT_IN;
	if ((events & EPOLLOUT) != 0)
		what |= CURL_CSELECT_OUT;
	if ((events & (EPOLLERR | EPOLLHUP)) != 0)
		what |= CURL_CSELECT_ERR;
	act(socket_watch->http, fd, what);
}

static int watch_wanted(CURL *easy, curl_socket_t fd, int what, void *user, void *assigned)
{
	struct http *http = user;
	struct socket_watch *socket_watch = assigned;
	uint32_t events = 0;
	if (what == CURL_POLL_IN || what == CURL_POLL_INOUT)
		events |= EPOLLIN;
	if (what == CURL_POLL_OUT || what == CURL_POLL_INOUT)
		events |= EPOLLOUT;

	/* libcurl waits for input only once it is connected. */
	struct transfer *transfer = NULL;
	if (what == CURL_POLL_IN)
		curl->easy_getinfo(easy, CURLINFO_PRIVATE, &transfer);
	if (transfer != NULL)
		transfer->job->outcome.unreached = false;

	if (what == CURL_POLL_REMOVE) {
		if (socket_watch != NULL)
			watch_del(http->io, &socket_watch->watch);
		free(socket_watch);
	} else if (socket_watch != NULL) {
		watch_set(http->io, &socket_watch->watch, events);
	} else {
		socket_watch = xcalloc(1, sizeof(*socket_watch));
		socket_watch->http = http;
		int rc = watch_add(http->io, &socket_watch->watch, fd, events, on_socket,
				   socket_watch);
		if (rc != 0)
			die("cannot watch a socket: %s", strerror(-rc));
		curl->multi_assign(http->multi, fd, socket_watch);
	}
	return 0;
}

/* libcurl's own sockets would be inherited by our children. */
static curl_socket_t open_socket(void *user UNUSED, curlsocktype purpose UNUSED,
				 struct curl_sockaddr *address)
{
	int fd = socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
	return fd == -1 ? CURL_SOCKET_BAD : fd;
}

/* A name that we have not looked up is not looked up by libcurl, whose resolver blocks when it is
 * cancelled. */
static int refuse_look_up(void *resolver UNUSED, void *reserved UNUSED, void *user UNUSED)
{
	return 1;
}

static size_t take_header(char *line, size_t size, size_t count, void *user)
{
	struct transfer *transfer = user;
	size_t len = size * count;
	if (len > 0 && (line[0] == '\r' || line[0] == '\n'))
		transfer->head_ended = true;
	return len;
}

static size_t take_data(char *data, size_t size, size_t count, void *user)
{
	struct transfer *transfer = user;
	size_t len = size * count;
	if (len > transfer->job->request->max_bytes - transfer->total) {
		transfer->too_large = true;
		return 0; /* an error to libcurl, since len is not 0 */
	}
	transfer->total += len;
	bytes_append(&transfer->arrived, data, len);
	return len;
}

static struct http *http_of(struct io *io)
{
	if (io->http != NULL)
		return io->http;
	if (curl->global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
		die("cannot initialize libcurl");
	struct http *http = xcalloc(1, sizeof(*http));
	http->io = io;
	http->multi = curl->multi_init();
	if (http->multi == NULL)
		die("cannot initialize libcurl");
	curl->multi_setopt(http->multi, CURLMOPT_SOCKETFUNCTION, watch_wanted);
	curl->multi_setopt(http->multi, CURLMOPT_SOCKETDATA, http);
	curl->multi_setopt(http->multi, CURLMOPT_TIMERFUNCTION, timer_wanted);
	curl->multi_setopt(http->multi, CURLMOPT_TIMERDATA, http);
	io->http = http;
	return http;
}

void http_free(struct http *http)
{
	if (http == NULL)
		return;
	curl->multi_cleanup(http->multi);
	timer_stop(&http->timer);
	timer_stop(&http->more);
	free(http);
	curl->global_cleanup();
}

static bool set_transfer(struct transfer *transfer)
{
	CURL *easy = transfer->easy;
	const struct request *request = transfer->job->request;
	bool good = libcurl_set_up(easy, request);
#if LIBCURL_VERSION_NUM >= 0x075500
	good &= curl->easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "http,https") == CURLE_OK;
#else
	good &= curl->easy_setopt(easy, CURLOPT_PROTOCOLS, CURLPROTO_HTTP | CURLPROTO_HTTPS) ==
		CURLE_OK;
#endif
	good &= curl->easy_setopt(easy, CURLOPT_PRIVATE, transfer) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_ERRORBUFFER, transfer->error) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_HEADERFUNCTION, take_header) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_HEADERDATA, transfer) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_WRITEFUNCTION, take_data) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_WRITEDATA, transfer) == CURLE_OK;
	good &= curl->easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, open_socket) == CURLE_OK;
	if (request->is_probe) {
		good &= curl->easy_setopt(easy, CURLOPT_FRESH_CONNECT, 1L) == CURLE_OK;
		good &= curl->easy_setopt(easy, CURLOPT_FORBID_REUSE, 1L) == CURLE_OK;
	}
	if (request->endless)
		good &= curl->easy_setopt(easy, CURLOPT_BUFFERSIZE, (long)SMALL_BUFFER) == CURLE_OK;
#if LIBCURL_VERSION_NUM >= 0x073e00
	/* The loaded libcurl may be older, and works without it. */
	if (request->endless)
		curl->easy_setopt(easy, CURLOPT_UPLOAD_BUFFERSIZE, SMALL_UPLOAD_BUFFER);
#endif
	return good;
}

/* Lets libcurl begin, in the next turn of the loop. False with `err`. */
static bool begin(struct transfer *transfer, struct error *err)
{
	transfer->job->outcome.unreached = transfer->job->request->is_probe;
	transfer->job->outcome.was_sent = true;
	transfer->easy = curl->easy_init();
	if (transfer->easy == NULL || !set_transfer(transfer))
		return error_set(err, "this libcurl does not support this request");
	if (transfer->addresses != NULL) {
		curl->easy_setopt(transfer->easy, CURLOPT_RESOLVE, transfer->addresses);
		curl->easy_setopt(transfer->easy, CURLOPT_CONNECT_TO, transfer->connect_to);
		curl->easy_setopt(transfer->easy, CURLOPT_RESOLVER_START_FUNCTION, refuse_look_up);
	}
	CURLMcode code = curl->multi_add_handle(http_of(transfer->job->io)->multi, transfer->easy);
	if (code != CURLM_OK)
		return error_set(err, "%s", curl->multi_strerror(code));
	return true;
}

static void looked_up(void *owner, const struct address *addresses, size_t count, const char *why)
{
	struct io_job *job = owner;
	struct transfer *transfer = job->state;
	struct bytes entry = { 0 };
	struct error err;
	if (count == 0) {
		io_job_fail(job, TRANSPORT_FAILED, "%s", why);
		return;
	}
	/* libcurl keeps connections by name, and a name may have moved to another load balancer: each set of addresses has a
	 * name of its own. */
	uint32_t set = 0;
	for (size_t i = 0; i < count; i++)
		set += hash_bytes(addresses[i].text, strlen(addresses[i].text));
	size_t size = strlen(transfer->target.host);
	int len = (int)(transfer->target.host[size - 1] == '.' ? size - 1 : size);
	bytes_printf(&entry, "::%.*s.%08" PRIx32 ":%d", len, transfer->target.host, set,
		     transfer->target.port);
	transfer->connect_to = curl->slist_append(NULL, entry.data);
	bytes_reset(&entry);
	bytes_printf(&entry, "%.*s.%08" PRIx32 ":%d:", len, transfer->target.host, set,
		     transfer->target.port);
	for (size_t i = 0; i < count; i++) {
		bool v6 = strchr(addresses[i].text, ':') != NULL;
		bytes_printf(&entry, v6 ? "%s[%s]" : "%s%s", i > 0 ? "," : "", addresses[i].text);
	}
	transfer->addresses = curl->slist_append(NULL, entry.data);
	bytes_done(&entry);
	job->doing = NULL;
	if (!begin(transfer, &err))
		io_job_fail(job, TRANSPORT_FAILED, "%s", err.text);
}

static void http_start(struct io_job *job)
{
	struct transfer *transfer = xcalloc(1, sizeof(*transfer));
	struct error err = { .text = "" };
	job->state = transfer;
	transfer->job = job;
	http_of(job->io);
	url_parse(job->request->target, &transfer->target, &err); /* http_check() has accepted it */
	bool good;
	if (transfer->target.is_address) {
		good = begin(transfer, &err);
	} else {
		job->doing = "resolving the host name";
		transfer->resolve = resolve_start(job->io, transfer->target.host,
						  transfer->target.port, looked_up, job, &err);
		good = transfer->resolve != NULL;
		if (!good)
			io_job_note_errno(job, errno);
	}
	if (!good)
		io_job_fail_soon(job, "%s", err.text);
}

static void http_stop(struct io_job *job)
{
	struct transfer *transfer = job->state;
	resolve_free(transfer->resolve);
	if (transfer->easy != NULL) {
		fill_outcome(transfer, &job->outcome);
		curl->multi_remove_handle(job->io->http->multi, transfer->easy);
		curl->easy_cleanup(transfer->easy);
	}
	curl->slist_free_all(transfer->addresses);
	curl->slist_free_all(transfer->connect_to);
	bytes_done(&transfer->arrived);
	free(transfer);
	job->state = NULL;
}

const struct job_kind http_kind = {
	.name = "http",
	.check = http_check,
	.start = http_start,
	.stop = http_stop,
};
