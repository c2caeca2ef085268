/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The arguments and the output of holter-service-ask, which finds the unit or container that serves an address of this node.
 *
 * Each argument is about one server: "ADDRESS:PORT" and, after blanks, what is known of it. Earlier units, containers and logs
 * count only if nothing listens there now, or an intruder does:
 *
 *   down=yes         HAProxy's check fails: the answer has the reason, also if something listens
 *   ago=SECONDS      it has been failing for at most this long: the answer has its last error since then, also if it is running
 *   worked=SECONDS   it still worked this long ago, so the errors until then are usual
 *   unreached=yes    HAProxy's check cannot connect to it
 *   detached=yes     it is a replica without a connection to its primary
 *   http=yes         its clients send a request as soon as they have connected
 *   lines=yes        also print the last lines of its log
 *   proxy=NAME       its backend in HAProxy, whose name helps to guess the unit
 *   unit=NAME        the unit that served the address
 *   container=NAME   the container that did
 *   engine=NAME      its engine: podman, docker
 *   log=PATH         a log file that its processes had open
 *
 * A key in place of the address asks why something without a server has failed. "unit:NAME" takes
 * the words above. "resource:ID@TIME" also takes these:
 *
 *   resource=ID      the resource whose agent may have logged the reason
 *   action=NAME      the operation that has failed
 *   agent-log=PATH   where the agent logs, if not in Pacemaker's file
 *   fence-agent=NAME the program of a fence device, under whose name its output is logged
 *   from=SECONDS     when the failed operation began, and
 *   until=SECONDS    when it ended; both since 1970
 *
 * "log:#HASH" asks for the lines of a log between "from" and, if given, "until":
 *
 *   command=WORDS    that would print them (log_search.h)
 *
 * The single argument "all" asks for the owner and the logs of each port that anything listens on.
 *
 * The words "failures @SECONDS" before these arguments ask when the services failed since then, and why. Each argument then has
 * "server=BACKEND/SERVER", too, and the answer is a log: "TIME NODE holter-service-ask[PID]: BACKEND/SERVER lost its service: REASON".
 *
 * The answer is lines "KEY VALUE…" separated by one blank. Unknown keys are skipped, so that old and new builds work together.
 *
 *   holter-service 1              first line; the version of this format
 *   root yes|no                   whether the asking user is root on this node
 *   service ADDRESS:PORT          the following lines are about this server
 *   found listens|noted|guessed   how the unit was found; absent: it is not known
 *   closed yes                    in place of "found": nothing is listening, and no unit is known
 *   pacemaker yes                 Pacemaker manages it: nobody else may restart the unit
 *   resource ID                   the resource whose agent started it
 *   controlled yes                Pacemaker has started the unit as a resource
 *   clustered yes                 Pacemaker is running on the node
 *   held KIND NAME                in place of "found": the listener is in this unit or scope, which is not the server (shared_unit.h)
 *   taken NAME                    this unit, scope or container is listening in place of the noted or guessed one
 *   successor yes                 the listener has replaced the noted owner for good
 *   unit NAME
 *   config PATH                   the file that the unit's Patroni was started with
 *   alias UNIT                    another name of the unit, its socket, or a unit that it is part of; once for each
 *   container NAME
 *   engine NAME
 *   state ACTIVE SUB              of the unit, as in systemd; of a container without a unit: running, exited
 *   result WORD STATUS            why the unit ended, and the exit status of its program
 *   since MS                      when the state began; milliseconds since 1970
 *   begun MS                      when the last run of one that is down began
 *   masked yes                    it is down, and its unit is masked
 *   galera UUID SEQNO SAFE        from the grastate.dat of one that is down; SAFE is 0 or 1
 *   restarts N                    by systemd, since somebody last started the unit
 *   stopped MS                    when a failing one was stopped on request; once for each of the last stops, the newest last
 *   shares ADDRESS:PORT           another address on which this unit listens; once for each
 *   stops UNIT                    another unit that a restart of this one restarts; once for each
 *   log PATH                      once for each
 *   said TEXT                     the line that says why it is down
 *   healthy SUSPECT               it is failing, but not because of this (model/reason.h)
 *   fault SUSPECT [SUBJECT]       it is failing because of this
 *   full PATH                     a file system is full, but it is not known to write there
 *   filtered yes                  in response to "unreached": it has been listening all the same
 *   firewall RULE                 blocks its port: inbound if "filtered", outbound if "detached"
 *   line TEXT                     once for each of the last lines of its log, the newest last
 *   searched yes                  the log was read; without an "entry", no line matches
 *   entry MS TEXT                 once for each line that was picked, the best first. A saved
 *                                 answer can have all lines of a log, for "service log:SOURCE"
 *   end                           last line: an answer without it was cut short
 */

#pragma once

#define SERVICE_WIRE_MAGIC   "holter-service"
#define SERVICE_WIRE_VERSION 1
