// Turns the usual keys, a click and a swipe into presses of a slide clicker. Loaded when the page first presents.
import { clickerKey, isTaken } from "./slide-keys.js";

/** A pointer that moves less has clicked, and a finger that moves further has swiped. In pixels. */
const [SLACK, SWIPE] = [8, 60];
const CONTROLS = "button, a, input, select, label, summary, [role=button], .controls, .remote, .diagram-place, .divider, .fault-menu, .lab";
/** A click that just misses a choice must not give the answer away. */
const CHOICES = ".question, .fix";

/** The page hears this as it hears the keys in the speaker's window. That window ignores it. */
const channel = new BroadcastChannel("faultline-notes");
const remote = (name) => document.querySelector(`.remote [name=${name}]`);
const press = (key) => document.dispatchEvent(new KeyboardEvent("keydown", { key }));
const isOnSlide = (target) => remote("next") && target.closest(".present") && !target.closest(CONTROLS);
const listen = (type, listener) => addEventListener(type, listener, true);

listen("keydown", (event) => {
  if (event.target === document || !remote("next") || isTaken(event)) return;
  if (clickerKey(event.key)) press(clickerKey(event.key));
  else if (["g", "Home", "End"].includes(event.key)) remote("list").click();
  else if (event.key === "x") channel.postMessage("x");
  else return;
  event.preventDefault();
  event.stopPropagation();
});

let down; // the press on a free part of the slide
listen("pointerdown", (event) => {
  // A press beside an open menu only closes it.
  down = event.isPrimary && isOnSlide(event.target) && !document.querySelector(".fault-menu") ? event : undefined;
  // The stage would take a swipe for a stroke that cuts wires.
  if (down?.pointerType === "touch") event.stopPropagation();
});

const wayTo = ({ clientX, clientY }) => [clientX - down.clientX, clientY - down.clientY];

listen("click", (event) => {
  const turns = down && isOnSlide(event.target) && !event.target.closest(CHOICES) && Math.hypot(...wayTo(event)) < SLACK;
  if (turns) press("PageDown");
});

// Unlike `pointerup`, this also comes where the browser has begun to scroll.
listen("touchend", ({ changedTouches: [finger] }) => {
  if (!down || visualViewport.scale > 1) return;
  const [right, below] = wayTo(finger);
  if (Math.abs(right) > Math.max(SWIPE, 2 * Math.abs(below))) press(right < 0 ? "PageDown" : "PageUp");
});
