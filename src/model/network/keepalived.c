/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/network/keepalived.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/names.h"
#include "model/tri.h"

#define WORDS_MAX     16
#define LINE_MAX_SIZE 4096

/* keepalived's defaults and limits. */
#define DEFAULT_PRIORITY  100
#define DEFAULT_ADVERT_MS 1000
#define PASSWORD_LEN      8
#define WEIGHT_MAX        254
#define OWNER_PRIORITY    255

/* The words between two braces or line ends. */
struct conf_statement {
	const char *words[WORDS_MAX];
	size_t count;
};

/* An entry of track_script, track_process or track_file. */
struct conf_tracker {
	const char *name;
	int64_t weight; /* absolute; -1: that of its definition */
	size_t definition; /* MAP_NONE: there is none above it */
	size_t previous; /* of the same instance or sync group, or MAP_NONE */
};

static const char definition_blocks[] = "vrrp_script|vrrp_track_process|vrrp_track_file|track_file";

struct conf_definition {
	int64_t weight;
	const char *program; /* or NULL */
};

/* What decides whether a master accepts packets for its addresses, in an instance or globally. */
struct conf_accept {
	int8_t is_strict; /* TRI_*, as the next two */
	int8_t is_version_3;
	int8_t accepts;
};

struct conf_reader {
	struct arena *arena;
	const char *id;
	struct map variables; /* to indices into `values` */
	struct vec values; /* const char * */
	struct conf_statement last; /* names the block if a brace follows */
	struct conf_statement blocks[2]; /* the outermost two that are open */
	size_t depth;
	struct vec instances;
	struct vec accepts; /* struct conf_accept, for each of them */
	struct conf_accept global;
	const char *table; /* in nftables */
	struct vec addresses; /* const char *, of the open instance */
	struct vec peers;
	bool starts_as_master; /* the open instance */
	struct vec trackers;
	struct map last_trackers; /* by instance or sync group */
	struct vec definitions;
	struct map defined; /* to indices into `definitions` */
	struct map groups; /* an instance to the name of its sync group, in `values` */
	bool is_partial; /* includes and macros may define more than we see */
};

static const char *keepalived_word(const struct conf_statement *s, size_t i)
{
	return i < s->count ? s->words[i] : "";
}

static bool keepalived_is_in(const struct conf_reader *r, const char *blocks)
{
	return r->depth > 0 && text_is_choice(blocks, keepalived_word(&r->blocks[0], 0));
}

static struct vrrp_instance *keepalived_open_instance(const struct conf_reader *r)
{
	if (!keepalived_is_in(r, "vrrp_instance") || r->instances.count == 0)
		return NULL;
	return vec_last(&r->instances, sizeof(struct vrrp_instance));
}

static void keepalived_begin_block(struct conf_reader *r)
{
	if (r->depth < 2)
		r->blocks[r->depth] = r->last;
	r->depth++;
	r->last.count = 0;
	if (r->depth == 1 && keepalived_is_in(r, definition_blocks)) {
		map_set(&r->defined, keepalived_word(&r->blocks[0], 1), r->definitions.count);
		VEC_ADD(&r->definitions, struct conf_definition, .weight = 0);
	}
	if (r->depth > 1 || !keepalived_is_in(r, "vrrp_instance"))
		return;
	VEC_ADD(&r->instances, struct vrrp_instance, .name = keepalived_word(&r->blocks[0], 1),
		.router_id = -1, .priority = DEFAULT_PRIORITY, .advert_ms = DEFAULT_ADVERT_MS,
		.password_digest = -1, .heard = TRI_UNKNOWN);
	VEC_ADD(&r->accepts, struct conf_accept, TRI_UNKNOWN, TRI_UNKNOWN, TRI_UNKNOWN);
	r->starts_as_master = false;
}

static void keepalived_end_block(struct conf_reader *r)
{
	struct vrrp_instance *instance = r->depth == 1 ? keepalived_open_instance(r) : NULL;
	r->last.count = 0;
	r->depth -= r->depth > 0;
	if (instance == NULL)
		return;
	instance->addresses.count = r->addresses.count;
	instance->addresses.items = vec_move(&r->addresses, sizeof(const char *), r->arena);
	instance->peers.count = r->peers.count;
	instance->peers.items = vec_move(&r->peers, sizeof(const char *), r->arena);
	/* keepalived ignores it then. */
	instance->nopreempt = instance->nopreempt && !r->starts_as_master;
}

