// Finds the texts of the pictures and of Why? that cannot be read. `await page.evaluate(illegibleTexts)` on a page at rest.

/** Runs in the page. Returns a line for each text that is small, clipped, or covered by a text or a shape. */
export function illegibleTexts() {
  const LEAST_PX = 11;
  const LEAST_FIGURE_PX = 200;
  /** The pixels by which two boxes may overlap: a letter's ink does not fill its box. */
  const SLACK = 1.5;
  const isShown = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && element.getBoundingClientRect().width > 1;
  const overlap = (one, other) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > SLACK;
  const isOpaque = (shape) => {
    const { fill, fillOpacity } = getComputedStyle(shape);
    return fill !== "none" && !/rgba|\//.test(fill) && Number(fillOpacity) > 0.8;
  };
  /** Measures a text: its size in pixels, and its box from the top of a capital to the baseline. */
  const measure = (element) => {
    const [{ left, right, top, bottom }, scale] = [element.getBoundingClientRect(), element.getScreenCTM()];
    const size = parseFloat(getComputedStyle(element).fontSize) * Math.hypot(scale.a, scale.b);
    const middle = (top + bottom) / 2;
    return { element, size, left, right, top: middle - 0.36 * size, bottom: middle + 0.36 * size };
  };
  /** Tells whether an edge that cannot be scrolled cuts through a text. */
  const isClipped = (text) => {
    for (let above = text.element.ownerSVGElement; above; above = above.parentElement) {
      const { overflowY } = getComputedStyle(above);
      if (overflowY === "visible" && above !== document.documentElement) continue;
      const pane = above.getBoundingClientRect();
      if (text.left < pane.left - SLACK || text.right > pane.right + SLACK) return true;
      if (overflowY === "auto") return false;
      if (overflowY !== "visible" && (text.top < pane.top - SLACK || text.bottom > pane.bottom + SLACK)) return true;
    }
    return false;
  };

  const found = [];
  const pictures = [...document.querySelectorAll("svg:has(text)")].filter(isShown);
  const verdicts = [...document.querySelectorAll(".board:not(.pending) .headline")].filter((line) => isShown(line) && line.parentElement.clientWidth > 3);
  for (const verdict of verdicts.filter(() => innerWidth > 700 && innerHeight > 520 && !document.querySelector(".present"))) {
    if (verdict.clientHeight > 2 * parseFloat(getComputedStyle(verdict).fontSize)) found.push(`clipped: “${verdict.textContent}” does not fit one line`);
  }
  for (const picture of pictures) {
    const texts = [...picture.querySelectorAll("text")].filter((text) => text.textContent.trim() && isShown(text)).map(measure);
    const shapes = [...picture.querySelectorAll("rect, circle, .s-crown")].filter((shape) => isShown(shape) && isOpaque(shape));
    for (const [nth, text] of texts.entries()) {
      const words = text.element.textContent;
      if (text.size < LEAST_PX - 0.05) found.push(`small: “${words}” has ${text.size.toFixed(1)} px`);
      // After a length of time, the dots mean “so far”.
      if (isClipped(text) || /(?<!\d\sm?s)…/.test(words)) found.push(`clipped: “${words}”`);
      const isAbove = (shape) => text.element.compareDocumentPosition(shape) & Node.DOCUMENT_POSITION_FOLLOWING;
      const rival = texts.slice(nth + 1).find((other) => overlap(text, other));
      const cover = [...shapes.filter(isAbove), ...verdicts].find((shape) => overlap(text, shape.getBoundingClientRect()));
      if (rival) found.push(`overlapping: “${words}” and “${rival.element.textContent}”`);
      else if (cover) found.push(`overlapping: “${words}” and .${cover.getAttribute("class") ?? cover.parentElement.getAttribute("class")}`);
    }
    for (const crown of picture.querySelectorAll(".s-crown")) {
      const cover = texts.find((text) => overlap(text, crown.getBoundingClientRect()));
      if (cover) found.push(`overlapping: a crown and “${cover.element.textContent}”`);
    }
  }

  /** Lists each line of the words in an element, with its box. */
  const linesIn = (element) => {
    const [walker, range, lines] = [document.createTreeWalker(element, NodeFilter.SHOW_TEXT), document.createRange(), []];
    while (walker.nextNode()) {
      const { data, parentElement } = walker.currentNode;
      if (!data.trim() || !isShown(parentElement)) continue;
      range.selectNode(walker.currentNode);
      const badge = parentElement.closest("i");
      for (const { left, right, top, bottom, height } of (badge ?? range).getClientRects()) lines.push({ words: data, left, right, top: top + height / 7, bottom: bottom - height / 7 });
    }
    return lines;
  };
  const lines = [...document.querySelectorAll(".why-head, .why-words")].flatMap(linesIn);
  // A lesson's recap has its words in a pane that scrolls.
  const foot = document.querySelector(".why-open .screen")?.getBoundingClientRect().bottom ?? Infinity;
  for (const [nth, line] of lines.entries()) {
    if (line.left < 0 || line.right > innerWidth || line.bottom > foot) found.push(`clipped: “${line.words}”`);
    const rival = lines.slice(nth + 1).find((other) => overlap(line, other));
    if (rival) found.push(`overlapping: “${line.words}” and “${rival.words}”`);
  }
  for (const figure of document.querySelectorAll(".why-open .diagram-place")) {
    if (figure.clientHeight < LEAST_FIGURE_PX) found.push(`small: the figure of Why? has ${figure.clientHeight} px`);
  }
  const stage = document.querySelector(".stage")?.getBoundingClientRect();
  for (const button of [...document.querySelectorAll(".lesson-nav > button")].filter(isShown)) {
    if (innerWidth > 700 && overlap(stage, button.getBoundingClientRect())) found.push(`overlapping: “${button.textContent}” and the stage`);
  }
  return found;
}
