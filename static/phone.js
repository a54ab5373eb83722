// A phone in a class that votes: shows where the trainer is, and votes. Nobody is asked for a name.
import { hear, outcome } from "./drill.js";
import { device, follow, lang, redraw, say } from "./room.js";

const says = {
  waits: say("You are in. Waiting for the trainer.", "已加入课堂，请等待讲师。"),
  away: say("No connection to the trainer's computer. Trying again…", "与讲师的电脑失去连接，正在重试…"),
  held: say("The server has restarted. Waiting for the trainer's page…", "服务器已重启，正在等待讲师的页面连上…"),
  none: say("There is no class here.", "这里没有正在进行的课堂。"),
  full: say("This class has no room for another phone. Please raise your hand instead.", "手机数量已达上限，请举手投票。"),
  sending: say("Sending your vote…", "正在提交投票…"),
  voted: say("Your vote is in. You can change it until voting is closed.", "已投票，结束前可以改。"),
  closed: say("Voting is closed.", "投票已结束。"),
  late: say("Voting is closed. Your last choice did not arrive in time.", "投票已结束，你最后的选择未能及时送达。"),
  you: say("You said:", "你的选择："),
  right: say("Right:", "答对了："),
  wrong: say("Not quite. The answer:", "答错了。正确答案："),
  answer: say("The answer:", "正确答案："),
  drill: say("Do it in the simulator", "在模拟器里做练习"),
  goal: say("Make your move", "动手试试"),
  run: say("Try this run yourself", "自己试试这次运行"),
  course: say("Open the whole course", "打开整套课程"),
  or: say(", or: ", "，或："),
  score: (right, all) => say(`Your score: ${right} of ${all} right.`, `你的成绩：${all} 题答对 ${right} 题。`),
};
document.documentElement.lang = say("en", "zh-Hans");

const space = say(" ", ""); // after a colon

const [main, state] = [document.querySelector("main"), document.getElementById("state")];

let seen; // what the trainer shows
let mine = {}; // the last choice made here: { question, choice, isIn, isOwn }; `isIn` once the server has it, `isOwn` unless another tab made it
let isSending = false;

const hasChosen = () => mine.question === seen.question;
const isOwed = () => hasChosen() && !mine.isIn;

function vote(choice) {
  mine = { question: seen.question, choice, isOwn: true };
  draw();
  main.querySelector("[aria-pressed=true]").focus({ preventScroll: true });
  send();
}

/** Sends the last choice until the server has it. One request at a time, so that an earlier choice cannot overtake it. */
async function send() {
  if (isSending) return;
  isSending = true;
  for (let pause = 0; seen.phase === "open" && isOwed(); ) {
    const sent = mine;
    const body = JSON.stringify({ device, question: sent.question, choice: sent.choice });
    const request = { method: "POST", headers: { "Content-Type": "application/json" }, body, signal: AbortSignal.timeout?.(5000) };
    const answer = await fetch("../class/vote", request).catch(() => {});
    if (answer?.ok) {
      sent.isIn = true;
      tell();
    } else {
      await new Promise((done) => setTimeout(done, pause));
      pause = Math.min(2000, 2 * pause + 250);
    }
  }
  isSending = false;
}

/** Says what has become of this phone's vote. */
function tell() {
  const voting = { open: isOwed() ? says.sending : hasChosen() ? says.voted : "", counted: isOwed() ? says.late : says.closed };
  state.textContent = voting[seen.phase] ?? (seen.link || seen.question || seen.text[lang] ? "" : says.waits);
}

const element = (name, text, more = {}) => Object.assign(document.createElement(name), { textContent: text, ...more });
/** An indented line is one of code. */
const paragraph = (line) => (line.startsWith("    ") ? element("code", line.slice(4), { className: "line" }) : element("p", line));
const paragraphs = (text) => text.split("\n").filter(Boolean).map(paragraph);

