const FIRST_NON_ASCII_BYTE = 0x80;

/** Decodes the writes to one stream as UTF-8. A multi-byte character may be split across writes. */
export class Utf8Stream {
  /**
   * Decodes writes that contain only whole characters. We keep two decoders, because Node's `TextDecoder`
   * becomes several times slower once it is used for streaming.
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
