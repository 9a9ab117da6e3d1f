const FIRST_NON_ASCII_BYTE = 0x80;

/** Decodes the writes to one stream, which may end within a character. */
export class Utf8Stream {
  /**
   * A separate decoder for complete text, because Node's is several times faster if it is never used for
   * streaming.
   */
  readonly #wholeDecoder = new TextDecoder("utf-8", { ignoreBOM: true });
  readonly #streamDecoder = new TextDecoder("utf-8", { ignoreBOM: true });
  #mayBeWithinCharacter = false;

  decode(bytes: Uint8Array): string {
    const lastByte = bytes[bytes.length - 1];
    if (lastByte === undefined) return "";
    const mayStartWithinCharacter = this.#mayBeWithinCharacter;
    this.#mayBeWithinCharacter = lastByte >= FIRST_NON_ASCII_BYTE;
    return mayStartWithinCharacter || this.#mayBeWithinCharacter
      ? this.#streamDecoder.decode(bytes, { stream: true })
      : this.#wholeDecoder.decode(bytes);
  }
}