/* The absolute value of "weight N" in a statement; -1: it has none. */
static int64_t keepalived_find_weight(const struct conf_statement *s)
{
	int64_t weight;
	for (size_t i = 0; i + 1 < s->count; i++) {
		if (strcmp(s->words[i], "weight") == 0 &&
		    num_i64(s->words[i + 1], -WEIGHT_MAX, WEIGHT_MAX, &weight))
			return llabs(weight);
	}
	return -1;
}

static void keepalived_read_accept(struct conf_accept *accept, const char *key, const char *value)
{
	if (text_is_choice("strict_mode|vrrp_strict", key))
		accept->is_strict = tri_of(!text_is_choice("off|false|no", value));
	else if (text_is_choice("version|vrrp_version", key))
		accept->is_version_3 = tri_of(strcmp(value, "3") == 0);
	else if (text_is_choice("accept|no_accept", key))
		accept->accepts = tri_of(strcmp(key, "accept") == 0);
}

static void keepalived_read_global(struct conf_reader *r, const struct conf_statement *s)
{
	if (strcmp(s->words[0], "nftables") == 0 && s->count > 1)
		r->table = s->words[1];
	else if (text_has_prefix(s->words[0], "vrrp_"))
		keepalived_read_accept(&r->global, s->words[0], keepalived_word(s, 1));
}

static void keepalived_read_setting(struct conf_reader *r, struct vrrp_instance *instance,
				    const struct conf_statement *s)
{
	const char *key = s->words[0];
	const char *value = keepalived_word(s, 1);
	int64_t ms;
	if (strcmp(key, "interface") == 0 && s->count > 1)
		instance->interface = value;
	else if (strcmp(key, "virtual_router_id") == 0)
		num_i64(value, 1, 255, &instance->router_id);
	else if (strcmp(key, "priority") == 0)
		num_i64(value, 1, 255, &instance->priority);
	else if (strcmp(key, "advert_int") == 0 && num_duration_ms(value, &ms) && ms <= 255000)
		instance->advert_ms = ms;
	else if (strcmp(key, "nopreempt") == 0)
		instance->nopreempt = true;
	else if (strcmp(key, "state") == 0)
		r->starts_as_master = strcmp(value, "MASTER") == 0;
	else if (!text_has_prefix(key, "vrrp_"))
		keepalived_read_accept(vec_last(&r->accepts, sizeof(struct conf_accept)), key,
				       value);
}

static void keepalived_add_address(struct conf_reader *r, struct vec *list, const char *word)
{
	char key[ADDRESS_KEY_SIZE];
	const char *address = arena_strndup(r->arena, word, strcspn(word, "/"));
	if (address_key(address, key))
		VEC_PUSH(list, const char *, address);
}

/* A statement in a block of an instance or a sync group. */
static void keepalived_read_inner(struct conf_reader *r, const struct conf_statement *s)
{
	const char *owner = keepalived_word(&r->blocks[0], 1);
	const char *block = keepalived_word(&r->blocks[1], 0);
	struct vrrp_instance *instance = keepalived_open_instance(r);
	if (text_is_choice("track_script|track_process|track_file", block)) {
		VEC_ADD(&r->trackers, struct conf_tracker, s->words[0], keepalived_find_weight(s),
			map_get(&r->defined, s->words[0]), map_get(&r->last_trackers, owner));
		map_set(&r->last_trackers, owner, r->trackers.count - 1);
	}
	for (size_t i = 0; strcmp(block, "group") == 0 && i < s->count; i++) {
		if (map_add(&r->groups, s->words[i], r->values.count))
			VEC_PUSH(&r->values, const char *, owner);
	}
	if (instance == NULL)
		return;

	const char *value = keepalived_word(s, 1);
	if (text_is_choice("virtual_ipaddress|virtual_ipaddress_excluded", block))
		keepalived_add_address(r, &r->addresses, s->words[0]);
	else if (strcmp(block, "unicast_peer") == 0)
		keepalived_add_address(r, &r->peers, s->words[0]);
	else if (strcmp(s->words[0], "auth_pass") == 0)
		instance->password_digest = hash_bytes(value, strnlen(value, PASSWORD_LEN)) % 251;
}

static void keepalived_read_definition(struct conf_reader *r, const struct conf_statement *s)
{
	struct conf_definition *definition = vec_last(&r->definitions, sizeof(*definition));
	const char *value = keepalived_word(s, 1);
	if (strcmp(s->words[0], "weight") == 0 && keepalived_find_weight(s) >= 0)
		definition->weight = keepalived_find_weight(s);
	else if (strcmp(s->words[0], "script") == 0)
		definition->program = arena_strndup(r->arena, value, strcspn(value, " \t"));
}

