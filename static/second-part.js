// Loads the second part of the page's program. `tools/split` appends this file to wasm-bindgen's glue code, after RELEASE:
// a hash that is in the second part's name, and names the first part's imports. So parts of two releases never link.
/* global RELEASE, wasm, __wbg_get_imports:writable */
{
  const address = new URL(`faultline-page_${RELEASE}.wasm`, import.meta.url);
  const isPage = "document" in globalThis; // or else the worker of compile.js
  let module, compiled, loading, isLoaded, hasStopped;

  /** Downloads and compiles the second part. The promise gives `undefined` if that has failed. */
  const compile = () =>
    (compiled ??= fetch(address)
      .then((answer) => answer.arrayBuffer())
      .then(async (bytes) => (module = await WebAssembly.compile(bytes)))
      .catch(() => undefined));

  /** Instantiates the second part, which puts its functions into the first part's table, over the placeholders. */
  const load = async () => {
    try {
      await WebAssembly.instantiate(await compile(), { primary: wasm });
      isLoaded = true;
    } catch {
      compiled = loading = undefined; // the next call tries again
    }
    return isLoaded;
  };

  /** Downloads the second part while the page stands still. Chromium and WebKit do not pass such a request to the offline copy. */
  const downloadAtOnce = () => {
    const request = new XMLHttpRequest();
    request.open("GET", address, false);
    request.overrideMimeType("text/plain; charset=x-user-defined"); // such a request gives only text: a letter a byte
    request.send();
    const text = request.responseText;
    return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
  };

  /** Does what `load` does while the page stands still. Returns whether it has succeeded. */
  const loadAtOnce = () => {
    try {
      new WebAssembly.Instance(module ?? new WebAssembly.Module(downloadAtOnce()), { primary: wasm });
      return true;
    } catch {
      return false;
    }
  };

  const say = (en, zh) => (document.documentElement.lang.startsWith("zh") ? zh : en);
  const failed = () => say("The rest of the page could not be loaded. Check the connection, ", "页面的其余部分加载失败。请检查网络，");

  /** Freezes the page. The program has saved the session, and saves it again when the page is left. */
  const stop = () => {
    hasStopped = document.getElementById("page").inert = true;
    const notice = Object.assign(document.createElement("p"), { className: "toasts wrong" });
    notice.setAttribute("role", "alert");
    notice.append(failed() + say("and reload the page.", "然后重新加载页面。"));
    document.body.append(notice);
  };

  /**
   * Stands in for a function of the second part. It is called only if the profile has missed that function.
   * The caller cannot be suspended or unwound, so both the request and the question block.
   */
  const placeholder = (slot) => (...values) => {
    while (!isLoaded) {
      if (!isPage || hasStopped) throw new Error("the program's second part is missing");
      isLoaded = loadAtOnce();
      if (!isLoaded && !confirm(failed() + say("and press OK to try again.", "然后点“确定”重试。"))) stop();
    }
    return wasm.__indirect_function_table.get(slot)(...values);
  };

  const importsOfGlue = __wbg_get_imports;
  __wbg_get_imports = () => ({ ...importsOfGlue(), [RELEASE]: new Proxy({}, { get: (_, slot) => placeholder(Number(slot)) }) });

  // src/page/shell/view/texts.rs calls this.
  globalThis.faultlineSecondPart = async () => isLoaded || (loading ??= load());
  // A link or a saved session needs both parts, so they load side by side. See skeleton.js.
  if (isPage && document.documentElement.dataset.opens) compile();
}
