// The speaker's notes: shows what the presenting window says, and passes keys and presses on to it.
import { clickerKey, isTaken } from "./slide-keys.js";

const channel = new BroadcastChannel("faultline-notes");
const [main, nav, time] = [document.querySelector("main"), document.querySelector("nav"), document.getElementById("time")];

/** Makes an element of a lesson's text, which has backticks around code. */
function element(name, text) {
  const made = document.createElement(name);
  made.append(...text.split("`").map((piece, nth) => (nth % 2 ? element("code", piece) : piece)));
  return made;
}

channel.onmessage = ({ data }) => {
  if (!Array.isArray(data)) return; // a key
  const [lang, back, on, title, ...told] = data;
  document.documentElement.lang = lang;
  document.getElementById("planned").textContent = told.pop();
  const part = (text, at) => (at % 2 ? text.split("\n").filter(Boolean).map((line) => element("p", line)) : element("h2", text));
  main.replaceChildren(element("h1", title), ...told.flatMap(part));
  [nav.children[0].textContent, nav.children[1].textContent] = [back, on];
  nav.hidden = false;
};
channel.postMessage(""); // so that it says what it shows

addEventListener("keydown", (event) => {
  const { key, ctrlKey, altKey, metaKey, shiftKey } = event;
  if (shiftKey ? ctrlKey || altKey || metaKey : isTaken(event)) return;
  if (clickerKey(key)) event.preventDefault();
  channel.postMessage((!shiftKey && clickerKey(key)) || key);
});
nav.addEventListener("click", ({ target }) => target.value && channel.postMessage(target.value));

// How long it has taken, as 1:05:09. A press begins anew.
let begun = Date.now();
const tick = () => {
  time.textContent = new Date(Date.now() - begun).toISOString().slice(11, 19).replace(/^0/, "");
};
time.addEventListener("click", () => ((begun = Date.now()), tick()));
setInterval(tick, 1000);
tick();
