// Shows CodeMirror in place of the text area in each <code-area>: see src/page/sections/code/view/area.rs. The page's program goes
// on using the text area, which is hidden but keeps the text, sends `input` events and stands for the editor.
import { defaultKeymap, history, historyField, historyKeymap } from "@codemirror/commands";
import { bracketMatching, indentUnit } from "@codemirror/language";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { languages } from "./languages.js";
import { lineMarks } from "./marks.js";
import { theme } from "./theme.js";

const plainValue = Object.getOwnPropertyDescriptor(HTMLTextAreaElement.prototype, "value");

// Tab has no binding, so it moves the focus.
const keys = [...defaultKeymap, ...historyKeymap];

// Each language's editor as it was closed. With the same text, it opens with its cursor, scrolling and undo history.
const closed = new Map();
const fields = { history: historyField };

// When Chromium types over a selection, it makes an inline style, which the Content-Security-Policy reports.
const typeOverSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data, cancelable }, view) {
    if (inputType !== "insertText" || !data || !cancelable || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});

/** Finds the one change that makes `after` of `before`. */
function difference(before, after) {
  const most = Math.min(before.length, after.length);
  let [from, tail] = [0, 0];
  // The end first, so that a line inserted after another ends where its text ends.
  while (tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  while (from < most - tail && before[from] === after[from]) from++;
  return { from, to: before.length - tail, insert: after.slice(from, after.length - tail) };
}

/** Reads `data-troubles`: each line has a line number, a space and a message. Line 0 is no place in the text. */
function diagnostics(area, doc) {
  return [...(area.dataset.troubles ?? "").matchAll(/^([1-9]\d*) (.*)$/gm)].map(([, number, message]) => {
    const { to, text } = doc.line(Math.min(Number(number), doc.lines));
    return { from: to - text.trimStart().length, to, severity: "error", message };
  });
}

/** Lists the settings that follow the text area's attributes. */
const settings = (area) => [
  languages[area.dataset.language] ?? [],
  lineMarks(area),
  EditorView.contentAttributes.of({
    "aria-label": area.getAttribute("aria-label") ?? "",
    "aria-invalid": area.getAttribute("aria-invalid") ?? "false",
    tabindex: "0",
  }),
];

/** Opens an editor for `area` in `root`, and returns the function that closes it. */
function enhance(area, root) {
  const configured = new Compartment();
  const { language } = area.dataset;
  const left = closed.get(language)?.state.doc === area.value ? closed.get(language) : undefined;
  let scrollTo = left?.scrollTo;
  const config = {
    doc: area.value,
    selection: { anchor: area.selectionStart, head: area.selectionEnd },
    extensions: [
      lintGutter(),
      lineNumbers(),
      highlightSpecialChars(),
      bracketMatching(),
      history(),
      indentUnit.of("    "),
      keymap.of(keys),
      typeOverSelection,
      // A wrapped line of Python would seem to have another indentation.
      language === "sql" && matchMedia("(max-width: 699.9px)").matches ? EditorView.lineWrapping : [],
      theme,
      configured.of(settings(area)),
      EditorView.updateListener.of((update) => update.docChanged && write()),
    ],
  };
  const state = left ? EditorState.fromJSON(left.state, config, fields) : EditorState.create(config);
  const view = new EditorView({ root, parent: root, state, scrollTo });
  // An element that has left the page no longer knows how it was scrolled.
  view.scrollDOM.addEventListener("scroll", () => (scrollTo = view.scrollSnapshot()));

  function write() {
    queueMicrotask(markTroubles);
    const text = view.state.doc.toString();
    if (text === area.value) return;
    plainValue.set.call(area, text);
    area.dispatchEvent(new InputEvent("input", { bubbles: true }));
  }

  function read() {
    const text = view.state.doc.toString();
    if (text === area.value) return;
    const changes = difference(text, area.value);
    view.dispatch({ changes, selection: { anchor: changes.from + changes.insert.length } });
    // Only the editor scrolls: the button that made the change stays under the pointer.
    view.scrollDOM.scrollTop = view.lineBlockAt(changes.from).top - view.scrollDOM.clientHeight / 2;
  }

  // The page's program reads a dropped file, so that the editor accepts the same encodings as every other reader.
  function insertDropped({ detail: [insert, { x, y }] }) {
    view.dispatch({ changes: { from: view.posAtCoords({ x, y }, false), insert }, userEvent: "input.drop" });
    view.focus();
  }

  function markTroubles() {
    view.dispatch(setDiagnostics(view.state, diagnostics(area, view.state.doc)));
  }

  function followAttributes() {
    view.dispatch({ effects: configured.reconfigure(settings(area)) });
    // An id means nothing across a shadow root's border.
    const description = document.getElementById(area.getAttribute("aria-describedby"));
    view.contentDOM.ariaDescribedByElements = description && [description];
    markTroubles();
  }

  function select(anchor, head) {
    read();
    const effects = EditorView.scrollIntoView(anchor, { y: "nearest", yMargin: 60, xMargin: 60 });
    view.dispatch({ selection: { anchor, head }, effects });
  }

  // A text area has no events for these.
  const forwarded = {
    value: {
      get: plainValue.get,
      set(text) {
        plainValue.set.call(area, text);
        queueMicrotask(read); // the editor may be in the middle of an update
      },
    },
    selectionStart: { get: () => view.state.selection.main.from },
    selectionEnd: { get: () => view.state.selection.main.to },
    setSelectionRange: { value: select },
    focus: { value: () => view.focus() },
  };
  for (const [name, how] of Object.entries(forwarded)) Object.defineProperty(area, name, { ...how, configurable: true });

  const observer = new MutationObserver(followAttributes);
  observer.observe(area, { attributes: true });
  followAttributes();
  root.host.addEventListener("dropped-text", insertDropped);
  return () => {
    root.host.removeEventListener("dropped-text", insertDropped);
    observer.disconnect();
    for (const name of Object.keys(forwarded)) delete area[name];
    closed.set(language, { state: view.state.toJSON(fields), scrollTo });
    view.destroy();
  };
}

class CodeArea extends HTMLElement {
  #close;

  connectedCallback() {
    queueMicrotask(() => this.#open()); // its text area may come after it
  }

  disconnectedCallback() {
    this.#close?.();
    this.#close = undefined;
  }

  #open() {
    const area = this.querySelector("textarea");
    if (!area || !this.isConnected || this.#close) return;
    const hadFocus = document.activeElement === area;
    // The Content-Security-Policy forbids <style>. In a shadow root, CodeMirror uses an adopted style sheet instead.
    const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    // The slot shows the text area, which therefore stays if the editor fails to open.
    root.replaceChildren(document.createElement("slot"));
    this.#close = enhance(area, root);
    root.querySelector("slot").remove();
    if (hadFocus) {
      area.focus();
      area.setSelectionRange(area.selectionStart, area.selectionEnd);
    }
  }
}

// Safari before 16.4 has no adopted style sheets, and keeps the text area.
if ("adoptedStyleSheets" in document) customElements.define("code-area", CodeArea);
