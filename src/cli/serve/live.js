/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the report up to date: asks whether there is another one, and changes what differs. The rest of the page stays, with the focus,
 * what is selected, what is unfolded, and where one has scrolled to. */

"use strict";

const EVERY_MS = 400;
const LATE_MS = 3000;
let tag = "";
let heardAt = Date.now();
let title = document.title;
/* Whether the viewer has opened or closed a fold, by its key. A fold can move, or be gone for a while.
 * They outlast a visit to the page of a service or an incident. */
const chosen = new Map(storage(saved => JSON.parse(saved.getItem(location.pathname))));
let copied = null; /* the command on the clipboard */

/* A browser can deny it, as in a frame. */
function storage(use) {
	try {
		return use(sessionStorage);
	} catch (error) {
		return null;
	}
}

/* The key by which a node is found again after others were inserted before it. */
function keyOf(node) {
	if (node.nodeType !== Node.ELEMENT_NODE)
		return node.nodeName;
	if (node.id !== "")
		return node.id;
	const name = node.matches("li, section:not([data-key], .now)") ? node.querySelector("details, a, h2") : null;
	return node.tagName + (node.dataset.key ?? name?.dataset.key ?? name?.textContent ?? "");
}

/* An update can open a fold, but only the viewer closes one. */
function updateAttributes(old, now) {
	for (const { name } of Array.from(old.attributes)) {
		if (!now.hasAttribute(name) && name !== "open")
			old.removeAttribute(name);
	}
	for (const { name, value } of now.attributes) {
		if (old.getAttribute(name) !== value)
			old.setAttribute(name, value);
	}
}

/* An element that is moved loses the focus, and an article closes. So obsolete nodes are removed first, text makes way for
 * elements, and articles stay in any order. */
function updateChildren(old, now) {
	const left = new Map();
	for (const child of old.childNodes) {
		const key = keyOf(child);
		left.set(key, (left.get(key) || []).concat(child));
	}
	const pairs = Array.from(now.childNodes, child => [child, (left.get(keyOf(child)) || []).shift()]);
	for (const nodes of left.values())
		nodes.forEach(node => node.remove());
	let at = old.firstChild;
	for (const [child, same] of pairs) {
		while (same?.nodeType === Node.ELEMENT_NODE && at?.nodeType === Node.TEXT_NODE)
			at = at.nextSibling;
		if (same === undefined)
			old.insertBefore(document.adoptNode(child), at);
		else if (same === at)
			at = at.nextSibling;
		else if (same.nodeName !== "ARTICLE")
			old.insertBefore(same, at);
		if (same !== undefined)
			update(same, child);
	}
}

function update(old, now) {
	if (old.isEqualNode(now))
		return;
	if (old.nodeType !== Node.ELEMENT_NODE) {
		old.data = now.data;
		return;
	}
	updateAttributes(old, now);
	updateChildren(old, now);
}

/* An event that the viewer has opened stays in sight when it moves into the fold of earlier ones. */
function restoreChoices() {
	for (const fold of Array.from(document.querySelectorAll("details")).reverse())
		fold.open = chosen.get(fold.dataset.key) ?? (fold.open || fold.querySelector("details[open]") !== null);
	for (const button of document.querySelectorAll(".copy"))
		button.setAttribute("aria-label", button.previousElementSibling.textContent === copied ? "Copied" : "Copy");
}

function show(text) {
	/* The style is that of the page; another one would need its own permission. */
	const bare = text.replace(/<style[^]*?<\/style>/, "");
	const now = new DOMParser().parseFromString(bare, "text/html");
	title = document.title = now.title;
	update(document.body, now.body);
	restoreChoices();
}

/* Marks the page if the service is silent: old data must not look current. */
function tellSilence() {
	const silent = Date.now() - heardAt > LATE_MS;
	let note = document.getElementById("holter-silent");
	document.documentElement.classList.toggle("silent", silent);
	document.title = silent ? "? not responding: " + title.replace(/^[^:]*: /, "") : title;
	if (!silent && note !== null)
		note.remove();
	if (!silent)
		return;
	if (note === null) {
		note = document.createElement("p");
		note.id = "holter-silent";
		note.setAttribute("role", "alert");
		document.body.prepend(note);
	}
	const since = new Date(heardAt).toISOString().slice(11, 19);
	const words = "No response from holter since " + since + " UTC: this page is out of date";
	if (note.textContent !== words)
		note.textContent = words;
}

async function look() {
	try {
		const answer = await fetch(location.pathname + location.search, {
			cache: "no-store",
			headers: tag === "" ? {} : { "If-None-Match": tag },
			signal: AbortSignal.timeout(LATE_MS),
		});
		if (answer.status === 200) {
			const text = await answer.text();
			tag = answer.headers.get("ETag") || "";
			heardAt = Date.now();
			tellSilence();
			show(text);
		} else if (answer.status === 304) {
			heardAt = Date.now();
		}
	} catch (error) {
		/* It is told once it has lasted. */
	}
	tellSilence();
	setTimeout(look, EVERY_MS);
}

/* The clipboard of a page without TLS takes only what is selected. */
function copy(button) {
	getSelection().selectAllChildren(button.previousElementSibling);
	if (document.execCommand("copy"))
		copied = button.previousElementSibling.textContent;
	restoreChoices();
}

document.documentElement.classList.add("live");
document.addEventListener("click", event => {
	if (event.target.matches(".copy"))
		copy(event.target);
	/* The browser toggles the fold after this, also for a key. */
	const control = event.target.closest("a, summary");
	if (control?.matches("summary"))
		chosen.set(control.parentElement.dataset.key, !control.parentElement.open);
});
document.addEventListener("keydown", event => {
	if (event.key === "Escape" && location.hash !== "")
		location.hash = "-";
});
addEventListener("pagehide", () => storage(saved => saved.setItem(location.pathname, JSON.stringify([...chosen]))));
restoreChoices();
look();
