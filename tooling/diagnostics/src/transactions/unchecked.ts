/** Explains why a history of transactions, or a consistency model, was not checked. */
import { formatValue, type Run, type UncheckableReason } from "@gossip-glomers/checkers";
import { nameHandler } from "../evidence/handling.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** Elle has names for more models than it has anomalies, and calls every history valid under the others. */
export function explainUncheckedModels(run: Run, models: readonly string[]): readonly Finding[] {
  if (models.length === 0) return [];
  return buildFindings(run, "unchecked-model", "warning", [
    {
      headline: phrase("models-unchecked", { models }),
      because: [phrase("models-without-anomalies", { models })],
    },
  ]);
}

export function explainUncheckable(run: Run, reason: UncheckableReason): readonly Finding[] {
  const { kind, operations } = reason;
  const { headline, because } = describeUncheckable(run, reason);
  const at = operations.at(-1)?.time;
  const told = { headline, because, operations: operations.map(({ index }) => index) };
  return buildFindings(run, kind, "error", [{ ...told, ...(at === undefined ? {} : { at }) }]);
}

export function describeUncheckable(
  run: Run,
  reason: UncheckableReason,
): { readonly headline: Phrase; readonly because: readonly Phrase[] } {
  const [actor = "A node"] = reason.operations.map((operation) => nameHandler(run, operation));
  switch (reason.kind) {
    case "unknown-consistency-model":
      return {
        headline: phrase("models-unknown", { models: reason.models }),
        because: [phrase("advice-known-models")],
      };
    case "phantom-element":
      return {
        headline: phrase("phantom-element", {
          node: actor,
          got: formatValue(reason.value),
          key: formatValue(reason.key),
        }),
        because: [
          phrase(
            typeof reason.value === "number" ? "advice-keys-share-list" : "advice-clients-append-numbers",
          ),
          phrase("phantom-element-stops-check"),
        ],
      };
    case "duplicate-append":
      return {
        headline: phrase("duplicate-append", {
          content: formatValue(reason.value),
          key: formatValue(reason.key),
        }),
        because: [phrase("duplicate-append-stops-check")],
      };
    case "duplicate-write":
      return {
        headline: phrase("duplicate-write", {
          content: formatValue(reason.value),
          key: formatValue(reason.key),
        }),
        because: [phrase("duplicate-write-stops-check")],
      };
    case "read-is-no-list":
      return {
        headline: phrase("read-is-no-list", {
          node: actor,
          key: formatValue(reason.key),
          got: formatValue(reason.value),
        }),
        because: [phrase("advice-read-returns-list")],
      };
    case "mixed-keys": {
      const [first, other] = reason.keys;
      return {
        headline: phrase("mixed-keys", { node: actor }),
        because: [
          phrase("advice-keep-key-types", {
            keyType: typeof first,
            key: formatValue(first),
            otherKeyType: typeof other,
            otherKey: formatValue(other),
          }),
        ],
      };
    }
  }
}
