// One way to drive all three engines. Firefox and WebKit go over plain WebDriver: Playwright drives only its own builds of them.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { chromium } from "playwright-core";
import { chromiumArgs, chromiumPath } from "./harness.mjs";
import { TIMEOUT } from "./rest.mjs";

/** Keeps Firefox from talking to hosts other than the page's. */
const prefs = {
  "network.dns.disabled": true,
  "network.proxy.type": 0,
  "network.trr.mode": 5,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "dom.push.connection.enabled": false,
  "browser.region.network.url": "",
};

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Tries until `attempt` returns something true. */
async function poll(attempt, what) {
  for (const end = Date.now() + TIMEOUT; Date.now() < end; await sleep(100)) {
    const found = await attempt();
    if (found) return found;
  }
  throw new Error(`waited in vain for ${what}`);
}

/** Each engine starts its driver with `start`, and returns the capabilities of its session. */
const engines = {
  async Firefox(start, port) {
    const binary = process.env.FIREFOX || execFileSync("sh", ["-c", "command -v firefox-esr || command -v firefox"]).toString().trim();
    await start("geckodriver", ["--port", port, "--websocket-port", await freePort()]);
    return { "moz:firefoxOptions": { binary, args: ["-headless"], prefs } };
  },
  async WebKit(start, port) {
    const display = await start("Xvfb", ["-displayfd", 1, "-screen", 0, "1920x1200x24", "-nolisten", "tcp"], { stdio: ["ignore", "pipe", "ignore"] });
    const env = { ...process.env, DISPLAY: `:${parseInt(await once(display.stdout, "data"))}` };
    await start("WebKitWebDriver", [`--port=${port}`, "--host=127.0.0.1"], { env });
    return {};
  },
};

/** Starts Firefox or WebKit, and returns the commands that `launch` builds on. */
async function overWebDriver(t, engine) {
  const port = await freePort();
  const ask = async (method, path, body) => {
    const headers = { "Content-Type": "application/json" };
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, headers, body: body && JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  const children = [];
  let session;
  t.after(async () => {
    if (session) await ask("DELETE", session).catch(() => {});
    for (const child of children.reverse()) child.kill();
  });
  const start = async (program, args, options) => {
    const child = spawn(program, args, { stdio: "ignore", ...options });
    await once(child, "spawn");
    children.push(child);
    return child;
  };
  const alwaysMatch = await engines[engine](start, port);
  await poll(() => ask("GET", "/status").catch(() => false), `the driver of ${engine}`);
  session = `/session/${(await ask("POST", "/session", { capabilities: { alwaysMatch: { ...alwaysMatch, unhandledPromptBehavior: "ignore" } } })).sessionId}`;

  const post = (path, body) => ask("POST", session + path, body);
  return {
    run: (code, ...args) => post("/execute/sync", { script: `return (${code})(...arguments)`, args }),
    go: (url) => post("/url", { url }),
    resize: (width, height) => post("/window/rect", { width, height }),
    clickAt(point) {
      const actions = [{ type: "pointerMove", ...point }, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
      return post("/actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
    },
    press: (value) => post("/actions", { actions: [{ type: "key", id: "keys", actions: ["keyDown", "keyUp"].map((type) => ({ type, value })) }] }),
    question: () => poll(() => ask("GET", `${session}/alert/text`).catch(() => false), "a question"),
    answer: (isYes) => post(isYes ? "/alert/accept" : "/alert/dismiss", {}),
  };
}

/** Starts Chromium, and returns the same commands. */
async function overPlaywright(t) {
  const browser = await chromium.launch({ executablePath: chromiumPath, args: chromiumArgs });
  t.after(() => browser.close());
  const page = await browser.newPage();
  const dialogs = [];
  page.on("dialog", (dialog) => dialogs.push(dialog));
  return {
    run: (code, ...args) => page.evaluate(`(${code})(...${JSON.stringify(args)})`),
    go: (url) => page.goto(url, { timeout: TIMEOUT }),
    resize: (width, height) => page.setViewportSize({ width, height }),
    clickAt: ({ x, y }) => page.mouse.click(x, y),
    press: (key) => page.keyboard.press(key),
    question: () => poll(() => dialogs[0]?.message(), "a question"),
    answer: (isYes) => dialogs.shift()[isYes ? "accept" : "dismiss"](),
  };
}

/** Opens a window of `engine` with a fresh profile, until the test `t` ends. */
export async function launch(t, engine) {
  const { run, go, clickAt, press, ...commands } = await (engine === "Chromium" ? overPlaywright : overWebDriver)(t, engine);
  const until = (code, ...args) => poll(() => run(code, ...args), args.join(": ") || code);
  /** Waits until the last input is drawn; see crates/player/src/widgets/busy.rs. */
  const drawn = () => until(() => !document.documentElement.dataset.busy?.includes("drawing"));
  /** Runs in the page. Returns the middle of the first visible match whose text or label has `text`. */
  const middle = (css, text) => {
    const has = (it) => it.getClientRects().length && !it.disabled && `${it.textContent} ${it.getAttribute("aria-label")}`.includes(text);
    const box = [...document.querySelectorAll(css)].find(has)?.getBoundingClientRect();
    return box && { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) };
  };
  return {
    ...commands,
    run,
    go,
    until,
    /** Loads an address, and waits until the program runs. */
    async open(url) {
      await go(url);
      await until(() => performance.getEntriesByName("faultline-started").length);
    },
    sees: (css, text = "") => until(middle, css, text),
    /** Clicks by position, as WebKit's driver cannot click an SVG group. */
    async click(css, text = "") {
      let [before, now] = [];
      // A menu is drawn first, and then moved to its place.
      await poll(async () => {
        [before, now] = [now, await until(middle, css, text)];
        return isDeepStrictEqual(before, now);
      }, `${css} to stand still`);
      await clickAt(now);
      await drawn();
    },
    press: (key) => press(key).then(drawn),
  };
}
