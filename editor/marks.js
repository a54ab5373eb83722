// Marks the lines that a run has passed through, some with a note at their end. See `use_line_marks` in area.rs.
import { Decoration, EditorView } from "@codemirror/view";

/** Reads `data-marks`: each line has a line number, a kind and a note, which may be empty. */
export const lineMarks = (area) =>
  EditorView.decorations.compute(["doc"], ({ doc }) => {
    const marks = [...(area.dataset.marks ?? "").matchAll(/^([1-9]\d*) (\w+) (.*)$/gm)];
    const decorate = ([, number, kind, note]) =>
      Decoration.line({ class: `cm-${kind}`, attributes: { "data-note": note } }).range(doc.line(Math.min(number, doc.lines)).from);
    return Decoration.set(marks.map(decorate), true);
  });
