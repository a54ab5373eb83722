// On the whole page of somebody in a class: hands in an exercise, says what the class does, and leads back.
import { hear, isGoal, offer, outcome } from "./drill.js";
import { follow, redraw, say } from "./room.js";

const says = {
  votes: say("The class is voting: take part", "全班正在投票，点此返回"),
  set: say("The class has an exercise: take part", "全班正在做练习，点此参加"),
  loads: say("Loading the exercise…", "正在加载练习…"),
  works: say("Solve it, and it is handed in.", "完成后会自动提交。"),
  tries: say("Each try is handed in.", "每次尝试都会自动计入。"),
  over: say("The class has moved on.", "全班已继续上课。"),
  back: say("Back to the class", "返回课堂"),
};

const strip = Object.assign(document.createElement("a"), { className: "strip", href: "static/class.html", hidden: true, ariaLive: "polite" });
document.body.prepend(strip);

let seen; // what the trainer shows
let hasStarted = false; // whether the simulator has shown an exercise
let onScreen = {}; // the `Work` that the simulator shows

function draw() {
  const drill = seen?.drill;
  const isAtDrill = Boolean(drill) && drill.id === onScreen.drill;
  const isLoading = Boolean(drill) && !hasStarted && location.hash === `#learn/${drill.id}`;
  let parts = [];
  if (seen?.phase === "open" && seen.mine == null) {
    parts = [says.votes];
  } else if (isAtDrill) {
    const back = Object.assign(document.createElement("u"), { textContent: says.back });
    parts = [outcome() || (!drill.open ? says.over : isGoal() ? says.tries : says.works), " ", back];
  } else if (isLoading) {
    parts = [says.loads];
  } else if (drill?.open && !drill.solved && !drill.closed) {
    parts = [says.set];
  }
  redraw(strip, parts);
  strip.hidden = parts.length === 0;
  strip.inert = parts[0] === says.loads;
  // A goal is on a lesson's path, so its Next comes back when the class has moved on.
  document.body.classList.toggle("in-exercise", isAtDrill && (drill.open || !isGoal()));
  document.body.classList.toggle("after-goal", isAtDrill && !drill.open && isGoal());
}

function handIn() {
  offer(onScreen);
  draw();
}

addEventListener("handed", draw);
addEventListener("worked", ({ detail }) => {
  onScreen = JSON.parse(detail);
  hasStarted ||= Boolean(onScreen.drill);
  handIn();
});
follow(
  (shown) => {
    seen = shown;
    hear(seen.drill);
    handIn();
  },
  () => {
    seen = { drill: seen?.drill }; // the work goes on while the server is away
    draw();
  },
);
