/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/pacemaker_row.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/secret.h"
#include "model/cib.h"
#include "model/cluster_log.h"
#include "model/tri.h"

static void summary_dc(struct pacemaker_attrs *attrs, struct pcmk_summary *s)
{
	s->dc_present = attr_tri(attrs, W_PRESENT);
	s->dc = attr_filled(attrs, W_NAME);
	s->dc_version = attr_filled(attrs, W_VERSION);
	s->quorate = attr_tri(attrs, W_WITH_QUORUM);
	s->mixed_version = attr_tri(attrs, W_MIXED_VERSION);
}

static void summary_options(struct pacemaker_attrs *attrs, struct pcmk_summary *s)
{
	/* 3.0.2 prints the new name beside the old, which it deprecates. */
	s->stonith_enabled = attr_tri(attrs, W_FENCING_ENABLED);
	if (s->stonith_enabled == TRI_UNKNOWN)
		s->stonith_enabled = attr_tri(attrs, W_STONITH_ENABLED);
	s->symmetric = attr_tri(attrs, W_SYMMETRIC_CLUSTER);
	s->no_quorum_policy = attr_filled(attrs, W_NO_QUORUM_POLICY);
	s->maintenance_mode = attr_tri(attrs, W_MAINTENANCE_MODE);
	s->stop_all_resources = attr_tri(attrs, W_STOP_ALL_RESOURCES);
}

/* The children come in another order before 1.1.14. */
void pacemaker_row_summary(struct pacemaker_attrs *attrs, int word, struct pcmk_summary *s)
{
	switch (word) {
	case W_STACK:
		s->stack = attr_filled(attrs, W_TYPE);
		if (s->daemon_state == NULL)
			s->daemon_state = attr_filled(attrs, W_PACEMAKERD_STATE);
		break;
	case W_CURRENT_DC: summary_dc(attrs, s); break;
	case W_LAST_UPDATE: s->last_update = attr_stamp(attrs, W_TIME); break;
	case W_LAST_CHANGE:
		s->last_change = attr_stamp(attrs, W_TIME);
		/* In the zone of the node that wrote it, whatever ours is. */
		s->last_change.ms = CLOCK_UNKNOWN;
		s->change_user = attr_filled(attrs, W_USER);
		s->change_client = pcmk_change_client(s->change_user, attr_filled(attrs, W_CLIENT));
		s->change_origin = attr_filled(attrs, W_ORIGIN);
		break;
	case W_NODES_CONFIGURED: s->nodes_configured = attr_int(attrs, W_NUMBER); break;
	case W_RESOURCES_CONFIGURED:
		s->resources_configured = attr_int(attrs, W_NUMBER);
		s->resources_disabled = attr_int(attrs, W_DISABLED);
		s->resources_blocked = attr_int(attrs, W_BLOCKED);
		break;
	case W_CLUSTER_OPTIONS: summary_options(attrs, s); break;
	default: break;
	}
}

const char *pacemaker_row_node_name(struct pacemaker_attrs *attrs)
{
	const char *name = attr_filled(attrs, W_NAME);
	return name != NULL ? name : attr_filled(attrs, W_ID);
}

void pacemaker_row_node(struct pacemaker_attrs *attrs, struct pcmk_node *out)
{
	struct slice type = attr_slice(attrs, W_TYPE);
	const char *container = attr_filled(attrs, W_ID_AS_RESOURCE);
	*out = (struct pcmk_node){
		.name = pacemaker_row_node_name(attrs),
		.id = attr_text(attrs, W_ID),
		.container = container != NULL ? container : attr_filled(attrs, W_CONTAINER_ID),
		.health = attr_filled(attrs, W_HEALTH),
		.feature_set = attr_filled(attrs, W_FEATURE_SET),
		.type = pcmk_node_type_read(type.s, type.len),
		.online = attr_tri(attrs, W_ONLINE),
		.standby = attr_tri(attrs, W_STANDBY),
		.standby_onfail = attr_tri(attrs, W_STANDBY_ONFAIL),
		.maintenance = attr_tri(attrs, W_MAINTENANCE),
		.pending = attr_tri(attrs, W_PENDING),
		.unclean = attr_tri(attrs, W_UNCLEAN),
		.shutdown = attr_tri(attrs, W_SHUTDOWN),
		.expected_up = attr_tri(attrs, W_EXPECTED_UP),
		.dc = attr_tri(attrs, W_IS_DC),
		.resources_running = attr_int(attrs, W_RESOURCES_RUNNING),
	};
	if (out->type == PCMK_NODE_REMOTE && out->container != NULL)
		out->type = PCMK_NODE_GUEST;
}

