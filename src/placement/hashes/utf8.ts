/** The input of a hash: bytes, or a string that is encoded as UTF-8. */
export type Input = string | Uint8Array;

/** Browsers and Node have it, but this layer is compiled without the types of either. */
declare const TextEncoder: new () => {
  encode(text: string): Uint8Array;
  encodeInto(text: string, bytes: Uint8Array): { readonly written: number };
};

const encoder = new TextEncoder();
let buffer = new Uint8Array(256);

export function utf8(text: string): Uint8Array {
  return encoder.encode(text);
}

/** A string's bytes are valid only until the next call. Allocating them would cost several times as much as a hash. */
export function bytesOf(input: Input): Uint8Array {
  if (typeof input !== 'string') return input;
  // A UTF-16 code unit takes at most three bytes.
  if (buffer.length < 3 * input.length) buffer = new Uint8Array(3 * input.length);
  return buffer.subarray(0, encoder.encodeInto(input, buffer).written);
}
