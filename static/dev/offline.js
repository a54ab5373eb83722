// The service worker of every build but the release: it stores nothing, and removes itself. Without it, a release that
// was once served at this address would go on answering from the browser's cache.
self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(retire()));

async function retire() {
  await self.registration.unregister();
  // Only pages that came from the release's cache are clients.
  for (const page of await self.clients.matchAll()) page.navigate(page.url);
}
