// The trainer's side of a class that votes by phone: tells the server what the phones are to show, and the page what
// they have chosen. Loaded where the address has a class's secret. The JSON that it carries is defined in src/page/teach/class.rs.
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

let untold = []; // the events that the server does not know yet
// The latest replaces the others, except for answers: the phones' scores are made of those.
const isAnswer = ({ detail }) => JSON.parse(detail).truth.length > 0;
addEventListener("shown", (latest) => (untold = [...untold.filter(isAnswer), latest]));

const now = new URL("../class/now", import.meta.url);
const headers = { Authorization: `Bearer ${secret}`, "Content-Type": "application/json" };
let heard; // what the page has heard last

async function exchange() {
  for (const telling of untold) {
    const { ok } = await fetch(now, { method: "PUT", headers, body: telling.detail });
    if (ok) untold = untold.slice(untold.indexOf(telling) + 1);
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
