// A worker that loads and compiles the page's program when it is told to. It answers with the module, or with nothing if
// that failed. The program's `main` runs here once, since the page shares the functions that this compiles.
self.onmessage = async () => {
  let module;
  try {
    const glue = import("../faultline-page.js");
    module = await WebAssembly.compileStreaming(fetch("../faultline-page_bg.wasm"));
    (await glue).initSync({ module });
  } catch {
    // The page does itself what is left to do, and says what is wrong.
  }
  postMessage(module);
  close();
};
