import type { Type } from "../../ir/ir.js";
import type { Value } from "../../values/value.js";
import type { FunctionContext } from "../context/function-context.js";
import {
  contentsOf,
  hasInterned,
  imageOf,
  isInterned,
  isWide,
  nodeElementOf,
  nodeElements,
  nodeWords,
} from "../layout/value-encoding.js";
import { appendElement, beginNode, finishNode } from "./heap-nodes.js";
import { defineIntern } from "./intern.js";
import { keepNodes } from "./passes.js";
import { fill, fromImage, newPlace, type Place, part, pushBuilt } from "./places.js";

export function pushConstant(value: Value, type: Type, f: FunctionContext): void {
  const { code } = f;
  if (type.kind === "bool") code.i32(value ? 1 : 0);
  else if (typeof value === "number" && (type.kind === "range" || type.kind === "int")) code.i64(value);
  else if (isInterned(type)) pushInterned(() => pushNode(value, type, f), f);
  else if (hasInterned(type)) {
    const place = newPlace(type, f);
    fillConstant(value, place, f);
    pushBuilt(place, f);
  } else if (isWide(type)) code.i32(f.context.storeConstant(value, type));
  else {
    code.i64(imageOf(value, type));
    fromImage(type, f);
  }
}

/** Pushes the number of an interned value (i64), which is computed on first use. */
export function pushInterned(pushNumber: () => void, f: FunctionContext): void {
  const { code } = f;
  const cell = f.context.allocate(8);
  const interned = f.local("i64");
  code.i32(cell).memory("i64.load").tee(interned).op("i64.eqz");
  code.if("none", () => {
    pushNumber();
    code.set(interned).i32(cell).get(interned).memory("i64.store");
    // An empty value has no node, and is computed on each use.
    code.get(interned).op("i32.wrap_i64");
    code.if("none", () => keepNodes(f));
  });
  code.get(interned);
}

function pushNode(value: Value, type: Type, f: FunctionContext): void {
  const { code } = f;
  const of = nodeElementOf(type);
  if (!hasInterned(of) && !isWide(of)) {
    const words = nodeWords(value, type);
    code.i32(f.context.storeWords(words)).i32(words.length).call(defineIntern(f.context)).op("i64.extend_i32_u");
    return;
  }
  const builder = beginNode(of, f);
  for (const each of nodeElements(value, type)) {
    pushConstant(each, of, f);
    appendElement(builder, f);
  }
  finishNode(builder, f);
}

/** Fills a place with a constant that contains interned values. */
function fillConstant(value: Value, place: Place, f: FunctionContext): void {
  const { type } = place;
  if (isInterned(type) || !hasInterned(type)) {
    pushConstant(value, type, f);
    fill(place, f);
  } else for (const [each, item] of contentsOf(value, type)) fillConstant(item, part(place, each), f);
}
