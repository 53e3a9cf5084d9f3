/*
 * The borders that no import may cross. For example, a file of `src/check/report/` may import `src/check/`, but not
 * `src/cli/`. Within a top folder, only the borders that guard soundness count. Paths are below `src/`, except those of
 * `explorer/` and `editors/`. docs/internals/README.md has the map.
 */

/** The top folders and files, from the bottom up. Each may import its own layer and the earlier ones. */
export const LAYERS: readonly (readonly string[])[] = [
  ["base"],
  ["wasm"],
  ["engine"],
  ["search"],
  ["liveness"],
  ["typed"],
  ["steps", "tla"],
  ["check", "doubts", "languages"],
  ["agenda"],
  ["report"],
  ["explore"],
  ["pictures"],
  ["prove"],
  ["lab"],
  ["mutate"],
  ["index", "library", "library-reports", "threads"],
  ["node"],
  ["conformance"],
  ["cli"],
  ["explorer", "editors", "grammar", "scripts"],
];

export interface Border {
  readonly from: RegExp;
  /** Matches the path of a file, or the name of a package. */
  readonly to: RegExp;
  readonly reason: string;
}

export const BORDERS: readonly Border[] = [
  { from: /^steps\//, to: /^tla\//, reason: "the two languages are independent" },
  { from: /^tla\//, to: /^steps\//, reason: "the two languages are independent" },
  {
    from: /^(check|agenda|report|explore|pictures|conformance)\//,
    to: /^(typed|steps|tla)\//,
    reason: "a shared folder reaches a language only through languages.ts",
  },
  { from: /^doubts\//, to: /^languages\b/, reason: "a language is joined with its doubts, not the reverse" },
  {
    from: /^(?!node\/|conformance\/|cli\/|editors\/|explorer\/(front\/|[^/]+$))/,
    to: /^(node[:/]|conformance\/|cli\/)/,
    reason: "it also runs in a browser",
  },
  { from: /^(?!explorer\/)/, to: /^everystep\b/, reason: "the source does not import its own build" },
  { from: /^explorer\//, to: /^(tla|languages)\//, reason: "the page loads TLA+ on demand, through languages.ts" },
  {
    from: /^explorer\/(?!worker\/)/,
    to: /^(typed|search|agenda|languages)\b/,
    reason: "the page shows data, and only its worker checks",
  },
  {
    from: /^(?!check\/decide\/|cli\/(trace|each\/check-each)\.|library-reports\.|explorer\/worker\/check\.)/,
    to: /^check\/decide\/recall\b/,
    reason: "a new verdict comes from `decide`, and only a stored one is recalled",
  },
  // Two engines that agree prove nothing if one uses the other.
  { from: /^typed\/interpreter\//, to: /^typed\/compiler\//, reason: "the two engines are independent" },
  { from: /^typed\/compiler\//, to: /^typed\/interpreter\//, reason: "the two engines are independent" },
  { from: /^tla\/evaluate\//, to: /^(tla\/lower|typed)\//, reason: "the evaluator is the oracle of lowered code" },
  {
    from: /^prove\/tla\/translate\//,
    to: /^prove\/(find|samples|vocabulary|refute|sizes|tla\/(guard|lemmas))\//,
    reason: "a proof trusts the translation",
  },
];
