// What the page says about a run is what it shows. tests/app/ checks the same over many runs, without a browser.
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { headline, headlineIs, leave, runScript, tool } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const LATE_CHARGE = "run lock/redis\nset fencing off\nat 0s submit order 42\nplay 7 steps\ndelay worker-a -> bank 40s\nplay until quiet\n";
const button = (page, name) => page.getByRole("button", { name, exact: true });
const visit = (path = "") => site.open({ reducedMotion: "reduce", first: true, path });

test("nothing is red or “for good” once the bank is back", async () => {
  const { page, close } = await visit();
  await runScript(
    page,
    "run commit/two-phase\nat 0s submit transfer 7\nplay 4 steps\ncrash bank-south\nplay until quiet\nrestart bank-south\nplay until quiet\n",
  );
  await headlineIs(page, "Transfer 7 done");
  await expect(page.locator(".board.bad")).toHaveCount(0);
  await expect(page.getByText("never settled")).toHaveCount(0);
  await expect(page.locator(".faults option:checked")).toHaveText("until back");
  await close();
});

test("a late charge is harmless for its key, and a slider follows the run that is opened", async () => {
  const { page, close } = await visit();
  await runScript(page, LATE_CHARGE);
  await page.locator(".saviour").getByText(/^No harm done.*the same idempotency key/).waitFor();
  await tool(page, "What if?");
  await page.getByRole("heading", { name: "These make no difference here" }).waitFor();
  await page.getByText("Tried 2, 3, 4, 5, 6").waitFor();
  await page.locator(".lab-list button", { hasText: "up to 10 s" }).click();
  await headlineIs(page, "Order 42 charged twice");
  await page.getByRole("heading", { name: "Lease: 10 s", exact: true }).waitFor();
  await expect(page.getByRole("slider", { name: "Lease" })).toHaveValue("10000000");
  await assertAccessible(page, "what if");
  await close();
});

test("after a harmless delay, slowing the whole wire charges twice", async () => {
  const { page, close } = await visit();
  await runScript(page, LATE_CHARGE);
  await button(page, "Slow the whole wire").click();
  await headlineIs(page, "Order 42 charged twice");
  await close();
});

test("the question about the cure stands over the cured run, also after a reload", async () => {
  const { page, close } = await visit("#learn/the-sleeping-client/damage");
  await headlineIs(page, "Order 42 charged twice");
  await button(page, "Next").click();
  const seePremise = async () => {
    await page.getByText("Again from 500.00, with the same pause.").waitFor();
    await expect(page.locator(".board .accounts")).toHaveText(/alice\s+500\.00/, { useInnerText: true });
    await expect(headline(page)).not.toHaveText(/twice/, { useInnerText: true });
  };
  await seePremise();
  await leave(page);
  await page.reload();
  await seePremise();
  await close();
});
