import type { Outline } from "../../engine/outline.js";
import type { Trace, TraceStep } from "../../engine/result.js";
import {
  type Arrow,
  type DiagramStep,
  drawSpaceTime,
  type SpaceTimeDiagram,
  SYSTEM,
} from "../../report/messages/space-time-diagram.js";
import { groupBy } from "../../report/plain-data.js";
import { findSharedAccesses } from "./shared-accesses.js";

/*
 * Actions without parameters name no participant, so a client and a server would share the column `system`. In a trace
 * with messages, such actions form one participant if they use the same variable or receive from the same channel.
 */

/** Returns the space-time diagram of a trace, with a column for each such group of actions. */
export function drawWithParticipants(trace: Trace, model: Outline, failing: TraceStep | undefined): SpaceTimeDiagram {
  const diagram = drawSpaceTime(trace, failing);
  const groups = groupActions(diagram, trace, () => findSharedAccesses(trace, model, failing));
  const names = groups.flatMap(({ actions }) =>
    [...actions].map((action) => [action, [...actions].sort().join(", ")] as const),
  );
  return mergeMailboxes(groups.length > 1 ? drawSpaceTime(trace, failing, new Map(names)) : diagram);
}

interface Group {
  readonly actions: ReadonlySet<string>;
  /** Names of variables and channels. */
  readonly resources: ReadonlySet<string>;
}

function isAnonymous(taken: DiagramStep | undefined): taken is DiagramStep {
  return taken?.actor === SYSTEM && taken.step.kind === "action" && taken.step.arguments.length === 0;
}

function groupActions(
  { steps, slots }: SpaceTimeDiagram,
  { variables }: Trace,
  replay: () => ReturnType<typeof findSharedAccesses>,
): readonly Group[] {
  if (!steps.some((taken) => isAnonymous(taken) && taken.arrows.length > 0)) return [];
  const networks = slots.map((slot) => variables[slot]?.name);
  let groups: readonly Group[] = [];
  for (const [at, accesses] of replay().entries()) {
    const taken = steps[at + 1];
    if (!isAnonymous(taken)) continue;
    const { step } = taken;
    const own = accesses.filter(({ kind, variable }) => kind !== "message" && !networks.includes(variable));
    const used = [
      ...own.map(({ variable }) => variable),
      ...step.messages.filter(({ kind }) => kind === "receive").map(({ channel }) => channel),
    ];
    const joined = groups.filter(
      ({ actions, resources }) => actions.has(step.name) || used.some((each) => resources.has(each)),
    );
    const actions = new Set([step.name, ...joined.flatMap((group) => [...group.actions])]);
    const resources = new Set([...used, ...joined.flatMap((group) => [...group.resources])]);
    groups = [...groups.filter((group) => !joined.includes(group)), { actions, resources }];
  }
  return groups;
}

/** Removes the column of a mailbox if exactly one participant receives from it. Its arrows then end there. */
function mergeMailboxes({ participants, steps, inTransit, slots }: SpaceTimeDiagram): SpaceTimeDiagram {
  const received = steps.flatMap((step) => step?.arrows ?? []).filter(({ kind }) => kind === "receive");
  const byMailbox = groupBy(received, ({ mailbox }) => mailbox);
  const owners = new Map([...byMailbox].map(([mailbox, arrows]) => [mailbox, new Set(arrows.map(({ to }) => to))]));
  const ownerOf = (column: string): string => {
    const [first = column, second] = owners.get(column) ?? [];
    return second === undefined ? first : column;
  };
  const redirect = (arrow: Arrow): Arrow => ({ ...arrow, to: ownerOf(arrow.to) });
  return {
    participants: participants.filter((column) => ownerOf(column) === column),
    steps: steps.map((step) => step && { ...step, arrows: step.arrows.map(redirect) }),
    inTransit: inTransit.map(redirect),
    slots,
  };
}
