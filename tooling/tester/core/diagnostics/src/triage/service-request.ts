/** Explains malformed requests to services, which the services themselves never report. */

import { bodyField, printExactJson, type Run, senderOf, typeOf } from "@gossip-glomers/trace";
import { findMalformedRequests, type MalformedRequest } from "@gossip-glomers/trace/service-requests";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

/** Limits a quoted message type, so that it fits into a headline. */
const MAX_TYPE_WORDS = 3;

/** Returns one finding for each mistake, however many nodes made it. */
export function explainServiceRequests(run: Run): readonly Finding[] {
  const identify = ({ request, rpc, missingFields }: MalformedRequest) =>
    [request.dest, rpc.type, typeOf(request) === rpc.type, missingFields[0]].join(" ");
  return [...Map.groupBy(findMalformedRequests(run), identify).values()].flatMap((repetitions) => {
    const cases = repetitions.slice(0, 1).map((first) => explainRequest(run, first));
    return buildFindings(run, "malformed-request", "warning", cases, {
      omittedCount: repetitions.length - 1,
    });
  });
}

function explainRequest(run: Run, malformed: MalformedRequest): FindingCase {
  const { request, rpc, missingFields, serviceTypes: types } = malformed;
  const { dest: service } = request;
  const node = senderOf(request);
  const type = typeOf(request);
  const [name = ""] = missingFields;
  const isTypeKnown = type === rpc.type;
  const headline = isTypeKnown
    ? phrase("service-request-lacks-field", { node, service, type, name })
    : phrase("service-type-unknown", { node, service, type: firstWords(type, MAX_TYPE_WORDS) });
  return buildCase({
    headline,
    advice: [
      isTypeKnown
        ? phrase("advice-service-assumes-null")
        : phrase("advice-service-types", { service, types }),
      phrase("advice-service-reference", { service }),
    ],
    steps: listWitnessSteps(run, { rootCause: request, viewMessage: () => ({ focus: { on: "body" } }) }),
    details: [
      phrase("detail-sent-request", { text: truncateLine(printExactJson(request.body)) }),
      phrase("detail-expected-reply", { text: truncateLine(correctRequest(malformed)) }),
    ],
    // An unknown type explains why the node waited, because a service does not reply to such a request.
    traits: { explainsWait: !isTypeKnown },
    at: request.at,
    node,
  });
}

/** Prints a corrected request with the node's own values. An ellipsis marks a missing or ambiguous value. */
function correctRequest({ request, rpc, missingFields, unknownFields }: MalformedRequest): string {
  const misnamed = missingFields.length === 1 && unknownFields.length === 1 ? unknownFields[0] : undefined;
  const fields = [`"type":"${rpc.type}"`];
  for (const name of ["msg_id", ...rpc.requestFields.map((field) => field.name)]) {
    const isMissing = missingFields.includes(name);
    const value = bodyField(request, isMissing && misnamed !== undefined ? misnamed : name);
    if (value !== undefined) fields.push(`"${name}":${printExactJson(value)}`);
    else if (isMissing) fields.push(`"${name}":…`);
  }
  return `{${fields.join(",")}}`;
}
