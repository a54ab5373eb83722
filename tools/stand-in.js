// Stands in for the glue code of a worker that `make serve` is still building. It says so, waits, and becomes the real one.
const address = new URL(import.meta.url).pathname;
const page = globalThis.document;
const say = (en, zh) => (page.documentElement.lang.startsWith("zh") ? zh : en);

function tell() {
  const element = (name, className) => Object.assign(page.createElement(name), { className });
  const [place, toast, text] = [element("div", "toasts"), element("div", "toast"), element("p", "")];
  text.append(say("This part is still being built, as the terminal shows. Then it starts by itself.", "这部分还在编译，进度见终端。编译完成后会自动开始。"));
  const close = Object.assign(element("button", ""), { textContent: say("Close", "关闭"), onclick: () => place.remove() });
  toast.setAttribute("role", "status");
  toast.append(text, close);
  place.append(toast);
  page.body.append(place);
  return place;
}

const isBuilt = async () => (await fetch(address.replace(/\.js$/, "_bg.wasm"), { method: "HEAD", cache: "no-store" })).ok;
let notice;
try {
  while (!(await isBuilt())) {
    notice ??= page && tell();
    await new Promise((done) => setTimeout(done, 1000));
  }
} finally {
  notice?.remove();
}
const real = await import(`${address}?built=${Date.now()}`);
export default real.default;
export const { Film } = real;
