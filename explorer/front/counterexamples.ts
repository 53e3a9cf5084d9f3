import { figureOf } from "../../src/check/report/titled-traces.js";
import { escapeXml } from "../../src/core/report/printable-text.js";
import { check, compile } from "../../src/index.js";
import { type Layout, layOut, type Room, type Story } from "../../src/tools/pictures/space-time/layout.js";
import { drawHeader, group, type Shape } from "../../src/tools/pictures/space-time/shapes.js";
import { storyOf } from "../../src/tools/pictures/space-time/space-time-svg.js";
import { formatShape, moved } from "../../src/tools/pictures/svg-file.js";
import { type Algorithm, GENERALS } from "../algorithms.js";
import { PALETTE } from "../palette.js";
import { drawTrace } from "./drawing.js";

/* The build checks the specs of the front page, and formats their counterexamples as HTML. */

const SPECS = import.meta.glob<string>("../../examples/*.steps", { query: "?raw", import: "default", eager: true });
/** Each row has room for its sentence. The high one parts the two orders of the commander. */
const PLAYER_ROWS = [undefined, ...[10, 22, 124, 40].map((above) => ({ above, below: 28 }))];
const PLAYER_ROOM = { width: 410, rows: PLAYER_ROWS };
const CARD_ROOM = { width: 380, height: 340, isTight: true };
/** A longer trace gets the least height that it needs, and is scaled down. */
const CARD_STEPS = 12;
/** With these, a trace of two steps fills its card. */
const HIGH_ROWS = [undefined, { above: 50, below: 90 }, { above: 70, below: 70 }];

/** Returns the whole trace of the generals, with the layout from which player.ts draws earlier moments. */
export async function formatPlayer(): Promise<string> {
  const story = await findCounterexample(GENERALS);
  const layout = layOutLanes(story, PLAYER_ROOM);
  const sentences = layout.rows.slice(1).map(({ y }, event) => {
    const top = (100 * (layout.headerHeight + y)) / (layout.headerHeight + layout.height);
    return `<li style="top: ${top.toFixed(1)}%">${escapeXml(story.sentences[event] ?? "")}</li>`;
  });
  const layers = ["future", "past"].map((name) => group(name, [drawTrace(layout)]));
  return `<div class="diagram" data-layout="${escapeXml(JSON.stringify(layout))}">
    ${formatSvg(story, layout, layers)}<ol>${sentences.join("")}</ol></div>`;
}

export async function formatCard(algorithm: Algorithm): Promise<string> {
  const { title, origin, fault, spec, failing, proof, page } = algorithm;
  const story = await findCounterexample(algorithm);
  // A card has no room for the labels of reads and writes.
  const arrows = story.causality.arrows.map((arrow) => (arrow.access ? { ...arrow, label: "" } : arrow));
  const height = story.sentences.length > CARD_STEPS ? undefined : CARD_ROOM.height;
  const room = story.sentences.length > 2 ? { ...CARD_ROOM, height } : { width: CARD_ROOM.width, rows: HIGH_ROWS };
  const layout = layOutLanes({ ...story, causality: { ...story.causality, arrows } }, room);
  return `<li class="card">
    ${formatSvg(story, layout, [drawTrace(layout)])}
    <h3>${title}</h3><p class="origin">${origin}</p><p>${fault}</p>
    <a class="open" href="explorer.html#${spec}?model=${failing}">See it fail in ${story.sentences.length} steps</a>
    <p class="read"><a href="${page}" aria-label="How it works: ${title}">How it works</a>
    <a href="explorer.html#${escapeXml(proof)}" aria-label="The proof: ${title}">The proof</a></p></li>`;
}

async function findCounterexample({ spec, failing }: Algorithm): Promise<Story> {
  const { model } = compile(SPECS[`../../${spec}`] ?? "", { model: failing });
  const figure = model && figureOf(await check(model));
  if (model === undefined || figure?.violated === undefined)
    throw new Error(`The front page shows a counterexample of ${spec}, but its model ${failing} has none.`);
  return storyOf(figure.trace, model, figure);
}

/**
 * Lays out a story without the words of its rows.
 *
 * @throws Error if the wide form does not fit. The narrow form has no words on its lanes.
 */
function layOutLanes({ causality, sentences, bands, marks, failure }: Story, room: Room): Layout {
  const layout = layOut({ causality, sentences: sentences.map(() => ""), bands, marks }, room);
  if (layout.form !== "wide") throw new Error(`The front page has no room for the diagram in which ${failure}.`);
  return layout;
}

function formatSvg({ failure }: Story, layout: Layout, body: readonly Shape[]): string {
  const { numbersX, headerHeight, height } = layout;
  const shapes = group("picture", [...drawHeader(layout, PALETTE), moved("body", 0, headerHeight, body)]);
  return `<svg viewBox="0 0 ${numbersX} ${headerHeight + height}" role="img"
    aria-label="Space-time diagram in which ${failure}">${formatShape(shapes)}</svg>`;
}
