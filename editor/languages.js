// Splits SQL, Python and scripts into tokens, for their colours only. The page's program finds the errors.
import { StreamLanguage } from "@codemirror/language";
import { python } from "@codemirror/legacy-modes/mode/python";
import { simpleMode } from "@codemirror/legacy-modes/mode/simple-mode";

const anyOf = (words) => new RegExp(`^(?:${words.trim().split(/\s+/).join("|")})\\b`, "i");

// The library's dialects reserve hundreds of words, and would colour columns such as `id` and `name`.
const SQL_KEYWORDS = `
  add all alter and as asc auto_increment begin between by case check commit committed conflict constraint create
  declare default delete desc distinct do drop duplicate else elseif elsif end exists false for foreign from group
  having if ignore in index inner insert into is isolation join key left level like limit lock locked mode not nothing
  nowait null offset on or order primary read references repeatable return returning rollback savepoint select
  serializable set share skip start table then transaction true union unique update using values when where with`;
const SQL_TYPES = `
  bigint bigserial bool boolean char date datetime decimal int integer numeric serial smallint text timestamp
  timestamptz tinyint unsigned uuid varchar`;

const sql = simpleMode({
  start: [
    { regex: /--\s*(?:transaction|run|never):.*/, token: "meta" },
    { regex: /--.*/, token: "comment" },
    { regex: /\/\*/, token: "comment", next: "comment" },
    { regex: /'[^']*'?/, token: "string" },
    { regex: /"[^"]*"|`[^`]*`|::/, token: null },
    { regex: /[:@$]\w+/, token: "builtin" },
    { regex: /\d+(?:\.\d+)?/, token: "number" },
    { regex: anyOf(SQL_KEYWORDS), token: "keyword" },
    { regex: anyOf(SQL_TYPES), token: "typeName" },
    { regex: /\w+/, token: null },
  ],
  comment: [
    { regex: /.*?\*\//, token: "comment", next: "start" },
    { regex: /.+/, token: "comment" },
  ],
  languageData: { commentTokens: { line: "--" } },
});

/** The statements whose line is a text for people. */
const TEXTS = anyOf("title zh en teaser task say slide try note ask choice right given nudge because fix goal");
/** The statements whose text goes on in indented lines. */
const PARAGRAPHS = anyOf("say slide try note given nudge because zh en");
/** The statements that may have a name: `say[lease]`. */
const NAMED = /^\s*(?:say|ask|choice|right|fix)$/i;
const INSTRUCTIONS = anyOf("submit deliver drop duplicate delay slow fire crash restart pause resume jump skew cut heal");

/** Reads a token of a script: see docs/scripts.md. */
function scriptToken(stream, state) {
  if (state.program) return python.token(stream, state.program);
  if (stream.sol()) {
    state.inParagraph &&= /^\s/.test(stream.string);
    state.inText = state.inParagraph;
    state.hasStatement = false;
  }
  const followsKeyword = NAMED.test(stream.string.slice(0, stream.pos));
  if (followsKeyword && stream.match(/^[[［【].*?[\]］】]/)) return "meta";
  if (state.inText) {
    stream.skipToEnd();
    return null;
  }
  if (stream.eatSpace()) return null;
  if (stream.match(/^#(?!\d).*/)) return "comment";
  if (!state.hasStatement && stream.match(/^[a-z]+/i)) {
    const word = stream.current();
    state.hasStatement = true;
    state.inText = TEXTS.test(word);
    state.inParagraph = PARAGRAPHS.test(word);
    if (word === "program") state.program = python.startState(stream.indentUnit);
    return INSTRUCTIONS.test(word) ? "typeName" : "keyword";
  }
  if (stream.match(/^[#+-]?\d[\w.]*/)) return "number";
  const word = stream.match(/^[\w/-]+/)?.[0] ?? stream.next();
  return INSTRUCTIONS.test(word) && !word.includes("-") ? "typeName" : null;
}

const script = {
  startState: () => ({ program: null, hasStatement: false, inText: false, inParagraph: false }),
  copyState: (state) => ({ ...state, program: state.program && { ...state.program, scopes: [...state.program.scopes] } }),
  token: scriptToken,
  indent: (state, after, context) => state.program && python.indent(state.program, after, context),
  languageData: { commentTokens: { line: "#" } },
};

export const languages = {
  sql: StreamLanguage.define(sql),
  python: StreamLanguage.define(python),
  script: StreamLanguage.define(script),
};
