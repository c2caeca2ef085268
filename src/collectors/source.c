/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "collectors/source.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/host.h"
#include "base/num.h"
#include "base/shell.h"
#include "base/text.h"
#include "base/workdir.h"

#define PACEMAKER (1u << SECTION_PACEMAKER)
#define COROSYNC  (1u << SECTION_COROSYNC)
#define HAPROXY   (1u << SECTION_HAPROXY)

/* Reads what follows the kind's prefix; `spec` is the whole. Sets target, argv and instance. */
typedef bool (*source_reader)(const char *spec, const char *rest, struct arena *arena,
			      struct source *out, struct error *err);

struct kind {
	const char *prefix; /* with its colon, or a whole word */
	const char *form; /* for a person */
	source_reader read; /* NULL: a whole word */
	enum source_kind kind;
	unsigned sections;
};

/* The last component of a path. */
static const char *base_name(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash == NULL || slash[1] == '\0' ? path : slash + 1;
}

static bool has_blank_or_control(const char *s)
{
	for (; *s != '\0'; s++) {
		if ((unsigned char)*s <= ' ' || *s == 0x7F)
			return true;
	}
	return false;
}

/* A host that begins with "-" would be an option to a tool. */
static bool check_host(const char *host, size_t len, struct error *err)
{
	if (len == 0)
		return error_set(err, "the host is missing");
	if (host[0] == '-')
		return error_set(err, "a host name cannot begin with '-'");
	return true;
}

/* Checks "HOST", "HOST:PORT", "[ADDRESS]:PORT" of `len` bytes. */
static bool check_authority(const char *s, size_t len, bool need_port, struct error *err)
{
	if (memchr(s, '@', len) != NULL)
		return error_set(err, "the address must not contain a user name or password: set "
				      "them in the configuration (user, password-file)");
	const char *end = s + len;
	const char *host = s;
	const char *host_end = memchr(s, ':', len);
	const char *port = host_end;
	if (len > 0 && s[0] == '[') {
		host_end = memchr(s, ']', len);
		if (host_end == NULL)
			return error_set(err, "the address has no closing ']'");
		port = host_end + 1 < end ? host_end + 1 : NULL;
		host++;
	} else if (host_end == NULL) {
		host_end = end;
	}
	if (!check_host(host, (size_t)(host_end - host), err))
		return false;
	if (port == NULL)
		return !need_port || error_set(err, "the port is missing: HOST:PORT");

	char digits[8];
	int64_t number;
	size_t digits_len = (size_t)(end - port) - 1;
	snprintf(digits, sizeof(digits), "%.*s", (int)(digits_len < 7 ? digits_len : 7), port + 1);
	if (*port != ':' || !isdigit((unsigned char)digits[0]) ||
	    !num_i64(digits, 1, 65535, &number))
		return error_set(err, "the port must be a number from 1 to 65535%s",
				 memchr(port + 1, ':', digits_len) != NULL
					 ? ", and an IPv6 address must be in brackets"
					 : "");
	return true;
}

static bool read_path(const char *spec, const char *rest, struct arena *arena, struct source *out,
		      struct error *err)
{
	if (rest[0] == '\0')
		return error_set(err, "the path is missing");
	if (out->kind == SOURCE_CIB && strcmp(rest, "-") == 0)
		return error_set(err, "crm_mon reads a CIB from a file, not from standard input");
	out->target = arena_strdup(arena, workdir_resolve(rest, arena));
	/* The spec is passed on to other holters. */
	out->spec = arena_printf(arena, "%.*s%s", (int)(rest - spec), spec, out->target);
	out->instance = strcmp(rest, "-") == 0 ? "stdin" : base_name(out->target);
	return true;
}

static bool read_tcp(UNUSED const char *spec, const char *rest, struct arena *arena,
		     struct source *out, struct error *err)
{
	if (has_blank_or_control(rest))
		return error_set(err, "an address cannot contain spaces");
	if (!check_authority(rest, strlen(rest), true, err))
		return false;
	out->target = arena_strdup(arena, rest);
	out->instance = out->target;
	return true;
}

/* True where a path or query already asks for CSV: a ";csv" that ends there or at the next ";". */
static bool asks_for_csv(const char *path, size_t len)
{
	for (size_t i = 0; i + 4 <= len; i++) {
		if (memcmp(path + i, ";csv", 4) == 0 && (i + 4 == len || path[i + 4] == ';'))
			return true;
	}
	return false;
}

/* Whether a word of a page's address has the page leave out servers or whole backends, or gives another form than CSV: its
 * own links have these. */
