// Starts the laboratory in its worker, and keeps the page's asks until it is ready.
// Thrown outside of the promise, so that the page gets an error event, and starts a new worker for the next try.
const fail = (trouble) => setTimeout(() => { throw trouble; });
let python; // resolves when the interpreter is there
self.addEventListener("message", (event) => {
  // A run of somebody's own program needs its interpreter first. What is asked meanwhile waits, too.
  if (python === true || (!python && !JSON.parse(event.data).needs_python)) return;
  event.stopImmediatePropagation();
  python ??= import("./python.js").then(() => (python = true));
  python.then(() => self.dispatchEvent(new MessageEvent("message", { data: event.data })), fail);
});
const early = [];
self.onmessage = (event) => early.push(event.data);
importScripts("../faultline-lab.js");
wasm_bindgen({ module_or_path: "../faultline-lab_bg.wasm" }).then(
  () => early.forEach((data) => self.dispatchEvent(new MessageEvent("message", { data }))),
  fail,
);
