import {
  contains,
  domainOf,
  FALSE,
  fromBoolean,
  type Heap,
  indexOfKey,
  isExplicit,
  kindOf,
  TRUE,
  UNSET,
  type Value,
  ValueError,
  valueAt,
} from "../values/index.js";
import type { Elements } from "./selection.js";
import type { ValueSite } from "./site.js";

/* A probe is a question about a state whose answer is one value. The answer is `UNSET` if the question has none. */

export const ProbeKind = {
  /** The variable with the index `key` in `source`. */
  variable: 0,
  /** `parent[key]` */
  key: 1,
  /** `key \in parent` */
  member: 2,
  /** `DOMAIN parent` */
  domain: 3,
  /** The value of a site for some inputs. */
  site: 4,
  /** Counts an event of `AsymmetryWatch`. Its answer is always the same. */
  event: 5,
} as const;
export type ProbeKind = (typeof ProbeKind)[keyof typeof ProbeKind];

const NO_WORDS = new Int32Array(0);

export class Probe {
  source: Int32Array = NO_WORDS;
  /** The last answer, and the answer of the parent that it was computed from. */
  value: Value = UNSET;
  parentValue: Value = UNSET;
  /** The last recording that has it in its log, and the last log that was stored with it. */
  loggedIn = 0;
  storedIn = 0;
  keys: Map<Value, Probe> | undefined = undefined;
  members: Map<Value, Probe> | undefined = undefined;
  domain: Probe | undefined = undefined;
  /** For a variable whose elements are tested. */
  elements: Elements | undefined = undefined;
  /** For such a test: the greatest element of a set that lacked the key. The two can be compared. */
  comparable: Value = UNSET;
  site: ValueSite | undefined = undefined;
  inputs: readonly Value[] | undefined = undefined;

  constructor(
    /** Its index among all probes, from 1. */
    readonly id: number,
    readonly kind: ProbeKind,
    readonly parent: Probe | undefined,
    readonly key: Value,
  ) {}
}

/** Answers a probe of the kind `key`, `member` or `domain` from the answer of its parent. */
export function derive(heap: Heap, probe: Probe, parent: Value): Value {
  const elements = probe.kind === ProbeKind.member ? probe.parent?.elements : undefined;
  if (elements === undefined || !elements.load(parent)) return fromValue(heap, probe, parent);
  if (elements.has(probe.key)) return TRUE;
  if (elements.last === probe.comparable) return FALSE;
  const answer = fromValue(heap, probe, parent);
  if (answer === FALSE) probe.comparable = elements.last;
  return answer;
}

function fromValue(heap: Heap, { kind, key }: Probe, parent: Value): Value {
  if (parent === UNSET || !isExplicit(heap, parent)) return UNSET;
  if (kind !== ProbeKind.member) {
    if (kindOf(heap, parent) !== "function") return UNSET;
    if (kind === ProbeKind.domain) return domainOf(heap, parent);
    const index = indexOfKey(heap, parent, key);
    return index < 0 ? UNSET : valueAt(heap, parent, index);
  }
  try {
    return fromBoolean(contains(heap, parent, key));
  } catch (error) {
    if (error instanceof ValueError) return UNSET;
    throw error;
  }
}
