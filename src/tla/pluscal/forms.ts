/* The keywords and constructs of PlusCal. */

export const AFTER_VARIABLES = ["begin", "{", "procedure", "process", "fair", "define", "macro"];
export const AFTER_SEQUENCE = ["end", "else", "elsif", "or", "}", ""];
/** Before these, `;` is optional. */
export const SEPARATING = [...AFTER_VARIABLES, ...AFTER_SEQUENCE, "do", ")"];
export const STATEMENTS = "if while either with when await print assert skip return goto call".split(" ");
export const RELATIONS = ["=", "\\in", "∈"];

/** How each construct is written, without and with braces. */
export const FORMS = {
  algorithm: ["--algorithm A variables x = 0; begin … end algorithm", "--algorithm A { variables x = 0; { … } }"],
  define: ["define … end define;", "define { … }"],
  macro: ["macro M(a, b) begin … end macro;", "macro M(a, b) { … }"],
  procedure: ["procedure P(a, b) variables x = 0; begin … end procedure;", "procedure P(a, b) variables x = 0; { … }"],
  process: ["process P \\in S variables x = 0; begin … end process;", "process (P \\in S) variables x = 0; { … }"],
  if: ["if … then … elsif … then … else … end if;", "if (…) { … } else if (…) { … } else { … };"],
  while: ["while … do … end while;", "while (…) { … };"],
  either: ["either … or … end either;", "either { … } or { … };"],
  with: ["with a \\in S, b = 0 do … end with;", "with (a \\in S, b = 0) { … };"],
  call: ["call P(a, b);", "call P(a, b);"],
  goto: ["goto label;", "goto label;"],
} as const;

export type Construct = keyof typeof FORMS;
