import type { Outline } from "../engine/outline.js";
import type { CheckOptions, CheckResult } from "../index.js";
import { describeGrowth, suggestReduction } from "../report/formats/format-result.js";
import { compileAnyFile, type FileCompilation, refuseUnknownClaims } from "./compile-file.js";
import { checkpointMissing } from "./errors.js";
import { checkResources, type checkWithin, explainDefaultLimit, type Resources } from "./resource-limits.js";
import type { CheckFlags } from "./result-options.js";
import type { CheckpointListener, CheckpointOptions, ResumableCheck } from "./resumable-check.js";

export interface FileCheckSettings extends CheckFlags, CheckpointOptions, Resources {
  readonly why?: boolean | undefined;
}

/** What the command and the library do differently. */
export interface Host extends CheckpointListener {
  readSpec(path: string): string;
  readonly check: typeof checkWithin;
}

/** The phases of a check: `open`, `compile`, `search`, `saved.finish` and `close`. Each may throw a `CallError`. */
export class FileCheck {
  readonly file: string;
  /** They include those of a resumed checkpoint. */
  readonly settings: FileCheckSettings;
  readonly saved: ResumableCheck | undefined;
  readonly #host: Host;

  private constructor(file: string, settings: FileCheckSettings, host: Host, saved?: ResumableCheck) {
    this.file = file;
    this.settings = settings;
    this.#host = host;
    this.saved = saved;
  }

  /** @param file undefined if the checkpoint names it */
  static async open(file: string | undefined, settings: FileCheckSettings, host: Host): Promise<FileCheck> {
    if (settings.checkpoint === undefined && settings.resume === undefined) {
      if (settings.every !== undefined) throw checkpointMissing("--every");
      if (settings.anew) throw checkpointMissing("--anew");
      return new FileCheck(file ?? "", settings, host);
    }
    if (settings.anew && settings.checkpoint === undefined) host.onNotice("--anew has no effect without --checkpoint.");
    const { openResumableCheck } = await import("./resumable-check.js");
    const saved = openResumableCheck(file, settings, host);
    return new FileCheck(saved.file, { ...settings, ...saved.flags }, host, saved);
  }

  async compile(): Promise<FileCompilation<Outline>> {
    checkResources(this.settings.engine, this.settings);
    const compilation = await compileAnyFile(this.file, this.settings, this.#host.readSpec);
    // A model that was refused its data has not changed.
    const isRefused = compilation.diagnostics.some(({ code }) => code.startsWith("E144"));
    if (!isRefused) this.saved?.begin(compilation.texts, compilation.paths);
    return compilation;
  }

  search(
    model: Outline,
    run: Pick<CheckOptions, "seconds" | "signal" | "onProgress" | "onProfile">,
    check = this.#host.check,
  ): Promise<CheckResult> {
    const { settings, saved } = this;
    const { engine, claims, symmetry, reduce, why, maxStates, maxDepth } = settings;
    refuseUnknownClaims(model, claims ?? []);
    const onRestart = (reason: string): void =>
      this.#host.onNotice(`The search starts again from the initial states: ${reason}.`);
    const what = { engine, claims, continue: settings.continue, symmetry, reduce, why, maxStates, maxDepth };
    return check(model, { ...what, ...run, keeper: saved?.writer, from: saved?.from, onRestart }, settings);
  }

  /** Returns the lines that follow the report of a search that was long or ended at a limit. */
  explainCut(result: CheckResult, model: Outline): string {
    const notes = [
      explainDefaultLimit(result, this.settings),
      describeGrowth(result, model),
      suggestReduction(result, model),
    ];
    return notes.map((note) => (note === undefined ? "" : `${note}\n`)).join("");
  }

  close(): void {
    this.saved?.close();
  }
}
