/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Evaluates the access checks of `holter doctor` for one host, and suggests a fix for each
 * failure. */

#include "cli/doctor/checks.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/program.h"
#include "base/shell.h"
#include "base/text.h"
#include "diagnosis/wording/unread.h"
#include "model/cib.h"
#include "model/inventory/reports.h"
#include "model/network/facts.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "model/visibility.h"

/* sudo reads its files in name order, and the last matching rule counts. */
#define SUDOERS_FILE "/etc/sudoers.d/zz-holter"

const struct ability_info checks_abilities[] = {
#define X(ability, ...) { __VA_ARGS__ },
	ABILITIES(X)
#undef X
};

static const struct {
	const char *name;
	const char *warning;
} roles[ACCESS_FACT_COUNT] = {
	[ACCESS_ROLE_STATUS] = { "HOLTER_STATUS", NULL },
	[ACCESS_ROLE_READ] = { "HOLTER_READ", "HOLTER_READ shows the whole CIB and the cluster's "
					      "logs, regardless of Pacemaker's ACLs." },
	[ACCESS_ROLE_ACT] = { "HOLTER_ACT", "HOLTER_ACT can also fence nodes, disable fencing and "
					    "stop any resource, regardless of Pacemaker's ACLs. "
					    "Monitoring does not need it." },
	[ACCESS_ROLE_JOB] = { "HOLTER_JOB", "HOLTER_JOB writes to the CIB, regardless of "
					    "Pacemaker's ACLs. Monitoring does not need it." },
};

struct checker {
	struct doctor_host *host;
	const struct access *access;
	struct arena *arena;
	struct doctor_check *check; /* the newest */
};

/* Adds a check that passes, unless something is found afterward. */
static void checks_begin(struct checker *c, enum ability ability, const char *instance)
{
	c->check = vec_add(&c->host->checks, sizeof(*c->check));
	*c->check = (struct doctor_check){ .ability = ability,
					   .title = checks_abilities[ability].title,
					   .misses = checks_abilities[ability].misses,
					   .instance = instance,
					   .works = TRI_TRUE };
}

static void checks_fail(struct checker *c, const char *reason)
{
	c->check->works = TRI_FALSE;
	c->check->reason = reason;
}

/* Gives a failed check the reason that it shares with the others, if sudo is that. */
static void checks_blame_sudo(struct checker *c)
{
	if (!barrier_is_sudo(c->host->barrier))
		return;
	c->check->is_barred = true;
	checks_fail(c, arena_printf(c->arena, "%s; %s", barrier_cause(c->host->barrier),
				    c->check->reason));
}

static void checks_doubt(struct checker *c, const char *reason)
{
	c->check->works = TRI_UNKNOWN;
	c->check->reason = reason;
}

static void checks_add_fix(struct checker *c, enum fix_place place, const char *line)
{
	assert(c->check->fix_count < CHECK_FIXES_MAX);
	c->check->place = place;
	c->check->fixes[c->check->fix_count++] = line;
}

static void checks_add_install(struct checker *c, const char *deb, const char *rpm)
{
	if (c->access->has[ACCESS_HAS_APT])
		checks_add_fix(c, FIX_AS_ROOT, arena_printf(c->arena, "apt install %s", deb));
	else if (c->access->has[ACCESS_HAS_DNF])
		checks_add_fix(c, FIX_AS_ROOT, arena_printf(c->arena, "dnf install %s", rpm));
	else if (c->access->has[ACCESS_HAS_ZYPPER])
		checks_add_fix(c, FIX_AS_ROOT, arena_printf(c->arena, "zypper install %s", rpm));
}

static void checks_add_sudoers(struct checker *c, const char *rule)
{
	checks_add_fix(c, FIX_AS_ROOT,
		       arena_printf(c->arena, "(umask 337; echo '%s' >>" SUDOERS_FILE ")", rule));
}

