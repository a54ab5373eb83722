// Dragging a fault with the mouse.

export async function middle(target) {
  const { x, y, width, height } = await target.first().boundingBox();
  return [x + width / 2, y + height / 2];
}

/** Finds the point of a lane that is below or above a message's label. */
export async function place(page, lane, message) {
  const [x] = await middle(page.locator(".hand .diagram-wire", { hasText: message }));
  const [, y] = await middle(page.locator(".hand .diagram-name", { hasText: lane }));
  return [x, y];
}

export async function pickUp(page, fault) {
  const [x, y] = await middle(fault);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 20, y);
  await page.locator(".hand-ground svg").waitFor();
}