static void keepalived_end_statement(struct conf_reader *r, struct conf_statement *s)
{
	if (s->count == 0)
		return;
	struct vrrp_instance *instance = keepalived_open_instance(r);
	if (r->depth == 1 && instance != NULL)
		keepalived_read_setting(r, instance, s);
	else if (r->depth == 2 && keepalived_is_in(r, "vrrp_instance|vrrp_sync_group"))
		keepalived_read_inner(r, s);
	else if (keepalived_is_in(r, definition_blocks))
		keepalived_read_definition(r, s);
	else if (r->depth == 1 && keepalived_is_in(r, "global_defs"))
		keepalived_read_global(r, s);
	r->last = *s;
	s->count = 0;
}

static void keepalived_read_words(struct conf_reader *r, const char *at)
{
	struct conf_statement s = { .count = 0 };
	while (*(at += strspn(at, " \t\r")) != '\0' && *at != '#' && *at != '!') {
		if (*at == '{' || *at == '}') {
			keepalived_end_statement(r, &s);
			(*at++ == '{' ? keepalived_begin_block : keepalived_end_block)(r);
			continue;
		}
		bool quoted = *at == '"';
		at += quoted;
		size_t len = strcspn(at, quoted ? "\"" : " \t\r{}#!");
		if (s.count < WORDS_MAX)
			s.words[s.count++] = arena_strndup(r->arena, at, len);
		at += len + (quoted && at[len] == '"');
	}
	keepalived_end_statement(r, &s);
}

static size_t keepalived_name_len(const char *text)
{
	size_t len = 0;
	while (isalnum((unsigned char)text[len]) || text[len] == '_')
		len++;
	return len;
}

/* Replaces $NAME and ${NAME}. An unknown variable stays as it is. */
static const char *keepalived_substitute(const struct conf_reader *r, const char *line)
{
	struct bytes out = { 0 };
	for (const char *sign; out.len < LINE_MAX_SIZE && (sign = strchr(line, '$')) != NULL;) {
		size_t brace = sign[1] == '{';
		size_t len = keepalived_name_len(sign + 1 + brace);
		size_t known =
			map_get(&r->variables, arena_strndup(r->arena, sign + 1 + brace, len));
		const char *end = sign + 1 + brace + len;
		end += brace == 1 && *end == '}';
		bytes_append(&out, line, (size_t)((known == MAP_NONE ? end : sign) - line));
		if (known != MAP_NONE)
			bytes_append_string(&out, ((const char **)r->values.items)[known]);
		line = end;
	}
	bytes_append_string(&out, line);
	return arena_take(r->arena, &out);
}

static void keepalived_define(struct conf_reader *r, const char *name, const char *value)
{
	map_set(&r->variables, name, r->values.count);
	VEC_PUSH(&r->values, const char *, value);
}

static void keepalived_read_conf_line(struct conf_reader *r, const char *line)
{
	line += strspn(line, " \t");
	if (line[0] == '@') {
		bool others = line[1] == '^';
		line += 1 + others;
		size_t len = strcspn(line, " \t");
		if (same_text(arena_strndup(r->arena, line, len), r->id) == others)
			return;
		line += len + strspn(line + len, " \t");
	}
	size_t len = line[0] == '$' ? keepalived_name_len(line + 1) : 0;
	if (text_has_prefix_of("include|~", line) || (len > 0 && strchr(line, '\\') != NULL))
		r->is_partial = true;
	if (text_has_prefix(line, "include"))
		return;
	if (len > 0 && line[1 + len] == '=')
		keepalived_define(r, arena_strndup(r->arena, line + 1, len),
				  keepalived_substitute(r, line + len + 2));
	else
		keepalived_read_words(r, keepalived_substitute(r, line));
}

/* Adds the checks of the instance or its sync group. Returns whether one of them has no weight. */
static bool keepalived_track(const struct conf_reader *r, const char *owner,
			     struct vrrp_instance *instance, struct vec *programs)
{
	const struct conf_tracker *trackers = r->trackers.items;
	bool faults = false;
	for (size_t i = map_get(&r->last_trackers, owner); i != MAP_NONE;
	     i = trackers[i].previous) {
		const struct conf_tracker *tracker = &trackers[i];
		struct conf_definition definition = { .weight = 0 };
		if (tracker->definition != MAP_NONE) {
			definition = ((const struct conf_definition *)
					      r->definitions.items)[tracker->definition];
		} else if (!r->is_partial || map_get(&r->defined, tracker->name) != MAP_NONE) {
			instance->ignored = tracker->name;
			continue;
		}
		const int64_t weight = tracker->weight < 0 ? definition.weight : tracker->weight;
		instance->tracked++;
		instance->weight += weight;
		faults = faults || weight == 0;
		if (definition.program != NULL)
			VEC_PUSH(programs, const char *, definition.program);
	}
	return faults;
}

