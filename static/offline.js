// Offline use: a service worker that stores every file of one version of the site and answers with them. It
// stores a version completely or not at all, and then takes over at once. Each page is pinned to the version that it
// was loaded from, and gets no files of another. `tools/offline` copies this file to the root of the site and adds
// VERSION and KEPT, every file with its hash.
/* global VERSION, KEPT, clients */

const HERE = new URL("./", location).href;
const NAME = `${HERE} ${VERSION}`;
/** The cache for values that outlive a worker, which the browser stops whenever it is idle. Later versions read them. */
const STATE = `${HERE} state`;
/** The time for a page that the previous worker has just served to appear among the clients. */
const OPENING_MS = 1000;
/** The time that an unused version stays. Back can restore a page from the back/forward cache, which `clients` does not list. */
const UNUSED_MS = 60 * 60 * 1000;
/** The number of pins that are saved. No event tells that a page is gone for good, so the least recently used pins go. */
const MOST_PINS = 500;

const load = async (key) => (await caches.match(HERE + key, { cacheName: STATE }))?.json();
const save = async (key, value) => (await caches.open(STATE)).put(HERE + key, new Response(JSON.stringify(value)));

let loadedPins;
/** Resolves to a map from the id of each page or web worker to the name of its version's cache, which may be deleted. */
const pins = () => (loadedPins ??= load("pins").catch(() => []).then((pairs) => new Map(pairs)));

/** Pins the clients that have no version yet. If the storage is full, the pins last until this worker stops. */
async function pin(ids, version) {
  const pinned = await pins();
  if (ids.every((id) => pinned.has(id))) return;
  for (const id of ids) if (!pinned.has(id)) pinned.set(id, version);
  // The open ones move to the end, which is saved.
  for (const id of await openIds()) {
    const own = pinned.get(id);
    if (pinned.delete(id)) pinned.set(id, own);
  }
  await save("pins", [...pinned].slice(-MOST_PINS)).catch(() => {});
}

const openIds = async () => (await clients.matchAll({ type: "all" })).map(({ id }) => id);

/** Lists the caches of this site's other versions, oldest first. Other sites of the same host may have caches, too. */
const otherVersions = async () => (await caches.keys()).filter((name) => name.startsWith(`${HERE} `) && ![NAME, STATE].includes(name));

addEventListener("install", (event) => event.waitUntil(install()));
addEventListener("activate", (event) => event.waitUntil(activate()));

async function install() {
  const isNew = !(await caches.has(NAME)); // after a rollback, a tab may still use this cache
  const cache = await caches.open(NAME);
  const keep = async ([path, integrity]) => {
    // `no-cache` only checks the files that the page has loaded. `integrity` refuses other versions.
    const answer = await fetch(HERE + path, { cache: "no-cache", integrity });
    if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
    await cache.put(HERE + path, answer);
  };
  try {
    await Promise.all(Object.entries(KEPT).map(keep));
    await save("tabs-at-install", (await clients.matchAll({ includeUncontrolled: true })).map(({ id }) => id));
  } catch (trouble) {
    if (isNew) await caches.delete(NAME);
    throw trouble;
  }
  self.skipWaiting();
}

/** Pins the open tabs and their web workers to the previous version. The browser holds all navigations until this ends. */
async function activate() {
  const recorded = await load("active");
  const previous = recorded ?? (await otherVersions())[0];
  if (previous) {
    await new Promise((done) => setTimeout(done, OPENING_MS));
    await pin(await openIds(), previous);
    if (!recorded) await reloadEmptyTabs();
  }
  await save("active", NAME);
  await deleteUnusedVersions();
  await clients.claim();
  await pin(await openIds(), NAME);
}

/** Reloads the tabs that opened while this worker waited. Workers up to release 2819c9ae gave them an empty page. */
async function reloadEmptyTabs() {
  const earlier = await load("tabs-at-install");
  for (const tab of await clients.matchAll()) {
    if (earlier.includes(tab.id)) continue;
    // Going to the same address with a fragment only scrolls, so the query gains an empty part.
    const address = tab.url.replace(/^[^#]*/, (start) => start + (start.includes("?") ? "&" : "?"));
    tab.navigate(address).catch(() => {}); // not awaited: its request waits for the activation
  }
}

/** Deletes the versions that no open page has used for `UNUSED_MS`. */
async function deleteUnusedVersions() {
  const names = await otherVersions();
  if (names.length === 0) return;
  const [pinned, open, before] = await Promise.all([pins(), openIds(), load("unused-since")]);
  if (self.registration.installing || self.registration.waiting) return; // one of the caches is the next version's
  const unusedSince = {};
  for (const name of names) {
    if (open.some((id) => pinned.get(id) === name)) continue;
    const since = before?.[name] ?? Date.now();
    if (Date.now() - since < UNUSED_MS) unusedSince[name] = since;
    else await caches.delete(name);
  }
  if (JSON.stringify(unusedSince) !== JSON.stringify(before)) await save("unused-since", unusedSince).catch(() => {});
}

/** Asks the open pages of a deleted version to reload. `start.js` listens. */
async function reloadPagesOf(version) {
  const pinned = await pins();
  for (const page of await clients.matchAll()) if (pinned.get(page.id) === version) page.postMessage("reload");
}

addEventListener("fetch", (event) => {
  const { method, mode, url } = event.request;
  const path = url.slice(HERE.length).replace(/[?#].*/, "") || "index.html";
  // An older version may have files that this one lacks. A class's requests have no dot, and go straight to the server.
  const mayBeKept = path in KEPT || (mode !== "navigate" && path.includes("."));
  if (method === "GET" && url.startsWith(HERE) && mayBeKept) event.respondWith(answer(path, event));
});

/** Finds the version of a client. Chromium passes on the requests of open tabs even before `activate` has pinned them. */
async function versionOf(id) {
  const pinned = await pins();
  if (pinned.has(id)) return pinned.get(id);
  const active = (await load("active")) ?? (await otherVersions())[0] ?? NAME;
  return pinned.get(id) ?? active;
}

async function answer(path, event) {
  const { request, clientId, resultingClientId } = event;
  const version = request.mode === "navigate" ? NAME : await versionOf(clientId);
  event.waitUntil(pin([resultingClientId || clientId].filter(Boolean), version)); // a web worker has the version of its page
  event.waitUntil(deleteUnusedVersions()); // no event tells that a tab has closed
  if (version !== NAME && !(await caches.has(version))) {
    await reloadPagesOf(version);
    return Response.error();
  }
  const kept = await caches.match(HERE + path, { cacheName: version });
  // A new response has the request's address, with what stands after the question mark.
  return kept ? new Response(kept.body, kept) : fetch(request);
}