static bool is_of_view(const char *word, size_t len)
{
	static const char *const words[] = { "up", "no-maint", "json", "typed", "json-schema" };
	static const char scope[] = "scope=";
	if (len >= sizeof(scope) - 1 && memcmp(word, scope, sizeof(scope) - 1) == 0)
		return true;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (strlen(words[i]) == len && memcmp(word, words[i], len) == 0)
			return true;
	}
	return false;
}

/* The path and query of a page that shows everything. */
static const char *whole_page(const char *path, size_t len, struct arena *arena)
{
	static const char ends[] = ";?&";
	const char *end = path + len;
	char *out = arena_alloc(arena, len + 1);
	size_t kept = 0;
	bool asked =
		false; /* the piece with the "?" was left out, and the next one begins the query */
	while (path < end) {
		/* A piece begins with what divides it from the one before. */
		char begins = strchr(ends, *path) != NULL ? *path : '\0';
		const char *word = path + (begins != '\0');
		const char *next = word;
		while (next < end && strchr(ends, *next) == NULL)
			next++;
		if (begins != '\0' && is_of_view(word, (size_t)(next - word))) {
			asked = asked || begins == '?';
		} else {
			memcpy(out + kept, path, (size_t)(next - path));
			if (begins == '&' && asked)
				out[kept] = '?';
			asked = asked && begins != '&';
			kept += (size_t)(next - path);
		}
		path = next;
	}
	out[kept] = '\0';
	return out;
}

/* The statistics page gives CSV where its address ends in ";csv" (HAProxy's management guide). */
static bool read_url(const char *spec, const char *rest, struct arena *arena, struct source *out,
		     struct error *err)
{
	size_t authority = strcspn(rest, "/?#;");
	if (has_blank_or_control(rest))
		return error_set(err, "a URL cannot contain spaces");
	if (!check_authority(rest, authority, false, err))
		return false;

	/* A fragment is never sent. */
	const char *path = whole_page(rest + authority, strcspn(rest + authority, "#"), arena);
	int scheme_len = (int)(rest - spec);
	out->target = arena_printf(arena, "%.*s%.*s%s%s%s", scheme_len, spec, (int)authority, rest,
				   path[0] == '/' ? "" : "/", path,
				   asks_for_csv(path, strlen(path)) ? "" : ";csv");
	out->instance = arena_strndup(arena, rest, authority);
	return true;
}

static bool read_exec(UNUSED const char *spec, const char *rest, struct arena *arena,
		      struct source *out, struct error *err)
{
	out->argv = shell_split(rest, arena, err);
	if (out->argv == NULL)
		return false;
	out->instance = base_name(out->argv[0]);
	return true;
}

/* "HOST[,HOST]…" of `len` bytes. */
static bool read_hosts(const char *list, size_t len, struct arena *arena, struct source *out,
		       struct error *err)
{
	const char *end = list + len;
	const char **hosts = NULL;
	size_t cap = 0;
	const char *to;
	for (const char *at = list;; at = to + 1) {
		const char *comma = memchr(at, ',', (size_t)(end - at));
		to = comma == NULL ? end : comma;
		const char *host = host_read(at, (size_t)(to - at), arena, err);
		if (host == NULL)
			return false;
		hosts = arena_grow(arena, hosts, out->host_count, &cap, sizeof(*hosts));
		hosts[out->host_count++] = host;
		if (to == end)
			break;
	}
	out->hosts = hosts;
	out->host = hosts[0];
	return true;
}

/* "HOSTS:tcp:ADDRESS:PORT", where `mark` points to ":tcp:". */
static bool source_read_ssh_tcp(const char *hosts, const char *mark, struct arena *arena,
				struct source *out, struct error *err)
{
	if (!read_tcp(NULL, mark + strlen(":tcp:"), arena, out, err) ||
	    !read_hosts(hosts, (size_t)(mark - hosts), arena, out, err))
		return false;
	out->instance = host_name(out->host);
	return true;
}

/* HAProxy's has its socket behind the hosts. */
static bool read_ssh(UNUSED const char *spec, const char *rest, struct arena *arena,
		     struct source *out, struct error *err)
{
	if (out->section != SECTION_HAPROXY)
		return read_hosts(rest, strlen(rest), arena, out, err);
	const char *path = strstr(rest, ":/");
	const char *tcp = strstr(rest, ":tcp:");
	if (tcp != NULL && (path == NULL || tcp < path))
		return source_read_ssh_tcp(rest, tcp, arena, out, err);
	if (path == NULL)
		return error_set(err, "the HAProxy socket path is missing: ssh:HOST:/PATH or "
				      "ssh:HOST:tcp:ADDRESS:PORT");
	if (strstr(path, "${") != NULL)
		return error_set(err, "ssh would expand '${' in the path as a variable");
	if (!read_hosts(rest, (size_t)(path - rest), arena, out, err))
		return false;
	out->target = arena_strdup(arena, path + 1);
	out->instance = host_name(out->host);
	return true;
}

