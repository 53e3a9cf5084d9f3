import {
  brief,
  expected,
  fromInteger,
  fromString,
  type Heap,
  kindOf,
  show,
  textOf,
  toInteger,
  toText,
  tupleLength,
  type Value,
  ValueError,
} from "../values/index.js";
import { type LibraryModule, NO_FILES, native, refused } from "./native.js";
import { fieldOf, keysOf, membersOf, rangeOf, recordOf } from "./operands.js";

/* Modules that make texts. Their operators on files and programs are refused. */

function jsonOf(h: Heap, value: Value): string {
  const kind = kindOf(h, value);
  if (kind === "string" || kind === "model") return JSON.stringify(textOf(h, value));
  if (kind === "boolean" || kind === "integer") return show(h, value).toLowerCase();
  if (kind === "function" && tupleLength(h, value) < 0) {
    const names = keysOf(h, value).map((key) => (kindOf(h, key) === "string" ? textOf(h, key) : show(h, key)));
    return jsonObject(h, names, rangeOf(h, value));
  }
  const items = kind === "set" ? membersOf(h, value) : rangeOf(h, value);
  return `[${items.map((item) => jsonOf(h, item)).join(",")}]`;
}

function jsonObject(h: Heap, names: readonly string[], values: readonly Value[]): string {
  return `{${values.map((value, i) => `${JSON.stringify(names[i])}:${jsonOf(h, value)}`).join(",")}}`;
}

export const Json: LibraryModule = {
  body: `
ToJson(value) == NATIVE
ToJsonArray(value) == NATIVE
ToJsonObject(value) == NATIVE
JsonSerialize(absoluteFilename, value) == NATIVE
JsonDeserialize(absoluteFilename) == NATIVE
ndJsonSerialize(absoluteFilename, value) == NATIVE
ndJsonDeserialize(absoluteFilename) == NATIVE
`,
  natives: {
    ToJson: native(["value"], ({ heap: h }, value) => fromString(h, jsonOf(h, value))),
    ToJsonArray: native(["value"], ({ heap: h }, value) => {
      if (!["set", "function"].includes(kindOf(h, value))) throw expected(h, "a sequence or a set", value);
      return fromString(h, jsonOf(h, value));
    }),
    ToJsonObject: native(["value"], ({ heap: h }, f) => {
      const values = rangeOf(h, f);
      return fromString(h, tupleLength(h, f) < 0 ? jsonOf(h, f) : jsonObject(h, Object.keys(values), values));
    }),
    ...refused(NO_FILES, { JsonSerialize: 2, JsonDeserialize: 1, ndJsonSerialize: 2, ndJsonDeserialize: 1 }),
  },
};

export const CSV: LibraryModule = {
  body: `
CSVWrite(template, val, file) == NATIVE
CSVWriteRecord(record, delim, headers, file) == NATIVE
CSVRead(columns, delimiter, file) == NATIVE
CSVRecords(file) == NATIVE
`,
  natives: refused(NO_FILES, { CSVWrite: 3, CSVWriteRecord: 4, CSVRead: 3, CSVRecords: 1 }),
};

export const IOUtils: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
IOSerialize(val, absoluteFilename, compress) == NATIVE
IODeserialize(absoluteFilename, compressed) == NATIVE
Serialize(value, dest, options) == NATIVE
Deserialize(src, options) == NATIVE
IOExec(command) == NATIVE
IOEnvExec(env, command) == NATIVE
IOExecTemplate(commandTemplate, parameters) == NATIVE
IOEnvExecTemplate(env, commandTemplate, parameters) == NATIVE
IOEnv == NATIVE
atoi(str) == NATIVE
zeroPadN(n, width) ==
  LET padded[zeros \in Nat] == IF zeros = 0 THEN ToString(n) ELSE "0" \o padded[zeros - 1]
  IN  IF width > Len(padded[0]) THEN padded[width - Len(padded[0])] ELSE padded[0]
