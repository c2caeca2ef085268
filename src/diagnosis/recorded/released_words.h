/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words that ce83af368 knows. It discards a diagnosis that has any other, so never add one here:
 * see struct schema_vocabulary. */

#pragma once

#define RELEASED_CODES \
	"address-twice|answers-cut|answers-missing|answers-slow|answers-stopped|" \
	"answers-withheld|application-changing-long|application-down|application-errors|" \
	"application-unknown|backend-degraded|backend-down|backend-margin|backend-missing|" \
	"backend-unknown|backend-unused|backend-was-down|backend-without-servers|" \
	"booth-peer-lost|certificate-ended|client-errors|clients-leave|clock-differs|" \
	"cluster-starting|cluster-unreachable|configuration-unread|connections-closed|" \
	"connections-denied|connections-dropped|connections-retried|connections-slow|" \
	"connectivity-lost|corosync-down|corosync-on-loopback|daemon-cannot-write|" \
	"data-unprotected|database-impaired|database-refuses|drain-lost|fail-count-ban|" \
	"fail-count-near|failed-action|failed-action-old|feature-set-mixed|fencing-failed|" \
	"fencing-pending|filesystem-full|filesystem-nearly-full|filesystem-read-only|" \
	"filesystem-unresponsive|frontend-closed|frontend-errors|frontend-full|" \
	"frontend-full-briefly|haproxy-busy|haproxy-conf-invalid|haproxy-down|haproxy-errors|" \
	"haproxy-full|haproxy-limited|haproxy-not-responding|haproxy-no-memory|" \
	"haproxy-reloaded|haproxy-was-full|holter-cannot-notify|holter-cannot-poll|" \
	"holter-cannot-record|idle-timeout|job|keys-differ|leftover-constraint|link-all-down|" \
	"link-down|maintenance-mode|map-backend-missing|membership-differs|names-not-resolved|" \
	"no-backend|no-dc|no-quorum|no-stats-socket|node-health|node-loss-not-survived|" \
	"node-maintenance|node-not-fenceable|node-offline|node-pending|node-pending-long|" \
	"node-recovering|node-servers-down|node-standby|node-unclean|node-unstable|" \
	"operation-pending-long|pacemaker-not-running-here|peers-apart|permission-denied|" \
	"port-shared|probe-failed|process-suspended|promoted-too-few|qdevice-lost|queue-full|" \
	"queue-growing|queue-slow|queue-timeout|quorum-margin|rate-limited|replica-behind|" \
	"replication-degraded|requests-broken|requests-denied|requests-redirected|" \
	"resource-blocked|resource-dead|resource-disabled|resource-failed|resource-looping|" \
	"resource-multiple-active|resource-not-promoted|resource-orphaned|resource-stopped|" \
	"resource-unmanaged|rows-malformed|server-checks-fail|server-down|" \
	"server-down-but-started|server-drain|server-fails-requests|server-flapping|" \
	"server-maint|server-no-address|server-outlier|server-state-unknown|" \
	"server-unreachable|server-up-on-standby-node|servers-hidden|servers-refuse|" \
	"sessions-near-limit|shutdown-lock|source-empty|source-failed|source-silent|" \
	"source-stale|status-partial|stonith-disabled|stop-all-resources|stopgap-left|" \
	"stopped-repeatedly|storage-waits|target-role-stopped|target-role-unpromoted|" \
	"ticket-expired|ticket-not-granted|tls-refused|traffic-stopped|transition-running|" \
	"two-primaries|two-writers|unit-down|views-differ|vip-on-replica|vip-shared|" \
	"vip-unheld|vip-unreachable|vip-without-proxy|votes-missing|vrrp-fault"

#define RELEASED_REASONS \
	"unknown|disk-full|no-inodes|storage-error|file-limit|out-of-memory|port-taken|" \
	"address-missing|configuration|login-refused|access-rule|host-blocked|read-only|" \
	"not-ready|locked|not-replicating|error|killed|stopped|stopped-repeatedly|starting|" \
	"not-listening|not-accepting|check-rejected|connect-forbidden|out-of-sockets|filtered|" \
	"packet-loss|link-unstable|host-stalled|unreachable|rejecting-queries|partitioned|" \
	"donor|flow-control|connections-full|memory-alarm|disk-alarm|cannot-save|wrong-role|" \
	"lagging"

#define RELEASED_HOP_KINDS \
	"service|route|vip|haproxy|frontend|backend|server|unit|probe|resource|node|" \
	"application|cluster|quorum|fencing|ticket|source|instance|start|promotion|other"

#define RELEASED_FAULTS \
	"not-monitored|unreadable|unmanaged|some-errors|unchecked|unprotected|errors|" \
	"not-responding|suspended|full|missing|closed|down|out-of-rotation|other-role|stopped|" \
	"starting|stopping|failed|disabled|not-promoted|takeover|read-only|unwritable|" \
	"awaits-locks|awaits-replica|wrong-node|unreachable|unserved|unheld|shared|lost|" \
	"offline|standby|no-writes|slow-writes|no-disk"

#define RELEASED_PHASES "over|standing|recovering|contained|failing"

#define RELEASED_DEPTHS "setup|view|margin|clients|servers|front|daemon|host|node|cluster"

#define RELEASED_VERBS \
	":|is|is not|is no longer|was|has|had|does not|can|cannot|leaves|may|must not|failed|" \
	"keeps|needs|reports|runs|starts|waits|went|works|would"

#define RELEASED_TRAIT_WORDS \
	"other|listeners|suspended|mount|space|inodes|user|file|limit|usage|content|drop-ins|" \
	"setting|processes|started"

#define RELEASED_ENTITIES \
	"cluster|node|resource|application|ticket|link|source|haproxy|certificate|frontend|" \
	"backend|server|listener|vip|unit"

#define RELEASED_BASES "unknown|inferred|observed|declared"

#define RELEASED_MEANINGS "loss|less|risk|sign|doubt|unread"

#define RELEASED_REACHES "well|unsure|unseen|full|none"

#define RELEASED_IMPACTS \
	"unknown|partitioned|partition-stopping|partition-stopped|full|vip-down|unreachable|" \
	"dependents|backend-down|requests-fail|at-least|only|primary-up|clone-up|unprotected|" \
	"takeover|moving|unchecked|unwatched|all-up"

#define RELEASED_CERTAINTIES "possible|likely|certain"

#define RELEASED_RISKS "nothing|unknown|fewer-nodes|fencing|quorum|no-failover"
