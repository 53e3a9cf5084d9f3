import { StoreError } from "../../features/cluster/store.js";

export type Variables = Readonly<Record<string, string | undefined>>;

export interface S3Settings {
  readonly bucket: string;
  /** Empty, or ends in `/`. */
  readonly prefix: string;
  /** The URL of the bucket, without a `/` at the end. */
  readonly url: string;
  readonly region: string;
  readonly keys: { readonly accessKeyId: string; readonly secretAccessKey: string; readonly sessionToken?: string };
}

/**
 * Reads `s3://bucket/prefix` and the `AWS_*` variables, which are the only source of keys. An empty variable is not
 * set. No message repeats a value that is refused, since it may hold a secret.
 */
export function readS3Settings(location: string, variables: Variables): S3Settings {
  const [bucket = "", ...parts] = location.replace(/^s3:\/\//i, "").split("/");
  const folders = parts.filter((part) => part !== "");
  if (!/^[a-z\d][\w.-]*$/i.test(bucket))
    throw new StoreError("a store in S3 is s3://bucket/prefix, with letters, digits, `.` and `-` in the bucket's name");
  if (folders.some((folder) => /^\.\.?$|[\p{Cc}\p{Cs}]/u.test(folder)))
    throw new StoreError("the prefix of a store in S3 cannot have `.` or `..` as a part, or a control character");

  const read = (pattern: RegExp, expected: string, ...names: string[]): string | undefined => {
    const name = names.find((each) => variables[each]?.trim());
    const value = name && variables[name]?.trim();
    if (value !== undefined && !pattern.test(value)) throw new StoreError(`${name} is not ${expected}`);
    return value;
  };
  const readKey = (name: string) => read(/^[ -~]+$/, "one line of ASCII", name);
  const accessKeyId = readKey("AWS_ACCESS_KEY_ID");
  const secretAccessKey = readKey("AWS_SECRET_ACCESS_KEY");
  const sessionToken = readKey("AWS_SESSION_TOKEN");
  if (accessKeyId === undefined || secretAccessKey === undefined)
    throw new StoreError("a store in S3 needs its keys in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
  const region = read(/^[\w-]+$/, "the name of a region", "AWS_REGION", "AWS_DEFAULT_REGION") ?? "us-east-1";
  const expected = "an http:// or https:// URL without a user, password or query";
  const endpoint = read(/^https?:\/\/[^@?#\s]+$/i, expected, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
  if (endpoint !== undefined && !URL.canParse(endpoint)) throw new StoreError(`the endpoint of S3 is not ${expected}`);
  return {
    bucket,
    prefix: folders.map((folder) => `${folder}/`).join(""),
    url: endpoint === undefined ? urlAtAws(bucket, region) : `${endpoint.replace(/\/+$/, "")}/${bucket}`,
    region,
    keys: { accessKeyId, secretAccessKey, ...(sessionToken === undefined ? {} : { sessionToken }) },
  };
}

/** The bucket is part of the host name, unless the certificate of AWS would not cover that name. */
function urlAtAws(bucket: string, region: string): string {
  const host = `s3.${region}.amazonaws.com${region.startsWith("cn-") ? ".cn" : ""}`;
  return /^[a-z\d-]+$/.test(bucket) ? `https://${bucket}.${host}` : `https://${host}/${bucket}`;
}
