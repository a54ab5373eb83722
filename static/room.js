// A phone in a class: who it is, and what the trainer shows.
export const lang = navigator.languages.map((tag) => tag.toLowerCase().split(/[-_]/)[0]).find((tag) => ["en", "zh"].includes(tag)) ?? "en";

/** Chooses a text in the phone's language. */
export const say = (en, zh) => ({ en, zh })[lang];

/** One vote a device, by a random name that it keeps. */
export const device = (() => {
  const random = [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  try {
    return (localStorage.faultlinePhone ??= random);
  } catch {
    return random; // storage is denied: a reload is another phone
  }
})();

/** Replaces an element's children, unless they are the same: a button that is replaced loses the focus, and a press under way. */
export function redraw(element, children) {
  const drawn = element.cloneNode();
  drawn.append(...children);
  if (!drawn.isEqualNode(element)) element.replaceChildren(...drawn.childNodes);
}

/** `see` gets what is shown now, and whenever that changes; `miss` the status of an answer that has nothing, or "held". */
export async function follow(see, miss) {
  let tag = ""; // the version of what was seen
  let waiting;
  // A phone that wakes up asks anew: its old request may never be answered.
  const wake = () => document.hidden || waiting.abort();
  for (const [target, event] of [[document, "visibilitychange"], [window, "pageshow"], [window, "online"], [document, "resume"]]) target.addEventListener(event, wake);
  for (let pause = 1; ; ) {
    waiting = new AbortController();
    const signal = AbortSignal.any?.([waiting.signal, AbortSignal.timeout(30_000)]) ?? waiting.signal;
    let status;
    try {
      const answer = await fetch(new URL(`../class/now?after=${tag}&device=${device}`, import.meta.url), { signal });
      status = answer.status;
      const text = await answer.text();
      if (status === 503 && text !== "full") status = undefined; // a proxy's answer: the server is away
      const told = JSON.parse(text);
      if (!told.seen) throw new Error(text);
      // A restarted server may show an old slide until the trainer's page is back.
      if (told.isHeld) miss("held");
      else see({ ...told.seen, takeHome: told.takeHome, start: told.start });
      ({ tag } = told);
      pause = 1;
    } catch {
      if (waiting.signal.aborted) continue;
      miss(status);
      tag = ""; // the next answer then comes at once, and shows that the connection is back
      await new Promise((done) => setTimeout(done, 1000 * pause));
      pause = Math.min(4, 2 * pause);
    }
  }
}
