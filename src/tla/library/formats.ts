import { fromInteger, fromString, type Heap, toInteger, toText, type Value, ValueError } from "../values/index.js";
import { type LibraryModule, native, refused } from "./native.js";
import { fieldOf, keysOf, rangeOf, recordOf } from "./operands.js";

/* Modules that make texts. */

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
LOCAL INSTANCE IOUtils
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
SVGSerialize(svg, frameNamePrefix, frameNumber) ==
  Serialize(SVGElemToString(svg), frameNamePrefix \o zeroPadN(frameNumber, 3) \o ".svg",
            [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<>>])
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
  },
};

export const GraphViz: LibraryModule = {
  body: `
DotDiGraph(G, VL(_), EL(_)) == NATIVE
`,
  natives: refused("its text holds TLC's fingerprints", { DotDiGraph: ["deferred", "operator", "operator"] }),
};
