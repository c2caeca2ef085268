/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the output of drbdsetup in all of its forms, and DRBD's lines in the kernel's log (node_tools.h). */

#include "parsers/node_tools.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"

/* DRBD's value if the duration of a resync is not known. */
#define LEFT_UNKNOWN 987654321

struct build {
	struct arena *arena;
	struct drbd_resource *resources;
	size_t count;
	size_t cap;
	struct drbd_resource *resource; /* the one of the last line */
	struct drbd_peer *peer;
	int64_t number; /* volume of the present line; 0 if it names none */
	int64_t minor; /* of that volume; -1 if the line names none */
	struct drbd_volume *volumes;
	size_t volume_count;
	size_t volume_cap;
	struct error *err;
};

/* From the worst to the best. An unknown word ranks before all, since its meaning is unknown. */
static const char *const disks[] = {
	"Failed",       "Diskless",  "Detaching",   "DUnknown",   "Outdated",
	"Inconsistent", "Attaching", "Negotiating", "Consistent", "UpToDate",
};

static size_t drbd_rank(const char *disk)
{
	size_t i = 0;
	while (i < ARRAY_SIZE(disks) && strcmp(disks[i], disk) != 0)
		i++;
	return i == ARRAY_SIZE(disks) ? 0 : i + 1;
}

/* Keeps the worst state of several volumes. */
static void drbd_set_disk(struct build *b, const char **disk, const char *value)
{
	if (*disk == NULL || drbd_rank(value) < drbd_rank(*disk))
		*disk = arena_strdup(b->arena, value);
}

/* Adds a volume of the present peer, or else of the node itself. Those after DRBD_VOLUMES_MAX are not listed. */
static struct drbd_volume *drbd_add_volume(struct build *b, const char *disk)
{
	static struct drbd_volume beyond;
	struct drbd_volume *volume = &beyond;
	if (b->volume_count < DRBD_VOLUMES_MAX) {
		b->volumes = arena_grow(b->arena, b->volumes, b->volume_count, &b->volume_cap,
					sizeof(*b->volumes));
		volume = &b->volumes[b->volume_count++];
	}
	*volume = (struct drbd_volume){
		.resource = (size_t)(b->resource - b->resources),
		.peer = b->peer == NULL ? -1 : (int32_t)(b->peer - b->resource->peers),
		.number = b->number,
		.minor = b->minor,
		.disk = arena_strdup(b->arena, disk),
		.quorum = TRI_UNKNOWN,
		.in_sync = -1,
	};
	for (size_t i = 0; i < DRBD_COUNT_COUNT; i++)
		volume->counts[i] = -1;
	return volume;
}

static void drbd_set_replication(struct build *b, struct drbd_peer *peer, const char *value)
{
	if (peer->replication == NULL || strcmp(peer->replication, "Established") == 0)
		peer->replication = arena_strdup(b->arena, value);
}

static void drbd_set_done(struct drbd_peer *peer, double done)
{
	if (done >= 0 && done <= 100 && (peer->done < 0 || done < peer->done))
		peer->done = (int32_t)done;
}

static bool drbd_add_resource(struct build *b, const char *name)
{
	b->peer = NULL;
	b->resource = FIND_BY(b->resources, b->count, name, name);
	if (b->resource != NULL)
		return true;
	if (text_is_empty(name))
		return error_set(b->err, "a DRBD resource has no name");
	if (b->count == DRBD_RESOURCES_MAX)
		return error_set(b->err, "DRBD has more than %d resources", DRBD_RESOURCES_MAX);
	b->resources = arena_grow(b->arena, b->resources, b->count, &b->cap, sizeof(*b->resources));
	b->resource = &b->resources[b->count++];
	*b->resource = (struct drbd_resource){ .name = arena_strdup(b->arena, name) };
	return true;
}

