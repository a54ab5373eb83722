// A worker that loads and compiles the page's program when it is told to. It answers with the module, or with nothing if
// that failed. It also runs `main` once, so that the functions of the first drawing are compiled when the page calls them.
self.onmessage = async () => {
  let module;
  try {
    const glue = import("../faultline-page.js");
    module = await WebAssembly.compileStreaming(fetch("../faultline-page_bg.wasm"));
    (await glue).initSync({ module });
  } catch {
    // The page tries again, and reports the error.
  }
  postMessage(module);
  close();
};
