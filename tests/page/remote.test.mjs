// A class on a call: everybody comes through a proxy, under a path, and the server is killed at a question.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { pipeline } from "node:stream";
import { test } from "node:test";
import { begin, devices } from "./classroom.mjs";
import { expect } from "./harness.mjs";
import { sheet } from "./visitor.mjs";

const PATH = "/team/training";

/** Passes what is under PATH on to `port()`, and answers 503 while nothing listens there. */
async function proxyTo(port) {
  const proxy = createServer((asked, answer) => {
    const { url, method, headers } = asked;
    if (!url.startsWith(`${PATH}/`)) return void answer.writeHead(404).end();
    const passed = request({ host: "127.0.0.1", port: port(), path: url.slice(PATH.length), method, headers, agent: false });
    passed.on("response", (response) => pipeline(response, answer.writeHead(response.statusCode, response.headers), () => {}));
    passed.on("error", () => answer.headersSent || answer.writeHead(503).end("Service Unavailable"));
    asked.pipe(passed);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${proxy.address().port}${PATH}`, stop: () => proxy.close().closeAllConnections() };
}

test("a class behind a proxy is told its public address, and goes on after the server was killed", async (t) => {
  let served;
  const proxy = await proxyTo(() => served.port);
  const open = await devices(t);
  t.after(() => Promise.all([served?.stop(), proxy.stop()]));

  served = await begin("0", "--public-url", proxy.url);
  const trainer = await open(served.trainer, 1280, 720);
  await expect(trainer.locator(".invitation .address")).toHaveText(`${proxy.url}/class`, { useInnerText: true });
  const phone = await open(served.students, 390, 844);
  await trainer.getByText("Phones here: 1").waitFor();
  await trainer.getByRole("dialog").getByRole("button", { name: /Two hours/ }).click();
  await trainer.locator(".slide .agenda").getByRole("button", { name: "The lock that expired" }).click(); // it asks twice before Fix it
  const turnTo = async (text) => {
    for (let presses = 0; !(await trainer.getByText(text).isVisible()); presses++) {
      assert(presses < 40, `no slide says ${text}`);
      await trainer.keyboard.press("PageDown");
    }
  };
  const vote = async () => {
    await turnTo("Votes: 0.");
    await phone.getByRole("button").first().click();
    await trainer.getByText("Votes: 1. Phones: 1.").waitFor();
  };
  await vote();
  await turnTo("The answer:");
  await phone.getByText(/Your score: \d of 1/).waitFor();
  await vote();

  const link = served.trainer;
  await served.stop();
  const warning = trainer.locator("[role=alert]", { hasText: "No connection" });
  await warning.getByRole("button", { name: "Close" }).click();
  await warning.waitFor({ state: "hidden" });
  await trainer.getByText("Votes: 1. Phones: 0.").waitFor();
  await phone.getByText("No connection to the trainer's computer").waitFor();
  await phone.goto("about:blank"); // so it cannot send its vote again
  await turnTo("The answer:");

  const copy = new URL("/lasting/", proxy.url).href;
  served = await begin(served.port, "--public-url", proxy.url, "--take-home-url", copy);
  assert.equal(served.trainer, link);
  await warning.waitFor({ state: "detached" });
  await expect(trainer.getByRole("dialog"), "the same class needs no invitation").toHaveCount(0);
  await expect(trainer.locator(".class-here")).toHaveText(`${proxy.url}/class`, { useInnerText: true });
  await phone.goto(served.students);
  await phone.getByText(/Your score: \d of 2/).waitFor();
  const course = await phone.getByRole("link", { name: "Open the whole course" }).getAttribute("href");
  assert(course.startsWith(`${copy}#course-`), course);
  await trainer.keyboard.press("f");
  const share = await sheet(trainer, "Share");
  await expect.poll(async () => (await share.locator("#lesson-link").inputValue()).split("#")[0]).toBe(copy);
});