/* Selects the peer of this name in the present resource; adds it if it is missing. */
static bool drbd_add_peer(struct build *b, const char *name)
{
	struct drbd_resource *r = b->resource;
	if (r == NULL || name == NULL)
		return error_set(b->err, "a DRBD connection has no %s",
				 r == NULL ? "resource" : "name");
	b->peer = FIND_BY(r->peers, r->peer_count, name, name);
	if (b->peer != NULL)
		return true;
	if (r->peer_count == DRBD_PEERS_MAX)
		return error_set(b->err, "%s has more than %d connections", r->name,
				 DRBD_PEERS_MAX);
	if (r->peers == NULL)
		r->peers = arena_array(b->arena, DRBD_PEERS_MAX, sizeof(*r->peers));
	b->peer = &r->peers[r->peer_count++];
	*b->peer = (struct drbd_peer){
		.name = arena_strdup(b->arena, name),
		.id = -1,
		.done = -1,
		.left_s = -1,
	};
	return true;
}

/* Sets the value of "key:value". No key has two meanings, so the kind of line does not matter. */
static void drbd_set_word(struct build *b, const char *key, const char *value)
{
	struct drbd_peer *peer = b->peer;
	double done;
	if (strcmp(key, "disk") == 0)
		drbd_set_disk(b, &b->resource->disk, value);
	else if (strcmp(key, "suspended") == 0)
		b->resource->suspended =
			strcmp(value, "no") == 0 ? NULL : arena_strdup(b->arena, value);
	else if (strcmp(key, "role") == 0 && peer == NULL)
		b->resource->role = arena_strdup(b->arena, value);
	else if (peer == NULL)
		return;
	else if (strcmp(key, "role") == 0)
		peer->role = arena_strdup(b->arena, value);
	else if (strcmp(key, "connection") == 0)
		peer->connection = arena_strdup(b->arena, value);
	else if (strcmp(key, "peer-node-id") == 0)
		num_i64(value, 0, INT32_MAX, &peer->id);
	else if (strcmp(key, "peer-disk") == 0)
		drbd_set_disk(b, &peer->disk, value);
	else if (strcmp(key, "replication") == 0)
		drbd_set_replication(b, peer, value);
	else if (strcmp(key, "done") == 0 && num_double(value, &done))
		drbd_set_done(peer, done);
}

static void drbd_set_words(struct build *b, char *words)
{
	b->number = 0;
	b->minor = -1;
	for (char *word; (word = strsep(&words, " ")) != NULL;) {
		char *value = strchr(word, ':');
		if (value == NULL)
			continue;
		*value = '\0';
		drbd_set_word(b, word, value + 1);
		if (strcmp(word, "volume") == 0)
			num_i64(value + 1, 0, INT32_MAX, &b->number);
		else if (strcmp(word, "minor") == 0)
			num_i64(value + 1, 0, INT32_MAX, &b->minor);
		else if (text_is_choice("disk|peer-disk", word))
			drbd_add_volume(b, value + 1);
	}
}

/* The value of "key:" among the words of a line, or NULL. */
static const char *drbd_find_value(struct build *b, const char *words, const char *key)
{
	size_t len = strlen(key);
	for (const char *s = words; *s != '\0'; s += strcspn(s, " ")) {
		s += strspn(s, " ");
		if (strncmp(s, key, len) == 0 && s[len] == ':')
			return arena_strndup(b->arena, s + len + 1, strcspn(s + len + 1, " "));
	}
	return NULL;
}

/* "exists connection name:mail peer-node-id:0 conn-name:peer connection:Connected role:Primary" */
static bool drbd_read_event(struct build *b, char *line)
{
	static const char *const kinds[] = { "resource ", "connection ", "device ",
					     "peer-device " };
	size_t kind = 0;
	while (kind < ARRAY_SIZE(kinds) && !text_has_prefix(line, kinds[kind]))
		kind++;
	if (kind == ARRAY_SIZE(kinds))
		return true; /* "-", which ends the list, and events of later versions */
	char *words = line + strlen(kinds[kind]);
	bool of_peer = kind == 1 || kind == 3;
	if (!drbd_add_resource(b, drbd_find_value(b, words, "name")))
		return false;
	/* DRBD 8.4 calls its only peer "peer", and omits the name while it is StandAlone. */
	if (of_peer && !drbd_add_peer(b, text_or(drbd_find_value(b, words, "conn-name"), "peer")))
		return false;
	drbd_set_words(b, words);
	return true;
}