static const struct kind kinds[] = {
	{ "auto", "auto", NULL, SOURCE_AUTO, PACEMAKER | COROSYNC | HAPROXY },
	{ "off", "off", NULL, SOURCE_OFF, PACEMAKER | COROSYNC | HAPROXY },
	{ "local", "local", NULL, SOURCE_LOCAL, PACEMAKER | COROSYNC },
	{ "ssh:", "ssh:HOST[,HOST]", read_ssh, SOURCE_SSH, PACEMAKER | COROSYNC | HAPROXY },
	{ "unix:", "unix:PATH", read_path, SOURCE_UNIX, HAPROXY },
	{ "tcp:", "tcp:HOST:PORT", read_tcp, SOURCE_TCP, HAPROXY },
	{ "http://", "http://HOST/PATH", read_url, SOURCE_HTTP, HAPROXY },
	{ "https://", "https://HOST/PATH", read_url, SOURCE_HTTP, HAPROXY },
	{ "file:", "file:PATH", read_path, SOURCE_FILE, PACEMAKER | COROSYNC | HAPROXY },
	{ "cib:", "cib:PATH", read_path, SOURCE_CIB, PACEMAKER },
	{ "exec:", "exec:COMMAND", read_exec, SOURCE_EXEC, PACEMAKER | COROSYNC | HAPROXY },
};

static const char *section_name(enum section_kind section)
{
	static const char *const names[] = {
		[SECTION_PACEMAKER] = "pacemaker",
		[SECTION_COROSYNC] = "corosync",
		[SECTION_HAPROXY] = "haproxy",
		[SECTION_CIB] = "cib",
		[SECTION_WHY] = "why",
		[SECTION_CONSTRAINTS] = "constraints",
		[SECTION_SCORES] = "scores",
		[SECTION_LOG] = "log",
		[SECTION_JOURNAL] = "journal",
		[SECTION_LOG_WINDOW] = "around",
		[SECTION_LOSS] = "loss",
		[SECTION_OPINION] = "opinion",
		[SECTION_SERVER_STATES] = "server-states",
		[SECTION_NETWORK] = "network",
		[SECTION_ADDRESSES] = "addresses",
		[SECTION_TOOLS] = "tools",
		[SECTION_HAPROXY_TABLES] = "haproxy-tables",
		[SECTION_SERVICES] = "services",
		[SECTION_MOUNTS] = "mounts",
		[SECTION_CLIENTS] = "clients",
		[SECTION_EXPIRED] = "expired",
	};
	_Static_assert(ARRAY_SIZE(names) == SECTION_KIND_COUNT, "each section has a name");
	assert(section < SECTION_KIND_COUNT);
	return names[section];
}

static const struct kind *kind_find(const char *spec)
{
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		const struct kind *k = &kinds[i];
		if (k->read == NULL ? strcmp(spec, k->prefix) == 0
				    : text_has_prefix(spec, k->prefix))
			return k;
	}
	return NULL;
}

/* The kind of a refused SPEC, without what may be secret behind it. */
static int shown_len(const char *spec)
{
	size_t len = strcspn(spec, ":");
	return (int)(len < 40 ? len : 40);
}

static bool refuse_kind(const char *spec, enum section_kind section, struct error *err)
{
	struct bytes forms = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		if ((kinds[i].sections & 1u << section) != 0)
			bytes_join(&forms, ", ", "%s", kinds[i].form);
	}
	char shown[64];
	char clean[64];
	snprintf(shown, sizeof(shown), "%.*s", shown_len(spec), spec);
	error_set(err, "'%s' is not a valid %s source: %s", text_clean(shown, clean, sizeof(clean)),
		  section_name(section), forms.data);
	bytes_done(&forms);
	return false;
}

/* Bytes of "NAME" where the spec begins with "NAME=", else 0. A name holds no ':' and no '/', so that
 * neither a URL nor a path is taken for one. */
static size_t name_len(const char *spec)
{
	size_t len = 0;
	while (isalnum((unsigned char)spec[len]) || (spec[len] != '\0' && strchr("._-", spec[len])))
		len++;
	return spec[len] == '=' ? len : 0;
}

bool source_parse(const char *spec, enum section_kind section, struct arena *arena,
		  struct source *out, struct error *err)
{
	size_t name = section == SECTION_HAPROXY ? name_len(spec) : 0;
	const char *rest = name > 0 ? spec + name + 1 : spec;
	const struct kind *kind = kind_find(rest);
	if (kind == NULL || (kind->sections & 1u << section) == 0)
		return refuse_kind(rest, section, err);
	if (name > 0 && kind->read == NULL)
		return error_set(err, "'%s' for %s does not take a name", kind->form,
				 section_name(section));