static void checks_need_package(struct checker *c)
{
	if (c->access->has[ACCESS_PACKAGE])
		return;
	checks_fail(c, "the node package is not installed");
	checks_add_install(c, "./holter*.deb", "./holter*.rpm");
}

/* For a failed check whose fix names a role: `make install` does not define them. The login cannot
 * read sudoers, and a second definition is an error, so the fix looks first. */
static void checks_need_roles(struct checker *c)
{
	const char *rules = c->access->sudo_rules;
	const char *const install[] = { "install", "-m440", rules, ACCESS_ROLES_FILE };
	if (rules != NULL)
		checks_add_fix(
			c, FIX_AS_ROOT,
			arena_printf(
				c->arena,
				"grep -rqs '^Cmnd_Alias HOLTER_' /etc/sudoers /etc/sudoers.d || %s",
				shell_command(c->arena, install, ARRAY_SIZE(install))));
	else if (c->access->has[ACCESS_NO_ROLES_FILE])
		checks_fail(
			c,
			arena_printf(
				c->arena,
				"%s; first install holter's contrib/sudoers as " ACCESS_ROLES_FILE,
				c->check->reason));
}

/* Fails the check because of a default in sudoers. */
static void checks_fail_by_default(struct checker *c, enum fetch_failure failure)
{
	const char *user = c->access->user;
	if (failure == FAILURE_SUDO_TTY) {
		checks_fail(c, arena_printf(c->arena, "sudoers sets requiretty for %s", user));
		checks_add_sudoers(c, arena_printf(c->arena, "Defaults:%s !requiretty", user));
		return;
	}
	checks_need_package(c);
	checks_fail(c, arena_printf(c->arena, "sudoers sets noexec for %s", user));
	checks_need_roles(c);
	/* Exempting the user would give it a root shell from any pager that it may run. */
	checks_add_sudoers(c,
			   "Defaults!HOLTER_STATUS, HOLTER_READ, HOLTER_ACT, HOLTER_JOB !noexec");
}

/* Adds the alternative to a role to a failed check. */
static void checks_offer_password(struct checker *c)
{
	const char *alternative =
		"the sudo password works instead, on a terminal and with send-reader";
	if (c->host->login == NULL)
		alternative =
			arena_printf(c->arena, "\"%s\" works instead", program_sudo_command());
	checks_fail(c, arena_printf(c->arena, "%s; %s", c->check->reason, alternative));
}

/* Whether the login lacks a sudo role. If so, the check fails with what would grant it. */
static bool checks_lacks_role(struct checker *c, enum access_fact role)
{
	const struct access *access = c->access;
	if (access == NULL || access_allows(access, role))
		return false;
	/* With requiretty, sudo does not even list the rules, so no role is known to be missing. */
	if (access->has[ACCESS_REQUIRETTY] || access->has[ACCESS_NOEXEC]) {
		checks_fail_by_default(c, access->has[ACCESS_REQUIRETTY] ? FAILURE_SUDO_TTY
									 : FAILURE_SUDO_NOEXEC);
		return true;
	}
	const bool acts = checks_abilities[c->check->ability].acts;
	if (acts && c->host->acts_by_password)
		return false;
	if (!access->has[ACCESS_HAS_SUDO])
		checks_add_install(c, "sudo", "sudo");
	checks_need_package(c);
	checks_fail(c, arena_printf(c->arena, "%s does not have the sudo role %s", access->user,
				    roles[role].name));
	if (acts && c->host->needs_act_password)
		checks_offer_password(c);
	checks_need_roles(c);
	checks_blame_sudo(c);
	if (access->has[ACCESS_HAS_PACEMAKER])
		c->check->warning = roles[role].warning;
	checks_add_sudoers(c, arena_printf(c->arena, "%s ALL = (root) NOPASSWD: %s", access->user,
					   roles[role].name));
	return true;
}

/* Whether a source was read. A stopped daemon gets no fix here: `holter status` knows whether it is
 * safe to start it. */
