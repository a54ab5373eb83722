// The trainer's side of a class that votes by phone: tells the server what the phones are to show, and the page what
// they have chosen. Loaded where the address has a class's secret. The JSON that it carries is defined in src/page/class.rs.
const KEY = "faultline-class";
const BEGINS = "#class-";
const EVERY_MS = 400;

const fromAddress = location.hash.startsWith(BEGINS) && location.hash.slice(BEGINS.length);
const secret = fromAddress || sessionStorage.getItem(KEY);
if (fromAddress) {
  history.replaceState(null, "", location.pathname + location.search); // the projector shows the address
  try {
    sessionStorage.setItem(KEY, secret); // for a reload
  } catch {
    // Storage is denied: after a reload, the link has to be opened again.
  }
}
// The link of a class that began later, in the same tab.
addEventListener("hashchange", () => location.hash.startsWith(BEGINS) && location.reload());

let untold; // what the server does not know yet
addEventListener("shown", ({ detail }) => (untold = detail));

const now = new URL("../class/now", import.meta.url);
const headers = { Authorization: `Bearer ${secret}`, "Content-Type": "application/json" };
let heard; // what the page has heard last

async function exchange() {
  const telling = untold;
  if (telling) {
    const { ok } = await fetch(now, { method: "PUT", headers, body: telling });
    if (ok && untold === telling) untold = undefined;
  }
  const answer = await fetch(now, { headers });
  const news = answer.ok ? await answer.text() : ""; // refused: another class has begun
  const event = new CustomEvent("class", { detail: news, cancelable: true });
  if (news !== heard && !dispatchEvent(event)) heard = news;
}

(async function keepOn() {
  await exchange().catch(() => {}); // the server is away: it is asked again
  setTimeout(keepOn, EVERY_MS);
})();