/* A sync group may follow its instances, so this comes last. */
static void keepalived_add_trackers(const struct conf_reader *r, struct vrrp_instance *instance)
{
	struct vec programs = { 0 };
	const size_t at = map_get(&r->groups, instance->name);
	const char *group = at == MAP_NONE ? instance->name : ((const char **)r->values.items)[at];
	bool faults = keepalived_track(r, instance->name, instance, &programs);
	if (strcmp(group, instance->name) != 0)
		faults = keepalived_track(r, group, instance, &programs) || faults;
	if (at != MAP_NONE && group[0] != '\0')
		instance->group = group;
	if (faults)
		instance->weight = 0;
	instance->programs.count = programs.count;
	instance->programs.items = vec_give(&programs, sizeof(const char *), r->arena);
}

/* Strict mode overrides "accept" in VRRP version 2. IPv6 always uses version 3. */
static const char *keepalived_find_drop_setting(const struct conf_reader *r,
						const struct vrrp_instance *instance,
						const struct conf_accept *own)
{
	if (instance->priority == OWNER_PRIORITY || instance->addresses.count == 0)
		return NULL;
	if (own->accepts == TRI_FALSE)
		return "no_accept";
	const struct conf_accept *versioned = own->is_version_3 == TRI_UNKNOWN ? &r->global : own;
	if (own->accepts == TRI_TRUE && (versioned->is_version_3 == TRI_TRUE ||
					 strchr(instance->addresses.items[0], ':') != NULL))
		return NULL;
	if (own->is_strict != TRI_UNKNOWN)
		return own->is_strict == TRI_TRUE ? "strict_mode" : NULL;
	return r->global.is_strict == TRI_TRUE ? "vrrp_strict" : NULL;
}

struct vrrp_instance *keepalived_read_conf(const char *text, const char *id, struct arena *arena,
					   size_t *count)
{
	struct conf_reader r = { .arena = arena, .id = id, .table = "keepalived" };
	keepalived_define(&r, "_INSTANCE", id);
	for (char *rest = arena_strdup(arena, text); rest != NULL;)
		keepalived_read_conf_line(&r, strsep(&rest, "\n"));
	while (r.depth > 0)
		keepalived_end_block(&r);
	const struct conf_accept *accept = r.accepts.items;
	VEC_FOREACH (struct vrrp_instance, instance, &r.instances) {
		keepalived_add_trackers(&r, instance);
		instance->drop_setting = keepalived_find_drop_setting(&r, instance, accept++);
		instance->drop_table = r.table;
	}

	map_done(&r.variables);
	map_done(&r.defined);
	map_done(&r.last_trackers);
	map_done(&r.groups);
	vec_done(&r.values);
	vec_done(&r.accepts);
	vec_done(&r.addresses);
	vec_done(&r.peers);
	vec_done(&r.trackers);
	vec_done(&r.definitions);
	*count = r.instances.count;
	return vec_give(&r.instances, sizeof(struct vrrp_instance), arena);
}

const char *keepalived_find_id(const char *text, struct arena *arena)
{
	for (const char *line = text; *line != '\0'; line += strcspn(line, "\n")) {
		line += strspn(line, " \t\n");
		if (*line == '@') {
			line += strspn(line, "@^");
			return arena_strndup(arena, line, strcspn(line, " \t\r\n"));
		}
	}
	return NULL;
}

/* The log. */

/* What a log has said until one of its lines. */
struct log_reader {
	struct arena *arena;
	struct vrrp_instance *instances;
	size_t count;
	const char *failed_script; /* or NULL */
};

static void keepalived_forget(struct log_reader *r)
{
	r->failed_script = NULL;
	for (size_t i = 0; i < r->count; i++) {
		r->instances[i].state = VRRP_UNKNOWN;
		r->instances[i].trouble = VRRP_NO_TROUBLE;
	}
}

