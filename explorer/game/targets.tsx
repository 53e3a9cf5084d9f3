import { isOfMemory } from "../../src/core/contracts/memory/buffers.js";
import { pluralize } from "../../src/core/report/phrases.js";
import type { Box } from "../../src/tools/pictures/geometry.js";
import type { DrawnScene, Stage } from "../../src/tools/pictures/scene/scene.js";
import type { Setting } from "../worker/game/switches.js";
import type { Move } from "../worker/game.js";
import { choiceOf, Offer } from "./offer.jsx";

interface TargetsProps {
  readonly stage: Stage;
  readonly drawn: DrawnScene;
  readonly moves: readonly Move[];
  readonly take: (move: Move) => void;
}

/**
 * Buttons on top of the picture. A message has the moves that take it, and a card all moves of its participant. One
 * more button has the rest, so that each enabled step has a place. A store buffer has the moves that empty it.
 */
export function Targets({ stage, drawn, moves, take }: TargetsProps) {
  const percent = (part: number, whole: number): string => `${(100 * part) / whole}%`;
  const pointOf = (x: number, y: number) => ({ left: percent(x, stage.width), top: percent(y, stage.height) });
  const boxOf = ({ x, y, width, height }: Box) => {
    return { ...pointOf(x, y), width: percent(width, stage.width), height: percent(height, stage.height) };
  };
  const cardOf = (actor: string | undefined) =>
    // Before its first step, only the title has the name that `by` gives a participant.
    stage.scene.cards.find(({ name, title }) => actor === name || actor === title.split(" · ")[0]);
  const nameSwitch = (setting: Setting): Setting => {
    const hasKey = ({ name }: { readonly name: string }) => name.split(/[ ()]/).includes(setting.listener);
    const [only, other] = stage.scene.cards.filter(hasKey);
    const card = cardOf(setting.listener) ?? (other ? undefined : only);
    return card ? { ...setting, label: `to ${card.title.split(" · ")[0]}` } : setting;
  };
  const choicesOf = (own: readonly Move[]) =>
    own.map((move) => {
      const switched = move.switched && { ...move.switched, settings: move.switched.settings.map(nameSwitch) };
      return choiceOf({ ...move, switched }, () => take(move));
    });
  const copies = drawn.messages.map((message) => {
    const taking = (kind: "receives" | "loses") =>
      moves.filter((move) => move[kind].some((post) => message.posts.includes(post)));
    const reader = cardOf(stage.scene.letters.find(({ id }) => id === message.id)?.to);
    const own = taking("receives").filter(({ actor }) => reader !== undefined && cardOf(actor) === reader);
    return { ...message, own, all: taking("receives"), losses: taking("loses") };
  });
  // A message without an addressee is drawn once for each reader. A copy has only the moves of its own reader.
  const messages = copies.map(({ own, all, ...message }) => ({
    ...message,
    deliveries: own.length > 0 ? own : all.filter((move) => !copies.some((copy) => copy.own.includes(move))),
  }));
  const isFlush = ({ step }: Move): boolean => drawn.buffers !== undefined && isOfMemory(step.step);
  const cards = stage.scene.cards.map((card) => ({
    title: card.title,
    own: moves.filter((move) => cardOf(move.actor) === card && !isFlush(move)),
    flushes: moves.filter((move) => cardOf(move.actor) === card && isFlush(move)),
  }));
  const placed = new Set([
    ...messages.flatMap(({ deliveries, losses }) => [...deliveries, ...losses]),
    ...cards.flatMap(({ own, flushes }) => [...own, ...flushes]),
  ]);
  const panel = stage.layout?.panel;
  const others = moves.filter((move) => !placed.has(move));
  return (
    <>
      {stage.cards.map((box, at) => {
        const { title, own = [] } = cards[at] ?? {};
        if (own.length === 0) return null;
        const choices = choicesOf(own);
        const mark = choices.find((choice) => choice.mark)?.mark;
        return (
          <Offer
            key={title}
            class={`target card${mark ? " marked" : ""}${panel ? " process" : ""}`}
            style={boxOf(box)}
            name={`Steps of ${title}`}
            badge={mark ? `${mark}?` : pluralize(countOf(own), "step")}
            choices={choices}
          />
        );
      })}
      {cards.map(({ title, flushes }, at) => {
        const box = drawn.buffers?.[at];
        const name = `Let a write of ${title} out`;
        return (
          box &&
          flushes.length > 0 && (
            <Offer class="target buffer" style={boxOf(box)} name={name} choices={choicesOf(flushes)} />
          )
        );
      })}
      {messages.map(({ at, name, deliveries, losses }) => [
        deliveries.length > 0 && (
          <Offer class="target" style={boxOf(at)} name={`Deliver ${name}`} choices={choicesOf(deliveries)} isDirect />
        ),
        losses.length > 0 && (
          <Offer
            class="target loss"
            style={pointOf(at.x + at.width / 2, at.y - at.height / 2)}
            name={`Lose ${name}`}
            choices={choicesOf(losses)}
            isDirect
          />
        ),
      ])}
      {others.length > 0 && (
        <Offer
          class={panel ? "target others below" : "target others"}
          style={panel ? pointOf(panel.x, panel.y + panel.height / 2) : {}}
          name="Other steps"
          badge={
            (!panel &&
              others.length === 1 &&
              (others[0]?.step.step.says || others[0]?.step.step.isTick) &&
              others[0].text) ||
            pluralize(countOf(others), "other step")
          }
          choices={choicesOf(others)}
        />
      )}
    </>
  );
}

/** The moves of one panel of switches count as one. */
function countOf(moves: readonly Move[]): number {
  return new Set(moves.map((move) => move.switched?.panel ?? move)).size;
}
