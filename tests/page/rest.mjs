// Makes Playwright wait for the page: before each action and each reading, and after each load. The page is at rest when
// its program has started and `data-busy` of <html> is empty; see crates/player/src/widgets/busy.rs.

/** Milliseconds until anything that is awaited counts as a failure. A short time makes a failing test end sooner. */
export const TIMEOUT = Number(process.env.FAULTLINE_TIMEOUT ?? 60_000);

/** What a page can be busy with. */
export const ACTIVITIES = ["starting", "drawing", "loading", "computing", "saving"];

/** For a browser, a context or a page: the activities that are not awaited there. */
const ignored = new WeakMap();

/** Stops waiting for `activities` in a browser, a context or a page. Without any, waits as usual again. */
export const ignore = (scope, ...activities) => void ignored.set(scope, activities);

/** Runs in the page. */
function isAtRest(awaited) {
  if (!document.getElementById("page") && document.readyState !== "loading") return true; // a page without the program
  const busy = document.documentElement?.dataset.busy?.split(" ") ?? [];
  if (!document.querySelector("#page:not(.skeleton)")) busy.push("starting");
  if ([...document.querySelectorAll("link[rel=stylesheet]")].some((link) => !link.sheet) || document.fonts.status === "loading") busy.push("loading");
  return !busy.some((activity) => awaited.includes(activity));
}

async function until(page, awaited) {
  if (awaited.length === 0) return;
  try {
    for (const frame of page.frames()) {
      // One question is cheaper than polling. It fails if the frame is loading another document.
      const rests = await frame.evaluate(isAtRest, awaited).catch(() => false);
      if (!rests) await frame.waitForFunction(isAtRest, awaited, { polling: 5 });
    }
  } catch (trouble) {
    const busy = await page.getAttribute("html", "data-busy").catch(() => "unknown");
    throw new Error(`the page does not come to rest: it is ${busy || "starting, or loading a style sheet"}`, { cause: trouble });
  }
}

/**
 * Waits until the page is at rest, apart from the activities in `except`.
 * Saving is left out, because it comes 0.7 s after each change: see `saved`.
 */
export function atRest(page, ...except) {
  const scopes = [page, page.context(), page.context().browser()];
  const skipped = ["saving", ...except, ...scopes.flatMap((scope) => ignored.get(scope) ?? [])];
  return until(page, ACTIVITIES.filter((activity) => !skipped.includes(activity)));
}

/** Waits until the page is at rest and has saved its session. */
export const saved = (page) => until(page, ACTIVITIES);

/** Has the methods `names` of `owner` call `wrapper` instead, with a function that does the original call. */
function wrap(owner, names, wrapper) {
  for (const name of names) {
    const method = owner[name];
    owner[name] = function (...values) {
      return wrapper(() => method.apply(this, values), this, ...values);
    };
  }
}

const asyncMethods = (prototype) =>
  Object.getOwnPropertyNames(prototype).filter((name) => prototype[name].constructor.name === "AsyncFunction");

let areLocatorsWrapped = false;
const waitingPages = new WeakSet();

function wrapLocators(prototype) {
  areLocatorsWrapped = true;
  const restFirst = async (call, locator) => {
    if (waitingPages.has(locator.page())) await atRest(locator.page());
    return call();
  };
  // These include the method through which `expect` reads.
  wrap(prototype, asyncMethods(prototype).filter((name) => name !== "waitFor"), restFirst);
  // An element may appear while the page is still busy. Its absence means something only at rest.
  wrap(prototype, ["waitFor"], (call, locator, { state } = {}) => (["hidden", "detached"].includes(state) ? restFirst(call, locator) : call()));
}

/** Makes a page, its input devices and its locators wait. */
export function waitForRest(page) {
  waitingPages.add(page);
  if (!areLocatorsWrapped) wrapLocators(Object.getPrototypeOf(page.locator("html")));
  const restFirst = (call) => atRest(page).then(call);
  for (const device of [page.keyboard, page.mouse, page.touchscreen]) wrap(device, asyncMethods(Object.getPrototypeOf(device)), restFirst);
  wrap(page, ["evaluate", "$$eval", "screenshot", "reload", "goBack", "goForward", "setViewportSize"], restFirst);
  wrap(page, ["goto", "reload", "goBack", "goForward"], (call) => call().then((response) => atRest(page).then(() => response)));
  // The page learns of its new size in the next frame.
  wrap(page, ["setViewportSize"], (call) => call().then(() => page.evaluate(() => new Promise(requestAnimationFrame))));
}