void pacemaker_row_attribute(struct pacemaker_attrs *attrs, struct pcmk_attribute *out)
{
	struct slice value = xml_attribute(attrs->attributes, W_VALUE); /* also "(null)" */
	const char *name = attr_text(attrs, W_NAME);
	bool secret = value.len > 0 && secret_is_pair(name, strlen(name), value.s, value.len);
	*out = (struct pcmk_attribute){
		.name = name,
		.value = value.s == NULL ? NULL
			 : secret        ? CIB_MASK
					 : intern_bytes(attrs->intern, value.s, value.len),
		.expected = attr_filled(attrs, W_EXPECTED),
	};
}

void pacemaker_row_history(struct pacemaker_attrs *attrs, const char *node,
			   struct pcmk_history *out)
{
	*out = (struct pcmk_history){
		.node = node,
		.resource = attr_name(attrs, W_ID),
		.migration_threshold = attr_int(attrs, W_MIGRATION_THRESHOLD),
		.fail_count = attr_int(attrs, W_FAIL_COUNT),
		.last_failure = attr_stamp(attrs, W_LAST_FAILURE),
		.orphaned = attr_tri(attrs, W_ORPHAN),
	};
	if (out->orphaned != TRI_TRUE && attr_tri(attrs, W_REMOVED) == TRI_TRUE)
		out->orphaned = TRI_TRUE;
}

void pacemaker_row_operation(struct pacemaker_attrs *attrs, struct pcmk_operation *out)
{
	*out = (struct pcmk_operation){
		.task = attr_text(attrs, W_TASK),
		.rc_text = attr_text(attrs, W_RC_TEXT),
		.last_change = attr_stamp(attrs, W_LAST_RC_CHANGE),
		.interval_ms = attr_ms(attrs, W_INTERVAL),
		.exec_ms = attr_ms(attrs, W_EXEC_TIME),
		.queue_ms = attr_ms(attrs, W_QUEUE_TIME),
		.call = attr_int(attrs, W_CALL),
		.rc = attr_int(attrs, W_RC),
	};
}

/* An exit reason is escaped twice, and "none" where there is none. */
static const char *exit_reason(struct pacemaker_attrs *attrs)
{
	struct slice value = attr_slice(attrs, W_EXITREASON);
	if (value.len == 0 || (slice_is(value, "none")))
		return NULL;
	struct bytes plain = { 0 };
	pcmk_exit_reason_append(&plain, value.s, value.len);
	const char *text = log_plain(plain.data, plain.len, attrs->intern);
	bytes_done(&plain);
	return text;
}

/* The key of the operation. 2.0.3 to 2.0.5 print the attribute's own name, "id", in its place. */
static const char *operation_key(struct pacemaker_attrs *attrs)
{
	const char *key = attr_filled(attrs, W_OP_KEY);
	if (key == NULL)
		key = attr_filled(attrs, W_ID);
	return key == NULL || strcmp(key, "id") == 0 ? NULL : key;
}

void pacemaker_row_failure(struct pacemaker_attrs *attrs, struct pcmk_failure *out)
{
	*out = (struct pcmk_failure){
		.key = operation_key(attrs),
		.task = attr_filled(attrs, W_TASK),
		.node = attr_filled(attrs, W_NODE),
		.rc_text = attr_filled(attrs, W_EXITSTATUS),
		.exit_reason = exit_reason(attrs),
		.status = attr_filled(attrs, W_STATUS),
		.last_change = attr_stamp(attrs, W_LAST_RC_CHANGE),
		.interval_ms = attr_ms(attrs, W_INTERVAL),
		.exec_ms = attr_ms(attrs, W_EXEC),
		.queue_ms = attr_ms(attrs, W_QUEUED),
		.rc = attr_int(attrs, W_EXITCODE),
		.call = attr_int(attrs, W_CALL),
	};
	struct pcmk_key parts;
	if (out->key == NULL || !operation_key_split(out->key, strlen(out->key), &parts))
		return;
	out->resource = intern_bytes(attrs->intern, out->key, parts.resource_len);
	if (out->task == NULL && parts.task != NULL)
		out->task = intern_bytes(attrs->intern, parts.task, parts.task_len);
	if (out->interval_ms == -1)
		out->interval_ms = parts.interval_ms;
}

