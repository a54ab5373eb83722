// A double spend in SQL: made by hand on the stage, cured, and looked for in SQL that the visitor pastes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, root, showPane, start } from "./harness.mjs";
import { BEGIN, goTo } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const FIRST = { reducedMotion: "reduce", first: true };
const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const board = (page) => page.locator(".board");
const drawn = (page, text) => page.locator(".stage-place text", { hasText: text }).first();
const cells = (page) => page.locator(".lab table button");

const STOCK = `CREATE TABLE stock (sku VARCHAR(20) PRIMARY KEY, left_over INT NOT NULL, price DECIMAL(8, 2));
INSERT INTO stock VALUES ('ticket', 1, 49.90);
-- transaction: buy()
START TRANSACTION;
SELECT s.left_over INTO :n FROM stock s WHERE s.sku = 'ticket';
IF :n > 0 THEN UPDATE stock SET left_over = left_over - 1 WHERE sku = 'ticket'; END IF;
COMMIT;
-- run: buy()
-- run: buy()
-- never: oversold
SELECT * FROM stock WHERE left_over < 0;
`;

/** Lets the servers run a statement each, by the buttons on their cards: `"abab"`. */
async function schedule(page, order) {
  for (const app of order) await button(page, `Let app-${app} run its next statement`).click();
}

async function grid(page) {
  await cells(page).nth(5).waitFor();
  return cells(page).allInnerTexts();
}

const hasLoaded = (page, file) =>
  page.evaluate((file) => performance.getEntriesByType("resource").some((it) => it.name.includes(file)), file);

test("journey: a visitor overdraws the wallet by hand, cures it, and tests SQL of their own", async () => {
  const { page, close } = await site.open(FIRST);
  await button(page, "Double spend").click();
  await page.getByText("Alice has 100.00. She pays 80.00 and 70.00").waitFor();
  await button(page, "Break it yourself").click();
  await schedule(page, "abab");
  await drawn(page, "I wait for accounts #1").waitFor();
  await drawn(page, "app-b waits").waitFor();
  await drawn(page, "Run INSERT").waitFor();
  await assertAccessible(page, "two transactions on the stage");
  await showPane(page, "code");
  const untrue = page.locator(".code-panel").getByText("no longer true");
  await expect(untrue).toHaveCount(0);
  await schedule(page, "aa");
  await drawn(page, "but now it is 20").waitFor();
  await untrue.first().waitFor();
  await schedule(page, "bb");
  await drawn(page, "alice overdrawn").waitFor();
  await board(page).getByText("Wallet overdrawn").waitFor();
  await board(page).getByText("-50.00").first().waitFor();

  await button(page, "The check in the UPDATE").click();
  await board(page).getByText("Payment 2 declined").waitFor();
  await board(page).getByText("20.00").first().waitFor();
  await expect(board(page).getByText("Wallet overdrawn")).toHaveCount(0);
  await expect.poll(() => hasLoaded(page, "faultline-sql"), "built-in SQL needs no parser").toBe(false);

  await button(page, "Edit this SQL").click();
  await expect.poll(() => editorIn(page).text()).toMatch(/AND balance >= :amount/);
  await editorIn(page).fill(STOCK);
  await button(page, "Try every order").click();
  const [retries, deadlocks] = ["safe, with retries", "safe, with deadlocks"];
  await expect.poll(() => grid(page)).toStrictEqual(["oversold", "oversold", retries, "oversold", retries, deadlocks]);
  await expect(page.locator(".transcript")).toHaveText(/A: buy\(\).*B: buy\(\).*left_over = -1/s, { useInnerText: true });
  await page.evaluate(() => void (navigator.clipboard.writeText = async (text) => (window.copied = text)));
  await button(page, "Copy as Markdown").click();
  const copied = await page.evaluate(() => window.copied);
  assert.match(copied, /^\*\*Broken in 3 of 6 cells.*Faultline simulated.*✗ oversold.*<details>.*CREATE TABLE stock/s);
  assert.ok(copied.includes("| `A: buy()` | `B: buy()` |"));
  await assertAccessible(page, "the grid");
  await cells(page).nth(3).click();
  await drawn(page, "MySQL · repeatable read").waitFor();
  await drawn(page, "oversold").waitFor();

  await page.reload();
  await drawn(page, "oversold").waitFor();
  await page.goBack();
  await expect.poll(() => editorIn(page).text()).toBe(STOCK);
  await expect.poll(async () => (await grid(page))[3]).toBe("oversold");
  await page.goForward();
  await drawn(page, "MySQL · repeatable read").waitFor();
  await close();
});

