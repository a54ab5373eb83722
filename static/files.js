// Reads the files that somebody has chosen in the field that its address names, and hands them to the page.

/** More than any script or hand-in has. The page refuses a longer script, and names its limit. */
const MOST_BYTES = 1 << 20;

/** Decodes UTF-8, UTF-16 as Notepad saves it, or the GBK of Chinese Windows. */
function decoded(bytes) {
  const marked = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2)];
  try {
    return new TextDecoder(marked ?? "utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("gb18030").decode(bytes);
  }
}

const field = document.querySelector(new URL(import.meta.url).hash);
const files = [...field.files];
field.value = ""; // so that the same file can be chosen again
for (const file of files) {
  const bytes = new Uint8Array(await file.slice(0, MOST_BYTES).arrayBuffer());
  dispatchEvent(new CustomEvent(field.id, { detail: [file.name, decoded(bytes)] }));
}
