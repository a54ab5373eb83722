// `make serve` serves the page before three of its workers are built. See tools/stand-in.js.
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { expect, root, start } from "./harness.mjs";
import { goTo } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

for (const { worker, search, answer } of [
  { worker: "python", search: "Find a way to break it", answer: ".lab h2" },
  { worker: "sql", search: "Try every order", answer: ".lab table button" },
]) {
  test(`whoever needs the reader of ${worker} before it is built is told so, and then gets it`, async () => {
    let isBuilt = false;
    const prepare = async (context) => {
      const standIn = { body: readFileSync(`${root}/tools/stand-in.js`), contentType: "text/javascript" };
      await context.route(`**/faultline-${worker}.js*`, (route) => (isBuilt ? route.continue() : route.fulfill(standIn)));
      await context.route(`**/faultline-${worker}_bg.wasm`, (route) => (isBuilt ? route.continue() : route.fulfill({ status: 404 })));
    };
    const { page, context } = await site.open({ first: true, prepare, ignores: ["loading"] });
    const notice = page.getByRole("status").filter({ hasText: "still being built" });
    await goTo(page, `code/${worker}`);
    await expect(notice).toBeVisible();

    isBuilt = true;
    await expect(notice).toHaveCount(0);
    await page.getByRole("button", { name: search, exact: true }).click();
    await page.locator(answer).first().waitFor();
    await context.close(); // the browser has logged each 404
  });
}
