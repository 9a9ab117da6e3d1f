/**
 * Validates a scripted operation by comparing the shape of its value with an example value. Error messages
 * quote the example.
 */
import { type Datum, isVector, Keyword, printEdn, readEdn } from "@gossip-glomers/trace";
import { InvalidValue } from "../options/parsers.ts";

/**
 * @param examples - the workload's functions, each with an example value in EDN
 * @throws {InvalidValue} if the workload has no such operation, or the value has the wrong shape
 */
export function validateByExample(
  workload: string,
  examples: { readonly [f: string]: string },
  f: string,
  value: Datum,
): void {
  const example = Object.hasOwn(examples, f) ? examples[f] : undefined;
  if (example === undefined) {
    const operations = Object.entries(examples).map(([name, edn]) =>
      edn === "nil" ? name : `${name} ${edn}`,
    );
    throw new InvalidValue(`Must be an operation of ${workload}, such as ${operations.join(", ")}`);
  }
  if (!hasShapeOf(value, readEdn(example))) {
    throw new InvalidValue(`Must have a value such as ${f} ${example}, not ${printEdn(value)}`);
  }
}

function hasShapeOf(value: Datum, example: Datum): boolean {
  if (example instanceof Keyword) return value instanceof Keyword && value.name === example.name;
  if (!isVector(example) || !isVector(value)) {
    return typeof value === typeof example && (value === null) === (example === null);
  }
  // If all the example's items have the same type, accept a list of any length. Otherwise treat the example
  // as a tuple.
  const isList = example.every((item) => item !== null && typeof item === typeof example[0]);
  if (isList) return value.every((item) => example.some((exampleItem) => hasShapeOf(item, exampleItem)));
  if (value.length !== example.length) return false;
  return example.every((exampleItem, index) => hasShapeOf(value[index] ?? null, exampleItem));
}
