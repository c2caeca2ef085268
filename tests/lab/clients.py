#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
# Copyright The holter authors
#
# Clients of services: they send 20 requests a second to each service until the end of standard input. The first line of output comes after the
# first request to each service. At the end, JSON tells when and for how long each service did not answer, how long the clients themselves got no
# processor, and the reasons of the first failures.
# usage: clients.py [--patience=SECONDS] NAME=ADDRESS:PORT[/COOKIE=VALUE]...

import asyncio
import json
import sys
import time

EVERY = 0.05
HTTP_PORTS = (80, 8002)
# Seconds until a request without an answer counts as failed.
PATIENCE = float(sys.argv.pop(1).partition("=")[2]) if sys.argv[1].startswith("--patience=") else 1.0


async def ask(host, port, cookie, answered, number, reasons):
    """Any first line is an answer; that of an HTTP server must have the status 200."""
    try:
        reader, writer = await asyncio.wait_for(asyncio.open_connection(host, port), PATIENCE)
        try:
            if port in HTTP_PORTS:
                writer.write(f"GET / HTTP/1.0\r\nCookie: {cookie}\r\n\r\n".encode())
            line = await asyncio.wait_for(reader.readline(), PATIENCE)
            answered[number] = bool(line) and (port not in HTTP_PORTS or b" 200 " in line)
            if not answered[number]:
                reasons.append(repr(line))
        finally:
            writer.close()
    except (OSError, asyncio.TimeoutError) as error:
        reasons.append(repr(error))


def gaps(asked, answered):
    """[[AFTER, SECONDS]...]: from the first failed request to the next answered one; SECONDS is None if there was none."""
    found, since = [], None
    for when, good in zip(asked, answered):
        if not good and since is None:
            since = when
        elif good and since is not None:
            found.append([since, when - since])
            since = None
    return found + ([[since, None]] if since is not None else [])


def stalls(asked):
    """[[AFTER, SECONDS]...]: times in which the clients sent no request, because they got no processor."""
    return [[when, later - when - EVERY] for when, later in zip(asked, asked[1:]) if later - when > 4 * EVERY]


async def visit(place, ended, begun):
    host, _, rest = place.partition(":")
    port, _, cookie = rest.partition("/")
    asked, answered, reasons, running = [], [], [], set()
    while not ended.is_set():
        answered.append(False)
        task = asyncio.create_task(ask(host, int(port), cookie, answered, len(asked), reasons))
        asked.append(time.time())
        running.add(task)
        task.add_done_callback(running.discard)
        if len(asked) == 1:
            task.add_done_callback(lambda _: begun.release())
        await asyncio.sleep(EVERY)
    await asyncio.gather(*running)
    return {"asked": len(asked), "failed": answered.count(False), "gaps": gaps(asked, answered), "stalls": stalls(asked),
            "stalled": sum(seconds for _, seconds in stalls(asked)), "reasons": reasons[:5]}


async def main(services):
    ended = asyncio.Event()
    asyncio.get_running_loop().run_in_executor(None, sys.stdin.read).add_done_callback(lambda _: ended.set())
    begun = asyncio.Semaphore(0)
    visits = [asyncio.create_task(visit(place, ended, begun)) for _, place in services]
    for _ in services:
        await begun.acquire()
    print("asking", flush=True)
    found = await asyncio.gather(*visits)
    print(json.dumps({name: result for (name, _), result in zip(services, found)}))


asyncio.run(main([word.split("=", 1) for word in sys.argv[1:]]))