test("a dump has all its refusals listed, and is then answered for its engine", async () => {
  const { page, close } = await site.open(FIRST);
  await goTo(page, "code/sql");
  const dump = readFileSync(`${root}/tests/data/sql/mysql-dump.sql`, "utf8");
  await editorIn(page).fill(dump.replace("InnoDB", "MyISAM").replace("SET balance", "SET balanse"));
  await button(page, "Try every order").click();
  await page.locator(".troubles").getByText(/balanse/).waitFor();
  await expect(page.locator(".troubles li")).toHaveCount(2);

  await editorIn(page).fill(dump);
  await button(page, "Try every order").click();
  await page.getByText("MySQL – Passed over in the setup").waitFor();
  await expect(cells(page)).toHaveCount(3);
  await page.getByText("PostgreSQL is left out, as line 1 shows").first().waitFor();
  await close();
});

test("a paste gets its markers with one press, and its run is told in its own names", async () => {
  const { page, close } = await site.open(FIRST);
  await goTo(page, "code/sql");
  const paste = STOCK.replace(/^-- (transaction|run):.*\n/gm, "").replaceAll("sku = 'ticket'", "sku = :sku");
  await editorIn(page).fill(paste);
  await button(page, "Add the markers").waitFor();
  await expect(page.locator("code-area:focus-within"), "the offer leaves the focus in the editor").toHaveCount(1);
  await button(page, "Add the markers").click();
  await button(page, "Bring it back").click();
  await button(page, "Add the markers").waitFor();
  await expect.poll(() => editorIn(page).text()).toBe(paste);
  await button(page, "Add the markers").click();
  await page.locator(".code-checks").getByText("sku = 'ticket'").waitFor();
  await assertAccessible(page, "the notes on new markers");

  await button(page, "Try every order").click();
  await expect.poll(async () => (await grid(page))[0]).toBe("oversold");
  await expect(page.locator(".code-checks")).toHaveCount(0);
  await cells(page).first().click();
  await board(page).getByText("update_stock('ticket') #2 committed").waitFor();
  await drawn(page, "“oversold” finds a row").waitFor();
  await expect(page.locator("main")).not.toHaveText(/alice|pay|paid|wallet|money|customer/i, { useInnerText: true });
  await close();
});

// The preview's parser is not optimised, and so needs more of the stack.
test("journey: SQL is read up to the limits of its depth, and refused past them", async () => {
  const { page, close } = await site.open(FIRST);
  await goTo(page, "code/sql");
  const refusal = page.locator(".troubles");
  for (const [condition, answer] of [
    [`${"NOT ".repeat(100)}left_over < 0`, refusal],
    [`${"(".repeat(9)}left_over${" + 0".repeat(50)}${")".repeat(9)} < 0`, cells(page).first()],
    [`${"(SELECT ".repeat(100)}1${")".repeat(100)} < 0`, refusal],
  ]) {
    await editorIn(page).fill(STOCK.replace("left_over < 0", condition));
    await button(page, "Try every order").click();
    await expect(answer).toBeVisible();
  }
  await close();
});

test("SQL that is not simulated is refused at its line, and survives a reload", async () => {
  const { page, close } = await site.open(FIRST);
  await goTo(page, "code/sql");
  const refused = STOCK.replace("COMMIT;", "LOCK TABLES stock WRITE;\nCOMMIT;");
  await editorIn(page).fill(refused);
  await button(page, "Try every order").click();
  await page.locator(".troubles code").getByText(/LOCK TABLES/).waitFor();
  await expect.poll(() => editorIn(page).selected()).toBe("LOCK TABLES stock WRITE;");

  await page.reload();
  await expect.poll(() => editorIn(page).text()).toBe(refused);
  await close();
});

