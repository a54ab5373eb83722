// Drives the service worker of static/offline.js from a page.
import { expect } from "./harness.mjs";

/** Looks for a new version, and waits until its worker is in the state `wanted`, or has been refused. */
export async function update(page, wanted = "activated") {
  const worker = await page.evaluateHandle(async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    await registration.update();
    return registration.installing ?? registration.waiting ?? registration.active;
  });
  const state = () => worker.evaluate(({ state }) => state);
  await expect.poll(state).toMatch(new RegExp(`${wanted}|redundant`));
  return state();
}

/** Counts the stored versions, after a request that lets the worker delete those that it has found unused. */
export const countCopiesAfterAnHour = (page) =>
  page.evaluate(async () => {
    const state = await caches.open((await caches.keys()).find((name) => name.endsWith(" state")));
    const unused = Object.keys((await (await state.match("unused-since"))?.json()) ?? {});
    await state.put("unused-since", Response.json(Object.fromEntries(unused.map((name) => [name, Date.now() - 3600_000]))));
    await (await fetch("version.txt")).text();
    return (await caches.keys()).length - 1;
  });

/** Stops the service worker, as a browser does when it is idle. */
export async function stopWorker(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
  await session.detach();
}