`,
  natives: {
    ...refused(NO_FILES, { IOSerialize: 3, IODeserialize: 2, Serialize: 3, Deserialize: 2 }),
    ...refused("a spec cannot run programs", { IOExec: 1, IOEnvExec: 2, IOExecTemplate: 2, IOEnvExecTemplate: 3 }),
    ...refused("a spec cannot read the environment", { IOEnv: 0 }),
    atoi: native(["value"], ({ heap: h }, digits) => {
      if (!/^[+-]?\d+$/.test(toText(h, digits))) throw new ValueError("range", `${brief(h, digits)} is no number`);
      return fromInteger(h, Number(toText(h, digits)));
    }),
  },
};

function markupOf(h: Heap, element: Value): string {
  const name = toText(h, fieldOf(h, element, "name"));
  const attributes = fieldOf(h, element, "attrs");
  const values = rangeOf(h, attributes).map((value) => toText(h, value));
  const pairs = keysOf(h, attributes).map((key, i) => ` ${toText(h, key).replaceAll("_", "-")}='${values[i]}'`);
  const text = toText(h, fieldOf(h, element, "innerText"))
    .replaceAll("<<", "&lt;&lt;")
    .replaceAll(">>", "&gt;&gt;");
  const children = rangeOf(h, fieldOf(h, element, "children")).map((child) => markupOf(h, child));
  return `<${name}${pairs.join("")}>${text}${children.join("")}</${name}>`;
}

function pointAt(h: Heap, x: number, y: number): Value {
  return recordOf(h, { x: fromInteger(h, Math.trunc(x)), y: fromInteger(h, Math.trunc(y)) });
}

function divisorOf(h: Heap, value: Value): number {
  if (toInteger(h, value) === 0) throw new ValueError("division", "the number of parts is 0");
  return toInteger(h, value);
}

export const SVG: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
SVGElem(name, attrs, children, innerText) ==
  [name |-> name, attrs |-> attrs, children |-> children, innerText |-> innerText]
LOCAL Shape(name, numbers, attrs, text) ==
  SVGElem(name, [key \in DOMAIN numbers |-> ToString(numbers[key])] @@ attrs, <<>>, text)
Line(x1, y1, x2, y2, attrs) == Shape("line", [x1 |-> x1, y1 |-> y1, x2 |-> x2, y2 |-> y2], attrs, "")
Circle(cx, cy, r, attrs) == Shape("circle", [cx |-> cx, cy |-> cy, r |-> r], attrs, "")
Rect(x, y, w, h, attrs) == Shape("rect", [x |-> x, y |-> y, width |-> w, height |-> h], attrs, "")
Text(x, y, text, attrs) == Shape("text", [x |-> x, y |-> y], attrs, text)
Image(x, y, width, height, href, attrs) ==
  Shape("image", [x |-> x, y |-> y, width |-> width, height |-> height], ("xlink:href" :> href) @@ attrs, "")
Group(children, attrs) == SVGElem("g", attrs, children, "")
Svg(children, attrs) == SVGElem("svg", attrs, children, "")
SVGDoc(children, vbX, vbY, vbW, vbH, attrs) ==
  LET Then(text, number) == text \o " " \o ToString(number)
      links == "xmlns:xlink" :> "http://www.w3.org/1999/xlink"
      box == Then(Then(Then(ToString(vbX), vbY), vbW), vbH)
  IN  Svg(<<children>>, links @@ ("xmlns" :> "http://www.w3.org/2000/svg") @@ ("viewBox" :> box) @@ attrs)
SVGElemToString(elem) == NATIVE
NodeOfRingNetwork(cx, cy, r, n, m) == NATIVE
NodesOfDirectedMultiGraph(nodes, edges, options) == NATIVE
PointOnLine(from, to, segment) == NATIVE
SVGSerialize(svg, frameNamePrefix, frameNumber) == NATIVE
`,
  natives: {
    SVGElemToString: native(["value"], ({ heap: h }, element) => fromString(h, markupOf(h, element))),
    NodeOfRingNetwork: native(["value", "value", "value", "value", "value"], ({ heap: h }, x, y, size, n, count) => {
      const angle = ((2 * Math.PI) / divisorOf(h, count)) * toInteger(h, n);
      const radius = toInteger(h, size);
      return pointAt(h, toInteger(h, x) + radius * Math.cos(angle), toInteger(h, y) + radius * Math.sin(angle));
    }),
    PointOnLine: native(["value", "value", "value"], ({ heap: h }, from, to, parts) => {
      const along = (axis: string): number => {
        const start = toInteger(h, fieldOf(h, from, axis));
        return start + (toInteger(h, fieldOf(h, to, axis)) - start) / divisorOf(h, parts);
      };
      return pointAt(h, along("x"), along("y"));
    }),
    ...refused("there is no layout of graphs", { NodesOfDirectedMultiGraph: 3 }),
    ...refused(NO_FILES, { SVGSerialize: 3 }),
  },
};

export const GraphViz: LibraryModule = {
  body: `
DotDiGraph(G, VL(_), EL(_)) == NATIVE
`,
  natives: refused("its text holds TLC's fingerprints", { DotDiGraph: ["deferred", "operator", "operator"] }),
};