static bool checks_judge_poll(struct checker *c, const struct snapshot_source *source,
			      enum access_fact role)
{
	const struct fetch_status *status = &source->status;
	/* A late source has responded before, which proves the access. */
	if (visibility_of(source) == VISIBILITY_SEEN || visibility_is_stale(source))
		return true;
	const bool may_be_denied =
		snapshot_was_denied(status) || status->failure == FAILURE_MAYBE_DENIED;
	if (c->access != NULL && snapshot_is_sudo_default(status->failure))
		checks_fail_by_default(c, status->failure);
	else if (!may_be_denied || !checks_lacks_role(c, role))
		checks_fail(c, text_if_empty(status->reason, "no response"));
	return false;
}

/* Adds the check of an action. False if it has already failed. */
static bool checks_begin_action(struct checker *c, enum ability ability, const char *instance)
{
	checks_begin(c, ability, instance);
	if (c->host->is_read_only)
		checks_fail(c, "holter.conf makes this cluster read-only");
	return !c->host->is_read_only;
}

/* holter acts the way it reads: through sudo, or else as the login. */
static void checks_pacemaker_action(struct checker *c, const struct snapshot_source *source,
				    enum ability ability, enum access_fact role)
{
	const struct section *cib = c->host->snapshot->cib;
	if (!checks_begin_action(c, ability, NULL) || c->access->uid == 0)
		return;
	if (source->status.by_sudo)
		checks_lacks_role(c, role);
	else if (cib == NULL || value_true(cib_value(&cib->data.cib->properties, "enable-acl")))
		checks_doubt(c, "it depends on this user's ACL roles in Pacemaker");
}

static void checks_pacemaker(struct checker *c, const struct snapshot_source *source)
{
	checks_begin(c, ABILITY_PACEMAKER, NULL);
	if (!checks_judge_poll(c, source, ACCESS_ROLE_READ))
		return;
	const struct snapshot_source cib = visibility_cib(c->host->snapshot);
	checks_begin(c, ABILITY_CIB, NULL);
	checks_judge_poll(c, &cib, ACCESS_ROLE_READ);
	if (c->access == NULL || !c->host->has_live_pacemaker)
		return;
	checks_pacemaker_action(c, source, ABILITY_ACT_PACEMAKER, ACCESS_ROLE_ACT);
	checks_pacemaker_action(c, source, ABILITY_JOBS, ACCESS_ROLE_JOB);
	if (c->host->lock.is_lease)
		checks_pacemaker_action(c, source, ABILITY_LOCK, ACCESS_ROLE_ACT);
}

/* A second socket, for root: raising the level of the present one would give all its users more. */
static void checks_need_admin_socket(struct checker *c, const char *reason,
				     struct admin_socket admin)
{
	const char *advice = "";
	if (admin.path == NULL && c->host->finds_haproxy && c->access != NULL &&
	    c->access->has[ACCESS_HAPROXY_HOME])
		admin.path = ACCESS_HAPROXY_SOCKET;
	if (admin.path == NULL)
		advice = "; add one at level admin, in a directory that HAProxy can write to";
	else if (admin.exists)
		advice = arena_printf(c->arena, "; use %s as the source", admin.path);
	else if (!c->host->finds_haproxy)
		advice = "; add another, and use it as the source";
	/* SUSE's profile allows only the default socket, and HAProxy exits if it cannot bind one. */
	const bool is_new = admin.path != NULL && !admin.exists;
	const bool is_confined = c->access != NULL && c->access->has[ACCESS_HAPROXY_APPARMOR];
	if (is_new && is_confined)
		advice = arena_printf(c->arena,
				      "; AppArmor confines HAProxy, so first add `%s* rwl,` to its "
				      "profile and reload that, then add `stats socket %s mode 600 "
				      "level admin` to haproxy.cfg",
				      admin.path, admin.path);
	checks_fail(c, arena_printf(c->arena, "%s%s", reason, advice));
	if (is_new && !is_confined)
		checks_add_fix(
			c, FIX_HAPROXY_CFG,
			arena_printf(c->arena, "stats socket %s mode 600 level admin", admin.path));
}