function draw() {
  const { phase, question, title, text, asks, choices, counts, truth, why, link, course, score, drill } = seen;
  const chosen = hasChosen() && (mine.isIn || phase === "open") ? mine.choice : seen.mine;
  const named = (at) => choices[at]?.[lang].split("\n")[0]; // without a fix's diff
  const all = counts?.reduce((sum, count) => sum + count, 0);
  const choice = (said, at) => {
    const item = document.createElement("li");
    if (phase === "open") {
      const [label, ...diff] = said[lang].split("\n");
      const button = element("button", label, { type: "button", onclick: () => vote(at) });
      button.append(...diff.map((line) => element("code", line, { className: { "+": "added", "-": "removed" }[line[0]] ?? "" })));
      button.setAttribute("aria-pressed", at === chosen);
      item.append(button);
    } else {
      const bar = element("progress", "", { max: all || 1, value: counts[at], ariaLabel: named(at) });
      item.className = `counted${truth.includes(at) ? " right" : ""}`;
      item.append(element("span", named(at)), element("b", counts[at]), bar);
    }
    return item;
  };
  const parts = title[lang] ? [element("h1", title[lang])] : [];
  const isGoal = phase === "reading" && asks[lang];
  if (isGoal) parts.push(element("h2", asks[lang], { className: "goal" }));
  if (phase !== "answered") parts.push(...paragraphs(text[lang]));
  if (question && !isGoal) {
    const list = document.createElement("ul");
    list.append(...choices.map(choice));
    parts.push(element("h2", asks[lang].trim()), list);
  }
  if (phase === "counted" && chosen != null) parts.push(element("p", says.you + space + named(chosen)));
  if (phase === "answered") {
    const told = truth.map((at) => choices[at][lang]).join(says.or);
    const heading = chosen == null ? says.answer : truth.includes(chosen) ? says.right : says.wrong;
    if (told) parts.push(element("p", heading + space + told, { className: heading === says.wrong ? "wrong" : "right" }));
    if (chosen != null && !truth.includes(chosen)) parts.push(element("p", says.you + space + choices[chosen]?.[lang]));
    parts.push(...paragraphs(why[lang]), ...paragraphs(text[lang]));
  }
  if (drill?.open) {
    if (outcome()) parts.push(element("p", outcome(), { className: drill.solved ? "right" : "" }));
    parts.push(element("a", isGoal ? says.goal : says.drill, { href: `../?class#learn/${drill.id}`, className: drill.solved || drill.closed ? "" : "begin" }));
  } else if (["reading", "answered"].includes(phase)) {
    for (const [fragment, label, site] of [[link, says.run], [course, says.course, seen.takeHome]].filter(([fragment]) => fragment)) {
      parts.push(element("p", ""));
      parts.at(-1).append(element("a", label, { href: `${site ?? "../?class"}#${fragment}` }));
    }
    if (score[1]) parts.push(element("p", says.score(...score), { className: "score" }));
  }
  redraw(main, parts);
  tell();
}

addEventListener("handed", () => seen.drill?.open && draw());
follow(
  (shown) => {
    if (mine.isOwn && shown.start !== seen.start) mine.isIn = false; // a restart may have lost the last change
    // A vote belongs to its class. After a restart the rounds are counted anew, and the vote is sent again.
    if (seen?.title[lang] && shown.start === seen.start && shown.round !== seen.round) mine = {};
    seen = shown;
    if (seen.title[lang] && !hasChosen()) mine = {}; // the server keeps it, and a later class must not get it
    hear(seen.drill);
    const isKnown = seen.mine != null && (!isOwed() || (seen.phase !== "open" && seen.mine === mine.choice));
    const isOwn = hasChosen() && mine.isOwn && mine.choice === seen.mine;
    if (isKnown) mine = { question: seen.question, choice: seen.mine, isIn: true, isOwn }; // also from before a reload, or from another tab
    else if (hasChosen() && seen.phase === "open") mine.isIn = false; // the server was restarted, or the vote was lost
    draw();
    send();
  },
  (status) => (state.textContent = { 404: says.none, 405: says.none, 503: says.full, held: says.held }[status] ?? says.away),
);
