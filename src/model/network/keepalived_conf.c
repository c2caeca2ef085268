/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses keepalived.conf into its VRRP instances, VIPs and checks. */

#include "model/network/keepalived.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/map_find.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/names.h"
#include "model/network/keepalived_lines.h"
#include "model/tri.h"

#define WORDS_MAX 16

/* keepalived's defaults and limits. */
#define DEFAULT_PRIORITY  100
#define DEFAULT_ADVERT_MS 1000
#define PASSWORD_LEN      8
#define WEIGHT_MAX        254

/* The words between two braces or line ends. */
struct conf_statement {
	const char *words[WORDS_MAX];
	size_t count;
};

enum check_kind { KIND_SCRIPT, KIND_PROCESS, KIND_FILE, KIND_COUNT };

static const char *const defining_blocks[KIND_COUNT] = { "vrrp_script", "vrrp_track_process",
							 "track_file|vrrp_track_file" };
static const char *const tracking_blocks[KIND_COUNT] = { "track_script", "track_process",
							 "track_file" };

/* The definition of a check, or an entry that tracks one. */
struct conf_check {
	enum check_kind kind;
	const char *name;
	const char *program; /* or NULL */
	int64_t weight; /* positive: added while it passes; negative: added while it fails */
	bool is_defined; /* above the entry */
	bool is_tracked; /* the definition */
};

/* What decides whether a master accepts packets for its addresses, in an instance or globally. */
struct conf_accept {
	int8_t is_strict; /* TRI_*, as the next two */
	int8_t is_version_3;
	int8_t accepts;
};

/* An instance or a sync group, as it is written. */
struct conf_owner {
	const char *name;
	struct vec checks; /* struct conf_check */
	struct map tracked; /* their indices, by keepalived_conf_key() */

	struct vrrp_instance instance;
	struct conf_accept accept;
	struct vec addresses; /* const char * */
	struct vec peers;
	bool starts_as_master;
	const char *weighted; /* a check whose weight takes effect, or NULL */

	/* Of a group: */
	bool keeps_weights; /* of its members' own checks */
	bool has_owner; /* a member with priority 255 */
	bool has_unchecked; /* a member whose priority no check changes */
	const struct vrrp_instance *faulting; /* a member with a check that has no weight */
};

struct conf_reader {
	struct arena *arena;
	struct conf_statement last; /* names the block if a brace follows */
	struct conf_statement blocks[2]; /* the outermost two that are open */
	size_t depth;
	/* What the outermost block defines. All are NULL for a duplicate, which keepalived skips. */
	struct conf_owner *instance;
	struct conf_owner *group;
	struct conf_check *definition;

	struct vec instances; /* struct conf_owner, as the next */
	struct vec groups;
	struct vec definitions; /* struct conf_check */
	struct map defined; /* indices into those three, by keepalived_conf_key() */
	struct map memberships; /* an instance's name to an index into `groups` */
	struct conf_accept global;
	const char *table; /* in nftables */
	const char *unresolved; /* outside of the instances, where it can affect any of them */
	struct keepalived_conf conf;
};

static const char *keepalived_word(const struct conf_statement *s, size_t i)
{
	return i < s->count ? s->words[i] : "";
}

static const char *keepalived_conf_key(const struct conf_reader *r, const char *block,
				       const char *name)
{
	return arena_printf(r->arena, "%s %s", block, name);
}

static enum check_kind keepalived_find_kind(const char *const blocks[KIND_COUNT], const char *word)
{
	enum check_kind kind = KIND_SCRIPT;
	while (kind < KIND_COUNT && !text_is_choice(blocks[kind], word))
		kind++;
	return kind;
}

static struct conf_check *keepalived_find_definition(const struct conf_reader *r,
						     enum check_kind kind, const char *name)
{
	return map_find(&r->defined, keepalived_conf_key(r, tracking_blocks[kind], name),
			r->definitions.items, sizeof(struct conf_check));
}