static void checks_haproxy_action(struct checker *c, const struct socket_level *socket)
{
	if (socket->level != NULL && strcmp(socket->level, "admin") != 0) {
		const char *reason =
			arena_printf(c->arena, "the socket is at level %s", socket->level);
		checks_need_admin_socket(c, reason, socket->admin);
		return;
	}
	if (socket->by_sudo && checks_lacks_role(c, ACCESS_ROLE_ACT))
		return;
	if (socket->level == NULL)
		checks_doubt(c,
			     text_or(socket->error, "HAProxy did not report the socket's level"));
	else if (socket->by_sudo && c->access == NULL)
		checks_doubt(c, "it depends on this login's sudo rights");
}

static void checks_haproxy(struct checker *c, const struct snapshot_source *source,
			   const struct socket_level *socket)
{
	checks_begin(c, ABILITY_HAPROXY, source->instance);
	/* No role helps to find a socket. */
	if (!socket->is_socket && visibility_has_failed(source)) {
		checks_fail(c, source->status.reason);
		if (snapshot_was_denied(&source->status))
			checks_blame_sudo(c);
		return;
	}
	if (!checks_judge_poll(c, source, ACCESS_ROLE_STATUS) ||
	    !checks_begin_action(c, ABILITY_ACT_HAPROXY, source->instance))
		return;
	if (socket->is_socket)
		checks_haproxy_action(c, socket);
	else if (socket->is_page)
		checks_need_admin_socket(c, "no stats socket was found",
					 (struct admin_socket){ 0 });
	else
		checks_fail(c, "this source is not a stats socket");
}

static void checks_sources(struct checker *c)
{
	const struct snapshot *snapshot = c->host->snapshot;
	bool has_haproxy = false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!visibility_expects_data(source))
			continue;
		if (source->section_kind == SECTION_PACEMAKER) {
			checks_pacemaker(c, source);
		} else if (source->section_kind == SECTION_COROSYNC) {
			checks_begin(c, ABILITY_COROSYNC, NULL);
			checks_judge_poll(c, source, ACCESS_ROLE_STATUS);
		} else {
			checks_haproxy(c, source, &c->host->levels[i]);
			has_haproxy = true;
		}
	}
	if (has_haproxy || !c->host->finds_haproxy || c->access == NULL ||
	    !c->access->has[ACCESS_RUNS_HAPROXY])
		return;
	checks_begin(c, ABILITY_HAPROXY, NULL);
	checks_need_admin_socket(c, "HAProxy is running, but no stats socket was found",
				 (struct admin_socket){ 0 });
}

/* Whether the login has a role, and the node reader has responded. Otherwise the check fails. */
static bool checks_has_reader(struct checker *c, enum access_fact role)
{
	const struct reader_check *reader = &c->host->reader;
	if (checks_lacks_role(c, role))
		return false;
	if (reader->error == NULL)
		return true;
	if (reader_state_is_missing(reader->state)) {
		if (reader->state != READER_NO_SESSION && reader->state != READER_NO_SPACE)
			checks_need_package(c);
		checks_fail(c, unread_reason(reader->state, reader->detail, c->arena));
		return false;
	}
	checks_fail(c, unread_reason(READER_FAILED, reader->error, c->arena));
	if (c->host->login == NULL)
		checks_need_package(c);
	return false;
}

static void checks_units(struct checker *c)
{
	checks_begin(c, ABILITY_UNITS, NULL);
	if (!checks_has_reader(c, ACCESS_ROLE_READ))
		return;
	if (!c->host->reader.has_units)
		c->check->title = "run the node reader (no unit is listening, so no log was read)";
	else if (!c->host->reader.has_log)
		checks_doubt(c, "the logs of the listening units are empty or unreadable");
}

