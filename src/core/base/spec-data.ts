/** What a TLA+ module has read from files and from the environment. */
export interface SpecData {
  /** By the path that the spec gave. A missing file has no text. */
  readonly files: { readonly path: string; readonly text?: string | undefined }[];
  environment?: Readonly<Record<string, string>> | undefined;
  /** The strings that were read before the search. They continue `Spec.order`. */
  readonly strings: string[];
  /** That of the host. */
  readonly isLenient?: boolean | undefined;
}