/* `what` is a keyword, a parameter or an include, and never a value, which may be a secret. */
static void keepalived_mark_unresolved(struct conf_reader *r, const char *what)
{
	const char **first =
		r->instance != NULL ? &r->instance->instance.unresolved : &r->unresolved;
	if (r->depth > 0 && text_has_prefix(keepalived_word(&r->blocks[0], 0), "virtual_server"))
		return;
	/* A stray word there may be the rest of the password. */
	if (r->depth > 1 && strcmp(keepalived_word(&r->blocks[1], 0), "authentication") == 0)
		what = "authentication";
	*first = text_or(*first, what);
	r->conf.unresolved = text_or(r->conf.unresolved, what);
}

/* NULL if the name is taken. */
static void *keepalived_define(struct conf_reader *r, const char *block, const char *name,
			       struct vec *all, size_t size)
{
	if (!map_add(&r->defined, keepalived_conf_key(r, block, name), all->count))
		return NULL;
	return vec_add(all, size);
}

static void keepalived_begin_block(struct conf_reader *r)
{
	if (r->depth < 2)
		r->blocks[r->depth] = r->last;
	r->last.count = 0;
	if (r->depth++ > 0)
		return;
	const char *block = keepalived_word(&r->blocks[0], 0);
	const char *name = keepalived_word(&r->blocks[0], 1);
	const enum check_kind kind = keepalived_find_kind(defining_blocks, block);
	if (kind != KIND_COUNT)
		r->definition = keepalived_define(r, tracking_blocks[kind], name, &r->definitions,
						  sizeof(struct conf_check));
	else if (strcmp(block, "vrrp_sync_group") == 0)
		r->group = keepalived_define(r, block, name, &r->groups, sizeof(*r->group));
	else if (strcmp(block, "vrrp_instance") == 0)
		r->instance =
			keepalived_define(r, block, name, &r->instances, sizeof(*r->instance));

	if (r->definition != NULL)
		*r->definition = (struct conf_check){
			.kind = kind, .name = name, .weight = kind == KIND_FILE, .is_defined = true
		};
	if (r->group != NULL)
		r->group->name = name;
	if (r->instance != NULL)
		*r->instance = (struct conf_owner){
			.name = name,
			.instance = { .name = name,
				      .router_id = -1,
				      .priority = -1,
				      .advert_ms = DEFAULT_ADVERT_MS,
				      .password_digest = -1,
				      .heard = TRI_UNKNOWN },
			.accept = { TRI_UNKNOWN, TRI_UNKNOWN, TRI_UNKNOWN },
		};
}

static void keepalived_end_block(struct conf_reader *r)
{
	r->last.count = 0;
	r->depth -= r->depth > 0;
	if (r->depth > 0)
		return;
	r->instance = r->group = NULL;
	r->definition = NULL;
}

/* Reads the number after the word at this index. */
static void keepalived_read_number(struct conf_reader *r, const struct conf_statement *s, size_t at,
				   int64_t min, int64_t max, int64_t *out)
{
	if (!num_i64(keepalived_word(s, at + 1), min, max, out))
		keepalived_mark_unresolved(r, s->words[at]);
}