/* The host's report on its VIPs and daemons, or NULL. */
static const struct network_facts *checks_find_report(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct section *section = snapshot->network[i].section;
		if (section != NULL && section->data.network->host != NULL)
			return section->data.network;
	}
	return NULL;
}

static void checks_package(struct checker *c)
{
	const struct network_facts *facts = checks_find_report(c->host->snapshot);
	if (c->host->reader.state != READER_INSTALLED || facts == NULL || facts->has_neutral_names)
		return;
	checks_begin(c, ABILITY_PACKAGE, NULL);
	if (facts->has_plain_arguments) {
		checks_fail(c,
			    "a sudo rule restricts the reader's arguments, so a track script such "
			    "as 'pgrep -f haproxy' can match sudo; grant HOLTER_READ instead");
		return;
	}
	checks_fail(c, "the node package is old, and a track script such as 'pgrep haproxy' takes "
		       "its processes for the daemon");
	checks_add_install(c, "./holter*.deb", "./holter*.rpm");
}

static void checks_balancer(struct checker *c)
{
	const bool has_haproxy = c->access->has[ACCESS_RUNS_HAPROXY];
	const bool has_keepalived = c->access->has[ACCESS_RUNS_KEEPALIVED];
	/* With HAProxy's source turned off, the host is not watched, so nothing was tried. */
	if ((!has_haproxy && !has_keepalived) || c->host->snapshot->network_count == 0)
		return;
	checks_begin(c, ABILITY_BALANCER, NULL);
	if (!has_haproxy)
		c->check->title = "read keepalived";
	if (!has_keepalived) {
		c->check->title = "read haproxy.cfg";
		c->check->misses = "edits, and a configuration that will not load";
	}
	if (!checks_has_reader(c, ACCESS_ROLE_READ))
		return;
	const struct network_facts *facts = checks_find_report(c->host->snapshot);
	if (facts == NULL)
		checks_fail(c, "the node reader did not report this host's VIPs and daemons");
	else if (has_keepalived && facts->instance_count == 0)
		checks_doubt(c, "keepalived is running, but no VRRP instance was found");
}

static void checks_offer_login(struct checker *c)
{
	if (c->host->has_database_login)
		return;
	c->check->warning =
		"The node reader then logs in with the credentials of the host's health check or "
		"resource agent, or with the Erlang cookie. They stay on the host.";
	checks_add_fix(c, FIX_HOLTER_CONF, "database-login = yes");
}

static void checks_database(struct checker *c, const struct datastore_report *report)
{
	checks_begin(c, ABILITY_DATABASE, NULL);
	c->check->title = arena_printf(c->arena, "check %s on port %" PRId64, reports_label(report),
				       report->port);
	switch (report->access) {
	case DATASTORE_CHECKED: break;
	case DATASTORE_PARTLY_CHECKED:
		checks_doubt(c, "only part of its state is visible");
		/* The cookie shows what a broker's log lacks. No password adds to an SQL login. */
		if (profile_of_name(report->profile) == profile_of_unit("rabbitmq-server"))
			checks_offer_login(c);
		break;
	case DATASTORE_NEEDS_LOGIN:
		checks_fail(c, "it requires a login, and database-login is off");
		checks_offer_login(c);
		break;
	case DATASTORE_NO_CREDENTIALS:
		checks_fail(c, "no credentials were found; holter-sources(7) lists the places");
		break;
	case DATASTORE_LOGIN_DENIED:
		c->check->warning =
			"Correct the credentials first: another failure can lock the account.";
		checks_fail(
			c,
			"the login was denied, and the server's log has the reason; holter retries "
			"a rejected password only after this fix, and other refusals "
			"automatically");
		checks_add_fix(c, FIX_AS_ROOT,
			       "rm -rf " DATASTORE_DENIALS " " DATASTORE_USER_DENIALS "*");
		break;
	case DATASTORE_NEEDS_ROOT:
		if (!checks_lacks_role(c, ACCESS_ROLE_READ))
			checks_fail(c, "the node reader is not running as root");
		break;
	case DATASTORE_UNSUPPORTED:
		checks_fail(c, "it accepts no connection that holter supports, or the client "
			       "for a password login (mariadb, mysql or psql) is missing");
		break;
	default: checks_doubt(c, "it has not responded"); break;
	}
}

