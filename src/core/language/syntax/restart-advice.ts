import type { Span } from "../../base/source.js";

/* Rewrites an action that restarts a process as its `on crash`. Most such actions do not parse, so this reads text. */

const NAME = String.raw`\p{L}[\p{L}\d_]*`;
const INSTANCE = String.raw`(?<![\p{L}\d_.])(?<process>${NAME})(?:[(\[](?<key>[^()\[\]]*)[)\]])?`;
/** Not after an operator or a keyword, where `P at idle` is a condition. */
const STATEMENT = String.raw`(?=\p{L})(?<!(?:\b(?:when|await|if|and|or|not|assert|then|else)|[=>(:,&|!])\s*)`;

const MOVES: readonly string[] = [
  `${STATEMENT}${INSTANCE}[ .](?:goto |at |(?:at|pc|label) *:?= *)"?(?<label>${NAME})"?`,
  String.raw`\bgoto ${INSTANCE}(?:\.| at )(?<label>${NAME})`,
  String.raw`\b(?<verb>restart|reset|crash|kill|stop) ${INSTANCE}(?: at (?<label>${NAME}))?`,
];
const LOCAL = String.raw`${INSTANCE}(?<=\))\.${NAME}(?=(?:\[[^\]]*\])* *:=)`;

/** Finds the first statement that moves a process or assigns a local of `P(i)`. */
export function findRestarted(body: string, declared: ReadonlySet<string>): (Span & { process: string }) | undefined {
  const code = body.replace(/\/\/.*/g, (comment) => " ".repeat(comment.length));
  return [...MOVES, LOCAL]
    .flatMap((form) => [...code.matchAll(new RegExp(form, "gu"))])
    .map(({ 0: text, index, groups }) => ({ start: index, end: index + text.length, process: groups?.process ?? "" }))
    .filter(({ process }) => declared.has(process) && /^\p{Lu}/u.test(process))
    .sort((a, b) => a.start - b.start)[0];
}

/** Returns the statements of a block as the `on crash` of a process, with a remark on what is left to fill in. */
export function crashAdvice(body: string, process: string, start = "L"): string {
  let text = body.replace(/\/\/.*/g, "");
  let label = start;
  let key: string | undefined;
  for (const form of [...MOVES, String.raw`${INSTANCE}\.`]) {
    for (const { 0: found, index, groups } of [...text.matchAll(new RegExp(form, "gu"))].reverse()) {
      if (groups?.process !== process) continue;
      label = groups.label ?? (["kill", "stop"].includes(groups.verb ?? "") ? "done" : label);
      key ??= groups.key;
      text = text.slice(0, index) + text.slice(index + found.length).replace(/^;/, "");
    }
  }
  const hasGoto = /\bgoto \S+\s*$/.test(text);
  const statements = `${text}${hasGoto ? "" : `\ngoto ${label}`}`.trim().replace(/\s{2,}|\n/g, "  ");
  const remarks = [
    ...(!hasGoto && label === "L" ? ["L is the label at which it restarts"] : []),
    ...(key && /^\p{L}/u.test(key) && text.split(/\W+/).includes(key) ? [`${key} is its parameter`] : []),
  ];
  const where = remarks.length === 0 ? "" : `, where ${remarks.join(" and ")}`;
  const assumption = hasGoto || label === "done" ? "" : ". That assumes that the real process always restarts there";
  return `write \`on crash { ${statements} }\` before the last brace of \`${process}\`${where}${assumption}`;
}

export function restartHint(body: string, process: string, start?: string): string {
  const otherwise = "For anything else, use a `var` of the spec, which every step can assign";
  return `for a crash or restart, remove this action, and ${crashAdvice(body, process, start)}. ${otherwise}`;
}