	struct source source = { .kind = kind->kind, .section = section };
	source.spec = arena_strdup(arena, rest);
	if (kind->read != NULL &&
	    !kind->read(source.spec, source.spec + strlen(kind->prefix), arena, &source, err))
		return error_prefix(err, "source '%s'", kind->form);

	source.name = section_name(section);
	if (section != SECTION_HAPROXY) {
		source.instance = NULL;
	} else if (kind->read != NULL) {
		source.named = name > 0;
		if (source.named)
			source.instance = arena_strndup(arena, spec, name);
		source.name = arena_printf(arena, "haproxy:%s", source.instance);
	}
	*out = source;
	return true;
}

bool source_is_live(const struct source *source)
{
	return source->kind == SOURCE_LOCAL || source->kind == SOURCE_SSH;
}

bool source_has_daemons(const struct source *source)
{
	return source->kind == SOURCE_SSH ||
	       (source->kind == SOURCE_LOCAL && getenv("CIB_file") == NULL);
}

static bool is_program(const char *word, const char *name)
{
	const char *slash = strrchr(word, '/');
	return strcmp(slash == NULL ? word : slash + 1, name) == 0;
}

size_t source_way(const struct source *source)
{
	if (source->kind != SOURCE_EXEC || source->argv == NULL)
		return SIZE_MAX;
	for (size_t i = 0; source->argv[i] != NULL; i++) {
		if (is_program(source->argv[i], "crm_mon"))
			return i;
	}
	return SIZE_MAX;
}

bool source_goes_by(const struct source *source, const char *program)
{
	size_t way = source_way(source);
	for (size_t i = 0; way != SIZE_MAX && i < way; i++) {
		if (is_program(source->argv[i], program))
			return true;
	}
	return false;
}

bool source_has_past_log(const struct source *source)
{
	return source->log != NULL && !source_is_live(source);
}

struct source source_for_tools(const struct source *source)
{
	struct source tools = *source;
	if (source->kind == SOURCE_FILE && source->cib != NULL) {
		tools.kind = SOURCE_CIB;
		tools.target = source->cib;
	}
	return tools;
}

struct source source_of_host(const struct source *source, size_t number, struct arena *arena)
{
	assert(number < source->host_count);
	struct source one = *source;
	one.hosts = &source->hosts[number];
	one.host_count = 1;
	one.host = one.hosts[0];
	if (source->host_count == 1)
		return one;
	const char *name = host_name(one.host);
	one.instance = source->named ? arena_printf(arena, "%s-%s", source->instance, name) : name;
	one.name = arena_printf(arena, "haproxy:%s", one.instance);
	one.spec = source_ssh_spec(&one, arena);
	return one;
}

void source_set_host(struct source *source, const char *const *host, struct io_gate *gate)
{
	source->kind = SOURCE_SSH;
	source->hosts = host;
	source->host_count = 1;
	source->host = *host;
	source->gate = gate;
}

bool source_has_socket_file(const struct source *source)
{
	return (source->kind == SOURCE_UNIX && !source->is_page) ||
	       (source->kind == SOURCE_SSH && source->target != NULL && source->target[0] == '/');
}

struct source source_for_actions(const struct source *source)
{
	struct source admin = *source;
	if (source->admin_socket == NULL)
		return admin;
	if (admin.kind == SOURCE_TCP)
		admin.kind = SOURCE_UNIX;
	admin.target = source->admin_socket;
	admin.sudo = true;
	return admin;
}

const char *source_socket_address(const struct source *source, struct arena *arena)
{
	return arena_printf(arena, "%s:%s", source_has_socket_file(source) ? "unix" : "tcp",
			    source->target);
}

const char *source_ssh_spec(const struct source *source, struct arena *arena)
{
	return arena_printf(
		arena, "ssh:%s:%s%s", source->host,
		source_has_socket_file(source) || source->is_page ? "" : "tcp:", source->target);
}

const char *source_kind_name(enum source_kind kind)
{
	static const char *const names[] = {
		[SOURCE_AUTO] = "auto", [SOURCE_OFF] = "off",   [SOURCE_LOCAL] = "local",
		[SOURCE_SSH] = "ssh",   [SOURCE_FILE] = "file", [SOURCE_CIB] = "cib",
		[SOURCE_EXEC] = "exec", [SOURCE_UNIX] = "unix", [SOURCE_TCP] = "tcp",
		[SOURCE_HTTP] = "http",
	};
	_Static_assert(ARRAY_SIZE(names) == SOURCE_KIND_COUNT, "each kind has a name");
	assert(kind < SOURCE_KIND_COUNT);
	return names[kind];
}
