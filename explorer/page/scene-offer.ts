import { computed, effect, untracked } from "@preact/signals";
import { partOf, requestOf } from "../diagrams/space-time-walk.jsx";
import { hasScene } from "./layout.js";
import type { Session } from "./session/session.js";

/** Offers the scene if the trace of the check has one, or else an example run. A user's steps do not take it away. */
export function offerScene(session: Session): void {
  const { shown, workers } = session;
  const subject = computed(() => shown.value?.outcome ?? shown.value?.spec);
  let asked: unknown;
  effect(() => {
    const [about, now] = [subject.value, shown.peek()];
    if (now === undefined || (about === asked && hasScene.peek())) return;
    asked = now.spec;
    const request = untracked(() => partOf(requestOf(session, now), now.position));
    workers.stepper.call("sceneOfWalk", request).then((scene) => {
      if (about === subject.peek()) hasScene.value = scene !== undefined && !request.arbitrary;
    }, session.reportError);
  });
}
