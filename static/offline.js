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
  const { method, url, mode } = event.request;
  const path = url.slice(HERE.length).replace(/[?#].*/, "") || "index.html";
  if (method === "GET" && url.startsWith(HERE) && path in KEPT) event.respondWith(answer(path, mode, event.request));
});

async function answer(path, mode, request) {
  if (mode === "navigate" && registration.waiting && (await clients.matchAll()).length < 2) {
    registration.waiting.postMessage("take over");
    return new Response("", { headers: { Refresh: "0" } }); // reload
  }
  const cache = await caches.open(NAME);
  const kept = await cache.match(HERE + path);
  // A new response has the request's address, with what stands after the question mark.
  return kept ? new Response(kept.body, kept) : fetch(request);
}
