import { setTimeout as sleep } from "node:timers/promises";
import { AwsV4Signer } from "aws4fetch";
import { confined, type Store, StoreError } from "../../features/cluster/store.js";
import { type Answer, exchange } from "./http-exchange.js";
import { codeOf, describeRefusal, isTransient, textsOf } from "./s3-answers.js";
import type { S3Settings } from "./s3-settings.js";

/** Times are in milliseconds. Attempts are counted, not timed, so that a process that was paused still has them. */
export interface Retries {
  readonly attempts: number;
  /** The longest pause after the first attempt. It doubles up to 64 times this. */
  readonly pause: number;
  /** The longest time without a byte in either direction. */
  readonly timeout: number;
}

/** The pauses add up to 25 s on average. */
const RETRIES: Retries = { attempts: 11, pause: 100, timeout: 30_000 };
/** Until the endpoint has answered once, its address is probably wrong, and the user is waiting. */
const FIRST_CONTACT = { attempts: 3, timeout: 10_000 };
/** The limit of S3 for a single PUT, in bytes. */
const MAX_FILE = 5 * 2 ** 30;
/** A larger body waits for `100 Continue`. Otherwise a refusal would show only as a broken connection. */
const LARGE_BODY = 2 ** 20;
const REMOVALS_AT_ONCE = 16;

interface S3Request {
  readonly method: "GET" | "PUT" | "DELETE";
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly pieces?: readonly Uint8Array[];
  /** True if the caller handles this error. */
  readonly isExpected?: (answer: Answer) => boolean;
  /** False if a successful answer is cut or malformed. */
  readonly isWhole?: (answer: Answer) => boolean;
}

/** A store in a bucket of S3. Every request can be repeated. Bodies are not signed: the files have checksums. */
export class S3Store implements Store {
  readonly #settings: S3Settings;
  readonly #retries: Retries;
  readonly #signingKeys = new Map<string, ArrayBuffer>();
  #hasAnswered = false;

  constructor(settings: S3Settings, retries = RETRIES) {
    this.#settings = settings;
    this.#retries = retries;
  }