/* Reads "weight N [reverse]" at this index. A reversed check passes when the service is down. */
static void keepalived_read_weight(struct conf_reader *r, const struct conf_statement *s, size_t at,
				   struct conf_check *check)
{
	if (strcmp(keepalived_word(s, at), "weight") != 0)
		return;
	keepalived_read_number(r, s, at, -WEIGHT_MAX, WEIGHT_MAX, &check->weight);
	if (strcmp(keepalived_word(s, at + 2), "reverse") == 0)
		check->weight = -check->weight;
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

/* The address without its prefix length, or NULL. */
static const char *keepalived_read_address(const struct conf_reader *r, const char *word)
{
	char key[ADDRESS_KEY_SIZE];
	const char *address = arena_strndup(r->arena, word, strcspn(word, "/"));
	return address_key(address, key) ? address : NULL;
}

static bool keepalived_is_placeholder(const char *word)
{
	return text_has_prefix_of("$|{{|{%|<%", word);
}

static void keepalived_read_setting(struct conf_reader *r, const struct conf_statement *s)
{
	struct vrrp_instance *instance = &r->instance->instance;
	const char *key = s->words[0];
	const char *value = keepalived_word(s, 1);
	int64_t ms;
	if (strcmp(key, "interface") == 0 && s->count > 1)
		instance->interface = value;
	else if (strcmp(key, "virtual_router_id") == 0)
		keepalived_read_number(r, s, 0, 1, 255, &instance->router_id);
	else if (strcmp(key, "priority") == 0)
		keepalived_read_number(r, s, 0, 1, KEEPALIVED_OWNER_PRIORITY, &instance->priority);
	else if (text_is_choice("state|advert_int", key) && keepalived_is_placeholder(value))
		keepalived_mark_unresolved(r, key);
	else if (strcmp(key, "advert_int") == 0 && num_duration_ms(value, &ms) && ms <= 255000)
		instance->advert_ms = ms;
	else if (text_is_choice("nopreempt|preempt", key))
		instance->nopreempt = strcmp(key, "nopreempt") == 0;
	else if (strcmp(key, "state") == 0)
		r->instance->starts_as_master = strcmp(value, "MASTER") == 0;
	else if (text_is_choice("unicast_src_ip|mcast_src_ip", key))
		instance->source = keepalived_read_address(r, value);
	else if (!text_has_prefix(key, "vrrp_"))
		keepalived_read_accept(&r->instance->accept, key, value);
}

static void keepalived_add_address(struct conf_reader *r, struct vec *list, const char *word)
{
	const char *address = keepalived_read_address(r, word);
	/* A name in capitals, such as VIP or <PEER_1>, is a placeholder and no mistyped address. */
	if (strspn(word, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_<%") > 1 && strchr(word, ':') == NULL)
		r->conf.is_template = true;
	if (address != NULL)
		VEC_PUSH(list, const char *, address);
	else
		keepalived_mark_unresolved(r, r->blocks[1].words[0]);
}

static void keepalived_add_check(struct conf_reader *r, struct conf_owner *owner,
				 enum check_kind kind, const struct conf_statement *s)
{
	struct conf_check *definition = keepalived_find_definition(r, kind, s->words[0]);
	struct conf_check check = { .kind = kind, .name = s->words[0] };
	if (definition != NULL) {
		definition->is_tracked = true;
		check = *definition;
	}
	keepalived_read_weight(r, s, 1, &check);
	if (map_add(&owner->tracked, keepalived_conf_key(r, tracking_blocks[kind], check.name),
		    owner->checks.count))
		VEC_PUSH(&owner->checks, struct conf_check, check);
}

/* A statement in a block of an instance or a sync group. */
static void keepalived_read_inner(struct conf_reader *r, struct conf_owner *owner,
				  const struct conf_statement *s)
{
	const char *block = keepalived_word(&r->blocks[1], 0);
	const char *value = keepalived_word(s, 1);
	const enum check_kind kind = keepalived_find_kind(tracking_blocks, block);
	if (kind != KIND_COUNT) {
		keepalived_add_check(r, owner, kind, s);
	} else if (owner == r->group) {
		for (size_t i = 0; strcmp(block, "group") == 0 && i < s->count; i++)
			map_add(&r->memberships, s->words[i], r->groups.count - 1);
	} else if (text_is_choice("virtual_ipaddress|virtual_ipaddress_excluded", block)) {
		keepalived_add_address(r, &owner->addresses, s->words[0]);
	} else if (strcmp(block, "unicast_peer") == 0) {
		keepalived_add_address(r, &owner->peers, s->words[0]);
	} else if (strcmp(s->words[0], "auth_pass") == 0) {
		owner->instance.password_digest =
			hash_bytes(value, strnlen(value, PASSWORD_LEN)) % 251;
	}
}

static void keepalived_read_definition(struct conf_reader *r, const struct conf_statement *s)
{
	const char *value = keepalived_word(s, 1);
	keepalived_read_weight(r, s, 0, r->definition);
	if (strcmp(s->words[0], "script") == 0)
		r->definition->program = arena_strndup(r->arena, value, strcspn(value, " \t"));
}

static void keepalived_read_statement(struct conf_reader *r, const struct conf_statement *s)
{
	const char *key = s->words[0];
	struct conf_owner *owner = r->instance != NULL ? r->instance : r->group;
	if (keepalived_lines_is_include(key))
		keepalived_mark_unresolved(r, keepalived_conf_key(r, key, keepalived_word(s, 1)));
	else if (keepalived_is_placeholder(key) || key[0] == '~')
		keepalived_mark_unresolved(r, arena_strndup(r->arena, key, strcspn(key, "=(\"'")));
	else if (r->depth == 2 && owner != NULL)
		keepalived_read_inner(r, owner, s);
	else if (r->depth != 1)
		return;
	else if (r->instance != NULL)
		keepalived_read_setting(r, s);
	else if (r->definition != NULL)
		keepalived_read_definition(r, s);
	else if (r->group != NULL &&
		 text_is_choice("sync_group_tracking_weight|global_tracking", key))
		r->group->keeps_weights = true;
	else if (strcmp(keepalived_word(&r->blocks[0], 0), "global_defs") == 0)
		keepalived_read_global(r, s);
}

static void keepalived_end_statement(struct conf_reader *r, struct conf_statement *s)
{
	if (s->count == 0)
		return;
	keepalived_read_statement(r, s);
	r->last = *s;
	s->count = 0;
}

/* The length of an unquoted word. The braces of "${NAME}" and of a template's tag are no block. */
static size_t keepalived_word_len(const char *word)
{
	size_t len = 0;
	for (;;) {
		const char *at = word + len;
		if (text_has_prefix_of("${|{{|{%", at)) {
			len += strcspn(at, "}");
			len += word[len] == '}';
			len += word[len] == '}' && text_has_prefix(at, "{{");
		} else if (strchr(" \t\r{}", *at) == NULL) {
			len++;
		} else {
			return len;
		}
	}
}

static void keepalived_read_words(struct conf_reader *r, const char *at)
{
	struct conf_statement s = { .count = 0 };
	while (*(at += strspn(at, " \t\r")) != '\0') {
		const bool is_quoted = *at == '"';
		const size_t len = is_quoted ? strcspn(at + 1, "\"") : keepalived_word_len(at);
		if (!is_quoted && len == 0) {
			keepalived_end_statement(r, &s);
			(*at++ == '{' ? keepalived_begin_block : keepalived_end_block)(r);
			continue;
		}
		/* A password may begin with "$". */
		if (keepalived_is_placeholder(at) &&
		    strcmp(keepalived_word(&s, 0), "auth_pass") != 0)
			r->conf.is_template = true;
		at += is_quoted;
		if (s.count < WORDS_MAX)
			s.words[s.count++] = arena_strndup(r->arena, at, len);
		at += len + (is_quoted && at[len] == '"');
	}
	keepalived_end_statement(r, &s);
}

/* What keepalived makes of the settings once it has read them all. */

static struct conf_owner *keepalived_find_group(const struct conf_reader *r, const char *instance)
{
	return map_find(&r->memberships, instance, r->groups.items, sizeof(struct conf_owner));
}

/* Strict mode overrides "accept" in VRRP version 2. */
static const char *keepalived_find_drop_setting(const struct conf_owner *own, bool is_strict,
						bool is_version_3)
{
	if (own->instance.priority == KEEPALIVED_OWNER_PRIORITY ||
	    own->instance.addresses.count == 0)
		return NULL;
	if (own->accept.accepts == TRI_FALSE)
		return "no_accept";
	if (!is_strict || (own->accept.accepts == TRI_TRUE && is_version_3))
		return NULL;
	return own->accept.is_strict == TRI_TRUE ? "strict_mode" : "vrrp_strict";
}

static bool keepalived_inherit(int8_t own, int8_t global)
{
	return (own == TRI_UNKNOWN ? global : own) == TRI_TRUE;
}

static void keepalived_apply_defaults(const struct conf_reader *r, struct conf_owner *own)
{
	struct vrrp_instance *v = &own->instance;
	v->addresses.count = own->addresses.count;
	v->addresses.items = vec_give(&own->addresses, sizeof(const char *), r->arena);
	v->peers.count = own->peers.count;
	v->peers.items = vec_give(&own->peers, sizeof(const char *), r->arena);
	const bool is_strict = keepalived_inherit(own->accept.is_strict, r->global.is_strict);
	const bool is_version_3 =
		keepalived_inherit(own->accept.is_version_3, r->global.is_version_3) ||
		(v->addresses.count > 0 && strchr(v->addresses.items[0], ':') != NULL);
	v->unresolved = text_or(v->unresolved, r->unresolved);
	if (v->priority < 0)
		v->priority = own->starts_as_master && v->unresolved == NULL
				      ? KEEPALIVED_OWNER_PRIORITY
				      : DEFAULT_PRIORITY;
	/* In strict mode, only the address owner starts as master. */
	if (v->priority == KEEPALIVED_OWNER_PRIORITY || (own->starts_as_master && !is_strict))
		v->nopreempt = false;
	if (is_strict || is_version_3)
		v->password_digest = -1;
	v->drop_setting = keepalived_find_drop_setting(own, is_strict, is_version_3);
	v->drop_table = r->table;
	v->best_priority = v->priority;

	struct conf_owner *group = keepalived_find_group(r, own->name);
	if (group == NULL)
		return;
	v->group = text_if_empty(group->name, NULL);
	group->has_owner = group->has_owner || v->priority == KEEPALIVED_OWNER_PRIORITY;
}

/* The checks that take effect in an instance. */
struct conf_sum {
	struct vrrp_instance *instance;
	struct vec programs;
	const char *weighted; /* the name of one that has a weight */
	bool faults; /* one has no weight */
	bool has_factor; /* the weight of one is multiplied by the number in a file */
};

static void keepalived_ignore(struct vrrp_instance *v, const char *name, enum vrrp_ignoring why)
{
	if (v->ignoring == IGNORING_UNDEFINED || name[0] == '\0')
		return;
	v->ignored = name;
	v->ignoring = why;
}

static void keepalived_count(const struct conf_reader *r, struct conf_sum *sum,
			     const struct conf_check *check)
{
	struct vrrp_instance *v = sum->instance;
	if (!check->is_defined && r->unresolved == NULL) {
		keepalived_ignore(v, check->name, IGNORING_UNDEFINED);
		return;
	}
	v->tracked++;
	sum->faults = sum->faults || check->weight == 0;
	if (check->weight != 0)
		sum->weighted = check->name;
	if (check->program != NULL)
		VEC_PUSH(&sum->programs, const char *, check->program);
	if (check->kind == KIND_FILE) {
		sum->has_factor = sum->has_factor || check->weight != 0;
		return;
	}
	v->weight += llabs(check->weight);
	if (check->weight > 0)
		v->best_priority += check->weight;
}

/* The priority of an address owner is fixed, and the members of a group must keep theirs in step.
 * So keepalived drops their weighted checks, except that a file loses its default weight, and that
 * a member keeps its processes. */
static void keepalived_count_own(const struct conf_reader *r, struct conf_sum *sum,
				 struct conf_check check, const struct conf_owner *group)
{
	const bool is_owner = sum->instance->priority == KEEPALIVED_OWNER_PRIORITY;
	const bool is_bound = group != NULL && !group->keeps_weights && check.kind != KIND_PROCESS;
	if ((is_owner || is_bound) && check.kind == KIND_FILE && check.weight == 1)
		check.weight = 0;
	if ((is_owner || is_bound) && check.is_defined && check.weight != 0)
		keepalived_ignore(sum->instance, check.name,
				  is_owner ? IGNORING_OWNER : IGNORING_GROUP);
	else
		keepalived_count(r, sum, &check);
}

static void keepalived_apply_checks(const struct conf_reader *r, struct conf_owner *own)
{
	struct conf_owner *group = keepalived_find_group(r, own->name);
	struct vrrp_instance *v = &own->instance;
	struct conf_sum sum = { .instance = v };
	VEC_FOREACH (const struct conf_check, check, &own->checks) {
		/* The group's entry for the same check replaces one with a weight. */
		const char *key = keepalived_conf_key(r, tracking_blocks[check->kind], check->name);
		if (group == NULL || map_get(&group->tracked, key) == MAP_NONE)
			keepalived_count_own(r, &sum, *check, group);
		else
			sum.faults = sum.faults || (check->is_defined && check->weight == 0);
	}
	for (size_t i = 0; group != NULL && i < group->checks.count; i++) {
		struct conf_check check = ((const struct conf_check *)group->checks.items)[i];
		if (group->has_owner)
			check.weight = 0;
		keepalived_count(r, &sum, &check);
	}
	if (sum.faults || sum.has_factor)
		v->weight = sum.faults ? 0 : -1;
	if (sum.faults && group != NULL)
		group->faulting = v;
	if (v->tracked == 0 && v->unresolved == NULL && group != NULL)
		group->has_unchecked = true;
	own->weighted = sum.weighted;
	v->programs.count = sum.programs.count;
	v->programs.items = vec_give(&sum.programs, sizeof(const char *), r->arena);
}

/* A fault of one member is that of its whole group. */
static void keepalived_share_fault(const struct conf_reader *r, struct vrrp_instance *v)
{
	const struct conf_owner *group = keepalived_find_group(r, v->name);
	if (group == NULL || group->faulting == NULL)
		return;
	v->weight = 0;
	if (v->tracked > 0)
		return;
	v->tracked = group->faulting->tracked;
	v->programs = group->faulting->programs;
}

/* A group takes over only if all of its members would, so one without checks holds it back. */
static void keepalived_drop_lone_weight(const struct conf_reader *r, struct conf_owner *own)
{
	const struct conf_owner *group = keepalived_find_group(r, own->name);
	struct vrrp_instance *v = &own->instance;
	if (group == NULL || !group->has_unchecked || v->weight == 0)
		return;
	keepalived_ignore(v, own->weighted, IGNORING_LONE_WEIGHT);
	v->tracked = v->weight = 0;
}

/* A script or process that nothing tracks, or NULL. A file may be meant for a real_server. */
static const char *keepalived_find_unused(const struct conf_reader *r)
{
	VEC_FOREACH (const struct conf_check, definition, &r->definitions) {
		if (!definition->is_tracked && definition->kind != KIND_FILE)
			return definition->name;
	}
	return NULL;
}

static void keepalived_finish(struct conf_reader *r)
{
	const char *unused = keepalived_find_unused(r);
	VEC_FOREACH (struct conf_owner, own, &r->instances)
		keepalived_apply_defaults(r, own);
	VEC_FOREACH (struct conf_owner, own, &r->instances)
		keepalived_apply_checks(r, own);
	r->conf.instances = arena_array(r->arena, r->instances.count, sizeof(struct vrrp_instance));
	VEC_FOREACH (struct conf_owner, own, &r->instances) {
		struct vrrp_instance *v = &own->instance;
		keepalived_share_fault(r, v);
		keepalived_drop_lone_weight(r, own);
		if (v->tracked == 0 && v->ignored == NULL && unused != NULL)
			keepalived_ignore(v, unused, IGNORING_UNUSED);
		r->conf.instances[r->conf.count++] = *v;
	}
}

static void keepalived_free_owners(struct vec *owners)
{
	VEC_FOREACH (struct conf_owner, owner, owners) {
		vec_done(&owner->checks);
		map_done(&owner->tracked);
	}
	vec_done(owners);
}

struct keepalived_conf keepalived_read_conf(const struct keepalived_input *input,
					    struct arena *arena)
{
	struct conf_reader r = { .arena = arena, .table = "keepalived" };
	r.conf.lines = keepalived_lines_expand(input, arena);
	for (char *rest = arena_strdup(arena, r.conf.lines.text); rest != NULL;)
		keepalived_read_words(&r, strsep(&rest, "\n"));
	keepalived_finish(&r);
	keepalived_free_owners(&r.instances);
	keepalived_free_owners(&r.groups);
	vec_done(&r.definitions);
	map_done(&r.defined);
	map_done(&r.memberships);
	return r.conf;
}
