import { fromBoolean, type Heap, kindOf, show, textOf, tupleLength, type Value } from "../../values/index.js";
import { type LibraryModule, native } from "../native.js";
import { keysOf, membersOf, rangeOf } from "../operands.js";

/*
 * The constraint and the view of `-loadTrace`, with the meaning of TLC's module _JsonTrace. JSON has neither sets nor
 * model values, so the value of the spec decides what an array or a string stands for: `["b", "a"]` matches `{a, b}`.
 */

function isWrittenAs(h: Heap, value: Value, json: Value): boolean {
  if (value === json) return true;
  const kind = kindOf(h, value);
  if (kind === "model") return kindOf(h, json) === "string" && textOf(h, json) === textOf(h, value);
  if (kindOf(h, json) !== "function") return false;
  const items = rangeOf(h, json);
  if (kind === "set") {
    const members = membersOf(h, value);
    const isListed = (member: Value): boolean => items.some((item) => isWrittenAs(h, member, item));
    return tupleLength(h, json) === members.length && members.every(isListed);
  }
  if (kind !== "function") return false;
  const nameOf = (key: Value): string => (kindOf(h, key) === "string" ? textOf(h, key) : show(h, key));
  const written = new Map(keysOf(h, json).map((key, at) => [nameOf(key), items[at]]));
  const values = rangeOf(h, value);
  const isEntry = (key: Value, at: number): boolean => {
    const item = written.get(nameOf(key));
    return item !== undefined && isWrittenAs(h, values[at] as Value, item);
  };
  return values.length === items.length && keysOf(h, value).every(isEntry);
}

export const _Replay: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Json
LOCAL INSTANCE Naturals
LOCAL INSTANCE TLC
IsWrittenAs(value, json) == NATIVE
Follows(file, state) ==
  LET trace == JsonDeserialize(file).counterexample.state
      wanted == trace[TLCGet("level")][2]
  IN TLCGet("level") \in DOMAIN trace => \A v \in DOMAIN state \cap DOMAIN wanted : IsWrittenAs(state[v], wanted[v])
View(length, loop, state) == <<IF TLCGet("level") <= length THEN TLCGet("level") ELSE loop, state>>
`,
  natives: {
    IsWrittenAs: native(["value", "value"], ({ heap }, value, json) => fromBoolean(isWrittenAs(heap, value, json))),
  },
};