test("a refusal is in sight, also after the earlier answer was scrolled", async () => {
  const { page, close } = await site.open({ ...FIRST, width: 1366, height: 650 });
  await goTo(page, "code/sql");
  await editorIn(page).fill(STOCK);
  await button(page, "Try every order").click();
  await button(page, "Copy as Markdown").scrollIntoViewIfNeeded();
  await page.locator(".code-answer").evaluate((answer) => answer.scrollTo(0, answer.scrollHeight));
  await editorIn(page).fill(STOCK.replace("SET left_over", "SET leftover"));
  await button(page, "Try every order").click();
  await expect(page.locator(".troubles li")).toBeInViewport();
  await close();
});

test("the lesson ends with its three cures beside the mistake", async () => {
  const { page, close } = await site.open({ ...FIRST, path: "#lesson-double-spend-7" });
  const lesson = page.locator(".lesson");
  await page.getByRole("button", { name: "More", exact: true }).click();
  await lesson.getByText("In your system").waitFor();
  for (const way of ["Check, then debit", "The check in the UPDATE", "SELECT … FOR UPDATE", "Isolation level: serializable"]) {
    await page.locator(".comparison").getByText(way, { exact: true }).waitFor();
  }
  await close();
});

test("the first lesson begins without the others' texts, and what needs them waits", async () => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const prepare = (context) => context.route("**/lessons.txt", (route) => released.then(() => route.continue()));
  const { page, close } = await site.open({ ...FIRST, prepare, ignores: ["loading"] });
  await button(page, BEGIN).click();
  await page.locator(".prologue").waitFor({ state: "detached" });
  await page.getByRole("link", { name: "Learn", exact: true }).click();
  release();
  await page.locator("main.home").getByText("The sum that was checked twice").first().waitFor({ state: "attached" });
  await close();
});

for (const file of ["lessons.txt", "later.css"]) {
  test(`if ${file} does not come, the page says so, and tries again at the next press`, async () => {
    const prepare = (context) => context.route(`**/${file}`, (route) => route.abort("aborted"));
    const { page, context, close } = await site.open({ ...FIRST, prepare });
    await button(page, "Double spend").click();
    await page.getByText("The rest of the page could not be loaded.").waitFor();
    await context.unroute(`**/${file}`);
    await button(page, "Double spend").click();
    await page.getByText("Alice has 100.00. She pays 80.00 and 70.00").waitFor();
    await close();
  });
}

test("a session with SQL of one's own opens again, and nothing of it is set aside as unreadable", async () => {
  const sessions = readFileSync(`${root}/tests/data/released/c487f02.jsonl`, "utf8").trim().split("\n").map((line) => JSON.parse(line));
  const [, session] = sessions.find(([name]) => name === "own-sql-voucher");
  const prepare = (context) => context.addInitScript((session) => localStorage.setItem("faultline", session), session);
  const { page, close } = await site.open({ ...FIRST, prepare });
  await board(page).getByText("“used twice” finds a row").first().waitFor();
  await expect.poll(() => page.evaluate(() => localStorage.getItem("faultline-unreadable"))).toBe(null);
  await close();
});

test("SQL without a rule is compared with its serial orders, and its run says what differs", async () => {
  const { page, close } = await site.open(FIRST);
  await goTo(page, "code/sql");
  await editorIn(page).fill(STOCK.split("-- run:")[0]);
  await button(page, "Try every order").click();
  await expect.poll(async () => (await grid(page))[0]).toBe("not serializable");
  await cells(page).first().click();
  await drawn(page, "not serializable").waitFor();
  await page.reload();
  await page.locator(".sql-actions").getByText(/Only this run leaves stock .*left_over -1/).waitFor();
  await close();
});

test("a rule does not hide a lost update, unless it is to decide alone", async () => {
  const { page, close } = await site.open(FIRST);
  await goTo(page, "code/sql");
  await editorIn(page).fill(readFileSync(`${root}/tests/data/sql/defaults/lost-update.sql`, "utf8"));
  await button(page, "Try every order").click();
  await expect.poll(async () => (await grid(page))[0]).toBe("not serializable");
  await button(page, "Let my “never” queries decide alone").click();
  await expect.poll(async () => (await grid(page))[0]).toBe("rule holds, not serializable");
  await close();
});
