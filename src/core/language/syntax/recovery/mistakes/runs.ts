import { didYouMean, error } from "../../../../base/diagnostic.js";
import { suggest } from "../../../../base/suggest.js";
import { notACount } from "../../../errors/runs.js";
import { isReserved } from "../../errors.js";
import { lineStart, nestingOf, type Token } from "../../tokens.js";
import { type ParseFailure, type Repair, replace } from "../parse-failure.js";
import { isRunHead } from "../split-declarations.js";

const WORDS = ["until", "expect", "refused", "fails", "repeat"];

const LINES =
  "a line is a step such as `Take(1, _)`, `P(1): ask -> give`, `P(1) (crash)` or `lose road`, " +
  "or `until p`, `expect p`, `repeat 9 times STEP`, `refused STEP` or `fails Claim`";

/** Returns the tokens between the braces of runs. */
export function tokensInRuns(tokens: readonly Token[]): ReadonlySet<Token> {
  const inside = new Set<Token>();
  let depth: number | undefined;
  for (const [index, token] of tokens.entries()) {
    if (isRunHead(tokens, index)) depth = 0;
    if (depth === undefined) continue;
    if (depth > 0) inside.add(token);
    depth += nestingOf(token);
    if (depth === 0 && token.text === "}") depth = undefined;
  }
  return inside;
}

/** Mistakes in the head of a run, and in its lines outside a condition. */
export function runLines(failure: ParseFailure): readonly Repair[] {
  const { text, tokens, token, before } = failure;
  const inside = tokensInRuns(tokens);
  const onLine = (offset: number) =>
    tokens.filter(({ span }) => lineStart(text, span.start) === lineStart(text, offset));
  if (!inside.has(token)) return runHead(failure, onLine(token.span.start));
  // The parser has taken the start of this line for the rest of the one above.
  const wrong = ["until", ":", "with", "->"].includes(before.text) && failure.isFirstOnLine(0) ? before : token;
  const [first = wrong, second] = onLine(wrong.span.start).filter((each) => inside.has(each));
  const isCondition = ["until", "expect"].includes(first.text) && first !== wrong;
  if (isCondition) return [];
  const meant = second === undefined || isReserved(first.text) ? undefined : suggest(first.text, WORDS);
  const span = { start: first.span.start, end: Math.max(first.span.end, failure.phraseEnd(first.span.start)) };
  if (first.text === "repeat" && wrong === second && wrong.text !== "times")
    return [{ diagnostic: notACount(wrong.span), edits: [replace(span, " x ")] }];
  const hint =
    wrong.text === "_"
      ? "`_` stands for a whole argument or message; for any `Ask`, write `lose road: Ask`"
      : meant === undefined || meant === first.text
        ? LINES
        : didYouMean(meant);
  return [{ diagnostic: error("E0113", span, "this is not a line of a run", { hint }), edits: [replace(span, " x ")] }];
}

function runHead(failure: ParseFailure, line: readonly Token[]): readonly Repair[] {
  const [first] = line;
  const open = line.find(({ text }) => text === "{");
  if (first?.text !== "run" || open === undefined || failure.depth > 0 || failure.declaredNames.has("run")) return [];
  const span = { start: first.span.start, end: open.span.end };
  const hint = "write `run name {` or `run name in model m {`";
  return [
    { diagnostic: error("E0113", span, "this is not the head of a run", { hint }), edits: [replace(span, "run x {")] },
  ];
}