/* "VRRP_Script(alive) failed (exited with status 1)", "… timed_out", "… succeeded" */
static void keepalived_read_script(struct log_reader *r, const char *name, const char *rest)
{
	if (text_has_prefix_of(" failed| timed", rest))
		r->failed_script = name;
	else if (text_has_prefix(rest, " succeeded") && same_text(r->failed_script, name))
		r->failed_script = NULL;
}

static void keepalived_read_event(struct vrrp_instance *instance, const char *rest)
{
	enum vrrp_state state = VRRP_UNKNOWN;
	if (strcasestr(rest, "Entering MASTER STATE") != NULL)
		state = VRRP_MASTER;
	else if (strcasestr(rest, "Entering BACKUP STATE") != NULL)
		state = VRRP_BACKUP;
	else if (strcasestr(rest, "Entering FAULT STATE") != NULL ||
		 strstr(rest, "Now in FAULT state") != NULL)
		state = VRRP_FAULT;

	if (state != VRRP_UNKNOWN)
		instance->state = state;
	if (state == VRRP_MASTER || state == VRRP_BACKUP)
		instance->trouble = VRRP_NO_TROUBLE;
	else if (strstr(rest, "invalid passwd") != NULL)
		instance->trouble = VRRP_WRONG_PASSWORD;
	else if (strstr(rest, "with lower priority") != NULL)
		instance->trouble = VRRP_NOT_HEARD;
}

/* "VRRP_Group(all) Syncing instances to FAULT state". A backup logs no line of its own for that. */
static void keepalived_read_sync(struct log_reader *r, const char *group, const char *state)
{
	for (size_t i = 0; i < r->count; i++) {
		if (same_text(r->instances[i].group, group))
			keepalived_read_event(&r->instances[i],
					      arena_printf(r->arena, "Entering %s", state));
	}
}

/* Instances and scripts are named in parentheses: "(shop) Entering FAULT STATE", before 2.0 "VRRP_Instance(shop) …". */
static void keepalived_read_log_line(struct log_reader *r, const char *line)
{
	static const char script[] = "VRRP_Script";
	static const char syncing[] = ") Syncing instances to ";
	if (strstr(line, "Starting Keepalived") != NULL)
		keepalived_forget(r);
	const char *open = strchr(line, '(');
	const char *close = open == NULL ? NULL : strchr(open, ')');
	if (close == NULL)
		return;
	const char *name = arena_strndup(r->arena, open + 1, (size_t)(close - open - 1));
	if ((size_t)(open - line) >= strlen(script) &&
	    text_has_prefix(open - strlen(script), script)) {
		keepalived_read_script(r, name, close + 1);
		return;
	}
	struct vrrp_instance *instance = FIND_BY(r->instances, r->count, name, name);
	if (text_has_prefix(close, syncing))
		keepalived_read_sync(r, name, close + strlen(syncing));
	else if (instance != NULL)
		keepalived_read_event(instance, close + 1);
}

void keepalived_read_log(const char *text, struct vrrp_instance *instances, size_t count,
			 struct arena *arena)
{
	struct log_reader r = { .arena = arena, .instances = instances, .count = count };
	keepalived_forget(&r);
	for (char *rest = arena_strdup(arena, text); rest != NULL;)
		keepalived_read_log_line(&r, strsep(&rest, "\n"));

	for (size_t i = 0; i < count; i++) {
		struct vrrp_instance *instance = &instances[i];
		instance->script = NULL;
		if (r.failed_script == NULL || instance->tracked <= 0)
			continue;
		/* If a script fails from the start, keepalived logs no state. */
		if (instance->state == VRRP_UNKNOWN && instance->weight == 0)
			instance->state = VRRP_FAULT;
		if (instance->state == VRRP_FAULT || instance->trouble == VRRP_NO_TROUBLE) {
			instance->trouble = VRRP_SCRIPT_FAILED;
			instance->script = r.failed_script;
		}
	}
}

int64_t keepalived_find_reload_ms(const char *text)
{
	const char *line = NULL;
	for (const char *at = text; (at = strstr(at, ": Reloading")) != NULL; at++)
		line = at;
	if (line == NULL)
		return 0;
	while (line > text && line[-1] != '\n')
		line--;
	struct tm local = { .tm_isdst = -1 };
	int64_t seconds;
	if (strptime(line, "%a %b %d %T %Y", &local) != NULL)
		seconds = mktime(&local);
	else if (!num_i64_bytes(line, strcspn(line, "."), 0, CLOCK_END_MS / 1000, &seconds))
		return 0;
	return (seconds + 1) * 1000;
}
