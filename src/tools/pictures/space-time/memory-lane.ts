import { queuesAtStart } from "../../../check/report/steps/missed-writes.js";
import type { StepAccount } from "../../../check/report/steps/step-account.js";
import { isOfMemory } from "../../../core/contracts/memory/buffers.js";
import type { Trace } from "../../../core/contracts/result.js";
import type { BufferedWrite } from "../../../core/contracts/trace-step.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatBrief } from "../../../core/report/values.js";
import type { ColumnFinder } from "../../stepping/causality/participant-labels.js";
import type { DrawnArrow, Story } from "./layout.js";

/*
 * Under `memory tso` and `memory safe`, a write travels to memory like a message. So the diagram gets a lane for the
 * memory, with the steps in which a write arrives or a cell flickers. It lies in the middle, where arrows cross least.
 */

const NAME = "memory";
/** About the most characters of a value on an arrow. */
const MAX_VALUE = 30;

interface Scene {
  readonly trace: Trace;
  /** One for each event. */
  readonly accounts: readonly StepAccount[];
  readonly findColumn: ColumnFinder;
}

/** A write of the participant in `column`. `from` and `to` are events, and undefined outside the diagram. */
interface Journey {
  readonly write: BufferedWrite;
  readonly column: number;
  readonly from: number | undefined;
  to: number | undefined;
}

/** Returns the story itself if no write waits in it. */
export function withMemoryLane(story: Story, scene: Scene): Story {
  const journeys = listJourneys(story, scene);
  if (journeys.length === 0) return story;
  const { causality, bands } = story;
  const { columns, columnLabels, waits } = causality;
  const memory = Math.ceil(columns.length / 2);
  const shift = (column: number): number => (column < memory ? column : column + 1);
  const columnAt = (event: number | undefined, old: number): number =>
    isOfMemory(scene.accounts[event ?? -1]?.step) ? memory : shift(old);
  const others = causality.arrows
    .map((arrow) => ({
      ...arrow,
      fromColumn: columnAt(arrow.from, arrow.fromColumn),
      toColumn: columnAt(arrow.to, arrow.toColumn),
    }))
    // The lane itself shows the order of its steps.
    .filter(({ fromColumn, toColumn }) => fromColumn !== memory || toColumn !== memory);
  const writes = journeys.map(({ write: { place, value }, column, from, to }): DrawnArrow => {
    const kind = to === undefined ? "in transit" : "received";
    const text = `${sanitize(place)} := ${formatBrief(value, MAX_VALUE)}`;
    return { kind, isWrite: true, from, to, fromColumn: shift(column), toColumn: memory, text };
  });
  return {
    ...story,
    causality: {
      ...causality,
      columns: columns.toSpliced(memory, 0, NAME),
      columnLabels: columnLabels?.toSpliced(memory, 0, []),
      waits: waits?.toSpliced(memory, 0, []),
      events: causality.events.map((event, at) => ({ ...event, column: columnAt(at, event.column) })),
      arrows: [...writes, ...others],
    },
    bands: bands?.map((band) => ({ ...band, column: shift(band.column) })),
    colours: [...columns.keys()].toSpliced(memory, 0, columns.length),
  };
}

/** Pairs each arrival with the oldest waiting write of its process. */
function listJourneys({ causality: { events } }: Story, scene: Scene): readonly Journey[] {
  const journeys = listEarlierWrites(scene);
  for (const [event, { column }] of events.entries()) {
    for (const write of scene.accounts[event]?.step.buffered ?? []) {
      if (write.phase === "waits") journeys.push({ write, column, from: event, to: undefined });
      if (write.phase !== "arrives") continue;
      const oldest = journeys.find((each) => each.column === column && each.to === undefined);
      if (oldest !== undefined) oldest.to = event;
    }
  }
  return journeys;
}

function listEarlierWrites({ trace, findColumn }: Scene): Journey[] {
  return [...queuesAtStart(trace)].flatMap(([process, writes]) => {
    const column = findColumn(process);
    return column < 0 ? [] : writes.map((write) => ({ write, column, from: undefined, to: undefined }));
  });
}