void pacemaker_row_fencing(struct pacemaker_attrs *attrs, struct pcmk_fencing *out)
{
	const char *status = attr_filled(attrs, W_STATUS);
	*out = (struct pcmk_fencing){
		.target = attr_filled(attrs, W_TARGET),
		.action = attr_filled(attrs, W_ACTION),
		.status = status != NULL ? status : attr_filled(attrs, W_STATE), /* to 2.0.2 */
		.delegate = attr_filled(attrs, W_DELEGATE),
		.client = attr_filled(attrs, W_CLIENT),
		.origin = attr_filled(attrs, W_ORIGIN),
		.exit_reason = attr_plain(attrs, W_EXIT_REASON),
		.completed = attr_stamp(attrs, W_COMPLETED),
	};
	out->outcome = pacemaker_fencing_classify(out->status, out->action, out->delegate);
}

void pacemaker_row_ban(struct pacemaker_attrs *attrs, struct pcmk_ban *out)
{
	*out = (struct pcmk_ban){
		.id = attr_filled(attrs, W_ID),
		.resource = attr_filled(attrs, W_RESOURCE),
		.node = attr_filled(attrs, W_NODE),
		.score = attr_int(attrs, W_WEIGHT),
		.promoted_only = attr_tri(attrs, W_PROMOTED_ONLY),
	};
	if (out->promoted_only == TRI_UNKNOWN)
		out->promoted_only = attr_tri(attrs, W_MASTER_ONLY);
}

void pacemaker_row_ticket(struct pacemaker_attrs *attrs, struct pcmk_ticket *out)
{
	*out = (struct pcmk_ticket){
		.id = attr_filled(attrs, W_ID),
		.status = attr_filled(attrs, W_STATUS),
		.standby = attr_tri(attrs, W_STANDBY),
		.last_granted = attr_stamp(attrs, W_LAST_GRANTED),
		.expires_ms = CLOCK_UNKNOWN,
	};
	/* Seconds since 1970, verbatim from the CIB. */
	int64_t expires_s;
	if (num_i64(attr_filled(attrs, W_EXPIRES), 1, INT64_MAX / 1000, &expires_s))
		out->expires_ms = expires_s * 1000;
}

const char *attr_name(struct pacemaker_attrs *attrs, int word)
{
	struct slice value = attr_slice(attrs, word);
	return arena_strndup(attrs->arena, value.s, value.len);
}

const char *attr_plain(struct pacemaker_attrs *attrs, int word)
{
	struct slice value = attr_slice(attrs, word);
	return value.len == 0 ? NULL : log_plain(value.s, value.len, attrs->intern);
}

/* The recent time that is the same as this, or the one to give up for it: that has no text yet. */
static struct pacemaker_recent *recent_find(struct pacemaker_recent *recents, struct slice value)
{
	size_t tail = value.len > 8 ? value.len - 8 : 0;
	uint64_t first = bytes_word(value.s, value.len);
	uint64_t last = bytes_word(value.s + tail, value.len - tail);
	size_t at = hash_mix(hash_mix(value.len, first), last) >> 32 & (PACEMAKER_RECENT - 1);
	struct pacemaker_recent *r = &recents[at];
	if (r->len != value.len || !bytes_are_same(r->stamp.text, value.s, value.len))
		*r = (struct pacemaker_recent){ .len = value.len };
	return r;
}

struct stamp attr_stamp(struct pacemaker_attrs *attrs, int word)
{
	struct slice value = attr_slice(attrs, word);
	if (value.len == 0)
		return (struct stamp){ .ms = CLOCK_UNKNOWN };
	struct pacemaker_recent *r = recent_find(attrs->times, value);
	if (r->stamp.text == NULL) {
		/* Not interned: what is no recent time is most often a new one. */
		r->stamp.text = arena_strndup(attrs->arena, value.s, value.len);
		if (!clock_parse(r->stamp.text, attrs->zone, &r->stamp.ms))
			r->stamp.ms = CLOCK_UNKNOWN;
	}
	return r->stamp;
}
