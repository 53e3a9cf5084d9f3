/*
 * The borders that no import may cross, not even one of a type. For example, a file of `src/check/` may import
 * `src/core/`, but not `src/features/`. Paths are below `src/`, except those of `explorer/` and `editors/`.
 * docs/internals/README.md has the map.
 */

/** From the bottom up. A folder or file may import itself and the earlier layers, but not the others of its layer. */
export const LAYERS: readonly (readonly string[])[] = [
  ["core/"],
  ["speed/"],
  ["check/", "tla/"],
  ["features/shared/"],
  ["advice", "cluster", "doubts", "endless", "hunt", "linearizable", "memory", "reduce", "runs", "time"].map(
    (name) => `features/${name}/`,
  ),
  ["features/assembly/"],
  ["tools/editor/"],
  ["tools/stepping/"],
  ["tools/pictures/"],
  ["tools/prove/"],
  ["tools/lab/"],
  ["tools/mutate/"],
  ["threads."],
  ["library-reports."],
  ["library."],
  ["index."],
  ["node/"],
  ["cli/"],
  ["explorer/"],
  ["editors/"],
];

export interface Border {
  readonly from: RegExp;
  /** Matches the path of a file, or the name of a package. */
  readonly to: RegExp;
  readonly reason: string;
}

const STEPS = /^(core\/(language|model|interpreter)|speed\/(compiler|symmetry))\//;

export const BORDERS: readonly Border[] = [
  { from: /^tla\//, to: /^core\/language\//, reason: "the two languages are independent" },
  {
    from: /^(core\/(contracts|search|verdict|report)|speed\/search|check|tools\/(stepping|pictures)|node\/conformance)\//,
    to: STEPS,
    reason: "a shared folder reaches a language only through its model",
  },
  { from: /^(tools\/(stepping|pictures)|node\/conformance)\//, to: /^tla\//, reason: "TLA+ loads on demand" },
  { from: /^features\/(?!.*\btla\/)/, to: /^tla\//, reason: "a feature keeps its part for TLA+ in a folder tla/" },
  {
    from: /^(?!node\/|cli\/|editors\/|explorer\/(front\/|[^/]+$))/,
    to: /^(node[:/]|cli\/)/,
    reason: "it also runs in a browser",
  },
  { from: /^(?!explorer\/)/, to: /^everystep\b/, reason: "the source does not import its own build" },
  { from: /^explorer\//, to: /^(features\/assembly\/)?tla\//, reason: "the page loads TLA+ on demand" },
  {
    from: /^explorer\/(?!worker\/)/,
    to: /^(core\/(model|interpreter|search)|speed|check\/agenda|features\/assembly)\//,
    reason: "the page shows data, and only its worker checks",
  },
  {
    from: /^(?!check\/decide\/|cli\/(trace|each\/check-each)\.|library-reports\.|explorer\/worker\/check\.)/,
    to: /^check\/decide\/recall\b/,
    reason: "a new verdict comes from `decide`, and only a stored one is recalled",
  },
  {
    from: /^check\/(?!agenda\/|report\/)/,
    to: /^check\/(agenda|report)\//,
    reason: "a search knows no scheduler or report",
  },
  // Two engines that agree prove nothing if one uses the other.
  { from: /^speed\/compiler\//, to: /^core\/interpreter\//, reason: "the two engines are independent" },
  {
    from: /^tla\/evaluate\//,
    to: /^(tla\/lower|core\/(model|interpreter)|speed\/(compiler|symmetry))\//,
    reason: "the evaluator is the oracle of lowered code",
  },
  {
    from: /^tools\/prove\/tla\/translate\//,
    to: /^tools\/prove\/(find|samples|vocabulary|refute|sizes|tla\/(guard|lemmas))\//,
    reason: "a proof trusts the translation",
  },
];
