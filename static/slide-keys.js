// The usual keys of slides, for the projector's window and the speaker's.
const ONWARD = ["PageDown", "ArrowRight", "ArrowDown", " ", "Enter"];
const BACK = ["PageUp", "ArrowLeft", "ArrowUp", "Backspace"];

// The page and a pointer move the focus, too. Only a control that Tab has led to keeps its keys.
let usesTab = false;
addEventListener("keydown", ({ key }) => (usesTab ||= key === "Tab"), true);
addEventListener("pointerdown", () => (usesTab = false), true);

/** Tells whether a key is meant for the browser, the player or the control that has the focus. */
export function isTaken({ key, target, ctrlKey, altKey, metaKey, shiftKey, isComposing }) {
  const isIn = (selector) => target.closest?.(selector);
  if (ctrlKey || altKey || metaKey || shiftKey || isComposing) return true;
  if (isIn("textarea, select, [type=text], .fault-menu, dialog[open]:not(:has(.invitation))")) return true;
  if (isIn("[type=number]")) return !["ArrowRight", "ArrowLeft"].includes(key);
  return usesTab && Boolean(isIn([" ", "Enter"].includes(key) ? "button, a, summary, input, [role=button]" : "[type=range]"));
}

/** Returns the slide clicker's key that a key stands for, if any. */
export const clickerKey = (key) => [ONWARD, BACK].find((keys) => keys.includes(key))?.[0];
