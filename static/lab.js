// Starts the laboratory in its worker, and keeps the page's asks until it is ready.
let python; // resolves when the interpreter is there, or cannot be had
self.addEventListener("message", (event) => {
  // A run of somebody's own program needs its interpreter first. What is asked meanwhile waits, too.
  if (python === true || (!python && !JSON.parse(event.data).needs_python)) return;
  event.stopImmediatePropagation();
  python ??= import("./python.js").catch(() => {}).then(() => (python = true));
  python.then(() => self.dispatchEvent(new MessageEvent("message", { data: event.data })));
});
const early = [];
self.onmessage = (event) => early.push(event.data);
importScripts("../faultline-lab.js");
wasm_bindgen({ module_or_path: "../faultline-lab_bg.wasm" }).then(
  () => early.forEach((data) => self.dispatchEvent(new MessageEvent("message", { data }))),
  // Thrown outside of the promise, so that the page gets an error event.
  (trouble) => setTimeout(() => { throw trouble; }),
);
