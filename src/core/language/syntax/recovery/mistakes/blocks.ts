import { type Diagnostic, error, joinCode } from "../../../../base/diagnostic.js";
import { present } from "../../../../base/present.js";
import type { Span } from "../../../../base/source.js";
import { isReserved, missingBraces } from "../../errors.js";
import { findRestarted, restartHint } from "../../restart-advice.js";
import { lineBefore, nestingOf } from "../../tokens.js";
import { insert, type ParseFailure, type Repair, remove, replace } from "../parse-failure.js";

/*
 * Mistakes that run through a whole block. Each gets one message, however many lines it affects. For example,
 * `switch x { case 0: y := 1; default: y := 2 }` gets one repair, to `match x { 0: { y := 1 }, _: { y := 2 } }`.
 */

/** The distances of an arm's first token, of its pattern, and of the token after its pattern. */
interface ArmHead {
  readonly first: number;
  readonly pattern: number;
  /** The comma of `case a, b:`. Without one, this is `sign`. */
  readonly others: number;
  readonly sign: number;
}

/** A `match` or `switch` with `case`, arrows, or arms without braces or commas. */
export function foreignArms(failure: ParseFailure): readonly Repair[] {
  const word = failure.lastIndexOf(["match", "switch"], 1) - failure.index;
  const open = failure.tokens.findIndex(({ text }, at) => at > failure.index + word && text === "{") - failure.index;
  const close = failure.at(word).kind === "word" && open > word + 1 ? failure.partner(open) : undefined;
  if (close === undefined || close < 0 || failure.declaredNames.has(failure.at(word).text)) return [];
  const heads = armHeads(failure, open, close);
  const [head] = heads;
  if (head?.first !== open + 1) return [];
  const isSwitch = failure.at(word).text === "switch";
  const hasCase = head.first < head.pattern;
  const isStatement =
    failure.depthAt(word) > 0 &&
    ![":=", "=", "(", "when", "send", "return"].includes(failure.at(word - 1).text) &&
    ["action", "process", "procedure", "init", "def"].includes(failure.head?.text ?? "");
  const edits = isSwitch ? [replace(failure.at(word).span, "match")] : [];
  const arms = heads.map(({ first, pattern, others, sign }, index) => {
    const body = failure.at(sign).text === "{" ? sign : sign + 1;
    const end = (heads[index + 1]?.first ?? close) - 1;
    const last = [",", ";"].includes(failure.at(end).text) ? end - 1 : end;
    const isBare = isStatement && failure.at(body).text !== "{";
    const isDefault = ["default", "else"].includes(failure.at(pattern).text);
    if (first < pattern) edits.push(remove(failure.at(first).span));
    if (isDefault) edits.push(replace(failure.at(pattern).span, "_"));
    if (body === sign) edits.push(insert(failure.at(sign).span.start, ":"));
    else if (isBare || failure.at(sign).text !== ":") edits.push(replace(failure.at(sign).span, isBare ? ": {" : ":"));
    const gap = { start: failure.at(last).span.end, end: failure.at(end).span.end };
    const hasComma = index < heads.length - 1 || failure.at(end).text === ",";
    const ending = `${isBare ? " }" : ""}${hasComma ? "," : ""}`;
    if (failure.slice(gap).trim() !== ending) edits.push(replace(gap, ending));
    if (others < sign) edits.push(replace(failure.span(others, sign - 1), ""));
    const written = isDefault ? "_" : failure.slice(failure.span(pattern, sign - 1));
    const patterns = others < sign ? written.split(/\s*,\s*/) : [written];
    return patterns.map((each) => `${each}: ${isStatement ? "{ … }" : "…"}`).join(", ");
  });
  const lacksOnlyCommas = edits.length > 0 && edits.every(({ start, end, text }) => start === end && text === ",");
  if (isStatement && lacksOnlyCommas) return [{ diagnostic: missingCommas(edits), edits }];
  // A single slip has a more exact message.
  if (edits.length < 2) return [];
  const subject = failure.slice(failure.span(word + 1, open - 1));
  const hint = `write \`match ${subject} { ${arms.join(", ")} }\``;
  const foreign = failure.at(isSwitch ? word : head.first);
  const result = isStatement ? "statements in braces" : "a value";
  const form = `each arm of a \`match\` is a pattern, \`:\` and ${result}, with commas between the arms`;
  const diagnostic =
    isSwitch || hasCase
      ? error("E0135", foreign.span, `there is no \`${foreign.text}\` in the language`, { hint })
      : error(["=>", "->"].includes(failure.token.text) ? "E0122" : "E0114", failure.token.span, form, { hint });
  return [{ diagnostic, edits }];
}

