// A student's exercise or goal: hands in the work until the server has answered, from the simulator or from the phones' page.
import { device, say } from "./room.js";

const KEY = "faultline-solution";
const MISSED = 200;
const REFUSALS = [400, 409, 413, 422];
const says = {
  sending: say("Handing in your solution…", "正在提交你的解法…"),
  solved: say("✓ Your solution counts.", "✓ 已完成，你的解法已计入。"),
  won: say("✓ Your win counts.", "✓ 成功了，已计入。"),
  trying: say("Handing in your try…", "正在提交这次尝试…"),
  missed: say("Your try is in. Try again.", "这次已计入，再试一次。"),
  impossible: say("That try could not be counted.", "这次尝试无法计入。"),
  closed: say("Tries no longer count. Look at the projector.", "统计已结束，请看大屏幕。"),
  refused: say("✗ Not counted. Start again, with fewer steps.", "✗ 未能计入。请重新开始，少用几步。"),
};

let drill; // the server's latest: { id, open, begun, solved, closed }
let work = {}; // this tab's: { id, first_pick, hints, solution, isTold, isRefused }; the solution is empty at first
let tries = []; // those at a goal that the server has not answered, oldest first: { id, solution }
let isSending = false;
try {
  ({ tries = [], ...work } = JSON.parse(sessionStorage.getItem(KEY)) ?? work);
} catch {
  // Storage is denied: a solution is only sent while the simulator is open.
}

export const isGoal = () => Boolean(drill?.id.endsWith("/goal"));
const isKnown = () => drill.solved || (drill.begun && work.isTold && !work.solution);
const isOwed = () => drill && drill.id === work.id && (isGoal() ? tries.length > 0 : !work.isRefused && !isKnown());

function store() {
  try {
    sessionStorage.setItem(KEY, JSON.stringify({ ...work, tries }));
  } catch {
    // As above.
  }
}

/** Says what has become of the solution, if there is one. The window's event `handed` tells of a change. */
export function outcome() {
  if (drill?.solved) return isGoal() ? says.won : says.solved;
  if (drill?.closed) return drill.open ? says.closed : "";
  if (!work.solution || work.id !== drill?.id) return "";
  if (isGoal()) return isOwed() ? says.trying : work.isRefused ? says.impossible : says.missed;
  return work.isRefused ? says.refused : says.sending;
}

/** Takes in the server's view of this device. A server that has lost the solution gets it again. */
export function hear(latest) {
  drill = latest;
  if (isGoal() && !drill.begun && !tries.length) work = {}; // it was for an earlier class
  send();
}

/** Takes in what the simulator shows. Stepping back takes no solution away. */
export function offer({ drill: id, ...shown }) {
  if (!id || id !== drill?.id || drill.closed) return;
  if (id === work.id && !work.isRefused) shown.solution ||= work.solution;
  if (id === work.id && Object.keys(shown).every((key) => shown[key] === work[key])) return;
  work = { id, ...shown };
  if (isGoal() && work.solution) tries.push(work);
  store();
  send();
}

async function send() {
  if (isSending) return;
  isSending = true;
  for (let pause = 250; isOwed(); ) {
    const sent = isGoal() ? tries[0] : work;
    const body = JSON.stringify({ device, drill: sent.id, first_pick: sent.first_pick, hints: sent.hints, solution: sent.solution });
    const request = { method: "POST", headers: { "Content-Type": "application/json" }, body, signal: AbortSignal.timeout?.(15_000) };
    const answer = await fetch(new URL("../class/solution", import.meta.url), request).catch(() => {});
    if (answer?.status === 204) {
      sent.isTold = true;
      if (drill?.id === sent.id) drill[sent.solution ? "solved" : "begun"] = true;
    } else if (REFUSALS.includes(answer?.status)) {
      sent.isRefused = true;
    } else if (answer?.status !== MISSED) {
      await new Promise((done) => setTimeout(done, pause));
      pause = Math.min(4000, 2 * pause);
      continue;
    }
    tries = tries.filter((other) => other !== sent);
    store();
  }
  isSending = false;
  dispatchEvent(new Event("handed"));
}
