// Offline use: a service worker that stores every file of one version of the site and answers with them. It
// stores a version completely or not at all. A newer one takes over when no page of the older is open, so that
// versions never mix. `tools/offline` copies this file to the root of the site and adds VERSION and KEPT, every
// file with its hash.

const HERE = new URL("./", location).href;
const NAME = `${HERE} ${VERSION}`;

addEventListener("install", (event) => event.waitUntil(keep()));
addEventListener("activate", (event) => event.waitUntil(forgetOlder().then(() => clients.claim())));
addEventListener("message", ({ data }) => data === "take over" && skipWaiting());

async function keep() {
  const cache = await caches.open(NAME);
  const one = async ([path, integrity]) => {
    // `no-cache` only checks the files that the page has loaded. `integrity` refuses other versions.
    const answer = await fetch(HERE + path, { cache: "no-cache", integrity });
    if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
    await cache.put(HERE + path, answer);
  };
  try {
    await Promise.all(Object.entries(KEPT).map(one));
  } catch (trouble) {
    await caches.delete(NAME);
    throw trouble;
  }
}

/** Other sites of the same host may keep things, too. */
async function forgetOlder() {
  const names = await caches.keys();
  await Promise.all(names.filter((name) => name.startsWith(`${HERE} `) && name !== NAME).map((name) => caches.delete(name)));
}

addEventListener("fetch", (event) => {
  const { method, url } = event.request;
  const path = url.slice(HERE.length).replace(/[?#].*/, "") || "index.html";
  if (method === "GET" && url.startsWith(HERE) && path in KEPT) event.respondWith(answer(path, event));
});

/** The empty page that was given last, and its time. */
let blank = { id: "", at: 0 };
/** A browser that does not list the empty page gets no other one within this time, and so stays with the old version. */
const BLANK_MS = 3000;

/**
 * Tells whether a page that opens while a new version waits should be empty, and load again. A tab that is opening is
 * not listed yet, so a second tab looks like a reload of the first. Once the empty page is there, the list tells them apart.
 */
async function loadsAgain({ resultingClientId: id }) {
  const pages = await clients.matchAll({ includeUncontrolled: true });
  const ours = pages.filter(({ url }) => url.startsWith(HERE));
  const isAlone = ours.every((page) => page.id === blank.id);
  if (isAlone) registration.waiting?.postMessage("take over");
  else if (ours.length > 1 || Date.now() - blank.at < BLANK_MS) return false;
  blank = { id, at: Date.now() };
  return true;
}

async function answer(path, event) {
  const { request } = event;
  if (request.mode === "navigate" && registration.waiting && (await loadsAgain(event))) {
    return new Response("", { headers: { Refresh: "0" } });
  }
  const cache = await caches.open(NAME);
  const kept = await cache.match(HERE + path);
  // A new response has the request's address, with what stands after the question mark.
  return kept ? new Response(kept.body, kept) : fetch(request);
}