  async get(name: string, range?: { readonly start: number; readonly length: number }) {
    const { start, length } = range ?? { start: 0, length: Number.POSITIVE_INFINITY };
    const { status, body } = await this.#send({
      method: "GET",
      url: this.#urlOf(name),
      // HTTP has no empty range.
      headers: range === undefined ? {} : { range: `bytes=${start}-${start + Math.max(length, 1) - 1}` },
      isExpected: (answer) => isNoSuchKey(answer) || (range !== undefined && answer.status === 416),
      isWhole: (answer) => answer.status !== 206 || holdsRange(answer, start, length),
    });
    if (status === 404) return undefined;
    if (status === 416) return new Uint8Array();
    // A server may ignore the range, and send the whole file.
    if (status !== 206 && start > 0) return new Uint8Array(body.subarray(start, start + length));
    return body.subarray(0, length);
  }

  async put(name: string, pieces: readonly Uint8Array[]): Promise<void> {
    await this.#send({ method: "PUT", url: this.#urlOf(name), pieces });
  }

  async create(name: string, bytes: Uint8Array): Promise<void> {
    await this.#send({
      method: "PUT",
      url: this.#urlOf(name),
      headers: { "if-none-match": "*" },
      pieces: [bytes],
      isExpected: ({ status }) => status === 412,
    });
  }

  async list(folder: string): Promise<string[]> {
    const { url, prefix } = this.#settings;
    const first = `${url}/?list-type=2&prefix=${encode(prefix + folder)}`;
    const names: string[] = [];
    for (let next: string | undefined = first; next !== undefined;) {
      const page: string = (await this.#send({ method: "GET", url: next, isWhole: isWholePage })).body.toString();
      // Consoles show a folder as an empty object whose key ends in `/`.
      for (const key of textsOf(page, "Key")) if (!key.endsWith("/")) names.push(key.slice(prefix.length));
      const [token = ""] = textsOf(page, "NextContinuationToken");
      next = isTruncated(page) ? `${first}&continuation-token=${encode(token)}` : undefined;
    }
    return names;
  }

  async remove(names: readonly string[]): Promise<void> {
    const left = names.toReversed();
    const work = async () => {
      try {
        for (let name = left.pop(); name !== undefined; name = left.pop())
          await this.#send({ method: "DELETE", url: this.#urlOf(name), isExpected: isNoSuchKey });
      } finally {
        left.length = 0;
      }
    };
    await Promise.all(Array.from({ length: Math.min(REMOVALS_AT_ONCE, names.length) }, work));
  }

  #urlOf(name: string): string {
    return `${this.#settings.url}/${(this.#settings.prefix + confined(name)).split("/").map(encode).join("/")}`;
  }

  /** Repeats a request with exponential backoff and jitter. */
  async #send(request: S3Request): Promise<Answer> {
    const size = (request.pieces ?? []).reduce((sum, piece) => sum + piece.length, 0);
    if (size > MAX_FILE) throw this.#error("cannot take a file of more than 5 GiB");
    for (let attempt = 1; ; attempt++) {
      const answer = await this.#sendOnce(request, size);
      let clause: string;
      if (typeof answer === "string") {
        clause = `cannot be reached at ${new URL(this.#settings.url).origin} (${answer})`;
      } else if (answer.status >= 200 && answer.status < 300) {
        if (request.isWhole?.(answer) ?? true) return answer;
        clause = "sends answers that are cut, or not those of S3";
      } else {
        if (request.isExpected?.(answer)) return answer;
        clause = describeRefusal(answer, this.#settings);
        if (!isTransient(answer)) throw this.#error(clause);
      }
      if (attempt >= (this.#hasAnswered ? this.#retries : FIRST_CONTACT).attempts) throw this.#error(clause);
      await sleep((this.#retries.pause * Math.min(2 ** (attempt - 1), 64) * (1 + Math.random())) / 2);
    }
  }

  /** Returns the answer, or the code of the error of the network. */
  async #sendOnce({ method, url, headers = {}, pieces = [] }: S3Request, size: number): Promise<Answer | string> {
    const { keys, region } = this.#settings;
    const cache = this.#signingKeys;
    const signed = await new AwsV4Signer({ ...keys, region, service: "s3", cache, method, url, headers }).sign();
    const sent = Object.fromEntries(signed.headers);
    if (method === "PUT") sent["content-length"] = String(size);
    if (size > LARGE_BODY) sent.expect = "100-continue";
    const timeout = Math.min(this.#retries.timeout, (this.#hasAnswered ? this.#retries : FIRST_CONTACT).timeout);
    try {
      const answer = await exchange(signed.url, { method, headers: sent, pieces, timeout });
      this.#hasAnswered = true;
      return answer;
    } catch (error) {
      if (error instanceof Error && "code" in error) return String(error.code);
      throw error;
    }
  }

  #error(clause: string): StoreError {
    const { bucket, prefix } = this.#settings;
    return new StoreError(
      `the store s3://${`${bucket}/${prefix}`.slice(0, -1)} ${clause}`,
      clause.startsWith("is full"),
    );
  }
}

/** Any other 404 is a missing bucket, or a server that is not S3. */
function isNoSuchKey(answer: Answer): boolean {
  return answer.status === 404 && codeOf(answer) === "NoSuchKey";
}

/** True if the answer has the bytes from `start` on, up to the end of the range or of the file. */
function holdsRange({ headers, body }: Answer, start: number, length: number): boolean {
  const [, first, total] = /^bytes (\d+)-\d+\/(\d+)$/.exec(headers["content-range"] ?? "") ?? [];
  return Number(first) === start && body.length >= Math.min(length, Number(total) - start);
}

/** ListObjectsV2 can have the status 200 and invalid XML. */
function isWholePage({ body }: Answer): boolean {
  const page = body.toString();
  const hasToken = Boolean(textsOf(page, "NextContinuationToken")[0]);
  return page.trimEnd().endsWith("</ListBucketResult>") && (hasToken || !isTruncated(page));
}

function isTruncated(page: string): boolean {
  return textsOf(page, "IsTruncated")[0] === "true";
}

/** Encodes as Signature Version 4 does, which leaves only the unreserved characters of RFC 3986. */
function encode(text: string): string {
  return encodeURIComponent(text).replace(/[!'()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);
}
