import type { Statement } from "./ast.js";

interface StatementKind {
  /** The words that begin the statement. Absent if it begins with a name of the spec. */
  readonly keyword?: string;
  /** Present if control never passes to the next statement. */
  readonly isJump?: true;
}

/** Every kind of statement. Lists of keywords and the rules about jumps derive from this table. */
const STATEMENT_KINDS: Readonly<Record<Statement["kind"], StatementKind>> = {
  label: {},
  assign: {},
  macro: {},
  skip: { keyword: "skip" },
  when: { keyword: "when" },
  assert: { keyword: "assert" },
  let: { keyword: "let" },
  var: { keyword: "var" },
  if: { keyword: "if" },
  either: { keyword: "either" },
  pick: { keyword: "pick" },
  for: { keyword: "for" },
  while: { keyword: "while" },
  match: { keyword: "match" },
  send: { keyword: "send" },
  receive: { keyword: "receive" },
  crash: { keyword: "on crash" },
  goto: { keyword: "goto", isJump: true },
  break: { keyword: "break", isJump: true },
  continue: { keyword: "continue", isJump: true },
  return: { keyword: "return", isJump: true },
};

export const STATEMENT_KEYWORDS: readonly string[] = Object.values(STATEMENT_KINDS).flatMap(
  ({ keyword }) => keyword ?? [],
);

export function isJump({ kind }: Statement): boolean {
  return STATEMENT_KINDS[kind].isJump === true;
}

/** Ends a `switch` without a result, so that the type checker reports a kind that it lacks. */
export function unknownStatement(statement: never): never {
  throw new Error(`internal error: an unknown statement, ${JSON.stringify(statement)}`);
}
