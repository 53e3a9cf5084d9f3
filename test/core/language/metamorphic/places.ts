import type { Draw, Name, Scope } from "./draw.js";
import { join, type Text, t } from "./text.js";
import { fieldName, isSame, type Type } from "./types.js";

/** A name or a part of its value. `update` returns the whole value with another one in this place. */
export interface Place {
  readonly text: Text;
  readonly update: (value: Text) => Text;
}

/** A place whose keys are not drawn yet. */
export interface Path {
  readonly root: Name;
  readonly type: Type;
  readonly keys: readonly Type[];
  readonly place: (keys: readonly Text[]) => Place;
}

export function pathsOf(d: Draw, root: Name): readonly Path[] {
  return below(d, { root, type: root.type, keys: [], place: () => ({ text: root.text, update: (value) => value }) });
}

function below(d: Draw, path: Path): readonly Path[] {
  const { root, type, keys } = path;
  const extend = (part: Type, more: readonly Type[], dot: string, selector: (keys: readonly Text[]) => Text) => {
    const place = (all: readonly Text[]): Place => {
      const { text, update } = path.place(all.slice(0, keys.length));
      const selected = selector(all.slice(keys.length));
      return {
        text: t`${text}${dot}${selected}`,
        update: (value) => update(t`(${text} with {${selected}: ${value}})`),
      };
    };
    return below(d, { root, type: part, keys: [...keys, ...more], place });
  };
  if (type.kind === "record") {
    const fields = ["first", "second"] as const;
    return [path, ...fields.flatMap((field) => extend(type[field], [], ".", () => fieldName(d, type, field)))];
  }
  if (type.kind !== "function") return [path];
  const more = type.first.kind === "tuple" ? [type.first.first, type.first.second] : [type.first];
  return [path, ...extend(type.second, more, "", (own) => t`[${join(own)}]`)];
}

/** Returns the paths from these names that the type checker allows in a scope. */
export function pathsIn(d: Draw, { loop }: Scope, names: readonly Name[]): readonly Path[] {
  const isAllowed = ({ root, keys }: Path) =>
    root !== loop?.variable || keys.filter(({ kind }) => kind === "node").length >= loop.keys.length;
  return names.flatMap((name) => pathsOf(d, name)).filter(isAllowed);
}

/** Draws the keys of a path. The names of a loop come at any position. */
export function placeOf(d: Draw, path: Path, { loop }: Scope, key: (type: Type) => Text): Place {
  const fixed = new Map<number, Text>();
  for (const name of path.root === loop?.variable ? loop.keys : []) {
    const free = path.keys.flatMap((type, at) => (isSame(type, name.type) && !fixed.has(at) ? [at] : []));
    fixed.set(d.oneOf(free), name.text);
  }
  return path.place(path.keys.map((type, at) => fixed.get(at) ?? key(type)));
}
