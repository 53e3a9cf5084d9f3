import { type CompletionItem, CompletionItemKind, InsertTextFormat } from "vscode-languageserver/node";

/** Each snippet begins with a keyword. The user fills in the parts in ‹›, and equal parts change together. */
const SNIPPETS: readonly (readonly [label: string, description: string, ...lines: string[]])[] = [
  [
    "spec",
    "A whole spec",
    "spec ‹Name›",
    "",
    "const N = 2",
    "type Proc = 1..N",
    "",
    "var ‹x›: 0..N = 0",
    "",
    "process P(i in Proc) {",
    "  ‹start›: ‹x› := ‹i›",
    "}",
    "",
    "invariant ‹Bounded›: ‹x› <= N",
    "",
    "model two { holds ‹Bounded› }",
  ],
  ["import", "The constants, types, definitions and macros of another file", 'import "‹shared›.steps"'],
  ["const", "A value that each model can choose", "const ‹N› = ‹2›"],
  ["type", "A range, variants, a record, a set or a sequence", "type ‹Proc› = ‹1..N›"],
  ["var", "A variable, with its initial value", "var ‹count›: ‹0..3› = ‹0›"],
  ["var", "A function with one value for each key", "var ‹flag›: ‹Proc› -> ‹bool› = [i in ‹Proc›: ‹false›]"],
  ["channel", "Messages in any order. Add , fifo, , lossy or , duplicating", "channel ‹mail› of ‹Proc› max ‹3›"],
  ["def", "A name for an expression", "def ‹isReady›(‹i›: ‹Proc›) = ‹true›"],
  ["action", "One step", "action ‹Name›(‹i› in ‹Proc›) {", "  when ‹true›", "  ‹skip›", "}"],
  ["process", "Steps from label to label", "process ‹P›(‹i› in ‹Proc›) {", "  ‹start›: ‹skip›", "}"],
  ["procedure", "Steps that a process can call", "procedure ‹work›(‹i›: ‹Proc›) {", "  ‹begin›: ‹skip›", "}"],
  ["invariant", "True in every state", "invariant ‹Name›: ‹true›"],
  [
    "mutex",
    "At most one process is at a label",
    "invariant ‹MutualExclusion›:",
    "  forall i, j in ‹Proc›: ‹P›(i) at ‹cs› and ‹P›(j) at ‹cs› => i == j",
  ],
  ["reachable", "True in some state", "reachable ‹Name›: ‹true›"],
  ["property", "True of every fair behaviour", "property ‹Name›: eventually ‹true›"],
  [
    "leads",
    "Whenever the left side is true, the right side becomes true later",
    "property ‹Served›: forall i in ‹Proc›: ‹P(i) at want› ~> ‹P(i) at cs›",
  ],
  ["done", "The system may stop if this is true", "done when ‹true›"],
  [
    "refines",
    "Every behaviour is one of another spec",
    'refines ‹Abstract› from "‹abstract›.steps" with { ‹variable› = ‹value› }',
  ],
  [
    "linearizable",
    "Calls act like atomic ones on a single copy",
    "linearizable ‹Register› from ‹r›: ‹0..3› = ‹0› {",
    "  ‹write›(‹v›) becomes ‹v›,",
    "  ‹read›() returns ‹r›",
    "}",
  ],
  ["model", "A check, and what it has to find", "model ‹three› with ‹N› = ‹3› { holds ‹Claim› }"],
  ["run", "A behaviour that `everystep test` checks", "run ‹name› {", "  until ‹true›", "}"],
  ["either", "Any of the branches", "either { ‹skip› } or { skip }"],
  ["on crash", "The process can crash until it is done", "on crash { goto ‹done› }"],
  ["pick", "Any element", "pick ‹j› in ‹Proc› { ‹skip› }"],
  ["send", "Put a message into a channel", "send ‹message› to ‹mail›"],
  ["receive", "Take a message", "receive ‹message› from ‹mail›"],
  ["forall", "True for each element", "forall ‹j› in ‹Proc›: ‹true›"],
  ["exists", "True for some element", "exists ‹j› in ‹Proc›: ‹true›"],
];

/** Returns the snippets that begin with a keyword. So a snippet is offered only where it can stand. */
export function snippetsFor({ kind, label: keyword }: CompletionItem): CompletionItem[] {
  if (kind !== CompletionItemKind.Keyword) return [];
  return SNIPPETS.filter(([, , first]) => first?.startsWith(`${keyword} `)).map(([label, detail, ...lines]) => {
    const text = lines.join("\n");
    const parts = [...new Set(text.match(/‹.*?›/g))];
    return {
      label,
      detail,
      kind: CompletionItemKind.Snippet,
      documentation: text.replace(/[‹›]/g, ""),
      insertTextFormat: InsertTextFormat.Snippet,
      insertText: text.replace(/‹(.*?)›/g, (part, example) => `\${${parts.indexOf(part) + 1}:${example}}`),
    };
  });
}
