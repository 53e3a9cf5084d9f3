/**
 * The signs and words that a fix may replace, by their replacement in `.steps` or in TLA+. Both have the same value and
 * the same operands, wherever a diagnostic proposes the change. A test evaluates each pair within larger expressions.
 */
export const SAME_MEANING: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    and: ["&&", "/\\", "∧"],
    or: ["||", "\\/", "∨"],
    not: ["!", "¬"],
    "=>": ["implies", "⇒"],
    "==": ["=", "==="],
    "!=": ["!==", "/=", "<>", "≠", "\u0338="],
    "<=": ["=<", "≤"],
    ">=": ["≥"],
    "-": ["−"],
    in: ["\\in", "∈"],
    "not in": ["\\notin", "∉"],
    "subset of": ["\\subseteq", "⊆"],
    union: ["\\cup", "∪"],
    intersect: ["\\cap", "∩"],
    forall: ["\\A", "∀"],
    exists: ["\\E", "∃"],
    none: ["null", "nil", "undefined"],
    ":=": ["="],
    "=": [":=", "=="],
    ":": ["=", "=>", "->", "|->"],
    when: ["await", "where"],
    "else if": ["elif", "elsif", "elseif"],
    skip: ["pass"],
    "//": ["#", "--", "\\*"],
    "no deadlock": ["deadlock"],
    "/\\": ["&&"],
    "\\/": ["||"],
    "#": ["!="],
    "\\in": ["in"],
  }),
);