/* The lines "mail role:Secondary", below it " disk:UpToDate", " nfs2 role:Primary", below that " peer-disk:UpToDate". */
static bool drbd_read_status(struct build *b, char *line)
{
	size_t depth = strspn(line, " ");
	char *rest = line + depth;
	size_t len = strcspn(rest, " ");
	bool named = memchr(rest, ':', len) == NULL;
	if (len == 0)
		return true;
	/* A line of a resource has a name and values; the indented lines follow such a line. */
	bool is_resource = named && strchr(rest, ':') != NULL;
	if (depth == 0 ? !is_resource : b->resource == NULL)
		return error_set(b->err, "not drbdsetup output");
	if (named) {
		const char *name = arena_strndup(b->arena, rest, len);
		rest += len;
		if (!(depth == 0 ? drbd_add_resource(b, name) : drbd_add_peer(b, name)))
			return false;
	} else if (depth <= 2) {
		b->peer = NULL;
	}
	drbd_set_words(b, rest);
	return true;
}

static const char *drbd_json_text(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

/* -1: not given. */
static int64_t drbd_json_number(const json_t *object, const char *key)
{
	const json_t *number = json_object_get(object, key);
	return json_is_integer(number) && json_integer_value(number) >= 0
		       ? json_integer_value(number)
		       : -1;
}

static void drbd_read_json_volume(struct build *b, const json_t *v, const char *disk)
{
	static const char *const words[] = {
#define WORD(name, word) word,
		DRBD_COUNTS(WORD)
#undef WORD
	};
	const json_t *quorum = json_object_get(v, "quorum");
	const json_t *in_sync = json_object_get(v, "percent-in-sync");
	b->number = drbd_json_number(v, "volume");
	b->minor = drbd_json_number(v, "minor");
	struct drbd_volume *volume = drbd_add_volume(b, disk);
	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		volume->counts[i] = drbd_json_number(v, words[i]);
	if (json_is_boolean(quorum))
		volume->quorum = tri_of(json_is_true(quorum));
	if (json_is_number(in_sync))
		volume->in_sync = json_number_value(in_sync);
}

static void drbd_read_json_volumes(struct build *b, const json_t *volumes)
{
	size_t i;
	const json_t *v;
	struct drbd_peer *peer = b->peer;
	json_array_foreach(volumes, i, v)
	{
		const char *replication = drbd_json_text(v, "replication-state");
		const char *disk =
			drbd_json_text(v, peer == NULL ? "disk-state" : "peer-disk-state");
		bool client =
			json_is_true(json_object_get(v, peer == NULL ? "client" : "peer-client"));
		if (disk != NULL)
			drbd_set_disk(b, peer == NULL ? &b->resource->disk : &peer->disk,
				      client && strcmp(disk, "Diskless") == 0 ? "UpToDate" : disk);
		drbd_read_json_volume(b, v, disk);
		if (peer == NULL)
			continue;
		if (replication != NULL)
			drbd_set_replication(b, peer, replication);
		const json_t *done = json_object_get(v, "percent-resync-done");
		int64_t left_s = drbd_json_number(v, "estimated-seconds-to-finish");
		if (json_is_number(done))
			drbd_set_done(peer, json_number_value(done));
		if (left_s >= 0 && left_s < LEFT_UNKNOWN)
			peer->left_s = left_s;
	}
}

static bool drbd_read_json_resource(struct build *b, const json_t *resource)
{
	static const char *const reasons[] = { "user", "no-data", "fencing", "quorum" };
	size_t i;
	const json_t *connection;
	if (!json_is_object(resource) || !drbd_add_resource(b, drbd_json_text(resource, "name")) ||
	    b->resource == NULL)
		return error_set(b->err, "a DRBD resource has no name, or there are too many");
	b->resource->role = arena_strdup(b->arena, drbd_json_text(resource, "role"));
	if (json_is_true(json_object_get(resource, "suspended")))
		b->resource->suspended = "yes";
	for (i = 0; i < ARRAY_SIZE(reasons); i++) {
		char key[32];
		snprintf(key, sizeof(key), "suspended-%s", reasons[i]);
		if (json_is_true(json_object_get(resource, key)))
			b->resource->suspended = reasons[i];
	}
	drbd_read_json_volumes(b, json_object_get(resource, "devices"));
	json_array_foreach(json_object_get(resource, "connections"), i, connection)
	{
		if (!drbd_add_peer(b, drbd_json_text(connection, "name")))
			return false;
		b->peer->id = drbd_json_number(connection, "peer-node-id");
		b->peer->connection =
			arena_strdup(b->arena, drbd_json_text(connection, "connection-state"));
		b->peer->role = arena_strdup(b->arena, drbd_json_text(connection, "peer-role"));
		drbd_read_json_volumes(b, json_object_get(connection, "peer_devices"));
	}
	return true;
}

static bool drbd_read_json(struct build *b, const char *text)
{
	size_t i;
	const json_t *resource;
	json_error_t wrong;
	json_t *root = json_loads(text, 0, &wrong);
	bool ok = json_is_array(root);
	if (!ok)
		error_set(b->err, "cannot parse drbdsetup's JSON: line %d: %s", wrong.line,
			  root == NULL ? wrong.text : "not an array");
	json_array_foreach(root, i, resource)
	{
		ok = ok && drbd_read_json_resource(b, resource);
	}
	json_decref(root);
	return ok;
}

static bool drbd_read_lines(struct build *b, char *text)
{
	bool ok = true;
	for (char *line; ok && (line = strsep(&text, "\n")) != NULL;) {
		if (text_has_prefix(line, "exists "))
			ok = drbd_read_event(b, line + strlen("exists "));
		else if (line[0] != '#') /* "# No currently configured DRBD found." */
			ok = drbd_read_status(b, line);
	}
	return ok;
}

bool drbd_read(char *text, struct arena *arena, struct node_tools *out, struct error *err)
{
	struct build b = { .arena = arena, .err = err };
	const char *first = text + strspn(text, " \t\r\n");
	if (!(*first == '[' || *first == '{' ? drbd_read_json(&b, first)
					     : drbd_read_lines(&b, text)))
		return false;
	out->drbd = b.resources;
	out->drbd_count = b.count;
	out->volumes = b.volumes;
	out->volume_count = b.volume_count;
	return true;
}

/* The minor in "block drbd1: …" (DRBD 8.4) or "drbd r0/0 drbd1 node2: …" (DRBD 9); -1: none. */
static int64_t drbd_logged_minor(const char *line)
{
	int64_t minor = -1;
	for (const char *s = line; (s = strstr(s, " drbd")) != NULL;) {
		s += strlen(" drbd");
		size_t len = strspn(s, "0123456789");
		if ((s[len] == ':' || s[len] == ' ') && num_i64_bytes(s, len, 0, INT32_MAX, &minor))
			break;
	}
	return minor;
}

/* Not every version logs the peer, so a split brain counts only if a single one is unconnected. */
static void drbd_mark_split_brain(const struct drbd_resource *resource)
{
	struct drbd_peer *unconnected = NULL;
	for (size_t i = 0; i < resource->peer_count; i++) {
		if (same_text(resource->peers[i].connection, "Connected"))
			continue;
		if (unconnected != NULL)
			return;
		unconnected = &resource->peers[i];
	}
	if (unconnected != NULL)
		unconnected->split_brain = true;
}

void drbd_read_log(char *text, struct arena *arena, struct node_tools *tools)
{
	bool *is_split = arena_array(arena, tools->volume_count, sizeof(*is_split));
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		bool is_unresolved = strstr(line, ": Split-Brain detected but unresolved") != NULL;
		if (!is_unresolved && strstr(line, ": drbd_sync_handshake:") == NULL)
			continue;
		int64_t minor = drbd_logged_minor(line);
		for (size_t i = 0; minor >= 0 && i < tools->volume_count; i++) {
			if (tools->volumes[i].minor == minor)
				is_split[i] = is_unresolved;
		}
	}
	for (size_t i = 0; i < tools->volume_count; i++) {
		if (is_split[i])
			drbd_mark_split_brain(&tools->drbd[tools->volumes[i].resource]);
	}
}