function missingCommas(gaps: readonly Span[]): Diagnostic {
  const [first, ...others] = gaps.map(({ start, end }) => ({ start, end }));
  return error("E0114", present(first), "`,` is missing after `}`", {
    notes: others.map((span) => ({ message: "it is missing here too", span })),
    hint: "commas separate the arms of a `match`, even if they are blocks",
    correction: { kind: "commas" },
  });
}

function armHeads(failure: ParseFailure, open: number, close: number): readonly ArmHead[] {
  const after = (at: number): number => (nestingOf(failure.at(at)) > 0 ? (failure.partner(at) ?? close) : at) + 1;
  const heads: ArmHead[] = [];
  for (let first = open + 1; first < close; first = after(first)) {
    const pattern = failure.at(first).text === "case" ? first + 1 : first;
    const { text } = failure.at(pattern);
    let sign = after(text !== "(" && failure.at(pattern + 1).text === "(" ? pattern + 1 : pattern);
    if (first < (heads.at(-1)?.sign ?? open)) continue;
    const others = sign;
    while (first < pattern && failure.at(sign).text === ",") sign += 2;
    const isAtStart = failure.isFirstOnLine(first) || ["{", "}", ",", ";"].includes(failure.at(first - 1).text);
    const signs = isReserved(text) ? [":", "=>", "->"] : [":", "=>", "->", "{"];
    if ((isAtStart || first < pattern) && signs.includes(failure.at(sign).text))
      heads.push({ first, pattern, others, sign });
  }
  return heads;
}

/** `if p:` with indented lines below it, as in Python. */
export function indentedBlocks(failure: ParseFailure): readonly Repair[] {
  const at = failure.token.text === "crash" ? 1 : 0;
  const colon = failure.at(at);
  if (colon.text !== ":" || !failure.isFirstOnLine(at + 1)) return [];
  const line = lineBefore(failure.text, colon.span.start);
  const [word] = /\b(if|else|while|for|pick(?= )|either|or|on crash)\b/.exec(line) ?? [];
  if (word === undefined) return [];
  const indentOf = (token: number): number => lineBefore(failure.text, failure.at(token).span.start).search(/\S|$/);
  const close = failure.closing(at + 1) ?? 0;
  let last = at + 1;
  while (last + 1 < close && indentOf(last + 1) >= indentOf(at + 1)) last++;
  const edits = [replace(colon.span, " {"), insert(failure.at(last).span.end, " }")];
  const hint = "write `{` instead of the colon, and `}` after the indented lines";
  return [{ diagnostic: { ...missingBraces(colon.span, word), hint }, edits }];
}

/** An action that moves a process or assigns its locals: `Server goto idle`, `Node(n).leader := false`. */
export function restartsFromOutside(failure: ParseFailure): readonly Repair[] {
  if (failure.head?.text !== "action" || failure.depth === 0) return [];
  let open = 0;
  while (failure.depthAt(open) > 0) open--;
  const close = failure.at(open).text === "{" ? failure.partner(open) : undefined;
  if (close === undefined) return [];
  const body = failure.span(open + 1, close - 1);
  const found = findRestarted(failure.slice(body), failure.declaredNames);
  if (found === undefined || body.start + found.start > failure.offset) return [];
  const span = { start: body.start + found.start, end: body.start + found.end };
  const message = `only \`${found.process}\` itself can change its label and its local variables`;
  const hint = restartHint(failure.slice(body), found.process);
  return [{ diagnostic: error("E0142", span, message, { hint }), edits: [replace(body, "skip")] }];
}

/** `{op: x, result}` for `{op: x, result: result}`. */
export function shorthandFields(failure: ParseFailure): readonly Repair[] {
  const close = [",", "}", ":"].includes(failure.token.text) ? failure.closing(0) : undefined;
  if (close === undefined || failure.at(close).text !== "}" || failure.head?.text === "type") return [];
  const { depth } = failure;
  const starts: number[] = [];
  for (let at = close - 1; failure.depthAt(at) >= depth && depth > 0; at--)
    if (failure.depthAt(at) === depth && ["{", ","].includes(failure.at(at - 1).text)) starts.unshift(at);
  const followedBy = (...signs: readonly string[]) =>
    starts.filter((at) => failure.at(at).kind === "word" && signs.includes(failure.at(at + 1).text));
  const bare = followedBy(",", "}").map((at) => failure.at(at));
  const [first] = bare;
  if (first === undefined || followedBy(":").length === 0) return [];
  const hint = `write ${joinCode(bare.map(({ text }) => `${text}: ${text}`))}`;
  const code = failure.token.text === ":" ? "E0116" : "E0113";
  const diagnostic = error(code, first.span, "each field of a record needs its name and its value", { hint });
  return [{ diagnostic, edits: bare.map(({ text, span }) => insert(span.end, `: ${text}`)) }];
}
