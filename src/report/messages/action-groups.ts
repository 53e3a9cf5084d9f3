import type { Trace } from "../../engine/result.js";
import { isEqual } from "../plain-data.js";
import { sanitize } from "../printable-text.js";
import type { Move } from "./message-variables.js";
import type { SetMessages } from "./set-messages.js";

/*
 * Actions without parameters name no participant, so a client and a server would share the column `system`. In a trace
 * with messages, such actions form one participant if they use the same variable or receive from the same channel.
 * If a step does not list its variables, those that it changes count.
 */

interface Group {
  readonly actions: ReadonlySet<string>;
  /** Names of variables and channels. */
  readonly resources: ReadonlySet<string>;
}

/** Returns the participant of each such action, by its name. The map is empty if `system` is the only one. */
export function groupActions(
  { variables }: Trace,
  moves: readonly Move[],
  { slots, steps: meanings }: SetMessages,
): ReadonlyMap<string, string> {
  const plain = moves.flatMap((move, at) => {
    const { participant, isLoss, events = [] } = meanings[at] ?? {};
    const { kind, arguments: values, messages, variables: used } = move.step;
    const isPlain =
      kind === "action" && (values.length === 0 || used !== undefined) && participant === undefined && !isLoss;
    return isPlain ? [{ ...move, hasMessages: messages.length + events.length > 0 }] : [];
  });
  const anonymous = plain.filter(({ step }) => step.actor === undefined);
  if (!anonymous.some(({ hasMessages }) => hasMessages)) return new Map();
  let groups: readonly Group[] = [];
  for (const { step, before, after } of anonymous) {
    const own = variables.filter(({ name, role }, slot) => {
      if (role === "channel" || slots.includes(slot)) return false;
      return step.variables?.includes(name) ?? !isEqual(before[slot], after[slot]);
    });
    const channels = step.messages.filter(({ kind }) => kind === "receive").map(({ channel }) => channel);
    groups = join(groups, step.name, [...own.map(({ name }) => name), ...channels]);
  }
  if (groups.length === 1 && anonymous.length === plain.length) return new Map();
  return new Map(
    groups.flatMap(({ actions }) => [...actions].map((each) => [each, sanitize([...actions].sort().join(", "))])),
  );
}

function join(groups: readonly Group[], action: string, used: readonly string[]): readonly Group[] {
  const joined = groups.filter(
    ({ actions, resources }) => actions.has(action) || used.some((each) => resources.has(each)),
  );
  const actions = new Set([action, ...joined.flatMap((group) => [...group.actions])]);
  const resources = new Set([...used, ...joined.flatMap((group) => [...group.resources])]);
  return [...groups.filter((group) => !joined.includes(group)), { actions, resources }];
}
