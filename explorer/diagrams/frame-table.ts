import { present } from "../../src/core/base/present.js";
import { mentions, type Row, type Strip } from "../../src/tools/pictures/scene/rows.js";
import type { Scene } from "../../src/tools/pictures/scene/scene.js";
import { briefly } from "../../src/tools/pictures/scene/texts.js";
import type { DrawnCell, DrawnRow, DrawnTable } from "../page/state/state-table.jsx";

/* One frame of a scene as a table of the state: a row for each card, with its first strip and its words. */

const BLANK: DrawnCell = { text: "", isFaint: false };

/** Returns the first strip that several cards have; undefined if the scene has no table. */
export function subjectOf({ rows }: Scene): Row | undefined {
  return rows.find(({ name, strip, owner }) => strip && rows.some((row) => row.name === name && row.owner !== owner));
}

export function tableOf(scene: Scene, index: number): DrawnTable {
  const { state, traitors, cards: described } = present(scene.frames[index]);
  const { name, strip: { keys = [], lies } = {} } = present(subjectOf(scene));
  const words = [...new Set(scene.rows.flatMap(({ strip }) => strip?.cells.flat() ?? []))].filter(Boolean).sort();
  const isBrief = new Set(words.map((word) => briefly(word, { isBrief: true }))).size === words.length;
  const shorten = (word: string): string => briefly(word, { isBrief });
  const said = [...new Set(scene.rows.flatMap((row) => (row.isWords && row.owner ? row.name : [])))];
  const origins = new Set<string>();
  const rows = scene.cards.map((card, at): DrawnRow => {
    const own = scene.rows.filter(({ owner }) => owner === card.name);
    const strip = own.find((row) => row.name === name)?.strip;
    const cells = keys.map((_, key): DrawnCell => {
      if (!strip?.cells[state]?.[key]) return BLANK;
      const before = strip.cells.findLastIndex((old, then) => then < state && old[key] !== strip.cells[state]?.[key]);
      const origin = own.find((row) => row.strip && row.strip !== strip && isClearedAfter(row.strip, before));
      if (origin !== undefined) origins.add(origin.name);
      const sources = origin?.strip?.keys.flatMap((_, each) => entryOf(present(origin.strip), before, each)) ?? [];
      const shown = [...sources, ...entryOf(strip, state, key)].map((each) => ({ ...each, text: shorten(each.text) }));
      const isDark = strip.cells[state]?.[key] === scene.dark;
      return { ...BLANK, isDark, elements: { form: "seq", shown, omitted: 0 } };
    });
    const texts = said.map((each) => own.find((row) => row.name === each)?.texts[state] ?? "");
    const isFault = card.isFault && index >= scene.endsAt;
    return {
      text: `${isFault ? "✗ " : ""}${described[at]?.title}`,
      tone: isFault ? "faulty" : traitors.some((each) => each.name === card.name) ? "traitor" : undefined,
      cells: [...cells, ...texts.map((text) => ({ ...BLANK, text, isProse: true }))],
    };
  });
  const headingOf = (key: string): string => {
    const [only, other] = scene.cards.filter((card) => mentions(card.name, key));
    return only && !other ? only.name : key;
  };
  const legend = [
    ...words.flatMap((word) => (shorten(word) === word ? [] : `${shorten(word)}: ${word}`)),
    ...(lies ? ["red: false"] : []),
    ...[...origins].map((origin) => `${origin} → result`),
  ];
  return {
    kind: "table",
    id: name,
    name,
    title: name,
    legend: legend.join(" · "),
    isChanged: false,
    columns: ["", ...keys.map(headingOf), ...said].map((text) => ({ text, width: 0 })),
    rows,
    idle: [],
    omittedRows: 0,
    omittedColumns: 0,
  };
}

/** A step that fills a cell and clears another strip has computed the one from the other, as a vote does. */
function isClearedAfter({ cells }: Strip, state: number): boolean {
  return cells[state]?.some(Boolean) === true && !cells[state + 1]?.some(Boolean);
}

function entryOf({ keys, cells, lies }: Strip, state: number, key: number) {
  const text = cells[state]?.[key];
  return text ? [{ text, mark: lies?.[state]?.includes(present(keys[key])) ? ("false" as const) : undefined }] : [];
}