static void checks_restart(struct checker *c)
{
	const char *items[4] = { "units" };
	struct names names = { items, 1 };
	if (c->host->reader.has_containers)
		items[names.count++] = "containers";
	if (c->access->has[ACCESS_RUNS_HAPROXY])
		items[names.count++] = "HAProxy";
	if (c->access->has[ACCESS_RUNS_KEEPALIVED])
		items[names.count++] = "keepalived";
	if (checks_begin_action(c, ABILITY_RESTART, NULL))
		checks_has_reader(c, ACCESS_ROLE_ACT);
	c->check->title = arena_printf(c->arena, "restart %s",
				       statement_list_names(&names, names.count, c->arena));
}

static void checks_lock(struct checker *c)
{
	const struct lock_check *lock = &c->host->lock;
	if (lock->was_tried && checks_begin_action(c, ABILITY_LOCK, NULL) && lock->error != NULL)
		checks_fail(c, arena_printf(c->arena, "%s; actions still run, but can overlap",
					    lock->error));
}

static void checks_failed_login(struct checker *c)
{
	const struct doctor_host *host = c->host;
	checks_begin(c, ABILITY_LOGIN, NULL);
	checks_fail(c, host->error);
	c->check->is_barred = barrier_is_ssh(host->barrier);
	if (host->barrier == BARRIER_LOGIN)
		checks_add_fix(c, FIX_HERE, arena_printf(c->arena, "ssh-copy-id %s", host->login));
	else if (host->barrier == BARRIER_HOST_KEY)
		checks_add_fix(c, FIX_HERE, arena_printf(c->arena, "ssh %s true", host->login));
}

static bool checks_any_lacks_session(const struct snapshot_source *sources, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (sources[i].status.failure == FAILURE_NO_SESSION)
			return true;
	}
	return false;
}

static void checks_sessions(struct checker *c)
{
	const struct snapshot *snapshot = c->host->snapshot;
	if (!c->host->lacks_session &&
	    !checks_any_lacks_session(snapshot->sources, snapshot->source_count) &&
	    !checks_any_lacks_session(snapshot->network, snapshot->network_count))
		return;
	checks_begin(c, ABILITY_SESSIONS, NULL);
	checks_fail(c, "sshd's MaxSessions is too low");
	checks_add_fix(c, FIX_SSHD_CONFIG, "MaxSessions 10");
}

bool checks_has_data(const struct doctor_host *host)
{
	for (size_t i = 0; i < host->snapshot->source_count; i++) {
		if (host->snapshot->sources[i].section != NULL)
			return true;
	}
	return false;
}

void checks_run(struct doctor_host *host, struct arena *arena)
{
	struct checker c = { .host = host, .access = host->access, .arena = arena };
	checks_sessions(&c);
	if (host->error != NULL && host->login != NULL && !checks_has_data(host)) {
		if (!host->lacks_session)
			checks_failed_login(&c);
		return;
	}
	checks_sources(&c);
	if (host->access != NULL) {
		checks_package(&c);
		checks_units(&c);
		checks_balancer(&c);
		REPORTS_FOREACH (datastore, host->cluster)
			checks_database(&c, datastore.report);
		checks_restart(&c);
		checks_lock(&c);
	} else if (host->error != NULL) {
		checks_begin(&c, ABILITY_UNITS, NULL);
		checks_doubt(&c, arena_printf(arena, "cannot check this login's rights: %s",
					      host->error));
	}
}
