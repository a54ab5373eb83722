// Offline use: a service worker that stores every file of one version of the site and answers with them. It
// stores a version completely or not at all, and then takes over at once. Tabs that are open keep the files of their
// own version, so versions never mix. `tools/offline` copies this file to the root of the site and adds VERSION and
// KEPT, every file with its hash.
/* global VERSION, KEPT, clients */

const HERE = new URL("./", location).href;
const NAME = `${HERE} ${VERSION}`;
/** The cache for values that outlive a worker, which the browser stops whenever it is idle. Later versions read them. */
const STATE = `${HERE} state`;
/** The time for a page that the previous worker has just served to appear among the clients. */
const OPENING_MS = 1000;

const load = async (key) => (await caches.match(HERE + key, { cacheName: STATE }))?.json();
const save = async (key, value) => (await caches.open(STATE)).put(HERE + key, new Response(JSON.stringify(value)));

let loadedPins;
/** Resolves to a map from the id of each tab or web worker of an older version to the name of that version's cache. */
const pins = () => (loadedPins ??= load("pins").catch(() => []).then((pairs) => new Map(pairs)));
/** Saves the pins. If the storage is full, they last until this worker stops. */
const savePins = async () => save("pins", [...(await pins())]).catch(() => {});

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

/** Pins the open tabs and their web workers to the previous version. The browser holds all requests until this ends. */
async function activate() {
  const recorded = await load("active");
  const previous = recorded ?? (await otherVersions())[0];
  if (previous) {
    await new Promise((done) => setTimeout(done, OPENING_MS));
    const pinned = await pins();
    for (const { id } of await clients.matchAll({ type: "all" })) if (!pinned.has(id)) pinned.set(id, previous);
    await savePins();
    if (!recorded) await reloadEmptyTabs();
  }
  await save("active", NAME);
  await deleteUnusedVersions();
  await clients.claim();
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

async function deleteUnusedVersions() {
  const [pinned, names, open] = await Promise.all([pins(), otherVersions(), clients.matchAll({ type: "all" })]);
  if (self.registration.installing || self.registration.waiting) return; // one of the caches is the next version's
  for (const name of names) {
    if (open.some(({ id }) => pinned.get(id) === name)) continue;
    for (const [id, version] of pinned) if (version === name) pinned.delete(id);
    await caches.delete(name);
    await savePins();
  }
}

addEventListener("fetch", (event) => {
  const { method, mode, url } = event.request;
  const path = url.slice(HERE.length).replace(/[?#].*/, "") || "index.html";
  // An older version may have files that this one lacks. A class's requests have no dot, and go straight to the server.
  const mayBeKept = path in KEPT || (mode !== "navigate" && path.includes("."));
  if (method === "GET" && url.startsWith(HERE) && mayBeKept) event.respondWith(answer(path, event));
});

async function answer(path, event) {
  const { request, clientId, resultingClientId } = event;
  const pinned = await pins();
  const older = request.mode === "navigate" ? undefined : pinned.get(clientId);
  if (older && resultingClientId) {
    pinned.set(resultingClientId, older); // a web worker has the version of its tab
    await savePins();
  }
  // No event tells that a tab has closed.
  if (!older && pinned.size > 0) event.waitUntil(deleteUnusedVersions());
  const kept = await caches.match(HERE + path, { cacheName: older ?? NAME });
  // A new response has the request's address, with what stands after the question mark.
  return kept ? new Response(kept.body, kept) : fetch(request);
}
